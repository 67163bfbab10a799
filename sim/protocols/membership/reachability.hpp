#pragma once
// Who says that it cannot reach whom. Each observer owns what it says, and numbers its changes, so that of
// two accounts of one observer the later one is known. Source: apache/pekko, cluster/Reachability.scala.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <vector>

#include "sim/base/shared.hpp"
#include "sim/protocols/membership/member.hpp"

namespace netsplit {

/// Terminated is final: the node has been heard to be gone.
enum class ReachabilityStatus : std::uint8_t { reachable, unreachable, terminated };

/// A value. Costs are in the number of records: an observer has at most one for each node that it watches.
/// Copies and merged values share each observer's records, because a cut holds thousands of gossip messages.
class Reachability {
 public:
  struct Record {
    UniqueAddress observer, subject;
    ReachabilityStatus status = ReachabilityStatus::reachable;
    /// The observer's change that it comes from.
    std::uint64_t version = 0;
    /// The event in which the observer came to say so, for who asks why; no part of what is said.
    EventId cause = kNoEvent;
    friend bool operator==(const Record& a, const Record& b) {
      return a.observer == b.observer && a.subject == b.subject && a.status == b.status &&
             a.version == b.version;
    }
  };
  struct Version {
    UniqueAddress observer;
    std::uint64_t version = 0;
    friend bool operator==(const Version&, const Version&) = default;
  };

  Reachability() = default;
  /// Takes records and versions as they are.
  Reachability(std::vector<Record> records, std::vector<Version> versions);

  /// Sets what the observer says from now on. Saying the same again, and anything about a node that it has
  /// called terminated, changes nothing; nor does a first word that a node can be reached. An observer for
  /// whom all are reachable has no records, but its version stays.
  void say(const UniqueAddress& observer, const UniqueAddress& subject, ReachabilityStatus status,
           EventId cause = kNoEvent);
  /// Forgets nodes, as observers and as subjects.
  void remove(const AddressSet& nodes);
  void remove_observers(const AddressSet& nodes);
  /// Keeps the records for which that holds; versions stay.
  void filter(const std::function<bool(const Record&)>& holds);
  /// Takes from each observer among `allowed` the later account; of others nothing.
  void merge(const AddressSet& allowed, const Reachability& other);

  ReachabilityStatus status(const UniqueAddress& observer, const UniqueAddress& subject) const;
  /// The status by all accounts: terminated if one says so, else unreachable if one does.
  ReachabilityStatus status(const UniqueAddress& subject) const;
  bool is_reachable(const UniqueAddress& observer, const UniqueAddress& subject) const {
    return status(observer, subject) == ReachabilityStatus::reachable;
  }
  bool is_reachable(const UniqueAddress& subject) const {
    return status(subject) == ReachabilityStatus::reachable;
  }
  bool all_reachable() const { return record_count_ == 0; }
  std::size_t record_count() const { return record_count_; }
  /// Subjects that some observer calls unreachable, and none terminated.
  AddressSet unreachable() const;
  /// Counted once for all copies of a value.
  const AddressSet& unreachable_or_terminated() const;
  /// Whom the observer calls unreachable.
  AddressSet unreachable_from(const UniqueAddress& observer) const;
  /// Whom it calls unreachable or terminated.
  AddressSet not_reachable_from(const UniqueAddress& observer) const;
  /// Who calls the subject unreachable.
  AddressSet observers_of(const UniqueAddress& subject) const;

  /// 0 for an observer that has never said anything.
  std::uint64_t version(const UniqueAddress& observer) const;
  /// By observer, then by subject. The first call after a change copies all records.
  const std::vector<Record>& records() const { return table().records; }
  /// By observer.
  const std::vector<Version>& versions() const { return table().versions; }
  friend bool operator==(const Reachability& a, const Reachability& b) { return a.accounts_ == b.accounts_; }

 private:
  /// The records of one observer, by subject.
  struct Account {
    UniqueAddress observer;
    std::uint64_t version = 0;
    std::vector<Record> rows{};
    friend bool operator==(const Account&, const Account&) = default;
  };
  struct Subjects {
    AddressSet not_reachable, terminated;
  };
  struct Table {
    std::vector<Record> records;
    std::vector<Version> versions;
  };

  /// Null if the observer has none.
  const Account* account_of(const UniqueAddress& observer) const;
  std::span<const Record> rows_of(const UniqueAddress& observer) const;
  const Subjects& subjects() const;
  const Table& table() const;
  /// Restores the invariants of the members below.
  void end_change();

  /// By observer. Each has a version or a record.
  std::vector<Shared<Account>> accounts_;
  std::size_t record_count_ = 0;
  /// Null until the first use after a change.
  mutable std::shared_ptr<const Subjects> subjects_;
  mutable std::shared_ptr<const Table> table_;
};

}  // namespace netsplit
