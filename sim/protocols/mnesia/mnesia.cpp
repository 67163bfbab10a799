// Which nodes run together, and whose table a starting node takes. Source: mnesia_monitor.erl and
// mnesia_controller.erl.
#include "sim/protocols/mnesia/mnesia.hpp"

#include "sim/base/say.hpp"
#include "sim/base/sorted_set.hpp"

namespace netsplit::mnesia {
namespace {

constexpr Text kWhileRunning{"each has seen the other go down (running_partitioned_network)",
                             "cada uno ha visto caer al otro (running_partitioned_network)"},
    kWhileStarting{"each has seen the other go down (starting_partitioned_network)",
                   "cada uno ha visto caer al otro (starting_partitioned_network)"},
    kPeerLost{"their connection has ended", "su conexión se ha cerrado"},
    kPeerStopped{"Mnesia has stopped there", "Mnesia se ha parado allí"},
    kWasLast{"it has seen all other replicas go down", "ha visto caer a todas las demás réplicas"},
    kOwnMaster{"it is its own master node", "es su propio nodo maestro"},
    kAllWait{"all replicas run, and none has the table",
             "todas las réplicas están en marcha, y ninguna tiene la tabla"},
    kForced{"force_load_table was called", "se ha llamado a force_load_table"},
    kMayBeNewer{
        "{1} {0:was|were} still running when it stopped, and may have newer data",
        "{1} {0:seguía|seguían} en marcha cuando se paró, y {0:puede|pueden} tener datos más recientes"},
    kAllMustRun{
        "no running node knows that it stopped last, so {1} must run too",
        "ningún nodo en marcha sabe que fue el último en pararse, así que también {0:debe|deben} arrancar {1}"},
    kNodeName{"node {}", "«{}»"}, kNextName{"{}, {}", "{}, {}"}, kLastName{"{} and {}", "{} y {}"},
    kNoMaster{"no master node has the table", "ningún nodo maestro tiene la tabla"},
    kUnjoined{"it cannot connect to {}, which runs with the other nodes",
              "no logra conectar con «{}», que funciona con los demás nodos"};

/// mnesia_controller:try_merge_schema waits so long before it tries again.
constexpr Duration kMergeRetry = std::chrono::milliseconds{300};

std::uint64_t digest_of(const Table& table) {
  std::uint64_t sum = 0;
  for (const auto& [key, value] : table.rows)
    sum = combine(sum, combine(static_cast<std::uint64_t>(key), static_cast<std::uint64_t>(value)));
  return sum >> 1U;
}

}  // namespace

static_assert(Protocol<Mnesia>);

void Mnesia::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kAccesses[] = {"transaction", "dirty"};
  f("majority", &Config::majority,
    {"a transaction that writes needs more than half of the replicas",
     "una transacción que escribe necesita más de la mitad de las réplicas"})
      .compared()
      .may_become("true");
  f.word("access", &Config::access, kAccesses,
         {"a dirty write takes no lock, and needs no majority",
          "una escritura sucia (dirty) no toma cerrojos ni necesita mayoría"})
      .may_become("transaction");
  f("master-nodes", &Config::master_nodes,
    {"at its next start, it takes the table only from these nodes",
     "en su próximo arranque solo toma la tabla de estos nodos"})
      .names_peers();
}

void Mnesia::on_start(Ctx& ctx) {
  if (phase_ != Phase::stopped) return;
  self_ = ctx.self();
  phase_ = Phase::starting;
  started_ = ctx.cause();
  masters_ = ctx.config().master_nodes;
  was_last_ = durable.down.size() + 1 == ctx.peers().size();
  for (const auto& [peer, mark] : durable.down) splits_.push_back(mark);
  ctx.wrote(kLoaded);
  for (const NodeId peer : ctx.peers())
    if (peer != self_) join(ctx, peer);
  load(ctx);
}

