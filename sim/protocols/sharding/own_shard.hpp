#pragma once
// A shard of a node's own region, and its entities. Source: apache/pekko, cluster-sharding, Shard.scala.

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "sim/base/label_map.hpp"
#include "sim/base/time.hpp"
#include "sim/node/parcel.hpp"
#include "sim/protocols/sharding/shard_of.hpp"

namespace netsplit::sharding {

/// A message for an entity.
struct Letter {
  Label entity;
  NodeId from = kNobody;
  Parcel parcel;
  /// Since when it waits, and its number among the letters that a region has kept.
  LocalTime since;
  std::uint64_t job = 0;
};
struct Entity {
  enum class State : std::uint8_t {
    rests,     ///< known, and does not live
    starting,  ///< is written down first
    lives,
    stops,
    ends,  ///< has stopped, and that is being written down
  };
  State state = State::rests;
  LocalTime used;
  /// The how-manieth message of this node it got last; kept where the number of entities is limited.
  std::uint64_t turn = 0;
  /// What comes while it neither lives nor rests.
  std::vector<Letter> waiting;
};

/// A shard of this region.
struct OwnShard {
  LabelMap<Entity> entities;
  /// Those that live, or are stopping.
  std::uint32_t living = 0;
  /// Messages that wait at its entities.
  std::size_t waiting = 0;
  /// By their last message, where their number is limited; without those that are stopping.
  std::map<std::uint64_t, Label> by_turn;
  /// Who wants to hear that it has stopped; kNobody: it goes on.
  NodeId stops_for = kNobody;

  // With remember-entities.
  /// Another one each time that the shard is opened.
  std::uint64_t opening = 0;
  /// Sets of names that have not been read, and how often reading may still fail.
  std::size_t unread = 0;
  std::uint32_t tries = 0;
  /// Entities that are being written down, in so many sets, and those that come next.
  std::set<Label> batch, unwritten;
  std::size_t writes = 0;
  /// Who is to hear that it has stopped, once nothing is being written.
  NodeId stops_later_for = kNobody;
};
/// An operation on the names of a shard's entities.
struct Stored {
  Shard shard = 0;
  std::uint64_t opening = 0;
  std::size_t set = 0;
  std::vector<Label> names;
  std::uint32_t tries = 0;
};

}  // namespace netsplit::sharding
