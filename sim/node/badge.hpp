#pragma once
// The state that lessons draw in a node's card: up to two values, a small table or a bar, and its parts.
//
//   static void badge(const Shop& shop, Badge& b) {
//     b.bar({"waiting", "en cola"}, shop.queue.size(), shop.places);
//     b.harm({"refused", "rechazadas"}, shop.refused);
//   }

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/base/value.hpp"

namespace netsplit {

struct BadgeEntry {
  std::string text;
  /// In a log: its position or time, the same on all nodes. In a set: a number that changes when the element
  /// is added again.
  std::int64_t order = 0;
};

/// A row of a badge's table.
struct BadgeRow {
  /// A word, or one node.
  Value name;
  /// Only the last Badge::kMostEntries are drawn, so a long log may give only these.
  std::vector<BadgeEntry> entries{};
  std::optional<Value> value{};
  /// How many entries there are before `entries`.
  std::size_t earlier = 0;
  /// In a log: the order of the last entry that the node has received. A later entry in another node's row of
  /// this name is drawn as a gap.
  std::optional<std::int64_t> received_up_to{};
};

/// A process or an actor inside a node.
struct BadgePart {
  std::string name;
  Text state;
  bool has_failed = false;
  /// The number of instances that it stands for.
  std::size_t count = 1;
  /// The part that supervises it. May be empty.
  std::string parent{};
};

/// One end of a link or a monitor between parts of two nodes.
struct BadgeTie {
  std::string part;
  NodeId peer;
  std::string peer_part;
  Text kind;
};

/// Collects what a protocol's `badge` function shows.
class Badge {
 public:
  static constexpr std::size_t kMostValues = 2, kMostRows = 3, kMostEntries = 3, kMostParts = 4,
                               kMostTies = 8;

  struct Labelled {
    Text label;
    Value value;
    enum class Kind : std::uint8_t { state, count, harm } kind = Kind::state;
    /// Replaces `value` if it is not empty.
    Text word{};
  };
  struct Bar {
    Text label;
    std::uint64_t count = 0;
    /// 0: there is no limit.
    std::uint64_t capacity = 0;
    bool is_stock = false, is_percent = false;
  };

  /// A part of the state. Lessons mark its changes. CHECKs that there are at most kMostValues values, counts
  /// and harms together.
  void value(Text label, Value value);
  void value(Text label, std::uint64_t number);
  void value(Text label, Text word);
  /// A number that changes all the time, such as the open connections. Its changes are not marked.
  void count(Text label, std::uint64_t count);
  void count(Text label, Value value);
  /// A count of something bad, such as refused requests. It is red, and hidden while it is 0.
  void harm(Text label, std::uint64_t count);
  /// `count` of `capacity` places are taken. CHECKs that the badge has no rows and no other bar.
  void bar(Text label, std::uint64_t count, std::uint64_t capacity = 0);
  /// A bar that shows a percentage, such as the load of a processor.
  void percent(Text label, std::uint64_t percent);
  /// A bar of things that the node holds, such as entities. Lessons show how many were on a node that has
  /// failed.
  void stock(Text label, std::uint64_t count);
  /// For replicas: a number that is equal on nodes with equal data. Lessons show which nodes are equal.
  void digest(std::uint64_t digest) { digest_ = digest; }
  /// Names the table's entries and its values. Without it the table has no headings.
  void headings(Text entries, Text values);
  /// Rows beyond kMostRows are only counted. CHECKs that the badge has no bar.
  void row(BadgeRow row);
  /// Parts beyond kMostParts and ties beyond kMostTies are left out.
  void part(BadgePart part);
  void tie(BadgeTie tie);

  const std::vector<Labelled>& values() const { return values_; }
  const std::optional<Bar>& bar() const { return bar_; }
  const std::optional<std::uint64_t>& digest() const { return digest_; }
  const std::vector<BadgeRow>& rows() const { return rows_; }
  const std::vector<BadgePart>& parts() const { return parts_; }
  const std::vector<BadgeTie>& ties() const { return ties_; }
  std::size_t rows_left_out() const { return rows_left_out_; }
  const Text& entries_heading() const { return entries_heading_; }
  const Text& values_heading() const { return values_heading_; }

 private:
  std::vector<Labelled> values_;
  std::optional<Bar> bar_;
  std::optional<std::uint64_t> digest_;
  std::vector<BadgeRow> rows_;
  std::vector<BadgePart> parts_;
  std::vector<BadgeTie> ties_;
  std::size_t rows_left_out_ = 0;
  Text entries_heading_{}, values_heading_{};
};

}  // namespace netsplit
