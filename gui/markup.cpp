#include "gui/markup.hpp"

#include <QRegularExpression>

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
  const QString number =
      line.number == 0 ? QString() : QStringLiteral("<b>%1</b>&nbsp;&nbsp;").arg(line.number);
  if (!line.when.empty() || line.kind == ExplanationLine::Kind::remark)
    return QStringLiteral(
               "<tr><td align=\"right\" style=\"white-space:nowrap; color:%1\">%2&nbsp;</td><td>%3</td></tr>")
        .arg(desk.theme().dim_text().name(), number + markup_of(line.when, desk), text);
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
  for (const ExplanationLine& line : explanation.lines) {
    const QString row = row_markup(line, desk);
    rows += row;
    if (!row.isEmpty()) continue;
    end_table();
    const bool is_bold = line.kind == Kind::heading || line.kind == Kind::finding ||
                         line.kind == Kind::title || line.kind == Kind::details;
    html += (is_bold ? bold : plain).arg(markup_of(line.text, desk));
  }
  end_table();
  if (explanation.progress)
    html += QStringLiteral("<p style=\"color:%1\">%2</p>")
                .arg(desk.theme().dim_text().name(),
                     desk.text(kBeingTried, static_cast<int>(*explanation.progress * 100)).toHtmlEscaped());
  return html;
}

}  // namespace netsplit::gui
