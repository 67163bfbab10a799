#include "sim/batch/plan.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/base/characters.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/run/library.hpp"
#include "sim/scenario/identity.hpp"
#include "sim/scenario/json_source.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kPlanListOfTexts{"a text or a list of texts", "un texto o una lista de textos"};
constexpr Text kPlanExpected{"expected {}", "se esperaba {}"};
constexpr Text kPlanObjectOfValues{"an object of names and values", "un objeto de nombres y valores"};
constexpr Text kPlanNotObject{"a plan must be a JSON object", "un plan debe ser un objeto JSON"};
constexpr Text kPlanWholeNumber{"a whole number above 0", "un número entero mayor que 0"};
constexpr Text kPlanObjectOfHashes{"an object of scenarios and their hashes",
                                   "un objeto de escenarios y sus hashes"};
constexpr Text kPlanUnknown{"a plan has no key {}", "un plan no tiene la clave {}"};

/// Reads the members of a plan one by one, and collects what is wrong.
class PlanReader {
 public:
  PlanReader(const std::string& file, Problems& problems) : file_(file), problems_(problems) {}

  void error(const Json& at, const std::string& pointer, UserText message, UserText hint = {}) {
    Problem problem;
    problem.file = file_;
    problem.place = at.place();
    problem.pointer = pointer;
    problem.message = std::move(message);
    problem.hint = std::move(hint);
    problems_.add(std::move(problem));
  }

  /// A text, or a list of texts.
  std::vector<std::string> texts(const JsonMember& member) {
    if (member.value.is_string()) return {member.value.text()};
    std::vector<std::string> all;
    bool good = member.value.is_array();
    for (std::size_t i = 0; good && i < member.value.items().size(); ++i) {
      good = member.value.items()[i].is_string();
      if (good) all.push_back(member.value.items()[i].text());
    }
    if (!good) expected(member, kPlanListOfTexts);
    return all;
  }

  void expected(const JsonMember& member, const Text& what) {
    error(member.value, pointer_to("", member.key), say(kPlanExpected, what));
  }

  void read_over(const JsonMember& member, Plan& plan) {
    if (!member.value.is_object()) return expected(member, kPlanObjectOfValues);
    for (const JsonMember& axis : member.value.members())
      read_axis(axis, pointer_to("/over", axis.key), plan);
  }

  void read_axis(const JsonMember& axis, const std::string& pointer, Plan& plan) {
    const std::string text = axis.value.is_string() ? axis.value.text() : to_json_text(axis.value);
    Problems of_values;
    auto values = read_values(text, file_ + " " + pointer, of_values);
    problems_.add(of_values);
    if (values) plan.axes.push_back({axis.key, std::move(*values)});
  }

  /// `set` may be an object of values, or a list as `--set` takes them.
  void read_set(const JsonMember& member, Plan& plan) {
    if (!member.value.is_object()) {
      for (std::string& set : texts(member)) plan.sets.push_back(std::move(set));
      return;
    }
    for (const JsonMember& set : member.value.members())
      plan.sets.push_back(set.key + "=" + setting_of(set.value));
  }

  void read_hashes(const JsonMember& member, std::map<std::string, std::uint64_t>& hashes) {
    if (!member.value.is_object()) return expected(member, kPlanObjectOfHashes);
    for (const JsonMember& of : member.value.members()) {
      const auto hash = of.value.is_string() ? read_fingerprint(of.value.text()) : std::nullopt;
      if (!hash) return expected(member, kPlanObjectOfHashes);
      hashes[path_of_text(of.key)] = *hash;
    }
  }

  void read_seed_range(const JsonMember& member, Plan& plan) {
    if (!member.value.is_string() && !member.value.is_integer())
      return expected(member, sentence::seeds_hint);
    const std::string text = member.value.is_string() ? member.value.text() : to_json_text(member.value);
    if (const auto seeds = read_seeds(text, file_ + " /seeds", problems_)) plan.seeds = *seeds;
  }

 private:
  const std::string& file_;
  Problems& problems_;
};

