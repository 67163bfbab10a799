#include "gui/window/lesson/alternatives_dialog.hpp"

#include <QTextBrowser>
#include <QVBoxLayout>

#include <exception>
#include <string>

#include "gui/model/edit/setup.hpp"
#include "sim/batch/answer.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kAlternativesProgress{"Running all alternatives: {} %",
                                     "Ejecutando todas las alternativas: {} %"};
constexpr Text kAlternativesMeans{
    "Each row is the mean of {} runs with different seeds. Esc closes this table.",
    "Cada fila es la media de {} ejecuciones con distintas semillas. Esc cierra esta tabla."};

QString escaped_words(const std::string& words) { return QString::fromStdString(words).toHtmlEscaped(); }

}  // namespace

AlternativesDialog::AlternativesDialog(const Desk& desk, const DeclaredParam& param, QWidget* parent)
    : QDialog(parent),
      language_(desk.language()),
      theme_(desk.theme()),
      words_(desk.blueprint()->scenario.words),
      text_(new QTextBrowser) {
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(desk.text(desk.blueprint()->scenario.called()));
  (new QVBoxLayout(this))->addWidget(text_);
  text_->setObjectName(QStringLiteral("alternatives"));
  text_->setFont(theme_.font(theme_.projector ? theme_.text_size() : theme_.text_size() * 5 / 4));
  resize(parent->size() * 0.9);
  thread_ = std::thread([this, draft = desk.draft(), param] { compare(draft, param); });
}

AlternativesDialog::~AlternativesDialog() {
  is_closed_ = true;
  thread_.join();
}

void AlternativesDialog::compare(const Draft& draft, const DeclaredParam& param) {
  const auto show = [this](const QString& html) {
    QMetaObject::invokeMethod(this, [this, html] { text_->setHtml(html); }, Qt::QueuedConnection);
  };
  try {
    const auto table = compare_alternatives(draft, param, language_, [&](double done) {
      show(escaped_words(format(language_, kAlternativesProgress, static_cast<int>(done * 100))));
      return !is_closed_;
    });
    if (table) show(html_of(*table));
  } catch (const BadInput& error) {
    show(escaped_words(reasons_text(error.problems(), language_)));
  } catch (const std::exception& error) {
    show(escaped_words(error.what()));
  }
}

QString AlternativesDialog::html_of(const AlternativesTable& table) const {
  const batch::Grid& grid = table.overview.grid;
  const auto cell = [&](std::size_t column, const std::string& words, const QColor& ink) {
    return QStringLiteral("<td align=\"%1\" valign=\"bottom\" style=\"color:%2\">%3</td>")
        .arg(column < grid.labels ? QStringLiteral("left") : QStringLiteral("right"), ink.name(),
             escaped_words(words));
  };
  QString html =
      QStringLiteral("<p><b>%1</b></p><table width=\"100%\" cellspacing=\"0\" cellpadding=\"4\"><tr>")
          .arg(escaped_words(table.answer));
  for (std::size_t c = 0; c < grid.headings.size(); ++c)
    html += cell(c, with_display_words(grid.headings[c], words_, language_), theme_.dim_text());
  for (std::size_t r = 0; r < grid.cells.size(); ++r) {
    html += QStringLiteral("</tr><tr bgcolor=\"%1\">")
                .arg((r % 2 == 0 ? theme_.pale(theme_.grid()) : theme_.background()).name());
    for (std::size_t c = 0; c < grid.cells[r].size(); ++c)
      html += cell(c, grid.signed_cell(r, c), grid.sign(r, c) == '!' ? theme_.bad() : theme_.text());
    html += cell(0, grid.marks[r].empty() ? "" : "← " + grid.marks[r], theme_.selected());
  }
  QString notes;
  for (const std::string& note : table.notes) notes += QStringLiteral("<li>%1</li>").arg(escaped_words(note));
  if (!notes.isEmpty())
    notes = QStringLiteral("<p><b>%1</b></p><ul>%2</ul>")
                .arg(QString::fromUtf8(batch::kAnswerNotesTitle.in(language_)), notes);
  return html + QStringLiteral("</tr></table><p>%1</p>%2<p>%3</p>")
                    .arg(escaped_words(table.overview.legend), notes,
                         escaped_words(format(language_, kAlternativesMeans, kAlternativeSeeds)));
}

}  // namespace netsplit::gui
