#pragma once
// Runs a scenario for a live page. The page's script sends questions as JSON, and gets JSON back.
// Each question contains the whole scenario. Only the last runs are kept.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "gui/model/edit/draft.hpp"
#include "gui/model/playback/explain.hpp"
#include "gui/model/playback/player.hpp"
#include "gui/model/playback/run_comparison.hpp"
#include "gui/page/replay.hpp"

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
  /// - deeds: {"nodes": [0, 2], "at", "after"}: what can be done to them there, as [{"says", "step"}];
  /// `after` is
  ///   how many steps were done by hand before.
  /// - why: {"line"} or {"expected"}, a position in the run's lists. Answers with {"lines"}, each as
  ///   [kind, time, text, cell…]. While the answer has {"tried"}, in percent, it is not final: ask again with
  ///   {"tries": true} to continue the work.
  /// - save: a scenario as for run: {"name", "text"}, a file that anybody can run.
  /// - build: a scenario as for run, and one of the texts "recipe", "nodes" and "alternative". Answers with
  /// the
  ///   edited scenario and the start of its first fault: {"text", "at"}.
  /// - form: a scenario as for run, the "open" sections, the "chosen" nodes and "at": the builder's {"rows"}.
  /// build takes the same, with a "row" and its "value".
  /// - open: the "name" of a recipe or of a generated scenario: its {"text"}, and the start of its fault,
  /// {"at"}.
  /// - cluster: see LiveCluster. The step "read" begins another cluster.
  /// - endings: a scenario as for run: {"rows", "caveat"}, with a row for each strategy.
  /// - fingerprint: a scenario as for run: {"fingerprint", "events", "hash"}.
  ///
  /// In a scenario with {"replaces": true}, the steps switch off the faults of the text.
  ///
  /// {"problems"} says what is wrong with a scenario, {"trouble"} what went wrong with the program. Throws
  /// nothing.
  std::string answer(std::string_view question);

 private:
  std::string run(const Json& question);
  std::string deeds(const Json& question);
  std::string why(const Json& question);
  std::string diagram(const Json& question);
  /// Requires a run.
  Explainer& explainer();
  std::string save(const Json& question) const;
  std::string fingerprint(const Json& question) const;

  Progress progress_;
  std::shared_ptr<LiveCluster> cluster_;
  std::unique_ptr<Player> player_;
  std::optional<Replay> replay_;
  std::optional<Outcome> outcome_;
  /// Made when somebody asks why.
  std::unique_ptr<Explainer> explainer_;
};

}  // namespace netsplit::gui
