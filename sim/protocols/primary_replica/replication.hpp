#pragma once
// What a client waits for: nothing, as MySQL and PostgreSQL have it unless told otherwise; some replica for a
// while, as MySQL's semi-synchronous replication; or replicas for as long as it takes, as PostgreSQL's
// synchronous_standby_names.

#include <cstdint>
#include <string_view>
#include <variant>

#include "sim/node/fields.hpp"

namespace netsplit::primary_replica {

struct Async {
  static constexpr std::string_view name = "async";
  static constexpr Text help{"a write is acknowledged when the primary has it",
                             "una escritura se confirma cuando la tiene el primario"};
};

/// When the primary shows a write to other clients. Source: MySQL, rpl_semi_sync_source_wait_point.
enum class WaitPoint : std::uint8_t {
  after_sync,    ///< once replicas have confirmed it, when its own client hears of it too
  after_commit,  ///< at once; only its own client waits
};

/// Source of the defaults: MySQL 8.4 Reference Manual, 19.4.10, rpl_semi_sync_source_*.
struct SemiSync {
  static constexpr std::string_view name = "semi-sync";
  static constexpr Text help{
      "a write is acknowledged when replicas have it too, or after a timeout",
      "una escritura se confirma cuando también la tienen las réplicas, o al vencer un plazo"};
  std::uint32_t replicas = 1;
  Duration timeout = std::chrono::seconds{10};
  WaitPoint wait_point = WaitPoint::after_sync;
  static void fields(Fields<SemiSync>& f) {
    static constexpr std::string_view kPoints[] = {"after-sync", "after-commit"};
    f("replicas", &SemiSync::replicas,
      {"how many replicas must have a write", "cuántas réplicas deben tener una escritura"})
        .at_least(1)
        .may_raise();
    f("timeout", &SemiSync::timeout,
      {"how long the primary waits for the replicas; it then continues without them until they catch up",
       "cuánto espera el primario a las réplicas; después sigue sin ellas hasta que se ponen al día"})
        .may_raise();
    f.word("wait-point", &SemiSync::wait_point, kPoints,
           {"whether other clients see a write after the replicas have it, or before",
            "si los demás clientes ven una escritura después de que la tengan las réplicas, o antes"})
        .may_become("after-sync");
  }
};

enum class Chosen : std::uint8_t {
  first,  ///< the first that are connected, in the order of the file
  any,    ///< whichever are quickest
};
enum class Until : std::uint8_t {
  received,  ///< synchronous_commit = on
  applied,   ///< synchronous_commit = remote_apply
};

/// Source: PostgreSQL documentation, 26.2.8 Synchronous Replication, and synchronous_commit in 19.5.
struct Sync {
  static constexpr std::string_view name = "sync";
  static constexpr Text help{
      "a write is acknowledged when replicas have it too, with no timeout",
      "una escritura se confirma cuando también la tienen las réplicas, sin límite de tiempo"};
  /// 0: all.
  std::uint32_t replicas = 1;
  Chosen chosen = Chosen::first;
  Until until = Until::received;
  static void fields(Fields<Sync>& f) {
    static constexpr std::string_view kChosen[] = {"first", "any"};
    static constexpr std::string_view kUntil[] = {"received", "applied"};
    f("replicas", &Sync::replicas,
      {"how many replicas must have a write; 0: all, including crashed ones",
       "cuántas réplicas deben tener una escritura; 0: todas, también las caídas"});
    f.word("chosen", &Sync::chosen, kChosen,
           {"which replicas count: the first connected ones in file order, or any",
            "qué réplicas cuentan: las primeras conectadas según el orden del archivo, o cualesquiera"})
        .may_become("any");
    f.word(
         "until", &Sync::until, kUntil,
         {"whether the replicas must only receive the write, or also apply it so that it can be read there",
          "si basta con que las réplicas reciban la escritura o deben aplicarla, para que ya se pueda leer en ellas"})
        .may_become("applied");
  }
};

using Replication = std::variant<Async, SemiSync, Sync>;

}  // namespace netsplit::primary_replica
