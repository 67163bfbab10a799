#include "sim/words/fault_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <type_traits>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/node/bodies.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/words/step_details.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kScopeAll{"all", "todos"};
constexpr Text kScopeDrawnAnew{"redrawn", "otros cada vez"};

/// Steps that the window adds are called "hand-split-2", those that a program adds "by-hand-2".
constexpr Text kVerbByHand{"{0} by hand{1:| {1}}", "{0} manual{1:| {1}}"};
constexpr Text kStepByHand{"step by hand{0:| {0}}", "paso manual{0:| {0}}"};
/// In Spanish whoever parts a network by hand cuts it, and a cut is one of a link.
constexpr Text kSplitByHand{"split by hand{0:| {0}}", "corte manual{0:| {0}}"};
constexpr Text kCutByHand{"cut by hand{0:| {0}}", "corte manual de enlace{0:| {0}}"};
constexpr Text kFaultNamed{"«{}»", "«{}»"};
constexpr Text kEndOf{"the end of {}", "el fin de {}"};
constexpr Text kStepAt{"{0} at {1}", "{0} a los {1}"};

/// What a step does to the links between two sides, from one side to another, and between more sides.
struct LinkEffect {
  Text between, from, across;
};
constexpr LinkEffect kSilentCut{
    {"no message passes between {0} and {1}", "no pasa ningún mensaje entre {0} y {1}"},
    {"no message passes from {0} to {1}", "no pasa ningún mensaje de {0} a {1}"},
    {"no message passes between {}", "no pasa ningún mensaje entre {}"}};
constexpr LinkEffect kRejectingCut{
    {"a firewall rejects the packets between {0} and {1}",
     "un cortafuegos rechaza los paquetes entre {0} y {1}"},
    {"a firewall rejects the packets from {0} to {1}", "un cortafuegos rechaza los paquetes de {0} a {1}"},
    {"a firewall rejects the packets between {}", "un cortafuegos rechaza los paquetes entre {}"}};
constexpr LinkEffect kSingleReset{
    {"the connections between {0} and {1} are reset", "un reset corta las conexiones entre {0} y {1}"},
    {"the connections of {0} to {1} are reset at {0}", "un reset corta en {0} sus conexiones con {1}"},
    {"the connections between {} are reset", "un reset corta las conexiones entre {}"}};
constexpr Text kReturnsRenamed{"{1}, and will return under {0:a new name|new names}",
                               "{1}, y {0:volverá|volverán} con otro nombre"};
constexpr Text kStartsRenamed{"{1} under {0:a new name|new names}", "{1} con otro nombre"};
constexpr Text kNoNodeFits{"no node fits \"{}\"", "ningún nodo corresponde a \"{}\""};
constexpr Text kBegins{"{} begins", "empieza {}"};
constexpr Text kEnds{"{} ends", "termina {}"};

bool is_of_blueprint(FaultId fault, const Blueprint& blueprint) {
  return fault.index() < blueprint.scenario.timeline.size();
}

std::string_view between_sides(Pairs::Kind kind) {
  if (kind == Pairs::Kind::one_way) return " -> ";
  return kind == Pairs::Kind::between ? " - " : " | ";
}

/// A step of the file at one of its times; or at any, if it draws anew each time and none is given.
struct StepAt {
  const Blueprint& blueprint;
  FaultId fault;
  std::optional<std::uint32_t> occurrence;

  const Step& step() const { return blueprint.step(fault); }
  bool is_any_draw() const { return !occurrence && draws_anew(step()); }
  /// True if its nodes are not known, or if it found no node in the state.
  bool is_as_written() const {
    if (is_any_draw() || !selects_by_state(step().verb)) return is_any_draw();
    const auto found = named_sides(fault, occurrence.value_or(0), blueprint);
    return !found ||
           std::any_of(found->begin(), found->end(), [](const NodeSet& side) { return side.empty(); });
  }

  /// Each of the sides as the step names it, without nodes that only go along: "{a,b}", or "a b".
  std::vector<std::string> each_side(bool braces) const {
    std::vector<std::string> all;
    for (const NodeSet& side :
         named_sides(fault, occurrence.value_or(0), blueprint).value_or(std::vector<NodeSet>{})) {
      std::string nodes = short_nodes(side, blueprint, 8);
      if (braces) std::replace(nodes.begin(), nodes.end(), ' ', ',');
      all.push_back(braces || nodes.empty() ? "{" + nodes + "}" : nodes);
    }
    return all;
  }
  std::string sides(const Pairs& pairs, bool braces) const {
    if (is_as_written()) return pairs.text;
    return fmt::format("{}", fmt::join(each_side(braces), between_sides(pairs.kind)));
  }
  UserText link_text(const Pairs& pairs, const LinkEffect& effect) const {
    if (is_as_written()) return both(pairs.text);
    const std::vector<std::string> all = each_side(true);
    if (all.size() != 2) return say(effect.across, sides(pairs, true));
    if (all[0] == all[1] && pairs.kind != Pairs::Kind::one_way) return say(effect.across, all[0]);
    const auto named = [&](const std::string& side) {
      const auto& names = blueprint.scenario.node_names;
      const auto node = std::find(names.begin(), names.end(), side.substr(1, side.size() - 2));
      return node == names.end()
                 ? both(side)
                 : name_in_sentence(NodeId{static_cast<std::uint32_t>(node - names.begin())}, blueprint);
    };
    return say(pairs.kind == Pairs::Kind::one_way ? effect.from : effect.between, named(all[0]),
               named(all[1]));
  }

