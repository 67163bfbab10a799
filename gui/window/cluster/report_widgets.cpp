#include "gui/window/cluster/report_widgets.hpp"

#include <QApplication>
#include <QClipboard>
#include <QGridLayout>

#include <algorithm>

#include "gui/window/look/icon_painter.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "sim/clusters/advice/page/page.hpp"

namespace netsplit::gui::report {
namespace {

constexpr Text kAssumedValue{"{0}: {1} (assumed)", "{0}: {1} (supuesto)"},
    kGivenValue{"{0}: {1}", "{0}: {1}"}, kFoldedEntries{"{} more", "{} más"},
    kPlaysWorst{"Watch the worst run", "Ver la peor ejecución"};
constexpr std::size_t kOpenEntries = 4;

struct RankLook {
  Paint ink, ground, plain;
};
/// By advice::Rank.
constexpr RankLook kRankLooks[] = {{Paint::dim, Paint::sunken, Paint::dim},
                                   {Paint::accent, Paint::accent_soft, Paint::accent},
                                   {Paint::wait, Paint::wait_soft, Paint::wait},
                                   {Paint::surface, Paint::text, Paint::text},
                                   {Paint::surface, Paint::harm, Paint::harm}};

QVBoxLayout* column_in(QWidget* widget, int spacing) {
  auto* column = new QVBoxLayout(widget);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(spacing);
  return column;
}

class PageBuilder {
 public:
  PageBuilder(const Desk& desk, const Watch& watch) : desk_(desk), theme_(desk.theme()), watch_(watch) {}

  QWidget* build(const Json& page) const {
    auto* all = new QWidget;
    QVBoxLayout* column = column_in(all, 10);
    column->setContentsMargins(32, 12, 32, 20);
    column->addWidget(verdict(page));
    for (const Json& note : list_at(page, "notes"))
      if (!note.text().empty()) column->addWidget(label(printable(note.text()), 16));
    QStringList fields;
    for (const Json& field : list_at(page, "fields"))
      fields << desk_.text(flag_at(field, "assumed") ? kAssumedValue : kGivenValue, text_at(field, "title"),
                           text_at(field, "text"));
    column->addWidget(label(fields.join(u"  ·  ").toStdString(), 14, Paint::dim));
    for (const Json& panels : list_at(page, "cards")) {
      if (panels.items().empty()) continue;
      auto* row = new QHBoxLayout(add_card(*column));
      row->setSpacing(28);
      for (const Json& one : panels.items())
        row->addWidget(panel(one, true), list_at(one, "lines").empty() ? 2 : 3);
    }
    if (!list_at(page, "folds").empty()) {
      auto* folds = new QVBoxLayout(add_card(*column));
      for (const Json& fold : list_at(page, "folds"))
        add_fold(*folds, QString::fromStdString(text_at(fold, "title")), panel(fold, false));
    }
    column->addStretch(1);
    return all;
  }

 private:
  QString colour(Paint paint) const {
    return paint == Paint::none ? QStringLiteral("transparent") : theme_.colour(paint).name();
  }

  QLabel* label(const std::string& text, int size, Paint ink = Paint::text, bool is_bold = false) const {
    QLabel* made = plain_label();
    made->setText(QString::fromStdString(text));
    made->setFont(theme_.font(size + (theme_.projector ? 3 : 0), is_bold));
    made->setTextInteractionFlags(Qt::TextSelectableByMouse);
    made->setMinimumWidth(1);
    made->setStyleSheet(QStringLiteral("color: ") + colour(ink));
    return made;
  }

  QLabel* verdict(const Json& page) const {
    QString markup;
    for (const Json& span : list_at(page, "verdict"))
      markup += QStringLiteral("<span style=\"color:%1\">%2</span>")
                    .arg(colour(flag_at(span, "harm") ? Paint::harm : Paint::text),
                         QString::fromStdString(text_at(span, "text")).toHtmlEscaped());
    QLabel* made = label(markup.toStdString(), 26, Paint::text, true);
    made->setTextFormat(Qt::RichText);
    return made;
  }

  QWidget* add_card(QVBoxLayout& column) const {
    auto* card = new QFrame;
    card->setObjectName(QStringLiteral("report-card"));
    card->setStyleSheet(
        QStringLiteral(
            "#report-card { background: %1; border: 1px solid %2; border-radius: 16px; padding: 6px 14px }")
            .arg(colour(Paint::surface), colour(Paint::border)));
    column.addWidget(card);
    return card;
  }

  void add_fold(QVBoxLayout& column, const QString& title, QWidget* content) const {
    QPushButton* button = styled_button(ButtonKind::link);
    button->setText(without_mnemonic(title));
    button->setIcon(icon_of(Icon::down, theme_.colour(Paint::accent)));
    column.addWidget(button, 0, Qt::AlignLeft);
    column.addWidget(content);
    content->hide();
    QObject::connect(button, &QPushButton::clicked, content,
                     [content] { content->setVisible(content->isHidden()); });
  }

  QWidget* entry(const Json& json, bool is_bold, Qt::Alignment alignment = Qt::AlignLeft) const {
    auto* made = new QWidget;
    QVBoxLayout* column = column_in(made, 0);
    for (QLabel* line : {label(text_at(json, "title"), 15, Paint::text, is_bold),
                         label(text_at(json, "text"), 14, Paint::dim)}) {
      line->setAlignment(alignment | Qt::AlignVCenter);
      column->addWidget(line);
      if (line->text().isEmpty()) line->hide();
    }
    return made;
  }

