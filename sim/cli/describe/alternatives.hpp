#pragma once
// Pages of `describe` for the alternatives of a protocol's parameter, such as the strategies of `split-brain`
// or the monitors of a detector.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/node/registry.hpp"

namespace netsplit::cli {

namespace sentence {
inline constexpr Text describe_parameters{"Parameters", "Parámetros"};
}  // namespace sentence

/// Returns an alternative of a parameter with its default settings. `field` and `alternative` are positions.
FieldValue with_defaults(const ProtocolInfo& p, std::size_t field, std::size_t alternative);

/// Returns the page for the alternatives of that name in all protocols. Empty if there are none. Appends the
/// names of all alternatives to `known`. These names live as long as the registry.
std::string alternatives_page(const Registry& registry, const std::string& name, Language language,
                              std::vector<std::string_view>& known);

}  // namespace netsplit::cli
