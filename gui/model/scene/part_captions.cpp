// The sentences that the parts of badges bring.

#include <algorithm>
#include <cctype>
#include <set>
#include <tuple>

#include "gui/model/badges/badge_parts.hpp"
#include "gui/model/scene/caption_choice.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr Text kLiveTwice{"[{0} {0:exists|exist} on two nodes at once.]",
                          "[{0} {0:está|están} en dos nodos a la vez.]"},
    kLiveNowhere{"[{0} {0:lives|live} nowhere.]", "[{0} no {0:está|están} en ningún nodo.]"},
    kNowhereAndTimer{"[{0} {0:lives|live} nowhere], and {1} lasts {2} more.",
                     "[{0} no {0:está|están} en ningún nodo], y {1} vence en {2}."},
    kNowhereAndQueue{"[{0} {0:lives|live} nowhere], and {1} {1:message waits|messages wait}.",
                     "[{0} no {0:está|están} en ningún nodo], y {1} {1:mensaje espera|mensajes esperan}."},
    kLiveOn{"{0} {0:lives|live} on {1}.", "{0} {0:está|están} en {1}."}, kLastTwo{"{0} and {1}", "{0} y {1}"};
constexpr Text kUnreplicated{
    "{0} still takes writes, but [its last {1:one has|{1} have} reached no replica.]",
    "{0} aún acepta escrituras, pero [{1:la última no está|las {1} últimas no están} en ninguna réplica.]"},
    kSourceLacks{"{0} is the primary, and [lacks {1} {1:write|writes} that {2} has.]",
                 "{0} es el primario, y [le {1:falta|faltan} {1} {1:escritura|escrituras} que tiene {2}.]"};
constexpr Text kBothWrite{"[{0} are both primary], and each has writes that the other lacks.",
                          "[{0} son primarios a la vez], y cada uno tiene escrituras que le faltan al otro."},
    kDropsConfirmed{"[{0} drops {1} confirmed {1:write|writes}.]",
                    "[{0} descarta {1} {1:escritura confirmada|escrituras confirmadas}.]"},
    kDropsWrites{"[{0} drops {1} {1:write|writes}] that the primary lacks.",
                 "[{0} descarta {1} {1:escritura|escrituras}] que el primario no tiene."},
    kHasDropped{"[{0} has dropped {1} {1:write|writes}] that the primary lacked.",
                "[{0} ha descartado {1} {1:escritura|escrituras}] que el primario no tenía."};
constexpr Text kItemsMove{"{0} of {1} move to {2}: {3} {3:has|have} arrived, and {4} {4:has|have} not.",
                          "Se trasladan {0} de {1} a {2}: {3:ha|han} llegado {3} y {4:falta|faltan} {4}."},
    kItemsMoved{"{0} of {1} {0:has|have} moved to {2}.", "Se {0:ha|han} trasladado {0} de {1} a {2}."},
    kLargestShare{"{2} holds the most: {0} of {1}.", "{2} es el que más tiene: {0} de {1}."};
constexpr Text kRefuses{"[{0} {0:is|are} full and {0:refuses|refuse} requests.]",
                        "[{0} {0:está lleno y rechaza|están llenos y rechazan} peticiones.]"},
    kRefusesBesideIdle{
        "[{0} {0:is|are} full and {0:refuses|refuse} requests], while {1} {1:has|have} nothing to do.",
        "[{0} {0:está lleno y rechaza|están llenos y rechazan} peticiones], mientras {1} no {1:tiene|tienen} trabajo."},
    kLongQueue{"{1} requests wait at {0}.", "{1} peticiones esperan en {0}."},
    kLongBesideIdle{"{1} requests wait at {0}, while {2} {2:has|have} nothing to do.",
                    "{1} peticiones esperan en {0}, mientras {2} no {2:tiene|tienen} trabajo."},
    kInService{"{0} {0:request is|requests are} in service, and {1} {1:waits|wait}.",
               "Hay {0} {0:petición|peticiones} en curso y {1} en espera."},
    kHeldBack{"{0} {0:holds|hold} {1} {1:message|messages} back.",
              "{0} {0:retiene|retienen} {1} {1:mensaje|mensajes}."};
constexpr Text kLackEntries{"{0} {0:lacks|lack} entries that {1} {1:has|have}.",
                            "A {0} {0:le|les} faltan entradas que {1} ya {1:tiene|tienen}."},
    kAllLackEntries{"No node has all the entries.", "Ningún nodo tiene todas las entradas."},
    kCopiesDiffer{"The {0} copies are in {1} different states.",
                  "Las {0} copias están en {1} estados distintos."},
    kCopiesEqual{"The {0} copies are equal.", "Las {0} copias son iguales."};