void Mnesia::on_command(Ctx& ctx, const Stop&) {
  enter(ctx, Phase::stopped);
  for (const auto& [peer, mark] : joining_) send(ctx, peer, Announce{});
  for (const auto& [key, lockers] : locks_)
    for (const Locker& locker : lockers) ctx.release(kRowLock, locker.write.value);
  Durable kept = std::move(durable);
  *this = {};
  durable = std::move(kept);
}

void Mnesia::on_command(Ctx& ctx, const Restart&) {
  on_command(ctx, Stop{});
  on_start(ctx);
}

void Mnesia::on_command(Ctx& ctx, const ForceLoad&) {
  is_forced_ = phase_ != Phase::stopped;
  load(ctx);
}

void Mnesia::on_indication(Ctx& ctx, const erlang_node::Received& received) {
  const auto take = [&]<class... M>(List<M...>) {
    ((received.parcel.as<M>() != nullptr ? on(ctx, received.from, received.parcel.open<M>()) : void()), ...);
  };
  take(List<Join, Joined, SawDown>{});
  if (received.from == self_ || peers_.contains(received.from))
    take(List<Announce, AskTable, Table, Lock, Granted, Finish>{});
}

void Mnesia::join(Ctx& ctx, NodeId peer) {
  const auto down = durable.down.find(peer);
  joining_[peer] = down == durable.down.end() ? std::nullopt : std::optional(down->second);
  send(ctx, peer, Join{phase_});
}

void Mnesia::on(Ctx& ctx, NodeId from, const Join& join) {
  send(ctx, from,
       Joined{phase_, durable.down.contains(from) && ctx.config().master_nodes.empty(), running()});
  if (phase_ == Phase::stopped) return;
  peers_[from] = join.phase;
  std::erase(split_from_, from);
  durable.down.erase(from);
  load(ctx);
}

void Mnesia::on(Ctx& ctx, NodeId from, const Joined& joined) {
  const auto asked = joining_.extract(from);
  if (asked.empty()) return;
  if (joined.phase != Phase::stopped) {
    if (const std::optional<MarkId> down = asked.mapped();
        down && joined.saw_down && ctx.config().master_nodes.empty())
      ctx.mark(Inconsistent{from}, {.says = say(kWhileStarting), .marks = {*down}});
    peers_[from] = joined.phase;
    std::erase(split_from_, from);
    durable.down.erase(from);
    if (phase_ == Phase::starting) running_with_[from] = joined.running;
    else send(ctx, from, Announce{phase_});
  }
  load(ctx);
}

void Mnesia::on(Ctx& ctx, NodeId from, const Announce& news) {
  if (news.phase == Phase::stopped) return lose(ctx, from, {say(kPeerStopped), {ctx.cause()}});
  peers_[from] = news.phase;
  for (const NodeId peer : set_difference(news.running, running()))
    if (!joining_.contains(peer)) join(ctx, peer);
  load(ctx);
}

void Mnesia::on_indication(Ctx& ctx, const erlang_node::Up& up) const {
  if (phase_ > Phase::starting && durable.down.contains(up.peer)) send(ctx, up.peer, SawDown{});
}

/// The event is only logged. No data is compared, and replication does not resume.
void Mnesia::on(Ctx& ctx, NodeId from, const SawDown& claim) {
  if (phase_ <= Phase::starting || !durable.down.contains(from)) return;
  insert(split_from_, from);
  if (claim.is_answer)
    ctx.mark(Inconsistent{from}, {.says = say(kWhileRunning), .marks = {durable.down.at(from)}});
  else send(ctx, from, SawDown{true});
}

void Mnesia::on_indication(Ctx& ctx, const erlang_node::Down& down) {
  joining_.erase(down.peer);
  std::erase(split_from_, down.peer);
  lose(ctx, down.peer, {.says = say(kPeerLost), .marks = {down.mark}});
}

void Mnesia::lose(Ctx& ctx, NodeId peer, const Because& because) {
  if (peers_.erase(peer) > 0) {
    ctx.mark(PeerDown{peer}, because);
    durable.down[peer] = ctx.last_mark();
    if (source_ == peer) source_ = kNobody;
    release_node(ctx, peer);
  }
  load(ctx);
}

