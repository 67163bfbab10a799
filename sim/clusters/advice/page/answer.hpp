#pragma once
// The top of a page: the verdict, the change with its table, and the risks that remain.

#include "sim/clusters/advice/page/costs.hpp"
#include "sim/clusters/advice/page/page.hpp"

namespace netsplit::advice {

inline constexpr std::size_t kMostMainRisks = 3;

struct AnswerRows {
  /// The rows of Page::remedies.
  std::vector<RowIndex> remedies{};
  /// The run that shows the first harm of the verdict.
  std::optional<Outcome> shown{};
  /// The rows of Page::costs.
  std::optional<RowChange> change{};
};

/// `present` is the row with the user's settings, if they are known.
AnswerRows add_answer(const Advice& advice, std::optional<RowIndex> present, const ReviewContext& review,
                      Page& page);

}  // namespace netsplit::advice
