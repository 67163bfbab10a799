#include "sim/causes/durations.hpp"

#include <algorithm>
#include <utility>

#include "sim/causes/path_text.hpp"
#include "sim/causes/wanted_states.hpp"
#include "sim/story/subjects.hpp"
#include "sim/words/fault_text.hpp"

namespace netsplit::causes {
namespace {

constexpr Text kUntilMark{"until {}", "hasta que {}"};
constexpr Text kUntilAnswer{"until a client's next attempt succeeds",
                            "hasta que un nuevo intento de un cliente tiene éxito"};

/// The kinds of parts beside those of Span::Kind.
constexpr int kMarkWait = -1, kFaultWait = -2, kStepWait = -3, kUnknownWait = -4;

struct EndedTime {
  DividedTime time;
  EventId event = kNoEvent;
  /// An outage ends later than the event that restored the service.
  SimTime restored = kForever;
};

EndedTime longest_period(const std::vector<LaneLog::Change>& changes, SimTime from, SimTime until) {
  EndedTime longest;
  Duration total{0};
  for (std::size_t i = 0; i < changes.size(); ++i) {
    const bool ends = i + 1 < changes.size() && changes[i + 1].at <= until;
    const DividedTime period{std::max(changes[i].at, from), ends ? changes[i + 1].at : until};
    if (changes[i].to != LaneState::on || period.until <= period.from) continue;
    total += period.until - period.from;
    if (period.until - period.from > longest.time.until - longest.time.from)
      longest = {period, ends ? changes[i + 1].event : kNoEvent};
  }
  longest.time.other_periods = total - (longest.time.until - longest.time.from);
  return longest;
}

/// A node on the path of the next answer has ended the outage by taking its role.
EndedTime ended_by_role(const DividedTime& outage, const Operation& next, const Story& story) {
  EndedTime ended{outage};
  const Graph& graph = *story.graph();
  for (RowId id = graph.row_of(next.id); id != kNoRow && graph.rows[id].time >= next.invoked;
       id = graph.rows[id].parent) {
    if (graph.rows[id].node == kNobody) continue;
    for (const LaneLog::Change& change : story.lanes().changes(graph.rows[id].node))
      if (change.to == LaneState::on && change.at > outage.from && change.at <= next.ended &&
          (ended.event == kNoEvent || change.at > ended.restored))
        ended = {outage, change.event, change.at};
  }
  return ended;
}

EndedTime longest_outage(const Simulation& simulation, const Story& story, std::size_t metric) {
  const Measured& measured = simulation.judge().measured();
  const HistoryFinding& outages = measured.finding(metric);
  if (outages.amounts.empty()) return {};
  const auto longest = std::max_element(outages.amounts.begin(), outages.amounts.end());
  const Operation& first = *measured.operations().find(
      outages.offenders[static_cast<std::size_t>(longest - outages.amounts.begin())]);
  const Operation* next = nullptr;
  measured.operations().for_each([&](const Operation& o) {
    if (o.acknowledged() && o.history == first.history && o.operation == first.operation &&
        o.ended >= first.invoked + Duration{*longest} && (next == nullptr || o.ended < next->ended))
      next = &o;
  });
  if (next == nullptr) return {};
  const EndedTime ended{{.from = first.invoked,
                         .until = first.invoked + Duration{*longest},
                         .other_periods = Duration{outages.value.value_or(0) - *longest}}};
  return ended_by_role(ended.time, *next, story);
}

/// The same for a total to which a client adds the time without an answer, piece by piece.
EndedTime longest_counted_outage(const Simulation& simulation, const Story& story, const MetricInfo& metric) {
  const auto& all = story.graph()->contributions;
  const auto pieces = all.find({Source::Kind::total, static_cast<std::uint32_t>(metric.of)});
  if (pieces == all.end()) return {};
  DividedTime longest, period;
  Duration total{0};
  for (const Contribution& piece : pieces->second) {
    const SimTime from = piece.time - Duration{piece.amount};
    period = {from == period.until ? period.from : from, piece.time};
    total += Duration{piece.amount};
    if (period.until - period.from > longest.until - longest.from) longest = period;
  }
  longest.other_periods = total - (longest.until - longest.from);
  longest.property = metric.name;
  EndedTime ended;
  simulation.judge().measured().operations().for_each([&](const Operation& o) {
    if (o.acknowledged() && o.ended == longest.until) ended = ended_by_role(longest, o, story);
  });
  return ended;
}

/// The largest value of a measured time, unless one path of the graph covers it, as for a request.
EndedTime longest_value(const Simulation& simulation, const Story& story, const MetricInfo& metric,
                        SimTime until) {
  const Graph& graph = *story.graph();
  Contribution longest;
  for (const Contribution& one :
       graph.contributions.at({Source::Kind::measure, static_cast<std::uint32_t>(metric.of)}))
    if (one.amount > longest.amount && one.time <= until &&
        one.time >= simulation.judge().plan().measure_from)
      longest = one;
  const SimTime from = longest.time - Duration{longest.amount};
  if (longest.row == kNoRow || story.marks_of(graph.event_of(longest.row)).empty() ||
      Walker(simulation, story).time_to(longest.row, from))
    return {};
  return {{from, longest.time, metric.name}, graph.event_of(longest.row)};
}

/// A vacant role does not explain the failures if most of them waited mainly after a node took the role for
/// good.
bool fails_after(const std::vector<LaneLog::Change>& vacancy, const Simulation& simulation) {
  if (vacancy.empty() || vacancy.back().to == LaneState::on) return false;
  std::int64_t lead = 0;
  simulation.judge().measured().operations().for_each([&](const Operation& o) {
    if (!o.acknowledged() && o.ended <= simulation.now())
      lead += o.invoked + (o.ended - o.invoked) / 2 > vacancy.back().at ? 1 : -1;
  });
  return lead > 0;
}

EndedTime time_in_question(const Simulation& simulation, const Story& story, std::size_t expectation) {
  const Expectations& plan = simulation.judge().plan();
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  if (!judgement.witness) return {};
  if (plan.expectations[expectation].mode == ExpectationSpec::Mode::eventually)
    return {{judgement.opened.value_or(kStart), judgement.witness->time}, judgement.witness->event};
  const auto& metrics = plan.watches[plan.expectations[expectation].watch].metrics;
  if (metrics.size() != 1 || !story.lanes().watches()) return {};
  const MetricInfo& metric = plan.vocabulary->metrics()[metrics.front()];
  if (metric.kind == MetricInfo::Kind::finding && metric.unit == Unit::duration) {
    EndedTime outage = longest_outage(simulation, story, metrics.front());
    outage.time.property = metric.name;
    return outage;
  }
  if (metric.kind == MetricInfo::Kind::total && metric.unit == Unit::duration)
    return longest_counted_outage(simulation, story, metric);
  if (metric.kind == MetricInfo::Kind::measure && metric.unit == Unit::duration)
    return longest_value(simulation, story, metric, judgement.witness->time);
  if (metric.kind == MetricInfo::Kind::property_after && !story.moments().empty())
    for (const LaneLog::Change& change : story.lanes().property(metric.of))
      if (change.to == LaneState::on && change.at > story.moments().front().time)
        return {{story.moments().front().time, change.at}, change.event};
  std::optional<std::size_t> property = metric.of;
  if (metric.kind != MetricInfo::Kind::property_seconds)
    property = judgement.verdict == Verdict::failed ? wanted_states(simulation, story, expectation).vacancy
                                                    : std::nullopt;
  if (!property) return {};
  if (metric.kind != MetricInfo::Kind::property_seconds &&
      fails_after(story.lanes().property(*property), simulation))
    return {};
  EndedTime ended =
      longest_period(story.lanes().property(*property), plan.measure_from, judgement.witness->time);
  ended.time.property = plan.vocabulary->properties()[*property].name;
  return ended;
}

/// Follows the reasons of marks, and the edges of the graph between them.
class Divider {
 public:
  Divider(const Simulation& simulation, const Story& story, DividedTime& result)
      : blueprint_(simulation.blueprint()),
        story_(story),
        walker_(simulation, story),
        text_(simulation, story, walker_),
        result_(result) {}

