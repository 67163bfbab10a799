#include "gui/window/look/elided.hpp"

#include "sim/base/whole_numbers.hpp"

namespace netsplit::gui {

QString elided(const QString& words, const QFontMetricsF& metrics, double room) {
  QString shown = metrics.elidedText(words, Qt::ElideRight, room);
  if (shown == words || shown.isEmpty()) return shown;
  const std::string kept = words.left(shown.size() - 1).toStdString();
  const std::size_t end = before_number(words.toStdString(), kept.size());
  return QString::fromStdString(kept.substr(0, end)) + QStringLiteral("…");
}

QString elided_name(const QString& name, const QFontMetricsF& metrics, double room) {
  if (metrics.horizontalAdvance(name) <= room) return name;
  qsizetype number = name.size();
  while (number > 0 && name[number - 1].isDigit()) --number;
  const QString end = name.mid(number);
  if (end.isEmpty()) return metrics.elidedText(name, Qt::ElideMiddle, room);
  return metrics.elidedText(name.left(number), Qt::ElideRight, room - metrics.horizontalAdvance(end)) + end;
}

}  // namespace netsplit::gui
