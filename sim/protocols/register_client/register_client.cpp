#include "sim/protocols/register_client/register_client.hpp"

#include <algorithm>

#include "sim/base/law.hpp"
#include "sim/base/say.hpp"
#include "sim/node/registry.hpp"
#include "sim/protocols/services/arrivals.hpp"

namespace netsplit {

static_assert(Protocol<RegisterClient>);

namespace {
/// 5, in parts of 10^12: the first key gets 96 of 100 operations then. Twitter's caches have up to 2.7 (their
/// cache-trace, stat/2020Mar.md).
constexpr std::int64_t kMostSkew = 5'000'000'000'000;
/// The default patience. Only a more patient client can wait longer for one server.
constexpr Duration kLongSilence = std::chrono::seconds{1};
constexpr Text kNoStore{"nothing there serves registers: name in `servers` nodes that run a store",
                        "allí nada guarda registros: nombre en `servers` nodos con un almacén"};
}  // namespace

std::vector<UserText> RegisterClient::advise(const Config& config, const Surroundings& around) {
  constexpr Text kTwoStores{"its servers run {0} and {1}, which share no data",
                            "sus servidores ejecutan {0} y {1}, que no comparten datos"};
  constexpr Text kOneStore{"name the nodes of one store in \"servers\"",
                           "nombre en \"servers\" los nodos de un solo almacén"};
  const Deployment& deployment = *around.deployment;
  const ProtocolInfo* first = nullptr;
  for (const NodeId node : config.servers.empty() ? deployment.groups() : config.servers) {
    const ProtocolInfo* store = nullptr;
    for (const Deployment::Layer& layer : deployment.layers(node))
      for (const PortInfo& port : layer.protocol->serves)
        if (port.name == RegisterPort::name && (store == nullptr || !port.gives_way)) store = layer.protocol;
    if (first == nullptr) first = store;
    if (store != nullptr && store != first)
      return {with_remedy(say(kTwoStores, first->name, store->name), say(kOneStore))};
  }
  return {};
}

void RegisterClient::Config::fields(Fields<Config>& f) {
  f("rate", &Config::rate,
    {"average rate of operations; they start at random times",
     "tasa media de operaciones; empiezan en instantes aleatorios"});
  f("patience", &Config::patience,
    {"how long to wait for an answer before trying the next server",
     "cuánto espera una respuesta antes de probar el siguiente servidor"})
      .synonyms("timeout")
      .at_least(std::chrono::microseconds{1})
      .awaits_answer()
      .tunable();
  f("retries", &Config::retries, {"maximum number of retries", "número máximo de reintentos"}).tunable();
  f("keys", &Config::keys, {"registers in use, numbered from 0", "registros en uso, numerados desde 0"})
      .at_least(1);
  f("servers", &Config::servers,
    {"the servers that it may use; default: all", "los servidores que puede usar; por defecto, todos"})
      .synonyms("target, targets, to")
      .sends_to(RegisterPort::name);
  f("first", &Config::first,
    {"the server that it tries first; default: its own node if that is a server, otherwise assigned "
     "round-robin",
     "el servidor que prueba primero; por defecto, su propio nodo si es un servidor y, si no, uno "
     "asignado por turnos"});
  f("skew", &Config::skew,
    {"Zipf exponent of key popularity; 0: uniform; 1: the k-th key is used 1/k as often as the first",
     "exponente de Zipf de la popularidad de las claves; 0: uniforme; 1: la k-ésima se usa k veces "
     "menos que la primera"})
      .at_most(kMostSkew);
  f("write-share", &Config::write_share,
    {"share of operations that write", "proporción de operaciones que escriben"})
      .synonyms("writes, write-ratio");
  f("probe", &Config::probe,
    {"its time without service counts in probe.outage", "su tiempo sin servicio cuenta en probe.outage"});
  f("calm-interval", &Config::calm_interval,
    {"the wait after a success, if no other operation is open; 0s: rate always applies",
     "la espera tras un éxito, si no queda otra operación abierta; 0s: siempre se aplica rate"});
}

Peers RegisterClient::servers_of(Ctx& ctx) {
  const NodeSet& chosen = ctx.config().servers;
  return chosen.empty() ? ctx.peers<RegisterPort>() : Peers(std::span(chosen));
}

void RegisterClient::on_start(Ctx& ctx) {
  targets::tell_of_wrong<RegisterPort>(ctx, ctx.config().servers, kNoStore);
  server_ = first_server(ctx);
  learn_wishes(ctx);
  arm_next(ctx);
}

/// The configured one, or its own node if that serves; else clients take turns.
std::size_t RegisterClient::first_server(Ctx& ctx) {
  const auto servers = servers_of(ctx);
  if (servers.empty()) return 0;
  for (const NodeId wanted : {ctx.config().first, ctx.self()}) {
    const auto server = std::lower_bound(servers.begin(), servers.end(), wanted);
    if (server != servers.end() && *server == wanted)
      return static_cast<std::size_t>(server - servers.begin());
  }
  const auto clients = ctx.peers();
  const auto rank = std::lower_bound(clients.begin(), clients.end(), ctx.self()) - clients.begin();
  return static_cast<std::size_t>(rank) % servers.size();
}

void RegisterClient::learn_wishes(Ctx& ctx) {
  const Config& config = ctx.config();
  if (config.skew.value > 0) wishes_ = Shared(partitioner::Zipf(config.keys, config.skew.value));
}

void RegisterClient::on_configured(Ctx& ctx) {
  // There may be fewer servers now.
  const std::size_t servers = std::max<std::size_t>(1, servers_of(ctx).size());
  server_ %= servers;
  for (auto& [id, operation] : pending_) operation.server %= servers;
  learn_wishes(ctx);
  ctx.disarm(Timer::next);
  arm_next(ctx);
}

void RegisterClient::arm_next(Ctx& ctx) { arm_arrival(ctx, Timer::next, ctx.config().rate); }

void RegisterClient::on_timer(Ctx& ctx, Timer timer, About subject) {
  if (timer == Timer::patience) return retry(ctx, subject.operation());
  arm_next(ctx);
  const bool writes = ctx.random().chance(ctx.config().write_share);
  const std::int64_t key = ctx.config().skew.value > 0
                               ? std::int64_t{wishes_->draw(ctx.random().unit())}
                               : static_cast<std::int64_t>(ctx.random().below(ctx.config().keys));
  if (!writes) return begin(ctx, RegisterCall::get, key, kUnwritten);
  const auto clients = ctx.peers();
  const auto rank = std::lower_bound(clients.begin(), clients.end(), ctx.self()) - clients.begin();
  const std::int64_t value = durable.writes++ * static_cast<std::int64_t>(clients.size()) + rank + 1;
  begin(ctx, RegisterCall::put, key, value);
}

void RegisterClient::on_command(Ctx& ctx, const ClientPut& command) {
  begin(ctx, RegisterCall::put, command.key, command.value);
}
void RegisterClient::on_command(Ctx& ctx, const ClientGet& command) {
  begin(ctx, RegisterCall::get, command.key, kUnwritten);
}

void RegisterClient::stay_with(Ctx& ctx, NodeId server) {
  const auto servers = servers_of(ctx);
  const auto place = std::lower_bound(servers.begin(), servers.end(), server);
  if (place != servers.end() && *place == server) server_ = static_cast<std::size_t>(place - servers.begin());
}

void RegisterClient::on_message(Ctx& ctx, NodeId from, const PutOk& reply) {
  Pending* const found = pending_.find(reply.operation);
  if (found == nullptr) return;
  stay_with(ctx, from);
  end(ctx, reply.operation, Outcome::ok, found->value);
}

void RegisterClient::on_message(Ctx& ctx, NodeId from, const GetOk& reply) {
  if (pending_.find(reply.operation) == nullptr) return;
  stay_with(ctx, from);
  end(ctx, reply.operation, Outcome::ok, reply.value);
}

void RegisterClient::on_message(Ctx& ctx, NodeId from, const NotPrimary& reply) {
  Pending* const found = pending_.find(reply.operation);
  if (found == nullptr) return;
  Pending& operation = *found;
  const auto asked = std::find(operation.asked.begin(), operation.asked.end(), from);
  if (asked == operation.asked.end()) return;
  operation.asked.erase(asked);
  const auto servers = servers_of(ctx);
  const auto hinted = std::lower_bound(servers.begin(), servers.end(), reply.hint);
  const bool useful = hinted != servers.end() && *hinted == reply.hint && reply.hint != from;
  // A late no, or a second hint in a row: its patience decides when it asks the next one.
  if (from != servers[operation.server] || !useful || operation.redirected) return;
  operation.redirected = true;
  operation.hinter = operation.server;
  operation.server = static_cast<std::size_t>(hinted - servers.begin());
  ask(ctx, reply.operation);
}

void RegisterClient::on_message(Ctx& ctx, NodeId from, const RegisterUnavailable& reply) {
  const Pending* const found = pending_.find(reply.operation);
  if (found != nullptr && from == servers_of(ctx)[found->server]) retry(ctx, reply.operation);
}

void RegisterClient::begin(Ctx& ctx, RegisterCall kind, std::int64_t key, std::int64_t value) {
  const OperationId id = ctx.invoke(static_cast<std::size_t>(kind), key, value);
  written_ = std::max(written_ + Duration{1}, ctx.wall());
  pending_.add(id, {kind, key, value, written_, server_});
  ask(ctx, id);
  note_long_wait(ctx);
}

/// The client has no timer for this, so it looks at its oldest operation whenever it begins one.
void RegisterClient::note_long_wait(Ctx& ctx) {
  if (!served_ || ctx.now() - *served_ <= kLongSilence) return;
  const Pending& oldest = pending_.begin()->second;
  const Duration waited = ctx.now() - oldest.sent, patience = ctx.config().patience;
  const auto servers = servers_of(ctx);
  if (waited <= kLongSilence || waited >= patience || oldest.server != server_ || servers.size() < 2) return;
  // Its own node is not silent: it waits for others itself.
  if (servers[server_] == ctx.self()) return;
  served_.reset();
  ctx.missing(servers[server_], oldest.sent);
  ctx.mark(ClientKeepsWaiting{servers[server_], patience});
}

void RegisterClient::ask(Ctx& ctx, OperationId id) {
  pending_.wait(ctx, id, ctx.config().patience);
  const auto servers = servers_of(ctx);
  if (servers.empty()) return;
  Pending& operation = *pending_.find(id);
  const NodeId server = servers[operation.server];
  operation.asked.push_back(server);
  operation.sent = ctx.now();
  if (operation.kind == RegisterCall::put)
    ctx.send(server, Put{id, pending_.begin()->first, operation.key, operation.value, operation.written});
  else ctx.send(server, Get{id, operation.key});
}

/// Nothing came in time: the next server, or the end.
void RegisterClient::retry(Ctx& ctx, OperationId id) {
  Pending& operation = *pending_.find(id);
  const std::size_t servers = servers_of(ctx).size();
  const std::size_t next = servers == 0 ? 0 : (operation.server + 1) % servers;
  const bool has_stale_hint =
      operation.redirected && server_ == operation.hinter && (!served_ || *served_ < operation.sent);
  if (server_ == operation.server) server_ = next;
  else if (has_stale_hint && servers > 0) server_ = (server_ + 1) % servers;
  if (operation.retries == ctx.config().retries) {
    // A read that nobody answered has changed nothing; a write may have.
    const bool maybe_done = operation.kind == RegisterCall::put && !operation.asked.empty();
    return end(ctx, id, maybe_done ? Outcome::info : Outcome::fail, operation.value);
  }
  ++operation.retries;
  operation.redirected = false;
  operation.server = next;
  ask(ctx, id);
}

void RegisterClient::end(Ctx& ctx, OperationId id, Outcome outcome, std::int64_t value) {
  const Pending operation = *pending_.take(ctx, id);
  ctx.history(id, outcome, static_cast<std::size_t>(operation.kind), operation.key, value);
  ++(outcome == Outcome::ok ? done_ : outcome == Outcome::fail ? failed_ : unknown_);
  if (outcome == Outcome::ok) served_ = ctx.now();
  if (ctx.config().probe) count_outage(ctx, operation.written, outcome == Outcome::ok);
  if (const Config& config = ctx.config();
      config.calm_interval > config.rate.mean_interval && outcome == Outcome::ok && pending_.size() == 0)
    ctx.arm(Timer::next, config.calm_interval);
}

void RegisterClient::count_outage(Ctx& ctx, WallTime began, bool is_ok) {
  if (!is_ok && !is_out_ && began < probed_) return;
  // On average, an outage begins in the middle of the calm wait.
  const WallTime since = is_out_ ? probed_ : std::max(probed_, began - ctx.config().calm_interval / 2);
  if (is_out_ || !is_ok) ctx.add(0, ctx.wall() - since);
  probed_ = ctx.wall();
  is_out_ = !is_ok;
}

void RegisterClient::badge(const RegisterClient& self, Badge& b) {
  // A few requests are often in transit.
  const bool is_waiting = self.pending_.size() > 3 ||
                          (self.pending_.size() > 1 &&
                           b.now() - self.pending_.begin()->second.sent > std::chrono::milliseconds{200});
  if (is_waiting) b.count({"pending", "pendientes"}, self.pending_.size());
  else b.count({"done", "completadas"}, self.done_);
  b.harm({"failed", "fallidas"}, self.failed_ + self.unknown_);
}

void RegisterClient::observe(Observed<RegisterClient>& o) {
  o.number("pending", [](const RegisterClient& c) { return c.pending_.size(); },
           {"operations that wait for an answer", "operaciones que esperan respuesta"});
  o.number("done", [](const RegisterClient& c) { return c.done_; },
           {"operations that succeeded", "operaciones que tuvieron éxito"});
  o.number("failed", [](const RegisterClient& c) { return c.failed_; },
           {"operations that failed and had no effect", "operaciones que fallaron y no tuvieron efecto"});
  o.number("unknown", [](const RegisterClient& c) { return c.unknown_; },
           {"writes with an unknown outcome", "escrituras de resultado desconocido"});
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo register_client() { return describe<RegisterClient>(); }
}  // namespace netsplit::protocols
