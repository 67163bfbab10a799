#include "gui/model/playback/lesson.hpp"

#include <algorithm>
#include <cstddef>
#include <exception>
#include <string>
#include <variant>
#include <vector>

#include "gui/model/map/node_beliefs.hpp"
#include "gui/model/recording/sides_text.hpp"
#include "gui/model/recording/step_kind.hpp"
#include "gui/model/scene/cast.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shown_name.hpp"
#include "sim/report/measures/harm.hpp"
#include "sim/report/numbers/numbers.hpp"
#include "sim/report/warnings/run_warnings.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr std::size_t kMostLines = 2000, kMostConditions = 3;
constexpr Text kFaultLine{"{0}: {1}", "{0}: {1}"};
/// Where what it does has a colon itself: "slow database · pay: 10 times as slow".
constexpr Text kFaultLongLine{"{0} · {1}", "{0} · {1}"};

using Line = Lesson::Line;
using Happening = RunReport::Happening;

std::uint32_t entry_of(const Happening& happening, const Recording& recording, const Story& story) {
  if (!happening.is_fault()) return entry_of_mark(recording, story.marks(), happening.marks.front());
  const RecordKind kind =
      happening.kind == Happening::Kind::fault_begins ? RecordKind::fault_begins : RecordKind::fault_ends;
  for (std::size_t i = recording.first_at(happening.time); i < recording.entries.size(); ++i) {
    const Record& r = recording.entries[i].record;
    if (r.time > happening.time) break;
    if (r.kind == kind && r.fault == happening.fault) return static_cast<std::uint32_t>(i);
  }
  return kNone;
}

/// Whether the author has given a command or a new setting a title of its own.
bool is_titled_deed(FaultId fault, const Blueprint& blueprint) {
  if (fault.index() >= blueprint.scenario.timeline.size()) return false;
  const Step& step = blueprint.step(fault);
  return !step.title.empty() && (effect_of(step.verb) == VerbEffect::gives_commands ||
                                 effect_of(step.verb) == VerbEffect::sets_parameters);
}

/// The nodes and the rate that a `set` step gives them: "users: 16/s". Empty for other steps.
UserText new_rate(FaultId fault, const Blueprint& blueprint) {
  const auto* const set = std::get_if<verbs::Set>(&blueprint.step(fault).verb);
  const NodeSet& nodes = blueprint.steps[fault.index()].nodes;
  if (set == nullptr || set->format || set->one_by_one || nodes.empty()) return {};
  for (const StackEntry& entry :
       blueprint.scenario.groups[blueprint.group_of[nodes.front().index()].index()].stack) {
    if (entry.name != set->layer) continue;
    const Value value = to_value(entry.protocol->parameters[set->field], set->value, blueprint);
    if (value.type != ValueType::number || value.unit != Unit::rate) return {};
    return say(kFaultLine, short_nodes(nodes, blueprint),
               UserText{words_of(value, blueprint, Language::english),
                        words_of(value, blueprint, Language::spanish)});
  }
  return {};
}

/// `blueprint` marks the names of nodes.
Line line_of(const Happening& happening, const Recording& recording, const Story& story,
             const Blueprint& blueprint) {
  Line line{happening.time,    Line::Kind::mark, happening.says,
            happening.because, happening.so_far, entry_of(happening, recording, story)};
  line.subject = happening.subject();
  if (!happening.is_fault()) return line;
  line.fault = happening.fault;
  line.kind =
      happening.kind == Happening::Kind::fault_begins ? Line::Kind::fault_begins : Line::Kind::fault_ends;
  if (line.kind == Line::Kind::fault_begins) {
    const UserText command =
        command_sentence(happening.fault, blueprint, story.occurrence_of(happening.fault, happening.time));
    if (is_titled_deed(happening.fault, blueprint)) {
      const UserText deed = command.empty() ? new_rate(happening.fault, blueprint) : command;
      line.because = joined(deed.empty() ? happening.says : deed, "; ", line.because);
      line.says = happening.title;
      return line;
    }
    if (!command.empty()) {
      line.says = command;
      return line;
    }
  }
  const bool has_colon = happening.says.en.contains(": ");
  line.says = happening.says.empty()
                  ? happening.title
                  : say(has_colon ? kFaultLongLine : kFaultLine, happening.title,
                        with_sides_in_words(happening.says, happening.fault, blueprint,
                                            story.occurrence_of(happening.fault, happening.time)));
  return line;
}

