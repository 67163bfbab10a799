#include "sim/check/evaluate.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "sim/base/invariant.hpp"

namespace netsplit {
namespace {

constexpr std::size_t kMostReadings = 24;

Truth truth_of(bool claim) { return claim ? Truth::yes : Truth::no; }

Truth opposite(Truth truth) {
  if (truth == Truth::unknown) return truth;
  return truth == Truth::yes ? Truth::no : Truth::yes;
}

Value field_value(const Operand& operand, FieldRef field, const Scene& scene, NodeId node) {
  const bool up = scene.world.is_up(node);
  if (field.layer == kNoLayer) return Value::flag(up);
  return up ? scene.world.read(node, field) : Value{operand.type, operand.unit, 0, {}, {}};
}

const FieldRef& its_field(const operands::ItsField& field, NodeId its) {
  if (field.places.size() == 1) return field.places.front().field;
  const auto place = std::find_if(field.places.begin(), field.places.end(), [&](const auto& p) {
    return its >= p.nodes.first && its.value < p.nodes.end();
  });
  INVARIANT(place != field.places.end(), "a quantifier has a node without the field");
  return place->field;
}

bool compare_numbers(facts::Comparison::Op op, Unit unit, std::int64_t left, std::int64_t right) {
  using Op = facts::Comparison::Op;
  // A rate is kept as an interval: the faster one has the smaller.
  if (unit == Unit::rate) std::swap(left, right);
  switch (op) {
    case Op::equal: return left == right;
    case Op::not_equal: return left != right;
    case Op::less: return left < right;
    case Op::at_most: return left <= right;
    case Op::greater: return left > right;
    case Op::at_least: return left >= right;
  }
  return false;
}

/// In parts of 10^12, rounded down; what is beyond 64 bits is as much as fits. Nothing where there is no
/// whole.
std::optional<std::int64_t> share_of(std::optional<std::int64_t> part, std::optional<std::int64_t> whole) {
  if (!part || !whole || *whole <= 0) return {};
  __extension__ using Wide = __int128;
  constexpr Wide kWhole = 1'000'000'000'000;
  using Limits = std::numeric_limits<std::int64_t>;
  const Wide scaled = *part * kWhole, rest = scaled % *whole;
  const Wide share = scaled / *whole - (rest < 0 ? 1 : 0);
  return static_cast<std::int64_t>(std::clamp<Wide>(share, Limits::min(), Limits::max()));
}

std::int64_t size_of(const NodeSet& nodes) { return static_cast<std::int64_t>(nodes.size()); }

/// Flags and numbers are compared without the wrapping of a Value: they are what most claims read.
bool is_number(const Operand& operand) {
  return operand.type == ValueType::flag || operand.type == ValueType::number;
}

/// Evaluates a claim inside a quantifier, for one node; or one outside, where `its` is kNobody.
struct Evaluation {
  const Scene& scene;
  /// Inside: what the quantifier's inputs are worth.
  const std::vector<InputSeen>* inputs = nullptr;
  NodeId its = kNobody;
  /// Outside: for quantifiers.
  const Watch* watch = nullptr;
  const std::vector<Headcount>* counts = nullptr;

  std::optional<Value> value(const Operand& operand) const {
    return inputs && operand.input != kNoInput ? (*inputs)[operand.input].value : read(operand, scene, its);
  }
  /// Requires is_number(operand).
  std::optional<std::int64_t> number(const Operand& operand) const {
    if (const auto* field = std::get_if<operands::ItsField>(&operand.source)) {
      const FieldRef& ref = its_field(*field, its);
      if (operand.is_size) {
        const NodeSet* kept = scene.world.nodes(its, ref);
        return kept != nullptr ? size_of(*kept) : read(operand, scene, its)->number;
      }
      return ref.layer == kNoLayer ? std::int64_t{scene.world.is_up(its)} : scene.world.number(its, ref);
    }
    if (const auto* literal = std::get_if<operands::Literal>(&operand.source)) return literal->value.number;
    if (const auto* share = std::get_if<operands::Share>(&operand.source))
      return share_of(number(share->of[0]), number(share->of[1]));
    const auto wrapped = value(operand);
    return wrapped ? std::optional(wrapped->number) : std::nullopt;
  }