/// A shorter queue is part of normal work.
constexpr std::uint64_t kLongQueueFrom = 10;

/// "Accounts 3 and 5", or "7 accounts". Requires a name.
CaptionGap residents_gap(const std::vector<std::string>& names, const Text& noun, const Cast& cast) {
  UserText words = noun_for(names.size(), noun), list;
  if (names.size() > 3)
    return {joined(CaptionChoice::number(names.size()).words, " ", without_article(words))};
  for (const std::string& name : names)
    list =
        !list.empty() && &name == &names.back() ? say(kLastTwo, list, name) : joined(list, ", ", both(name));
  for (std::string* const text : {&words.en, &words.es})
    if (!text->empty())
      text->front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text->front())));
  return {joined(words, " ", cast.shown(list)), names.size() == 1};
}

std::uint64_t sum_over(const NodeSet& nodes, std::uint64_t QueueLook::* figure, const CaptionChoice& choice) {
  std::uint64_t sum = 0;
  for (const NodeId node : nodes) sum += choice.badge(node).queue.value_or(QueueLook{}).*figure;
  return sum;
}

NodeSet nodes_that_hold_back(const CaptionChoice& choice) {
  return choice.nodes(
      [&](NodeId node) { return choice.badge(node).queue && choice.badge(node).queue->workers == 0; });
}

void propose_for_residents(const Tray& tray, CaptionChoice& choice) {
  const NodeSet homes = choice.nodes(
      [&](NodeId node) { return choice.look(node).runs() && !choice.badge(node).residents.empty(); });
  std::vector<std::string> all, homeless;
  std::set<std::string> twice;
  for (const NodeId node : homes)
    for (const ResidentLook& one : choice.badge(node).residents) {
      all.push_back(one.name);
      if (one.is_twice) twice.insert(one.name);
    }
  if (!homes.empty()) {
    const Text& noun = choice.badge(homes.front()).residents_noun;
    if (twice.empty())
      choice.propose(CaptionRank::calm, kLiveOn,
                     {residents_gap(all, noun, choice.cast), choice.names(homes)});
    else
      choice.propose(CaptionRank::harm, kLiveTwice,
                     {residents_gap({twice.begin(), twice.end()}, noun, choice.cast)});
  }
  if (tray.residents.empty()) return;
  homeless.reserve(tray.residents.size());
  for (const ResidentLook& one : tray.residents) homeless.push_back(one.name);
  const CaptionGap lost = residents_gap(homeless, tray.noun, choice.cast);
  if (const std::uint64_t waiting = sum_over(nodes_that_hold_back(choice), &QueueLook::length, choice);
      waiting > 0)
    choice.propose(CaptionRank::harm, kNowhereAndQueue, {lost, CaptionChoice::number(waiting)});
  if (const TimerLook* const timer = awaited_timer(choice.moment))
    choice.propose(CaptionRank::harm, kNowhereAndTimer,
                   {lost, {choice.cast.shown(timer->label)}, {time_left_text(timer->left)}});
  choice.propose(CaptionRank::harm, kLiveNowhere, {lost});
}

/// The followers of a deposed primary drop the same writes, so the sentence names the first node that drops
/// most.
void propose_for_drops(CaptionChoice& choice) {
  NodeId loser = kNobody;
  WritesLook most;
  for (const NodeId node : choice.nodes([&](NodeId one) { return choice.badge(one).writes.has_value(); })) {
    const WritesLook own = choice.badge(node).writes.value_or(WritesLook{});
    if (std::tie(own.is_dropping, own.confirmed, own.dropped) >
        std::tie(most.is_dropping, most.confirmed, most.dropped))
      std::tie(loser, most) = std::pair{node, own};
  }
  if (most.dropped == 0) return;
  if (!most.is_dropping)
    choice.propose(CaptionRank::activity, kHasDropped,
                   {choice.names({loser}), CaptionChoice::number(most.dropped)});
  else if (most.confirmed > 0)
    choice.propose(CaptionRank::harm, kDropsConfirmed,
                   {choice.names({loser}), CaptionChoice::number(most.confirmed)});
  else
    choice.propose(CaptionRank::harm, kDropsWrites,
                   {choice.names({loser}), CaptionChoice::number(most.dropped)});
}

