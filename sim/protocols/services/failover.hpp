#pragma once
// The ports of a failover: who decides it asks the replicas how far they are, and says who leads and whom the
// others follow. An operator gives the same two orders as commands.

#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"

namespace netsplit::failover {

/// How far are you?
struct Ask {
  static constexpr std::string_view name = "ask";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una pregunta por el estado|preguntas por el estado";
  /// Whoever leads does so on a lease: after it, somebody else may have been promoted.
  bool fences = false;
  /// It runs so long, and 0 gives none: from when the last answer left the asked node, by its own clock, or
  /// from when this comes there if it has not answered yet.
  Duration lease{0};
  std::optional<LocalTime> since{};
  /// It confirms an answer, and needs none itself.
  bool only_renews = false;
};

/// Become the primary.
struct Promote {
  static constexpr std::string_view name = "promote";
  static constexpr std::string_view spanish = "un ascenso a primario|ascensos a primario";
  static constexpr Text help{"the replica becomes the primary, regardless of the other replicas",
                             "la réplica pasa a ser el primario, hagan lo que hagan las demás"};
};

/// Follow that primary from now on; who led until now leads no more.
struct Follow {
  static constexpr std::string_view name = "follow";
  static constexpr std::string_view spanish = "una orden de seguir|órdenes de seguir";
  static constexpr Text help{"the node follows that primary from now on, and steps down if it was a primary",
                             "el nodo sigue a ese primario desde ahora, y deja de ser primario si lo era"};
  NodeId primary;
  static void fields(Fields<Follow>& f) {
    f("primary", &Follow::primary, {"the primary to follow", "el primario al que seguir"})
        .required()
        .names_peers();
  }
};

struct Port {
  static constexpr std::string_view name = "failover";
  using Messages = List<Ask, Promote, Follow>;
};

/// The answer to Ask.
struct Status {
  static constexpr std::string_view name = "status";
  static constexpr std::string_view spanish = "un informe de estado|informes de estado";
  static constexpr std::string_view answers = "ask";
  bool is_primary = false;
  /// Whom it follows; itself if it is the primary.
  NodeId follows;
  /// It is connected with whom it follows, and hears from there.
  bool hears = false;
  /// The latest epoch that it knows, a number and whose it is, and the writes that it has.
  std::uint32_t epoch = 0;
  NodeId owner = kNobody;
  std::uint64_t received = 0;
  /// Its own clock, for the next Ask.
  LocalTime now{};
  static void fields(Fields<Status>& f) {
    f("is-primary", &Status::is_primary, {"whether it is the primary", "si es el primario"});
    f("received", &Status::received, {"writes that it has", "escrituras que tiene"});
  }
};

struct Reports {
  static constexpr std::string_view name = "failover-reports";
  using Messages = List<Status>;
};

}  // namespace netsplit::failover
