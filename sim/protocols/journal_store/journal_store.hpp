#pragma once
// The disk that journals are on: one log of events and snapshots, which is synced at each write or now and
// then, and read again when an entity is brought back.

#include <cstdint>
#include <deque>
#include <map>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/pages.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/journal/messages.hpp"
#include "sim/protocols/services/event_log.hpp"

namespace netsplit::journaling {

/// Mark: a restart finds less than had been acknowledged.
struct Unsynced {
  static constexpr std::string_view name = "forgets";
  static constexpr std::string_view spanish = "olvida";
  static constexpr std::string_view settings = "sync";
  static constexpr Text says{"{node} has lost {count} confirmed {count:event|events}",
                             "{node} ha perdido {count} {count:evento confirmado|eventos confirmados}"};
  static constexpr Text because{"they had not been synced to the disk when {nodes:it|the nodes} crashed",
                                "aún no se habían sincronizado con el disco cuando {nodes:cayó|cayeron}"};
  std::uint64_t count = 0;
  static void fields(Fields<Unsynced>& f);
};

/// Mark: what it replays of an entity lacks events that a crash took. Once for each entity and crash.
struct ShortPast {
  static constexpr std::string_view name = "lacks";
  static constexpr std::string_view spanish = "le falta pasado";
  static constexpr Text says{"{node} replays {entity} without {count} of its {count:event|events}",
                             "{node} recupera {entity} sin {count} {count:evento|eventos} de su pasado"};
  static constexpr bool in_fingerprint = false;
  Label entity;
  std::uint64_t count = 0;
  static void fields(Fields<ShortPast>& f);
};

struct JournalStore : EventLog {
  static constexpr std::string_view name = "journal-store";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr Appearance appearance{NodeRole::store};
  static constexpr Text about{"storage for journals: stores events and snapshots, and replays them",
                              "almacén de los diarios: guarda eventos e instantáneas, y los relee"};
  static constexpr Guarantee guarantees[] = {
      {"kept",
       {"With `sync` at each write, confirmed writes survive a crash. With `periodic`, writes from the "
        "last interval can be lost.",
        "Con `sync` en cada escritura, las escrituras confirmadas sobreviven a una caída. Con "
        "`periodic`, pueden perderse las del último intervalo."}},
      {"one event a number",
       {"With `unique-key`, no two events of an entity have the same number. If there are two writers, "
        "one is refused.",
        "Con `unique-key` no hay dos eventos de una entidad con el mismo número. Si hay dos escritores, "
        "se rechaza a uno."}}};

  struct EachWrite {
    static constexpr std::string_view name = "each-write";
    static constexpr Text help{"a write is on the disk before it is confirmed",
                               "una escritura está en el disco antes de confirmarse"};
  };
  struct Periodic {
    static constexpr std::string_view name = "periodic";
    static constexpr Text help{"a write is confirmed at once, and synced later together with others",
                               "una escritura se confirma enseguida y se sincroniza más tarde, con otras"};
    Duration interval = std::chrono::seconds{10};
    static void fields(Fields<Periodic>& f);
  };

  struct Config {
    bool unique_key = true;
    std::variant<EachWrite, Periodic> sync;
    Duration write_time = std::chrono::milliseconds{1};
    Duration seek_time = std::chrono::milliseconds{1};
    Duration read_time = std::chrono::microseconds{20};
    std::uint32_t page = 1000;
    static void fields(Fields<Config>& f);
  };

  struct Durable {
    /// What has been synced.
    Pages<Entry> log;
    /// Entries that had been acknowledged, synced or not: only by this can a run tell what a crash has cost.
    std::uint64_t acknowledged = 0;
    /// The page cache. It survives the process, but not the host.
    std::deque<Entry> unsynced;
    /// By entity: how many entries a crash took.
    std::map<Label, std::uint64_t> lost;
    /// The last start that found something lost.
    EventId lost_at = kNoEvent;
  };
  Durable durable;

  using Serves = List<StorePort>;
  using Calls = List<Replies>;
  using Provides = List<EventLog>;
  using Marks = List<Unsynced, ShortPast>;
  enum class Timer : std::uint8_t { written, sync, read };
  static constexpr std::string_view timer_names[] = {"written", "sync", "read"};
  static constexpr Timer work_timers[] = {Timer::read};
  static constexpr Total totals[] = {
      {"events.refused",
       Unit::none,
       {"events whose number another writer had taken", "eventos cuyo número ya había tomado otro escritor"},
       Better::less,
       "eventos rechazados"},
      {"events.unsynced-lost",
       Unit::none,
       {"confirmed events lost in a crash because they were not synced to the disk",
        "eventos confirmados que se perdieron en una caída por no estar sincronizados con el disco"},
       Better::less,
       "eventos sin sincronizar perdidos",
       Harm::lost_data,
       "",
       MetricRole::none,
       {"{} confirmed {0:event is|events are} lost",
        "se {0:pierde|pierden} {0} {0:evento confirmado|eventos confirmados}"}}};

  void on_start(Context<JournalStore>& ctx);
  void on_timer(Context<JournalStore>& ctx, Timer timer, About subject);
  void on_message(Context<JournalStore>& ctx, NodeId from, const Append& append);
  void on_message(Context<JournalStore>& ctx, NodeId from, const Replay& replay);

  /// The writes of entity-store.
  HeldValues held_values() const;

  std::size_t entries() const override { return durable.log.size() + durable.unsynced.size(); }
  const Entry& entry(std::size_t i) const override {
    return i < durable.log.size() ? durable.log[i] : durable.unsynced[i - durable.log.size()];
  }

  static void observe(Observed<JournalStore>& o);
  static void views(Views<JournalStore>& v);

 private:
  using Ctx = Context<JournalStore>;
  /// One entity's part of the log, by position.
  struct Index {
    /// The newest snapshot; kNone: there is none.
    std::size_t snapshot = kNone;
    std::uint64_t snapshot_sequence = 0, highest = 0;
    /// Events that it does not cover, in the order in which they came.
    std::vector<std::size_t> events;
  };
  struct Answer {
    NodeId to;
    Replayed replayed;
  };
  struct Written {
    NodeId to;
    std::uint64_t request = 0;
  };
  static constexpr std::size_t kNone = ~std::size_t{0};

  void enter(std::size_t position);
  /// The entry that has that number, or null.
  const Entry* holder(const Index& index, std::uint64_t sequence, const Writer& writer) const;
  void sync_upto(std::size_t end);

  std::map<Label, Index> index_;
  /// By how long the log was with it: who waits for a write, and by number: who for a read.
  std::map<std::uint64_t, Written> writing_;
  std::map<std::uint64_t, Answer> reading_;
  std::uint64_t reads_ = 0;
};

}  // namespace netsplit::journaling

namespace netsplit {
using journaling::JournalStore;
}  // namespace netsplit
