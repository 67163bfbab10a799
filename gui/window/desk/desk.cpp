#include "gui/window/desk/desk.hpp"

#include <QApplication>

#include <algorithm>
#include <utility>

#include "gui/model/edit/read_draft.hpp"
#include "gui/model/recording/words.hpp"
#include "sim/base/display.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::gui {
namespace {

/// Between two pictures while the run plays. Unit: milliseconds.
constexpr int kFrame = 16;
constexpr qint64 kLongestFrame = 250;

}  // namespace

Desk::Desk(Language language, QObject* parent)
    : QObject(parent),
      language_(language),
      system_palette_(QApplication::palette()),
      theme_(Theme::of(system_palette_, false)),
      engine_(
          {.recorded =
               [this](std::shared_ptr<const Recording> recording) {
                 QMetaObject::invokeMethod(
                     this, [this, recording] { heard_recording(recording); }, Qt::QueuedConnection);
               },
           .halted =
               [this](const std::shared_ptr<const Blueprint>& of) {
                 QMetaObject::invokeMethod(this, [this, of] { heard_halt(of); }, Qt::QueuedConnection);
               },
           .looked =
               [this](std::shared_ptr<const Moment> moment) {
                 QMetaObject::invokeMethod(
                     this, [this, moment] { heard_moment(moment); }, Qt::QueuedConnection);
               },
           .told =
               [this](std::shared_ptr<const Lesson> lesson) {
                 QMetaObject::invokeMethod(
                     this, [this, lesson] { heard_lesson(lesson); }, Qt::QueuedConnection);
               },
           .tried =
               [this] { QMetaObject::invokeMethod(this, [this] { heard_trial(); }, Qt::QueuedConnection); },
           .failed =
               [this](const std::shared_ptr<const Blueprint>& of, const std::string& what) {
                 QMetaObject::invokeMethod(
                     this,
                     [this, of, what] {
                       if (of == blueprint_) heard_trouble(what);
                     },
                     Qt::QueuedConnection);
               }}) {
  QApplication::setPalette(theme_.palette(system_palette_));
  player_.setInterval(kFrame);
  connect(&player_, &QTimer::timeout, this, &Desk::tick);
}

Desk::~Desk() = default;

QString Desk::text(const Text& text) const {
  const std::string_view words = text.in(language_);
  return QString::fromUtf8(words.data(), static_cast<qsizetype>(words.size()));
}

QString Desk::text(const UserText& text) const {
  const std::string& words = text.in(language_);
  if (!is_lesson_ || !blueprint_) return QString::fromStdString(words);
  return QString::fromStdString(with_display_words(words, blueprint_->scenario.words, language_));
}

void Desk::set_lesson_mode(bool on) {
  if (std::exchange(is_lesson_, on) != on) Q_EMIT changed(Change::look);
}

QString Desk::time_text(SimTime t) const {
  return QString::fromStdString(blueprint_ ? place_text(t, *blueprint_, language_)
                                           : duration_text(t.time_since_epoch(), language_));
}

Problems Desk::open(const std::string& path, const Overrides& overrides) {
  Problems problems;
  Draft draft = read_draft(path, overrides, problems);
  if (draft.has_tree()) problems.add(open(std::move(draft)));
  return problems;
}

Problems Desk::open(Draft draft) {
  draft.use_programs(programs_);
  play(false);
  if (draft.path() != draft_.path()) select({});
  const Place before = std::exchange(place_, {});
  const auto rival = std::exchange(rival_, std::nullopt);
  Problems problems = take(std::move(draft));
  if (problems.has_errors()) {
    place_ = before;
    rival_ = rival;
  } else {
    before_ = nullptr;
  }
  return problems;
}

Problems Desk::take(Draft draft) {
  Problems problems;
  auto blueprint = draft.blueprint(problems);
  if (!blueprint) return problems;
  draft_ = std::move(draft);
  blueprint_ = std::move(blueprint);
  bookmarks_ = bookmarks_of(blueprint_->scenario);
  recording_ = nullptr;
  moment_ = nullptr;
  lesson_ = nullptr;
  highlighted_.clear();
  explanation_ = {};
  selection_.entry = selection_.expectation = kNone;
  if (selection_.node != kNobody && selection_.node.index() >= blueprint_->scenario.node_count())
    selection_ = {};
  ++generation_;
  unanswered_ = 0;
  trouble_.clear();
  waits_ = wants_more_ = false;
  place_ = {std::nullopt, std::min(place_.time, blueprint_->end()), place_.bookmark};
  rescue_.keep(draft_);
  opened_.start();
  played_ = 0;
  is_halted_ = false;
  engine_.open(blueprint_, asks_first_ && draft_.path() != agreed_);
  want(place_);
  // One that was still being made was forgotten with the run before.
  if (rival_ && !rival_->other.recording) rival_.reset();
  if (rival_) measure_rival();
  return problems;
}

