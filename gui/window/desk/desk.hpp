#pragma once
// The state that all panes share: one scenario, its run, the playhead and what is selected. Every pane reads
// it, and hears when it changes; so all panes show the same.

#include <QElapsedTimer>
#include <QObject>
#include <QString>
#include <QTimer>

#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/catalogue/autosave.hpp"
#include "gui/model/edit/draft.hpp"
#include "gui/model/playback/bookmarks.hpp"
#include "gui/model/playback/explain.hpp"
#include "gui/model/playback/lesson.hpp"
#include "gui/model/playback/run_comparison.hpp"
#include "gui/model/recording/moment.hpp"
#include "gui/model/recording/recording.hpp"
#include "gui/window/desk/engine.hpp"
#include "gui/window/look/theme.hpp"
#include "sim/base/say.hpp"

namespace netsplit::gui {

/// The selection of the panes: a node, a link (node and to), an entry of the recording, or an expectation.
struct Selection {
  NodeId node = kNobody;
  NodeId to = kNobody;
  std::uint32_t entry = kNone;
  /// Position in the scenario.
  std::uint32_t expectation = kNone;
  friend bool operator==(const Selection&, const Selection&) = default;
};

/// Another run that is looked at beside the one that is open.
struct Rival {
  std::string title;
  /// Recordings are null while they are being made.
  Outcome own, other;
  /// What happened in the other one, and its state at the playhead; null until they are there.
  std::shared_ptr<const Lesson> lesson;
  std::shared_ptr<const Moment> moment;
  /// Whoever looks at both wants to be led to where they part.
  bool leads = false;
  /// Where they part.
  std::vector<Bookmark> stops;
  /// For the engine's thread.
  std::shared_ptr<Player> player;
  // Nothing while they are, and if the runs are the same.
  std::optional<Divergence> parting;
  std::optional<Difference> difference;
  /// Requires a parting.
  SimTime parts_at() const { return difference ? difference->time : parting->time; }
};

/// A run as panes draw it: the open one, or the one beside it. Recording and moment may be null.
enum class Which : std::uint8_t { own, rival };
struct RunInSight {
  std::shared_ptr<const Blueprint> blueprint;
  std::shared_ptr<const Recording> recording;
  std::shared_ptr<const Moment> moment;
};

enum class Change {
  run,        ///< another run, or more of it: recording(), lesson()
  moment,     ///< the state at the playhead: moment()
  selection,  ///< selection(), highlighted()
  look,       ///< language(), theme(), hides_future(), shows_routine()
};

/// For a user's text on a button or in a menu, where Qt takes & as the mark of a shortcut.
inline QString without_mnemonic(QString text) { return text.replace(QLatin1Char('&'), QStringLiteral("&&")); }

class Desk : public QObject {
  Q_OBJECT

 public:
  explicit Desk(Language language, QObject* parent = nullptr);
  ~Desk() override;

  // State. Recording and moment may be null; a moment may still be one of the run before.
  const Draft& draft() const { return draft_; }
  const LoadedPrograms& programs() const { return programs_; }
  /// They apply from the next open() on. The open run keeps its own.
  void use_programs(LoadedPrograms programs) { programs_ = std::move(programs); }
  const std::shared_ptr<const Blueprint>& blueprint() const { return blueprint_; }
  const std::shared_ptr<const Recording>& recording() const { return recording_; }
  const std::shared_ptr<const Moment>& moment() const { return moment_; }
  /// How long the open run has been played until now, by the clock on the wall.
  Duration recorded_for() const {
    return std::chrono::milliseconds{played_ + (is_halted_ ? 0 : opened_.elapsed())};
  }
  /// Runs that would take minutes wait for halt(false), once for each scenario. Not so unless it is said.
  void set_asks_first(bool on) { asks_first_ = on; }
  /// The run is not played on.
  bool is_halted() const { return is_halted_; }
  void halt(bool on);
  /// Null until it is there; it comes after the recording, to those who want it.
  const std::shared_ptr<const Lesson>& lesson() const { return lesson_; }
  void want_lessons();
  const Selection& selection() const { return selection_; }
  /// Entries that explain what is selected: the rest is drawn dim while there are any. Ascending.
  const std::vector<std::uint32_t>& highlighted() const { return highlighted_; }
  Language language() const { return language_; }
  const Theme& theme() const { return theme_; }
  /// Panes draw nothing that lies after the playhead.
  bool hides_future() const { return hides_future_; }
  bool shows_routine() const { return shows_routine_; }
  /// Turns sentences into a QString in the window's language.
  QString text(const Text& text) const;
  /// A lesson has the display names of the scenario's `words`. Other panes keep the names of the file.
  QString text(const UserText& text) const;
  template <class... A>
  QString text(const Text& sentence, const A&... arguments) const {
    return QString::fromStdString(format(language_, sentence, arguments...));
  }
  /// "12.384 s"
  QString time_text(SimTime t) const;

