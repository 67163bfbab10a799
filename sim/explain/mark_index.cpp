#include "sim/explain/mark_index.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "sim/run/setup/blueprint.hpp"
#include "sim/run/setup/field_text.hpp"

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

/// Returns a position in `times`, the earlier one in a tie. Requires times in ascending order, and at least
/// one.
std::size_t nearest_of(const std::vector<SimTime>& times, SimTime wanted) {
  const auto next = static_cast<std::size_t>(std::ranges::lower_bound(times, wanted) - times.begin());
  if (next == 0) return next;
  return next == times.size() || between(times[next - 1], wanted) <= between(times[next], wanted) ? next - 1
                                                                                                  : next;
}

}  // namespace

Deeds::Deeds(const Story& story, const Story& asking, const Blueprint& blueprint) : blueprint_(blueprint) {
  std::map<FaultId, SimTime> first_begin;
  for (const FaultMoment& moment : story.moments()) first_begin.emplace(moment.fault, moment.time);
  for (const ToldMark& mark : story.marks()) {
    Repetitions& all = found_[deed_of(mark, blueprint)];
    all.times.push_back(mark.time);
    SimTime& caused = all.caused.emplace_back(kStart);
    for (const FaultId fault : mark.faults)
      if (const auto begun = first_begin.find(fault); begun != first_begin.end())
        caused = std::max(caused, begun->second);
  }
  for (const ToldMark& mark : asking.marks()) asking_times_[deed_of(mark, blueprint)].push_back(mark.time);
}

std::optional<SimTime> Deeds::nearest(const ToldMark& mark) const {
  // Another mark takes a time if it is this many times closer.
  constexpr int kCloser = 10;
  const std::string deed = deed_of(mark, blueprint_);
  const auto found = found_.find(deed);
  if (found == found_.end()) return {};
  const std::vector<SimTime>&times = found->second.times, &own = asking_times_.at(deed);
  const std::size_t match = nearest_of(times, mark.time);
  const SimTime time = times[match], rival = own[nearest_of(own, time)];
  if (kCloser * between(rival, time) < between(mark.time, time)) return {};
  if (found->second.caused[match] > mark.time) return {};
  return time;
}

bool Deeds::has_near(const ToldMark& mark) const {
  const std::optional<SimTime> time = nearest(mark);
  const Duration near = std::min<Duration>(std::chrono::seconds{5}, blueprint_.scenario.length / 10);
  return time && between(*time, mark.time) <= near;
}

}  // namespace netsplit
