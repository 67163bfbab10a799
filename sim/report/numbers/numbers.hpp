#pragma once
// The throughput, response times and utilisation of a run, as plain data for its report and its chart.

#include <cstddef>
#include <cstdint>
#include <limits>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/quantity.hpp"
#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/story/usage_meter.hpp"

namespace netsplit {
class Simulation;
class Story;
}  // namespace netsplit

namespace netsplit::numbers {

/// The requests that were sent within some time, whenever they ended.
struct Requests {
  Duration length{0};
  std::int64_t sent = 0, ok = 0, not_ok = 0;
  /// Response times by nearest rank. A request that is not ok ranks as kNoAnswer. 0 if none has ended.
  Duration median{0}, p99{0};
  /// The same of the ok requests alone.
  Duration ok_median{0}, ok_p99{0};

  std::int64_t open() const { return sent - ok - not_ok; }
};

/// One row of the table. It joins several spans if the run has many.
struct Period {
  Phase::Kind kind = Phase::Kind::before;
  /// "during «cut»"
  UserText title{};
  std::vector<std::string> faults{};
  SimTime from{};
  Duration length{0};
  std::size_t spans = 0;
  Requests requests{};
};

struct UsedResource {
  /// `name`: "worker", "link" or "cpu". `setting` gives the capacity. All but node and name may be empty.
  std::string node, peer, name, setting;
  /// "a worker", and the node as a sentence names it.
  UserText says, owner;
  bool is_link = false;
  /// Equal for the same resource at the nodes of one group.
  std::size_t family = 0;
  /// By position in Numbers::periods.
  std::vector<Use> periods;
  /// Its utilisation in its busiest period.
  double peak = 0;

  /// "db", or "router → sink" for a link.
  std::string place() const { return is_link ? node + " → " + peer : node; }
};

/// A family of resources over time.
struct Curve {
  UserText title;
  bool is_link = false;
  std::size_t members = 0;
  /// The sums of all members, except that `busy` is their maximum.
  std::vector<Use> slices;
};

struct FaultBand {
  SimTime from{}, until{};
  UserText title;
};

/// A response time that an expectation names.
struct ResponseLimit {
  /// From 1.
  std::size_t expectation = 1;
  Duration time{0};
};

/// A value of the scenario's `sample` over time.
struct SampledCurve {
  std::string name;
  Unit unit = Unit::none;
  Duration step{0};
  /// In the base unit. Negative while the value is unknown.
  std::vector<double> values;
};

struct Numbers {
  UserText title;
  std::uint64_t seed = 1, fingerprint = 0;
  /// The time that was simulated, and the lengths of a slice and of a column.
  Duration length{0}, slice{0}, column{0};
  Requests total;
  /// By slice, by step of the chart and by column of the report. Steps are longer if there are few requests.
  std::vector<Requests> slices, steps, columns;
  /// Not empty.
  std::vector<Period> periods;
  /// The highest peak first.
  std::vector<UsedResource> resources;
  /// The four busiest families at most.
  std::vector<Curve> curves;
  std::vector<FaultBand> bands;
  std::vector<ResponseLimit> limits;
  /// The run has too many nodes or resources to record all of them.
  bool is_partial = false;
  /// Leaves out the values that become negative.
  std::vector<SampledCurve> sampled;

  /// False if there are only samples.
  bool has_work() const { return total.sent > 0 || !curves.empty(); }
  /// Null if nothing was in use. O(resources).
  const UsedResource* busiest(std::size_t period) const;
};

/// Divides an integral of Use by its time. Requires length > 0.
inline double mean_over(double integral, Duration length) {
  return integral / static_cast<double>(length.count());
}
template <class Amount>
double per_second(Amount amount, Duration length) {
  return mean_over(static_cast<double>(amount) * 1e9, length);
}

struct NumbersOptions {
  /// The time of a column of the report's picture. 0: no columns.
  Duration column{0};
  /// Expectations from this position on give no limits.
  std::size_t expectations = std::numeric_limits<std::size_t>::max();
  /// Sampled values from this position on give no curves.
  std::size_t samples = std::numeric_limits<std::size_t>::max();
};

/// Null if the run has no requests and no samples, and used no resource. Requires that the story has watched
/// the run. O(requests + resources × slices).
std::shared_ptr<const Numbers> make_numbers(const Simulation& simulation, const Story& story,
                                            const NumbersOptions& options = {});

}  // namespace netsplit::numbers
