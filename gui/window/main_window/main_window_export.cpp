// Writes the run as slides, as a web page, and for other programs.

#include <QAction>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QStatusBar>

#include <optional>

#include "gui/model/edit/setup.hpp"
#include "gui/web/pages/embedded_assets.hpp"
#include "gui/web/pages/run_page.hpp"
#include "gui/window/dialogs/page_dialog.hpp"
#include "gui/window/dialogs/slides.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "gui/window/panes/space_time_pane.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/text.hpp"
#include "sim/story/run_export.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kMenuExport{"Export", "Exportar"};
constexpr Text kPagesFilter{"Web pages (*.html)", "Páginas web (*.html)"};
constexpr Text kLivePage{"A live page: its readers can change the run",
                         "Una página interactiva: quien la lea podrá cambiar la ejecución"};
constexpr Text kRecordedPage{"A recorded page: its readers can watch the run",
                             "Una página grabada: quien la lea podrá ver la ejecución"};
constexpr Text kExportWrites{"Writing {}…", "Escribiendo {}…"};

constexpr Text kExportsFilter{"Export (*.{})", "Exportación (*.{})"};

constexpr Text kExportedPart{"{0}: {1} to {2}, as in the diagram", "{0}: de {1} a {2}, como en el diagrama"};
constexpr Text kExportOverScenario{"{} is the scenario itself", "{} es el propio escenario"};

constexpr int kShown = 10'000;  // milliseconds

/// Where to write to; a name without an ending gets this one. Empty if nowhere.
QString ask_path(QWidget* parent, const QString& name, const QString& filter, const QString& ending,
                 const QString& title = {}) {
  QFileDialog dialog(parent, title, QString(), filter);
  dialog.setAcceptMode(QFileDialog::AcceptSave);
  dialog.setDefaultSuffix(ending);
  dialog.selectFile(name);
  return dialog.exec() == QDialog::Accepted ? dialog.selectedFiles().value(0) : QString();
}

struct Written {
  /// Why there is no file.
  std::optional<UserText> trouble;
};

template <class Write>
Written trouble_of(const Write& write) {
  try {
    write();
  } catch (const OutputError& error) {
    return {error.message()};
  }
  return {};
}

}  // namespace

void MainWindow::build_export_menu(QMenu* file) {
  export_ = file->addMenu(QString());
  menus_.emplace_back(export_, kMenuExport);
  add(export_, sentence::export_html, {}, [this] {
    if (desk_.blueprint()) ask_page();
  });
  export_->addSeparator();
  for (const SlideKind& kind : kSlideKinds)
    add(export_, kind.title, {}, [this, &kind] {
      if (!desk_.blueprint()) return;
      const QStringList endings = QString::fromStdString(std::string(kind.endings)).split(u' ');
      const QString path =
          ask_path(this, QString::fromStdString(std::string(kind.name)) + u'.' + endings.front(),
                   desk_.text(kExportsFilter, endings.join(u" *.").toStdString()), endings.front());
      if (!path.isEmpty()) export_slides(kind, path);
    });
  export_->addSeparator();
  for (const ExportFormat& format : export_formats())
    add(export_, format.title, {}, [this, &format] {
      if (!desk_.blueprint()) return;
      const QString ending = QString::fromStdString(std::string(format.ending));
      const QString name = QFileInfo(QString::fromStdString(desk_.draft().path())).completeBaseName();
      const QString path = ask_path(this, name + QLatin1Char('.') + ending,
                                    desk_.text(kExportsFilter, std::string(format.ending)), ending);
      if (!path.isEmpty()) export_run(format, path);
    });
}

/// Says which kind of page it will be before it asks where to.
void MainWindow::ask_page() {
  const auto ask_where = [this] {
    const QString name = QFileInfo(QString::fromStdString(desk_.draft().path())).completeBaseName();
    const Text& kind = shipped_engine(desk_.draft().programs()).empty() ? kRecordedPage : kLivePage;
    const QString path = ask_path(this, name + QStringLiteral(".html"), desk_.text(kPagesFilter),
                                  QStringLiteral("html"), desk_.text(kind));
    if (!path.isEmpty()) export_page(path);
  };
  if (!shipped_engine(desk_.draft().programs()).empty() || !desk_.draft().programs().empty())
    return ask_where();
  auto* dialog = new PageDialog(desk_, script_of_checkout(), this);
  dialog->chosen = ask_where;
  dialog->show();
}

void MainWindow::export_slides(const SlideKind& kind, const QString& path) {
  if (!desk_.blueprint() || is_scenario(path)) return;
  make_slide_file(desk_, kind, path, [this, path](const PictureFile& file) {
    const Written written =
        !file.trouble.empty() ? Written{file.trouble}
                              : trouble_of([&] { write_file(path.toStdString(), file.bytes.toStdString()); });
    if (written.trouble) show_problems(BadInput(path.toStdString(), *written.trouble).problems());
    else statusBar()->showMessage(path, kShown);
  });
}

/// Says so: a picture in its place would be the end of it.
bool MainWindow::is_scenario(const QString& path) {
  if (!desk_.blueprint() || !replaces_input(path.toStdString(), desk_.draft().path())) return false;
  statusBar()->showMessage(desk_.text(kExportOverScenario, path.toStdString()), kShown);
  return true;
}

void MainWindow::export_page(const QString& path) {
  if (!desk_.blueprint() || is_scenario(path)) return;
  RunPageOptions options;
  options.language = desk_.language();
  options.alternatives = alternative_params(desk_.draft(), *desk_.blueprint());
  options.command = run_command(desk_.draft(), *desk_.blueprint());
  if (std::string engine = shipped_engine(desk_.draft().programs()); !engine.empty()) {
    const Draft& draft = desk_.draft();
    options.live = LiveSource{QFileInfo(QString::fromStdString(draft.path())).fileName().toStdString(),
                              to_pretty_json(draft.tree()),
                              draft.overrides(),
                              std::move(engine),
                              {}};
  }
  statusBar()->showMessage(desk_.text(kExportWrites, path.toStdString()));
  desk_.ask([blueprint = desk_.blueprint(), file = path.toStdString(),
             options](Player&) { return trouble_of([&] { write_run_page(file, blueprint, options); }); },
            [this, path](const Written& written) {
              statusBar()->showMessage(written.trouble ? desk_.text(*written.trouble) : path, kShown);
            });
}

void MainWindow::export_run(const ExportFormat& format, const QString& path) {
  if (!desk_.blueprint() || is_scenario(path)) return;
  std::optional<TimeWindow> window;
  if (auto* diagram = dynamic_cast<SpaceTimePane*>(pane("space-time")); diagram != nullptr) {
    const TimeView* view = diagram->view();
    if (view != nullptr && !view->shows_all()) window = {view->first(), view->last()};
  }
  const QString done =
      window ? desk_.text(kExportedPart, path.toStdString(), desk_.time_text(window->from).toStdString(),
                          desk_.time_text(window->until).toStdString())
             : path;
  statusBar()->showMessage(desk_.text(kExportWrites, path.toStdString()));
  desk_.ask([blueprint = desk_.blueprint(), file = path.toStdString(), &format,
             window](Player&) { return trouble_of([&] { write_export(format, file, blueprint, window); }); },
            [this, done](const Written& written) {
              statusBar()->showMessage(written.trouble ? desk_.text(*written.trouble) : done, kShown);
            });
}

}  // namespace netsplit::gui
