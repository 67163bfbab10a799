#include "sim/check/registers/sessions.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "sim/check/registers/keys.hpp"
#include "sim/check/registers/versions.hpp"

namespace netsplit {
namespace {

using Shown = std::vector<OperationId>;

/// An operation of the client; of a get, who may have written what it returned.
struct Past {
  const RegisterOperation* operation = nullptr;
  Origin origin;
};

/// What one client has read and written of one key.
class ClientSession {
 public:
  void begin(const RegisterOperation& operation, const Origin& origin) {
    running_.push_back({&operation, origin});
  }

  /// Takes note of all that ended before that place.
  void pass_to(std::uint64_t place) {
    const auto ended = [&](const Past& o) { return end_place(*o.operation) < place; };
    for (const Past& o : running_)
      if (ended(o)) is_put(*o.operation) ? remember_put(*o.operation) : remember_get(o);
    std::erase_if(running_, ended);
  }

  /// What shows that the client had read something newer than this get; nothing if it may be the newest.
  std::optional<Shown> newer_read(const Past& now) const {
    if (newest_.operation != nullptr && now.origin.is_before(newest_.origin.began))
      return Shown{now.origin.put, newest_.origin.put, newest_.operation->id, now.operation->id};
    const Past* before = first_read(now);
    if (before == nullptr) return {};
    const Past& other = last_.operation->value == now.operation->value ? last_other_ : last_;
    if (other.operation == nullptr || other.operation->invoked_at < before->operation->ended_at) return {};
    return Shown{now.origin.put, before->operation->id, other.origin.put, other.operation->id,
                 now.operation->id};
  }
  /// The same of a put of its own.
  std::optional<Shown> newer_put(const Past& now) const {
    if (put_ == nullptr) return {};
    if (now.origin.is_before(begin_place(*put_))) return Shown{now.origin.put, put_->id, now.operation->id};
    const Past* before = first_read(now);
    if (before == nullptr || before->operation->ended_at > put_->invoked_at) return {};
    return Shown{now.origin.put, before->operation->id, put_->id, now.operation->id};
  }

 private:
  void remember_put(const RegisterOperation& put) {
    if (put_ == nullptr || put_->invoked_at < put.invoked_at) put_ = &put;
  }
  void remember_get(const Past& read) {
    if (newest_.operation == nullptr || newest_.origin.began < read.origin.began) newest_ = read;
    Past& first = first_reads_.emplace(read.operation->value, read).first->second;
    if (read.operation->ended_at < first.operation->ended_at) first = read;
    const bool is_other = last_.operation != nullptr && last_.operation->value != read.operation->value;
    const auto is_later_than = [&](const Past& past) {
      return past.operation == nullptr || past.operation->invoked_at < read.operation->invoked_at;
    };
    if (is_later_than(last_)) {
      if (is_other) last_other_ = last_;
      last_ = read;
    } else if (is_other && is_later_than(last_other_)) {
      last_other_ = read;
    }
  }
  /// Null when it may be another write of that value.
  const Past* first_read(const Past& now) const {
    const auto found = first_reads_.find(now.operation->value);
    return now.origin.puts == 1 && found != first_reads_.end() ? &found->second : nullptr;
  }

  std::vector<Past> running_;
  /// The own acknowledged put that began last.
  const RegisterOperation* put_ = nullptr;
  /// The get of the value that was written last, as far as is certain.
  Past newest_;
  /// By value.
  std::map<std::int64_t, Past> first_reads_;
  /// The get that began last, and the last one that returned another value.
  Past last_, last_other_;
};

template <class F>
std::vector<BrokenGuarantee> broken(std::span<const RegisterOperation> history, F&& what_shows_it) {
  std::vector<BrokenGuarantee> all;
  for (const auto& [key, operations] : by_key(history)) {
    const Versions versions(operations);
    std::map<NodeId, ClientSession> sessions;
    for (const RegisterOperation& o : operations) {
      ClientSession& session = sessions[o.client];
      session.pass_to(begin_place(o));
      const Origin origin = is_put(o) ? Origin{} : versions.origin_of(o);
      if (!is_put(o) && origin.puts == 0) continue;
      if (!is_put(o)) {
        if (std::optional<Shown> shown = what_shows_it(session, Past{&o, origin})) {
          std::erase(*shown, kNoOperation);
          all.push_back({o.id, std::move(*shown)});
        }
      }
      if (o.outcome == Outcome::ok) session.begin(o, origin);
    }
  }
  std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.get < b.get; });
  return all;
}

}  // namespace

std::vector<BrokenGuarantee> non_monotonic_reads(std::span<const RegisterOperation> history) {
  return broken(history,
                [](const ClientSession& session, const Past& now) { return session.newer_read(now); });
}

std::vector<BrokenGuarantee> reads_without_own_writes(std::span<const RegisterOperation> history) {
  return broken(history,
                [](const ClientSession& session, const Past& now) { return session.newer_put(now); });
}

}  // namespace netsplit
