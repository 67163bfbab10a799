#include "sim/report/event_line.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/causes/mark_reason.hpp"
#include "sim/causes/why.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/plural.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kTheyWereDown{"they were down", "estaban caídos"};
constexpr Text kTheyHadEnded{"they had shut down", "se habían apagado"};
constexpr Text kTheyWerePaused{"they were paused", "estaban en pausa"};
constexpr Text kTheyWereAbsent{"they were absent", "estaban ausentes"};
constexpr Text kAboutSoLong{"about {}", "unos {}"};
constexpr Text kEitherReason{"{0} or, in other cases, {1}", "{0} o, en otros casos, {1}"};
constexpr Text kSoManyNodes{"{} nodes", "{} nodos"};
constexpr Text kInEachCase{"{} (per node)", "{} (por nodo)"};

/// Nodes that a sentence names.
constexpr std::size_t kMostNamed = 8;

/// Whether the sentence shows a number of something: "{shards} {shards:shard|shards}".
bool has_count(const MarkInfo& info) {
  const std::string_view says = info.says.en;
  return std::any_of(info.fields.begin(), info.fields.end(), [&](const FieldInfo& f) {
    const std::string gap = "{" + std::string(f.name);
    const std::size_t told = says.find(gap + "}");
    if (told == std::string_view::npos || !says.contains(gap + ":")) return false;
    const std::string_view before = says.substr(0, told);
    return std::count(before.begin(), before.end(), '{') == std::count(before.begin(), before.end(), '}');
  });
}

class LineWords {
 public:
  using Happening = RunReport::Happening;

  LineWords(const Story& story, const Blueprint& blueprint) : story_(story), blueprint_(blueprint) {}

  /// What some marks of one line say, and their reason.
  std::pair<UserText, UserText> told_of(const MarkInfo& info, const std::vector<std::uint32_t>& marks,
                                        const NodeSet& nodes, std::size_t peer) const {
    const ToldMark& first = story_.marks()[marks.front()];
    std::vector<TraceField> fields = first.fields;
    if (peer != kNoPeer) fields[peer].value = peers_of(marks, peer);
    fields.push_back({"nodes", Value::quantity(Unit::none, static_cast<std::int64_t>(nodes.size()))});
    const auto sentence = [&](Language language) {
      const std::string text =
          nodes.size() > 1 ? for_many(info.says.in(language), language) : std::string(info.says.in(language));
      const std::string who = list_subjects(nodes, language);
      return fill(text, who, fields, blueprint_, language);
    };
    UserText says{sentence(Language::english), sentence(Language::spanish)};
    // The number is per node, not a sum. A sentence with {nodes:…} has its own wording for several nodes.
    if (marks.size() > 1 && has_count(info) && !has_gap(info.says, "nodes")) says = say(kInEachCase, says);
    if (marks.size() == 1) return {std::move(says), because_of(first, story_, blueprint_)};
    const UserText shared = shared_reason(info, marks, peer);
    return {std::move(says), nodes.size() == 1 ? with_pronoun(shared, first, blueprint_) : shared};
  }

  /// What can be said of a line before its last mark.
  std::vector<Happening::SoFar> so_far(const MarkInfo& info, const std::vector<std::uint32_t>& marks,
                                       std::size_t peer) const {
    const SimTime whole = story_.marks()[marks.back()].time;
    std::vector<Happening::SoFar> told;
    std::vector<std::uint32_t> come;
    std::set<NodeId> nodes;
    std::set<std::string> peers;
    for (const std::uint32_t m : marks) {
      const ToldMark& mark = story_.marks()[m];
      // More are not named one by one.
      if (mark.time == whole || std::max(nodes.size(), peers.size()) > kMostNamed) break;
      come.push_back(m);
      nodes.insert(mark.node);
      peers.insert(peer_of(mark, peer));
      // A sentence says the same of all its nodes: not yet, if one of them lacks a peer.
      if (come.size() != nodes.size() * peers.size()) continue;
      if (!told.empty()) told.back().until = mark.time;
      auto [says, because] = told_of(info, come, NodeSet(nodes.begin(), nodes.end()), peer);
      told.push_back({whole, std::move(says), std::move(because)});
    }
    return told;
  }

