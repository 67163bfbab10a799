#include "gui/model/catalogue/parallel_rows.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <future>
#include <mutex>
#include <utility>
#include <vector>

#include "sim/base/say.hpp"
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

bool finish_search(advice::Search& search, const LoadedPrograms& programs,
                   const std::function<bool()>& go_on) {
  for (std::vector<advice::RunOrder> orders = search.next(); !orders.empty(); orders = search.next()) {
    std::vector<advice::RunResult> results(orders.size());
    std::atomic<std::size_t> next = 0;
    const auto work = [&] {
      for (std::size_t o = next++; o < orders.size() && go_on(); o = next++)
        results[o] = search.run(orders[o]);
    };
    std::vector<std::future<void>> workers(programs.empty() ? usable_cores() : 1);
    for (std::future<void>& worker : workers) worker = std::async(std::launch::async, work);
    for (std::future<void>& worker : workers) worker.get();
    if (!go_on()) return false;
    for (std::size_t o = 0; o < orders.size(); ++o) {
      if (!results[o].has_finished()) throw BadInput("compare", say(advice::kUnfinishedRuns));
      search.take(o, results[o]);
    }
  }
  return true;
}

}  // namespace netsplit::gui