Problems Desk::change(const std::function<void(Json&)>& edit) {
  if (!blueprint_) return {};
  Draft draft = draft_;
  draft.edit(edit);
  const auto before = blueprint_;
  Problems problems = take(std::move(draft));
  if (problems.has_errors()) return problems;
  before_ = before;
  if (blueprint_->scenario.hash == before->scenario.hash) draft_.keep_run();
  return problems;
}

Problems Desk::annotate(const std::function<void(Json&)>& edit) {
  if (!blueprint_) return {};
  Draft draft = draft_;
  draft.annotate(edit);
  return take_notes(std::move(draft));
}

Problems Desk::take_notes(Draft draft) {
  Problems problems;
  const auto blueprint = draft.blueprint(problems);
  if (!blueprint) return problems;
  draft_ = std::move(draft);
  rescue_.keep(draft_);
  bookmarks_ = bookmarks_of(blueprint->scenario);
  Q_EMIT changed(Change::moment);
  return problems;
}

void Desk::turn_to(Draft draft) {
  if (draft.has_tree_of(draft_)) take_notes(std::move(draft));
  else take(std::move(draft));
}

void Desk::undo() {
  Draft draft = draft_;
  draft.undo();
  if (draft_.can_undo()) turn_to(std::move(draft));
}

void Desk::redo() {
  Draft draft = draft_;
  draft.redo();
  if (draft_.can_redo()) turn_to(std::move(draft));
}

void Desk::save(const std::string& path) {
  draft_.save(path);
  rescue_.keep(draft_);
  Q_EMIT changed(Change::look);
}

std::string Desk::command() const {
  const Overrides& overrides = draft_.overrides();
  std::string line = "./netsplit gui " + shell_word(draft_.path()) + program_flags(draft_.programs());
  if (overrides.seed) line += fmt::format(" --seed {}", *overrides.seed);
  if (!overrides.variant.empty()) line += " --variant " + shell_word(overrides.variant);
  for (const std::string& set : overrides.sets) line += " --set " + shell_word(set);
  return fmt::format("{} --event {}", line, moment_ ? moment_->event : 0);
}

void Desk::heard_recording(std::shared_ptr<const Recording> recording) {
  if (recording->blueprint != blueprint_) return;
  recording_ = std::move(recording);
  Q_EMIT changed(Change::run);
}

void Desk::heard_halt(const std::shared_ptr<const Blueprint>& of) {
  if (of != blueprint_) return;
  played_ += opened_.elapsed();
  is_halted_ = true;
  Q_EMIT changed(Change::run);
}

void Desk::halt(bool on) {
  engine_.halt(on);
  if (on || !is_halted_) return;
  agreed_ = draft_.path();
  is_halted_ = false;
  opened_.start();
  Q_EMIT changed(Change::run);
}

void Desk::heard_moment(std::shared_ptr<const Moment> moment) {
  if (moment->blueprint != blueprint_) return;
  if (rival_ && rival_->player) look_at_rival(std::move(moment));
  else take_moment(std::move(moment));
}

void Desk::take_moment(std::shared_ptr<const Moment> moment) {
  moment_ = std::move(moment);
  trouble_.clear();
  waits_ = false;
  if (place_.event) place_.time = moment_->time;
  if (std::exchange(wants_more_, false)) want(place_);
  Q_EMIT changed(Change::moment);
}

void Desk::heard_lesson(std::shared_ptr<const Lesson> lesson) {
  if (lesson->blueprint != blueprint_) return;
  lesson_ = std::move(lesson);
  Q_EMIT changed(Change::run);
}

void Desk::want_lessons() {
  if (!std::exchange(wants_lessons_, true)) engine_.tell_lessons();
}

void Desk::heard_trouble(std::string what) {
  trouble_ = std::move(what);
  waits_ = wants_more_ = false;
  play(false);
}

void Desk::want(Place place) {
  place_ = place;
  if (std::exchange(waits_, true)) wants_more_ = true;
  else engine_.seek(place, selection_.node);
}

void Desk::seek(SimTime t, std::size_t nth) {
  if (!blueprint_) return;
  const SimTime to = std::clamp(t, kStart, blueprint_->end());
  let_go(to);
  want({std::nullopt, to, nth});
  // While it plays, the next moment is told when it is there: each picture is drawn once.
  if (!is_playing()) Q_EMIT changed(Change::moment);
}

void Desk::seek_event(std::uint64_t event) {
  if (!blueprint_) return;
  SimTime time = place_.time;
  if (recording_) time = recording_->time_of(event).value_or(time);
  let_go(time);
  want({event, time});
  Q_EMIT changed(Change::moment);
}

