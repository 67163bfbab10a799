#include "sim/check/expectations.hpp"

#include <algorithm>
#include <expected>
#include <limits>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"

namespace netsplit {
namespace {

constexpr Text kClaimOnlyAtEnd{"{} is only known at the end of the run",
                               "{} solo se conoce al final de la ejecución"};
constexpr Text kClaimOnlyAtEndHint{
    "use \"finally\" without a window. In place of \"never\", also negate the condition",
    "use \"finally\" sin ventana. Si sustituye a \"never\", niegue además la condición"};
constexpr Text kWindowAtHasWindow{"\"at\" checks a single moment and has no window",
                                  "\"at\" comprueba un solo momento y no admite ventana"};
constexpr Text kWindowBeginsTwice{"\"from\" and \"after\" both set the beginning of the window",
                                  "\"from\" y \"after\" fijan los dos el principio de la ventana"};
constexpr Text kWindowWithinAlone{"\"within\" needs \"after\"", "\"within\" necesita \"after\""};
constexpr Text kWindowWithinAloneHint{"add a fault, a mark or a time after it, or use \"by\"",
                                      "añada detrás un fallo, una marca o un tiempo, o use \"by\""};
constexpr Text kWindowEndsTwice{
    "\"until\", \"by\" and \"within\" all set the end of the window: keep one",
    "\"until\", \"by\" y \"within\" fijan todos el final de la ventana: deje uno"};
constexpr Text kWindowFinallyUntil{"\"finally\" checks the end of the run and has no \"until\"",
                                   "\"finally\" comprueba el final de la ejecución y no admite \"until\""};
constexpr Text kWindowFinallyUntilHint{"use \"by\" or \"within\", or another mode",
                                       "use \"by\" o \"within\", u otro modo"};
constexpr Text kWindowEmpty{"the window ends before it begins", "la ventana acaba antes de empezar"};
constexpr Text kTooManySamples{"this makes more than {} samples. Sample less often",
                               "esto da más de {} muestras. Tome menos"};
constexpr Text kPropertyCircular{"the property {} refers to itself", "la propiedad {} se refiere a sí misma"};

using Mode = ExpectationSpec::Mode;
using Part = ExpectationError::Part;

/// More rows than this fill the memory, and no chart shows them.
constexpr std::int64_t kMostSamples = 1'000'000;

class ExpectationsMaker {
 public:
  explicit ExpectationsMaker(ExpectationsSetup setup)
      : setup_(std::move(setup)), vocabulary_(*setup_.vocabulary), result_(std::make_shared<Expectations>()) {
    result_->vocabulary = setup_.vocabulary;
    result_->measure_from = setup_.measure_from;
    result_->end = setup_.end;
    const auto& groups = vocabulary_.groups();
    if (!groups.empty() && groups[0].nodes.first == NodeId{0})
      result_->first_group_end = groups[0].nodes.end();
  }

  std::expected<std::shared_ptr<const Expectations>, std::vector<ExpectationError>> make() {
    std::vector<std::optional<Watch>> claims;
    for (std::size_t i = 0; i < setup_.expectations.size(); ++i) claims.push_back(read_expectation(i));
    read_samples();
    read_properties(claims);
    if (!errors_.empty()) return std::unexpected(std::move(errors_));
    for (std::size_t i = 0; i < claims.size(); ++i) {
      result_->expectations[i].watch = result_->watches.size();
      result_->watches.push_back(std::move(*claims[i]));
    }
    finish_plans();
    subscribe();
    return std::shared_ptr<const Expectations>(std::move(result_));
  }

 private:
  void fail(std::size_t index, Part part, ClaimError error) {
    errors_.push_back({index, part, std::move(error)});
  }

  // Claims.

  const ProtocolInstance* home_of(LayerId instance) const {
    return instance == kNoLayer ? nullptr : &vocabulary_.instance_of(instance);
  }

  /// Notes what the claim reads, and counts its quantifiers.
  Watch watch_of(Claim claim) const {
    Watch watch;
    std::size_t quantifiers = 0;
    const auto on_operand = [&](const Operand& o, const facts::Quantified*) { note(o, watch); };
    const auto on_quantifier = [&](facts::Quantified& q) { q.slot = quantifiers++; };
    walk(claim, on_operand, on_quantifier);
    watch.quantifiers.resize(quantifiers);
    watch.claim = std::move(claim);
    return watch;
  }

