#pragma once
// Loads the user's programs, and loads them again when one of their files is saved.

#include <QFileSystemWatcher>
#include <QObject>
#include <QTimer>

#include <functional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/node/registry.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::gui {

class ProgramWatcher final : public QObject {
 public:
  explicit ProgramWatcher(QObject* parent);

  /// After an error, the former programs stay loaded, and the new files are watched. Prints go to standard
  /// error.
  Problems load(std::vector<std::string> commands, Language language);
  const std::vector<std::string>& commands() const { return commands_; }
  const LoadedPrograms& programs() const { return programs_; }

  std::function<void()> saved;
  /// Gets a warning about a program.
  std::function<void(const UserText&)> warned;

 private:
  std::vector<std::string> commands_;
  LoadedPrograms programs_;
  QFileSystemWatcher files_;
  /// An editor may save a file in several steps.
  QTimer settled_;
};

}  // namespace netsplit::gui
