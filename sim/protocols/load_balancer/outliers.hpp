#pragma once
// Outlier detection: a balancer takes out a target that fails too many requests in a row, without asking it
// anything. Names and defaults are those of Envoy and nginx.

#include <cstdint>
#include <string_view>
#include <variant>

#include "sim/base/time.hpp"
#include "sim/base/units.hpp"
#include "sim/node/fields.hpp"

namespace netsplit::balancing {

struct NoDetection {
  static constexpr std::string_view name = "off";
  static constexpr Text help{"errors never eject a target", "los errores nunca expulsan un destino"};
};
struct ConsecutiveErrors {
  static constexpr std::string_view name = "consecutive-5xx";
  static constexpr Text help{"consecutive errors eject a target for a while",
                             "varios errores seguidos expulsan un destino durante un tiempo"};
  std::uint32_t errors = 5;
  Duration interval = std::chrono::seconds{10};
  Duration base_ejection_time = std::chrono::seconds{30};
  Duration max_ejection_time = std::chrono::seconds{300};
  Probability max_ejection_percent{0.1};
  bool always_eject_one_host = false;
  /// Whether one more of so many targets may be ejected while `out` are. Envoy's rule since 1.28.
  bool allows_ejection(std::ptrdiff_t out, std::size_t targets) const;
  static void fields(Fields<ConsecutiveErrors>& f);
};

/// The state of nginx's passive checks for one target. `failed` and `checked` are whole seconds.
struct PassiveRecord {
  std::uint32_t fails = 0;
  /// The last failure.
  LocalTime failed{};
  /// The last failure, or the first request after a `fail-timeout` without one. A success erases the
  /// failures only if this is later than `failed`.
  LocalTime checked{};
  /// The target is out of rotation exactly while its timer is armed.
  bool is_blocked = false;
  /// It has got one request since its block ended, and that request has not ended.
  bool is_on_trial = false;
  LocalTime blocked_since{};
};
struct PassiveChecks {
  static constexpr std::string_view name = "passive";
  static constexpr Text help{
      "as in nginx: failures block a target for a while, and then it gets one trial request",
      "como en nginx: los fallos bloquean un destino durante un tiempo, y después recibe una petición de prueba"};
  std::uint32_t max_fails = 1;
  Duration fail_timeout = std::chrono::seconds{10};
  bool blocks(const PassiveRecord& record) const { return max_fails > 0 && record.fails >= max_fails; }
  static void fields(Fields<PassiveChecks>& f);
};
using OutlierDetection = std::variant<NoDetection, ConsecutiveErrors, PassiveChecks>;

/// What is known of one target.
struct Ejection {
  std::uint32_t errors_in_a_row = 0;
  bool is_out = false;
  LocalTime since{};
  /// It is out for so many times the base time. Each quiet interval takes one away.
  std::uint32_t times = 0;
  /// The limit has forbidden an ejection since the last one.
  bool was_denied = false;
};

/// Mark: a target gets no more requests for a while.
struct Ejects {
  static constexpr std::string_view name = "ejects";
  static constexpr std::string_view spanish = "expulsa";
  static constexpr std::string_view settings = "outlier-detection.errors, outlier-detection.max-fails";
  static constexpr Text says{"{node} ejects {target}", "{node} expulsa del reparto a {target}"};
  static constexpr Text because{
      "{errors} {errors:request|requests in a row} failed there",
      "allí {errors:falló|fallaron} {errors} {errors:petición|peticiones seguidas}"};
  NodeId target;
  std::uint32_t errors = 0;
  static void fields(Fields<Ejects>& f) {
    f("target", &Ejects::target, {"the target taken out of rotation", "el destino retirado del reparto"});
    f("errors", &Ejects::errors, {"requests that failed in a row", "peticiones fallidas seguidas"});
  }
};

/// Mark: it gets requests again.
struct EjectionEnds {
  static constexpr std::string_view name = "ejection-ends";
  static constexpr std::string_view spanish = "fin de expulsión";
  static constexpr std::string_view ends = "ejects";
  static constexpr std::string_view settings =
      "outlier-detection.base-ejection-time, outlier-detection.fail-timeout";
  static constexpr Text says{"{node} tries {target} again", "{node} vuelve a probar con {target}"};
  static constexpr Text because{"the target has been ejected for {time}",
                                "el destino llevaba {time} expulsado"};
  NodeId target;
  Duration time{0};
  static void fields(Fields<EjectionEnds>& f) {
    f("target", &EjectionEnds::target,
      {"the target put back into rotation", "el destino devuelto al reparto"});
    f("time", &EjectionEnds::time, {"duration of the ejection", "duración de la expulsión"});
  }
};

/// Mark: a target has enough errors for an ejection, but the limit forbids it. Marked once until its next
/// ejection.
struct EjectionDenied {
  static constexpr std::string_view name = "ejection-denied";
  static constexpr std::string_view spanish = "expulsión denegada";
  static constexpr std::string_view withholds = "not node.healthy, node.ejects";
  static constexpr std::string_view settings =
      "outlier-detection.max-ejection-percent, outlier-detection.always-eject-one-host";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} does not eject {target}, despite its errors",
                             "{node} no expulsa a {target}, pese a sus errores"};
  static constexpr Text because{
      "max-ejection-percent allows no ejection with {out} of {targets} targets out",
      "max-ejection-percent no permite expulsarlo con {out} de {targets} destinos fuera"};
  NodeId target;
  std::uint32_t out = 0;
  std::uint32_t targets = 0;
  static void fields(Fields<EjectionDenied>& f) {
    f("target", &EjectionDenied::target, {"the target that fails", "el destino que falla"});
    f("out", &EjectionDenied::out, {"ejected targets", "destinos expulsados"});
    f("targets", &EjectionDenied::targets, {"all targets", "todos los destinos"});
  }
};

}  // namespace netsplit::balancing
