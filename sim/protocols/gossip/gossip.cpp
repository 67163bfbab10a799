#include "sim/protocols/gossip/gossip.hpp"

#include <algorithm>

#include "sim/base/say.hpp"

namespace netsplit {

static_assert(Protocol<Gossiper>);

namespace {

using gossip::News;

constexpr Text kNobodyElse{"gossip needs at least two nodes, but only one runs it",
                           "gossip necesita al menos dos nodos, pero solo uno lo ejecuta"};
constexpr Text kNobodyBusy{"hunts has no effect without a connection limit: write \"connections\": 1",
                           "hunts no tiene efecto sin un límite de conexiones: escriba \"connections\": 1"};
constexpr Text kTogether{
    "known \"round\" needs rounds that all begin together: write \"phase\": \"lock-step\"",
    "known \"round\" necesita rondas que empiecen a la vez: escriba \"phase\": \"lock-step\""};

}  // namespace

void Gossiper::Config::fields(Fields<Config>& f) {
  f.word("style", &Config::style, styles,
         {"rumors: nodes spread news while it is new; anti-entropy: two nodes compare all their news",
          "rumors: los nodos difunden una noticia mientras es nueva; anti-entropy: dos nodos comparan "
          "todas sus noticias"})
      .may_become("anti-entropy");
  f.word("way", &Config::way, ways,
         {"the calling node sends news (push), fetches news (pull), or does both",
          "el nodo que llama envía noticias (push), las pide (pull) o hace las dos cosas"})
      .compared()
      .may_become("push-pull");
  f("period", &Config::period, {"time between two rounds of a node", "tiempo entre dos rondas de un nodo"})
      .synonyms("interval, every")
      .at_least(std::chrono::microseconds{1})
      .may_lower();
  f("fanout", &Config::fanout,
    {"how many different partners a node calls in each round",
     "a cuántos interlocutores distintos llama un nodo en cada ronda"})
      .at_least(1)
      .at_most(100)
      .may_raise();
  f.word("phase", &Config::phase, phases,
         {"when rounds begin: on all nodes together, or at a different phase on each node",
          "cuándo empiezan las rondas: a la vez en todos los nodos, o con una fase distinta en cada uno"});
  f("partner", &Config::partner,
    {"how a node chooses its partner in each round", "cómo elige un nodo a su interlocutor en cada ronda"});
  f("interest", &Config::interest,
    {"when a node stops spreading a rumor", "cuándo deja un nodo de difundir un rumor"});
  f("feedback", &Config::feedback,
    {"whether a contact counts as unnecessary only if the partner already had the news; otherwise "
     "every contact counts",
     "si un contacto solo cuenta como innecesario cuando el interlocutor ya tenía la noticia; si no, "
     "cuentan todos"});
  f.word("known", &Config::known, judgements,
         {"what counts as known: what a node knew when the round began, or knows now",
          "qué cuenta como sabido: lo que un nodo sabía al empezar la ronda, o lo que sabe ahora"});
  f("connections", &Config::connections,
    {"maximum connections that a node accepts per round; 0: no limit",
     "máximo de conexiones que acepta un nodo por ronda; 0: sin límite"});
  f("hunts", &Config::hunts,
    {"how many other nodes a node tries when its partner has no free connection",
     "con cuántos nodos más prueba un nodo cuando su interlocutor no tiene conexiones libres"});
}

std::vector<UserText> Gossiper::refuse(const Config& config, const Surroundings& around) {
  if (!std::holds_alternative<gossip::DistancePartner>(config.partner) || around.has_distances) return {};
  return {say(kNoDistances)};
}

std::vector<UserText> Gossiper::advise(const Config&, const Surroundings& around) {
  std::vector<UserText> advice;
  if (around.nodes < 2) advice.push_back(say(kNobodyElse));
  return advice;
}

std::vector<Mismatch> Gossiper::mismatches(const Config& config, const Surroundings&) {
  std::vector<Mismatch> found;
  if (config.known == Judged::round && config.phase != Phase::lock_step)
    found.push_back({say(kTogether), {}});
  if (config.hunts != 0 && config.connections == 0) found.push_back({say(kNobodyBusy), {}});
  return found;
}

void Gossiper::observe(Observed<Gossiper>& o) {
  o.flag("knows", [](const Gossiper& g) { return !g.news_.empty(); },
         {"the node has at least one news item", "el nodo tiene al menos una noticia"})
      .spanish("tiene noticias");
  o.number("news", [](const Gossiper& g) { return static_cast<std::int64_t>(g.news_.size()); },
           {"news items that the node has", "noticias que tiene el nodo"});
  o.number("telling", [](const Gossiper& g) { return static_cast<std::int64_t>(g.news_.hot()); },
           {"news items that the node is still spreading", "noticias que el nodo aún difunde"});
  o.digest("news-digest", [](const Gossiper& g) { return static_cast<std::int64_t>(g.news_.digest() >> 1); },
           {"a digest of its news; equal news give equal digests",
            "un resumen (hash) de sus noticias; si las noticias coinciden, el resumen también"});
}

void Gossiper::on_start(Context<Gossiper>& ctx) {
  if (!std::holds_alternative<gossip::AnyPartner>(ctx.config().partner)) choose_partners(ctx);
  begin_if_needed(ctx);
}

/// Who only pushes rumors has rounds while it has one.
void Gossiper::begin_if_needed(Context<Gossiper>& ctx) {
  const Config& config = ctx.config();
  if (config.style == Style::anti_entropy || config.way != Way::push || news_.any_hot()) beat(ctx);
}

/// Has rounds from now on.
void Gossiper::beat(Context<Gossiper>& ctx) {
  if (news_.node_beats()) return;
  news_.set_node_beats(true);
  const Config& config = ctx.config();
  const Duration since = ctx.now().time_since_epoch() % config.period;
  const Duration first = config.phase == Phase::lock_step
                             ? config.period - since
                             : Duration{static_cast<std::int64_t>(
                                   ctx.random().below(static_cast<std::uint64_t>(config.period.count())))};
  ctx.arm_every(Timer::round, first, config.period, {});
}

// Partners.

/// Neighbours, or everybody with a chance that falls with the distance.
void Gossiper::choose_partners(Context<Gossiper>& ctx) {
  gossip::Aside& aside = news_.make_aside();
  const auto* const distance = std::get_if<gossip::DistancePartner>(&ctx.config().partner);
  if (distance == nullptr) {
    aside.partners = Partners(ctx.neighbours());
    return;
  }
  aside.partners = Partners::of_peers(ctx, distance->exponent);
}

/// Nobody if there is none.
[[gnu::flatten]] NodeId Gossiper::draw_partner(Context<Gossiper>& ctx) const {
  const gossip::Aside* const aside = news_.aside();
  if (std::holds_alternative<gossip::AnyPartner>(ctx.config().partner)) {
    const auto peers = ctx.peers();
    if (peers.size() < 2) return kNobody;
    // Ids without a gap need no look at the list: for a million nodes it would be one at memory that is far.
    const NodeId first = peers.front();
    const bool is_whole = peers.back().value - first.value + 1 == peers.size();
    NodeId partner = ctx.self();
    while (partner == ctx.self()) {
      const std::uint64_t place = ctx.random().below(peers.size());
      partner = is_whole ? NodeId{first.value + static_cast<std::uint32_t>(place)}
                         : peers[static_cast<std::size_t>(place)];
    }
    return partner;
  }
  return aside == nullptr || aside->partners.empty() ? kNobody : aside->partners.draw(ctx.random());
}

/// Adds different partners to the first one, up to the fanout. The draws are bounded, because a node may have
/// fewer partners, or very unlikely ones.
std::vector<NodeId> Gossiper::draw_partners(Context<Gossiper>& ctx, NodeId first) const {
  constexpr std::size_t kDrawsEach = 32;
  const std::size_t wanted = std::min<std::size_t>(ctx.config().fanout, ctx.peers().size() - 1);
  std::vector<NodeId> partners{first};
  for (std::size_t draw = 0; partners.size() < wanted && draw < kDrawsEach * wanted; ++draw)
    if (const NodeId other = draw_partner(ctx); !std::ranges::contains(partners, other))
      partners.push_back(other);
  return partners;
}

// Rounds.

void Gossiper::on_timer(Context<Gossiper>& ctx, Timer) {
  const Config& config = ctx.config();
  if (config.style == Style::rumors) {
    lose_interest(ctx);
    if (config.way == Way::push && !news_.any_hot()) {
      news_.set_node_beats(false);
      return ctx.disarm(Timer::round);
    }
  }
  const NodeId partner = draw_partner(ctx);
  if (partner == kNobody) return;
  if (config.fanout == 1 && config.connections == 0) return talk_to(ctx, partner);
  const std::vector<NodeId> partners = draw_partners(ctx, partner);
  if (config.connections != 0) {
    news_.make_aside().called = partners;
    news_.make_aside().hunted = 0;
  }
  for (const NodeId one : partners) talk_to(ctx, one);
}

/// Looks back at the round that is over: what was told for nothing is told less, or no more.
void Gossiper::lose_interest(Context<Gossiper>& ctx) {
  const Config& config = ctx.config();
  news_.each([&](News& news) {
    const bool was_wanted = news.was_wanted, was_idle = news.was_idle;
    news.was_wanted = news.was_idle = false;
    if (!news.is_hot || (!was_wanted && !was_idle)) return;
    if (const auto* counter = std::get_if<gossip::LosesByCounter>(&config.interest)) {
      if (was_wanted && counter->resets) news.idle = 0;
      if (!was_wanted && ++news.idle >= counter->k) news.is_hot = false;
    } else if (const auto* coin = std::get_if<gossip::LosesByCoin>(&config.interest)) {
      if (!was_wanted && ctx.random().below(coin->k) == 0) news.is_hot = false;
    }
  });
}

void Gossiper::talk_to(Context<Gossiper>& ctx, NodeId partner) {
  const Config& config = ctx.config();
  if (config.style == Style::anti_entropy) {
    gossip::Digest digest{.wants = config.way != Way::push, .gives = config.way != Way::pull};
    news_.each([&](News& news) { digest.known.push_back(news.number); });
    if (digest.wants || !digest.known.empty()) ctx.send(partner, digest);
    return;
  }
  if (config.way != Way::pull)
    news_.each([&](News& news) {
      if (!news.is_hot) return;
      tell(ctx, partner, news.number);
      if (!config.feedback) news.was_idle = true;
    });
  if (config.way != Way::push) ctx.send(partner, gossip::Poll{});
}

bool Gossiper::had(Context<Gossiper>& ctx, const News* news) {
  if (news == nullptr) return false;
  return ctx.config().known == Judged::now || news->round < round_of(ctx);
}

/// Whether the node has a connection left for that caller in this round; else it says that it is busy.
bool Gossiper::admits(Context<Gossiper>& ctx, NodeId from) {
  const std::uint32_t most = ctx.config().connections;
  if (most == 0) return true;
  gossip::Aside& aside = news_.make_aside();
  if (const std::uint32_t round = round_of(ctx); aside.round != round) {
    aside.round = round;
    aside.callers.clear();
  }
  if (std::ranges::contains(aside.callers, from)) return true;
  if (aside.callers.size() >= most) {
    ctx.send(from, gossip::Busy{});
    return false;
  }
  aside.callers.push_back(from);
  return true;
}

void Gossiper::on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Busy&) {
  gossip::Aside& aside = news_.make_aside();
  // Each rumor that was for it may be answered so.
  const auto busy = std::ranges::find(aside.called, from);
  if (busy == aside.called.end() || aside.hunted >= ctx.config().hunts) return;
  ++aside.hunted;
  *busy = draw_partner(ctx);
  talk_to(ctx, *busy);
}

