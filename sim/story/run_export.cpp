#include "sim/story/run_export.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/run/setup/wiring.hpp"
#include "sim/run/version.hpp"

namespace netsplit {
namespace {

/// Lanes are looked at after every event: for runs whose lanes people can look at too.
constexpr std::uint32_t kMostNodesWithLanes = 48;

ExportOptions export_options(const Blueprint& blueprint, std::optional<TimeWindow> window) {
  const Scenario& scenario = blueprint.scenario;
  std::string run = fmt::format("{}, seed {}", scenario.name, blueprint.seed);
  if (!scenario.variant.empty()) run += fmt::format(", variant {}", scenario.variant);
  return {std::move(run), fmt::format("netsplit {}", version()), blueprint.wiring->ports, window};
}

}  // namespace

RunExport::RunExport(const ExportFormat& format, const std::string& path, const Simulation& simulation,
                     std::optional<TimeWindow> window)
    : simulation_(simulation),
      names_(with_plain_names(simulation.shared_blueprint())),
      file_(path),
      export_(format.make(names_, file_, export_options(simulation.blueprint(), window))) {
  if (export_->draws_lanes()) lanes_.emplace(simulation, kMostNodesWithLanes);
}

void RunExport::on(const Record& record) {
  if (lanes_) lanes_->on(record);
  export_->on(record);
}

void RunExport::close() {
  if (lanes_) add_lanes();
  export_->finish(simulation_.now());
  file_.close();
}

void RunExport::add_lanes() {
  lanes_->settle();
  if (!lanes_->watches()) return;
  const Blueprint& blueprint = simulation_.blueprint();
  for (std::uint32_t n = 0; n < blueprint.scenario.node_count(); ++n) {
    const std::string& flag = lanes_->flag(blueprint.group_of[n]).name.en;
    if (flag.empty()) continue;
    const auto& changes = lanes_->changes(NodeId{n});
    for (std::size_t i = 0; i < changes.size(); ++i)
      if (changes[i].to == LaneState::on)
        export_->add_lane(NodeId{n}, flag, changes[i].at,
                          i + 1 < changes.size() ? changes[i + 1].at : simulation_.now());
  }
}

void write_export(const ExportFormat& format, const std::string& path,
                  const std::shared_ptr<const Blueprint>& blueprint, std::optional<TimeWindow> window) {
  Simulation simulation(blueprint);
  RunExport written(format, path, simulation, window);
  simulation.observe(&written);
  simulation.run();
  simulation.observe(nullptr);
  written.close();
}

}  // namespace netsplit
