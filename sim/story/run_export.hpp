#pragma once
// An export of one run: its file, what writes it, and the lanes that only the simulation knows.

#include <memory>
#include <optional>
#include <string>

#include "sim/run/setup/trace_names.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/lane_log.hpp"
#include "sim/trace/exports/export.hpp"

namespace netsplit {

/// Observes the simulation from its start. Both must outlive it.
class RunExport final : public Observer {
 public:
  /// Throws OutputError. `window`: nothing leaves it to the format.
  RunExport(const ExportFormat& format, const std::string& path, const Simulation& simulation,
            std::optional<TimeWindow> window = {});
  void on(const Record& record) override;
  /// Puts the file in its place. Throws OutputError.
  void close();

 private:
  void add_lanes();

  const Simulation& simulation_;
  BlueprintNames names_;
  OutputFile file_;
  std::unique_ptr<Export> export_;
  std::optional<LaneLog> lanes_;
};

/// Runs it from start to end and writes the export. Throws OutputError, and RunFailed.
void write_export(const ExportFormat& format, const std::string& path,
                  const std::shared_ptr<const Blueprint>& blueprint, std::optional<TimeWindow> window = {});

}  // namespace netsplit
