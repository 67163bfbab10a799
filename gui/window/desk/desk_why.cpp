// The questions Why? of a desk, and the steps of their answers.

#include <algorithm>
#include <utility>

#include "gui/window/desk/desk.hpp"

namespace netsplit::gui {

void Desk::leave_explanation() {
  forget_explanation();
  highlight({});
}

void Desk::explain_by(std::function<ShownExplanation(const Explainer&, Player&)> ask_for) {
  question_ = ask_for;
  ask([this, ask_for = std::move(ask_for)](Player& player) { return ask_for(engine_.explainer(), player); },
      [this](ShownExplanation explanation) { show(std::move(explanation)); });
}

void Desk::show(ShownExplanation explanation) {
  explanation_ = std::move(explanation);
  engine_.work_on(explanation_.progress ? std::make_shared<const WhySubject>(explanation_.subject) : nullptr);
  highlight(explanation_.entries);
}

void Desk::go_to_answer_step(std::size_t step) {
  if (step >= explanation_.steps.size()) return;
  explanation_.step = step;
  play(false);
  seek(explanation_.steps[step].time);
  Q_EMIT changed(Change::selection);
}

void Desk::forget_explanation() {
  if (explanation_.progress) engine_.work_on(nullptr);
  explanation_ = {};
}

void Desk::heard_trial() {
  if (!explanation_.progress) return;
  ask([this, question = question_](Player& player) { return question(engine_.explainer(), player); },
      [this](ShownExplanation explanation) {
        if (explanation_.step < explanation.steps.size()) explanation.step = explanation_.step;
        // Somebody may have left it meanwhile.
        if (explanation_.progress) show(std::move(explanation));
      });
}

void Desk::explain(std::uint32_t entry) {
  std::optional<WhySubject> subject;
  if (lesson_)
    for (const Lesson::Line& line : lesson_->lines)
      if (line.entry == entry) subject = line.subject;
  explain_by([entry, subject](const Explainer& explainer, Player& player) {
    return explain_entry(explainer, player.recording(), entry, subject);
  });
}

void Desk::explain_expectation(std::size_t expectation) {
  explain_by([expectation](const Explainer& explainer, Player& player) {
    return explain_verdict(explainer, player.recording(), expectation);
  });
}

void Desk::explain_field(const NodeField& field) {
  if (!moment_) return;
  explain_by([field, event = moment_->event](const Explainer& explainer, Player& player) {
    return explain_change(explainer, player.recording(), field, player.last_change(field, event));
  });
}

}  // namespace netsplit::gui
