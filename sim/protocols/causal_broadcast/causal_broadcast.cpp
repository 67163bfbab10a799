#include "sim/protocols/causal_broadcast/causal_broadcast.hpp"
#include "sim/base/say.hpp"

#include <algorithm>
#include <utility>

namespace netsplit {

void CausalBroadcast::on_request(Context<CausalBroadcast>& ctx, const Broadcast& broadcast) {
  sent_.merge(delivered_);
  ctx.request(Broadcast{Parcel::of(WithPast{sent_, broadcast.parcel})});
  sent_.increment(ctx.self());
}

void CausalBroadcast::on_indication(Context<CausalBroadcast>& ctx, const Delivery& delivery) {
  // Other layers may use the broadcast below too.
  if (delivery.parcel.as<WithPast>() == nullptr) return;
  waiting_.push_back({delivery.from, ctx.now(), delivery.parcel});
  const auto is_due = [this](const Waiting& w) {
    return w.parcel.open<WithPast>().past.is_within(delivered_);
  };
  // Each one that is handed over may be what others wait for.
  while (true) {
    const auto due = std::find_if(waiting_.begin(), waiting_.end(), is_due);
    if (due == waiting_.end()) break;
    const Waiting next = std::move(*due);
    waiting_.erase(due);
    delivered_.increment(next.from);
    ctx.measure(0, ctx.now() - next.since);
    ctx.indicate(Delivery{next.from, next.parcel.open<WithPast>().parcel});
  }
}

void CausalBroadcast::badge(const CausalBroadcast& self, Badge& b) {
  BadgeVector clock{{"vector", "vector"}};
  for (const auto& [node, count] : self.delivered_.counts()) clock.counts.emplace_back(node, count);
  b.vector(std::move(clock));
  BadgeQueue held{.label = {"held back", "retenidos"}, .length = self.waiting_.size()};
  for (const Waiting& waiting : self.waiting_)
    if (held.held.size() < Badge::kMostEntries) held.held.push_back(waiting.parcel);
  b.queue(held);
  if (self.waiting_.empty()) return;
  const Waiting& first = self.waiting_.front();
  for (const auto& [node, count] : first.parcel.open<WithPast>().past.counts())
    if (count > self.delivered_[node])
      return b.caption(CaptionRank::waiting,
                       {"{0} {0:holds|hold} back a message from {1} until an earlier one from {2} arrives.",
                        "{0} {0:retiene|retienen} un mensaje de {1} hasta que llegue uno anterior de {2}."},
                       {Value::set({first.from}), Value::set({node})});
}

void CausalBroadcast::observe(Observed<CausalBroadcast>& o) {
  o.number("waiting", [](const CausalBroadcast& b) { return b.waiting_.size(); },
           {"messages whose causal predecessors have not arrived yet",
            "mensajes cuyos predecesores causales aún no han llegado"});
}

void CausalBroadcast::views(Views<CausalBroadcast>& v) {
  v.table("clock", {"the vector clock: messages delivered from each node",
                    "el reloj vectorial: mensajes entregados de cada nodo"})
      .column("node", ValueType::nodes, {"the sender", "el emisor"})
      .column("messages", ValueType::number, {"messages delivered", "mensajes entregados"})
      .rows([](const CausalBroadcast& b, ViewRows& rows) {
        for (const auto& [node, count] : b.delivered_.counts()) rows.add(node, count);
      });
  v.table("waiting", {"messages that wait for their causal predecessors",
                      "mensajes que esperan a sus predecesores causales"})
      .column("from", ValueType::nodes, {"the sender", "el emisor"})
      .column("number", ValueType::number,
              {"the sender's sequence number", "el número de secuencia del emisor"})
      .column("message", ValueType::word, {"the message", "el mensaje"})
      .keys(2)
      .rows([](const CausalBroadcast& b, ViewRows& rows) {
        for (const Waiting& w : b.waiting_) {
          const WithPast& message = w.parcel.open<WithPast>();
          rows.add(w.from, message.past[w.from] + 1, message.parcel.name());
        }
      });
}

namespace protocols {
ProtocolInfo causal_broadcast() { return describe<CausalBroadcast>(); }
}  // namespace protocols
}  // namespace netsplit
