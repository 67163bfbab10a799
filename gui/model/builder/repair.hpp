#pragma once
// Keeps a scenario readable after an edit has removed something that other parts of it name.

#include <memory>

#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::gui::builder {

/// Reads an edited tree with the file name, seed and limits of `before`. Null if it has errors.
std::shared_ptr<const Blueprint> read_edited(const Json& tree, const Blueprint& before, Problems& problems);

/// Removes the expectations, bookmarks, variants, link rules and steps that have errors. Other errors remain.
void drop_broken(Json& tree, const Blueprint& before);

/// Takes the nodes that are gone out of the steps, and switches off a step that has none left. Then calls
/// drop_broken(). Requires the timeline of `before`.
void follow_nodes(Json& tree, const Blueprint& before, const NodeSet& gone);

/// Finds the params that an edit of `old` has disconnected, and returns a notice about them. One without any
/// use left is removed, with the variants that set it.
UserText drop_dead_params(Json& tree, const Json& old, const Blueprint& before);
/// What follows each edit in a form: drops dead params, and gives the last fault time to act. Returns the
/// notices.
UserText finish_edit(Json& tree, const Json& old, const Blueprint& before);

/// Says how many expectations, bookmarks, variants and link rules an edit has removed. Empty if it has
/// removed none.
UserText dropped_notice(const Scenario& before, const Scenario& after);

}  // namespace netsplit::gui::builder
