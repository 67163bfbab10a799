#pragma once
// Draws the matrix of faults and settings as SVG.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/advice/rule.hpp"

namespace netsplit::advice {

struct PictureCell {
  /// In the pixels of the picture.
  double x = 0, y = 0, width = 0, height = 0;
  /// The row of the plan that is its worst run.
  std::optional<std::uint64_t> run;
  /// Names the fault, the setting and the outcome.
  std::string description;
};

struct MatrixPicture {
  std::string svg;
  /// Row by row, with `columns` cells in each.
  std::vector<PictureCell> cells;
  std::size_t columns = 0;
};

MatrixPicture matrix_picture(const Advice& advice, const batch::Prepared& prepared, Language language);

}  // namespace netsplit::advice
