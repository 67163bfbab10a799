#pragma once
// Keeps a copy of a scenario's unsaved edits on disk, because a faulty protocol can crash the window.

#include <string>
#include <utility>

#include "gui/model/edit/draft.hpp"

namespace netsplit::gui {

class Rescue {
 public:
  /// `folder` holds the copies. It is created when needed.
  explicit Rescue(std::string folder) : folder_(std::move(folder)) {}
  /// Deletes the copy, so a normal exit leaves no file.
  ~Rescue() { drop(); }
  Rescue(const Rescue&) = delete;
  Rescue& operator=(const Rescue&) = delete;

  /// Replaces the previous copy, or deletes it if the draft has no unsaved edits. Ignores write errors.
  void keep(const Draft& draft);
  /// Returns the path of a copy of this file that a crashed window left behind. Empty if there is none.
  std::string left_of(const std::string& path) const;

 private:
  void drop();

  std::string folder_;
  /// The path of the current copy.
  std::string copy_;
  /// The name of the scenario in its file.
  Json saved_name_;
};

/// The folder for the copies: $XDG_STATE_HOME/netsplit, or else ~/.local/state/netsplit.
std::string rescue_folder();

}  // namespace netsplit::gui
