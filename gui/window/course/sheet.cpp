#include "gui/window/course/sheet.hpp"

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include <QGridLayout>
#include <QPixmap>
#include <QSvgRenderer>
#include <algorithm>

#include "gui/window/look/elided.hpp"
#include "sim/course/markup.hpp"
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

constexpr Text kPictureDamaged{"The picture {} is damaged. Save it again.",
                               "La imagen {} está dañada. Vuelva a guardarla."};

/// In pixels.
constexpr int kLeastPictureSide = 320;

/// The picture of a lesson, as large as its room allows.
class PictureView final : public QWidget {
 public:
  PictureView(const course::Picture& picture, Language language);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  /// At most one of the two is valid. Neither is if the file is damaged.
  QSvgRenderer svg_;
  QPixmap pixels_;
  QString damaged_;
};

PictureView::PictureView(const course::Picture& picture, Language language) {
  const course::Picture::Image& image = picture.in(language);
  const QByteArray content = QByteArray::fromStdString(image.content);
  const bool is_read =
      image.media_type == course::Picture::Image::kSvg ? svg_.load(content) : pixels_.loadFromData(content);
  if (!is_read) damaged_ = QString::fromStdString(say(kPictureDamaged, image.path).in(language));
  setObjectName(QStringLiteral("picture"));
  setAccessibleName(QString::fromStdString(picture.says.in(language)));
  setMinimumSize(kLeastPictureSide, kLeastPictureSide);
  setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

void PictureView::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  if (!damaged_.isEmpty()) return painter.drawText(rect(), Qt::AlignCenter | Qt::TextWordWrap, damaged_);
  const QSize own = svg_.isValid() ? svg_.defaultSize() : pixels_.size();
  QRect box(QPoint(), own.scaled(size(), Qt::KeepAspectRatio));
  box.moveCenter(rect().center());
  // Pictures are drawn for white paper, also in a dark window.
  painter.fillRect(box, Qt::white);
  painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
  if (svg_.isValid()) svg_.render(&painter, box);
  else painter.drawPixmap(box, pixels_);
}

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

QLabel* Sheet::markup(const UserText& words, Style style) const {
  QLabel* label = text(course::plain_text(words), style);
  const std::string& source = words.in(desk_->language());
  if (std::ranges::all_of(course::spans_of(source), [](const course::TextSpan& span) {
        return span.kind == course::TextSpan::Kind::plain;
      }))
    return label;
  label->setTextFormat(Qt::RichText);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::LinksAccessibleByMouse);
  label->setOpenExternalLinks(true);
  label->setText(QStringLiteral("<style>a { color: %1 } p, pre { white-space: pre-wrap }</style>")
                     .arg(desk_->theme().selected().name()) +
                 QString::fromStdString(course::html_of(source)));
  return label;
}

void Sheet::list(const Text& title, const std::vector<UserText>& items) const {
  if (!items.empty()) text(say(title), Style::heading);
  for (const UserText& item : items) markup(joined(both("•"), " ", item), Style::remark);
}

void Sheet::table(const std::vector<std::vector<UserText>>& rows) const {
  if (rows.empty()) return;
  const Sheet inside = card();
  auto* grid = new QGridLayout;
  grid->setHorizontalSpacing(16);
  inside.layout().addLayout(grid);
  for (std::size_t row = 0; row < rows.size(); ++row)
    for (std::size_t column = 0; column < rows[row].size(); ++column) {
      QLabel* cell = inside.text(rows[row][column], row == 0 ? Style::remark : Style::body);
      inside.layout().removeWidget(cell);
      grid->addWidget(cell, static_cast<int>(row), static_cast<int>(column));
    }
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

Sheet Sheet::beside(const course::Picture& picture) const {
  const Sheet both_sides = row(100), left = both_sides.column(11);
  both_sides.layout().setSpacing(24);
  both_sides.layout().addWidget(new PictureView(picture, desk_->language()), 10);
  return left;
}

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