  void divide(EventId end, SimTime restored) {
    result_.unexplained = result_.until - result_.from;
    add(std::min(restored, result_.until), {.key = {"", kMarkWait, ""}, .says = say(kUntilAnswer)});
    if (const RowId row = walker_.graph().row_of(end); row != kNoRow) last_node_ = at(row).node;
    const std::vector<std::uint32_t> marks = story_.marks_of(end);
    std::uint32_t mark = marks.empty() ? follow_rows(end) : marks.back();
    while (mark < story_.marks().size() && reached() > result_.from)
      mark = follow_reason(story_.marks()[mark]);
    // Repeated runs may still find a setting of the first layer that waited.
    const auto first = std::find_if(result_.parts.rbegin(), result_.parts.rend(),
                                    [](const DurationPart& part) { return part.layer != kNoLayer; });
    if (!result_.parts.empty())
      add(result_.from, {.key = {"", kUnknownWait, ""},
                         .says = {},
                         .layer = first == result_.parts.rend() ? kNoLayer : first->layer});
    std::reverse(result_.parts.begin(), result_.parts.end());
  }

 private:
  const Row& at(RowId row) const { return walker_.at(row); }
  SimTime reached() const { return result_.from + result_.unexplained; }
  std::string name_of(LayerId layer) const {
    return layer == kNoLayer ? "" : blueprint_.wiring->layers[layer.index()].name;
  }