/// The nodes that crash or pause, and whose group never sends or receives.
NodeSet idle_victims(const Recording& recording) {
  const NodeSet silent = silent_nodes(recording);
  NodeSet victims;
  for (const Band& band : recording.bands)
    if ((band.kind == Band::Kind::crashed || band.kind == Band::Kind::paused) && contains(silent, band.node))
      victims = set_union(victims, NodeSet{band.node});
  return victims;
}

std::vector<Lesson::Condition> conditions_of(const Simulation& run, const Story& story) {
  std::vector<Lesson::Condition> conditions;
  const auto& properties = run.judge().plan().vocabulary->properties();
  const SimTime end = run.now();
  const bool is_about_replicas = has_badges(run.blueprint()) && are_equals(look(run));
  for (std::size_t p = 0; p < story.lanes().properties(); ++p) {
    if (properties[p].better == Better::more || properties[p].role == MetricRole::routine) continue;
    const bool is_harm = batch::is_harm({.name = std::string(properties[p].name) + ".seconds",
                                         .better = properties[p].better,
                                         .harm = properties[p].harm});
    // Replicas keep working while a layer below them is blocked.
    if (is_about_replicas && !is_harm && properties[p].home != nullptr &&
        properties[p].home->badge == nullptr)
      continue;
    const std::vector<LaneLog::Change>& changes = story.lanes().property(p);
    Lesson::Condition condition{
        pictured_name(properties[p].name, properties[p].spanish),
        {std::string(properties[p].says.en), std::string(properties[p].says.es)},
        {},
        is_harm,
        properties[p].role == MetricRole::two_holders || properties[p].role == MetricRole::second_writer};
    Duration held{0};
    for (std::size_t i = 0; i < changes.size(); ++i) {
      if (changes[i].to != LaneState::on) continue;
      const SimTime until = i + 1 < changes.size() ? changes[i + 1].at : end;
      // A moment of the start-up would show the row's name, and so tell that the condition returns.
      if (until - kStart <= (end - kStart) / 200) continue;
      condition.spans.emplace_back(changes[i].at, until);
      held += until - changes[i].at;
    }
    // What lasts less than a pixel is not seen, and is no alarm.
    if (held <= (end - kStart) / 200 || held >= end - kStart) continue;
    conditions.push_back(std::move(condition));
  }
  // Two of what there should be one of are the last to go.
  for (std::size_t i = conditions.size(); i-- > 0 && conditions.size() > kMostConditions;)
    if (!conditions[i].is_harm) conditions.erase(conditions.begin() + static_cast<std::ptrdiff_t>(i));
  if (conditions.size() > kMostConditions) conditions.resize(kMostConditions);
  return conditions;
}

}  // namespace

bool Lesson::Condition::holds_at(SimTime t) const {
  return std::any_of(spans.begin(), spans.end(),
                     [t](const auto& span) { return span.first <= t && t < span.second; });
}

std::size_t Lesson::lines_by(SimTime t) const {
  const auto after =
      std::upper_bound(lines.begin(), lines.end(), t, [](SimTime at, const Line& l) { return at < l.time; });
  return static_cast<std::size_t>(after - lines.begin());
}

std::size_t Lesson::growth_by(SimTime t) const {
  std::size_t growth = 0;
  for (std::size_t i = 0; i < lines_by(t); ++i)
    for (const RunReport::Happening::SoFar& before : lines[i].so_far) growth += before.until <= t ? 1 : 0;
  return growth;
}

Lesson::Line Lesson::Line::at(SimTime t) const {
  Line line = *this;
  const auto now =
      std::find_if(so_far.begin(), so_far.end(), [t](const auto& told) { return t < told.until; });
  if (now == so_far.end()) return line;
  line.says = now->says;
  line.because = now->because;
  return line;
}

Tone tone_of(const Lesson::Line& line, const Blueprint& blueprint) {
  if (line.kind == Lesson::Line::Kind::mark) return Tone::mark;
  const StepNature nature = nature_of(line.fault, blueprint);
  if (nature == StepNature::deed) return Tone::deed;
  const bool begins = line.kind == Lesson::Line::Kind::fault_begins;
  return nature == StepNature::fault && begins ? Tone::trouble : Tone::relief;
}

const UserText& about_run(const Scenario& scenario) {
  for (const VariantSpec& variant : scenario.variants)
    if (variant.name == scenario.variant && !variant.about.empty()) return variant.about;
  return scenario.about;
}

