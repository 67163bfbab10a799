#pragma once
// The requests of a client that wait for an answer, each with a timer for the client's patience.

#include <cstddef>
#include <map>
#include <optional>
#include <utility>

#include "sim/base/time.hpp"
#include "sim/node/effects.hpp"

namespace netsplit {

/// `Id` is an OperationId or a number. It is the subject of the timer `kPatience`, which the client handles.
/// All operations are O(log n).
template <class Id, class Request, auto kPatience>
class PendingRequests {
 public:
  Request& add(Id id, Request request) { return requests_[id] = std::move(request); }

  /// Arms the timer of a request. Call it again for each retry.
  template <class Ctx>
  void wait(Ctx& ctx, Id id, Duration patience) const {
    ctx.arm(kPatience, patience, About{id});
  }

  /// Null if the request has ended, as for a late or duplicate answer.
  Request* find(Id id) {
    const auto found = requests_.find(id);
    return found == requests_.end() ? nullptr : &found->second;
  }

  /// Ends a request and disarms its timer. Returns nothing if the request has ended before.
  template <class Ctx>
  std::optional<Request> take(Ctx& ctx, Id id) {
    auto taken = requests_.extract(id);
    if (taken.empty()) return std::nullopt;
    ctx.disarm(kPatience, About{id});
    return std::move(taken.mapped());
  }

  std::size_t size() const { return requests_.size(); }
  /// Pairs of id and request, by ascending id.
  auto begin() { return requests_.begin(); }
  auto begin() const { return requests_.begin(); }
  auto end() { return requests_.end(); }

 private:
  std::map<Id, Request> requests_;
};

}  // namespace netsplit
