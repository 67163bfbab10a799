#include "gui/page/live_run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <exception>
#include <filesystem>
#include <new>
#include <stdexcept>
#include <utility>
#include <vector>

#include "gui/model/builder/faults.hpp"
#include "gui/model/edit/action_words.hpp"
#include "gui/model/edit/declared_params.hpp"
#include "gui/model/edit/node_edits.hpp"
#include "gui/model/edit/setup.hpp"
#include "gui/page/live_cluster.hpp"
#include "gui/page/live_run_build.hpp"
#include "gui/page/replay_json.hpp"
#include "gui/page/replay_page.hpp"
#include "sim/base/pace.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/hunt/edit/node_text.hpp"
#include "sim/run/replay_line.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kNoMemory{
    "This run needs more memory than a page can use. Run it in the netsplit program.",
    "Esta ejecución necesita más memoria de la que puede usar una página. Use el programa netsplit."};
constexpr Text kSeedIsNumber{"{} is not a whole number from 0 to 18446744073709551615",
                             "{} no es un entero de 0 a 18446744073709551615"};
constexpr Text kNotUnderstood{"this engine does not support the page's request",
                              "este motor no admite la petición de la página"};

constexpr Text kUnreached{
    "{0} {0:expectation was|expectations were} not checked in one of the runs, because the fault or the event that {0:it needs|they need} had no effect or did not happen.",
    "{0} {0:expectativa no se comprobó|expectativas no se comprobaron} en una de las ejecuciones, porque el fallo o el suceso que {0:necesita|necesitan} no tuvo efecto o no ocurrió."};

