// The sentences about roles, splits and failed nodes. They need no badge.

#include <algorithm>
#include <map>

#include "gui/model/badges/badge_parts.hpp"
#include "gui/model/recording/step_kind.hpp"
#include "gui/model/scene/caption_choice.hpp"
#include "gui/model/scene/card.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr Text kTwoHolders{"[{0} act as {1} at the same time.]", "[{0} actúan como {1} a la vez.]"},
    kPausedHolder{"{0} {0:is|are} paused as {1}, and [{2} {2:acts|act} as {1} too.]",
                  "{0} {0:sigue|siguen} en pausa como {1}, y [{2} también {2:actúa|actúan} como {1}.]"},
    kNoHolder{"[There is no {0}.]", "[No hay {0}.]"},
    kNoHolderAndTimer{"[There is no {0}], and {1} lasts {2} more.", "[No hay {0}], y {1} vence en {2}."},
    kNoHolderAndDown{"{1} {1:is|are} down, and [there is no {0}.]",
                     "{1} {1:está caído|están caídos}, y [no hay {0}.]"},
    kHolder{"The {1} is {0}.", "{0} actúa como {1}."},
    kHolderAndDown{"The {1} is {0}, while {2} {2:is|are} down.",
                   "{0} actúa como {1}, y {2} {2:está caído|están caídos}."},
    kHolderCutOff{"The {1} is {0}, but it cannot reach {2}.", "{0} actúa como {1}, pero no llega a {2}."};
constexpr Text kSplit{"A split separates {0} from {1}.", "Una partición separa {0} de {1}."},
    kSplitUnnoticed{"A split separates {0} from {1}, and no node has noticed it.",
                    "Una partición separa {0} de {1}, y ningún nodo lo ha notado."},
    kSplitAndTimer{"A split separates {0} from {1}, and {2} lasts {3} more.",
                   "Una partición separa {0} de {1}, y {2} vence en {3}."},
    kManySides{"The network is split into {0} sides.", "La red está partida en {0} lados."},
    kTwoGroups{"[There are two separate groups:] one has {0}, and the other has {1}.",
               "[Hay dos grupos separados:] uno con {0}, y otro con {1}."},
    kDown{"{0} {0:is|are} down.", "{0} {0:está caído|están caídos}."},
    kDownAndTimer{"{0} {0:is|are} down, and {1} lasts {2} more.",
                  "{0} {0:está caído|están caídos}, y {1} vence en {2}."},
    kDownUnnoticed{"{0} {0:is|are} down, but {1} {1:has|have} not noticed.",
                   "{0} {0:está caído|están caídos}, pero {1} no lo {1:ha|han} notado."},
    kPaused{"{0} {0:is|are} paused.", "{0} {0:está|están} en pausa."},
    kSuspected{"{0} {0:runs|run}, but {1} {1:suspects|suspect} {0:it|them}.",
               "{0} {0:funciona|funcionan}, pero {1} {1:sospecha|sospechan} de {0:él|ellos}."},
    kOnlyTimer{"Recovery waits: {0} lasts {1} more.", "La recuperación espera: {0} vence en {1}."},
    kFlagCount{"On {0} of {1} nodes, this is true: {2}.", "En {0} de {1} nodos se cumple: {2}."},
    kAllSee{"The {0} members see each other.", "Los {0} miembros se ven entre sí."};
constexpr Text kDownAndDoubted{
    "{0} is down, and {1} {1:suspects|suspect} it. The first suspicion ends in {2}.",
    "{0} está caído, y {1} {1:sospecha|sospechan} de él. La primera sospecha vence en {2}."},
    kDownAndSuspected{"{0} is down, and {1} {1:suspects|suspect} it.",
                      "{0} está caído, y {1} {1:sospecha|sospechan} de él."};
constexpr Text kRedFigure{"{0}: [{2} {1}].", "{0}: [{2} {1}]."},
    kAllSucceed{"{0} {0:request has|requests have} succeeded, and none has failed.",
                "{0} {0:petición ha|peticiones han} tenido éxito, y ninguna ha fallado."},
    kSomeSucceed{"{0} {0:request has|requests have} succeeded, and {1} {1:has|have} not.",
                 "{0} {0:petición ha|peticiones han} tenido éxito, y {1} no."};
