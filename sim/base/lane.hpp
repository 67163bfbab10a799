#pragma once
// A lane: a way of its own between two nodes, by name. What goes on one lane is delivered in order; what goes
// on another does not wait for it.

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/label.hpp"

namespace netsplit {

/// The name of a lane, or none: a message without a lane is a datagram.
class Lane : public Label {
 public:
  using Label::Label;
  constexpr Lane() = default;
  constexpr explicit Lane(const Label& name) : Label(name) {}
  /// From the two words that another one gave.
  static constexpr Lane of_words(std::uint64_t first, std::uint64_t second) {
    return Lane(Label::of_words(first, second));
  }

  constexpr bool none() const { return empty(); }
  std::string name() const { return text(); }
};

/// About the largest IP packet. A larger message without a lane takes kLargeLane. Unit: bytes.
inline constexpr std::int64_t kLargestDatagram = 65'536;
/// A full buffer of this lane blocks no protocol.
inline constexpr Lane kLargeLane{"large"};
/// In place of a lane: the message is one datagram, whatever its size. No file can name this lane.
inline constexpr Lane kOneDatagram{"(datagram)"};

}  // namespace netsplit
