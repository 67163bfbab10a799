#include "gui/model/playback/explain.hpp"

#include <algorithm>
#include <exception>
#include <set>
#include <utility>

#include "gui/model/recording/entry_sentence.hpp"
#include "gui/model/recording/words.hpp"
#include "sim/base/say.hpp"
#include "sim/explain/rerun_text.hpp"
#include "sim/run/run_briefly.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/sentences.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kHeldUncontradicted{"held: nothing in the run contradicted it",
                                   "se cumplió: nada en la ejecución la contradijo"};

/// Whether the record says that an event began: what else came about in it has that event's identity for its
/// cause.
bool begins_event(const Record& r) {
  switch (r.kind) {
    case RecordKind::delivered:
    case RecordKind::altered:
    case RecordKind::timer:
    case RecordKind::start:
    case RecordKind::restarted:
    case RecordKind::fault_begins:
    case RecordKind::fault_ends: return r.event != kNoEvent;
    default: return false;
  }
}

/// The entry with which the event of `entry` began; kNone if that is not on record.
std::uint32_t head_of(const Recording& recording, std::uint32_t entry) {
  const EventId cause = recording.entries[entry].record.cause;
  if (cause == kNoEvent) return kNone;
  // It lies before it, in the same event.
  const std::uint64_t event = recording.entries[entry].event;
  for (std::size_t i = entry + 1; i-- > 0 && recording.entries[i].event == event;) {
    const Record& r = recording.entries[i].record;
    if (begins_event(r) && r.event == cause) return static_cast<std::uint32_t>(i);
  }
  return kNone;
}

/// The entry in which the event with that identity was handled, searched towards the past.
std::uint32_t handled(const Recording& recording, EventId id, std::uint32_t before) {
  constexpr std::uint32_t kFarthest = 200'000;
  const std::uint32_t last = before > kFarthest ? before - kFarthest : 0;
  for (std::uint32_t i = before; i-- > last;) {
    const Record& r = recording.entries[i].record;
    if (begins_event(r) && r.event == id) return i;
  }
  return kNone;
}

/// One step towards the past; kNone at the beginning.
std::uint32_t cause_of(const Recording& recording, std::uint32_t entry) {
  const Entry& e = recording.entries[entry];
  const Record& r = e.record;
  const bool ends = r.kind == RecordKind::delivered || r.kind == RecordKind::altered ||
                    r.kind == RecordKind::dropped || r.kind == RecordKind::held;
  if (ends && e.detail != kNone) return recording.flights[e.detail].begin;
  const std::uint32_t head = begins_event(r) ? kNone : head_of(recording, entry);
  if (head != kNone && head != entry) return head;
  return r.cause == kNoEvent ? kNone : handled(recording, r.cause, entry);
}

void add_flight(const Recording& recording, EventId id, std::set<std::uint32_t>& entries) {
  const std::uint32_t place = recording.flight_of(id);
  if (place == kNone) return;
  const Flight* found = &recording.flights[place];
  entries.insert(found->begin);
  if (found->end != kNone) entries.insert(found->end);
}

/// Adds messages that should have come and did not: as many as the story counts, the last ones before that
/// was noticed.
void add_absence(const Recording& recording, const Absence& absence, std::set<std::uint32_t>& entries) {
  constexpr std::uint64_t kMost = 200;
  constexpr SimTime::duration kBefore{1};
  std::uint64_t left = std::min(absence.count, kMost);
  for (std::size_t f = recording.sent_by(absence.noticed - kBefore); f-- > 0 && left > 0;) {
    const Flight& flight = recording.flights[f];
    if (flight.from != absence.from || flight.to != absence.to) continue;
    if (recording.entries[flight.begin].record.layer != absence.layer) continue;
    if (flight.fate == Flight::Fate::delivered && flight.ended <= absence.noticed) break;
    --left;
    entries.insert(flight.begin);
    if (flight.end != kNone) entries.insert(flight.end);
  }
}

