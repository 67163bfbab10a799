#pragma once
// The ports of a web site with log-ins: what browsers send, directly or through a balancer, and what comes
// back.

#include <cstdint>
#include <string_view>

#include "sim/base/ids.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"

namespace netsplit::visits {

enum class Wish : std::uint8_t { page, log_in, log_out };
inline constexpr std::string_view kWishes[] = {"page", "log-in", "log-out"};

/// What a browser keeps of a site, and sends along each time.
struct Cookies {
  /// The balancer's: who answered last.
  NodeId server = kNobody;
  /// The site's: which log-in this is; 0: none.
  std::uint64_t session = 0;
  /// Of a signed token: until when it holds, by the servers' wall clocks; in ns. Nobody but the site can
  /// write it.
  std::int64_t expires = 0;
};

struct Visit {
  static constexpr std::string_view name = "visit";
  static constexpr MessageLook look{{"visits", "visitas"}};
  static constexpr std::string_view spanish = "una visita|visitas";
  /// The sender's own.
  std::uint64_t number = 0;
  Wish wish = Wish::page;
  Cookies cookies;
  static void fields(Fields<Visit>& f) {
    f.word("wish", &Visit::wish, kWishes, {"the kind of request", "el tipo de petición"});
  }
};

struct Port {
  static constexpr std::string_view name = "visits";
  using Messages = List<Visit>;
};

enum class Verdict : std::uint8_t {
  ok,
  unknown,  ///< log in: nobody here knows of this log-in
  expired,  ///< log in: that was too long ago
  failed,   ///< something that the site needs does not answer
  refused,  ///< there is nobody to serve it
};
inline constexpr std::string_view kVerdicts[] = {"ok", "unknown", "expired", "failed", "refused"};

struct Visited {
  static constexpr std::string_view name = "visited";
  static constexpr std::string_view spanish = "una respuesta a la visita|respuestas a visitas";
  static constexpr std::string_view answers = "visit";
  std::uint64_t number = 0;
  Verdict verdict = Verdict::ok;
  Cookies cookies;
  static void fields(Fields<Visited>& f) {
    f.word("verdict", &Visited::verdict, kVerdicts, {"the result", "el resultado"});
  }
};

struct Replies {
  static constexpr std::string_view name = "visit-replies";
  using Messages = List<Visited>;
};

}  // namespace netsplit::visits
