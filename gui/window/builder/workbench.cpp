#include "gui/window/builder/workbench.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "gui/model/builder/repair.hpp"
#include "gui/model/builder/result_explainer.hpp"
#include "gui/model/builder/tools.hpp"
#include "gui/model/builder/values.hpp"
#include "gui/model/edit/action_words.hpp"
#include "gui/model/edit/setup.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kBenchLeft{"Another window has left unsaved work.", "Otra ventana dejó trabajo sin guardar."};
constexpr Text kBenchRestore{"Restore it", "Recuperarlo"};

}  // namespace

Workbench::Workbench(Desk& desk) : desk_(desk) {
  connect(&desk, &Desk::changed, this, [this](Change change) {
    follow_desk();
    if (change == Change::look && is_active_ && blueprint_) Q_EMIT edited();
  });
}

void Workbench::set_active(bool on) {
  is_active_ = on;
  if (on) desk_.want_lessons();
  else reason_.cancel();
  if (!on && progress_ == Progress::running) {
    task_.cancel();
    progress_ = Progress::waiting;
  }
  follow_desk();
  if (!on || !blueprint_) return;
  Q_EMIT edited();
  if (desk_.now() == kStart) show_first_fault();
}

void Workbench::follow_desk() {
  if (!is_active_ || !desk_.blueprint()) return;
  if (blueprint_ != desk_.blueprint()) {
    task_.cancel();
    reason_.cancel();
    if (!blueprint_ || blueprint_->scenario.name != desk_.blueprint()->scenario.name ||
        blueprint_->scenario.node_count() != desk_.blueprint()->scenario.node_count())
      part_ = {};
    blueprint_ = desk_.blueprint();
    tree_ = desk_.draft().settled_tree();
    progress_ = Progress::waiting;
    is_current_ = false;
    spans_.clear();
    notice_ = {};
    if (fault_ == kNoFault || fault_.index() >= blueprint_->steps.size())
      fault_ = blueprint_->steps.empty() ? kNoFault : FaultId{0};
    Q_EMIT edited();
    Q_EMIT updated();
  }
  // The scene comes first. A run that waits for the user's consent has no moment.
  if (progress_ == Progress::waiting && desk_.moment()) run_others();
}

void Workbench::run_others() {
  progress_ = Progress::running;
  task_.start([this, tree = tree_, blueprint = blueprint_, fault = fault_,
               has_endings = is_current_](const LatestTask::Ticket& ticket) {
    const GoOn go_on = [&] { return ticket.is_wanted(); };
    if (!has_endings) {
      const std::vector<Alternative> all = every_alternative(tree, blueprint, go_on);
      const auto own = std::ranges::find(all, true, &Alternative::is_chosen);
      ticket.post([this, all, caveat = caveat_of(all, tree, *blueprint),
                   ending = own == all.end() ? ending_of(tree, *blueprint, go_on) : own->ending] {
        alternatives_ = all;
        ending_ = ending;
        caveat_ = caveat;
        is_current_ = true;
        Q_EMIT updated();
      });
    }
    std::vector<EndingSpan> spans;
    if (has_free_length(fault, *blueprint))
      spans = endings_by_length(tree, *blueprint, fault, blueprint->steps[fault.index()].at, go_on);
    ticket.post([this, spans] {
      spans_ = spans;
      progress_ = Progress::done;
      Q_EMIT updated();
    });
  });
}

UserText Workbench::edit(const Edit& change) {
  // The forms are out of date for a moment after Undo.
  if (blueprint_ != desk_.blueprint()) {
    follow_desk();
    return {};
  }
  const auto before = blueprint_;
  Problems problems;
  UserText remarks;
  try {
    Json next = desk_.draft().settled_tree();
    change(next);
    // Another name means another scenario, which comes as it is.
    if (field_text(next.find("name")) == field_text(tree_.find("name")))
      remarks = finish_edit(next, tree_, *blueprint_);
    if (next == tree_) Q_EMIT edited();
    else problems = desk_.change([&](Json& tree) { tree = std::move(next); });
  } catch (const BadInput& error) {
    problems = error.problems();
  }
  if (problems.has_errors()) return first_reason(problems);
  follow_desk();
  remarks = joined(remarks, " ", dropped_notice(before->scenario, blueprint_->scenario));
  if (!remarks.empty()) tell({remarks});
  return {};
}

