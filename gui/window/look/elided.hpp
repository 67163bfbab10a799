#pragma once
// Words that have to fit into a picture.

#include <QFontMetricsF>
#include <QString>

namespace netsplit::gui {

/// The words as far as there is room, with "…" where some are missing. No number is cut: half of one is
/// another one.
QString elided(const QString& words, const QFontMetricsF& metrics, double room);
/// The same of a node's name, which ends in what tells it from others: "bro…1234".
QString elided_name(const QString& name, const QFontMetricsF& metrics, double room);

}  // namespace netsplit::gui
