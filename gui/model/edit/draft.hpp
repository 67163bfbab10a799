#pragma once
// A scenario that is being worked on: its file's tree, and what was done to it by hand. Every change gives
// another tree of which a run is made anew, so that a scenario saved from it is the run that was seen.

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/model/edit/comments.hpp"
#include "sim/run/library.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/overrides.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::gui {

/// The path of a scenario that has no file yet.
inline constexpr std::string_view kUntitled = "untitled";

class Draft {
 public:
  Draft() = default;
  /// Reads a file; "-" is standard input. A draft without a tree, and problems, if that is no JSON.
  Draft(const std::string& path, Overrides overrides, Problems& problems);
  /// A scenario whose text is elsewhere than in that file: in a results file.
  Draft(std::string path, Json tree, Overrides overrides, RunLimits limits = {});

  const std::string& path() const { return path_; }
  /// The overrides to read the tree with; an edited tree has settings and variant in it.
  const Overrides& overrides() const { return versions_[at_].overrides; }
  /// What the run is made with, also where an edit has put that in place. Requires has_tree().
  Overrides made_with() const;
  /// What people read as the name of its variant, also where edits have put that in place; empty for the
  /// base. Requires has_tree().
  UserText variant_title() const;
  bool has_tree() const { return !versions_.empty(); }
  /// As edited. Requires has_tree().
  const Json& tree() const { return versions_[at_].tree; }
  /// The tree that the next edit starts from: it has the variant and the settings in it, and keeps its
  /// params. It keeps its variants only if none was chosen. Requires a tree that makes a blueprint.
  Json settled_tree() const;
  bool is_edited() const { return at_ != saved_; }
  bool can_undo() const { return at_ > 0; }
  bool can_redo() const { return at_ + 1 < versions_.size(); }
  /// Edits have made another run of it.
  bool is_other_run() const { return has_tree() && versions_[at_].is_other_run; }
  /// The last edit has not: it changed what people read.
  void keep_run() { versions_[at_].is_other_run = can_undo() && versions_[at_ - 1].is_other_run; }
  /// Only annotations lie between the two, which are versions of one draft. Requires has_tree().
  bool has_tree_of(const Draft& other) const {
    return versions_[at_].edit == other.versions_[other.at_].edit;
  }

  /// One more tree after the present one; those that were undone are forgotten. Requires a tree that makes a
  /// blueprint.
  void edit(const std::function<void(Json&)>& change);
  /// The same with a change that nothing of a run comes of: variants and params stay as they are.
  void annotate(const std::function<void(Json&)>& change);
  void undo() { at_ -= can_undo() ? 1 : 0; }
  void redo() { at_ += can_redo() ? 1 : 0; }

  const LoadedPrograms& programs() const { return programs_; }
  void use_programs(LoadedPrograms programs) { programs_ = std::move(programs); }

  /// The same tree with other overrides.
  Draft with(Overrides overrides) const;

  /// Null, and problems, if the tree is no scenario. An edit may pass through mistakes, so they stay
  /// warnings.
  std::shared_ptr<const Blueprint> blueprint(Problems& problems) const;

  /// The scenario as a file that anybody can run alone: with the seed, settings and variant of this draft in
  /// it. It keeps the comments of the file that was read. From then on this is that
  /// file's draft. Throws OutputError when it cannot be written; the old file is there then.
  void save(const std::string& path);
  /// What save() writes there.
  std::string text_for(const std::string& path) const;

 private:
  struct Version {
    Json tree;
    Overrides overrides;
    /// Variant and settings that edits have put in place.
    Overrides settled{};
    /// The number of the edit that it has last, not counting annotations.
    std::size_t edit = 0;
    bool is_other_run = false;
  };
  Version version_for(const std::string& path) const;
  void push(Version next);

  std::string path_;
  std::vector<FileComment> comments_;
  RunLimits limits_;
  LoadedPrograms programs_;
  std::vector<Version> versions_;
  std::size_t at_ = 0, saved_ = 0, edits_ = 0;
};

/// Whether saving over that file would lose comments that its author wrote.
bool has_comments_in(const std::string& path);

// Edits of a scenario's timeline. Steps are objects in the form of the file: {"at": "30s", "split": "a | b"},
// and are found by their place in it, which is their FaultId.

/// Appends a step, with a name that no other step of the scenario has; returns the name.
std::string add_step(Json& tree, Json step, const Scenario& scenario);
/// The same without a name: what it does is told.
void add_step(Json& tree, Json step);
/// The step as it is written; null if there is none.
const Json* step_in(const Json& tree, FaultId step);
/// Puts another one in its place.
void replace_step(Json& tree, FaultId step, Json with);
/// Takes a step away. Steps that name it make the tree unreadable then, which its blueprint says.
void remove_step(Json& tree, FaultId step);
/// Leaves it where it is, so that others may name it, and keeps it from happening.
void rule_out_step(Json& tree, FaultId step);
/// Moves a step: when it begins, when it ends; nothing leaves it as it is. A step whose time is not written
/// out gets one. Requires begin < end.
void move_step(Json& tree, FaultId step, std::optional<SimTime> begin, std::optional<SimTime> end,
               SimTime began);

/// "30s", exact.
std::string time_in_file(SimTime t);
std::string time_in_file(Duration d);

}  // namespace netsplit::gui
