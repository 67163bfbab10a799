#include "sim/scenario/shipped.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <span>

#include "sim/base/installed.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/sentences.hpp"

namespace netsplit {
namespace {

constexpr Text kTwoOfThatName{"this is the name of a shipped scenario and of a file here",
                              "así se llaman un escenario incluido y un archivo de aquí"};
constexpr Text kNameOneOfThem{"write {0} or {1}", "escriba {0} o {1}"};
constexpr Text kSeveral{"{0} scenarios are called {1}", "{0} escenarios se llaman {1}"};
constexpr Text kWriteOneOf{"write one of these: {}", "escriba uno de estos: {}"};
constexpr Text kNone{"there is no scenario {}", "no existe el escenario {}"};
constexpr Text kHowToFind{"to find one: netsplit list scenarios WORD",
                          "para buscar uno: netsplit list scenarios PALABRA"};

/// The folder of the scenarios of a checkout, and of a project of one's own.
constexpr std::string_view kFolder = "scenarios";

namespace fs = std::filesystem;

bool is_there(const fs::path& path) {
  std::error_code none;
  return fs::exists(path, none);
}

std::string last_part(const std::string& name) { return name.substr(name.rfind('/') + 1); }

/// The file NAME.json of the current folder or of scenarios/, where `new scenario` writes. Empty if there is
/// none.
fs::path file_here(const std::string& name) {
  for (const fs::path& file :
       {fs::path(name + ".json"), fs::path(kFolder) / (name + ".json"), fs::path(kFolder) / name})
    if (is_there(file)) return file;
  return {};
}

/// "two-halves" is the end of "netsplits/two-halves".
std::vector<std::string> names_ending_in(const std::string& typed, const std::vector<std::string>& known) {
  std::vector<std::string> found;
  std::copy_if(known.begin(), known.end(), std::back_inserter(found),
               [end = "/" + typed](const std::string& name) { return name.ends_with(end); });
  return found;
}

/// The scenario that was probably meant: by its whole name, or by the last part of it.
std::optional<std::string> nearest_scenario(const std::string& typed, const std::vector<std::string>& known) {
  const std::span<const std::string> names(known);
  const bool is_short = !typed.contains('/');
  if (auto near = is_short ? std::nullopt : nearest(typed, names)) return near;
  std::vector<std::string> parts;
  std::transform(known.begin(), known.end(), std::back_inserter(parts), last_part);
  if (const auto near = nearest(last_part(typed), std::span<const std::string>(parts)))
    return known[static_cast<std::size_t>(std::find(parts.begin(), parts.end(), *near) - parts.begin())];
  return is_short ? nearest(typed, names) : std::nullopt;
}

}  // namespace

std::optional<std::string> shipped_scenarios() {
  if (const char* home = std::getenv("NETSPLIT_HOME");
      home != nullptr && is_there(fs::path(home) / "scenarios"))
    return (fs::path(home) / "scenarios").string();
  if (const fs::path beside = installed("share/netsplit/scenarios"); !beside.empty()) return beside.string();
  if (const fs::path built(scenarios_of_the_build()); !built.empty() && is_there(built))
    return built.string();
  return {};
}

std::vector<std::string> shipped_scenario_names() {
  std::vector<std::string> names;
  const auto home = shipped_scenarios();
  if (!home) return names;
  for (const auto& entry : fs::recursive_directory_iterator(*home)) {
    const std::string& path = entry.path().native();
    if (!path.ends_with(".json")) continue;
    const std::string name = path.substr(path.find_first_not_of('/', home->size()));
    names.push_back(name.substr(0, name.size() - 5));
  }
  std::sort(names.begin(), names.end());
  return names;
}

std::optional<std::string> name_below(const std::string& home, const std::string& path) {
  if (home.empty()) return {};
  std::error_code none;
  const std::string within =
      fs::weakly_canonical(path, none).lexically_relative(fs::weakly_canonical(home, none)).generic_string();
  if (within.empty() || within[0] == '.') return {};
  return within.substr(0, within.rfind(".json"));
}

std::string scenario_path(const std::string& word) {
  const fs::path name(word);
  if (word.empty() || word == "-" || name.is_absolute() || word[0] == '.' || is_there(name)) return word;
  const std::string with_ending = word + ".json";
  // As the docs write it, whose examples are in a checkout: "scenarios/arena/3-2.json".
  const bool names_folder = *name.begin() == kFolder;
  const auto home = shipped_scenarios();
  if (home) {
    const fs::path root = names_folder ? fs::path(*home).parent_path() : fs::path(*home);
    for (const std::string& file : {word, with_ending}) {
      const fs::path shipped = root / file;
      if (!is_there(shipped)) continue;
      if (is_there(with_ending))
        throw BadInput(printable(word), say(kTwoOfThatName),
                       say(kNameOneOfThem, shown(with_ending), shown(shipped.string(), 200)));
      return shipped.string();
    }
  }
  if (const fs::path file = file_here(word); !file.empty()) return file.string();
  if (!home || word.contains('#') || (name.has_extension() && name.extension() != ".json")) return word;

  fs::path plain = names_folder ? name.lexically_relative(kFolder) : name;
  const std::string typed = plain.replace_extension().generic_string();
  const std::vector<std::string> known = shipped_scenario_names();
  if (const auto called = names_ending_in(typed, known); called.size() == 1 && !names_folder)
    return (fs::path(*home) / (called[0] + ".json")).string();
  else if (called.size() > 1)
    throw BadInput("", say(kSeveral, called.size(), shown(typed)),
                   say(kWriteOneOf, fmt::format("{}", fmt::join(called, ", "))));
  if (const auto near = nearest_scenario(typed, known))
    throw BadInput("", say(kNone, shown(word)), say(sentence::read_did_you_mean, *near));
  if (name.has_extension()) return word;
  throw BadInput("", say(kNone, shown(word)), say(kHowToFind));
}

std::string scenario_word(const std::string& path) {
  const auto home = fs::path(path).is_absolute() ? shipped_scenarios() : std::nullopt;
  const auto name = home ? name_below(*home, path) : std::nullopt;
  if (!name) return path;
  for (const std::string& word : {last_part(*name), *name}) {
    try {
      if (scenario_path(word) == path) return word;
    } catch (const BadInput&) {
      continue;  // Several scenarios have this name.
    }
  }
  return path;
}

bool names_scenario(const std::string& word) {
  return !file_here(word).empty() || !names_ending_in(word, shipped_scenario_names()).empty();
}

std::string example_path(const std::string& word) {
  const auto home = shipped_scenarios();
  if (!home || is_there(word) || !word.starts_with("docs/examples/")) return word;
  const fs::path shipped = fs::path(*home).parent_path() / word;
  return is_there(shipped) ? shipped.string() : word;
}

}  // namespace netsplit
