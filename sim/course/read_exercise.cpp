// Reads the exercise of a lesson: tune, break, mystery or program.

#include <algorithm>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/course/reader.hpp"
#include "sim/words/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kExerciseOfNoKind{
    "an exercise needs one of \"tune\", \"break\", \"mystery\" and \"program\", with its task",
    "un ejercicio necesita \"tune\", \"break\", \"mystery\" o \"program\", con su enunciado"};
constexpr Text kEmptyList{"this list is empty", "esta lista está vacía"};
constexpr Text kTooManyCombinations{"these settings have more than {} combinations",
                                    "estos ajustes tienen más de {} combinaciones"};
constexpr Text kTooManyCombinationsHint{"remove some values", "quite algunos valores"};
constexpr Text kTooManyCurves{"a mystery shows at most {} curves",
                              "un misterio muestra como máximo {} curvas"};
constexpr Text kNoSuchSetting{"there is no setting {}", "no existe el ajuste {}"};
constexpr Text kSettingsHelp{"what the student may change", "lo que el estudiante puede cambiar"};
constexpr Text kSettingNameHelp{"a name as --set takes it", "un nombre como los de --set"};
constexpr Text kSettingValuesHelp{"the values to choose from", "los valores entre los que elegir"};
constexpr Text kWatchHelp{"the curves that the student sees", "las curvas que ve el estudiante"};
constexpr Text kWatchOfHelp{"the measure to draw", "la medida que se dibuja"};

constexpr Text kGapUnused{"the task does not show this value; write {} into it",
                          "el enunciado no muestra este valor; escriba {} en él"};
constexpr Text kGapUnfilled{
    "the task has {}, but \"vary\" has no such item; the first one has the number 0",
    "el enunciado contiene {}, pero \"vary\" no tiene ese elemento; el primero lleva el número 0"};
constexpr Text kGapTells{"{} in the task gives the mystery away", "{} en el enunciado desvela el misterio"};
constexpr Text kGapTellsHint{"remove it from the text", "quítelo del texto"};
constexpr Text kVaryReplaces{"this setting replaces {}; put it first",
                             "este ajuste sustituye a {}; póngalo antes"};
constexpr Text kValuesDescend{
    "the first value counts as the smallest, but these values descend",
    "el primer valor cuenta como el menor, pero estos valores van de mayor a menor"};

/// Pages hold the outcome of every combination.
constexpr std::size_t kMostCombinations = 100, kMostCurves = 12;
constexpr std::int64_t kMostPoints = 100;

void require_items(FileReader& reader, const ObjectReader& object, std::string_view key) {
  const auto list = object.find(key);
  if (list && (*list)->is_array() && (*list)->items().empty()) reader.error(*list, say(kEmptyList));
}

/// "20 Mbit/s"
std::string with_space_before_unit(std::string text, bool is_quantity) {
  if (const std::size_t unit = text.find_first_not_of("0123456789.-");
      is_quantity && unit != std::string::npos && is_letter(text[unit]))
    text.insert(unit, " ");
  return text;
}

Puzzle::Setting::Option read_option(FileReader& reader, const Spot& spot) {
  const Json* value = spot->find("value");
  if (value == nullptr || spot->find("title") == nullptr) {
    const std::string text = setting_text(spot.json());
    const QuantityOrError read = parse_quantity(text);
    return {read && read->unit == Unit::duration ? both(duration_of(*read))
                                                 : both(with_space_before_unit(text, read.has_value())),
            text};
  }
  const KeyInfo keys[] = {{"title"}, {"value"}};
  return {reader.text_at(ObjectReader(reader, spot, keys), "title"), setting_text(*value)};
}

Puzzle::Setting read_setting(FileReader& reader, const Spot& spot) {
  const KeyInfo keys[] = {{"name", KeyKind::any, kSettingNameHelp, true},
                          {"title"},
                          {"values", KeyKind::any, kSettingValuesHelp, true}};
  const ObjectReader object(reader, spot, keys);
  Puzzle::Setting setting{reader.word_at(object, "name"), reader.text_at(object, "title"), {}};
  if (setting.title.empty()) setting.title = both(setting.name);
  require_items(reader, object, "values");
  reader.each(object, "values",
              [&](const Spot& value) { setting.options.push_back(read_option(reader, value)); });
  return setting;
}

bool descends(const Puzzle::Setting& setting) {
  if (setting.options.empty()) return false;
  const QuantityOrError front = parse_quantity(setting.options.front().title.en),
                        back = parse_quantity(setting.options.back().title.en);
  return front && back && front->unit == back->unit && front->value > back->value;
}

Puzzle read_puzzle(FileReader& reader, const ObjectReader& object) {
  Puzzle puzzle;
  puzzle.goal = object.find("tune") ? Puzzle::Goal::all_hold : Puzzle::Goal::one_fails;
  std::vector<std::string> names;
  std::size_t combinations = 1;
  require_items(reader, object, "settings");
  reader.each(object, "settings", [&](const Spot& spot) {
    puzzle.settings.push_back(read_setting(reader, spot));
    names.push_back(puzzle.settings.back().name);
    combinations = std::min(combinations * puzzle.settings.back().options.size(), kMostCombinations + 1);
  });
  if (combinations > kMostCombinations)
    reader.error(*object.find("settings"), say(kTooManyCombinations, kMostCombinations),
                 say(kTooManyCombinationsHint));
  puzzle.expectations = reader.words_at(object, "expect");
  if (const std::string smallest = reader.word_at(object, "smallest"); !smallest.empty()) {
    const auto found = std::find(names.begin(), names.end(), smallest);
    if (found == names.end()) reader.unknown(*object.find("smallest"), kNoSuchSetting, smallest, names);
    else puzzle.smallest = static_cast<std::size_t>(found - names.begin());
    if (puzzle.smallest && descends(puzzle.settings[*puzzle.smallest]))
      reader.warning(*object.find("smallest"), say(kValuesDescend));
  }
  return puzzle;
}

