#include "gui/model/edit/draft.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include "sim/base/encoding.hpp"
#include "sim/base/read_file.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/scenario/title.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

/// Empty for a pipe, which cannot be read twice.
std::string draft_file_text(const std::string& path) { return read_text_file(path).value_or(""); }

using ParamUses = std::map<std::string, std::vector<Json*>>;

/// Finds the values of `applied` in whose place the file has "$name". Skips whole steps and the lists
/// that edits change directly.
void find_param_uses(const Json& written, Json& applied, const std::string& pointer, ParamUses& uses) {
  if (written.is_string() && written.text().starts_with('$') && applied != written) {
    const std::string parent = pointer.substr(0, pointer.rfind('/'));
    const bool is_edited =
        parent == "/timeline" || pointer == "/timeline" || pointer == "/nodes" || pointer == "/expect";
    if (!is_edited) uses[written.text().substr(1)].push_back(&applied);
  } else if (written.is_object()) {
    for (const JsonMember& member : written.members())
      if (Json* same = applied.find(member.key))
        find_param_uses(member.value, *same, pointer_to(pointer, member.key), uses);
  } else if (written.is_array() && applied.is_array() && written.items().size() == applied.items().size()) {
    for (std::size_t i = 0; i < written.items().size(); ++i)
      find_param_uses(written.items()[i], applied.items()[i], pointer_to(pointer, i), uses);
  }
}

/// Puts "$name" back. A setting that has changed all uses of a param alike becomes its value.
void restore_params(const Json& written, Json& applied) {
  Json* const params = applied.find("params");
  if (params == nullptr) return;
  ParamUses uses;
  find_param_uses(written, applied, "", uses);
  for (const auto& [name, places] : uses) {
    Json* const param = params->find(name);
    if (param == nullptr) continue;
    const Json first = *places.front();
    if (std::ranges::all_of(places, [&](const Json* use) { return *use == first; })) *param = first;
    for (Json* use : places)
      if (*use == *param) *use = "$" + name;
  }
}

/// Neither a variant nor a constraint may name an expectation that an edit has removed.
void drop_orphan_verdicts(Json& tree) {
  const Json* const expected = tree.find("expect");
  const auto is_gone = [&](const Json& name) {
    return expected == nullptr || !expected->is_array() ||
           std::ranges::none_of(expected->items(), [&](const Json& one) {
             return one.find("name") != nullptr && *one.find("name") == name;
           });
  };
  if (Json* const compared = tree.find("compare"))
    if (Json* const constraints = compared->find("constraints");
        constraints != nullptr && constraints->is_array())
      std::erase_if(constraints->items(), is_gone);
  Json* const variants = tree.find("variants");
  if (variants == nullptr || !variants->is_object()) return;
  for (JsonMember& variant : variants->members())
    for (const char* key : {"holds", "fails"}) {
      Json* const names = variant.value.find(key);
      if (names == nullptr) continue;
      if (names->is_array()) std::erase_if(names->items(), is_gone);
      if (names->is_object())
        std::erase_if(names->members(), [&](const JsonMember& one) { return is_gone(one.key); });
    }
}

}  // namespace

Draft::Draft(const std::string& path, Overrides overrides, Problems& problems) : path_(path) {
  auto tree = read_json_file(path, problems);
  if (!tree || problems.has_errors()) return;
  versions_.push_back({std::move(*tree), std::move(overrides)});
  comments_ = comments_of(draft_file_text(path));
}

Draft::Draft(std::string path, Json tree, Overrides overrides, RunLimits limits)
    : path_(std::move(path)), limits_(limits) {
  versions_.push_back({std::move(tree), std::move(overrides)});
}

std::shared_ptr<const Blueprint> Draft::blueprint(Problems& problems) const {
  if (!has_tree()) return nullptr;
  const Version& version = versions_[at_];
  const std::string name = path_ == "-" ? "stdin" : path_;
  return blueprint_despite_mistakes(version.tree, name, registry_with(programs_), version.overrides, limits_,
                                    problems);
}

UserText Draft::variant_title() const {
  const std::string name = made_with().variant;
  const Json* const variants = versions_.front().tree.find("variants");
  const Json* const variant = variants == nullptr || name.empty() ? nullptr : variants->find(name);
  return variant == nullptr ? UserText{name, name} : title_in(*variant, name);
}

Overrides Draft::made_with() const {
  const Version& version = versions_[at_];
  Overrides all = version.settled;
  all.seed = version.overrides.seed;
  if (!version.overrides.variant.empty()) all.variant = version.overrides.variant;
  for (const std::string& set : version.overrides.sets) {
    const std::string name = set.substr(0, set.find('=') + 1);
    std::erase_if(all.sets, [&](const std::string& before) { return before.starts_with(name); });
    all.sets.push_back(set);
  }
  return all;
}

Json Draft::settled_tree() const {
  Problems problems;
  auto effective = apply(tree(), path_, overrides(), problems);
  if (!effective) return tree();
  restore_params(tree(), effective->tree);
  // The other variants are changes of the base, which is gone.
  if (!overrides().variant.empty()) hunt::drop(effective->tree, "variants");
  return std::move(effective->tree);
}

