#pragma once
// Verdicts as JUnit XML, which every CI knows how to show.

#include <string>
#include <vector>

namespace netsplit::cli {

class JUnit {
 public:
  /// Cases of one file come one after the other.
  void add(const std::string& file, const std::string& variant, bool passed, const std::string& words);
  /// Replaces the text of the last case's failure, which otherwise repeats its words. It may have several
  /// lines.
  void add_details(const std::string& details);
  /// Adds a case that did not run.
  void skip(const std::string& file, const std::string& variant, const std::string& words);
  /// A whole document. Control characters, which XML cannot carry, stand as JSON would escape them.
  std::string xml() const;

 private:
  struct Case {
    std::string file, variant;
    bool passed;
    std::string words;
    /// Already escaped.
    std::string details{};
    bool is_skipped = false;
  };
  std::vector<Case> cases_;
};

}  // namespace netsplit::cli
