#pragma once
// An actor system on a node: mailboxes, dispatchers whose threads handle what is in them, supervision, and
// calls to the world outside. The kinds of actors stand above it, as layers of their own. Source of the terms
// and defaults: Akka and Pekko.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/actor_system/marks.hpp"
#include "sim/protocols/actors/delivery.hpp"
#include "sim/protocols/actors/dispatcher.hpp"
#include "sim/protocols/services/acting.hpp"
#include "sim/protocols/services/serving.hpp"
#include "sim/protocols/services/wrong_target.hpp"

namespace netsplit::actor_system {

struct ActorSystem : acting::ActorHost {
  static constexpr std::string_view name = "actor-system";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr Appearance appearance{NodeRole::service};
  static constexpr Text about{
      "runs actors: mailboxes, dispatchers and supervision; actor kinds go above it in the stack",
      "ejecuta actores: buzones, dispatchers y supervisión; las clases de actores van encima en la pila"};
  static constexpr Guarantee guarantees[] = {
      {"at most once",
       {"A message that arrives is handled at most once. It can be lost because of a full mailbox, a "
        "failure or a crash, or because its path no longer has an actor.",
        "Un mensaje que llega se atiende como mucho una vez. Puede perderse por un buzón lleno, un fallo "
        "o una caída, o porque ya no hay ningún actor en su ruta."}},
      {"own threads",
       {"Actors with their own dispatcher never wait for actors of other dispatchers.",
        "Los actores con un dispatcher propio nunca esperan a los actores de otros dispatchers."}}};

  /// As pekko.actor.default-dispatcher on a machine with up to 8 processors.
  struct Config {
    std::uint32_t threads = 8;
    std::uint32_t throughput = 5;
    static void fields(Fields<Config>& f);
  };

  /// What the actors have done lasts, and with it the memory of the messages that brought it about, if they
  /// have one: by path and sender.
  struct Durable {
    std::map<std::pair<Label, NodeId>, actors::Deduplication> handled;
    /// For the badge: at-least-once messages that took effect, and their copies that were recognised.
    std::uint64_t effects = 0, repeats = 0;
  };
  Durable durable;

  static constexpr Need needs[] = {Need::user_above()};
  using Serves = List<acting::Port, serving::Port, serving::Replies>;
  using Calls = List<acting::Replies>;
  using Provides = List<acting::ActorHost>;
  using Marks = List<MailboxFull, MailboxRoom, ThreadsShort, ActorRestarted, ActorResumed, ActorStopped,
                     Escalated, BreakerOpened, BreakerClosed, DeadLetter, targets::WrongTarget>;
  enum class Timer : std::uint8_t { handled, call, restart, reset, thread };
  static constexpr std::string_view timer_names[] = {"handled", "call", "restart", "reset", "thread"};
  static constexpr Timer work_timers[] = {Timer::handled};
  enum Awaited : std::uint8_t { kActor, kThread, kRestart };
  static constexpr causes::Resource resources[] = {
      {.name = "actor",
       .says = {"the actor {label}", "el actor {label}"},
       .kind = causes::Resource::Kind::lock},
      {.name = "thread",
       .says = {"a thread of the dispatcher {label}", "un hilo del dispatcher {label}"},
       .capacity = "threads"},
      {.name = "restart",
       .says = {"the end of the back-off before a restart", "el fin de la espera previa a un reinicio"},
       .kind = causes::Resource::Kind::condition}};
  enum Remembered : std::uint8_t { kBreaker, kFailure, kDeadLetter };
  static constexpr causes::Stored stored[] = {
      {.name = "breaker",
       .says = {"the circuit breaker of {label} at {node} is open",
                "el circuit breaker de {label} en {node} está abierto"}},
      {.name = "failure",
       .says = {"the actor {label} of {node} fails, and loses its message",
                "el actor {label} de {node} falla y pierde su mensaje"}},
      {.name = "dead-letter",
       .says = {"no actor {label} of {node} takes the message",
                "ningún actor {label} de {node} acepta el mensaje"}}};
  static constexpr causes::Deadline deadlines[] = {{Timer::call}, {Timer::thread}};
  /// What the actors did, for who counts what was done again.
  static constexpr std::string_view history = "effect";
  static constexpr std::string_view spanish_history = "efectos";
  static constexpr std::string_view spanish_operations[] = {"efectos"};
  static constexpr std::string_view operations[] = {"do"};
  static constexpr Measure measures[] = {
      {"wait", Unit::duration, {"time in the mailbox", "tiempo en el buzón"}, "espera en el buzón"},
      {"mailbox",
       Unit::none,
       {"messages waiting in a mailbox when a new one arrives",
        "mensajes que esperan en un buzón al llegar otro"},
       "mensajes en el buzón"}};
  static constexpr Total totals[] = {
      {"dead-letters",
       Unit::none,
       {"messages for actors that no longer exist", "mensajes para actores que ya no existen"},
       Better::less,
       "mensajes sin destinatario"},
      {"failures",
       Unit::none,
       {"all actor failures; a mark shows only the start of a series",
        "todos los fallos de actores; una marca solo señala el inicio de una serie"},
       Better::less,
       "fallos"},
      {"children.created",
       Unit::none,
       {"actors that other actors have created", "actores creados por otros actores"},
       Better::neutral,
       "hijos creados"},
      {"children.stopped",
       Unit::none,
       {"actors stopped because their parent failed or was stopped",
        "actores detenidos porque su padre falló o se detuvo"},
       Better::less,
       "hijos detenidos"}};
  enum : std::uint8_t { kDeadLetters, kFailures, kCreated, kStopped };

