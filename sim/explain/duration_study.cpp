#include "sim/explain/duration_study.hpp"

#include <algorithm>
#include <exception>
#include <utility>

#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kCameTrueAfter{"It took {0}, from {1} to {2}:", "Tardó {0}, de los {1} a los {2}:"};
constexpr Text kStateLasted{"{3} lasted {0}, from {1} to {2}:", "{3} duró {0}, de los {1} a los {2}:"};
constexpr Text kLongestLasted{"The longest period of {3} lasted {0}, from {1} to {2}:",
                              "El periodo más largo de {3} duró {0}, de los {1} a los {2}:"};
constexpr Text kNoRecordedPath{"without a recorded reason", "sin un motivo registrado"};
constexpr Text kOnlyTested{"in a wait that depends on a setting", "en una espera que depende de un ajuste"};
constexpr Text kSeveralWaits{"in {1} waits, the last one {0}", "en {1} esperas, la última {0}"};
constexpr Text kShortSteps{"in shorter steps", "en pasos más cortos"}, kValueIs{"{0} is {1}", "{0} vale {1}"};

}  // namespace

DurationStudy::DurationStudy(const WatchedRun& run, ExpectationIndex expectation, std::uint64_t most_events)
    : blueprint_(run.simulation().blueprint()),
      expectation_(expectation.value),
      time_(causes::divide_time(run.simulation(), run.story(), expectation_)) {
  // These runs keep a story, so they get a small share of the events.
  constexpr std::uint64_t kMostSuspects = 24, kShare = 20;
  if (!time_) return;
  for (std::size_t part = 0; part < time_->parts.size(); ++part)
    if (time_->parts[part].layer != kNoLayer && 20 * time_->parts[part].time >= time_->until - time_->from)
      add_suspects(part);
  std::stable_sort(suspects_.begin(), suspects_.end(),
                   [](const Suspect& a, const Suspect& b) { return a.start > b.start; });
  const std::uint64_t most =
      std::min(kMostSuspects, most_events / kShare / (run.simulation().counters().events + 1));
  while (suspects_.size() > most) suspects_.pop_back();
}

/// The suspects are the times of the layer that waited. A time of 0 may stand for one that the layer derives.
void DurationStudy::add_suspects(std::size_t part) {
  constexpr std::int64_t kFarthest = 12;
  const std::int64_t length = time_->parts[part].time.count() / time_->parts[part].count;
  for (const LayerParameter& parameter : parameters_of(blueprint_, time_->parts[part].layer)) {
    const auto value = parameter.number();
    if (!value) continue;
    if (value->field->type != FieldType::duration) {
      // A small count may be a number of rounds.
      if (value->number > 1 && value->number <= kFarthest)
        suspects_.push_back({part, parameter, value->number});
      continue;
    }
    const std::int64_t start = value->number == 0 ? length : value->number;
    if (start >= length / kFarthest && start / kFarthest <= length)
      suspects_.push_back({part, parameter, start});
  }
}

bool DurationStudy::shortens(const Suspect& suspect) const {
  const auto other = causes::divide_time(playing_->simulation(), playing_->story(), expectation_);
  if (!other) return false;
  const causes::DurationPart& before = time_->parts[suspect.part];
  const auto after = std::ranges::find(other->parts, before.key, &causes::DurationPart::key);
  if (after == other->parts.end() && !before.says.empty()) return false;
  // The whole time must shrink too. Otherwise the wait has only moved to another part.
  const Duration saved = before.time - (after == other->parts.end() ? Duration{0} : after->time),
                 in_all = (time_->until - time_->from) - (other->until - other->from);
  return is_second_run_ ? saved >= Duration{0} : 3 * saved >= before.time && 2 * in_all >= saved;
}

/// Whether the run with the lowered setting takes longer, or has lost the part.
bool DurationStudy::upsets(const Suspect& suspect) const {
  const auto other = causes::divide_time(playing_->simulation(), playing_->story(), expectation_);
  return other &&
         (other->until - other->from > time_->until - time_->from ||
          !std::ranges::contains(other->parts, time_->parts[suspect.part].key, &causes::DurationPart::key));
}

bool DurationStudy::play(const std::function<bool()>& keep_going) {
  while (next_ < suspects_.size()) {
    Suspect& suspect = suspects_[next_];
    bool passes = false, is_upset = false;
    const std::int64_t quarters = 1 + (is_gentle_ ? 1 : 0) + (is_second_run_ ? 1 : 0);
    try {
      if (const auto change = playing_ ? std::nullopt
                                       : suspect.parameter.with_number(std::max<std::int64_t>(
                                             1, quarters == 3 ? suspect.start - suspect.start / 4
                                                              : suspect.start / (4 / quarters))))
        if (auto changed =
                changed_blueprint(scenario_with(blueprint_, change->sets), blueprint_, blueprint_.seed))
          playing_.emplace(std::move(changed), true, StoryLimits{});
      if (playing_ && !playing_->play(keep_going)) return false;
      passes = playing_ && shortens(suspect);
      is_upset = playing_ && !passes && quarters == 1 && upsets(suspect);
    } catch (const std::exception&) {
      // A protocol that fails with the new value confirms nothing.
      passes = false;
    }
    playing_.reset();
    suspect.is_confirmed = passes && is_second_run_;
    is_second_run_ = passes && !is_second_run_;
    is_gentle_ = is_upset || (is_gentle_ && is_second_run_);
    if (!is_second_run_ && !is_upset) ++next_;
  }
  return true;
}

