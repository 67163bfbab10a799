#include "gui/web/live/live_run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <exception>
#include <filesystem>
#include <new>
#include <stdexcept>
#include <utility>
#include <vector>

#include "gui/model/builder/expectations.hpp"
#include "gui/model/edit/declared_params.hpp"
#include "gui/model/edit/setup.hpp"
#include "gui/web/live/live_cluster.hpp"
#include "gui/web/live/live_question.hpp"
#include "gui/web/live/live_run_build.hpp"
#include "gui/web/live/live_study.hpp"
#include "gui/web/pages/page_json.hpp"
#include "gui/web/pages/run_page_data.hpp"
#include "sim/base/pace.hpp"
#include "sim/base/say.hpp"
#include "sim/run/replay_line.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kNoMemory{
    "This run needs more memory than a page can use. Run it in the netsplit program.",
    "Esta ejecución necesita más memoria de la que puede usar una página. Use el programa netsplit."};
constexpr Text kNotUnderstood{"this engine does not support the page's request",
                              "este motor no admite la petición de la página"};

constexpr Text kUnreached{
    "{0} {0:expectation was|expectations were} not checked in one of the runs, because the fault or the event that {0:it needs|they need} had no effect or did not happen.",
    "{0} {0:expectativa no se comprobó|expectativas no se comprobaron} en una de las ejecuciones, porque el fallo o el suceso que {0:necesita|necesitan} no tuvo efecto o no ocurrió."};

