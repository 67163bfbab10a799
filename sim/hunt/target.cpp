#include "sim/hunt/target.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/hunt/times.hpp"
#include "sim/run/library.hpp"
#include "sim/run/untested.hpp"

namespace netsplit::hunt {
namespace {

constexpr Text kBreakNoNumber{"there is no expectation {}", "no existe la expectativa {}"};
constexpr Text kBreakNone{"the file has no expectation. Write one: --break \"never CONDITION\"",
                          "el archivo no tiene expectativas. Escriba una: --break \"never CONDICIÓN\""};
constexpr Text kBreakNothing{"there is no such expectation that is meant to hold",
                             "no hay ninguna expectativa de ese tipo que deba cumplirse"};
constexpr Text kBreakThereAre{"The file has {}", "El archivo tiene {}"};
constexpr Text kBreakNoModeHint{
    "begin with always, never, eventually, finally or at TIME that: \"never {}\"",
    "empiece por always, never, eventually, finally o at TIEMPO that: «never {}»"};
constexpr Text kBreakDidYouMean{"did you mean {}?", "¿quiso decir {}?"};
constexpr Text kBreakNoMode{"{} is not an expectation of the file, and as a condition it needs a mode",
                            "{} no es una expectativa del archivo, y como condición necesita un modo"};
constexpr Text kBreakAtWithoutThat{"\"at\" needs a time and \"that\": \"at 39s that a.primary\"",
                                   "\"at\" necesita un tiempo y \"that\": \"at 39s that a.primary\""};
constexpr Text kBreakNoClaim{"there is no condition after {}", "falta la condición tras {}"};
constexpr Text kBreakIsMeantToFail{
    "expectation {} already fails in the unmodified scenario, as its \"fails\" states",
    "la expectativa {} ya se incumple en el escenario sin cambios, como indica su \"fails\""};
constexpr Text kBreakIsMeantHint{"to hunt for its condition anyway, use --break {}",
                                 "para buscar su condición de todos modos, use --break {}"};

constexpr std::string_view kModes[] = {"always", "never", "eventually", "finally", "at"};
constexpr std::string_view kWindow[] = {"from", "until", "by", "within", "after", "despite"};
/// Keys that a small scenario does not need: they are for people, or have been applied already.
constexpr std::string_view kLeftOut[] = {"$schema",  "title",   "about",   "sources",    "params",
                                         "variants", "sample",  "seed",    "bookmarks",  "words",
                                         "headline", "subject", "diagram", "written-by", "compare"};

template <class Words>
bool is_among(std::string_view word, const Words& words) {
  return std::find(std::begin(words), std::end(words), word) != std::end(words);
}

Problem problem_of(UserText message, UserText hint = {}) {
  Problem problem;
  problem.file = "--break";
  problem.message = std::move(message);
  problem.hint = std::move(hint);
  return problem;
}

/// Words between spaces; a comma at a word's end is off, for `commas` to tell.
std::vector<std::string> words_of(std::string_view text) {
  std::vector<std::string> words;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(' '), text.size());
    if (end != 0) words.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return words;
}

std::string without_comma(std::string word) {
  if (!word.empty() && word.back() == ',') word.pop_back();
  return word;
}

std::string joined(const std::vector<std::string>& words, std::size_t from, std::size_t until) {
  std::string text;
  for (std::size_t i = from; i < until; ++i) text += (text.empty() ? "" : " ") + words[i];
  return text;
}

std::string shell_quoted(const std::string& text) { return fmt::format("\"{}\"", text); }

/// "1 (one cluster), 2, 3 (goes)"
std::string list_of(const std::vector<ExpectationSpec>& expectations) {
  std::string list;
  for (std::size_t i = 0; i < expectations.size(); ++i) {
    list += fmt::format("{}{}", i == 0 ? "" : ", ", i + 1);
    if (!expectations[i].name.empty()) list += fmt::format(" ({})", expectations[i].name);
  }
  return list;
}

/// Which expectation of the file is meant; nothing, and perhaps a problem, if none is.
std::optional<std::size_t> find_stated(const std::string& text, const std::vector<ExpectationSpec>& stated,
                                       Problems& problems) {
  for (std::size_t i = 0; i < stated.size(); ++i)
    if (stated[i].name == text) return i;
  if (text.empty() || text.find_first_not_of("0123456789") != std::string::npos) return {};
  const std::size_t number = parse_number<std::size_t>(text).value_or(0);
  if (number >= 1 && number <= stated.size()) return number - 1;
  problems.add(problem_of(say(kBreakNoNumber, text),
                          stated.empty() ? say(kBreakNone) : say(kBreakThereAre, list_of(stated))));
  return {};
}

void no_mode(const std::string& text, const std::vector<ExpectationSpec>& stated, Problems& problems) {
  std::vector<std::string> names;
  for (const ExpectationSpec& spec : stated)
    if (!spec.name.empty()) names.push_back(spec.name);
  UserText hint = say(kBreakNoModeHint, text);
  if (const auto near = nearest(text, names)) hint = say(kBreakDidYouMean, shown(*near));
  else if (!stated.empty())
    hint = UserText{hint.en + ". " + say(kBreakThereAre, list_of(stated)).en,
                    hint.es + ". " + say(kBreakThereAre, list_of(stated)).es};
  problems.add(problem_of(say(kBreakNoMode, shown(text, 60)), std::move(hint)));
}

/// A drawn restart may give a new name or a downtime to a node for which that has no effect.
bool may_draw_idle_steps(const Scenario& scenario) {
  return !scenario.on_purpose.contains(Mistake::idle_step) &&
         std::ranges::any_of(scenario.groups, [](const Group& group) {
           return std::ranges::any_of(group.stack, [](const StackEntry& entry) {
             return entry.protocol->supervises || entry.protocol->depends_on_name;
           });
         });
}

/// The scenario with nothing but what its run needs, and these expectations.
Json bare_tree(const Json& effective, Json expect) {
  Json tree = effective;
  for (const std::string_view key : kLeftOut) drop(tree, key);
  // Steps are varied, and then are not what a title says. A command may have a field of that name.
  if (Json* const timeline = timeline_of(tree))
    for (Json& step : timeline->items())
      if (verb_of(step) != "do") drop(step, "title");
  for (Json& expectation : expect.items())
    for (const std::string_view key : {"says", "hint", "points", "fails"}) drop(expectation, key);
  tree.add("expect", std::move(expect));
  return tree;
}

Bounds bounds_of(const Blueprint& blueprint) {
  using std::chrono::milliseconds;
  using std::chrono::seconds;
  const Duration length = blueprint.scenario.length;
  const Duration coarse = length >= seconds{60}   ? seconds{10}
                          : length >= seconds{10} ? seconds{1}
                                                  : length / 20;
  Bounds bounds;
  bounds.grain = length >= seconds{10}  ? milliseconds{100}
                 : length >= seconds{1} ? milliseconds{10}
                                        : Duration{1};
  std::optional<Duration> first, last;
  bool lasts_for_ever = false, is_undone = false;
  for (const Step& step : blueprint.scenario.timeline) {
    if (step.moment.kind != Moment::Kind::at) continue;
    const Duration at = blueprint.steps[step.id.index()].at - kStart;
    const Duration end = last_end_of(step, at);
    last = std::max(last.value_or(end), end);
    if (!is_fault(word_of(step.verb))) {
      is_undone = true;
      continue;
    }
    first = std::min(first.value_or(at), at);
    lasts_for_ever = lasts_for_ever || !step.lasts;
  }
  if (!first) {
    bounds.earliest = rounded_down(length / 6, std::max(coarse, Duration{1}));
    bounds.latest = rounded_up(length * 2 / 3, std::max(coarse, Duration{1}));
  } else {
    const Duration grain = std::max(*first >= coarse ? coarse : bounds.grain, Duration{1});
    bounds.earliest = rounded_down(*first, grain);
    bounds.latest = lasts_for_ever && !is_undone ? length : rounded_up(*last, std::max(coarse, Duration{1}));
  }
  bounds.latest = std::min(bounds.latest, length);
  bounds.settle = length - bounds.latest;
  return bounds;
}

Json written_expectation(std::size_t position, const Scenario& scenario, const Json& tree) {
  const ExpectationSpec& spec = scenario.expectations[position];
  if (!spec.is_invariant) return tree.find("expect")->items()[position];
  const bool is_checker = spec.mode == ExpectationSpec::Mode::finally;
  return Json::object().add("name", spec.name).add(is_checker ? "finally" : "never", spec.claim.text);
}

/// An invariant needs no calm before or after the faults.
void widen_for_invariants(Bounds& bounds, const Blueprint& blueprint) {
  if (!std::ranges::all_of(blueprint.scenario.expectations, [&](const ExpectationSpec& spec) {
        return declaring_layer(spec, blueprint) != kNoLayer;
      }))
    return;
  bounds.earliest = std::min(bounds.earliest, rounded_down(blueprint.scenario.length / 10, bounds.grain));
  bounds.latest = blueprint.scenario.length;
  bounds.settle = Duration{0};
}

/// An `eventually` that counts from the beginning of a fault.
void find_anchor(const Blueprint& blueprint, Quarry& quarry) {
  const ExpectationSpec& spec = blueprint.scenario.expectations.front();
  if (spec.mode != ExpectationSpec::Mode::eventually) return;
  const auto& opens = spec.after ? spec.after : spec.from;
  if (!opens) return;
  for (const Step& step : blueprint.scenario.timeline) {
    if (step.name != opens->text || !step.lasts) continue;
    quarry.anchor = step.name;
    quarry.anchor_lasts = std::min(*step.lasts, spec.within.value_or(*step.lasts));
  }
}

/// Problems of a claim in words are those of the flag, wherever the tree has it.
void take_over(const Problems& of_claim, Problems& problems) {
  for (Problem problem : of_claim.sorted()) {
    problem.file = "--break";
    problem.pointer.clear();
    problem.place = {};
    problem.show_column = false;
    problems.add(std::move(problem));
  }
}

}  // namespace

