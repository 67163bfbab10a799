// The explanations and the pictures of a live page's run.

#include <stdexcept>

#include "gui/model/map/reasons.hpp"
#include "gui/model/slides/scene_slides.hpp"
#include "gui/web/live/live_question.hpp"
#include "gui/web/live/live_run.hpp"
#include "gui/web/pages/run_page_data.hpp"
#include "sim/explain/remedies.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

WhySubject subject_in(const Json& question, const Lesson& lesson) {
  const bool is_line = question.find("line") != nullptr;
  const auto place = static_cast<std::size_t>(needed(question, is_line ? "line" : "expected").integer());
  return is_line ? lesson.lines.at(place).subject : ExpectationIndex{place};
}

/// A way is [from, to, whether its message arrives, the message's name].
void write_answer_step(const AnswerStep& step, const Recording& recording, const Lesson& lesson,
                       PageJson& out) {
  const Reasons reasons(recording, step);
  out.open('{').key("at").time(step.time).key("says").text(step_words(step, &lesson));
  out.key("highlighted").number(step.is_highlighted ? 1 : 0).key("nodes").open('[');
  for (std::uint32_t node = 0; node < recording.blueprint->scenario.node_count(); ++node)
    if (reasons.tells_of(NodeId{node})) out.number(node);
  out.close(']').key("ways").open('[');
  for (const Reasons::Way& way : reasons.ways()) {
    out.open('[')
        .number(way.from.value)
        .number(way.to.value)
        .number(way.kind == Reasons::Way::Kind::came ? 1 : 0);
    out.number(recording.flights[way.flight].name).close(']');
  }
  out.close(']').close('}');
}

/// "lines" has the positions of the lines that the remedy's own box replaces.
void write_remedy(const Remedy& remedy, const UserText& says, const Explanation& answer, PageJson& out) {
  out.open('{')
      .key("says")
      .text(says)

      .key("price")
      .text(price_text(remedy));
  out.key("sets").open('[');
  for (const std::string& set : remedy.sets) out.text(set);
  out.close(']').key("lines").open('[');
  for (std::size_t i = 0; i < answer.lines.size(); ++i)
    if (answer.lines[i].is_remedy) out.number(static_cast<std::int64_t>(i));
  out.close(']').close('}');
}

}  // namespace

Explainer& LiveRun::explainer() {
  if (!explainer_) explainer_ = lesson_explainer(run_page_->blueprint);
  play_despite_failure(*explainer_);
  return *explainer_;
}

builder::ResultExplainer& LiveRun::result_explainer() {
  if (!run_page_->lesson.result.has_reason()) throw std::invalid_argument("this result has no reason");
  if (!result_explainer_)
    result_explainer_.emplace(run_page_->lesson.result, draft_.settled_tree(), run_page_->blueprint);
  return *result_explainer_;
}

std::string LiveRun::why(const Json& question) {
  const auto goes_on = for_one_slice();
  Explanation answer;
  if (is_true_in(question, "result")) {
    result_explainer().work(goes_on);
    answer = result_explainer().explain();
  } else {
    const WhySubject subject = subject_in(question, run_page_->lesson);
    if (is_true_in(question, "tries"))
      explainer().work(subject, [&](const WorkProgress&) { return goes_on(); });
    answer = explainer().explain(subject);
  }
  PageJson out(run_page_->blueprint->scenario.words);
  out.open('{').key("lines").open('[');
  for (const ExplanationLine& line : answer.lines) {
    out.open('[').text(std::string(name_of(line.kind))).text(line.when).text(line.text);
    for (const UserText& cell : line.cells) out.text(cell);
    out.close(']');
  }
  out.close(']').key("steps").open('[');
  for (const AnswerStep& step : answer.steps)
    write_answer_step(step, player_->recording(), run_page_->lesson, out);
  out.close(']');
  if (const Remedy* const remedy = builder::confirmed_remedy(answer))
    write_remedy(*remedy,
                 is_true_in(question, "result") ? result_explainer().result_with(*remedy)
                                                : builder::holds_with(*remedy),
                 answer, out.key("remedy"));
  if (answer.progress) out.key("tried").number(static_cast<std::int64_t>(*answer.progress * 100));
  return out.close('}').take();
}

sequence::Sequence LiveRun::diagram(const Json& question) {
  const bool is_of_result = is_true_in(question, "result") && result_explainer().explainer().is_over();
  const Explainer& run = is_of_result ? result_explainer().explainer() : explainer();
  sequence::Focus focus;
  if (is_of_result) {
    focus = sequence::focus_of(run, run.explain(result_explainer().subject()));
    focus.title = run_page_->blueprint->scenario.called();
    if (!focus.violation.empty()) focus.violation = run_page_->lesson.result.lead;
  } else if (question.find("line") != nullptr || question.find("expected") != nullptr) {
    focus = sequence::focus_of(run, run.explain(subject_in(question, run_page_->lesson)));
  } else {
    focus = sequence::usual_focus(run, run_page_->expected.size());
  }
  return sequence_of(run.simulation().shared_blueprint(),
                     narrowed(focus, {text_in(question, "period"), text_in(question, "nodes")},
                              run.simulation().blueprint()));
}

std::string LiveRun::picture(const Json& question) {
  const std::string kind = text_in(question, "kind");
  PageJson out;
  if (kind == "diagram") {
    write_diagram(diagram(question), out);
  } else if (kind == "scene") {
    // The page's playhead includes all events of its microsecond.
    write_slides(scene_slide(*player_, std::min(time_in(question) + Duration{999}, run_page_->until)), out);
  } else {
    const Language language = text_in(question, "language") == "es" ? Language::spanish : Language::english;
    write_picture(both(animated_svg(*player_, run_page_->lesson, language)),
                  run_page_->blueprint->scenario.called(), out);
  }
  return out.take();
}

}  // namespace netsplit::gui
