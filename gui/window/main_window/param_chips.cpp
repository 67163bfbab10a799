#include "gui/window/main_window/param_chips.hpp"

#include <QMenu>
#include <QPainter>

#include <algorithm>
#include <utility>

#include "gui/model/catalogue/alternatives.hpp"
#include "gui/model/edit/setup.hpp"
#include "gui/window/look/elided.hpp"
#include "gui/window/look/icon_painter.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "gui/window/sentences.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kChipVariant{"variant", "variante"};
constexpr Text kChipBase{"base", "base"};

/// Unit: pixels.
constexpr int kChipHeight = 34, kChipGap = 6, kChipPadding = 11, kChipArrow = 14, kChipMoreWidth = 52,
              kChipWidestValue = 170;

/// A dim name, a bold value and an arrow.
class ParamChip final : public QPushButton {
 public:
  ParamChip(const Theme& theme, int letters, const QString& name, const QString& value)
      : theme_(theme),
        plain_(theme.font(letters)),
        bold_(theme.font(letters, true)),
        name_(name),
        value_(elided(value, QFontMetricsF(bold_), kChipWidestValue)),
        value_left_(kChipPadding + QFontMetrics(plain_).horizontalAdvance(name) + kChipGap) {
    setAccessibleName(name + QStringLiteral(": ") + value);
    setToolTip(QStringLiteral("<p>%1</p>").arg(accessibleName().toHtmlEscaped()));
    setAutoDefault(true);
    setFocusPolicy(Qt::TabFocus);
    setFixedSize(value_left_ + QFontMetrics(bold_).horizontalAdvance(value_) + kChipArrow + 2 * kChipGap,
                 kChipHeight);
  }

 protected:
  void paintEvent(QPaintEvent* event) override {
    QPushButton::paintEvent(event);
    QPainter painter(this);
    painter.setFont(plain_);
    painter.setPen(theme_.dim_text());
    painter.drawText(rect().translated(kChipPadding, 0), Qt::AlignVCenter, name_);
    painter.setFont(bold_);
    painter.setPen(theme_.text());
    painter.drawText(rect().translated(value_left_, 0), Qt::AlignVCenter, value_);
    draw_icon(painter, Icon::down,
              QRect(width() - kChipArrow - kChipGap, (height() - kChipArrow) / 2, kChipArrow, kChipArrow),
              theme_.dim_text());
  }

 private:
  Theme theme_;
  QFont plain_, bold_;
  QString name_, value_;
  int value_left_;
};

}  // namespace

ParamChips::ParamChips(Desk& desk)
    : Pane(desk), more_(styled_button(ButtonKind::quiet)), choices_(new QMenu(this)) {
  more_->setParent(this);
  choices_->setToolTipsVisible(true);
  connect(more_, &QPushButton::clicked, this, &ParamChips::dialog_asked);
}

void ParamChips::set_letters(int pixels) {
  if (std::exchange(letters_, pixels) != pixels) fill();
}

void ParamChips::set_offers_variants(bool offers) {
  if (std::exchange(offers_variants_, offers) != offers) fill();
}

void ParamChips::fill() {
  const auto focused =
      static_cast<std::size_t>(std::ranges::find_if(chips_, &QWidget::hasFocus) - chips_.begin());
  const bool had_focus = focused < chips_.size();
  for (QPushButton* chip : std::exchange(chips_, {})) {
    chip->hide();
    chip->deleteLater();
  }
  shown_ = desk().blueprint();
  if (!shown_) return;
  if (const Setup setup = setup_of(desk().draft(), *shown_); offers_variants_ && !setup.variants.empty())
    add_chip(desk().text(kChipVariant),
             setup.variant.empty() ? desk().text(kChipBase) : desk().text(setup.variant_title),
             [this] { offer_variants(); });
  const std::vector<DeclaredParam> params = declared_params(desk().draft(), *shown_);
  // Strategies and other alternatives matter most, so they get their room first.
  for (const bool is_plain : {false, true})
    for (const DeclaredParam& param : params)
      if (param.setting.empty() == is_plain)
        add_chip(desk().text(UserText{param.name, param.name}),
                 QString::fromStdString(param.used).simplified(), [this, param] { offer_values(param); });
  more_->setFont(desk().theme().font(letters_));
  more_->setToolTip(desk().text(sentence::run_other));
  more_->setAccessibleName(more_->toolTip());
  arrange();
  if (had_focus && focused < chips_.size()) chips_[focused]->setFocus();
}

