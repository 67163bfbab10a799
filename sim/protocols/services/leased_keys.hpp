#pragma once
// The ports of a small store with leases and conditional writes, such as etcd.

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"

namespace netsplit::leased_keys {

inline constexpr std::size_t kKeys = 8;

struct Entry {
  /// The revision is 0 while the key does not exist.
  std::int64_t value = 0, revision = 0;
  /// The key ends with the lease of this client. May be kNobody.
  NodeId holder = kNobody;
};

enum class Verb : std::uint8_t {
  renew,    ///< grants or renews the client's lease, for `value` nanoseconds. `revision` is its name's number
  revoke,   ///< ends it
  acquire,  ///< creates the key on that lease, unless it exists
  put_if,   ///< writes the key if it still has `revision`
};

struct Request {
  static constexpr std::string_view name = "key-request";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una petición al almacén|peticiones al almacén";
  Verb verb = Verb::renew;
  /// Below kKeys.
  std::uint8_t key = 0;
  std::int64_t value = 0, revision = 0;
  static void fields(Fields<Request>& f) {
    static constexpr std::string_view kVerbs[] = {"renew", "revoke", "acquire", "put-if"};
    f.word("verb", &Request::verb, kVerbs, {"the operation", "la operación"});
  }
};

struct Port {
  static constexpr std::string_view name = "leased-keys";
  using Messages = List<Request>;
};

/// A client that has come back under a new name. Older entries refer to its former name.
struct Renaming {
  NodeId client;
  std::int64_t name_number = 0, revision = 0;
};

/// The whole store, right after a request.
struct Content {
  static constexpr std::string_view name = "keys";
  static constexpr std::string_view spanish = "una lista de claves|listas de claves";
  static constexpr std::string_view answers = "key-request";
  std::array<Entry, kKeys> keys{};
  /// The clients with a lease.
  NodeSet clients{};
  std::vector<Renaming> renamings{};
  std::size_t wire_bytes() const { return 20 * kKeys + 4 * clients.size() + 20 * renamings.size(); }
};
/// To each connected client: a key has ended with its lease.
struct Freed {
  static constexpr std::string_view name = "key-freed";
  static constexpr std::string_view spanish = "un aviso de clave libre|avisos de clave libre";
};

struct Replies {
  static constexpr std::string_view name = "leased-keys-replies";
  using Messages = List<Content, Freed>;
};

}  // namespace netsplit::leased_keys
