#include "sim/causes/analysis.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <utility>

#include "sim/causes/chain_analysis.hpp"
#include "sim/causes/counted_marks.hpp"
#include "sim/causes/mark_reason.hpp"
#include "sim/causes/path_text.hpp"
#include "sim/causes/refusals.hpp"
#include "sim/causes/state_paths.hpp"
#include "sim/causes/walk/selection.hpp"
#include "sim/causes/wanted_states.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::causes {
namespace {

constexpr Text kGapUnsent{"Gap: the run does not record why no node sent the write.",
                          "Laguna: no consta por qué ningún nodo envió la escritura."};
constexpr Text kGapSmallShare{"Gap: the recorded causes explain only {} of this number.",
                              "Laguna: las causas registradas solo explican el {} de este número."};
constexpr Text kGapUnrecorded{"The run is too long, so causes were recorded only {}.",
                              "La ejecución es demasiado larga, así que solo se registraron las causas {}."};
constexpr Text kOtherCauses{"{0}: {1} other {1:cause|causes}", "{0}: {1:otra causa|otras {1} causas}"};

constexpr std::array kEndWords{"bottleneck", "circle",   "condition",  "lost",       "down",
                               "transit",    "work",     "timer",      "tampered",   "connection",
                               "window",     "decision", "stale",      "concurrent", "mark",
                               "source",     "gap",      "unrecorded", "running"};
constexpr std::array kRowWords{
    "step",       "node",   "call",    "sent",  "delivered", "dropped", "stalled", "delayed", "tampered",
    "connection", "closed", "armed",   "timer", "missing",   "mark",    "invoked", "ended",   "wait",
    "take",       "refuse", "resumed", "wrote", "copied",    "read",    "decide"};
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

  void analyse(const std::optional<Shortfall>& shortfall, std::size_t expectation) {
    const Witness& witness = *simulation_.judge().judgements()[expectation].witness;
    Groups groups = shortfall ? Selection(simulation_, walker_, *shortfall, witness).select() : Groups{};
    // The event with which a sum passed its limit is one of many, and its marks explain nothing.
    if (shortfall && !groups.all.empty())
      result_.chain = why_number(simulation_, story_, walker_, expectation, {*shortfall, groups},
                                 std::move(result_.chain));
    if (shortfall && groups.counted == Counted::value && !groups.is_about_origins)
      check_excess(*shortfall, groups);
    const bool adds_to_chain =
        !groups.is_mostly_ordinary && std::ranges::any_of(groups.all, [](const PathGroup& group) {
          return group.example().cause.end < Cause::End::mark;
        });
    if (shortfall && !groups.all.empty() && (result_.chain.steps.empty() || adds_to_chain))
      result_.summary = text_.summary(groups, *shortfall);
    else groups = paths_of_state(simulation_, story_, walker_, expectation, result_.chain);
    if (groups.all.empty()) return;
    const Path& first = groups.all.front().example();
    // A path to the beginning of a state does not show why it was still there when it was judged.
    const bool only_begins = groups.counted == Counted::events && result_.chain.steps.empty() &&
                             witness.event == kNoEvent && first.time < witness.time;
    const bool is_plain_wait = groups.counted == Counted::jobs;
    // The parts of an outage only count which server a client tried.
    describe(std::move(groups), !shortfall || !reads_outage(*shortfall->operand));
    // A pause before the time of the expectation does not explain the jobs that wait long after it.
    const auto& opened = simulation_.judge().judgements()[expectation].opened;
    if (is_plain_wait && !result_.bottleneck && opened && result_.groups.front().time < *opened)
      result_.reason = {};
    if (!only_begins) return;
    add_gap({"unchanged", say(kGapLasts)});
    result_.reason = {};
  }

  /// Explains the time that the event took which made an expectation true after its deadline.
  void analyse_lateness(EventId event, SimTime deadline) {
    const RowId row = walker_.graph().row_of(event), origin = row == kNoRow ? row : walker_.origin_of(row);
    if (row == kNoRow || at(origin).time >= deadline) return;
    const auto parts = walker_.time_to(row, at(origin).time, origin);
    if (!parts || parts->empty()) return;
    Grouping grouping(walker_);
    if (Cause cause = walker_.cause_of(parts->front()); cause.is_found() && cause.end != Cause::End::timer) {
      grouping.add({std::move(cause), 1, row, at(row).time});
      describe({.counted = Counted::events, .all = grouping.take()});
    }
  }

 private:
  const Row& at(RowId row) const { return walker_.at(row); }

