// Readers of the verbs that act on links, and of those that end them.

#include "sim/scenario/verb_readers.hpp"

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/parts.hpp"
#include "sim/scenario/reading.hpp"

#include <algorithm>
#include <utility>

namespace netsplit::verb_reading {
namespace {

constexpr Text kStepNothingToUndo{"the timeline has no {} to end",
                                  "la línea de tiempo no tiene ningún {} que terminar"};
constexpr Text kStepWrongUndo{"{0} is a {1}", "{0} es un {1}"};
constexpr Text kStepWrongUndoHint{"end a {0} with {1}", "termine un {0} con {1}"};
constexpr Text kStepWhoseDelay{"\"delay\" is ambiguous here: it may delay the step or the messages",
                               "\"delay\" es ambiguo aquí: puede retrasar el paso o los mensajes"};
constexpr Text kStepWhoseDelayHint{
    "for messages write \"extra-delay\"; for the step write its time with \"at\"",
    "para los mensajes escriba \"extra-delay\"; para el paso escriba su momento con \"at\""};
constexpr Text kStepDegradeSaysNothing{
    "\"degrade\" needs \"delay\", \"extra-delay\", \"loss\" or \"duplicate\"",
    "\"degrade\" necesita \"delay\", \"extra-delay\", \"loss\" o \"duplicate\""};

constexpr PairForms kSideForms{true, true, true, false, States::allowed};

template <class V>
std::optional<Verb> cut_with(const StepReading& at, std::optional<Pairs> pairs) {
  const auto how = at.step.find("how");
  const bool rejects = how && at.reading.read_word(*how, words_of(KeyKind::blocking)).value_or(0) == 1;
  if (!pairs) return {};
  return V{std::move(*pairs), rejects};
}

/// Heal, Release: the name of a step that has the effect of `Undone`, or "all" of them.
template <class V, class Undone>
std::optional<Verb> read_undo(const StepReading& at) {
  Reading& reading = at.reading;
  const auto undoes = [&](std::string_view verb) { return has_effect(verb, Undone::effect); };
  const auto name = reading.read_text(at.value);
  if (!name) return {};
  if (*name == "all") {
    const bool some = std::any_of(reading.steps.begin(), reading.steps.end(),
                                  [&](const auto& s) { return undoes(s.verb); });
    if (!some) return reading.error(at.value, say(kStepNothingToUndo, Undone::traits.word)), std::nullopt;
    return V{kNoFault};
  }
  const auto fault = reading.find_fault(at.value, *name);
  if (!fault) return {};
  const std::string_view verb = reading.steps[fault->index()].verb;
  if (undoes(verb) || verb.empty()) return V{*fault};
  const VerbInfo* other = find_verb(verb);
  reading.error(at.value, say(kStepWrongUndo, shown(*name), verb),
                other->undone_by.empty() ? UserText{} : say(kStepWrongUndoHint, verb, other->undone_by));
  return {};
}

}  // namespace

std::optional<Verb> read_split(const StepReading& at) {
  return cut_with<verbs::Split>(at, at.reading.read_pairs(at.value, kSideForms));
}
std::optional<Verb> read_cut(const StepReading& at) {
  return cut_with<verbs::Cut>(at, at.reading.read_links(at.value));
}

std::optional<Verb> read_heal(const StepReading& at) { return read_undo<verbs::Heal, verbs::Split>(at); }
std::optional<Verb> read_release(const StepReading& at) { return read_undo<verbs::Release, verbs::Hold>(at); }

std::optional<Verb> read_degrade(const StepReading& at) {
  auto pairs = at.reading.read_links(at.value);
  verbs::Degrade degrade;
  degrade.change = read_link_change(at.reading, at.step);
  const auto delay = at.step.find("delay");
  const auto extra = at.step.find("extra-delay");
  if (extra) degrade.change.extra_delay = at.reading.read_law(*extra);
  if (delay && at.step.find("after")) {
    at.reading.error(*delay, say(kStepWhoseDelay), say(kStepWhoseDelayHint));
  }
  const std::vector<KeyInfo> details = find_verb("degrade")->details;
  const bool says_something = std::any_of(
      details.begin(), details.end(), [&](const KeyInfo& key) { return at.step.find(key.word).has_value(); });
  if (!says_something) at.reading.error(at.value, say(kStepDegradeSaysNothing));
  if (!pairs) return {};
  degrade.pairs = std::move(*pairs);
  return degrade;
}

}  // namespace netsplit::verb_reading
