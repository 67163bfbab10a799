#include "sim/causes/analysis.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <utility>

#include "sim/causes/levers.hpp"
#include "sim/causes/path_text.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::causes {
namespace {

constexpr Text kGapOfStep{
    "Gap: no recorded path leads back to {}, although the failure needs it.",
    "Laguna: ningún camino registrado lleva hasta {}, aunque sin ello la expectativa se cumple."};
constexpr Text kGapUnchanged{
    "Gap: no recorded event explains it. A run records what nodes did, not what they left undone.",
    "Laguna: ningún evento registrado lo explica. Una ejecución registra lo que hicieron los nodos, no lo que dejaron de hacer."};
constexpr Text kGapUnlinked{"Gap: nothing records that these events decided the result.",
                            "Laguna: no consta que estos eventos decidieran el resultado."};
constexpr Text kGapUnrecorded{
    "Gap: the run is too long, and causes were recorded only {}.",
    "Laguna: la ejecución es demasiado larga, y solo se registraron las causas {}."};
constexpr Text kGapNoDetail{"This run has too many nodes, so no reasons were recorded.",
                            "Esta ejecución tiene demasiados nodos, y no se registraron los motivos."};
constexpr Text kOtherCauses{"{0}: {1} other {1:cause|causes}", "{0}: {1:otra causa|otras {1} causas}"};
constexpr Text kReasonFor{"for {0}, {1}", "en un {0}, {1}"};

constexpr std::array kEndWords{"bottleneck", "circle", "condition", "lost",       "down",       "transit",
                               "work",       "timer",  "tampered",  "connection", "decision",   "stale",
                               "concurrent", "mark",   "source",    "gap",        "unrecorded", "running"};
constexpr std::array kRowWords{"step",    "node",    "call",     "sent",       "delivered", "dropped",
                               "stalled", "delayed", "tampered", "connection", "armed",     "timer",
                               "missing", "mark",    "invoked",  "ended",      "wait",      "take",
                               "refuse",  "resumed", "wrote",    "copied",     "read",      "decide"};
constexpr std::array kCountedWords{"value",    "difference", "beyond", "failures", "time",
                                   "messages", "jobs",       "nodes",  "events"};

class Analyst {
 public:
  Analyst(const Simulation& simulation, const Story& story, const Confirmed& confirmed, Analysis& result)
      : simulation_(simulation),
        blueprint_(simulation.blueprint()),
        story_(story),
        confirmed_(confirmed),
        walker_(simulation, story),
        text_(simulation, story, walker_),
        result_(result) {}

  void analyse(const std::optional<Shortfall>& shortfall, const Witness& witness) {
    Groups groups = shortfall ? group_paths(simulation_, walker_, *shortfall, witness) : Groups{};
    if (shortfall && !groups.all.empty() && !keeps_chain(*shortfall, groups)) result_.chain = {};
    const bool adds_to_chain = std::ranges::any_of(
        groups.all, [](const PathGroup& group) { return group.example().cause.end < Cause::End::mark; });
    if (shortfall && !groups.all.empty() && (result_.chain.steps.empty() || adds_to_chain))
      result_.summary = text_.summary(groups, *shortfall);
    else groups = of_state(witness);
    if (!groups.all.empty()) describe(std::move(groups));
  }

 private:
  const Row& at(RowId row) const { return walker_.at(row); }

  /// The event with which a sum passed its limit is one of many, and its marks explain nothing.
  bool keeps_chain(const Shortfall& shortfall, const Groups& groups) const {
    if (result_.chain.mark == SentMessage::kNoMark || groups.counted != Groups::Counted::value) return false;
    const auto* const value = std::get_if<operands::MetricValue>(&shortfall.operand->source);
    if (value == nullptr) return false;
    const MetricInfo::Kind kind = blueprint_.expectations->vocabulary->metrics()[value->metric].kind;
    return kind >= MetricInfo::Kind::total;
  }

  /// Goes on where a chain of marks ends: at a message that was late, or at an event without a mark.
  Groups of_state(const Witness& witness) {
    Grouping grouping(walker_);
    if (result_.chain.mark != SentMessage::kNoMark) {
      const ToldMark* mark = &story_.marks()[result_.chain.mark];
      while (mark->reason.mark != SentMessage::kNoMark) mark = &story_.marks()[mark->reason.mark];
      if (mark->reason.absence) add_silence(*mark->reason.absence, grouping);
    } else if (witness.since && witness.since->event != kNoEvent &&
               (result_.chain.steps.empty() || result_.chain.is_unmarked)) {
      const RowId row = walker_.graph().row_of(witness.since->event);
      if (Cause cause = row == kNoRow ? Cause{} : walker_.cause_of(row);
          cause.is_found() && result_.chain.steps.size() < 2) {
        grouping.add({std::move(cause), 1, row, at(row).time});
        result_.chain = {};
      }
    }
    return {.counted = Groups::Counted::events, .all = grouping.take()};
  }

