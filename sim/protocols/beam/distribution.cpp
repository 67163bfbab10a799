// How a connection between Erlang nodes opens and ends.

#include <algorithm>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/beam/beam.hpp"

namespace netsplit::erlang {
namespace {

constexpr Text kNoAutoConnect{"dist-auto-connect forbids it", "lo prohíbe dist-auto-connect"};
constexpr Text kNotRegistered{"the EPMD of its host does not list {peer}",
                              "el EPMD de su máquina no tiene registrado a {peer}"};
constexpr Text kNoEpmd{"no EPMD runs on the host of {peer}",
                       "en la máquina de {peer} no hay ningún EPMD en marcha"};
constexpr Text kNotRunning{"{peer} does not run", "{peer} no está en marcha"};
constexpr Text kSetupTimeout{"no answer arrived within {0}", "no llegó ninguna respuesta en {0}"};
constexpr Text kClosedInHandshake{"{peer} closed the connection during the handshake",
                                  "{peer} cerró la conexión durante el saludo"};
constexpr Text kCookiesDiffer{"their cookies differ", "sus cookies son distintas"};
constexpr Text kTickTimeout{"nothing arrived for {0} ticks of {1} (net_tick_timeout)",
                            "no llegó nada en {0} tics de {1} (net_tick_timeout)"};
constexpr Text kClosedByPeer{"the other end has closed it (connection_closed)",
                             "el otro extremo la ha cerrado (connection_closed)"};
constexpr Text kWasReset{"the connection was reset (connection_closed)",
                         "un reset cortó la conexión (connection_closed)"};
constexpr Text kTcpTimeout{"TCP has given up (connection_closed)", "TCP ha desistido (connection_closed)"};

ConnectionSettings socket_settings(const Ctx& ctx) {
  // A protocol hears of room when half of the buffer is free.
  return {.set_up = ctx.config().net_setuptime,
          .buffer = Bytes{2 * Beam::kSocketBuffer},
          .waits_after_timeout = true,
          .follows_linux = true};
}

UserText setup_timeout(const Ctx& ctx) {
  return say(kSetupTimeout, duration_text(ctx.config().net_setuptime));
}

}  // namespace

NodeId epmd_of(const Ctx& ctx, NodeId node) {
  if (const std::string_view host = ctx.host_of(node); !host.empty())
    for (const NodeId epmd : ctx.peers<port_mapping::Port>())
      if (ctx.host_of(epmd) == host) return epmd;
  return kNobody;
}

void Distribution::connect(Ctx& ctx, NodeId peer, bool is_explicit) {
  const auto [at, is_new] = links_.try_emplace(peer);
  at->second.is_wanted = true;
  at->second.is_explicit = at->second.is_explicit || is_explicit;
  if (is_new) ctx.arm(Beam::Timer::connect, Duration{0}, peer);
}

/// Each step of a setup gets the whole net-setuptime, as in dist_util.
void Distribution::enter(Ctx& ctx, NodeId peer, Link& link, Link::Phase phase) {
  link.phase = phase;
  link.since = ctx.now();
  // A socket that times out at the same instant comes first: it can name the fault.
  ctx.arm(Beam::Timer::setup, ctx.config().net_setuptime + std::chrono::microseconds{1}, peer);
}

Distribution::Link* Distribution::link_in(NodeId peer, Link::Phase phase) {
  const auto found = links_.find(peer);
  return found != links_.end() && found->second.phase == phase ? &found->second : nullptr;
}

void Distribution::begin_attempt(Ctx& ctx, NodeId peer) {
  Link* link = link_in(peer, Link::Phase::wanted);
  if (link == nullptr) return;
  const AutoConnect mode = ctx.config().dist_auto_connect;
  if (!link->is_explicit &&
      (mode == AutoConnect::never || (mode == AutoConnect::once && contains(lost_, peer))))
    return end(ctx, {.peer = peer, .because = {with_gaps(kNoAutoConnect)}});
  if (const NodeId epmd = epmd_of(ctx, peer); epmd != kNobody) {
    enter(ctx, peer, *link, Link::Phase::asking_epmd);
    ctx.open<port_mapping::Port>(epmd, port_mapping::lookup_lane(peer),
                                 {.set_up = ctx.config().net_setuptime});
    return ctx.send(epmd, port_mapping::Lookup{peer}, port_mapping::lookup_lane(peer));
  }
  enter(ctx, peer, *link, Link::Phase::opening);
  ctx.open(peer, kDistributionLane, socket_settings(ctx));
}

void Distribution::on(Ctx& ctx, NodeId from, const port_mapping::Found& found) {
  Link* link = link_in(found.wanted, Link::Phase::asking_epmd);
  if (link == nullptr) return;
  if (found.is_registered == 0)
    return end(ctx, {.peer = found.wanted, .because = {with_gaps(kNotRegistered)}});
  ctx.close(from, port_mapping::lookup_lane(found.wanted));
  enter(ctx, found.wanted, *link, Link::Phase::opening);
  ctx.open(found.wanted, kDistributionLane, socket_settings(ctx));
}

void Distribution::on_connected(Ctx& ctx, NodeId peer, Lane lane) {
  if (lane != kDistributionLane) return;
  Link& link = links_[peer];
  if (link.phase == Link::Phase::asking_epmd) ctx.close(epmd_of(ctx, peer), port_mapping::lookup_lane(peer));
  if (link.phase != Link::Phase::opening) return enter(ctx, peer, link, Link::Phase::awaiting_name);
  enter(ctx, peer, link, Link::Phase::awaiting_challenge);
  ctx.send(peer, SendName{ctx.config().hidden}, kDistributionLane);
}

void Distribution::on(Ctx& ctx, NodeId from, const SendName& name) {
  Link* link = link_in(from, Link::Phase::awaiting_name);
  // If both nodes connect at once, the attempt of the greater name continues.
  if (link == nullptr && ctx.name_of(from) > ctx.name_of(ctx.self()))
    link = link_in(from, Link::Phase::awaiting_challenge);
  if (link == nullptr) return;
  link->is_hidden = name.is_hidden || ctx.config().hidden;
  link->challenge = static_cast<std::uint32_t>(ctx.random().next());
  enter(ctx, from, *link, Link::Phase::awaiting_reply);
  ctx.send(from, Challenge{link->challenge, ctx.config().hidden}, kDistributionLane);
}

/// Erlang uses MD5. Any hash does here, because no node tries to invert it.
std::uint64_t Distribution::digest(const Ctx& ctx, NodeId peer, std::uint32_t challenge) const {
  const auto own = cookies_.find(peer);
  const Label cookie = own == cookies_.end() ? ctx.config().cookie : own->second;
  return combine(combine(cookie.first_word(), cookie.second_word()), challenge);
}

void Distribution::on(Ctx& ctx, NodeId from, const Challenge& challenge) {
  Link* link = link_in(from, Link::Phase::awaiting_challenge);
  if (link == nullptr) return;
  link->is_hidden = challenge.is_hidden || ctx.config().hidden;
  link->challenge = static_cast<std::uint32_t>(ctx.random().next());
  enter(ctx, from, *link, Link::Phase::awaiting_ack);
  ctx.send(from, ChallengeReply{digest(ctx, from, challenge.number), link->challenge}, kDistributionLane);
}

void Distribution::on(Ctx& ctx, NodeId from, const ChallengeReply& reply) {
  Link* link = link_in(from, Link::Phase::awaiting_reply);
  if (link == nullptr) return;
  if (reply.digest != digest(ctx, from, link->challenge)) {
    if (!contains(rejected_, from)) ctx.mark(CookieRejected{from});
    insert(rejected_, from);
    return end(ctx, {.peer = from, .because = {with_gaps(kCookiesDiffer)}});
  }
  ctx.send(from, ChallengeAck{digest(ctx, from, reply.number)}, kDistributionLane);
  go_up(ctx, from, *link);
}

void Distribution::on(Ctx& ctx, NodeId from, const ChallengeAck& ack) {
  Link* link = link_in(from, Link::Phase::awaiting_ack);
  if (link == nullptr) return;
  if (ack.digest == digest(ctx, from, link->challenge)) go_up(ctx, from, *link);
  else end(ctx, {.peer = from, .because = {with_gaps(kCookiesDiffer)}});
}

void Distribution::go_up(Ctx& ctx, NodeId peer, Link& link) {
  ctx.disarm(Beam::Timer::setup, peer);
  link.phase = Link::Phase::up;
  activities_.insert(activities_.begin() + place_of(peer),
                     {.last_read = ctx.now(), .is_hidden = link.is_hidden});
  insert(connected_, peer);
  if (!link.is_hidden) insert(visible_, peer);
  erase(lost_, peer);
  erase(rejected_, peer);
  to_flush_.push_back(peer);
  events_.push_back(
      {.kind = LinkEvent::Kind::up, .peer = peer, .is_hidden = link.is_hidden, .was_wanted = link.is_wanted});
}

void Distribution::end(Ctx& ctx, LinkEvent event) {
  const NodeId peer = event.peer;
  const Link link = std::move(links_.extract(peer).mapped());
  const bool was_up = link.phase == Link::Phase::up;
  ctx.disarm(Beam::Timer::setup, peer);
  if (link.phase == Link::Phase::asking_epmd) ctx.close(epmd_of(ctx, peer), port_mapping::lookup_lane(peer));
  else if (link.phase != Link::Phase::wanted) ctx.close(peer, kDistributionLane);
  if (was_up) activities_.erase(activities_.begin() + place_of(peer));
  erase(connected_, peer);
  erase(visible_, peer);
  if (was_up) insert(lost_, peer);
  event.kind = was_up ? LinkEvent::Kind::down : LinkEvent::Kind::attempt_failed;
  event.is_hidden = link.is_hidden;
  if (was_up || link.is_wanted) events_.push_back(std::move(event));
  release_senders(ctx, link.senders);
}

void Distribution::disconnect(Ctx& ctx, NodeId peer, Because because) {
  if (contains(connected_, peer))
    end(ctx, {.peer = peer, .reason = DownReason::disconnect, .because = std::move(because)});
}

void Distribution::give_up_attempt(Ctx& ctx, NodeId peer) {
  const Link& link = links_.at(peer);
  const NodeId silent = link.phase == Link::Phase::asking_epmd ? kNobody : peer;
  end(ctx, {.peer = peer, .because = {setup_timeout(ctx)}, .silent = silent, .silent_since = link.since});
}

void Distribution::on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
  const bool is_timeout = why == ConnectionEnd::timed_out;
  if (lane != kDistributionLane) {
    const auto asking = std::find_if(links_.begin(), links_.end(), [&](const auto& entry) {
      return entry.second.phase == Link::Phase::asking_epmd && port_mapping::lookup_lane(entry.first) == lane;
    });
    if (asking != links_.end())
      end(ctx, {.peer = asking->first, .because = {is_timeout ? setup_timeout(ctx) : with_gaps(kNoEpmd)}});
    return;
  }
  const auto found = links_.find(peer);
  // A link without a socket hears of the connection that this node has just closed.
  if (found == links_.end() || found->second.phase < Link::Phase::opening) return;
  const Link::Phase phase = found->second.phase;
  const Text& of_open = is_timeout ? kTcpTimeout : why == ConnectionEnd::closed ? kClosedByPeer : kWasReset;
  const UserText says = phase == Link::Phase::up        ? with_gaps(of_open)
                        : is_timeout                    ? setup_timeout(ctx)
                        : phase == Link::Phase::opening ? with_gaps(kNotRunning)
                                                        : with_gaps(kClosedInHandshake);
  end(ctx, {.peer = peer, .reason = DownReason::connection_closed, .because = {says}});
}

