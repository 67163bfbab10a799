#pragma once
// Explains one record of a run, such as a line of its trace.

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>

#include "sim/base/text.hpp"
#include "sim/causes/why.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/story/story.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

/// The record as a sentence without its reason: "b receives the message “beat” from a". The name of an
/// operation and the fields of a mark are in the record's body, so call it while the body is valid.
UserText record_text(const Record& record, const BlueprintNames& names);

/// As why_trouble(), and then the fault that stopped the node, or the marks that made it shut down.
WhyChain why_stopped(const Simulation& simulation, const Story& story, const Trouble& trouble, SimTime at);

/// Repeats a run, and records its cause graph around one record.
class RecordCauses {
 public:
  /// `simulation` and its `story` must be past the record, and must outlive this object.
  RecordCauses(const Simulation& simulation, const Story& story, const Record& wanted);
  ~RecordCauses();

  /// Returns false if `keep_going` paused it.
  bool play(const std::function<bool()>& keep_going = {});
  /// The share of the run that is done, in [0, 1). Returns nothing once it is over.
  std::optional<double> progress() const;
  bool is_about(const Record& record) const;
  /// The events that led to the record. Empty if the run has no such record.
  WhyChain chain() const;

 private:
  class Repetition;
  std::unique_ptr<Repetition> run_;
};

using RecordTest = std::function<bool(const Record&)>;

/// Watches a run until the first record that matches.
class RecordTrail final : public Observer {
 public:
  /// About so many records before the wanted one can be among its causes.
  static constexpr std::size_t kMostRecords = 1'000'000;

  /// `story` must watch the same run. It and `simulation` must outlive this.
  RecordTrail(const Simulation& simulation, const Story& story, RecordTest matches);
  void on(const Record& record) override;

  /// The record that matched, without its body. Null if none did.
  const Record* found() const { return found_ ? &*found_ : nullptr; }
  /// The events that led to it. Requires found() and a finished run, which it repeats.
  WhyChain chain() const;

 private:
  const Simulation& simulation_;
  const Story& story_;
  RecordTest matches_;
  std::optional<Record> found_;
};

}  // namespace netsplit