std::string text_of_expectation(const Json& expectation) {
  std::string text;
  for (const std::string_view mode : kModes) {
    const Json* claim = expectation.find(mode);
    if (claim == nullptr || !claim->is_string()) continue;
    text = fmt::format("{} {}", mode, claim->text());
    const Json* that = expectation.find("that");
    if (mode == "at" && that != nullptr && that->is_string()) text += " that " + that->text();
  }
  for (const std::string_view key : kWindow) {
    const Json* value = expectation.find(key);
    if (value == nullptr) continue;
    std::string shown;
    if (value->is_string()) shown = value->text();
    if (value->is_array())
      for (const Json& item : value->items())
        if (item.is_string()) shown += (shown.empty() ? "" : ", ") + item.text();
    text += fmt::format(", {} {}", key, shown);
  }
  return text;
}

std::optional<Json> read_expectation_text(std::string_view text, Problems& problems) {
  std::vector<std::string> words = words_of(text);
  if (words.empty() || !is_among(words.front(), kModes)) {
    no_mode(std::string(text), {}, problems);
    return {};
  }
  const std::string mode = words.front();
  Json expectation = Json::object();
  std::size_t from = 1;
  if (mode == "at") {
    if (words.size() < 3 || words[2] != "that") {
      problems.add(problem_of(say(kBreakAtWithoutThat)));
      return {};
    }
    expectation.add("at", words[1]);
    from = 3;
  }
  // The moments stand at the end, two words each.
  std::size_t until = words.size();
  std::vector<std::pair<std::string, std::string>> window;
  while (until >= from + 3 && is_among(words[until - 2], kWindow)) {
    window.emplace_back(words[until - 2], without_comma(words[until - 1]));
    until -= 2;
    words[until - 1] = without_comma(words[until - 1]);
  }
  const std::string claim = joined(words, from, until);
  if (claim.empty()) {
    problems.add(problem_of(say(kBreakNoClaim, mode)));
    return {};
  }
  expectation.add(mode == "at" ? "that" : mode, claim);
  for (auto moment = window.rbegin(); moment != window.rend(); ++moment)
    expectation.add(moment->first, moment->second);
  return expectation;
}

