#pragma once
// Offers the expectations that fit a scenario, and removes those that an edit has outdated.

#include <cstddef>
#include <optional>
#include <vector>

#include "gui/model/recording/recording.hpp"
#include "sim/report/measures/measures.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::gui::builder {

struct OfferedExpectation {
  UserText says;
  Json written;
  /// Its position among the scenario's expectations, if the scenario has it.
  std::optional<std::size_t> position{};
};

/// Derives expectations from the properties and histories of the protocols. The file's other ones follow.
std::vector<OfferedExpectation> offered_expectations(const Json& tree, const Blueprint& blueprint);
/// Adds the expectation, or removes it if the scenario has it.
void toggle_expectation(Json& tree, const Blueprint& before, const OfferedExpectation& offered);

inline constexpr Text kAskOutdated{
    "The run has changed. Expectations that it does not meet: {0}. Questions and notes from before the change: {1}.\n\nRemove them, and the description, before saving?",
    "La ejecución ha cambiado. Expectativas que no cumple: {0}. Preguntas y notas anteriores al cambio: {1}.\n\n¿Quitarlas, junto con la descripción, antes de guardar?"};

/// The positions of the expectations that a finished run does not meet, ascending.
std::vector<std::size_t> unmet_expectations(const Recording& run);
/// Removes unmet_expectations(), and the bookmarks and the description, which were written for another run.
void drop_outdated(Json& tree, const Recording& run);

}  // namespace netsplit::gui::builder
