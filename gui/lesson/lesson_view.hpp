#pragma once
// What a newcomer begins with, and what a class sees: what this is about, the question, a large network, what
// happened, and the whole run in one line. Two runs stand side by side, with what each of them came to.

#include <functional>
#include <memory>
#include <string>

#include "gui/model/edit/declared_params.hpp"
#include "gui/pane.hpp"

class QBoxLayout;
class QComboBox;
class QLabel;
class QMenu;
class QPushButton;

namespace netsplit::gui {

class MapPane;
class QuestionCard;
class RivalMap;
class StoryPane;
class TimeBar;
class VersusCard;

class LessonView final : public Pane {
  Q_OBJECT

 public:
  explicit LessonView(Desk& desk);
  MapPane& map() { return *map_; }
  RivalMap& rival_map() { return *rival_map_; }
  /// The line of the story that is marked, where nothing is selected: "Why?" is asked of it.
  void select_current();

  QuestionCard& card() { return *card_; }

  /// The place of the run in a course.
  struct InCourse {
    /// They replace the scenario's title and description. `heading` is empty outside a course.
    UserText heading, says;
    /// The label of the Next button at the end of the run.
    Text way_on;
  };
  void set_course(InCourse place);
  /// The playhead is at the end of a course's run.
  bool leads_to_course() const;

 Q_SIGNALS:
  /// Next was pressed while leads_to_course().
  void end_passed();
  /// Somebody wants to see everything.
  void panes_asked();
  /// Of what is selected.
  void why_asked();
  /// By its name; empty: the base.
  void variant_asked(const QString& name);
  /// Another seed or setting is to be chosen, and run beside this one.
  void rival_asked();

 protected:
  void refresh(Change change) override;
  void resizeEvent(QResizeEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  /// What the playhead decides.
  void fill();
  /// What language, letters and room decide: where few lines of text have room above each other, all comes
  /// closer together.
  void fill_look();
  void fill_about(int most_lines);
  void fill_variants();
  void go_stop(int by);
  bool compares() const { return desk().rival().has_value(); }
  /// One run with its story, or two.
  void fill_runs();
  /// What may run beside this one: a variant by its sentence, or whatever else somebody chooses.
  void fill_rivals();
  void add_rival(const QString& words, const std::function<void()>& act);
  /// The other alternatives of a parameter, each with its sentence, and the table of all.
  void add_alternatives(const DeclaredParam& param);
  /// To where two runs part, once that is known: until then they look alike.
  void show_parting();
  /// To the next faster or slower of a few speeds.
  void change_speed(int by);

  InCourse course_;
  /// The command of the run as the course opened it.
  std::string course_command_;
  /// The scenario whose first moment has been chosen.
  std::string opened_;
  /// Nodes that take no part in the run. The lesson does not name their parameters.
  NodeSet idle_;
  QLabel *about_, *speed_, *clock_;
  /// Of the file: a mistake, its twin and its remedy.
  QComboBox* variants_;
  VersusCard* versus_;
  QuestionCard* card_;
  MapPane* map_;
  RivalMap* rival_map_;
  /// The question and the story.
  QWidget* words_;
  StoryPane* story_;
  TimeBar* bar_;
  /// The network, and the words beside it.
  QBoxLayout* middle_;
  QPushButton *back_, *play_, *next_, *slower_, *faster_, *cut_, *why_, *compare_, *panes_;
  QMenu* rivals_;
  /// Whose parting has been shown.
  std::weak_ptr<const Recording> parted_;
};

}  // namespace netsplit::gui
