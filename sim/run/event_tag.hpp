#pragma once
// Tags of a simulation's events: kind, handler and layer in 24 bits.

#include <cstdint>

#include "sim/base/ids.hpp"

namespace netsplit {

enum class EventKind : std::uint8_t {
  bare_message,
  message,
  timer,
  timer_about,
  start,
  restart,
  hop,
  converge,
  segment,
  stream_timer,
  stream_wake,
  translated,
  injected,
  work_done,
  churn,
  weather
};

constexpr bool carries_message(EventKind kind) {
  return kind == EventKind::bare_message || kind == EventKind::message;
}

/// The meaning of an event, beside its time, node and data.
struct Tag {
  EventKind kind;
  /// The place of the message or the timer among those of its layer.
  std::uint8_t index;
  LayerId layer;
};

inline constexpr std::uint32_t kLayerMask = 0x3fff;

constexpr std::uint32_t pack(EventKind kind, std::uint8_t index, LayerId layer) {
  return static_cast<std::uint32_t>(kind) << 20 | std::uint32_t{index} << 14 | (layer.value & kLayerMask);
}

[[gnu::always_inline]] constexpr Tag unpack(std::uint32_t tag) {
  const auto layer = static_cast<std::uint16_t>(tag & kLayerMask);
  return {static_cast<EventKind>(tag >> 20), static_cast<std::uint8_t>((tag >> 14) & 63),
          layer == kLayerMask ? kNoLayer : LayerId{layer}};
}

}  // namespace netsplit