  void note(const Operand& operand, Watch& watch) const {
    using Kind = MetricInfo::Kind;
    if (const auto* statistic = std::get_if<operands::MetricStatistic>(&operand.source)) {
      watch.reads_operations = watch.reads_statistics = true;
      watch.metrics.push_back(statistic->metric);
      const bool at_end_only = vocabulary_.metrics()[statistic->metric].at_end_only();
      if (at_end_only && !watch.at_end_only) watch.at_end_only = operand.offset;
    }
    const auto* value = std::get_if<operands::MetricValue>(&operand.source);
    if (!value) return;
    watch.metrics.push_back(value->metric);
    const MetricInfo& metric = vocabulary_.metrics()[value->metric];
    if (metric.at_end_only() && !watch.at_end_only) watch.at_end_only = operand.offset;
    switch (metric.kind) {
      case Kind::counter:
      case Kind::gauge: watch.reads_counters = true; break;
      case Kind::property_seconds: watch.reads_time = true; [[fallthrough]];
      case Kind::property_after:
      case Kind::property: watch.properties.push_back(metric.of); break;
      default: watch.reads_operations = true; break;
    }
  }

  std::optional<Watch> read_expectation(std::size_t index) {
    const ExpectationSpec& spec = setup_.expectations[index];
    Expectation e;
    e.mode = spec.mode;
    e.despite = spec.despite;
    e.whatever_faults_did = spec.whatever_faults_did;
    e.points = spec.points;
    e.meant_to_fail = !spec.fails.empty();
    e.is_option = spec.is_option;
    e.window = read_window(index, spec);
    result_->expectations.push_back(std::move(e));
    auto claim = parse_claim(spec.claim.text, vocabulary_, home_of(spec.instance));
    if (!claim) {
      fail(index, Part::claim, std::move(claim.error()));
      return {};
    }
    Watch watch = watch_of(std::move(claim).value());
    const bool at_end = spec.mode == Mode::finally && !spec.by && !spec.within;
    if (watch.at_end_only && !at_end) fail_before_end(index, Part::claim, watch, spec.claim.text);
    return watch;
  }
  void fail_before_end(std::size_t index, Part part, const Watch& watch, const std::string& text) {
    const std::string_view name = std::string_view(text).substr(*watch.at_end_only);
    std::string_view metric = name.substr(0, name.find_first_of(" )=!<>"));
    metric.remove_prefix(metric.rfind('(') + 1);
    fail(index, part, {*watch.at_end_only, say(kClaimOnlyAtEnd, metric), say(kClaimOnlyAtEndHint)});
  }

  // Windows.

  std::optional<WindowMoment> moment(std::size_t index, Part part,
                                     const std::optional<ExpectationSpec::Source>& source) {
    if (!source) return {};
    auto parsed = parse_moment(source->text, vocabulary_);
    if (!parsed) {
      fail(index, part, std::move(parsed.error()));
      return {};
    }
    return std::move(parsed).value();
  }

  Window read_window(std::size_t index, const ExpectationSpec& spec) {
    Window window;
    if (spec.mode == Mode::at) {
      const bool has_window = spec.from || spec.until || spec.after || spec.by || spec.within;
      if (has_window) fail(index, first_part(spec), {0, say(kWindowAtHasWindow), {}});
      window.begin.time = SimTime{spec.at};
      return window;
    }
    if (spec.from && spec.after) fail(index, Part::after, {0, say(kWindowBeginsTwice), {}});
    if (spec.within && !spec.after) {
      fail(index, Part::within, {0, say(kWindowWithinAlone), say(kWindowWithinAloneHint)});
    }
    if (int{spec.until.has_value()} + int{spec.by.has_value()} + int{spec.within.has_value()} > 1) {
      fail(index, spec.by ? Part::by : Part::within, {0, say(kWindowEndsTwice), {}});
    }
    if (spec.mode == Mode::finally && spec.until) {
      fail(index, Part::until, {0, say(kWindowFinallyUntil), say(kWindowFinallyUntilHint)});
    }
    const auto begin =
        spec.from ? moment(index, Part::from, spec.from) : moment(index, Part::after, spec.after);
    if (begin) window.begin = *begin;
    window.until = moment(index, Part::until, spec.until);
    if (spec.by) window.by = SimTime{*spec.by};
    window.within = spec.within;
    check_order(index, window);
    return window;
  }
  static Part first_part(const ExpectationSpec& spec) {
    if (spec.from) return Part::from;
    if (spec.until) return Part::until;
    if (spec.after) return Part::after;
    return spec.by ? Part::by : Part::within;
  }
  void check_order(std::size_t index, const Window& window) {
    if (window.begin.kind != WindowMoment::Kind::time) return;
    const SimTime begin = window.begin.time;
    const bool until_time = window.until && window.until->kind == WindowMoment::Kind::time;
    if (until_time && window.until->time <= begin) fail(index, Part::until, {0, say(kWindowEmpty), {}});
    if (window.by && *window.by < begin) fail(index, Part::by, {0, say(kWindowEmpty), {}});
  }

