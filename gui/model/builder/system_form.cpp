#include "gui/model/builder/system_form.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <utility>

#include "gui/model/builder/expectations.hpp"
#include "gui/model/builder/faults.hpp"
#include "gui/model/builder/recipes.hpp"
#include "gui/model/builder/repair.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kPanelNodes{"Nodes", "Nodos"};
constexpr Text kPanelZones{"Zones", "Zonas"};
constexpr Text kPanelZonesOf{"Zones of {}", "Zonas de {}"};
constexpr Text kPanelDelay{"Network delay", "Retardo de red"};
constexpr Text kPanelGroups{"Groups and protocols", "Grupos y protocolos"};
constexpr Text kPanelGroup{"Group {}", "Grupo {}"};
constexpr Text kPanelProtocol{"Protocol", "Protocolo"};
constexpr Text kPanelAddProtocol{"Add a protocol…", "Añadir un protocolo…"};
constexpr Text kPanelDropProtocol{"Remove this protocol", "Quitar este protocolo"};
constexpr Text kPanelAddGroup{"Add a group that runs…", "Añadir un grupo con…"};
constexpr Text kPanelDropGroup{"Remove this group", "Quitar este grupo"};
constexpr Text kPanelLines{"Lines between groups", "Líneas entre grupos"};
constexpr Text kPanelEmpty{
    "These four parts connect themselves. For another system, add groups by their protocol.",
    "Estas cuatro piezas se conectan solas. Para otro sistema, añada grupos según su protocolo."};
constexpr Text kPanelNetwork{"Network", "Red"};
constexpr Text kPanelRun{"Name and length", "Nombre y duración"};
constexpr Text kPanelExpectations{"Expectations", "Expectativas"};
constexpr Text kPanelBack{"Back to the whole system", "Volver al sistema completo"};
constexpr Text kPanelName{"Name", "Nombre"}, kPanelNode{"Node {}", "Nodo «{}»"},
    kPanelZone{"Zone {}", "Zona «{}»"};
constexpr Text kPanelLink{"Link {}", "Enlace {}"}, kPanelLinks{"Links", "Enlaces"};
constexpr Text kPanelAddLink{"Change the link to…", "Cambiar el enlace con…"};
constexpr Text kPanelDropLink{"Remove this rule", "Quitar esta regla"};
constexpr Text kPanelOwnLinks{"Some links have their own values.", "Algunos enlaces tienen valores propios."};
constexpr Text kPanelCommand{"Give a command…", "Dar una orden…"};

class SystemForm {
 public:
  SystemForm(const Json& tree, const std::shared_ptr<const Blueprint>& blueprint, const FormState& state)
      : tree_(tree), blueprint_(blueprint), state_(state) {}

  std::vector<FormRow> rows() && {
    if (state_.part.nodes.empty()) add_system();
    else add_part(state_.part);
    return std::move(rows_);
  }

 private:
  void add_system() {
    const Scenario& scenario = blueprint_->scenario;
    for (const WebPart& part : missing_web_parts(scenario))
      add_edit({FormRow::Kind::button, fmt::format("add:{}", part.group), say(part.button)},
               [before = blueprint_, part](Json& tree, const std::string&) {
                 add_web_part(tree, before->scenario, part);
               });
    if (is_empty_system(scenario)) {
      rows_.push_back({FormRow::Kind::note, "empty", say(kPanelEmpty)});
      return add_group_menu();
    }
    const std::vector<Tier> tiers = tiers_of(tree_, scenario);
    const Tier main = main_tier(tree_, scenario);
    for (const Tier& tier : tiers)
      add_count(tier.name == tiers.front().name ? "nodes" : tier.name + ":nodes",
                tiers.size() == 1 ? say(kPanelNodes) : both(tier.name), tier, &TierSize::nodes);
    add_count("zones", tiers.size() == 1 ? say(kPanelZones) : say(kPanelZonesOf, main.name), main,
              &TierSize::zones);
    std::vector<Field> network = network_fields(tree_);
    network.front().label = say(kPanelDelay);
    add_fields("network.", {network.front()});
    network.erase(network.begin());
    const std::vector<std::string> rules = link_rules();
    if (!rules.empty() || value_at(tree_, {"network", "zones"}) != nullptr)
      rows_.push_back({FormRow::Kind::note, "network:own", say(kPanelOwnLinks)});
    add_main_choice();
    add_group_menu();
    add_lines(tiers);
    if (add_section("groups", say(kPanelGroups)))
      for (const Tier& tier : tiers) add_tier_rows(tier, tiers.size() > 1);
    if (add_section("network", say(kPanelNetwork))) add_fields("network.", network);
    if (!rules.empty() && add_section("links", say(kPanelLinks), fmt::to_string(rules.size())))
      for (const std::string& pairs : rules) add_link_rule(pairs);
    if (add_section("expectations", say(kPanelExpectations), fmt::format("{}", scenario.expectations.size())))
      add_expectations();
    if (add_section("run", say(kPanelRun))) add_fields("run.", run_fields(tree_));
  }

