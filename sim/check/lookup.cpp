#include "sim/check/lookup.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <expected>

#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/check/history_kind.hpp"
#include "sim/check/sentences.hpp"
#include "sim/node/registry.hpp"

namespace netsplit {
namespace {

constexpr Text kClaimAmbiguousHint{"{}?", "¿{}?"};
constexpr Text kValueFlag{"a flag (true or false)", "un indicador (verdadero o falso)"};
constexpr Text kValueNodes{"a set of nodes", "un conjunto de nodos"};
constexpr Text kTypeNumber{"a plain number", "un número sin unidad"};
constexpr Text kClaimFieldTypesDiffer{"{0} is {1} in {2} and {3} in {4}", "{0} es {1} en {2} y {3} en {4}"};
constexpr Text kClaimFieldTypesDifferHint{"name the nodes of one group", "nombre los nodos de un solo grupo"};
constexpr Text kClaimIsDistribution{"{} has many values", "{} tiene muchos valores"};
constexpr Text kClaimNoFieldHint{"choose from {}", "elija entre {}"};
constexpr Text kClaimNoField{"{0} has no field {1}", "{0} no tiene el campo {1}"};
constexpr Text kClaimNotTheirField{"no node of {0} has the field {1}",
                                   "ningún nodo de {0} tiene el campo {1}"};
constexpr Text kClaimWhoseField{"it is a field of {}", "es un campo de {}"};
constexpr Text kClaimIsRange{"a set of nodes needs braces", "un conjunto de nodos necesita llaves"};
constexpr Text kClaimGroupHasFields{"{0} is a group, not a node", "{0} es un grupo, no un nodo"};
constexpr Text kClaimIsMark{"{} is a mark: it marks an event and has no value",
                            "{} es una marca: señala un evento y no tiene valor"};
constexpr Text kClaimWhose{"{} is a field of a node, and the node is missing",
                           "{} es un campo de un nodo, y falta el nodo"};
constexpr Text kClaimWhoseHint{"write NODE.{0} or \"all of NODES: {0}\"",
                               "escriba NODO.{0} o \"all of NODOS: {0}\""};
constexpr Text kClaimNoNode{"there is no node {}", "no existe el nodo {}"};
constexpr Text kClaimNoName{"there is no {} in this scenario", "no existe {} en este escenario"};
constexpr Text kClaimDeclaredBy{"add a protocol that has it: {}", "añada un protocolo que lo tenga: {}"};
constexpr Text kClaimNoStatistics{"{} has a single value, so it has no statistics",
                                  "{} tiene un solo valor, así que no tiene estadísticas"};
constexpr Text kClaimNoStatisticsOf{"there is no metric {} with statistics",
                                    "no existe una métrica {} con estadísticas"};
constexpr Text kClaimNoMark{"there is no mark {} in this scenario",
                            "no existe la marca {} en este escenario"};
constexpr Text kOrOwnMarks{"{0}. Or use one of {1}", "{0}. O use una de estas: {1}"};
constexpr Text kOwnMarks{"the marks are {}. To count nodes, write \"at least 2 of NODES: FIELD\"",
                         "las marcas son {}. Para contar nodos, escriba \"at least 2 of NODOS: CAMPO\""};
constexpr Text kFieldOfGroup{"for a field, write \"all of {0}: FIELD\"; {1}",
                             "para un campo, escriba \"all of {0}: CAMPO\"; {1}"};
constexpr Text kMeantAtEnd{"{} Only \"finally\" can check it", "{} Solo se puede comprobar con \"finally\""};
constexpr Text kOwnMetrics{"this scenario has the metrics {}. `netsplit list metrics` prints all",
                           "este escenario tiene las métricas {}. `netsplit list metrics` las muestra todas"};
constexpr Text kFieldsAndMetrics{"these nodes have the fields {0}, and {1}",
                                 "estos nodos tienen los campos {0}, y {1}"};

using namespace operands;

/// Lists the metrics that the scenario's protocols add, and the counts of messages. It leaves out those of
/// single operations, and the times of properties.
UserText metrics_hint(const Vocabulary& vocabulary, bool only_distributions) {
  using Kind = MetricInfo::Kind;
  const Vocabulary general;
  std::vector<std::string> names;
  for (const MetricInfo& metric : vocabulary.metrics()) {
    const bool is_detail = metric.kind == Kind::property_seconds || metric.kind == Kind::property_after ||
                           std::ranges::count(metric.name, '.') > 1;
    if (is_detail || general.metric(metric.name) != general.metrics().size()) continue;
    if (metric.is_distribution()) names.push_back("p99(" + metric.name + ")");
    else if (!only_distributions) names.push_back(metric.name);
  }
  names.emplace_back(only_distributions ? "p99(network.wait)" : "messages.sent, messages.dropped");
  return say(kOwnMetrics, fmt::format("{}", fmt::join(names, ", ")));
}

/// Returns the only name that ends in the typed one, has both of its words, or ends in its last word. Failing
/// that, returns the nearest name.
std::optional<std::string> meant_name(std::string_view typed, const std::vector<std::string>& known) {
  const auto only = [&](auto fits) -> std::optional<std::string> {
    if (std::ranges::count_if(known, fits) != 1) return {};
    return *std::ranges::find_if(known, fits);
  };
  const auto ending_in = [&](std::string_view word) {
    return only([end = "." + std::string(word)](const std::string& name) { return name.ends_with(end); });
  };
  if (auto name = ending_in(typed)) return name;
  // "lost_writes" has two words of "writes.acknowledged-lost".
  const std::size_t gap = typed.find_first_of("_-.");
  const auto has_both = [&](const std::string& name) {
    return gap != std::string_view::npos && gap > 2 && gap + 3 < typed.size() &&
           name.find(typed.substr(0, gap)) != std::string::npos &&
           name.find(typed.substr(gap + 1)) != std::string::npos;
  };
  if (auto name = only(has_both)) return name;
  // Only a word for the network may be replaced by "messages": lost writes are no lost messages.
  if (auto name = ending_in(typed.substr(typed.rfind('.') + 1));
      name && (!name->starts_with("messages.") ||
               synonym_rank(typed.substr(0, gap), "messages", "network, net, link, packets")))
    return name;
  return nearest(typed, std::span<const std::string>(known));
}

UserText mean_which(std::string_view typed, const std::vector<std::string>& known) {
  const auto name = meant_name(typed, known);
  return name ? say(sentence::claim_did_you_mean, *name) : UserText{};
}

/// "heartbeat.suspects or phi-accrual.suspects?"
UserText which_of(const std::vector<std::string>& choices) {
  return say(kClaimAmbiguousHint, UserText{fmt::format("{}", fmt::join(choices, " or ")),
                                           fmt::format("{}", fmt::join(choices, " o "))});
}

/// Returns the protocols that declare a metric, a property or a mark of that name, or whose history has it.
/// Builds the whole registry, so call it only for an error message.
std::vector<std::string> protocols_declaring(std::string_view name) {
  const auto is_named = [&](const auto& declared) { return declared.name == name; };
  // Of a property claims also read `.seconds` and `.after`.
  const auto is_of = [&](const auto& property) {
    const std::string_view own = property.name;
    return name.substr(0, own.size()) == own && (name.size() == own.size() || name[own.size()] == '.');
  };
  std::string_view history;
  for (const HistoryKind& kind : history_kinds())
    if (std::any_of(kind.metrics.begin(), kind.metrics.end(), is_named)) history = kind.name;
  const Registry registry = make_registry();
  std::vector<std::string> names;
  for (const auto& protocol : registry.all()) {
    const bool declares =
        std::any_of(protocol->totals.begin(), protocol->totals.end(), is_named) ||
        std::any_of(protocol->marks.begin(), protocol->marks.end(), is_named) ||
        std::any_of(protocol->properties.begin(), protocol->properties.end(), is_of) ||
        std::any_of(protocol->pair_properties.begin(), protocol->pair_properties.end(), is_of) ||
        (!history.empty() && protocol->history == history);
    if (declares) names.push_back(protocol->name);
  }
  return names;
}

/// Which protocols have it; empty if none does.
UserText had_by(std::string_view name) {
  const std::vector<std::string> protocols = protocols_declaring(name);
  return protocols.empty() ? UserText{}
                           : say(kClaimDeclaredBy, fmt::format("{}", fmt::join(protocols, ", ")));
}

void add_once(std::vector<std::string>& names, std::string name) {
  if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(std::move(name));
}

}  // namespace

Text type_name(ValueType type, Unit unit) {
  switch (type) {
    case ValueType::flag: return kValueFlag;
    case ValueType::nodes: return kValueNodes;
    case ValueType::word: return sentence::type_word;
    case ValueType::number: break;
  }
  return unit == Unit::none ? kTypeNumber : name_of(unit);
}

std::string in_quotes(std::string_view text) {
  constexpr std::size_t kMost = 40;
  std::string shown = "\"";
  std::size_t points = 0;
  for (const char c : text) {
    const bool begins_point = (static_cast<unsigned char>(c) & 0xC0U) != 0x80U;
    if (begins_point && ++points > kMost) return shown + "…\"";
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) {
      shown += fmt::format("\\u{:04x}", static_cast<unsigned>(static_cast<unsigned char>(c)));
    } else {
      shown += c;
    }
  }
  return shown + "\"";
}

