#pragma once
// A comparison as a picture and as a page.

#include <optional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/batch/lines.hpp"
#include "sim/batch/table_words.hpp"

namespace netsplit::batch {

/// SVG: a panel for each column, a line for each configuration: the mean as a dot, its interval as a bar.
/// Best and worst are coloured, and their dots have shapes of their own. A column without values has no
/// panel. With `x` it is lines() instead.
std::string figure(const std::vector<Table>& tables, const Prepared& prepared, Language language,
                   const std::optional<Abscissa>& x = {});

/// The parts of the page besides the tables.
struct Page {
  /// By table.
  std::vector<std::vector<std::string>> notes;
  /// The command that makes the table again, and the line about time and cores.
  std::string command, closing;
  std::string matrix;
  /// Stands on top; may be empty.
  std::string answer;
  /// What the pictures have along their bottom.
  std::optional<Abscissa> x;
  /// These follow the answer: the short table of a single scenario, and the lines below it or below the
  /// matrix.
  std::optional<Grid> overview{};
  std::vector<std::string> remarks{};
  /// An SVG picture for the top of the page. May be empty.
  std::string picture{};
};

/// A page that opens without a network: tables, pictures, notes, the plan and the scenarios' texts.
std::string page(const std::vector<Table>& tables, const Prepared& prepared, const Page& page,
                 Language language);

}  // namespace netsplit::batch
