#include "gui/course/sheet.hpp"

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

#include "gui/elided.hpp"
#include "sim/course/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kSheetRight{"✔ right", "✔ correcta"};
constexpr Text kSheetWrong{"✘ wrong", "✘ incorrecta"};

/// Unit: pixels at the usual text size.
constexpr double kSheetSpacing = 8, kLongestBar = 220;

/// A label that shows as much of its text as fits in one line.
class OneLineLabel final : public QLabel {
 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter(this).drawText(rect(), Qt::AlignVCenter, elided(text(), QFontMetricsF(font()), width()));
  }
};

}  // namespace

QFont Sheet::font(Style style) const {
  const Theme& theme = desk_->theme();
  const int body = theme.projector ? theme.text_size() : theme.text_size() * 4 / 3;
  switch (style) {
    case Style::title: return theme.font(body * 3 / 2, true);
    case Style::heading:
    case Style::question: return theme.font(body, true);
    case Style::remark: return theme.font(body * 7 / 8);
    case Style::body: break;
  }
  return theme.font(body);
}

QLabel* Sheet::text(const UserText& words, Style style) const {
  auto* label = new QLabel;
  label->setTextFormat(Qt::PlainText);
  label->setWordWrap(true);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse);
  label->setFont(font(style));
  label->setText(QString::fromStdString(words.in(desk_->language())));
  const Theme& theme = desk_->theme();
  set_ink(label, style == Style::question ? theme.selected()
                 : style == Style::remark ? theme.dim_text()
                                          : theme.text());
  layout_->addWidget(label);
  if (words.empty()) label->hide();
  return label;
}

QLabel* Sheet::line(const UserText& words) const {
  auto* label = new OneLineLabel;
  label->setTextFormat(Qt::PlainText);
  label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  label->setFont(font(Style::remark));
  label->setText(QString::fromStdString(words.in(desk_->language())).simplified());
  label->setToolTip(QStringLiteral("<p>%1</p>").arg(label->text().toHtmlEscaped()));
  set_ink(label, desk_->theme().dim_text());
  layout_->addWidget(label);
  return label;
}

QPushButton* Sheet::button(const UserText& words, const std::function<void()>& act, bool is_main) const {
  // An ampersand would underline the next letter.
  auto* button = new QPushButton(without_mnemonic(QString::fromStdString(words.in(desk_->language()))));
  button->setFont(font(is_main ? Style::heading : Style::body));
  // Enter presses it while it has the focus.
  button->setAutoDefault(true);
  button->setProperty("is_main", is_main);
  if (is_main) button->setProperty("kind", QStringLiteral("primary"));
  // Queued, because the action may delete the page that has the button.
  QObject::connect(button, &QPushButton::clicked, button, act, Qt::QueuedConnection);
  const bool is_in_row = layout_->direction() == QBoxLayout::LeftToRight;
  layout_->addWidget(button, 0, is_in_row ? Qt::AlignVCenter : Qt::AlignLeft);
  return button;
}

Sheet Sheet::nested(QBoxLayout* inner, int stretch) const {
  inner->setSpacing(static_cast<int>(kSheetSpacing * desk_->theme().scale()));
  layout_->addLayout(inner, stretch);
  return {*desk_, inner};
}

Sheet Sheet::row(int stretch) const { return nested(new QHBoxLayout, stretch); }
Sheet Sheet::column(int stretch) const { return nested(new QVBoxLayout, stretch); }
void Sheet::stretch() const { layout_->addStretch(1); }

Sheet Sheet::card() const {
  auto* frame = new QFrame;
  frame->setObjectName(QStringLiteral("card"));
  layout_->addWidget(frame);
  return {*desk_, new QVBoxLayout(frame)};
}

void Sheet::compare(const Comparison& answers) const {
  const Theme& theme = desk_->theme();
  const Sheet inside = card();
  inside.text(answers.asked, Style::question);
  const QFontMetrics metrics(font(Style::remark));
  const int lead = std::max(metrics.horizontalAdvance(desk_->text(course::words::you_said)),
                            metrics.horizontalAdvance(desk_->text(course::words::it_was)));
  const auto add_line = [&](bool is_truth) {
    const Sheet line = inside.row();
    line.text(say(is_truth ? course::words::it_was : course::words::you_said), Style::remark)
        ->setFixedWidth(lead + 4);
    if (const auto& numbers = answers.numbers; numbers && std::max(numbers->first, numbers->second) > 0) {
      const double share = std::max(is_truth ? numbers->second : numbers->first, 0.0) /
                           std::max(numbers->first, numbers->second);
      auto* bar = new QFrame;
      bar->setFixedSize(2 + static_cast<int>(share * kLongestBar * theme.scale()), metrics.height());
      bar->setStyleSheet(
          QStringLiteral("border:1px solid %1; background:%2")
              .arg(theme.text().name(), (is_truth ? theme.text() : theme.background()).name()));
      line.layout().addWidget(bar);
    }
    QLabel* words =
        line.text(is_truth ? answers.truth : answers.said, is_truth ? Style::heading : Style::body);
    line.layout().setStretchFactor(words, 1);
    if (is_truth || !answers.is_right) return;
    QFont struck = words->font();
    struck.setStrikeOut(!*answers.is_right && !answers.numbers);
    words->setFont(struck);
    QLabel* verdict = line.text(say(*answers.is_right ? kSheetRight : kSheetWrong), Style::heading);
    verdict->setWordWrap(false);
    set_ink(verdict, *answers.is_right ? theme.good() : theme.bad());
  };
  if (!answers.said.empty()) add_line(false);
  if (!answers.truth.empty()) add_line(true);
}

}  // namespace netsplit::gui
