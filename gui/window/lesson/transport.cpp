#include "gui/window/lesson/transport.hpp"

#include <QBoxLayout>
#include <QMenu>
#include <QShortcut>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "gui/model/recording/words.hpp"
#include "gui/window/look/icon_painter.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "sim/base/display.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kTransportBack{"Back (Page Up)", "Atrás (Re Pág)"};
constexpr Text kTransportForward{"Forward (Page Down)", "Adelante (Av Pág)"};
constexpr Text kTransportPlay{"Play (Space)", "Reproducir (Espacio)"};
constexpr Text kTransportPause{"Pause (Space)", "Pausa (Espacio)"};
constexpr Text kTransportSpeed{"Speed (− and +)", "Velocidad (− y +)"};

constexpr std::array<double, 14> kTransportSpeeds = {0.001, 0.01, 0.1, 0.2, 0.5, 1,   2,
                                                     5,     10,   30,  60,  200, 500, 1000};
/// Unit: pixels. The width is fixed, so that the timeline does not move with the digits of the clock.
constexpr int kTransportButton = 44, kTransportWidth = 184, kTransportProjectedWidth = 204;

}  // namespace

Transport::Transport(Desk& desk, const std::function<void(int)>& go)
    : Pane(desk),
      back_(styled_button(ButtonKind::quiet)),
      play_(styled_button()),
      forward_(styled_button(ButtonKind::quiet)),
      speed_(styled_button(ButtonKind::quiet)),
      clock_(new QLabel),
      speeds_(new QMenu(this)) {
  play_->setObjectName(QStringLiteral("play"));
  auto* buttons = new QHBoxLayout;
  for (QPushButton* button : {back_, play_, forward_}) {
    button->setFixedSize(kTransportButton, kTransportButton);
    button->setIconSize({20, 20});
    buttons->addWidget(button);
  }
  auto* figures = new QHBoxLayout;
  figures->addSpacing(12);
  figures->addWidget(clock_, 1);
  figures->addWidget(speed_);
  auto* all = new QVBoxLayout(this);
  all->setContentsMargins(8, 4, 6, 0);
  all->setSpacing(0);
  all->addLayout(buttons, 3);
  all->addLayout(figures, 2);
  connect(back_, &QPushButton::clicked, this, [go] { go(-1); });
  connect(forward_, &QPushButton::clicked, this, [go] { go(1); });
  connect(play_, &QPushButton::clicked, this, [&desk] { desk.play(!desk.is_playing()); });
  connect(speed_, &QPushButton::clicked, this, [this] { offer_speeds(); });
  for (const int by : {-1, 1})
    connect(new QShortcut(by < 0 ? Qt::Key_Minus : Qt::Key_Plus, this), &QShortcut::activated, this,
            [this, by] { choose_speed(this->desk().speed(), by); });
  refresh(Change::look);
}

void Transport::choose_speed(double wanted, int steps) {
  const auto ratio = [wanted](double speed) { return std::abs(std::log(speed / wanted)); };
  const auto nearest = std::ranges::min_element(kTransportSpeeds, {}, ratio) - kTransportSpeeds.begin();
  desk().set_speed(kTransportSpeeds[static_cast<std::size_t>(
      std::clamp<std::ptrdiff_t>(nearest + steps, 0, std::ssize(kTransportSpeeds) - 1))]);
  refresh(Change::moment);
}

QString Transport::speed_words(double speed) const {
  return QString::fromStdString(number_text(speed, 3, desk().language())) + QStringLiteral("×");
}

void Transport::offer_speeds() {
  speeds_->clear();
  for (const double speed : kTransportSpeeds)
    connect(speeds_->addAction(speed_words(speed)), &QAction::triggered, this,
            [this, speed] { choose_speed(speed); });
  speeds_->popup(speed_->mapToGlobal(QPoint(0, -speeds_->sizeHint().height())));
}

void Transport::refresh(Change change) {
  clock_->setText(QString::fromStdString(clock_text(desk().now(), desk().language())));
  speed_->setText(speed_words(desk().speed()));
  const bool plays = desk().is_playing();
  if (std::exchange(shows_pause_, plays) == plays && change != Change::look) return;
  const Theme& theme = desk().theme();
  const auto dress = [&](QPushButton* button, Icon icon, const Text& name) {
    button->setIcon(icon_of(icon, button == play_ ? theme.background() : theme.text()));
    button->setAccessibleName(desk().text(name));
    button->setToolTip(desk().text(name));
  };
  dress(back_, Icon::back, kTransportBack);
  dress(play_, plays ? Icon::pause : Icon::play, plays ? kTransportPause : kTransportPlay);
  dress(forward_, Icon::next, kTransportForward);
  speed_->setToolTip(desk().text(kTransportSpeed));
  speed_->setFont(theme.font(theme.projector ? 16 : 14));
  clock_->setFont(theme.font(theme.projector ? 22 : 19, true));
  setFixedWidth(theme.projector ? kTransportProjectedWidth : kTransportWidth);
}

}  // namespace netsplit::gui
