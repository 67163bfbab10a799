#pragma once
// The ports of a replicated register: what a client asks of any store, and what a store answers. One
// client drives every protocol that serves the first and calls the second.

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"

namespace netsplit {

/// Position of each operation in the `operations` of clients and stores.
enum class RegisterCall : std::uint8_t { put, get };
inline constexpr std::string_view kRegisterOperations[] = {"put", "get"};
inline constexpr std::string_view kRegisterHistory = "register";
/// The same in Spanish, for people.
inline constexpr std::string_view kSpanishRegisterOperations[] = {"escrituras", "lecturas"};
inline constexpr std::string_view kSpanishRegisterHistory = "operaciones";

/// The value of a key that was never written. Clients write values above it.
inline constexpr std::int64_t kUnwritten = 0;

/// Write `value` under `key`. Sent again, it is the same operation: a store does it at most once.
struct Put {
  static constexpr std::string_view name = "put";
  static constexpr MessageLook look{{"writes", "escrituras"}};
  static constexpr std::string_view spanish = "una escritura|escrituras";
  OperationId operation;
  /// The client's oldest operation that still waits: a store may forget its older ones.
  OperationId oldest;
  std::int64_t key = 0;
  std::int64_t value = 0;
  /// The client's wall clock when it began the write, and later than that of its write before.
  WallTime written{};
  /// A store reads either `oldest` or `written`: on the wire one of them is enough.
  std::size_t wire_bytes() const { return 4 * sizeof(std::int64_t); }
  static void fields(Fields<Put>& f) {
    f("key", &Put::key, {"which register", "qué registro"});
    f("value", &Put::value, {"what to write", "qué escribir"});
  }
};

/// Read the value under `key`.
struct Get {
  static constexpr std::string_view name = "get";
  static constexpr MessageLook look{{"reads", "lecturas"}};
  static constexpr std::string_view spanish = "una lectura|lecturas";
  OperationId operation;
  std::int64_t key = 0;
  static void fields(Fields<Get>& f) { f("key", &Get::key, {"which register", "qué registro"}); }
};

struct RegisterPort {
  static constexpr std::string_view name = "register";
  using Messages = List<Put, Get>;
};

/// The write has happened.
struct PutOk {
  static constexpr std::string_view name = "put-ok";
  static constexpr std::string_view spanish = "un acuse de escritura|acuses de escritura";
  static constexpr std::string_view answers = "put";
  OperationId operation;
};

/// The value read, or kUnwritten.
struct GetOk {
  static constexpr std::string_view name = "get-ok";
  static constexpr std::string_view spanish = "un valor leído|valores leídos";
  static constexpr std::string_view answers = "get";
  OperationId operation;
  std::int64_t value = kUnwritten;
  static void fields(Fields<GetOk>& f) { f("value", &GetOk::value, {"what was read", "lo leído"}); }
};

/// This server did nothing and will do nothing; ask `hint`, who may be kNobody.
struct NotPrimary {
  static constexpr std::string_view name = "not-primary";
  static constexpr std::string_view spanish = "un aviso de que no es primario|avisos de que no es primario";
  static constexpr std::string_view answers = "put, get";
  OperationId operation;
  NodeId hint = kNobody;
  static void fields(Fields<NotPrimary>& f) {
    f("hint", &NotPrimary::hint, {"the node to ask instead", "el nodo al que preguntar en su lugar"});
  }
};

struct RegisterReplies {
  static constexpr std::string_view name = "register-replies";
  using Messages = List<PutOk, GetOk, NotPrimary>;
};

/// The server has given up on the operation. A write may still take effect.
struct RegisterUnavailable {
  static constexpr std::string_view name = "unavailable";
  static constexpr std::string_view spanish =
      "un aviso de que no está disponible|avisos de que no está disponible";
  static constexpr std::string_view answers = "put, get";
  OperationId operation;
};

/// A client need not serve this port. It then waits for its own timeout.
struct RegisterErrors {
  static constexpr std::string_view name = "register-errors";
  using Messages = List<RegisterUnavailable>;
};

}  // namespace netsplit
