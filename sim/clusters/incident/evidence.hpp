#pragma once
// The sentences of `replay` about its sources, and about what the application suffered.

#include <vector>

#include "sim/clusters/config/field_names.hpp"
#include "sim/clusters/incident/end_state.hpp"

namespace netsplit::incident {

/// Says which node each source was taken for, and which sources have lines without a writer. Without
/// `has_details`, it names only the first few.
std::vector<UserText> source_sentences(const logs::Logs& logs, bool has_details,
                                       const config::FieldNames& fields);

/// Says why the lines cannot show whether two singletons existed in the period. Empty if they can, or if no
/// singleton has moved.
UserText singleton_doubt(const logs::Logs& logs, const Period& period);

/// Whether logs without an incident have a sign of one. Failed connections and waiting regions are usual
/// while a node starts.
bool has_signs_of_trouble(const logs::Logs& logs);

/// States the longest stall, a second cluster that a member has founded, and the reactions that explain a
/// harm. Each needs only one line.
std::vector<UserText> proven_facts(const std::vector<logs::Event>& events, const EndState& state,
                                   const logs::Logs& logs);

/// Returns one sentence for each kind of sharding's lines among the events.
std::vector<UserText> sharding_harm(const std::vector<logs::Event>& events, const logs::Logs& logs);

}  // namespace netsplit::incident
