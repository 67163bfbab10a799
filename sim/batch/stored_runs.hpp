#pragma once
// Reads the measures and the ending of single runs from a results file.

#include <optional>
#include <string_view>
#include <vector>

#include "sim/batch/store.hpp"
#include "sim/report/measures/run_ending.hpp"

namespace netsplit::batch {

/// Reads each measure once, for all runs. The arguments must outlive the object. A run is a row of the plan.
class StoredRuns {
 public:
  StoredRuns(const Prepared& prepared, const Store& store)
      : prepared_(prepared), store_(store), endings_(prepared.measures), values_(prepared.measures.size()) {}

  RunEnding ending(std::uint64_t run);
  /// In the base unit. Nothing if the plan has no such measure, or the run no value.
  std::optional<std::int64_t> value(std::uint64_t run, std::string_view measure);

 private:
  std::optional<std::int64_t> value_at(std::uint64_t run, std::uint32_t measure);

  const Prepared& prepared_;
  const Store& store_;
  EndingReader endings_;
  /// By measure.
  std::vector<std::optional<std::vector<StoredValue>>> values_;
};

}  // namespace netsplit::batch
