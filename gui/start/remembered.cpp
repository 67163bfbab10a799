#include "gui/start/remembered.hpp"

#include <QCoreApplication>
#include <QFileInfo>
#include <QSettings>
#include <QStringList>

namespace netsplit::gui {
namespace {

/// A row or two of the start page.
constexpr qsizetype kMost = 6;

bool has_settings() { return !QCoreApplication::organizationName().isEmpty(); }
QString key() { return QStringLiteral("recent-scenarios"); }
QString language_key() { return QStringLiteral("language"); }

}  // namespace

std::vector<std::string> recent_scenarios() {
  std::vector<std::string> paths;
  if (!has_settings()) return paths;
  for (const QString& path : QSettings().value(key()).toStringList()) paths.push_back(path.toStdString());
  return paths;
}

void remember_scenario(const std::string& path) {
  const QFileInfo file(QString::fromStdString(path));
  if (!has_settings() || !file.isFile()) return;
  QSettings settings;
  QStringList paths = settings.value(key()).toStringList();
  paths.removeAll(file.absoluteFilePath());
  paths.prepend(file.absoluteFilePath());
  settings.setValue(key(), QStringList(paths.mid(0, kMost)));
}

std::optional<Language> remembered_language() {
  const QString code = has_settings() ? QSettings().value(language_key()).toString() : QString();
  if (code.isEmpty()) return {};
  return code == QStringLiteral("es") ? Language::spanish : Language::english;
}

void remember_language(Language language) {
  if (has_settings())
    QSettings().setValue(language_key(),
                         language == Language::spanish ? QStringLiteral("es") : QStringLiteral("en"));
}

}  // namespace netsplit::gui
