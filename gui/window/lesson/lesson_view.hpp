#pragma once
// What a newcomer begins with, and what a class sees: what this is about, the question, a large network, what
// happened, and the whole run in one line. Two runs stand side by side, with what each of them came to.

#include <functional>
#include <memory>
#include <string>

#include "gui/model/edit/declared_params.hpp"
#include "gui/window/panes/pane.hpp"

class QLabel;
class QMenu;
class QPushButton;
class QScrollArea;

namespace netsplit::gui {

class MapPane;
class QuestionCard;
class RivalMap;
class StoryPane;
class TimeBar;
class Transport;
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
  /// Its button for the header.
  QWidget* tools() const;
  /// Opens the menu of runs to compare with. `corner` is its top right corner on the screen.
  void offer_rivals(QPoint corner);

  /// The place of the run in a course.
  struct InCourse {
    /// Replaces the scenario's description. May be empty.
    UserText says;
    /// The label of the Next button at the end of the run. Empty outside a course.
    Text way_on;
  };
  void set_course(InCourse place);
  /// The playhead is at the end of a course's run.
  bool leads_to_course() const;

 Q_SIGNALS:
  /// Next was pressed while leads_to_course().
  void end_passed();
  /// Of what is selected.
  void why_asked();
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
  void fill_about();
  void fill_changes();
  void build_panel();
  void go_stop(int by);
  bool compares() const { return desk().rival().has_value(); }
  /// What may run beside this one: a variant by its sentence, or whatever else somebody chooses.
  void fill_rivals();
  void add_rival(const QString& words, const std::function<void()>& act);
  /// The other alternatives of a parameter, each with its sentence, and the table of all.
  void add_alternatives(const DeclaredParam& param);
  /// To where two runs part, once that is known: until then they look alike.
  void show_parting();

  InCourse course_;
  /// The command of the run as the course opened it.
  std::string course_command_;
  /// The scenario whose first moment has been chosen.
  std::string opened_;
  /// Nodes that take no part in the run. The lesson does not name their parameters.
  NodeSet idle_;
  /// The description or a course's task, and the settings that differ from the file.
  QLabel *about_, *changes_;
  QLabel* happened_;
  VersusCard* versus_;
  QuestionCard* card_;
  MapPane* map_;
  RivalMap* rival_map_;
  /// The question and the story.
  QWidget* words_;
  StoryPane* story_;
  TimeBar* bar_;
  Transport* transport_;
  QScrollArea* scroll_;
  QPushButton *next_, *cut_, *why_;
  /// The stop for which the panel was last scrolled to its top. Only compared.
  const Bookmark* scrolled_for_ = nullptr;
  QMenu* rivals_;
  /// Whose parting has been shown.
  std::weak_ptr<const Recording> parted_;
};

}  // namespace netsplit::gui
