#pragma once
// `review` and `replay` for the browser application. Workers share no memory, so each has
// a copy of the search. The page deals out the runs, and gives every result to every worker.

#include <functional>
#include <memory>

#include "gui/model/edit/cluster_form.hpp"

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
  /// - next: {"workers"} gives the number of {"orders"} to carry out now. With {"shows": true}, {"html"} has
  /// the matrix so far.
  /// - try: {"order"} gives {"result", "runs"}. take: {"order", "result"}.
  /// - conclude: {"html", "file", "warnings"}, the {"runs"} without a cell, and the values that were
  /// {"assumed"} for empty fields. It can be repeated.
  ///
  /// Any answer can be a {"refusal"}.
  Json answer(Json question);

 private:
  Json read(Json& question);
  Json begin(Json& flags);
  void take(std::size_t order, const std::string& result);
  Json conclude();

  std::function<void(double)> progress_;
  Registry registry_;
  Language language_ = Language::english;
  std::vector<ClusterField> fields_;
  Problems warnings_;

  inquiry::Input input_;
  /// Only for a comparison.
  std::string system_;
  std::optional<inquiry::Inquiry> inquiry_;
  std::vector<advice::RunOrder> orders_;
};

/// The address at which the application plays a shipped or a generated scenario.
std::string run_address(const std::string& scenario, const Overrides& overrides = {});

}  // namespace netsplit::gui
