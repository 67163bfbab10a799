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
    /// Numbers are right-aligned.
    bool is_number = false;
  };
  std::vector<Column> columns;
  std::vector<std::vector<UserText>> rows;
  /// Notes below the table, such as a log's progress or that the node is not running.
  std::vector<UserText> notes;
};

/// The text and tables of one bookmark.
struct ShownMoment {
  SimTime time{};
  UserText says;
  /// One list for each table that the bookmark names. A list has one table per node, shown side by side.
  std::vector<std::vector<ShownTable>> tables;
};

/// Reads the current contents of the bookmark's tables. Each is limited to 12 nodes and 20 rows per node.
ShownMoment show_tables(const Bookmark& bookmark, const Simulation& simulation);

/// Writes the tables side by side where they fit, indented by `indent` columns.
void write_tables(TextPage& page, const ShownMoment& moment, Language language, std::size_t indent);

}  // namespace netsplit
