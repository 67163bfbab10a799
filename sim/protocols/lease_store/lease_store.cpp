#include "sim/protocols/lease_store/lease_store.hpp"

#include <algorithm>

#include "sim/protocols/services/server_admin.hpp"

namespace netsplit::lease_store {
namespace {

using leased_keys::Verb;

/// etcd looks for expired leases at this interval (lessor.runLoop).
constexpr Duration kExpiryCheck = std::chrono::milliseconds{500};

/// The key of a command in the log has a byte for the verb, a byte for the key, and then the revision.
constexpr std::int64_t kByte = 256;
std::int64_t packed(const leased_keys::Request& request) {
  return static_cast<std::int64_t>(request.verb) + kByte * (request.key + kByte * request.revision);
}
leased_keys::Request unpacked(const consensus::Command& command) {
  return {static_cast<Verb>(command.key % kByte), static_cast<std::uint8_t>(command.key / kByte),
          command.value, command.key / kByte / kByte};
}

}  // namespace

static_assert(Protocol<LeaseStore>);

void LeaseStore::Config::fields(Fields<Config>& f) {
  f("request-timeout", &Config::request_timeout,
    {"how long a member without a leader holds a request",
     "cuánto retiene una petición un miembro sin líder"})
      .at_least(std::chrono::milliseconds{1});
}

OperationId LeaseStore::propose(Ctx& ctx, NodeId client, const leased_keys::Request& request) {
  const OperationId id{combine(static_cast<std::uint64_t>(ctx.uid()), ++proposals_)};
  ctx.request(consensus::Propose{{client, id, {}, packed(request), request.value},
                                 ctx.now() + ctx.config().request_timeout});
  return id;
}

void LeaseStore::on_message(Ctx& ctx, NodeId client, const leased_keys::Request& request) {
  waiting_[client] = propose(ctx, client, request);
}

void LeaseStore::on_indication(Ctx& ctx, const consensus::Apply& apply) {
  const NodeId client = apply.command.client;
  const leased_keys::Request request = unpacked(apply.command);
  leased_keys::Entry& entry = keys_.at(request.key);
  const auto lease = leases_.find(client);
  ++revision_;
  switch (request.verb) {
    case Verb::renew:
      if (!may_renew(client, request.revision)) break;
      leases_[client] = {Duration{request.value}, revision_, ctx.now()};
      if (is_leader_) ctx.arm(Timer::lease, Duration{request.value} + kExpiryCheck, client);
      break;
    case Verb::revoke:
      // An expiry names the last renewal, so that a later one wins.
      if (lease != leases_.end() && (request.revision == 0 || request.revision == lease->second.revision))
        revoke(ctx, client);
      break;
    case Verb::acquire:
      if (entry.revision == 0 && lease != leases_.end()) entry = {request.value, revision_, client};
      break;
    case Verb::put_if:
      if (entry.revision == request.revision) entry = {request.value, revision_};
      break;
  }
  if (const auto asked = waiting_.find(client);
      asked != waiting_.end() && asked->second == apply.command.operation)
    admin::reply(ctx, client, leased_keys::Content{keys_, clients(), renamings_});
}

/// A client with a new name is another client. It cannot renew a key of its former name, which must expire.
bool LeaseStore::may_renew(NodeId client, std::int64_t name_number) {
  auto known = std::ranges::find(renamings_, client, &leased_keys::Renaming::client);
  if (known == renamings_.end() && name_number == 0) return true;
  if (known == renamings_.end()) known = renamings_.insert(known, {client});
  if (name_number > known->name_number) *known = {client, name_number, revision_};
  return name_number == known->name_number &&
         std::ranges::none_of(keys_, [&](const leased_keys::Entry& entry) {
           return entry.holder == client && entry.revision < known->revision;
         });
}

void LeaseStore::revoke(Ctx& ctx, NodeId client) {
  leases_.erase(client);
  for (leased_keys::Entry& entry : keys_) {
    if (entry.holder != client) continue;
    entry = {};
    for (const auto& [watcher, request] : waiting_) admin::reply(ctx, watcher, leased_keys::Freed{});
  }
}

/// A new leader restarts all leases. Source: etcd, lessor.Promote.
void LeaseStore::on_indication(Ctx& ctx, const consensus::LeaderChanged& change) {
  is_leader_ = change.is_self;
  if (!is_leader_) return;
  for (auto& [client, lease] : leases_) {
    lease.is_expired = false;
    lease.extended = ctx.now() + change.election_timeout;
    ctx.arm(Timer::lease, lease.ttl + change.election_timeout + kExpiryCheck, client);
  }
}

void LeaseStore::on_timer(Ctx& ctx, Timer timer, About client) {
  const auto found = leases_.find(client.node());
  if (!is_leader_ || found == leases_.end()) return;
  Lease& lease = found->second;
  if (!std::exchange(lease.is_expired, true)) {
    ctx.missing(client.node(), lease.renewed);
    ctx.mark(Expires{client.node(), lease.ttl});
  }
  propose(ctx, client.node(), {.verb = Verb::revoke, .revision = lease.revision});
  ctx.arm(timer, ctx.config().request_timeout, client);
}

/// An image has the revision, and then three numbers for each key, each lease and each new name. A
/// negative second number marks a name.
void LeaseStore::on_indication(Ctx& ctx, const consensus::WantImage& wanted) const {
  std::vector<std::int64_t> image{revision_};
  const auto put = [&](auto... numbers) { (image.push_back(static_cast<std::int64_t>(numbers)), ...); };
  for (const leased_keys::Entry& entry : keys_) put(entry.holder.value, entry.value, entry.revision);
  for (const auto& [client, lease] : leases_) put(client.value, lease.ttl.count(), lease.revision);
  for (const leased_keys::Renaming& each : renamings_)
    put(each.client.value, -each.name_number, each.revision);
  ctx.request(consensus::SaveImage{wanted.index, consensus::Image(std::move(image))});
}

void LeaseStore::on_indication(Ctx& ctx, const consensus::LoadImage& load) {
  const std::vector<std::int64_t>& image = *load.image;
  keys_ = {};
  leases_.clear();
  renamings_.clear();
  revision_ = image.empty() ? 0 : image.front();
  for (std::size_t at = 1; at < image.size(); at += 3) {
    const NodeId client{static_cast<std::uint32_t>(image[at])};
    if (at / 3 < keys_.size()) keys_[at / 3] = {image[at + 1], image[at + 2], client};
    else if (image[at + 1] < 0) renamings_.push_back({client, -image[at + 1], image[at + 2]});
    else leases_[client] = {Duration{image[at + 1]}, image[at + 2], ctx.now()};
  }
}

NodeSet LeaseStore::clients() const {
  NodeSet all;
  for (const auto& [client, lease] : leases_) all.push_back(client);
  return all;
}

NodeSet LeaseStore::holders() const {
  NodeSet all;
  for (const leased_keys::Entry& entry : keys_)
    if (entry.holder != kNobody) insert(all, entry.holder);
  return all;
}

void LeaseStore::observe(Observed<LeaseStore>& o) {
  o.nodes("leases", [](const LeaseStore& s) { return s.clients(); },
          {"the clients with a lease", "los clientes con una concesión"});
  o.nodes("key-holders", [](const LeaseStore& s) { return s.holders(); },
          {"the clients whose lease holds a key", "los clientes cuya concesión mantiene una clave"});
}

void LeaseStore::badge(const LeaseStore& self, Badge& b) {
  const NodeSet holders = self.holders();
  const auto lease = holders.empty() ? self.leases_.end() : self.leases_.find(holders.front());
  // Only the leader's clock ends a lease.
  if (!self.is_leader_ || lease == self.leases_.end()) return b.value({"key", "clave"}, Value::set(holders));
  const LocalTime start = std::max(lease->second.renewed, lease->second.extended);
  b.timer({.label = {"the lease of {}", "la concesión de {}"},
           .start = start,
           .deadline = start + lease->second.ttl + kExpiryCheck,
           .about = lease->first});
}

}  // namespace netsplit::lease_store

namespace netsplit::protocols {
ProtocolInfo lease_store() { return describe<netsplit::lease_store::LeaseStore>(); }
}  // namespace netsplit::protocols