Mystery read_mystery(FileReader& reader, const ObjectReader& object) {
  Mystery mystery;
  require_items(reader, object, "watch");
  reader.each(object, "watch", [&](const Spot& spot) {
    const KeyInfo keys[] = {{"title"}, {"of", KeyKind::any, kWatchOfHelp, true}, {"change"}};
    const ObjectReader parts(reader, spot, keys);
    Mystery::Watch watch{reader.text_at(parts, "title"), reader.word_at(parts, "of")};
    if (watch.title.empty()) watch.title = both(watch.measure);
    if (const auto change = parts.find("change")) watch.is_change = reader.read_flag(*change).value_or(false);
    mystery.watches.push_back(std::move(watch));
  });
  if (mystery.watches.size() > kMostCurves)
    reader.error(*object.find("watch"), say(kTooManyCurves, kMostCurves));
  if (const auto within = object.find("within"))
    mystery.within = reader.read_time(*within).value_or(Duration{0});
  return mystery;
}

/// Without a scenario of its own, the exercise gets that of its skeleton.
Programming read_programming(FileReader& reader, const ObjectReader& object, Run& run) {
  constexpr std::string_view kSkeletons[] = {"heartbeat", "tsae", "strategy"};
  Programming programming;
  programming.needs = reader.words_at(object, "needs");
  const auto skeleton = object.find("skeleton");
  if (skeleton) programming.skeleton = kSkeletons[reader.read_word(*skeleton, kSkeletons).value_or(0)];
  if (skeleton && !object.find("scenario")) {
    run.scenario = std::string(kSkeletonFolder) + programming.skeleton;
    run.path = reader.path_of(run.scenario);
  }
  if (const auto lab = object.find("lab")) {
    programming.lab = reader.word_at(object, "lab");
    const LabFile found = find_lab(reader, programming.lab);
    programming.lab_file = found.path;
    programming.is_shipped_lab = found.is_shipped;
    if (found.path.empty()) reader.error(*lab, say(kNoLabFolder, shown(programming.lab)));
  }
  return programming;
}

/// The place in the task for the next item of "vary".
std::string next_gap(const Exercise& exercise) { return fmt::format("{{{}}}", exercise.varied.size()); }

int languages_with_next_gap(const Exercise& exercise) {
  const auto count = [&](const std::string& text) { return !text.contains(next_gap(exercise)) ? 0 : 1; };
  return count(exercise.pattern.en) + count(exercise.pattern.es);
}

void add_varied(FileReader& reader, const Spot& spot, Exercise& exercise) {
  Puzzle::Setting setting = read_setting(reader, spot);
  if (setting.options.empty()) return;
  const bool is_mystery = std::holds_alternative<Mystery>(exercise.kind);
  if (!is_mystery && languages_with_next_gap(exercise) < 2)
    reader.warning(spot, say(kGapUnused, next_gap(exercise)));
  if (is_mystery && setting.name.starts_with("/timeline") && languages_with_next_gap(exercise) > 0)
    reader.mistake({}, spot, say(kGapTells, next_gap(exercise)), say(kGapTellsHint));
  for (const Puzzle::Setting& earlier : exercise.varied)
    if ((earlier.name + "/").starts_with(setting.name + "/"))
      reader.error(spot, say(kVaryReplaces, shown(earlier.name)));
  exercise.varied.push_back(std::move(setting));
  exercise.run.overrides.sets.emplace_back();
}

std::vector<KeyInfo> exercise_keys(std::string_view kind) {
  if (kind == "program") return with_run_keys({{kind}, {"skeleton"}, {"lab"}, {"needs"}, {"points"}});
  if (kind == "mystery")
    return with_run_keys(
        {{kind}, {"watch", KeyKind::any, kWatchHelp, true}, {"within"}, {"vary"}, {"points"}});
  return with_run_keys({{kind},
                        {"settings", KeyKind::any, kSettingsHelp, true},
                        {"expect"},
                        {"smallest"},
                        {"vary"},
                        {"points"}});
}

}  // namespace

Exercise read_exercise(FileReader& reader, const Spot& spot, const Run& of_lesson) {
  std::string_view kind;
  for (const std::string_view word : {"tune", "break", "mystery", "program"})
    if (kind.empty() && spot->find(word) != nullptr) kind = word;
  if (kind.empty()) return reader.error(spot, say(kExerciseOfNoKind)), Exercise{};
  const auto keys = exercise_keys(kind);
  const ObjectReader object(reader, spot, keys);
  Exercise exercise{reader.markup_at(object, kind), reader.read_run(object, of_lesson), {}};
  exercise.pattern = exercise.task;
  if (const auto points = object.find("points"))
    exercise.points = reader.read_whole(*points, 1, kMostPoints).value_or(1);
  if (kind == "program") {
    exercise.kind = read_programming(reader, object, exercise.run);
    return exercise;
  }
  if (kind == "mystery") exercise.kind = read_mystery(reader, object);
  else exercise.kind = read_puzzle(reader, object);
  reader.each(object, "vary", [&](const Spot& one) { add_varied(reader, one, exercise); });
  if (reader.has_markup && languages_with_next_gap(exercise) > 0)
    reader.error(spot, say(kGapUnfilled, next_gap(exercise)));
  return version_of(exercise, std::vector<std::size_t>(exercise.varied.size()));
}

}  // namespace netsplit::course
