#include "sim/report/measures/harm.hpp"

#include <algorithm>
#include <string>

#include "sim/base/say.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/words.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kHarmLasted{"{0} for {1}", "{0} durante {1}"};
constexpr Text kWritesLost{"{} confirmed {0:write|writes} lost",
                           "{} {0:escritura confirmada perdida|escrituras confirmadas perdidas}"};
constexpr Text kHarmMeasured{"{0}: {1}", "{0}: {1}"};

/// The last mark of the event, or else of the instant, in which a harmful state began; kNoMark if there is
/// none.
std::uint32_t mark_of_harm(const RunReport::Harm& harm, const Story& story) {
  if (harm.says.empty()) return SentMessage::kNoMark;
  if (const std::vector<std::uint32_t> marks = story.marks_of(harm.event); !marks.empty())
    return marks.back();
  const auto after = std::partition_point(story.marks().begin(), story.marks().end(),
                                          [&](const ToldMark& mark) { return mark.time <= harm.first; });
  if (after == story.marks().begin() || (after - 1)->time != harm.first) return SentMessage::kNoMark;
  return static_cast<std::uint32_t>(after - story.marks().begin() - 1);
}

}  // namespace

bool is_harm(const MeasureEntry& entry) {
  return harm_of(entry) == Harm::violation && entry.type != ValueType::flag;
}

Failing failing_of(const MeasureEntry& entry, bool is_timed) {
  if (is_harm(entry)) return Failing::harm;
  // A property that should not be, and whose end counts: "blocked".
  if (is_timed && entry.better == Better::less && entry.type == ValueType::flag) return Failing::bad_end;
  return harm_of(entry) == Harm::lost_data ? Failing::lost_writes : Failing::none;
}

std::vector<RunReport::Harm> harm_in(const Simulation& simulation, const Story& story) {
  const Blueprint& blueprint = simulation.blueprint();
  const Vocabulary& vocabulary = *simulation.judge().plan().vocabulary;
  std::vector<RunReport::Harm> found;
  for (const MeasureSource& source : measure_sources(blueprint, {})) {
    const MeasureEntry& entry = source.entry;
    const bool is_lost = entry.name == kLostWrites;
    const auto value =
        harm_of(entry) == Harm::lost_data || is_harm(entry) ? measure(source, simulation) : std::nullopt;
    if (!value || *value <= 0) continue;
    const Value read{entry.type, entry.unit, *value, {}, {}};
    const UserText shown{words_of(read, blueprint, Language::english),
                         words_of(read, blueprint, Language::spanish)};
    RunReport::Harm harm{
        is_lost ? say(kWritesLost, shown) : say(kHarmMeasured, heading_of(entry), shown), {}, kForever};
    if (stem_of_seconds(entry.name)) {
      const UserText state = plain_name(entry);
      harm.words = say(kHarmLasted, state, shown);
      const std::size_t property = vocabulary.metrics()[source.of].of;
      if (property < story.lanes().properties())
        for (const LaneLog::Change& change : story.lanes().property(property))
          if (change.to == LaneState::on && change.at < harm.first) {
            harm.first = change.at;
            harm.event = change.event;
          }
      harm.says = say(vocabulary.properties()[property].says);
    }
    harm.measure = entry.name;
    harm.value = *value;
    if (const std::uint32_t mark = mark_of_harm(harm, story); mark != SentMessage::kNoMark)
      harm.subject = MarkLine{{mark}};
    found.push_back(std::move(harm));
  }
  std::stable_sort(found.begin(), found.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  return found;
}

}  // namespace netsplit::batch