  void on_start(Context<ActorSystem>& ctx);
  void on_configured(Context<ActorSystem>& ctx);
  void on_request(Context<ActorSystem>& ctx, const acting::RunActors& run);
  void on_request(Context<ActorSystem>& ctx, const acting::StopActors& stop);
  void on_message(Context<ActorSystem>& ctx, NodeId from, const acting::Tell& tell);
  void on_message(Context<ActorSystem>& ctx, NodeId from, const acting::Identify& identify);
  void on_message(Context<ActorSystem>& ctx, NodeId from, const serving::Request& request);
  void on_message(Context<ActorSystem>& ctx, NodeId from, const serving::Check& check);
  void on_message(Context<ActorSystem>& ctx, NodeId from, const serving::AskLoad&);
  void on_message(Context<ActorSystem>& ctx, NodeId from, const serving::Reply& reply);
  void on_message(Context<ActorSystem>&, NodeId, const serving::Checked&) {}
  void on_message(Context<ActorSystem>&, NodeId, const serving::LoadIs&) {}
  void on_timer(Context<ActorSystem>& ctx, Timer timer, About subject);

  bool claim(const Label& path) override { return claimed_.insert(path).second; }
  void release(const Label& path) override { claimed_.erase(path); }
  bool is_claimed(const Label& path) const override { return claimed_.contains(path); }

  static void observe(Observed<ActorSystem>& o);
  static void badge(const ActorSystem& self, Badge& b);
  static void views(Views<ActorSystem>& v);

 private:
  using Ctx = Context<ActorSystem>;
  enum class State : std::uint8_t {
    idle,  ///< nothing waits
    due,   ///< waits for a thread
    busy,  ///< has one
    away,  ///< failed, and waits for its restart
    gone,  ///< stopped by its supervisor, or not created yet
  };
  struct Actor {
    State state = State::idle;
    /// What it becomes when it lets go of its thread, or gets one: away or gone.
    std::optional<State> then;
    /// Who created it, by its place among its kind.
    std::uint32_t parent = 0;
    /// It failed and was told to go on: it fails on everything until it begins anew.
    bool is_broken = false;
    /// Its mailbox has been full and is not half empty yet.
    bool was_full = false;
    resilience::CircuitBreaker::Leave leave{};
    /// When it began to wait for its thread.
    LocalTime due_since{};
    actors::Mailbox mailbox;
    actors::Supervision supervision;
    /// The message that it is at.
    actors::Envelope at;
  };
  /// The actors of one incarnation. Once stopped it stays, without messages, for those that are busy.
  struct Kind {
    acting::Kind settings;
    std::uint64_t uid = 0;
    bool lives = true;
    /// A place among the dispatchers.
    std::size_t dispatcher = 0;
    std::vector<Actor> actors;
    /// Of actors that others create: their places in `actors`, by parent and by which of its children.
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> children;
    std::uint32_t left = 0;
    resilience::CircuitBreaker breaker;
    std::size_t turn = 0;
    /// Mailboxes that were full and are not half empty yet, and what was lost since there are any.
    std::uint32_t full = 0;
    std::uint64_t lost = 0;
    /// So many of them were refused.
    std::uint64_t refused = 0;
    /// When one of them last failed, or came back from that.
    std::optional<LocalTime> failed_at;
    /// One of those that wait for a thread is looked at again in a while.
    bool is_watched = false;
    /// When one of them last waited long for a thread.
    std::optional<LocalTime> short_at;
  };
  /// After so long without a failure the next one is news. As long as the longest usual back-off.
  static constexpr Duration kCalm = std::chrono::seconds{30};
  /// Why a message reaches nobody.
  enum class Unheard : std::uint8_t { nobody_there, another_one, stopped, a_child, stash_full };
  /// Names an actor: the place of its kind, and its own among the kind's.
  static constexpr actors::ActorNumber number_of(std::size_t kind, std::size_t actor) {
    return std::uint64_t{kind} << 32 | actor;
  }
  static constexpr std::uint32_t place_of(actors::ActorNumber number) {
    return static_cast<std::uint32_t>(number & 0xffffffffU);
  }
  Kind& kind_of(actors::ActorNumber number) { return kinds_[number >> 32]; }
  Actor& actor_of(actors::ActorNumber number) { return kind_of(number).actors[place_of(number)]; }
  /// Its place; kinds_.size() if nobody lives at that path.
  std::size_t find(const Label& path) const;
  /// Where the requests of a load or a balancer go.
  std::size_t front() const;
  std::size_t dispatcher_for(const acting::Kind& settings);
  static const acting::Task& task_of(const actors::Envelope& envelope) {
    return envelope.parcel.open<acting::Task>();
  }

