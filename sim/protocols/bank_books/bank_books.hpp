#pragma once
// The books of a bank: its read side, built from the events in the journal some time after they happened. It
// also adds up what has become of the money. Source of the idea: Young, CQRS Documents, 2010.

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/bank_books/accounts.hpp"
#include "sim/protocols/journal/replay_filter.hpp"
#include "sim/protocols/services/event_log.hpp"

namespace netsplit::banking {

/// Mark: for the first time an account has money that came from nowhere.
struct MoneyCreated {
  static constexpr std::string_view name = "money-created";
  static constexpr std::string_view spanish = "dinero creado";
  static constexpr Text says{"{amount} on {entity} came from nowhere",
                             "{amount} de {entity} no salieron de ninguna parte"};
  Money amount;
  Label entity;
  static void fields(Fields<MoneyCreated>& f);
};

/// Mark: for the first time money has left an account, and what brought it to the other one does not count.
struct MoneyLost {
  static constexpr std::string_view name = "money-lost";
  static constexpr std::string_view spanish = "dinero perdido";
  static constexpr Text says{"{amount} that left an account do not reach {entity}",
                             "{amount} que salieron de una cuenta no llegan a {entity}"};
  Money amount;
  Label entity;
  static void fields(Fields<MoneyLost>& f);
};

struct BankBooks {
  static constexpr std::string_view name = "bank-books";
  static constexpr Appearance appearance{NodeRole::store};
  static constexpr Text about{
      "a bank's read side: computes balances from the journal, with a lag, and audits the money",
      "el lado de lectura de un banco: calcula los saldos a partir del diario, con retraso, y audita el dinero"};
  static constexpr Need needs[] = {
      {.protocol = "journal",
       .kind = Need::Kind::same,
       .parameter = "replay-filter",
       .beside = "bank",
       .remedy = {"give both the same: the books add up what a replay of the bank's journals would bring",
                  "ponga lo mismo en los dos: los libros suman lo que daría repetir los diarios del banco"}}};
  static constexpr Guarantee guarantees[] = {
      {"catches up",
       {"After the last event, the balances include all events within one `refresh` plus the time to read them.",
        "Tras el último evento, los saldos reflejan todos los eventos al cabo de un `refresh` más el "
        "tiempo de leerlos."}}};

  struct Config {
    Duration refresh = std::chrono::seconds{1};
    Duration event_time = std::chrono::microseconds{100};
    journaling::FilterMode replay_filter = journaling::FilterMode::repair_by_discard_old;
    /// Longer than a failover of sharding with its default settings, which takes about 46 s.
    Duration overdue_after = std::chrono::seconds{60};
    static void fields(Fields<Config>& f);
  };

  /// A transfer that has begun, and has neither ended nor paid its money in.
  struct OpenTransfer {
    Label payee;
    Repeats repeats = Repeats::never;
    bool is_debited = false;
    /// The time from which `overdue-after` counts. Nothing while the credit may still come.
    std::optional<LocalTime> awaited_since{};
  };
  struct Durable {
    /// What the totals have had so far: after a crash the log may say something else.
    Tally::Sums counted;
    bool told_created = false, told_lost = false;
    /// It is durable, so a credit that a crash takes back is lost, and not in transit again.
    std::map<OrderId, OpenTransfer> open{};
    /// By payee: the transfers that repeat their credit while they run, and whose payee has written nothing
    /// since their debit.
    std::multimap<Label, OrderId> unheard{};
  };
  Durable durable;

