#pragma once
// Markdown as the docs tests read it: links, the anchors of headings, the commands in ```sh blocks, and what
// they print in ```output blocks.

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit::tests {

struct Link {
  std::size_t line;
  std::string target;  ///< What stands in the parentheses: "determinism.md#evidence".
};

/// Inline links and pictures, `[text](target)`. Code, in blocks or between backquotes, has none.
std::vector<Link> links_of(std::string_view markdown);

/// The anchors that GitHub gives to the headings: "## Exit codes, all" has "exit-codes-all"; a second
/// heading of the same text ends in "-1", and so on.
std::set<std::string> anchors_of(std::string_view markdown);

struct Command {
  std::size_t line;
  std::string text;
  int expected_exit = 0;
};

/// The lines of ```sh blocks that begin with "./netsplit", continued lines joined. A comment at the end
/// may say `# exit 1` (that code is expected).
std::vector<Command> commands_of(std::string_view markdown);

/// The output of a command according to a page: an ```output block.
struct Sample {
  std::size_t line;
  std::vector<std::string_view> lines;
};
std::vector<Sample> samples_of(std::string_view markdown);

/// Whether the output has all lines of the sample, in their order and maybe with others between them. `…` in
/// a sample stands for any text within its line: a time, a number of cores.
bool is_printed(const Sample& sample, std::string_view output);

}  // namespace netsplit::tests