  void add_part(const Part& part) {
    rows_.push_back({FormRow::Kind::button, "part:back", say(kPanelBack)});
    if (part.kind == Part::Kind::link) return add_link_rule(rule_between(part.nodes, part.peers));
    const NodeId first = part.nodes.front();
    const bool is_zone = part.kind == Part::Kind::zone;
    const std::string name =
        is_zone ? blueprint_->scenario.groups[blueprint_->group_of[first.index()].index()].zone
                : blueprint_->node_name(first);
    rows_.push_back({FormRow::Kind::heading, "part:heading", say(is_zone ? kPanelZone : kPanelNode, name)});
    add_edit({FormRow::Kind::text, "part:name", say(kPanelName), name},
             [before = blueprint_, first, is_zone, name](Json& tree, const std::string& text) {
               if (is_zone) rename_zone(tree, *before, name, text);
               else rename_node(tree, *before, first, text);
             });
    add_commands(part.nodes);
    add_links_of(part);
    for (const Tier& tier : tiers_of(tree_, blueprint_->scenario))
      if (set_difference(tier.nodes, part.nodes) != tier.nodes) add_tier_rows(tier, false);
  }

  void add_commands(const NodeSet& nodes) {
    FormRow menu{FormRow::Kind::menu, "part:command", say(kPanelCommand)};
    for (const StackEntry& entry :
         blueprint_->scenario.groups[blueprint_->group_of[nodes.front().index()].index()].stack)
      for (const CommandInfo& command : entry.protocol->commands) {
        menu.choices.push_back(entry.name + "." + command.name);
        menu.choice_helps.push_back(declared_help(command.help));
      }
    if (menu.choices.empty()) return;
    add_edit(std::move(menu),
             [before = blueprint_, nodes, at = period_at(state_.playhead, *blueprint_).begin](
                 Json& tree, const std::string& name) { add_command(tree, *before, nodes, name, at); });
  }

  /// Both ends give the same key.
  std::string rule_between(const NodeSet& one, const NodeSet& other) const {
    return target_text(std::min(one, other), *blueprint_) + " - " +
           target_text(std::max(one, other), *blueprint_);
  }

  /// Offers the links to the other zones or, for a node, to the other nodes. Then lists all rules.
  void add_links_of(const Part& part) {
    FormRow menu{FormRow::Kind::menu, "part:link", say(kPanelAddLink)};
    std::map<std::string, NodeSet> ends;
    for (const Group& group : blueprint_->scenario.groups)
      for (const NodeId node : set_difference(nodes_of({group.nodes()}), part.nodes))
        ends[part.kind == Part::Kind::zone && !group.zone.empty() ? group.zone : blueprint_->node_name(node)]
            .push_back(node);
    for (const auto& [name, nodes] : ends)
      if (menu.choices.size() < kMostTierNodes) menu.choices.push_back(rule_between(part.nodes, nodes));
    add_edit(std::move(menu), [](Json& tree, const std::string& pairs) {
      if (value_at(tree, {"network", "links", pairs}) == nullptr)
        put_value(tree, {"network", "links", pairs, "delay"}, "100ms");
    });
    for (const std::string& pairs : link_rules()) add_link_rule(pairs);
  }

