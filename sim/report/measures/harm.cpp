#include "sim/report/measures/harm.hpp"

#include <algorithm>
#include <string>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/report/ending_text.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::batch {
namespace {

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

constexpr Duration kShortestSpan = std::chrono::seconds{1};

/// From the first to the last operation or mark that a count of harm counts. 0 if that is not known.
Duration span_of_count(const MeasureEntry& entry, const Simulation& simulation) {
  const Vocabulary& vocabulary = *simulation.blueprint().expectations->vocabulary;
  const std::size_t metric = vocabulary.metric(entry.name);
  if (metric == vocabulary.metrics().size() || entry.type == ValueType::flag) return {};
  const MetricInfo& info = vocabulary.metrics()[metric];
  const Measured& measured = simulation.judge().measured();
  SimTime first = kForever, last = kStart;
  const auto add = [&](SimTime time) { first = std::min(first, time), last = std::max(last, time); };
  for (const OperationId offender : measured.offenders(metric))
    add(measured.operations().find(offender)->ended);
  if (info.kind == MetricInfo::Kind::tally)
    measured.operations().for_each([&](const Operation& o) {
      if (o.history == info.of && o.part == info.part.value_or(o.part) &&
          vocabulary.declared(info).counts(o) && o.invoked >= simulation.judge().plan().measure_from)
        add(o.ended);
    });
  if (info.kind == MetricInfo::Kind::total) {
    std::string name = info.mark.empty() ? info.name : info.mark;
    std::ranges::replace(name, '.', '-');
    for (const auto& [mark, tally] : simulation.tallies())
      if (simulation.blueprint().protocols[mark.layer.index()]->marks[mark.mark].name == name)
        add(tally.first), add(tally.last);
  }
  return std::max(last - std::min(first, last), Duration{0});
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
  return harm_in(ending_of(simulation), simulation, story);
}

std::vector<RunReport::Harm> harm_in(const RunEnding& ending, const Simulation& simulation,
                                     const Story& story) {
  constexpr Text kOverTime{"{} (over {})", "{} (a lo largo de {})"};
  const Blueprint& blueprint = simulation.blueprint();
  const Vocabulary& vocabulary = *blueprint.expectations->vocabulary;
  std::vector<RunReport::Harm> found;
  std::vector<RunEnding::Amount> amounts = ending.harms;
  amounts.append_range(ending.anomalies);
  for (const RunEnding::Amount& amount : amounts) {
    const MeasureEntry& entry = ending.entry(amount);
    RunReport::Harm harm{amount_text(ending, amount, blueprint), {}, kForever};
    if (entry.meaning.kind == MeasureKind::state_time) {
      const std::size_t property = vocabulary.metrics()[vocabulary.metric(entry.name)].of;
      if (property < story.lanes().properties())
        for (const LaneLog::Change& change : story.lanes().property(property))
          if (change.to == LaneState::on && change.at < harm.first) {
            harm.first = change.at;
            harm.event = change.event;
          }
      harm.says = say(vocabulary.properties()[property].says);
    } else if (const Duration span = span_of_count(entry, simulation); span >= kShortestSpan) {
      harm.words = say(kOverTime, harm.words, duration_text(to_three_digits(span)));
    }
    harm.measure = entry.name;
    harm.value = amount.value;
    if (const std::uint32_t mark = mark_of_harm(harm, story); mark != SentMessage::kNoMark)
      harm.subject = MarkLine{{mark}};
    found.push_back(std::move(harm));
  }
  std::stable_sort(found.begin(), found.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  return found;
}

}  // namespace netsplit::batch
