#pragma once
// What a parameter of a protocol may be, for `describe`: the strategies of `split-brain`, the monitors of a
// detector.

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

/// An alternative of a parameter, by their positions, as it is where nothing more is said of it.
FieldValue with_defaults(const ProtocolInfo& p, std::size_t field, std::size_t alternative);

/// The page of the alternatives of that name, of each protocol that has one. Empty if there is none; `known`
/// gets the names that there are, which live as long as the registry.
std::string alternatives_page(const Registry& registry, const std::string& name, Language language,
                              std::vector<std::string_view>& known);

}  // namespace netsplit::cli
