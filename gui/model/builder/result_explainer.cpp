#include "gui/model/builder/result_explainer.hpp"

#include <algorithm>
#include <utility>

#include "gui/model/edit/draft.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/explain/rerun_text.hpp"
#include "sim/explain/short_answer.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kAddedExpectation{
    "To explain this result, netsplit tested “{}”. That is not one of your expectations.",
    "Para explicar este resultado, netsplit comprobó «{}». No es una de sus expectativas."};
constexpr Text kResultWith{"{0}: {1}.", "{0}: {1}."};

/// The expectations of the file were written for another run, so they do not count.
UserText plain_result(const Json& tree, const Blueprint& before) {
  Problems problems;
  const auto blueprint = read_edited(tree, before, problems);
  if (!blueprint) return {};
  Simulation run(blueprint);
  run.run();
  return result_of(run, 0).whole();
}

}  // namespace

ResultExplainer::ResultExplainer(RunResult result, Json tree, std::shared_ptr<const Blueprint> blueprint)
    : result_(std::move(result)),
      tree_(std::move(tree)),
      blueprint_(std::move(blueprint)),
      index_{result_.expectation.value_or(0)} {
  INVARIANT(result_.has_reason(), "the result has a subject");
  Json asked = tree_;
  if (!result_.expectation)
    index_.value = asked["expect"].push(Json::object().add("finally", result_.condition)).items().size() - 1;
  Problems problems;
  const auto with_condition = read_edited(asked, *blueprint_, problems);
  if (!with_condition) throw BadInput(std::move(problems));
  explainer_ = std::make_unique<Explainer>(with_marked_names(*with_condition));
}

bool ResultExplainer::work(const GoOn& go_on) {
  return explainer_->work(index_, [&](const WorkProgress&) { return go_on(); });
}

Explanation ResultExplainer::explain() {
  using Kind = ExplanationLine::Kind;
  Explanation answer = explainer_->explain(index_);
  if (result_.expectation || answer.lines.empty()) return answer;
  answer.subject = WhyChain{};
  auto& lines = answer.lines;
  lines.front().text = answer.what = result_.lead;
  // The values and the findings speak of the added expectation. It is shown unless the result replaces them.
  const auto tested = std::ranges::find(lines, Kind::finding, &ExplanationLine::kind);
  const bool is_replaced = tested != lines.end() && !answer.causes.empty() && !result_.cured.empty();
  if (is_replaced) {
    std::vector<UserText> names;
    names.reserve(answer.causes.size());
    for (const FaultId fault : answer.causes) names.push_back(fault_in_sentence(fault, *blueprint_));
    tested->text = cause_text(names, result_.cured);
  }
  const bool hides_it = is_replaced || (answer.progress && answer.reruns.empty());
  for (ExplanationLine& line : lines)
    line.is_minor = line.is_minor || (hides_it && line.kind == Kind::detail);
  lines.insert(lines.begin() + 1, {.text = say(kAddedExpectation, result_.condition), .is_minor = hides_it});
  if (const Remedy* const remedy = confirmed_remedy(answer))
    std::ranges::find(lines, true, &ExplanationLine::is_remedy)->text = result_with(*remedy);
  put_details_last(answer);
  return answer;
}

const Remedy* confirmed_remedy(const Explanation& answer) {
  const Remedy* const best = answer.remedies.empty() ? nullptr : &answer.remedies.front();
  return best != nullptr && best->holds && !best->does_harm ? best : nullptr;
}

UserText ResultExplainer::result_with(const Remedy& remedy) {
  if (result_.expectation) return holds_with(remedy);
  UserText& result = with_settings_.try_emplace(remedy.sets, result_.cured).first->second;
  if (result.empty()) {
    const Draft changed(blueprint_->scenario.file, tree_, {.sets = remedy.sets});
    result = plain_result(changed.settled_tree(), *blueprint_);
  }
  return say(kResultWith, remedy.change, result);
}

UserText holds_with(const Remedy& remedy) {
  constexpr Text kHolds{"the expectation holds", "la expectativa se cumple"};
  return say(kResultWith, remedy.change, say(kHolds));
}

}  // namespace netsplit::gui::builder