std::vector<NameLookup::Hit> NameLookup::fields(const GroupEntry& group, std::string_view name) const {
  if (name == "up") return {Hit{nullptr, FieldRef{kNoLayer, static_cast<std::uint16_t>(BuiltIn::up)}}};
  std::vector<Hit> hits;
  for (const LayerEntry& layer : group.layers) {
    const auto& observations = layer.protocol->observations;
    const auto found = std::find_if(observations.begin(), observations.end(), [&](const ObservationInfo& o) {
      const bool qualified =
          name.size() == layer.name.size() + 1 + o.name.size() && name[layer.name.size()] == '.' &&
          name.substr(0, layer.name.size()) == layer.name && name.substr(layer.name.size() + 1) == o.name;
      return qualified || name == o.name;
    });
    if (found == observations.end()) continue;
    const auto index = static_cast<std::uint16_t>(found - observations.begin());
    hits.push_back({&layer, FieldRef{layer.id, index}, found->type, found->unit});
  }
  const auto at_home = [&](const Hit& hit) { return hit.layer->protocol.get() == home_->protocol; };
  if (home_ && std::any_of(hits.begin(), hits.end(), at_home)) {
    hits.erase(std::remove_if(hits.begin(), hits.end(), [&](const Hit& h) { return !at_home(h); }),
               hits.end());
  }
  return hits;
}