void Desk::let_go(SimTime t) {
  if (selection_.entry == kNone || !recording_ || selection_.entry >= recording_->entries.size()) return;
  if (!explanation_.what.empty()) return;
  const Entry& entry = recording_->entries[selection_.entry];
  SimTime begin = entry.record.time, end = begin;
  if (entry.detail != kNone && entry.record.kind != RecordKind::mark) {
    begin = recording_->flights[entry.detail].sent;
    end = recording_->flights[entry.detail].ended;
  }
  if (t < begin || t > end) select({selection_.node, selection_.to, kNone});
}

void Desk::go_to(std::uint32_t entry) {
  if (!recording_ || entry >= recording_->entries.size()) return;
  const Entry& at = recording_->entries[entry];
  select({at.record.node, kNobody, entry});
  seek_event(at.event);
}

void Desk::step(int by) {
  if (!recording_) return;
  if (is_lesson_ && !explanation_.steps.empty())
    return go_to_answer_step(explanation_.step ? *explanation_.step + static_cast<std::size_t>(by) : 0);
  const std::uint64_t here = place_.event ? *place_.event : moment_ ? moment_->event : 0;
  const std::uint64_t back = std::min<std::uint64_t>(here, static_cast<std::uint64_t>(std::max(-by, 0)));
  const std::uint64_t there =
      std::min(here - back + static_cast<std::uint64_t>(std::max(by, 0)), recording_->events);
  const auto entry = static_cast<std::uint32_t>(recording_->first_of(there));
  const bool listed = entry < recording_->entries.size() && recording_->entries[entry].event == there;
  if (selection_.entry != kNone && listed) go_to(entry);
  else seek_event(there);
}

void Desk::play(bool on) {
  if (on && blueprint_ && now() >= blueprint_->end() && next_halt() == nullptr) seek(kStart);
  since_.start();
  if (on) player_.start();
  else player_.stop();
  Q_EMIT changed(Change::moment);
}

void Desk::set_speed(double speed) { speed_ = std::clamp(speed, 0.001, 1000.0); }

void Desk::tick() {
  if (!blueprint_ || waits_) return;
  // As fast as it says, also when pictures take longer than a frame; a long halt is not made up for.
  const qint64 passed = std::clamp<qint64>(since_.restart(), 1, kLongestFrame);
  const auto by = Duration{static_cast<std::int64_t>(speed_ * static_cast<double>(passed) * 1e6)};
  const SimTime to = now() + by;
  const Bookmark* stop = next_halt();
  const bool halts = stop != nullptr && kStart + stop->at <= to;
  if (halts || to >= blueprint_->end()) play(false);
  if (halts) seek(*stop);
  else seek(to);
}

const Bookmark* Desk::current_stop() const {
  for (std::size_t i = reached(bookmarks_); i-- > 0;)
    if (!bookmarks_[i].words().empty()) return &bookmarks_[i];
  return nullptr;
}

const Bookmark* Desk::next_halt() const {
  if (!is_lesson_) return nullptr;
  const auto& stops = this->stops();
  const auto first = stops.begin() + static_cast<std::ptrdiff_t>(reached(stops));
  const auto found =
      std::find_if(first, stops.end(), [](const Bookmark& stop) { return !stop.words().empty(); });
  // A setting may have made the run shorter.
  return found == stops.end() || kStart + found->at > blueprint_->end() ? nullptr : &*found;
}

void Desk::select(Selection selection) {
  if (selection == selection_) return;
  const bool other_node = selection.node != selection_.node;
  selection_ = selection;
  highlighted_.clear();
  forget_explanation();
  if (other_node && blueprint_) want(place_);
  Q_EMIT changed(Change::selection);
}

void Desk::highlight(std::vector<std::uint32_t> entries) {
  highlighted_ = std::move(entries);
  Q_EMIT changed(Change::selection);
}

void Desk::set_language(Language language) {
  language_ = language;
  Q_EMIT changed(Change::look);
}

void Desk::set_projector(bool on) {
  theme_ = Theme::of(system_palette_, on);
  QApplication::setPalette(theme_.palette(system_palette_));
  Q_EMIT changed(Change::look);
}

void Desk::set_shows_routine(bool on) {
  shows_routine_ = on;
  Q_EMIT changed(Change::look);
}

void Desk::set_hides_future(bool on) {
  hides_future_ = on;
  Q_EMIT changed(Change::look);
}

bool Desk::is_settled() const {
  if (!trouble_.empty()) return true;
  return recording_ != nullptr && (recording_->is_over || recording_->failure) && moment_ != nullptr &&
         !waits_ && unanswered_ == 0 && !explanation_.progress && (!wants_lessons_ || lesson_ != nullptr);
}

}  // namespace netsplit::gui