bool Workbench::apply(const Edit& change) {
  const UserText reason = edit(change);
  if (!reason.empty()) tell({.says = reason, .is_error = true});
  return reason.empty();
}

void Workbench::use_recipe(const Recipe& recipe) {
  const auto before = blueprint_;
  if (!apply([&](Json& tree) { tree = tree_of(recipe); }) || blueprint_ == before) return;
  Q_EMIT system_chosen();
  alternatives_.clear();
  tell({});
  show_first_fault();
}

void Workbench::show_first_fault() {
  const std::vector<FaultId> faults = faults_of(*blueprint_);
  if (faults.empty()) return;
  select_fault(faults.front());
  desk_.seek(blueprint_->steps[fault_.index()].at);
}

void Workbench::show_last_step() {
  select_fault(blueprint_->scenario.timeline.back().id);
  desk_.seek(blueprint_->steps.back().at);
}

void Workbench::draw_fault(std::string_view verb, const NodeSet& nodes) {
  const bool replaces = replaces_faults(verb, *blueprint_);
  const Period period = drawn_period(verb, fault_, desk_.now(), *blueprint_);
  const auto before = blueprint_;
  Json step;
  const bool is_done = apply([&](Json& tree) {
    step = fault_step(verb, nodes, period, *blueprint_);
    if (replaces) replace_faults(tree, *blueprint_, step);
    else add_step(tree, step);
  });
  if (!is_done || blueprint_ == before || blueprint_->steps.empty()) return;
  show_last_step();
  if (!replaces) return;
  tell({joined(say(kReplacesFault), " ", notice_.says), deed_words::keep_both, [this, step] {
          desk_.undo();
          follow_desk();
          if (apply([&](Json& tree) { add_step(tree, step); })) show_last_step();
        }});
}

void Workbench::remove_fault() {
  if (fault_ == kNoFault) return;
  apply([this](Json& tree) { drop_step(tree, fault_, *blueprint_); });
}

void Workbench::offer_left_edits() {
  const std::string path = desk_.left_edits();
  if (path.empty()) return;
  const Edit restore = [path](Json& tree) {
    Problems problems;
    auto left = read_json_file(path, problems);
    if (!left) throw BadInput(problems);
    // The copy's path to the schema starts from another folder.
    if (const Json* schema = tree.find("$schema"); schema != nullptr && left->is_object())
      left->add("$schema", *schema);
    tree = std::move(*left);
  };
  tell({.says = say(kBenchLeft),
        .offer = kBenchRestore,
        .accept =
            [this, path, restore] {
              if (std::error_code none; apply(restore)) std::filesystem::remove(path, none);
            },
        .is_urgent = true});
}

void Workbench::explain() {
  constexpr Text kLooking{"Looking for the reason…", "Buscando el motivo…"};
  tell({say(kLooking)});
  reason_.start([this, tree = tree_, blueprint = blueprint_](const LatestTask::Ticket& ticket) {
    const GoOn go_on = [&] { return ticket.is_wanted(); };
    try {
      std::optional<Explanation> answer;
      if (const RunResult result = ending_of(tree, *blueprint, go_on).result; result.has_reason())
        if (ResultExplainer explainer(result, tree, blueprint); explainer.work(go_on))
          answer = explainer.explain();
      ticket.post([this, answer] {
        tell({});
        Q_EMIT explained(answer ? &*answer : nullptr);
      });
    } catch (const std::exception& error) {
      ticket.post([this, text = std::string(error.what())] { tell({.says = both(text), .is_error = true}); });
    }
  });
}

void Workbench::select_part(Part part) {
  part_ = std::move(part);
  Q_EMIT edited();
}

void Workbench::select_fault(FaultId fault) {
  if (std::exchange(fault_, fault) == fault) return;
  spans_.clear();
  if (progress_ != Progress::waiting) run_others();
  Q_EMIT updated();
}

void Workbench::tell(Notice notice) {
  notice_ = std::move(notice);
  Q_EMIT updated();
}

}  // namespace netsplit::gui::builder