std::vector<const GroupEntry*> NameLookup::groups_of(const NodeRanges& its) const {
  std::vector<const GroupEntry*> groups;
  for (const GroupEntry& group : vocabulary_.groups())
    if (!ranges_intersection(its, {group.nodes}).empty()) groups.push_back(&group);
  return groups;
}

ClaimError NameLookup::ambiguous(NameUse name, const std::vector<Hit>& hits, std::string_view prefix) const {
  std::vector<std::string> choices;
  const std::string_view field = name.text.substr(prefix.size());
  for (const Hit& hit : hits) choices.push_back(fmt::format("{}{}.{}", prefix, hit.layer->name, field));
  return {name.offset, say(sentence::claim_ambiguous, in_quotes(name.text)), which_of(choices)};
}

std::expected<std::vector<Operand>, ClaimError> NameLookup::its_field(NameUse name,
                                                                      const NodeRanges& its) const {
  ItsField field;
  Operand operand;
  const GroupEntry* first = nullptr;
  for (const GroupEntry* group : groups_of(its)) {
    const std::vector<Hit> hits = fields(*group, name.text);
    if (hits.size() > 1) return std::unexpected(ambiguous(name, hits, ""));
    if (hits.empty()) continue;
    if (!first) {
      first = group;
      operand.type = hits[0].type;
      operand.unit = hits[0].unit;
    } else if (operand.type != hits[0].type || operand.unit != hits[0].unit) {
      return std::unexpected(
          ClaimError{name.offset,
                     say(kClaimFieldTypesDiffer, in_quotes(name.text), type_name(operand.type, operand.unit),
                         first->name, type_name(hits[0].type, hits[0].unit), group->name),
                     say(kClaimFieldTypesDifferHint)});
    }
    field.places.push_back({group->nodes, hits[0].field});
  }
  if (!first) return std::vector<Operand>{};
  operand.source = std::move(field);
  return std::vector<Operand>{std::move(operand)};
}

