#include "gui/window/course/exercise_form.hpp"

#include <QBoxLayout>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <memory>
#include <utility>

#include "gui/window/course/background.hpp"
#include "gui/window/course/mystery_curves.hpp"
#include "sim/course/puzzle.hpp"
#include "sim/course/quiz.hpp"
#include "sim/course/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kFormWatch{"Watch this run", "Ver esta ejecución"};
constexpr Text kFormTimeHint{"click a curve, or type a time", "pulse en una curva o escriba un instante"};
constexpr Text kFormIncomplete{"Choose a node and a fault, and give a time within the run, such as 45 s.",
                               "Elija un nodo y un fallo, e indique un instante de la ejecución, como 45 s."};

/// What both kinds of exercise share: fields above, and a verdict below.
class Form : public QWidget {
 protected:
  explicit Form(const Desk& desk) : sheet(desk, new QVBoxLayout(this)) {
    layout()->setContentsMargins(0, 0, 0, 0);
  }

  QComboBox* add_choice(const Sheet& row, const UserText& title, const std::vector<UserText>& options) const {
    const Sheet field = row.column();
    auto* box = new QComboBox;
    box->setFont(sheet.font(Sheet::Style::body));
    for (const UserText& option : options)
      box->addItem(QString::fromStdString(option.in(sheet.desk().language())));
    QLabel* label = field.text(title, Sheet::Style::heading);
    box->setAccessibleName(label->text());
    field.layout().addWidget(box);
    return box;
  }

  /// Removes the last verdict, and returns the place for the next one.
  Sheet new_verdict() {
    delete verdict_;
    verdict_ = new QWidget;
    layout()->addWidget(verdict_);
    auto* column = new QVBoxLayout(verdict_);
    column->setContentsMargins(0, 0, 0, 0);
    return {sheet.desk(), column};
  }

  template <class Task, class Done>
  void run(Task task, Done done) {
    if (background_.is_busy()) return;
    new_verdict().text(say(course::words::running), Sheet::Style::remark);
    background_.run(std::move(task), std::move(done), [this](const UserText& why) {
      set_ink(new_verdict().text(why), sheet.desk().theme().bad());
    });
  }

  const Sheet sheet;

 private:
  QWidget* verdict_ = nullptr;
  Background background_;
};

class PuzzleForm final : public Form {
 public:
  PuzzleForm(const Desk& desk, const course::Exercise& exercise,
             std::function<void(const course::Run&)> watch)
      : Form(desk), judge_(std::make_shared<course::PuzzleJudge>(exercise)), watch_(std::move(watch)) {
    for (const course::Puzzle::Setting& setting : std::get<course::Puzzle>(exercise.kind).settings) {
      std::vector<UserText> titles;
      titles.reserve(setting.options.size());
      for (const auto& option : setting.options) titles.push_back(option.title);
      boxes_.push_back(add_choice(sheet, setting.title, titles));
    }
    sheet.button(say(course::words::check), [this] { check(); }, true);
  }

 private:
  void check() {
    course::Choice choice;
    for (const QComboBox* box : boxes_) choice.push_back(static_cast<std::size_t>(box->currentIndex()));
    run([judge = judge_, choice] { return judge->judge(choice); },
        [this, choice](const course::Attempt& attempt) { show_attempt(attempt, choice); });
  }

  void show_attempt(const course::Attempt& attempt, const course::Choice& choice) {
    const Sheet card = new_verdict().card();
    const Theme& theme = sheet.desk().theme();
    card.text(judge_->words_of(choice), Sheet::Style::remark);
    for (const course::Attempt::Check& one : attempt.checks)
      card.text(joined(both(std::string(one.sign())), " ", one.says));
    set_ink(card.text(attempt.verdict, Sheet::Style::heading),
            attempt.result == course::Attempt::Result::solved ? theme.good() : theme.held());
    card.button(say(kFormWatch),
                [this, choice] { watch_(course::without_stops(judge_->report_of(choice))); });
  }

  std::shared_ptr<course::PuzzleJudge> judge_;
  std::function<void(const course::Run&)> watch_;
  std::vector<QComboBox*> boxes_;
};

class MysteryForm final : public Form {
 public:
  MysteryForm(const Desk& desk, const course::Exercise& exercise) : Form(desk) {
    run([exercise] { return course::case_of(exercise); }, [this](const course::Case& found) { fill(found); });
  }

 private:
  void fill(const course::Case& found) {
    case_ = found;
    curves_ = new MysteryCurves(sheet, case_);
    layout()->addWidget(curves_);
    const Sheet row = sheet.row();
    node_ = add_choice(row, say(course::kAskWhere), case_.nodes);
    kind_ = add_choice(row, say(course::kAskWhat), course::fault_kinds());
    for (QComboBox* box : {node_, kind_}) box->setCurrentIndex(-1);
    const Sheet field = row.column();
    time_ = new QLineEdit;
    time_->setAccessibleName(field.text(say(course::kAskWhen), Sheet::Style::heading)->text());
    time_->setFont(sheet.font(Sheet::Style::body));
    time_->setPlaceholderText(sheet.desk().text(kFormTimeHint));
    field.layout().addWidget(time_);
    curves_->on_pick = [this](Duration time) {
      time_->setText(QString::fromStdString(duration_text(time, sheet.desk().language())));
    };
    connect(time_, &QLineEdit::textChanged, this, [this] { curves_->set_guess(typed_time()); });
    connect(time_, &QLineEdit::returnPressed, this, [this] { check(); });
    sheet.button(say(course::words::check), [this] { check(); }, true);
    new_verdict();
  }

  std::optional<Duration> typed_time() const {
    return course::time_in(time_->text().toStdString(), case_.length);
  }

  void check() {
    const auto time = typed_time();
    const Sheet verdict = new_verdict();
    if (!time || node_->currentIndex() < 0 || kind_->currentIndex() < 0)
      return set_ink(verdict.text(say(kFormIncomplete)), sheet.desk().theme().held());
    const course::Diagnosis diagnosis{static_cast<std::size_t>(node_->currentIndex()),
                                      static_cast<std::size_t>(kind_->currentIndex()), *time};
    const Sheet row = verdict.row();
    for (const course::Finding& part : course::judge(case_, diagnosis))
      row.compare({part.asked, part.said, part.truth, part.is_right});
    curves_->reveal();
  }

  course::Case case_;
  MysteryCurves* curves_ = nullptr;
  QComboBox *node_ = nullptr, *kind_ = nullptr;
  QLineEdit* time_ = nullptr;
};

}  // namespace

QWidget* make_exercise_form(const Desk& desk, const course::Exercise& exercise,
                            const std::function<void(const course::Run&)>& watch) {
  if (std::holds_alternative<course::Mystery>(exercise.kind)) return new MysteryForm(desk, exercise);
  return new PuzzleForm(desk, exercise, watch);
}

}  // namespace netsplit::gui
