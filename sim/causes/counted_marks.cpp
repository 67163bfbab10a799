#include "sim/causes/counted_marks.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/causes/violating_operation.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::causes {
namespace {

/// Finds the first mark that belongs to a total that the claim read and that is not 0. kNoMark if there is
/// none.
std::uint32_t mark_of_metric(const Story& story, const Witness& witness, const Blueprint& blueprint) {
  for (const Finding& reading : witness.readings) {
    if (!reading.value || reading.value->number == 0) continue;
    std::string wanted = reading.text;
    std::replace(wanted.begin(), wanted.end(), '.', '-');
    const Vocabulary& vocabulary = *blueprint.expectations->vocabulary;
    const std::size_t metric = vocabulary.metric(reading.text);
    if (metric < vocabulary.metrics().size() && !vocabulary.metrics()[metric].mark.empty())
      wanted = vocabulary.metrics()[metric].mark;
    for (std::uint32_t i = 0; i < story.marks().size() && story.marks()[i].time <= witness.time; ++i) {
      const ToldMark& mark = story.marks()[i];
      if (blueprint.protocols[mark.layer.index()]->marks[mark.index].name == wanted) return i;
    }
  }
  return SentMessage::kNoMark;
}

/// The marks of the count with which the claim turned, as `count(rewind)` may.
std::vector<std::uint32_t> marks_counted(const Story& story, const Witness& witness, const Claim& claim,
                                         SimTime from) {
  std::vector<std::uint32_t> found;
  const auto look = [&](const Operand& operand, const facts::Quantified*) {
    const auto* count = std::get_if<operands::MarkCount>(&operand.source);
    if (count == nullptr) return;
    std::vector<std::uint32_t> marks;
    for (std::uint32_t i = 0; i < story.marks().size() && story.marks()[i].time <= witness.time; ++i) {
      const ToldMark& mark = story.marks()[i];
      if (mark.time >= from &&
          std::binary_search(count->marks.begin(), count->marks.end(), MarkRef{mark.layer, mark.index}) &&
          (count->by_anyone || contains(count->by, mark.node)))
        marks.push_back(i);
    }
    if (std::ranges::any_of(marks,
                            [&](std::uint32_t i) { return story.marks()[i].event == witness.since->event; }))
      found = std::move(marks);
  };
  walk(claim, look, [](const facts::Quantified&) {});
  return found;
}

/// The mark that follows from most of the others, if there is one. Its chain shows the whole loop.
std::optional<std::uint32_t> end_of_loop(const std::vector<std::uint32_t>& marks, const Story& story) {
  std::vector<std::size_t> rounds(marks.back() + std::size_t{1});
  for (std::uint32_t i = 0; i < rounds.size(); ++i) {
    const std::uint32_t reason = story.marks()[i].reason.mark;
    rounds[i] =
        (reason < i ? rounds[reason] : 0) + (std::binary_search(marks.begin(), marks.end(), i) ? 1 : 0);
  }
  const auto longest = std::max_element(rounds.begin(), rounds.end());
  if (2 * *longest <= marks.size()) return {};
  return static_cast<std::uint32_t>(longest - rounds.begin());
}

/// The marks that lead to the most frequent set of faults. Requires at least one.
std::vector<std::uint32_t> largest_part(const std::vector<std::uint32_t>& marks, const Story& story) {
  std::map<std::vector<FaultId>, std::vector<std::uint32_t>> parts;
  for (const std::uint32_t mark : marks) parts[story.marks()[mark].faults].push_back(mark);
  return std::ranges::max_element(parts, {}, [](const auto& part) { return part.second.size(); })->second;
}

/// A mark of the same kind as `first` that belongs to the largest group, or else `first`.
std::uint32_t mark_of_group(std::uint32_t first, const PathGroup& group, const Story& story,
                            const Walker& walker) {
  const ToldMark& known = story.marks()[first];
  for (const Path& path : group.samples) {
    if (path.row == kNoRow || walker.at(path.row).kind == Row::Kind::ended) continue;
    for (const std::uint32_t i : story.marks_of(walker.graph().event_of(path.row)))
      if (const ToldMark& mark = story.marks()[i]; mark.layer == known.layer && mark.index == known.index)
        return mark.faults == known.faults ? first : i;
  }
  return first;
}

RowId mark_of_last_change(const Walker& walker, const Shortfall& shortfall, SimTime until) {
  const auto& all = walker.graph().contributions;
  const auto changes = all.find(Source::field(field_of(*shortfall.operand, shortfall.nodes.front())));
  if (changes == all.end()) return kNoRow;
  RowId last = kNoRow;
  for (const Contribution& one : changes->second)
    if (one.node == shortfall.nodes.front() && one.time <= until) last = one.row;
  return last == kNoRow ? kNoRow : walker.mark_before(last);
}

}  // namespace