// News.

/// False if the node knew it.
bool Gossiper::learn(Context<Gossiper>& ctx, std::uint64_t number) {
  if (news_.find(number) != nullptr) return false;
  const bool is_hot = ctx.config().style == Style::rumors;
  news_.add({.number = number, .round = round_of(ctx), .is_hot = is_hot});
  if (is_hot) beat(ctx);
  return true;
}

[[gnu::flatten]] void Gossiper::tell(Context<Gossiper>& ctx, NodeId to, std::uint64_t news) const {
  ctx.add(0, 1);
  if (const gossip::Aside* const aside = news_.aside(); aside != nullptr && !aside->letters.empty()) {
    const auto letter = std::find_if(aside->letters.begin(), aside->letters.end(),
                                     [&](const gossip::Letter& l) { return l.news == news; });
    if (letter != aside->letters.end()) return ctx.send(to, *letter);
  }
  ctx.send(to, gossip::Rumor{news});
}

/// News come to the node, in a letter if they are a layer's above.
void Gossiper::hear(Context<Gossiper>& ctx, NodeId from, std::uint64_t number, const gossip::Letter* letter) {
  const Config& config = ctx.config();
  const bool tells_back = config.style == Style::rumors && config.feedback;
  if (tells_back) ctx.send(from, gossip::Feedback{number, !had(ctx, news_.find(number))});
  if (!learn(ctx, number)) return;
  ctx.copied(kNews, {static_cast<std::int64_t>(number)}, 0);
  if (letter == nullptr) return ctx.mark(gossip::Learns{number});
  news_.make_aside().letters.push_back(*letter);
  ctx.indicate(Delivery{letter->origin, letter->parcel});
}

