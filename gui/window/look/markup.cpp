#include "gui/window/look/markup.hpp"

#include <QRegularExpression>

#include "gui/model/builder/result_explainer.hpp"
#include "sim/base/name_marks.hpp"

namespace netsplit::gui {

QString markup_of(const UserText& sentence, const Desk& desk) {
  static const QRegularExpression before_unit(
      QStringLiteral(R"((?<=\d) (?=%|(?:[mµn]?s|min|h|[kMG]?(?:i?B|bit))\b))"),
      QRegularExpression::UseUnicodePropertiesOption);
  return QString::fromStdString(set_names_off(
      desk.text(sentence).replace(before_unit, QString(QChar::Nbsp)).toHtmlEscaped().toStdString(), "<b>",
      "</b>"));
}

namespace {

/// A line as a row of the table of events or of differences. Empty for other lines.
QString row_markup(const ExplanationLine& line, const Desk& desk) {
  const QString text = markup_of(line.text, desk);
  if (line.kind == ExplanationLine::Kind::step)
    return QStringLiteral(
               "<tr style=\"background:%1\"><td style=\"padding:5px; color:%2\"><b>%3</b></td><td width=\"100%\" style=\"padding:5px\">"
               "<a href=\"step:%3\" style=\"text-decoration:none; color:%4\"><span style=\"color:%2\">%5</span><br>%6</a></td></tr>")
        .arg(desk.theme()
                 .colour(desk.answer_step() == line.number - 1 ? Paint::accent_soft : Paint::surface)
                 .name(),
             desk.theme().colour(Paint::accent).name(), QString::number(line.number),
             desk.theme().text().name(), markup_of(line.when, desk),
             line.is_highlighted ? QStringLiteral("<b>%1</b>").arg(text) : text);
  if (!line.when.empty() || line.kind == ExplanationLine::Kind::remark)
    return QStringLiteral(
               "<tr><td align=\"right\" style=\"white-space:nowrap; color:%1\">%2&nbsp;</td><td>%3</td></tr>")
        .arg(desk.theme().dim_text().name(), markup_of(line.when, desk), text);
  if (line.cells.empty()) return {};
  return QStringLiteral("<tr><td>%1</td><td align=\"right\">%2</td><td align=\"right\">%3</td></tr>")
      .arg(text, markup_of(line.cells[0], desk), markup_of(line.cells[1], desk));
}

}  // namespace

QString markup_of(const Explanation& explanation, const Desk& desk) {
  using Kind = ExplanationLine::Kind;
  const QString plain = QStringLiteral("<p style=\"margin:3px 0\">%1</p>"),
                bold = plain.arg(QStringLiteral("<b>%1</b>"));
  const bool has_heading = !explanation.lines.empty() && explanation.lines.front().kind == Kind::heading;
  QString html = has_heading ? QString() : bold.arg(markup_of(explanation.what, desk)), rows;
  const auto end_table = [&] {
    if (!rows.isEmpty()) html += QStringLiteral("<table cellspacing=\"3\">%1</table>").arg(rows);
    rows.clear();
  };
  for (ExplanationLine line : explanation.lines) {
    if (line.kind == Kind::step)
      line.text = step_words(explanation.steps.at(line.number - 1), desk.lesson().get());
    const QString row = row_markup(line, desk);
    rows += row;
    if (!row.isEmpty()) continue;
    end_table();
    const bool is_bold = line.kind == Kind::heading || line.kind == Kind::finding ||
                         line.kind == Kind::title || line.kind == Kind::details;
    html += (is_bold ? bold : plain).arg(markup_of(line.text, desk));
    if (line.is_remedy && line.kind == Kind::text && builder::confirmed_remedy(explanation) != nullptr)
      html += bold.arg(QStringLiteral("<a href=\"remedy:\">%1</a>").arg(desk.text(kShowBothRuns)));
  }
  end_table();
  if (explanation.progress)
    html += QStringLiteral("<p style=\"color:%1\">%2</p>")
                .arg(desk.theme().dim_text().name(),
                     desk.text(kBeingTried, static_cast<int>(*explanation.progress * 100)).toHtmlEscaped());
  return html;
}

bool follow_answer_link(const QUrl& link, Desk& desk) {
  if (link.scheme() == QLatin1String("step")) {
    desk.go_to_answer_step(link.path().toULong() - 1);
    return true;
  }
  const Remedy* const remedy = builder::confirmed_remedy(desk.explanation());
  if (link.scheme() != QLatin1String("remedy") || remedy == nullptr) return false;
  Overrides overrides = desk.draft().overrides();
  overrides.sets.append_range(remedy->sets);
  desk.compare_with(overrides, false);
  return true;
}

}  // namespace netsplit::gui