  std::string nodes(const NodeSelection& selection) const {
    if (is_as_written()) return selection.text;
    return short_nodes(resolved_at(fault, occurrence.value_or(0), blueprint).nodes, blueprint, 8);
  }
  /// "raft.remove (nodes: b)". An argument whose nodes are not known stands as it was written.
  std::string command_text(const verbs::Do& command) const {
    std::vector<std::string> arguments;
    for (std::size_t i = 0; i < command.arguments.size(); ++i)
      arguments.push_back(
          command.arguments[i].name + ": " +
          (is_as_written() ? selections_of(command)[i + 1].text
                           : short_nodes(resolved_at(fault, occurrence.value_or(0), blueprint).arguments[i],
                                         blueprint, 8)));
    return arguments.empty() ? command.text
                             : fmt::format("{} ({})", command.text, fmt::join(arguments, ", "));
  }
  /// The gaps of the sentence: the number of nodes, their names, and `detail`.
  UserText state_text(const Text& sentence, const std::string& detail = {}) const {
    const NodeSet all = resolved_at(fault, occurrence.value_or(0), blueprint).nodes;
    if (all.size() != 1)
      return say(sentence, all.size(),
                 UserText{list_in_sentence(all, blueprint, Language::english),
                          list_in_sentence(all, blueprint, Language::spanish)},
                 detail);
    return say(sentence, all.size(),
               UserText{name_in_sentence(all.front(), blueprint, Language::english),
                        name_in_sentence(all.front(), blueprint, Language::spanish)},
               detail);
  }
};

UserText with_details(const std::string& what, const UserText& details) {
  return joined(both(what), ": ", details);
}

/// The command as the node's protocol declares it. Null if the node has no such layer.
const CommandInfo* command_at(NodeId node, const verbs::Do& verb, const Blueprint& blueprint) {
  const auto& layers = blueprint.wiring->layers;
  for (std::size_t l = 0; l < layers.size(); ++l)
    if (layers[l].group == blueprint.group_of[node.index()] && layers[l].name == verb.layer)
      return &blueprint.protocols[l]->commands[verb.command];
  return nullptr;
}

/// "hand-split-" of "hand-split-2".
std::string begin_by_hand(const Step& step) { return "hand-" + std::string(word_of(step.verb)) + "-"; }

/// What a step reads as by its name alone.
UserText title_by_name(const Step& step) {
  const std::string& name = step.name;
  const VerbInfo& verb = *find_verb(word_of(step.verb));
  if (name == verb.word) return say(verb.noun);
  // A split that its author has called "cut" reads as what it is in Spanish too.
  if (const VerbInfo* word = find_verb(name)) return {name, std::string(word->noun.es)};
  const std::string by_hand = begin_by_hand(step);
  if (name.starts_with(by_hand)) {
    const std::string number = name.substr(by_hand.size());
    if (std::holds_alternative<verbs::Split>(step.verb)) return say(kSplitByHand, number);
    if (std::holds_alternative<verbs::Cut>(step.verb)) return say(kCutByHand, number);
    return say(kVerbByHand, verb.noun, number);
  }
  if (step.named || !name.starts_with(verb.word)) return both(name);
  const std::string number = name.substr(verb.word.size());
  return {std::string(verb.noun.en) + number, std::string(verb.noun.es) + number};
}

}  // namespace

UserText fault_title(FaultId fault, const Blueprint& blueprint) {
  if (!is_of_blueprint(fault, blueprint))
    return say(kStepByHand, fault.index() - blueprint.scenario.timeline.size() + 1);
  const Step& step = blueprint.step(fault);
  const UserText own = title_by_name(step);
  return {step.title.en.empty() ? own.en : step.title.en, step.title.es.empty() ? own.es : step.title.es};
}

bool is_by_hand(FaultId fault, const Blueprint& blueprint) {
  if (!is_of_blueprint(fault, blueprint)) return true;
  const Step& step = blueprint.step(fault);
  return step.name.starts_with(begin_by_hand(step));
}

