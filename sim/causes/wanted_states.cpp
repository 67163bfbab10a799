#include "sim/causes/wanted_states.hpp"

#include <algorithm>
#include <optional>
#include <variant>

#include "sim/node/withheld.hpp"
#include "sim/run/setup/supporting.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::causes {
namespace {

using Change = WantedState::Change;

Change opposite(Change change) {
  if (change == Change::either) return change;
  return change == Change::more ? Change::less : Change::more;
}

/// The change of the left operand that makes the comparison true.
Change change_for(const facts::Comparison& comparison) {
  using Op = facts::Comparison::Op;
  if (comparison.op == Op::greater || comparison.op == Op::at_least) return Change::more;
  if (comparison.op == Op::less || comparison.op == Op::at_most) return Change::less;
  const auto* const limit = std::get_if<operands::Literal>(&comparison.right.source);
  if (limit == nullptr || limit->value.number != 0 || !limit->value.nodes.empty() ||
      !limit->value.word.empty())
    return Change::either;
  return comparison.op == Op::equal ? Change::less : Change::more;
}

struct Period {
  SimTime from = kStart, until = kStart;
  bool has_ended = false;
};

/// The longest period in which the property held. Nothing if it never did.
std::optional<Period> longest_period_of(std::size_t property, const Story& story, SimTime until) {
  std::optional<Period> longest;
  if (!story.lanes().watches()) return longest;
  const std::vector<LaneLog::Change>& changes = story.lanes().property(property);
  for (std::size_t i = 0; i < changes.size() && changes[i].at <= until; ++i) {
    const bool ends = i + 1 < changes.size();
    const Period period{changes[i].at, ends ? std::min(until, changes[i + 1].at - Duration{1}) : until, ends};
    if (changes[i].to == LaneState::on &&
        (!longest || period.until - period.from > longest->until - longest->from))
      longest = period;
  }
  return longest;
}

/// Walks a claim, and keeps track of the value that each part should have had.
class WantReader {
 public:
  WantReader(const Simulation& simulation, const Story& story, const Witness& witness)
      : simulation_(simulation),
        plan_(simulation.judge().plan()),
        story_(story),
        witness_(witness),
        wanted_{.from = witness.since ? witness.since->time : kStart, .until = witness.time} {}

  WantedStates read(const Claim& claim, bool should_hold) {
    add(claim, should_hold);
    wanted_.is_broken = witness_.event != kNoEvent && !reads_period_;
    for (WantedState& state : wanted_.all)
      std::erase_if(state.nodes, [&](NodeId node) {
        const Trouble* const trouble = story_.trouble_of(node, wanted_.until, wanted_.until);
        return trouble != nullptr && trouble->end > wanted_.until;
      });
    std::erase_if(wanted_.all, [](const WantedState& state) { return state.nodes.empty(); });
    return std::move(wanted_);
  }

 private:
  void add(const Claim& claim, bool should_hold) {
    const auto as_wanted = [&](Change change) { return should_hold ? change : opposite(change); };
    if (const auto* flag = std::get_if<facts::IsTrue>(&claim.fact)) {
      add(flag->flag, as_wanted(Change::more));
    } else if (const auto* comparison = std::get_if<facts::Comparison>(&claim.fact)) {
      add(comparison->left, as_wanted(change_for(*comparison)));
      add(comparison->right, opposite(as_wanted(change_for(*comparison))));
    } else if (const auto* among = std::get_if<facts::Among>(&claim.fact)) {
      const auto* const named = std::get_if<operands::Literal>(&among->left.source);
      add(among->right, as_wanted(Change::more), named == nullptr ? NodeSet{} : named->value.nodes);
    } else if (const auto* negation = std::get_if<facts::Negation>(&claim.fact)) {
      add(inner(*negation), !should_hold);
    } else if (const auto* conjunction = std::get_if<facts::Conjunction>(&claim.fact)) {
      for (const Claim& part : conjunction->of) add(part, should_hold);
    } else if (const auto* disjunction = std::get_if<facts::Disjunction>(&claim.fact)) {
      wanted_.is_one_enough = wanted_.is_one_enough || should_hold;
      for (const Claim& part : disjunction->of) add(part, should_hold);
    } else {
      add_quantified(claim, should_hold);
    }
  }

  const Finding* reading_of(const std::string& text) const {
    const auto found = std::ranges::find(witness_.readings, text, &Finding::text);
    return found == witness_.readings.end() ? nullptr : &*found;
  }

  void add_quantified(const Claim& claim, bool should_hold) {
    using Count = facts::Quantified::Count;
    const auto& quantified = std::get<facts::Quantified>(claim.fact);
    const Finding* const reading = reads_period_ ? nullptr : reading_of(claim.text);
    const Finding::Nodes seen = reading != nullptr && reading->nodes ? *reading->nodes : Finding::Nodes{};
    const bool needs_fewer = quantified.count == Count::none || quantified.count == Count::at_most ||
                             (quantified.count == Count::exactly && seen.having > quantified.number);
    const bool needs_more = needs_fewer != should_hold;
    if (needs_more && quantified.count != Count::all) wanted_.is_one_enough = true;
    quantified_ =
        set_difference(nodes_of(quantified.nodes), needs_more ? seen.first_having : seen.first_lacking);
    add(inner(quantified), needs_more);
  }

