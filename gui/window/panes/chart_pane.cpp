#include "gui/window/panes/chart_pane.hpp"

#include <QBoxLayout>
#include <QDialog>
#include <QPainter>

#include <algorithm>
#include <utility>

#include "gui/window/look/style_sheet.hpp"
#include "sim/report/numbers/chart.hpp"
#include "sim/report/numbers/numbers_text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kChartComing{"…", "…"};

class ChartButton final : public Pane {
 public:
  explicit ChartButton(Desk& desk) : Pane(desk), button_(styled_button()) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(button_);
    button_->setObjectName(QStringLiteral("show-chart"));
    button_->setToolTip(QStringLiteral("F9"));
    button_->hide();
    connect(button_, &QPushButton::clicked, this, [this] { show_chart(this->desk(), *window()); });
  }

 protected:
  void refresh(Change) override {
    constexpr int kLeastWindow = 1200;
    // The button stays while an edited scenario runs again.
    if (desk().lesson()) has_chart_ = desk().lesson()->numbers != nullptr;
    button_->setText(desk().text(kChartTitle));
    button_->setFont(font());
    button_->setVisible(has_chart_ && window()->width() >= kLeastWindow * desk().theme().scale());
  }
  void moveEvent(QMoveEvent*) override { refresh(Change::look); }

 private:
  QPushButton* button_;
  bool has_chart_ = false;
};

}  // namespace

ChartPane::ChartPane(Desk& desk) : Pane(desk) { refresh(Change::run); }

Text ChartPane::obstacle() const {
  const auto& lesson = desk().lesson();
  if (!lesson) return kChartComing;
  if (!lesson->numbers) return numbers::kNothingToChart;
  const bool keeps_secret = desk().hides_future() || (desk().is_lesson_mode() && !lesson->answers.empty());
  return keeps_secret && !is_at_end_ ? kChartAfterRun : Text{};
}

void ChartPane::refresh(Change change) {
  const auto run = desk().recording();
  const bool is_at_end = run && run->is_over && desk().now() >= run->until;
  if (std::exchange(is_at_end_, is_at_end) == is_at_end && change != Change::run && change != Change::look)
    return;
  drawn_ = {};
  setAccessibleName(desk().text(kChartTitle));
  setAccessibleDescription(obstacle().empty() ? QString::fromStdString(numbers::saturation_summary(
                                                    *desk().lesson()->numbers, desk().language()))
                                              : desk().text(obstacle()));
  update();
}

void ChartPane::paintEvent(QPaintEvent*) {
  using numbers::ChartOptions;
  // The numbers need another run, which a pane behind a tab should not start.
  desk().want_lessons();
  const Theme& theme = desk().theme();
  QPainter painter(this);
  painter.fillRect(rect(), theme.background());
  if (const Text reason = obstacle(); !reason.empty()) {
    painter.setPen(theme.dim_text());
    painter.setFont(theme.font(theme.text_size()));
    return painter.drawText(rect().adjusted(8, 8, -8, -8), Qt::AlignCenter | Qt::TextWordWrap,
                            desk().text(reason));
  }
  if (std::exchange(drawn_, size()) != size()) {
    const QSize page = size() / std::min({theme.scale(), width() / double{ChartOptions::kLeastWidth},
                                          height() / double{ChartOptions::kLeastHeight}});
    const ChartOptions options{desk().language(), theme.background().lightness() < 128, page.width(),
                               page.height()};
    picture_.load(QByteArray::fromStdString(numbers::chart_svg(*desk().lesson()->numbers, options)));
  }
  picture_.render(&painter, rect());
}

void ChartPane::mouseDoubleClickEvent(QMouseEvent*) {
  if (qobject_cast<QDialog*>(window()) == nullptr) show_chart(desk(), *window());
}

void show_chart(Desk& desk, QWidget& window) {
  if (!desk.blueprint()) return;
  const QString name = QStringLiteral("chart-window");
  auto* dialog = window.findChild<QDialog*>(name);
  if (dialog == nullptr) {
    dialog = new QDialog(&window);
    dialog->setObjectName(name);
    auto* layout = new QVBoxLayout(dialog);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(new ChartPane(desk));
    dialog->resize((QSize(1100, 860) * desk.theme().scale()).boundedTo(window.size() * 0.92));
  }
  dialog->setWindowTitle(desk.text(kChartTitle));
  dialog->show();
  dialog->raise();
}

QWidget* chart_button(Desk& desk) { return new ChartButton(desk); }

}  // namespace netsplit::gui
