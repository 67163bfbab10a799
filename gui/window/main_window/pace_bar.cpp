#include "gui/window/main_window/pace_bar.hpp"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

#include "gui/model/playback/long_run_words.hpp"
#include "gui/model/recording/words.hpp"
#include "sim/base/display.hpp"
#include "sim/base/pace.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kHaltedAt{"Stopped at {} %: about {} to go.", "Detenida al {} %: faltan cerca de {}."};
constexpr Text kRunning{"running: {} %, {} {1:event|events}, {} to go",
                        "en ejecución: {} %, {} {1:evento|eventos}, faltan {}"};
constexpr Text kHaltIt{"Stop", "Detener"};

}  // namespace

PaceBar::PaceBar(Desk& desk) : Pane(desk), words_(new QLabel), act_(new QPushButton) {
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(10, 4, 10, 4);
  row->addWidget(words_);
  row->addWidget(act_);
  row->addStretch(1);
  act_->setFocusPolicy(Qt::TabFocus);
  connect(act_, &QPushButton::clicked, this, [this] { this->desk().halt(!this->desk().is_halted()); });
  setAutoFillBackground(true);
  hide();
}

void PaceBar::refresh(Change change) {
  if (change != Change::run && change != Change::look) return;
  const auto run = desk().recording();
  const bool is_halted = desk().is_halted();
  const double seconds = static_cast<double>(desk().recorded_for().count()) / 1e9;
  const double share =
      run ? static_cast<double>(run->until.time_since_epoch().count()) /
                static_cast<double>(std::max<std::int64_t>(run->end().time_since_epoch().count(), 1))
          : 0;
  const bool is_played = run && !run->is_over && !run->failure;
  setVisible(is_played && (is_halted || takes_long(seconds, share)));
  if (isHidden()) return;
  constexpr double kMost = 1e9;
  const std::chrono::seconds left{static_cast<std::int64_t>(std::min(seconds_to_go(seconds, share), kMost)) +
                                  1};
  const std::string to_go = short_time(left, desk().language());
  const auto percent = static_cast<int>(100 * share);
  words_->setText(!is_halted     ? desk().text(kRunning, percent, run->events, to_go)
                  : percent == 0 ? desk().text(pace_words::will_take, to_go)
                                 : desk().text(kHaltedAt, percent, to_go));
  act_->setText(desk().text(is_halted ? pace_words::run_it : kHaltIt));
  const Theme& theme = desk().theme();
  words_->setFont(theme.font(theme.text_size() * 5 / 4, true));
  act_->setFont(theme.font(theme.text_size() * 5 / 4));
}

}  // namespace netsplit::gui
