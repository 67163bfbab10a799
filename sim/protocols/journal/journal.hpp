#pragma once
// The journal of a node's entities: numbers their events, has them kept on a disk, here or on another node,
// and brings entities back by what it finds there. Sources: Akka and Pekko Persistence; apache/pekko,
// persistence/Eventsourced.scala and journal/AsyncWriteJournal.scala.

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "sim/node/protocol.hpp"
#include "sim/protocols/journal/messages.hpp"
#include "sim/protocols/journal/replay_filter.hpp"
#include "sim/protocols/services/journaling.hpp"
#include "sim/protocols/services/wrong_target.hpp"

namespace netsplit::journaling {

/// Mark: an entity of this node writes to a journal to which another one writes too. Once for each entity.
struct TwoWriters {
  static constexpr std::string_view name = "two-writers";
  static constexpr std::string_view spanish = "dos escritores";
  static constexpr Text says{"{node} cannot write for {entity}: another instance on {other} is writing",
                             "{node} no puede escribir por {entity}: ya escribe otra instancia, en {other}"};
  static constexpr Text because{"its event number is already taken: the entity has two instances",
                                "su número de evento ya está ocupado: la entidad tiene dos instancias"};
  Label entity;
  NodeId other;
  static void fields(Fields<TwoWriters>& f);
};

/// Mark: an entity that lived on another node has heard its past on this one.
struct Revived {
  static constexpr std::string_view name = "revives";
  static constexpr std::string_view spanish = "revive";
  static constexpr Text says{"{entity} starts on {node}, from {count} stored {count:event|events}",
                             "{entity} se recupera en {node} tras leer {count} {count:evento|eventos}"};
  static constexpr Text because{"before that it was on {former}", "antes estaba en {former}"};
  Label entity;
  std::uint64_t count = 0;
  NodeId former;
  static void fields(Fields<Revived>& f);
};

/// Mark: a replay finds events of a writer that went on beside a newer one.
struct OldWriter {
  static constexpr std::string_view name = "old-writer";
  static constexpr std::string_view spanish = "escritor antiguo";
  static constexpr Text says{
      "{node} finds {count} {count:event|events} of an old writer in the journal of {entity}",
      "{node} halla {count} {count:evento|eventos} de un escritor antiguo en el diario de {entity}"};
  Label entity;
  std::uint64_t count = 0;
  static void fields(Fields<OldWriter>& f);
};

/// Mark: the store does not answer, for the first time since it last did; then once a minute.
struct StoreSilent {
  static constexpr std::string_view name = "store-silent";
  static constexpr std::string_view spanish = "sin diario";
  static constexpr std::string_view settings = "call-timeout, recovery-event-timeout";
  static constexpr Text says{"{node} cannot reach {nodes:its|their} journal: {entity} stops",
                             "{node} no alcanza su diario: {entity} se detiene"};
  Label entity;
  static void fields(Fields<StoreSilent>& f);
};

/// Mark: it answers again.
struct StoreBack {
  static constexpr std::string_view name = "store-back";
  static constexpr std::string_view spanish = "con diario";
  static constexpr std::string_view ends = "store-silent";
  static constexpr Text says{"{node} reaches {nodes:its|their} journal again",
                             "{node} vuelve a alcanzar su diario"};
  static constexpr Text because{
      "{stopped} {stopped:entity has|entities have} stopped meanwhile",
      "entretanto se {stopped:detuvo|detuvieron} {stopped} {stopped:entidad|entidades}"};
  std::uint64_t stopped = 0;
  static void fields(Fields<StoreBack>& f);
};

struct Journal : Journaling {
  static constexpr std::string_view name = "journal";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr std::string_view synonyms =
      "event sourcing, event store, persistence, registro de eventos, diario";
  static constexpr Text about{"event journal for entities: numbers, stores and replays their events",
                              "diario de eventos de las entidades: los numera, los guarda y los relee"};
  static constexpr Need needs[] = {
      Need::user_above(),
      {.protocol = "journal-store",
       .says =
           {"no node has a journal-store, so no event is stored, and an entity that waits for its journal stops",
            "ningún nodo tiene un journal-store: no se guarda ningún evento, y la entidad que espera a su diario se detiene"},
       .remedy = {"add a node whose stack has a journal-store, or put one below the journal",
                  "añada un nodo con un journal-store en su pila, o ponga uno debajo del journal"}}};
  static constexpr Guarantee guarantees[] = {
      {"state comes back",
       {"A restarted entity replays all confirmed events in order, as long as its journal has one writer "
        "at a time.",
        "Una entidad que se reinicia relee en orden todos los eventos confirmados, siempre que su diario "
        "tenga un solo escritor a la vez."}},
      {"two writers are noticed",
       {"The store's unique key detects the second writer when it writes. Without that key, the next "
        "replay detects it and discards the older writer's events.",
        "La clave única del almacén detecta al segundo escritor cuando escribe. Sin esa clave, lo "
        "detecta la siguiente relectura, que descarta los eventos del escritor más antiguo."}}};

