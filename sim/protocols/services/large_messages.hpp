#pragma once
// How messages without a lane travel: the choice that protocols with sizes offer as `transport`.

#include <cstdint>
#include <string_view>

#include "sim/base/lane.hpp"
#include "sim/base/text.hpp"

namespace netsplit {

enum class SizedTransport : std::uint8_t { by_size, datagrams };
inline constexpr std::string_view kSizedTransports[] = {"by-size", "datagrams"};
inline constexpr Text kSizedTransportHelp{
    "by-size: a message above 64KiB uses TCP; datagrams: each message without a lane is one packet, as formulas assume",
    "by-size: un mensaje de más de 64KiB usa TCP; datagrams: cada mensaje sin carril es un solo paquete, como suponen las fórmulas"};

/// The argument of Context::send().
constexpr Lane lane_for(SizedTransport transport) {
  return transport == SizedTransport::datagrams ? kOneDatagram : Lane{};
}

}  // namespace netsplit