void ParamChips::add_chip(const QString& name, const QString& value, const std::function<void()>& offer) {
  auto* chip = new ParamChip(desk().theme(), letters_, name, value);
  chip->setParent(this);
  chips_.push_back(chip);
  connect(chip, &QPushButton::clicked, this, [this, chip, offer] {
    choices_->clear();
    offer();
    if (choices_->isEmpty()) Q_EMIT dialog_asked();
    else choices_->popup(chip->mapToGlobal(QPoint(0, chip->height())));
  });
}

void ParamChips::add_choice(const QString& words, bool is_chosen, const Overrides& overrides) {
  QAction* action = choices_->addAction(
      without_mnemonic(elided(words, QFontMetricsF(choices_->font()), window()->width() * 0.8)));
  action->setToolTip(QStringLiteral("<p>%1</p>").arg(words.toHtmlEscaped()));
  action->setCheckable(true);
  action->setChecked(is_chosen);
  connect(
      action, &QAction::triggered, this, [this, overrides] { Q_EMIT run_asked(overrides); },
      Qt::QueuedConnection);
}

void ParamChips::offer_variants() {
  const Setup setup = setup_of(desk().draft(), *shown_);
  Overrides overrides = desk().draft().overrides();
  overrides.variant.clear();
  add_choice(desk().text(sentence::run_base), setup.variant.empty(), overrides);
  for (const Setup::Variant& variant : setup.variants) {
    overrides.variant = variant.name;
    const QString about =
        variant.about.empty() ? QString() : QStringLiteral(" — ") + desk().text(variant.about);
    add_choice(desk().text(variant.title) + about, variant.name == setup.variant, overrides);
  }
}

void ParamChips::offer_values(const DeclaredParam& param) {
  const Draft& draft = desk().draft();
  const auto derived = param.setting.empty() ? std::vector<AlternativeRun>() : alternative_runs(draft, param);
  for (const DeclaredParam::Choice& choice : param.choices) {
    Overrides overrides = draft.overrides();
    std::erase_if(overrides.sets, [&](const std::string& set) {
      return set.starts_with(param.name + "=") || set.starts_with(param.setting + "=");
    });
    // Without a setting, the run is the file's own again, and a course counts its answers.
    if (choice.value != param.usual || !overrides.variant.empty())
      overrides.sets.push_back(param.name + "=" + choice.value);
    if (choice.needs_more) {
      const auto run = std::ranges::find_if(
          derived, [&](const AlternativeRun& r) { return r.choice.value == choice.value; });
      if (run == derived.end()) continue;
      overrides = run->overrides;
    }
    const QString help = choice.help.empty()
                             ? QString()
                             : QStringLiteral(" — ") + desk().text(choice.help).remove(QLatin1Char('`'));
    add_choice(QString::fromStdString(choice.value) + help, choice.value == param.used, overrides);
  }
}

void ParamChips::arrange() {
  const int top = (height() - kChipHeight) / 2;
  int left = 0, hidden = 0;
  for (QPushButton* chip : chips_) {
    const int after = chip == chips_.back() ? 0 : kChipGap + kChipMoreWidth;
    const bool fits = hidden == 0 && left + chip->width() + after <= width();
    chip->move(left, top);
    chip->setVisible(fits);
    if (fits) left += chip->width() + kChipGap;
    else ++hidden;
  }
  more_->setText(QStringLiteral("+%1").arg(hidden));
  more_->setGeometry(left, top, kChipMoreWidth, kChipHeight);
  more_->setVisible(hidden > 0 && width() >= kChipMoreWidth);
}

void ParamChips::refresh(Change change) {
  if (change == Change::look || shown_ != desk().blueprint()) fill();
}

void ParamChips::resizeEvent(QResizeEvent* event) {
  Pane::resizeEvent(event);
  arrange();
}

}  // namespace netsplit::gui