  /// Gives the time from `begin` on to a part, as far as no other part has it.
  void add(SimTime begin, DurationPart part) {
    part.time = reached() - std::max(begin, result_.from);
    if (part.time <= Duration{0}) return;
    part.end = reached();
    result_.unexplained -= part.time;
    const auto same = std::ranges::find(result_.parts, part.key, &DurationPart::key);
    if (same == result_.parts.end()) return result_.parts.push_back(std::move(part));
    same->time += part.time;
    ++same->count;
  }

  void add(const Span& span) {
    const auto [kind, place, group, other] = walker_.place_of(span);
    const bool is_transit = span.kind == Span::Kind::transit;
    const LayerId layer = is_transit ? kNoLayer : at(span.row).layer;
    constexpr Text kMessages{"with messages in transit", "con mensajes en tránsito"};
    add(span.from, {.key = {name_of(layer), kind, std::string(place)},
                    .says = is_transit ? say(kMessages) : text_.place(span),
                    .layer = layer});
  }

  /// Gives all the remaining time to a step of the timeline.
  void add_step(FaultId step, bool is_end) {
    constexpr Text kUntilStep{"until {} begins", "hasta que empieza {}"};
    if (is_end)
      add(story_.span_of(step, reached()).first, {.key = {"", kFaultWait, fault_name(step, blueprint_)},
                                                  .says = say(kUntilMark, fault_ends(step, blueprint_))});
    add(result_.from, {.key = {"", kStepWait, fault_name(step, blueprint_)},
                       .says = say(kUntilStep, fault_in_sentence(step, blueprint_))});
  }

  /// The end of the mark's only fault, if that came before the mark. Otherwise kForever.
  SimTime end_of_fault(const ToldMark& mark) const {
    const SimTime end =
        mark.faults.size() == 1 ? story_.span_of(mark.faults.front(), mark.time).second : kForever;
    return end <= mark.time ? end : kForever;
  }
  void add_fault_time(const ToldMark& mark) {
    if (end_of_fault(mark) != kForever) add_step(mark.faults.front(), true);
  }

  /// Returns the next mark of the path, or kNoMark.
  std::uint32_t follow_reason(const ToldMark& mark) {
    const Reason& reason = mark.reason;
    add_faults(result_.faults, mark.faults);
    const bool has_earlier = reason.mark != SentMessage::kNoMark;
    const DurationPart until{.key = {name_of(mark.layer), kMarkWait,
                                     blueprint_.protocols[mark.layer.index()]->marks[mark.index].name},
                             .says = say(kUntilMark, says_of(mark, blueprint_)),
                             .layer = mark.layer,
                             .mark = story_.position_of(mark.id)};
    if (!has_earlier && !reason.absence) {
      const DividedTime before = result_;
      const std::uint32_t next = follow_rows(mark.event);
      if (next != SentMessage::kNoMark || reached() == result_.from) return next;
      // The path has only the last round of a check. The mark's layer has waited for all rounds.
      result_ = before;
      if (const SimTime healed = end_of_fault(mark); healed != kForever) add(healed, until);
      else add(result_.from, until);
      add_fault_time(mark);
      return next;
    }
    // Nothing could come of the earlier mark while its fault lasted.
    if (const SimTime healed = end_of_fault(mark); healed != kForever && has_earlier && reason.message &&
                                                   healed > story_.marks()[reason.mark].time &&
                                                   reason.fault != kNoFault) {
      add(healed, until);
      add_fault_time(mark);
      return SentMessage::kNoMark;
    }
    const SimTime begin = has_earlier ? story_.marks()[reason.mark].time : reason.absence->since;
    // A slow message says more than the mark that it brought about.
    if (const auto& heard = reason.message;
        heard && heard->id == mark.event &&
        2 * (mark.time - heard->sent) > mark.time - std::max(begin, result_.from))
      return follow_rows(mark.event);
    // The timer may have been set after a later mark than the declared reason.
    if (const RowId fired = walker_.graph().row_of(mark.event);
        has_earlier && fired != kNoRow && at(fired).kind == Row::Kind::fired && at(fired).link != kNoRow)
      if (const RowId before = walker_.mark_before(at(fired).link);
          before != kNoRow && at(before).time > begin) {
        add(at(before).time, until);
        return at(before).mark();
      }
    // A node may need several silences in a row, and names only the last one.
    if (!has_earlier && mark.faults.size() == 1) {
      add(std::min(begin, story_.span_of(mark.faults.front(), mark.time).first), until);
      add_step(mark.faults.front(), false);
    }
    add(begin, until);
    return reason.mark;
  }