constexpr Text kSlowNodes{"{0} {0:works|work} more slowly than usual.",
                          "{0} {0:trabaja|trabajan} más despacio de lo normal."},
    kIntruders{"[{0} {0:intrudes|intrude}] on a link.", "[{0} se {0:ha|han} colado] en un enlace."},
    kConnected{"{0} of {1} {1:pair|pairs} of nodes {0:is|are} connected.",
               "{0} de {1} {1:par|pares} de nodos {0:está conectado|están conectados}."};
constexpr Text kFailing{"[{0} {0:request|requests} did not succeed] in the last {1}.",
                        "[{0} {0:petición no tuvo|peticiones no tuvieron} éxito] en los últimos {1}."},
    kFailingAndDown{
        "{2} {2:is|are} down, and [{0} {0:request|requests} did not succeed] in the last {1}.",
        "{2} {2:está caído|están caídos}, y [{0} {0:petición no tuvo|peticiones no tuvieron} éxito] en los últimos {1}."},
    kFailingAndSlow{
        "{2} {2:is|are} slow, and [{0} {0:request|requests} did not succeed] in the last {1}.",
        "{2} {2:va lento|van lentos}, y [{0} {0:petición no tuvo|peticiones no tuvieron} éxito] en los últimos {1}."};
constexpr Text kPausedAndLeft{
    "{0} {0:is|are} paused, and {1} {1:counts|count} {0:it|them} as failed.",
    "{0} {0:está|están} en pausa, y {1} {0:lo|los} {1:da|dan} por {0:caído|caídos}."};
constexpr Text kOneHasMajority{"[{0} act as {1}], but only {2} reaches a majority.",
                               "[{0} actúan como {1}], pero solo {2} llega a una mayoría."},
    kNoneHasMajority{"[{0} act as {1}], but none reaches a majority.",
                     "[{0} actúan como {1}], pero ninguno llega a una mayoría."};
/// By LinkLook::Kind.
constexpr Text kFaultyLinks[] = {
    {"The link from {0} to {1} is cut.", "El enlace de {0} hacia {1} está cortado."},
    {"The link from {0} to {1} holds its messages.", "El enlace de {0} hacia {1} retiene sus mensajes."},
    {"The link from {0} to {1} is degraded.", "El enlace de {0} hacia {1} está degradado."}};
constexpr Text kFaultyAmong[] = {
    {"{1:The link|Some links} between {0} {1:is|are} cut.",
     "Hay {1:un enlace cortado|enlaces cortados} entre {0}."},
    {"{1:The link|Some links} between {0} {1:holds its|hold their} messages.",
     "Hay {1:un enlace que retiene|enlaces que retienen} los mensajes entre {0}."},
    {"{1:The link|Some links} between {0} {1:is|are} degraded.",
     "Hay {1:un enlace degradado|enlaces degradados} entre {0}."}};

NodeSet failed_nodes(const CaptionChoice& choice) {
  return choice.nodes([&](NodeId node) { return choice.look(node).status == NodeStatus::down; });
}

NodeSet nodes_with_views(const CaptionChoice& choice) {
  return choice.nodes(
      [&](NodeId node) { return choice.card(node).has_view && !choice.look(node).together.empty(); });
}

/// Keeps the leaders that can exchange messages with most of the nodes that have a log.
NodeSet with_majority(NodeSet leaders, const CaptionChoice& choice) {
  const NodeSet all = choice.nodes([&](NodeId node) { return choice.card(node).has_log; });
  std::erase_if(leaders, [&](NodeId leader) {
    const auto answers = [&](NodeId node) {
      return choice.look(node).runs() && choice.moment.gets_to(leader, node) &&
             choice.moment.gets_to(node, leader);
    };
    return 2 * std::ranges::count_if(all, answers) <= std::ssize(all);
  });
  return leaders;
}

