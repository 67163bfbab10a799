// The topology of the network: a family, a list of links, or a file, which read_graphml.cpp reads.

#include "sim/scenario/parts.hpp"

#include <algorithm>
#include <limits>
#include <set>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/net/topology.hpp"
#include "sim/scenario/sentences.hpp"

namespace netsplit {
namespace {

constexpr Text kTopologyOnlyBare{"\"{0}\" has no parameters. Write only the word",
                                 "\"{0}\" no tiene parámetros. Escriba solo la palabra"};
constexpr Text kKindOfLinkList{"a list of links: [\"a - b\", \"b - c..d\"]",
                               "una lista de enlaces: [\"a - b\", \"b - c..d\"]"};
constexpr Text kTopologyDrawn{"the links of a topology cannot be drawn at random",
                              "los enlaces de una topología no se pueden sortear"};
constexpr Text kTopologyTooManyLinks{"there are more than {} links", "hay más de {} enlaces"};
constexpr Text kTopologyNotBare{"\"{0}\" needs parameters: {{\"{0}\": …}}",
                                "\"{0}\" necesita parámetros: {{\"{0}\": …}}"};
constexpr Text kKeyOfNetwork{"{} belongs beside \"topology\", not inside it",
                             "{} va junto a \"topology\", no dentro"};
constexpr Text kKindOfTopology{"a topology: \"ring\", {\"grid\": {…}}",
                               "una topología: \"ring\", {\"grid\": {…}}"};

constexpr std::int64_t kMostNumber = std::numeric_limits<std::uint32_t>::max();

std::uint32_t read_number(Reading& reading, const ObjectReader& object, std::string_view key,
                          std::uint32_t otherwise) {
  const auto spot = object.find(key);
  if (!spot) return otherwise;
  return static_cast<std::uint32_t>(reading.read_whole(*spot, 1, kMostNumber).value_or(otherwise));
}

/// A family without parameters, written as an object.
template <class Kind>
std::optional<TopologyKind> bare(Reading& reading, const Spot& spot) {
  reading.error_at_key(spot, say(kTopologyOnlyBare, spot.key()));
  return {};
}

std::optional<TopologyKind> read_tree(Reading& reading, const Spot& spot) {
  const ObjectReader object(reading, spot, keys_of("tree"));
  topologies::Tree tree;
  if (object) tree.branching = read_number(reading, object, "branching", tree.branching);
  return tree;
}

std::optional<TopologyKind> read_grid(Reading& reading, const Spot& spot) {
  const ObjectReader object(reading, spot, keys_of("grid"));
  if (!object) return {};
  topologies::Grid grid;
  grid.width = read_number(reading, object, "width", 0);
  grid.height = read_number(reading, object, "height", 0);
  if (const auto wraps = object.find("wraps")) grid.wraps = reading.read_flag(*wraps).value_or(false);
  if (grid.width == 0 || grid.height == 0) return {};
  return grid;
}

std::optional<TopologyKind> read_erdos_renyi(Reading& reading, const Spot& spot) {
  const ObjectReader object(reading, spot, keys_of("erdos-renyi"));
  if (!object) return {};
  topologies::ErdosRenyi random;
  if (const auto probability = object.find("probability"))
    random.probability = reading.read_probability(*probability).value_or(random.probability);
  return random;
}

std::optional<TopologyKind> read_watts_strogatz(Reading& reading, const Spot& spot) {
  const ObjectReader object(reading, spot, keys_of("watts-strogatz"));
  topologies::WattsStrogatz small_world;
  if (!object) return {};
  small_world.neighbours = read_number(reading, object, "neighbours", small_world.neighbours);
  if (const auto rewire = object.find("rewire"))
    small_world.rewire = reading.read_probability(*rewire).value_or(small_world.rewire);
  return small_world;
}

std::optional<TopologyKind> read_barabasi_albert(Reading& reading, const Spot& spot) {
  const ObjectReader object(reading, spot, keys_of("barabasi-albert"));
  topologies::BarabasiAlbert scale_free;
  if (object) scale_free.links = read_number(reading, object, "links", scale_free.links);
  return scale_free;
}

/// All pairs that `a - b` and `b - c..e` name, each once; `c..e - c..e` are the links among these.
std::optional<TopologyKind> read_links(Reading& reading, const Spot& spot) {
  if (!spot->is_array()) return reading.wrong_kind(spot, kKindOfLinkList), std::nullopt;
  std::set<Edge> edges;
  for (std::size_t i = 0; i < spot->items().size(); ++i) {
    const Spot at(spot, i);
    const auto pairs = reading.read_pairs(at, PairForms{false, false, true, false});
    if (!pairs) continue;
    const bool drawn = std::any_of(pairs->sides.begin(), pairs->sides.end(),
                                   [](const NodeSelection& side) { return side.is_drawn(); });
    if (drawn) {
      reading.error(at, say(kTopologyDrawn));
      continue;
    }
    const std::vector<NodeSet> sides = resolve_sides(pairs->sides, 0);
    const NodeSet& left = sides.front();
    const NodeSet& right = sides.back();
    if (edges.size() + left.size() * right.size() > kMostEdges) {
      reading.error(at, say(kTopologyTooManyLinks, kMostEdges));
      return {};
    }
    for (const NodeId a : left)
      for (const NodeId b : right)
        if (a != b) edges.insert({std::min(a, b), std::max(a, b)});
  }
  return topologies::Explicit{{edges.begin(), edges.end()}};
}

struct Family {
  std::string_view word;
  std::optional<TopologyKind> (*read)(Reading&, const Spot&);
  /// Can be the word alone.
  bool may_be_bare = false;
  TopologyKind default_kind = topologies::Complete{};
};

const std::vector<Family>& families() {
  static const std::vector<Family> all = {
      {"complete", bare<topologies::Complete>, true, topologies::Complete{}},
      {"ring", bare<topologies::Ring>, true, topologies::Ring{}},
      {"line", bare<topologies::Line>, true, topologies::Line{}},
      {"star", bare<topologies::Star>, true, topologies::Star{}},
      {"hypercube", bare<topologies::Hypercube>, true, topologies::Hypercube{}},
      {"tree", read_tree, true, topologies::Tree{}},
      {"grid", read_grid},
      {"erdos-renyi", read_erdos_renyi},
      {"watts-strogatz", read_watts_strogatz, true, topologies::WattsStrogatz{}},
      {"barabasi-albert", read_barabasi_albert, true, topologies::BarabasiAlbert{}},
      {"links", read_links},
      {"graphml", read_graphml_topology},
  };
  return all;
}

std::optional<TopologyKind> read_kind(Reading& reading, const Spot& spot) {
  std::vector<std::string> words;
  for (const Family& family : families()) words.emplace_back(family.word);
  const auto find = [&](std::string_view word) {
    return std::find_if(families().begin(), families().end(),
                        [&](const Family& f) { return f.word == word; });
  };
  if (spot->is_string()) {
    const auto family = find(spot->text());
    if (family == families().end())
      return reading.unknown(spot, sentence::read_unknown_word, spot->text(), words), std::nullopt;
    if (family->may_be_bare) return family->default_kind;
    return reading.error(spot, say(kTopologyNotBare, family->word)), std::nullopt;
  }
  if (!spot->is_object()) return reading.wrong_kind(spot, kKindOfTopology), std::nullopt;
  for (const JsonMember& member : spot->members())
    if (find(member.key) == families().end() &&
        std::ranges::count(keys_of("network"), member.key, &KeyInfo::word) > 0)
      return reading.error_at_key(Spot(spot, member), say(kKeyOfNetwork, shown(member.key))), std::nullopt;
  if (spot->members().size() != 1)
    return reading.error(spot, say(sentence::read_one_key, spot->members().size())), std::nullopt;
  const Spot value(spot, spot->members().front());
  const auto family = find(value.key());
  if (family == families().end())
    return reading.unknown(value, sentence::read_unknown_word, value.key(), words, true), std::nullopt;
  return family->read(reading, value);
}

}  // namespace

void read_topology(Reading& reading, const Spot& spot) {
  if (!reading.names_known) return;
  auto kind = read_kind(reading, spot);
  if (!kind) return;
  if (const auto problem = problem_of(*kind, reading.scenario.node_count()))
    return reading.error(spot, *problem);
  // Every two nodes linked is what a network is without a topology.
  if (std::holds_alternative<topologies::Complete>(*kind)) return;
  reading.scenario.network.topology = std::move(*kind);
  reading.scenario.network.topology_place = spot.place();
}

std::vector<std::string_view> bare_topologies() {
  std::vector<std::string_view> words;
  for (const Family& family : families())
    if (family.may_be_bare) words.push_back(family.word);
  return words;
}

}  // namespace netsplit
