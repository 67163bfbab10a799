#pragma once
// Compares two settings fault by fault: what gets better, what gets worse, and whether a change adds a single
// point of failure.

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/clusters/advice/rule.hpp"

namespace netsplit::advice {

/// The runs of a fault that hit one place.
struct Case {
  FaultIndex fault{};
  Place place = Place::anywhere;

  friend bool operator==(const Case&, const Case&) = default;
};

/// Returns the trials of a case, in the order of the plan.
std::vector<TrialIndex> trials_in(const Case& one, const Study& study);
/// For a database, returns the one place that has all runs with the worst ending of the fault, or else the
/// whole fault.
Case worst_case(const Assessment& row, FaultIndex fault, const Study& study);

/// Sums up the runs of a case. `usual` and `rare` have the worst value of each harm among their runs. Their
/// `outage` is the longest one that ends by itself.
struct Result {
  Outcome usual;
  /// All runs, and the usual ones with the ending of `usual`.
  std::size_t runs = 0, like_usual = 0;
  /// At most a tenth of the runs, each clearly worse than the others. Nothing if there are none.
  std::optional<Outcome> rare{};
  std::size_t rare_runs = 0;
  /// Of all runs.
  Outcome worst{};
};
/// Nothing if the row has no run of the case. O(runs²).
std::optional<Result> result_of(const Assessment& row, const Case& one, const Study& study);

/// Whether the first time is longer by more than the seeds can explain. Unit: seconds.
bool is_clearly_longer(double one, double other);
/// The time for which a run gives no service. A system without a service has the time to notice the fault.
double waiting_time(const Outcome& outcome);
/// Whether `one` has more of some harm than `other`, apart from the length of the outage.
bool ends_worse(const Outcome& one, const Outcome& other);
/// The same with the outage. Each of two outcomes can be worse than the other.
bool has_more_harm(const Outcome& one, const Outcome& other);

/// `mixed`: one harm grows and another shrinks.
enum class Trend : std::uint8_t { same, better, mixed, worse };

/// How a harm grows from one result to another. `outage`: only its length does.
enum class Growth : std::uint8_t { none, outage, ending };

struct Comparison {
  Case of;
  Result now, changed;
  /// From `now` to `changed`, and back.
  Growth loss = Growth::none, gain = Growth::none;

  bool gets_worse() const { return loss != Growth::none; }
  Trend trend() const;
};
/// Nothing unless both rows have run the case. `now` has only the seeds that `to` has run too.
std::optional<Comparison> compare(const Assessment& from, const Assessment& to, const Case& one,
                                  const Study& study);
/// Whether a change has this fault in its price. That includes the faults that do not count in the verdict,
/// unless they need another discovery than the cluster's.
inline bool has_price(const Fault& fault) { return !fault.is_aside || fault.kind != FaultKind::restart; }
/// Compares each case that has a price, concerns `to`, and has runs in both rows. The order is the
/// catalogue's. A database has a case for each place. Other systems have those only if the whole fault would
/// hide a loss.
std::vector<Comparison> compare(const Assessment& from, const Assessment& to, const Study& study);
/// Returns the cases that get worse, the worst first.
std::vector<Comparison> worse_cases(const Assessment& from, const Assessment& to, const Study& study);

/// Returns the first single fault that `from` survives, and that stops the service of `to` until a repair.
std::optional<Comparison> added_single_point(const Assessment& from, const Assessment& to,
                                             const Study& study);
/// The same for the change that a review has found. Such a change is a choice, and no advice.
std::optional<Comparison> price_of_choice(const Advice& advice);

}  // namespace netsplit::advice
