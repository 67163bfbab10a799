#pragma once
// The verdict on the user's present settings.

#include "sim/clusters/advice/page/page.hpp"

namespace netsplit::advice {

struct Verdict {
  std::vector<Page::Span> spans{};
  /// The sentences that follow it. May be empty.
  std::string reasons{};
  /// The faults that both name, in their order.
  std::vector<FaultIndex> faults{};
  /// The one among them that splits the cluster after a restart, although the defaults do not.
  std::optional<FaultIndex> restart{};
  /// It names no harm, and the settings meet the goal.
  bool is_pass = false;
};

Verdict verdict_on(const Advice& advice, RowIndex row, Language language, const ReviewContext& review = {});

/// The verdict on the present settings, as plain text. Empty if they have not been run.
std::string present_verdict(const Advice& advice, Language language);

/// Describes Search::first_advice(). It never calls the settings safe, because more runs can find more.
/// Empty for a system that gets no verdict.
std::string first_verdict(const Advice& advice, Language language);

/// Whether the row has a split brain after a restart that the defaults do not have.
bool has_restart_risk(const Advice& advice, RowIndex row);

/// The condition and the consequence of random cuts that split the cluster.
std::pair<std::string, std::string> hunted_risk(const Advice& advice, const UserText& cuts,
                                                Language language);

}  // namespace netsplit::advice
