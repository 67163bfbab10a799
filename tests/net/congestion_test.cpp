// The congestion window against the rules of RFC 5681 and RFC 6928.

#include "sim/net/congestion.hpp"

#include "tests/support/catch.hpp"

namespace netsplit::test {
namespace {

struct GreedySender {
  static constexpr Bytes kPacket{1000};
  CongestionWindow window{kPacket};
  std::uint32_t next = 0;

  /// Sends a whole window, of which the first packets are lost. Returns the number of packets.
  std::uint32_t round(std::uint32_t losses = 0) {
    const std::uint32_t first = next;
    while (window.admits(kPacket)) window.on_sent(next++, kPacket);
    for (std::uint32_t packet = first; packet < next; ++packet)
      packet < first + losses ? window.on_lost(packet, kPacket) : window.on_acknowledged(packet, kPacket);
    return next - first;
  }
};

}  // namespace

TEST_CASE("the initial congestion window has 2 to 10 packets") {
  CHECK(CongestionWindow(Bytes{536}).size() == Bytes{5360});
  CHECK(CongestionWindow(Bytes{4000}).size() == Bytes{14'600});
  CHECK(CongestionWindow(Bytes{8948}).size() == Bytes{17'896});
}

TEST_CASE("the congestion window doubles, halves once for a window with losses, and then grows by a packet") {
  GreedySender sender;
  CHECK(sender.round() == 10);
  CHECK(sender.round() == 20);
  CHECK(sender.round(3) == 40);
  for (const std::uint32_t packets : {20U, 21U, 22U}) CHECK(sender.round() == packets);
  sender.window.on_idle();
  CHECK(sender.round() == 10);
}

TEST_CASE("after timeouts, slow start runs from one packet to half of the former window") {
  GreedySender sender;
  sender.round();
  sender.window.on_timeout();
  sender.window.on_timeout();
  for (const std::uint32_t packets : {1U, 2U, 4U, 8U, 10U, 11U}) CHECK(sender.round() == packets);
}

TEST_CASE("a congestion window that is not used does not grow") {
  CongestionWindow window;
  for (std::uint32_t packet = 0; packet < 100; ++packet) {
    window.on_sent(packet, Bytes{1448});
    window.on_acknowledged(packet, Bytes{1448});
  }
  CHECK_FALSE(window.has_grown());
}

}  // namespace netsplit::test
