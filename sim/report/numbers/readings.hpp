#pragma once
// The final values of a run's metrics, and the rows of its `sample`.

#include <memory>
#include <string>
#include <vector>

#include "sim/base/time.hpp"
#include "sim/base/value.hpp"
#include "sim/check/judge.hpp"
#include "sim/scenario/json.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit {
class Simulation;
}

namespace netsplit::numbers {

struct Readings {
  /// The key `metrics` of a JSON report, or null.
  Json metrics;
  struct Column {
    std::string name;
    ValueType type = ValueType::number;
    Unit unit = Unit::none;
  };
  std::vector<Column> columns;
  Duration every{0};
  /// The first row is at time 0.
  std::vector<std::vector<SampledValue>> rows;
};

/// `with_metrics` runs all checks of the histories, such as linearizability.
std::shared_ptr<const Readings> make_readings(const Simulation& simulation, bool with_metrics);

/// Null without samples.
Json samples_json(const Readings& readings);
/// Columns that do not fit the page continue in another table.
void write_samples(TextPage& page, const Readings& readings, Language language);

}  // namespace netsplit::numbers
