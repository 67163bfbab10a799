#include "sim/protocols/tsae/tsae.hpp"

#include <algorithm>
#include <functional>
#include <tuple>

#include "sim/base/invariant.hpp"
#include "sim/base/random.hpp"
#include "sim/base/say.hpp"

namespace netsplit {

static_assert(Protocol<Tsae>);

namespace {

constexpr Text kNoTime{"preparation takes as long as timeout: no session will succeed",
                       "preparation dura tanto como timeout: ninguna sesión saldrá bien"};
constexpr Text kOneSite{"tsae needs at least two sites, but only one node runs it: add a node",
                        "tsae necesita al menos dos sitios, pero solo lo ejecuta un nodo: añada otro"};

/// By the clocks of their sites; of two at one time, that of the site that stands earlier in the file.
bool was_written_before(const tsae::Entry& a, const tsae::Entry& b) {
  return std::pair(a.stamp, a.origin) < std::pair(b.stamp, b.origin);
}

}  // namespace

void Tsae::Config::fields(Fields<Config>& f) {
  f("interval", &Config::interval,
    {"time between two sessions that a site starts; \"0s\": only the timeline starts sessions",
     "tiempo entre dos sesiones iniciadas por un sitio; \"0s\": solo la línea de tiempo inicia sesiones"});
  f.word("partner", &Config::partner, policies,
         {"how the partner is chosen: at random, least recently met, at random favouring near sites, or "
          "the next in the file",
          "cómo se elige el otro sitio: al azar, el que lleva más tiempo sin contacto, al azar con "
          "preferencia por los cercanos, o el siguiente del archivo"});
  f("preparation", &Config::preparation,
    {"time to find the entries that the other site lacks, before sending them",
     "tiempo para determinar qué entradas le faltan al otro sitio, antes de enviarlas"});
  f("timeout", &Config::timeout,
    {"time after which an unfinished session is abandoned",
     "tiempo tras el que se abandona una sesión sin acabar"})
      .at_least(std::chrono::microseconds{1})
      .awaits_answer()
      .may_raise();
  f("purge", &Config::purge,
    {"whether entries that every site has are purged from the log",
     "si se purgan del registro las entradas que ya tienen todos los sitios"});
  f("lane", &Config::lane,
    {"the lane for sessions, which resends lost messages; default: datagrams",
     "el carril de las sesiones, que reenvía los mensajes perdidos; por defecto, datagramas"});
}

std::vector<UserText> Tsae::refuse(const Config& config, const Surroundings& around) {
  std::vector<UserText> refusals;
  if (around.nodes < 2) refusals.push_back(say(kOneSite));
  if (config.partner == Policy::distance && !around.has_distances) refusals.push_back(say(kNoDistances));
  return refusals;
}

std::vector<UserText> Tsae::advise(const Config& config, const Surroundings&) {
  std::vector<UserText> advice;
  if (config.preparation >= config.timeout) advice.push_back(say(kNoTime));
  return advice;
}

void Tsae::badge(const Tsae& self, Badge& b) {
  const tsae::ReplicaLog& log = self.durable.log;
  b.digest(log.digest());
  if (self.session_.with != kNobody && self.session_.summary.empty()) {
    b.state({"asks for a session", "pide una sesión"});
    b.caption(CaptionRank::activity,
              {"{0} {0:asks|ask} {1} for a session.", "{0} {0:pide|piden} una sesión a {1}."},
              {Value::set({self.session_.with})});
  } else if (self.session_.with != kNobody) {
    b.state({"in a session", "en una sesión"});
    const std::vector<tsae::Entry>& lacking = self.session_.to_send;
    if (!lacking.empty() && !self.session_.is_sent)
      b.caption(
          CaptionRank::activity,
          {"{0} {0:is|are} in a session with {1}, which lacks {2} of its entries.",
           "{0} {0:está|están} en una sesión con {1}, a la que le {2:falta|faltan} {2} de sus entradas."},
          {Value::set({self.session_.with}), Value::count(std::ssize(lacking))});
    b.caption(CaptionRank::activity,
              {"{0} {0:is|are} in a session with {1}, to exchange the entries that the other lacks.",
               "{0} {0:está|están} en una sesión con {1} para intercambiar las entradas que les faltan."},
              {Value::set({self.session_.with})});
  } else {
    b.state({"site", "sede"});
  }
  if (self.sites_.size() > Badge::kMostLogs) {
    // There is no room for a row for each site. The last entry of each says as much, and survives a purge.
    BadgeRow all{.name = Value::text("has")};
    for (const auto& of_site : log.logs())
      if (const tsae::Entry* last = of_site.last())
        all.entries.push_back({std::string(last->text.text()), last->stamp});
    std::ranges::sort(all.entries, {},
                      [](const BadgeEntry& entry) { return std::tie(entry.order, entry.text); });
    return b.row(std::move(all));
  }
  b.headings({"log", "registro"}, {"summary", "resumen"});
  for (std::size_t i = 0; i < self.sites_.size(); ++i) {
    BadgeRow row{.name = Value::set({self.sites_[i]}),
                 .value = Value::quantity(Unit::duration, log.summary()[i]),
                 .received_up_to = log.logs()[i].last_stamp()};
    for (const tsae::Entry& entry : log.logs()[i].entries())
      row.entries.push_back({std::string(entry.text.text()), entry.stamp});
    b.row(std::move(row));
  }
}

void Tsae::observe(Observed<Tsae>& o) {
  o.number("entries", [](const Tsae& t) { return static_cast<std::int64_t>(t.durable.log.size()); },
           {"entries in its log, without those that it has purged",
            "entradas de su registro, sin las que ha purgado"});
  o.digest("digest", [](const Tsae& t) { return static_cast<std::int64_t>(t.durable.log.digest() >> 1); },
           {"a digest: sites with the same entries have the same number",
            "un resumen: los sitios con las mismas entradas tienen el mismo número"});
  o.flag("in-session", [](const Tsae& t) { return t.session_.with != kNobody; },
         {"it is in a session", "está en una sesión"})
      .spanish("en sesión");
}

void Tsae::views(Views<Tsae>& v) {
  const auto stamp = [](std::int64_t ns) { return Value::quantity(Unit::duration, ns); };
  v.table("log", {"its entries from each site", "las entradas que tiene de cada sitio"})
      .column("site", ValueType::nodes, {"where it was written", "dónde se escribió"})
      .column("entries", ValueType::word, {"the entries, in order", "las entradas, en orden"})
      .column("purgeable", ValueType::word,
              {"the entries that every site has", "las entradas que tienen todos los sitios"})
      .column("last", ValueType::word, {"the last entry", "la última entrada"})
      .column("summary", ValueType::number,
              {"time up to which it has all entries of that site",
               "instante hasta el que tiene todas las entradas de ese sitio"},
              Unit::duration)
      .column("acknowledged", ValueType::number,
              {"time up to which that site has the entries of all sites",
               "instante hasta el que ese sitio tiene las entradas de todos"},
              Unit::duration)
      .rows([stamp](const Tsae& t, ViewRows& rows) {
        const tsae::ReplicaLog& log = t.durable.log;
        for (std::size_t i = 0; i < t.sites_.size(); ++i) {
          std::string all, safe, last;
          for (const tsae::Entry& entry : log.logs()[i].entries()) {
            last = entry.text.text();
            for (std::string* list : {&all, &safe})
              if (list == &all || entry.stamp <= log.all_have()) *list += (list->empty() ? "" : " ") + last;
          }
          rows.add(t.sites_[i], all, safe, last, stamp(log.summary()[i]), stamp(log.acknowledged()[i]));
        }
      });
  v.log("entries", {"all its entries in time order, and the purge line",
                    "todas sus entradas por orden de hora, y la línea de purga"})
      .column("site", ValueType::nodes, {"where it was written", "dónde se escribió"})
      .column("entry", ValueType::word, {"the entry's text", "el texto de la entrada"})
      .column("written", ValueType::number,
              {"when, by that site's clock", "cuándo, por el reloj de ese sitio"}, Unit::duration)
      .rows([stamp](const Tsae& t, ViewRows& rows) {
        std::vector<tsae::Entry> all = t.durable.log.missing(tsae::Stamps(t.sites_.size(), 0));
        std::sort(all.begin(), all.end(), was_written_before);
        std::int64_t everywhere = 0;
        for (const tsae::Entry& entry : all) everywhere += entry.stamp <= t.durable.log.all_have() ? 1 : 0;
        for (std::size_t i = rows.last_of(all.size()); i < all.size(); ++i)
          rows.add(i + 1, all[i].origin, all[i].text.text(), stamp(all[i].stamp));
        rows.upto({"every site has it", "lo tienen todos"}, everywhere);
      });
  v.table("sending", {"entries that the other site of its session lacks",
                      "entradas que le faltan al otro sitio de la sesión"})
      .column("site", ValueType::nodes, {"where it was written", "dónde se escribió"})
      .column("entry", ValueType::word, {"the entry's text", "el texto de la entrada"})
      .keys(2)
      .rows([](const Tsae& t, ViewRows& rows) {
        for (const tsae::Entry& entry : t.session_.to_send) rows.add(entry.origin, entry.text.text());
      });
}

void Tsae::on_start(Context<Tsae>& ctx) {
  sites_ = NodeSet(ctx.peers().begin(), ctx.peers().end());
  met_.assign(sites_.size(), LocalTime{});
  if (durable.log.summary().empty()) durable.log = tsae::ReplicaLog(sites_.size(), place_of(ctx.self()));
  if (ctx.config().partner == Policy::distance) partners_ = Partners::of_peers(ctx, 2);
  const Law& interval = ctx.config().interval;
  if (mean(interval) == Duration{0}) return;
  // With a fixed interval sites would all begin at once, and find each other busy for ever.
  const bool is_fixed = std::holds_alternative<Constant>(interval);
  ctx.arm(Timer::session,
          draw(is_fixed ? Law{Uniform{Duration{1}, mean(interval)}} : interval, ctx.random().unit()));
}

std::size_t Tsae::place_of(NodeId site) const {
  return static_cast<std::size_t>(std::lower_bound(sites_.begin(), sites_.end(), site) - sites_.begin());
}

// Sessions begin.

void Tsae::on_timer(Context<Tsae>& ctx, Timer timer) {
  if (timer == Timer::send) return send_entries(ctx);
  if (timer == Timer::give_up) {
    ctx.mark(tsae::GaveUp{session_.with});
    return end_session(ctx);
  }
  ctx.arm(Timer::session, draw(ctx.config().interval, ctx.random().unit()));
  if (sites_.size() > 1 && session_.with == kNobody) begin_with(ctx, next_partner(ctx));
}

NodeId Tsae::next_partner(Context<Tsae>& ctx) {
  const std::size_t self = place_of(ctx.self()), n = sites_.size();
  switch (ctx.config().partner) {
    case Policy::distance: return partners_.draw(ctx.random());
    case Policy::ring: return sites_[(self + 1) % n];
    case Policy::oldest_first: {
      std::size_t oldest = self == 0 ? 1 : 0;
      for (std::size_t i = 0; i < n; ++i)
        if (i != self && met_[i] < met_[oldest]) oldest = i;
      return sites_[oldest];
    }
    case Policy::random: break;
  }
  const auto drawn = static_cast<std::size_t>(ctx.random().below(n - 1));
  return sites_[drawn + (drawn >= self ? 1 : 0)];
}

void Tsae::begin_with(Context<Tsae>& ctx, NodeId partner) {
  enter(ctx, partner, combine(ctx.self().value, ++durable.sessions));
  ctx.send(partner, tsae::Begin{durable.log.summary(), durable.log.acknowledged(), session_.id},
           ctx.config().lane);
}

void Tsae::enter(Context<Tsae>& ctx, NodeId partner, tsae::SessionId id) {
  session_ = {.with = partner, .id = id};
  met_[place_of(partner)] = ctx.now();
  durable.log.begin_session(ns(ctx.wall()));
  ctx.arm(Timer::give_up, ctx.config().timeout);
}

void Tsae::on_command(Context<Tsae>& ctx, const tsae::Meet& meet) {
  // The check of the model warns about a node without tsae.
  if (meet.with == ctx.self() || !contains(sites_, meet.with)) return;
  if (session_.with == kNobody) begin_with(ctx, meet.with);
  else ctx.mark(tsae::Busy{meet.with});
}

void Tsae::on_message(Context<Tsae>& ctx, NodeId from, const tsae::Begin& begin) {
  if (session_.with != kNobody) return ctx.send(from, tsae::Refuse{begin.session}, ctx.config().lane);
  enter(ctx, from, begin.session);
  ctx.send(from, tsae::Accept{durable.log.summary(), durable.log.acknowledged(), session_.id},
           ctx.config().lane);
  prepare(ctx, begin.summary, begin.acknowledged);
}

void Tsae::on_message(Context<Tsae>& ctx, NodeId from, const tsae::Accept& accept) {
  if (!is_of_session(from, accept.session) || !session_.summary.empty()) return;
  prepare(ctx, accept.summary, accept.acknowledged);
  take_if_complete(ctx);
}

void Tsae::on_message(Context<Tsae>& ctx, NodeId from, const tsae::Refuse& refuse) {
  if (!is_of_session(from, refuse.session)) return;
  ctx.mark(tsae::Busy{from});
  end_session(ctx);
}

// Sessions go on.

/// What the other one lacks is found in one event and sent in a later one, so that it can be seen.
void Tsae::prepare(Context<Tsae>& ctx, const tsae::Stamps& summary, const tsae::Stamps& acknowledged) {
  session_.summary = summary;
  session_.acknowledged = acknowledged;
  session_.to_send = durable.log.missing(summary);
  ctx.arm(Timer::send, ctx.config().preparation);
}

void Tsae::send_entries(Context<Tsae>& ctx) {
  for (tsae::Entry& entry : session_.to_send) {
    entry.session = session_.id;
    ctx.send(session_.with, entry, ctx.config().lane);
  }
  ctx.send(session_.with, tsae::Done{static_cast<std::uint32_t>(session_.to_send.size()), session_.id},
           ctx.config().lane);
  session_.to_send.clear();
  session_.is_sent = true;
  end_if_done(ctx);
}

void Tsae::on_message(Context<Tsae>& ctx, NodeId from, const tsae::Entry& entry) {
  if (!is_of_session(from, entry.session)) return;
  session_.received.push_back(entry);
  take_if_complete(ctx);
}

void Tsae::on_message(Context<Tsae>& ctx, NodeId from, const tsae::Done& done) {
  if (!is_of_session(from, done.session)) return;
  session_.expected = done.entries;
  session_.is_all_there = true;
  take_if_complete(ctx);
}

/// Nothing counts before all has come: a summary says that there are no gaps.
void Tsae::take_if_complete(Context<Tsae>& ctx) {
  if (session_.is_over || !session_.is_all_there || session_.received.size() < session_.expected) return;
  // Without a lane, entries can arrive twice, or before the other site's summary.
  std::vector<tsae::Entry>& entries = session_.received;
  std::sort(entries.begin(), entries.end(), was_written_before);
  entries.erase(std::unique(entries.begin(), entries.end(), std::not_fn(was_written_before)), entries.end());
  if (session_.summary.empty() || entries.size() < session_.expected) return;
  std::vector<std::size_t> origins;
  origins.reserve(entries.size());
  for (const tsae::Entry& entry : entries) origins.push_back(place_of(entry.origin));
  const auto fresh = durable.log.take(entries, origins, session_.summary, session_.acknowledged);
  session_.is_over = true;
  if (!fresh.empty()) ctx.mark(tsae::Agreed{session_.with, static_cast<std::uint32_t>(fresh.size())});
  for (const tsae::Entry& entry : fresh) {
    ctx.copied(kLog, {.peer = entry.origin}, static_cast<std::uint64_t>(entry.stamp));
    ctx.measure(0, std::max(ns(ctx.wall()) - entry.stamp, std::int64_t{0}));
    if (!entry.parcel.empty()) ctx.indicate(Delivery{entry.origin, entry.parcel});
  }
  const std::uint32_t purged = ctx.config().purge ? durable.log.purge() : 0;
  if (purged != 0) ctx.mark(tsae::Purged{purged});
  end_if_done(ctx);
}

void Tsae::end_if_done(Context<Tsae>& ctx) {
  if (session_.is_sent && session_.is_over) end_session(ctx);
}

/// Nothing of it may reach into the next one: a late `send` would say "that was all" before anything was
/// sent.
void Tsae::end_session(Context<Tsae>& ctx) {
  ctx.disarm(Timer::give_up);
  ctx.disarm(Timer::send);
  session_ = {};
}

// Writes.

void Tsae::write(Context<Tsae>& ctx, tsae::Entry entry) {
  entry.origin = ctx.self();
  durable.log.write(std::move(entry), ns(ctx.wall()));
  ctx.wrote(kLog, {.peer = ctx.self()},
            static_cast<std::uint64_t>(durable.log.summary()[place_of(ctx.self())]));
}

void Tsae::on_command(Context<Tsae>& ctx, const tsae::Write& written) { write(ctx, {.text = written.text}); }

void Tsae::on_request(Context<Tsae>& ctx, const Broadcast& broadcast) {
  write(ctx, {.parcel = broadcast.parcel});
  ctx.indicate(Delivery{ctx.self(), broadcast.parcel});
}

namespace protocols {
ProtocolInfo tsae() { return describe<Tsae>(); }
}  // namespace protocols

}  // namespace netsplit