  // The scenario. All return its problems; with errors nothing has changed.
  Problems open(const std::string& path, const Overrides& overrides);
  Problems open(Draft draft);
  /// An edit of the scenario, made by `edit` on its tree; it can be undone. The run begins anew and the
  /// playhead stays where it is.
  Problems change(const std::function<void(Json&)>& edit);
  /// An edit that changes nothing of the run: of bookmarks. It can be undone; nothing begins anew.
  Problems annotate(const std::function<void(Json&)>& edit);
  void undo();
  void redo();
  /// In the order of time.
  const std::vector<Bookmark>& bookmarks() const { return bookmarks_; }
  /// Throws OutputError.
  void save(const std::string& path);
  /// The command that opens this scenario at this place; of the saved file when it was edited.
  std::string command() const;

  // Two runs side by side; all of it is told with Change::run.
  const std::optional<Rival>& rival() const { return rival_; }
  /// Keeps the run as it is now beside another one, which loses what its timeline has after the playhead.
  void fork();
  /// The run before the last edit by hand beside this one. Requires has_before().
  void compare_with_before();
  bool has_before() const { return before_ != nullptr; }
  /// Runs the same draft with other overrides beside it; `leads`: a lesson goes to where they part. With
  /// errors nothing has changed.
  Problems compare_with(const Overrides& overrides, bool leads = true);
  void drop_rival();
  /// Both are of the same instant. All of it is null if there is no such run.
  RunInSight in_sight(Which run) const;

  // Time.
  /// In a lesson, a run that plays halts where there is something to see or to answer; two of them, where
  /// they part.
  void set_lesson_mode(bool on);
  bool is_lesson_mode() const { return is_lesson_; }
  const std::vector<Bookmark>& stops() const { return rival_ && is_lesson_ ? rival_->stops : bookmarks_; }
  /// The next of stops(), or the one before; null if there is none.
  const Bookmark* next_stop(int by) const { return next_bookmark(stops(), now(), by, place_.bookmark); }
  /// How many of stops(), or of bookmarks(), the playhead has reached.
  std::size_t reached(const std::vector<Bookmark>& some) const {
    return count_reached(some, now(), place_.bookmark);
  }
  /// The last bookmark with words at or before the playhead; null before the first.
  const Bookmark* current_stop() const;
  /// The bookmark at exactly this place; null if there is none.
  const Bookmark* bookmark_here() const { return bookmark_at(bookmarks_, now(), place_.bookmark); }
  /// Where the playhead is; it may be ahead of moment() for a while.
  SimTime now() const { return place_.time; }
  void seek(SimTime t) { seek(t, t == now() ? place_.bookmark : 0); }
  /// To one of several bookmarks of one moment.
  void seek(SimTime t, std::size_t nth);
  /// To one of stops().
  void seek(const Bookmark& stop) { seek(kStart + stop.at, nth_of(stops(), stop)); }
  void seek_event(std::uint64_t event);
  /// To the event of an entry, and selects it.
  void go_to(std::uint32_t entry);
  /// One event on or back. Where an entry is selected, the selection goes along.
  void step(int by);
  bool is_playing() const { return player_.isActive(); }
  void play(bool on);
  /// Simulated seconds a second. Range [0.001, 1000].
  double speed() const { return speed_; }
  void set_speed(double speed);

  void select(Selection selection);
  void highlight(std::vector<std::uint32_t> entries);
  // "Why?": the answer comes with Change::selection, highlighted.
  void explain(std::uint32_t entry);
  void explain_expectation(std::size_t expectation);
  /// Explains a field as it is at the playhead.
  void explain_field(const NodeField& field);
  /// Shows an answer. One that this desk has not asked for must be complete.
  void show(ShownExplanation explanation);
  /// The last answer; empty if nothing was asked, or nothing tells. One that is not certain yet is followed
  /// by a better one, with Change::selection too.
  const ShownExplanation& explanation() const { return explanation_; }
  /// The step of the answer that the scene shows.
  std::optional<std::size_t> answer_step() const { return explanation_.step; }
  /// Moves the playhead to a step of the answer. Does nothing if there is no such step.
  void go_to_answer_step(std::size_t step);
  /// What is selected stays so.
  void leave_explanation();
  void set_language(Language language);
  void set_projector(bool on);
  void set_hides_future(bool on);
  void set_shows_routine(bool on);