  /// Finds the first message that did not come, or the timer that should have sent it.
  void add_silence(const Absence& absence, Grouping& grouping) {
    for (RowId id = 0; id < walker_.graph().rows.size(); ++id) {
      const Row& row = at(id);
      if (row.node != absence.from) continue;
      const bool is_message = absence.count != 0 && row.kind == Row::Kind::sent && row.other == absence.to &&
                              row.time == absence.first_sent && row.layer == absence.layer;
      const bool is_unsent = absence.count == 0 && absence.disturbance && row.kind == Row::Kind::wait &&
                             row.layer == kNoLayer && row.index == kProcessor && row.time < absence.noticed &&
                             row.until >= absence.noticed;
      if (!is_message && !is_unsent) continue;
      if (Cause cause = walker_.cause_of_delay(id, absence.noticed); cause.resource != kNoRow)
        grouping.add({std::move(cause), 1, id, absence.noticed});
      return;
    }
  }

  /// The rows from the beginning of a path to its end.
  std::vector<RowId> rows_to(RowId last, const Path* timed = nullptr) const {
    std::vector<RowId> rows;
    if (last == kNoRow) return rows;
    const RowId origin = walker_.origin_of(last);
    for (RowId id = last; id != kNoRow; id = at(id).parent) {
      rows.push_back(id);
      if (timed == nullptr ? id == origin
                           : at(id).time <= timed->time - timed->took &&
                                 (id <= origin || at(at(id).parent).time != at(id).time))
        break;
    }
    std::reverse(rows.begin(), rows.end());
    return rows;
  }

  std::set<RowId> rows_of(const Path& path) const {
    std::set<RowId> rows;
    const auto add = [&](const std::vector<RowId>& more) { rows.insert(more.begin(), more.end()); };
    add(rows_to(path.row));
    if (!path.parts.empty()) add(rows_to(path.row, &path));
    add(rows_to(path.cause.row));
    for (const Stage& stage : path.cause.stages) add(rows_to(stage.span.row));
    return rows;
  }

  /// The steps that acted on the rows, changed the settings of their layers, or led to state that they read.
  std::vector<FaultId> steps_touching(const std::set<RowId>& rows) {
    std::vector<FaultId> steps;
    for (const RowId id : rows) {
      const Row& row = at(id);
      add_fault(steps, row.fault);
      if (row.kind == Row::Kind::invoked && row.parent != kNoRow) add_fault(steps, at(row.parent).fault);
      if (row.kind == Row::Kind::mark && row.number < story_.marks().size())
        add_faults(steps, story_.marks()[row.number].faults);
      constexpr int kMostWrites = 8;
      RowId write = row.kind == Row::Kind::read || row.kind == Row::Kind::decide ? row.link : kNoRow;
      for (int i = 0; i < kMostWrites && write != kNoRow; ++i, write = at(write).link)
        add_fault(steps, walker_.cause_of_change(write).fault);
      const auto life = walker_.graph().lives.find(row.node);
      if (life == walker_.graph().lives.end()) continue;
      for (const RowId set : life->second)
        if (set < id && ((at(set).record == RecordKind::configured &&
                          (at(set).layer == row.layer || at(set).layer == kNoLayer)) ||
                         at(set).record == RecordKind::clock))
          add_fault(steps, at(set).fault);
    }
    return steps;
  }

  void add_steps(const std::set<RowId>& rows) {
    for (const RowId id : rows) {
      if (!listed_.insert(id).second) continue;
      const Row& row = at(id);
      result_.steps.push_back({id, row.parent,
                               row.kind == Row::Kind::node ? name_of(row.record)
                                                           : kRowWords.at(static_cast<std::size_t>(row.kind)),
                               row.time, row.parent == kNoRow ? Duration{0} : row.time - at(row.parent).time,
                               walker_.graph().event_of(id),
                               row.node == kNobody ? "" : blueprint_.node_name(row.node),
                               std::string(walker_.item_name(id)),
                               row.fault == kNoFault ? "" : fault_name(row.fault, blueprint_)});
      if (row.kind == Row::Kind::mark) result_.marks.push_back(row.number);
    }
  }

