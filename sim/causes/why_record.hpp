#pragma once
// Explains one record of a run, such as a line of its trace.

#include <cstddef>
#include <deque>
#include <functional>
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

using RecordTest = std::function<bool(const Record&)>;

/// Watches a run until the first record that matches, and keeps the records before it.
class RecordTrail final : public Observer {
 public:
  /// Earlier records that are kept, about 90 bytes each.
  static constexpr std::size_t kMostRecords = 1'000'000;

  /// `story` must watch the same run, and must get each record first. It and `simulation` must outlive this.
  RecordTrail(const Simulation& simulation, const Story& story, RecordTest matches);
  void on(const Record& record) override;

  /// The record that matched, without its body. Null if none did.
  const Record* found() const { return is_found_ ? &records_.back() : nullptr; }
  /// The events that led to it. Requires found() and a finished run. O(n) in the kept records.
  WhyChain chain() const;

 private:
  const Simulation& simulation_;
  const Story& story_;
  BlueprintNames names_;
  RecordTest matches_;
  std::deque<Record> records_;
  bool is_found_ = false;
  UserText found_text_;
  /// If a `sent` record matched: the last record of that message.
  std::optional<Record> outcome_;
};

}  // namespace netsplit
