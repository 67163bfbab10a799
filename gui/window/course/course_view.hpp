#pragma once
// The pages of a course around its runs: all lessons, and a lesson's introduction, results, summary and
// exercise.

#include <QScrollArea>

#include <cstdint>
#include <optional>
#include <set>
#include <tuple>

#include "gui/window/course/background.hpp"
#include "gui/window/course/sheet.hpp"
#include "gui/window/course/student.hpp"
#include "sim/course/handout.hpp"

namespace netsplit::gui {

class CourseView final : public QScrollArea {
  Q_OBJECT

 public:
  enum class Page : std::uint8_t { lessons, introduction, results, summary, exercise, assignment };

  CourseView(const Desk& desk, Student& student);

  /// Requires an open course, and for all pages but the first a lesson of it.
  void show_page(Page page, const course::Lesson* lesson = nullptr);
  /// Shows the results of one run. Page::results alone means the last run.
  void show_results(const course::Lesson& lesson, std::size_t run);
  /// Throws BadInput.
  void open_assignment(const std::string& file);
  Page page() const { return page_; }
  /// Shows the introduction; or asks for the run, if the student stopped in it.
  void go_on(const course::Lesson& lesson);
  /// Page Down (1) and Page Up (-1): scrolls, and at the end of the page goes to the next one. The results
  /// lead through the further runs and the summary first.
  void turn(int by);
  /// Builds the page again after one of its further runs.
  void come_back() { build(); }

 Q_SIGNALS:
  /// In a review, the answers stay.
  void lesson_run_asked(const netsplit::course::Lesson& lesson, std::size_t run, bool is_review);
  /// A run that is not the lesson's own, and what to look for in it.
  void further_run_asked(const netsplit::course::Lesson& lesson, const netsplit::course::Run& run,
                         const netsplit::UserText& says);
  void scenarios_asked();

 private:
  void build();
  void build_lessons(const Sheet& sheet);
  void build_introduction(const Sheet& sheet);
  void build_results(const Sheet& sheet);
  void build_summary(const Sheet& sheet);
  void build_exercise(const Sheet& sheet);
  void build_assignment(const Sheet& sheet);
  void add_conclusion(const Sheet& sheet);
  void ask_for_assignment();
  /// Asks for the run at which the student stopped, or else for the first one.
  void begin_runs();
  bool has_next_run() const { return run_ + 1 < lesson_->runs.size(); }
  void select(const course::Lesson* lesson, std::size_t run);
  void add_answers(const Sheet& sheet);
  void add_tries(const Sheet& sheet);
  void add_claims(const Sheet& sheet);
  /// Runs the lesson for its true answers, unless they are known.
  void find_answers();
  void save_answers();
  void go_to_next_lesson();
  /// Shows the results of the lesson before, if it is done, and otherwise all lessons.
  void go_to_previous_lesson();
  void open_try(std::size_t position);

  const Desk& desk_;
  Student& student_;
  Page page_ = Page::lessons;
  const course::Lesson* lesson_ = nullptr;
  /// The run whose results are shown.
  std::size_t run_ = 0;
  std::optional<course::Handout> handout_;
  /// The further run of `lesson_` that Page Down opens next.
  std::size_t next_try_ = 0;
  /// The further runs of `lesson_` that were opened.
  std::set<std::size_t> seen_tries_;
  /// The questions of `run_`, or why they are not known. Both are empty until the run is over.
  std::optional<course::Quiz> quiz_;
  UserText trouble_;
  /// The language, projector and dark mode for which the page was built.
  std::tuple<Language, bool, bool> look_;
  /// Replaced with the lesson, so that a late result is dropped.
  std::optional<Background> background_;
};

}  // namespace netsplit::gui
