// Chooses the signs that a scene's legend explains.

#include <algorithm>

#include "gui/model/badges/badge_parts.hpp"
#include "gui/model/scene/gauges.hpp"
#include "gui/model/scene/scale_diagram.hpp"
#include "gui/model/scene/scene.hpp"
#include "gui/model/scene/tiles.hpp"
#include "sim/base/say.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr Text kSignUnreachable{"suspected", "bajo sospecha"};
constexpr Text kSignUnique{"must be the only one", "solo puede haber uno"};
constexpr Text kSignLeader{"leads those it reaches", "lidera a los que alcanza"};
constexpr Text kSignRing{"time left: {}", "tiempo restante: {}"}, kSignTimer{"time left", "tiempo restante"},
    kSignRequest{"a request", "una petición"}, kSignSlot{"a free slot", "un hueco libre"};
constexpr Text kSignLost{"does not arrive", "no llega"};
constexpr Text kSignRate{"messages a second", "mensajes por segundo"};
constexpr Text kSignResponse{"curve: response time; red: failures",
                             "curva: tiempo de respuesta; rojo: fallos"};
constexpr Text kSignBarCurve{"the bar over time", "la barra en el tiempo"};
constexpr Text kSignConnected{"this end is connected", "este extremo sigue conectado"};
constexpr Text kSignGivenUp{"this end has given up", "este extremo se ha desconectado"};
constexpr Text kSignSeen{"nodes that it sees; tick: half", "nodos que ve; la raya marca la mitad"};
constexpr Text kSignMistaken{"its view differs from the network", "su vista no coincide con la red"};
constexpr Text kSignCommitted{"committed entry, with its term", "entrada confirmada, con su mandato"};
constexpr Text kSignEverywhere{"on all replicas", "en todas las réplicas"},
    kSignNotEverywhere{"not on all replicas", "no está en todas las réplicas"},
    kSignOnOneSide{"only on this side", "solo en este lado"},
    kSignItem{"colour of the first owner", "color del primer dueño"},
    kSignMustMove{"must move", "debe trasladarse"}, kSignNotHere{"not here", "no está aquí"},
    kSignDoubted{"suspected, but still a member", "bajo sospecha, pero aún es miembro"},
    kSignRemoved{"removed", "retirado"},
    kSignNeeded{"answers; tick: the number needed", "respuestas; la raya marca el mínimo"},
    kSignBehind{"another node has a higher count", "otro nodo tiene un valor mayor"};
constexpr Text kSignFinal{"final", "definitivo"},
    kSignTentative{"can still be replaced", "aún puede sustituirse"};
constexpr Text kSignUncommitted{"not known as committed", "no consta como confirmada"};

struct SignsOfRun {
  bool has_suspects = false, has_unique = false, has_leader = false, has_log = false, has_changes = false,
       has_lost_end = false;
  bool has_queue = false, has_slots = false, has_timer = false, has_unsettled = false;
  bool has_doubts = false, has_tally = false, has_vector = false;
  bool has_settled_slot = false, has_tentative_slot = false;
  UserText bar, ring;

  void add(const Moment& moment) {
    for (const NodeLook& look : moment.nodes) {
      has_suspects = has_suspects || !look.failed.empty();
      has_doubts = has_doubts || !look.doubted.empty();
      for (const NodeTitle& title : look.titles) (title.is_unique ? has_unique : has_leader) = true;
    }
    for (const StateBadge& badge : moment.state_badges) {
      has_queue = has_queue || (badge.queue && badge.queue->workers > 0);
      has_slots = has_slots || (badge.queue && badge.queue->places > 0);
      for (const TimerLook& timer : badge.timers)
        if (timer.kind == BadgeTimer::Kind::ring) ring = without_article(timer.label);
        else has_timer = true;
    }
    for (const ConnectionLook& end : moment.connections) has_lost_end = has_lost_end || !end.is_open;
    for (const StateBadge& badge : moment.state_badges)
      for (const BadgeLine& line : badge.lines) {
        has_log = has_log || line.kind == BadgeLine::Kind::log;
        has_unsettled = has_unsettled ||
                        (line.kind == BadgeLine::Kind::log &&
                         std::ranges::contains(line.entries, BadgeItem::Look::unsettled, &BadgeItem::look));
        has_changes = has_changes || line.shows_changes();
        if (line.kind == BadgeLine::Kind::slots)
          for (const BadgeItem& slot : line.entries) {
            has_settled_slot = has_settled_slot || slot.look == BadgeItem::Look::settled;
            has_tentative_slot = has_tentative_slot || slot.look == BadgeItem::Look::unsettled;
          }
        has_tally = has_tally || line.needed > 0;
        has_vector = has_vector || line.kind == BadgeLine::Kind::vector;
        if (line.is_bar()) bar = line.label;
      }
  }
};

}  // namespace