/// What a node marked because nothing came from that other one.
std::uint32_t mark_of_silence(const Story& story, const Record& missing) {
  for (const std::uint32_t mark : story.marks_of(missing.cause)) {
    const Reason& reason = story.marks()[mark].reason;
    if (reason.absence && reason.absence->silent == missing.other) return mark;
  }
  return SentMessage::kNoMark;
}

/// The chain itself in sentences, newest first, where no protocol gives a reason.
void tell_chain(const Recording& recording, const std::vector<std::uint32_t>& chain,
                Explanation& explanation) {
  constexpr std::size_t kMost = 20;
  constexpr Text kLine{"{} · {}", "{} · {}"};
  const auto sentence = [&](std::uint32_t place) {
    const Entry& e = recording.entries[place];
    UserText text;
    for (const auto& [language, into] :
         {std::pair{Language::english, &text.en}, std::pair{Language::spanish, &text.es}})
      *into = format(language, kLine, place_text(e.record.time, *recording.blueprint, language),
                     happening(recording, e, language));
    return text;
  };
  explanation.what = sentence(chain.back());
  for (auto place = chain.rbegin() + 1; place != chain.rend() && explanation.sentences.size() < kMost;
       ++place)
    explanation.sentences.push_back(sentence(*place));
}

/// The entry of an event that tells most of what it did to a node: a mark, else that something is missing,
/// else its own beginning.
std::uint32_t telling_entry(const Recording& recording, std::uint64_t event, NodeId node) {
  std::uint32_t best = kNone;
  int told = 0;
  for (std::size_t i = recording.first_of(event); i < recording.entries.size(); ++i) {
    const Entry& entry = recording.entries[i];
    if (entry.event != event) break;
    const bool is_own = entry.record.node == node;
    const int tells = is_own && entry.record.kind == RecordKind::mark      ? 4
                      : is_own && entry.record.kind == RecordKind::missing ? 3
                      : is_own                                             ? 2
                                                                           : 1;
    if (tells > told) {
      told = tells;
      best = static_cast<std::uint32_t>(i);
    }
  }
  return best;
}

/// "members of c since 43.2 s: c, d; before that a, b, c, d"
UserText change_sentence(const Recording& recording, const NodeField& field, const FieldChange& change,
                         SimTime since) {
  constexpr Text kChanged{"{} of {} since {}: {}; before that {}", "{} de {} desde los {}: {}; antes {}"},
      kAlways{"{} of {} since the start: {}", "{} de {} desde el inicio: {}"};
  const Blueprint& blueprint = *recording.blueprint;
  const auto in = [&](Language language) {
    const std::string name = field_name(blueprint, field.field, language),
                      is = field_words(blueprint, field.field, change.is, language);
    const std::string node = name_in_sentence(field.node, blueprint, language);
    if (!change.event) return format(language, kAlways, name, node, is);
    return format(language, kChanged, name, node, place_text(since, blueprint, language), is,
                  field_words(blueprint, field.field, change.was, language));
  };
  return {in(Language::english), in(Language::spanish)};
}

/// The entries in which a fault did what a step tells of.
std::vector<std::uint32_t> deeds_of(const Recording& recording, const WhyStep& step) {
  std::vector<std::uint32_t> entries;
  for (std::size_t i = recording.first_at(step.time); i < recording.entries.size(); ++i) {
    const Record& r = recording.entries[i].record;
    if (r.time > step.time) break;
    if (r.fault == step.fault) entries.push_back(static_cast<std::uint32_t>(i));
  }
  return entries;
}

void add_sentences(const WhyChain& chain, Explanation& explanation) {
  for (const WhyStep& step : chain.steps) explanation.sentences.push_back(step.sentence);
  for (const UserText* remark : {&chain.meanwhile, &chain.besides})
    if (!remark->empty()) explanation.sentences.push_back(*remark);
}

}  // namespace

