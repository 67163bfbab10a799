#pragma once
// A kind of actors above an actor system: what they are called, how they work, and what becomes of them when
// they fail. It declares them; the system below runs them.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/acting.hpp"

namespace netsplit::acting {

/// Command: the actors of this kind begin to live on this node, as others than those that did before.
struct Start {
  static constexpr std::string_view name = "start";
  static constexpr Text says{"{node} starts {nodes:its|their} actors", "{node} arranca sus actores"};
  static constexpr Text help{"start the actors of this kind on this node",
                             "arranca los actores de esta clase en este nodo"};
};
/// Command: they are stopped.
struct Halt {
  static constexpr std::string_view name = "stop";
  static constexpr Text says{"{node} stops {nodes:its|their} actors", "{node} detiene sus actores"};
  static constexpr Text help{"stop the actors of this kind", "detiene los actores de esta clase"};
};

/// Mark: actors do not begin to live, as others have their path. Akka throws InvalidActorNameException.
struct PathTaken {
  static constexpr std::string_view name = "path-taken";
  static constexpr std::string_view spanish = "ruta ocupada";
  static constexpr Text says{"{node} does not start these actors: the path {path} is already in use",
                             "{node} no arranca estos actores: la ruta {path} ya está ocupada"};
  static constexpr Text because{"each kind needs a path of its own: give one of them another `path`",
                                "cada clase necesita una ruta propia: dele a una de ellas otro `path`"};
  Label path;
  static void fields(Fields<PathTaken>& f) {
    f("path", &PathTaken::path, {"the duplicate path", "la ruta duplicada"});
  }
};

/// Mark: nobody is there who could create these actors.
struct NoParent {
  static constexpr std::string_view name = "no-parent";
  static constexpr std::string_view spanish = "sin padre";
  static constexpr Text says{"{node} cannot create these actors: there is no parent at {parent}",
                             "{node} no puede crear estos actores: no hay ningún padre en {parent}"};
  static constexpr Text because{"`parent` must be the path of a kind that comes earlier in the stack",
                                "`parent` debe ser la ruta de una clase anterior de la pila"};
  Label parent;
  static void fields(Fields<NoParent>& f) {
    f("parent", &NoParent::parent, {"the path of their parents", "la ruta de sus padres"});
  }
};

struct Actor {
  static constexpr std::string_view name = "actor";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr Text about{"a kind of actor: mailbox, threads, time per message, failures and supervision",
                              "una clase de actores: buzón, hilos, tiempo por mensaje, fallos y supervisión"};
  static constexpr Guarantee guarantees[] = {
      {"one message at a time",
       {"An actor handles its messages one after the other, in the order in which they arrived.",
        "Un actor atiende sus mensajes de uno en uno, en el orden en que llegaron."}}};

  using Config = Kind;
  using Uses = List<ActorHost>;
  using Commands = List<Start, Halt>;
  using Marks = List<PathTaken, NoParent>;

  void on_start(Context<Actor>& ctx) {
    if (ctx.config().started) begin(ctx);
  }
  void on_configured(Context<Actor>& ctx) const {
    if (uid_ == 0) return;
    Kind kind = ctx.config();
    kind.path = path_;
    kind.parent = parent_;
    ctx.request(RunActors{kind, uid_});
  }
  void on_command(Context<Actor>& ctx, const Start&) {
    if (uid_ == 0) begin(ctx);
  }
  void on_command(Context<Actor>& ctx, const Halt&) {
    if (uid_ == 0) return;
    ctx.use<ActorHost>()->release(path_);
    ctx.request(StopActors{path_});
    uid_ = 0;
  }

  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static void observe(Observed<Actor>& o);

 private:
  void begin(Context<Actor>& ctx) {
    path_ = ctx.config().path;
    if (!ctx.use<ActorHost>()->claim(path_)) return ctx.mark(PathTaken{path_});
    parent_ = ctx.config().parent;
    if (!parent_.empty() && !ctx.use<ActorHost>()->is_claimed(parent_)) ctx.mark(NoParent{parent_});
    uid_ = ctx.random().next() | 1;
    ctx.request(RunActors{ctx.config(), uid_});
  }
  /// Of those that live here now; 0: nobody does.
  std::uint64_t uid_ = 0;
  /// Where they live, and who creates them: another `path` or `parent` counts from the next start.
  Label path_, parent_;
};

}  // namespace netsplit::acting

namespace netsplit {
using acting::Actor;
}  // namespace netsplit