std::expected<std::vector<Operand>, ClaimError> NameLookup::node_field(NameUse name) const {
  const std::size_t dot = name.text.find('.');
  if (dot == std::string_view::npos) return std::vector<Operand>{};
  const auto node = vocabulary_.names().find(name.text.substr(0, dot));
  const GroupEntry* group = node ? vocabulary_.group_of(*node) : nullptr;
  if (!group) return std::vector<Operand>{};
  const std::vector<Hit> hits = fields(*group, name.text.substr(dot + 1));
  if (hits.size() > 1) return std::unexpected(ambiguous(name, hits, name.text.substr(0, dot + 1)));
  if (hits.empty()) return std::vector<Operand>{};
  return std::vector<Operand>{Operand{NodeField{*node, hits[0].field}, hits[0].type, hits[0].unit, {}, 0}};
}

/// "requests" are request.invoked, where nothing has that name itself.
std::size_t NameLookup::metric(std::string_view name) const {
  const std::size_t found = vocabulary_.metric(name);
  const NodeNames& names = vocabulary_.names();
  if (home_ != nullptr && found != vocabulary_.metrics().size())
    for (const std::size_t own : vocabulary_.metrics()[found].covered) {
      const MetricInfo& metric = vocabulary_.metrics()[own];
      if (metric.part ? !ranges_intersection(vocabulary_.histories()[metric.of].parts[*metric.part].nodes,
                                             home_->nodes)
                             .empty()
                      : metric.instance == home_->first)
        return own;
    }
  if (found != vocabulary_.metrics().size() || !name.ends_with('s') || names.find(name) || names.group(name))
    return found;
  name.remove_suffix(1);
  return vocabulary_.metric(fmt::format("{}.invoked", name));
}

std::expected<Operand, ClaimError> NameLookup::value(NameUse name, const NodeRanges* its) const {
  auto of_its = its ? its_field(name, *its) : std::expected<std::vector<Operand>, ClaimError>{};
  if (!of_its) return std::unexpected(std::move(of_its.error()));
  auto of_node = node_field(name);
  if (!of_node) return std::unexpected(std::move(of_node.error()));
  auto found = std::move(of_its).value();
  for (Operand& operand : of_node.value()) found.push_back(std::move(operand));
  if (found.size() > 1)
    return std::unexpected(ClaimError{name.offset, say(sentence::claim_ambiguous, in_quotes(name.text)), {}});
  if (found.empty()) {
    if (const std::size_t m = metric(name.text); m != vocabulary_.metrics().size()) {
      const MetricInfo& metric = vocabulary_.metrics()[m];
      if (metric.is_distribution()) {
        return std::unexpected(ClaimError{name.offset, say(kClaimIsDistribution, name.text),
                                          say(sentence::claim_write, fmt::format("\"p99({})\"", name.text))});
      }
      found.push_back({MetricValue{m}, metric.type, metric.unit, {}, 0});
    } else if (const auto node = vocabulary_.names().find(name.text)) {
      found.push_back({Literal{Value::set({*node})}, ValueType::nodes, Unit::none, {}, 0});
    } else if (const NodeRanges* group = vocabulary_.names().group(name.text)) {
      found.push_back({Literal{Value::set(nodes_of(*group))}, ValueType::nodes, Unit::none, {}, 0});
    } else {
      return std::unexpected(unknown(name, its));
    }
  }
  found[0].text = std::string(name.text);
  found[0].offset = name.offset;
  return found[0];
}