void Draft::edit(const std::function<void(Json&)>& change) {
  Version next = versions_[at_];
  next.settled = made_with();
  next.edit = ++edits_;
  next.is_other_run = true;
  next.tree = settled_tree();
  next.overrides.sets.clear();
  next.overrides.variant.clear();
  const auto written = [&](const char* key) {
    return next.tree.find(key) == nullptr ? Json() : *next.tree.find(key);
  };
  const Json seed = written("seed"), expected = written("expect");
  change(next.tree);
  if (written("seed") != seed) next.overrides.seed.reset();
  if (written("expect") != expected) drop_orphan_verdicts(next.tree);
  push(std::move(next));
}

void Draft::annotate(const std::function<void(Json&)>& change) {
  Version next = versions_[at_];
  change(next.tree);
  push(std::move(next));
}

void Draft::push(Version next) {
  versions_.resize(at_ + 1);
  versions_.push_back(std::move(next));
  ++at_;
  if (saved_ >= at_) saved_ = versions_.size();
}

Draft Draft::with(Overrides overrides) const {
  Draft other = *this;
  // Who takes back a bookmark keeps the seed.
  for (Version& version : other.versions_)
    if (version.edit == versions_[at_].edit) version.overrides = overrides;
  return other;
}

namespace {

/// A path beside one file, as it is written beside another one. What is no relative path stays.
std::string moved(const std::string& path, const std::string& from, const std::string& to) {
  namespace fs = std::filesystem;
  if (path.find("://") != std::string::npos || fs::path(path).is_absolute()) return path;
  std::error_code error;
  const fs::path there = fs::absolute(fs::path(from).parent_path() / path, error).lexically_normal();
  const fs::path folder = fs::absolute(fs::path(to), error).lexically_normal().parent_path();
  const fs::path near = there.lexically_relative(folder);
  return error || near.empty() ? path : near.generic_string();
}

}  // namespace

Draft::Version Draft::version_for(const std::string& path) const {
  Draft copy = *this;
  const bool is_as_written = overrides().sets.empty() && overrides().variant.empty();
  const auto put = [&](Json& tree) {
    if (overrides().seed) tree.add("seed", *overrides().seed);
    // Editors find it from where the file is.
    if (const Json* schema = tree.find("$schema"); schema != nullptr && schema->is_string())
      tree.add("$schema", moved(schema->text(), path_, path));
  };
  is_as_written ? copy.annotate(put) : copy.edit(put);
  return std::move(copy.versions_.back());
}

std::string Draft::text_for(const std::string& path) const {
  return with_comments(to_pretty_json(version_for(path).tree) + "\n", comments_);
}

void Draft::save(const std::string& path) {
  Version saved = version_for(path);
  write_file(path, with_comments(to_pretty_json(saved.tree) + "\n", comments_));
  // The file has them now.
  saved.settled = {};
  saved.edit = ++edits_;
  saved.is_other_run = versions_[at_].is_other_run;
  // In the place of what was there, so that undo still goes to the step before.
  versions_[at_] = std::move(saved);
  path_ = path;
  saved_ = at_;
}

bool has_comments_in(const std::string& path) { return has_comments(draft_file_text(path)); }

namespace {

Json& steps_of(Json& tree) {
  if (hunt::timeline_of(tree) == nullptr) tree.add("timeline", Json::array());
  return *hunt::timeline_of(tree);
}

}  // namespace

std::string add_step(Json& tree, Json step, const Scenario& scenario) {
  std::set<std::string> taken;
  for (const Step& other : scenario.timeline) taken.insert(other.name);
  const std::string verb(hunt::verb_of(step));
  std::string name;
  for (std::size_t n = 1; name.empty() || taken.count(name) != 0; ++n)
    name = fmt::format("hand-{}-{}", verb, n);
  step.add("name", name);
  add_step(tree, std::move(step));
  return name;
}

void add_step(Json& tree, Json step) { steps_of(tree).push(std::move(step)); }

const Json* step_in(const Json& tree, FaultId step) {
  const Json* timeline = tree.find("timeline");
  const bool there = timeline != nullptr && timeline->is_array() && step.index() < timeline->items().size();
  return there ? &timeline->items()[step.index()] : nullptr;
}

void replace_step(Json& tree, FaultId step, Json with) {
  auto& items = steps_of(tree).items();
  if (step.index() < items.size()) items[step.index()] = std::move(with);
}

void remove_step(Json& tree, FaultId step) {
  auto& items = steps_of(tree).items();
  if (step.index() < items.size()) items.erase(items.begin() + static_cast<std::ptrdiff_t>(step.index()));
}

void rule_out_step(Json& tree, FaultId step) {
  auto& items = steps_of(tree).items();
  // An intruder's chance is that of each message.
  if (step.index() < items.size() && items[step.index()].find("intrude") == nullptr)
    items[step.index()].add("chance", "0%");
}

void move_step(Json& tree, FaultId step, std::optional<SimTime> begin, std::optional<SimTime> end,
               SimTime began) {
  auto& items = steps_of(tree).items();
  if (step.index() >= items.size()) return;
  Json& moved = items[step.index()];
  if (begin) {
    // It keeps its end.
    if (const auto lasts = hunt::time_in(moved, "for"); lasts && !end) end = began + *lasts;
    for (const char* key : {"after", "delay"}) hunt::drop(moved, key);
    moved.add("at", time_in_file(*begin));
  }
  const SimTime from = begin.value_or(began);
  if (end && *end > from) moved.add("for", time_in_file(*end - from));
}

std::string time_in_file(Duration d) { return hunt::text_of_time(d); }
std::string time_in_file(SimTime t) { return time_in_file(t.time_since_epoch()); }

}  // namespace netsplit::gui
