// Writing: how the primary replicates and answers, and how backups follow its log.

#include "sim/protocols/primary_backup/primary_backup.hpp"

#include <algorithm>
#include <optional>

#include "sim/protocols/primary_backup/log_view.hpp"
#include "sim/protocols/services/monitor_check.hpp"

namespace netsplit::primary_backup {

static_assert(Protocol<PrimaryBackup>);

void PrimaryBackup::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kReplications[] = {"sync", "async"};
  f.word(
       "replication", &Config::replication, kReplications,
       {"when a write is acknowledged: once every unsuspected backup has it, or immediately",
        "cuándo se confirma una escritura: cuando la tienen todas las réplicas de respaldo no sospechosas, o de inmediato"})
      .may_become("sync");
  f("announce-every", &Config::announce_every,
    {"how often the primary announces its role to all replicas",
     "cada cuánto anuncia el primario su papel a todas las réplicas"})
      .at_least(std::chrono::milliseconds{1})
      .may_lower();
  f("durable", &Config::durable,
    {"the log survives a crash", "el registro de escrituras sobrevive a una caída"})
      .may_become("true");
}

PrimaryBackup::PrimaryBackup(const Config& config, const Durable& saved) : durable(saved) {
  if (config.durable) return;
  durable.log = {};
  durable.joined = false;
}

void PrimaryBackup::on_configured(Ctx& ctx) {
  if (!leading_) return;
  ctx.arm_every(Timer::announce, ctx.config().announce_every);
  advance(ctx);
}

void PrimaryBackup::on_message(Ctx& ctx, NodeId client, const Put& put) {
  if (!leading_) return refuse(ctx, client, put.operation);
  if (waiting_.put(durable.log, durable.epoch, client, put)) replicate_last(ctx);
  advance(ctx);
}

void PrimaryBackup::on_message(Ctx& ctx, NodeId client, const Get& get) {
  if (!leading_) return refuse(ctx, client, get.operation);
  waiting_.get(durable.log, client, get);
  advance(ctx);
}

void PrimaryBackup::on_message(Ctx& ctx, NodeId from, const Lead& lead) {
  if (!heed(ctx, from, lead.epoch)) return;
  owner_lost_ = false;
  ReplicatedLog& log = durable.log;
  if (durable.joined) {
    log.commit(lead.committed);
    log.compact(lead.stable);
  }
  if (durable.joined && log.last() >= lead.last) ctx.send(from, Appended{durable.epoch, log.last()});
  else ctx.send(from, CatchUp{durable.epoch, log.runs()});
}

void PrimaryBackup::on_message(Ctx& ctx, NodeId from, const Replicate& replicate) {
  if (!heed(ctx, from, replicate.epoch)) return;
  owner_lost_ = false;
  ReplicatedLog& log = durable.log;
  const std::optional<Removed> removed = append_entries(log, replicate, durable.joined);
  if (!removed) return ctx.send(from, CatchUp{durable.epoch, log.runs()});
  if (!durable.joined) join(ctx, *removed);
  log.commit(replicate.committed);
  ctx.send(from, Appended{durable.epoch, log.last()});
}

void PrimaryBackup::on_message(Ctx& ctx, NodeId from, const State& state) {
  if (!heed(ctx, from, state.epoch)) return;
  owner_lost_ = false;
  ReplicatedLog& log = durable.log;
  const bool overtaken = durable.joined && state.log.last() <= log.last();
  if (!overtaken) {
    // Below its base everybody has agreed once: only what lies above can be lost.
    Removed removed;
    if (!durable.joined) removed = log.truncate(std::max(log.base(), state.log.base()));
    log = state.log;
    join(ctx, removed);
  }
  ctx.send(from, Appended{durable.epoch, log.last()});
}

void PrimaryBackup::on_message(Ctx& ctx, NodeId from, const Appended& appended) {
  if (!heed(ctx, from, appended.epoch) || !leading_) return;
  Index* has = place_of(ctx, from);
  if (has == nullptr) return;
  *has = std::max(*has, appended.last);
  advance(ctx);
}

void PrimaryBackup::on_message(Ctx& ctx, NodeId from, const CatchUp& catch_up) {
  if (!heed(ctx, from, catch_up.epoch) || !leading_ || catch_up.runs.empty()) return;
  const ReplicatedLog& log = durable.log;
  const std::optional<Index> agreed = log.agrees_with(catch_up.runs);
  // The backup cannot truncate what it has folded away.
  const bool can_follow = agreed && *agreed >= catch_up.runs.front().last;
  if (Index* has = place_of(ctx, from)) *has = can_follow ? *agreed : Index{};
  if (can_follow) ctx.send(from, entries_after(*agreed, log, durable.epoch));
  else ctx.send(from, State{durable.epoch, log});
}

