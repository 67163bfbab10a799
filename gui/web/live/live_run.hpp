#pragma once
// Runs a scenario for a live page. The page's script sends questions as JSON, and gets JSON back.
// Each question contains the whole scenario. Only the last runs are kept.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "gui/model/builder/result_explainer.hpp"
#include "gui/model/builder/seed_study.hpp"
#include "gui/model/edit/draft.hpp"
#include "gui/model/playback/explain.hpp"
#include "gui/model/playback/player.hpp"
#include "gui/model/playback/run_comparison.hpp"
#include "gui/web/pages/run_page.hpp"

namespace netsplit::gui {

class LiveCluster;

class LiveRun {
 public:
  /// Told now and then how much of a run is done, in [0, 1].
  using Progress = std::function<void(double)>;
  explicit LiveRun(Progress progress = {}) : progress_(std::move(progress)) {}

  /// Questions are objects; "ask" says which one, times are whole microseconds since the run's start, texts
  /// in answers are [English, Spanish].
  ///
  /// - run: a scenario {"file", "text", "variant", "sets", "seed", "steps"}, all but the text may be missing;
  ///   "language", and "at", where the page stands. Answers with {"run", "setup"} and, when there was a run
  ///   before, {"difference"}. With {"asks": true} a run of minutes is not played, and the answer is how long
  ///   it would take: {"takes"}, in seconds. With {"links": true} the answer also has {"linked"}: the
  ///   scenario's text for a link, without the user's comments. {"unsaved": true} says that the user has no
  ///   file with this text. The run's command then names the file of `save`.
  /// - setup: a scenario as for run: its "setup" alone, without a run.
  /// - rival: the {"run"} of the last scenario with further "sets". Other questions stay about the last run.
  /// - why: {"line"} or {"expected"}, a position in the run's lists, or {"result": true}. Answers with
  /// {"lines"}, each as
  ///   [kind, time, text, cell…], with {"steps"}, and perhaps a {"remedy"}. While the answer has {"tried"},
  ///   in percent, it is not final: ask again with {"tries": true} to continue the work.
  /// - picture: the "kind" scene, animation or diagram. A diagram takes the subject of why, a "period" and
  /// "nodes".
  /// - save: a scenario as for run: {"name", "text"}, a file that anybody can run.
  ///   With {"dropsOutdated": true}, it lacks the texts and expectations that do not fit the last run.
  /// - open, form, build, endings, lengths: see live_run_build.hpp.
  /// - settings, study: see live_study.hpp.
  /// - cluster: see LiveCluster. The step "read" begins another cluster.
  /// - fingerprint: a scenario as for run: {"fingerprint", "events", "hash"}.
  ///
  /// In a scenario with {"replaces": true}, the steps switch off the faults of the text.
  ///
  /// {"problems"} says what is wrong with a scenario, at its {"line"}, and {"trouble"} what went wrong with
  /// the program. Throws nothing.
  std::string answer(std::string_view question);

 private:
  std::string run(const Json& question);
  std::string rival(const Json& question) const;
  // live_run_why.cpp. These require a run.
  std::string why(const Json& question);
  std::string picture(const Json& question);
  sequence::Sequence diagram(const Json& question);
  Explainer& explainer();
  builder::ResultExplainer& result_explainer();

  std::string save(const Json& question) const;
  std::string fingerprint(const Json& question) const;

  Progress progress_;
  std::shared_ptr<LiveCluster> cluster_;
  std::unique_ptr<Player> player_;
  std::optional<RunPage> run_page_;
  std::optional<Outcome> outcome_;
  /// Made when somebody asks why.
  std::unique_ptr<Explainer> explainer_;
  std::optional<builder::ResultExplainer> result_explainer_;
  /// The scenario of the last run.
  Draft draft_;
  std::optional<builder::SeedStudy> study_;
};

}  // namespace netsplit::gui