  // Samples.

  void read_samples() {
    if (setup_.sample_every <= Duration{0} || setup_.sample_of.empty()) return;
    result_->sample_every = setup_.sample_every;
    if (setup_.end != kForever && setup_.end.time_since_epoch() / setup_.sample_every > kMostSamples) {
      fail(0, Part::sample, {0, say(kTooManySamples, kMostSamples), {}});
    }
    for (std::size_t i = 0; i < setup_.sample_of.size(); ++i) {
      auto measure = parse_measure(setup_.sample_of[i], vocabulary_);
      if (!measure) {
        fail(i, Part::sample, std::move(measure.error()));
        continue;
      }
      Operand& operand = measure.value();
      Watch reads;
      walk_operand(operand, [&](const Operand& one) { note(one, reads); });
      if (reads.at_end_only) fail_before_end(i, Part::sample, reads, setup_.sample_of[i]);
      wanted_.insert(wanted_.end(), reads.properties.begin(), reads.properties.end());
      result_->sample_of.push_back(std::move(operand));
    }
  }

  // Properties.

  void read_properties(const std::vector<std::optional<Watch>>& claims) {
    for (const auto& claim : claims)
      if (claim) wanted_.insert(wanted_.end(), claim->properties.begin(), claim->properties.end());
    visited_.assign(vocabulary_.properties().size(), Visit::not_yet);
    if (setup_.all_properties)
      for (std::size_t p = 0; p < visited_.size(); ++p)
        if (const PropertyInfo& property = vocabulary_.properties()[p];
            property.instance != kNoLayer && !is_unread_routine(property))
          wanted_.push_back(p);
    for (const std::size_t p : wanted_) visit(p);
  }

  /// A routine state serves a main result. It is not worth its time if another protocol's result counts.
  bool is_unread_routine(const PropertyInfo& property) const {
    return property.role == MetricRole::routine && property.home->main_result &&
           main_layer(vocabulary_)->protocol.get() != property.home;
  }

  /// Adds a property after those that it reads.
  void visit(std::size_t property) {
    if (visited_[property] == Visit::done) return;
    const PropertyInfo& info = vocabulary_.properties()[property];
    if (visited_[property] == Visit::under_way) {
      fail(property, Part::property, {0, say(kPropertyCircular, info.name), {}});
      return;
    }
    if (info.pairs != nullptr) {
      Watch watch;
      watch.claim = {facts::Disjunction{}, info.name};
      watch.pairs = pair_plan(info);
      result_->property_of_watch.push_back(property);
      result_->watches.push_back(std::move(watch));
      visited_[property] = Visit::done;
      return;
    }
    visited_[property] = Visit::under_way;
    auto claim = parse_claim(info.claim, vocabulary_, home_of(info.instance));
    if (!claim) {
      fail(property, Part::property, std::move(claim.error()));
    } else {
      Watch watch = watch_of(std::move(claim).value());
      if (watch.at_end_only) fail_before_end(property, Part::property, watch, info.claim);
      for (const std::size_t read : watch.properties) visit(read);
      result_->property_of_watch.push_back(property);
      result_->watches.push_back(std::move(watch));
    }
    visited_[property] = Visit::done;
  }

  /// The layers of the instance that declares it, and of no other.
  PairPlan pair_plan(const PropertyInfo& info) const {
    PairPlan plan{.property = info.pairs, .places = {}, .nodes = 0};
    for (const GroupEntry& group : vocabulary_.groups())
      for (const LayerEntry& layer : group.layers) {
        if (layer.instance != info.instance) continue;
        plan.places.push_back({group.nodes, layer.id, plan.nodes});
        plan.nodes += group.nodes.count;
      }
    return plan;
  }

  // Plans: only now do claims stay where they are.

