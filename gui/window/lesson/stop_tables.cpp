#include "gui/window/lesson/stop_tables.hpp"

#include <QLabel>
#include <QResizeEvent>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

#include "sim/words/words.hpp"

namespace netsplit::gui {

StopTables::StopTables(Desk& desk) : Pane(desk), scroll_(new QScrollArea), text_(new QLabel) {
  auto* all = new QVBoxLayout(this);
  all->setContentsMargins(0, 0, 0, 0);
  all->addWidget(scroll_);
  scroll_->setFrameShape(QFrame::NoFrame);
  scroll_->setWidget(text_);
  // Page Down must reach the lesson.
  scroll_->setFocusPolicy(Qt::NoFocus);
  text_->setTextFormat(Qt::RichText);
  text_->setObjectName(QStringLiteral("stop-tables"));
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  hide();
}

QSize StopTables::sizeHint() const {
  return text_->sizeHint() + QSize(0, scroll_->horizontalScrollBar()->sizeHint().height());
}

void StopTables::refresh(Change change) {
  const Bookmark* stop =
      desk().is_lesson_mode() && !desk().draft().is_other_run() ? desk().current_stop() : nullptr;
  const Asked wanted = stop == nullptr || stop->tables.empty()
                           ? Asked{}
                           : Asked{desk().blueprint(), stop - desk().bookmarks().data()};
  const bool is_other = std::exchange(asked_, wanted) != wanted;
  if (is_other) shown_.reset();
  if (is_other && stop != nullptr && wanted.first)
    desk().ask(
        [bookmark = *stop](Player& player) {
          player.at(kStart + bookmark.at);
          return show_tables(bookmark, player.simulation());
        },
        [this, wanted](ShownMoment tables) {
          if (asked_ != wanted) return;
          shown_ = std::move(tables);
          fill();
        });
  if (is_other || change == Change::look || change == Change::selection) fill();
}

QString StopTables::html_of(const ShownTable& table) const {
  const auto text = [&](const UserText& words) { return desk().text(words).toHtmlEscaped(); };
  const QString dim = desk().theme().dim_text().name();
  const auto cell = [&](std::size_t column, const QString& words) {
    return QStringLiteral("<td align=\"%1\">%2</td>")
        .arg(table.columns[column].is_number ? QStringLiteral("right") : QStringLiteral("left"), words);
  };
  QString html =
      QStringLiteral(
          "<b>%1</b><table border=\"1\" cellpadding=\"2\" style=\"border-collapse:collapse;border-style:solid;border-color:%3\"><tr style=\"color:%2\">")
          .arg(text(both(table.title)), dim, desk().theme().grid().name());
  for (std::size_t c = 0; c < table.columns.size(); ++c) html += cell(c, text(both(table.columns[c].name)));
  for (const std::vector<UserText>& row : table.rows) {
    html += QStringLiteral("</tr><tr>");
    for (std::size_t c = 0; c < row.size(); ++c) html += cell(c, text(row[c]));
  }
  html += QStringLiteral("</tr></table>");
  for (const UserText& note : table.notes)
    html += QStringLiteral("<div style=\"color:%1\">%2</div>").arg(dim, text(note));
  return html;
}

void StopTables::resizeEvent(QResizeEvent* event) {
  Pane::resizeEvent(event);
  if (event->size().width() != event->oldSize().width()) fill();
}

void StopTables::fill() {
  // The answer to "Why?" needs the room.
  setVisible(shown_ && !shown_->tables.empty() && desk().explanation().what.empty());
  if (!shown_) return;
  const Theme& theme = desk().theme();
  text_->setFont(theme.font(theme.projector ? theme.text_size() * 9 / 10 : theme.text_size() * 7 / 6));
  const auto as_row = [](const QString& cells) {
    return QStringLiteral("<table cellspacing=\"0\"><tr>%1</tr></table>").arg(cells);
  };
  QString html;
  for (const std::vector<ShownTable>& beside : shown_->tables) {
    QString cells;
    for (const ShownTable& table : beside) {
      const QString cell = QStringLiteral("<td style=\"padding:0 8px 6px 0\">%1</td>").arg(html_of(table));
      text_->setText(as_row(cells + cell));
      if (!cells.isEmpty() && text_->sizeHint().width() > width()) html += as_row(std::exchange(cells, {}));
      cells += cell;
    }
    html += as_row(cells);
  }
  text_->setText(html);
  text_->adjustSize();
  updateGeometry();
}

}  // namespace netsplit::gui
