#pragma once
// What a gossiping node remembers, in 24 bytes where it is one rumor: a million of these should stay in the
// cache.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/base/rare.hpp"
#include "sim/protocols/gossip/messages.hpp"
#include "sim/protocols/services/partners.hpp"

namespace netsplit::gossip {

struct News {
  std::uint64_t number = 0;
  /// The round in which it came.
  std::uint32_t round = 0;
  /// Contacts for nothing.
  std::uint16_t idle = 0;
  /// The node still tells it.
  bool is_hot : 1 = false;
  // What has come of telling it since the last round began.
  bool was_wanted : 1 = false;
  bool was_idle : 1 = false;
  /// Of a node's first news only, which has room for it: the node has rounds.
  bool node_beats : 1 = false;
};

/// What only few nodes, or nodes with few settings, have to remember.
struct Aside {
  /// All news but the first, ascending.
  std::vector<News> more;
  /// Whom it may talk to, unless that is everybody.
  Partners partners;
  /// Its partners of the round, and how many others it has tried.
  std::vector<NodeId> called;
  std::uint32_t hunted = 0;
  /// Who has talked to it in the round.
  std::uint32_t round = 0;
  std::vector<NodeId> callers;
  /// What the layer above has sent with news.
  std::vector<Letter> letters;
  std::uint64_t sent = 0;
};

/// A value.
class NewsStore {
 public:
  bool empty() const { return first_.number == 0; }
  std::size_t size() const {
    const std::size_t more = aside_.get() == nullptr ? 0 : aside_.get()->more.size();
    return empty() ? 0 : 1 + more;
  }
  News* find(std::uint64_t number) {
    if (first_.number == number) return empty() ? nullptr : &first_;
    return aside_.get() == nullptr ? nullptr : find_more(number);
  }
  /// Requires that it is not there, and a number that is not 0.
  News& add(News news);

  /// Whether the node still tells any.
  bool any_hot() const { return first_.is_hot || (aside_.get() != nullptr && hot() != 0); }
  /// How many it still tells.
  std::uint32_t hot() const;
  /// Does not depend on the order in which the news came.
  std::uint64_t digest() const;

  /// All, by number.
  template <class F>
  void each(F f) {
    bool first = !empty();
    if (aside_.get() != nullptr)
      for (News& news : aside_.get()->more) {
        if (first && first_.number < news.number) f(first_), first = false;
        f(news);
      }
    if (first) f(first_);
  }

  /// Whether the node has rounds.
  bool node_beats() const { return first_.node_beats; }
  void set_node_beats(bool beats) { first_.node_beats = beats; }

  /// Null until it is made.
  const Aside* aside() const { return aside_.get(); }
  Aside& make_aside() { return aside_.make(); }

 private:
  News* find_more(std::uint64_t number);

  News first_;
  Rare<Aside> aside_;
};
static_assert(sizeof(NewsStore) == 24);

}  // namespace netsplit::gossip
