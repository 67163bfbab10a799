#pragma once
// Lanes such as "sql12", for protocols that have many connections with one peer.

#include <array>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/lane.hpp"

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
  std::uint32_t number = 0;
  if (!name.starts_with(prefix) ||
      std::from_chars(name.data() + prefix.size(), name.data() + name.size(), number).ec != std::errc{})
    return {};
  return number;
}

}  // namespace netsplit
