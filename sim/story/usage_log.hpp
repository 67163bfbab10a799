#pragma once
// Records how busy the workers, pools, processors and limited links of a run are.

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "sim/base/cause_note.hpp"
#include "sim/node/cause_context.hpp"
#include "sim/story/fault_phases.hpp"
#include "sim/story/usage_meter.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {
class Simulation;
}

namespace netsplit::causes {

class UsageLog {
 public:
  /// It records so many links, and as many other resources, in the order of their first use. Each needs 8 kB.
  static constexpr std::size_t kMostMeters = 4096;

  struct Entry {
    NodeId node;
    /// kNoLayer and null for the engine's resources.
    LayerId layer;
    const Resource* declared = nullptr;
    std::uint8_t index = 0;
    Which which;
    /// It has counted until its last note. Advance a copy before reading it.
    numbers::UsageMeter meter;

    bool is_link() const { return declared == nullptr && index == kLink; }
  };

  /// The simulation must outlive it and stay where it is.
  explicit UsageLog(const Simulation& simulation) : simulation_(simulation) {}
  /// O(log n) in the resources and in the jobs of one resource.
  void on(const Note& note) {
    if (note.kind <= Note::Kind::refuse) use(note);
    else if (note.kind == Note::Kind::crossed && note.is_timed) cross(note);
    else if (note.kind == Note::Kind::rebooked) rebook(note);
  }
  void on(const Record& record);

  const std::vector<Entry>& entries() const { return entries_; }
  const numbers::FaultPhases& phases() const { return phases_; }
  /// Some resources found no room.
  bool is_partial() const { return is_partial_; }

 private:
  static constexpr std::size_t kNoEntry = ~std::size_t{0};
  /// One declared resource of one node. It has an entry for each Which.
  struct Site {
    std::vector<std::size_t> entries;
    /// By job and entry: true if the job holds it, false if it waits.
    std::map<std::pair<std::uint64_t, std::size_t>, bool> jobs;
  };

  void use(const Note& note);
  void cross(const Note& note);
  void rebook(const Note& note);
  void claim(Site& site, std::size_t entry, const Note& note);
  void release(Site& site, const Note& note);
  void change_node(const Record& record);
  std::size_t entry_of(Site& site, const Note& note, const Resource* declared);
  std::size_t add_entry(const Note& note, const Resource* declared);
  void read_capacity(Entry& entry) const;
  numbers::UsageMeter& meter_at(std::size_t entry, SimTime now);

  const Simulation& simulation_;
  numbers::FaultPhases phases_;
  std::vector<Entry> entries_;
  /// The upper half of a key is the node.
  std::map<std::uint64_t, Site> sites_;
  std::map<std::uint64_t, std::size_t> links_;
  bool is_partial_ = false;
};

}  // namespace netsplit::causes