NodeSet Mnesia::unjoined() const {
  NodeSet nodes;
  if (phase_ != Phase::starting) return nodes;
  for (const auto& [peer, others] : running_with_)
    if (peers_.contains(peer)) nodes = set_union(nodes, others);
  return set_difference(nodes, running());
}

/// Connects again, and asks the peers whether they still run with the missing nodes.
void Mnesia::on_timer(Ctx& ctx, Timer) {
  const NodeSet missing = unjoined();
  if (!missing.empty())
    for (const NodeId peer : set_union(missing, running()))
      if (peer != self_ && !joining_.contains(peer)) join(ctx, peer);
  load(ctx);
}

void Mnesia::load(Ctx& ctx) {
  if (phase_ == Phase::stopped || phase_ == Phase::loaded || !joining_.empty() || source_ != kNobody) return;
  // do_merge_schema needs a connection to each node that the source of the schema regards as running.
  if (const NodeSet missing = unjoined(); !missing.empty()) {
    if (!std::exchange(told_of_unjoined_, true))
      ctx.mark(Waits{}, {say(kUnjoined, ctx.name_of(missing.front())), {started_}});
    return ctx.arm(Timer::merge_schema, kMergeRetry);
  }
  NodeSet sources = replicas();
  std::erase_if(sources, [&](NodeId node) {
    return !masters_.empty() && !contains(masters_, node) && !contains(masters_, self_);
  });
  if (masters_ == NodeSet{self_}) return load_own(ctx, kOwnMaster);
  if (!sources.empty()) {
    source_ = sources[static_cast<std::size_t>(ctx.random().below(sources.size()))];
    was_last_ = false;
    held_.clear();
    return send(ctx, source_, AskTable{});
  }
  if (durable.is_new) return enter(ctx, Phase::loaded);
  if (is_forced_ || contains(masters_, self_)) return load_own(ctx, is_forced_ ? kForced : kOwnMaster);
  if (masters_.empty() && was_last_) return load_own(ctx, kWasLast);
  const bool all_run = peers_.size() + 1 == ctx.peers().size();
  const auto comes_later = [&](const auto& peer) {
    return peer.second == Phase::waiting && ctx.name_of(self_) < ctx.name_of(peer.first);
  };
  if (masters_.empty() && all_run && std::ranges::all_of(peers_, comes_later)) return load_own(ctx, kAllWait);
  // The reason changes as other nodes come and go.
  const UserText why = all_run ? UserText{} : why_waiting(ctx);
  const bool is_new_reason = std::exchange(waits_for_, why) != why;
  if (!all_run && (is_new_reason || phase_ != Phase::waiting)) ctx.mark(Waits{}, {why, {started_}});
  if (phase_ != Phase::waiting) enter(ctx, Phase::waiting);
}

/// Names the absent nodes that this node has not seen go down, or else all absent nodes. Requires one.
UserText Mnesia::why_waiting(const Ctx& ctx) const {
  if (!masters_.empty()) return say(kNoMaster);
  NodeSet absent, later;
  for (const NodeId node : ctx.peers()) {
    if (node == self_ || peers_.contains(node)) continue;
    absent.push_back(node);
    if (!durable.down.contains(node)) later.push_back(node);
  }
  const NodeSet& awaited = later.empty() ? absent : later;
  UserText names;
  for (const NodeId node : awaited) {
    const UserText one = say(kNodeName, ctx.name_of(node));
    const Text& joined = node == awaited.back() ? kLastName : kNextName;
    names = names.empty() ? one : say(joined, names, one);
  }
  return say(later.empty() ? kAllMustRun : kMayBeNewer, awaited.size(), names);
}

void Mnesia::load_own(Ctx& ctx, const Text& why) {
  ctx.mark(Loads{}, {say(why), {ctx.cause()}});
  enter(ctx, Phase::loaded);
}