void propose_for_role(const Cast::Duty& duty, const Division& division, CaptionChoice& choice) {
  const NodeSet holders = choice.cast.holders_of(duty, choice.moment);
  const NodeSet down = failed_nodes(choice);
  const CaptionGap word{choice.cast.shown(duty.word)};
  const TimerLook* const timer = awaited_timer(choice.moment);
  if (holders.size() > 1 && choice.card(holders.front()).has_log)
    if (const NodeSet able = with_majority(holders, choice); able.size() < 2)
      choice.propose(CaptionRank::harm, able.empty() ? kNoneHasMajority : kOneHasMajority,
                     {choice.names(holders), word, choice.names(able)});
  const NodeSet paused =
      set_intersection(holders, choice.nodes([&](NodeId node) { return choice.look(node).is_paused; }));
  if (!paused.empty() && paused != holders)
    return choice.propose(CaptionRank::harm, kPausedHolder,
                          {choice.names(paused), word, choice.names(set_difference(holders, paused))});
  if (holders.size() > 1)
    return choice.propose(CaptionRank::harm, kTwoHolders, {choice.names(holders), word});
  if (holders.empty() && choice.moment.time < duty.since) return;
  if (holders.empty() && timer != nullptr)
    return choice.propose(CaptionRank::harm, kNoHolderAndTimer,
                          {word, {choice.cast.shown(timer->label)}, {time_left_text(timer->left)}});
  if (holders.empty())
    return choice.propose(CaptionRank::waiting, down.empty() ? kNoHolder : kNoHolderAndDown,
                          {word, choice.names(down)});
  const NodeId holder = holders.front();
  if (timer != nullptr || choice.look(holder).is_paused) return;
  const NodeSet apart = choice.nodes([&](NodeId node) {
    return !division.empty() && choice.card(node).role == choice.card(holder).role &&
           choice.look(node).runs() && !choice.moment.gets_to(holder, node);
  });
  if (!apart.empty())
    choice.propose(CaptionRank::waiting, kHolderCutOff, {choice.names(holders), word, choice.names(apart)});
  choice.propose(down.empty() ? CaptionRank::calm : CaptionRank::activity,
                 down.empty() ? kHolder : kHolderAndDown, {choice.names(holders), word, choice.names(down)});
}

void propose_for_split(const Division& division, CaptionChoice& choice) {
  std::map<std::uint32_t, NodeSet> sides;
  const auto take = [&](bool only_peers) {
    sides.clear();
    for (const NodeId node :
         choice.nodes([&](NodeId one) { return !only_peers || choice.card(one).is_peer(); }))
      if (const std::uint32_t side = division[choice.cast.card_of[node.index()]]; side != kNone)
        sides[side].push_back(node);
  };
  take(true);
  const bool divides_peers = sides.size() > 1;
  if (!divides_peers) take(false);
  std::erase_if(sides, [&](const auto& side) {
    return std::ranges::none_of(side.second, [&](NodeId node) { return choice.look(node).runs(); });
  });
  if (sides.size() > 2)
    choice.propose(CaptionRank::waiting, kManySides, {CaptionChoice::number(sides.size())});
  if (sides.size() != 2) return;
  const CaptionGap first = choice.names(sides.begin()->second), second = choice.names(sides.rbegin()->second);
  if (const TimerLook* const timer = awaited_timer(choice.moment))
    choice.propose(CaptionRank::waiting, kSplitAndTimer,
                   {first, second, {choice.cast.shown(timer->label)}, {time_left_text(timer->left)}});
  const NodeSet viewers = nodes_with_views(choice);
  const bool is_unnoticed =
      divides_peers && viewers.size() > 1 && std::ranges::all_of(viewers, [&](NodeId node) {
        return choice.look(node).together == viewers && choice.look(node).doubted.empty();
      });
  choice.propose(CaptionRank::waiting, is_unnoticed ? kSplitUnnoticed : kSplit, {first, second});
}

void propose_for_views(CaptionChoice& choice) {
  const NodeSet viewers = nodes_with_views(choice);
  if (viewers.size() < 2) return;
  const auto is_closed = [&](const NodeSet& group) {
    return std::ranges::all_of(group, [&](NodeId node) {
      const NodeLook& look = choice.look(node);
      return look.failed.empty() && look.doubted.empty() && look.together == group;
    });
  };
  const NodeSet &first = choice.look(viewers.front()).together, rest = set_difference(viewers, first);
  // Before the first fault, the groups have yet to meet.
  const bool follows_fault = std::ranges::any_of(choice.cast.bands, [&](const Band& band) {
    return band.kind == Band::Kind::fault && band.begin <= choice.moment.time &&
           nature_of(band.fault, *choice.cast.blueprint) == StepNature::fault;
  });
  if (is_closed(first) && rest.empty())
    return choice.propose(CaptionRank::calm, kAllSee, {CaptionChoice::number(viewers.size())});
  if (follows_fault && is_closed(first) && is_closed(rest))
    choice.propose(CaptionRank::harm, kTwoGroups, {choice.names(first), choice.names(rest)});
  for (const NodeId viewer : viewers)
    for (const NodeId suspect : set_union(choice.look(viewer).failed, choice.look(viewer).doubted))
      if (choice.look(suspect).runs())
        return choice.propose(CaptionRank::waiting, kSuspected,
                              {choice.names({suspect}), choice.names(choice.nodes([&](NodeId node) {
                                 return contains(choice.look(node).failed, suspect) ||
                                        contains(choice.look(node).doubted, suspect);
                               }))});
}