std::vector<std::string> NameLookup::field_names(const GroupEntry& group) const {
  std::vector<std::string> names;
  for (const LayerEntry& layer : group.layers)
    for (const ObservationInfo& o : layer.protocol->observations) add_once(names, o.name);
  add_once(names, "up");
  return names;
}

ClaimError NameLookup::unknown_field(NameUse name, NodeId node, std::string_view field) const {
  const std::string_view owner = name.text.substr(0, name.text.find('.'));
  const GroupEntry* group = vocabulary_.group_of(node);
  const std::vector<std::string> names = group ? field_names(*group) : std::vector<std::string>{};
  UserText hint = mean_which(field, names);
  if (hint.empty() && !names.empty())
    hint = say(kClaimNoFieldHint, fmt::format("{}", fmt::join(names, ", ")));
  return {name.offset + owner.size() + 1, say(kClaimNoField, owner, in_quotes(field)), std::move(hint)};
}

ClaimError NameLookup::unknown(NameUse name, const NodeRanges* its) const {
  const std::size_t dot = name.text.find('.');
  if (name.text.find("..") != std::string_view::npos) {
    return {name.offset, say(kClaimIsRange), say(sentence::claim_write, fmt::format("{{{}}}", name.text))};
  }
  if (dot != std::string_view::npos) {
    const std::string_view owner = name.text.substr(0, dot), field = name.text.substr(dot + 1);
    if (const auto node = vocabulary_.names().find(owner)) return unknown_field(name, *node, field);
    if (const NodeRanges* nodes = vocabulary_.names().group(owner)) {
      const bool is_field = std::ranges::any_of(
          groups_of(*nodes), [&](const GroupEntry* group) { return !fields(*group, field).empty(); });
      if (!is_field)
        return {name.offset, say(kClaimNoName, in_quotes(name.text)),
                say(kFieldOfGroup, owner, names_hint(nodes))};
      return {name.offset, say(kClaimGroupHasFields, owner),
              say(sentence::claim_write, fmt::format("\"all of {}: {}\"", owner, field))};
    }
  }
  if (is_mark(name.text)) {
    return {name.offset, say(kClaimIsMark, name.text),
            say(sentence::claim_write, fmt::format("\"count({})\"", name.text))};
  }
  std::vector<std::string> known, owners;
  for (const GroupEntry& group : vocabulary_.groups()) {
    if (its && !fields(group, name.text).empty()) owners.push_back(group.name);
    if (!its && !fields(group, name.text).empty()) {
      return {name.offset, say(kClaimWhose, name.text), say(kClaimWhoseHint, name.text)};
    }
    if (its)
      for (std::string& field : field_names(group)) add_once(known, std::move(field));
  }
  if (!owners.empty()) {
    std::vector<std::string> asked;
    for (const GroupEntry* group : groups_of(*its)) asked.push_back(group->name);
    return {name.offset,
            say(kClaimNotTheirField, fmt::format("{}", fmt::join(asked, ", ")), in_quotes(name.text)),
            say(kClaimWhoseField, fmt::format("{}", fmt::join(owners, ", ")))};
  }
  if (UserText hint = had_by(name.text); !hint.empty())
    return {name.offset, say(kClaimNoName, in_quotes(name.text)), std::move(hint)};
  for (const MetricInfo& metric : vocabulary_.metrics()) known.push_back(metric.name);
  UserText hint = mean_which(name.text, known);
  if (const std::size_t meant = vocabulary_.metric(meant_name(name.text, known).value_or(""));
      meant < vocabulary_.metrics().size() && vocabulary_.metrics()[meant].at_end_only())
    hint = say(kMeantAtEnd, hint);
  if (dot != std::string_view::npos && hint.empty()) {
    const auto near = vocabulary_.names().nearest_node_or_group(name.text.substr(0, dot));
    const bool is_field = std::ranges::any_of(vocabulary_.groups(), [&](const GroupEntry& group) {
      return !fields(group, name.text.substr(dot + 1)).empty();
    });
    if (is_field)
      return {
          name.offset, say(kClaimNoNode, in_quotes(name.text.substr(0, dot))),
          near ? say(sentence::claim_did_you_mean, *near + std::string(name.text.substr(dot))) : UserText{}};
  }
  if (const auto near = vocabulary_.names().nearest_node_or_group(name.text); near && hint.empty()) {
    hint = say(sentence::claim_did_you_mean, *near);
  }
  return {name.offset, say(kClaimNoName, in_quotes(name.text)), hint.empty() ? names_hint(its) : hint};
}

