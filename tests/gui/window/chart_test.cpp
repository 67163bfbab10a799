// The chart in the window.

#include <QDialog>
#include <QPushButton>

#include "gui/window/panes/chart_pane.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"

namespace chart_test {

using namespace netsplit;
using namespace netsplit::gui;

TEST_CASE("Watch opens the chart, which waits for the end of a lesson with questions") {
  gui::tests::OpenWindow w("scenarios/lessons/marketplace.json");
  w.window.show_lesson(true);
  REQUIRE(w.settle());
  for (auto* button : w.window.findChildren<QPushButton*>(QStringLiteral("show-chart")))
    if (button->isVisible()) button->click();
  const auto* dialog = w.window.findChild<QDialog*>(QStringLiteral("chart-window"));
  REQUIRE(dialog != nullptr);
  const auto& chart = dynamic_cast<ChartPane&>(*dialog->findChild<QWidget*>());
  CHECK(chart.obstacle().en == kChartAfterRun.en);
  w.desk.seek(w.desk.blueprint()->end());
  REQUIRE(w.settle());
  CHECK(chart.obstacle().empty());
  w.desk.seek(kStart);
  w.window.show_lesson(false);
  REQUIRE(w.settle());
  CHECK(chart.obstacle().empty());
  w.desk.set_hides_future(true);
  CHECK(chart.obstacle().en == kChartAfterRun.en);
}

}  // namespace chart_test
