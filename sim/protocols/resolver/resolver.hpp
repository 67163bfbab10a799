#pragma once
// Knows where others are by asking a directory: it registers its own address, looks up those it was told to
// know, and asks again when an answer has grown old. The bottom of a stack of a node that moves, or that
// talks to one.

#include <cstdint>
#include <map>
#include <string_view>

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/naming.hpp"

namespace netsplit {

/// Mark: a look-up gives another address than the one that was in use.
struct Relocate {
  static constexpr std::string_view name = "relocate";
  static constexpr std::string_view spanish = "localiza";
  static constexpr std::string_view settings = "ttl";
  static constexpr Text says{"{node} learns the new address of {peer}",
                             "{node} obtiene la nueva dirección de {peer}"};
  static constexpr Text because{"{nodes:its last answer is|their last answers are} {age} old",
                                "{nodes:su última respuesta tiene|sus últimas respuestas tienen} {age}"};
  NodeId peer = kNobody;
  Address address = 0;
  Duration age{0};
  static void fields(Fields<Relocate>& f) {
    f("peer", &Relocate::peer, {"the node whose address changed", "el nodo que cambió de dirección"});
    f("address", &Relocate::address, {"its address", "su dirección"});
    f("age", &Relocate::age, {"time since the previous answer", "tiempo desde la respuesta anterior"});
  }
};

struct Resolver {
  static constexpr std::string_view name = "resolver";
  static constexpr Text about{"registers its address with a directory, and looks up those of others",
                              "registra su dirección en un directorio y busca las de otros"};
  static constexpr Guarantee guarantees[] = {
      {"registered",
       {"The directory learns this node's address as soon as one round trip succeeds.",
        "El directorio conoce la dirección de este nodo en cuanto un mensaje hace el viaje de ida y vuelta."}},
      {"bounded staleness",
       {"While the directory answers at once, an address that has been registered is in use everywhere after "
        "`ttl`.",
        "Mientras el directorio responda enseguida, una dirección registrada se usa en todas partes tras "
        "`ttl`."}}};

  struct Config {
    NodeId directory = kNobody;
    NodeSet names;
    Duration ttl = std::chrono::seconds{30};
    Duration retry = std::chrono::seconds{1};
    Duration renew = std::chrono::minutes{1};
    static void fields(Fields<Config>& f);
  };

  using Serves = List<naming::Replies>;
  using Calls = List<naming::Port>;
  using Marks = List<Relocate>;
  enum class Timer : std::uint8_t { registration, look_up };
  static constexpr std::string_view timer_names[] = {"registration", "look-up"};
  enum : std::size_t { kOutdated };
  static constexpr Measure measures[] = {
      {"outdated",
       Unit::duration,
       {"age of an answer that turned out to be outdated: an upper bound on how long it was wrong",
        "antigüedad de una respuesta que resultó obsoleta: el tiempo máximo que pudo ser incorrecta"},
       "edad de las respuestas falsas"}};

  void on_start(Context<Resolver>& ctx);
  void on_configured(Context<Resolver>& ctx);
  void on_timer(Context<Resolver>& ctx, Timer timer, About subject);
  void on_message(Context<Resolver>& ctx, NodeId from, const naming::Registered& entry);
  void on_message(Context<Resolver>& ctx, NodeId from, const naming::Found& answer);

  static void observe(Observed<Resolver>& o);

 private:
  using Ctx = Context<Resolver>;
  /// The address that is held of a node; at first the address that everybody knows, as of the start.
  struct Held {
    Address address = 0;
    LocalTime since{};
  };

  void enroll(Ctx& ctx);
  void look_up(Ctx& ctx, NodeId node);

  std::map<NodeId, Held> held_;
  std::uint64_t look_ups_ = 0;
  std::uint64_t registrations_ = 0;
};

}  // namespace netsplit