std::uint32_t entry_of_mark(const Recording& recording, const std::vector<ToldMark>& marks,
                            std::uint32_t mark) {
  const ToldMark& wanted = marks[mark];
  for (std::size_t i = recording.first_at(wanted.time); i < recording.entries.size(); ++i) {
    const Record& r = recording.entries[i].record;
    if (r.time > wanted.time) break;
    if (r.kind == RecordKind::mark && MarkId{r.about} == wanted.id) return static_cast<std::uint32_t>(i);
  }
  return kNone;
}

std::vector<std::uint32_t> causes_of(const Recording& recording, std::uint32_t entry) {
  constexpr std::size_t kLongest = 1000;
  std::vector<std::uint32_t> chain;
  for (std::uint32_t at = entry; at != kNone && chain.size() < kLongest; at = cause_of(recording, at))
    chain.push_back(at);
  std::sort(chain.begin(), chain.end());
  chain.erase(std::unique(chain.begin(), chain.end()), chain.end());
  return chain;
}

std::vector<std::uint32_t> consequences_of(const Recording& recording, std::uint32_t entry,
                                           std::size_t most) {
  std::set<std::uint32_t> found{entry};
  std::set<EventId> events;
  const Record& first = recording.entries[entry].record;
  if (begins_event(first)) events.insert(first.event);
  std::set<std::uint32_t> flights;
  if (recording.entries[entry].detail != kNone && first.kind != RecordKind::mark)
    flights.insert(recording.entries[entry].detail);
  for (std::size_t i = entry + 1; i < recording.entries.size() && found.size() < most; ++i) {
    const Entry& e = recording.entries[i];
    const bool is_message = e.detail != kNone && e.record.kind != RecordKind::mark;
    const bool of_flight = is_message && flights.count(e.detail) != 0;
    if (!of_flight && events.count(e.record.cause) == 0) continue;
    found.insert(static_cast<std::uint32_t>(i));
    if (is_message) flights.insert(e.detail);
    if (begins_event(e.record)) events.insert(e.record.event);
  }
  return {found.begin(), found.end()};
}

Explainer::Explainer(std::shared_ptr<const Blueprint> blueprint)
    : simulation_(std::move(blueprint)), story_(simulation_) {
  simulation_.observe(&story_);
}

void Explainer::play(const std::function<bool()>& keep_going) {
  constexpr std::uint64_t kSlice = 4096;
  if (is_over_) return;
  try {
    while (!is_over_ && (!keep_going || keep_going()))
      is_over_ =
          run_briefly(simulation_, kSlice, simulation_.blueprint().end()) != Simulation::State::running;
  } catch (const std::exception&) {
    // The story so far is what there is to tell.
    is_over_ = broke_off_ = true;
  }
  if (!is_over_) return;
  simulation_.observe(nullptr);
  simulation_.finish();
  story_.settle();
}

void Explainer::try_without_faults(const std::function<bool()>& keep_going) {
  if (broke_off_) return;
  if (others_ == nullptr)
    others_ =
        std::make_unique<OtherRuns>(simulation_, open_expectations(simulation_, story_), kMostEventsAsked);
  others_->play(keep_going);
}

Explanation Explainer::of_mark(const Recording& recording, std::uint32_t mark) const {
  constexpr int kMostSteps = 12;
  const WhyChain chain = why_mark(simulation_, story_, mark);
  Explanation explanation;
  explanation.what = chain.what;
  add_sentences(chain, explanation);
  std::set<std::uint32_t> entries;
  for (int i = 0; i < kMostSteps && mark != SentMessage::kNoMark; ++i) {
    const ToldMark& told = story_.marks()[mark];
    if (const std::uint32_t entry = entry_of_mark(recording, story_.marks(), mark); entry != kNone)
      entries.insert(entry);
    if (told.reason.absence) add_absence(recording, *told.reason.absence, entries);
    if (told.reason.message) add_flight(recording, told.reason.message->id, entries);
    mark = told.reason.mark;
  }
  explanation.entries.assign(entries.begin(), entries.end());
  return explanation;
}