 private:
  /// The reasons given, each once; empty if there are more than two.
  UserText given_reasons(const std::vector<std::uint32_t>& marks) const {
    std::vector<UserText> reasons;
    for (const std::uint32_t m : marks) {
      const UserText& because = story_.marks()[m].because;
      const bool is_known =
          std::any_of(reasons.begin(), reasons.end(), [&](const UserText& r) { return r.en == because.en; });
      if (!is_known) reasons.push_back(because);
    }
    if (reasons.size() > 2) return {};
    return reasons.size() == 1 ? reasons[0] : say(kEitherReason, reasons[0], reasons[1]);
  }

  /// The reason that all of the marks share, numbers as ranges ("3–4 heartbeats missed"); empty if they
  /// differ.
  UserText shared_reason(const MarkInfo& info, const std::vector<std::uint32_t>& marks,
                         std::size_t peer) const {
    const ToldMark& first = story_.marks()[marks.front()];
    // What one of them was given is not said of the others.
    const auto is_given = [&](std::uint32_t m) { return !story_.marks()[m].because.empty(); };
    if (std::all_of(marks.begin(), marks.end(), is_given)) return given_reasons(marks);
    if (std::any_of(marks.begin(), marks.end(), is_given)) return {};
    const bool own_node =
        has_gap(info.because, "node") &&
        std::any_of(marks.begin(), marks.end(), [&](auto m) { return story_.marks()[m].node != first.node; });
    const bool same_fate = std::all_of(marks.begin(), marks.end(),
                                       [&](auto m) { return same_absence(first, story_.marks()[m]); });
    if (own_node || !same_fate) return {};
    const Trouble* trouble = first.reason.absence ? story_.trouble_behind(*first.reason.absence) : nullptr;
    // Not where one alone was to blame: who was paused has heard nothing of all the others.
    const bool stood_still =
        first.reason.absence && story_.own_pause_behind(*first.reason.absence) != nullptr;
    const bool several_missed =
        trouble != nullptr && !stood_still && std::any_of(marks.begin(), marks.end(), [&](auto m) {
          return story_.trouble_behind(*story_.marks()[m].reason.absence)->node != trouble->node;
        });
    UserText shared;
    for (const Language language : {Language::english, Language::spanish}) {
      ToldMark all = first;
      if (several_missed) all.reason = {};
      for (std::size_t f = 0; f < all.fields.size(); ++f) {
        if (f == peer) all.fields[f].value = peers_of(marks, peer);
        else if (!widen(all.fields[f].value, marks, f, language) && has_gap(info.because, all.fields[f].name))
          return {};
      }
      all.fields.push_back({"nodes", Value::quantity(Unit::none, count_nodes(marks))});
      (language == Language::english ? shared.en : shared.es) =
          because_of(all, story_, blueprint_, true).in(language);
    }
    if (several_missed) {
      constexpr Text kThey[] = {kTheyWereDown, kTheyHadEnded, kTheyWerePaused, kTheyWereAbsent};
      return with_remark(shared, say(kThey[static_cast<std::size_t>(trouble->kind)]));
    }
    if (!info.because.empty()) return shared;
    const bool same = std::all_of(marks.begin(), marks.end(), [&](auto m) {
      return because_of(story_.marks()[m], story_, blueprint_, true).en == shared.en;
    });
    return same ? shared : UserText{};
  }

  std::int64_t count_nodes(const std::vector<std::uint32_t>& marks) const {
    std::set<NodeId> nodes;
    for (const std::uint32_t m : marks) nodes.insert(story_.marks()[m].node);
    return static_cast<std::int64_t>(nodes.size());
  }

  /// Makes a number the range of its values in all marks. False if values differ that are no numbers.
  bool widen(Value& value, const std::vector<std::uint32_t>& marks, std::size_t field,
             Language language) const {
    Value least = value, most = value;
    for (const std::uint32_t m : marks) {
      const Value& other = story_.marks()[m].fields[field].value;
      if (other == value) continue;
      if (value.type != ValueType::number) return false;
      least.number = std::min(least.number, other.number);
      most.number = std::max(most.number, other.number);
    }
    const std::string low = words_of(least, blueprint_, language),
                      high = words_of(most, blueprint_, language);
    if (low == high) return true;
    // Times that differ by 2 % or less are not worth a range.
    if (value.unit == Unit::duration && 50 * (most.number - least.number) <= most.number) {
      Value middle = value;
      middle.number = to_three_digits(Duration{std::midpoint(least.number, most.number)}).count();
      value = Value::text(format(language, kAboutSoLong, words_of(middle, blueprint_, language)));
      return true;
    }
    value = Value::text(range_text(low, high));
    return true;
  }