/// About 100 MB.
constexpr RecordingLimits kPageLimits{.entries = 500'000};

/// What the page shows of a run takes as long as the run.
constexpr double kShareOfRun = 0.5;

/// The scenario that a question carries: with its settings, and then with the steps that were done by hand.
struct Asked {
  Draft set, draft;
  std::shared_ptr<const Blueprint> set_blueprint, blueprint;
  bool has_steps() const { return draft.is_edited(); }
};

std::string text_in(const Json& question, std::string_view name) {
  const Json* value = question.find(name);
  return value != nullptr && value->is_string() ? value->text() : std::string();
}

bool is_true_in(const Json& question, std::string_view name) {
  const Json* value = question.find(name);
  return value != nullptr && value->is_boolean() && value->boolean();
}

/// Throws std::invalid_argument where a page forgot it.
const Json& needed(const Json& question, std::string_view name) {
  const Json* value = question.find(name);
  if (value == nullptr) throw std::invalid_argument("the question has no " + std::string(name));
  return *value;
}

SimTime time_in(const Json& question) {
  const Json* at = question.find("at");
  return at != nullptr && at->is_integer() ? kStart + std::chrono::microseconds{at->integer()} : kStart;
}

Overrides overrides_in(const Json& question) {
  Overrides overrides;
  overrides.variant = text_in(question, "variant");
  // As a text: JavaScript's numbers end at 2^53.
  if (const std::string seed = text_in(question, "seed"); !seed.empty()) {
    overrides.seed = parse_number<std::uint64_t>(seed);
    if (!overrides.seed) throw BadInput("seed", say(kSeedIsNumber, shown(seed)));
  }
  if (const Json* sets = question.find("sets"); sets != nullptr && sets->is_array())
    for (const Json& set : sets->items()) overrides.sets.push_back(set.text());
  return overrides;
}

/// Throws BadInput.
Asked read(const Json& question) {
  Problems problems;
  const std::string file = text_in(question, "file");
  auto tree = read_json(text_in(question, "text"), file, problems);
  if (!tree || problems.has_errors()) throw BadInput(std::move(problems));
  const Draft set(file, std::move(*tree), overrides_in(question));
  Asked asked{set, set, set.blueprint(problems), nullptr};
  if (!asked.set_blueprint) throw BadInput(std::move(problems));
  asked.blueprint = asked.set_blueprint;
  if (const Json* steps = question.find("steps");
      steps != nullptr && steps->is_array() && !steps->items().empty()) {
    asked.draft.edit([&](Json& edited) {
      if (is_true_in(question, "replaces")) builder::switch_off_written_faults(edited, *asked.set_blueprint);
      for (const Json& step : steps->items()) add_step(edited, step);
    });
    asked.blueprint = asked.draft.blueprint(problems);
    if (!asked.blueprint) throw BadInput(std::move(problems));
  }
  return asked;
}

/// "two-halves-by-hand.json"
std::string name_by_hand(const std::string& file) {
  const std::string stem = std::filesystem::path(file).stem().string();
  return (stem.empty() ? "scenario" : stem) + "-by-hand.json";
}

std::string command_of(const Asked& asked, bool is_unsaved) {
  if (!is_unsaved && !asked.has_steps()) return run_command(asked.draft, *asked.blueprint);
  return replay_line("./netsplit", name_by_hand(asked.draft.path()), {}, asked.blueprint->seed);
}

void write_setup(const Asked& asked, ReplayJson& out) {
  const Setup setup = setup_of(asked.set, *asked.set_blueprint);
  out.open('{').key("seed").text(fmt::format("{}", setup.seed)).key("variant").text(setup.variant);
  out.key("variants").open('[');
  for (const Setup::Variant& variant : setup.variants)
    out.open('[').text(variant.name).text(variant.title).text(variant.about).close(']');
  out.close(']').key("params").open('[');
  for (const DeclaredParam& param : declared_params(asked.set, *asked.set_blueprint)) {
    out.open('{').key("name").text(param.name).key("usual").text(param.usual).key("value").text(param.value);
    out.key("label").text(UserText{param.name, param.name});
    out.key("help").text(say(param.help)).key("choices").open('[');
    for (const DeclaredParam::Choice& choice : param.choices)
      if (!choice.needs_more) out.open('[').text(choice.value).text(say(choice.help)).close(']');
    out.close(']').close('}');
  }
  write_build_form(asked.set, *asked.set_blueprint, out.close(']').key("build"));
  out.close('}');
}

/// What became different, and since when: [[name, before, now, better], …]. Expectations that one of the runs
/// did not reach are only counted.
void write_difference(const Outcome& now, const Outcome& before, ReplayJson& out) {
  const auto first = first_difference(*now.recording, *before.recording);
  const std::vector<Delta> en = deltas(now, before, Language::english),
                           es = deltas(now, before, Language::spanish);
  out.open('{').key("at").time(first ? first->time : kForever).key("rows").open('[');
  std::int64_t unreached = 0;
  for (std::size_t i = 0; i < std::min(en.size(), es.size()); ++i) {
    if (en[i].is_verdict && en[i].better == 0) {
      ++unreached;
      continue;
    }
    out.open('[')
        .text(UserText{en[i].name, es[i].name})
        .text(UserText{en[i].second, es[i].second})
        .text(UserText{en[i].first, es[i].first})
        .number(en[i].better)
        .close(']');
  }
  out.close(']').key("unreached").text(unreached == 0 ? UserText{} : say(kUnreached, unreached)).close('}');
}

/// How long it will take, seen from its first moment. Unit: seconds, at most a thousand years.
double seconds_after_first_look(Player& player) {
  const auto began = std::chrono::steady_clock::now();
  const auto seconds = [&] {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
  };
  player.record([&] { return is_too_early_to_estimate(seconds(), player.simulation().counters().events); });
  if (player.is_recorded()) return 0;
  constexpr double kMost = 3e10;
  return std::min(seconds_to_go(seconds(), share_of(player.simulation()) * kShareOfRun), kMost);
}

WhySubject subject_in(const Json& question, const Lesson& lesson) {
  const bool is_line = question.find("line") != nullptr;
  const auto place = static_cast<std::size_t>(needed(question, is_line ? "line" : "expected").integer());
  return is_line ? lesson.lines.at(place).subject : ExpectationIndex{place};
}

std::string complaint(std::string_view kind, const UserText& text) {
  return ReplayJson().open('{').key(kind).text(text).close('}').take();
}

}  // namespace