UserText moment_in_words(const std::string& moment, const Blueprint& blueprint) {
  constexpr std::string_view kEnd = ".end";
  const bool is_end = moment.ends_with(kEnd);
  const std::string name = moment.substr(0, moment.size() - (is_end ? kEnd.size() : 0));
  for (const Step& step : blueprint.scenario.timeline) {
    if (step.name != name) continue;
    const UserText title = fault_title(step.id, blueprint), quoted = say(kFaultNamed, title);
    const UserText words{title.en == name ? name : quoted.en, title.es == name ? name : quoted.es};
    return is_end ? say(kEndOf, words) : words;
  }
  return both(moment);
}

UserText fault_in_sentence(FaultId fault, const Blueprint& blueprint, std::optional<SimTime> begin) {
  if (!is_of_blueprint(fault, blueprint) || blueprint.step(fault).named)
    return say(kFaultNamed, fault_title(fault, blueprint));
  UserText phrase = say(find_verb(word_of(blueprint.step(fault).verb))->phrase);
  const auto is_alike = [&](const Step& other) {
    return other.id != fault && !other.named && other.verb.index() == blueprint.step(fault).verb.index() &&
           blueprint.steps[other.id.index()].at == begin;
  };
  if (std::ranges::any_of(blueprint.scenario.timeline, is_alike))
    phrase = with_remark(phrase, fault_scope(fault, blueprint, {}));
  return begin ? say(kStepAt, phrase, both(*begin - kStart)) : phrase;
}

UserText fault_scope(FaultId fault, const Blueprint& blueprint, std::optional<std::uint32_t> occurrence) {
  if (!is_of_blueprint(fault, blueprint)) return {};
  const StepAt at{blueprint, fault, occurrence};
  const StepDetails details = details_of(at.step(), blueprint);
  const UserText keys = joined(details.stated, ", ", details.further);
  const UserText scope = std::visit(
      [&](const auto& verb) -> UserText {
        using V = std::decay_t<decltype(verb)>;
        if constexpr (std::is_same_v<V, verbs::Weather>)
          return with_details(verb.pairs.text.empty() ? at.sides(verb.pairs, true) : verb.pairs.text, keys);
        else if constexpr (std::is_same_v<V, verbs::Do>)
          return with_details(at.nodes(verb.nodes), both(at.command_text(verb)));
        else if constexpr (requires { verb.pairs; }) return with_details(at.sides(verb.pairs, true), keys);
        else if constexpr (requires { verb.fault; })
          return verb.fault == kNoFault ? say(kScopeAll) : fault_title(verb.fault, blueprint);
        else return with_details(at.nodes(verb.nodes), keys);
      },
      at.step().verb);
  return at.is_any_draw() ? joined(scope, ", ", say(kScopeDrawnAnew)) : scope;
}

/// What a step does to the network or its nodes, as a clause where there is one.
static UserText effect_text(FaultId fault, const Blueprint& blueprint, std::uint32_t occurrence) {
  const StepAt at{blueprint, fault, occurrence};
  if (at.is_as_written()) {
    const UserText scope = fault_scope(fault, blueprint, occurrence);
    return named_sides(fault, occurrence, blueprint) ? say(kNoNodeFits, scope) : scope;
  }
  const UserText effect = std::visit(
      [&](const auto& verb) -> UserText {
        using V = std::decay_t<decltype(verb)>;
        if constexpr (V::effect == VerbEffect::cuts_links) {
          return at.link_text(verb.pairs, rejects_packets(verb) ? kRejectingCut : kSilentCut);
        } else if constexpr (V::effect == VerbEffect::resets_connections) {
          return at.link_text(verb.pairs, kSingleReset);
        } else if constexpr (std::is_same_v<V, verbs::Do>) {
          return at.state_text(V::traits.says, at.command_text(verb));
        } else if constexpr (V::traits.says.en.empty()) {
          return {};
        } else if constexpr (requires { verb.text; }) {
          return at.state_text(V::traits.says, verb.text);
        } else {
          // Only the scope mentions a lost disk.
          if constexpr (requires { verb.loses_disk; })
            if (verb.loses_disk) return {};
          if (!renames_nodes(verb)) return at.state_text(V::traits.says);
          return say(V::effect == VerbEffect::restarts_nodes ? kStartsRenamed : kReturnsRenamed,
                     resolved_at(fault, occurrence, blueprint).nodes.size(), at.state_text(V::traits.says));
        }
      },
      at.step().verb);
  if (!effect.en.empty()) return with_remark(effect, details_of(at.step(), blueprint).further);
  return scope_beside(fault_title(fault, blueprint), fault_scope(fault, blueprint, occurrence));
}