void propose_for_failures(CaptionChoice& choice) {
  if (const NodeSet paused = choice.nodes([&](NodeId node) { return choice.look(node).is_paused; });
      !paused.empty()) {
    const NodeSet accusers = choice.nodes([&](NodeId node) {
      return std::ranges::all_of(paused, [&](NodeId one) {
        return contains(choice.look(node).failed, one) ||
               std::ranges::contains(choice.moment.connections, ConnectionLook{node, one, false});
      });
    });
    choice.propose(CaptionRank::waiting, accusers.empty() ? kPaused : kPausedAndLeft,
                   {choice.names(paused), choice.names(accusers)});
  }
  const NodeSet down = failed_nodes(choice);
  if (down.empty()) return;
  const TimerLook* const timer = awaited_timer(choice.moment);
  const CaptionGap left{timer == nullptr ? UserText{} : time_left_text(timer->left)};
  for (const NodeId one : down)
    if (const NodeSet doubters =
            choice.nodes([&](NodeId node) { return contains(choice.look(node).doubted, one); });
        !doubters.empty())
      choice.propose(CaptionRank::waiting, timer == nullptr ? kDownAndSuspected : kDownAndDoubted,
                     {choice.names({one}), choice.names(doubters), left});
  if (timer != nullptr)
    choice.propose(CaptionRank::waiting, kDownAndTimer,
                   {choice.names(down), {choice.cast.shown(timer->label)}, left});
  NodeSet unaware = nodes_with_views(choice);
  std::erase_if(unaware,
                [&](NodeId node) { return !std::ranges::includes(choice.look(node).together, down); });
  if (!unaware.empty())
    choice.propose(CaptionRank::waiting, kDownUnnoticed, {choice.names(down), choice.names(unaware)});
  choice.propose(CaptionRank::activity, kDown, {choice.names(down)});
}

NodeSet nodes_with_sign(Icon sign, const CaptionChoice& choice) {
  if (!std::ranges::contains(choice.moment.acting, true) || choice.moment.nodes.size() > kMostBadgeNodes)
    return {};
  return choice.nodes([&](NodeId node) {
    const auto condition = condition_of(node, choice.moment, choice.cast);
    return condition && condition->icon == sign;
  });
}

void propose_for_requests(const Division& division, CaptionChoice& choice) {
  const NodeSet intruders = nodes_with_sign(Icon::search, choice), slow = nodes_with_sign(Icon::slow, choice),
                down = failed_nodes(choice);
  if (!intruders.empty()) choice.propose(CaptionRank::harm, kIntruders, {choice.names(intruders)});
  if (!slow.empty()) choice.propose(CaptionRank::waiting, kSlowNodes, {choice.names(slow)});
  const auto until = [&](SimTime time) { return std::ranges::upper_bound(choice.cast.failures, time); };
  const auto failed =
      static_cast<std::uint64_t>(until(choice.moment.time) - until(choice.moment.time - kRateWindow));
  // A sentence about a split, a wait or another harm says more: it has the reason.
  if (failed == 0 || !division.empty() || !choice.best().stressed.empty() ||
      awaited_timer(choice.moment) != nullptr)
    return;
  const bool has_cause = !down.empty() || !slow.empty();
  // A healthy system may decline requests, for example for a lack of funds.
  if (!has_cause && choice.moment.links.empty()) return;
  choice.propose(
      has_cause ? CaptionRank::harm : CaptionRank::waiting,
      !has_cause     ? kFailing
      : down.empty() ? kFailingAndSlow
                     : kFailingAndDown,
      {CaptionChoice::number(failed), {both(kRateWindow)}, choice.names(down.empty() ? slow : down)});
}

void propose_for_connections(CaptionChoice& choice) {
  const std::vector<ConnectionLook>& ends = choice.moment.connections;
  const NodeSet peers =
      choice.nodes([&](NodeId node) { return choice.card(node).is_peer() && choice.look(node).runs(); });
  if (peers.size() < 2) return;
  const auto open = std::ranges::count_if(ends, [&](const ConnectionLook& end) {
    return end.is_open && end.node < end.peer &&
           std::ranges::contains(ends, ConnectionLook{end.peer, end.node});
  });
  choice.propose(CaptionRank::calm, kConnected,
                 {CaptionChoice::number(static_cast<std::uint64_t>(open)),
                  CaptionChoice::number(peers.size() * (peers.size() - 1) / 2)});
}

