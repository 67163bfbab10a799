#include "sim/report/measures/event_measures.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/check/vocabulary.hpp"

namespace netsplit::batch {
namespace {

struct EventFunction {
  std::string_view name;
  MeasureSource::Kind kind;
  Text help;
};
constexpr EventFunction kEventFunctions[] = {
    {"count(",
     MeasureSource::Kind::marks,
     {"how often the mark was set in the whole run", "cuántas veces se puso la marca en toda la ejecución"}},
    {"first(",
     MeasureSource::Kind::first_mark,
     {"when the mark was first set", "cuándo se puso la marca por primera vez"}},
    {"last(",
     MeasureSource::Kind::last_mark,
     {"when the mark was last set", "cuándo se puso la marca por última vez"}},
    {"began(",
     MeasureSource::Kind::began,
     {"when the step first began", "cuándo empezó el paso por primera vez"}},
    {"ended(",
     MeasureSource::Kind::ended,
     {"when the step last ended", "cuándo terminó el paso por última vez"}}};

bool is_of_step(MeasureSource::Kind kind) {
  return kind == MeasureSource::Kind::began || kind == MeasureSource::Kind::ended;
}

/// `text` is "MARK" or "LAYER.MARK", with an optional "by GROUP".
std::vector<MarkRef> marks_named(std::string_view text, const Blueprint& blueprint) {
  constexpr std::string_view kBy = " by ";
  const std::size_t by = text.find(kBy);
  const std::string_view name = text.substr(0, by);
  std::vector<std::string_view> group_of_layer;
  for (const Group& group : blueprint.scenario.groups)
    group_of_layer.insert(group_of_layer.end(), group.stack.size(), group.name);
  std::vector<MarkRef> marks;
  for (const MarkEntry& entry : blueprint.expectations->vocabulary->marks())
    if ((entry.name == name || entry.layer_name + "." + entry.name == name) &&
        (by == std::string_view::npos ||
         group_of_layer[entry.mark.layer.index()] == text.substr(by + kBy.size())))
      marks.push_back(entry.mark);
  return marks;
}

}  // namespace

std::optional<MeasureSource> event_source(std::string_view name, const Blueprint& blueprint) {
  for (const EventFunction& function : kEventFunctions) {
    if (!name.starts_with(function.name) || !name.ends_with(')')) continue;
    const auto argument = name.substr(function.name.size(), name.size() - function.name.size() - 1);
    MeasureSource source;
    source.kind = function.kind;
    const Unit unit = function.kind == MeasureSource::Kind::marks ? Unit::none : Unit::duration;
    source.entry = {std::string(name), ValueType::number, unit, false, Better::neutral, say(function.help)};
    const std::vector<Step>& steps = blueprint.scenario.timeline;
    if (is_of_step(function.kind)) {
      while (source.of < steps.size() && steps[source.of].name != argument) ++source.of;
      if (source.of < steps.size()) return source;
    } else {
      source.marks = marks_named(argument, blueprint);
      if (!source.marks.empty()) return source;
    }
  }
  return {};
}

MarkTally tally_of(const std::vector<MarkRef>& marks, const Simulation& simulation) {
  MarkTally all;
  for (const MarkRef mark : marks)
    if (const auto found = simulation.tallies().find(mark); found != simulation.tallies().end())
      all = {all.count + found->second.count, std::min(all.first, found->second.first),
             std::max(all.last, found->second.last)};
  return all;
}

std::optional<std::int64_t> measure_event(const MeasureSource& source, const Simulation& simulation) {
  using Kind = MeasureSource::Kind;
  if (is_of_step(source.kind)) {
    const Receipt& receipt = simulation.receipts()[source.of];
    const SimTime time = source.kind == Kind::began ? receipt.first_begin : receipt.last_end;
    return time == kForever ? std::nullopt : std::optional((time - kStart).count());
  }
  const MarkTally all = tally_of(source.marks, simulation);
  if (source.kind == Kind::marks) return all.count;
  if (all.count == 0) return {};
  return ((source.kind == Kind::first_mark ? all.first : all.last) - kStart).count();
}

}  // namespace netsplit::batch
