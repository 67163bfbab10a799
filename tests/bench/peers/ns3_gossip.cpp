// The gossip of push.json on ns-3's scheduler alone. Usage: ns3_gossip NODES MESSAGES. Prints the messages
// that it has sent.

#include <ns3/core-module.h>

#include <cstdint>
#include <iostream>
#include <random>
#include <string>
#include <vector>

namespace {

/// Unit: nanoseconds.
constexpr std::int64_t kRound = 1'000'000'000, kShortestDelay = 10'000'000, kLongestDelay = 100'000'000;

class Gossip {
 public:
  Gossip(std::uint32_t nodes, std::uint64_t most_messages) : knows_(nodes), most_messages_(most_messages) {}

  /// A node that learns the rumour begins its rounds at a random time within one round.
  void hear(std::uint32_t node) {
    if (knows_[node] != 0) return;
    knows_[node] = 1;
    ns3::Simulator::Schedule(ns3::NanoSeconds(below(kRound)), &Gossip::tell, this, node);
  }
  std::uint64_t messages() const { return messages_; }

 private:
  void tell(std::uint32_t node) {
    const auto other = static_cast<std::uint32_t>(below(static_cast<std::int64_t>(knows_.size()) - 1));
    const std::int64_t delay = kShortestDelay + below(kLongestDelay - kShortestDelay);
    ns3::Simulator::Schedule(ns3::NanoSeconds(kRound), &Gossip::tell, this, node);
    ns3::Simulator::Schedule(ns3::NanoSeconds(delay), &Gossip::hear, this, other + (other >= node ? 1 : 0));
    if (++messages_ == most_messages_) ns3::Simulator::Stop();
  }
  std::int64_t below(std::int64_t end) {
    return static_cast<std::int64_t>(random_() % static_cast<std::uint64_t>(end));
  }

  std::mt19937_64 random_{1};
  std::vector<std::uint8_t> knows_;
  std::uint64_t most_messages_, messages_ = 0;
};

}  // namespace

int main(int count, char** words) {
  if (count != 3) return 2;
  // It is faster here than the default, MapScheduler.
  ns3::Simulator::SetScheduler(ns3::ObjectFactory("ns3::PriorityQueueScheduler"));
  Gossip gossip(static_cast<std::uint32_t>(std::stoul(words[1])), std::stoull(words[2]));
  gossip.hear(0);
  ns3::Simulator::Run();
  std::cout << gossip.messages() << '\n';
}