void propose_for_items(CaptionChoice& choice) {
  // An item in transit counts at its sender until the receiver has confirmed it.
  std::uint64_t all = 0, sent = 0, arrived = 0, awaited = 0;
  NodeSet receivers;
  const ItemsLook* fullest = nullptr;
  const NodeSet holders = choice.nodes([&](NodeId node) { return choice.badge(node).items.has_value(); });
  for (const NodeId node : holders) {
    const ItemsLook& items = choice.badge(node).items.value();
    all += items.staying + items.leaving + items.left;
    sent += items.leaving + items.left;
    arrived += items.received();
    awaited += items.awaited;
    if (items.received() + items.awaited > 0) receivers.push_back(node);
    if (fullest == nullptr || items.held() > fullest->held()) fullest = &items;
  }
  if (holders.size() < 2 || all == 0 || fullest == nullptr) return;
  const CaptionGap of_all{joined(CaptionChoice::number(all).words, " ", fullest->plural)};
  const auto number = CaptionChoice::number;
  const std::uint64_t moving = std::max(sent, arrived + awaited);
  if (!receivers.empty() && arrived < moving)
    choice.propose(
        CaptionRank::waiting, kItemsMove,
        {number(moving), of_all, choice.names(receivers), number(arrived), number(moving - arrived)});
  else if (!receivers.empty())
    choice.propose(CaptionRank::calm, kItemsMoved, {number(moving), of_all, choice.names(receivers)});
  else
    choice.propose(CaptionRank::calm, kLargestShare,
                   {number(fullest->held()), of_all, choice.names({fullest->node})});
}

void propose_for_writes(CaptionChoice& choice) {
  propose_for_drops(choice);
  const NodeSet sources = choice.nodes(
      [&](NodeId node) { return choice.badge(node).writes && choice.badge(node).writes->is_source; });
  const auto lacks_the_others = [&](NodeId node) {
    return choice.badge(node).writes.value_or(WritesLook{}).missing > 0;
  };
  if (sources.size() == 2 && std::ranges::all_of(sources, lacks_the_others))
    choice.propose(CaptionRank::harm, kBothWrite, {choice.names(sources)});
  // Otherwise several of them have the sentence of their role.
  if (sources.size() != 1) return;
  const WritesLook writes = choice.badge(sources.front()).writes.value_or(WritesLook{});
  if (writes.missing > 0)
    choice.propose(
        CaptionRank::harm, kSourceLacks,
        {choice.names(sources), CaptionChoice::number(writes.missing), choice.names({writes.ahead})});
  if (writes.is_alone && writes.only_here > 0)
    choice.propose(CaptionRank::harm, kUnreplicated,
                   {choice.names(sources), CaptionChoice::number(writes.only_here)});
}

/// Between two requests, a server only seems to have nothing to do.
bool gets_requests(NodeId server, const CaptionChoice& choice) {
  return std::ranges::any_of(choice.cast.calls, [&](const Call& call) {
    return call.callee == choice.cast.card_of[server.index()] &&
           call.is_in_use(choice.moment.time, std::chrono::seconds{1});
  });
}

void propose_for_queues(CaptionChoice& choice) {
  const auto servers = [&](const auto& test) {
    return choice.nodes([&](NodeId node) {
      const std::optional<QueueLook>& queue = choice.badge(node).queue;
      return queue && queue->workers > 0 && test(*queue);
    });
  };
  const auto idle_beside = [&](const NodeSet& busy) {
    NodeSet idle = servers([](const QueueLook& queue) { return queue.length + queue.in_service == 0; });
    std::erase_if(idle, [&](NodeId node) {
      return choice.card(node).group != choice.card(busy.front()).group || gets_requests(node, choice);
    });
    return idle;
  };
  const auto waiting = [&](const NodeSet& nodes) {
    return CaptionChoice::number(sum_over(nodes, &QueueLook::length, choice));
  };
  // A queue at its limit has a free place after each answer.
  if (const NodeSet full = servers([](const QueueLook& queue) {
        return queue.is_refusing && queue.length + queue.in_service > 0 &&
               10 * queue.length >= 9 * queue.places;
      });
      !full.empty()) {
    const NodeSet idle = idle_beside(full);
    choice.propose(CaptionRank::harm, idle.empty() ? kRefuses : kRefusesBesideIdle,
                   {choice.names(full), choice.names(idle)});
  }
  if (const NodeSet busy = servers([](const QueueLook& queue) { return queue.length >= kLongQueueFrom; });
      !busy.empty()) {
    const NodeSet idle = idle_beside(busy);
    choice.propose(CaptionRank::waiting, idle.empty() ? kLongQueue : kLongBesideIdle,
                   {choice.names(busy), waiting(busy), choice.names(idle)});
  }
  if (const NodeSet all = servers([](const QueueLook&) { return true; });
      sum_over(all, &QueueLook::length, choice) > 0)
    choice.propose(CaptionRank::calm, kInService,
                   {CaptionChoice::number(sum_over(all, &QueueLook::in_service, choice)), waiting(all)});
}

