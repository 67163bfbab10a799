#include "gui/window/start/shelf_view.hpp"

#include <QKeyEvent>
#include <QLabel>
#include <QScrollBar>

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

#include "gui/window/start/scenario_button.hpp"

namespace netsplit::gui {
namespace {

/// Unit: pixels.
constexpr int kShelfCardWidth = 270, kShelfProjectedCardWidth = 380, kShelfGap = 20, kShelfWidest = 1600;

}  // namespace

ShelfView::ShelfView(const Desk& desk, QWidget* parent) : QScrollArea(parent), desk_(desk) {
  setFrameShape(QFrame::NoFrame);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  // There from the start: rows would be broken anew when it comes.
  setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
  setFocusPolicy(Qt::NoFocus);
  setWidget(new QWidget);
  widget()->setObjectName(QStringLiteral("canvas"));
}

void ShelfView::set_top(QWidget* top) {
  top_ = top;
  top->setParent(widget());
  arrange();
}

void ShelfView::show_shelf_of(const QString& name) {
  const auto is_named = [begin = name.toStdString()](const ScenarioButton* button) {
    return button->card().name.starts_with(begin);
  };
  const auto shelf = std::find_if(shelves_.rbegin(), shelves_.rend(), [&](const ShownShelf& s) {
    return std::ranges::any_of(s.buttons, is_named);
  });
  if (shelf == shelves_.rend()) return;
  go_to(shelf->buttons.front());
  verticalScrollBar()->setValue(shelf->heading->y() - kShelfGap);
}

int ShelfView::margin() const {
  return std::max(viewport()->width() / 30, (viewport()->width() - kShelfWidest) / 2);
}

void ShelfView::put(FilledShelf shelf) {
  ShownShelf shown{std::move(shelf.title), std::move(shelf.says), new QLabel(widget()), {}, shelves_.size()};
  shown.heading->setTextFormat(Qt::RichText);
  shown.heading->setWordWrap(true);
  for (ScenarioCard& card : shelf.cards) {
    auto* button = new ScenarioButton(desk_, std::move(card), widget());
    button->installEventFilter(this);
    connect(button, &QAbstractButton::clicked, this,
            [this, button] { Q_EMIT chosen(QString::fromStdString(button->card().path)); });
    shown.buttons.push_back(button);
  }
  shown.all = shown.buttons;
  if (fitted_ != 0) fit(shown);
  shelves_.push_back(std::move(shown));
}

void ShelfView::add(FilledShelf shelf) {
  put(std::move(shelf));
  apply_filter();
}

void ShelfView::replace(std::vector<FilledShelf> shelves) {
  const int scrolled = verticalScrollBar()->value();
  next_ = nullptr;
  for (const ShownShelf& old : std::exchange(shelves_, {})) {
    delete old.heading;
    for (ScenarioButton* button : old.buttons) delete button;
  }
  for (FilledShelf& shelf : shelves) put(std::move(shelf));
  apply_filter();
  verticalScrollBar()->setValue(scrolled);
}

void ShelfView::filter(const QString& typed) {
  typed_ = typed;
  apply_filter();
  verticalScrollBar()->setValue(0);
  const auto shown = this->shown();
  // Whoever types a name means that one, wherever it stands.
  const std::string name = "/" + typed.trimmed().toStdString();
  const auto named = std::find_if(shown.begin(), shown.end(), [&](const ScenarioButton* button) {
    const std::string own = "/" + button->card().name;
    return own.size() >= name.size() && own.compare(own.size() - name.size(), name.size(), name) == 0;
  });
  set_next(shown.empty() ? nullptr : named == shown.end() ? shown.front() : *named);
}

void ShelfView::apply_filter() {
  const std::string typed = typed_.toStdString();
  const bool filters = !typed_.trimmed().isEmpty();
  std::sort(shelves_.begin(), shelves_.end(),
            [](const ShownShelf& a, const ShownShelf& b) { return a.place < b.place; });
  std::set<std::string> seen;
  for (ShownShelf& shelf : shelves_) {
    std::vector<std::pair<Found, ScenarioButton*>> buttons;
    for (ScenarioButton* button : shelf.all) {
      Found found = filters ? search_in(button->card(), shelf.title, typed) : Found{Fit::phrase, 0};
      // What is found is there once, also if it was opened of late.
      if (filters && found.fit != Fit::none && !seen.insert(button->card().path).second) found = {};
      button->setVisible(found.fit != Fit::none);
      buttons.emplace_back(found, button);
    }
    std::stable_sort(buttons.begin(), buttons.end(),
                     [](const auto& a, const auto& b) { return is_better(a.first, b.first); });
    std::transform(buttons.begin(), buttons.end(), shelf.buttons.begin(),
                   [](const auto& found) { return found.second; });
    shelf.found = buttons.empty() ? Found{} : buttons.front().first;
    shelf.heading->setVisible(shelf.found.fit != Fit::none);
  }
  std::stable_sort(shelves_.begin(), shelves_.end(),
                   [](const ShownShelf& a, const ShownShelf& b) { return is_better(a.found, b.found); });
  arrange();
  if (next_ != nullptr && !next_->isHidden()) return;
  const auto shown = this->shown();
  set_next(shown.empty() ? nullptr : shown.front());
}

void ShelfView::retranslate() {
  fitted_ = 0;
  apply_filter();
}

std::vector<ScenarioButton*> ShelfView::shown() const {
  std::vector<ScenarioButton*> found;
  for (const ShownShelf& shelf : shelves_)
    for (ScenarioButton* button : shelf.buttons)
      if (!button->isHidden()) found.push_back(button);
  return found;
}

void ShelfView::fit(const ShownShelf& shelf) {
  const Theme& theme = desk_.theme();
  shelf.heading->setFont(theme.font(std::max(14, theme.text_size())));
  shelf.heading->setText(
      QStringLiteral(
          "<span style=\"font-size:%1px\"><b>%2</b></span> &nbsp; <span style=\"color:%4\">%3</span>")
          .arg(theme.text_size() * 4 / 3)
          .arg(desk_.text(shelf.title).toHtmlEscaped(), desk_.text(shelf.says).toHtmlEscaped(),
               theme.dim_text().name()));
  for (ScenarioButton* button : shelf.buttons) button->fit(fitted_);
}

void ShelfView::arrange() {
  const int room = viewport()->width() - 2 * margin();
  const int least = desk_.theme().projector ? kShelfProjectedCardWidth : kShelfCardWidth;
  const int columns = std::max(1, (room + kShelfGap) / (least + kShelfGap));
  const int width = std::max(80, (room + kShelfGap) / columns - kShelfGap);
  if (std::exchange(fitted_, width) != width)
    for (const ShownShelf& shelf : shelves_) fit(shelf);
  int y = kShelfGap;
  if (top_ != nullptr) {
    top_->setVisible(typed_.trimmed().isEmpty());
    // Its width decides its arrangement, and so its height.
    top_->setGeometry(margin(), y, room, top_->height());
    top_->resize(room, top_->heightForWidth(room));
    if (!top_->isHidden()) y += top_->height();
  }
  for (const ShownShelf& shelf : shelves_) {
    if (shelf.heading->isHidden()) continue;
    const int high = shelf.heading->heightForWidth(room);
    shelf.heading->setGeometry(margin(), y + 8, room, high);
    y += high + kShelfGap;
    std::vector<ScenarioButton*> row;
    for (ScenarioButton* button : shelf.buttons) {
      if (button->isHidden()) continue;
      row.push_back(button);
      if (static_cast<int>(row.size()) == columns) y = place_row(std::exchange(row, {}), y, width);
    }
    if (!row.empty()) y = place_row(row, y, width);
  }
  widget()->resize(viewport()->width(), std::max(y, viewport()->height()));
}

int ShelfView::place_row(const std::vector<ScenarioButton*>& row, int top, int width) {
  int high = 0, x = margin();
  for (const ScenarioButton* button : row) high = std::max(high, button->wanted_height());
  for (ScenarioButton* button : row) {
    button->setGeometry(x, top, width, high);
    x += width + kShelfGap;
  }
  return top + high + kShelfGap;
}

void ShelfView::resizeEvent(QResizeEvent* event) {
  QScrollArea::resizeEvent(event);
  arrange();
}

void ShelfView::set_next(ScenarioButton* button) {
  if (next_ == button) return;
  if (next_ != nullptr) next_->set_next(false);
  next_ = button;
  if (next_ != nullptr) next_->set_next(true);
}

void ShelfView::focus_next() {
  if (next_ != nullptr) go_to(next_);
}

void ShelfView::go_to(ScenarioButton* button) {
  set_next(button);
  button->setFocus(Qt::OtherFocusReason);
  // The heading of the first row too.
  ensureWidgetVisible(button, 0, 4 * desk_.theme().text_size());
}

void ShelfView::turn_page(int by) {
  QScrollBar* bar = verticalScrollBar();
  bar->setValue(bar->value() + by * bar->pageStep() * 9 / 10);
}

ScenarioButton* ShelfView::beyond(const ScenarioButton* from, int by) const {
  ScenarioButton* best = nullptr;
  for (ScenarioButton* button : shown()) {
    const int away = (button->y() - from->y()) * by;
    if (away <= 0) continue;
    const auto distance = [&](const ScenarioButton* to) {
      return std::pair((to->y() - from->y()) * by, std::abs(to->x() - from->x()));
    };
    if (best == nullptr || distance(button) < distance(best)) best = button;
  }
  return best;
}

bool ShelfView::press(ScenarioButton* button, int key) {
  const auto shown = this->shown();
  const auto at = std::find(shown.begin(), shown.end(), button) - shown.begin();
  const auto last = static_cast<std::ptrdiff_t>(shown.size()) - 1;
  const auto leap = [&](int by) {
    const int goal = button->y() + by * viewport()->height() * 9 / 10;
    ScenarioButton* to = button;
    for (ScenarioButton* next = beyond(to, by); next != nullptr && (goal - next->y()) * by >= 0;
         next = beyond(to, by))
      to = next;
    go_to(to);
  };
  switch (key) {
    case Qt::Key_Left: go_to(shown[static_cast<std::size_t>(std::max<std::ptrdiff_t>(at - 1, 0))]); break;
    case Qt::Key_Right: go_to(shown[static_cast<std::size_t>(std::min(at + 1, last))]); break;
    case Qt::Key_Home: go_to(shown.front()); break;
    case Qt::Key_End: go_to(shown.back()); break;
    case Qt::Key_PageDown: leap(1); break;
    case Qt::Key_PageUp: leap(-1); break;
    case Qt::Key_Down:
      if (ScenarioButton* below = beyond(button, 1)) go_to(below);
      break;
    case Qt::Key_Up:
      if (ScenarioButton* above = beyond(button, -1)) go_to(above);
      else Q_EMIT left();
      break;
    case Qt::Key_Return:
    case Qt::Key_Enter: button->click(); break;
    default: return false;
  }
  return true;
}

bool ShelfView::eventFilter(QObject* watched, QEvent* event) {
  if (watched == widget() && event->type() == QEvent::LayoutRequest) arrange();
  auto* button = dynamic_cast<ScenarioButton*>(watched);
  if (button == nullptr) return QScrollArea::eventFilter(watched, event);
  if (event->type() == QEvent::FocusIn) set_next(button);
  if (event->type() != QEvent::KeyPress) return false;
  const auto* key = static_cast<QKeyEvent*>(event);
  if (press(button, key->key())) return true;
  const QString text = key->text();
  const bool is_letter = !text.isEmpty() && text[0].isPrint() && !text[0].isSpace() &&
                         (key->modifiers() & (Qt::ControlModifier | Qt::AltModifier)) == Qt::NoModifier;
  if (is_letter) Q_EMIT typed(text);
  return is_letter;
}

}  // namespace netsplit::gui