std::vector<LegendEntry> Scene::legend() const {
  SignsOfRun run;
  for (const auto& moment : cast_.samples) run.add(*moment);
  const Moment& first = *cast_.samples.front();
  // The legend must not tell a student which trouble will come.
  const bool asks = std::ranges::any_of(cast_.blueprint->scenario.bookmarks,
                                        [](const Bookmark& stop) { return stop.question.has_value(); });
  const Stage& stage = stage_at(first);
  const Form form = stage.arrangement.form;
  const Box square{5, 0, 16, 16}, wide{2, 1, 22, 14};
  const Path line{{1, 8}, {24, 8}};
  const Shape curve = path_shape({{2, 13}, {9, 4}, {15, 11}, {23, 3}}, {Paint::accent, 1.8});
  const auto has_curve = [&](bool of_client) {
    return std::ranges::any_of(cast_.cards, [&](const Card& card) {
      return stage.arrangement.form_of(card) == Form::with_curve && !card.curve.empty() &&
             card.failures.empty() != of_client;
    });
  };
  std::vector<LegendEntry> entries = scale_diagram_legend(cast_);
  const auto add = [&](bool applies, const Shapes& sign, const UserText& words) {
    if (applies && entries.size() < kMostLegendEntries - 2) entries.push_back({sign, words});
  };
  add(form >= Form::token && !first.filled_by.empty(), {box_shape(Depth::fill, square, 4, Paint::accent)},
      first.filled_by);
  add(form >= Form::token && !run.bar.empty(), {box_shape(Depth::fill, {2, 5, 22, 6}, 3, Paint::accent)},
      run.bar);
  const bool has_replicas = stage.arrangement.kind == Arrangement::Kind::replicas,
             has_dots = has_view_dots(cast_, form) && !has_replicas;
  const bool has_bars = form <= Form::compact && std::ranges::any_of(cast_.cards, &Card::has_writes);
  add(has_bars, {box_shape(Depth::fill, wide, 4, Paint::border)}, say(kSignEverywhere));
  if (splits_.empty())
    add(has_bars, {box_shape(Depth::fill, wide, 4, Paint::accent)}, say(kSignNotEverywhere));
  else
    add(has_bars,
        {box_shape(Depth::fill, {1, 1, 11, 14}, 3, Paint::side1),
         box_shape(Depth::fill, {14, 1, 11, 14}, 3, Paint::side2)},
        say(kSignOnOneSide));
  const bool has_moves = cast_.has_moves && form <= Form::compact;
  add(has_moves, {box_shape(Depth::fill, square.grown(-2), 8, Paint::side1)}, say(kSignItem));
  add(has_moves, {box_shape(Depth::fill, square.grown(-2), 8, Paint::wait_fill)}, say(kSignMustMove));
  add(has_moves, {box_shape(Depth::fill, square.grown(-2), 8, Paint::none, {Paint::line})},
      say(kSignNotHere));
  add(run.has_vector && form <= Form::compact,
      {box_shape(Depth::fill, square, 4, Paint::none, {Paint::dim, 1.1, Stroke::dashed})}, say(kSignBehind));
  const bool has_slots = form <= Form::compact && !cast_.lifelines;
  add(has_slots && run.has_settled_slot, {box_shape(Depth::fill, wide, 4, Paint::side1)}, say(kSignFinal));
  add(has_slots && run.has_tentative_slot,
      {box_shape(Depth::fill, wide, 4, Paint::side1_soft, {Paint::side1, 1.2, Stroke::dashed})},
      say(kSignTentative));
  Shapes tally;
  draw_tally({.count = 2, .places = 3, .needed = 2}, wide, tally);
  add(run.has_tally && form < Form::token && std::ranges::none_of(cast_.cards, &Card::has_log), tally,
      say(kSignNeeded));
  add(run.has_doubts && has_dots,
      {box_shape(Depth::fill, square.grown(-1), 8, Paint::wait_soft, {Paint::wait, 1, Stroke::dashed})},
      say(kSignDoubted));
  add((asks || run.has_suspects) && has_dots,
      {box_shape(Depth::fill, square.grown(-1), 8, Paint::none, {Paint::harm, 1, Stroke::dotted})},
      say(run.has_doubts ? kSignRemoved : kSignUnreachable));
  const bool has_tile_views = form == Form::tile && !cast_.seen.empty();
  add(has_tile_views && std::ranges::all_of(stage.arrangement.placed.cards,
                                            [](const Box& box) { return box.width >= kLeastTileWithBar; }),
      {box_shape(Depth::fill, {2, 4, 22, 8}, 2, Paint::accent),
       box_shape(Depth::ink, {12, 1, 1.5, 14}, 0, Paint::text)},
      say(kSignSeen));
  add(has_tile_views, {box_shape(Depth::fill, wide, 4, Paint::wait_soft, {Paint::wait, 1.5})},
      say(kSignMistaken));
  const bool has_cells = form < Form::token && std::ranges::any_of(cast_.cards, &Card::has_log);
  add(has_cells, {box_shape(Depth::fill, square, 4, Paint::side1)}, say(kSignCommitted));
  add(has_cells || run.has_unsettled,
      {box_shape(Depth::fill, square.grown(-1), 4, Paint::side1_soft, {Paint::side1, 1.2, Stroke::dashed})},
      say(kSignUncommitted));
  Shapes ring, timer;
  draw_ring(0.7, square, Paint::wait_fill, ring);
  draw_timer_bar(0.55, {1, 4, 24, 8}, timer);
  add(!run.ring.empty() && form < Form::tile, ring, say(kSignRing, run.ring));
  add(run.has_queue && form <= Form::compact, {box_shape(Depth::fill, square.grown(-2), 8, Paint::accent)},
      say(kSignRequest));
  add(run.has_slots && form <= Form::compact,
      {box_shape(Depth::fill, square.grown(-2), 8, Paint::none, {Paint::line})}, say(kSignSlot));
  add(run.has_timer && form < Form::token, timer, say(kSignTimer));
  add(run.has_unique, {box_shape(Depth::fill, wide, 7, Paint::text)}, say(kSignUnique));
  add(run.has_leader && form >= Form::token, {icon_shape(Icon::leader, square, Paint::text)},
      say(kSignLeader));
  if (stage.arrangement.kind == Arrangement::Kind::grids) return entries;
  add(first.has_connections, {path_shape(line, {Paint::line, 2.2})}, say(kSignConnected));
  add(run.has_lost_end || (asks && first.has_connections),
      {path_shape(line, {Paint::harm, 1.6, Stroke::dotted})}, say(kSignGivenUp));
  add(run.has_log && form <= Form::compact,
      {box_shape(Depth::fill, wide, 4, Paint::none, {Paint::line, 1, Stroke::dashed})}, say(kGapLegend));
  add(stage.arrangement.kind == Arrangement::Kind::flow && !stage.lines.empty() && !cast_.has_only_labels,
      {path_shape(line, {Paint::line, 2}), arrow_shape(line, Paint::line)}, say(kSignRate));
  add(asks || cast_.has_losses, {icon_shape(Icon::cross, square.grown(3), Paint::harm)}, say(kSignLost));
  add(has_curve(true), {icon_shape(Icon::client, square, Paint::dim)}, say(kSignResponse));
  add(has_curve(false), {curve}, say(kSignBarCurve));
  add(run.has_changes && form < Form::token && !has_replicas,
      {box_shape(Depth::fill, wide, 4, Paint::accent_soft, {Paint::accent})}, say(kNewLegend));
  return entries;
}

}  // namespace netsplit::gui::scenes
