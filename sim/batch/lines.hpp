#pragma once
// A comparison as lines against one of its axes, fit for a paper.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/batch/table.hpp"

namespace netsplit::batch {

/// The axis of the plan that lies along the bottom of a picture.
struct Abscissa {
  /// Position in Plan::axes.
  std::size_t axis = 0;
  /// Where each of its values lies: 0 is the left end, 1 the right one.
  std::vector<double> places;
  /// The key of a column that takes the place of the axis. The tables must have it. Otherwise empty.
  std::string measure{};
};

/// The axis that is called `name`, whole or without its layer. Its places are those of its values, or of
/// their logarithms where most of them are small beside the greatest. Nothing, and a problem of --x, if there
/// is no such axis, or if its values are not numbers of one unit, or all the same.
std::optional<Abscissa> abscissa_of(std::string_view name, const Plan& plan, Problems& problems);

/// SVG: a panel for each column that has values, and in it a line for each setting of the other axes, which
/// differ in colour, dashes and marks. A mark is the mean, hollow if it never came in some runs, a bar its
/// interval.
std::string lines(const std::vector<Table>& tables, const Prepared& prepared, const Abscissa& x,
                  Language language);

}  // namespace netsplit::batch
