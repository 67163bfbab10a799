#include "gui/window/lesson/question_card.hpp"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>
#include <variant>

#include "gui/model/edit/setup.hpp"
#include "gui/model/playback/quiz_words.hpp"
#include "gui/model/recording/words.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "sim/course/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kByHand{"Changed by hand: the questions are about the original run. Ctrl Z restores it.",
                       "Cambiada a mano: las preguntas son sobre la ejecución original. Ctrl Z la recupera."};
constexpr Text kStopOfStops{"Stop {} of {}", "Parada {} de {}"};
/// A longer question gets smaller letters. Unit: characters.
constexpr int kShortQuestion = 80;
/// Verdicts on earlier questions at a time; at the end there are all.
constexpr int kMostEarlier = 2;

/// Buttons do not break their text by themselves.
QString wrapped(const QString& text, const QFontMetrics& metrics, int width) {
  QString lines, line;
  for (const QString& word : text.split(QLatin1Char(' '))) {
    const QString longer = line.isEmpty() ? word : line + QLatin1Char(' ') + word;
    if (line.isEmpty() || metrics.horizontalAdvance(longer) <= width) {
      line = longer;
      continue;
    }
    lines += line + QLatin1Char('\n');
    line = word;
  }
  return lines + line;
}

/// Keeps "90 s" on one line.
QString with_units_joined(QString text) {
  static const QRegularExpression unit(QStringLiteral("(\\d) (?=(s|ms|min)\\b|%)"));
  return text.replace(unit, QStringLiteral("\\1\u00a0"));
}

/// An answer, with the circle of a radio button.
class AnswerButton final : public QPushButton {
 public:
  AnswerButton(const Desk& desk, QWidget* parent) : QPushButton(parent), desk_(desk) {
    setCheckable(true);
    setAutoDefault(true);
    setFocusPolicy(Qt::TabFocus);
  }

 protected:
  void paintEvent(QPaintEvent* event) override {
    QPushButton::paintEvent(event);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Theme& theme = desk_.theme();
    painter.setPen(isChecked() ? QPen(theme.selected(), 5) : QPen(theme.line(), 1.4));
    const double radius = isChecked() ? 5.5 : 7.3;
    painter.drawEllipse(QPointF(19, height() / 2.0), radius, radius);
    painter.setPen(QPen(theme.selected(), 2));
    if (isChecked()) painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), 7, 7);
  }

 private:
  const Desk& desk_;
};

}  // namespace

QuestionCard::QuestionCard(Desk& desk)
    : Pane(desk),
      place_(plain_label()),
      earlier_(new QLabel),
      says_(plain_label()),
      asks_(plain_label()),
      result_(plain_label()),
      grid_(new QGridLayout),
      number_(new QLineEdit),
      reveal_(styled_button(ButtonKind::link)) {
  auto* all = new QVBoxLayout(this);
  all->setContentsMargins(0, 0, 0, 0);
  all->setSpacing(7);
  for (QLabel* label : {earlier_, says_, asks_, result_}) {
    label->setWordWrap(true);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
  }
  all->addWidget(place_);
  all->addWidget(says_);
  all->addWidget(asks_);
  all->addLayout(grid_);
  all->addWidget(number_);
  auto* in_field = new QHBoxLayout(number_);
  in_field->setContentsMargins(0, 0, 10, 0);
  unit_ = new QLabel;
  in_field->addWidget(unit_, 0, Qt::AlignRight);
  all->addWidget(result_);
  all->addWidget(reveal_, 0, Qt::AlignRight);
  all->addWidget(earlier_);
  all->addSpacing(4);
  all->addWidget(divider_line(Qt::Horizontal));
  earlier_->setObjectName(QStringLiteral("note"));
  earlier_->setMargin(8);
  connect(number_, &QLineEdit::returnPressed, this, [this] {
    give(number_->text().trimmed().toStdString());
    // What is typed next mends it. Else keys play and go on again.
    if (refused_.second.empty()) number_->clearFocus();
    else number_->selectAll();
  });
  connect(reveal_, &QPushButton::clicked, this, [this] {
    if (const Bookmark* bookmark = current()) revealed_.insert(wording(*bookmark));
    fill();
  });
  fill();
}

void QuestionCard::set_close(bool is_close) {
  if (std::exchange(is_close_, is_close) == is_close) return;
  layout()->setSpacing(is_close ? 3 : 7);
  fill();
}

void QuestionCard::set_answers(course::Answers answers) {
  // It clears the answers if it has not seen this run yet.
  fill();
  guesses_.clear();
  revealed_.clear();
  unjudged_.clear();
  stored_ = std::move(answers);
  fill();
}