Json list_of(const std::vector<std::string>& texts) {
  Json list = Json::array();
  for (const std::string& text : texts) list.push(text);
  return list;
}

Json settings_tree(const Plan& plan) {
  Json tree = Json::object();
  tree.add("variants", list_of(plan.variants)).add("set", list_of(plan.sets));
  Json over = Json::object();
  for (const Axis& axis : plan.axes) over.add(axis.name, list_of(axis.values));
  tree.add("over", std::move(over)).add("seeds", to_text(plan.seeds));
  tree.add("max-events", plan.limits.max_events).add("measures", list_of(plan.measures));
  for (const auto& [name, hash] : plan.programs) tree["programs"][name] = hex_groups(hash);
  return tree;
}

}  // namespace

std::string topology_beside(const Json& scenario, const std::string& path) {
  const Json* name = scenario.at("/network/topology/graphml");
  if (name == nullptr || !name->is_string()) return "";
  return read_file((std::filesystem::path(path).parent_path() / name->text()).string()).value_or("");
}

namespace {

std::uint64_t hash_of_tree(const Json& tree, const std::string& path) {
  Fingerprint print;
  print.add(to_json_text(tree));
  print.add(topology_beside(tree, path));
  return print.value();
}

/// `hashed`: what counts of a scenario.
template <class Hashed>
std::uint64_t hash_of_plan(const Plan& plan, Hashed hashed) {
  Fingerprint print;
  print.add(to_json_text(settings_tree(plan)));
  for (const PlannedScenario& scenario : plan.scenarios) {
    Problems ignored;
    const auto tree = read_json(scenario.text, scenario.path, ignored);
    print.add(tree ? to_json_text(hashed(*tree)) : scenario.text);
  }
  return print.value();
}

}  // namespace

std::uint64_t hash_of(const PlannedScenario& scenario) {
  Problems ignored;
  const auto tree = read_json(scenario.text, scenario.path, ignored);
  return tree ? hash_of_tree(without_texts(*tree), scenario.path) : hash_name(scenario.text);
}

bool is_hash_of(std::uint64_t hash, const PlannedScenario& scenario) {
  if (hash == hash_of(scenario)) return true;
  Problems ignored;
  const auto tree = read_json(scenario.text, scenario.path, ignored);
  return tree && hash == hash_of_tree(*tree, scenario.path);
}

std::optional<PlannedScenario> read_planned(const std::string& path, Problems& problems) {
  const std::string name = path == "-" ? "stdin" : path;
  const auto bytes = read_json_bytes(path, problems);
  if (!bytes) return {};
  if (auto text = decode_text(*bytes)) return PlannedScenario{name, std::move(*text)};
  read_json(*bytes, name, problems);  // It says what the file is instead.
  return {};
}

std::optional<Json> read_planned_tree(const Plan& plan, const PlannedScenario& planned, Problems& problems) {
  auto tree = read_json(planned.text, planned.path, problems);
  Json* const variants = tree ? tree->find("variants") : nullptr;
  if (variants == nullptr || !variants->is_object() || variants->find(kBaseVariant) == nullptr) return tree;
  const auto then = plan.written_for.find(planned.path);
  if (!planned.is_stored && (then == plan.written_for.end() || !is_hash_of(then->second, planned)))
    return tree;
  std::string name = std::string(kBaseVariant) + "-2";
  while (variants->find(name) != nullptr) name += "-2";
  for (JsonMember& variant : variants->members())
    if (variant.key == kBaseVariant) variant.key = name;
  return tree;
}

