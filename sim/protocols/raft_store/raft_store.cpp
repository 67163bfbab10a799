#include "sim/protocols/raft_store/raft_store.hpp"

#include <algorithm>

namespace netsplit::raft_store {
namespace {

void report_unavailable(RaftStore::Ctx& ctx, NodeId client, OperationId operation) {
  const Peers listeners = ctx.peers<RegisterErrors>();
  if (std::binary_search(listeners.begin(), listeners.end(), client))
    ctx.send(client, RegisterUnavailable{operation});
}

}  // namespace

static_assert(Protocol<RaftStore>);

void RaftStore::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kLevels[] = {"linearizable", "serializable"};
  f.word(
       "consistency", &Config::consistency, kLevels,
       {"linearizable: a read asks the leader; serializable: it returns the local value, which may be old",
        "linearizable: una lectura consulta al líder; serializable: devuelve el valor local, que puede ser antiguo"})
      .synonyms("reads")
      .may_become("linearizable");
  f("request-timeout", &Config::request_timeout,
    {"time after which the server gives up on a request",
     "tiempo tras el que el servidor abandona una petición"})
      .at_least(std::chrono::milliseconds{1})
      .tunable();
}

std::optional<LocalTime> RaftStore::admit(Ctx& ctx, OperationId operation, Request request) {
  if (!request.may_be_stale && !ctx.use<consensus::Service>()->is_voter()) {
    ctx.decide(kVoter);
    report_unavailable(ctx, request.client, operation);
    return {};
  }
  request.deadline = ctx.now() + ctx.config().request_timeout;
  if (arrivals_.empty()) ctx.arm(Timer::request, ctx.config().request_timeout);
  const auto [known, is_new] = waiting_.try_emplace(operation, request);
  if (is_new) arrivals_.push_back(operation);
  else ctx.release(kMajority, operation.value);
  ctx.put_aside(operation.value);
  ctx.wait(kMajority, operation.value);
  return known->second.deadline;
}

void RaftStore::on_message(Ctx& ctx, NodeId client, const Put& put) {
  if (const auto deadline = admit(ctx, put.operation, {client, put.key}))
    ctx.request(consensus::Propose{{client, put.operation, put.oldest, put.key, put.value}, *deadline});
}

void RaftStore::on_message(Ctx& ctx, NodeId client, const Get& get) {
  const bool may_be_stale = ctx.config().consistency == Consistency::serializable;
  if (const auto deadline = admit(ctx, get.operation, {client, get.key, may_be_stale}))
    ctx.request(consensus::AskToRead{get.operation, get.key, *deadline, may_be_stale});
}

void RaftStore::on_timer(Ctx& ctx, Timer timer) {
  for (; !arrivals_.empty(); arrivals_.pop_front()) {
    const auto request = waiting_.find(arrivals_.front());
    if (request == waiting_.end()) continue;
    if (request->second.deadline > ctx.now()) return ctx.arm(timer, request->second.deadline - ctx.now());
    ctx.give_up(timer, request->first.value);
    ctx.release(kMajority, request->first.value);
    report_unavailable(ctx, request->second.client, request->first);
    waiting_.erase(request);
  }
}

void RaftStore::on_indication(Ctx& ctx, const consensus::Apply& apply) {
  const consensus::Command& write = apply.command;
  Session& session = sessions_[write.client];
  // Its client has an answer or has given up, so the session no longer shows whether it was applied.
  const bool is_obsolete = write.operation < session.oldest;
  session.oldest = std::max(session.oldest, write.oldest);
  while (!session.applied.empty() && session.applied.front() < session.oldest) session.applied.pop_front();
  const auto place = std::lower_bound(session.applied.begin(), session.applied.end(), write.operation);
  if (!is_obsolete && (place == session.applied.end() || *place != write.operation)) {
    session.applied.insert(place, write.operation);
    set(write.key, write.value);
  }
  if (waiting_.erase(write.operation) == 0) return;
  const auto scope = ctx.take(kMajority, write.operation.value);
  if (!is_obsolete) ctx.send(write.client, PutOk{write.operation});
}

void RaftStore::set(std::int64_t key, std::int64_t value) {
  const auto hash = [&](std::int64_t of) {
    return of == kUnwritten ? 0 : combine(static_cast<std::uint64_t>(key), static_cast<std::uint64_t>(of));
  };
  digest_ ^= hash(std::exchange(values_[key], value)) ^ hash(value);
}

void RaftStore::on_indication(Ctx& ctx, const consensus::Readable& readable) {
  const auto request = waiting_.extract(readable.operation);
  if (request.empty()) return;
  ctx.release(kMajority, readable.operation.value);
  const auto found = values_.find(request.mapped().key);
  ctx.send(request.mapped().client,
           GetOk{readable.operation, found == values_.end() ? kUnwritten : found->second});
}

/// An image has the number of keys, then each key and its value. Each session follows with its client, its
/// oldest operation, the number of its applied operations, and those.
void RaftStore::on_indication(Ctx& ctx, const consensus::WantImage& wanted) const {
  std::vector<std::int64_t> image;
  const auto put = [&](auto... numbers) { (image.push_back(static_cast<std::int64_t>(numbers)), ...); };
  put(values_.size());
  for (const auto& [key, value] : values_) put(key, value);
  for (const auto& [client, session] : sessions_) {
    put(client.value, session.oldest.value, session.applied.size());
    for (const OperationId operation : session.applied) put(operation.value);
  }
  ctx.request(consensus::SaveImage{wanted.index, consensus::Image(std::move(image))});
}

void RaftStore::on_indication(Ctx&, const consensus::LoadImage& load) {
  values_.clear();
  sessions_.clear();
  digest_ = 0;
  auto next = load.image->begin();
  const auto operation = [&] { return OperationId{static_cast<std::uint64_t>(*next++)}; };
  for (std::int64_t keys = load.image->empty() ? 0 : *next++; keys > 0; --keys, next += 2)
    set(next[0], next[1]);
  while (next != load.image->end()) {
    Session& session = sessions_[NodeId{static_cast<std::uint32_t>(*next++)}];
    session.oldest = operation();
    for (std::int64_t count = *next++; count > 0; --count) session.applied.push_back(operation());
  }
}

void RaftStore::on_indication(Ctx& ctx, const consensus::Overwritten& lost) {
  ctx.history(lost.command.operation, Outcome::discard, static_cast<std::size_t>(RegisterCall::put),
              lost.command.key, lost.command.value);
}

void RaftStore::observe(Observed<RaftStore>& o) {
  o.number("waiting", [](const RaftStore& s) { return s.waiting_.size(); },
           {"requests that wait for a majority", "peticiones que esperan a una mayoría"});
  o.digest("store", [](const RaftStore& s) { return s.digest_ >> 1U; },
           {"a digest of its registers; equal registers give equal digests",
            "un resumen (hash) de sus registros; si los registros coinciden, el resumen también"});
}

void RaftStore::views(Views<RaftStore>& v) {
  v.table("registers", {"its applied writes", "sus escrituras aplicadas"})
      .column("key", ValueType::number, {"the register", "el registro"})
      .column("value", ValueType::number, {"its value", "su valor"})
      .rows([](const RaftStore& store, ViewRows& rows) {
        for (const auto& [key, value] : store.values_) rows.add(key, value);
      });
}

}  // namespace netsplit::raft_store

namespace netsplit::protocols {

ProtocolInfo raft_store() { return describe<raft_store::RaftStore>(); }

}  // namespace netsplit::protocols
