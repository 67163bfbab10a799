#include "sim/story/subjects.hpp"

#include <algorithm>
#include <functional>

#include "sim/run/setup/blueprint.hpp"

namespace netsplit {

Subjects subjects_of(const MarkInfo& info, const std::vector<TraceField>& fields) {
  Subjects subjects;
  for (std::size_t i = 0; i < info.fields.size(); ++i)
    if (info.fields[i].type == FieldType::node) subjects.push_back(fields[i].value.word);
  return subjects;
}

Subjects subjects_of(const ToldMark& mark, const Blueprint& blueprint) {
  return subjects_of(blueprint.protocols[mark.layer.index()]->marks[mark.index], mark.fields);
}

bool is_about(const ToldMark& mark, const Subjects& subjects, const Blueprint& blueprint) {
  const Subjects own = subjects_of(mark, blueprint);
  return std::find_first_of(own.begin(), own.end(), subjects.begin(), subjects.end()) != own.end();
}

bool is_about(const ToldMark& mark, const NodeSet& nodes, const Blueprint& blueprint) {
  const Subjects own = subjects_of(mark, blueprint);
  return std::any_of(nodes.begin(), nodes.end(),
                     [&](NodeId node) { return std::ranges::contains(own, blueprint.node_name(node)); });
}

std::uint32_t trigger_of_step(const Story& story, const Record& begin, const Blueprint& blueprint) {
  if (blueprint.mark_triggers.empty() || begin.cause == kNoEvent) return SentMessage::kNoMark;
  const auto is_awaited = [&](std::uint32_t position) {
    const ToldMark& mark = story.marks()[position];
    return std::ranges::any_of(blueprint.mark_triggers, [&](const Blueprint::MarkTrigger& trigger) {
      return trigger.step == begin.fault && trigger.layer == mark.layer && trigger.mark == mark.index;
    });
  };
  std::vector<std::uint32_t> marks = story.marks_of(begin.cause);
  std::erase_if(marks, std::not_fn(is_awaited));
  if (marks.empty()) return SentMessage::kNoMark;
  // One event can have such a mark for each of several nodes.
  NodeSet targets;
  for (const NodeSet& side : named_sides(begin.fault, 0, blueprint).value_or(std::vector<NodeSet>{}))
    if (targets.empty() || side.size() <= targets.size()) targets = side;
  const auto fitting = std::ranges::find_if(
      marks, [&](std::uint32_t m) { return is_about(story.marks()[m], targets, blueprint); });
  return fitting == marks.end() ? marks.front() : *fitting;
}

bool are_alike(const ToldMark& a, const ToldMark& b) {
  return a.node == b.node && a.layer == b.layer && a.index == b.index;
}

std::uint32_t alike_about(const Story& story, std::uint32_t mark, const Subjects& subjects,
                          const Blueprint& blueprint) {
  const std::vector<ToldMark>& marks = story.marks();
  if (is_about(marks[mark], subjects, blueprint)) return mark;
  // The marks of an event are next to each other.
  std::uint32_t end = mark + 1;
  while (end < marks.size() && marks[end].event == marks[mark].event) ++end;
  for (; end > 0 && marks[end - 1].event == marks[mark].event; --end)
    if (are_alike(marks[end - 1], marks[mark]) && is_about(marks[end - 1], subjects, blueprint))
      return end - 1;
  return mark;
}

}  // namespace netsplit
