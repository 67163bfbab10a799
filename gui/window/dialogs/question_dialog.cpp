#include "gui/window/dialogs/question_dialog.hpp"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QTableWidget>

#include <algorithm>
#include <array>

#include "gui/model/edit/setup.hpp"
#include "sim/base/typed_time.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kQuestionTitle{"Question at {}", "Pregunta a los {}"};
constexpr Text kQuestionText{"Question", "Pregunta"};
constexpr Text kQuestionKind{"Answer", "Respuesta"};
constexpr Text kQuestionClaim{"Read from", "Se lee de"};
constexpr Text kQuestionWithin{"Tolerance", "Tolerancia"};
/// In the order of WrittenQuestion::Kind.
constexpr std::array kQuestionKinds = {Text{"one of several options", "una de varias opciones"},
                                       Text{"a number", "un número"}, Text{"a node", "un nodo"}};
constexpr std::array kQuestionHelps = {
    Text{
        "The run finds the right option: the only one whose condition holds at its time. A condition is written like \"a.up\" or "
        "\"request.not-ok > 10\". Default time: the end of the run.",
        "La ejecución determina la opción correcta: la única cuya condición se cumple en su instante. Una condición se escribe "
        "como «a.up» o «request.not-ok > 10». Instante por defecto: el final de la ejecución."},
    Text{
        "The right answer is the value of a measure at the end of the run, such as \"request.not-ok\". The tolerance is a share, such as 20%.",
        "La respuesta correcta es el valor de una medida al final de la ejecución, como «request.not-ok». La tolerancia es una proporción, como 20%."},
    Text{
        "The right answer is the only node that has this flag on at this moment, such as \"primary\".",
        "La respuesta correcta es el único nodo que tiene activo este indicador en este instante, como «primary»."}};
constexpr std::array kOptionColumns = {Text{"Option", "Opción"}, Text{"Right if", "Correcta si"},
                                       Text{"At", "Instante"}};

constexpr Text kQuestionNodes{"In conditions, the nodes are called: {}",
                              "En las condiciones, los nodos se llaman: {}"};

constexpr int kOptionRows = 6;
constexpr std::size_t kNamedNodes = 16;

std::string typed_in(const QLineEdit* line) { return line->text().trimmed().toStdString(); }

/// "login1 (acceso1), db": the picture may show other names than claims use.
std::string node_names_text(const Scenario& scenario, Language language) {
  std::string text;
  for (std::size_t i = 0; i < std::min(scenario.node_names.size(), kNamedNodes); ++i) {
    const std::string& name = scenario.node_names[i];
    const std::string pictured = with_display_words(name, scenario.words, language);
    text += fmt::format("{}{}{}", i == 0 ? "" : ", ", name, pictured == name ? "" : " (" + pictured + ")");
  }
  return scenario.node_names.size() > kNamedNodes ? text + " …" : text;
}

}  // namespace