SimTime axis_end(const std::vector<Bookmark>& stops, SimTime end) {
  Duration last{0};
  for (const Bookmark& stop : stops) last = std::max(last, stop.at);
  return last > Duration{0} && last <= (end - kStart) / 10 ? kStart + 3 * last : end;
}

SimTime opening_of(const Recording& recording, const std::vector<Bookmark>& bookmarks) {
  const SimTime end = recording.end();
  SimTime fault = end;
  for (const Band& band : recording.bands)
    if (band.kind == Band::Kind::fault) fault = std::min(fault, band.begin);
  const Duration lead = end.time_since_epoch() / 40;
  const SimTime before = fault == end || fault - kStart < lead ? kStart : fault - lead;
  return bookmarks.empty() ? before : std::min(before, kStart + bookmarks.front().at);
}

std::unique_ptr<Explainer> lesson_explainer(const std::shared_ptr<const Blueprint>& blueprint) {
  return std::make_unique<Explainer>(
      with_marked_names(*with_numbers(with_answers(blueprint))),
      ExplainerOptions{.expectations = blueprint->scenario.expectations.size()});
}

bool play_despite_failure(Explainer& explainer, const KeepGoing& keep_going) {
  try {
    return explainer.play(keep_going);
  } catch (const std::exception&) {
    explainer.stop();
    return true;
  }
}

UserText refusal_text(const Scenario& scenario) {
  constexpr Text kRefused{"This scenario does not run until you correct it: {}",
                          "Este escenario no se ejecuta hasta que lo corrija: {}"};
  UserText all;
  for (const UserText& one : scenario.refusals) all = joined(all, " · ", one);
  return all.empty() ? all : say(kRefused, all);
}

Lesson make_lesson(const Recording& recording, const Explainer& explainer) {
  const Simulation& run = explainer.simulation();
  const Story& story = explainer.story();
  Lesson lesson;
  lesson.blueprint = recording.blueprint;
  const std::vector<Happening> happened = make_happenings(run, story, true);
  for (const Happening& happening : happened) {
    if (lesson.lines.size() == kMostLines) break;
    lesson.lines.push_back(line_of(happening, recording, story, run.blueprint()));
  }
  lesson.left_out = happened.size() - lesson.lines.size();
  lesson.conditions = conditions_of(run, story);
  for (const Problem& advice : advice_for(*recording.blueprint).sorted())
    lesson.warnings.push_back(with_remedy(advice.message, advice.hint));
  for (const UserText& warning : run_warnings(run))
    lesson.warnings.push_back({plain_names(warning.en), plain_names(warning.es)});
  if (const NodeSet nodes = idle_victims(recording); !nodes.empty() &&
                                                     recording.blueprint->scenario.node_count() > 1 &&
                                                     recording.blueprint->scenario.bookmarks.empty()) {
    constexpr Text kIdle{
        "no message goes to or from {}, so a fault there affects no other node",
        "ningún mensaje sale de {} ni llega allí, así que su fallo no afecta a ningún otro nodo"};
    lesson.warnings.push_back(say(kIdle, short_nodes(nodes, *recording.blueprint)));
  }
  lesson.result = result_of(run, recording.blueprint->scenario.expectations.size());
  lesson.fingerprint = run.fingerprint();
  lesson.answers = known_answers(run, *recording.blueprint);
  lesson.numbers = numbers::make_numbers(run, story,
                                         {.expectations = recording.blueprint->scenario.expectations.size(),
                                          .samples = recording.blueprint->expectations->sample_of.size()});
  return lesson;
}

UserText step_words(const AnswerStep& step, const Lesson* lesson) {
  if (lesson != nullptr)
    for (const Lesson::Line& line : lesson->lines)
      if (line.kind == Lesson::Line::Kind::fault_begins && line.fault == step.fault &&
          line.time == step.time && step.fault.index() < lesson->blueprint->steps.size() &&
          !lesson->blueprint->steps[step.fault.index()].sides.empty())
        return line.says;
  return step.says;
}

UserText warning_line(const Lesson* lesson) {
  constexpr Text kWarning{"Warning: {}", "Aviso: {}"},
      kFirstOf{"Warning 1 of {1}: {0}", "Aviso 1 de {1}: {0}"};
  if (lesson == nullptr || lesson->warnings.empty()) return {};
  return lesson->warnings.size() == 1 ? say(kWarning, lesson->warnings.front())
                                      : say(kFirstOf, lesson->warnings.front(), lesson->warnings.size());
}

}  // namespace netsplit::gui
