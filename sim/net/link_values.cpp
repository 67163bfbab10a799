#include "sim/net/link_values.hpp"

#include <limits>
#include <utility>

#include "sim/net/rule_lists.hpp"

namespace netsplit {

LinkValues::LinkValues(std::uint32_t nodes, const Link& base, std::shared_ptr<const Zones> zones,
                       std::vector<Rule> rules)
    : nodes_(nodes), zones_(std::move(zones)), rules_(std::move(rules)) {
  std::vector<std::uint32_t> for_few, for_many;
  for (std::uint32_t r = 0; r < rules_.size(); ++r) {
    const PairRule& pairs = rules_[r].pairs;
    (pairs.from.size() * pairs.to.size() <= kFewPairs ? for_few : for_many).push_back(r);
  }
  // Until the end each cell and each pair has the list of what holds for it: the delay between two zones,
  // which comes first, then rules.
  RuleLists lists;
  if (zones_ || !for_many.empty()) colour(for_many, lists);
  list_pairs(for_few, lists);
  make_lines(base, lists);
}

std::uint32_t LinkValues::first_rule() const {
  return static_cast<std::uint32_t>(zones_ ? zones_->latencies.laws.size() : 0);
}

/// Classes of nodes by zones and by these rules, and the lists of what holds from class to class.
void LinkValues::colour(const std::vector<std::uint32_t>& rules, RuleLists& lists) {
  std::vector<PairRule> places;
  if (zones_)
    for (const NodeSet& nodes : zones_->nodes) places.push_back({nodes, {}, false});
  std::vector<const PairRule*> pairs;
  pairs.reserve(places.size() + rules.size());
  for (const PairRule& place : places) pairs.push_back(&place);
  for (const std::uint32_t r : rules) pairs.push_back(&rules_[r].pairs);
  classes_ = PairClasses(nodes_, pairs);
  const std::uint32_t n = classes_.count();
  cells_.assign(std::size_t{n} * n, 0);

  if (zones_) {
    const auto zones = static_cast<std::uint32_t>(zones_->count());
    zone_of_class_.assign(n, zones);
    for (std::uint32_t zone = 0; zone < zones; ++zone)
      for (const NodeId node : zones_->nodes[zone]) zone_of_class_[classes_.class_of(node)] = zone;
    for (std::size_t cell = 0; cell < cells_.size(); ++cell) {
      const std::uint32_t from = zone_of_class_[cell / n], to = zone_of_class_[cell % n];
      if (from < zones && to < zones && zones_->latencies.at(from, to))
        cells_[cell] = lists.with(0, from * zones + to);
    }
  }
  for (std::size_t i = 0; i < rules.size(); ++i)
    classes_.each_cell(places.size() + i, [&](std::size_t cell) {
      cells_[cell] = lists.with(cells_[cell], first_rule() + rules[i]);
    });
}

void LinkValues::list_pairs(const std::vector<std::uint32_t>& rules, RuleLists& lists) {
  for (const std::uint32_t r : rules) {
    const auto add = [&](NodeId from, NodeId to) {
      const std::size_t pair = pairs_.find_or_add(from, to);
      if (pair == number_of_pair_.size())
        number_of_pair_.push_back(cells_.empty() ? 0 : cells_[classes_.cell(from, to)]);
      number_of_pair_[pair] = lists.with(number_of_pair_[pair], first_rule() + r);
    };
    const PairRule& pairs = rules_[r].pairs;
    for (const NodeId from : pairs.from) {
      for (const NodeId to : pairs.to) {
        add(from, to);
        if (pairs.both_ways) add(to, from);
      }
    }
  }
}

/// One line for each list that some link has, and its number in the list's place.
void LinkValues::make_lines(const Link& base, const RuleLists& lists) {
  constexpr std::uint32_t kNone = std::numeric_limits<std::uint32_t>::max();
  std::vector<std::uint32_t> line_of(lists.size(), kNone);
  const auto number = [&](std::uint32_t list) {
    if (line_of[list] != kNone) return line_of[list];
    Link link = base;
    std::vector<std::uint32_t>& applied = rules_of_line_.emplace_back();
    for (const std::uint32_t r : lists.rules_of(list)) {
      if (r < first_rule()) link.delay = *zones_->latencies.laws[r];
      else apply(rules_[applied.emplace_back(r - first_rule())].change, link);
    }
    lines_.push_back({.link = link, .is_plain = link.is_plain(), .own_loss = link.loss, .own_mtu = link.mtu});
    may_duplicate_ = may_duplicate_ || link.duplicate.value > 0;
    return line_of[list] = static_cast<std::uint32_t>(lines_.size() - 1);
  };
  number(0);  // the base comes first
  for (std::uint32_t& cell : cells_) cell = number(cell);
  for (std::uint32_t& pair : number_of_pair_) pair = number(pair);
}

}  // namespace netsplit