  struct Config {
    NodeSet store;
    Duration call_timeout = std::chrono::seconds{10};
    Duration recovery_event_timeout = std::chrono::seconds{30};
    std::uint32_t max_concurrent_recoveries = 50;
    FilterMode replay_filter = FilterMode::repair_by_discard_old;
    Duration retry = std::chrono::seconds{1};
    static void fields(Fields<Config>& f);
  };

  struct Durable {
    /// Lives of entities that have begun here: no two writers have one name.
    std::uint64_t lives = 0;
    /// Of the calls so far: an answer to an earlier life of the node is none to this one.
    std::uint64_t requests = 0;
  };
  Durable durable;

  using Serves = List<Replies>;
  using Calls = List<StorePort>;
  using Provides = List<Journaling>;
  using Marks = List<Revived, TwoWriters, OldWriter, StoreSilent, StoreBack, targets::WrongTarget>;
  enum class Timer : std::uint8_t { retry };
  static constexpr std::string_view timer_names[] = {"retry"};
  static constexpr Measure measures[] = {
      {"persist",
       Unit::duration,
       {"time from an event to its confirmation", "tiempo desde un evento hasta su confirmación"},
       "tiempo de confirmación"},
      {"recovery",
       Unit::duration,
       {"time from an entity's start until it has replayed its events",
        "tiempo desde que arranca una entidad hasta que ha releído sus eventos"},
       "tiempo de recuperación"}};
  static constexpr Total totals[] = {
      {"events.discarded",
       Unit::none,
       {"confirmed events that a replay discarded because an old writer wrote them while a newer one was active",
        "eventos confirmados que una relectura descartó porque los escribió un escritor antiguo cuando "
        "ya había otro más nuevo"},
       Better::less,
       "eventos descartados",
       Harm::lost_data,
       "",
       MetricRole::none,
       {"{} confirmed {0:event is|events are} discarded",
        "se {0:descarta|descartan} {0} {0:evento confirmado|eventos confirmados}"}},
      {"entities.stopped-by-journal",
       Unit::none,
       {"entities that stopped because their journal did not accept an event or could not be read",
        "entidades que se detuvieron porque su diario no aceptó un evento o no se pudo leer"},
       Better::less,
       "entidades detenidas por su diario"}};

  static std::vector<UserText> advise(const Config& config, const Surroundings& around);

  void on_start(Context<Journal>& ctx);
  void on_request(Context<Journal>& ctx, const RecoverEntity& request);
  void on_request(Context<Journal>& ctx, const PersistEvent& request);
  void on_request(Context<Journal>& ctx, const SaveSnapshot& request);
  void on_request(Context<Journal>& ctx, const ReleaseJournal& request);
  void on_message(Context<Journal>& ctx, NodeId from, const Appended& appended);
  void on_message(Context<Journal>& ctx, NodeId from, const NumberTaken& taken);
  void on_message(Context<Journal>& ctx, NodeId from, const Replayed& replayed);
  void on_timer(Context<Journal>& ctx, Timer timer, About request);

  std::uint32_t journals_open() const override { return static_cast<std::uint32_t>(open_.size()); }

  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static void observe(Observed<Journal>& o);

 private:
  using Ctx = Context<Journal>;
  /// An entity that has recovered.
  struct Open {
    Writer writer;
    /// Of its last event.
    std::uint64_t sequence = 0;
  };
  /// Something that the store was asked and has not answered.
  struct Call {
    Label entity;
    /// The event; of a recovery it is not used.
    Append append;
    /// Of a recovery, what has come so far.
    std::vector<Entry> entries;
    std::uint64_t after = 0;
    bool recovers = false;
    LocalTime began{}, heard{};
  };
  using Asked = std::map<std::uint64_t, Call>;

  static NodeId store_of(Ctx& ctx);
  void recover_next(Ctx& ctx);
  void ask(Ctx& ctx, std::uint64_t request, const Call& call);
  void finish_recovery(Ctx& ctx, const Call& call);
  void fail(Ctx& ctx, const Label& entity, JournalFailure why);
  void hear_store(Ctx& ctx);
  void drop(Ctx& ctx, Asked::iterator call);
  Asked::iterator call_of(const Label& entity);

  std::map<Label, Open> open_;
  Asked calls_;
  /// Entities that wait until fewer recover.
  std::deque<Label> waiting_;
  std::uint32_t recovering_ = 0;
  /// Entities of which it was told that they have two writers.
  std::set<Label> doubled_;
  bool store_is_silent_ = false;
  LocalTime told_silent_{};
  std::uint64_t stopped_ = 0;
};

}  // namespace netsplit::journaling

namespace netsplit {
using journaling::Journal;
}  // namespace netsplit
