#include "sim/clusters/advice/search/processes.hpp"

#include "sim/base/bytes.hpp"
#include "sim/batch/row_bytes.hpp"
#include "sim/run/process/workers.hpp"

namespace netsplit::advice {

std::string result_bytes(const RunResult& result) {
  ByteWriter bytes;
  bytes.put(result.simulations);
  bytes.put(result.events);
  for (const batch::Row& row : result.rows) bytes.put(batch::to_bytes(row));
  return bytes.take();
}

RunResult result_in(std::string_view text, const RunOrder& order) {
  RunResult result;
  ByteReader bytes(text);
  bytes.get(result.simulations);
  bytes.get(result.events);
  for (std::string row; result.rows.size() < order.rows();) {
    bytes.get(row);
    result.rows.push_back(batch::row_of(row));
  }
  return result;
}

bool run_search(Search& search, unsigned jobs, const std::function<bool(std::uint64_t)>& go_on) {
  for (std::vector<RunOrder> orders = search.next(jobs); !orders.empty(); orders = search.next(jobs)) {
    Workers workers(0, orders.size(), jobs,
                    [&](std::uint64_t o, const Workers&) { return result_bytes(search.run(orders[o])); });
    for (bool more = true; more;) {
      std::vector<Workers::Done> done;
      more = workers.collect(done);
      for (const Workers::Done& one : done) {
        if (one.mishap) return false;
        const RunResult result = result_in(one.result, orders[one.number]);
        if (!result.has_finished()) return false;
        search.take(one.number, result);
      }
      if (!go_on(search.advice().search_runs)) return false;
    }
  }
  return true;
}

}  // namespace netsplit::advice