void QuestionCard::settle_answers() {
  const Lesson* lesson = desk().lesson().get();
  if (lesson == nullptr || desk().draft().is_other_run() || (stored_.empty() && unjudged_.empty())) return;
  const course::Quiz quiz = course::quiz_of(
      lesson->blueprint, {lesson->answers.begin(), lesson->answers.end()}, lesson->fingerprint);
  const std::set<std::string> unjudged = std::exchange(unjudged_, {});
  for (const course::Prediction& prediction : course::predictions_of(quiz, std::exchange(stored_, {}))) {
    if (prediction.item == nullptr) continue;
    const std::string asked =
        wording(lesson->blueprint->scenario.bookmarks[prediction.item->answer.bookmark]);
    if (prediction.guess) guesses_.emplace(asked, *prediction.guess);
    if (on_answer && unjudged.contains(asked))
      on_answer(course::given_answer(quiz, *prediction.item, guesses_.at(asked)));
  }
}

const KnownAnswer* QuestionCard::truth(const Bookmark& bookmark) const {
  const Lesson* lesson = desk().lesson().get();
  return lesson == nullptr ? nullptr : answer_to(bookmark, *lesson->blueprint, lesson->answers);
}

void QuestionCard::fill_look() {
  const Theme& theme = desk().theme();
  const int size = theme.projector || is_close_ ? theme.text_size() : theme.text_size() * 5 / 4;
  const Bookmark* stop = desk().draft().is_other_run() ? nullptr : current();
  const bool is_note = stop != nullptr && !stop->question;
  const bool is_short =
      stop != nullptr && desk().text(is_note ? stop->says : stop->question->text).size() <= kShortQuestion;
  const QFont large = theme.font(size + (is_short && !is_close_ ? 5 : 1), true);
  place_->setFont(theme.font(size - 1, true));
  says_->setFont(is_note ? large : theme.font(size));
  asks_->setFont(large);
  set_ink(place_, theme.selected());
  set_ink(says_, is_note ? theme.text() : theme.dim_text());
  for (QWidget* widget : std::initializer_list<QWidget*>{earlier_, result_, number_, reveal_})
    widget->setFont(theme.font(size));
}

void QuestionCard::fill() {
  fill_look();
  std::string of = desk().draft().path();
  if (desk().blueprint()) of += setup_text(setup_of(desk().draft(), *desk().blueprint()), Language::english);
  if (of_ != of) {
    of_ = std::move(of);
    guesses_.clear();
    revealed_.clear();
    stored_.clear();
    unjudged_.clear();
  }
  settle_answers();
  const Bookmark* bookmark = current();
  const Bookmark* first = next_bookmark(desk().bookmarks(), kStart - Duration{1}, 1);
  // The answer to "Why?" needs the room.
  setVisible(first != nullptr && desk().explanation().what.empty());
  if (refused_.first != desk().now()) refused_ = {};
  if (first == nullptr) return;
  if (desk().draft().is_other_run()) return show_only(desk().text(kByHand));
  if (bookmark == nullptr)
    return show_only(desk().text(quiz_words::first_stop, clock_text(kStart + first->at, desk().language())));
  const bool asks = bookmark->question.has_value();
  says_->setText(desk().text(bookmark->says));
  says_->setVisible(!bookmark->says.empty());
  place_->setText(
      desk().text(kStopOfStops, bookmark - desk().bookmarks().data() + 1, desk().bookmarks().size()));
  place_->show();
  asks_->setText(asks ? with_units_joined(desk().text(bookmark->question->text)) : QString());
  asks_->setVisible(asks);
  for (const auto& [offer, text] : offers_) offer->show();
  reveal_->setText(desk().text(quiz_words::reveal));
  number_->setPlaceholderText(desk().text(quiz_words::number_hint));
  const KnownAnswer* known = asks ? truth(*bookmark) : nullptr;
  unit_->setText(QString::fromStdString(std::string(
      course::words::bare_unit(known != nullptr && known->value ? known->value->unit : Unit::none))));
  make_offers(*bookmark);
  show_result(*bookmark);
  show_earlier(*bookmark);
}

void QuestionCard::show_only(const QString& words) {
  // Or the next widget would get the keys.
  number_->clearFocus();
  for (QWidget* widget : std::initializer_list<QWidget*>{place_, earlier_, asks_, number_, reveal_, result_})
    widget->hide();
  for (const auto& [offer, text] : offers_) offer->hide();
  says_->setText(words);
  says_->show();
}

