#pragma once
// The parameters of a run's layers, and their changes as values of --set.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/node/setting.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit {

/// One value for a parameter of some layers that have the same name.
struct ParameterChange {
  /// For example, "server.workers" and "4".
  std::string setting, value;
  /// The names of the layers' groups: "app, db".
  std::string groups;
  /// The values of --set: one, or one for each group if other groups have the layer too.
  std::vector<std::string> sets;
};

/// A parameter of one layer, with its value at the start of the run. A change also applies to the other
/// groups that have this layer and this value.
class LayerParameter {
 public:
  /// `name` may belong to the chosen alternative, as "queue.places" does. The blueprint must outlive it.
  LayerParameter(const Blueprint& blueprint, LayerId layer, std::string name);

  LayerId layer() const { return layer_; }
  /// "server.workers"
  std::string setting() const;
  /// Null if the layer lacks the parameter, or has chosen another alternative.
  const FieldInfo* field() const { return field_; }
  /// Empty unless it is a count, a size, a share or a time.
  std::optional<causes::SettingValue> number() const;
  /// Whether the protocol lets a remedy move the number in that direction, which is `up` or `down`.
  bool may_move(Tunable direction) const;

  /// Returns nothing if the number is out of range, or is the present one.
  std::optional<ParameterChange> with_number(std::int64_t number) const;
  /// The other values that the protocol declares as remedies. A number has them only while it is 0.
  std::vector<ParameterChange> declared_changes() const;

 private:
  /// As a scenario writes it. Empty for a value that no remedy changes.
  std::string text() const;
  ParameterChange with_text(const std::string& value) const;

  const Blueprint* blueprint_;
  LayerId layer_;
  std::string name_;
  const FieldInfo* field_ = nullptr;
  FieldValue value_;
};

/// All parameters of the layer, with those of the chosen alternatives.
std::vector<LayerParameter> parameters_of(const Blueprint& blueprint, LayerId layer);

/// Reads the blueprint's scenario again with these values of --set, as `run` does. It keeps the blueprint's
/// expectations. Returns nothing if a value is rejected.
std::optional<Scenario> scenario_with(const Blueprint& blueprint, const std::vector<std::string>& sets);

/// Returns null if the changed scenario is invalid, or has a new warning about its model.
std::shared_ptr<const Blueprint> changed_blueprint(std::optional<Scenario> scenario,
                                                   const Blueprint& original, std::uint64_t seed);

/// The change alone if its protocol has no new objection to it. Otherwise the change with the smallest
/// declared change of a second number of the layer that removes the objection. Empty if there is none.
std::vector<ParameterChange> permitted_changes(const Blueprint& blueprint, LayerId layer,
                                               const ParameterChange& change);

}  // namespace netsplit
