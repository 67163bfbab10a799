#pragma once
// A report for people, at a terminal of 80 columns.

#include <string>

#include "sim/report/report.hpp"

namespace netsplit {

struct TextOptions {
  Language language = Language::english;
  /// For terminals without UTF-8.
  bool ascii = false;
  /// With ANSI colours.
  bool color = false;
  bool lanes = true;
  /// All marks and faults, what each expectation states, and the eight fallacies.
  bool verbose = false;
  /// The verdict in one line, nothing else.
  bool quiet = false;
  /// Added to each command at the end of the report: " --lang es".
  std::string command_flags{};
};

/// Explains the signs of a report.
std::string legend_text(Language language, bool ascii = false);

/// What an expectation states, in one line: "eventually c.primary, within 5 s after cut".
std::string claim_text(const RunReport::Expected& expected, Language language);

/// Ends with a line feed.
std::string to_text(const RunReport& report, const TextOptions& options = {});

}  // namespace netsplit
