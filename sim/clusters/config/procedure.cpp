#include "sim/clusters/config/procedure.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/clusters/config/known_keys.hpp"
#include "sim/clusters/config/procedure_keys.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::config {
namespace {

using declared::KeySteps;
using declared::Method;
using declared::StepForm;
using StepKind = ProcedureStep::Kind;

constexpr Text kUnknownMaster{"{} Replace mymaster with your name for the primary.",
                              "{} Sustituya mymaster por el nombre que da al primario."};

bool is_selected(declared::Selector selects, const Change& change, const Settings& files) {
  return selects == nullptr || selects(change, files);
}

/// Null if the key declares no steps.
const KeySteps* declaration_of(const Change& change, const Settings& files) {
  const auto [family, all] = [&]() -> std::pair<Family, std::span<const KeySteps>> {
    if (files.product.family == Family::redis) return {Family::redis, declared::redis_steps()};
    if (files.product.is_database()) return {files.product.family, declared::postgres_steps()};
    if (files.product.is_erlang()) return {Family::erlang, declared::erlang_steps()};
    return {Family::pekko, declared::cluster_steps()};
  }();
  for (const KeySteps& one : all)
    if (one.family == family && fits_pattern(change.key, one.key) &&
        (one.value.empty() || one.value == change.value) && is_selected(one.selects, change, files))
      return &one;
  return nullptr;
}

/// The values of the gaps, as StepForm numbers them.
using Gaps = std::array<std::string, 9>;

Gaps gaps_of(const Change& change, const Settings& files) {
  const bool is_database = files.product.is_database();
  std::string root = printable(files.root), file = printable(files.program_file);
  if (root.empty()) root = is_database ? "mymaster" : files.product.root();
  if (file.empty()) file = files.product.family == Family::repmgr ? "repmgr.conf" : "patroni.yml";
  const std::string line = change.line(root), client = files.product.is_valkey ? "valkey-cli" : "redis-cli";
  return {
      is_database ? shell_word(root) : root,
      change.key,
      change.value,
      change.key.substr(change.key.rfind('.') + 1),
      change.former.value_or(""),
      shell_file(file),
      line.substr(0, line.find(" = ")),
      client + (files.server_port.empty() || files.server_port == "6379" ? "" : " -p " + files.server_port),
      client + " -p " + (files.sentinel_port.empty() ? "26379" : files.sentinel_port)};
}

std::string with_gaps_filled(std::string_view form, const Gaps& gaps) {
  std::string text;
  while (!form.empty()) {
    const bool is_gap = form.size() >= 3 && form[0] == '{' && is_digit(form[1]) && form[2] == '}';
    text += is_gap ? gaps.at(static_cast<std::size_t>(form[1] - '0')) : form.substr(0, 1);
    form.remove_prefix(is_gap ? 3 : 1);
  }
  return text;
}

/// Fills each line of the list for each key, and leaves out repetitions.
std::vector<std::string> entries_of(std::string_view list, const std::vector<Gaps>& keys) {
  std::vector<std::string> entries;
  while (!list.empty()) {
    const std::string_view form = take_line(list);
    for (const Gaps& gaps : keys)
      if (std::string entry = with_gaps_filled(form, gaps); !std::ranges::contains(entries, entry))
        entries.push_back(std::move(entry));
  }
  return entries;
}

void join_commands(ProcedureStep& step, std::string_view flag) {
  for (std::size_t c = 1; c < step.commands.size(); ++c)
    step.commands.front() += step.commands[c].substr(step.commands[c].rfind(flag));
  step.commands.resize(1);
}

/// Adds nothing if the form selects none of the changes.
void add_step(const StepForm& form, std::span<const Change> changes, const Settings& files,
              std::vector<ProcedureStep>& steps) {
  std::vector<Gaps> keys;
  for (const Change& change : changes)
    if (is_selected(form.selects, change, files)) keys.push_back(gaps_of(change, files));
  if (keys.empty()) return;
  const Gaps& first = keys.front();
  steps.push_back({form.kind, form.place,
                   say(form.text, first[0], first[1], first[2], first[3], first[4], first[5]),
                   entries_of(form.commands, keys), entries_of(form.shows, keys)});
  if (!form.repeated_flag.empty()) join_commands(steps.back(), form.repeated_flag);
}

/// `changes` are in the order of their declarations.
std::vector<ProcedureStep> steps_of(const Method& method, std::vector<Change> changes,
                                    const Settings& files) {
  if (std::ranges::any_of(changes, [](const Change& change) { return !change.former; }))
    for (Change& change : changes) change.former.reset();
  std::vector<ProcedureStep> steps;
  int changes_made = 0;
  for (const StepForm& form : method.steps) {
    add_step(form, changes, files, steps);
    if (form.kind != StepKind::change || ++changes_made != method.applying_changes) continue;
    for (const Change& change : changes)
      for (const StepForm& own : declaration_of(change, files)->steps)
        add_step(own, {&change, 1}, files, steps);
  }
  INVARIANT(changes_made >= method.applying_changes, "a method has a place for the steps of its keys");
  return steps;
}

}  // namespace

bool can_recommend(const std::vector<Change>& changes, const Product& product) {
  const Settings files{product};
  return std::ranges::all_of(changes, [&](const Change& change) {
    const KeySteps* const own = declaration_of(change, files);
    return own != nullptr && own->since <= product.version;
  });
}

Procedure procedure_for(const std::vector<Change>& changes, const Product& product, std::string_view master) {
  return procedure_from(changes, {.product = product, .root = std::string(master)});
}

Procedure procedure_from(const std::vector<Change>& changes, const Settings& files) {
  const auto declaration = [&](const Change& change) {
    const KeySteps* const own = declaration_of(change, files);
    INVARIANT(own != nullptr, "a recommended key declares its steps");
    return own;
  };
  const auto method_of = [&](const Change& change) {
    const Method* const own = declaration(change)->method;
    const auto includes_it = [&](const Change& other) {
      return declaration(other)->method == own->included_in;
    };
    return std::ranges::any_of(changes, includes_it) ? own->included_in : own;
  };
  std::vector<Change> left = changes;
  std::ranges::stable_sort(left, {}, declaration);
  Procedure procedure;
  std::vector<ProcedureStep> undoing;
  while (!left.empty()) {
    const Method* const method = method_of(left.front());
    const auto others = std::stable_partition(left.begin(), left.end(),
                                              [&](const Change& one) { return method_of(one) == method; });
    procedure.rollout = std::max(procedure.rollout, method->rollout);
    std::vector<ProcedureStep> own = steps_of(*method, {left.begin(), others}, files);
    const auto undo = std::stable_partition(
        own.begin(), own.end(), [](const ProcedureStep& step) { return step.kind != StepKind::undo; });
    procedure.steps.insert(procedure.steps.end(), own.begin(), undo);
    // A later method may rely on an earlier one, so it is undone first.
    undoing.insert(undoing.begin(), undo, own.end());
    left.erase(left.begin(), others);
  }
  std::ranges::stable_sort(procedure.steps, {},
                           [](const ProcedureStep& step) { return step.kind != StepKind::condition; });
  if (const auto first = std::ranges::find(procedure.steps, StepPlace::each_sentinel, &ProcedureStep::place);
      first != procedure.steps.end() && files.root.empty())
    first->text = say(kUnknownMaster, first->text);
  procedure.steps.append_range(undoing);
  return procedure;
}

}  // namespace netsplit::config
