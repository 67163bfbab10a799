#pragma once
// Reads a scenario with the flags of the command, and writes it as a page.

#include <filesystem>

#include "gui/model/edit/draft.hpp"
#include "gui/model/playback/time_text.hpp"
#include "gui/web/pages/run_page.hpp"
#include "sim/base/characters.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/clusters/advice/study_plan.hpp"
#include "sim/run/replay_line.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::cli {

/// Nothing of a file that was not shipped.
inline std::optional<std::string> shipped_name(const std::string& file) {
  return name_below(shipped_scenarios().value_or(""), file);
}

/// A name without a local path, because the page opens on other computers.
inline std::string portable_name(const std::string& file) {
  const auto shipped = shipped_name(file);
  return shipped ? "scenarios/" + *shipped + ".json" : std::filesystem::path(file).filename().string();
}

/// One scenario as a page.
class Writer {
 public:
  Writer(const Arguments& arguments, const Terminal& terminal)
      : arguments_(arguments),
        terminal_(terminal),
        overrides_(overrides_of(arguments)),
        limits_(limits_of(arguments)) {
    if (const auto at = arguments.value("--at")) at_ = gui::read_at(*at);
  }

  struct Scenario {
    gui::Draft draft;
    std::shared_ptr<const Blueprint> blueprint;
  };
  /// Throws BadInput.
  Scenario read(const std::string& file) const { return read(file, overrides_); }
  Scenario read(const std::string& file, const Overrides& overrides) const {
    Problems problems;
    auto tree = advice::named_scenario(file);
    if (!tree) tree = read_json_file(file, problems);
    if (!tree || problems.has_errors()) throw BadInput(std::move(problems));
    Scenario scenario{gui::Draft(file, std::move(*tree), overrides, limits_), nullptr};
    scenario.draft.use_programs(terminal_.programs);
    scenario.blueprint = scenario.draft.blueprint(problems);
    if (problems.refuse_mistakes() || !scenario.blueprint) throw BadInput(std::move(problems));
    if (at_) gui::check_at(*at_, scenario.blueprint->end());
    return scenario;
  }

  void write(const Scenario& scenario, const std::string& page, const std::string& script,
             const std::string& address, const std::string& course_data = {}) const {
    check_output_path(arguments_, "--output", page, FileKind::run_page);
    const auto& [draft, blueprint] = scenario;
    const std::string& file = draft.path();
    gui::RunPageOptions options;
    options.language = terminal_.language;
    options.at = at_;
    options.course = course_data;
    options.alternatives = gui::alternative_params(draft, *blueprint);
    options.command =
        netsplit::replay_line("./netsplit", portable_name(file), draft.overrides(), blueprint->seed) +
        program_flags(draft.programs());
    if (!script.empty() || !address.empty())
      options.live = gui::LiveSource{path_text(std::filesystem::path(file).filename().string()),
                                     to_pretty_json(draft.tree()), draft.overrides(), script, address};
    gui::write_run_page(page, blueprint, options);
  }

 private:
  const Arguments& arguments_;
  const Terminal& terminal_;
  Overrides overrides_;
  RunLimits limits_;
  std::optional<SimTime> at_;
};

}  // namespace netsplit::cli
