#pragma once
// What the coordinator of a cluster's shards knows, and what it is about to do. Source: apache/pekko,
// cluster-sharding, ShardCoordinator.scala.

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "sim/base/ids.hpp"
#include "sim/base/label.hpp"
#include "sim/base/node_set.hpp"
#include "sim/base/time.hpp"
#include "sim/protocols/sharding/table.hpp"

namespace netsplit::sharding {

/// The journal of all shards that have had a region, where the table is not in a journal itself.
inline constexpr Label kShardsJournal("/shards");

/// A change of the table. It is stored before anybody acts on it.
struct Change {
  static constexpr std::string_view name = "shard-table-changed";
  static constexpr std::string_view spanish = "un cambio de la tabla|cambios de la tabla";
  enum class Kind : std::uint8_t { region_came, proxy_came, region_went, proxy_went, allocated, released };
  Kind kind = Kind::region_came;
  UniqueAddress region;
  Shard shard = 0;
  /// Who asked where the shard is; kNobody: nobody.
  NodeId asker = kNobody;
};

/// If `remembers`, shards that lose their region are to get another without being asked for.
void apply(Table& table, const Change& change, bool remembers);

/// What the coordinator waits for from its store.
struct Operation {
  /// 0: nothing.
  std::uint64_t number = 0;
  LocalTime since;
  void begin(std::uint64_t n, LocalTime now) {
    number = n;
    since = now;
  }
  /// Of its time: a store that says no at once is asked again when that is over.
  Duration left(Duration timeout, LocalTime now) const {
    return std::max(Duration{0}, timeout - (now - since));
  }
};

/// Something that a coordinator has to see to, when it is not waiting for its store.
struct Task {
  enum class Kind : std::uint8_t { registers, leaves, went, handed_off, rebalance, removed };
  Kind kind = Kind::rebalance;
  UniqueAddress region;
  Shard shard = 0;
  /// `registers`: as a proxy. `handed_off`: in time.
  bool flag = false;
  /// `went`: in what the region said so itself; kNoEvent if it did not.
  EventId said = kNoEvent;
};

/// A shard whose region is to change: first all forget where it is, then its entities stop.
struct HandingOff {
  UniqueAddress from;
  /// Who has not forgotten it.
  AddressSet waits_for;
  /// All have, and `from` stops it.
  bool is_stopping = false;
  /// It is over, and waits to be seen to.
  bool is_over = false;
  /// Who asks where it is; they hear when it has another home.
  NodeSet askers;
};

struct Coordinator {
  enum class Phase : std::uint8_t {
    reads,    ///< asks for the table of whoever was coordinator before
    settles,  ///< waits a moment for news of regions that are gone
    acts,
  };
  Phase phase = Phase::reads;
  Table table;
  /// The table, by shard.
  std::map<Shard, UniqueAddress> homes;
  /// Those that have registered with this coordinator.
  AddressSet alive;
  /// Those that want to go in good order, and those that were removed and may not know it yet.
  AddressSet leaving, ending;
  std::map<Shard, HandingOff> hand_offs;
  /// Shards whose region has not said yet that it has them.
  std::set<Shard> unconfirmed;
  /// Since when a shard has been without entities, as far as this node knows.
  std::map<Shard, LocalTime> vacant;
  /// The nodes that still need the mark LeavesStopped, each with its mark GivesUp.
  std::vector<std::pair<NodeId, MarkId>> lost_regions;
  /// The mark that says why a shard moves, until it has a region again.
  std::map<Shard, MarkId> moved_by;
  /// So many regions as must be there have registered once.
  bool has_enough = false;
  /// What is being stored.
  std::optional<Change> storing;
  /// In a journal, since its last snapshot or before this coordinator.
  std::uint64_t events = 0;
  /// The table, read or written; the list of all shards, read, or written with one more.
  Operation table_operation, recall, write_shard;
  /// The list of all shards is in a journal, and has been read.
  bool has_recalled = false;
  /// In phase `settles`: the time for news is over.
  bool has_settled = false;
  std::deque<Task> tasks;
  bool is_working = false;
  /// Questions that wait for the store.
  std::set<std::pair<Shard, NodeId>> questions;
};

}  // namespace netsplit::sharding
