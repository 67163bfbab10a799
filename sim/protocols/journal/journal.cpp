#include "sim/protocols/journal/journal.hpp"

#include <algorithm>
#include <utility>

namespace netsplit::journaling {

static_assert(Protocol<Journal>);

namespace {

constexpr Text kNoStoreThere{
    "that node has no journal-store, so no event is ever stored: name a node that has one",
    "ese nodo no tiene un journal-store, así que nunca se guarda ningún evento: indique un nodo que lo tenga"};

}  // namespace

void TwoWriters::fields(Fields<TwoWriters>& f) {
  f("entity", &TwoWriters::entity, {"the entity", "la entidad"});
  f("other", &TwoWriters::other,
    {"the node where the other instance runs or ran", "el nodo donde está o estaba la otra instancia"});
}
void Revived::fields(Fields<Revived>& f) {
  f("entity", &Revived::entity, {"the entity", "la entidad"});
  f("count", &Revived::count, {"events so far", "eventos hasta ahora"});
  f("former", &Revived::former, {"the entity's previous node", "el nodo anterior de la entidad"});
}
void OldWriter::fields(Fields<OldWriter>& f) {
  f("entity", &OldWriter::entity, {"the entity", "la entidad"});
  f("count", &OldWriter::count, {"number of events", "número de eventos"});
}
void StoreSilent::fields(Fields<StoreSilent>& f) {
  f("entity", &StoreSilent::entity, {"the first entity that stops", "la primera entidad que se detiene"});
}
void StoreBack::fields(Fields<StoreBack>& f) {
  f("stopped", &StoreBack::stopped, {"entities that have stopped", "entidades que se han detenido"});
}

void Journal::Config::fields(Fields<Config>& f) {
  using std::chrono::milliseconds;
  f("store", &Config::store,
    {"the node that stores the journal; default: this node if it has a journal-store, otherwise the "
     "first node that has one",
     "el nodo que almacena el diario; por defecto, este nodo si tiene un journal-store y, si no, el "
     "primero que lo tenga"})
      .sends_to(StorePort::name);
  f("call-timeout", &Config::call_timeout,
    {"time after which an unconfirmed event counts as failed and its entity stops",
     "tiempo tras el que un evento sin confirmar se da por fallido y su entidad se detiene"})
      .at_least(milliseconds{1})
      .awaits_answer()
      .may_raise();
  f("recovery-event-timeout", &Config::recovery_event_timeout,
    {"time without progress after which a replay counts as failed",
     "tiempo sin avances tras el que una relectura se da por fallida"})
      .at_least(milliseconds{1})
      .may_raise();
  f("max-concurrent-recoveries", &Config::max_concurrent_recoveries,
    {"maximum number of entities that recover at once; the others wait",
     "máximo de entidades que se recuperan a la vez; las demás esperan"})
      .at_least(1)
      .tunable();
  f.word("replay-filter", &Config::replay_filter, kFilterModes,
         {"how to handle events that an old writer wrote while a newer one was active",
          "qué hacer con los eventos que escribió un escritor antiguo cuando ya había otro más nuevo"});
  f("retry", &Config::retry,
    {"time after which a request to the store is resent",
     "tiempo tras el que se reenvía una petición al almacén"})
      .at_least(milliseconds{1})
      .may_lower();
}

std::vector<UserText> Journal::advise(const Config& config, const Surroundings& around) {
  if (!config.store.empty() || around.count < 2 || !around.deployment->serves(around.first, StorePort::name))
    return {};
  return {
      {"each node uses its own journal-store, so an entity that moves does not find its events. Name one node in \"store\"",
       "cada nodo usa su propio journal-store, así que una entidad que se traslada no encuentra sus eventos. Nombre un solo nodo en \"store\""}};
}

std::vector<UserText> Journal::refuse(const Config& config, const Surroundings&) {
  if (config.store.size() < 2) return {};
  return {{"a journal has one store: name one node in \"store\", not several",
           "un diario tiene un solo almacén: ponga un nodo en \"store\", no varios"}};
}

NodeId Journal::store_of(Ctx& ctx) {
  if (!ctx.config().store.empty()) return ctx.config().store.front();
  const Peers stores = ctx.peers<StorePort>();
  if (stores.empty()) return kNobody;
  return std::binary_search(stores.begin(), stores.end(), ctx.self()) ? ctx.self() : stores.front();
}

void Journal::on_start(Ctx& ctx) {
  // Where nobody has one a warning says so before the run.
  if (!ctx.peers<StorePort>().empty())
    targets::tell_of_wrong<StorePort>(ctx, ctx.config().store, kNoStoreThere);
}

void Journal::on_request(Ctx& ctx, const RecoverEntity& request) {
  waiting_.push_back(request.entity);
  recover_next(ctx);
}

void Journal::recover_next(Ctx& ctx) {
  while (!waiting_.empty() && recovering_ < ctx.config().max_concurrent_recoveries) {
    const Label entity = waiting_.front();
    waiting_.pop_front();
    ++recovering_;
    const std::uint64_t request = ++durable.requests;
    ask(ctx, request,
        calls_[request] = {.entity = entity, .recovers = true, .began = ctx.now(), .heard = ctx.now()});
  }
}

void Journal::on_request(Ctx& ctx, const PersistEvent& event) {
  const auto open = open_.find(event.entity);
  INVARIANT(open != open_.end(), Text{"an entity persists an event before it has recovered",
                                      "una entidad guarda un evento antes de recuperarse"});
  const std::uint64_t request = ++durable.requests;
  Call call{.entity = event.entity, .began = ctx.now(), .heard = ctx.now()};
  call.append = {request, event.entity, ++open->second.sequence, open->second.writer, false, event.parcel};
  ask(ctx, request, calls_[request] = std::move(call));
}

/// As in Pekko, an entity whose snapshot was lost goes on without it.
void Journal::on_request(Ctx& ctx, const SaveSnapshot& snapshot) {
  const auto open = open_.find(snapshot.entity);
  const NodeId store = store_of(ctx);
  if (open == open_.end() || store == kNobody) return;
  ctx.send(store, Append{++durable.requests, snapshot.entity, open->second.sequence, open->second.writer,
                         true, snapshot.parcel});
}

void Journal::on_request(Ctx& ctx, const ReleaseJournal& request) {
  open_.erase(request.entity);
  std::erase(waiting_, request.entity);
  if (const auto call = call_of(request.entity); call != calls_.end()) drop(ctx, call);
}

Journal::Asked::iterator Journal::call_of(const Label& entity) {
  return std::find_if(calls_.begin(), calls_.end(),
                      [&](const auto& call) { return call.second.entity == entity; });
}

void Journal::ask(Ctx& ctx, std::uint64_t request, const Call& call) {
  ctx.arm(Timer::retry, ctx.config().retry, About{request});
  const NodeId store = store_of(ctx);
  if (store == kNobody) return;
  if (call.recovers) ctx.send(store, Replay{request, call.entity, call.after});
  else ctx.send(store, call.append);
}

void Journal::on_timer(Ctx& ctx, Timer, About request) {
  const auto call = calls_.find(request.value);
  if (call == calls_.end()) return;
  const Config& config = ctx.config();
  const Duration patience = call->second.recovers ? config.recovery_event_timeout : config.call_timeout;
  if (ctx.now() - call->second.heard < patience) return ask(ctx, call->first, call->second);
  const Label entity = call->second.entity;
  const bool is_new = !std::exchange(store_is_silent_, true);
  if (is_new) stopped_ = 0;
  if (is_new || ctx.now() - told_silent_ >= std::chrono::minutes{1}) {
    told_silent_ = ctx.now();
    if (const NodeId store = store_of(ctx); store != kNobody) {
      ctx.missing(store, call->second.heard);
      ctx.mark(StoreSilent{entity});
    } else {
      ctx.mark(StoreSilent{entity},
               {.says = {"no node has a journal-store", "ningún nodo tiene un journal-store"}});
    }
  }
  drop(ctx, call);
  fail(ctx, entity, JournalFailure::unreachable);
}

void Journal::drop(Ctx& ctx, Asked::iterator call) {
  ctx.disarm(Timer::retry, About{call->first});
  const bool recovered = call->second.recovers;
  calls_.erase(call);
  if (!recovered) return;
  --recovering_;
  recover_next(ctx);
}

void Journal::fail(Ctx& ctx, const Label& entity, JournalFailure why) {
  ++stopped_;
  open_.erase(entity);
  ctx.add(1, 1);
  ctx.indicate(JournalFailed{entity, why});
}

void Journal::hear_store(Ctx& ctx) {
  if (std::exchange(store_is_silent_, false)) ctx.mark(StoreBack{stopped_});
}

void Journal::on_message(Ctx& ctx, NodeId, const Appended& appended) {
  hear_store(ctx);
  const auto call = calls_.find(appended.request);
  if (call == calls_.end()) return;
  const Label entity = call->second.entity;
  ctx.measure(0, ctx.now() - call->second.began);
  drop(ctx, call);
  ctx.indicate(EventPersisted{entity});
}

void Journal::on_message(Ctx& ctx, NodeId, const NumberTaken& taken) {
  hear_store(ctx);
  const auto call = calls_.find(taken.request);
  if (call == calls_.end()) return;
  const Label entity = call->second.entity;
  if (doubled_.insert(entity).second) ctx.mark(TwoWriters{entity, taken.by});
  drop(ctx, call);
  fail(ctx, entity, JournalFailure::taken);
}

void Journal::on_message(Ctx& ctx, NodeId, const Replayed& page) {
  hear_store(ctx);
  const auto found = calls_.find(page.request);
  // A page that was asked for twice comes twice.
  if (found == calls_.end() || found->second.after != page.after) return;
  Call& call = found->second;
  call.heard = ctx.now();
  call.entries.append_range(page.entries);
  if (!page.is_last && !page.entries.empty()) {
    call.after = page.entries.back().sequence;
    return ask(ctx, page.request, call);
  }
  const Call done = std::move(call);
  drop(ctx, found);
  finish_recovery(ctx, done);
}

void Journal::finish_recovery(Ctx& ctx, const Call& call) {
  const FilterMode mode = ctx.config().replay_filter;
  const bool has_snapshot = !call.entries.empty() && call.entries.front().is_snapshot;
  const std::size_t first = has_snapshot ? 1 : 0;
  std::vector<Stamp> stamps;
  stamps.reserve(call.entries.size());
  for (std::size_t i = first; i < call.entries.size(); ++i)
    stamps.push_back({call.entries[i].sequence, call.entries[i].writer});
  const std::vector<bool> stands =
      mode == FilterMode::off ? std::vector<bool>(stamps.size(), true) : standing_events(stamps);
  const auto old = static_cast<std::uint64_t>(std::count(stands.begin(), stands.end(), false));
  if (old != 0) {
    static constexpr Text kDone[] = {
        {"an older instance of the entity wrote them, so they are discarded",
         "los escribió una instancia anterior de la entidad, así que se descartan"},
        {"the recovery fails", "la recuperación falla"},
        {"they are replayed all the same", "se repiten igualmente"}};
    const Text& done = kDone[static_cast<std::size_t>(mode)];
    ctx.mark(OldWriter{call.entity, old}, {.says = {std::string(done.en), std::string(done.es)}});
    if (mode == FilterMode::fail) return fail(ctx, call.entity, JournalFailure::corrupt);
  }
  EntityRecovered recovered{call.entity, has_snapshot ? call.entries.front().parcel : Parcel{}, {}};
  recovered.events.reserve(stamps.size());
  for (std::size_t i = 0; i < stamps.size(); ++i)
    if (stands[i] || mode == FilterMode::warn) recovered.events.push_back(call.entries[first + i].parcel);
  if (mode == FilterMode::repair_by_discard_old) ctx.add(0, static_cast<std::int64_t>(old));
  const std::uint64_t last = call.entries.empty() ? 0 : call.entries.back().sequence;
  if (const NodeId former = last == 0 ? ctx.self() : call.entries.back().writer.node; former != ctx.self())
    ctx.mark(Revived{call.entity, last, former});
  open_[call.entity] = {{ctx.self(), ++durable.lives}, last};
  ctx.measure(1, ctx.now() - call.began);
  ctx.indicate(recovered);
}

void Journal::observe(Observed<Journal>& o) {
  o.number("recovering", [](const Journal& j) { return j.recovering_ + j.waiting_.size(); },
           {"entities that are being recovered, or wait for it",
            "entidades que se están recuperando, o que esperan para ello"});
  o.number("persisting", [](const Journal& j) { return j.calls_.size() - j.recovering_; },
           {"events that are not confirmed yet", "eventos aún sin confirmar"});
}

}  // namespace netsplit::journaling

namespace netsplit::protocols {
ProtocolInfo journal() { return describe<Journal>(); }
}  // namespace netsplit::protocols