  /// A set where it lies, or one that was made for this look.
  struct Nodes {
    const NodeSet* there = nullptr;
    NodeSet here;
    const NodeSet& operator*() const { return there != nullptr ? *there : here; }
  };
  /// Requires an operand that is a set of nodes.
  Nodes nodes(const Operand& operand) const {
    if (inputs && operand.input != kNoInput) return {&(*inputs)[operand.input].value->nodes, {}};
    if (const auto* literal = std::get_if<operands::Literal>(&operand.source))
      return {&literal->value.nodes, {}};
    if (const auto* field = std::get_if<operands::ItsField>(&operand.source))
      if (const NodeSet* kept = scene.world.nodes(its, its_field(*field, its))) return {kept, {}};
    return {nullptr, read(operand, scene, its)->nodes};
  }

  Truth operator()(const facts::IsTrue& fact) const {
    const auto flag = number(fact.flag);
    return flag ? truth_of(*flag != 0) : Truth::unknown;
  }
  Truth operator()(const facts::Comparison& fact) const {
    if (is_number(fact.left)) {
      const auto left = number(fact.left), right = number(fact.right);
      return left && right ? truth_of(compare_numbers(fact.op, fact.left.unit, *left, *right))
                           : Truth::unknown;
    }
    const bool same = fact.left.type == ValueType::nodes ? *nodes(fact.left) == *nodes(fact.right)
                                                         : value(fact.left)->word == value(fact.right)->word;
    return truth_of(same == (fact.op == facts::Comparison::Op::equal));
  }
  Truth operator()(const facts::Among& fact) const {
    const Nodes some = nodes(fact.left), all = nodes(fact.right);
    return truth_of(!(*some).empty() &&
                    std::includes((*all).begin(), (*all).end(), (*some).begin(), (*some).end()));
  }
  Truth operator()(const facts::Negation& fact) const { return opposite(of(inner(fact))); }
  Truth operator()(const facts::Conjunction& fact) const {
    Truth all = Truth::yes;
    for (const Claim& part : fact.of) {
      const Truth truth = of(part);
      if (truth == Truth::no) return truth;
      if (truth == Truth::unknown) all = truth;
    }
    return all;
  }
  Truth operator()(const facts::Disjunction& fact) const {
    Truth any = Truth::no;
    for (const Claim& part : fact.of) {
      const Truth truth = of(part);
      if (truth == Truth::yes) return truth;
      if (truth == Truth::unknown) any = truth;
    }
    return any;
  }
  Truth operator()(const facts::Quantified& fact) const {
    INVARIANT(counts != nullptr, "a quantifier inside another is an input of it");
    return (*counts)[fact.slot].truth(fact, watch->quantifiers[fact.slot].nodes);
  }