void propose_declared(const Division& division, CaptionChoice& choice) {
  const auto side_of = [&](NodeId node) {
    return division.empty() ? 0 : division[choice.cast.card_of[node.index()]];
  };
  // The first two calm sentences. One alone could name a commit, and hide an abort.
  std::vector<UserText> calm;
  for (const NodeId author : choice.nodes([&](NodeId node) { return !choice.look(node).is_paused; }))
    for (const BadgeCaption& caption : choice.badge(author).captions) {
      if (!choice.best().says.empty() && caption.rank <= choice.best().rank) continue;
      if (caption.rank == CaptionRank::calm && calm.size() == 2) continue;
      // One declaration has one literal.
      const auto address = [](const BadgeCaption& one) { return one.says.en.data(); };
      const auto is_same = [&](const BadgeCaption& other) {
        return address(other) == address(caption) && other.values == caption.values;
      };
      std::vector gaps{choice.names(choice.nodes([&](NodeId node) {
        return side_of(node) == side_of(author) && std::ranges::any_of(choice.badge(node).captions, is_same);
      }))};
      for (const Value& value : caption.values)
        gaps.push_back(value.type == ValueType::nodes
                           ? choice.names(value.nodes)
                           : CaptionGap{badge_words(value, *choice.cast.blueprint), value.number == 1});
      if (caption.rank != CaptionRank::calm) {
        choice.propose(caption.rank, caption.says, gaps);
        continue;
      }
      CaptionChoice alone(choice.moment, choice.cast);
      alone.propose(caption.rank, caption.says, gaps);
      if (!std::ranges::contains(calm, alone.best().says)) calm.push_back(alone.best().says);
    }
  if (calm.empty()) return;
  constexpr std::size_t kLongestPair = 70;
  const UserText pair = calm.size() == 2 ? joined(calm[0], " ", calm[1]) : calm[0];
  choice.propose(CaptionRank::calm, {"{0}", "{0}"}, {{pair.en.size() <= kLongestPair ? pair : calm[0]}});
}

void propose_for_cells(CaptionChoice& choice) {
  const auto with_line = [&](const auto& test) {
    return choice.nodes([&](NodeId node) {
      return std::ranges::any_of(choice.badge(node).lines, [&](const BadgeLine& line) {
        return line.kind == BadgeLine::Kind::log && test(line);
      });
    });
  };
  const NodeSet lacking = with_line([](const BadgeLine& line) {
    return std::ranges::contains(line.entries, BadgeItem::Look::missing, &BadgeItem::look);
  }),
                complete = set_difference(with_line([](const BadgeLine&) { return true; }), lacking);
  if (!lacking.empty())
    choice.propose(CaptionRank::activity, complete.empty() ? kAllLackEntries : kLackEntries,
                   {choice.names(lacking), choice.names(complete)});
  const NodeSet copies = choice.nodes([&](NodeId node) { return choice.badge(node).digest.has_value(); });
  std::set<std::optional<std::uint64_t>> states;
  for (const NodeId node : copies) states.insert(choice.badge(node).digest);
  if (copies.size() < 2) return;
  choice.propose(states.size() > 1 ? CaptionRank::activity : CaptionRank::calm,
                 states.size() > 1 ? kCopiesDiffer : kCopiesEqual,
                 {CaptionChoice::number(copies.size()), CaptionChoice::number(states.size())});
}

}  // namespace

void propose_for_parts(const Tray& tray, const Division& division, CaptionChoice& choice) {
  propose_for_residents(tray, choice);
  propose_for_writes(choice);
  propose_for_queues(choice);
  propose_declared(division, choice);
  // A protocol's own sentence can say why.
  if (const NodeSet holders = nodes_that_hold_back(choice); !holders.empty())
    choice.propose(
        CaptionRank::waiting, kHeldBack,
        {choice.names(holders), CaptionChoice::number(sum_over(holders, &QueueLook::length, choice))});
  propose_for_items(choice);
  propose_for_cells(choice);
}

}  // namespace netsplit::gui::scenes