  void finish_plans() {
    for (std::size_t w = 0; w < result_->watches.size(); ++w) {
      Watch& watch = result_->watches[w];
      const auto on_operand = [&](Operand& o, const facts::Quantified*) { follow(o, w); };
      const auto on_quantifier = [&](facts::Quantified& q) {
        QuantifierPlan& plan = watch.quantifiers[q.slot];
        plan.quantified = &q;
        for (const NodeRange& range : q.nodes) {
          plan.before.push_back(plan.nodes);
          plan.nodes += range.count;
        }
        find_inputs(q.of.front(), plan);
      };
      walk(watch.claim, on_operand, on_quantifier);
    }
    for (Operand& measure : result_->sample_of) walk_operand(measure, [&](Operand& o) { follow(o, {}); });
    for (std::size_t e = 0; e < result_->expectations.size(); ++e) {
      const Window& window = result_->expectations[e].window;
      for (const MarkRef& mark : window.begin.marks) result_->marks[mark].opens.push_back(e);
      if (window.until)
        for (const MarkRef& mark : window.until->marks) result_->marks[mark].closes.push_back(e);
    }
  }
  /// Whether the claim inside a quantifier reads the node that the quantifier speaks of.
  static bool reads_its_node(const Claim& claim) {
    bool reads = false;
    const auto on_operand = [&](const Operand& o, const facts::Quantified* around) {
      reads = reads || (around == nullptr && std::holds_alternative<operands::ItsField>(o.source));
    };
    walk(claim, on_operand, [](const facts::Quantified&) {});
    return reads;
  }
  static void find_inputs(Claim& claim, QuantifierPlan& plan) {
    if (!reads_its_node(claim)) {
      claim.input = narrow(plan.inputs.size());
      return plan.inputs.push_back({&claim, nullptr});
    }
    const auto each = [&](std::vector<Claim>& parts) {
      for (Claim& part : parts) find_inputs(part, plan);
    };
    const auto add = [&](Operand& side) {
      // Of a share, one part may be of "its" node and the other not.
      walk_operand(side, [&](Operand& one) {
        using namespace operands;
        if (std::holds_alternative<ItsField>(one.source) || std::holds_alternative<Literal>(one.source) ||
            std::holds_alternative<Share>(one.source))
          return;
        one.input = narrow(plan.inputs.size());
        plan.inputs.push_back({nullptr, &one});
      });
    };
    if (auto* comparison = std::get_if<facts::Comparison>(&claim.fact))
      add(comparison->left), add(comparison->right);
    if (auto* among = std::get_if<facts::Among>(&claim.fact)) add(among->left), add(among->right);
    if (auto* negation = std::get_if<facts::Negation>(&claim.fact)) each(negation->of);
    if (auto* conjunction = std::get_if<facts::Conjunction>(&claim.fact)) each(conjunction->of);
    if (auto* disjunction = std::get_if<facts::Disjunction>(&claim.fact)) each(disjunction->of);
  }
  /// Gives a slot to what is counted as the run goes.
  void follow(Operand& operand, std::optional<std::size_t> watch) {
    if (auto* count = std::get_if<operands::MarkCount>(&operand.source)) {
      count->slot = result_->mark_slots++;
      for (const MarkRef& mark : count->marks)
        result_->marks[mark].counts.push_back({count->slot, count->by_anyone, count->by, watch});
    } else if (auto* distinct = std::get_if<operands::Distinct>(&operand.source)) {
      distinct->slot = result_->varieties.size();
      result_->read_layers = LayerMask::all();
      result_->varieties.push_back({distinct->places, distinct->of, watch, distinct->is_sum});
    } else if (auto* statistic = std::get_if<operands::MetricStatistic>(&operand.source);
               statistic && statistic->period) {
      statistic->slot = result_->periods.size();
      result_->periods.emplace_back(statistic->metric, *statistic->period);
    }
  }

  // Subscriptions.