  /// The same from an event without a reason.
  std::uint32_t follow_rows(EventId event) {
    for (RowId id = walker_.graph().row_of(event); id != kNoRow && reached() > result_.from;
         id = at(id).parent) {
      const Row& row = at(id);
      if (row.kind == Row::Kind::sent || row.kind == Row::Kind::armed)
        if (const RowId mark = walker_.mark_before(id); mark != kNoRow) return at(mark).mark();
      if (row.kind == Row::Kind::fired && row.timer_use() == Row::kRepeats) {
        const auto [armed, last] = rounds_of(id);
        if (armed == kNoRow) break;
        // A timer that began in this time has waited in all its rounds.
        if (at(armed).time > result_.from) {
          add({Span::Kind::timer, armed, at(armed).time, row.time});
          id = armed;
          continue;
        }
        const std::uint32_t news = news_of(row);
        add({Span::Kind::timer, armed, news == SentMessage::kNoMark ? last : story_.marks()[news].time,
             row.time});
        return news;
      }
      if (row.kind == Row::Kind::step) add_step(row.fault, row.record == RecordKind::fault_ends);
      if (row.parent == kNoRow) break;
      auto parts = walker_.time_to(id, at(row.parent).time, row.parent).value_or(std::vector<TimePart>{});
      std::sort(parts.begin(), parts.end(),
                [](const TimePart& a, const TimePart& b) { return a.longest.from > b.longest.from; });
      for (const TimePart& part : parts) add(part.longest);
    }
    return SentMessage::kNoMark;
  }

  /// The row that began a repeating timer, or kNoRow, and the beginning of its last round.
  std::pair<RowId, SimTime> rounds_of(RowId fired) const {
    const auto is_its = [&](const Row& row, Row::Kind kind) {
      return row.kind == kind && std::tie(row.node, row.layer, row.index) ==
                                     std::tie(at(fired).node, at(fired).layer, at(fired).index);
    };
    SimTime last = kStart;
    for (RowId id = fired; id-- > 0;) {
      const bool is_armed = is_its(at(id), Row::Kind::armed);
      if (is_armed || is_its(at(id), Row::Kind::fired)) last = std::max(last, at(id).time);
      if (is_armed && !is_its(at(walker_.handler_of(id)), Row::Kind::fired)) return {id, last};
    }
    return {kNoRow, last};
  }

  /// The last mark of a timer's layer about the node that its message has reached. kNoMark if there is none.
  std::uint32_t news_of(const Row& timer) const {
    for (std::size_t i = story_.marks().size();
         last_node_ != kNobody && i-- > 0 && story_.marks()[i].time > result_.from;)
      if (const ToldMark& mark = story_.marks()[i]; mark.time < timer.time &&
                                                    name_of(mark.layer) == name_of(timer.layer) &&
                                                    is_about(mark, NodeSet{last_node_}, blueprint_))
        return static_cast<std::uint32_t>(i);
    return SentMessage::kNoMark;
  }

  const Blueprint& blueprint_;
  const Story& story_;
  Walker walker_;
  PathText text_;
  DividedTime& result_;
  /// The node at which the time ended.
  NodeId last_node_ = kNobody;
};

}  // namespace

std::optional<DividedTime> divide_time(const Simulation& simulation, const Story& story,
                                       std::size_t expectation) {
  if (story.graph() == nullptr) return {};
  EndedTime ended = time_in_question(simulation, story, expectation);
  if (ended.event == kNoEvent) return {};
  Divider(simulation, story, ended.time).divide(ended.event, ended.restored);
  if (ended.time.parts.empty()) return {};
  return std::move(ended.time);
}

}  // namespace netsplit::causes
