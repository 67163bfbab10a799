#include "sim/words/topology_text.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/net/topology_facts.hpp"
#include "sim/words/sentences.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kTopologyNone{"none", "ninguno"};
constexpr Text kTopologyAndMore{"{0} and {1} more", "{0} y {1} más"};
constexpr Text kTopologyKind{"kind", "tipo"};
constexpr Text kTopologyLinks{"links", "enlaces"};
constexpr Text kTopologyDegrees{"links of a node", "enlaces de un nodo"};
constexpr Text kTopologyDegreesAre{"{0} to {1}, {2} on average", "de {0} a {1}, {2} de media"};
constexpr Text kTopologyDiameter{"diameter", "diámetro"};
constexpr Text kTopologyHopsSampled{"at least {0} {0:hop|hops}, about {1} on average",
                                    "al menos {0} {0:salto|saltos}, unos {1} de media"};
constexpr Text kTopologyHops{"{0} {0:hop|hops}, {1} on average", "{0} {0:salto|saltos}, {1} de media"};
constexpr Text kTopologyParts{"parts", "partes"};
constexpr Text kTopologyConnected{"one: every node reaches every other", "una: cada nodo alcanza a todos"};
constexpr Text kTopologyParted{"{0}, the largest with {1} of {2} {2:node|nodes}",
                               "{0}, la mayor con {1} de {2} {2:nodo|nodos}"};
constexpr Text kTopologyConnectivity{"connectivity", "conectividad"};
constexpr Text kTopologyLinksMustGo{"{} {0:link|links} must go, at least, to cut a node off",
                                    "{0:ha|han} de caer al menos {} {0:enlace|enlaces} para aislar un nodo"};
constexpr Text kTopologyClustering{"clustering", "agrupamiento"};
constexpr Text kTopologyDelays{"delays of links", "retardos de enlaces"};
constexpr Text kTopologyMedian{"{} (median)", "{} (mediana)"};
constexpr Text kTopologyCutEdges{"links that nothing replaces", "enlaces sin reemplazo"};
constexpr Text kTopologyCutNodes{"nodes whose loss isolates others", "nodos cuya caída aísla a otros"};

/// The most entries of a list that are named.
constexpr std::size_t kNamed = 12;

/// How the number of links follows from that of the nodes; empty where it is drawn or given.
std::string_view formula(const std::optional<TopologyKind>& kind) {
  if (!kind || std::holds_alternative<topologies::Complete>(*kind)) return "n(n-1)/2";
  if (std::holds_alternative<topologies::Ring>(*kind)) return "n";
  if (std::holds_alternative<topologies::Hypercube>(*kind)) return "n log2(n)/2";
  if (std::holds_alternative<topologies::BarabasiAlbert>(*kind)) return "m(n-m)";
  if (std::holds_alternative<topologies::WattsStrogatz>(*kind)) return "nk/2";
  const bool is_tree = std::holds_alternative<topologies::Line>(*kind) ||
                       std::holds_alternative<topologies::Star>(*kind) ||
                       std::holds_alternative<topologies::Tree>(*kind);
  return is_tree ? "n-1" : "";
}

/// The delays of single links, as written and as a topology's file has them: "a - b 20 ms".
std::vector<UserText> delays_of(const std::vector<LinkRule>& rules) {
  std::vector<UserText> all;
  for (const LinkRule& rule : rules) {
    if (!rule.change.delay) continue;
    const UserText median = both(to_three_digits(quantile(*rule.change.delay, 0.5)));
    const Constant* const fixed = std::get_if<Constant>(&*rule.change.delay);
    const UserText time = fixed != nullptr ? both(fixed->value) : say(kTopologyMedian, median);
    all.push_back({rule.pairs.text + " " + time.en, rule.pairs.text + " " + time.es});
  }
  return all;
}

/// To two decimals, whatever the locale.
UserText decimal(double value) {
  const std::string text = fmt::format("{:.2f}", value);
  std::string spanish = text;
  std::replace(spanish.begin(), spanish.end(), '.', ',');
  return {text, spanish};
}

template <class T, class F>
UserText list(const std::vector<T>& all, F name) {
  if (all.empty()) return say(kTopologyNone);
  UserText text;
  for (std::size_t i = 0; i < all.size() && i < kNamed; ++i) {
    const UserText one = name(all[i]);
    text.en += (i == 0 ? "" : ", ") + one.en;
    text.es += (i == 0 ? "" : ", ") + one.es;
  }
  return all.size() <= kNamed ? text : say(kTopologyAndMore, text, all.size() - kNamed);
}

}  // namespace

std::vector<std::pair<UserText, UserText>> topology_rows(const Blueprint& b) {
  const auto& topology = b.routes.topology();
  const TopologyFacts facts = topology ? facts_of(*topology) : facts_of_complete(b.scenario.node_count());
  const auto& kind = b.scenario.network.topology;
  std::vector<std::pair<UserText, UserText>> rows;
  const auto add = [&](const Text& name, UserText what) { rows.emplace_back(say(name), std::move(what)); };

  add(kTopologyKind, kind ? both(std::string(name_of(*kind))) : say(sentence::head_complete));
  const std::string_view law = formula(kind);
  add(kTopologyLinks,
      law.empty() ? both(fmt::to_string(facts.edges)) : both(fmt::format("{} = {}", facts.edges, law)));
  add(kTopologyDegrees,
      say(kTopologyDegreesAre, facts.degree_min, facts.degree_max, decimal(facts.degree_mean)));
  add(kTopologyDiameter, say(facts.hops.sampled ? kTopologyHopsSampled : kTopologyHops, facts.hops.diameter,
                             decimal(facts.hops.mean)));
  add(kTopologyParts, facts.connected()
                          ? say(kTopologyConnected)
                          : say(kTopologyParted, facts.components, facts.largest_component, facts.nodes));
  if (facts.edge_connectivity)
    add(kTopologyConnectivity, say(kTopologyLinksMustGo, *facts.edge_connectivity));
  if (facts.clustering) add(kTopologyClustering, decimal(*facts.clustering));
  if (const auto delays = delays_of(b.scenario.network.links); !delays.empty())
    add(kTopologyDelays, list(delays, [](const UserText& delay) { return delay; }));
  add(kTopologyCutEdges, list(facts.cut_edges, [&](const Edge& e) {
        return both(b.node_name(e.a) + " - " + b.node_name(e.b));
      }));
  add(kTopologyCutNodes, list(facts.cut_nodes, [&](NodeId n) { return both(b.node_name(n)); }));
  return rows;
}

}  // namespace netsplit