  /// If nothing came to them, the same happened to all that should have.
  bool same_absence(const ToldMark& a, const ToldMark& b) const {
    if (!a.reason.absence || !b.reason.absence) return !a.reason.absence && !b.reason.absence;
    const Trouble* own = story_.own_pause_behind(*a.reason.absence);
    const Trouble* other_own = story_.own_pause_behind(*b.reason.absence);
    if (own != nullptr || other_own != nullptr)
      return own != nullptr && other_own != nullptr && own->begin == other_own->begin;
    const Trouble* trouble = story_.trouble_behind(*a.reason.absence);
    if (trouble != nullptr) {
      const Trouble* other = story_.trouble_behind(*b.reason.absence);
      return other != nullptr && trouble->kind == other->kind;
    }
    const auto& x = a.reason.absence->shares;
    const auto& y = b.reason.absence->shares;
    if (x.empty() || y.empty()) return x.empty() && y.empty();
    return x.size() == 1 && y.size() == 1 && x[0].fate == y[0].fate && x[0].drop == y[0].drop &&
           x[0].fault == y[0].fault;
  }

  Value peers_of(const std::vector<std::uint32_t>& marks, std::size_t peer) const {
    NodeSet peers;
    for (const std::uint32_t m : marks) {
      const std::string& name = story_.marks()[m].fields[peer].value.word;
      const auto& names = blueprint_.scenario.node_names;
      const auto place = std::find(names.begin(), names.end(), name);
      if (place != names.end()) peers.push_back(NodeId{static_cast<std::uint32_t>(place - names.begin())});
    }
    std::sort(peers.begin(), peers.end());
    peers.erase(std::unique(peers.begin(), peers.end()), peers.end());
    return peers.size() == 1 ? Value::text(blueprint_.node_name(peers[0])) : Value::set(peers);
  }

  /// "a, b and c"; of more than kMostNamed the first ones. Many nodes are only counted.
  std::string list_subjects(const NodeSet& nodes, Language language) const {
    if (nodes.size() <= kMostNamed) return list_names(nodes, blueprint_, language);
    if (nodes.size() > MarkSpread::kMostListed && blueprint_.scenario.node_count() > MarkSpread::kFewNodes)
      return format(language, kSoManyNodes, count_text(static_cast<std::int64_t>(nodes.size())));
    std::string text;
    for (std::size_t i = 0; i < kMostNamed; ++i) text += name_in_list(nodes[i], blueprint_, language) + ", ";
    return text + "…";
  }

  const Story& story_;
  const Blueprint& blueprint_;
};

}  // namespace

std::size_t peer_field(const MarkInfo& info) {
  std::size_t peer = kNoPeer;
  for (std::size_t i = 0; i < info.fields.size(); ++i) {
    if (info.fields[i].type != FieldType::node || !has_gap(info.says, info.fields[i].name)) continue;
    if (peer != kNoPeer) return kNoPeer;
    peer = i;
  }
  return peer;
}

std::string peer_of(const ToldMark& mark, std::size_t peer) {
  return peer == kNoPeer ? std::string() : mark.fields[peer].value.word;
}

void word_line(const Story& story, const Blueprint& blueprint, bool as_it_comes, RunReport::Happening& line) {
  const ToldMark& first = story.marks()[line.marks.front()];
  const MarkInfo& info = blueprint.protocols[first.layer.index()]->marks[first.index];
  const std::size_t peer = peer_field(info);
  std::set<NodeId> nodes;
  for (const std::uint32_t m : line.marks) nodes.insert(story.marks()[m].node);
  const LineWords words(story, blueprint);
  std::tie(line.says, line.because) =
      words.told_of(info, line.marks, NodeSet(nodes.begin(), nodes.end()), peer);
  if (as_it_comes) line.so_far = words.so_far(info, line.marks, peer);
}

}  // namespace netsplit
