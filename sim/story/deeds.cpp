#include "sim/story/deeds.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "sim/run/blueprint.hpp"
#include "sim/run/field_text.hpp"

namespace netsplit {
namespace {

std::string deed_of(const ToldMark& mark, const Blueprint& blueprint) {
  const MarkInfo& info = blueprint.protocols[mark.layer.index()]->marks[mark.index];
  std::string deed = fmt::format("{} {} {}", mark.node.value, mark.layer.value, mark.index);
  for (std::size_t i = 0; i < info.fields.size(); ++i) {
    const FieldInfo& field = info.fields[i];
    if ((field.type == FieldType::node || field.type == FieldType::word) && has_gap(info.says, field.name))
      deed += " " + mark.fields[i].value.word;
  }
  return deed;
}

Duration between(SimTime a, SimTime b) { return a < b ? b - a : a - b; }

/// Requires times in ascending order, and at least one.
SimTime nearest_of(const std::vector<SimTime>& times, SimTime wanted) {
  const auto next = std::lower_bound(times.begin(), times.end(), wanted);
  if (next == times.begin()) return *next;
  const SimTime before = *(next - 1);
  return next == times.end() || between(before, wanted) < between(*next, wanted) ? before : *next;
}

}  // namespace

Deeds::Deeds(const Story& story, const Story& asking, const Blueprint& blueprint) : blueprint_(blueprint) {
  for (const ToldMark& mark : story.marks()) times_[deed_of(mark, blueprint)].push_back(mark.time);
  for (const ToldMark& mark : asking.marks()) asking_times_[deed_of(mark, blueprint)].push_back(mark.time);
}

std::optional<SimTime> Deeds::nearest(const ToldMark& mark) const {
  // Another mark takes a time if it is this many times closer.
  constexpr int kCloser = 10;
  const std::string deed = deed_of(mark, blueprint_);
  const auto found = times_.find(deed);
  if (found == times_.end()) return {};
  const SimTime time = nearest_of(found->second, mark.time);
  const SimTime rival = nearest_of(asking_times_.at(deed), time);
  if (kCloser * between(rival, time) < between(mark.time, time)) return {};
  return time;
}

bool Deeds::has_near(const ToldMark& mark) const {
  const std::optional<SimTime> time = nearest(mark);
  const Duration near = std::min<Duration>(std::chrono::seconds{5}, blueprint_.scenario.length / 10);
  return time && between(*time, mark.time) <= near;
}

}  // namespace netsplit
