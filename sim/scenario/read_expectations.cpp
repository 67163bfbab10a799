// Expectations, samples and the list of variants, as written: claims are read against the run's world later.

#include "sim/scenario/parts.hpp"

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/overrides.hpp"
#include "sim/scenario/sentences.hpp"
#include "sim/scenario/title.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <span>

namespace netsplit {
namespace {

constexpr Text kExpectTwoModes{"an expectation has one mode, not both {} and {}",
                               "una expectativa tiene un solo modo, no {} y {} a la vez"};
constexpr Text kExpectNoMode{"this expectation has no mode", "esta expectativa no tiene modo"};
constexpr Text kExpectNoModeHint{
    "write always, never, eventually, finally, or at with that. `netsplit describe conditions` explains "
    "them",
    "escriba always, never, eventually, finally, o at con that. `netsplit describe conditions` los explica"};
constexpr Text kExpectThatWithoutAt{"\"that\" needs \"at\"", "\"that\" necesita \"at\""};
constexpr Text kExpectAtWithoutThat{"\"at\" needs \"that\"", "\"at\" necesita \"that\""};
constexpr Text kExpectAtHint{"write \"at\": \"20s\", \"that\": \"…\"",
                             "escriba \"at\": \"20s\", \"that\": \"…\""};
constexpr Text kExpectNoWindow{"{} is not allowed here: finally and at check a single moment",
                               "{} no se admite aquí: finally y at comprueban un solo momento"};
constexpr Text kExpectTwoEnds{"\"{}\" and \"{}\" both set the end of the window",
                              "\"{}\" y \"{}\" fijan los dos el final de la ventana"};
constexpr Text kExpectTwoBeginnings{"\"from\" and \"after\" both set the beginning of the window",
                                    "\"from\" y \"after\" fijan los dos el principio de la ventana"};
constexpr Text kExpectWithinWithoutAfter{"\"within\" needs \"after\", the moment from which it counts",
                                         "\"within\" necesita \"after\", el momento desde el que se cuenta"};
constexpr Text kExpectWithinHint{"write \"after\": a fault or a mark. For a fixed time use \"by\"",
                                 "escriba \"after\": un fallo o una marca. Para un tiempo fijo use \"by\""};
constexpr Text kVariantUnknownExpectation{"no expectation has the name {}",
                                          "ninguna expectativa tiene el nombre {}"};
constexpr Text kKindOfVerdicts{
    "a list of names of expectations, or an object with a reason for each",
    "una lista de nombres de expectativas, o un objeto con una razón para cada una"};
constexpr Text kVariantHoldsAndFails{"{} is listed both as holding and as failing",
                                     "{} figura a la vez como cumplida y como incumplida"};
constexpr Text kKindOfExpectations{"a list of expectations", "una lista de expectativas"};
constexpr Text kExpectNameTwice{"another expectation has the name {}", "otra expectativa tiene el nombre {}"};
constexpr Text kSampleTooOften{"this would take more than {} samples", "esto tomaría más de {} muestras"};
constexpr Text kSampleOfNothing{"there is nothing to sample", "no hay nada que muestrear"};
constexpr Text kKindOfVariants{"an object of variants", "un objeto de variantes"};

using Mode = ExpectationSpec::Mode;

struct ModeWord {
  std::string_view word;
  Mode mode;
};
constexpr ModeWord kModes[] = {{"always", Mode::always},
                               {"never", Mode::never},
                               {"eventually", Mode::eventually},
                               {"finally", Mode::finally},
                               {"at", Mode::at}};
/// Keys that open or close the window.
constexpr std::string_view kWindow[] = {"from", "until", "by", "within", "after"};
constexpr std::int64_t kMostPoints = 1'000'000;
constexpr std::int64_t kMostSamples = 1'000'000;

std::optional<ExpectationSpec::Source> read_source(Reading& reading, const Spot& spot) {
  auto text = reading.read_text(spot);
  if (!text) return {};
  return ExpectationSpec::Source{std::move(*text), spot.place(), spot.pointer()};
}

void read_mode(Reading& reading, const ObjectReader& object, ExpectationSpec& expectation) {
  std::optional<ModeWord> found;
  for (const ModeWord& mode : kModes) {
    const auto value = object.find(mode.word);
    if (!value) continue;
    if (found) {
      return reading.error_at_key(*value, say(kExpectTwoModes, shown(found->word), shown(mode.word)));
    }
    found = mode;
  }
  if (!found) return reading.error(object.spot(), say(kExpectNoMode), say(kExpectNoModeHint));
  expectation.mode = found->mode;
  const auto that = object.find("that");
  if (found->mode != Mode::at) {
    if (that) reading.error_at_key(*that, say(kExpectThatWithoutAt));
    if (auto source = read_source(reading, *object.find(found->word))) expectation.claim = std::move(*source);
    return;
  }
  expectation.at = reading.read_time(*object.find("at")).value_or(Duration{0});
  if (!that) return reading.error(object.spot(), say(kExpectAtWithoutThat), say(kExpectAtHint));
  if (auto source = read_source(reading, *that)) expectation.claim = std::move(*source);
}

void read_window(Reading& reading, const ObjectReader& object, ExpectationSpec& expectation) {
  const bool instant = expectation.mode == Mode::at || expectation.mode == Mode::finally;
  for (const std::string_view key : kWindow) {
    const auto value = object.find(key);
    if (value && instant) reading.error_at_key(*value, say(kExpectNoWindow, shown(key)));
  }
  const auto from = object.find("from"), until = object.find("until"), by = object.find("by");
  const auto within = object.find("within"), after = object.find("after");
  if (from) expectation.from = read_source(reading, *from);
  if (until) expectation.until = read_source(reading, *until);
  if (after) expectation.after = read_source(reading, *after);
  if (by) expectation.by = reading.read_time(*by);
  if (within) expectation.within = reading.read_time(*within, TimeRules{false, false});
  if (until && by) reading.error_at_key(*by, say(kExpectTwoEnds, "until", "by"));
  if (until && within) reading.error_at_key(*within, say(kExpectTwoEnds, "until", "within"));
  if (by && within) reading.error_at_key(*within, say(kExpectTwoEnds, "by", "within"));
  if (from && after) reading.error_at_key(*after, say(kExpectTwoBeginnings));
  if (within && !after && !instant)
    reading.error_at_key(*within, say(kExpectWithinWithoutAfter), say(kExpectWithinHint));
}

void check_within_length(Reading& reading, const ObjectReader& object, std::string_view key,
                         std::optional<Duration> time) {
  const Duration length = reading.scenario.length;
  const auto value = object.find(key);
  if (!value || !time || length <= Duration{0} || *time <= length) return;
  reading.error(*value, say(sentence::step_never_happens, duration_text(*time), duration_text(length)));
}

ExpectationSpec read_expectation(Reading& reading, const Spot& spot) {
  ExpectationSpec expectation;
  expectation.place = spot.place();
  const ObjectReader object(reading, spot, keys_of("expectation"));
  if (!object) return expectation;
  if (const auto name = object.find("name")) expectation.name = reading.read_text(*name).value_or("");
  if (const auto says = object.find("says")) expectation.says = reading.read_user_text(*says);
  read_mode(reading, object, expectation);
  read_window(reading, object, expectation);
  if (expectation.mode == Mode::at) check_within_length(reading, object, "at", expectation.at);
  check_within_length(reading, object, "by", expectation.by);
  check_within_length(reading, object, "within", expectation.within);
  if (const auto despite = object.find("despite")) expectation.despite = read_faults(reading, *despite);
  if (const auto points = object.find("points")) {
    expectation.points = reading.read_whole(*points, 0, kMostPoints).value_or(1);
  }
  if (const auto hint = object.find("hint")) expectation.hint = reading.read_user_text(*hint);
  if (const auto fails = object.find("fails"); fails && fails->json() != Json(false))
    expectation.fails = reading.read_user_text(*fails);
  return expectation;
}

std::vector<std::string> names_of_expectations(const Scenario& scenario) {
  std::vector<std::string> names;
  for (const auto& expectation : scenario.expectations) {
    if (!expectation.name.empty()) names.push_back(expectation.name);
  }
  return names;
}

bool check_expectation_name(Reading& reading, const Spot& spot, const std::string& name, bool at_key,
                            const std::vector<std::string>& known) {
  if (std::find(known.begin(), known.end(), name) != known.end()) return true;
  reading.unknown(spot, kVariantUnknownExpectation, name, known, at_key);
  return false;
}

void read_fails(Reading& reading, const Spot& spot, VariantSpec& variant,
                const std::vector<std::string>& known) {
  if (spot->is_array()) {
    for (std::size_t i = 0; i < spot->items().size(); ++i) {
      const Spot item(spot, i);
      const auto name = reading.read_text(item);
      // A list gives no reasons.
      if (name && check_expectation_name(reading, item, *name, false, known))
        variant.fails.emplace_back(*name, UserText{});
    }
  } else if (spot->is_object()) {
    for (const JsonMember& member : spot->members()) {
      const Spot item(spot, member);
      const UserText why = reading.read_user_text(item);
      if (check_expectation_name(reading, item, member.key, true, known))
        variant.fails.emplace_back(member.key, why);
    }
  } else {
    reading.wrong_kind(spot, kKindOfVerdicts);
  }
}

void read_variant(Reading& reading, const Spot& spot, const std::vector<std::string>& known) {
  VariantSpec variant;
  variant.name = std::string(spot.key());
  variant.place = spot.key_place();
  if (variant.name.empty()) reading.error_at_key(spot, say(sentence::read_text_empty));
  const ObjectReader object(reading, spot, keys_of("variant"));
  if (const auto title = object.find("title")) reading.read_user_text(*title);
  variant.title = title_in(spot.json(), variant.name);
  if (const auto about = object.find("about")) variant.about = reading.read_user_text(*about);
  const auto holds = object.find("holds");
  if (holds && !(*holds)->is_array()) reading.wrong_kind(*holds, sentence::kind_of_texts);
  for (std::size_t i = 0; holds && (*holds)->is_array() && i < (*holds)->items().size(); ++i) {
    const Spot item(*holds, i);
    const auto name = reading.read_text(item);
    if (name && check_expectation_name(reading, item, *name, false, known)) variant.holds.push_back(*name);
  }
  const auto fails = object.find("fails");
  if (fails) read_fails(reading, *fails, variant, known);
  for (const auto& failing : variant.fails) {
    if (std::find(variant.holds.begin(), variant.holds.end(), failing.first) != variant.holds.end()) {
      reading.error(*fails, say(kVariantHoldsAndFails, shown(failing.first)));
    }
  }
  reading.scenario.variants.push_back(std::move(variant));
}

}  // namespace

void read_expectations(Reading& reading, const Spot& expectations) {
  if (!expectations->is_array()) return reading.wrong_kind(expectations, kKindOfExpectations);
  std::set<std::string> names;
  for (std::size_t i = 0; i < expectations->items().size(); ++i) {
    const Spot spot(expectations, i);
    const std::size_t errors = reading.errors();
    ExpectationSpec expectation = read_expectation(reading, spot);
    // Its condition is still checked, but a wrong window must not be reported twice.
    if (reading.errors() != errors) {
      expectation.mode = Mode::finally;
      expectation.from = expectation.until = expectation.after = std::nullopt;
      expectation.by = expectation.within = std::nullopt;
    }
    if (!expectation.name.empty() && !names.insert(expectation.name).second) {
      reading.error(spot, say(kExpectNameTwice, shown(expectation.name)));
    }
    reading.scenario.expectations.push_back(std::move(expectation));
  }
}

void add_invariants(Scenario& scenario) {
  const std::size_t written = scenario.expectations.size();
  std::map<std::string, std::set<LayerId>> instances;
  for (const Group& group : scenario.groups)
    for (const StackEntry& layer : group.stack)
      if (layer.protocol != nullptr) instances[layer.protocol->name].insert(layer.instance);
  std::set<std::pair<std::string, LayerId>> seen;
  for (const Group& group : scenario.groups)
    for (const StackEntry& layer : group.stack) {
      if (layer.protocol == nullptr || !seen.emplace(layer.protocol->name, layer.instance).second) continue;
      for (const Invariant& invariant : layer.protocol->invariants) {
        if (std::ranges::contains(std::span(scenario.expectations).first(written), invariant.name,
                                  &ExpectationSpec::name))
          continue;
        ExpectationSpec& spec = scenario.expectations.emplace_back();
        spec.mode = invariant.checker.empty() ? Mode::never : Mode::finally;
        spec.name = invariant.name;
        spec.says = {std::string(invariant.says.en), std::string(invariant.says.es)};
        spec.claim = std::string(invariant.checker.empty() ? invariant.never : invariant.checker);
        if (instances[layer.protocol->name].size() > 1) {
          const std::string system = (group.system.empty() ? group.name : group.system) + ": ";
          spec.says = {system + std::string(invariant.says.en), system + std::string(invariant.says.es)};
        }
        spec.instance = layer.instance;
        spec.points = 0;
        spec.whatever_faults_did = spec.is_invariant = true;
      }
    }
}

void mark_failing_invariants(Scenario& scenario, const std::string& variant) {
  const auto chosen = std::ranges::find(scenario.variants, variant, &VariantSpec::name);
  if (chosen == scenario.variants.end()) return;
  for (const auto& [name, why] : chosen->fails)
    for (ExpectationSpec& spec : scenario.expectations)
      if (spec.is_invariant && spec.name == name)
        spec.fails = why.empty() ? say(sentence::variant_fails_here, variant) : why;
}

void read_sample(Reading& reading, const Spot& sample) {
  const ObjectReader object(reading, sample, keys_of("sample"));
  SampleSpec spec;
  if (const auto every = object.find("every")) {
    spec.every = reading.read_time(*every, TimeRules{false, false}).value_or(Duration{0});
    const Duration length = reading.scenario.length;
    if (spec.every > Duration{0} && length / spec.every > kMostSamples) {
      reading.error(*every, say(kSampleTooOften, kMostSamples));
    }
  }
  const auto of = object.find("of");
  if (of && !(*of)->is_array()) reading.wrong_kind(*of, sentence::kind_of_texts);
  for (std::size_t i = 0; of && (*of)->is_array() && i < (*of)->items().size(); ++i) {
    const Spot item(*of, i);
    if (auto source = read_source(reading, item)) spec.of.push_back(std::move(*source));
  }
  if (of && (*of)->is_array() && (*of)->items().empty()) reading.error(*of, say(kSampleOfNothing));
  reading.scenario.sample = std::move(spec);
}

void read_variants(Reading& reading, const Spot& variants) {
  if (!variants->is_object()) return reading.wrong_kind(variants, kKindOfVariants);
  const auto known = names_of_expectations(reading.scenario);
  for (const JsonMember& member : variants->members()) {
    const Spot spot(variants, member);
    read_variant(reading, spot, known);
  }
}

}  // namespace netsplit
