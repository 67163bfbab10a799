#pragma once
// The parameters of a run's layers, and the same run with one of them changed.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/node/setting.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit {

/// One value for a parameter of some layers that have the same name.
struct ParameterChange {
  std::vector<LayerId> layers;
  std::pair<std::size_t, FieldValue> entry;
  /// For example, "server.workers" and "4".
  std::string setting, value;
};

/// A parameter of one layer, with its value at the start of the run.
class LayerParameter {
 public:
  /// `name` may belong to the chosen alternative, as "queue.places" does. The blueprint must outlive it.
  LayerParameter(const Blueprint& blueprint, LayerId layer, std::string name);

  /// "server.workers"
  std::string setting() const { return entry_->name + "." + name_; }
  /// For the number of an alternative, this is the choice. Requires a declared name.
  const FieldInfo& field() const;
  /// Empty unless it is a count, a size or a time.
  const std::optional<causes::SettingValue>& number() const { return number_; }
  /// From now on, changes also apply to the other groups that have this layer and this number.
  void widen(const Blueprint& blueprint);

  /// Returns nothing if the number is out of range, or is the present one.
  std::optional<ParameterChange> with_number(std::int64_t number) const;
  /// The other values of a flag, a word or a choice, in the order of their declaration. None is unsafe.
  std::vector<ParameterChange> alternatives() const;

 private:
  std::vector<LayerId> layers_;
  const StackEntry* entry_;
  std::string name_;
  /// One node, which holds the values.
  std::shared_ptr<const Population> sample_;
  std::optional<causes::SettingValue> number_;
};

/// All parameters of the layer, with the numbers of the chosen alternatives. They are
/// widened.
std::vector<LayerParameter> parameters_of(const Blueprint& blueprint, LayerId layer);

/// Returns null if the change makes the scenario invalid, or adds a warning about its model.
std::shared_ptr<const Blueprint> with_change(const Blueprint& blueprint, const ParameterChange& change,
                                             std::uint64_t seed, Duration longer_by = {});

/// The same for several changes of `scenario`, which is a copy of the blueprint's own with other times.
std::shared_ptr<const Blueprint> with_changes(Scenario scenario, const std::vector<ParameterChange>& changes,
                                              const Blueprint& blueprint, std::uint64_t seed);

/// The change alone if its protocol has no new objection to it. Otherwise the change with the smallest
/// change of a second number of the layer that removes the objection. Empty if there is none.
std::vector<ParameterChange> permitted_changes(const Blueprint& blueprint, const ParameterChange& change);

/// The values of --set that make the change: one, or one for each group if other groups have the layer too.
std::vector<std::string> sets_of(const ParameterChange& change, const Blueprint& blueprint);

}  // namespace netsplit