std::string LiveRun::answer(std::string_view question) {
  try {
    Problems problems;
    const auto asked = read_json(question, "question", problems);
    const std::string what = asked ? text_in(*asked, "ask") : std::string();
    if (what == "run") return run(*asked);
    if (what == "deeds") return deeds(*asked);
    if (what == "why") return why(*asked);
    if (what == "diagram") return diagram(*asked);
    if (what == "save") return save(*asked);
    if (what == "fingerprint") return fingerprint(*asked);
    if (what == "open") return opened_answer(text_in(*asked, "name"));
    if (what == "cluster") {
      if (!cluster_ || text_in(*asked, "step") == "read") cluster_ = std::make_shared<LiveCluster>(progress_);
      return to_json_text(cluster_->answer(*asked));
    }
    if (what != "build" && what != "endings" && what != "form")
      return complaint("trouble", say(kNotUnderstood));
    const Asked scenario = read(*asked);
    if (what == "form") return form_answer(*asked, scenario.draft, scenario.blueprint);
    return what == "build" ? built_answer(*asked, scenario.draft, scenario.blueprint)
                           : endings_answer(scenario.draft, scenario.blueprint);
  } catch (const BadInput& error) {
    // What was chosen in a field has no place in a file.
    const std::vector<Problem> all = error.problems().sorted();
    const bool is_of_fields =
        std::all_of(all.begin(), all.end(), [](const Problem& p) { return p.file.compare(0, 2, "--") == 0; });
    const auto in = [&](Language language) {
      return is_of_fields ? reasons_text(error.problems(), language) : error.problems().to_text(language);
    };
    return complaint("problems", {in(Language::english), in(Language::spanish)});
  } catch (const std::bad_alloc&) {
    player_.reset();
    explainer_.reset();
    outcome_.reset();
    return complaint("trouble", say(kNoMemory));
  } catch (const std::exception& error) {
    return complaint("trouble", {error.what(), error.what()});
  }
}

std::string LiveRun::run(const Json& question) {
  const Asked asked = read(question);
  auto player = std::make_unique<Player>(asked.blueprint, kPageLimits);
  if (is_true_in(question, "asks")) {
    const double seconds = seconds_after_first_look(*player);
    if (takes_minutes(seconds))
      return ReplayJson().open('{').key("takes").number(static_cast<std::int64_t>(seconds)).close('}').take();
  }
  explainer_.reset();
  replay_.reset();
  player_ = std::move(player);
  const auto tell = [&](double share) {
    if (progress_) progress_(share);
  };
  player_->record([&] {
    tell(share_of(player_->simulation()) * kShareOfRun);
    return true;
  });
  ReplayOptions options;
  options.language = text_in(question, "language") == "es" ? Language::spanish : Language::english;
  options.command = command_of(asked, is_true_in(question, "unsaved"));
  options.alternatives = alternative_params(asked.set, *asked.set_blueprint);
  options.steps_by_hand =
      asked.blueprint->scenario.timeline.size() - asked.set_blueprint->scenario.timeline.size();
  if (question.find("at") != nullptr) options.at = time_in(question);
  replay_ = make_replay(*player_, std::move(options),
                        [&](double share) { tell(kShareOfRun + share * (1 - kShareOfRun)); });
  std::optional<Outcome> before = std::exchange(outcome_, outcome_of(*player_));
  ReplayJson out(asked.blueprint->scenario.words);
  out.open('{').key("run").value(to_page_data(*replay_)).key("setup");
  write_setup(asked, out);
  if (is_true_in(question, "links")) out.key("linked").text(to_pretty_json(asked.set.tree()));
  // Two different systems have nothing to compare.
  if (before && before->recording->blueprint->scenario.name == asked.blueprint->scenario.name)
    write_difference(*outcome_, *before, out.key("difference"));
  return out.close('}').take();
}

