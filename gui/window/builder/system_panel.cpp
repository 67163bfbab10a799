#include "gui/window/builder/system_panel.hpp"

#include <QGridLayout>
#include <QTimer>
#include <QToolButton>

#include <utility>

#include "gui/window/builder/controls.hpp"
#include "gui/window/dialogs/step_dialog.hpp"
#include "gui/window/look/icon_painter.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kPanelSystem{"System", "Sistema"};
constexpr std::chrono::milliseconds kPanelScrollDelay{30};
constexpr int kPanelWidth = 264, kPanelTileColumns = 3;

}  // namespace

SystemPanel::SystemPanel(Workbench& bench)
    : bench_(bench), heading_(make_label("heading")), form_(new Form(bench.desk())) {
  auto* inside = new QWidget;
  for (QWidget* ground : std::initializer_list<QWidget*>{this, inside})
    ground->setProperty("part", QStringLiteral("panel"));
  inside->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  auto* column = new QVBoxLayout(inside);
  column->setContentsMargins(18, 14, 18, 8);
  column->setSpacing(10);
  auto* grid = new QGridLayout;
  grid->setSpacing(6);
  column->addWidget(heading_);
  column->addLayout(grid);
  column->addWidget(form_);
  column->addStretch(1);
  for (const Recipe& recipe : starting_points()) {
    auto* tile = new QToolButton;
    tile->setObjectName(QString::fromStdString(fmt::format("recipe:{}", recipe.name)));
    tile->setProperty("part", QStringLiteral("tile"));
    tile->setToolButtonStyle(Qt::ToolButtonTextUnderIcon);
    tile->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    tile->setIconSize({22, 22});
    tile->setCheckable(true);
    grid->addWidget(tile, grid->count() / kPanelTileColumns, grid->count() % kPanelTileColumns);
    connect(tile, &QToolButton::clicked, this, [this, &recipe] { bench_.use_recipe(recipe); });
    tiles_.push_back(tile);
  }
  setWidget(inside);
  setWidgetResizable(true);
  setFixedWidth(kPanelWidth);
  setFocusPolicy(Qt::NoFocus);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  connect(&bench, &Workbench::edited, this, &SystemPanel::refresh);
}

void SystemPanel::refresh() {
  const Desk& desk = bench_.desk();
  const Scenario& scenario = bench_.blueprint()->scenario;
  heading_->setText(desk.text(kPanelSystem));
  for (std::size_t i = 0; i < tiles_.size(); ++i) {
    const Recipe& recipe = starting_points()[i];
    tiles_[i]->setText(desk.text(recipe.title));
    tiles_[i]->setChecked(scenario.name == recipe.scenario);
    tiles_[i]->setIcon(
        icon_of(recipe.icon, desk.theme().colour(tiles_[i]->isChecked() ? Paint::accent : Paint::dim)));
  }
  const bool is_whole = bench_.part().nodes.empty();
  heading_->setVisible(is_whole);
  for (QToolButton* tile : tiles_) tile->setVisible(is_whole);
  std::vector<FormRow> rows =
      system_form(bench_.tree(), bench_.blueprint(), {open_, bench_.part(), desk.now()});
  for (FormRow& row : rows) row.take = [this, row](const std::string& value) { return take(row, value); };
  form_->show_rows(rows);
}

UserText SystemPanel::take(const FormRow& row, const std::string& value) {
  if (row.kind == FormRow::Kind::section) toggle(row.id);
  else if (!row.write) bench_.select_part({});
  if (!row.write) return {};
  const std::size_t steps = bench_.blueprint()->steps.size();
  UserText reason = bench_.edit([&](Json& tree) { row.write(tree, value); });
  // The user has removed this expectation, and needs no notice of it.
  if (row.kind == FormRow::Kind::check) bench_.tell({});
  if (bench_.blueprint()->steps.size() > steps) {
    bench_.show_last_step();
    auto* dialog = new StepDialog(bench_.desk(), bench_.fault(), window());
    connect(dialog, &QDialog::rejected, this, [this] { bench_.desk().undo(); });
    dialog->open();
  }
  return reason;
}

void SystemPanel::toggle(const std::string& id) {
  if (open_.erase(id) == 0) open_.insert(id);
  refresh();
  // The new rows have no place until the layout has run.
  if (open_.contains(id))
    QTimer::singleShot(kPanelScrollDelay, this, [this, id] {
      if (auto* head = form_->findChild<QWidget*>(QString::fromStdString(id)))
        ensureWidgetVisible(head, 0, height() / 2);
    });
}

}  // namespace netsplit::gui::builder
