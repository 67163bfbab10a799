#pragma once
// The tables that bookmarks show, as words in both languages: for the report, and for pages that play a run.

#include <cstddef>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit {

/// A table, log or placement of one node.
struct ShownTable {
  /// "A · log"
  std::string title;
  struct Column {
    std::string name;
    /// Numbers stand right.
    bool is_number = false;
  };
  std::vector<Column> columns;
  std::vector<std::vector<UserText>> rows;
  /// How far a log has come, or that its node does not run.
  std::vector<UserText> notes;
};

/// What one bookmark shows.
struct ShownMoment {
  SimTime time{};
  UserText says;
  /// Of several nodes the same table, to stand side by side; as many of these as the bookmark names.
  std::vector<std::vector<ShownTable>> tables;
};

/// The bookmark's tables as they are now: of at most 12 nodes each, 20 rows each.
ShownMoment show_tables(const Bookmark& bookmark, const Simulation& simulation);

/// Side by side where they fit, `indent` columns in.
void write_tables(TextPage& page, const ShownMoment& moment, Language language, std::size_t indent);

}  // namespace netsplit