  // Messages in: actor_system.cpp.
  void put(Ctx& ctx, std::size_t kind, actors::Envelope envelope);
  void put(Ctx& ctx, std::size_t kind, std::size_t instance, actors::Envelope envelope);
  void lose(Ctx& ctx, Kind& kind, Actor& actor, const actors::Mailbox::Lost& lost);
  static void tell_of_room(Ctx& ctx, const Kind& kind);
  void answer(Ctx& ctx, const actors::Envelope& envelope, serving::Result result) const;
  void drop(Ctx& ctx, NodeId sender, const Label& path, Unheard why);
  void empty(Ctx& ctx, Actor& actor);

  // Threads at work: work.cpp.
  void give_threads(Ctx& ctx, std::size_t dispatcher);
  /// For `why`, messages wait for their actor. While the actor itself waits, this job holds it.
  static std::uint64_t own_job(actors::ActorNumber number) { return ~number; }
  causes::Which which_actor(actors::ActorNumber number);
  causes::Which which_thread(actors::ActorNumber number);
  void begin_own_wait(Ctx& ctx, actors::ActorNumber number, Awaited resource);
  static void end_own_wait(Ctx& ctx, actors::ActorNumber number);
  /// It has mail and nothing to do.
  void submit(Ctx& ctx, actors::ActorNumber number);
  void watch(Ctx& ctx, actors::ActorNumber number);
  void tell_of_threads(Ctx& ctx, actors::ActorNumber number);
  void work(Ctx& ctx, actors::ActorNumber number);
  void call_out(Ctx& ctx, actors::ActorNumber number);
  void hear(Ctx& ctx, std::uint64_t call, bool went_well);
  void finish(Ctx& ctx, actors::ActorNumber number, serving::Result result);
  void take_effect(Ctx& ctx, const actors::Envelope& at) const;
  void fail(Ctx& ctx, actors::ActorNumber number);
  void go_on(Ctx& ctx, actors::ActorNumber number);
  void free_thread(Ctx& ctx, actors::ActorNumber number, State then);

  // What becomes of those that fail: supervising.cpp.
  /// It has failed itself, or one of its children has in its place.
  void supervise(Ctx& ctx, actors::ActorNumber number, bool by_child = false);
  static bool is_news(Ctx& ctx, Kind& kind);
  void stop_failed(Ctx& ctx, actors::ActorNumber number, const Text* why);
  void escalate(Ctx& ctx, actors::ActorNumber number);
  void restart(Ctx& ctx, actors::ActorNumber number);
  /// Now, or when it has done the message that it is at.
  void retire(actors::ActorNumber number, State to);
  static std::size_t room_while_away(const Kind& kind, const Actor& actor);

  // Actors that others create: children.cpp.
  static bool is_gone(const Actor& actor) { return actor.then.value_or(actor.state) == State::gone; }
  /// The place of the kind that the actors at that path create; kinds_.size() if they do all themselves.
  std::size_t children_of(const Label& path) const;
  void hand_over(Ctx& ctx, actors::ActorNumber parent, std::size_t kind);
  void stop_children(Ctx& ctx, actors::ActorNumber parent);

  // The badge has little room, so it shows what the settings put at stake.
  static std::size_t alive(const Kind& kind);
  void show_kinds(const std::vector<const Kind*>& kinds, Badge& b) const;
  void show_kind(const Kind& kind, Badge& b) const;

  std::vector<Kind> kinds_;
  std::set<Label> claimed_;
  /// The first is the default one; the others are named like the kind that they belong to.
  std::vector<actors::Dispatcher> dispatchers_;
  /// Calls outside that are not answered yet.
  std::map<std::uint64_t, actors::ActorNumber> calls_;
  std::uint64_t next_call_ = 0;
  std::uint64_t messages_ = 0;
  std::uint64_t waiting_ = 0;
  std::uint64_t restarts_ = 0;
  /// What was told of dead letters: by whom, to which path, and why.
  std::set<std::tuple<NodeId, Label, Unheard>> unheard_;
};

}  // namespace netsplit::actor_system

namespace netsplit {
using actor_system::ActorSystem;
}  // namespace netsplit