void QuestionCard::make_offers(const Bookmark& bookmark) {
  const QString wanted =
      asks_->text() + (bookmark.question ? QString::fromStdString(wording(bookmark)) : QString());
  if (wanted != offered_) number_->clearFocus();
  number_->setVisible(bookmark.question &&
                      std::holds_alternative<Question::Number>(bookmark.question->answer));
  const int size = result_->font().pixelSize();
  for (const auto& [offer, text] : offers_) offer->setFont(desk().theme().font(size));
  if (wanted == offered_) return wrap_offers();
  offered_ = wanted;
  for (const auto& [offer, text] : offers_) {
    offer->hide();
    offer->deleteLater();
  }
  offers_.clear();
  number_->clear();
  refused_ = {};
  if (!bookmark.question) return;
  if (const auto* options = std::get_if<std::vector<Question::Option>>(&bookmark.question->answer)) {
    for (std::size_t i = 0; i < options->size(); ++i) add_offer(desk().text((*options)[i].says), i);
  } else if (std::holds_alternative<Question::Node>(bookmark.question->answer) && desk().blueprint()) {
    const auto& names = desk().blueprint()->scenario.node_names;
    for (std::uint32_t n = 0; n < std::min<std::size_t>(names.size(), quiz_words::most_nodes); ++n)
      add_offer(desk().text(UserText{names[n], names[n]}), NodeId{n});
  }
  wrap_offers();
}

void QuestionCard::add_offer(const QString& text, const Guess& guess) {
  auto* offer = new AnswerButton(desk(), this);
  offer->setFont(result_->font());
  connect(offer, &QPushButton::clicked, this, [this, guess] { give(guess); });
  offers_.emplace_back(offer, text);
}

void QuestionCard::wrap_offers() {
  constexpr int kMargin = 52;
  const Place now{offered_, width(), result_->font().pixelSize(), is_close_};
  if (placed_ == now) return;
  placed_ = now;
  for (auto& [offer, text] : offers_) {
    offer->setStyleSheet(QStringLiteral("text-align:left; border-width:1px; padding:%1px 8px %1px 36px")
                             .arg(is_close_ ? 3 : 9));
    offer->setText(without_mnemonic(wrapped(text, offer->fontMetrics(), std::max(120, width() - kMargin))));
  }
  place_offers();
}

void QuestionCard::place_offers() {
  // Names of nodes are short, and many.
  constexpr int kColumns = 4, kFrame = 56;
  const Bookmark* bookmark = current();
  const bool are_nodes = bookmark != nullptr && bookmark->question &&
                         std::holds_alternative<Question::Node>(bookmark->question->answer);
  const auto columns_of = [&](std::size_t i) {
    const auto& [offer, text] = offers_[i];
    const int wide = offer->fontMetrics().horizontalAdvance(text) + kFrame;
    if (are_nodes && wide < width() / kColumns) return 1;
    return (is_close_ || are_nodes) && wide < width() / 2 ? 2 : kColumns;
  };
  int row = 0, column = 0;
  for (std::size_t i = 0; i < offers_.size(); ++i) {
    // One that would stand alone has the whole row.
    const bool is_alone = column == 0 && (i + 1 == offers_.size() || columns_of(i + 1) == kColumns);
    const int wide = is_alone && !are_nodes ? kColumns : columns_of(i);
    if (column + wide > kColumns) ++row, column = 0;
    grid_->addWidget(offers_[i].first, row, column, 1, wide);
    column += wide;
    if (column == kColumns) ++row, column = 0;
  }
}

void QuestionCard::give(const Guess& guess) {
  const Bookmark* bookmark = current();
  if (bookmark == nullptr) return;
  refused_ = {};
  const KnownAnswer* answer = truth(*bookmark);
  const auto* typed = std::get_if<std::string>(&guess);
  if (typed != nullptr && answer != nullptr && !answer->right.empty() &&
      !course::is_right(*bookmark->question, *answer, guess)) {
    refused_ = {desk().now(), *typed};
  } else if (typed == nullptr || !typed->empty()) {
    guesses_[wording(*bookmark)] = guess;
    unjudged_.insert(wording(*bookmark));
    if (on_answer && answer == nullptr)
      on_answer(course::given_answer(*bookmark, desk().blueprint()->scenario, guess));
  }
  fill();
}

QString QuestionCard::words_of(const Question& question, const Guess& guess) const {
  return desk().text(course::words_of(guess, question, desk().blueprint()->scenario));
}

