#include "sim/protocols/shard_controller/shard_controller.hpp"

#include <utility>

namespace netsplit::shard_controller {

static_assert(Protocol<ShardController>);

void ShardController::Config::fields(Fields<Config>& f) {
  constexpr std::int64_t kMostShards = 1024;
  f("shards", &Config::shards, {"number of shards", "número de fragmentos"}).at_least(1).at_most(kMostShards);
  f("groups", &Config::groups, {"number of groups", "número de grupos"}).at_least(1);
}

void ShardController::on_start(Ctx& ctx) {
  if (!durable.published.empty()) return;
  Owners& first = durable.published.emplace_back();
  for (std::uint32_t shard = 0; shard < ctx.config().shards; ++shard)
    first.push_back(shard % ctx.config().groups);
}

void ShardController::on_message(Ctx& ctx, NodeId from, const configurations::Ask& ask) const {
  if (ask.number < 1 || ask.number > std::ssize(durable.published)) return;
  ctx.send(from, configurations::Configuration{ask.number,
                                               durable.published[static_cast<std::size_t>(ask.number - 1)]});
}

void ShardController::on_command(Ctx& ctx, const Move& move) {
  Owners owners = durable.published.back();
  if (move.shard >= owners.size() || move.to >= ctx.config().groups) {
    ctx.mark(MoveRefused{move.shard, move.to});
    return;
  }
  owners[move.shard] = move.to;
  publish(ctx, std::move(owners));
}

void ShardController::on_command(Ctx& ctx, const Shuffle& /*shuffle*/) {
  Owners owners = durable.published.back();
  for (std::uint32_t& owner : owners)
    owner = static_cast<std::uint32_t>(ctx.random().below(ctx.config().groups));
  publish(ctx, std::move(owners));
}

void ShardController::publish(Ctx& ctx, Owners owners) {
  const Owners& former = durable.published.back();
  CHECK(owners.size() == former.size(), "a configuration keeps the number of shards");
  const auto number = static_cast<std::uint32_t>(durable.published.size() + 1);
  for (std::uint32_t shard = 0; shard < owners.size(); ++shard)
    if (owners[shard] != former[shard]) ctx.mark(Assigned{number, shard, former[shard], owners[shard]});
  durable.published.push_back(std::move(owners));
}

void ShardController::observe(Observed<ShardController>& o) {
  o.number("published", [](const ShardController& c) { return c.durable.published.size(); },
           {"the number of the newest configuration", "el número de la última configuración"});
}

void ShardController::badge(const ShardController& self, Badge& b) {
  b.stored({"configuration", "configuración"}, self.durable.published.size());
}

}  // namespace netsplit::shard_controller

namespace netsplit::protocols {

ProtocolInfo shard_controller() { return describe<shard_controller::ShardController>(); }

}  // namespace netsplit::protocols
