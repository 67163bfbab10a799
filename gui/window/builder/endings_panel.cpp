#include "gui/window/builder/endings_panel.hpp"

#include <QBoxLayout>
#include <QScrollArea>

#include <algorithm>
#include <exception>
#include <utility>

#include "gui/model/catalogue/studies.hpp"
#include "gui/model/edit/setup.hpp"
#include "gui/window/builder/controls.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kEveryStrategy{"Every strategy, this fault", "Cada estrategia, con este fallo"};
constexpr Text kEveryChoice{"Every value of {}", "Cada valor de «{}»"};
constexpr Text kEveryNothing{"More runs", "Más ejecuciones"};
constexpr Text kEveryAbout{"One run each. Click a row to watch it.",
                           "Una ejecución por fila. Pulse una para verla."};
constexpr Text kEveryNoChoice{"These protocols have no alternatives to compare.",
                              "Estos protocolos no tienen alternativas que comparar."};
constexpr Text kEveryLegend{"● runs at the end    ○ shut down", "● funciona al final    ○ apagado"};
constexpr Text kEveryUsual{"Try all usual faults", "Probar fallos típicos"};
constexpr Text kEveryUsualHelp{
    "Tests your members, zones, settings and network delay with a catalogue of faults.",
    "Prueba sus miembros, zonas, ajustes y retardo de red con un catálogo de fallos."};
constexpr Text kEverySeeds{"Run {} seeds", "{} semillas"};
constexpr Text kEveryProgress{"Running: {} %. You can go on building.",
                              "Ejecutando: {} %. Puede seguir editando."};
constexpr Text kEveryStop{"Stop", "Detener"};
/// Unit: pixels.
constexpr int kEveryWidth = 356, kEveryLeastWidth = 310, kEveryRow = 55, kEveryChip = 100, kEveryMargin = 12;

class EndingButton final : public QPushButton {
 public:
  EndingButton(Workbench& bench, std::size_t position) : bench_(bench), position_(position) {
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    connect(this, &QPushButton::clicked, this, [this] {
      const auto choice = main_choice(bench_.tree(), bench_.blueprint()->scenario);
      if (!choice || (bench_.is_current() && shown().is_chosen)) return;
      bench_.apply([&](Json& tree) { choose(tree, *bench_.blueprint(), *choice, shown().name); });
    });
  }
  QSize sizeHint() const override { return {kEveryChip, kEveryRow}; }
  QSize minimumSizeHint() const override { return sizeHint(); }

 private:
  const Alternative& shown() const { return bench_.alternatives()[position_]; }

  void paintEvent(QPaintEvent*) override {
    const Desk& desk = bench_.desk();
    const Theme& theme = desk.theme();
    const Alternative& row = shown();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(kEveryMargin, height() - 1, width() - 2 * kEveryMargin, 1, theme.colour(Paint::sunken));
    if (row.is_chosen || hasFocus())
      draw_focus(painter, theme, rect(), hasFocus() ? Qt::DashLine : Qt::SolidLine);
    painter.setOpacity(bench_.is_current() ? 1 : 0.45);
    const int wide =
        std::clamp(QFontMetrics(theme.font(kSmallText, true)).horizontalAdvance(desk.text(row.ending.brief)) +
                       kEveryMargin,
                   kEveryChip, kEveryChip * 3 / 2);
    const QRectF chip(width() - kEveryMargin - wide, 7, wide, 23);
    QRectF line(kEveryMargin, 7, chip.left() - kEveryMargin - 4, 21);
    const QString label = QString::fromStdString(row.label);
    painter.setFont(theme.font(kLabelText + 1, true));
    draw_words(painter, line, label, theme.colour(Paint::text));
    const int used = painter.fontMetrics().horizontalAdvance(label) + 6;
    painter.setFont(theme.font(kSmallText));
    if (row.is_historical)
      draw_words(painter, line.adjusted(used, 1, 0, 0), desk.text(kHistorical), theme.colour(Paint::dim));
    line.setRight(draw_dots(painter, chip) - 4);
    draw_words(painter, line.translated(0, 22), desk.text(row.ending.detail), theme.colour(Paint::dim));
    draw_chip(painter, theme, chip, desk.text(row.ending.brief), row.ending.tone);
  }

  /// Draws a dot for each node below the chip, if they fit. Returns their left edge.
  double draw_dots(QPainter& painter, const QRectF& chip) const {
    constexpr double kDot = 10, kGap = 5;
    double left = chip.right() + kGap;
    for (const auto& zone : shown().ending.running) left -= kGap + kDot * static_cast<double>(zone.size());
    if (left < chip.left() - 3 * kDot) return chip.right();
    const QColor ink = bench_.desk().theme().colour(Paint::dim);
    painter.setPen(ink);
    double x = left;
    for (const auto& zone : shown().ending.running) {
      for (const bool runs : zone) {
        painter.setBrush(runs ? QBrush(ink) : QBrush());
        painter.drawEllipse(QRectF(x, chip.bottom() + 7, kDot - 3, kDot - 3));
        x += kDot;
      }
      x += kGap;
    }
    return left;
  }

  Workbench& bench_;
  std::size_t position_;
};

}  // namespace

