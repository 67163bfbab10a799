// Settings files and logs in the window.

#include <QDropEvent>
#include <QFileInfo>
#include <QLabel>
#include <QMimeData>
#include <QPushButton>
#include <QSpinBox>

#include "gui/window/cluster/cluster_view.hpp"
#include "tests/cli/program.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"

namespace cluster_test {

using namespace netsplit;
using namespace netsplit::gui;

/// Drops the path on the window, watches its first run if it has one, and returns the report.
QString open_and_watch(Desk& desk, const std::string& path) {
  REQUIRE(is_cluster_path(path));
  MainWindow window(desk);
  window.show();
  QMimeData files;
  files.setUrls({QUrl::fromLocalFile(QString::fromStdString(path))});
  QDragEnterEvent enter({99, 99}, Qt::CopyAction, &files, Qt::LeftButton, Qt::NoModifier);
  QDropEvent drop({99, 99}, Qt::CopyAction, &files, Qt::LeftButton, Qt::NoModifier);
  QCoreApplication::sendEvent(&window, &enter);
  QCoreApplication::sendEvent(&window, &drop);
  const auto button = [&](const char* name) {
    return window.findChild<QPushButton*>(QString::fromUtf8(name));
  };
  REQUIRE(QTest::qWaitFor([&] { return button("cluster-watch") != nullptr; }, netsplit::tests::kHangMs));
  const auto* shown = dynamic_cast<ClusterView*>(button("cluster-watch")->parent()->parent());
  REQUIRE(shown != nullptr);
  if (!QFileInfo(QString::fromStdString(path)).isDir()) {
    // The review waits for the number of members.
    REQUIRE(QTest::qWaitFor([&] { return !shown->is_busy(); }, netsplit::tests::kHangMs));
    CHECK(!button("cluster-watch")->isEnabled());
    shown->findChild<QSpinBox*>()->setValue(3);
  }
  REQUIRE(QTest::qWaitFor([&] { return !shown->is_busy(); }, netsplit::tests::kHangMs));
  button("cluster-watch")->click();
  CHECK(shown->isVisible() == !desk.blueprint());
  button("cluster-back")->click();
  CHECK(shown->isVisible());
  if (auto* lanes = shown->findChild<QWidget*>(QStringLiteral("incident-lanes"))) {
    QTest::keyClick(lanes, Qt::Key_Right);
    CHECK(lanes->accessibleName().contains(u".log:"));
  }
  QString text;
  for (const QLabel* label : shown->findChildren<QLabel*>()) text += label->text() + u'\n';
  return text;
}

TEST_CASE("a folder of logs opens with its timeline, and its fault plays") {
  Desk desk(Language::english);
  CHECK(open_and_watch(desk, netsplit::tests::source_dir() + "/docs/examples/night")
            .contains(u"cart-1 pauses"));
  REQUIRE(desk.blueprint());
  CHECK(desk.blueprint()->scenario.node_names.at(1) == "cart-1");
}

TEST_CASE("a settings file opens with its risks, and a wrong one with its error") {
  const netsplit::tests::Folder folder;
  Desk desk(Language::spanish);
  CHECK(open_and_watch(desk, folder.file("<b>.conf", "akka {")).contains(u"<b>.conf:1"));
  CHECK(!desk.blueprint());
  CHECK(
      open_and_watch(desk, folder.file("vm.args", "-kernel net_ticktime 8")).contains(u"net_ticktime = 60"));
  REQUIRE(desk.blueprint());
  CHECK(desk.blueprint()->scenario.name == "pause");
  CHECK(is_cluster_path(folder.file("jvm.options", "-Dpekko.cluster.gossip-interval=2s")));
  CHECK(!is_cluster_path(folder.file("small.json", netsplit::tests::small_scenario())));
}

}  // namespace cluster_test