QuestionDialog::QuestionDialog(Desk& desk, QWidget* parent)
    : QDialog(parent),
      desk_(desk),
      at_(desk.now()),
      form_(new QFormLayout(this)),
      text_(new QLineEdit),
      claim_(new QLineEdit),
      within_(new QLineEdit),
      kind_(new QComboBox),
      options_(new QTableWidget(kOptionRows, kOptionColumns.size())),
      help_(new QLabel),
      said_(new QLabel) {
  constexpr int kWide = 760, kHigh = 420;  // pixels
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(desk.text(kQuestionTitle, desk.time_text(at_).toStdString()));
  for (const Text& kind : kQuestionKinds) kind_->addItem(desk.text(kind));
  QStringList columns;
  for (const Text& column : kOptionColumns) columns << desk.text(column);
  options_->setHorizontalHeaderLabels(columns);
  for (const int column : {0, 1})
    options_->horizontalHeader()->setSectionResizeMode(column, QHeaderView::Stretch);
  for (QLabel* label : {help_, said_}) {
    label->setWordWrap(true);
    label->setTextFormat(Qt::PlainText);
  }
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
  form_->addRow(desk.text(kQuestionText), text_);
  form_->addRow(desk.text(kQuestionKind), kind_);
  form_->addRow(options_);
  form_->addRow(desk.text(kQuestionClaim), claim_);
  form_->addRow(desk.text(kQuestionWithin), within_);
  for (QWidget* whole : std::initializer_list<QWidget*>{help_, said_, buttons}) form_->addRow(whole);
  resize(static_cast<int>(kWide * desk.theme().scale()), static_cast<int>(kHigh * desk.theme().scale()));
  if (const Bookmark* there = desk.bookmark_here()) {
    nth_ = nth_of(desk.bookmarks(), *there);
    if (there->question) fill(*there->question);
  }
  show_kind();
  connect(kind_, &QComboBox::currentIndexChanged, this, &QuestionDialog::show_kind);
  connect(buttons, &QDialogButtonBox::accepted, this, &QuestionDialog::take);
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void QuestionDialog::fill(const Question& question) {
  const auto qt = [](const std::string& text) { return QString::fromStdString(text); };
  text_->setText(qt(question.text.in(desk_.language())));
  kind_->setCurrentIndex(static_cast<int>(question.answer.index()));
  if (const auto* number = std::get_if<Question::Number>(&question.answer)) {
    claim_->setText(qt(number->metric.text));
    within_->setText(qt(to_text(to_quantity(number->within))));
  } else if (const auto* node = std::get_if<Question::Node>(&question.answer)) {
    claim_->setText(qt(node->flag.text));
  } else {
    const auto& options = std::get<std::vector<Question::Option>>(question.answer);
    options_->setRowCount(std::max(kOptionRows, static_cast<int>(options.size()) + 1));
    int row = 0;
    for (const Question::Option& option : options) {
      int column = 0;
      for (const std::string& cell :
           {option.says.in(desk_.language()), option.that.text, time_in_file(option.at)})
        options_->setItem(row, column++, new QTableWidgetItem(qt(cell)));
      ++row;
    }
  }
}

void QuestionDialog::show_kind() {
  const auto kind = static_cast<WrittenQuestion::Kind>(kind_->currentIndex());
  form_->setRowVisible(options_, kind == WrittenQuestion::Kind::options);
  form_->setRowVisible(claim_, kind != WrittenQuestion::Kind::options);
  form_->setRowVisible(within_, kind == WrittenQuestion::Kind::number);
  help_->setText(desk_.text(kQuestionHelps[static_cast<std::size_t>(kind)]) + QLatin1Char('\n') +
                 desk_.text(kQuestionNodes, node_names_text(desk_.blueprint()->scenario, desk_.language())));
}

void QuestionDialog::take() {
  WrittenQuestion question{typed_in(text_),
                           static_cast<WrittenQuestion::Kind>(kind_->currentIndex()),
                           typed_in(claim_),
                           typed_in(within_),
                           {}};
  for (int row = 0; row < options_->rowCount(); ++row) {
    const auto cell = [&](int column) {
      const QTableWidgetItem* item = options_->item(row, column);
      return item == nullptr ? std::string() : item->text().trimmed().toStdString();
    };
    if (cell(0).empty() && cell(1).empty()) continue;
    const auto at = cell(2).empty() ? desk_.blueprint()->scenario.length : read_time(cell(2));
    if (!at) return said_->setText(desk_.text(at.error()));
    question.options.push_back({cell(0), cell(1), at.value()});
  }
  const Problems problems =
      desk_.annotate([&](Json& tree) { ask_at_bookmark(tree, at_, question, desk_.language(), nth_); });
  if (!problems.has_errors()) return accept();
  said_->setText(QString::fromStdString(reasons_text(problems, desk_.language())));
}

}  // namespace netsplit::gui
