#include "sim/protocols/actor_system/actor_system.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/services/request_connections.hpp"

namespace netsplit::actor_system {

static_assert(Protocol<ActorSystem>);

using actors::ActorNumber;
using actors::Envelope;
using Asker = acting::Task::Asker;

namespace {

/// By Unheard.
constexpr Text kUnheard[] = {
    {"there is no actor at that path", "no hay ningún actor en esa ruta"},
    {"that actor was stopped; the new actor at its path has a different reference",
     "ese actor se detuvo; el nuevo actor de su ruta tiene otra referencia"},
    {"its supervisor has stopped that actor", "su supervisor ha detenido a ese actor"},
    {"the actors at that path accept messages only from their parent",
     "los actores de esa ruta solo aceptan mensajes de su padre"},
    {"that actor is waiting for its restart, and its stash is full (restart-stash-capacity)",
     "ese actor espera su reinicio y ya no admite más mensajes en espera (restart-stash-capacity)"}};
constexpr Text kRefuses{"a mailbox is full with {} messages, so new messages are refused",
                        "un buzón está lleno con {} mensajes, así que se rechazan los nuevos"};
constexpr Text kRefused{"meanwhile {0} {0:message was|messages were} refused",
                        "entretanto se {0:rechazó|rechazaron} {0} {0:mensaje|mensajes}"};
constexpr Text kLostAndRefused{
    "meanwhile {0} {0:message was|messages were} lost and {1} refused",
    "entretanto se {0:perdió|perdieron} {0} {0:mensaje|mensajes} y se {1:rechazó|rechazaron} {1}"};
constexpr Text kNoServer{"that node does not serve requests: list in `calls` nodes that run a `server`",
                         "ese nodo no atiende peticiones: indique en `calls` nodos con un `server`"};

constexpr Text kBadgeActor{"actor", "actor"};
constexpr Text kBadgeActors{"actors", "actores"};
constexpr Text kBadgeMailboxes{"in mailboxes", "en buzones"};
constexpr Text kBadgeThreads{"busy threads", "hilos ocupados"};
constexpr Text kBadgeRestarts{"restarts", "reinicios"};
constexpr Text kBadgeBreakerStates[] = {
    {"closed", "cerrado"}, {"open", "abierto"}, {"half-open", "semiabierto"}};

}  // namespace

void ActorSystem::Config::fields(Fields<Config>& f) {
  f("threads", &Config::threads,
    {"threads of the default dispatcher: messages handled at a time",
     "hilos del dispatcher común: mensajes que se atienden a la vez"})
      .at_least(1)
      .at_most(100'000)
      .may_raise();
  f("throughput", &Config::throughput,
    {"messages that an actor may handle in a row while others wait for a thread",
     "mensajes seguidos que puede atender un actor mientras otros esperan un hilo"})
      .at_least(1);
}

void ActorSystem::on_start(Ctx& ctx) {
  // Answers to what was asked before a crash must not meet a number in use.
  next_call_ = ctx.random().next() >> 1;
  dispatchers_.emplace_back(Label("default"), ctx.config().threads, ctx.config().throughput);
}

void ActorSystem::on_configured(Ctx& ctx) {
  dispatchers_[0].set_threads(ctx.config().threads);
  give_threads(ctx, 0);
}

std::size_t ActorSystem::find(const Label& path) const {
  const auto found = std::find_if(kinds_.begin(), kinds_.end(),
                                  [&](const Kind& k) { return k.lives && k.settings.path == path; });
  return static_cast<std::size_t>(found - kinds_.begin());
}

std::size_t ActorSystem::front() const {
  const auto found = std::find_if(kinds_.begin(), kinds_.end(),
                                  [](const Kind& k) { return k.lives && k.settings.parent.empty(); });
  return static_cast<std::size_t>(found - kinds_.begin());
}

std::size_t ActorSystem::dispatcher_for(const acting::Kind& settings) {
  const auto* own = std::get_if<acting::OwnDispatcher>(&settings.dispatcher);
  if (own == nullptr) return 0;
  for (std::size_t d = 1; d < dispatchers_.size(); ++d) {
    if (dispatchers_[d].name() != settings.path) continue;
    dispatchers_[d].set_threads(own->threads);
    return d;
  }
  dispatchers_.emplace_back(settings.path, own->threads);
  return dispatchers_.size() - 1;
}

/// Other settings count from the next message on; the dispatcher and the number of instances from the next
/// start.
void ActorSystem::on_request(Ctx& ctx, const acting::RunActors& run) {
  const std::size_t before = find(run.kind.path);
  const std::size_t dispatcher = dispatcher_for(run.kind);
  if (before == kinds_.size()) {
    const std::uint32_t at_once = run.kind.parent.empty() ? run.kind.instances : 0;
    kinds_.push_back({.settings = run.kind,
                      .uid = run.uid,
                      .dispatcher = dispatcher,
                      .actors = std::vector<Actor>(at_once),
                      .left = at_once});
    targets::tell_of_wrong<serving::Port>(ctx, run.kind.calls, kNoServer);
    return;
  }
  INVARIANT(kinds_[before].uid == run.uid,
            Text{"two kinds of actors have the same path: give one of them a different `path`",
                 "dos clases de actores tienen la misma ruta: dele a una otro `path`"});
  if (run.kind.failures != kinds_[before].settings.failures) ctx.wrote(kFailure, {.label = run.kind.path});
  const std::uint32_t instances = kinds_[before].settings.instances;
  kinds_[before].settings = run.kind;
  kinds_[before].settings.instances = instances;
  give_threads(ctx, kinds_[before].dispatcher);
}

void ActorSystem::on_request(Ctx& ctx, const acting::StopActors& stop) {
  const std::size_t place = find(stop.path);
  if (place == kinds_.size()) return;
  kinds_[place].lives = false;
  for (std::size_t i = 0; i < kinds_[place].actors.size(); ++i) {
    empty(ctx, kinds_[place].actors[i]);
    stop_children(ctx, number_of(place, i));
  }
}

void ActorSystem::on_message(Ctx& ctx, NodeId from, const acting::Tell& tell) {
  const std::size_t place = find(tell.path);
  if (place == kinds_.size()) return drop(ctx, from, tell.path, Unheard::nobody_there);
  if (!kinds_[place].settings.parent.empty()) return drop(ctx, from, tell.path, Unheard::a_child);
  const actors::ActorRef to{ctx.self(), tell.path, tell.uid}, lives{ctx.self(), tell.path, kinds_[place].uid};
  if (!to.reaches(lives)) return drop(ctx, from, tell.path, Unheard::another_one);
  put(ctx, place, {{from}, tell.parcel, ctx.now()});
}

void ActorSystem::on_message(Ctx& ctx, NodeId from, const acting::Identify& identify) {
  const std::size_t place = find(identify.path);
  if (place < kinds_.size() && kinds_[place].settings.parent.empty())
    ctx.send(from, acting::ActorIdentity{identify.path, kinds_[place].uid});
}

void ActorSystem::on_message(Ctx& ctx, NodeId from, const serving::Request& request) {
  const Parcel task =
      Parcel::of(acting::Task{.number = request.number, .key = request.number, .asker = Asker::load});
  const std::size_t place = front();
  if (place < kinds_.size()) put(ctx, place, {{from}, task, ctx.now()});
  else serving::reply(ctx, from, serving::Reply{request.number, serving::Result::refused});
}

void ActorSystem::on_message(Ctx& ctx, NodeId from, const serving::Check& check) {
  const std::size_t place = front();
  if (!check.deep || place == kinds_.size())
    return serving::reply(ctx, from, serving::Checked{check.number, place < kinds_.size()});
  const acting::Task task{.number = check.number, .key = check.number, .asker = Asker::balancer};
  put(ctx, place, {{from}, Parcel::of(task), ctx.now()});
}

void ActorSystem::on_message(Ctx& ctx, NodeId from, const serving::AskLoad&) {
  std::size_t busy = 0;
  for (const actors::Dispatcher& dispatcher : dispatchers_) busy += dispatcher.busy();
  ctx.send(from, serving::LoadIs{static_cast<std::uint32_t>(waiting_ + busy)});
}

void ActorSystem::put(Ctx& ctx, std::size_t place, Envelope envelope) {
  const std::size_t instance = task_of(envelope).key % kinds_[place].actors.size();
  put(ctx, place, instance, std::move(envelope));
}

void ActorSystem::put(Ctx& ctx, std::size_t place, std::size_t instance, Envelope envelope) {
  Kind& kind = kinds_[place];
  const acting::Task& task = task_of(envelope);
  const NodeId sender = envelope.sender.node;
  Actor& actor = kind.actors[instance];
  if (is_gone(actor)) return drop(ctx, sender, kind.settings.path, Unheard::stopped);
  if (actor.mailbox.size() >= room_while_away(kind, actor))
    return drop(ctx, sender, kind.settings.path, Unheard::stash_full);
  if (kind.settings.deduplicates && task.settled > 0 &&
      durable.handled[{kind.settings.path, sender}].has(task.number)) {
    ++durable.repeats;
    return answer(ctx, envelope, serving::Result::ok);
  }
  ctx.measure(1, static_cast<std::int64_t>(actor.mailbox.size()));
  envelope.job = ++messages_;
  const causes::Which which = which_actor(number_of(place, instance));
  ctx.wait(kActor, envelope.job, which);
  if (const auto lost = actor.mailbox.put(std::move(envelope), kind.settings.mailbox)) {
    const auto scope = ctx.take(kActor, lost->envelope.job, which);
    ctx.release(kActor, lost->envelope.job);
    ctx.refuse(kActor, which);
    lose(ctx, kind, actor, *lost);
  } else {
    ++waiting_;
  }
  if (actor.state == State::idle) submit(ctx, number_of(place, instance));
}

void ActorSystem::lose(Ctx& ctx, Kind& kind, Actor& actor, const actors::Mailbox::Lost& lost) {
  if (kind.full == 0) {
    kind.lost = kind.refused = 0;
    const MailboxFull full{kind.settings.path, static_cast<std::uint32_t>(actor.mailbox.size())};
    if (lost.tells_sender) ctx.mark(full, {.says = say(kRefuses, full.waiting)});
    else ctx.mark(full);
  }
  if (!actor.was_full) ++kind.full;
  actor.was_full = true;
  ++kind.lost;
  if (!lost.tells_sender) return;
  ++kind.refused;
  answer(ctx, lost.envelope, serving::Result::refused);
}

void ActorSystem::tell_of_room(Ctx& ctx, const Kind& kind) {
  const MailboxRoom room{kind.settings.path, kind.lost};
  if (kind.refused == 0) return ctx.mark(room);
  const UserText reason =
      kind.refused == kind.lost
          ? say(kRefused, count_text(static_cast<std::int64_t>(kind.refused)))
          : say(kLostAndRefused, count_text(static_cast<std::int64_t>(kind.lost - kind.refused)),
                count_text(static_cast<std::int64_t>(kind.refused)));
  ctx.mark(room, {.says = reason});
}

void ActorSystem::answer(Ctx& ctx, const Envelope& envelope, serving::Result result) const {
  const acting::Task& task = task_of(envelope);
  const NodeId to = envelope.sender.node;
  switch (task.asker) {
    case Asker::client: return ctx.send(to, acting::Answer{task.number, result});
    case Asker::load: return serving::reply(ctx, to, serving::Reply{task.number, result});
    case Asker::balancer:
      return serving::reply(ctx, to, serving::Checked{task.number, result == serving::Result::ok});
  }
}

void ActorSystem::drop(Ctx& ctx, NodeId sender, const Label& path, Unheard why) {
  ctx.decide(kDeadLetter, {.label = path});
  ctx.add(kDeadLetters, 1);
  if (unheard_.insert({sender, path, why}).second)
    ctx.mark(DeadLetter{sender, path}, {.says = say(kUnheard[static_cast<std::size_t>(why)])});
}

/// What waits for that actor is a dead letter.
void ActorSystem::empty(Ctx& ctx, Actor& actor) {
  if (actor.mailbox.empty()) return;
  waiting_ -= actor.mailbox.size();
  ctx.add(kDeadLetters, static_cast<std::int64_t>(actor.mailbox.size()));
  while (ctx.records_causes() && !actor.mailbox.empty()) ctx.release(kActor, actor.mailbox.take().job);
  actor.mailbox = {};
}

std::size_t ActorSystem::alive(const Kind& kind) {
  return static_cast<std::size_t>(std::ranges::count_if(kind.actors, [](const Actor& actor) {
    return !is_gone(actor) && actor.then.value_or(actor.state) != State::away;
  }));
}

/// Parents and children show how many live. Other kinds compete for threads.
void ActorSystem::show_kinds(const std::vector<const Kind*>& kinds, Badge& b) const {
  const bool has_children =
      std::ranges::any_of(kinds, [](const Kind* k) { return !k->settings.parent.empty(); });
  b.headings(kBadgeActors, has_children ? Text{"alive", "vivos"} : Text{"threads", "hilos"});
  for (const Kind* const kind : kinds) {
    const auto busy = std::ranges::count(kind->actors, State::busy, &Actor::state);
    b.row({.name = Value::text(kind->settings.path.text()),
           .value = has_children
                        ? Value::count(static_cast<std::int64_t>(alive(*kind)))
                        : Value::text(fmt::format("{}/{}", busy, dispatchers_[kind->dispatcher].threads()))});
  }
  if (has_children) b.count(kBadgeRestarts, restarts_);
  else b.count(kBadgeMailboxes, waiting_);
}

void ActorSystem::show_kind(const Kind& kind, Badge& b) const {
  if (durable.effects > 0) {
    b.stored({"handled", "atendidos"}, durable.effects);
    if (kind.settings.deduplicates) b.count({"repeats", "repetidos"}, durable.repeats);
    return;
  }
  const bool is_guarded = std::holds_alternative<resilience::BreakerSettings>(kind.settings.breaker);
  const auto broken = static_cast<std::size_t>(std::ranges::count(kind.actors, true, &Actor::is_broken));
  const std::size_t failed = kind.actors.size() - alive(kind) + broken;
  const bool can_fail = kind.settings.failures.value > 0 || restarts_ > 0 || failed > 0;
  if (kind.settings.instances == 1 && !is_guarded && !can_fail) {
    b.value(kBadgeActor, Value::text(kind.settings.path.text()));
    return b.count(kBadgeMailboxes, waiting_);
  }
  b.bar(kBadgeMailboxes, waiting_);
  if (can_fail && !is_guarded) b.count({"actors alive", "actores vivos"}, alive(kind));
  else b.count(kBadgeThreads, dispatchers_[kind.dispatcher].busy());
  if (is_guarded)
    b.value({"breaker", "circuito"}, kBadgeBreakerStates[static_cast<std::size_t>(kind.breaker.state())]);
  else if (can_fail && failed == 0) b.count(kBadgeRestarts, restarts_);
  else b.harm({"failed actors", "actores caídos"}, failed);
}

void ActorSystem::badge(const ActorSystem& self, Badge& b) {
  std::vector<const Kind*> kinds;
  for (const Kind& kind : self.kinds_)
    if (kind.lives) kinds.push_back(&kind);
  for (const Kind* const kind : kinds) {
    const std::size_t living = alive(*kind);
    const bool has_failed =
        living < kind->actors.size() || std::ranges::any_of(kind->actors, &Actor::is_broken);
    b.part({kind->settings.path.text(), has_failed ? Text{"failure", "fallo"} : Text{"runs", "en marcha"},
            has_failed, living, kind->settings.parent.text()});
  }
  for (const Kind* const kind : kinds)
    if (kind->breaker.state() == resilience::CircuitBreaker::State::open && b.timers().empty())
      resilience::show_open_breaker(Timer::reset,
                                    std::get_if<resilience::BreakerSettings>(&kind->settings.breaker), b);
  if (kinds.empty()) b.value(kBadgeActor, Text{"none", "ninguno"});
  else if (kinds.size() == 1) self.show_kind(*kinds.front(), b);
  else self.show_kinds(kinds, b);
}

void ActorSystem::observe(Observed<ActorSystem>& o) {
  o.number("waiting", [](const ActorSystem& s) { return s.waiting_; },
           {"messages in all mailboxes", "mensajes en todos los buzones"});
  o.number("actors",
           [](const ActorSystem& s) {
             std::uint32_t left = 0;
             for (const Kind& kind : s.kinds_) left += kind.lives ? kind.left : 0;
             return left;
           },
           {"running actors", "actores en marcha"});
  o.number("threads-busy",
           [](const ActorSystem& s) {
             std::size_t busy = 0;
             for (const actors::Dispatcher& dispatcher : s.dispatchers_) busy += dispatcher.busy();
             return busy;
           },
           {"threads that are busy or blocked on a call", "hilos ocupados o bloqueados en una llamada"});
}

void ActorSystem::views(Views<ActorSystem>& v) {
  v.table("actors", {"the kinds of actors on this node", "las clases de actores de este nodo"})
      .column("path", ValueType::word, {"the path of the actors", "la ruta de los actores"})
      .column("live", ValueType::number, {"running actors", "actores en marcha"})
      .column("busy", ValueType::number, {"actors that hold a thread", "actores que ocupan un hilo"})
      .column("waiting", ValueType::number, {"messages in their mailboxes", "mensajes en sus buzones"})
      .column("breaker", ValueType::word, {"their circuit breaker", "su circuit breaker"})
      .rows([](const ActorSystem& s, ViewRows& rows) {
        constexpr std::string_view states[] = {"closed", "open", "half-open"};
        for (const Kind& kind : s.kinds_) {
          if (!kind.lives) continue;
          std::size_t waiting = 0, busy = 0;
          for (const Actor& actor : kind.actors) {
            waiting += actor.mailbox.size();
            busy += actor.state == State::busy ? 1 : 0;
          }
          const bool guarded = std::holds_alternative<resilience::BreakerSettings>(kind.settings.breaker);
          rows.add(kind.settings.path.text(), kind.left, busy, waiting,
                   guarded ? states[static_cast<std::size_t>(kind.breaker.state())] : std::string_view("-"));
        }
      });
}

}  // namespace netsplit::actor_system

namespace netsplit::protocols {
ProtocolInfo actor_system() { return describe<ActorSystem>(); }
}  // namespace netsplit::protocols
