#pragma once
// The icons of the window and the pages.

#include <cstdint>
#include <string_view>

namespace netsplit {

enum class Icon : std::uint8_t {
  back,
  balancer,
  check,
  client,
  crash,
  cut,
  down,
  drag,
  leader,
  loss,
  machine,
  member,
  menu,
  minus,
  next,
  off,
  pause,
  play,
  plus,
  process,
  registry,
  right,
  runtime,
  search,
  service,
  crown,
  slow,
  store,
  undo,
  cross,
  zone,
  clock
};

/// SVG path data in a square of 24 units. Both paths are stroked with round ends, 1.8 units wide.
struct IconPaths {
  std::string_view outline, filled{};
};
IconPaths paths_of(Icon icon);

}  // namespace netsplit
