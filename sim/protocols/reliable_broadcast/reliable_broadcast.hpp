#pragma once
// Eager reliable broadcast: who gets a message for the first time passes it on before all else. Without
// passing on it is best-effort broadcast. Source: Cachin, Guerraoui and Rodrigues, Introduction to Reliable
// and Secure Distributed Programming, 2011, chapter 3.

#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/broadcasting.hpp"

namespace netsplit {

/// A message of the layer above, from whoever broadcast it or from somebody who passes it on.
struct BroadcastCopy {
  static constexpr std::string_view name = "copy";
  static constexpr std::string_view spanish = "una copia|copias";
  NodeId origin = kNobody;
  /// The life of the origin in which it was broadcast, and its number there: together they name it.
  std::int64_t life = 0;
  std::uint64_t number = 0;
  Parcel parcel;
  static void fields(Fields<BroadcastCopy>& f) {
    f("origin", &BroadcastCopy::origin, {"the original sender", "el emisor original"});
    f("number", &BroadcastCopy::number,
      {"its sequence number at the original sender", "su número de secuencia en el emisor original"});
  }
};

struct BroadcastPort {
  static constexpr std::string_view name = "broadcast";
  using Messages = List<BroadcastCopy>;
};

/// Mark: what was on its way to somebody will not arrive.
struct BroadcastGaveUp {
  static constexpr std::string_view name = "gave-up";
  static constexpr std::string_view spanish = "se rinde";
  static constexpr Text says{"{node} gives up on {peer}: the undelivered messages are lost",
                             "{node} deja de intentarlo con {peer}: se pierden los mensajes sin entregar"};
  NodeId peer = kNobody;
  static void fields(Fields<BroadcastGaveUp>& f) {
    f("peer", &BroadcastGaveUp::peer, {"the unreachable node", "el nodo inalcanzable"});
  }
};

struct ReliableBroadcast : Broadcasting {
  static constexpr std::string_view name = "reliable-broadcast";
  static constexpr Text about{"broadcast to all nodes: each receiver forwards the message",
                              "difusión a todos los nodos: cada receptor reenvía el mensaje"};
  static constexpr Guarantee guarantees[] = {
      {"agreement",
       {"If one surviving node delivers a message, every surviving node delivers it once, unless a lane "
        "between them breaks. With `relay` off, the sender must survive too.",
        "Si un nodo que no cae entrega un mensaje, todos los que no caen lo entregan una vez, salvo que "
        "se rompa un carril entre ellos. Sin `relay`, tampoco debe caer el emisor."}},
      {"no order",
       {"Two messages may arrive in a different order at each node.",
        "Dos mensajes pueden llegar en distinto orden a cada nodo."}}};

  struct Config {
    bool relay = true;
    Lane lane{"broadcast"};
    static void fields(Fields<Config>& f);
  };
  static constexpr Need needs[] = {Need::peers()};
  using Serves = List<BroadcastPort>;
  using Provides = List<Broadcasting>;
  using Marks = List<BroadcastGaveUp>;

  void on_request(Context<ReliableBroadcast>& ctx, const Broadcast& broadcast);
  void on_message(Context<ReliableBroadcast>& ctx, NodeId from, const BroadcastCopy& copy);
  void on_broken(Context<ReliableBroadcast>& ctx, NodeId peer) { ctx.mark(BroadcastGaveUp{peer}); }

  static void observe(Observed<ReliableBroadcast>& o);

 private:
  /// The numbers that have come from one life of a node: all up to one, and some beyond.
  struct Numbers {
    std::uint64_t upto = 0;
    std::set<std::uint64_t> beyond;
    /// False if it was there.
    bool add(std::uint64_t number);
  };
  void send_to_others(Context<ReliableBroadcast>& ctx, const BroadcastCopy& copy, NodeId from) const;

  std::uint64_t sent_ = 0, delivered_ = 0;
  std::map<std::pair<NodeId, std::int64_t>, Numbers> seen_;
};

}  // namespace netsplit