EndingsPanel::EndingsPanel(Workbench& bench)
    : bench_(bench),
      title_(make_label("title")),
      about_(make_label("note")),
      legend_(make_label("note")),
      caveat_(make_label("label")),
      usual_(make_button("plain", QStringLiteral("usual-faults"))),
      seeds_(make_button("plain", QStringLiteral("many-seeds"))),
      stop_(make_button("plain", QStringLiteral("stop-study"))) {
  setMinimumWidth(kEveryLeastWidth);
  setMaximumWidth(kEveryWidth);
  auto* inside = new QWidget;
  auto* area = new QScrollArea;
  QWidget* foot = make_foot();
  for (QWidget* ground : std::initializer_list<QWidget*>{inside, area, foot})
    ground->setProperty("part", QStringLiteral("panel"));
  auto* content = new QVBoxLayout(inside);
  content->setContentsMargins(8, 16, 8, 4);
  for (QLabel* label : {title_, about_, legend_}) {
    label->setIndent(kEveryMargin);
    content->addWidget(label);
  }
  list_ = new QVBoxLayout;
  list_->setSpacing(0);
  content->insertLayout(2, list_);
  content->addStretch(1);
  area->setWidget(inside);
  area->setWidgetResizable(true);
  area->setFocusPolicy(Qt::NoFocus);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(1);
  column->addWidget(area, 1);
  column->addWidget(foot);
  for (const auto signal : {&Workbench::edited, &Workbench::updated})
    connect(&bench, signal, this, &EndingsPanel::refresh);
}

QWidget* EndingsPanel::make_foot() {
  auto* foot = new QWidget;
  auto* column = new QVBoxLayout(foot);
  column->setContentsMargins(20, 12, 12, 12);
  auto* buttons = new QHBoxLayout;
  column->addWidget(caveat_);
  column->addLayout(buttons);
  for (QPushButton* button : {usual_, seeds_, stop_}) buttons->addWidget(button);
  buttons->addStretch(1);
  connect(usual_, &QPushButton::clicked, this, &EndingsPanel::check_asked);
  connect(seeds_, &QPushButton::clicked, this, &EndingsPanel::run_many_seeds);
  connect(stop_, &QPushButton::clicked, this, [this] {
    study_.cancel();
    show_progress({});
  });
  return foot;
}

void EndingsPanel::refresh() {
  const Desk& desk = bench_.desk();
  const auto choice = main_choice(bench_.tree(), bench_.blueprint()->scenario);
  const bool is_cluster = choice && is_strategy(*choice);
  title_->setText(is_cluster ? desk.text(kEveryStrategy)
                  : choice   ? desk.text(kEveryChoice, choice->info().name)
                             : desk.text(kEveryNothing));
  about_->setText(desk.text(choice ? kEveryAbout : kEveryNoChoice));
  const auto& all = bench_.alternatives();
  legend_->setText(all.empty() ? QString() : desk.text(kEveryLegend));
  while (rows_.size() < all.size())
    list_->addWidget(rows_.emplace_back(new EndingButton(bench_, rows_.size())));
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    rows_[i]->setVisible(i < all.size());
    if (i >= all.size()) continue;
    const QString words =
        desk.text(joined(both(all[i].label), ": ", with_remark(all[i].ending.brief, all[i].ending.detail)));
    rows_[i]->setObjectName(QString::fromStdString("ending:" + all[i].name));
    rows_[i]->setAccessibleName(words);
    rows_[i]->setToolTip(QStringLiteral("<p>%1</p>").arg(words.toHtmlEscaped()));
    rows_[i]->update();
  }
  caveat_->setText(percent_ ? desk.text(kEveryProgress, *percent_)
                   : choice ? desk.text(bench_.caveat())
                            : QString());
  usual_->setText(desk.text(kEveryUsual));
  usual_->setToolTip(desk.text(kEveryUsualHelp));
  seeds_->setText(desk.text(kEverySeeds, kManySeeds));
  stop_->setText(desk.text(kEveryStop));
  stop_->setVisible(percent_.has_value());
  usual_->setVisible(is_cluster && !percent_);
  seeds_->setVisible(!percent_);
}

void EndingsPanel::show_progress(std::optional<int> percent) {
  if (std::exchange(percent_, percent) != percent) refresh();
}

void EndingsPanel::run_many_seeds() {
  if (!folder_ || !folder_->isValid()) folder_.emplace();
  if (!folder_->isValid())
    return bench_.tell({.says = both(folder_->errorString().toStdString()), .is_error = true});
  show_progress(0);
  study_.start([this, tree = bench_.tree(), blueprint = bench_.blueprint(),
                programs = bench_.desk().programs(),
                path = folder_->filePath(QStringLiteral("study-%1.db").arg(++studies_))](
                   const LatestTask::Ticket& ticket) {
    UserText reason;
    try {
      run_study(
          many_seeds_plan(tree, *blueprint), path.toStdString(),
          [&](double done) {
            ticket.post([this, done] { show_progress(static_cast<int>(done * 100)); });
            return ticket.is_wanted();
          },
          programs);
    } catch (const BadInput& error) {
      reason = first_reason(error.problems());
    } catch (const std::exception& error) {
      reason = both(std::string(error.what()));
    }
    ticket.post([this, path, reason] {
      show_progress({});
      if (reason.empty()) Q_EMIT studied(path);
      else bench_.tell({.says = reason, .is_error = true});
    });
  });
}

}  // namespace netsplit::gui::builder
