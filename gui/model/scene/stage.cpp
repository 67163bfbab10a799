#include "gui/model/scene/stage.hpp"

#include <algorithm>
#include <cmath>

#include "gui/model/scene/replica_layout.hpp"
#include "gui/model/scene/tray.hpp"

namespace netsplit::gui::scenes {
namespace {

bool has_card(const Frame& frame, std::size_t card) { return std::ranges::contains(frame.cards, card); }

}  // namespace

Stage::Stage(const Cast& cast, Division sides, const Room& room, double head)
    : division(std::move(sides)),
      arrangement(arrange(cast, division, room, head)),
      head_(head),
      foot_(cast.has_tray ? kTrayRow : 0) {
  if (arrangement.kind == Arrangement::Kind::lifelines) return;
  if (arrangement.form != Form::tile) obstacles = arrangement.placed.cards;
  for (const Frame& frame : arrangement.placed.frames)
    if (frame.has_title()) obstacles.push_back(frame.title());
  if (arrangement.kind == Arrangement::Kind::grids) add_lines_between_grids(cast);
  else if (arrangement.kind == Arrangement::Kind::replicas) add_replica_lines(cast);
  else if (arrangement.kind != Arrangement::Kind::topology) add_lines(cast);
  if (arrangement.has_log_column || (cast.has_only_labels && arrangement.kind == Arrangement::Kind::flow))
    add_routes_beside_columns(cast);
}

void Stage::add_lines_between_grids(const Cast& cast) {
  const std::vector<Frame>& frames = arrangement.placed.frames;
  std::vector<Box> boxes;
  grid_of_.resize(cast.cards.size());
  for (std::size_t f = 0; f < frames.size(); ++f) {
    boxes.push_back(frames[f].kind == Frame::Kind::side ? frames[f].title() : frames[f].box);
    for (const std::size_t card : frames[f].cards) grid_of_[card] = f;
  }
  for (std::size_t c = 0; c < cast.calls.size(); ++c) {
    const Call& call = cast.calls[c];
    const std::size_t from = grid_of_[call.caller], to = grid_of_[call.callee];
    if (from == to || (cast.cards[call.caller].is_peer() && cast.cards[call.callee].is_peer())) continue;
    const auto [line, is_new] = line_of_grids_.try_emplace({from, to}, lines.size());
    if (is_new) lines.push_back({{}, route(boxes[from], boxes[to], boxes, true)});
    lines[line->second].calls.push_back(c);
  }
}

void Stage::add_replica_lines(const Cast& cast) {
  const Placed& placed = arrangement.placed;
  for (std::size_t c = 0; c < cast.calls.size(); ++c) {
    const Call& call = cast.calls[c];
    Path path = replica_route(cast, placed, call.caller, call.callee);
    const auto is_in_the_way = [&](const Box& box) { return passes_through(path, box.grown(-1)); };
    if (std::ranges::any_of(obstacles, is_in_the_way)) path = route_between(call.caller, call.callee);
    routes_[{call.caller, call.callee}] = path;
    routes_[{call.callee, call.caller}] = reversed(path);
    const bool joins_replicas = cast.cards[call.caller].has_writes && cast.cards[call.callee].has_writes;
    const bool joins_heads = heads_column(placed, call.caller) && heads_column(placed, call.callee);
    if (call.is_shown() || joins_heads) lines.push_back({{c}, std::move(path), joins_replicas, joins_heads});
  }
}

/// For cards with logs, and for a group whose messages have labels, which need the room.
void Stage::add_routes_beside_columns(const Cast& cast) {
  const std::vector<Box>& cards = arrangement.placed.cards;
  for (std::size_t from = 0; from < cards.size(); ++from)
    for (std::size_t to = 0; to < cards.size(); ++to) {
      const Point a{cards[from].right(), cards[from].middle().y}, b{cards[to].right(), cards[to].middle().y};
      const double x = a.x + 62;
      const bool share_column =
          arrangement.has_log_column
              ? cast.cards[from].has_log && cast.cards[to].has_log
              : cast.cards[from].group == cast.cards[to].group && x < arrangement.whole.width;
      if (from == to || !share_column || std::abs(a.x - b.x) > 1) continue;
      routes_[{from, to}] = {a, {x, a.y}, {x, b.y}, b};
    }
}

bool Stage::has_route(std::size_t from, std::size_t to) const {
  if (arrangement.kind == Arrangement::Kind::lifelines) return false;
  return grid_of_.empty() || line_of_grids_.contains({grid_of_[from], grid_of_[to]}) ||
         line_of_grids_.contains({grid_of_[to], grid_of_[from]});
}

const Frame* Stage::frame_for(std::size_t card, std::size_t other, const Cast& cast) const {
  const Frame* found = nullptr;
  for (const Frame& frame : arrangement.placed.frames) {
    if (!has_card(frame, card) || has_card(frame, other)) continue;
    // In a flow, a place is a band through all tiers. A line to its edge would hide whom it calls.
    if (arrangement.kind == Arrangement::Kind::flow && frame.kind == Frame::Kind::zone) continue;
    const auto is_partner = [&](std::size_t member) {
      return std::ranges::any_of(cast.calls, [&](const Call& call) {
        return call.is_shown() && std::minmax(call.caller, call.callee) == std::minmax(member, other);
      });
    };
    const auto partners = std::ranges::count_if(frame.cards, is_partner);
    if (partners > 1 && 2 * partners > std::ssize(frame.cards)) found = &frame;
  }
  return found;
}

void Stage::add_lines(const Cast& cast) {
  const std::vector<Box>& cards = arrangement.placed.cards;
  std::vector<std::pair<const Box*, const Box*>> ends;
  for (std::size_t c = 0; c < cast.calls.size(); ++c) {
    const Call& call = cast.calls[c];
    const Card &caller = cast.cards[call.caller], &callee = cast.cards[call.callee];
    const bool is_in_machine = cast.has_machines && !caller.host.empty() && caller.host == callee.host;
    const bool are_peers = caller.is_peer() && callee.is_peer();
    if (!call.is_shown() || is_in_machine || (are_peers && cast.samples.front()->has_connections)) continue;
    if (cast.has_machines || (cast.has_only_labels && arrangement.kind == Arrangement::Kind::flow) ||
        (are_peers ? std::ranges::count_if(cast.cards, &Card::is_peer) > 2 : caller.group == callee.group)) {
      ends.emplace_back();
      lines.push_back({{c}, {}, true});
      continue;
    }
    const auto end_at = [&](std::size_t card, std::size_t other) {
      const Frame* const frame = frame_for(card, other, cast);
      return frame != nullptr ? &frame->box : &cards[card];
    };
    const std::pair own{end_at(call.caller, call.callee), end_at(call.callee, call.caller)};
    const auto number = static_cast<std::size_t>(std::ranges::find(ends, own) - ends.begin());
    if (number == ends.size()) {
      ends.push_back(own);
      const bool is_direct = own.first == &cards[call.caller] && own.second == &cards[call.callee];
      lines.push_back({{},
                       is_direct ? route_between(call.caller, call.callee)
                                 : route(*own.first, *own.second, obstacles, true)});
    }
    lines[number].calls.push_back(c);
    // Requests travel on their line, also if it ends at a frame.
    routes_[{call.caller, call.callee}] = lines[number].path;
    routes_[{call.callee, call.caller}] = reversed(lines[number].path);
  }
}

const Path& Stage::route_between(std::size_t from, std::size_t to) const {
  Path& path = routes_[{from, to}];
  if (!path.empty()) return path;
  const std::vector<Box>& cards = arrangement.placed.cards;
  const bool is_curved = arrangement.kind == Arrangement::Kind::flow;
  return path = from > to ? reversed(route_between(to, from))
                          : route(cards[from], cards[to], obstacles, is_curved);
}

Path Stage::message_route(NodeId from, NodeId to, const Cast& cast) const {
  const std::size_t a = cast.card_of[from.index()], b = cast.card_of[to.index()];
  if (!grid_of_.empty()) {
    if (const auto line = line_of_grids_.find({grid_of_[a], grid_of_[b]}); line != line_of_grids_.end())
      return lines[line->second].path;
    if (const auto line = line_of_grids_.find({grid_of_[b], grid_of_[a]}); line != line_of_grids_.end())
      return reversed(lines[line->second].path);
    return {arrangement.placed.cards[a].middle(), arrangement.placed.cards[b].middle()};
  }
  Path path;
  if (const Topology* const topology = cast.blueprint->routes.topology().get();
      arrangement.kind == Arrangement::Kind::topology)
    for (const LinkIndex link : Routes(cast.blueprint->routes).path(from, to)) {
      const Path& hop = route_between(topology->from(link).index(), topology->to(link).index());
      path.append_range(hop);
    }
  return path.empty() ? route_between(a, b) : path;
}

double Stage::wall_share(const Path& path) const {
  double before = 0;
  for (std::size_t i = 1; i < path.size(); ++i) {
    const double piece = length_of({path[i - 1], path[i]});
    if (const auto share = first_crossing(path[i - 1], path[i], arrangement.placed.walls))
      return (before + *share * piece) / length_of(path);
    before += piece;
  }
  return 0.5;
}

std::optional<Box> Stage::free_spot(const Path& path, Point size, const std::vector<Box>& taken,
                                    double at) const {
  Path spots;
  // The ends stay free for the arrowheads.
  at = std::clamp(at, 0.2, 0.8);
  for (const double by : {0.0, 0.1, -0.1, 0.2, -0.2, 0.3, -0.3, 0.45, -0.45, 0.6, -0.6})
    spots.push_back(start_of(path, std::clamp(at + by, 0.2, 0.8)).back());
  const Point middle = spots.front();
  spots.insert(spots.end(), {{middle.x, middle.y - size.y / 2 - 5},
                             {middle.x + size.x / 2 + 6, middle.y},
                             {middle.x - size.x / 2 - 6, middle.y}});
  // A label must leave most of a short line free.
  if (size.x > size.y && length_of(path) < 2 * size.x)
    std::rotate(
        spots.begin(),
        spots.end() -
            (std::abs(path.front().x - path.back().x) > std::abs(path.front().y - path.back().y) ? 3 : 2),
        spots.end());
  // Below the cross that a wall puts on a level line.
  spots.push_back({middle.x, middle.y + size.y / 2 + 13});
  for (const Point spot : spots) {
    const Box box = Box::around(spot, size);
    const auto covers = [&](const Box& other) { return box.grown(2).overlaps(other); };
    const auto covers_title = [&](const Frame& frame) {
      return frame.has_title() && covers(frame.title_row());
    };
    if (box.x >= 0 && box.y >= head_ && arrangement.whole.contains({box.right(), box.bottom() + foot_}) &&
        std::ranges::none_of(taken, covers) && std::ranges::none_of(arrangement.placed.cards, covers) &&
        std::ranges::none_of(arrangement.placed.frames, covers_title))
      return box;
  }
  return {};
}

}  // namespace netsplit::gui::scenes
