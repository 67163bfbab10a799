#include "gui/window/start/start_page.hpp"

#include <QAction>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTimer>
#include <QVBoxLayout>

#include <exception>
#include <utility>

#include "gui/window/look/icon_painter.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "gui/window/start/remembered.hpp"
#include "gui/window/start/scenario_button.hpp"
#include "gui/window/start/shelf_view.hpp"
#include "gui/window/start/ways_in.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kFilter{"Search the scenarios: bank, gossip, clock…",
                       "Busque un escenario: banco, gossip, reloj…"};
constexpr Text kStartOtherLanguage{"Español", "English"};
constexpr Text kOpen{"Open a file…", "Abrir un archivo…"};
constexpr Text kNothingFound{"No scenario has all of these words. Try fewer words.",
                             "Ningún escenario tiene todas estas palabras. Pruebe con menos."};
constexpr Text kNothingThere{
    "The scenarios that come with netsplit are not on this machine. Open a file of your own.",
    "En este equipo no están los escenarios que vienen con netsplit. Abra un archivo suyo."};

}  // namespace

ShelfReader::~ShelfReader() { stop(); }

void ShelfReader::stop() {
  stops_ = true;
  if (thread_.joinable()) thread_.join();
  stops_ = false;
}

void ShelfReader::read(std::vector<std::string> recent, Answers answers) {
  stop();
  thread_ = std::thread([this, recent = std::move(recent), answers = std::move(answers)] {
    try {
      read_shelves(start_shelves(start_places(".", recent)), stops_, answers.heard);
    } catch (const std::exception& error) {
      // A folder that cannot be read: the page has what came before, and files can still be opened.
      qWarning("netsplit: %s", error.what());
    }
    if (!stops_) answers.ended();
  });
}

StartPage::StartPage(Desk& desk, QWidget* parent)
    : QWidget(parent),
      desk_(desk),
      filter_(new QLineEdit),
      open_(styled_button()),
      language_(styled_button(ButtonKind::quiet)),
      shelves_(new ShelfView(desk)),
      nothing_(new QLabel),
      tools_(new QWidget),
      ways_(new WaysIn(desk)),
      lens_(filter_->addAction(QIcon(), QLineEdit::LeadingPosition)) {
  auto* bar = new QHBoxLayout(tools_);
  bar->addStretch(3);
  bar->addWidget(filter_, 6);
  bar->addStretch(2);
  bar->addWidget(language_);
  bar->addWidget(open_);
  bar->setContentsMargins(0, 0, 0, 0);
  filter_->setObjectName(QStringLiteral("search"));
  open_->setObjectName(QStringLiteral("open"));
  filter_->setMinimumHeight(36);
  open_->setMinimumHeight(36);
  shelves_->set_top(ways_);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(tools_);
  column->addWidget(nothing_);
  column->addWidget(shelves_, 1);
  nothing_->setWordWrap(true);
  nothing_->setMargin(12);
  nothing_->hide();
  filter_->setClearButtonEnabled(true);
  setFocusProxy(filter_);
  filter_->installEventFilter(this);
  for (QPushButton* button : findChildren<QPushButton*>()) button->installEventFilter(this);

  connect(filter_, &QLineEdit::textChanged, this, [this](const QString& typed) {
    shelves_->filter(typed);
    say_if_empty();
  });
  connect(filter_, &QLineEdit::returnPressed, this, [this] {
    if (ScenarioButton* next = shelves_->next()) next->click();
  });
  connect(open_, &QPushButton::clicked, this, &StartPage::open_asked);
  connect(language_, &QPushButton::clicked, this, &StartPage::language_asked);
  connect(ways_, &WaysIn::topic_asked, shelves_, &ShelfView::show_shelf_of);
  connect(ways_, &WaysIn::results_asked, this, &StartPage::results_asked);
  connect(shelves_, &ShelfView::chosen, this, &StartPage::chosen);
  connect(shelves_, &ShelfView::left, this, [this] { filter_->setFocus(Qt::OtherFocusReason); });
  connect(shelves_, &ShelfView::typed, this, [this](const QString& text) {
    filter_->setFocus(Qt::OtherFocusReason);
    filter_->insert(text);
  });
  connect(&desk, &Desk::changed, this, &StartPage::refresh);
  retranslate();
}

