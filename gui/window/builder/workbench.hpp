#pragma once
// The state that the parts of the builder share: the tree, the selected fault, and the results of other runs.

#include <QObject>

#include <functional>
#include <memory>
#include <vector>

#include "gui/model/builder/endings.hpp"
#include "gui/model/builder/recipes.hpp"
#include "gui/model/builder/system_form.hpp"
#include "gui/window/builder/latest_task.hpp"
#include "gui/window/desk/desk.hpp"
#include "sim/explain/explanation.hpp"

namespace netsplit::gui::builder {

using Edit = std::function<void(Json&)>;

/// A remark on the last edit. It may offer one action.
struct Notice {
  UserText says{};
  Text offer{};
  std::function<void()> accept{};
  bool is_error = false;
  /// The offer takes the focus.
  bool is_urgent = false;
};

class Workbench final : public QObject {
  Q_OBJECT

 public:
  explicit Workbench(Desk& desk);
  Desk& desk() const { return desk_; }
  /// It follows the desk, and runs alternatives, only while it is active.
  void set_active(bool on);

  /// Null until it has been active with an open scenario.
  const std::shared_ptr<const Blueprint>& blueprint() const { return blueprint_; }
  const Json& tree() const { return tree_; }
  /// Makes one step of Undo. Returns the reason if the edit is refused.
  UserText edit(const Edit& change);
  /// The same for a gesture, whose error becomes the notice. Returns whether it was done.
  bool apply(const Edit& change);
  void use_recipe(const Recipe& recipe);
  /// Puts a fault at the playhead. It replaces the other faults, and offers to keep them.
  void draw_fault(std::string_view verb, const NodeSet& nodes);
  void remove_fault();
  /// Offers the unsaved edits that a crashed window has left, if there are any.
  void offer_left_edits();

  /// Looks for the reason of the ending on another thread, and then emits explained().
  void explain();
  /// The part whose settings are open. Without nodes, it is the whole system.
  const Part& part() const { return part_; }
  void select_part(Part part);
  /// Selects the last step, and moves the playhead to its start.
  void show_last_step();

  /// kNoFault if the timeline is empty.
  FaultId fault() const { return fault_; }
  void select_fault(FaultId fault);

  const Notice& notice() const { return notice_; }
  void tell(Notice notice);

  /// These three belong to an earlier edit until is_current().
  const Ending& ending() const { return ending_; }
  const std::vector<Alternative>& alternatives() const { return alternatives_; }
  const UserText& caveat() const { return caveat_; }
  bool is_current() const { return is_current_; }
  /// The endings for other lengths of the selected fault. Empty until they are known.
  const std::vector<EndingSpan>& spans() const { return spans_; }
  bool is_settled() const { return progress_ == Progress::done; }

 Q_SIGNALS:
  /// The tree or the look has changed.
  void edited();
  /// The notice, the selected fault or the results have changed.
  void updated();
  /// A recipe has replaced the whole scenario.
  void system_chosen();
  /// Null if the ending has no number to explain.
  void explained(const netsplit::Explanation* answer);

 private:
  enum class Progress : std::uint8_t { waiting, running, done };
  void follow_desk();
  void run_others();
  void show_first_fault();

  Desk& desk_;
  std::shared_ptr<const Blueprint> blueprint_;
  Json tree_;
  FaultId fault_ = kNoFault;
  Notice notice_;
  Ending ending_;
  UserText caveat_;
  std::vector<Alternative> alternatives_;
  std::vector<EndingSpan> spans_;
  bool is_active_ = false, is_current_ = false;
  Progress progress_ = Progress::waiting;
  Part part_;
  LatestTask task_, reason_;
};

}  // namespace netsplit::gui::builder
