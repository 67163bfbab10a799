#pragma once
// What is to be seen at the playhead, and the question that the scenario asks there: it can be answered, and
// the run shows whether that was right.

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "gui/model/playback/quiz.hpp"
#include "gui/window/panes/pane.hpp"
#include "sim/course/given_answer.hpp"

class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace netsplit::gui {

class QuestionCard final : public Pane {
 public:
  explicit QuestionCard(Desk& desk);
  /// Where there is little height.
  void set_close(bool is_close);

  /// Shows those of the stored answers that were given for the open run, once that run is judged.
  void set_answers(course::Answers answers);
  /// Called after each answer. An answer that comes before the run is judged is passed again with its
  /// verdict.
  std::function<void(const course::GivenAnswer&)> on_answer;

 protected:
  void refresh(Change change) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  using Guess = course::Guess;
  const Bookmark* current() const { return desk().current_stop(); }
  /// Null if the run is not told yet, or has no answer.
  const KnownAnswer* truth(const Bookmark& bookmark) const;
  void fill();
  void fill_look();
  void settle_answers();
  /// Nothing is asked.
  void show_only(const QString& words);
  void make_offers(const Bookmark& bookmark);
  void add_offer(const QString& text, const Guess& guess);
  void wrap_offers();
  void give(const Guess& guess);
  void show_result(const Bookmark& bookmark);
  bool is_at_end() const { return desk().now() >= desk().blueprint()->end(); }
  /// Whether the guess was right, once the run has shown that. Without a guess: the answer, at the end.
  QString verdict_of(const Bookmark& asked) const;
  /// Verdicts on the answers before this question, as far as the run has shown them.
  void show_earlier(const Bookmark& bookmark);
  /// In rows; close together, short ones share a row.
  void place_offers();
  QString words_of(const Question& question, const Guess& guess) const;

  QLabel *place_, *earlier_, *says_, *asks_, *result_;
  QGridLayout* grid_;
  /// With what they say, not broken into lines.
  std::vector<std::pair<QPushButton*, QString>> offers_;
  QLineEdit* number_;
  QLabel* unit_ = nullptr;
  QPushButton* reveal_;
  /// The question whose offers are there, as it is asked.
  QString offered_;
  /// What was said to the questions of the run `of_`, by their wording(), and which were given up.
  std::map<std::string, Guess> guesses_;
  std::set<std::string> revealed_;
  /// These wait for the judged run: stored answers, and the wording() of questions with new ones.
  course::Answers stored_;
  std::set<std::string> unjudged_;
  /// What was typed last, and where, if it answers nothing: an earlier answer stays. Gone when the playhead
  /// or the question is.
  std::pair<SimTime, std::string> refused_;
  std::string of_;
  bool is_close_ = false;
  /// For what the offers have been placed.
  struct Place {
    QString offered;
    int width = 0, letters = 0;
    bool is_close = false;
    friend bool operator==(const Place&, const Place&) = default;
  } placed_;
};

}  // namespace netsplit::gui