bool read_plan(const Json& tree, const std::string& file, Plan& plan,
               std::vector<std::string>& scenario_paths, Problems& problems) {
  const std::size_t errors = problems.errors();
  PlanReader reader(file, problems);
  if (!tree.is_object()) {
    reader.error(tree, "", say(kPlanNotObject));
    return false;
  }
  const std::vector<std::string> known = {"scenarios", "scenario-hashes", "variants", "set",
                                          "over",      "strategies",      "seeds",    "max-events",
                                          "measures",  "$schema"};
  for (const JsonMember& member : tree.members()) {
    if (member.key == "scenarios") {
      for (const std::string& path : reader.texts(member)) scenario_paths.push_back(path_of_text(path));
    } else if (member.key == "scenario-hashes") {
      reader.read_hashes(member, plan.written_for);
    } else if (member.key == "programs") {
      reader.read_hashes(member, plan.programs);
    } else if (member.key == "variants") {
      plan.variants = reader.texts(member);
    } else if (member.key == "set") {
      reader.read_set(member, plan);
    } else if (member.key == "over") {
      reader.read_over(member, plan);
    } else if (member.key == "strategies") {
      reader.read_axis({std::string(kStrategiesAxis), {}, member.value}, pointer_to("", member.key), plan);
    } else if (member.key == "seeds") {
      reader.read_seed_range(member, plan);
    } else if (member.key == "max-events") {
      if (member.value.is_integer() && member.value.integer() > 0)
        plan.limits.max_events = static_cast<std::uint64_t>(member.value.integer());
      else reader.expected(member, kPlanWholeNumber);
    } else if (member.key == "measures") {
      plan.measures = reader.texts(member);
    } else if (member.key == "study") {
      plan.study = member.value;
    } else if (member.key != "$schema") {
      const auto near = nearest(member.key, known);
      reader.error(member.value, pointer_to("", member.key), say(kPlanUnknown, shown(member.key)),
                   near ? say(sentence::did_you_mean, *near) : UserText{});
    }
  }
  return problems.errors() == errors;
}

std::string to_json(const Plan& plan) {
  Json tree = Json::object();
  std::vector<std::string> paths;
  for (const PlannedScenario& scenario : plan.scenarios) paths.push_back(path_text(scenario.path));
  tree.add("scenarios", list_of(paths));
  Json hashes = Json::object();
  for (const PlannedScenario& scenario : plan.scenarios)
    hashes.add(path_text(scenario.path), hex_groups(hash_of(scenario)));
  tree.add("scenario-hashes", std::move(hashes));
  Json settings = settings_tree(plan);
  for (JsonMember& member : settings.members()) tree.add(member.key, std::move(member.value));
  if (!plan.study.is_null()) tree.add("study", plan.study);
  return to_pretty_json(tree) + "\n";
}

Problems check_programs(const Plan& plan, const LoadedPrograms& loaded) {
  constexpr Text kMissing{"these runs need the program {}", "estas ejecuciones necesitan el programa {}"};
  constexpr Text kMissingHint{
      "to repeat them, give its command. netsplit never takes a command from a file",
      "para repetirlas, indique su orden. netsplit nunca toma una orden de un archivo"};
  constexpr Text kChanged{"the program {} has changed since this file was written",
                          "el programa {} ha cambiado desde que se escribió este archivo"};
  Problems problems;
  for (const auto& [name, hash] : plan.programs) {
    const auto program = std::ranges::find(loaded, name, &LoadedProgram::name);
    if (program == loaded.end())
      problems.add({"--program", {}, "", say(kMissing, shown(name)), say(kMissingHint)});
    else if (program->hash != hash)
      problems.add({"--program", {}, "", say(kChanged, shown(name)), {}, Severity::warning});
  }
  return problems;
}

std::uint64_t plan_hash(const Plan& plan) {
  return hash_of_plan(plan, [](const Json& tree) { return tree; });
}

std::uint64_t hash_with_topologies(const Plan& plan) {
  Fingerprint topologies;
  for (const PlannedScenario& scenario : plan.scenarios) {
    Problems ignored;
    const auto tree = read_json(scenario.text, scenario.path, ignored);
    if (tree && tree->at("/network/topology/graphml") != nullptr)
      topologies.add(topology_beside(*tree, scenario.path));
  }
  return mix64(plan_hash(plan) ^ topologies.value());
}

bool have_same_runs(const Plan& stored, std::uint64_t stored_hash, const Plan& plan) {
  return hash_of_plan(stored, without_texts) == hash_of_plan(plan, without_texts) &&
         hash_with_topologies(stored) == stored_hash;
}

}  // namespace netsplit::batch