std::vector<UserText> PrimaryBackup::advise(const Config&, const Surroundings& around) {
  return partial_monitoring(around);
}

void PrimaryBackup::refuse(Ctx& ctx, NodeId client, OperationId operation) const {
  const NodeId owner = durable.epoch.owner;
  const bool lost = owner_lost_ || owner == ctx.self() || ctx.use<FailureDetector>()->suspects(owner);
  ctx.decide(kRole);
  ctx.send(client, NotPrimary{operation, lost ? kNobody : owner});
}

void PrimaryBackup::replicate_last(Ctx& ctx) const {
  const Replicate message = entries_after(Index{durable.log.last().value - 1}, durable.log, durable.epoch);
  const auto detector = ctx.use<FailureDetector>();
  for (const NodeId peer : ctx.peers())
    if (peer != ctx.self() && !detector->suspects(peer)) ctx.send(peer, message);
}

void PrimaryBackup::advance(Ctx& ctx) {
  ReplicatedLog& log = durable.log;
  Index everywhere = log.last();
  if (ctx.config().replication == Replication::sync) {
    const auto detector = ctx.use<FailureDetector>();
    for (std::size_t i = 0; i < has_.size(); ++i)
      if (!detector->suspects(ctx.peers()[i])) everywhere = std::min(everywhere, has_[i]);
  }
  log.commit(everywhere);
  log.compact(stable());
  waiting_.answer(ctx, log, durable.epoch.number);
}

void PrimaryBackup::join(Ctx& ctx, const Removed& removed) {
  durable.joined = true;
  std::vector<OperationId> kept;
  for (const Entry& entry : durable.log.after(durable.log.base())) kept.push_back(entry.operation);
  std::sort(kept.begin(), kept.end());
  const Discard dropped = report_discarded(ctx, removed, durable.epoch.owner, [&](const Entry& entry) {
    return std::binary_search(kept.begin(), kept.end(), entry.operation);
  });
  if (dropped.count > 0) last_drop_ = {removed.after.value, dropped.count, dropped.acknowledged, ctx.now()};
}

Index PrimaryBackup::stable() const {
  Index everywhere = durable.log.committed();
  for (const Index has : has_) everywhere = std::min(everywhere, has);
  return everywhere;
}

Index* PrimaryBackup::place_of(Ctx& ctx, NodeId node) {
  const auto peers = ctx.peers();
  const auto at = std::lower_bound(peers.begin(), peers.end(), node);
  return at == peers.end() || *at != node ? nullptr : &has_[static_cast<std::size_t>(at - peers.begin())];
}

void PrimaryBackup::badge(const PrimaryBackup& self, Badge& b) {
  b.value({"epoch", "época"}, self.durable.epoch.number);
  if (!self.leading_) b.state({"backup", "respaldo"});
  b.writes({self.durable.log.stretches(), self.leading_, self.last_drop_});
}

void PrimaryBackup::observe(Observed<PrimaryBackup>& o) {
  o.flag("primary", [](const PrimaryBackup& p) { return p.leading_; },
         {"believes that it is the primary", "cree ser el primario"})
      .spanish("primario");
  o.number("epoch", [](const PrimaryBackup& p) { return p.durable.epoch.number; },
           {"the latest epoch that it knows", "la última época que conoce"});
  o.number("writes", [](const PrimaryBackup& p) { return p.durable.log.committed().value; },
           {"committed writes, as far as it knows", "escrituras que este nodo ya ha aplicado a sus datos"});
  o.number("entries", [](const PrimaryBackup& p) { return p.durable.log.last().value; },
           {"writes in its log, committed or not", "entradas de su log, aplicadas o no"});
  o.number("waiting", [](const PrimaryBackup& p) { return p.waiting_.size(); },
           {"client operations that wait for other replicas",
            "operaciones de clientes que esperan a las réplicas"});
  o.digest(
      "store", [](const PrimaryBackup& p) { return p.durable.log.registers().digest() >> 1; },
      {"a digest of its committed registers; equal registers give equal digests",
       "un resumen (hash) de sus registros confirmados; si los registros coinciden, el resumen también"});
}

void PrimaryBackup::views(Views<PrimaryBackup>& v) {
  declare_log(
      v, [](const PrimaryBackup& p) -> const ReplicatedLog& { return p.durable.log; },
      [](const PrimaryBackup&, ViewRows&) {});
}

}  // namespace netsplit::primary_backup

namespace netsplit::protocols {
ProtocolInfo primary_backup() { return describe<PrimaryBackup>(); }
}  // namespace netsplit::protocols
