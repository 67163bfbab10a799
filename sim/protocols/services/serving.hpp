#pragma once
// The ports of whoever serves requests, a server or a balancer before servers: so balancers stack, and one
// client drives any of them. Each hop numbers what it sends by itself and knows its answers by that number.

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/base/fingerprint.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/label.hpp"
#include "sim/base/time.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"

namespace netsplit::serving {

/// How a request ended.
enum class Result : std::uint8_t {
  ok,
  refused,     ///< nothing was done
  failed,      ///< an error: who asked knows that it was not served
  unanswered,  ///< nobody knows whether it was done
};
inline constexpr std::string_view kResults[] = {"ok", "refused", "failed", "unanswered"};

/// Stands for the name of an operation, which would make a request too large to be stored in place. 0 for an
/// empty name.
inline std::uint32_t operation_code(const Label& name) {
  return name.empty() ? 0 : static_cast<std::uint32_t>(hash_name(name.text())) | 1U;
}

/// Do this, and answer under the same number.
struct Request {
  static constexpr std::string_view name = "request";
  static constexpr MessageLook look{{"requests", "peticiones"}};
  static constexpr std::string_view spanish = "una petición|peticiones";
  /// The sender's own.
  std::uint64_t number = 0;
  /// How long who asks waits for the answer; 0s: for ever. Nobody acts on it: servers tell by it whom they
  /// serve in vain.
  Duration patience{0};
  /// It was asked before, and did not go well.
  bool again = false;
  /// From operation_code(). 0: the target's first operation. Only `service` reads this and the key.
  std::uint32_t operation = 0;
  /// The customer or thing that the request is about. It chooses the shard and the row.
  std::uint32_t key = 0;
  /// What tells of the request costs nothing.
  static constexpr std::size_t wire_bytes() { return sizeof(number); }
};

/// Are you well? A shallow check asks the process alone, a deep one wants a request's whole way.
struct Check {
  static constexpr std::string_view name = "check";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una comprobación|comprobaciones";
  std::uint64_t number = 0;
  bool deep = false;
  static void fields(Fields<Check>& f) {
    f("deep", &Check::deep, {"follows the full path of a request", "recorre todo el camino de una petición"});
  }
};

/// How many requests are you on?
struct AskLoad {
  static constexpr std::string_view name = "ask-load";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una pregunta por la carga|preguntas por la carga";
};

struct Port {
  static constexpr std::string_view name = "serving";
  using Messages = List<Request, Check, AskLoad>;
};

struct Reply {
  static constexpr std::string_view name = "reply";
  static constexpr std::string_view spanish = "una respuesta|respuestas";
  static constexpr std::string_view answers = "request";
  std::uint64_t number = 0;
  Result result = Result::ok;
  static void fields(Fields<Reply>& f) {
    f.word("result", &Reply::result, kResults, {"the result", "el resultado"});
  }
};

struct Checked {
  static constexpr std::string_view name = "checked";
  static constexpr std::string_view spanish = "un resultado de comprobación|resultados de comprobación";
  static constexpr std::string_view answers = "check";
  std::uint64_t number = 0;
  bool well = false;
  /// A deep check has failed only because of a dependency. Only a mark's reason reads it.
  bool lacks_dependency = false;
  static void fields(Fields<Checked>& f) {
    f("well", &Checked::well, {"able to serve requests", "en condiciones de atender"});
  }
};

struct LoadIs {
  static constexpr std::string_view name = "load-is";
  static constexpr std::string_view spanish = "un dato de carga|datos de carga";
  static constexpr std::string_view answers = "ask-load";
  std::uint32_t requests = 0;
  static void fields(Fields<LoadIs>& f) {
    f("requests", &LoadIs::requests, {"requests in progress", "peticiones en curso"});
  }
};

struct Replies {
  static constexpr std::string_view name = "serving-replies";
  using Messages = List<Reply, Checked, LoadIs>;
};

}  // namespace netsplit::serving
