#pragma once
// Counts what speaks against a configuration, however good its columns are: harm, bad ends and warnings.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/batch/prepare.hpp"
#include "sim/batch/store.hpp"
#include "sim/report/measures/harm.hpp"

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
  /// Violations and losses of data that occurred with some seed, by position in Prepared::measures.
  std::vector<std::uint32_t> harms;
  /// The most frequent first.
  std::vector<BadEnd> ends;
  /// Runs that have a result.
  std::size_t runs = 0;
  /// By seed, up to the last stored one: 1 or 0, or nothing for a run without a result. A run ended well if
  /// it had no bad end. It went well if it also did no harm.
  std::vector<std::optional<double>> ended_well, went_well;
  /// By seed: 1 if the run met all constraints that some run of the scenario met, otherwise 0.
  std::vector<std::optional<double>> met_constraints{};
  /// The constraints that failed or were not tested, against the author's intention. `measure` is the
  /// expectation's position.
  std::vector<BadEnd> unmet{};
  Contestant contestant{};
  /// Lost and missing writes are one kind.
  std::size_t kinds_of_harm = 0;
  /// The position of the first constraint that none of its runs has tested.
  std::optional<std::uint32_t> untested{};

  std::size_t bad_ends() const;
  bool has_harm(std::uint32_t measure) const;
};

/// Whether the lost writes of a register are harm. They are not if strategies compete over several faults and
/// no expectation reads them, because every strategy that ever downs the primary would do harm.
bool counts_lost_writes(const Prepared& prepared);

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
