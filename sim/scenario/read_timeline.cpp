// The timeline's steps: a moment, one verb, details.

#include "sim/scenario/parts.hpp"

#include "sim/base/comma_list.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/scenario/sentences.hpp"
#include "sim/scenario/title.hpp"
#include "sim/scenario/verbs.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "sim/base/parse_number.hpp"

namespace netsplit {
namespace {

constexpr Text kStepTwoVerbs{"a step has one verb, not both {} and {}",
                             "un paso tiene un solo verbo, no {} y {} a la vez"};
constexpr Text kStepTwoVerbsHint{"write two steps", "escriba dos pasos"};
constexpr Text kStepUnknownVerb{"{} is neither a verb nor a detail of a step",
                                "{} no es ni un verbo ni un detalle de un paso"};
constexpr Text kStepVerbMeant{"write {0}, as in {1}", "escriba {0}, como en {1}"};
constexpr Text kStepCommandMeant{"for the command, write {}", "para dar la orden, escriba {}"};
constexpr Text kStepVerbsAndCommands{"the verbs are {0}. \"do\" gives one of these commands: {1}",
                                     "los verbos son {0}. Con \"do\" se da una de estas órdenes: {1}"};
constexpr Text kStepNoVerb{"this step has no verb", "este paso no tiene verbo"};
constexpr Text kStepNoVerbHint{"the verbs are {}", "los verbos son {}"};
constexpr Text kStepNameTwice{"another step has the name {}", "otro paso tiene el nombre {}"};
constexpr Text kStepNameIsNode{"{} is the name of a node or group", "{} es el nombre de un nodo o grupo"};
constexpr Text kStepBadOccurrence{"{} must end with the number of a repetition",
                                  "{} debe acabar con el número de una repetición"};
constexpr Text kStepBadOccurrenceHint{"write {}#2 for the second", "escriba {}#2 para la segunda"};
constexpr Text kStepUnknownMoment{"there is no fault or mark {}", "no hay ningún fallo ni marca {}"};
constexpr Text kStepAtAndAfter{"\"at\" and \"after\" both set the time of this step",
                               "\"at\" y \"after\" fijan los dos el momento de este paso"};
constexpr Text kStepNoMoment{"this step has no time", "este paso no tiene momento"};
constexpr Text kStepNoMomentHint{"write \"at\": \"20s\", or \"after\" with a fault or a mark",
                                 "escriba \"at\": \"20s\", o \"after\" con un fallo o una marca"};
constexpr Text kStepDelayWithoutAfter{"\"delay\" needs \"after\", the moment from which it counts",
                                      "\"delay\" necesita \"after\", el momento desde el que se cuenta"};
constexpr Text kStepNoUndo{"{} cannot be undone, so it has no \"for\"",
                           "{} no se puede deshacer, así que no admite \"for\""};
constexpr Text kStepEveryWithoutTimes{"\"every\" needs \"times\", or the step repeats without end",
                                      "\"every\" necesita \"times\", o el paso se repite sin fin"};
constexpr Text kStepEveryHint{"\"times\" is the number of repetitions",
                              "\"times\" es el número de repeticiones"};
constexpr Text kStepTimesWithoutEvery{"\"times\" needs \"every\"", "\"times\" necesita \"every\""};
constexpr Text kStepTimesHint{"\"every\" is the time between two repetitions",
                              "\"every\" es el tiempo entre dos repeticiones"};
constexpr Text kStepDrawWithoutEvery{"\"draw\" needs \"every\": it applies to steps that repeat",
                                     "\"draw\" necesita \"every\": se aplica a pasos que se repiten"};
constexpr Text kStepLongerThanEvery{"this step lasts {0}, but it is repeated every {1}",
                                    "este paso dura {0}, pero se repite cada {1}"};
constexpr Text kStepUnlessLater{"{} must come before this step", "{} debe ir antes de este paso"};
constexpr Text kKindOfStep{"a step of the timeline, an object", "un paso de la línea de tiempo, un objeto"};
constexpr Text kFaultsEmpty{"there is no name of a fault", "falta el nombre de un fallo"};
constexpr Text kKindOfTimeline{"a list of steps", "una lista de pasos"};

/// A step's verb, and the member that has its argument.
struct WrittenVerb {
  const VerbInfo* verb = nullptr;
  const JsonMember* member = nullptr;
};

/// The members of a step that no verb has as a key.
std::vector<const JsonMember*> foreign_members(const Spot& step) {
  std::vector<std::string_view> known;
  for (const KeyInfo& key : keys_of("step")) known.push_back(key.word);
  for (const VerbInfo& verb : verb_infos())
    for (const KeyInfo& detail : verb.details) known.push_back(detail.word);
  std::vector<const JsonMember*> foreign;
  for (const JsonMember& member : step->members())
    if (std::ranges::count(known, member.key) == 0) foreign.push_back(&member);
  return foreign;
}

/// Reports a step without a verb. Returns the verb of which it has a synonym, if any.
WrittenVerb report_missing_verb(Reading& reading, const Spot& step) {
  if (reading.is_full()) return reading.error(step, {}), WrittenVerb{};
  const auto report = [&](const JsonMember& member, UserText hint) {
    reading.error_at_key(Spot(step, member), say(kStepUnknownVerb, shown(member.key)), std::move(hint));
  };
  const std::vector<const JsonMember*> foreign = foreign_members(step);
  const std::map<std::string, std::string> commands = command_examples(reading.scenario);
  std::vector<std::string> words, names;
  for (const JsonMember* member : foreign) {
    for (const VerbInfo& verb : verb_infos())
      if (synonym_rank(member->key, verb.word, verb.synonyms))
        return report(*member, say(kStepVerbMeant, shown(verb.word), verb.example)),
               WrittenVerb{&verb, member};
    for (const auto& [name, example] : commands)
      if (("." + name).ends_with("." + member->key))
        return report(*member, say(kStepCommandMeant, example)), WrittenVerb{};
  }
  for (const VerbInfo& verb : verb_infos()) words.emplace_back(verb.word);
  for (const auto& command : commands) names.push_back(command.first);
  const std::string verbs = fmt::format("{}", fmt::join(words, ", "));
  const UserText all = names.empty()
                           ? say(kStepNoVerbHint, verbs)
                           : say(kStepVerbsAndCommands, verbs, fmt::format("{}", fmt::join(names, ", ")));
  if (foreign.empty()) reading.error(step, say(kStepNoVerb), all);
  for (const JsonMember* member : foreign) {
    const auto near = nearest(member->key, words);
    report(*member, near ? say(sentence::read_did_you_mean, shown(*near)) : all);
  }
  return {};
}

/// Null if the member is no verb. Commands could have a field `reset` before there was such a verb.
const VerbInfo* verb_in(const Spot& step, const JsonMember& member) {
  const bool is_field = member.key == verbs::Reset::traits.word && step->find("do") != nullptr;
  return is_field ? nullptr : find_verb(member.key);
}

/// Has no verb if the step has none or more than one, which is reported.
WrittenVerb verb_of(Reading& reading, const Spot& spot) {
  WrittenVerb found;
  for (const JsonMember& member : spot->members()) {
    if (verb_in(spot, member) == nullptr || member.repeated) continue;
    if (found.member != nullptr) {
      reading.error_at_key(Spot(spot, member),
                           say(kStepTwoVerbs, shown(found.member->key), shown(member.key)),
                           say(kStepTwoVerbsHint));
      return {};
    }
    found = {find_verb(member.key), &member};
  }
  return found.verb != nullptr ? found : report_missing_verb(reading, spot);
}

/// Names and verbs of all steps come first: heal and after may look ahead.
void read_names_and_verbs(Reading& reading, const std::vector<Spot>& spots) {
  for (std::size_t i = 0; i < spots.size(); ++i) {
    Reading::StepName step;
    if (spots[i]->is_object()) {
      for (const JsonMember& member : spots[i]->members()) {
        if (verb_in(spots[i], member) != nullptr && step.verb.empty())
          step.verb = find_verb(member.key)->word;
        if (member.key != "name" || member.repeated || !member.value.is_string()) continue;
        const Spot name(spots[i], member);
        step.named = reading.check_name(name, member.value.text(), false);
        step.name = member.value.text();
        const auto added = reading.faults.emplace(step.name, FaultId{static_cast<std::uint32_t>(i)});
        if (!added.second) {
          reading.error(name, say(kStepNameTwice, shown(step.name)));
        } else if (reading.names.find(step.name) || reading.names.group(step.name) != nullptr) {
          reading.error(name, say(kStepNameIsNode, shown(step.name)));
        }
      }
    }
    reading.steps.push_back(std::move(step));
  }
  std::map<std::string_view, std::uint32_t> numbers;
  for (std::size_t i = 0; i < reading.steps.size(); ++i) {
    Reading::StepName& step = reading.steps[i];
    if (step.verb.empty() || !step.name.empty()) continue;
    do step.name = fmt::format("{}-{}", step.verb, ++numbers[step.verb]);
    while (!reading.faults.emplace(step.name, FaultId{static_cast<std::uint32_t>(i)}).second);
  }
}

/// Removes " from 10s" or " until 10s" from the end of a trigger, and returns its time.
std::optional<Duration> take_bound(std::string& text, std::string_view word) {
  const std::size_t begin = text.rfind(word);
  if (begin == std::string::npos) return {};
  const auto read =
      parse_quantity(text.substr(begin + word.size()), {.wanted = Unit::duration, .allow_negative = false});
  if (!read.has_value()) return {};
  text.erase(begin);
  return duration_of(read.value());
}

void read_after(Reading& reading, const Spot& spot, Moment& moment) {
  auto text = reading.read_text(spot);
  if (!text) return;
  const auto until = take_bound(*text, " until "), from = take_bound(*text, " from ");
  moment.until = until.value_or(moment.until);
  moment.from = from.value_or(moment.from);
  const auto hash = text->find('#');
  const std::string name = text->substr(0, hash);
  if (hash == std::string::npos && !from && !until) {
    const auto fault = reading.faults.find(name);
    if (fault != reading.faults.end()) {
      moment.kind = Moment::Kind::after_fault;
      moment.fault = fault->second;
      return;
    }
    const bool end = name.size() > 4 && name.substr(name.size() - 4) == ".end";
    const auto ended = end ? reading.faults.find(name.substr(0, name.size() - 4)) : reading.faults.end();
    if (ended != reading.faults.end()) {
      moment.kind = Moment::Kind::after_fault_end;
      moment.fault = ended->second;
      return;
    }
  } else if (hash != std::string::npos) {
    const std::string_view digits = std::string_view(*text).substr(hash + 1);
    moment.occurrence = parse_number<std::uint32_t>(digits).value_or(0);
    if (moment.occurrence == 0) {
      return reading.error(spot, say(kStepBadOccurrence, shown(*text)), say(kStepBadOccurrenceHint, name));
    }
  }
  moment.kind = Moment::Kind::after_mark;
  moment.mark = name;
  if (std::binary_search(reading.marks.begin(), reading.marks.end(), name) || !reading.stacks_known) return;
  std::vector<std::string> known = reading.marks;
  reading.add_fault_names(known);
  reading.unknown(spot, kStepUnknownMoment, name, known, false, "list marks");
}

void read_moment(Reading& reading, const ObjectReader& object, bool has_delay, Moment& moment) {
  const auto at = object.find("at"), after = object.find("after"), delay = object.find("delay");
  if (at && after) reading.error(*after, say(kStepAtAndAfter));
  if (!at && !after) reading.error(object.spot(), say(kStepNoMoment), say(kStepNoMomentHint));
  if (at) moment.at = reading.read_law(*at).value_or(moment.at);
  if (after) read_after(reading, *after, moment);
  if (!delay || !has_delay) return;
  if (!after) reading.error(*delay, say(kStepDelayWithoutAfter));
  moment.delay = reading.read_law(*delay).value_or(moment.delay);
}

void read_details(Reading& reading, const ObjectReader& object, const VerbInfo& verb, Step& step) {
  const auto lasts = object.find("for"), every = object.find("every"), times = object.find("times");
  if (lasts && verb.undone_by.empty()) {
    reading.error(*lasts, say(kStepNoUndo, shown(verb.word)));
  } else if (lasts) {
    step.lasts = reading.read_time(*lasts, TimeRules{false, false});
  }
  if (every) step.every = reading.read_time(*every, TimeRules{false, false});
  if (times) {
    step.times = static_cast<std::uint32_t>(
        reading.read_whole(*times, 1, std::numeric_limits<std::uint32_t>::max()).value_or(1));
  }
  if (every && !times) reading.error(*every, say(kStepEveryWithoutTimes), say(kStepEveryHint));
  if (times && !every) reading.error(*times, say(kStepTimesWithoutEvery), say(kStepTimesHint));
  if (const auto draw = object.find("draw")) {
    step.draws_once = reading.read_word(*draw, words_of(KeyKind::draws)) == 1;
    if (!every) reading.error(*draw, say(kStepDrawWithoutEvery));
  }
  if (step.lasts && step.every && *step.lasts > *step.every) {
    reading.error(*lasts, say(kStepLongerThanEvery, (*lasts)->text(), (*every)->text()));
  }
  if (const auto in_flight = object.find("in-flight")) {
    step.in_flight =
        static_cast<InFlight>(reading.read_word(*in_flight, words_of(KeyKind::in_flight)).value_or(0));
  }
}

/// Whether the step happens at all in a run.
void read_chance(Reading& reading, const ObjectReader& object, bool has_chance, Step& step) {
  const auto chance = object.find("chance"), unless = object.find("unless");
  if (chance && has_chance) step.chance = reading.read_probability(*chance);
  if (!unless) return;
  step.unless = read_faults(reading, *unless);
  for (const FaultId other : step.unless) {
    if (other >= step.id)
      reading.error(*unless, say(kStepUnlessLater, shown(reading.steps[other.index()].name)));
  }
}

/// Commands have fields of their own, which the verb's reader checks.
std::vector<KeyInfo> keys_to_check(const VerbInfo& verb, const Spot& spot) {
  std::vector<KeyInfo> keys = keys_of_step(verb);
  if (verb.word != "do") return keys;
  for (const JsonMember& member : spot->members())
    keys.push_back(KeyInfo{member.key, KeyKind::any, {}, false});
  return keys;
}

bool read_step(Reading& reading, const Spot& spot, Step& step) {
  if (!spot->is_object()) return reading.wrong_kind(spot, kKindOfStep), false;
  const auto [info, member] = verb_of(reading, spot);
  if (info == nullptr) return false;
  const VerbInfo& verb = *info;
  auto keys = keys_to_check(verb, spot);
  std::ranges::find(keys, verb.word, &KeyInfo::word)->word = member->key;
  const ObjectReader object(reading, spot, keys);
  if (const auto name = object.find("name")) reading.read_text(*name);
  const auto is_its_own = [&](std::string_view word) {
    return std::any_of(verb.details.begin(), verb.details.end(),
                       [&](const KeyInfo& key) { return key.word == word; });
  };
  read_moment(reading, object, !is_its_own("delay"), step.moment);
  read_details(reading, object, verb, step);
  read_chance(reading, object, !is_its_own("chance"), step);
  const Spot value(spot, *member);
  auto read = verb.read(StepReading{reading, object, value});
  if (!read) return false;
  step.verb = std::move(*read);
  check_states(reading, value, step);
  const auto* command = std::get_if<verbs::Do>(&step.verb);
  if (const auto title = object.find("title"); title && (command == nullptr || !command->takes_title)) {
    reading.read_user_text(*title);
    step.title = title_in(spot.json(), "");
  }
  return true;
}

}  // namespace

std::vector<FaultId> read_faults(Reading& reading, const Spot& spot) {
  std::vector<FaultId> faults;
  const auto add = [&](const Spot& at, std::string_view name) {
    const auto fault = reading.find_fault(at, name);
    if (fault && std::find(faults.begin(), faults.end(), *fault) == faults.end()) faults.push_back(*fault);
  };
  if (spot->is_array()) {
    for (std::size_t i = 0; i < spot->items().size(); ++i) {
      const Spot item(spot, i);
      if (const auto name = reading.read_text(item)) add(item, *name);
    }
    if (spot->items().empty()) reading.error(spot, say(kFaultsEmpty));
    return faults;
  }
  const auto text = reading.read_text(spot);
  if (!text) return faults;
  for (const std::string_view name : split_at_commas(*text)) add(spot, name);
  return faults;
}

std::vector<std::string> marks_of(const Scenario& scenario) {
  std::vector<std::string> marks;
  for (const Group& group : scenario.groups) {
    for (const StackEntry& entry : group.stack) {
      if (entry.protocol == nullptr) continue;
      for (const MarkInfo& mark : entry.protocol->marks) {
        marks.push_back(mark.name);
        marks.push_back(entry.name + "." + mark.name);
      }
    }
  }
  std::sort(marks.begin(), marks.end());
  marks.erase(std::unique(marks.begin(), marks.end()), marks.end());
  return marks;
}

void read_timeline(Reading& reading, const Spot& timeline) {
  if (!timeline->is_array()) return reading.wrong_kind(timeline, kKindOfTimeline);
  std::vector<Spot> spots;
  for (std::size_t i = 0; i < timeline->items().size(); ++i) spots.emplace_back(timeline, i);
  read_names_and_verbs(reading, spots);
  reading.marks = marks_of(reading.scenario);
  for (std::size_t i = 0; i < spots.size(); ++i) {
    Step step;
    step.id = FaultId{static_cast<std::uint32_t>(i)};
    step.name = reading.steps[i].name;
    step.named = reading.steps[i].named;
    step.place = spots[i].place();
    const auto errors = reading.errors();
    const bool read = read_step(reading, spots[i], step);
    reading.steps[i].sound = read && reading.errors() == errors;
    reading.scenario.timeline.push_back(std::move(step));
  }
  check_timeline(reading, timeline);
}

}  // namespace netsplit
