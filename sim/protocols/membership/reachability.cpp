#include "sim/protocols/membership/reachability.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace netsplit {
namespace {

using Record = Reachability::Record;
using Reach = ReachabilityStatus;

constexpr auto kObserverOf = [](const auto& account) -> const UniqueAddress& { return account->observer; };

/// Lists the subjects of one observer's records that have such a status, ascending.
template <class Holds>
AddressSet subjects_where(std::span<const Record> rows, Holds holds) {
  AddressSet subjects;
  for (const Record& r : rows)
    if (holds(r.status)) subjects.push_back(r.subject);
  return subjects;
}

/// Copies a shared account only if it loses a record.
template <class Account, class Holds>
void keep_rows(Shared<Account>& account, const Holds& holds) {
  if (!std::ranges::all_of(account->rows, std::cref(holds)))
    std::erase_if(account.edit().rows, [&](const Record& r) { return !holds(r); });
}

}  // namespace

Reachability::Reachability(std::vector<Record> records, std::vector<Version> versions) {
  std::ranges::sort(records, {}, &Record::subject);
  std::map<UniqueAddress, Account> accounts;
  for (const Record& r : records) accounts[r.observer].rows.push_back(r);
  for (const Version& v : versions) accounts[v.observer].version = v.version;
  for (auto& [observer, account] : accounts) {
    account.observer = observer;
    accounts_.emplace_back(std::move(account));
  }
  end_change();
}

void Reachability::end_change() {
  std::erase_if(accounts_, [](const Shared<Account>& a) { return a->version == 0 && a->rows.empty(); });
  record_count_ = 0;
  for (const Shared<Account>& account : accounts_) record_count_ += account->rows.size();
  subjects_.reset();
  table_.reset();
}

const Reachability::Account* Reachability::account_of(const UniqueAddress& observer) const {
  const auto place = std::ranges::lower_bound(accounts_, observer, {}, kObserverOf);
  return place != accounts_.end() && (*place)->observer == observer ? &**place : nullptr;
}

std::span<const Record> Reachability::rows_of(const UniqueAddress& observer) const {
  const Account* const account = account_of(observer);
  return account == nullptr ? std::span<const Record>{} : account->rows;
}

void Reachability::say(const UniqueAddress& observer, const UniqueAddress& subject, Reach status,
                       EventId cause) {
  const auto known = rows_of(observer);
  const auto old = std::ranges::find(known, subject, &Record::subject);
  if (known.empty() && status == Reach::reachable) return;
  if (old != known.end() && (old->status == Reach::terminated || old->status == status)) return;

  auto place = std::ranges::lower_bound(accounts_, observer, {}, kObserverOf);
  if (place == accounts_.end() || (*place)->observer != observer)
    place = accounts_.emplace(place, Account{observer});
  Account& account = place->edit();
  std::vector<Record>& rows = account.rows;
  std::erase_if(rows, [&](const Record& r) { return r.subject == subject; });
  rows.insert(std::ranges::lower_bound(rows, subject, {}, &Record::subject),
              {observer, subject, status, ++account.version, cause});
  if (std::ranges::count(rows, Reach::reachable, &Record::status) == std::ssize(rows)) rows.clear();
  end_change();
}

void Reachability::remove(const AddressSet& nodes) {
  if (nodes.empty()) return;
  remove_observers(nodes);
  filter([&](const Record& r) { return !contains(nodes, r.subject); });
}

void Reachability::remove_observers(const AddressSet& nodes) {
  if (std::erase_if(accounts_, [&](const Shared<Account>& a) { return contains(nodes, a->observer); }) != 0)
    end_change();
}

void Reachability::filter(const std::function<bool(const Record&)>& holds) {
  for (Shared<Account>& account : accounts_) keep_rows(account, holds);
  end_change();
}