/// The first red figure of the cards, summed over the nodes that have it.
void propose_for_red_figure(CaptionChoice& choice) {
  if (choice.moment.state_badges.empty()) return;
  BadgeLine sum;
  NodeSet owners;
  for (const NodeId node : choice.nodes([](NodeId) { return true; }))
    for (const BadgeLine& line : choice.badge(node).lines) {
      if (line.kind != BadgeLine::Kind::harm || line.count == 0 ||
          !(owners.empty() || line.label == sum.label))
        continue;
      sum.label = line.label;
      sum.count += line.count;
      insert(owners, node);
    }
  if (!owners.empty())
    choice.propose(CaptionRank::calm, kRedFigure,
                   {choice.names(owners), {choice.cast.shown(sum.label)}, CaptionChoice::number(sum.count)});
}

void propose_for_ended_requests(CaptionChoice& choice) {
  const auto by_now = [&](const std::vector<SimTime>& times) {
    return static_cast<std::uint64_t>(std::ranges::upper_bound(times, choice.moment.time) - times.begin());
  };
  const std::uint64_t ok = by_now(choice.cast.successes), failed = by_now(choice.cast.failures);
  if (ok > 0)
    choice.propose(CaptionRank::calm, failed == 0 ? kAllSucceed : kSomeSucceed,
                   {CaptionChoice::number(ok), CaptionChoice::number(failed)});
}

void propose_for_links(CaptionChoice& choice) {
  const std::vector<LinkLook>& links = choice.moment.links;
  if (links.empty()) return;
  const LinkLook& worst = *std::ranges::min_element(links, {}, &LinkLook::kind);
  const auto kind = static_cast<std::size_t>(worst.kind);
  if (std::ranges::count(links, worst.kind, &LinkLook::kind) == 1)
    return choice.propose(CaptionRank::activity, kFaultyLinks[kind],
                          {choice.names({worst.from}), choice.names({worst.to})});
  std::vector<bool> is_end(choice.moment.nodes.size());
  for (const LinkLook& link : links)
    if (link.kind == worst.kind) is_end[link.from.index()] = is_end[link.to.index()] = true;
  const NodeSet ends = choice.nodes([&](NodeId node) -> bool { return is_end[node.index()]; });
  const bool is_whole = ends.size() > 1 && links.size() < Moment::kMostLinks;
  choice.propose(
      CaptionRank::activity, kFaultyAmong[kind],
      {is_whole ? choice.names(ends) : CaptionGap{{"some nodes", "algunos nodos"}}, {{}, ends.size() == 2}});
}

}  // namespace

void propose_for_roles(const Division& division, CaptionChoice& choice) {
  for (const Cast::Duty& duty : choice.cast.duties) propose_for_role(duty, division, choice);
}

void propose_for_nodes(const Division& division, CaptionChoice& choice) {
  if (!division.empty()) propose_for_split(division, choice);
  propose_for_failures(choice);
  propose_for_views(choice);
  propose_for_requests(division, choice);
  if (const TimerLook* const timer = awaited_timer(choice.moment))
    choice.propose(CaptionRank::waiting, kOnlyTimer,
                   {{choice.cast.shown(timer->label)}, {time_left_text(timer->left)}});
  propose_for_links(choice);
  if (choice.moment.has_connections) propose_for_connections(choice);
  if (choice.best().says.empty()) propose_for_red_figure(choice);
  if (choice.best().says.empty()) propose_for_ended_requests(choice);
  if (!choice.best().says.empty()) return;
  const CaptionGap running =
      CaptionChoice::number(choice.nodes([&](NodeId node) { return choice.look(node).runs(); }).size());
  if (const NodeSet flagged = choice.nodes([&](NodeId node) { return choice.look(node).view != kNoView; });
      !choice.moment.filled_by.empty() && !flagged.empty() && choice.cast.has_peers())
    choice.propose(CaptionRank::calm, kFlagCount,
                   {CaptionChoice::number(flagged.size()), running, {choice.moment.filled_by}});
}

}  // namespace netsplit::gui::scenes
