#include "sim/protocols/reliable_broadcast/reliable_broadcast.hpp"

namespace netsplit {

void ReliableBroadcast::Config::fields(Fields<Config>& f) {
  f("relay", &Config::relay,
    {"a node that receives a message for the first time forwards it to all other nodes",
     "el nodo que recibe un mensaje por primera vez lo reenvía a todos los demás"})
      .may_become("true");
  f("lane", &Config::lane, {"the lane for all its messages", "el carril de todos sus mensajes"});
}

bool ReliableBroadcast::Numbers::add(std::uint64_t number) {
  if (number <= upto || !beyond.insert(number).second) return false;
  while (!beyond.empty() && *beyond.begin() == upto + 1) {
    beyond.erase(beyond.begin());
    ++upto;
  }
  return true;
}

void ReliableBroadcast::on_request(Context<ReliableBroadcast>& ctx, const Broadcast& broadcast) {
  on_message(ctx, ctx.self(), {ctx.self(), ctx.uid(), ++sent_, broadcast.parcel});
}

void ReliableBroadcast::on_message(Context<ReliableBroadcast>& ctx, NodeId from, const BroadcastCopy& copy) {
  if (!seen_[{copy.origin, copy.life}].add(copy.number)) return;
  if (ctx.config().relay || copy.origin == ctx.self()) send_to_others(ctx, copy, from);
  ++delivered_;
  ctx.indicate(Delivery{copy.origin, copy.parcel});
}

void ReliableBroadcast::send_to_others(Context<ReliableBroadcast>& ctx, const BroadcastCopy& copy,
                                       NodeId from) const {
  for (const NodeId peer : ctx.peers())
    if (peer != ctx.self() && peer != from && peer != copy.origin) ctx.send(peer, copy, ctx.config().lane);
}

void ReliableBroadcast::observe(Observed<ReliableBroadcast>& o) {
  o.number("delivered", [](const ReliableBroadcast& b) { return b.delivered_; },
           {"messages delivered to the layer above", "mensajes entregados a la capa superior"});
}

namespace protocols {
ProtocolInfo reliable_broadcast() { return describe<ReliableBroadcast>(); }
}  // namespace protocols
}  // namespace netsplit