  Truth of(const Claim& claim) const {
    if (inputs && claim.input != kNoInput) return (*inputs)[claim.input].truth;
    // Most claims about a node are a flag; a visit would cost as much as the look at it.
    if (const auto* flag = std::get_if<facts::IsTrue>(&claim.fact)) return (*this)(*flag);
    return std::visit(*this, claim.fact);
  }
};

Truth truth_about(const QuantifierPlan& plan, const Headcount& count, const Scene& scene, NodeId node) {
  return Evaluation{scene, &count.inputs, node}.of(inner(*plan.quantified));
}

/// Looks at the quantifier's inputs. Whether any of them has changed.
bool refresh(const QuantifierPlan& plan, Headcount& count, const Watch& watch, const Scene& scene,
             const std::vector<Headcount>& counts) {
  bool moved = count.inputs.size() != plan.inputs.size();
  count.inputs.resize(plan.inputs.size());
  for (std::size_t i = 0; i < plan.inputs.size(); ++i) {
    const auto& [claim, operand] = plan.inputs[i];
    InputSeen now;
    if (claim != nullptr) now.truth = evaluate(*claim, scene, watch, counts);
    else now.value = read(*operand, scene, kNobody);
    if (now == count.inputs[i]) continue;
    count.inputs[i] = std::move(now);
    moved = true;
  }
  return moved;
}

/// Its inputs must be up to date.
void count_anew(const QuantifierPlan& plan, Headcount& count, const Scene& scene) {
  count.yes = count.unknown = 0;
  count.truths.assign((plan.nodes + Headcount::kInWord - 1) / Headcount::kInWord, 0);
  std::uint32_t position = 0;
  for (const NodeRange& range : plan.quantified->nodes)
    for (std::uint32_t i = 0; i < range.count; ++i, ++position)
      count.set(position, truth_about(plan, count, scene, NodeId{range.first.value + i}));
}

}  // namespace

Truth Headcount::truth(const facts::Quantified& q, std::uint32_t nodes) const {
  using Count = facts::Quantified::Count;
  const std::uint32_t least = yes, most = yes + unknown;
  const auto between = [&](std::uint32_t low, std::uint32_t high) {
    if (most < low || least > high) return Truth::no;
    return least >= low && most <= high ? Truth::yes : Truth::unknown;
  };
  switch (q.count) {
    case Count::all: return between(nodes, nodes);
    case Count::none: return between(0, 0);
    case Count::some: return between(1, nodes);
    case Count::at_least: return q.number > nodes ? Truth::no : between(q.number, nodes);
    case Count::at_most: return between(0, q.number);
    case Count::exactly: return between(q.number, q.number);
  }
  return Truth::unknown;
}

namespace {

std::optional<Value> read_source(const Operand& operand, const Scene& scene, NodeId its) {
  if (const auto* literal = std::get_if<operands::Literal>(&operand.source)) return literal->value;
  if (const auto* field = std::get_if<operands::NodeField>(&operand.source)) {
    return field_value(operand, field->field, scene, field->node);
  }
  if (const auto* field = std::get_if<operands::ItsField>(&operand.source)) {
    return field_value(operand, its_field(*field, its), scene, its);
  }
  if (const auto* metric = std::get_if<operands::MetricValue>(&operand.source)) {
    return scene.measured.metric(metric->metric, scene.world, scene.now);
  }
  if (const auto* metric = std::get_if<operands::MetricStatistic>(&operand.source)) {
    const auto value = scene.measured.statistic(*metric);
    if (!value) return {};
    return Value::quantity(operand.unit, *value);
  }
  if (const auto* distinct = std::get_if<operands::Distinct>(&operand.source))
    return distinct->is_sum ? Value::quantity(operand.unit, scene.measured.sum(distinct->slot))
                            : Value::count(scene.measured.distinct(distinct->slot));
  if (std::holds_alternative<operands::Share>(operand.source)) {
    const auto share = Evaluation{.scene = scene, .its = its}.number(operand);
    if (!share) return {};
    return Value::quantity(Unit::proportion, *share);
  }
  return Value::count(scene.measured.marks(std::get<operands::MarkCount>(operand.source).slot));
}

}  // namespace

std::optional<Value> read(const Operand& operand, const Scene& scene, NodeId its) {
  auto value = read_source(operand, scene, its);
  if (operand.is_size) return Value::count(size_of(value->nodes));
  return value;
}

Truth evaluate(const Claim& claim, const Scene& scene, const Watch& watch,
               const std::vector<Headcount>& counts) {
  return Evaluation{.scene = scene, .watch = &watch, .counts = &counts}.of(claim);
}

Truth evaluate_anew(const Watch& watch, const Scene& scene, std::vector<Headcount>& counts) {
  counts.resize(watch.quantifiers.size());
  for (std::size_t q = 0; q < counts.size(); ++q) {
    refresh(watch.quantifiers[q], counts[q], watch, scene, counts);
    count_anew(watch.quantifiers[q], counts[q], scene);
  }
  return evaluate(watch.claim, scene, watch, counts);
}

Truth evaluate_again(const Watch& watch, const Scene& scene, std::vector<Headcount>& counts) {
  for (std::size_t q = 0; q < counts.size(); ++q)
    if (refresh(watch.quantifiers[q], counts[q], watch, scene, counts))
      count_anew(watch.quantifiers[q], counts[q], scene);
  return evaluate(watch.claim, scene, watch, counts);
}

bool recount(const QuantifierPlan& plan, Headcount& count, const Scene& scene, NodeId node) {
  const std::uint32_t position = plan.position(node);
  return position != QuantifierPlan::kNotThere && count.set(position, truth_about(plan, count, scene, node));
}

namespace {

Finding reading_of(const QuantifierPlan& plan, const std::string& text, const Headcount& count) {
  Finding reading{text, {}, Finding::Nodes{}};
  Finding::Nodes& nodes = *reading.nodes;
  nodes.quantifier = plan.quantified->count;
  std::uint32_t position = 0;
  for (const NodeRange& range : plan.quantified->nodes) {
    for (std::uint32_t i = 0; i < range.count; ++i) {
      const NodeId node{range.first.value + i};
      const bool has = count.at(position++) == Truth::yes;
      NodeSet& named = has ? nodes.first_having : nodes.first_lacking;
      ++(has ? nodes.having : nodes.lacking);
      if (named.size() < Finding::kNamed) named.push_back(node);
    }
  }
  return reading;
}

/// Who is one of a pair of which the property holds.
Finding reading_of_pairs(const PairPlan& plan, const std::string& text, const Scene& scene) {
  PairCount count;
  count_pairs(plan, count, scene.world);
  Finding reading{text, {}, Finding::Nodes{}};
  Finding::Nodes& nodes = *reading.nodes;
  nodes.first_having = count.nodes(plan);
  nodes.having = static_cast<std::uint32_t>(nodes.first_having.size());
  nodes.lacking = plan.nodes - nodes.having;
  if (nodes.first_having.size() > Finding::kNamed) nodes.first_having.resize(Finding::kNamed);
  return reading;
}

void add_readings(const Claim& claim, const Watch& watch, const Scene& scene, const Expectations& plan,
                  const std::vector<Headcount>& counts, std::vector<Finding>& readings);

void add_reading(const Operand& operand, const Scene& scene, const Expectations& plan,
                 std::vector<Finding>& readings) {
  if (readings.size() >= kMostReadings || std::holds_alternative<operands::Literal>(operand.source)) return;
  const auto* field = std::get_if<operands::NodeField>(&operand.source);
  readings.push_back({operand.text,
                      read(operand, scene, kNobody),
                      {},
                      field == nullptr ? kNobody : field->node,
                      operand.is_size});
  if (const auto* share = std::get_if<operands::Share>(&operand.source))
    for (const Operand& part : share->of) add_reading(part, scene, plan, readings);
  const auto* metric = std::get_if<operands::MetricValue>(&operand.source);
  if (!metric) return;
  const MetricInfo& info = plan.vocabulary->metrics()[metric->metric];
  if (info.kind != MetricInfo::Kind::property) return;
  for (std::size_t w = 0; w < plan.property_of_watch.size(); ++w) {
    if (plan.property_of_watch[w] != info.of) continue;
    const Watch& property = plan.watches[w];
    if (property.pairs) {
      readings.push_back(reading_of_pairs(*property.pairs, operand.text, scene));
      continue;
    }
    std::vector<Headcount> counts;
    evaluate_anew(property, scene, counts);
    add_readings(property.claim, property, scene, plan, counts, readings);
  }
}

void add_readings(const Claim& claim, const Watch& watch, const Scene& scene, const Expectations& plan,
                  const std::vector<Headcount>& counts, std::vector<Finding>& readings) {
  // One false part makes an `and` false and one true part makes an `or` true: the others have no part in it.
  const auto each = [&](const std::vector<Claim>& parts, Truth deciding) {
    const bool is_decided = evaluate(claim, scene, watch, counts) == deciding;
    for (const Claim& part : parts)
      if (!is_decided || evaluate(part, scene, watch, counts) == deciding)
        add_readings(part, watch, scene, plan, counts, readings);
  };
  if (const auto* flag = std::get_if<facts::IsTrue>(&claim.fact)) {
    add_reading(flag->flag, scene, plan, readings);
  } else if (const auto* comparison = std::get_if<facts::Comparison>(&claim.fact)) {
    add_reading(comparison->left, scene, plan, readings);
    add_reading(comparison->right, scene, plan, readings);
  } else if (const auto* among = std::get_if<facts::Among>(&claim.fact)) {
    add_reading(among->left, scene, plan, readings);
    add_reading(among->right, scene, plan, readings);
  } else if (const auto* quantified = std::get_if<facts::Quantified>(&claim.fact)) {
    if (readings.size() < kMostReadings) {
      readings.push_back(
          reading_of(watch.quantifiers[quantified->slot], claim.text, counts[quantified->slot]));
    }
  } else if (const auto* negation = std::get_if<facts::Negation>(&claim.fact)) {
    add_readings(inner(*negation), watch, scene, plan, counts, readings);
  } else if (const auto* conjunction = std::get_if<facts::Conjunction>(&claim.fact)) {
    each(conjunction->of, Truth::no);
  } else if (const auto* disjunction = std::get_if<facts::Disjunction>(&claim.fact)) {
    each(disjunction->of, Truth::yes);
  }
}

}  // namespace

std::vector<Finding> readings_of(const Watch& watch, const Scene& scene, const Expectations& plan) {
  std::vector<Headcount> counts;
  evaluate_anew(watch, scene, counts);
  std::vector<Finding> readings;
  add_readings(watch.claim, watch, scene, plan, counts, readings);
  return readings;
}

}  // namespace netsplit
