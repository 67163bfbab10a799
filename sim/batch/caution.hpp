#pragma once
// What speaks against a configuration, however good its columns are: warnings, two of what there should be
// one of, and ends at which nothing works any more.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/batch/failing.hpp"
#include "sim/batch/prepare.hpp"
#include "sim/batch/store.hpp"

namespace netsplit::batch {

/// Something that should not be, and in how many runs it was so in the end: "nobody-serves", a needless
/// death.
struct BadEnd {
  /// Position in Prepared::measures.
  std::uint32_t measure = 0;
  std::size_t runs = 0;
};

struct Caution {
  /// `run` warns of its settings.
  bool is_warned = false;
  /// It decides nothing: an operator has to.
  bool is_left_to_operator = false;
  /// Measures of harm that were not 0 under some seed, by position in Prepared::measures.
  std::vector<std::uint32_t> harms;
  /// The most frequent first.
  std::vector<BadEnd> ends;
  /// Runs that tell something, and those of them in which acknowledged writes were lost.
  std::size_t runs = 0, losing_writes = 0;
  /// By seed: 1 if there was no harm or needless death and, in the end, nothing that should not be; else 0.
  /// Nothing of a run that is not there or tells nothing.
  std::vector<std::optional<double>> went_well;

  bool always_ended_badly() const { return !ends.empty() && ends.front().runs == runs; }
  /// Every run ended as it should, and kept what it had acknowledged.
  bool has_no_failure() const { return harms.empty() && ends.empty() && losing_writes == 0; }
};

/// Of the configurations of one scenario.
std::vector<Caution> cautions_of(const Prepared& prepared, const Store& store, std::size_t scenario);

/// The run with the most of the first harm that there was in any of them.
struct GreatestHarm {
  std::uint32_t measure = 0;
  /// Row of the plan.
  std::uint64_t run = 0;
  /// In the base unit of the measure.
  double value = 0;
};
std::optional<GreatestHarm> greatest_harm(const Prepared& prepared, const Store& store, std::size_t scenario);

}  // namespace netsplit::batch
