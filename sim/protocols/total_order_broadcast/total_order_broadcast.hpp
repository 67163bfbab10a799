#pragma once
// Total order broadcast by a fixed sequencer: everybody gets each message, and then its place from one node
// that numbers them all. Source: Défago, Schiper and Urbán, Total Order Broadcast and Multicast Algorithms:
// Taxonomy and Survey, ACM Computing Surveys 36(4), 2004, "fixed sequencer", variant broadcast-broadcast.

#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/broadcasting.hpp"

namespace netsplit {

/// Names a message: who broadcast it, and which of his it is.
struct BroadcastName {
  NodeId from = kNobody;
  /// The life of the sender; a restart begins anew with 1.
  std::int64_t life = 0;
  std::uint64_t number = 0;
  friend auto operator<=>(const BroadcastName&, const BroadcastName&) = default;
};

/// What it puts around a message of the layer above.
struct Unordered {
  static constexpr std::string_view name = "unordered";
  static constexpr std::string_view spanish = "un mensaje sin orden|mensajes sin orden";
  BroadcastName id;
  Parcel parcel;
};

/// From the sequencer: that message has this place.
struct Placed {
  static constexpr std::string_view name = "placed";
  static constexpr std::string_view spanish = "un puesto en el orden|puestos en el orden";
  BroadcastName id;
  std::uint64_t place = 0;
  static void fields(Fields<Placed>& f) {
    f("place", &Placed::place, {"its position in the total order", "su posición en el orden total"});
  }
};

struct TotalOrderBroadcast : Broadcasting {
  static constexpr std::string_view name = "total-order-broadcast";
  static constexpr std::string_view usual_provider = "reliable-broadcast";
  static constexpr std::string_view synonyms = "atomic broadcast";
  static constexpr Text about{"a broadcast with the same order on all nodes; one node decides the order",
                              "difusión con el mismo orden en todos los nodos; un nodo decide el orden"};
  static constexpr Guarantee guarantees[] = {
      {"total order",
       {"All nodes deliver messages in the same order.",
        "Todos los nodos entregan los mensajes en el mismo orden."}},
      {"the sequencer",
       {"No message is delivered while the sequencer is unreachable or after it crashes: no other node "
        "replaces it.",
        "No se entrega ningún mensaje mientras el secuenciador es inalcanzable ni después de que caiga: "
        "ningún otro nodo lo sustituye."}}};

  struct Config {
    NodeId sequencer = kNobody;
    static void fields(Fields<Config>& f);
  };
  using Uses = List<Broadcasting>;
  using Provides = List<Broadcasting>;
  static constexpr Measure measures[] = {
      {"wait",
       Unit::duration,
       {"how long a message waited for its turn", "cuánto esperó un mensaje su turno"},
       "espera del turno"}};

  void on_request(Context<TotalOrderBroadcast>& ctx, const Broadcast& broadcast);
  void on_indication(Context<TotalOrderBroadcast>& ctx, const Delivery& delivery);

  static void observe(Observed<TotalOrderBroadcast>& o);

 private:
  struct Waiting {
    LocalTime since;
    Parcel parcel;
  };
  void hand_over(Context<TotalOrderBroadcast>& ctx);

  std::uint64_t sent_ = 0, delivered_ = 0;
  /// The last place that this node has given, as the sequencer.
  std::uint64_t given_ = 0;
  std::map<BroadcastName, Waiting> waiting_;
  std::map<std::uint64_t, BroadcastName> places_;
};

}  // namespace netsplit
