#include "sim/cli/new/new_program.hpp"

#include <fmt/ranges.h>
#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/new/templates.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/clusters/decide.hpp"
#include "sim/labs/lab.hpp"
#include "sim/programs/load.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNoLanguageTemplate{"there is no template in {}", "no hay ninguna plantilla en {}"};
constexpr Text kNoSuchExercise{"there is no exercise {}", "no existe el ejercicio {}"};
constexpr Text kLanguageOnlyFor{
    "this flag is for a protocol, a strategy or an exercise. For Spanish, write --lang es",
    "esta opción es para un protocolo, una estrategia o un ejercicio. Para el idioma, escriba --lang es"};
constexpr Text kNoSuchLab{"there is no lab {}", "no existe la práctica {}"};
constexpr Text kProgramNameTaken{"the name {0} is taken. Try my-{0}",
                                 "el nombre {0} ya está en uso. Pruebe my-{0}"};

constexpr std::string_view kExercises[] = {"heartbeat", "tsae", "strategy"};
/// Such a file or class would hide one that the modules need.
constexpr std::string_view kNamesOfModules[] = {
    "netsplit", "node",  "strategy", "view",     "random",   "json",  "signal",  "typing",
    "math",     "re",    "enum",     "map",      "list",     "port",  "process", "string",
    "system",   "agent", "task",     "registry", "protocol", "token", "types"};

NewProgram lab_skeleton(const std::string& name, const std::string& extension,
                        const std::filesystem::path& folder, Language language) {
  if (labs::shipped_lab(name).empty())
    throw BadInput("new", say(kNoSuchLab, shown(name)),
                   say(sentence::flag_choices, fmt::format("{}", fmt::join(labs::kShippedLabs, ", "))));
  const std::string file = labs::skeleton_file(name, extension);
  const std::filesystem::path path = (folder / file).lexically_normal();
  return {{{path, programs::shipped_program("labs/" + name + "/" + file, language)}},
          name + " --program " + shell_word(programs::command_for(path.string()))};
}

}  // namespace

NewProgram new_program(const Arguments& arguments, Language of_comments) {
  const std::string &kind = arguments.words()[0], &name = arguments.words()[1];
  const std::string wish = arguments.value("--language").value_or("python");
  const auto* const language =
      std::ranges::find(programs::kProgramLanguages, wish, &programs::ProgramLanguage::name);
  const bool is_exercise = kind == "exercise";
  if (!is_exercise && kind != "protocol" && kind != "strategy" && kind != "lab")
    throw BadInput("--language", say(kLanguageOnlyFor));
  if (language == std::end(programs::kProgramLanguages))
    throw BadInput("--language", say(kNoLanguageTemplate, shown(wish)),
                   say(sentence::flag_choices, "python, elixir, java"));
  if (kind == "lab")
    return lab_skeleton(name, std::string(language->extension), arguments.value("--dir").value_or("."),
                        of_comments);
  if (is_exercise && !std::ranges::contains(kExercises, name))
    throw BadInput("new", say(kNoSuchExercise, shown(name)),
                   say(sentence::flag_choices, "heartbeat, tsae, strategy"));
  if (!is_exercise && (std::ranges::contains(kNamesOfModules, name) ||
                       (kind == "strategy" && std::ranges::contains(clusters::strategy_choices(), name))))
    throw BadInput("new", say(kProgramNameTaken, name));

  const std::string stem = is_exercise ? "exercises/" + name : "templates/my_" + kind;
  NewProgram made;
  for (const std::string& extension : {std::string(language->extension), std::string(".json")}) {
    std::string text = programs::shipped_program(
        stem + extension, is_exercise && extension != ".json" ? of_comments : Language::english);
    if (!is_exercise) {
      replace_all(text, "my-" + kind, name);
      replace_all(text, camel_case("my-" + kind), camel_case(name));
    }
    made.files.push_back({(std::filesystem::path(arguments.value("--dir").value_or(".")) / (name + extension))
                              .lexically_normal(),
                          text});
  }
  made.run_words = shell_file(made.files[1].path.string()) + " --program " +
                   shell_word(programs::command_for(made.files[0].path.string()));
  return made;
}

}  // namespace netsplit::cli