  /// As ask(), for a task that takes the run's explainer too.
  template <class Task, class Done>
  void ask_explainer(Task task, Done done) {
    ask([this, task = std::move(task)](Player& player) { return task(engine_.explainer(), player); },
        std::move(done));
  }
  /// Runs `task` with the recorded run on the engine's thread, and `done` with what it returns on this one;
  /// not at all if another run is opened before, or if it throws: then trouble() says what.
  template <class Task, class Done>
  void ask(Task task, Done done) {
    ++unanswered_;
    engine_.ask(
        [this, generation = generation_, task = std::move(task), done = std::move(done)](Player& player) {
          std::optional<decltype(task(player))> result;
          std::string trouble;
          try {
            result = task(player);
          } catch (const std::exception& error) {
            trouble = error.what();
          }
          QMetaObject::invokeMethod(
              this,
              [this, generation, done, trouble, result = std::move(result)]() mutable {
                if (generation != generation_) return;
                --unanswered_;
                if (result) done(std::move(*result));
                else heard_trouble(trouble);
              },
              Qt::QueuedConnection);
        });
  }

  /// The error that a protocol threw when it was made or last looked at; empty if it did not. One that it
  /// throws while it runs is the recording's failure.
  const std::string& trouble() const { return trouble_; }
  /// Unsaved edits of the open scenario that a window left which broke off: a file, or empty.
  std::string left_edits() const { return rescue_.left_of(draft_.path()); }

  /// The playhead's state is there, the whole run on record, its lesson where one is wanted, and nothing that
  /// was asked is unanswered; or there is trouble.
  bool is_settled() const;

 Q_SIGNALS:
  void changed(netsplit::gui::Change change);

 private:
  Problems take(Draft draft);
  /// One that differs in its annotations only: the run stays.
  Problems take_notes(Draft draft);
  /// Another version of the open one.
  void turn_to(Draft draft);
  void heard_halt(const std::shared_ptr<const Blueprint>& of);
  void heard_recording(std::shared_ptr<const Recording> recording);
  void heard_moment(std::shared_ptr<const Moment> moment);
  void heard_lesson(std::shared_ptr<const Lesson> lesson);
  void heard_trouble(std::string what);
  void want(Place place);
  /// Clears the selection of an entry that is not at time t, unless it is explained: panes show the playhead.
  /// A message counts while it is under way.
  void let_go(SimTime t);
  void compare_with(std::shared_ptr<const Blueprint> blueprint, std::string title);
  void measure_rival();
  /// Shows it at the time of this run's moment, and both together.
  void look_at_rival(std::shared_ptr<const Moment> own);
  void take_moment(std::shared_ptr<const Moment> moment);
  void explain_by(std::function<ShownExplanation(const Explainer&, Player&)> ask_for);
  void heard_trial();
  void forget_explanation();
  void tick();
  /// The next stop that has something to read; null if there is none.
  const Bookmark* next_halt() const;

  Draft draft_;
  LoadedPrograms programs_;
  std::shared_ptr<const Blueprint> blueprint_;
  std::vector<Bookmark> bookmarks_;
  std::shared_ptr<const Recording> recording_;
  std::shared_ptr<const Moment> moment_;
  std::shared_ptr<const Lesson> lesson_;
  bool wants_lessons_ = false;
  Place place_;
  /// A state that was asked for has not come yet; another one is wanted after it.
  bool waits_ = false, wants_more_ = false;
  Selection selection_;
  std::vector<std::uint32_t> highlighted_;
  std::optional<Rival> rival_;
  /// As it was before the last edit by hand.
  std::shared_ptr<const Blueprint> before_;
  ShownExplanation explanation_;
  /// The last question. It is asked again while its answer improves.
  std::function<ShownExplanation(const Explainer&, Player&)> question_;
  Language language_;
  QPalette system_palette_;
  Theme theme_;
  bool hides_future_ = false, shows_routine_ = false, is_lesson_ = false;
  QTimer player_;
  /// The last picture of a run that plays.
  QElapsedTimer since_;
  /// When the run was opened.
  QElapsedTimer opened_;
  /// Before it was halted last. Unit: milliseconds.
  qint64 played_ = 0;
  bool asks_first_ = false, is_halted_ = false;
  /// The scenario that somebody wanted to be run, however long it takes.
  std::string agreed_;
  double speed_ = 1;
  /// The number of the run that is open.
  std::uint64_t generation_ = 0;
  /// Tasks of it that are not done.
  std::size_t unanswered_ = 0;
  std::string trouble_;
  Rescue rescue_{rescue_folder()};
  // Last: its thread ends before the rest does.
  Engine engine_;
};

}  // namespace netsplit::gui