std::vector<LayerParameter> DurationStudy::settings() const {
  std::vector<LayerParameter> confirmed;
  for (const Suspect& suspect : suspects_)
    if (suspect.is_confirmed) confirmed.push_back(suspect.parameter);
  return confirmed;
}

UserText DurationStudy::settings_of(std::size_t part) const {
  UserText settings;
  for (const Suspect& suspect : suspects_) {
    if (suspect.part != part || !suspect.is_confirmed) continue;
    const causes::SettingValue value = *suspect.parameter.number();
    const std::string name = suspect.parameter.setting();
    settings = joined(settings, ", ", value.number == 0 ? both(name) : say(kValueIs, name, value.text()));
  }
  return settings;
}

UserText DurationStudy::text_of(std::size_t part) const {
  const UserText settings = settings_of(part);
  const causes::DurationPart& one = time_->parts[part];
  if (one.says.empty())
    return settings.empty() ? say(kNoRecordedPath) : with_remark(say(kOnlyTested), settings);
  return with_remark(
      one.count > 1 && one.layer != kNoLayer ? say(kSeveralWaits, one.says, one.count) : one.says, settings);
}

void DurationStudy::close_gaps(causes::Analysis& analysis) const {
  if (!time_ || time_->parts.front().says.empty()) return;
  std::erase_if(analysis.gaps,
                [](const auto& gap) { return gap.kind == "handler" || gap.kind == "unchanged"; });
  for (const FaultId step : time_->faults)
    std::erase_if(analysis.gaps, [&](const auto& gap) { return gap.step == fault_name(step, blueprint_); });
  if (analysis.chain.is_only_meanwhile) analysis.chain = {};
  if (!analysis.reason.empty()) return;
  analysis.groups.clear();
  analysis.summary = analysis.rest = {};
}

std::optional<causes::DividedTime> DurationStudy::divided_time() const {
  std::optional<causes::DividedTime> time = time_;
  for (std::size_t part = 0; time && part < time->parts.size(); ++part)
    time->parts[part].settings = settings_of(part);
  return time;
}

void DurationStudy::add_to(Explanation& answer) const {
  if (!time_) return;
  causes::Analysis::Group group{.end = "duration", .took = time_->until - time_->from};
  group.says = say(time_->property.empty()                   ? kCameTrueAfter
                   : 100 * time_->other_periods < group.took ? kStateLasted
                                                             : kLongestLasted,
                   both(to_three_digits(group.took)), time_text(time_->from, blueprint_),
                   time_text(time_->until, blueprint_), time_->property);
  Duration rest{0};
  const auto add = [&](Duration time, const UserText& text) {
    if (100 * time < group.took) rest += time;
    else group.parts.push_back({time, text});
  };
  for (std::size_t part = 0; part < time_->parts.size(); ++part) add(time_->parts[part].time, text_of(part));
  if (rest > Duration{0}) group.parts.push_back({rest, say(kShortSteps)});

  std::vector<ExplanationLine> lines{{ExplanationLine::Kind::text, group.says, true}};
  for (const causes::Analysis::Part& part : group.parts)
    lines.push_back(
        {.kind = ExplanationLine::Kind::part, .text = part.where, .when = both(to_three_digits(part.time))});
  const auto is_named = [&](const causes::DurationPart& part) {
    constexpr std::int64_t kLongShare = 5;
    return kLongShare * part.time < group.took || part.says.empty() ||
           (!part.settings.empty() && std::ranges::any_of(
                                          answer.steps,
                                          [&](const AnswerStep& step) {
                                            const auto* const line = std::get_if<MarkLine>(&step.subject);
                                            return line != nullptr &&
                                                   std::ranges::contains(line->marks, part.mark);
                                          }));
  };
  const bool is_minor = std::ranges::all_of(divided_time()->parts, is_named);
  for (ExplanationLine& line : lines) line.is_minor = is_minor;
  answer.lines.insert(std::ranges::find_if(answer.lines, &ExplanationLine::is_minor), lines.begin(),
                      lines.end());
  answer.analysis.groups.push_back(std::move(group));
}

causes::Analysis analysis_of_lateness(causes::Analysis at_deadline, const WatchedRun& patient,
                                      std::size_t expectation, const causes::Confirmed& confirmed) {
  if (at_deadline.chain.start == WhyChain::Start::refusal) return at_deadline;
  // Another node has got the state in the end.
  if (at_deadline.chain.start == WhyChain::Start::partial_refusal) at_deadline = {};
  // A path that ends before the expectation's time only shows how the state began.
  const SimTime opened = patient.simulation().judge().judgements()[expectation].opened.value_or(kStart);
  const bool only_begins =
      !at_deadline.groups.empty() && !at_deadline.bottleneck && at_deadline.groups.front().time < opened;
  if (!at_deadline.reason.empty() && !only_begins) return at_deadline;
  causes::Analysis late = causes::analyse(patient.simulation(), patient.story(), expectation, confirmed);
  const auto is_known = [&](FaultId step) {
    return std::ranges::count(at_deadline.faults, step) + std::ranges::count(confirmed.needed, step) != 0;
  };
  const bool says_more = at_deadline.chain.steps.empty() ||
                         (!late.faults.empty() && std::ranges::all_of(late.faults, is_known) &&
                          late.gaps.size() < at_deadline.gaps.size());
  if (says_more &&
      (!late.steps.empty() || causes::divide_time(patient.simulation(), patient.story(), expectation)))
    return late;
  return at_deadline;
}

}  // namespace netsplit
