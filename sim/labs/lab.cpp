#include "sim/labs/lab.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/base/say.hpp"
#include "sim/base/sorted_set.hpp"
#include "sim/course/csv.hpp"
#include "sim/course/reader.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/labs/limits.hpp"
#include "sim/programs/load.hpp"
#include "sim/scenario/saved_text.hpp"

namespace netsplit::labs {
namespace {

constexpr Text kNoLabFile{"{} is missing beside the lab, or is larger than 1 MB",
                          "falta {} junto a la práctica, o supera 1 MB"};
constexpr Text kNoStages{"a lab needs at least one stage in \"stages\"",
                         "una práctica necesita al menos una fase en \"stages\""};
constexpr Text kStageTwice{"another stage has this name", "otra fase tiene este nombre"};
constexpr Text kNoStageScenario{"this stage needs a \"scenario\" with at least one expectation",
                                "esta fase necesita un \"scenario\" con al menos una expectativa"};
constexpr Text kNoStageExpectation{"the scenario has no expectation {}",
                                   "el escenario no tiene la expectativa {}"};
constexpr Text kMeantToFail{"an expectation of a stage cannot have \"fails\"",
                            "una expectativa de una fase no puede tener \"fails\""};
constexpr Text kNoStormKind{"there is no kind of storm {}", "no existe el tipo de tormenta {}"};
constexpr Text kNoStormKinds{"name at least one kind, or leave this key out",
                             "indique al menos un tipo, o quite esta clave"};
constexpr Text kRepeatsWithoutRounds{R"(only rounds repeat commands, and "kinds" has none)",
                                     R"(solo las rondas repiten órdenes, y "kinds" no tiene ninguna)"};
constexpr Text kNameHelp{"a name in kebab-case", "un nombre en kebab-case"};
constexpr Text kUntilHelp{"the time by which all faults end", "el instante en que terminan todos los fallos"};
constexpr Text kScaleHelp{"the usual timeout of a solution", "el plazo de espera habitual de una solución"};

constexpr std::int64_t kMostStageRuns = 100'000, kMostStagePoints = 1000;

std::string text_beside(course::FileReader& reader, const Spot& spot, const std::string& name) {
  auto text = saved_text(reader.beside(name), kLargestLabFile);
  if (!text) return reader.error(spot, say(kNoLabFile, shown(name))), std::string();
  std::erase(*text, '\r');
  return *text;
}

/// The path of the object's check. Without one, it is `around`.
std::string check_in(course::FileReader& reader, const ObjectReader& object, const std::string& around) {
  const auto check = object.find("check");
  if (!check) return around;
  const std::string name = reader.word_at(object, "check");
  text_beside(reader, *check, name);
  return reader.beside(name);
}

std::string name_in(course::FileReader& reader, const ObjectReader& object) {
  std::string name = reader.word_at(object, "name");
  if (const auto spot = object.find("name")) reader.check_name(*spot, name, false);
  return name;
}

void select_expectations(course::FileReader& reader, const ObjectReader& object, Json& expect) {
  std::vector<std::string> names;
  for (const Json& one : expect.items()) {
    const Json* const name = one.find("name");
    names.push_back(name != nullptr && name->is_string() ? name->text() : "");
  }
  Json selected = Json::array();
  reader.each(object, "expect", [&](const Spot& spot) {
    const std::string name = reader.read_text(spot).value_or("");
    const auto found = std::ranges::find(names, name);
    if (found == names.end()) reader.unknown(spot, kNoStageExpectation, name, names);
    else selected.push(expect.items()[static_cast<std::size_t>(found - names.begin())]);
  });
  if (!selected.items().empty()) expect = std::move(selected);
  for (const Json& one : expect.items())
    if (one.find("fails") != nullptr) reader.error(object.spot(), say(kMeantToFail));
}

/// `names` has the key "expect".
Json stage_tree(course::FileReader& reader, const ObjectReader& object, const ObjectReader& names,
                const course::Run& run, Problems& problems) {
  const auto root = run.path.empty() ? std::nullopt : read_json_file(run.path, problems);
  if (!root && !run.path.empty()) throw BadInput(problems);
  const auto effective = root ? apply(*root, run.path, run.overrides, problems) : std::nullopt;
  Json tree = effective ? effective->tree : Json::object();
  if (!tree["expect"].is_array() || tree["expect"].items().empty())
    return reader.error(object.spot(), say(kNoStageScenario)), Json();
  select_expectations(reader, names, tree["expect"]);
  for (const char* key : {"params", "variants", "bookmarks", "sample", "seed"}) hunt::drop(tree, key);
  // The steps lose their lines, which an error would take for those of the scenario's file.
  reader.each(object, "timeline", [&](const Spot& step) {
    if (Json& timeline = tree["timeline"]; timeline.is_null() || timeline.is_array())
      timeline.push(json_or_text(to_json_text(step.json())));
  });
  return tree;
}

Stage::Storm read_storm(course::FileReader& reader, const Spot& spot) {
  const KeyInfo keys[] = {{"until", KeyKind::any, kUntilHelp, true},
                          {"scale", KeyKind::any, kScaleHelp, true},
                          {"kinds"},
                          {"repeat-commands"}};
  const ObjectReader object(reader, spot, keys);
  const auto time_at = [&](const char* key) {
    const auto time = object.find(key);
    return (time ? reader.read_time(*time, {.may_be_zero = false}) : std::nullopt).value_or(Duration{1});
  };
  Stage::Storm storm{time_at("until"), time_at("scale")};
  std::vector<std::string> words;
  for (const hunt::StormKind kind : hunt::kAllStormKinds) words.emplace_back(name_of_storm(kind));
  reader.each(object, "kinds", [&](const Spot& one) {
    const std::string word = reader.read_text(one).value_or(words.front());
    const auto found = std::ranges::find(words, word);
    if (found == words.end()) reader.unknown(one, kNoStormKind, word, words);
    else storm.kinds.push_back(hunt::kAllStormKinds[found - words.begin()]);
  });
  if (const auto repeats = object.find("repeat-commands"))
    storm.repeats_commands = reader.read_flag(*repeats).value_or(false);
  if (const auto kinds = object.find("kinds"); kinds && (*kinds)->is_array() && (*kinds)->items().empty())
    reader.error(*kinds, say(kNoStormKinds));
  if (storm.repeats_commands && storm.kinds == std::vector{hunt::StormKind::series})
    reader.error(spot, say(kRepeatsWithoutRounds));
  return storm;
}

/// `stack` may be null. Its errors are reported when a stage runs.
void add_protocols(const Json* stack, std::vector<std::string>& names) {
  if (stack == nullptr || !stack->is_array()) return;
  for (const Json& layer : stack->items()) {
    if (layer.is_string()) insert(names, layer.text());
    if (layer.is_object())
      for (const JsonMember& member : layer.members()) insert(names, member.key);
  }
}

/// Reads the keys that a stage and a case share.
class PartReader {
 public:
  PartReader(course::FileReader& reader, Problems& problems, const Lab& lab)
      : reader_(reader), problems_(problems), lab_(lab) {}

