#include "gui/window/start/remembered.hpp"

#include <QCoreApplication>
#include <QFileInfo>
#include <QSettings>
#include <QStringList>

namespace netsplit::gui {
namespace {

/// A row or two of the start page.
constexpr qsizetype kMost = 6;

QString key() { return QStringLiteral("recent-scenarios"); }
QString course_key() { return QStringLiteral("course"); }
QString language_key() { return QStringLiteral("language"); }

}  // namespace

bool keeps_settings() { return !QCoreApplication::organizationName().isEmpty(); }

std::vector<std::string> recent_scenarios() {
  std::vector<std::string> paths;
  if (!keeps_settings()) return paths;
  for (const QString& path : QSettings().value(key()).toStringList()) paths.push_back(path.toStdString());
  return paths;
}

void remember_scenario(const std::string& path) {
  const QFileInfo file(QString::fromStdString(path));
  if (!keeps_settings() || !file.isFile()) return;
  QSettings settings;
  QStringList paths = settings.value(key()).toStringList();
  paths.removeAll(file.absoluteFilePath());
  paths.prepend(file.absoluteFilePath());
  settings.setValue(key(), QStringList(paths.mid(0, kMost)));
}

std::string remembered_course() {
  return keeps_settings() ? QSettings().value(course_key()).toString().toStdString() : std::string();
}

void remember_course(const std::string& file) {
  if (keeps_settings())
    QSettings().setValue(course_key(), QFileInfo(QString::fromStdString(file)).absoluteFilePath());
}

std::optional<Language> remembered_language() {
  const QString code = keeps_settings() ? QSettings().value(language_key()).toString() : QString();
  if (code.isEmpty()) return {};
  return code == QStringLiteral("es") ? Language::spanish : Language::english;
}

void remember_language(Language language) {
  if (keeps_settings())
    QSettings().setValue(language_key(),
                         language == Language::spanish ? QStringLiteral("es") : QStringLiteral("en"));
}

}  // namespace netsplit::gui