void Mnesia::on(Ctx& ctx, NodeId from, const Table& table) {
  if (from != source_) return;
  source_ = kNobody;
  const std::vector<OperationId> dropped = set_difference(durable.table.writes, table.writes);
  if (!dropped.empty()) ctx.mark(Drops{from, dropped.size()}, {say(Drops::because), {started_}, splits_});
  else if (!durable.is_new || !table.rows.empty()) ctx.mark(Copies{from}, {say(Drops::because), {started_}});
  for (const OperationId write : set_difference(table.writes, durable.table.writes))
    ctx.count_copies(write, 1);
  for (const OperationId write : dropped) ctx.count_copies(write, -1);
  durable.table = table;
  for (const auto& [key, value] : table.rows) ctx.copied(kValue, {key});
  for (const Finish& write : std::exchange(held_, {})) apply(ctx, write);
  enter(ctx, Phase::loaded);
}

void Mnesia::enter(Ctx& ctx, Phase phase) {
  const Announce news{phase, phase_ == Phase::starting ? running() : NodeSet{}};
  phase_ = phase;
  durable.is_new = durable.is_new && phase != Phase::loaded;
  ctx.wrote(kLoaded);
  for (const auto& [peer, its_phase] : peers_) send(ctx, peer, news);
}

NodeSet Mnesia::running() const {
  NodeSet nodes;
  for (const auto& [peer, phase] : peers_) nodes.push_back(peer);
  if (phase_ != Phase::stopped) insert(nodes, self_);
  return nodes;
}

NodeSet Mnesia::replicas() const {
  NodeSet nodes = running();
  std::erase_if(nodes,
                [&](NodeId node) { return (node == self_ ? phase_ : peers_.at(node)) != Phase::loaded; });
  return nodes;
}

void Mnesia::observe(Observed<Mnesia>& o) {
  static constexpr std::string_view kPhases[] = {"stopped", "starting", "waiting", "loaded"};
  o.nodes(
      "running-db-nodes", [](const Mnesia& m) { return m.running(); },
      {"the nodes with which it replicates, and itself", "los nodos con los que replica, y él mismo"},
      Belief::together);
  o.word("table", [](const Mnesia& m) { return kPhases[static_cast<std::size_t>(m.phase_)]; }, kPhases,
         {"the state of its table", "el estado de su tabla"});
  o.number("side-rank",
           [](const Mnesia& m) {
             return m.phase_ == Phase::loaded
                        ? 1 + std::distance(m.peers_.begin(), m.peers_.lower_bound(m.self_))
                        : 0;
           },
           {"its position in running-db-nodes, from 1; 0 without the table",
            "su posición en running-db-nodes, desde 1; 0 sin la tabla"});
  o.nodes("split-from", [](const Mnesia& m) { return m.split_from_; },
          {"connected nodes with which it has an inconsistent database",
           "nodos conectados con los que tiene una base de datos incoherente"});
  o.number("rows", [](const Mnesia& m) { return m.durable.table.rows.size(); },
           {"rows in its copy", "filas de su copia"});
  o.digest("store", [](const Mnesia& m) { return digest_of(m.durable.table); },
           {"a digest of its rows; equal rows give equal digests",
            "un resumen (hash) de sus filas; si las filas coinciden, el resumen también"});
}

void Mnesia::badge(const Mnesia& self, Badge& b) {
  if (self.phase_ != Phase::loaded) b.value({"table", "tabla"}, Text{"not loaded", "sin cargar"});
  b.stored({"writes", "escrituras"}, self.durable.table.writes.size());
  b.digest(digest_of(self.durable.table));
}

void Mnesia::views(Views<Mnesia>& v) {
  v.table("registers", {"the rows of its copy", "las filas de su copia"})
      .column("key", ValueType::number, {"the key", "la clave"})
      .column("value", ValueType::number, {"its value", "su valor"})
      .rows([](const Mnesia& m, ViewRows& rows) {
        for (const auto& [key, value] : m.durable.table.rows) rows.add(key, value);
      });
}

}  // namespace netsplit::mnesia

namespace netsplit::protocols {
ProtocolInfo mnesia() { return describe<netsplit::mnesia::Mnesia>(); }
}  // namespace netsplit::protocols