void StartPage::read() {
  is_stale_ = false;
  is_complete_ = false;
  if (!shelves_->is_empty()) again_.emplace();
  const auto here = [this, round = ++round_](auto task) {
    QMetaObject::invokeMethod(
        this,
        [this, round, task = std::move(task)]() mutable {
          if (round == round_) task();
        },
        Qt::QueuedConnection);
  };
  reader_.read(recent_scenarios(),
               {.heard =
                    [this, here](FilledShelf shelf) {
                      here([this, shelf = std::move(shelf)]() mutable { heard(std::move(shelf)); });
                    },
                .ended = [this, here] { here([this] { ended(); }); }});
}

void StartPage::heard(FilledShelf shelf) {
  if (again_) again_->push_back(std::move(shelf));
  else shelves_->add(std::move(shelf));
}

void StartPage::ended() {
  if (auto again = std::exchange(again_, std::nullopt)) shelves_->replace(std::move(*again));
  is_complete_ = true;
  say_if_empty();
}

void StartPage::refresh(Change change) {
  if (change == Change::look) retranslate();
  if (!desk_.blueprint() || desk_.draft().path() == opened_) return;
  opened_ = desk_.draft().path();
  remember_scenario(opened_);
  is_stale_ = true;
}

void StartPage::retranslate() {
  const Theme& theme = desk_.theme();
  nothing_->setFont(theme.font(theme.text_size() * 5 / 4));
  lens_->setIcon(icon_of(Icon::search, theme.dim_text()));
  filter_->setPlaceholderText(desk_.text(kFilter));
  filter_->setAccessibleName(desk_.text(kFilter));
  // In large letters on a low screen it does not fit.
  filter_->setToolTip(desk_.text(kFilter));
  open_->setText(desk_.text(kOpen));
  language_->setText(desk_.text(kStartOtherLanguage));
  shelves_->retranslate();
  say_if_empty();
}

void StartPage::say_if_empty() {
  const bool is_empty = is_complete_ && shelves_->shown().empty();
  nothing_->setText(desk_.text(filter_->text().trimmed().isEmpty() ? kNothingThere : kNothingFound));
  nothing_->setVisible(is_empty);
}

void StartPage::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  filter_->clear();
  filter_->setFocus(Qt::OtherFocusReason);
  // A window that comes up with a scenario has this page for no moment: then nothing is read.
  QTimer::singleShot(0, this, [this] {
    if (isVisible() && is_stale_) read();
  });
}

/// The window has commands on bare keys, which work here only where they mean nothing else.
bool StartPage::eventFilter(QObject* watched, QEvent* event) {
  const bool is_override = event->type() == QEvent::ShortcutOverride;
  if (!is_override && event->type() != QEvent::KeyPress) return QWidget::eventFilter(watched, event);
  const int key = static_cast<QKeyEvent*>(event)->key();
  const bool is_enter = key == Qt::Key_Return || key == Qt::Key_Enter;
  if (auto* button = qobject_cast<QPushButton*>(watched)) {
    if (is_override) event->setAccepted(is_enter || key == Qt::Key_Space);
    else if (is_enter) button->click();
    return is_override || is_enter;
  }
  const bool is_leaving =
      key == Qt::Key_Down || key == Qt::Key_Up || key == Qt::Key_PageDown || key == Qt::Key_PageUp;
  if (is_override) {
    // Those that edit text the field takes by itself.
    event->setAccepted(is_leaving);
    return is_leaving;
  }
  if (key == Qt::Key_Down) shelves_->focus_next();
  if (key == Qt::Key_PageDown) shelves_->turn_page(1);
  if (key == Qt::Key_PageUp) shelves_->turn_page(-1);
  return is_leaving;
}

}  // namespace netsplit::gui