  using Serves = List<BooksPort>;
  using Calls = List<BooksReplies>;
  using Uses = List<EventLog>;
  using Marks = List<MoneyCreated, MoneyLost>;
  enum class Timer : std::uint8_t { refresh, read };
  static constexpr std::string_view timer_names[] = {"refresh", "read"};
  static constexpr Timer work_timers[] = {Timer::read};
  static constexpr Measure measures[] = {{"lag",
                                          Unit::duration,
                                          {"time from an event until the books show it",
                                           "tiempo desde un evento hasta que los libros lo muestran"},
                                          "retraso de los libros"}};
  static constexpr Total totals[] = {
      {"money.lost",
       Unit::money,
       {"money that has left an account and reached no other, and is no longer in transit",
        "dinero que salió de una cuenta y no ha llegado a ninguna, y que ya no está en tránsito"},
       Better::less,
       "dinero perdido",
       Harm::violation,
       "money-lost",
       MetricRole::none,
       {"{} are lost", "se pierden {}"}},
      {"money.created",
       Unit::money,
       {"money that has reached an account without leaving any other",
        "dinero que llegó a una cuenta y no salió de ninguna"},
       Better::less,
       "dinero creado",
       Harm::violation,
       "money-created",
       MetricRole::none,
       {"{} come from nowhere", "aparecen {} de la nada"}},
      {"transfers.doubled",
       Unit::none,
       {"transfers that were ordered once and paid twice", "transferencias pedidas una vez y pagadas dos"},
       Better::less,
       "transferencias dobles",
       Harm::none,
       "",
       MetricRole::anomalies,
       {"{} {0:transfer is|transfers are} paid twice",
        "{} {0:transferencia se paga|transferencias se pagan} dos veces"}},
      {"transfers.undone",
       Unit::none,
       {"completed transfers whose debit, credit or both no longer count",
        "transferencias completadas de las que ya no cuenta el cargo, el abono o ninguno de los dos"},
       Better::less,
       "transferencias deshechas",
       Harm::lost_data,
       "",
       MetricRole::none,
       {"{} confirmed {0:transfer is|transfers are} undone",
        "se {0:deshace|deshacen} {0} {0:transferencia confirmada|transferencias confirmadas}"}},
      {"money.in-transit",
       Unit::money,
       {"money that a transfer has taken from one account, and may still pay into the other",
        "dinero que una transferencia ha retirado de una cuenta y aún puede ingresar en la otra"},
       Better::neutral,
       "dinero en tránsito",
       Harm::none}};

  void on_start(Context<BankBooks>& ctx);
  void on_indication(Context<BankBooks>& ctx, const LogGrew&);
  void on_timer(Context<BankBooks>& ctx, Timer timer);
  void on_message(Context<BankBooks>& ctx, NodeId client, const ReadBooks& read);

  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static void observe(Observed<BankBooks>& o);
  static void badge(const BankBooks& self, Badge& b);
  static void views(Views<BankBooks>& v);

 private:
  using Ctx = Context<BankBooks>;
  /// An event of an entity, as a replay would find it.
  struct Seen {
    journaling::Stamp stamp;
    std::size_t position = 0;
    bool counts = true;
  };

  /// Whether it left out events of an old writer, or took such in again.
  bool count(Ctx& ctx, std::size_t position);
  void count_again(Ctx& ctx, std::vector<Seen>& events);
  void turn(Ctx& ctx, Seen& seen, bool counts);
  void follow_transfer(Ctx& ctx, const journaling::Entry& entry);
  void note_debit(Ctx& ctx, const OrderId& order, OpenTransfer& transfer);
  void note_alive(Ctx& ctx, const Label& account);
  void close_transfer(const OrderId& order);
  void write_off_overdue(Ctx& ctx);
  void tell_totals(Ctx& ctx, const Label& entity, bool has_two_writers);

  /// What clients are shown: events up to `shown_`, those up to `reading_` are being read.
  Balances balances_;
  std::size_t shown_ = 0, reading_ = 0, known_ = 0;
  /// When each event came that is not shown yet.
  std::vector<LocalTime> came_;
  /// What a replay would bring of each entity now, by number and order.
  std::map<Label, std::vector<Seen>> journals_;
  Tally tally_;
  /// Something that was written does not count.
  bool has_discarded_ = false;
};

}  // namespace netsplit::banking

namespace netsplit {
using banking::BankBooks;
}  // namespace netsplit
