#pragma once
// What one may choose of gossip, named as Demers et al. have it.

#include <cstdint>
#include <string_view>
#include <variant>

#include "sim/node/fields.hpp"

namespace netsplit::gossip {

/// Whom a node talks to in a round.
struct AnyPartner {
  static constexpr std::string_view name = "uniform";
  static constexpr Text help{"any node, with equal probability", "cualquier nodo, con igual probabilidad"};
};
struct NeighbourPartner {
  static constexpr std::string_view name = "neighbours";
  static constexpr Text help{"a directly linked node", "un nodo con enlace directo"};
};
/// With a chance of Q(d) to the power of -a, where Q(d) nodes are no further away than d.
struct DistancePartner {
  static constexpr std::string_view name = "distance";
  static constexpr Text help{"any node; nearer nodes are more likely",
                             "cualquier nodo; los más cercanos son más probables"};
  std::uint32_t exponent = 2;
  static void fields(Fields<DistancePartner>& f) {
    f("exponent", &DistancePartner::exponent,
      {"a node at distance d has weight Q(d)^-exponent, where Q(d) is the number of nodes within d",
       "un nodo a distancia d tiene peso Q(d)^-exponent, donde Q(d) es el número de nodos a distancia d o menor"})
        .at_least(1)
        .at_most(4);
  }
};
using Partner = std::variant<AnyPartner, NeighbourPartner, DistancePartner>;

/// When a node stops telling news.
struct LosesByCounter {
  static constexpr std::string_view name = "counter";
  static constexpr Text help{"after k unnecessary contacts", "tras k contactos innecesarios"};
  std::uint32_t k = 4;
  bool resets = true;
  static void fields(Fields<LosesByCounter>& f) {
    f("k", &LosesByCounter::k, {"number of unnecessary contacts", "número de contactos innecesarios"})
        .at_least(1)
        .at_most(60'000)
        .may_raise();
    f("resets", &LosesByCounter::resets,
      {"whether a useful contact resets the count", "si un contacto útil pone la cuenta a cero"});
  }
};
struct LosesByCoin {
  static constexpr std::string_view name = "coin";
  static constexpr Text help{"after an unnecessary contact, with probability 1/k",
                             "tras un contacto innecesario, con probabilidad 1/k"};
  std::uint32_t k = 4;
  static void fields(Fields<LosesByCoin>& f) {
    f("k", &LosesByCoin::k, {"the probability of stopping is 1/k", "la probabilidad de parar es 1/k"})
        .at_least(1)
        .may_raise();
  }
};
struct NeverLoses {
  static constexpr std::string_view name = "never";
  static constexpr Text help{"the node never stops spreading a rumor",
                             "el nodo nunca deja de difundir un rumor"};
};
using Interest = std::variant<LosesByCounter, LosesByCoin, NeverLoses>;

}  // namespace netsplit::gossip