  Stage read_stage(const Spot& spot, const course::Run& of_lab, const std::string& check) {
    const auto keys = with_part_keys(
        {{"name", KeyKind::any, kNameHelp, true}, {"title"}, {"points"}, {"below"}, {"cases"}});
    const ObjectReader object(reader_, spot, keys);
    Stage stage{name_in(reader_, object), reader_.text_at(object, "title")};
    if (stage.title.empty()) stage.title = {stage.name, stage.name};
    if (const auto points = object.find("points"))
      stage.points = reader_.read_whole(*points, 0, kMostStagePoints).value_or(1);
    stage.check = check_in(reader_, object, check);
    stage.below = reader_.word_at(object, "below");
    const course::Run run = read_part(object, object, of_lab, stage);
    reader_.each(object, "cases", [&](const Spot& one) {
      const auto case_keys = with_part_keys({});
      const ObjectReader part(reader_, one, case_keys);
      // The name gives each case its own seeds.
      stage.cases.push_back({fmt::format("{}-case-{}", stage.name, stage.cases.size() + 1), stage.title, 0});
      stage.cases.back().below = stage.below;
      stage.cases.back().check = check_in(reader_, part, stage.check);
      read_part(part, part.find("expect") ? part : object, run, stage.cases.back());
    });
    return stage;
  }

 private:
  static std::vector<KeyInfo> with_part_keys(std::vector<KeyInfo> keys) {
    for (const char* key : {"runs", "scenario", "variant", "set", "timeline", "expect", "storm", "check"})
      keys.push_back({key});
    return keys;
  }

