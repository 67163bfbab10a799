#pragma once
// `compare --nodes`, `review` and `replay` for the browser application. Workers share no memory, so each has
// a copy of the search. The page deals out the runs, and gives every result to every worker.

#include <functional>
#include <memory>

#include "gui/model/edit/cluster_form.hpp"
#include "sim/clusters/incident/page/page.hpp"
#include "sim/clusters/review/examination.hpp"

namespace netsplit::gui {

class LiveCluster {
 public:
  /// `progress` gets the number of runs.
  explicit LiveCluster(std::function<void(double)> progress);

  /// Each question has a "language", and a "step":
  ///
  /// - read: one of "paths", "values" and "system". Answers with {"fields"}, and with the {"values"} of
  /// settings files. A scenario file gives {"scenario": true}.
  /// - begin: {"flags"}. Answers with {"asks"} if the number of members is missing.
  /// - next: {"orders"} is the number of runs to make now. With {"shows": true}, {"html"} has the matrix so
  /// far.
  /// - try: {"order"} gives {"result"}. take: {"order", "result"}.
  /// - conclude: {"html", "warnings"}, and the {"runs"} that fit logs. It can be repeated.
  ///
  /// Any answer can be a {"refusal"}.
  Json answer(Json question);

 private:
  Json read(Json& question);
  Json begin(Json& flags);
  void begin_comparison(const advice::ClusterRequest& request);
  void take(std::size_t order, const std::string& result);
  Json conclude();
  void replay();

  std::function<void(double)> progress_;
  Registry registry_;
  Language language_ = Language::english;
  std::vector<ClusterField> fields_;
  Problems warnings_;

  /// The input is one of these three.
  std::string system_;
  std::optional<config::Settings> settings_;
  std::optional<logs::LogFiles> logs_;

  review::ReviewOptions options_;
  incident::ReplayRequest replay_request_;
  std::optional<batch::Prepared> prepared_;
  review::PendingReview pending_;
  std::vector<advice::RunOrder> orders_;
  std::optional<review::Review> review_;
  std::optional<incident::Replay> replay_;
};

/// The address at which the application plays a shipped or a generated scenario.
std::string run_address(const std::string& scenario, const Overrides& overrides = {});

}  // namespace netsplit::gui