UserText NameLookup::names_hint(const NodeRanges* its) const {
  if (its == nullptr) return metrics_hint(vocabulary_, false);
  std::vector<std::string> names;
  for (const GroupEntry* group : groups_of(*its))
    for (std::string& field : field_names(*group)) add_once(names, std::move(field));
  return say(kFieldsAndMetrics, fmt::format("{}", fmt::join(names, ", ")), metrics_hint(vocabulary_, false));
}

std::expected<std::size_t, ClaimError> NameLookup::distribution(NameUse name) const {
  const auto& metrics = vocabulary_.metrics();
  const std::size_t found = vocabulary_.metric(name.text);
  if (found != metrics.size() && metrics[found].is_distribution()) return found;
  std::vector<std::string> known;
  for (const MetricInfo& metric : metrics)
    if (metric.is_distribution()) known.push_back(metric.name);
  UserText hint = mean_which(name.text, known);
  if (hint.empty()) hint = metrics_hint(vocabulary_, true);
  if (found != metrics.size())
    return std::unexpected(ClaimError{name.offset, say(kClaimNoStatistics, name.text), hint});
  return std::unexpected(ClaimError{name.offset, say(kClaimNoStatisticsOf, in_quotes(name.text)), hint});
}

bool NameLookup::is_mark(std::string_view name) const {
  const auto& all = vocabulary_.marks();
  return std::any_of(all.begin(), all.end(), [&](const MarkEntry& m) {
    return m.name == name || m.layer_name + "." + m.name == name;
  });
}

std::expected<std::vector<MarkRef>, ClaimError> NameLookup::marks(NameUse name) const {
  std::vector<const MarkEntry*> found;
  std::vector<std::string> known, layers;
  for (const MarkEntry& m : vocabulary_.marks()) {
    const std::string full = m.layer_name + "." + m.name;
    add_once(known, m.name);
    add_once(known, full);
    if (m.name == name.text || full == name.text) found.push_back(&m);
  }
  const auto at_home = [&](const MarkEntry* m) { return &vocabulary_.instance_of(m->mark.layer) == home_; };
  if (home_ && std::any_of(found.begin(), found.end(), at_home)) {
    found.erase(std::remove_if(found.begin(), found.end(), [&](const MarkEntry* m) { return !at_home(m); }),
                found.end());
  } else {
    for (const MarkEntry* m : found) add_once(layers, m->layer_name + "." + m->name);
  }
  if (layers.size() > 1) {
    return std::unexpected(
        ClaimError{name.offset, say(sentence::claim_ambiguous, in_quotes(name.text)), which_of(layers)});
  }
  if (found.empty()) {
    const UserText elsewhere = had_by(name.text);
    UserText hint = elsewhere.empty() ? mean_which(name.text, known) : UserText{};
    std::erase_if(known, [](const std::string& mark) { return mark.find('.') != std::string::npos; });
    const std::string own = fmt::format("{}", fmt::join(known, ", "));
    if (!elsewhere.empty()) hint = known.empty() ? elsewhere : say(kOrOwnMarks, elsewhere, own);
    else if (hint.empty() && !known.empty()) hint = say(kOwnMarks, own);
    return std::unexpected(ClaimError{name.offset, say(kClaimNoMark, in_quotes(name.text)), std::move(hint)});
  }
  std::vector<MarkRef> marks;
  for (const MarkEntry* m : found) marks.push_back(m->mark);
  std::sort(marks.begin(), marks.end());
  return marks;
}

}  // namespace netsplit
