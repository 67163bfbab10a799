#pragma once
// Lanes such as "sql12", for protocols that have many connections with one peer.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/lane.hpp"
#include "sim/base/parse_number.hpp"

namespace netsplit {

/// Requires a prefix of at most 6 bytes.
inline Lane numbered_lane(std::string_view prefix, std::uint32_t number) {
  std::array<char, Label::kMostLetters> name{};
  char* const digits = name.data() + prefix.copy(name.data(), prefix.size());
  const char* const end = std::to_chars(digits, name.data() + name.size(), number).ptr;
  return Lane(std::string_view(name.data(), static_cast<std::size_t>(end - name.data())));
}

/// The number in the name of such a lane. Nothing for another lane.
inline std::optional<std::uint32_t> lane_number(std::string_view prefix, Lane lane) {
  const std::string name = lane.name();
  if (!name.starts_with(prefix)) return {};
  return parse_leading_number<std::uint32_t>(std::string_view(name).substr(prefix.size()));
}

}  // namespace netsplit