  std::vector<std::string> link_rules() const {
    std::vector<std::string> keys;
    if (const Json* rules = value_at(tree_, {"network", "links"}); rules != nullptr && rules->is_object())
      for (const JsonMember& rule : rules->members()) keys.push_back(rule.key);
    return keys;
  }

  void add_link_rule(const std::string& pairs) {
    const std::string id = "link:" + pairs;
    const Path path{"network", "links", pairs};
    rows_.push_back({FormRow::Kind::heading, id, say(kPanelLink, pairs)});
    add_fields(id + ".", link_fields(tree_, pairs));
    if (value_at(tree_, path) != nullptr)
      add_edit({FormRow::Kind::button, id + ":remove", say(kPanelDropLink)},
               [path](Json& tree, const std::string&) { put_value(tree, path, {}); });
  }

  void add_edit(FormRow row, std::function<void(Json&, const std::string&)> write) {
    row.write = std::move(write);
    rows_.push_back(std::move(row));
  }

  void add_fields(const std::string& prefix, const std::vector<Field>& fields) {
    for (const Field& field : fields) rows_.push_back(row_of(prefix + field.name, field));
  }

  /// Returns whether the section is open.
  bool add_section(const std::string& name, const UserText& title, const std::string& summary = {}) {
    const std::string id = "section:" + name;
    const bool is_open = state_.open.contains(id);
    rows_.push_back({.kind = FormRow::Kind::section,
                     .id = id,
                     .label = title,
                     .value = is_open ? "open" : "",
                     .usual = summary});
    return is_open;
  }

  void add_count(const std::string& id, const UserText& label, const Tier& tier,
                 std::size_t TierSize::* part) {
    const TierSize present{tier.nodes.size(), tier.groups.size()};
    add_edit({FormRow::Kind::count, id, label, fmt::format("{}", present.*part)},
             [before = blueprint_, tier, present, part](Json& tree, const std::string& text) {
               TierSize size = present;
               size.*part = typed_count(
                   text, part == &TierSize::zones ? present.nodes : std::max(kMostTierNodes, present.nodes));
               resize_tier(tree, *before, tier, size);
             });
  }

  void add_main_choice() {
    const auto choice = main_choice(tree_, blueprint_->scenario);
    if (!choice) return;
    rows_.push_back({FormRow::Kind::heading, "main", both(choice->layer.entry().name)});
    std::vector<Field> fields = parameter_fields(tree_, blueprint_, *choice);
    add_fields("main.", {fields.front()});
    rows_.push_back({FormRow::Kind::note, "main:help", fields.front().help});
    fields.erase(fields.begin());
    for (const auto& [position, value] : choice->layer.entry().parameters)
      if (std::holds_alternative<std::int64_t>(value) && position != choice->field)
        fields.push_back(parameter_fields(tree_, blueprint_, {choice->layer, position}).front());
    std::erase_if(fields, [](const Field& field) { return !field.is_main; });
    add_fields("main.", fields);
  }

  FormRow protocol_menu(const std::string& id, const Text& label) const {
    FormRow menu{FormRow::Kind::menu, id, say(label)};
    const Registry registry = registry_with(blueprint_->scenario.programs);
    menu.choices = registry.names();
    for (const std::string& name : menu.choices)
      menu.choice_helps.push_back(declared_help(registry.find(name)->about));
    return menu;
  }

  void add_tier_rows(const Tier& tier, bool has_others) {
    const auto before = blueprint_;
    rows_.push_back({FormRow::Kind::heading, tier.name + ":heading", say(kPanelGroup, tier.name)});
    if (has_others) add_count(tier.name + ":zones", say(kPanelZones), tier, &TierSize::zones);
    add_fields(tier.name + ":", {host_field(tree_, tier)});
    for (std::size_t position = 0; position < tier.stack.size(); ++position) add_layer_rows({tier, position});
    add_edit(protocol_menu(tier.name + ":add", kPanelAddProtocol),
             [before, tier](Json& tree, const std::string& name) { add_layer(tree, *before, tier, name); });
    if (has_others)
      add_edit({FormRow::Kind::button, tier.name + ":remove", say(kPanelDropGroup)},
               [before, tier](Json& tree, const std::string&) { remove_tier(tree, *before, tier); });
  }

