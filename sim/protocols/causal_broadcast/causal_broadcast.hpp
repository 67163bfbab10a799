#pragma once
// Causal broadcast with vector clocks: a message waits until all that its sender had seen before it is there.
// Source: Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, ACM TOCS 9(3), 1991;
// in the form of Cachin, Guerraoui and Rodrigues, 2011, "Waiting Causal Broadcast".

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/base/vector_clock.hpp"
#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/broadcasting.hpp"

namespace netsplit {

/// What it puts around a message of the layer above.
struct WithPast {
  static constexpr std::string_view name = "with-past";
  static constexpr std::string_view spanish = "un mensaje con su pasado|mensajes con su pasado";
  /// Messages of each node that the sender had handed over when it sent this one.
  VectorClockOf<NodeId> past;
  Parcel parcel;
  /// A node and a count for each entry of the clock.
  std::uint32_t wire_bytes() const {
    return static_cast<std::uint32_t>(past.size() * (sizeof(NodeId) + sizeof(std::uint64_t))) +
           parcel.bytes();
  }
};

struct CausalBroadcast : Broadcasting {
  static constexpr std::string_view name = "causal-broadcast";
  static constexpr std::string_view usual_provider = "reliable-broadcast";
  static constexpr std::string_view synonyms = "vector clock, reloj vectorial";
  static constexpr Text about{"a broadcast in causal order: no answer before its question",
                              "difusión en orden causal: ninguna respuesta antes que su pregunta"};
  static constexpr Guarantee guarantees[] = {
      {"causal order",
       {"A node delivers a message only after all messages that its sender had seen. Concurrent messages "
        "are delivered in any order.",
        "Un nodo solo entrega un mensaje después de todos los que había visto su emisor. Los mensajes "
        "concurrentes se entregan en cualquier orden."}},
      {"crash-stop",
       {"A lost message blocks all messages that depend on it. A node that restarts forgets the messages "
        "it had, and waits for them forever.",
        "Un mensaje perdido bloquea todos los que dependen de él. Un nodo que se reinicia olvida los "
        "mensajes que tenía y los espera para siempre."}}};

  using Uses = List<Broadcasting>;
  using Provides = List<Broadcasting>;
  static constexpr Measure measures[] = {{"wait",
                                          Unit::duration,
                                          {"how long a message waited for its causal predecessors",
                                           "cuánto esperó un mensaje a sus predecesores causales"},
                                          "espera al pasado"}};

  void on_request(Context<CausalBroadcast>& ctx, const Broadcast& broadcast);
  void on_indication(Context<CausalBroadcast>& ctx, const Delivery& delivery);

  static void badge(const CausalBroadcast& self, Badge& b);
  static void observe(Observed<CausalBroadcast>& o);
  static void views(Views<CausalBroadcast>& v);

 private:
  struct Waiting {
    NodeId from;
    LocalTime since;
    /// A WithPast.
    Parcel parcel;
  };
  /// Messages of each node that it has handed over; and the same with all that it has sent itself.
  VectorClockOf<NodeId> delivered_, sent_;
  std::vector<Waiting> waiting_;
};

}  // namespace netsplit
