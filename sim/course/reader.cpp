#include "sim/course/reader.hpp"

#include <algorithm>
#include <filesystem>
#include <limits>
#include <utility>

#include "sim/course/markup.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::course {
namespace {

constexpr Text kMarkupAsText{
    "students will see these signs as text; markup needs \"format\": 2 in course.json",
    "los estudiantes verán estos signos como texto; para darles formato, escriba \"format\": 2 en course.json"};
constexpr Text kKindOfList{"a list", "una lista"};
constexpr Text kKindOfSet{"settings, as in {\"timeout\": \"5s\"}", "ajustes, como en {\"timeout\": \"5s\"}"};

/// A course names no protocols.
const Registry& no_protocols() {
  static const Registry none;
  return none;
}

}  // namespace

FileReader::FileReader(const std::string& file, Problems& problems)
    : Reading(file, no_protocols(), {}, problems),
      folder(std::filesystem::path(file).parent_path().string()),
      path_(file),
      all_(problems) {}

void FileReader::each(const ObjectReader& object, std::string_view key,
                      const std::function<void(const Spot&)>& read) {
  const auto list = object.find(key);
  if (!list) return;
  if (!(*list)->is_array()) return wrong_kind(*list, kKindOfList);
  for (std::size_t i = 0; i < (*list)->items().size(); ++i) read(Spot(*list, i));
}

UserText FileReader::text_at(const ObjectReader& object, std::string_view key) {
  const auto spot = object.find(key);
  return spot ? in_both_languages(read_user_text(*spot)) : UserText{};
}

UserText FileReader::read_markup(const Spot& spot) {
  const UserText text = in_both_languages(read_user_text(spot));
  if (!has_markup && (text.en.contains("**") || text.en.contains("```"))) warning(spot, say(kMarkupAsText));
  return has_markup ? text : as_markup(text);
}

UserText FileReader::markup_at(const ObjectReader& object, std::string_view key) {
  const auto spot = object.find(key);
  return spot ? read_markup(*spot) : UserText{};
}

std::string FileReader::word_at(const ObjectReader& object, std::string_view key) {
  const auto spot = object.find(key);
  return spot ? read_text(*spot).value_or("") : std::string();
}

std::vector<std::string> FileReader::words_at(const ObjectReader& object, std::string_view key) {
  std::vector<std::string> words;
  each(object, key, [&](const Spot& word) { words.push_back(read_text(word).value_or("")); });
  return words;
}

std::string FileReader::beside(std::string name) const {
  std::replace(name.begin(), name.end(), '\\', '/');
  return (std::filesystem::path(folder) / name).lexically_normal().string();
}

/// Never looks into the current folder: a course must work wherever it is opened.
LabFile find_lab(FileReader& reader, const std::string& name) {
  const std::string own = reader.path_of(name + "/lab"),
                    shipped = reader.path_of("sim/programs/labs/" + name + "/lab");
  if (shipped.empty() || !own.empty()) return {own, false};
  return {shipped, true};
}

std::string FileReader::path_of(const std::string& name) {
  namespace fs = std::filesystem;
  std::string portable = name;
  std::replace(portable.begin(), portable.end(), '\\', '/');
  std::vector<fs::path> folders = {fs::path(folder)};
  const auto home = shipped_scenarios();
  std::error_code none;
  // The folder of the shipped scenarios may be a link.
  if (home)
    folders.insert(folders.end(),
                   {*home, fs::path(*home).parent_path(), fs::canonical(*home, none).parent_path()});
  for (const fs::path& place : folders)
    for (const std::string& file : {portable, portable + ".json"})
      if (fs::is_regular_file(place / file, none)) return (place / file).lexically_normal().string();
  if (!home) return {};
  if (!shipped_) shipped_ = shipped_scenario_names();
  const auto is_meant = [end = "/" + portable](const std::string& known) { return known.ends_with(end); };
  if (std::count_if(shipped_->begin(), shipped_->end(), is_meant) != 1) return {};
  return (fs::path(*home) / (*std::find_if(shipped_->begin(), shipped_->end(), is_meant) + ".json")).string();
}

Run FileReader::read_run(const ObjectReader& object, const Run& around) {
  const Spot& spot = object.spot();
  Run run{around.scenario, around.path, {}, {path_, spot.place(), spot.pointer(), owner, advice}};
  if (const std::string name = word_at(object, "scenario"); !name.empty()) {
    run.scenario = name;
    run.path = path_of(name);
    if (run.path.empty() && !all_.full()) {
      Problem missing = missing_scenario(run);
      missing.severity = Severity::warning;
      all_.add(std::move(missing));
    }
  }
  run.overrides.variant = word_at(object, "variant");
  if (run.overrides.variant == kBaseVariant) run.overrides.variant.clear();
  if (const auto seed = object.find("seed"))
    run.overrides.seed = read_whole(*seed, 0, std::numeric_limits<std::int64_t>::max());
  const auto set = object.find("set");
  if (set && !(*set)->is_object()) wrong_kind(*set, kKindOfSet);
  if (set && (*set)->is_object())
    for (const JsonMember& member : (*set)->members())
      run.overrides.sets.push_back(member.key + "=" + setting_text(member.value));
  return run;
}

UserText in_both_languages(const UserText& text) {
  return {text.in(Language::english), text.in(Language::spanish)};
}

std::vector<KeyInfo> with_run_keys(std::initializer_list<KeyInfo> keys) {
  std::vector<KeyInfo> all = keys;
  for (const std::string_view word : {"scenario", "variant", "set", "seed"})
    if (std::none_of(keys.begin(), keys.end(), [&](const KeyInfo& key) { return key.word == word; }))
      all.push_back({word});
  return all;
}

std::string setting_text(const Json& value) {
  // A text such as "4" needs its quotes.
  const bool is_plain = value.is_string() && json_or_text(value.text()) == value;
  return is_plain ? value.text() : to_json_text(value);
}

}  // namespace netsplit::course