UserText command_sentence(FaultId fault, const Blueprint& blueprint, std::uint32_t occurrence) {
  if (!is_of_blueprint(fault, blueprint)) return {};
  const Step& step = blueprint.step(fault);
  const auto* const verb = std::get_if<verbs::Do>(&step.verb);
  if (verb == nullptr) return {};
  // The sentence has its verb in the singular.
  const ResolvedStep resolved = resolved_at(fault, occurrence, blueprint);
  const NodeSet& nodes = resolved.nodes;
  const auto values = command_values(*verb, resolved.arguments);
  const CommandInfo* const command =
      nodes.size() == 1 ? command_at(nodes.front(), *verb, blueprint) : nullptr;
  if (command == nullptr || command->says.empty() || !values) return {};
  Bodies bodies;
  const BodyId body = command->store(*values, seed_of_draws(step, occurrence, blueprint.seed), bodies);
  const std::vector<TraceField> fields = read_fields(command->fields, bodies.body(body), blueprint);
  // The sentence must show all that the step gives, and must have no empty gap.
  std::string others;
  for (std::size_t i = 0; i < fields.size(); ++i) {
    const bool is_given =
        std::ranges::any_of(verb->values, [&](const auto& value) { return value.first == i; });
    const bool is_blank = fields[i].value.type == ValueType::word && fields[i].value.word.empty();
    const bool is_shown = has_gap(command->says, fields[i].name);
    if (is_shown && is_blank) return {};
    const std::string name(fields[i].name);
    if (!is_shown && is_given)
      others.append(others.empty() ? " (" : ", ").append(name).append(": {").append(name).append("}");
  }
  if (!others.empty()) others += ')';
  const auto in = [&](Language language) {
    return fill(std::string(command->says.in(language)) + others,
                name_in_sentence(nodes.front(), blueprint, language), fields, blueprint, language);
  };
  return {in(Language::english), in(Language::spanish)};
}

UserText fault_begins(FaultId fault, const Blueprint& blueprint, std::uint32_t occurrence) {
  if (!is_of_blueprint(fault, blueprint)) return say(kBegins, fault_title(fault, blueprint));
  if (const UserText sentence = command_sentence(fault, blueprint, occurrence); !sentence.empty()) {
    const Step& step = blueprint.step(fault);
    return step.named || !step.title.empty()
               ? joined(say(kFaultNamed, fault_title(fault, blueprint)), ": ", sentence)
               : sentence;
  }
  const UserText effect = effect_text(fault, blueprint, occurrence);
  if (find_verb(word_of(blueprint.step(fault).verb))->undone_by.empty())
    return joined(say(kFaultNamed, fault_title(fault, blueprint)), ": ", effect);
  return joined(say(kBegins, fault_in_sentence(fault, blueprint)), ": ", effect);
}

UserText fault_ends(FaultId fault, const Blueprint& blueprint) {
  UserText ends = say(kEnds, fault_in_sentence(fault, blueprint));
  if (!is_of_blueprint(fault, blueprint) || blueprint.step(fault).named) return ends;
  const bool is_ambiguous = std::ranges::any_of(blueprint.scenario.timeline, [&](const Step& other) {
    return other.id != fault && !other.named && other.verb.index() == blueprint.step(fault).verb.index();
  });
  return is_ambiguous ? with_remark(ends, fault_scope(fault, blueprint)) : ends;
}

std::string fault_scope_short(FaultId fault, const Blueprint& blueprint,
                              std::optional<std::uint32_t> occurrence, Language language) {
  if (!is_of_blueprint(fault, blueprint)) return {};
  const StepAt at{blueprint, fault, occurrence};
  return std::visit(
      [&](const auto& verb) -> std::string {
        if constexpr (requires { verb.pairs; }) return at.sides(verb.pairs, false);
        else if constexpr (requires { verb.fault; })
          return verb.fault == kNoFault ? std::string() : fault_title(verb.fault, blueprint).in(language);
        else return at.nodes(verb.nodes);
      },
      at.step().verb);
}

std::string scope_beside(const std::string& title, const std::string& scope) {
  return !scope.empty() && (" " + title + " ").find(" " + scope + " ") != std::string::npos ? "" : scope;
}

UserText scope_beside(const UserText& title, const UserText& scope) {
  return {scope_beside(title.en, scope.en), scope_beside(title.es, scope.es)};
}

UserText title_and_scope(FaultId fault, const Blueprint& blueprint) {
  const UserText title = fault_title(fault, blueprint);
  const UserText scope = scope_beside(title, fault_scope(fault, blueprint));
  const auto in = [](const std::string& name, const std::string& of) {
    if (of.empty()) return name;
    return name + (name.find(' ') == std::string::npos ? " " : " · ") + of;
  };
  return {in(title.en, scope.en), in(title.es, scope.es)};
}

std::optional<Duration> fault_lasts(FaultId fault, const Blueprint& blueprint) {
  if (!is_of_blueprint(fault, blueprint)) return {};
  return blueprint.step(fault).lasts;
}

}  // namespace netsplit