WhyChain why_counted(const Simulation& simulation, const Story& story, std::size_t expectation) {
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  if (judgement.verdict == Verdict::not_reached) return {};
  if (const Operation* o = offence_in(simulation, expectation).operation; o != nullptr && o->discarded) {
    const std::vector<std::uint32_t> marks = story.marks_of(o->discarded_event);
    return marks.empty() ? WhyChain{} : why_mark(simulation, story, marks.front());
  }
  if (!judgement.witness) return {};
  const Witness& witness = *judgement.witness;
  if (const std::uint32_t mark = mark_of_metric(story, witness, simulation.blueprint());
      mark != SentMessage::kNoMark || !witness.since)
    return why_mark(simulation, story, mark);
  const Expectations& plan = simulation.judge().plan();
  const auto marks = marks_counted(story, witness, plan.watches[plan.expectations[expectation].watch].claim,
                                   plan.measure_from);
  if (marks.empty()) return {};
  const std::uint32_t turn = *std::find_if(marks.rbegin(), marks.rend(), [&](std::uint32_t i) {
    return story.marks()[i].event == witness.since->event;
  });
  if (witness.event != kNoEvent || judgement.verdict != Verdict::failed)
    return why_mark(simulation, story, turn);
  const std::vector<std::uint32_t> part = largest_part(marks, story);
  const auto is_alike = [&](std::uint32_t i) {
    return story.marks()[i].faults == story.marks()[turn].faults;
  };
  const bool is_typical = std::ranges::count_if(marks, is_alike) == std::ssize(part);
  if (turn == marks.back() && is_typical) return why_mark(simulation, story, turn);
  return why_mark(simulation, story, end_of_loop(marks, story).value_or(is_typical ? turn : part.front()));
}

WhyChain why_number(const Simulation& simulation, const Story& story, const Walker& walker,
                    std::size_t expectation, const NumberPaths& paths, WhyChain of_state) {
  const std::vector<PathGroup>& groups = paths.groups.all;
  const Shortfall& shortfall = paths.shortfall;
  const auto begins_with_mark = [&](const PathGroup& group) {
    const RowId first = group.samples.front().row;
    return first != kNoRow && walker.at(first).kind != Row::Kind::ended &&
           walker.graph().event_of(first) == story.marks()[of_state.mark].event;
  };
  // A total has a mark that says what it counts. For a field, a cause on the paths says more.
  const bool needs_mark = shortfall.nodes.empty() || groups.front().example().cause.end >= Cause::End::mark;
  if (paths.groups.counted == Groups::Counted::value && of_state.mark != SentMessage::kNoMark &&
      !of_state.is_only_meanwhile &&
      ((needs_mark && std::ranges::any_of(groups, begins_with_mark)) ||
       !why_counted(simulation, story, expectation).steps.empty())) {
    const std::uint32_t mark =
        shortfall.nodes.empty() ? mark_of_group(of_state.mark, groups.front(), story, walker) : of_state.mark;
    return mark == of_state.mark ? of_state : why_mark(simulation, story, mark);
  }
  const auto is_explained = [](const PathGroup& group) { return group.example().cause.is_found(); };
  if (shortfall.is_too_high || shortfall.nodes.size() != 1 || std::ranges::any_of(groups, is_explained))
    return {};
  const RowId mark =
      mark_of_last_change(walker, shortfall, simulation.judge().judgements()[expectation].witness->time);
  return mark == kNoRow ? WhyChain{} : why_mark(simulation, story, walker.at(mark).mark());
}

}  // namespace netsplit::causes
