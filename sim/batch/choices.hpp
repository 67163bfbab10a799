#pragma once
// Axes over choices: "all" stands for the alternatives that a protocol declares, and what an alternative
// needs and nobody has said is filled in where its field declares a usual value.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/batch/plan.hpp"
#include "sim/node/registry.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit::batch {

/// Something that was filled in, for the report.
struct Filled {
  std::size_t scenario = 0;
  std::string alternative, field, value;
  UserText why;
  friend bool operator==(const Filled& a, const Filled& b) {
    return a.scenario == b.scenario && a.alternative == b.alternative && a.field == b.field &&
           a.value == b.value;
  }
};

/// The parameter that "layer.parameter" or "group/layer.parameter" names in a scenario.
struct NamedParameter {
  std::shared_ptr<const ProtocolInfo> protocol;
  const FieldInfo* field = nullptr;
  /// Whose stack holds the layer, in the order of the file.
  std::vector<std::string> nodes;
  /// The value that the scenario gives it, as --set takes it. May be empty.
  std::string own{};
};

/// Nothing for a param, a pointer, and for names that are not there: those are reported where they are set.
std::optional<NamedParameter> find_parameter(const Scenario& scenario, std::string_view name);

/// The names of a parameter's alternatives: of a choice, of words, of a flag; empty for others.
std::vector<std::string> alternatives_of(const FieldInfo& field);

/// The value of an axis as it is set in that scenario: a bare alternative gets the parameters that the
/// scenario gives it, or else what it needs is filled in.
std::string completed(const std::string& value, const NamedParameter& parameter, std::size_t scenario,
                      std::vector<Filled>& filled);

}  // namespace netsplit::batch
