#pragma once
// The values of each link before any fault: the network's values, the delays between zones, and what is said
// of single links. Made once, never changed, and shared by all runs in which it is the same.

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/net/link.hpp"
#include "sim/net/pair_index.hpp"
#include "sim/net/pair_table.hpp"
#include "sim/net/zones.hpp"

namespace netsplit {

class RuleLists;

class LinkValues {
 public:
  /// A link as a packet meets it. Faults change `link`; `own_loss` and `own_mtu` stay what it has by itself.
  struct Line {
    Link link;
    Law extra_delay = Constant{Duration{0}};
    bool has_extra = false;
    /// By a fault.
    bool delay_changed = false;
    bool is_plain = true;
    Probability own_loss{0};
    Bytes own_mtu{0};
  };
  /// Values that some links have instead.
  struct Rule {
    PairRule pairs;
    LinkChange change;
    /// Its position among the rules of the scenario.
    std::size_t origin = 0;
  };
  /// Rules for at most so many pairs are kept by pair; others colour the nodes.
  static constexpr std::size_t kFewPairs = 64;

  LinkValues() : LinkValues(0, Link{}, nullptr, {}) {}
  /// `zones` may be null. Their delays come before the rules, and later rules win. O(nodes + rules) where
  /// each speaks of few pairs; more only for those that do not: the cells of their classes.
  LinkValues(std::uint32_t nodes, const Link& base, std::shared_ptr<const Zones> zones,
             std::vector<Rule> rules);

  std::uint32_t nodes() const { return nodes_; }
  const Link& base() const { return lines_[0].link; }
  /// Null without zones.
  const std::shared_ptr<const Zones>& zones() const { return zones_; }
  /// zones()->count() for a node of no zone. Requires zones.
  std::uint32_t zone_of(NodeId node) const { return zone_of_class_[classes_.class_of(node)]; }
  const std::vector<Rule>& rules() const { return rules_; }

  /// Whether every link is the base.
  bool are_alike() const { return lines_.size() == 1; }
  bool may_duplicate() const { return may_duplicate_; }
  /// Links with one number are alike. O(1).
  std::uint32_t number_of(NodeId from, NodeId to) const {
    if (pairs_.size() != 0) {
      const std::size_t pair = pairs_.find(from, to);
      if (pair < pairs_.size()) return number_of_pair_[pair];
    }
    return cells_.empty() ? 0 : cells_[classes_.cell(from, to)];
  }
  /// One more than the largest number.
  std::size_t count() const { return lines_.size(); }
  /// The positions in rules() of those that apply to links with this number.
  const std::vector<std::uint32_t>& rules_of(std::uint32_t number) const { return rules_of_line_[number]; }
  const Line& line(std::uint32_t number) const { return lines_[number]; }
  const Link& link(NodeId from, NodeId to) const { return lines_[number_of(from, to)].link; }

 private:
  void colour(const std::vector<std::uint32_t>& rules, RuleLists& lists);
  void list_pairs(const std::vector<std::uint32_t>& rules, RuleLists& lists);
  void make_lines(const Link& base, const RuleLists& lists);
  /// The number of the first rule in lists: before it come the delays from zone to zone.
  std::uint32_t first_rule() const;

  std::uint32_t nodes_ = 0;
  std::shared_ptr<const Zones> zones_;
  std::vector<Rule> rules_;
  /// By number; the first is the base.
  std::vector<Line> lines_;
  std::vector<std::vector<std::uint32_t>> rules_of_line_;
  bool may_duplicate_ = false;

  /// By zones and by rules for many pairs: classes of nodes, and numbers from class to class; none without
  /// these.
  PairClasses classes_;
  std::vector<std::uint32_t> cells_;
  std::vector<std::uint32_t> zone_of_class_;
  /// Pairs that rules for few speak of, and their numbers.
  PairIndex pairs_;
  std::vector<std::uint32_t> number_of_pair_;
};

}  // namespace netsplit
