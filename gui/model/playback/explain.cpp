#include "gui/model/playback/explain.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "gui/model/recording/entry_sentence.hpp"
#include "gui/model/recording/words.hpp"
#include "sim/base/say.hpp"
#include "sim/explain/parse_question.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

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

WhySubject subject_of_entry(const Record& record, const Story& story) {
  if (record.kind == RecordKind::missing)
    if (const std::uint32_t mark = mark_of_silence(story, record); mark != SentMessage::kNoMark)
      return MarkLine{{mark}};
  return subject_of_record(record, story);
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

/// The entries of a mark, of the marks that led to it, and of their messages.
std::set<std::uint32_t> entries_behind(std::uint32_t mark, const Recording& recording, const Story& story) {
  constexpr int kMostSteps = 12;
  std::set<std::uint32_t> entries;
  for (int i = 0; i < kMostSteps && mark < story.marks().size(); ++i) {
    const ToldMark& told = story.marks()[mark];
    if (const std::uint32_t entry = entry_of_mark(recording, story.marks(), mark); entry != kNone)
      entries.insert(entry);
    if (told.reason.absence) add_absence(recording, *told.reason.absence, entries);
    if (told.reason.message) add_flight(recording, told.reason.message->id, entries);
    mark = told.reason.mark;
  }
  return entries;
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

ShownExplanation explain_entry(const Explainer& explainer, const Recording& recording, std::uint32_t entry,
                               const std::optional<WhySubject>& subject) {
  const Entry& asked = recording.entries[entry];
  ShownExplanation shown{
      explainer.explain(subject ? *subject : subject_of_entry(asked.record, explainer.story()))};
  // The title must not change when the explainer finds the record.
  if (std::holds_alternative<Record>(shown.subject))
    shown.what = {happening(recording, asked, Language::english),
                  happening(recording, asked, Language::spanish)};
  std::set<std::uint32_t> entries;
  if (const auto* const line = std::get_if<MarkLine>(&shown.subject))
    entries = entries_behind(line->marks.front(), recording, explainer.story());
  for (const std::uint32_t cause : causes_of(recording, entry)) entries.insert(cause);
  shown.entries.assign(entries.begin(), entries.end());
  return shown;
}

ShownExplanation explain_verdict(const Explainer& explainer, const Recording& recording,
                                 std::size_t expectation) {
  ShownExplanation shown{explainer.explain(ExpectationIndex{expectation})};
  const WhyChain& chain = shown.chain;
  std::set<std::uint32_t> entries = entries_behind(chain.mark, recording, explainer.story());
  for (const causes::Analysis::Step& step : shown.analysis.steps)
    if (step.kind == "sent") add_flight(recording, step.event, entries);
  shown.entries.assign(entries.begin(), entries.end());
  if (chain.mark == SentMessage::kNoMark && !chain.steps.empty() && chain.steps.front().fault != kNoFault)
    shown.entries = deeds_of(recording, chain.steps.front());
  return shown;
}

ShownExplanation explain_change(const Explainer& explainer, const Recording& recording,
                                const NodeField& field, const FieldChange& change) {
  const std::uint32_t entry = change.event ? telling_entry(recording, *change.event, field.node) : kNone;
  ShownExplanation shown = entry == kNone ? ShownExplanation() : explain_entry(explainer, recording, entry);
  shown.what = change_sentence(recording, field, change,
                               entry == kNone ? kStart : recording.entries[entry].record.time);
  return shown;
}

}  // namespace netsplit::gui
