#include "sim/causes/walk/shortfall.hpp"

#include <algorithm>

namespace netsplit::causes {
namespace {

using Operator = facts::Comparison::Op;

bool compares(Operator op, std::int64_t left, std::int64_t right) {
  switch (op) {
    case Operator::equal: return left == right;
    case Operator::not_equal: return left != right;
    case Operator::less: return left < right;
    case Operator::at_most: return left <= right;
    case Operator::greater: return left > right;
    case Operator::at_least: break;
  }
  return left >= right;
}

class ShortfallSearch {
 public:
  ShortfallSearch(const Witness& witness, const Graph& graph) : witness_(witness), graph_(graph) {}

  /// `wanted`: the truth that the claim should have had. `nodes`: those of the quantifier around it.
  std::optional<Shortfall> find(const Claim& claim, bool wanted, const NodeSet& nodes) const {
    if (const auto* comparison = std::get_if<facts::Comparison>(&claim.fact))
      return find(*comparison, wanted, nodes);
    if (const auto* negation = std::get_if<facts::Negation>(&claim.fact))
      return find(inner(*negation), !wanted, nodes);
    if (const auto* flag = std::get_if<facts::IsTrue>(&claim.fact)) {
      if (!std::holds_alternative<operands::MetricValue>(flag->flag.source))
        return wanted ? find_unset(flag->flag, nodes) : std::nullopt;
      const auto value = value_of(flag->flag, kNobody);
      if (!value || (*value != 0) == wanted) return {};
      return Shortfall{&flag->flag};
    }
    if (const auto* quantified = std::get_if<facts::Quantified>(&claim.fact)) {
      using Count = facts::Quantified::Count;
      if (quantified->count == Count::exactly) return {};
      const bool forbids = quantified->count == Count::none || quantified->count == Count::at_most;
      return find(inner(*quantified), wanted != forbids, nodes_of(quantified->nodes));
    }
    const auto* const all = std::get_if<facts::Conjunction>(&claim.fact);
    const auto* const any = std::get_if<facts::Disjunction>(&claim.fact);
    if (all == nullptr && any == nullptr) return {};
    for (const Claim& part : all != nullptr ? all->of : any->of)
      if (auto found = find(part, wanted, nodes)) return found;
    return {};
  }

 private:
  std::optional<std::int64_t> value_of(const Operand& operand, NodeId node) const {
    if (const auto* literal = std::get_if<operands::Literal>(&operand.source)) return literal->value.number;
    if (const auto* one = std::get_if<operands::NodeField>(&operand.source)) node = one->node;
    for (const Finding& reading : witness_.readings)
      if (reading.text == operand.text && reading.value &&
          !std::holds_alternative<operands::ItsField>(operand.source))
        return reading.value->number;
    const auto changes = graph_.contributions.find(Source::field(field_of(operand, node)));
    if (changes == graph_.contributions.end()) return {};
    std::uint64_t sum = 0;
    for (const Contribution& change : changes->second)
      if (change.node == node && change.time <= witness_.time)
        sum += static_cast<std::uint64_t>(change.amount);
    return static_cast<std::int64_t>(sum);
  }

  std::optional<Shortfall> find_unset(const Operand& flag, NodeSet nodes) const {
    if (const auto* one = std::get_if<operands::NodeField>(&flag.source)) nodes = {one->node};
    std::erase_if(nodes, [&](NodeId node) {
      return !graph_.contributions.contains(Source::field(field_of(flag, node))) || value_of(flag, node) != 0;
    });
    return nodes.empty() ? std::nullopt
                         : std::optional(Shortfall{.operand = &flag, .is_too_high = false, .nodes = nodes});
  }

  std::optional<Shortfall> find(const facts::Comparison& comparison, bool wanted,
                                const NodeSet& nodes) const {
    if (comparison.left.type != ValueType::number || comparison.left.is_size || comparison.right.is_size)
      return {};
    const bool is_swapped = std::holds_alternative<operands::Literal>(comparison.left.source);
    const Operand& operand = is_swapped ? comparison.right : comparison.left;
    const Operand& other = is_swapped ? comparison.left : comparison.right;
    const bool is_of_each = std::holds_alternative<operands::ItsField>(operand.source);
    std::optional<Shortfall> found;
    for (const NodeId node : is_of_each ? nodes : NodeSet{kNobody}) {
      const auto left = value_of(comparison.left, node), right = value_of(comparison.right, node);
      if (!left || !right || compares(comparison.op, *left, *right) == wanted) continue;
      const bool is_left_high = *left == *right ? compares(comparison.op, 1, 0) != wanted : *left > *right;
      if (!found)
        found = Shortfall{&operand,
                          std::holds_alternative<operands::Literal>(other.source) ? nullptr : &other,
                          is_left_high != is_swapped,
                          is_swapped ? *right : *left,
                          is_swapped ? *left : *right,
                          comparison.op == (wanted ? Operator::equal : Operator::not_equal)};
      if (is_of_each) found->nodes.push_back(node);
    }
    if (!found) return {};
    if (const auto* share = std::get_if<operands::Share>(&operand.source))
      found = Shortfall{share->of.data(), nullptr, found->is_too_high};
    if (const auto* one = std::get_if<operands::NodeField>(&found->operand->source))
      found->nodes = {one->node};
    if (const auto* distinct = std::get_if<operands::Distinct>(&operand.source))
      for (const auto& place : distinct->places)
        found->nodes = set_union(found->nodes, nodes_of({place.nodes}));
    return found;
  }

  const Witness& witness_;
  const Graph& graph_;
};

}  // namespace

FieldRef field_of(const Operand& operand, NodeId node) {
  if (const auto* one = std::get_if<operands::NodeField>(&operand.source)) return one->field;
  const auto* const its = std::get_if<operands::ItsField>(&operand.source);
  const auto* const distinct = std::get_if<operands::Distinct>(&operand.source);
  if (its == nullptr && distinct == nullptr) return {};
  for (const auto& place : its != nullptr ? its->places : distinct->places)
    if (node.value - place.nodes.first.value < place.nodes.count) return place.field;
  return {};
}

std::optional<Shortfall> shortfall_of(const Simulation& simulation, const Graph& graph,
                                      std::size_t expectation) {
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  if (judgement.verdict != Verdict::failed || !judgement.witness) return {};
  const Expectations& plan = simulation.judge().plan();
  const Expectation& planned = plan.expectations[expectation];
  return ShortfallSearch(*judgement.witness, graph)
      .find(plan.watches[planned.watch].claim, planned.mode != ExpectationSpec::Mode::never, {});
}

}  // namespace netsplit::causes