  course::Run read_part(const ObjectReader& object, const ObjectReader& names, const course::Run& around,
                        Stage& part) {
    if (const auto storm = object.find("storm")) part.storm = read_storm(reader_, *storm);
    part.runs = part.storm ? 200 : 5;
    if (const auto runs = object.find("runs"))
      part.runs = static_cast<std::uint64_t>(reader_.read_whole(*runs, 1, kMostStageRuns).value_or(1));
    course::Run run = reader_.read_run(object, around);
    part.file = run.path;
    part.tree = stage_tree(reader_, object, names, run, problems_);
    part.most_events = lab_.most_events ? *lab_.most_events : growing_limit(part.tree);
    return run;
  }

  course::FileReader& reader_;
  Problems& problems_;
  const Lab& lab_;
};

}  // namespace

std::vector<const Stage*> Stage::parts() const {
  std::vector<const Stage*> all;
  all.reserve(cases.size() + 1);
  for (const Stage& one : cases) all.push_back(&one);
  all.push_back(this);
  return all;
}

std::uint64_t Stage::all_runs() const {
  std::uint64_t sum = 0;
  for (const Stage* const part : parts()) sum += part->runs;
  return sum;
}

std::vector<std::string> Lab::checks() const {
  std::vector<std::string> all;
  for (const Stage& stage : stages)
    for (const Stage* const part : stage.parts())
      if (!part->check.empty() && !std::ranges::contains(all, part->check)) all.push_back(part->check);
  return all;
}

std::int64_t Lab::points() const {
  std::int64_t sum = 0;
  for (const Stage& stage : stages) sum += stage.points;
  return sum;
}

std::vector<std::string> Lab::protocols() const {
  std::vector<std::string> names;
  for (const Stage& stage : stages)
    if (const Json* const groups = stage.tree.find("nodes"); groups != nullptr && groups->is_object())
      for (const JsonMember& group : groups->members()) add_protocols(group.value.find("stack"), names);
  return names;
}

bool Lab::has_below(std::string_view protocol) const {
  return !protocol.empty() && std::ranges::contains(stages, protocol, &Stage::below);
}

std::string shipped_lab(std::string_view name) {
  return !std::ranges::contains(kShippedLabs, name)
             ? ""
             : fmt::format("{}/labs/{}/lab.json", programs::programs_folder(), name);
}

std::string skeleton_file(std::string_view lab, std::string_view extension) {
  const bool is_class_name = extension == ".java";
  std::string name = is_class_name ? "My" : "my_";
  bool begins_word = true;
  for (const char c : lab) {
    if (!is_class_name) name += c == '-' ? '_' : c;
    else if (c != '-') name += begins_word && c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    begins_word = c == '-';
  }
  return name + std::string(extension);
}

Lab read_lab(const std::string& file) {
  Problems problems;
  const auto tree = read_json_file(file, problems);
  if (!tree) throw BadInput(std::move(problems));
  if (tree->find("nodes") != nullptr) throw BadInput(printable(file), say(kNoStages));
  course::FileReader reader(file, problems);
  const Spot root(*tree);
  const KeyInfo keys[] = {{"format"},     {"name", KeyKind::any, kNameHelp, true},
                          {"title"},      {"task"},
                          {"check"},      {"scenario"},
                          {"max-events"}, {"stages"}};
  const ObjectReader object(reader, root, keys);
  if (const auto format = object.find("format")) reader.read_whole(*format, 1, 1);
  Lab lab{name_in(reader, object), reader.text_at(object, "title")};
  lab.file = file;
  if (lab.title.empty()) lab.title = {lab.name, lab.name};
  if (const auto task = object.find("task")) {
    const UserText names = reader.text_at(object, "task");
    lab.task.en = text_beside(reader, *task, names.en);
    lab.task.es = (*task)->is_string() ? lab.task.en : text_beside(reader, *task, names.es);
  }
  const std::string check = check_in(reader, object, "");
  if (const auto most = object.find("max-events"))
    lab.most_events = static_cast<std::uint64_t>(reader.read_whole(*most, 1, kMostRunEvents).value_or(1));
  const course::Run run = reader.read_run(object, {});
  reader.each(object, "stages", [&](const Spot& spot) {
    lab.stages.push_back(PartReader(reader, problems, lab).read_stage(spot, run, check));
    if (std::ranges::count(lab.stages, lab.stages.back().name, &Stage::name) > 1)
      reader.error(spot, say(kStageTwice));
  });
  if (lab.stages.empty()) reader.error(root, say(kNoStages));
  if (problems.has_errors()) throw BadInput(std::move(problems));
  return lab;
}

}  // namespace netsplit::labs