void Gossiper::on_command(Context<Gossiper>& ctx, const gossip::Tell& tell) {
  if (!learn(ctx, tell.news)) return;
  ctx.wrote(kNews, {static_cast<std::int64_t>(tell.news)});
  ctx.mark(gossip::Learns{tell.news});
}

void Gossiper::on_request(Context<Gossiper>& ctx, const Broadcast& broadcast) {
  gossip::Aside& aside = news_.make_aside();
  // No other life of any node has the same numbers.
  const std::uint64_t number = combine(static_cast<std::uint64_t>(ctx.uid()), ++aside.sent) | 1ULL << 63;
  aside.letters.push_back({number, ctx.self(), broadcast.parcel});
  learn(ctx, number);
  ctx.indicate(Delivery{ctx.self(), broadcast.parcel});
}

void Gossiper::on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Rumor& rumor) {
  if (ctx.config().connections == 0 || admits(ctx, from)) hear(ctx, from, rumor.news, nullptr);
}

void Gossiper::on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Letter& letter) {
  if (admits(ctx, from)) hear(ctx, from, letter.news, &letter);
}

void Gossiper::on_message(Context<Gossiper>&, NodeId, const gossip::Feedback& feedback) {
  News* const news = news_.find(feedback.news);
  if (news == nullptr) return;
  if (feedback.was_new) news->was_wanted = true;
  else news->was_idle = true;
}

void Gossiper::on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Poll&) {
  if (!admits(ctx, from)) return;
  news_.each([&](News& news) {
    if (!news.is_hot || !had(ctx, &news)) return;
    tell(ctx, from, news.number);
    if (!ctx.config().feedback) news.was_idle = true;
  });
}

/// Gives what the other one lacks, and asks for what the node lacks itself.
void Gossiper::on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Digest& digest) {
  if (!admits(ctx, from)) return;
  if (digest.wants)
    news_.each([&](News& news) {
      if (had(ctx, &news) && !std::binary_search(digest.known.begin(), digest.known.end(), news.number))
        tell(ctx, from, news.number);
    });
  if (!digest.gives) return;
  gossip::Lacks lacks;
  for (const std::uint64_t number : digest.known)
    if (!had(ctx, news_.find(number))) lacks.news.push_back(number);
  if (!lacks.news.empty()) ctx.send(from, lacks);
}

void Gossiper::on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Lacks& lacks) {
  for (const std::uint64_t number : lacks.news) tell(ctx, from, number);
}

namespace protocols {
ProtocolInfo gossip() { return describe<Gossiper>(); }
}  // namespace protocols

}  // namespace netsplit
