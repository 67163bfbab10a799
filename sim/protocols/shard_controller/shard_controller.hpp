#pragma once
// The controller of a sharded store. It publishes numbered configurations, which assign shards to groups.

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/configurations.hpp"

namespace netsplit::shard_controller {

inline constexpr Text kShardHelp{"the shard, from 0", "el fragmento, desde 0"};
inline constexpr Text kGroupHelp{"its new group, from 0", "su nuevo grupo, desde 0"};

struct Move {
  static constexpr std::string_view name = "move";
  static constexpr Text says{"{node} gets the order to move shard {shard} to group {to}",
                             "{node} recibe la orden de pasar el fragmento {shard} al grupo {to}"};
  static constexpr Text help{"gives one shard to a group", "asigna un fragmento a un grupo"};
  std::uint32_t shard = 0, to = 0;
  static void fields(Fields<Move>& f) {
    f("shard", &Move::shard, kShardHelp).required();
    f("to", &Move::to, kGroupHelp).required();
  }
};

struct Shuffle {
  static constexpr std::string_view name = "shuffle";
  static constexpr Text says{"{node} gets the order to shuffle the shards",
                             "{node} recibe la orden de repartir los fragmentos al azar"};
  static constexpr Text help{"gives each shard to a random group",
                             "asigna cada fragmento a un grupo al azar"};
};

struct Assigned {
  static constexpr std::string_view name = "assigned";
  static constexpr std::string_view spanish = "asignado";
  static constexpr Text says{
      "{node} moves shard {shard} from group {from} to group {to} in configuration {number}",
      "{node} pasa el fragmento {shard} del grupo {from} al grupo {to} en la configuración {number}"};
  std::uint32_t number = 0, shard = 0, from = 0, to = 0;
  static void fields(Fields<Assigned>& f) {
    f("number", &Assigned::number, configurations::kNumberHelp);
    f("shard", &Assigned::shard, kShardHelp);
    f("from", &Assigned::from, {"its former group", "su grupo anterior"});
    f("to", &Assigned::to, kGroupHelp);
  }
};

struct MoveRefused {
  static constexpr std::string_view name = "move-refused";
  static constexpr std::string_view spanish = "traslado rechazado";
  static constexpr Text says{"{node} does not move shard {shard} to group {to}",
                             "{node} no pasa el fragmento {shard} al grupo {to}"};
  static constexpr Text because{"that shard or that group does not exist",
                                "no existe ese fragmento o ese grupo"};
  std::uint32_t shard = 0, to = 0;
  static void fields(Fields<MoveRefused>& f) {
    f("shard", &MoveRefused::shard, kShardHelp);
    f("to", &MoveRefused::to, kGroupHelp);
  }
};

struct ShardController {
  static constexpr std::string_view name = "shard-controller";
  static constexpr Text about{
      "assigns the shards of your own store to groups, in numbered configurations",
      "asigna a grupos los fragmentos de un almacén propio, en configuraciones numeradas"};
  static constexpr Guarantee guarantees[] = {
      {"unchanging",
       {"A published configuration never changes, and gives each shard to one group.",
        "Una configuración publicada no cambia nunca y asigna cada fragmento a un solo grupo."}}};

  struct Config {
    std::uint32_t shards = 4, groups = 2;
    static void fields(Fields<Config>& f);
  };
  /// By shard: its group.
  using Owners = std::vector<std::uint32_t>;
  struct Durable {
    /// Configuration n is at position n - 1. All have the same number of shards.
    std::vector<Owners> published;
  };
  Durable durable;

  using Serves = List<configurations::Port>;
  using Calls = List<configurations::Replies>;
  using Commands = List<Move, Shuffle>;
  using Marks = List<Assigned, MoveRefused>;

  using Ctx = Context<ShardController>;
  void on_start(Ctx& ctx);
  void on_message(Ctx& ctx, NodeId from, const configurations::Ask& ask) const;
  void on_command(Ctx& ctx, const Move& move);
  void on_command(Ctx& ctx, const Shuffle& shuffle);

  static void observe(Observed<ShardController>& o);
  static void badge(const ShardController& self, Badge& b);

 private:
  void publish(Ctx& ctx, Owners owners);
};

}  // namespace netsplit::shard_controller
