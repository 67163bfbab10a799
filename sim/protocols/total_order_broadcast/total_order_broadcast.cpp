#include "sim/protocols/total_order_broadcast/total_order_broadcast.hpp"

namespace netsplit {

void TotalOrderBroadcast::Config::fields(Fields<Config>& f) {
  f("sequencer", &Config::sequencer,
    {"the node that numbers all messages", "el nodo que numera todos los mensajes"})
      .required()
      .names_peers();
}

void TotalOrderBroadcast::on_request(Context<TotalOrderBroadcast>& ctx, const Broadcast& broadcast) {
  ctx.request(Broadcast{Parcel::of(Unordered{{ctx.self(), ctx.uid(), ++sent_}, broadcast.parcel})});
}

void TotalOrderBroadcast::on_indication(Context<TotalOrderBroadcast>& ctx, const Delivery& delivery) {
  if (const auto* placed = delivery.parcel.as<Placed>()) {
    places_.emplace(placed->place, placed->id);
  } else if (const auto* message = delivery.parcel.as<Unordered>()) {
    waiting_.emplace(message->id, Waiting{ctx.now(), message->parcel});
    if (ctx.self() == ctx.config().sequencer)
      ctx.request(Broadcast{Parcel::of(Placed{message->id, ++given_})});
  }
  hand_over(ctx);
}

/// What has come, as far as its places follow each other.
void TotalOrderBroadcast::hand_over(Context<TotalOrderBroadcast>& ctx) {
  for (auto next = places_.begin(); next != places_.end() && next->first == delivered_ + 1;
       next = places_.begin()) {
    const auto message = waiting_.find(next->second);
    if (message == waiting_.end()) return;
    ctx.measure(0, ctx.now() - message->second.since);
    ctx.indicate(Delivery{message->first.from, message->second.parcel});
    ++delivered_;
    waiting_.erase(message);
    places_.erase(next);
  }
}

void TotalOrderBroadcast::observe(Observed<TotalOrderBroadcast>& o) {
  o.number("waiting", [](const TotalOrderBroadcast& b) { return b.waiting_.size(); },
           {"messages that wait for their turn", "mensajes que esperan su turno"});
}

namespace protocols {
ProtocolInfo total_order_broadcast() { return describe<TotalOrderBroadcast>(); }
}  // namespace protocols
}  // namespace netsplit
