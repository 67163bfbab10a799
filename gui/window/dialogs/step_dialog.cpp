#include "gui/window/dialogs/step_dialog.hpp"

#include <QDialogButtonBox>
#include <QScrollArea>
#include <QVBoxLayout>

#include <vector>

#include "gui/model/builder/repair.hpp"
#include "gui/model/edit/setup.hpp"
#include "gui/window/builder/controls.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/words/fault_text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kStepTitle{"Step {}", "Paso {}"};
constexpr Text kStepMore{"More settings", "Más ajustes"};
constexpr Text kStepRemove{"Remove", "Quitar"};
constexpr Text kStepNeedsValue{"This field needs a value.", "Este campo necesita un valor."};

}  // namespace

StepDialog::StepDialog(Desk& desk, FaultId step, QWidget* parent)
    : QDialog(parent),
      desk_(desk),
      step_(step),
      of_(desk.blueprint()),
      tree_(desk.draft().settled_tree()),
      form_(new builder::Form(desk)),
      said_(builder::make_label("error")) {
  constexpr int kWide = 460, kHigh = 460;  // pixels
  setWindowTitle(desk.text(kStepTitle, fault_title(step, *of_)));
  setAttribute(Qt::WA_DeleteOnClose);
  setStyleSheet(builder::builder_style(desk.theme()));
  auto* inside = new QWidget;
  auto* area = new QScrollArea;
  for (QWidget* ground : std::initializer_list<QWidget*>{this, inside, area})
    ground->setProperty("part", QStringLiteral("panel"));
  auto* content = new QVBoxLayout(inside);
  content->addWidget(form_);
  content->addStretch(1);
  area->setWidget(inside);
  area->setWidgetResizable(true);
  area->setFocusPolicy(Qt::NoFocus);
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
  auto* column = new QVBoxLayout(this);
  column->addWidget(area, 1);
  column->addWidget(said_);
  column->addWidget(buttons);
  resize(kWide, kHigh);
  connect(buttons->addButton(desk.text(kStepRemove), QDialogButtonBox::ResetRole), &QPushButton::clicked,
          this, [this] {
            Json without = hunt::without_step(tree_, step_.index());
            builder::drop_broken(without, *of_);
            said_->setText(desk_.text(commit(without)));
          });
  connect(buttons, &QDialogButtonBox::accepted, this, &StepDialog::take);
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
  fill();
  form_->findChild<QWidget*>(QString::fromStdString(std::string(word_of(of_->step(step).verb))))->setFocus();
}

void StepDialog::fill() {
  using builder::FormRow;
  const auto toggle = [this](const std::string&) {
    shows_all_ = !shows_all_;
    fill();
    return UserText{};
  };
  std::vector<FormRow> rows,
      more{{FormRow::Kind::section, "more", say(kStepMore), shows_all_ ? "open" : "", toggle}};
  for (const builder::Field& field : builder::step_fields(tree_, of_->scenario, step_)) {
    const bool is_main = field.is_main || field.name == "at";
    if (!is_main && !shows_all_) continue;
    auto& part = is_main ? rows : more;
    part.push_back(builder::row_of(field.name, field));
    part.back().take = [this, field](const std::string& value) { return write(field, value); };
    part.push_back({FormRow::Kind::note, field.name + ":help", field.help});
  }
  rows.insert(rows.end(), more.begin(), more.end());
  form_->show_rows(rows);
  builder::order_tabs(*this);
}

UserText StepDialog::write(const builder::Field& field, const std::string& value) {
  if (builder::typed_value(value).is_null() && field.name == word_of(of_->step(step_).verb))
    return say(kStepNeedsValue);
  field.write(tree_, value);
  fill();
  said_->clear();
  Problems problems;
  builder::read_edited(tree_, *of_, problems);
  return first_reason(problems);
}

void StepDialog::take() {
  if (form_->finish()) said_->setText(desk_.text(commit(tree_)));
}

UserText StepDialog::commit(const Json& edited) {
  // Another scenario may have been opened meanwhile, or an edit undone.
  if (desk_.blueprint() != of_ || edited == desk_.draft().settled_tree()) {
    reject();
    return {};
  }
  const Problems problems = desk_.change([&](Json& tree) { tree = edited; });
  if (!problems.has_errors()) accept();
  return first_reason(problems);
}

void edit_step(Desk& desk, FaultId step, QWidget* parent) {
  if (!desk.blueprint() || step == kNoFault || step.index() >= desk.blueprint()->steps.size()) return;
  (new StepDialog(desk, step, parent))->open();
}

}  // namespace netsplit::gui
