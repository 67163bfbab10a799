#pragma once
// What goes wrong with a setting, and what gets better or worse with another one.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/advice/rule.hpp"

namespace netsplit::advice {

/// Groups the endings. Each rank has one look in all reports.
enum class Rank : std::uint8_t { unharmed, recovered, degraded, stopped, unsafe };
Rank rank_of(Ending ending);

/// A fault that a row does not handle well.
struct Risk {
  FaultIndex fault{};
  double per_year = 0;
  /// A row that handles it, as new runs have confirmed.
  std::optional<RowIndex> remedy{};
};
/// The worst first.
std::vector<Risk> risks_of(const Advice& advice, RowIndex row);
inline std::vector<Risk> risks_of(const Advice& advice) { return risks_of(advice, advice.focus); }

/// Whether the defaults end as badly in this fault. Always false outside of a review.
bool is_usual(const Advice& advice, RowIndex row, FaultIndex fault);
/// Whether the fault fails the safety step. In a review, one that the defaults fail too does not count,
/// except for a pause that the user has named.
bool counts_as_unsafe(const Advice& advice, RowIndex row, FaultIndex fault);

/// Whether a sentence may name the fault. One that needs a lease service is left out for a row without a
/// lease.
bool concerns(const Fault& fault, const Assessment& row, const Study& study);
/// Whether nearly every cluster of the system has this risk of the focus, so that it says nothing about the
/// settings.
bool is_common(const Advice& advice, FaultIndex fault);

/// Why a risk has no remedy. The first two mean that these settings have the same ending in their runs.
enum class NoRemedy : std::uint8_t {
  all_have_it,
  all_changes_have_it,  ///< all but the user's present settings
  none_confirmed,       ///< some setting ends otherwise, but it has another flaw or too few runs
};
NoRemedy why_no_remedy(const Advice& advice, RowIndex row, FaultIndex fault);

/// The scenario and the settings of Outcome::run.
FurtherRun source_of(const Outcome& outcome, const Advice& advice, const batch::Prepared& prepared);
/// "./netsplit gui FILE --seed 3 --set …". `command` is the program and its verb.
std::string command_for(const std::string& command, const std::string& scenario, const Overrides& overrides);
std::string command_for(const std::string& command, const Outcome& outcome, const Advice& advice,
                        const batch::Prepared& prepared);

}  // namespace netsplit::advice
