#include "sim/protocols/replicated_data/replicated_data.hpp"

#include <algorithm>

#include "sim/base/say.hpp"

namespace netsplit::replicated_data {

static_assert(Protocol<ReplicatedData>);

namespace {

constexpr Text kWhichKey{"the key", "la clave"};
constexpr Text kWhichEntry{"the entry, if the key holds a map", "la entrada, si la clave contiene un mapa"};
constexpr Text kWhichElement{"the element", "el elemento"};
constexpr Text kTooMany{
    "{} asks for {} replicas, and {} nodes run replicated-data: no such operation ever succeeds. Write at most {}",
    "{} pide {} réplicas, y hay {} nodos con replicated-data: ninguna operación así saldrá bien. Escriba como mucho "
    "{}"};

template <class Level>
void refuse_too_many(const Level& level, std::string_view setting, std::uint32_t nodes,
                     std::vector<UserText>& refusals) {
  if (const std::uint32_t wanted = needed(level, nodes); wanted > nodes)
    refusals.push_back(say(kTooMany, setting, wanted, nodes, nodes));
}

}  // namespace

std::size_t Write::wire_bytes() const {
  const auto* const whole = std::get_if<Shared<Envelope>>(&what);
  return 82 + (whole != nullptr ? (*whole)->bytes() : std::get<DeltaEnvelope>(what).bytes());
}
std::size_t Deltas::wire_bytes() const {
  std::size_t bytes = 66;
  for (const KeyedDelta& one : deltas) bytes += sizeof(Label) + one.delta.bytes();
  return bytes;
}
std::size_t Gossip::wire_bytes() const {
  std::size_t bytes = 17;
  for (const auto& [key, envelope] : values) bytes += sizeof(Label) + envelope->bytes();
  return bytes;
}

void SwitchOn::fields(Fields<SwitchOn>& f) { f("key", &SwitchOn::key, kWhichKey).required(); }
void Increment::fields(Fields<Increment>& f) {
  f("key", &Increment::key, kWhichKey).required();
  f("entry", &Increment::entry, kWhichEntry);
  f("by", &Increment::by, {"the amount; a negative amount decrements", "la cantidad; si es negativa, resta"});
  f.word("as", &Increment::as, as_words,
         {"the type of a new key; with an entry, a pn-counter-map",
          "el tipo de una clave nueva; con una entrada, un pn-counter-map"});
}
void Add::fields(Fields<Add>& f) {
  f("key", &Add::key, kWhichKey).required();
  f("element", &Add::element, kWhichElement).required();
  f("entry", &Add::entry, kWhichEntry);
  f.word(
      "as", &Add::as, as_words,
      {"the type of a new key; with an entry, a map of such sets: an or-multi-map or an or-map",
       "el tipo de una clave nueva; con una entrada, un mapa de esos conjuntos: un or-multi-map o un or-map"});
}
void Remove::fields(Fields<Remove>& f) {
  f("key", &Remove::key, kWhichKey).required();
  f("element", &Remove::element, kWhichElement);
  f("entry", &Remove::entry,
    {"the entry, if the key holds a map; without an element, the whole entry is removed",
     "la entrada, si la clave contiene un mapa; si no se indica un elemento, se quita entera"});
}
void Assign::fields(Fields<Assign>& f) {
  f("key", &Assign::key, kWhichKey).required();
  f("value", &Assign::value, {"the value to write", "el valor que se escribe"}).required();
  f("entry", &Assign::entry, kWhichEntry);
}
void Delete::fields(Fields<Delete>& f) { f("key", &Delete::key, kWhichKey).required(); }
void Look::fields(Fields<Look>& f) { f("key", &Look::key, kWhichKey).required(); }

void ReplicatedData::Config::fields(Fields<Config>& f) {
  using std::chrono::milliseconds;
  f("write-level", &Config::write_level,
    {"how many replicas must have a change before it is confirmed",
     "cuántas réplicas deben tener un cambio para confirmarlo"})
      .compared()
      .may_become("majority");
  f("read-level", &Config::read_level,
    {"how many replicas a read merges", "cuántas réplicas fusiona una lectura"})
      .may_become("majority");
  f("timeout", &Config::timeout,
    {"how long an operation waits for replicas; after a fifth of this time, it also asks other replicas",
     "cuánto espera una operación a las réplicas; pasada la quinta parte de ese tiempo, pregunta "
     "también a otras"})
      .at_least(milliseconds{1})
      .may_raise();
  f("gossip-interval", &Config::gossip_interval,
    {"time between comparisons with another replica; rounds of deltas use a fifth of this time, but "
     "at least 200ms",
     "tiempo entre comparaciones con otra réplica; entre rondas de deltas pasa la quinta parte, con "
     "un mínimo de 200ms"})
      .synonyms("sync, sync-interval, interval")
      .at_least(milliseconds{1})
      .may_lower();
  f("max-delta-elements", &Config::max_delta_elements,
    {"maximum number of keys in one gossip message", "número máximo de claves en un mensaje de rumores"})
      .at_least(1)
      .may_raise();
  f("delta-crdt", &Config::delta_crdt,
    {"whether changes spread as deltas; otherwise gossip spreads whole values",
     "si los cambios se difunden como deltas; si no, como valores enteros, por rumores"});
  f("max-delta-size", &Config::max_delta_size,
    {"a delta with this many steps is replaced by the whole value",
     "un delta con este número de pasos se sustituye por el valor entero"})
      .at_least(1);
  f("pruning-interval", &Config::pruning_interval,
    {"time between checks for data left by removed members; 0: never",
     "tiempo entre búsquedas de datos de miembros eliminados; 0: nunca"});
  f("max-pruning-dissemination", &Config::max_pruning_dissemination,
    {"time from a member's removal until another member takes over its changes; time with an "
     "unreachable member does not count",
     "tiempo desde que se elimina un miembro hasta que otro asume sus cambios; no cuenta el tiempo "
     "con algún miembro inalcanzable"})
      .may_raise();
  f("pruning-marker-time-to-live", &Config::pruning_marker_time_to_live,
    {"how long a removed member's part is still pruned from values that arrive late; 0: 6 hours, or "
     "10 days for durable values",
     "durante cuánto tiempo se sigue quitando la parte de un miembro eliminado de los valores que "
     "llegan tarde; 0: 6 horas, o 10 días si son persistentes"})
      .may_raise();
  f("prefer-oldest", &Config::prefer_oldest,
    {"whether operations ask the oldest members first",
     "si las operaciones preguntan primero a los miembros más antiguos"});
  f("role", &Config::role,
    {"only these nodes have replicas; all of them by default. It is read when a node starts",
     "solo estos nodos tienen réplicas; por defecto, todos. Se lee al arrancar el nodo"})
      .filters_peers();
  f("durable", &Config::durable,
    {"whether the values survive a crash", "si los valores sobreviven a una caída"})
      .may_become("true");
}

std::vector<UserText> ReplicatedData::refuse(const Config& config, const Surroundings& around) {
  std::vector<UserText> refusals;
  const std::uint32_t replicas = config.role.empty()
                                     ? around.nodes
                                     : std::min(around.nodes, static_cast<std::uint32_t>(config.role.size()));
  refuse_too_many(config.write_level, "write-level", replicas, refusals);
  refuse_too_many(config.read_level, "read-level", replicas, refusals);
  return refusals;
}

void ReplicatedData::badge(const ReplicatedData& self, Badge& b) {
  b.digest(self.digest_);
  for (const auto& [key, held] : self.durable.values) {
    const std::optional<Data>& data = held.envelope->data;
    if (!data) continue;
    // The keys of register clients are numbers, which say nothing without a heading.
    if (key.text().find_first_not_of("0123456789") == std::string_view::npos)
      b.headings({"key", "clave"}, {"value", "valor"});
    // The counters of the only map get a row each: one row has no room for their names and values.
    const auto* const counters = std::get_if<PNCounterMap>(&*data);
    if (counters != nullptr && self.durable.values.size() == 1) {
      for (const auto& [entry, counter] : counters->entries())
        b.row({.name = Value::text(entry.text()), .value = Value::text(text_of(Data{counter}))});
      return;
    }
    BadgeRow row{.name = Value::text(key.text())};
    if (auto parts = parts_of(*data)) {
      row.entries = std::move(*parts);
    } else {
      row.value = Value::text(text_of(*data));
    }
    b.row(std::move(row));
  }
}

void ReplicatedData::observe(Observed<ReplicatedData>& o) {
  o.number("keys", [](const ReplicatedData& d) { return static_cast<std::int64_t>(d.durable.values.size()); },
           {"keys that it knows, including deleted ones", "claves que conoce, incluidas las borradas"});
  o.digest("digest", [](const ReplicatedData& d) { return static_cast<std::int64_t>(d.digest_ >> 1); },
           {"a digest of its values; equal values give equal digests",
            "un resumen (hash) de sus valores; si los valores coinciden, el resumen también"});
  o.number("elements", [](const ReplicatedData& d) { return d.tally_.elements; },
           {"total number of elements in its sets and entries in its maps",
            "número total de elementos de sus conjuntos y entradas de sus mapas"});
  o.number("total", [](const ReplicatedData& d) { return d.tally_.total; },
           {"the sum of its counters and of the numbers written; a flag that is on is 1",
            "la suma de sus contadores y de los números escritos; un indicador encendido es 1"});
  o.number("coordinates",
           [](const ReplicatedData& d) { return static_cast<std::int64_t>(d.operations_.size()); },
           {"operations that wait for replicas", "operaciones que esperan a réplicas"});
  o.digest("replica-digest",
           [](const ReplicatedData& d) {
             const bool has_replica = !d.replicators_.empty() && d.replicators_.front().is_on(d.self_.node);
             return has_replica ? static_cast<std::int64_t>(d.digest_ >> 1) : -1;
           },
           {"the digest, or -1 on a node outside `role`",
            "el resumen, o -1 en un nodo que no pertenece a `role`"});
}

void ReplicatedData::views(Views<ReplicatedData>& v) {
  v.table("values", {"the values in its replica", "los valores de su réplica"})
      .column("key", ValueType::word, {"the key", "la clave"})
      .column("type", ValueType::word, {"its type", "su tipo"})
      .column("value", ValueType::word, {"its visible value", "su valor visible"})
      .column("changed-by", ValueType::nodes,
              {"members whose changes it tracks separately", "miembros cuyos cambios guarda por separado"})
      .rows([](const ReplicatedData& d, ViewRows& rows) {
        for (const auto& [key, held] : d.durable.values) {
          const std::optional<Data>& data = held.envelope->data;
          NodeSet by;
          if (data)
            for (const UniqueAddress& id : modified_by(*data)) insert(by, id.node);
          rows.add(key.text(), data ? name_of(*data) : "deleted", data ? text_of(*data) : "", by);
        }
      });
}

void ReplicatedData::on_start(Ctx& ctx) {
  self_ = {ctx.self(), ctx.address(), ctx.uid()};
  replicators_.emplace_back(self_, ctx.now(), ctx.config().role);
  keeps_values_ = ctx.config().durable;
  std::erase_if(durable.values, [&](const auto& value) {
    const Held& held = value.second;
    return held.replicator == 0 ? !ctx.config().durable : !held.is_durable;
  });
  for (const auto& [key, held] : durable.values) {
    digest_ += held.part;
    tally_.elements += held.tally.elements;
    tally_.total += held.tally.total;
  }
  on_configured(ctx);
}

void ReplicatedData::on_configured(Ctx& ctx) {
  replicators_.front().prefers_oldest = ctx.config().prefer_oldest;
  replicators_.front().max_delta_elements = ctx.config().max_delta_elements;
  arm_timers(ctx);
}

void ReplicatedData::keep_apart(const KeysApart& keys) {
  const auto same = std::find_if(replicators_.begin() + 1, replicators_.end(),
                                 [&](const Replicator& r) { return r.role == keys.role; });
  const auto place = static_cast<std::uint8_t>(same - replicators_.begin());
  if (same == replicators_.end()) {
    Replicator& own = replicators_.emplace_back(self_, replicators_.front().calm_since, keys.role);
    own.prefers_oldest = keys.prefers_oldest;
    own.max_delta_elements = keys.max_delta_elements;
  }
  apart_.push_back({keys.begin, keys.is_durable, place});
  for (auto& [key, held] : durable.values) sort_in(key, held);
}

void ReplicatedData::arm_timers(Ctx& ctx) {
  const Config& config = ctx.config();
  ctx.arm_every(Timer::gossip, config.gossip_interval);
  const Duration least = std::chrono::milliseconds{200};
  if (config.delta_crdt)
    ctx.arm_every(Timer::deltas, std::max(config.gossip_interval / DeltaLog::kTimes, least));
  else ctx.disarm(Timer::deltas);
  if (config.pruning_interval > Duration{0}) ctx.arm_every(Timer::prune, config.pruning_interval);
  else ctx.disarm(Timer::prune);
}

void ReplicatedData::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::gossip: return for_each_replicator(ctx, [&](std::uint8_t place) { gossip(ctx, place); });
    case Timer::deltas:
      return for_each_replicator(ctx, [&](std::uint8_t place) { send_deltas(ctx, replicators_[place]); });
    case Timer::ask_others: return ask_others(ctx, subject.value);
    case Timer::late: return fall_short(ctx, take_out(ctx, subject.value));
    case Timer::prune: return for_each_replicator(ctx, [&](std::uint8_t place) { prune(ctx, place); });
  }
}

}  // namespace netsplit::replicated_data

namespace netsplit::protocols {
ProtocolInfo replicated_data() { return describe<ReplicatedData>(); }
}  // namespace netsplit::protocols
