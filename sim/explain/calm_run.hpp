#pragma once
// The same run without its faults. The marks that it has too are routine, and an answer leaves them out.

#include <functional>
#include <set>
#include <tuple>
#include <vector>

#include "sim/explain/watched_run.hpp"

namespace netsplit {

/// A node, and a mark of one of its layers.
using MarkKind = std::tuple<NodeId, LayerId, std::uint8_t>;

/// The steps that had an effect, in the order of the file. A command without a name only counts if it is
/// `needed`, because it usually sets the scene.
std::vector<FaultId> disturbing_steps(const Simulation& simulation, const std::vector<FaultId>& needed);

class CalmRun final : private Observer {
 public:
  /// `simulation` must be finished.
  CalmRun(const Simulation& simulation, const std::vector<FaultId>& left_out);

  /// Continues the run. Returns false if `keep_going` paused it.
  bool play(const std::function<bool()>& keep_going);
  /// Whether the run has reached its end. A protocol may fail in it.
  bool is_finished() const;
  Verdict verdict(std::size_t expectation) const;
  /// The marks that it has from the time of the first step that was left out.
  const std::set<MarkKind>& kinds() const { return kinds_; }

 private:
  void on(const Record& record) override;

  WatchedRun run_;
  SimTime from_ = kForever;
  bool has_failed_ = false;
  std::set<MarkKind> kinds_;
};

}  // namespace netsplit
