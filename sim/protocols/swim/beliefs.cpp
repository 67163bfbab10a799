// Keeps a member's beliefs about the others, and spreads the news of them: sections 4.1 and 4.2.

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/math.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/swim/swim.hpp"

namespace netsplit::swim {
namespace {

/// How often an update is passed on among `members`: lambda log(members + 1), rounded up.
std::uint32_t times_passed_on(std::uint32_t lambda, std::size_t members) {
  const double times = lambda * math::log(static_cast<double>(members + 1));
  const auto whole = static_cast<std::uint32_t>(times);
  return static_cast<double>(whole) < times ? whole + 1 : whole;
}

/// The same in memberlist: lambda times the number of digits of `members`. Source: retransmitLimit in
/// util.go.
std::uint32_t retransmit_limit(std::uint32_t lambda, std::size_t members) {
  std::uint32_t times = 0;
  for (; members > 0; members /= 10) times += lambda;
  return times;
}

constexpr Text kSaidFarewell{"it announced that it leaves", "anunció que se va"};
constexpr Text kUnrefuted{"the suspicion was not refuted in {}", "la sospecha no se refutó en {}"};

/// False of a node that a forged message may name.
bool is_peer(const Context<Swim>& ctx, NodeId node) {
  return std::binary_search(ctx.peers().begin(), ctx.peers().end(), node);
}

/// The others on the list, ascending.
NodeSet listed(const ProbeOrder& order) {
  NodeSet members = order.members();
  std::sort(members.begin(), members.end());
  return members;
}

/// Marks what the news causes at this node. News without an origin begins with this mark.
template <class M>
void mark_news(Context<Swim>& ctx, const M& mark, Update& news, const UserText& why = {}) {
  const bool is_farewell = news.is_farewell() && news.member != ctx.self();
  ctx.mark(mark, {.says = is_farewell ? say(kSaidFarewell) : why, .marks = {news.origin}});
  if (news.origin == MarkId{}) news.origin = ctx.last_mark();
}

}  // namespace

void Swim::hear(Ctx& ctx, const std::vector<Update>& news) {
  for (const Update& update : news) apply(ctx, update);
}

void Swim::apply(Ctx& ctx, Update news) {
  const Update known = known_[news.member];
  if (confirm(ctx, news)) buffer_.add(news);
  if (!is_newer(ctx, news, known) || !is_peer(ctx, news.member)) return;
  if (news.member == ctx.self()) return refute(ctx, news);
  const State before = known.state;
  if (news.state == State::faulty) order_.erase(news.member);
  else if (before == State::faulty) order_.insert(ctx.random(), news.member);
  if (news.state == State::faulty) removed_.try_emplace(news.member, ctx.now());
  else removed_.erase(news.member);
  // Each confirmation restarts the timer, so only the suspicion knows the whole wait.
  UserText waited;
  if (const auto ended = suspicions_.extract(news.member); ended && news.by == ctx.self())
    waited = say(kUnrefuted, duration_text(to_three_digits(ctx.now() - ended.mapped().began)));
  if (news.state == State::suspect) {
    if (before != State::suspect) mark_news(ctx, Suspected{news.member, news.by, news.incarnation}, news);
    else ctx.follow(news.origin);
    // A suspicion of a new incarnation has a whole term again.
    begin_suspicion(ctx, news);
    // Other news in the same message have causes of their own.
    if (before == State::suspect) ctx.follow({});
  } else {
    ctx.disarm(Timer::suspicion, news.member);
    if (news.state == State::faulty)
      mark_news(ctx, Faulty{news.member, news.by, news.incarnation}, news, waited);
    else if (before != State::alive) mark_news(ctx, Alive{news.member, news.incarnation}, news);
  }
  known_.set(news);
  buffer_.add(news);
  report(ctx, news.member);
}

/// Source of memberlist's rules: aliveNode, suspectNode and deadNode in state.go.
bool Swim::is_newer(const Ctx& ctx, const Update& news, const Update& known) const {
  if (ctx.config().like == Program::none || known.state == State::alive) return overrides(news, known);
  if (news.state == State::alive) return overrides(news, known) || is_forgotten(ctx, news.member);
  return known.state == State::suspect && news.state == State::faulty && overrides(news, known);
}

std::size_t Swim::known_members(const Ctx& ctx) const {
  if (ctx.config().like == Program::none) return order_.size() + 1;
  const LocalTime earliest = ctx.now() - ctx.config().gossip_to_the_dead_time;
  const auto is_remembered = [&](const auto& removed) { return removed.second >= earliest; };
  return order_.size() + 1 + static_cast<std::size_t>(std::ranges::count_if(removed_, is_remembered));
}

void Swim::refute(Ctx& ctx, Update news) {
  change_awareness(ctx, 1);
  durable.incarnation = news.incarnation + 1;
  mark_news(ctx, Refute{durable.incarnation, news.by}, news);
  const Update self{ctx.self(), durable.incarnation, State::alive, ctx.self(), ctx.last_mark()};
  known_.set(self);
  buffer_.add(self);
}

void Swim::accuse(Ctx& ctx, NodeId member) {
  const State verdict = ctx.config().suspicion ? State::suspect : State::faulty;
  apply(ctx, {member, known_[member].incarnation, verdict, ctx.self(), ctx.last_mark()});
}

void Swim::report(Ctx& ctx, NodeId member) {
  const State state = known_[member].state;
  const bool suspected =
      state == State::faulty || (state == State::suspect && ctx.config().report == Report::suspect);
  if (suspected == suspects(member)) return;
  if (suspected) {
    reported_.insert(std::upper_bound(reported_.begin(), reported_.end(), member), member);
    ctx.indicate(Suspect{member, 1});
  } else {
    std::erase(reported_, member);
    ctx.indicate(Restore{member});
  }
}

std::vector<Update> Swim::news_for(Ctx& ctx, NodeId to) {
  const std::size_t most = ctx.config().updates_per_message;
  if (ctx.config().like != Program::none) {
    // Counting the members takes O(removed), and most messages carry no news.
    if (buffer_.size() == 0) return {};
    return buffer_.take(most, retransmit_limit(ctx.config().lambda, known_members(ctx)));
  }
  const std::uint32_t times = times_passed_on(ctx.config().lambda, order_.size() + 1);
  const Update known = known_[to];
  // Whoever is off the list is not told in any round: so it is told in each message to it.
  if (known.state != State::faulty || most == 0) return buffer_.take(most, times);
  std::vector<Update> news = buffer_.take(most - 1, times);
  news.insert(news.begin(), known);
  return news;
}

NodeSet Swim::members_in(State state) const {
  NodeSet members;
  for (const Update& known : known_.differing())
    if (known.state == state) members.push_back(known.member);
  return members;
}

const NodeSet& Swim::monitored() const {
  if (others_.empty()) {
    others_ = set_union(listed(order_), members_in(State::faulty));
  }
  return others_;
}

void Swim::observe(Observed<Swim>& o) {
  o.nodes(
      "members",
      [](const Swim& s) {
        NodeSet members = listed(s.order_);
        if (s.self_ != kNobody)
          members.insert(std::lower_bound(members.begin(), members.end(), s.self_), s.self_);
        return members;
      },
      {"the nodes on its list, including itself: alive or suspected",
       "los nodos de su lista, incluido él mismo: vivos o bajo sospecha"},
      Belief::together);
  o.nodes(
      "under-suspicion", [](const Swim& s) { return s.members_in(State::suspect); },
      {"members that have been suspected and have yet to refute it",
       "miembros de los que se sospecha y que aún no lo han refutado"},
      Belief::doubted);
  o.nodes(
      "probing",
      [](const Swim& s) { return s.round_.target == kNobody ? NodeSet{} : NodeSet{s.round_.target}; },
      {"the member that it pings in the current round", "el miembro al que hace ping en la ronda en curso"});
  o.number("rounds", [](const Swim& s) { return s.rounds_; }, {"completed rounds", "rondas terminadas"});
  o.number("failed-rounds", [](const Swim& s) { return s.failed_rounds_; },
           {"rounds that ended without an ack", "rondas que acabaron sin respuesta"});
  o.number("incarnation", [](const Swim& s) { return s.durable.incarnation; },
           {"how many times it has refuted a suspicion or restarted",
            "cuántas veces ha refutado una sospecha o se ha reiniciado"});
  o.number("news", [](const Swim& s) { return s.buffer_.size(); },
           {"updates that it has yet to pass on", "noticias que le quedan por difundir"});
}

}  // namespace netsplit::swim
