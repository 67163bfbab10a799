#include "sim/clusters/decide.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/protocols/split_brain/split_brain.hpp"

namespace netsplit::clusters {
namespace {

constexpr Text kDidYouMean{"did you mean {0}?", "¿quiso decir {0}?"};
constexpr Text kDecideFilledOldest{"{0} = {1} (the oldest)", "{0} = {1} (el más antiguo)"};
constexpr Text kDecideFilledOldestUp{"{0} = {1} (the oldest of those that are up)",
                                     "{0} = {1} (el más antiguo de los que están Up)"};
constexpr Text kDecideFilledCounted{
    "{0} = {1} (half of the {2} {2:member|members} that {2:counts|count}, plus 1)",
    "{0} = {1} (la mitad {2:del|de los} {2} {2:que cuenta|que cuentan}, más 1)"};
constexpr Text kDecideWhoever{"whichever member is the oldest", "sea cual sea el miembro más antiguo"};
constexpr Text kDecideFilledHalf{"{0} = {1} (half of {2}, plus 1)", "{0} = {1} (la mitad de {2}, más 1)"};
constexpr Text kDecideNoSetting{"{0} has no setting {1}", "{0} no tiene el ajuste {1}"};
constexpr Text kDecideNoValue{"{0} cannot be {1}", "{0} no puede ser {1}"};
constexpr Text kDecideNeeds{"{0} needs a value for {1}: --set {1}=…",
                            "{0} necesita un valor para {1}: --set {1}=…"};
constexpr Text kDecideNoStrategy{"there is no strategy {0}", "no hay ninguna estrategia {0}"};

/// The data centre among a member's roles: "dc-default".
std::string dc_of(const std::vector<std::string>& roles) {
  const auto dc = std::find_if(roles.begin(), roles.end(),
                               [](const std::string& role) { return role.compare(0, 3, "dc-") == 0; });
  return dc == roles.end() ? std::string() : *dc;
}

NodeSet nodes_of_set(const AddressSet& ids) {
  NodeSet nodes;
  for (const UniqueAddress& id : ids) nodes.push_back(id.node);
  return nodes;
}

std::optional<FieldValue> read_whole(const std::string& text, const FieldInfo& field) {
  const auto value = parse_number<std::int64_t>(text);
  if (!value || (field.least && value < field.least) || (field.most && value > field.most)) return {};
  return FieldValue{*value};
}

/// The value that a text stands for; nothing if it is none.
std::optional<FieldValue> value_of(const FieldInfo& field, const std::string& text,
                                   const LiveCluster& cluster) {
  switch (field.type) {
    case FieldType::integer: return read_whole(text, field);
    case FieldType::label: return field.is_text ? std::optional(FieldValue{text}) : std::nullopt;
    case FieldType::flag:
      if (text == "true" || text == "on") return FieldValue{true};
      if (text == "false" || text == "off") return FieldValue{false};
      return {};
    case FieldType::duration: {
      const auto read = parse_quantity(text, {.wanted = Unit::duration});
      return read && read->value >= 0 ? std::optional(FieldValue{read->value}) : std::nullopt;
    }
    case FieldType::node: {
      const auto node = cluster.find(text);
      return node ? std::optional(FieldValue{select(NodeSet{*node}, text)}) : std::nullopt;
    }
    case FieldType::nodes: {
      const NodeSet nodes = cluster.with_role(text);
      return nodes.empty() ? std::nullopt : std::optional(FieldValue{select(nodes, text)});
    }
    default: return {};
  }
}

UserText nothing_like(const FieldInfo& field, const std::string& text, const LiveCluster& cluster) {
  if (field.type == FieldType::nodes) {
    const auto roles = cluster.roles();
    const auto near = nearest(text, std::span<const std::string>(roles));
    return near ? say(kDidYouMean, *near) : UserText{};
  }
  return {};
}

/// Finds a value that a strategy needs and nobody has said.
std::optional<FieldValue> filled_in(const FieldInfo& field, const LiveCluster& cluster,
                                    ChosenStrategy& chosen) {
  if (field.type == FieldType::node) {
    const auto oldest = cluster.oldest();
    if (!oldest) return {};
    const Text& says = cluster.of_unknown_age("").empty() ? kDecideFilledOldest : kDecideFilledOldestUp;
    chosen.filled_in.push_back(say(says, field.name, cluster.short_name(*oldest)));
    return FieldValue{select(NodeSet{*oldest}, cluster.short_name(*oldest))};
  }
  if (field.type != FieldType::integer) return {};
  // Resolvers count their own data centre only, and there the role.
  const std::size_t count = cluster.around(chosen.role).size();
  const auto half = static_cast<std::int64_t>(count / 2 + 1);
  const Text& says = count == cluster.size() ? kDecideFilledHalf : kDecideFilledCounted;
  chosen.filled_in.push_back(say(says, field.name, half, count));
  return FieldValue{half};
}

ChosenStrategy make_strategy(AnyStrategy strategy, const std::vector<StrategySetting>& settings,
                             const LiveCluster& cluster, Problems& problems) {
  ChosenStrategy chosen{.name = std::string(strategy.name())};
  const std::vector<FieldInfo> fields = strategy.about().fields;
  void* own = strategy.settings();
  std::vector<std::string> names;
  for (const FieldInfo& field : fields) names.push_back(field.name);
  for (const StrategySetting& setting : settings) {
    const auto field = std::find_if(fields.begin(), fields.end(),
                                    [&](const FieldInfo& f) { return f.name == setting.name; });
    if (field == fields.end()) {
      const auto near = nearest(setting.name, std::span<const std::string>(names));
      problems.add({"--set",
                    {},
                    "",
                    say(kDecideNoSetting, strategy.name(), shown(setting.name)),
                    near ? say(kDidYouMean, *near) : UserText{}});
      continue;
    }
    const auto value = value_of(*field, setting.value, cluster);
    if (!value) {
      problems.add({"--set",
                    {},
                    "",
                    say(kDecideNoValue, setting.name, shown(setting.value)),
                    nothing_like(*field, setting.value, cluster)});
      continue;
    }
    field->set(own, *value, 0);
    if (field->type == FieldType::nodes) chosen.role = setting.value;
  }
  for (const FieldInfo& field : fields) {
    const bool given =
        std::any_of(settings.begin(), settings.end(), [&](const auto& s) { return s.name == field.name; });
    if (given || !field.required) continue;
    const auto value = filled_in(field, cluster, chosen);
    if (value) field.set(own, *value, 0);
    else problems.add({"--set", {}, "", say(kDecideNeeds, strategy.name(), field.name), {}});
  }
  chosen.decide = strategy.decide([facts = cluster.facts()](NodeId node) { return facts[node.index()]; });
  return chosen;
}

/// The domain that all hosts have, with its first point: ".shop.svc.cluster.local". Empty for numbers, and if
/// two hosts would be called alike without it.
std::string common_domain(const std::vector<std::string>& hosts) {
  const std::string& first = hosts.front();
  std::set<std::string_view> names;
  for (std::size_t point = first.find('.'); point != std::string::npos; point = first.find('.', point + 1)) {
    const std::string_view domain = std::string_view(first).substr(point);
    names.clear();
    for (const std::string& host : hosts) {
      const bool is_within = host.size() > domain.size() &&
                             host.compare(host.size() - domain.size(), domain.size(), domain) == 0;
      if (is_within && !is_digit(host.back()))
        names.insert(std::string_view(host).substr(0, host.size() - domain.size()));
    }
    if (names.size() == hosts.size()) return std::string(domain);
  }
  return {};
}

}  // namespace

LiveCluster::LiveCluster(std::vector<MembersAnswer> answers) : answers_(std::move(answers)) {
  for (const MembersAnswer& answer : answers_)
    for (const MemberAnswer& m : answer.members)
      if (numbers_.emplace(m.node, kNobody).second)
        nodes_.push_back({m.address, m.node, m.address.host, m.roles, dc_of(m.roles)});
  std::sort(nodes_.begin(), nodes_.end(), [](const Node& a, const Node& b) {
    return a.address != b.address ? a.address < b.address : a.node < b.node;
  });
  for (std::uint32_t i = 0; i < nodes_.size(); ++i) numbers_[nodes_[i].node] = NodeId{i};
  name_nodes();
  for (const MembersAnswer& answer : answers_) accounts_.push_back(account_of(answer));
}

void LiveCluster::name_nodes() {
  std::map<std::string, int> hosts;
  for (const Node& n : nodes_) ++hosts[n.address.host];
  std::vector<std::string> different;
  for (const auto& [host, nodes] : hosts) different.push_back(host);
  const std::size_t domain = different.size() < 2 ? 0 : common_domain(different).size();
  for (Node& n : nodes_) {
    n.short_name.resize(n.short_name.size() - domain);
    if (hosts[n.address.host] > 1) n.short_name += fmt::format(":{}", n.address.port);
  }
}

LiveCluster::Account LiveCluster::account_of(const MembersAnswer& answer) const {
  Account account;
  account.self = number(answer.self);
  account.statuses.resize(nodes_.size());
  for (const MemberAnswer& m : answer.members) account.statuses[number(m.node).index()] = m.status;
  const std::string& dc = nodes_[account.self.index()].dc;
  std::vector<UniqueAddress> unreachable;
  for (const MembersAnswer::Unreachable& u : answer.unreachable) {
    const UniqueAddress subject{.node = number(u.node)};
    if (nodes_[subject.node.index()].dc != dc) continue;
    bool is_observed = u.observed_by.empty();
    for (const std::string& name : u.observed_by) {
      const UniqueAddress observer{.node = number(name)};
      if (nodes_[observer.node.index()].dc != dc) continue;
      account.records.push_back({observer, subject, ReachabilityStatus::unreachable, 1});
      is_observed = true;
    }
    // Others may call the node itself unreachable; that counts as an account, but it does not believe it.
    if (is_observed && subject.node != account.self) unreachable.push_back(subject);
  }
  account.unreachable = normal(std::move(unreachable));
  const auto ends = [](const Reachability::Record& r) { return std::pair(r.observer, r.subject); };
  std::sort(account.records.begin(), account.records.end(),
            [&](const auto& a, const auto& b) { return ends(a) < ends(b); });
  account.records.erase(std::unique(account.records.begin(), account.records.end()), account.records.end());
  return account;
}

std::optional<NodeId> LiveCluster::find(std::string_view name) const {
  for (const Node& n : nodes_) {
    const std::string host_port = fmt::format("{}:{}", n.address.host, n.address.port);
    const bool is_host = name == n.address.host && n.short_name.find(':') == std::string::npos;
    if (name == n.short_name || name == n.node || name == host_port || is_host) return number(n.node);
  }
  return {};
}

NodeSet LiveCluster::with_role(std::string_view role) const {
  NodeSet nodes;
  for (std::uint32_t i = 0; i < nodes_.size(); ++i)
    if (const auto& roles = nodes_[i].roles; std::find(roles.begin(), roles.end(), role) != roles.end())
      nodes.push_back(NodeId{i});
  return nodes;
}

std::vector<std::string> LiveCluster::roles() const {
  std::vector<std::string> roles;
  for (const Node& n : nodes_) roles.insert(roles.end(), n.roles.begin(), n.roles.end());
  std::sort(roles.begin(), roles.end());
  roles.erase(std::unique(roles.begin(), roles.end()), roles.end());
  return roles;
}

ResolverView LiveCluster::view(std::size_t position, std::string_view role, const Elders& elders) const {
  const Account& account = accounts_[position];
  const auto oldest = oldest_up(position, role);
  const auto up_number = [&](NodeId node) {
    const auto elder = std::find(elders.begin(), elders.end(), node);
    const auto place = static_cast<std::int32_t>(elder - elders.begin());
    return elder != elders.end() || node == oldest ? place + 1 : place + 2;
  };
  ResolverView view(UniqueAddress{.node = account.self});
  AddressSet own_dc;
  for (std::uint32_t i = 0; i < nodes_.size(); ++i) {
    const NodeId node{i};
    const auto status = account.statuses[i];
    if (!status || nodes_[i].dc != data_centre(position)) continue;
    view.put({.id = {.node = node}, .up_number = up_number(node), .status = *status});
    own_dc.push_back({.node = node});
  }
  for (const UniqueAddress& id : account.unreachable) view.set_unreachable(id, true);
  view.set_reachability(Reachability(account.records, {}));
  view.set_seen(set_difference(own_dc, account.unreachable));
  return view;
}

std::optional<ResolverView> LiveCluster::mirrored(const ResolverView& view) const {
  const AddressSet others = view.unreachable();
  if (others.empty() || view.has_indirectly_connected()) return {};
  ResolverView mirror(others.front());
  std::vector<Reachability::Record> records;
  for (const Member& m : view.all()) {
    mirror.put(m);
    if (contains(others, m.id)) continue;
    mirror.set_unreachable(m.id, true);
    records.push_back({others.front(), m.id, ReachabilityStatus::unreachable, 1});
  }
  mirror.set_reachability(Reachability(std::move(records), {}));
  mirror.set_seen(others);
  return mirror;
}

namespace {
std::vector<std::string> names_of(const std::vector<AnyStrategy>& strategies) {
  std::vector<std::string> names;
  for (const AnyStrategy& strategy : strategies) names.emplace_back(strategy.name());
  return names;
}
}  // namespace

std::vector<std::string> strategy_names(const LoadedPrograms& programs) {
  return names_of(strategies_with(programs));
}

std::vector<std::string> strategy_choices(const LoadedPrograms& programs) {
  return names_of(resolver_choices(programs));
}

std::optional<ChosenStrategy> choose_strategy(std::string_view name,
                                              const std::vector<StrategySetting>& settings,
                                              const LiveCluster& cluster, Problems& problems,
                                              const LoadedPrograms& programs) {
  for (const AnyStrategy& strategy : strategies_with(programs))
    if (strategy.name() == name) return make_strategy(strategy, settings, cluster, problems);
  const auto names = strategy_names(programs);
  const auto near = nearest(std::string(name), std::span<const std::string>(names));
  problems.add({"--strategy",
                {},
                "",
                say(kDecideNoStrategy, shown(name)),
                near ? say(kDidYouMean, *near) : UserText{}});
  return {};
}

namespace {

/// Whom other sides down though they reach them, as where only some links are broken: they hear of it, and go
/// as well.
NodeSet downed_by_others(const Outlook& outlook, const SideRuling& side) {
  NodeSet downed;
  for (const SideRuling& other : outlook.sides) {
    if (other.reached == side.reached) continue;
    // Only one of them has the lease.
    const bool is_rival = side.is_contender && other.is_contender;
    const NodeSet& goes = is_rival ? *other.down_without_lease : other.goes();
    downed = set_union(downed, set_intersection(goes, other.reached));
  }
  return downed;
}

Outlook outlook_of(const LiveCluster& cluster, const ChosenStrategy& strategy, const Elders& elders) {
  Outlook outlook;
  const auto add = [&](const ResolverView& view, std::optional<std::size_t> answer) {
    SideRuling side{.answer = answer};
    for (const Member& m : view.all()) {
      (view.is_unreachable(m) ? side.unreached : side.reached).push_back(m.id.node);
      if (m.status == MemberStatus::down || m.status == MemberStatus::exiting) side.gone.push_back(m.id.node);
    }
    // Nobody decides where everybody is reachable.
    if (!view.unreachable().empty()) {
      side.ruling = strategy.decide(view);
      side.down = nodes_of_set(nodes_to_down(view, side.ruling.decision, strategy.decide));
      if (wants_lease(side.ruling.decision)) {
        const Decision refused = without_lease(side.ruling.decision);
        side.down_without_lease = nodes_of_set(nodes_to_down(view, refused, strategy.decide));
        outlook.by_lease = true;
      }
    }
    outlook.sides.push_back(std::move(side));
  };
  std::vector<ResolverView> views;
  for (std::size_t i = 0; i < cluster.answers().size(); ++i) {
    views.push_back(cluster.view(i, strategy.role, elders));
    add(views.back(), i);
  }
  // Nobody has answered from the other side.
  if (std::all_of(views.begin(), views.end(),
                  [&](const ResolverView& v) { return v.unreachable() == views.front().unreachable(); }))
    if (const auto mirror = cluster.mirrored(views.front())) add(*mirror, std::nullopt);
  // The first to ask for the lease has it.
  const SideRuling* holder = nullptr;
  for (const SideRuling& side : outlook.sides)
    if (wants_lease(side.ruling.decision) &&
        (holder == nullptr || side.ruling.acquire_delay < holder->ruling.acquire_delay))
      holder = &side;
  const auto asks_first = [&](const SideRuling& side) {
    return wants_lease(side.ruling.decision) && side.ruling.acquire_delay == holder->ruling.acquire_delay;
  };
  const bool is_open = std::any_of(outlook.sides.begin(), outlook.sides.end(), [&](const SideRuling& side) {
    return asks_first(side) && side.reached != holder->reached;
  });
  for (SideRuling& side : outlook.sides) {
    side.is_contender = is_open && asks_first(side);
    side.is_refused = side.down_without_lease && !side.is_contender && side.reached != holder->reached;
  }
  for (const SideRuling& side : outlook.sides) {
    NodeSet stays = set_difference(side.reached, side.goes());
    stays = set_difference(set_difference(stays, side.gone), downed_by_others(outlook, side));
    std::vector<NodeSet>& groups = side.is_contender ? outlook.contenders : outlook.clusters;
    // A side seen from two of its nodes is one side.
    const bool known = std::find(groups.begin(), groups.end(), stays) != groups.end();
    if (!stays.empty() && !known) groups.push_back(std::move(stays));
  }
  std::sort(outlook.contenders.begin(), outlook.contenders.end());
  // Whoever gets the lease, the same ones live on.
  if (outlook.contenders.size() == 1) outlook.clusters.push_back(std::exchange(outlook.contenders, {})[0]);
  return outlook;
}

bool end_alike(const Outlook& a, const Outlook& b) {
  return a.clusters == b.clusters && a.contenders == b.contenders &&
         std::equal(a.sides.begin(), a.sides.end(), b.sides.begin(), b.sides.end(),
                    [](const SideRuling& x, const SideRuling& y) {
                      return x.down == y.down && x.down_without_lease == y.down_without_lease;
                    });
}

}  // namespace

std::vector<PossibleOutlook> possible_outlooks(const LiveCluster& cluster, const ChosenStrategy& strategy) {
  std::vector<PossibleOutlook> possible;
  for (ElderChoices& elders : cluster.possible_elders(strategy.role)) {
    Outlook outlook = outlook_of(cluster, strategy, first_of(elders));
    const auto same = std::find_if(possible.begin(), possible.end(), [&](const PossibleOutlook& known) {
      return end_alike(known.outlook, outlook);
    });
    if (same == possible.end()) {
      possible.push_back({{std::move(elders)}, std::move(outlook)});
      continue;
    }
    same->elders.push_back(std::move(elders));
    // A reason that holds for some of them only is none.
    for (std::size_t i = 0; i < outlook.sides.size(); ++i)
      if (UserText& because = same->outlook.sides[i].ruling.because;
          because.en != outlook.sides[i].ruling.because.en)
        because = say(kDecideWhoever);
  }
  return possible;
}

Outlook decide_all(const LiveCluster& cluster, const ChosenStrategy& strategy) {
  return outlook_of(cluster, strategy, first_of(cluster.possible_elders(strategy.role).front()));
}

}  // namespace netsplit::clusters
