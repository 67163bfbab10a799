#pragma once
// Answers that take the expectations as the goal: the cheapest row that meets them, and the values of a
// setting with which they hold.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/batch/answer.hpp"

namespace netsplit::batch {

/// The position of the axis that is called `name`, with or without its layer.
std::optional<std::size_t> axis_called(std::string_view name, const Plan& plan);

struct Cheapest {
  std::string answer;
  /// One for each set of conditions under which a row meets the expectations.
  std::vector<std::size_t> rows{};
  std::optional<Winner> winner{};
};
/// `cost` is an axis of numbers, or the key of a column that all tables have.
Cheapest cheapest_row(std::string_view cost, const std::vector<Table>& tables, const Prepared& prepared,
                      Language language);

/// "“fast” holds from servers=4 on." Empty unless a count, a size or a condition divides the rows like that.
std::string threshold_text(const std::vector<Table>& tables, const Prepared& prepared, Language language);

/// Names a row that meets the expectations with far fewer messages than `leader`. May be empty.
std::string traffic_text(std::size_t leader, const std::vector<Table>& tables, const Prepared& prepared,
                         Language language);

}  // namespace netsplit::batch
