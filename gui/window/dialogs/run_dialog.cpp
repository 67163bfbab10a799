#include "gui/window/dialogs/run_dialog.hpp"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>

#include <algorithm>

#include "gui/model/edit/setup.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kRivalSet{"other settings, e.g. network.loss=1%", "otros ajustes, como network.loss=1%"};
constexpr Text kRunSeedWrong{"\"{}\" is not a seed: write a whole number",
                             "\"{}\" no es una semilla: escriba un número entero"};
constexpr Text kRunNoVariants{"This scenario has no variants, or the first edit removed them",
                              "Este escenario no tiene variantes, o se quitaron al editarlo"};
constexpr Text kRunVariantWrong{"There is no variant \"{}\"; there are: {}",
                                "No existe la variante \"{}\"; existen: {}"};

}  // namespace

RunDialog::RunDialog(Desk& desk, const QString& title, QWidget* parent)
    : QDialog(parent), desk_(desk), variant_(new QComboBox), said_(new QLabel) {
  const int letters = desk.theme().text_size();
  const int wide = 38 * letters, field_wide = 27 * letters;
  const Setup setup = setup_of(desk.draft(), *desk.blueprint());
  setWindowTitle(title);
  setAttribute(Qt::WA_DeleteOnClose);
  seed_ = new QLineEdit(QString::number(setup.seed));
  // A scenario that was changed by hand has its settings in its tree already.
  const Overrides& overrides = desk.draft().overrides();
  std::vector<std::string> others = overrides.sets;
  for (DeclaredParam& param : declared_params(desk.draft(), *desk.blueprint())) {
    others.erase(std::remove_if(others.begin(), others.end(),
                                [&](const std::string& set) { return set.rfind(param.name + "=", 0) == 0; }),
                 others.end());
    auto* box = new QComboBox;
    box->setEditable(true);
    box->setToolTip(desk.text(param.help));
    for (const DeclaredParam::Choice& choice : param.choices) {
      box->addItem(QString::fromStdString(choice.value));
      box->setItemData(box->count() - 1, desk.text(choice.help), Qt::ToolTipRole);
    }
    box->setCurrentText(QString::fromStdString(param.value));
    params_.emplace_back(std::move(param), box);
  }
  sets_ = new QLineEdit(QString::fromStdString(line_of_settings(others)));
  sets_->setMinimumWidth(field_wide);
  variant_->setEditable(true);
  variant_->addItem(desk.text(sentence::run_base));
  for (const Setup::Variant& variant : setup.variants) {
    variant_->addItem(desk.text(variant.title), QString::fromStdString(variant.name));
    variant_->setItemData(variant_->count() - 1, desk.text(variant.about), Qt::ToolTipRole);
  }
  variant_->setCurrentIndex(std::max(0, variant_->findData(QString::fromStdString(overrides.variant))));
  said_->setWordWrap(true);
  said_->setMinimumWidth(wide);
  said_->setTextFormat(Qt::PlainText);
  said_->hide();
  auto* form = new QFormLayout(this);
  form->addRow(desk.text(sentence::rival_seed), seed_);
  form->addRow(desk.text(sentence::rival_variant), variant_);
  for (const auto& [param, box] : params_) form->addRow(desk.text(UserText{param.name, {}}), box);
  form->addRow(desk.text(kRivalSet), sets_);
  form->addRow(said_);
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
  connect(buttons, &QDialogButtonBox::accepted, this, [this] { accept(); });
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
  form->addRow(buttons);
}

void RunDialog::accept() {
  Overrides overrides = desk_.draft().overrides();
  bool is_number = false;
  overrides.seed = seed_->text().trimmed().toULongLong(&is_number);
  if (!is_number) return say(desk_.text(kRunSeedWrong, seed_->text().toStdString()));
  const QString typed = variant_->currentText().trimmed();
  const auto exactly = Qt::MatchExactly | Qt::MatchCaseSensitive;
  const int titled = variant_->findText(typed, exactly);
  const int known = titled < 0 ? variant_->findData(typed, Qt::UserRole, exactly) : titled;
  if (known < 0 && !typed.isEmpty()) {
    std::string names;
    for (int i = 1; i < variant_->count(); ++i)
      names += (i > 1 ? ", " : "") + variant_->itemText(i).toStdString();
    return say(names.empty() ? desk_.text(kRunNoVariants)
                             : desk_.text(kRunVariantWrong, typed.toStdString(), names));
  }
  overrides.variant = known < 0 ? std::string() : variant_->itemData(known).toString().toStdString();
  overrides.sets = settings_in(sets_->text().toStdString());
  for (const auto& [param, box] : params_)
    if (const std::string value = box->currentText().trimmed().toStdString(); value != param.usual)
      overrides.sets.push_back(param.name + "=" + value);
  const Problems problems = asked(overrides);
  if (problems.has_errors()) say(QString::fromStdString(reasons_text(problems, desk_.language())));
  else QDialog::accept();
}

void RunDialog::say(const QString& text) {
  said_->setText(text);
  said_->show();
  adjustSize();
}

QComboBox* RunDialog::param(const std::string& name) const {
  for (const auto& [param, box] : params_)
    if (param.name == name) return box;
  return nullptr;
}

QString RunDialog::said() const { return said_->text(); }

}  // namespace netsplit::gui
