#pragma once
// Reads and writes the values of a scenario's tree through its params, and as the text of a field.

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/json.hpp"

namespace netsplit::gui::builder {

/// Keys, and positions in lists. A bare word such as "heartbeat" counts as {"heartbeat": {}}.
using Path = std::vector<std::string>;
Path below(Path path, std::string key);

/// Follows "$name" to the param. Null if the tree has no such value.
const Json* value_at(const Json& tree, const Path& path);
/// Changes the param if the value is "$name". Null removes the key. Requires a path that is not empty.
void put_value(Json& tree, const Path& path, Json value);

/// "static-quorum", from that word or from an object with that one key. Otherwise empty.
std::string word_in(const Json* value);
/// "20ms", "uniform(30s, 40s)", "lognormal(median=20ms, p99=60ms)". Empty for null.
std::string field_text(const Json* value);
/// The inverse of field_text().
Json typed_value(const std::string& text);
/// The next larger (`by` > 0) or smaller round value with the same unit. Empty if the text is no quantity.
std::string stepped(std::string_view text, int by);

}  // namespace netsplit::gui::builder
