#pragma once
// The window's answer for settings files, for logs, or for a cluster of the builder.

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "gui/model/edit/cluster_form.hpp"

namespace netsplit::gui {

struct ClusterAnswer {
  /// As gui/window/cluster/report_widgets.hpp describes it. Null without an answer.
  Json page{};
  /// Without an answer: an error, or the question for the number of members. Empty if the task was cancelled.
  std::string message{};
  /// The report as a file.
  std::string html{};
  std::vector<inquiry::ShownRun> runs{};
  std::map<config::Field, std::string> assumed{};
};

struct ClusterTask {
  advice::TypedFields typed{};
  /// The fields that the window shows above the page.
  std::vector<config::Field> form{};
  Language language = Language::english;
  /// It cancels by returning false from then on. Several threads call it.
  std::function<bool()> go_on = [] { return true; };
};

// These make their runs on all cores.
ClusterAnswer answer_files(const std::vector<std::string>& paths, const ClusterTask& task);
/// `plan_for` returns the study for a request, or throws BadInput.
ClusterAnswer answer_plan(const std::function<batch::Plan(const advice::ClusterRequest&)>& plan_for,
                          const LoadedPrograms& programs, const ClusterTask& task);

}  // namespace netsplit::gui
