#include "sim/batch/runner.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/batch/row_bytes.hpp"
#include "sim/run/process/workers.hpp"

namespace netsplit::batch {
namespace {

/// So many rows are written at the latest.
constexpr std::size_t kMostUnwritten = 2'000;
/// Between two lots. Unit: seconds.
constexpr double kBetweenLots = 0.5;

void count(const std::vector<Row>& rows, std::size_t from, Progress& progress) {
  for (std::size_t i = from; i < rows.size(); ++i) {
    ++progress.made;
    if (rows[i].failure) ++progress.broken;
    else if (!rows[i].as_stated) ++progress.not_as_stated;
  }
}

/// Returns the first seed of all configurations, then the second one, then the next two, and so on. An
/// interrupted batch thus has runs of every row, and a configuration is still read only a few times.
std::vector<std::uint64_t> missing_rows(const Prepared& prepared, const Part& part,
                                        const std::vector<bool>& done) {
  std::vector<std::uint64_t> missing;
  const std::uint64_t seeds = prepared.plan.seeds.count();
  for (std::uint64_t from = 0, to = 1; from < seeds; from = to, to = std::min(2 * to, seeds))
    for (std::uint64_t first = 0; first < prepared.rows(); first += seeds)
      for (std::uint64_t id = first + from; id < first + to; ++id)
        if (part.has(id) && !done[id]) missing.push_back(id);
  return missing;
}

}  // namespace

Progress run_batch(const Prepared& prepared, const Registry& registry, Store& store,
                   const RunnerOptions& options) {
  Progress progress;
  const Part part = store.part().value_or(Part{});
  progress.total = part.rows(prepared.rows());
  const std::vector<std::uint64_t> missing = missing_rows(prepared, part, store.done());
  progress.before = progress.total - missing.size();
  if (missing.empty()) return progress;

  std::vector<Row> rows;
  const auto write = [&] {
    // In plan order: the file's trees grow at their ends then.
    std::sort(rows.begin(), rows.end(), [](const Row& a, const Row& b) { return a.id < b.id; });
    if (!rows.empty()) store.write(rows);
    rows.clear();
  };
  RowMaker maker(prepared, registry);
  Workers workers(0, missing.size(), options.jobs,
                  [&](std::uint64_t i, const Workers&) { return to_bytes(maker.make(missing[i])); });
  // A new file is made while they simulate already.
  store.write({});
  std::vector<Workers::Done> done_now;
  double written = options.seconds ? options.seconds() : 0;
  for (bool more = true; more;) {
    const std::size_t before = rows.size();
    more = workers.collect(done_now);
    for (const Workers::Done& one : done_now)
      if (!one.mishap) rows.push_back(row_of(one.result));
      else if (is_of_machine(one.mishap->kind)) ++progress.without_row;
      else rows.push_back(broken_row(missing[one.number], failure_of(*one.mishap)));
    done_now.clear();
    count(rows, before, progress);
    if (options.go_on && !options.go_on(progress)) workers.stop_at(workers.next());
    const double now = options.seconds ? options.seconds() : 0;
    if (rows.size() < kMostUnwritten && now - written < kBetweenLots) continue;
    write();
    written = now;
  }
  write();
  return progress;
}

}  // namespace netsplit::batch