std::optional<Quarry> read_quarry(const Json& root, const std::string& file, const std::string& to_break,
                                  const Overrides& overrides, const Registry& registry,
                                  const RunLimits& limits, Problems& problems) {
  const std::size_t errors = problems.errors();
  const auto whole = blueprint_of(root, file, registry, overrides, limits, problems);
  if (!whole) return {};
  Quarry quarry;
  quarry.file = file;
  quarry.name = whole->scenario.name;
  quarry.seed = whole->seed;
  const std::vector<ExpectationSpec>& stated = whole->scenario.expectations;

  Problems said;
  const auto effective = apply(root, file, overrides, said);
  const auto found = find_stated(to_break, stated, problems);
  if (problems.errors() != errors || !effective) return {};
  Json expectation, several = Json::array();
  if (!found && (to_break == kAllExpectations || to_break == kAllInvariants)) {
    for (std::size_t e = 0; e < stated.size(); ++e) {
      if (!stated[e].fails.empty() ||
          (to_break == kAllInvariants && declaring_layer(stated[e], *whole) == kNoLayer))
        continue;
      quarry.numbers.push_back(e + 1);
      several.push(written_expectation(e, whole->scenario, effective->tree));
    }
    if (quarry.numbers.empty())
      return problems.add(problem_of(say(kBreakNothing), stated.empty()
                                                             ? say(kBreakNone)
                                                             : say(kBreakThereAre, list_of(stated)))),
             std::nullopt;
  } else if (found) {
    expectation = written_expectation(*found, whole->scenario, effective->tree);
    quarry.expectation = stated[*found].name;
    quarry.says = stated[*found].says;
    if (!stated[*found].fails.empty()) {
      problems.add(problem_of(say(kBreakIsMeantToFail, *found + 1),
                              say(kBreakIsMeantHint, shell_quoted(text_of_expectation(expectation)))));
      return {};
    }
  } else {
    const auto words = words_of(to_break);
    if (words.empty() || !is_among(words.front(), kModes))
      return no_mode(to_break, stated, problems), std::nullopt;
    auto read = read_expectation_text(to_break, problems);
    if (!read) return {};
    expectation = std::move(*read);
  }
  quarry.claim = quarry.numbers.empty() ? text_of_expectation(expectation) : to_break;
  if (quarry.numbers.empty()) several.push(std::move(expectation));
  quarry.tree = bare_tree(effective->tree, std::move(several));
  if (may_draw_idle_steps(whole->scenario)) quarry.tree["on-purpose"].push(word_of(Mistake::idle_step));
  auto blueprint = blueprint_of(quarry.tree, file, registry, {}, limits, said, quarry.seed);
  if (blueprint && quarry.tree.find("settle") == nullptr && may_end_before_reaction(*blueprint))
    blueprint = blueprint_of(quarry.tree.add("settle", true), file, registry, {}, limits, said, quarry.seed);
  if (!blueprint) return take_over(said, problems), std::nullopt;
  quarry.bounds = bounds_of(*blueprint);
  widen_for_invariants(quarry.bounds, *blueprint);
  find_anchor(*blueprint, quarry);
  return quarry;
}

}  // namespace netsplit::hunt
