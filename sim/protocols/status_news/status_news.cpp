#include "sim/protocols/status_news/status_news.hpp"

#include <algorithm>
#include <utility>

namespace netsplit {

static_assert(Protocol<StatusKeeper>);

void StatusKeeper::on_start(Context<StatusKeeper>& ctx) {
  others_ = NodeSet(ctx.peers().begin(), ctx.peers().end());
  std::erase(others_, ctx.self());
  for (const StatusNews& news : durable.newest)
    if (news.about != ctx.self()) believe(ctx, news, 0);
  // The first time nobody holds it for fallen.
  if (!std::exchange(durable.has_run, true)) return;
  const StatusNews back{.about = ctx.self(), .life = known_of(ctx.self()).life + 1};
  keep(back);
  ctx.request(Broadcast{Parcel::of(back)});
  ask_somebody(ctx);
}

/// What was told while it was down it has missed.
void StatusKeeper::ask_somebody(Context<StatusKeeper>& ctx) {
  if (others_.empty()) return;
  const NodeSet up = set_difference(others_, fallen_);
  const NodeSet& among = up.empty() ? others_ : up;
  ctx.send(among[static_cast<std::size_t>(ctx.random().below(among.size()))], AskForNews{});
  ctx.arm(Timer::ask, ctx.config().patience);
}

void StatusKeeper::on_message(Context<StatusKeeper>& ctx, NodeId from, const AskForNews&) {
  ctx.send(from, AllNews{durable.newest});
}

void StatusKeeper::on_message(Context<StatusKeeper>& ctx, NodeId from, const AllNews& all) {
  ctx.disarm(Timer::ask);
  for (const StatusNews& news : all.newest) hear(ctx, from, news);
  // The restart may have ended the broadcast of a report. Its subject can refute it only if it hears of it.
  for (const StatusNews& own : durable.newest) {
    const auto is_as_new = [&](const StatusNews& news) {
      return news.about == own.about && !own.is_newer_than(news);
    };
    if (own.fell && std::ranges::none_of(all.newest, is_as_new)) ctx.request(Broadcast{Parcel::of(own)});
  }
}

StatusNews StatusKeeper::known_of(NodeId node) const {
  const auto found = std::find_if(durable.newest.begin(), durable.newest.end(),
                                  [&](const StatusNews& news) { return news.about == node; });
  return found == durable.newest.end() ? StatusNews{.about = node} : *found;
}

void StatusKeeper::keep(const StatusNews& news) {
  const auto place =
      std::lower_bound(durable.newest.begin(), durable.newest.end(), news.about,
                       [](const StatusNews& known, NodeId node) { return known.about < node; });
  if (place != durable.newest.end() && place->about == news.about) *place = news;
  else durable.newest.insert(place, news);
}

/// Tells the opposite of what everybody is to believe so far.
void StatusKeeper::tell(Context<StatusKeeper>& ctx, NodeId about, bool fell) {
  StatusNews news = known_of(about);
  news.fell = fell;
  ++news.count;
  keep(news);
  ctx.request(Broadcast{Parcel::of(news)});
}

void StatusKeeper::believe(Context<StatusKeeper>& ctx, const StatusNews& news, std::uint32_t missed) {
  if (news.fell == contains(fallen_, news.about)) return;
  if (news.fell) {
    insert(fallen_, news.about);
    ctx.indicate(Suspect{news.about, missed});
  } else {
    std::erase(fallen_, news.about);
    ctx.indicate(Restore{news.about});
  }
}

// What this node finds out itself.

void StatusKeeper::on_indication(Context<StatusKeeper>& ctx, const Suspect& suspect) {
  if (known_of(suspect.peer).fell) return;
  tell(ctx, suspect.peer, true);
  believe(ctx, known_of(suspect.peer), suspect.missed);
}

void StatusKeeper::on_indication(Context<StatusKeeper>& ctx, const Restore& restore) {
  if (!known_of(restore.peer).fell) return;
  tell(ctx, restore.peer, false);
  believe(ctx, known_of(restore.peer), 0);
}

// What others tell.

void StatusKeeper::on_indication(Context<StatusKeeper>& ctx, const Delivery& delivery) {
  if (const auto* news = delivery.parcel.as<StatusNews>()) hear(ctx, delivery.from, *news);
}

void StatusKeeper::hear(Context<StatusKeeper>& ctx, NodeId by, const StatusNews& news) {
  if (!news.is_newer_than(known_of(news.about))) return;
  keep(news);
  if (news.about == ctx.self()) {
    if (!news.fell) return;
    ctx.mark(Contradicts{by});
    return tell(ctx, ctx.self(), false);
  }
  if (news.fell && !suspects(news.about)) ctx.mark(HeardOfFall{news.about, by});
  if (!news.fell && suspects(news.about)) ctx.mark(HeardOfReturn{news.about, by});
  believe(ctx, news, 0);
  // Only the node itself knows better than who watches it.
  if (news.fell || by == news.about || !ctx.use<FailureDetector>()->suspects(news.about)) return;
  tell(ctx, news.about, true);
  believe(ctx, known_of(news.about), 0);
}

void StatusKeeper::badge(const StatusKeeper& self, Badge& b) {
  b.value({"down", "caído"}, Value::set(self.fallen_));
}

void StatusKeeper::views(Views<StatusKeeper>& v) {
  v.table("news", {"the latest report about each node", "la última noticia sobre cada nodo"})
      .column("node", ValueType::nodes,
              {"the node that the report is about", "el nodo al que se refiere la noticia"})
      .column("fell", ValueType::flag, {"whether it is down", "si ha caído"})
      .column("life", ValueType::number,
              {"how many times it had restarted", "cuántas veces se había reiniciado"})
      .column(
          "count", ValueType::number,
          {"number of the report within that incarnation", "número de la noticia dentro de esa encarnación"})
      .rows([](const StatusKeeper& s, ViewRows& rows) {
        for (const StatusNews& news : s.durable.newest)
          rows.add(news.about, news.fell, news.life, news.count);
      });
}

namespace protocols {
ProtocolInfo status_news() { return describe<StatusKeeper>(); }
}  // namespace protocols

}  // namespace netsplit