void Reachability::merge(const AddressSet& allowed, const Reachability& other) {
  std::vector<Shared<Account>> merged;
  merged.reserve(accounts_.size() + other.accounts_.size());
  const auto take = [&](const Shared<Account>& account) {
    if (!contains(allowed, account->observer)) return;
    keep_rows(merged.emplace_back(account), [&](const Record& r) { return contains(allowed, r.subject); });
  };
  // A missing account has version 0 and no records. Of two equal versions, the one without records wins.
  const auto take_single = [&](const Shared<Account>& account) {
    if (account->version != 0) take(account);
  };
  auto theirs = other.accounts_.begin();
  for (const Shared<Account>& mine : accounts_) {
    while (theirs != other.accounts_.end() && (*theirs)->observer < mine->observer) take_single(*theirs++);
    if (theirs == other.accounts_.end() || (*theirs)->observer != mine->observer) {
      take_single(mine);
      continue;
    }
    const Shared<Account>& rival = *theirs++;
    const bool is_mine =
        mine->version == rival->version ? mine->rows.empty() : mine->version > rival->version;
    take(is_mine ? mine : rival);
  }
  std::for_each(theirs, other.accounts_.end(), take_single);
  merged.shrink_to_fit();
  accounts_ = std::move(merged);
  end_change();
}

Reach Reachability::status(const UniqueAddress& observer, const UniqueAddress& subject) const {
  const auto rows = rows_of(observer);
  const auto found = std::ranges::find(rows, subject, &Record::subject);
  return found == rows.end() ? Reach::reachable : found->status;
}

Reach Reachability::status(const UniqueAddress& subject) const {
  if (all_reachable() || !contains(subjects().not_reachable, subject)) return Reach::reachable;
  return contains(subjects().terminated, subject) ? Reach::terminated : Reach::unreachable;
}

const Reachability::Subjects& Reachability::subjects() const {
  if (subjects_ != nullptr) return *subjects_;
  std::vector<UniqueAddress> not_reachable, terminated;
  not_reachable.reserve(record_count_);
  for (const Shared<Account>& account : accounts_)
    for (const Record& r : account->rows) {
      if (r.status != Reach::reachable) not_reachable.push_back(r.subject);
      if (r.status == Reach::terminated) terminated.push_back(r.subject);
    }
  Subjects found{normal(std::move(not_reachable)), normal(std::move(terminated))};
  found.not_reachable.shrink_to_fit();
  subjects_ = std::make_shared<const Subjects>(std::move(found));
  return *subjects_;
}

const Reachability::Table& Reachability::table() const {
  if (table_ != nullptr) return *table_;
  Table all;
  all.records.reserve(record_count_);
  for (const Shared<Account>& account : accounts_) {
    all.records.insert(all.records.end(), account->rows.begin(), account->rows.end());
    if (account->version != 0) all.versions.push_back({account->observer, account->version});
  }
  table_ = std::make_shared<const Table>(std::move(all));
  return *table_;
}

AddressSet Reachability::unreachable() const {
  return set_difference(subjects().not_reachable, subjects().terminated);
}

const AddressSet& Reachability::unreachable_or_terminated() const { return subjects().not_reachable; }

AddressSet Reachability::unreachable_from(const UniqueAddress& observer) const {
  return subjects_where(rows_of(observer), [](Reach status) { return status == Reach::unreachable; });
}

AddressSet Reachability::not_reachable_from(const UniqueAddress& observer) const {
  return subjects_where(rows_of(observer), [](Reach status) { return status != Reach::reachable; });
}

AddressSet Reachability::observers_of(const UniqueAddress& subject) const {
  AddressSet observers;
  for (const Record& r : records())
    if (r.subject == subject && r.status == Reach::unreachable) observers.push_back(r.observer);
  return observers;
}

std::uint64_t Reachability::version(const UniqueAddress& observer) const {
  const Account* const account = account_of(observer);
  return account == nullptr ? 0 : account->version;
}

}  // namespace netsplit