  void add(const Operand& operand, Change change, const NodeSet& members = {}) {
    if (const auto* one = std::get_if<operands::NodeField>(&operand.source)) {
      // The readings are those of the parts that decided.
      if (reads_period_ || reading_of(operand.text) != nullptr)
        add(one->field, {{}, change, {one->node}, members});
    } else if (const auto* its = std::get_if<operands::ItsField>(&operand.source)) {
      for (const operands::ItsField::Place& place : its->places)
        add(place.field, {{}, change, set_intersection(nodes_of({place.nodes}), quantified_), members});
    } else if (const auto* share = std::get_if<operands::Share>(&operand.source)) {
      add(share->of.front(), change);
    } else if (const auto* count = std::get_if<operands::MarkCount>(&operand.source)) {
      if (change != Change::less) add_roles_of(*count);
    } else if (const auto* value = std::get_if<operands::MetricValue>(&operand.source)) {
      add(plan_.vocabulary->metrics()[value->metric], change);
    }
  }

  void add(FieldRef field, WantedState state) {
    const ObservationInfo* const info = plan_.vocabulary->observation(field);
    if (info == nullptr) return;
    state.name = info->name;
    wanted_.all.push_back(std::move(state));
  }

  /// A claim that counts promotions wants that mark, and the role that it gives.
  void add_roles_of(const operands::MarkCount& count) {
    const Blueprint& blueprint = simulation_.blueprint();
    for (const MarkRef mark : count.marks) {
      const MarkInfo& info = blueprint.protocols[mark.layer.index()]->marks[mark.mark];
      const Group& group =
          blueprint.scenario.groups[blueprint.wiring->layers[mark.layer.index()].group.index()];
      const NodeSet nodes = nodes_of({group.nodes()});
      WantedState state{info.name, Change::more, count.by_anyone ? nodes : set_intersection(nodes, count.by)};
      wanted_.all.push_back(state);
      for (const Withheld& one : read_withheld(info).value_or(std::vector<Withheld>{})) {
        state.name = one.state;
        if (one.at == Withheld::At::others) wanted_.all.push_back(state);
      }
    }
    wanted_.is_one_enough = true;
  }

  void add(const MetricInfo& metric, Change change) {
    using Kind = MetricInfo::Kind;
    if (metric.kind == Kind::property) return add_property(metric.of, change == Change::more);
    if (metric.kind == Kind::property_after && change == Change::less) return add_property(metric.of, true);
    if (metric.kind == Kind::property_seconds && change == Change::less) {
      if (const auto period = longest_period_of(metric.of, story_, witness_.time))
        add_period(metric.of, *period);
      return;
    }
    const bool counts_failures = (metric.kind >= Kind::failed && metric.kind <= Kind::not_ok) ||
                                 is_outage(metric, simulation_.blueprint());
    if (counts_failures ? change == Change::less : metric.kind == Kind::ok && change == Change::more)
      add_vacant_role();
  }

  void add_property(std::size_t property, bool should_hold) {
    const auto watch = std::ranges::find(plan_.property_of_watch, property);
    if (watch == plan_.property_of_watch.end() || plan_.vocabulary->properties()[property].pairs != nullptr)
      return;
    add(plan_.watches[static_cast<std::size_t>(watch - plan_.property_of_watch.begin())].claim, should_hold);
  }

  void add_period(std::size_t property, const Period& period) {
    wanted_ = {.from = period.from, .until = period.until, .came = period.has_ended};
    reads_period_ = true;
    add_property(property, false);
  }

  void add_vacant_role() {
    const std::vector<PropertyInfo>& properties = plan_.vocabulary->properties();
    // The last protocol is the nearest to the clients, and a supporting store serves none of them.
    for (std::size_t p = properties.size(); p-- > 0;) {
      const auto period = properties[p].role == MetricRole::no_holder && !is_of_support(properties[p])
                              ? longest_period_of(p, story_, witness_.time)
                              : std::nullopt;
      if (!period || !has_most_failures(*period)) continue;
      add_period(p, *period);
      wanted_.vacancy = p;
      return;
    }
  }

  bool is_of_support(const PropertyInfo& property) const {
    return property.home != nullptr && only_supports(*property.home, simulation_.blueprint().scenario);
  }

  bool has_most_failures(const Period& period) const {
    std::size_t all = 0, inside = 0;
    simulation_.judge().measured().operations().for_each([&](const Operation& o) {
      if (o.acknowledged() || o.invoked > witness_.time) return;
      ++all;
      if (o.invoked <= period.until && o.ended >= period.from) ++inside;
    });
    return 2 * inside > all;
  }

  const Simulation& simulation_;
  const Expectations& plan_;
  const Story& story_;
  const Witness& witness_;
  WantedStates wanted_;
  /// The nodes of the quantifier around the present part.
  NodeSet quantified_;
  /// The states belong to an earlier period, so the witness has not read them.
  bool reads_period_ = false;
};

}  // namespace

NodeSet WantedStates::nodes_of_state(const std::string& name) const {
  NodeSet nodes;
  for (const WantedState& state : all)
    if (state.name == name) nodes = set_union(nodes, state.nodes);
  return nodes;
}

bool is_outage(const MetricInfo& metric, const Blueprint& blueprint) {
  const auto is_its_client = [&](const auto& protocol) {
    return !protocol->history.empty() && std::ranges::contains(protocol->totals, metric.name, &Total::name);
  };
  return metric.role == MetricRole::outage || metric.role == MetricRole::write_outage ||
         (metric.unit == Unit::duration && std::ranges::any_of(blueprint.protocols, is_its_client));
}

WantedStates wanted_states(const Simulation& simulation, const Story& story, std::size_t expectation) {
  const Expectations& plan = simulation.judge().plan();
  const Expectation& stated = plan.expectations[expectation];
  return WantReader(simulation, story, *simulation.judge().judgements()[expectation].witness)
      .read(plan.watches[stated.watch].claim, stated.mode != ExpectationSpec::Mode::never);
}

}  // namespace netsplit::causes
