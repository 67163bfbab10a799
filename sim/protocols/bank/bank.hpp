#pragma once
// A bank whose accounts and transfers are entities: they live somewhere in the cluster, one at a time, keep
// what happens to them in a journal, and speak by messages only. Sources: Evans, Domain-Driven Design, 2003
// (aggregates); Garcia-Molina & Salem, Sagas, SIGMOD 1987; the bank of the talk "Akka sharding".

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string_view>
#include <variant>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/bank/account.hpp"
#include "sim/protocols/bank/ledger.hpp"
#include "sim/protocols/bank/transfer.hpp"
#include "sim/protocols/services/entities.hpp"
#include "sim/protocols/services/journaling.hpp"

namespace netsplit::banking {

/// Mark: somebody wants to reach what is within an aggregate.
struct InnerRefused {
  static constexpr std::string_view name = "not-a-root";
  static constexpr std::string_view spanish = "no es la raíz";
  static constexpr Text says{"{node} refuses access to {object}", "{node} niega el acceso a {object}"};
  static constexpr Text because{"it is part of an aggregate: ask its root, {root}",
                                "forma parte de un agregado: hay que preguntar a su raíz, {root}"};
  Label object, root;
  static void fields(Fields<InnerRefused>& f);
};

struct Bank {
  static constexpr std::string_view name = "bank";
  static constexpr Text about{"accounts and transfers as entities of a cluster, with a journal",
                              "cuentas y transferencias como entidades de un clúster, con un diario"};
  static constexpr Guarantee guarantees[] = {
      {"money is conserved",
       {"Money that leaves one account reaches the other exactly once. This requires one instance per "
        "entity, a journal that keeps confirmed events, at-least-once delivery and idempotent entities.",
        "El dinero que sale de una cuenta llega a la otra exactamente una vez. Para ello hacen falta una "
        "sola instancia por entidad, un diario que conserve los eventos confirmados, entrega al menos "
        "una vez y entidades idempotentes."}},
      {"no account is negative",
       {"An account never pays more than its balance, even with concurrent requests: it handles them one "
        "at a time.",
        "Una cuenta nunca paga más que su saldo, ni siquiera con peticiones concurrentes: las atiende de "
        "una en una."}}};

  /// What a transfer is.
  enum class TransferAs : std::uint8_t {
    saga,           ///< an entity that goes from one account to the other
    one_aggregate,  ///< one change of an aggregate that has all accounts
  };
  static constexpr std::string_view transfer_words[] = {"saga", "one-aggregate"};
  enum class Delivery : std::uint8_t { at_least_once, at_most_once };
  static constexpr std::string_view delivery_words[] = {"at-least-once", "at-most-once"};

  struct Config {
    TransferAs transfer = TransferAs::saga;
    std::uint32_t accounts = 10;
    Money opening{100'000'000};
    Delivery delivery = Delivery::at_least_once;
    Duration redeliver_interval = std::chrono::seconds{5};
    bool idempotent = true;
    bool persistent = true;
    std::uint32_t snapshot_every = 100;
    static void fields(Fields<Config>& f);
  };

  using Serves = List<Port>;
  using Calls = List<Replies>;
  static constexpr Need needs[] = {Need::sole_user_of(Entities::name)};
  using Uses = List<Entities, Journaling>;
  using Marks = List<InnerRefused>;
  enum class Timer : std::uint8_t { redeliver };
  static constexpr std::string_view timer_names[] = {"redeliver"};
  enum Remembered : std::uint8_t { kPast };
  static constexpr causes::Stored stored[] = {
      {.name = "past",
       .says = {"{node} uses the events of {label} that it has recovered",
                "{node} usa los eventos de {label} que ha recuperado"}}};
  static constexpr Total totals[] = {
      {"inner.refused",
       Unit::none,
       {"messages to objects inside an aggregate", "mensajes a objetos internos de un agregado"},
       Better::less,
       "mensajes internos rechazados"},
      {"messages.left",
       Unit::none,
       {"messages queued for an entity when its journal stopped it",
        "mensajes en cola para una entidad cuando su diario la detuvo"},
       Better::less,
       "mensajes abandonados"}};

  static constexpr Holding holdings[] = {
      {.name = "unsaved-movements",
       .says = {"movements of accounts that exist only in memory", "apuntes que solo existen en memoria"},
       .lost = {"{} {0:movement of an account is|movements of accounts are} lost",
                "se {0:pierde|pierden} {0} {0:apunte de una cuenta|apuntes de las cuentas}"}}};

  void on_message(Context<Bank>& ctx, NodeId client, const OrderTransfer& order);
  void on_message(Context<Bank>& ctx, NodeId client, const AskBalance& question);
  void on_message(Context<Bank>& ctx, NodeId client, const AskObject& question);
  void on_indication(Context<Bank>& ctx, const EntityStarts& starts);
  void on_indication(Context<Bank>& ctx, const ForEntity& message);
  void on_indication(Context<Bank>& ctx, const EntityStops& stops);
  void on_indication(Context<Bank>& ctx, const EntityRecovered& recovered);
  void on_indication(Context<Bank>& ctx, const EventPersisted& persisted);
  void on_indication(Context<Bank>& ctx, const JournalFailed& failed);
  void on_timer(Context<Bank>& ctx, Timer timer, About life);

  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static void observe(Observed<Bank>& o);
  static void badge(const Bank& self, Badge& b);
  static void views(Views<Bank>& v);

 private:
  using Ctx = Context<Bank>;
  using State = std::variant<Account, Transfer, Ledger>;
  /// An entity that lives on this node.
  struct Live {
    State state;
    /// Which life on this node: for its timers.
    std::uint64_t life = 0;
    /// It does one thing at a time: until it has recovered, or its event is kept, messages wait.
    bool is_busy = false;
    bool is_stopping = false;
    /// It has recovered from a journal, and writes to it.
    bool has_journal = false;
    std::deque<Parcel> waiting;
    /// What it does when its event is kept.
    Step step;
    std::uint32_t since_snapshot = 0;
    /// Without a journal: the keys under which it holds its movements.
    std::set<std::int64_t> unsaved;
  };
  using Lives = std::map<Label, Live>;

  static Rules rules(Ctx& ctx);
  static State newborn(const Label& entity);
  void wake(Ctx& ctx, Lives::iterator live);
  void go_on(Ctx& ctx, Lives::iterator live);
  void take(Ctx& ctx, Lives::iterator live, Step step);
  void carry_out(Ctx& ctx, Lives::iterator live);
  void end(Ctx& ctx, Lives::iterator live);

  Lives live_;
  /// Names of entities by their life on this node.
  std::map<std::uint64_t, Label> by_life_;
  std::uint64_t lives_ = 0;
};

}  // namespace netsplit::banking

namespace netsplit {
using banking::Bank;
}  // namespace netsplit