std::ptrdiff_t Distribution::place_of(NodeId peer) const {
  return std::lower_bound(connected_.begin(), connected_.end(), peer) - connected_.begin();
}

bool Distribution::hear(const Ctx& ctx, NodeId from) {
  const auto place = static_cast<std::size_t>(place_of(from));
  if (place == connected_.size() || connected_[place] != from) return false;
  activities_[place].has_read = true;
  activities_[place].last_read = ctx.now();
  return true;
}

/// Source: send_tick() of dist_util.
void Distribution::tick(Ctx& ctx) {
  const Beam::Config& config = ctx.config();
  NodeSet silent;
  for (std::size_t i = 0; i < connected_.size(); ++i) {
    Activity& link = activities_[i];
    link.silent_ticks = link.has_read ? 0 : link.silent_ticks + 1;
    if (link.silent_ticks >= config.net_tickintensity) silent.push_back(connected_[i]);
    else if ((!link.has_written && !link.has_queue) || (link.is_hidden && !link.has_read))
      ctx.send(connected_[i], Tick{}, kDistributionLane);
    link.has_read = link.has_written = false;
  }
  for (const NodeId peer : silent)
    end(ctx, {.peer = peer,
              .reason = DownReason::net_tick_timeout,
              .because = {say(kTickTimeout, config.net_tickintensity, duration_text(config.tick()))},
              .silent = peer,
              .silent_since = activities_[static_cast<std::size_t>(place_of(peer))].last_read});
}

std::vector<LinkEvent> Distribution::take_events() { return std::exchange(events_, {}); }

NodeSet Distribution::pending() const {
  NodeSet nodes;
  for (const auto& [peer, link] : links_)
    if (link.phase != Link::Phase::up) nodes.push_back(peer);
  return nodes;
}

std::uint32_t Distribution::longest_silence() const {
  std::uint32_t longest = 0;
  for (const Activity& link : activities_) longest = std::max(longest, link.has_read ? 0 : link.silent_ticks);
  return longest;
}

}  // namespace netsplit::erlang