  void subscribe() {
    const auto& groups = vocabulary_.groups();
    result_->subscriptions.resize(groups.size());
    for (std::size_t w = 0; w < result_->watches.size(); ++w) {
      Watch& watch = result_->watches[w];
      if (watch.reads_operations) result_->operation_watches.push_back(w);
      if (watch.pairs)
        for (const PairPlan::Place& place : watch.pairs->places)
          add_subscription(result_->group_of(place.nodes.first), {narrow(w), Subscription::kPairs, kNobody},
                           place.layer);
      const auto on_operand = [&](const Operand& o, const facts::Quantified*) {
        if (const auto* field = std::get_if<operands::NodeField>(&o.source)) {
          add_subscription(result_->group_of(field->node), {narrow(w), Subscription::kWhole, field->node},
                           field->field.layer);
        }
      };
      const auto on_quantifier = [&](const facts::Quantified& q) {
        for (std::size_t g = 0; g < groups.size(); ++g) {
          if (ranges_intersection(q.nodes, {groups[g].nodes}).empty()) continue;
          Subscription subscription{narrow(w), narrow(q.slot), kNobody};
          ask_only_flag(watch.quantifiers[q.slot], groups[g].nodes, subscription);
          subscription.layers = layers_read_by(q);
          add_subscription(g, subscription, kNoLayer);
        }
      };
      walk(watch.claim, on_operand, on_quantifier);
    }
  }
  static LayerMask layers_read_by(const facts::Quantified& q) {
    LayerMask layers;
    const auto on_operand = [&](const Operand& o, const facts::Quantified* around) {
      if (const auto* its = std::get_if<operands::ItsField>(&o.source); its != nullptr && around == nullptr)
        for (const operands::ItsField::Place& place : its->places) layers.add(place.field.layer);
    };
    walk(inner(q), on_operand, [](const facts::Quantified&) {});
    return layers;
  }
  /// Notes the flag if there is nothing else to ask of these nodes.
  static void ask_only_flag(const QuantifierPlan& plan, const NodeRange& nodes, Subscription& subscription) {
    const auto* fact = std::get_if<facts::IsTrue>(&inner(*plan.quantified).fact);
    const auto* its = fact ? std::get_if<operands::ItsField>(&fact->flag.source) : nullptr;
    if (its == nullptr) return;
    const std::uint32_t first = plan.position(nodes.first), last = plan.position(NodeId{nodes.end() - 1});
    if (first == QuantifierPlan::kNotThere || last != first + nodes.count - 1) return;
    for (const operands::ItsField::Place& place : its->places)
      if (place.nodes.first <= nodes.first && nodes.end() <= place.nodes.end())
        subscription.flag = place.field;
    subscription.shift = first - nodes.first.value;
  }
  static std::uint32_t narrow(std::size_t i) { return static_cast<std::uint32_t>(i); }
  void add_subscription(std::size_t group, Subscription subscription, LayerId layer) {
    subscription.layers.add(layer);
    result_->read_layers.add(subscription.layers);
    if (group < result_->subscriptions.size()) result_->subscriptions[group].push_back(subscription);
  }

  ExpectationsSetup setup_;
  const Vocabulary& vocabulary_;
  std::shared_ptr<Expectations> result_;
  std::vector<ExpectationError> errors_;
  std::vector<std::size_t> wanted_;
  enum class Visit : std::uint8_t { not_yet, under_way, done };
  std::vector<Visit> visited_;
};

}  // namespace

std::uint32_t QuantifierPlan::position_further_on(NodeId node) const {
  const NodeRanges& ranges = quantified->nodes;
  const auto after = std::upper_bound(ranges.begin(), ranges.end(), node,
                                      [](NodeId n, const NodeRange& range) { return n < range.first; });
  if (after == ranges.begin()) return kNotThere;
  const auto range = std::prev(after);
  if (node.value >= range->end()) return kNotThere;
  return before[static_cast<std::size_t>(range - ranges.begin())] + node.value - range->first.value;
}

std::size_t Expectations::later_group_of(NodeId node) const {
  const auto& groups = vocabulary->groups();
  const GroupEntry* group = vocabulary->group_of(node);
  return group ? static_cast<std::size_t>(group - groups.data()) : groups.size();
}

bool Expectations::reads(std::size_t expectation, std::string_view metric) const {
  const std::size_t wanted = vocabulary->metric(metric);
  const auto in_watch = [&](const Watch& watch, const auto& self) -> bool {
    bool found = std::ranges::count(watch.metrics, wanted) != 0;
    for (std::size_t w = 0; w < property_of_watch.size() && !found && !watch.properties.empty(); ++w) {
      const bool read = std::find(watch.properties.begin(), watch.properties.end(), property_of_watch[w]) !=
                        watch.properties.end();
      found = read && self(watches[w], self);
    }
    return found;
  };
  return in_watch(watches[expectations[expectation].watch], in_watch);
}

std::expected<std::shared_ptr<const Expectations>, std::vector<ExpectationError>> make_expectations(
    ExpectationsSetup setup) {
  return ExpectationsMaker(std::move(setup)).make();
}

}  // namespace netsplit
