#include "sim/protocols/visitors/visitors.hpp"

#include <algorithm>

#include "sim/base/law.hpp"

namespace netsplit::visits {

static_assert(Protocol<Visitors>);

namespace {
constexpr Text kNoSite{
    "that node runs no site: in `site`, name nodes that run `sessions` or a `load-balancer`",
    "ese nodo no aloja ningún sitio: indique en `site` nodos con `sessions` o un `load-balancer`"};
/// Log-ins that are lost within this time of each other are one event.
constexpr Duration kLossIsRecent = std::chrono::seconds{10};
}  // namespace

void Visitors::Config::fields(Fields<Config>& f) {
  f("site", &Config::site,
    {"a balancer, or servers; if there are several, each visit picks one at random",
     "un balanceador, o servidores; si hay varios, uno al azar por visita"})
      .required()
      .sends_to(Port::name);
  f("people", &Config::people, {"how many", "cuántos"}).at_least(1).at_most(1'000'000);
  f("think", &Config::think, {"time from a page to the next one", "tiempo de una página a la siguiente"});
  f("patience", &Config::patience, {"how long they wait for a page", "cuánto esperan una página"})
      .at_least(std::chrono::microseconds{1})
      .awaits_answer();
}

void Visitors::on_start(Ctx& ctx) {
  // Answers to what was asked before a crash must not meet a number in use.
  next_ = ctx.random().next() >> 1;
  targets::tell_of_wrong<Port>(ctx, ctx.config().site, kNoSite);
  people_.resize(ctx.config().people);
  for (std::uint32_t person = 0; person < people_.size(); ++person) think(ctx, person);
}

void Visitors::think(Ctx& ctx, std::uint32_t person) {
  ctx.arm(Timer::next, draw(ctx.config().think, ctx.random().unit()), About{person});
}

void Visitors::on_timer(Ctx& ctx, Timer timer, About subject) {
  if (timer == Timer::next) {
    const auto person = static_cast<std::uint32_t>(subject.value);
    return ask(ctx, person, people_[person].cookies.session == 0 ? Wish::log_in : Wish::page);
  }
  const auto given_up = pending_.extract(subject.value);
  ctx.missing(given_up.mapped().site, given_up.mapped().sent);
  end(ctx, given_up.mapped(), Outcome::info);
  connections_.give_up(ctx, given_up.mapped().ticket);
}

void Visitors::on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
  const auto lost = connections_.ended(ctx, peer, lane, why);
  if (!lost) return;
  const auto asked = pending_.extract(lost->number);
  CHECK(!asked.empty(), "a busy connection belongs to a pending visit");
  ctx.disarm(Timer::patience, About{lost->number});
  end(ctx, asked.mapped(), lost->result == serving::Result::refused ? Outcome::fail : Outcome::info);
}

void Visitors::ask(Ctx& ctx, std::uint32_t person, Wish wish) {
  const NodeSet& sites = ctx.config().site;
  if (sites.empty()) return;
  const NodeId site =
      sites[sites.size() == 1 ? 0 : static_cast<std::size_t>(ctx.random().below(sites.size()))];
  const bool is_stolen = people_[person].is_robbed && wish == Wish::page;
  const OperationId operation =
      is_stolen ? kNoOperation : ctx.invoke(static_cast<std::size_t>(wish), site.value, 0);
  const auto ticket = connections_.send<Port>(ctx, serving::Carrier::tcp, site,
                                              Visit{++next_, wish, people_[person].cookies});
  pending_[next_] = {operation, site, person, wish, ctx.now(), ticket};
  ctx.arm(Timer::patience, ctx.config().patience, About{next_});
}

void Visitors::on_message(Ctx& ctx, NodeId, const Visited& visited) {
  const auto asked = pending_.extract(connections_.answered(visited.number, ctx.now()));
  if (asked.empty()) return;
  ctx.disarm(Timer::patience, About{asked.key()});
  take(ctx, asked.mapped(), visited);
}