  /// The parameters that name other nodes.
  void add_lines(const std::vector<Tier>& tiers) {
    std::vector<Parameter> lines = parameters_in(tiers);
    std::erase_if(lines, [](const Parameter& one) { return one.info().type != FieldType::nodes; });
    if (tiers.size() == 1 || lines.empty() || !add_section("lines", say(kPanelLines))) return;
    for (const Parameter& parameter : lines) {
      Field field = parameter_fields(tree_, blueprint_, parameter).front();
      field.label = both(parameter.layer.tier.name + ": " + field.name);
      field.name = parameter.layer.tier.name + "." + parameter.setting();
      field.choices = fitting_ends(field, tiers);
      if (!std::ranges::contains(field.choices, field.value)) field.choices.push_back(field.value);
      add_fields("line.", {field});
    }
  }

  /// Of the default and the groups, those with the fewest mistakes in the model.
  std::vector<std::string> fitting_ends(const Field& line, const std::vector<Tier>& tiers) const {
    std::vector<std::string> ends{""};
    for (const Tier& tier : tiers) ends.push_back(fmt::to_string(fmt::join(tier.groups, ", ")));
    std::map<std::size_t, std::vector<std::string>> by_mistakes;
    for (const std::string& end : ends) {
      Json tried = tree_;
      line.write(tried, end);
      Problems problems;
      if (const auto edited = read_edited(tried, *blueprint_, problems))
        by_mistakes[edited->scenario.refusals.size() + advice_for(*edited).count()].push_back(end);
    }
    return by_mistakes.empty() ? ends : by_mistakes.begin()->second;
  }

  void add_group_menu() {
    add_edit(protocol_menu("add-group", kPanelAddGroup),
             [before = blueprint_](Json& tree, const std::string& name) { add_tier(tree, *before, name); });
  }

  void add_layer_rows(const Layer& layer) {
    const std::string id = fmt::format("{}/{}", layer.tier.name, layer.position);
    if (!add_section(id, both(layer.entry().name))) return;
    const ProtocolInfo& protocol = *layer.entry().protocol;
    const auto before = blueprint_;
    rows_.push_back({FormRow::Kind::note, id + ":about", declared_help(protocol.about)});
    if (const auto others = substitutes_of(protocol, blueprint_->scenario); others.size() > 1)
      add_edit({FormRow::Kind::list, id + ":protocol", say(kPanelProtocol), protocol.name, {}, others},
               [before, layer](Json& tree, const std::string& name) {
                 replace_layer(tree, *before, layer, name);
               });
    for (std::size_t position = 0; position < protocol.parameters.size(); ++position)
      for (const Field& field : parameter_fields(tree_, before, {layer, position})) {
        add_fields(id + ".", {field});
        rows_.push_back({FormRow::Kind::note, rows_.back().id + ":help", field.help});
      }
    add_edit({FormRow::Kind::button, id + ":remove", say(kPanelDropProtocol)},
             [before, layer](Json& tree, const std::string&) { replace_layer(tree, *before, layer, {}); });
  }

  void add_expectations() {
    std::size_t number = 0;
    for (const OfferedExpectation& offered : offered_expectations(tree_, *blueprint_))
      add_edit({FormRow::Kind::check, fmt::format("expect:{}", ++number), offered.says,
                offered.position ? "on" : ""},
               [before = blueprint_, offered](Json& tree, const std::string&) {
                 toggle_expectation(tree, *before, offered);
               });
  }

  const Json& tree_;
  const std::shared_ptr<const Blueprint>& blueprint_;
  const FormState& state_;
  std::vector<FormRow> rows_;
};

}  // namespace

std::vector<FormRow> system_form(const Json& tree, const std::shared_ptr<const Blueprint>& blueprint,
                                 const FormState& state) {
  return SystemForm(tree, blueprint, state).rows();
}

}  // namespace netsplit::gui::builder
