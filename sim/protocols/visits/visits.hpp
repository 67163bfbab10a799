#pragma once
// Entities that count their visits, and visitors on every node: the smallest thing to do with entities.

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "sim/base/label_map.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/entities.hpp"
#include "sim/protocols/services/journaling.hpp"
#include "sim/protocols/services/membership.hpp"

namespace netsplit::entity_visits {

/// To an entity: somebody comes.
struct Visit {
  static constexpr std::string_view name = "visit";
  static constexpr std::string_view spanish = "una visita|visitas";
  /// The visitor's own.
  std::uint64_t number = 0;
  /// Somebody commanded it, and wants to read of the answer.
  bool is_told_of = false;
};

/// To the visitor: the how-manieth visit it was.
struct Visited {
  static constexpr std::string_view name = "visited";
  static constexpr std::string_view spanish = "un recuento de visitas|recuentos de visitas";
  Label entity;
  std::int64_t count = 0;
  std::uint64_t number = 0;
  bool is_told_of = false;
  static void fields(Fields<Visited>& f) {
    f("entity", &Visited::entity, {"which entity", "qué entidad"});
    f("count", &Visited::count, {"its visits, this one included", "sus visitas, contando esta"});
  }
};

struct Port {
  static constexpr std::string_view name = "entity-visits";
  static constexpr RemoteStream remote_stream = RemoteStream::ordinary;
  using Messages = List<Visited>;
};

/// Mark: a visitor has the answer to a visit that was commanded.
struct Answered {
  static constexpr std::string_view name = "answered";
  static constexpr std::string_view spanish = "respuesta";
  static constexpr Text says{"{node} gets an answer from {entity} on {host}: visit {count}",
                             "{node} recibe respuesta de {entity}, en {host}: visita {count}"};
  static constexpr bool says_what_it_heard = true;
  Label entity;
  NodeId host = kNobody;
  std::int64_t count = 0;
  static void fields(Fields<Answered>& f) {
    f("entity", &Answered::entity, {"which entity", "qué entidad"});
    f("host", &Answered::host, {"where it lives", "dónde vive"});
    f("count", &Answered::count, {"its visits, this one included", "sus visitas, contando esta"});
  }
};

/// Command: this node visits an entity.
struct VisitCommand {
  static constexpr std::string_view name = "visit";
  static constexpr Text says{"{node} visits {entity}", "{node} visita {entity}"};
  static constexpr Text help{"visits an entity, wherever it lives", "visita una entidad, viva donde viva"};
  Label entity;
  static void fields(Fields<VisitCommand>& f) {
    f("entity", &VisitCommand::entity, {"which entity", "qué entidad"}).required();
  }
};

struct Visits {
  static constexpr std::string_view name = "visits";
  static constexpr Text about{"entities that count their visits, and visitors on every node",
                              "entidades que cuentan sus visitas, y visitantes en cada nodo"};
  static constexpr Guarantee guarantees[] = {
      {"each visit counts once",
       {"An entity counts each visit that reaches it once. After a restart it counts from 1, unless a "
        "journal below stores the count.",
        "Una entidad cuenta una vez cada visita que le llega. Tras reiniciarse cuenta desde 1, salvo que "
        "un diario por debajo guarde la cuenta."}}};
  static constexpr Measure measures[] = {
      {"answer",
       Unit::duration,
       {"time from a visit to its answer", "tiempo desde una visita hasta su respuesta"},
       "tiempo de respuesta"}};
  static constexpr Total totals[] = {
      {"visits.made", Unit::none, {"visits started", "visitas iniciadas"}, Better::neutral, "visitas"},
      {"visits.unanswered",
       Unit::none,
       {"visits not answered so far", "visitas aún sin respuesta"},
       Better::less,
       "visitas sin respuesta"},
      {"visits.given-up",
       Unit::none,
       {"visits that timed out", "visitas cuyo plazo venció"},
       Better::less,
       "visitas abandonadas"}};
  enum : std::uint8_t { kMade, kUnanswered, kGivenUp };

  struct Config {
    Rate rate;
    std::uint32_t entities = 100;
    Duration patience = std::chrono::seconds{5};
    static void fields(Fields<Config>& f);
  };

  using Serves = List<Port>;
  static constexpr Need needs[] = {Need::sole_user_of(Entities::name)};
  using Uses = List<Entities>;
  using MayUse = List<Journaling, Membership>;
  using Marks = List<Answered>;
  using Commands = List<VisitCommand>;
  enum class Timer : std::uint8_t { next, patience };
  static constexpr std::string_view timer_names[] = {"next", "patience"};
  static constexpr causes::Deadline deadlines[] = {{Timer::patience, "patience"}};
  static constexpr std::string_view operations[] = {"call"};
  static constexpr std::string_view history = "request";
  static constexpr std::string_view spanish_history = "peticiones";
  static constexpr std::string_view spanish_operations[] = {"visitas"};
  using Ctx = Context<Visits>;

  void on_start(Ctx& ctx);
  void on_configured(Ctx& ctx);
  void on_timer(Ctx& ctx, Timer timer);
  void on_command(Ctx& ctx, const VisitCommand& command);
  void on_message(Ctx& ctx, NodeId from, const Visited& answer);
  void on_indication(Ctx& ctx, const EntityStarts& start);
  void on_indication(Ctx& ctx, const ForEntity& message);
  void on_indication(Ctx& ctx, const EntityStops& stop);

  // With a journal below: keeping.cpp.
  void on_indication(Ctx& ctx, const EntityRecovered& past);
  void on_indication(Ctx& ctx, const EventPersisted& event);
  void on_indication(Ctx& ctx, const JournalFailed& failure);

  static void observe(Observed<Visits>& o);
  static void views(Views<Visits>& v);

 private:
  /// A visit that waits until the journal has it.
  struct Waiting {
    NodeId from = kNobody;
    Visit visit;
  };
  struct Host {
    std::int64_t visits = 0;
    /// It hears its past, or waits until its last visit is kept.
    bool is_busy = false;
    /// It is to stop when it has answered.
    bool stops = false;
    /// In the order in which they came.
    std::vector<Waiting> waiting;
  };

  /// A visit of this node that waits for its answer.
  struct Pending {
    OperationId operation;
    LocalTime since;
  };

  void arm_next(Ctx& ctx);
  void visit(Ctx& ctx, const Label& entity, bool is_told_of);
  void wait_for_oldest(Ctx& ctx);
  void give_up(Ctx& ctx);
  static void answer(Ctx& ctx, const Label& entity, Host& host, const Waiting& visit);
  void go_on(Ctx& ctx, const Label& entity, Host& host);

  /// The entities that live here.
  LabelMap<Host> hosts_;
  /// By the number of the visit, so the oldest is first.
  std::map<std::uint64_t, Pending> pending_;
  std::uint64_t next_number_ = 0;
  bool is_denied_ = false;
  Visited last_;
  NodeId last_host_ = kNobody;
};

}  // namespace netsplit::entity_visits

namespace netsplit {
using entity_visits::Visits;
}  // namespace netsplit
