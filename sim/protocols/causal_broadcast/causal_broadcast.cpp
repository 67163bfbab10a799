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
  b.headings({"delivered", "entregados"}, {"vector", "vector"});
  for (const auto& [node, count] : self.delivered_.counts()) {
    const auto last = static_cast<std::int64_t>(count);
    BadgeRow row{.name = Value::set({node}), .value = Value::count(last), .received_up_to = last};
    row.earlier = static_cast<std::size_t>(count - std::min<std::uint64_t>(count, Badge::kMostEntries));
    for (auto number = static_cast<std::int64_t>(row.earlier) + 1; number <= last; ++number)
      row.entries.push_back({fmt::to_string(number), number});
    b.row(std::move(row));
  }
  b.queue({.label = {"held back", "retenidos"}, .length = self.waiting_.size()});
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