void QuestionCard::show_result(const Bookmark& bookmark) {
  result_->clear();
  reveal_->hide();
  if (!bookmark.question) return result_->hide();
  const std::string asked_in = wording(bookmark);
  const auto guess = guesses_.find(asked_in);
  for (std::size_t i = 0; i < offers_.size(); ++i) {
    const auto* option = guess == guesses_.end() ? nullptr : std::get_if<std::size_t>(&guess->second);
    const auto* node = guess == guesses_.end() ? nullptr : std::get_if<NodeId>(&guess->second);
    offers_[i].first->setChecked((option != nullptr && *option == i) ||
                                 (node != nullptr && node->index() == i));
  }
  const Question& question = *bookmark.question;
  const KnownAnswer* answer = truth(bookmark);
  const Theme& theme = desk().theme();
  QColor ink = theme.text();
  if (answer != nullptr && answer->right.empty()) {
    result_->setText(desk().text(quiz_words::no_answer, answer->trouble));
  } else if (answer != nullptr) {
    const std::string right = desk().text(answer->right).toStdString();
    const SimTime asked = kStart + bookmark.at, shown = shown_at(question, *answer, asked);
    // What can be seen at once is asked all the same.
    const bool waits = shown == asked && guess == guesses_.end();
    const bool is_shown =
        revealed_.count(asked_in) != 0 || (waits ? desk().now() > shown : desk().now() >= shown);
    if (guess == guesses_.end()) {
      if (is_shown) result_->setText(desk().text(quiz_words::right_is, right));
    } else {
      const std::string said = words_of(question, guess->second).toStdString();
      const auto verdict = course::is_right(question, *answer, guess->second);
      if (!verdict) {
        result_->setText(desk().text(quiz_words::no_number, said));
      } else if (!is_shown) {
        result_->setText(desk().text(quiz_words::you_said, said));
      } else {
        result_->setText(*verdict ? desk().text(quiz_words::right, right)
                                  : desk().text(quiz_words::wrong, said, right));
        ink = *verdict ? theme.good() : theme.bad();
      }
    }
    if (!refused_.second.empty()) {
      const QString refusal = desk().text(quiz_words::no_number, refused_.second);
      result_->setText(result_->text().isEmpty() ? refusal
                                                 : refusal + QStringLiteral(". ") + result_->text());
      ink = theme.text();
    }
    reveal_->setVisible(!is_shown);
  }
  set_ink(result_, ink);
  result_->setVisible(!result_->text().isEmpty());
}

QString QuestionCard::verdict_of(const Bookmark& asked) const {
  const KnownAnswer* answer = asked.question ? truth(asked) : nullptr;
  if (answer == nullptr || answer->right.empty()) return {};
  if (shown_at(*asked.question, *answer, kStart + asked.at) > desk().now()) return {};
  const std::string right = desk().text(answer->right).toStdString();
  const auto guess = guesses_.find(wording(asked));
  const auto verdict =
      guess == guesses_.end() ? std::nullopt : course::is_right(*asked.question, *answer, guess->second);
  // A teacher asks the room and clicks on no answer.
  if (!verdict) return is_at_end() ? desk().text(quiz_words::right_is, right) : QString();
  return *verdict
             ? desk().text(quiz_words::right, right)
             : desk().text(quiz_words::wrong, words_of(*asked.question, guess->second).toStdString(), right);
}

void QuestionCard::show_earlier(const Bookmark& bookmark) {
  QStringList lines;
  for (const Bookmark& before : desk().bookmarks()) {
    if (&before == &bookmark) break;
    const QString verdict = verdict_of(before);
    if (verdict.isEmpty()) continue;
    lines << QStringLiteral("<p style='margin:0 0 6px 0'>%1 <b>%2</b></p>")
                 .arg(desk().text(before.question->text).toHtmlEscaped(), verdict.toHtmlEscaped());
  }
  if (!is_at_end()) lines = lines.mid(std::max<qsizetype>(0, lines.size() - kMostEarlier));
  // At the end, the answers replace the note of an earlier stop.
  if (is_at_end() && !lines.isEmpty() && !bookmark.question && kStart + bookmark.at < desk().now())
    says_->hide();
  earlier_->setTextFormat(Qt::RichText);
  earlier_->setText(lines.join(QString()));
  earlier_->setVisible(!lines.isEmpty());
}

void QuestionCard::refresh(Change) { fill(); }

void QuestionCard::resizeEvent(QResizeEvent* event) {
  Pane::resizeEvent(event);
  wrap_offers();
}

}  // namespace netsplit::gui