Explanation Explainer::why(const Recording& recording, std::uint32_t entry) const {
  const Entry& e = recording.entries[entry];
  std::uint32_t mark = SentMessage::kNoMark;
  if (e.record.kind == RecordKind::missing) mark = mark_of_silence(story_, e.record);
  if (e.record.kind == RecordKind::mark) mark = story_.position_of(MarkId{e.record.about});
  Explanation explanation;
  if (mark != SentMessage::kNoMark) explanation = of_mark(recording, mark);
  const std::vector<std::uint32_t> chain = causes_of(recording, entry);
  if (explanation.sentences.empty()) tell_chain(recording, chain, explanation);
  std::vector<std::uint32_t> both;
  std::set_union(chain.begin(), chain.end(), explanation.entries.begin(), explanation.entries.end(),
                 std::back_inserter(both));
  explanation.entries = std::move(both);
  return explanation;
}

Explanation Explainer::why_field(const Recording& recording, const NodeField& field,
                                 const FieldChange& change) const {
  Explanation explanation;
  std::uint32_t entry = kNone;
  if (change.event) entry = telling_entry(recording, *change.event, field.node);
  const SimTime since = entry == kNone ? kStart : recording.entries[entry].record.time;
  if (entry != kNone) {
    explanation = why(recording, entry);
    explanation.sentences.insert(explanation.sentences.begin(), explanation.what);
  }
  explanation.what = change_sentence(recording, field, change, since);
  return explanation;
}

Explanation Explainer::why_expectation(const Recording& recording, std::size_t expectation) const {
  WhyChain chain = netsplit::why_expectation(simulation_, story_, expectation);
  const bool is_tried = others_ != nullptr && others_->is_over();
  if (chain.is_only_meanwhile && is_tried)
    chain = netsplit::why_expectation(simulation_, story_, expectation, *others_);
  // Its own simulation has the same rows, with its names as sentences have them here.
  const std::vector<RunReport::Expected> judged = judged_expectations(simulation_);
  const RunReport::Expected& row = judged.empty() ? recording.expected[expectation] : judged[expectation];
  Explanation explanation;
  explanation.what = row.says.empty() ? joined(row.mode, ": ", UserText{row.claim, row.claim}) : row.says;
  // When it was first not so, and what was read then.
  if (!row.first.empty()) explanation.sentences.push_back(row.first);
  else if (row.judgement.verdict == Verdict::held)
    explanation.sentences.push_back(
        say(chain.what.empty() && chain.steps.empty() ? kHeldUncontradicted : sentence::expect_verdict_held));
  // What its author says comes first.
  if (row.is_explained) explanation.sentences.push_back(row.meant_to_fail);
  for (const ClientOperation& o : row.operations)
    explanation.sentences.push_back(joined(o.says, ": ", o.span));
  if (!chain.what.empty() && chain.steps.empty()) explanation.sentences.push_back(chain.what);
  if (chain.is_only_meanwhile) explanation.sentences.push_back(say(sentence::why_meanwhile));
  add_sentences(chain, explanation);
  for (const WhyChain& other : chain.also)
    for (const WhyStep& step : other.steps) explanation.sentences.push_back(step.sentence);
  if (chain.mark != SentMessage::kNoMark) explanation.entries = of_mark(recording, chain.mark).entries;
  else if (!chain.steps.empty() && chain.steps.front().fault != kNoFault)
    explanation.entries = deeds_of(recording, chain.steps.front());
  if (broke_off_ || row.judgement.verdict == Verdict::not_reached) return explanation;
  if (!is_tried) {
    explanation.tried = others_ == nullptr ? 0 : others_->share();
    return explanation;
  }
  explanation.otherwise = without_each_fault(simulation_, expectation, *others_);
  if (UserText gap = gap_in_chain(simulation_, story_, expectation, *others_); !gap.empty())
    explanation.otherwise.push_back(std::move(gap));
  return explanation;
}

}  // namespace netsplit::gui
