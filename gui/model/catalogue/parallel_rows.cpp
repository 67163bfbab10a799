#include "gui/model/catalogue/parallel_rows.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <future>
#include <mutex>
#include <utility>
#include <vector>

#include "sim/batch/row.hpp"
#include "sim/run/process/usable_cores.hpp"

namespace netsplit::gui {

bool make_rows(const batch::Prepared& prepared, const LoadedPrograms& programs, batch::Store& store,
               const std::function<bool(double)>& go_on) {
  constexpr std::chrono::milliseconds kBetweenReports{100};
  if (!go_on(0)) return false;
  std::atomic<std::uint64_t> next = 0;
  std::mutex mutex;
  std::vector<batch::Row> made;
  const auto work = [&] {
    const Registry registry = registry_with(programs);
    batch::RowMaker maker(prepared, registry);
    for (std::uint64_t id = next++; id < prepared.rows(); id = next++) {
      batch::Row row = maker.make(id);
      const std::scoped_lock lock(mutex);
      made.push_back(std::move(row));
    }
  };
  const auto take = [&] {
    const std::scoped_lock lock(mutex);
    return std::exchange(made, {});
  };
  std::vector<std::future<void>> workers(programs.empty() ? usable_cores() : 1);
  bool goes_on = true;
  try {
    for (std::future<void>& worker : workers) worker = std::async(std::launch::async, work);
    for (std::future<void>& worker : workers) {
      while (goes_on && worker.wait_for(kBetweenReports) != std::future_status::ready) {
        store.write(take());
        goes_on = go_on(std::min(1.0, static_cast<double>(next) / static_cast<double>(prepared.rows())));
      }
      next = prepared.rows();
      worker.get();
    }
  } catch (...) {
    // The futures wait for their threads, so these must stop first.
    next = prepared.rows();
    throw;
  }
  store.write(take());
  return goes_on;
}

inquiry::Means on_threads(const LoadedPrograms& programs, const std::function<bool()>& go_on) {
  const std::size_t threads = programs.empty() ? usable_cores() : 1;
  const auto for_each = [threads, go_on](std::size_t count, const std::function<void(std::size_t)>& task) {
    std::atomic<std::size_t> next = 0;
    const auto work = [&] {
      for (std::size_t number = next++; number < count && go_on(); number = next++) task(number);
    };
    std::vector<std::future<void>> workers(threads);
    for (std::future<void>& worker : workers) worker = std::async(std::launch::async, work);
    for (std::future<void>& worker : workers) worker.get();
  };
  const auto is_wanted = [go_on](std::uint64_t) { return go_on(); };
  return {.jobs = static_cast<unsigned>(threads),
          .on_threads = for_each,
          .go_on = is_wanted,
          .read_on = is_wanted};
}

}  // namespace netsplit::gui
