// Words that have to fit into a picture keep their numbers whole.

#include "gui/window/look/elided.hpp"

#include <QFont>

#include "tests/support/catch.hpp"

using namespace netsplit::gui;

TEST_CASE("no label of a diagram is cut inside of a number") {
  const QFontMetricsF metrics{QFont()};
  const QString words = QStringLiteral("up to 1 234 in a column");
  CHECK(elided(words, metrics, 10'000) == words);
  const QString few = QStringLiteral("up to …");
  for (const QString& kept : {QStringLiteral("up to 1"), QStringLiteral("up to 1 23")})
    CHECK(elided(words, metrics, metrics.horizontalAdvance(kept + QStringLiteral("…")) + 0.5) == few);
  const QString name = QStringLiteral("broker-in-the-west-1234");
  CHECK(elided_name(name, metrics, 10'000) == name);
  const QString shown = elided_name(name, metrics, metrics.horizontalAdvance(name) * 0.6);
  INFO(shown.toStdString());
  CHECK(shown.startsWith(QStringLiteral("bro")));
  CHECK(shown.endsWith(QStringLiteral("…1234")));
}