  bool reads_outage(const Operand& operand) const {
    const auto* const value = std::get_if<operands::MetricValue>(&operand.source);
    return value != nullptr &&
           is_outage(blueprint_.expectations->vocabulary->metrics()[value->metric], blueprint_);
  }

  /// A few explained contributions do not explain a sum that is far above its limit.
  void check_excess(const Shortfall& shortfall, Groups& groups) const {
    std::int64_t explained = 0;
    for (const PathGroup& group : groups.all)
      explained += group.example().cause.end == Cause::End::source ? 0 : group.amount;
    groups.is_mostly_ordinary = explained < shortfall.value / 2 - shortfall.limit / 2;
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

  /// Finds the mark with which the state ended that a decision read. Its causes made the state last.
  RowId mark_ending(RowId decision) const {
    const std::span<const RowId> rows = walker_.rows_of(at(decision).item);
    const auto next = std::find_if(std::upper_bound(rows.begin(), rows.end(), decision), rows.end(),
                                   [&](RowId id) { return at(id).kind == Row::Kind::wrote; });
    const RowId mark = next == rows.end() ? kNoRow : walker_.mark_before(*next);
    return mark != kNoRow && story_.marks()[at(mark).mark()].reason.absence ? mark : kNoRow;
  }

  /// A node that asks several peers depends on a slow one only because the others do not answer. Adds the
  /// rows in which a step stopped the same message to another peer.
  void add_stopped_copies(RowId sent, std::map<FaultId, RowId>& found) const {
    const Row& row = at(sent);
    for (const RowId copy : walker_.children(row.parent)) {
      if (at(copy).kind != Row::Kind::sent || at(copy).layer != row.layer || at(copy).index != row.index ||
          at(copy).other == row.other)
        continue;
      std::vector<RowId> open = walker_.children(copy);
      for (std::size_t i = 0; i < open.size(); ++i) {
        const Row& fate = at(open[i]);
        if (fate.kind == Row::Kind::stalled || fate.kind == Row::Kind::dropped) {
          const Trouble* const trouble = story_.trouble_of(at(copy).other, row.time, fate.time);
          found.try_emplace(fate.fault == kNoFault && trouble != nullptr ? trouble->by : fate.fault, open[i]);
        } else if (fate.kind != Row::Kind::delivered) {
          for (const RowId next : walker_.children(open[i])) open.push_back(next);
        }
      }
    }
  }

  /// The steps that acted on the rows, changed the settings of their layers, or led to state that they read.
  /// `marks` gets a row that shows the effect of each step that did not act on the rows themselves.
  std::vector<FaultId> steps_touching(const std::set<RowId>& rows, std::map<FaultId, RowId>& marks) {
    std::vector<FaultId> steps;
    for (const RowId id : rows) {
      const Row& row = at(id);
      add_fault(steps, row.fault);
      if (row.kind == Row::Kind::invoked && row.parent != kNoRow) add_fault(steps, at(row.parent).fault);
      if (row.kind == Row::Kind::mark && row.mark() < story_.marks().size())
        add_faults(steps, story_.marks()[row.mark()].faults);
      std::map<FaultId, RowId> beside;
      if (row.kind == Row::Kind::sent && row.parent != kNoRow) add_stopped_copies(id, beside);
      if (const RowId end = row.kind == Row::Kind::decide ? mark_ending(id) : kNoRow; end != kNoRow)
        for (const FaultId step : story_.faults_of(*story_.marks()[at(end).mark()].reason.absence))
          beside.emplace(step, end);
      for (const auto& [step, shown] : beside) {
        add_fault(steps, step);
        marks.try_emplace(step, shown);
      }
      constexpr int kMostWrites = 8;
      RowId write = row.kind == Row::Kind::read || row.kind == Row::Kind::decide ? row.link : kNoRow;
      for (int i = 0; i < kMostWrites && write != kNoRow; ++i, write = at(write).link) {
        const Cause cause = walker_.cause_of_change(write);
        add_fault(steps, cause.fault);
        if (cause.is_found() && at(cause.stages.front().span.row).kind == Row::Kind::mark &&
            at(cause.stages.front().span.row).node == row.node)
          marks.try_emplace(cause.fault, cause.stages.front().span.row);
      }
      const auto life = walker_.graph().lives.find(row.node);
      if (life == walker_.graph().lives.end()) continue;
      for (const RowId set : life->second)
        if (set < id && ((at(set).record == RecordKind::configured &&
                          (at(set).layer == row.layer || at(set).layer == kNoLayer)) ||
                         at(set).record == RecordKind::clock ||
                         (at(set).record == RecordKind::slowed &&
                          story_.span_of(at(set).fault, row.time).second > row.time)))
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
      if (row.kind == Row::Kind::mark) result_.marks.push_back(row.mark());
    }
  }

  void add_example(const PathGroup& paths, Analysis::Group& group) {
    const Path& path = paths.example();
    add_steps(rows_of(path));
    std::vector<FaultId> shown;
    std::map<FaultId, RowId> marks;
    if (path.cause.end != Cause::End::mark) add_fault(shown, path.cause.fault);
    // The example's own marks come before those of other samples.
    if (!confirmed_.needed.empty() || !confirmed_.weighty.empty()) steps_touching(rows_of(path), marks);
    for (const Path& sample :
         confirmed_.needed.empty() && confirmed_.weighty.empty() ? std::span<const Path>() : paths.samples)
      for (const FaultId step : steps_touching(rows_of(sample), marks)) {
        if (std::ranges::count(confirmed_.needed, step) + std::ranges::count(confirmed_.weighty, step) == 0)
          continue;
        add_fault(result_.faults, step);
        if (simulation_.receipts()[step.index()].first_begin <= path.time) add_fault(shown, step);
      }
    group.path =
        rows_to(path.row != kNoRow ? path.row : path.cause.row, path.parts.empty() ? nullptr : &path);
    for (const FaultId step : shown)
      if (step != path.cause.fault && marks.contains(step) && at(marks[step]).kind == Row::Kind::mark)
        group.marks.push_back(at(marks[step]).mark());
    for (const Stage& stage : path.cause.stages)
      if (const Row& row = at(stage.span.row); row.kind == Row::Kind::mark) group.marks.push_back(row.mark());
    group.time = path.time;
    if (const RowId end = path.cause.row; end != kNoRow) {
      // The sentence about a window counts the losses of the whole transfer.
      if (path.cause.end != Cause::End::window) group.time = at(end).time;
      group.event = walker_.graph().event_of(end);
      if (const RowId sent = walker_.sending_of(end); sent != kNoRow)
        group.message = walker_.graph().event_of(sent);
      // The event that stopped a process may have a mark that says why.
      if (path.cause.end == Cause::End::down)
        for (const std::uint32_t mark : story_.marks_of(group.event)) group.marks.push_back(mark);
    }
    std::erase_if(group.marks, [&](std::uint32_t mark) { return mark >= story_.marks().size(); });
    result_.marks.append_range(group.marks);
    group.faults = std::move(shown);
    group.took = path.took;
    for (const TimePart& part : path.parts) group.parts.push_back({part.time, text_.place(part)});
  }

  /// A path that ends at a mark is quoted with that mark's rule.
  void set_reason(const Analysis::Group& group, const Cause& cause) {
    const bool is_quoted = !group.marks.empty() && cause.resource == kNoRow &&
                           (cause.end == Cause::End::mark || cause.end == Cause::End::down);
    result_.reason = is_quoted ? with_rule(story_.marks()[group.marks.back()], blueprint_) : group.says;
    WhyChain& chain = result_.chain_of_reason;
    if (!group.marks.empty()) chain.steps = why_mark(simulation_, story_, group.marks.back()).steps;
    else if (cause.fault != kNoFault) chain.steps = why_fault(simulation_, story_, cause.fault).steps;
    if (!is_quoted)
      chain.steps.insert(chain.steps.begin(),
                         {.sentence = group.says, .time = group.time, .event = group.says});
    chain.what = chain.verdict = result_.reason;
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
    double explained = 0, sum = 0;
    for (const PathGroup& group : groups.all) {
      if (group.example().cause.end != Cause::End::unrecorded)
        sum += std::abs(static_cast<double>(group.amount));
      if (group.example().cause.is_found()) explained += std::abs(static_cast<double>(group.amount));
    }
    // Ordinary changes of a sum are no gap if the others account for its excess.
    if (explained > 0 && 2 * explained < sum &&
        (groups.counted != Counted::value || groups.is_mostly_ordinary))
      add_gap({"unchanged", say(kGapSmallShare, both_percent(explained / sum))});
    const Path& first = groups.all.front().example();
    const auto& stages = first.cause.stages;
    if (first.cause.end == Cause::End::stale && stages[stages.size() - 2].role == Stage::Role::lacks)
      add_gap({"unchanged", say(kGapUnsent)});
    if (groups.is_unlinked) add_gap({"unchanged", say(kGapUnlinked)});
    else if (first.cause.end == Cause::End::source && !groups.is_about_origins)
      // The end of an operation is no handler's omission.
      add_gap(at(first.row).kind == Row::Kind::ended ? Analysis::Gap{"unchanged", say(kGapUnlinked)}
                                                     : text_.gap(first.row));
  }

  void describe(Groups groups, bool has_sizes = true) {
    // A write may have been kept away long before the step that its path shows.
    if (groups.all.size() == 1 && !confirmed_.needed.empty())
      for (Path& path : groups.all.front().samples)
        if (path.cause.end == Cause::End::stale && !may_blame(path.cause.fault, &confirmed_.needed))
          path.cause.fault = kNoFault;
    // Ordinary contributions are no cause, however many there are.
    if (!groups.is_about_origins && !groups.is_mostly_ordinary)
      std::stable_partition(groups.all.begin(), groups.all.end(), [](const PathGroup& group) {
        return group.example().cause.end != Cause::End::source;
      });
    result_.counted = kCountedWords.at(static_cast<std::size_t>(groups.counted));
    std::int64_t sum = 0, rest = 0;
    for (const PathGroup& paths : groups.all) sum += paths.amount;
    const bool has_shares =
        has_sizes && groups.all.size() > 1 &&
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
      if (has_sizes && groups.all.size() > 1)
        group.size = with_remark(text_.amount(paths.amount, groups), share(paths.amount));
      group.says = text_.clause(paths, groups);
      add_fault(result_.faults, cause.fault);
      if (result_.groups.size() < Analysis::kShown) add_example(paths, group);
      else rest += paths.amount;
      if (result_.groups.empty() && (cause.is_found() || groups.is_about_origins) && !groups.is_unlinked)
        set_reason(group, cause);
      result_.groups.push_back(std::move(group));
    }
    if (has_sizes && groups.all.size() > Analysis::kShown)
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
        cause.end == Cause::End::bottleneck && largest == groups.all.begin() ? text_.load(cause)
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

/// Beside a refusal, the paths of a number count only if they end at a bottleneck.
void add_bottleneck(Analysis& result, const JudgedExpectation& judged, const Shortfall& shortfall,
                    const Confirmed& confirmed) {
  Analysis paths;
  Analyst(judged.simulation, judged.story, confirmed, paths).analyse(shortfall, judged.index);
  if (paths.reason.empty() || paths.groups.front().end != kEndWords.front()) return;
  paths.chain = std::move(result.chain);
  result = std::move(paths);
}

}  // namespace

Analysis analyse(const Simulation& simulation, const Story& story, std::size_t expectation,
                 const Confirmed& confirmed) {
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  const bool has_failed = judgement.verdict == Verdict::failed;
  const bool has_witness = has_failed && judgement.witness;
  Withholding withheld =
      has_witness ? why_withheld(simulation, story, expectation, confirmed) : Withholding{};
  const bool is_refused = !withheld.refusal.steps.empty();
  Analysis result{.chain = is_refused ? std::move(withheld.refusal)
                                      : why_state(simulation, story, expectation, confirmed.to_blame)};
  if (has_witness && !is_refused && judgement.witness->event == kNoEvent && !result.chain.steps.empty() &&
      !may_blame(result.chain.steps.back().fault, &confirmed.needed))
    result.chain = why_kept(std::move(result.chain), simulation, story, judgement.witness->time);
  if (has_witness && story.graph() != nullptr) {
    auto shortfall = shortfall_of(simulation, *story.graph(), expectation);
    // A field of a node that is down reads 0.
    if (shortfall && !shortfall->nodes.empty() && !result.chain.steps.empty() &&
        std::ranges::all_of(shortfall->nodes, [&](NodeId node) {
          const Trouble* const trouble =
              story.trouble_of(node, judgement.witness->time, judgement.witness->time);
          return trouble != nullptr && trouble->kind != Trouble::Kind::paused;
        }))
      shortfall.reset();
    if (result.chain.start == WhyChain::Start::event)
      Analyst(simulation, story, confirmed, result).analyse(shortfall, expectation);
    else if (shortfall) add_bottleneck(result, {simulation, story, expectation}, *shortfall, confirmed);
  }
  if (confirmed.deadline && judgement.witness && story.graph() != nullptr)
    Analyst(simulation, story, confirmed, result)
        .analyse_lateness(judgement.witness->event, *confirmed.deadline);
  if (has_witness && begins_too_early(result.chain, judgement)) result.chain.is_only_meanwhile = true;
  if (!withheld.holder.steps.empty() && result.reason.empty() &&
      (result.chain.steps.empty() || result.chain.is_only_meanwhile))
    result = {.chain = std::move(withheld.holder)};
  finish_with_chain(result, {simulation, story, expectation}, confirmed);
  result.chain_of_reason.faults_besides = result.faults;
  return result;
}

}  // namespace netsplit::causes