/// About 100 MB.
constexpr RecordingLimits kPageLimits{.entries = 500'000};

/// What the page shows of a run takes as long as the run.
constexpr double kShareOfRun = 0.5;

/// "two-halves-by-hand.json"
std::string name_by_hand(const std::string& file) {
  const std::string stem = std::filesystem::path(file).stem().string();
  return (stem.empty() ? "scenario" : stem) + "-by-hand.json";
}

std::string command_of(const AskedScenario& asked, bool is_unsaved) {
  if (!is_unsaved && !asked.has_steps()) return run_command(asked.draft, *asked.blueprint);
  return replay_line("./netsplit", name_by_hand(asked.draft.path()), {}, asked.blueprint->seed);
}

std::string setup_answer(const AskedScenario& asked) {
  PageJson out(asked.blueprint->scenario.words);
  const Setup setup = setup_of(asked.set, *asked.set_blueprint);
  out.open('{').key("seed").text(fmt::format("{}", setup.seed)).key("variant").text(setup.variant);
  out.key("variants").open('[');
  for (const Setup::Variant& variant : setup.variants)
    out.open('[').text(variant.name).text(variant.title).text(variant.about).close(']');
  out.close(']').key("params").open('[');
  for (const DeclaredParam& param : declared_params(asked.set, *asked.set_blueprint)) {
    out.open('{').key("name").text(param.name).key("usual").text(param.usual).key("value").text(param.used);
    out.key("setting").text(param.setting);
    out.key("label").text(UserText{param.name, param.name});
    out.key("help").text(say(param.help)).key("choices").open('[');
    for (const DeclaredParam::Choice& choice : param.choices)
      if (!choice.needs_more) out.open('[').text(choice.value).text(say(choice.help)).close(']');
    out.close(']').close('}');
  }
  write_build_form(*asked.blueprint, out.close(']').key("build"));
  return out.close('}').take();
}

/// What became different, and since when: [[name, before, now, better], …]. Expectations that one of the runs
/// did not reach are only counted.
void write_difference(const Outcome& now, const Outcome& before, PageJson& out) {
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

std::string complaint(std::string_view kind, const UserText& text) {
  return PageJson().open('{').key(kind).text(text).close('}').take();
}

}  // namespace

std::string LiveRun::answer(std::string_view question) {
  try {
    Problems problems;
    const auto asked = read_json(question, "question", problems);
    const std::string what = asked ? text_in(*asked, "ask") : std::string();
    if (what == "run") return run(*asked);
    if (what == "why" && run_page_) return why(*asked);
    if (what == "picture" && run_page_) return picture(*asked);
    if (what == "rival" && run_page_) return rival(*asked);
    if (what == "setup") return setup_answer(scenario_in(*asked));
    if (what == "save") return save(*asked);
    if (what == "fingerprint") return fingerprint(*asked);
    if (what == "open") return opened_answer(text_in(*asked, "name"));
    if (what == "cluster") {
      if (!cluster_ || text_in(*asked, "step") == "read") cluster_ = std::make_shared<LiveCluster>(progress_);
      return to_json_text(cluster_->answer(*asked));
    }
    if (what == "form") return form_answer(*asked);
    if (what == "build") return built_answer(*asked);
    if (what == "endings") return endings_answer(*asked);
    if (what == "lengths") return lengths_answer(*asked);
    if (what == "settings") return settings_answer(*asked);
    if (what == "study") return study_answer(*asked, study_);
    return complaint("trouble", say(kNotUnderstood));
  } catch (const BadInput& error) {
    // What was chosen in a field has no place in a file.
    const std::vector<Problem> all = error.problems().sorted();
    const bool is_of_fields =
        std::all_of(all.begin(), all.end(), [](const Problem& p) { return p.file.compare(0, 2, "--") == 0; });
    const auto in = [&](Language language) {
      return is_of_fields ? reasons_text(error.problems(), language) : error.problems().to_text(language);
    };
    PageJson out;
    out.open('{').key("problems").text(UserText{in(Language::english), in(Language::spanish)});
    if (const auto first = std::ranges::find(all, Severity::error, &Problem::severity);
        first != all.end() && !is_of_fields)
      out.key("line").number(first->place.line);
    return out.close('}').take();
  } catch (const std::bad_alloc&) {
    player_.reset();
    run_page_.reset();
    explainer_.reset();
    result_explainer_.reset();
    outcome_.reset();
    return complaint("trouble", say(kNoMemory));
  } catch (const std::exception& error) {
    return complaint("trouble", {error.what(), error.what()});
  }
}

std::string LiveRun::run(const Json& question) {
  const AskedScenario asked = scenario_in(question);
  auto player = std::make_unique<Player>(asked.blueprint, kPageLimits);
  if (is_true_in(question, "asks")) {
    const double seconds = seconds_after_first_look(*player);
    if (takes_minutes(seconds))
      return PageJson().open('{').key("takes").number(static_cast<std::int64_t>(seconds)).close('}').take();
  }
  explainer_.reset();
  result_explainer_.reset();
  run_page_.reset();
  draft_ = asked.draft;
  player_ = std::move(player);
  const auto tell = [&](double share) {
    if (progress_) progress_(share);
  };
  player_->record([&] {
    tell(share_of(player_->simulation()) * kShareOfRun);
    return true;
  });
  RunPageOptions options;
  options.has_builder = true;
  options.language = text_in(question, "language") == "es" ? Language::spanish : Language::english;
  options.command = command_of(asked, is_true_in(question, "unsaved"));
  options.alternatives = alternative_params(asked.set, *asked.set_blueprint);
  options.steps_by_hand =
      asked.blueprint->scenario.timeline.size() - asked.set_blueprint->scenario.timeline.size();
  if (question.find("at") != nullptr) options.at = time_in(question);
  run_page_ = make_run_page(*player_, std::move(options),
                            [&](double share) { tell(kShareOfRun + share * (1 - kShareOfRun)); });
  std::optional<Outcome> before = std::exchange(outcome_, outcome_of(*player_));
  PageJson out(asked.blueprint->scenario.words);
  out.open('{').key("run").value(to_page_data(*run_page_)).key("setup").value(setup_answer(asked));
  write_timeline(draft_.settled_tree(), player_->recording(), run_page_->lesson, out.key("timeline"));
  if (is_true_in(question, "links")) out.key("linked").text(to_pretty_json(asked.set.tree()));
  // Two different systems have nothing to compare.
  if (before && before->recording->blueprint->scenario.name == asked.blueprint->scenario.name)
    write_difference(*outcome_, *before, out.key("difference"));
  return out.close('}').take();
}

std::string LiveRun::rival(const Json& question) const {
  Player player(
      scenario_in(Json(question).add("file", draft_.path()).add("text", draft_.text_for(draft_.path())))
          .blueprint,
      kPageLimits);
  return PageJson().open('{').key("run").value(to_page_data(make_run_page(player, {}))).close('}').take();
}

std::string LiveRun::save(const Json& question) const {
  AskedScenario asked = scenario_in(question);
  if (player_ && is_true_in(question, "dropsOutdated"))
    asked.draft.edit([&](Json& tree) { builder::drop_outdated(tree, player_->recording()); });
  const std::string name = name_by_hand(asked.draft.path());
  return PageJson()
      .open('{')
      .key("name")
      .text(name)
      .key("text")
      .text(asked.draft.text_for(name))
      .close('}')
      .take();
}

std::string LiveRun::fingerprint(const Json& question) const {
  const AskedScenario asked = scenario_in(question);
  Simulation simulation(asked.blueprint);
  simulation.run();
  PageJson out;
  out.open('{').key("fingerprint").text(fmt::format("{:016x}", simulation.fingerprint()));
  out.key("events").number(static_cast<std::int64_t>(simulation.counters().events));
  return out.key("hash").text(fmt::format("{:016x}", asked.blueprint->scenario.hash)).close('}').take();
}

}  // namespace netsplit::gui