  QLabel* cell(const Json& json) const {
    const RankLook& look =
        kRankLooks[std::min(static_cast<std::size_t>(number_at(json, "rank")), std::size(kRankLooks) - 1)];
    const bool is_plain = flag_at(json, "plain");
    const QString ink = colour(is_plain ? look.plain : look.ink);
    QLabel* made = label(text_at(json, "text"), 14, Paint::text, !is_plain);
    made->setAlignment(Qt::AlignCenter);
    made->setStyleSheet(
        QStringLiteral("QLabel { color: %1; background: %2; border-radius: 6px; padding: 4px }")
            .arg(ink, colour(is_plain ? Paint::none : look.ground)));
    if (const Json* run = json.find("run")) {
      made->setTextFormat(Qt::RichText);
      made->setText(QStringLiteral(R"(<a href="run" style="color:%1; text-decoration:none">%2</a>)")
                        .arg(ink, made->text().toHtmlEscaped()));
      made->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
      made->setToolTip(desk_.text(kPlaysWorst));
      QObject::connect(made, &QLabel::linkActivated, made, [watch = watch_, run = *run] { watch(run); });
    }
    return made;
  }

  QGridLayout* table(const Json& json) const {
    auto* grid = new QGridLayout;
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(0, 3);
    int x = 0, y = 0;
    for (const Json& heading : list_at(json, "columns")) {
      grid->addWidget(entry(heading, true, Qt::AlignHCenter), 0, ++x, Qt::AlignTop);
      grid->setColumnStretch(x, 2);
    }
    for (const Json& row : list_at(json, "rows")) {
      x = 0;
      grid->addWidget(entry(row, list_at(row, "cells").empty()), ++y, 0);
      for (const Json& one : list_at(row, "cells")) grid->addWidget(cell(one), y, ++x);
    }
    return grid;
  }

  QHBoxLayout* bar(const Json& json) const {
    auto* row = new QHBoxLayout;
    row->setSpacing(2);
    QWidget* name = entry(json, true);
    name->setFixedWidth(200);
    row->addWidget(name);
    for (const Json& one : list_at(json, "cells"))
      row->addWidget(cell(one), std::max(1, static_cast<int>(number_at(one, "width"))));
    return row;
  }

  QLabel* code(std::span<const Json> lines) const {
    QStringList all;
    for (const Json& line : lines) all << QString::fromStdString(printable(line.text()));
    QLabel* shown = label(all.join(u'\n').toStdString(), 13);
    shown->setStyleSheet(
        QStringLiteral(
            "font-family: 'DejaVu Sans Mono', monospace; padding: 10px; border-radius: 8px; background: ") +
        colour(Paint::canvas));
    return shown;
  }

  void add_lines(QVBoxLayout& column, std::span<const Json> lines) const {
    QLabel* shown = code(lines);
    QPushButton* copy = styled_button();
    copy->setText(desk_.text(advice::kCopyLines));
    QObject::connect(copy, &QPushButton::clicked, shown,
                     [shown] { QApplication::clipboard()->setText(shown->text() + u'\n'); });
    column.addWidget(shown);
    column.addWidget(copy, 0, Qt::AlignLeft);
  }

  QWidget* panel(const Json& json, bool has_title) const {
    auto* made = new QWidget;
    QVBoxLayout* column = column_in(made, 8);
    if (has_title) column->addWidget(label(text_at(json, "title"), 19, Paint::text, true));
    if (!list_at(json, "lines").empty()) add_lines(*column, list_at(json, "lines"));
    for (const Json& step : list_at(json, "steps")) {
      if (!text_at(step, "title").empty())
        column->addWidget(label(text_at(step, "title"), 15, Paint::text, true));
      column->addWidget(label(text_at(step, "text"), 15));
      if (!list_at(step, "commands").empty()) add_lines(*column, list_at(step, "commands"));
      if (!text_at(step, "expected").empty())
        column->addWidget(label(text_at(step, "expected"), 14, Paint::dim));
    }
    const std::span<const Json> entries = list_at(json, "entries");
    QVBoxLayout* list = column;
    for (std::size_t e = 0; e < entries.size(); ++e) {
      if (e == kOpenEntries) {
        list = column_in(new QWidget, 8);
        add_fold(*column, desk_.text(kFoldedEntries, entries.size() - e), list->parentWidget());
      }
      list->addWidget(entry(entries[e], false));
    }
    for (const Json& one : list_at(json, "bars")) column->addLayout(bar(one));
    if (!list_at(json, "lanes").empty()) column->addWidget(lanes_widget(json, desk_));
    if (!list_at(json, "rows").empty()) column->addLayout(table(json));
    QStringList notes;
    for (const Json& note : list_at(json, "notes")) notes << QString::fromStdString(printable(note.text()));
    if (!notes.isEmpty()) column->addWidget(label(notes.join(u'\n').toStdString(), 14, Paint::dim));
    column->addStretch(1);
    return made;
  }

  const Desk& desk_;
  const Theme& theme_;
  const Watch& watch_;
};

}  // namespace

QWidget* page_widget(const Json& page, const Desk& desk, const Watch& watch) {
  return PageBuilder(desk, watch).build(page);
}

std::span<const Json> list_at(const Json& object, std::string_view key) {
  const Json* found = object.find(key);
  return found != nullptr && found->is_array() ? std::span(found->items()) : std::span<const Json>();
}

std::string text_at(const Json& object, std::string_view key) {
  const Json* found = object.find(key);
  return found != nullptr ? printable(found->text()) : "";
}

double number_at(const Json& object, std::string_view key) {
  const Json* found = object.find(key);
  return found != nullptr && found->is_number() ? found->number() : 0;
}

bool flag_at(const Json& object, std::string_view key) {
  const Json* found = object.find(key);
  return found != nullptr && found->boolean();
}

}  // namespace netsplit::gui::report