void Visitors::take(Ctx& ctx, const Pending& asked, const Visited& visited) {
  Person& person = people_[asked.person];
  if (visited.verdict == Verdict::failed) return end(ctx, asked, Outcome::info);
  if (visited.verdict == Verdict::refused) return end(ctx, asked, Outcome::fail);
  if (visited.verdict == Verdict::ok) {
    if (asked.operation != kNoOperation) ctx.measure(0, ctx.now() - asked.sent);
    // Who has logged out does not need the cookies any more; the thief does.
    if (asked.wish != Wish::log_out) person.cookies = visited.cookies;
    if (asked.operation == kNoOperation) {
      ctx.add(1, 1);
      ++stolen_pages_;
    }
    return end(ctx, asked, Outcome::ok);
  }
  const bool was_robbed = person.is_robbed;
  person = {};
  // The thief does not know the password. The owner comes back another time.
  if (was_robbed || asked.operation == kNoOperation) return end(ctx, asked, Outcome::fail);
  if (visited.verdict == Verdict::unknown) {
    ctx.add(0, 1);
    ++lost_log_ins_;
    if (lost_at_ == LocalTime::min() || ctx.now() - lost_at_ > kLossIsRecent)
      ctx.mark(LoggedOut{visited.cookies.server == kNobody ? asked.site : visited.cookies.server});
    lost_at_ = ctx.now();
  }
  ctx.history(asked.operation, Outcome::fail, static_cast<std::size_t>(asked.wish), asked.site.value, 0);
  ask(ctx, asked.person, Wish::log_in);
}

void Visitors::end(Ctx& ctx, const Pending& asked, Outcome outcome) {
  if (asked.operation != kNoOperation) {
    ctx.history(asked.operation, outcome, static_cast<std::size_t>(asked.wish), asked.site.value, 0);
    if (outcome != Outcome::ok) ctx.measure_failure(0);
  }
  if (asked.wish != Wish::log_out) think(ctx, asked.person);
}

void Visitors::on_command(Ctx& ctx, const LogOut& command) {
  std::uint32_t left = command.visitors;
  for (std::uint32_t person = 0; person < people_.size() && left > 0; ++person) {
    if (people_[person].cookies.session == 0 || people_[person].is_robbed) continue;
    --left;
    people_[person].is_robbed = true;
    ask(ctx, person, Wish::log_out);
  }
}

void Visitors::badge(const Visitors& self, Badge& b) {
  b.harm({"log-ins lost", "sesiones perdidas"}, self.lost_log_ins_);
  b.harm({"pages for thieves", "páginas robadas"}, self.stolen_pages_);
  const bool has_thief = std::ranges::any_of(self.people_, &Person::is_robbed);
  if (has_thief && self.stolen_pages_ > 0)
    b.caption(CaptionRank::harm,
              {"[Thieves get pages] with the cookies of visitors who have logged out.",
               "[Unos ladrones ven páginas] con las cookies de visitantes que han cerrado la sesión."});
  else if (self.lost_log_ins_ > 0 && b.now() - self.lost_at_ <= kLossIsRecent)
    b.caption(CaptionRank::harm,
              {"[Visitors must log in again]: the server does not know their sessions.",
               "[Los visitantes deben volver a iniciar sesión]: el servidor no conoce sus sesiones."});
}

void Visitors::observe(Observed<Visitors>& o) {
  o.number("logged-in",
           [](const Visitors& v) {
             return std::count_if(v.people_.begin(), v.people_.end(),
                                  [](const Person& p) { return p.cookies.session != 0; });
           },
           {"visitors who believe that they are logged in", "visitantes que creen tener la sesión iniciada"});
  o.number("pending", [](const Visitors& v) { return v.pending_.size(); },
           {"visits that wait for an answer", "visitas que esperan respuesta"});
}

}  // namespace netsplit::visits

namespace netsplit::protocols {
ProtocolInfo visitors() { return describe<Visitors>(); }
}  // namespace netsplit::protocols