std::string LiveRun::deeds(const Json& question) {
  if (!player_) return "[]";
  const Blueprint& blueprint = *player_->recording().blueprint;
  ReplayJson out(blueprint.scenario.words);
  out.open('[');
  // All steps within one microsecond of the page, in their order.
  const Json* const after = question.find("after");
  const SimTime asked = std::min(time_in(question), player_->recording().end());
  const SimTime at = asked + Duration{after != nullptr ? std::min<std::int64_t>(after->integer(), 990) : 0};
  NodeSet nodes;
  for (const Json& node : needed(question, "nodes").items())
    if (static_cast<std::size_t>(node.integer()) < blueprint.scenario.node_count())
      nodes.push_back(NodeId{static_cast<std::uint32_t>(node.integer())});
  const auto add = [&](const UserText& says, const Json& step) {
    out.open('{').key("says").text(says).key("step").value(to_json_text(step)).close('}');
  };
  const Moment moment = player_->at(std::min(asked + Duration{999}, player_->recording().end()));
  const std::string who = hunt::text_of_nodes(nodes, blueprint.scenario);
  if (const auto step = split_step(nodes, at, blueprint)) add(cut_off_words(who), *step);
  if (!moment.reaches.empty()) add(say(deed_words::heal), heal_step(at, blueprint));
  for (const Deed& deed : deeds_for(nodes, moment, at)) add(words_of(deed, who), deed.step);
  return out.close(']').take();
}

Explainer& LiveRun::explainer() {
  if (!explainer_) explainer_ = lesson_explainer(player_->recording().blueprint);
  play_despite_failure(*explainer_);
  return *explainer_;
}

std::string LiveRun::diagram(const Json& question) {
  if (!replay_ || !player_) return complaint("trouble", say(kNotUnderstood));
  const Explainer& run = explainer();
  const sequence::Focus focus =
      question.find("line") != nullptr || question.find("expected") != nullptr
          ? sequence::focus_of(run, run.explain(subject_in(question, replay_->lesson)))
          : sequence::usual_focus(run, replay_->expected.size());
  ReplayJson out;
  const auto typed = [&](const char* key) {
    const Json* const text = question.find(key);
    return text != nullptr && text->is_string() ? text->text() : std::string();
  };
  try {
    write_diagram(
        sequence_of(run.simulation().shared_blueprint(),
                    narrowed(focus, {typed("period"), typed("nodes")}, run.simulation().blueprint())),
        out);
  } catch (const BadInput& error) {
    return complaint("trouble", {error.problems().to_text(Language::english),
                                 error.problems().to_text(Language::spanish)});
  }
  return out.take();
}

std::string LiveRun::why(const Json& question) {
  ReplayJson out = player_ ? ReplayJson(player_->recording().blueprint->scenario.words) : ReplayJson();
  Explanation explanation;
  if (replay_ && player_) {
    const WhySubject subject = subject_in(question, replay_->lesson);
    if (is_true_in(question, "tries")) {
      // Other questions of the page wait for this one.
      const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds{300};
      explainer().work(subject,
                       [&](const WorkProgress&) { return std::chrono::steady_clock::now() < until; });
    }
    explanation = explainer().explain(subject);
  }
  out.open('{').key("lines").open('[');
  for (const ExplanationLine& line : explanation.lines) {
    out.open('[').text(std::string(name_of(line.kind))).text(line.when).text(line.text);
    for (const UserText& cell : line.cells) out.text(cell);
    out.close(']');
  }
  // Pages of earlier versions may load this engine. They read two lists of sentences.
  out.close(']').key("otherwise").open('[').close(']').key("because").open('[');
  for (const ExplanationLine& line : explanation.lines)
    if (line.cells.empty()) out.text(joined(line.when, ": ", line.text));
  out.close(']');
  if (explanation.progress) out.key("tried").number(static_cast<std::int64_t>(*explanation.progress * 100));
  return out.close('}').take();
}

std::string LiveRun::save(const Json& question) const {
  const Asked asked = read(question);
  const std::string name = name_by_hand(asked.draft.path());
  return ReplayJson()
      .open('{')
      .key("name")
      .text(name)
      .key("text")
      .text(asked.draft.text_for(name))
      .close('}')
      .take();
}

std::string LiveRun::fingerprint(const Json& question) const {
  const Asked asked = read(question);
  Simulation simulation(asked.blueprint);
  simulation.run();
  ReplayJson out;
  out.open('{').key("fingerprint").text(fmt::format("{:016x}", simulation.fingerprint()));
  out.key("events").number(static_cast<std::int64_t>(simulation.counters().events));
  return out.key("hash").text(fmt::format("{:016x}", asked.blueprint->scenario.hash)).close('}').take();
}

}  // namespace netsplit::gui
