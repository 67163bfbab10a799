#pragma once
// The ports of a lease: what must be held by one alone, kept outside of those who want it. Source of the
// terms: Akka Coordination, doc.akka.io/docs/akka/current/coordination.html.

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"

namespace netsplit::leasing {

/// Give me the lease, or let me go on holding it.
struct Acquire {
  static constexpr std::string_view name = "acquire";
  static constexpr std::string_view spanish = "una petición de concesión|peticiones de concesión";
  /// The sender's own number of the question.
  std::uint64_t number = 0;
  /// The sender polls after a refusal. Another refusal gets no mark.
  bool is_repeated = false;
  static constexpr std::size_t wire_bytes() { return sizeof(number); }
};

/// I do not need it any more.
struct Release {
  static constexpr std::string_view name = "release";
  static constexpr std::string_view spanish = "una renuncia a la concesión|renuncias a la concesión";
  /// The fencing number of the last grant. A release that a later grant has overtaken is ignored. 0: any
  /// grant.
  std::uint32_t fence = 0;
  static constexpr std::size_t wire_bytes() { return 1; }
};

struct Port {
  static constexpr std::string_view name = "lease";
  using Messages = List<Acquire, Release>;
};

/// Whether the sender of that question holds the lease now.
struct Answer {
  static constexpr std::string_view name = "answer";
  static constexpr std::string_view spanish = "una respuesta|respuestas";
  static constexpr std::string_view answers = "acquire";
  std::uint64_t number = 0;
  bool granted = false;
  /// The fencing number: higher with each grant or renewal. 0 if the lease was refused.
  std::uint32_t fence = 0;
  static void fields(Fields<Answer>& f) {
    f("granted", &Answer::granted, {"the requester holds the lease", "el solicitante tiene la concesión"});
  }
};

struct Replies {
  static constexpr std::string_view name = "lease-replies";
  using Messages = List<Answer>;
};

// A cluster singleton has a lease of its own, which is independent of the one above.

struct AcquireForSingleton {
  static constexpr std::string_view name = "acquire-for-singleton";
  static constexpr std::string_view spanish =
      "una petición de concesión para la instancia|peticiones de concesión para la instancia";
  std::uint64_t number = 0;
  /// A holder that has been silent for this long loses the lease.
  Duration heartbeat_timeout{0};
};
struct ReleaseForSingleton {
  static constexpr std::string_view name = "release-for-singleton";
  static constexpr std::string_view spanish =
      "una renuncia a la concesión de la instancia|renuncias a la concesión de la instancia";
};
struct SingletonRequests {
  static constexpr std::string_view name = "singleton-lease";
  using Messages = List<AcquireForSingleton, ReleaseForSingleton>;
};

struct AnswerForSingleton {
  static constexpr std::string_view name = "answer-for-singleton";
  static constexpr std::string_view spanish = "una respuesta para la instancia|respuestas para la instancia";
  static constexpr std::string_view answers = "acquire-for-singleton";
  std::uint64_t number = 0;
  bool granted = false;
};
struct SingletonReplies {
  static constexpr std::string_view name = "singleton-lease-replies";
  using Messages = List<AnswerForSingleton>;
};

}  // namespace netsplit::leasing
