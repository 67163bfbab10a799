#pragma once
// Unsaved edits of a scenario, on the disk while they run: a protocol may take the whole window with it.

#include <string>
#include <utility>

#include "gui/model/edit/draft.hpp"

namespace netsplit::gui {

class Rescue {
 public:
  /// `folder`: where copies go, made when it is needed.
  explicit Rescue(std::string folder) : folder_(std::move(folder)) {}
  /// An orderly end leaves nothing behind.
  ~Rescue() { drop(); }
  Rescue(const Rescue&) = delete;
  Rescue& operator=(const Rescue&) = delete;

  /// Keeps a copy of the draft if it has unsaved edits, else none. Where nothing can be written, nothing is
  /// kept.
  void keep(const Draft& draft);
  /// The copy that a window has left which broke off with unsaved edits of this file; empty if there is none.
  std::string left_of(const std::string& path) const;

 private:
  void drop();

  std::string folder_;
  /// The present copy.
  std::string copy_;
};

/// Where desktops keep what outlives a program: $XDG_STATE_HOME/netsplit, ~/.local/state/netsplit.
std::string rescue_folder();

}  // namespace netsplit::gui