  void add_example(const PathGroup& paths, Analysis::Group& group) {
    const Path& path = paths.example();
    add_steps(rows_of(path));
    std::vector<FaultId> shown;
    if (path.cause.end != Cause::End::mark) add_fault(shown, path.cause.fault);
    for (const Path& sample : confirmed_.needed.empty() ? std::span<const Path>() : paths.samples)
      for (const FaultId step : steps_touching(rows_of(sample))) {
        if (std::ranges::count(confirmed_.needed, step) == 0) continue;
        add_fault(result_.faults, step);
        if (simulation_.receipts()[step.index()].first_begin <= path.time) add_fault(shown, step);
      }
    group.path =
        rows_to(path.row != kNoRow ? path.row : path.cause.row, path.parts.empty() ? nullptr : &path);
    group.events = text_.events(path, shown);
    group.took = path.took;
    for (const TimePart& part : path.parts) group.parts.push_back({part.time, text_.place(part)});
  }

  void add_gap(Analysis::Gap gap) {
    if (std::ranges::none_of(result_.gaps,
                             [&](const Analysis::Gap& known) { return known.says.en == gap.says.en; }))
      result_.gaps.push_back(std::move(gap));
  }

  void add_gaps(const Groups& groups) {
    const Graph& graph = walker_.graph();
    for (const PathGroup& group : groups.all) {
      const Cause& cause = group.example().cause;
      if (cause.end == Cause::End::gap) add_gap(text_.gap(cause.row));
      if (cause.end == Cause::End::unrecorded) result_.first_unrecorded = group.first;
    }
    if (graph.contributions_until != kForever && !result_.first_unrecorded)
      result_.first_unrecorded = graph.from;
    if (result_.first_unrecorded)
      add_gap({"unrecorded",
               say(kGapUnrecorded, span_text(graph.from, std::min(graph.until, graph.contributions_until)))});
    const Path& first = groups.all.front().example();
    if (groups.is_unlinked) add_gap({"unchanged", say(kGapUnlinked)});
    else if (first.cause.end == Cause::End::source && !groups.is_about_origins) add_gap(text_.gap(first.row));
  }

  void describe(Groups groups) {
    // Ordinary contributions are no cause, however many there are.
    if (!groups.is_about_origins)
      std::stable_partition(groups.all.begin(), groups.all.end(), [](const PathGroup& group) {
        return group.example().cause.end != Cause::End::source;
      });
    result_.counted = kCountedWords.at(static_cast<std::size_t>(groups.counted));
    std::int64_t sum = 0, rest = 0;
    for (const PathGroup& paths : groups.all) sum += paths.amount;
    const bool has_shares =
        groups.all.size() > 1 &&
        std::ranges::all_of(groups.all, [](const PathGroup& group) { return group.amount >= 0; }) && sum > 0;
    const auto share = [&](std::int64_t amount) {
      return has_shares ? both_percent(static_cast<double>(amount) / static_cast<double>(sum)) : UserText{};
    };
    for (const PathGroup& paths : groups.all) {
      const Cause& cause = paths.example().cause;
      Analysis::Group group{kEndWords.at(static_cast<std::size_t>(cause.end)), paths.amount};
      if (cause.resource != kNoRow) group.resource = walker_.item_name(cause.resource);
      if (cause.fault != kNoFault) group.step = fault_name(cause.fault, blueprint_);
      for (const NodeId node : paths.nodes) group.nodes.push_back(blueprint_.node_name(node));
      if (!result_.summary.empty())
        group.size = with_remark(text_.amount(paths.amount, groups), share(paths.amount));
      group.says = text_.clause(paths, groups);
      add_fault(result_.faults, cause.fault);
      if (result_.groups.size() < Analysis::kShown) add_example(paths, group);
      else rest += paths.amount;
      if (result_.groups.empty() && (cause.is_found() || groups.is_about_origins) && !groups.is_unlinked)
        result_.reason = has_shares ? say(kReasonFor, share(paths.amount), group.says) : group.says;
      result_.groups.push_back(std::move(group));
    }
    if (groups.all.size() > Analysis::kShown)
      result_.rest = say(kOtherCauses, with_remark(text_.amount(rest, groups), share(rest)),
                         groups.all.size() - Analysis::kShown);
    add_gaps(groups);
    const auto largest = std::ranges::find_if(groups.all, [](const PathGroup& group) {
      return group.example().cause.end != Cause::End::unrecorded;
    });
    if (largest == groups.all.end() || groups.is_unlinked) return;
    const Cause& cause = largest->example().cause;
    result_.levers = levers_of(cause, walker_, blueprint_);
    if (cause.resource == kNoRow || !cause.is_found()) return;
    const Row& wait = at(cause.resource);
    result_.bottleneck = {
        std::string(walker_.item_name(cause.resource)), blueprint_.node_name(wait.node),
        wait.other == kNobody ? "" : blueprint_.node_name(wait.other), text_.capacity_name(cause.resource),
        cause.end == Cause::End::bottleneck && largest == groups.all.begin() ? text_.load(cause.resource)
                                                                             : UserText{}};
  }

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  const Story& story_;
  const Confirmed& confirmed_;
  Walker walker_;
  PathText text_;
  Analysis& result_;
  std::set<RowId> listed_;
};

/// Adds the steps, faults and marks of a chain. Such steps have no rows.
void add_chain(const WhyChain& chain, const Simulation& simulation, const Story& story, Analysis& result) {
  const Blueprint& blueprint = simulation.blueprint();
  add_faults(result.faults, chain.faults_besides);
  const std::size_t first = result.steps.size();
  if (!chain.steps.empty() && chain.steps.back().fault != kNoFault) {
    const WhyStep& root = chain.steps.back();
    result.steps.push_back({.kind = "step",
                            .time = story.span_of(root.fault, root.time).first,
                            .step = fault_name(root.fault, blueprint)});
  }
  for (auto step = chain.steps.rbegin(); step != chain.steps.rend(); ++step) {
    add_fault(result.faults, step->fault);
    result.steps.push_back(
        {.kind = "reason",
         .time = step->time,
         .duration = result.steps.size() == first ? Duration{0} : step->time - result.steps.back().time,
         .step = step->fault == kNoFault ? "" : fault_name(step->fault, blueprint)});
  }
  for (std::uint32_t mark = chain.mark; mark != SentMessage::kNoMark; mark = story.marks()[mark].reason.mark)
    result.marks.push_back(mark);
  for (const WhyChain& other : chain.also) add_chain(other, simulation, story, result);
}

}  // namespace

