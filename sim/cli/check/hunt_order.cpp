#include "sim/cli/check/hunt_order.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>
#include "sim/base/display.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/check/hunt_sentences.hpp"
#include "sim/cli/describe/field_words.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kMostRuns = 100'000'000, kMostHuntSeed = 10'000'000;

/// SCENARIO.hunt.json in the current folder.
std::string usual_output(const std::string& input) {
  return input == "-" ? "stdin.hunt.json" : fs::path(input).stem().string() + ".hunt.json";
}

template <class Read>
void gather(Problems& problems, Read read) {
  try {
    read();
  } catch (const BadInput& error) {
    problems.add(error.problems());
  }
}

void check_output(const Arguments& arguments, HuntOrder& order) {
  const auto asked = arguments.value("--output");
  order.output = asked ? *asked : usual_output(order.input);
  std::error_code none;
  if (!asked && !arguments.has(kForceFlag.name) && fs::exists(order.output, none))
    throw BadInput(printable(order.output), say(sentence::file_exists), say(sentence::hunt_output_hint));
  check_not_input("--output", order.output, order.input);
  check_output_path(arguments, "--output", order.output, FileKind::scenario);
  check_output_paths(order.input, arguments);
  order.diagram = arguments.value("--diagram").value_or("");
  constexpr Text kSameOutput{"--output has the same target", "--output tiene el mismo destino"};
  if (fs::path(order.diagram).lexically_normal() == fs::path(order.output).lexically_normal())
    throw BadInput("--diagram", say(kSameOutput));
}

/// A topology from a file has to find it again.
void check_files_beside(const hunt::Quarry& quarry, const HuntOrder& order) {
  if (quarry.tree.at("/network/topology/graphml") == nullptr || order.output == "-") return;
  std::error_code none;
  const auto folder = [&](const std::string& path) {
    return fs::weakly_canonical(fs::absolute(path, none).parent_path(), none);
  };
  if (folder(order.output) != folder(order.input)) throw BadInput("--output", say(sentence::hunt_graphml));
}

/// Removes the kinds that concern a storm. Nothing if there is none.
std::optional<hunt::StormOptions> take_storm(std::vector<hunt::Kind>& kinds) {
  using hunt::Kind;
  const std::size_t before = kinds.size();
  const auto take = [&](Kind kind) { return std::erase(kinds, kind) != 0; };
  hunt::StormOptions options{.is_wide = take(Kind::wide_storm), .repeats_commands = take(Kind::commands)};
  take(Kind::storm);
  if (take(Kind::series)) options.kinds.push_back(hunt::StormKind::series);
  if (take(Kind::quick_rounds)) options.kinds.push_back(hunt::StormKind::quick_rounds);
  if (take(Kind::slow_rounds)) options.kinds.push_back(hunt::StormKind::slow_rounds);
  return kinds.size() == before ? std::nullopt : std::optional(options);
}

}  // namespace

HuntOrder read_hunt_order(const Arguments& arguments, Problems& problems) {
  HuntOrder order;
  order.input = scenario_path(arguments.words()[0]);
  order.quiet = arguments.has("--quiet");
  gather(problems, [&] { check_output(arguments, order); });
  gather(problems, [&] { order.jobs = jobs_of(arguments); });
  gather(problems, [&] { order.limits = limits_of(arguments); });
  if (const auto runs = arguments.value("--runs"))
    gather(problems, [&] {
      order.runs = whole_number("--runs", *runs, kMostRuns);
      if (order.runs == 0) throw BadInput("--runs", say(sentence::hunt_runs_range, count_text(kMostRuns)));
    });
  if (const auto kinds = arguments.value("--vary"))
    if (auto read = hunt::read_kinds(*kinds, problems)) order.kinds = std::move(*read);
  order.storm = take_storm(order.kinds);
  if (order.storm && order.storm->repeats_commands &&
      order.storm->kinds == std::vector{hunt::StormKind::series})
    problems.add({"--vary", {}, {}, say(sentence::hunt_commands_need_rounds)});
  if (!arguments.has("--break"))
    problems.add({"hunt", {}, {}, say(sentence::hunt_needs_break), say(sentence::hunt_needs_break_hint)});
  return order;
}

hunt::Quarry quarry_of(const Arguments& arguments, HuntOrder& order, const Registry& registry,
                       const Terminal& terminal, Problems& problems) {
  std::optional<hunt::Quarry> quarry;
  const auto& root = order.root = read_json_file(order.input, problems);
  gather(problems, [&] { order.overrides = overrides_of(arguments); });
  // --seed chooses the runs, so all searches learn from the same example.
  if (const auto seed = std::exchange(order.overrides.seed, {})) {
    if (*seed == 0 || *seed > kMostHuntSeed)
      problems.add({"--seed", {}, {}, say(sentence::hunt_runs_range, count_text(kMostHuntSeed))});
    else order.first_seed = (*seed - 1) * kMostRuns + 1;
  }
  if (root && arguments.has("--break"))
    quarry = hunt::read_quarry(*root, order.input == "-" ? "stdin" : order.input, *arguments.value("--break"),
                               order.overrides, registry, order.limits, problems);
  if (!quarry || problems.has_errors()) throw BadInput(std::move(problems));
  if (!problems.empty()) complain(terminal, problems);
  check_files_beside(*quarry, order);
  return std::move(*quarry);
}

}  // namespace netsplit::cli
