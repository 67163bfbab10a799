#pragma once
// The result of one run of `netsplit check`, and the words for its expectations.

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/cli/shell/command.hpp"
#include "sim/report/report.hpp"

namespace netsplit::cli {

/// The result of one variant of one file.
struct Checked {
  bool passed = false;
  /// The exit code for this result.
  int code = exit_code::as_stated;
  /// For JUnit.
  std::string words;
  /// Why the run failed, for the terminal: one line per problem.
  std::string reason{};
  /// The sentence of the first expectation that is not as expected, in quotation marks.
  std::string sentence{};
  /// The first expectation that is not as expected, from 1; 0: none.
  std::uint64_t expectation = 0;
  /// Lines with the questions and their answers, if requested.
  std::string answers{};
  /// The only problem is that this expectation failed although it should have held.
  bool is_violated = false;
  /// Lines with warnings and notes that do not fail the run.
  std::string notes{};
};

/// A run happens in a process of its own, which returns its result as bytes.
std::string to_bytes(const Checked& checked);
Checked checked_of(const std::string& text);

/// The sentence of an expectation, or else its claim, in quotation marks.
std::string quoted_sentence(const RunReport::Expected& stated, Language language);

/// A line for each of the first three expectations that are not as expected, and one for the rest. `wrong`
/// has their numbers, from 1.
std::string wrong_lines(std::span<const std::size_t> wrong, std::span<const Judgement> judgements,
                        const std::vector<RunReport::Expected>& stated, Language language);

/// "expectation 1 fails": the results that the variant predicts, and the scenario itself does not.
/// Empty if there are none.
std::string expected_difference(const Scenario& base, const Scenario& variant, Language language);

/// Indented lines that name the variants that passed. `difference` is their expected_difference().
/// `has_settings` means that --set was given.
std::string passed_variants_text(const std::vector<std::string>& names, const std::string& difference,
                                 bool has_settings, Language language);

}  // namespace netsplit::cli