Analysis analyse(const Simulation& simulation, const Story& story, std::size_t expectation,
                 const Confirmed& confirmed) {
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  const bool has_failed = judgement.verdict == Verdict::failed;
  Analysis result{.chain = why_state(simulation, story, expectation, confirmed.to_blame)};
  if (has_failed && judgement.witness && story.graph() != nullptr) {
    auto shortfall = shortfall_of(simulation, *story.graph(), expectation);
    // A field of a node that is down reads 0.
    if (shortfall && !shortfall->nodes.empty() && !result.chain.steps.empty() &&
        std::ranges::all_of(shortfall->nodes, [&](NodeId node) {
          const Trouble* const trouble =
              story.trouble_of(node, judgement.witness->time, judgement.witness->time);
          return trouble != nullptr && trouble->kind != Trouble::Kind::paused;
        }))
      shortfall.reset();
    Analyst(simulation, story, confirmed, result).analyse(shortfall, *judgement.witness);
  }
  add_chain(result.chain, simulation, story, result);
  const WhyChain& chain = result.chain;
  if (result.groups.empty() && chain.steps.empty()) {
    if (has_failed)
      result.gaps.push_back({story.has_detail() ? "unchanged" : "unrecorded",
                             say(story.has_detail() ? kGapUnchanged : kGapNoDetail)});
    return result;
  }
  if (!has_failed && confirmed.needed.empty()) return result;
  if (chain.is_only_meanwhile ||
      (chain.is_unmarked && chain.steps.size() == 1 && chain.steps.front().fault == kNoFault))
    result.gaps.push_back({"unchanged", say(kGapUnlinked)});
  for (const FaultId step : confirmed.needed)
    if (!std::binary_search(result.faults.begin(), result.faults.end(), step))
      result.gaps.push_back(
          {.kind = "step",
           .says = say(kGapOfStep, fault_in_sentence(step, simulation.blueprint(),
                                                     simulation.receipts()[step.index()].first_begin)),
           .step = fault_name(step, simulation.blueprint())});
  return result;
}

WhyChain Analysis::as_chain() const {
  if (!chain.steps.empty() || reason.empty()) return chain;
  WhyChain whole{.what = reason, .faults_besides = faults};
  for (auto event = groups.front().events.rbegin(); event != groups.front().events.rend(); ++event)
    whole.steps.push_back(
        {.sentence = event->text, .time = event->time, .fault = event->fault, .event = event->text});
  if (whole.steps.empty()) whole.steps.push_back({.sentence = reason});
  whole.steps.front().brief = reason;
  return whole;
}

}  // namespace netsplit::causes

namespace netsplit {

WhyChain why_expectation(const Simulation& simulation, const Story& story, std::size_t index,
                         const std::vector<FaultId>* to_blame) {
  return causes::analyse(simulation, story, index,
                         {to_blame == nullptr ? std::vector<FaultId>() : *to_blame, to_blame})
      .as_chain();
}

}  // namespace netsplit
