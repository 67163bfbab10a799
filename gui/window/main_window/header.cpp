#include "gui/window/main_window/header.hpp"

#include <QBoxLayout>
#include <QMenu>
#include <QPainter>

#include "gui/window/look/elided.hpp"
#include "gui/window/look/icon_painter.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "gui/window/main_window/param_chips.hpp"

namespace netsplit::gui {
namespace {

/// By Header::Mode.
constexpr std::array kHeaderTabs = {Text{"Watch", "Observar"}, Text{"Build", "Construir"},
                                    Text{"Compare", "Comparar"}, Text{"Inspect", "Inspeccionar"}};
constexpr Text kHeaderUnsaved{"Your scenario · not saved", "Su escenario · sin guardar"};
constexpr Text kHeaderHome{"Home (Alt Home)", "Inicio (Alt Inicio)"};
constexpr Text kHeaderMenus{"Menus (F10)", "Menús (F10)"};

/// Unit: pixels.
constexpr int kHeaderHeight = 56, kHeaderLowHeight = 44, kHeaderNarrow = 1100, kHeaderLogo = 32;

/// A disc that has split in two.
QIcon header_logo(const Theme& theme) {
  constexpr int kDots = 2, kQuarterTurn = 90 * 16;
  QPixmap logo(kHeaderLogo * kDots, kHeaderLogo * kDots);
  logo.fill(Qt::transparent);
  QPainter painter(&logo);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.scale(kDots, kDots);
  painter.setPen(Qt::NoPen);
  painter.setBrush(theme.text());
  painter.drawRoundedRect(QRectF(0, 0, kHeaderLogo, kHeaderLogo), 8, 8);
  painter.setBrush(theme.background());
  painter.drawPie(QRectF(6, 6, 17, 17), kQuarterTurn, 2 * kQuarterTurn);
  painter.drawPie(QRectF(9, 9, 17, 17), -kQuarterTurn, 2 * kQuarterTurn);
  painter.end();
  return {logo};
}

}  // namespace

Header::Header(Desk& desk)
    : Pane(desk),
      row_(new QHBoxLayout(this)),
      home_(styled_button(ButtonKind::quiet)),
      menus_(styled_button(ButtonKind::quiet)),
      place_(plain_label()),
      title_(plain_label()),
      params_(new ParamChips(desk)),
      tab_row_(new QWidget),
      menu_(new QMenu(this)) {
  row_->setContentsMargins(16, 0, 10, 1);
  row_->setSpacing(8);
  auto* titles = new QVBoxLayout;
  titles->setSpacing(0);
  titles->setContentsMargins(0, 0, 12, 0);
  titles->addStretch();
  for (QLabel* label : {place_, title_}) {
    label->setWordWrap(false);
    titles->addWidget(label);
  }
  titles->addStretch();
  row_->addWidget(home_);
  row_->addLayout(titles);
  row_->addWidget(params_, 1);
  row_->addStretch();
  row_->addWidget(tab_row_, 0, Qt::AlignVCenter);
  row_->addWidget(menus_);
  build_tabs();
  for (QPushButton* button : {home_, menus_}) button->setFixedSize(40, 40);
  home_->setIconSize({kHeaderLogo, kHeaderLogo});
  home_->setStyleSheet(QStringLiteral("QPushButton { padding: 0 }"));
  menus_->setIconSize({20, 20});
  connect(home_, &QPushButton::clicked, this, &Header::home_asked);
  connect(menus_, &QPushButton::clicked, this, [this] { open_menu(*menu_); });
  fill();
}

void Header::build_tabs() {
  tab_row_->setObjectName(QStringLiteral("tabs"));
  auto* row = new QHBoxLayout(tab_row_);
  row->setContentsMargins(3, 3, 3, 3);
  row->setSpacing(0);
  for (std::size_t i = 0; i < tabs_.size(); ++i) {
    tabs_[i] = styled_button(ButtonKind::tab);
    tabs_[i]->setCheckable(true);
    row->addWidget(tabs_[i]);
    connect(tabs_[i], &QPushButton::clicked, this, [this, mode = static_cast<Mode>(i)] {
      tab(mode).setChecked(mode == mode_);
      Q_EMIT mode_asked(mode);
    });
  }
}

void Header::set_mode(Mode mode) {
  if (std::exchange(mode_, mode) != mode) fill();
}

void Header::add_tools(Mode mode, QWidget* tools) {
  row_->insertWidget(row_->indexOf(tab_row_), tools, mode == Mode::start ? 1 : 0);
  tools_.emplace_back(mode, tools);
  fill();
}

void Header::set_lesson(UserText place, UserText title) {
  lesson_place_ = std::move(place);
  lesson_title_ = std::move(title);
  // In a course, the descriptions of variants would give answers away.
  params_->set_offers_variants(lesson_title_.empty());
  fill();
}

void Header::open_menu(QMenu& menu) const {
  menu.popup(menus_->mapToGlobal(QPoint(menus_->width() - menu.sizeHint().width(), menus_->height())));
}

void Header::fill() {
  const Theme& theme = desk().theme();
  const bool is_narrow = width() < kHeaderNarrow;
  const int letters = (is_narrow ? 12 : 14) + (theme.projector ? 2 : 0);
  setFixedHeight(is_narrow ? kHeaderLowHeight : kHeaderHeight);
  home_->setIcon(header_logo(theme));
  menus_->setIcon(icon_of(Icon::menu, theme.dim_text()));
  for (const auto& [button, name] : {std::pair(home_, kHeaderHome), std::pair(menus_, kHeaderMenus)}) {
    button->setAccessibleName(desk().text(name));
    button->setToolTip(desk().text(name));
  }
  for (std::size_t i = 0; i < tabs_.size(); ++i) {
    tabs_[i]->setText(desk().text(kHeaderTabs[i]));
    tabs_[i]->setChecked(static_cast<Mode>(i) == mode_);
    tabs_[i]->setFont(theme.font(letters, tabs_[i]->isChecked()));
  }
  for (const auto& [mode, tools] : tools_) {
    tools->setFont(theme.font(letters));
    tools->setVisible(mode == mode_);
  }
  tab_row_->setVisible(shows_scenario());
  // The builder has the params in its form.
  params_->setVisible(shows_scenario() && mode_ != Mode::build);
  params_->set_letters(letters);
  fill_title(letters);
}

void Header::fill_title(int letters) {
  QString place, title = QStringLiteral("netsplit");
  if (shows_scenario() && !lesson_title_.empty()) {
    place = QString::fromStdString(lesson_place_.in(desk().language()));
    title = QString::fromStdString(lesson_title_.in(desk().language()));
  } else if (shows_scenario()) {
    const Scenario& scenario = desk().blueprint()->scenario;
    title = desk().text(scenario.called());
    if (!scenario.headline.empty()) place = std::exchange(title, desk().text(scenario.headline));
  }
  if (mode_ == Mode::build && (desk().draft().is_edited() || desk().draft().path() == kUntitled))
    place = desk().text(kHeaderUnsaved);
  place_->setFont(desk().theme().font(letters - 1));
  title_->setFont(desk().theme().font(letters + 4, true));
  set_ink(place_, desk().theme().dim_text());
  place_->setVisible(!place.isEmpty());
  constexpr double kMostShare = 0.28;
  for (const auto& [label, words] : {std::pair(place_, place), std::pair(title_, title)}) {
    label->setText(elided(words.simplified(), QFontMetricsF(label->font()), width() * kMostShare));
    label->setToolTip(label->text() == words ? QString()
                                             : QStringLiteral("<p>%1</p>").arg(words.toHtmlEscaped()));
  }
}

void Header::refresh(Change change) {
  if (change == Change::run || change == Change::look) fill();
}

void Header::resizeEvent(QResizeEvent* event) {
  Pane::resizeEvent(event);
  fill();
}

void Header::paintEvent(QPaintEvent*) {
  QPainter(this).fillRect(0, height() - 1, width(), 1, desk().theme().grid());
}

}  // namespace netsplit::gui
