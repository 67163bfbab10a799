#include "gui/window/desk/program_watcher.hpp"

#include <QCoreApplication>
#include <QFileInfo>
#include <QPointer>

#include <cstdio>

#include "sim/base/shell_word.hpp"
#include "sim/programs/load.hpp"

namespace netsplit::gui {

ProgramWatcher::ProgramWatcher(QObject* parent) : QObject(parent) {
  settled_.setSingleShot(true);
  settled_.setInterval(250);
  connect(&files_, &QFileSystemWatcher::fileChanged, this, [this] { settled_.start(); });
  connect(&settled_, &QTimer::timeout, this, [this] { saved(); });
}

Problems ProgramWatcher::load(std::vector<std::string> commands, Language language) {
  commands_ = std::move(commands);
  const auto tell = [self = QPointer(this), language, process = QCoreApplication::applicationPid()](
                        programs::Remark remark, const UserText& text) {
    std::fputs(("netsplit: " + text.in(language) + "\n").c_str(), stderr);
    // A worker process has no window.
    if (remark != programs::Remark::warning || process != QCoreApplication::applicationPid()) return;
    QMetaObject::invokeMethod(
        QCoreApplication::instance(),
        [self, text] {
          if (self) self->warned(text);
        },
        Qt::QueuedConnection);
  };
  Problems problems;
  try {
    programs_ = programs::start_programs(commands_, {tell});
  } catch (const BadInput& error) {
    problems = error.problems();
  }
  // The watch of a file ends when an editor replaces the file.
  for (const QString& path : files_.files()) files_.removePath(path);
  const auto watch = [&](const std::vector<std::string>& words) {
    for (const std::string& word : words)
      if (const QFileInfo file(QString::fromStdString(word)); file.isFile())
        files_.addPath(file.canonicalFilePath());
  };
  for (const std::string& command : commands_) watch(words_of_line(command));
  for (const LoadedProgram& program : programs_) watch(program.files);
  return problems;
}

}  // namespace netsplit::gui
