#include "gui/web/pages/run_page_scene.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <string>

#include "gui/web/pages/run_page_data.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

/// The rooms for the picture on a phone, and in the builder at 1366x768. A page scales the scene that fits
/// best.
constexpr scenes::Room kPhonePage{{386, 394}}, kBuilderPage{{746, 360}};

/// The room in *Watch* at 1366x768, as gui/web/assets/run/run_page.css leaves it above the time bar.
scenes::Room laptop_page(const Recording& recording, std::size_t rows) {
  constexpr std::size_t kRoomyRows = 3;
  constexpr double kWidth = 1010, kWithoutRows = 588, kRoomyRow = 24, kCloseRow = 19;
  const bool has_roles =
      std::ranges::any_of(recording.samples, [](const auto& moment) { return moment->has_authorities; });
  rows += has_roles ? 1 : 0;
  const double stops = recording.blueprint->scenario.bookmarks.empty() ? 0 : kRoomyRow;
  return {{kWidth,
           kWithoutRows - stops - static_cast<double>(rows) * (rows > kRoomyRows ? kCloseRow : kRoomyRow)}};
}

/// Pages have lengths in tenths of a unit.
void write_tenths(std::initializer_list<double> lengths, PageJson& out) {
  for (const double length : lengths) out.number(std::llround(10 * length));
}

void write_scene_path(const scenes::Path& path, PageJson& out) {
  for (const Point& p : path) write_tenths({p.x, p.y}, out);
}

/// The owners of the shapes that no explanation dims. The owner of any other one is its node.
constexpr std::int32_t kOfAllNodes = -2, kOfCaption = -3;

std::int32_t owner_of(const scenes::Shape& shape, const scenes::Scene& scene) {
  if (scene.is_caption(shape)) return kOfCaption;
  return scene.stays_bright(shape) ? kOfAllNodes : static_cast<std::int32_t>(shape.node.value);
}

/// `opened_by`: the shape shows only while the card of that node is open.
std::string shape_json(const scenes::Shape& shape, NodeId opened_by = kNobody,
                       std::int32_t owner = kOfAllNodes) {
  using Kind = scenes::Shape::Kind;
  PageJson out;
  const auto number = [&](auto... values) { (out.number(static_cast<std::int64_t>(values)), ...); };
  out.open('[');
  number(shape.kind, shape.depth, static_cast<std::int32_t>(opened_by.value), owner, shape.ink);
  write_tenths({shape.box.x, shape.box.y, shape.box.width, shape.box.height}, out);
  if (shape.kind == Kind::text) {
    number(shape.lettering.is_bold, shape.lettering.align, shape.lettering.is_struck);
  } else if (shape.kind == Kind::icon) {
    number(shape.icon);
  } else {
    number(shape.fill, shape.stroke);
    write_tenths({shape.line_width, shape.radius}, out);
    write_scene_path(shape.points, out);
  }
  return out.close(']').take();
}

/// Both languages, and then their red parts if there are any.
std::string text_json(const UserText& text, const UserText& stressed) {
  PageJson out;
  out.open('[').text(text.in(Language::english)).text(text.in(Language::spanish));
  if (!stressed.empty()) out.text(stressed.en).text(stressed.es);
  return out.close(']').take();
}

std::string stage_json(const scenes::Stage& stage, const scenes::Cast& cast) {
  PageJson out;
  out.open('{').key("size").open('[');
  write_tenths({stage.arrangement.whole.width, stage.arrangement.whole.height}, out);
  out.close(']').key("cards").open('[');
  for (const scenes::Box& box : stage.arrangement.placed.cards)
    write_tenths({box.x, box.y, box.width, box.height}, out);
  out.close(']').key("routes").open('[');
  for (const scenes::Call& call : cast.calls) {
    if (!stage.has_route(call.caller, call.callee)) continue;
    const scenes::Path route =
        stage.message_route(cast.cards[call.caller].node(), cast.cards[call.callee].node(), cast);
    out.open('[')
        .number(static_cast<std::int64_t>(call.caller))
        .number(static_cast<std::int64_t>(call.callee));
    write_scene_path(route, out.number(std::llround(1000 * stage.wall_share(route))));
    out.close(']');
  }
  return out.close(']').close('}').take();
}

template <class Numbers>
void write_numbers(const Numbers& numbers, PageJson& out) {
  out.open('[');
  for (const auto number : numbers) out.number(static_cast<std::int32_t>(number));
  out.close(']');
}

}  // namespace

RunPageScenes::RunPageScenes(const Recording& recording, const std::vector<Flight>& flights,
                             const Layout& layout) {
  std::vector rooms{laptop_page(recording, layout.bar_rows), kPhonePage};
  if (layout.has_builder) rooms.push_back(kBuilderPage);
  for (const scenes::Room& room : rooms)
    if (auto scene = scenes::Scene::of(recording, room)) films_.push_back({std::move(*scene), room});
  for (const Flight& flight : flights)
    if (!films_.empty())
      message_uses_ += fmt::to_string(static_cast<int>(films_.front().scene.cast().use_of(flight)));
}

void RunPageScenes::take(SimTime t, const Moment& moment) {
  for (Film& film : films_) take(film, moment);
  if (films_.empty()) return;
  times_.push_back(t);
  const scenes::Caption caption = films_.front().scene.caption(moment);
  captions_.push_back(texts_.number_of(text_json(caption.says, caption.stressed)));
  take_holders(t, moment);
}

void RunPageScenes::take_holders(SimTime t, const Moment& moment) {
  const scenes::Cast& cast = films_.front().scene.cast();
  if (cast.duties.size() != 1) return;
  const NodeSet holders = cast.holders_of(cast.duties.front(), moment);
  UserText names;
  for (const NodeId node : holders)
    names = joined(names, ", ", cast.shown(both(cast.blueprint->node_name(node))));
  std::vector<builder::Track::Bar>& bars = holders_.bars;
  const bool has_open_bar = !bars.empty() && bars.back().period.end == kForever;
  if (has_open_bar && bars.back().says == names) return;
  if (has_open_bar) bars.back().period.end = t;
  if (!holders.empty()) bars.push_back({{t}, names, holders.size() > 1 ? Paint::harm : Paint::accent});
  holders_.title = cast.shown(cast.duties.front().word);
}

void RunPageScenes::take_stop(const Bookmark& stop, const Moment* moment) {
  for (Film& film : films_) {
    PageJson out;
    out.open('[');
    const scenes::Scene& scene = film.scene;
    for (const scenes::Shape& line :
         moment == nullptr ? scenes::Shapes{}
                           : scene.caption_shapes(scene.caption_at_stop(stop, *moment), *moment))
      out.open('[').value(shape_json(line)).value(text_json(line.text, line.stressed)).close(']');
    film.stops.push_back(out.close(']').take());
  }
}

void RunPageScenes::take(Film& film, const Moment& moment) {
  const scenes::Stage& stage = film.scene.stage_at(moment);
  if (!film.stage_numbers.contains(stage.division))
    film.stage_numbers[stage.division] = film.stages.number_of(stage_json(stage, film.scene.cast()));
  film.stage_of.push_back(film.stage_numbers[stage.division]);
  std::vector<std::int64_t> now(film.changes.size(), -1);
  const auto add = [&](const scenes::Shapes& shapes, NodeId opened_by) {
    for (const scenes::Shape& shape : shapes) {
      const std::uint32_t number =
          film.shapes.number_of(shape_json(shape, opened_by, owner_of(shape, film.scene)));
      if (number == now.size()) now.emplace_back();
      now[number] = texts_.number_of(text_json(shape.text, shape.stressed));
      if (shape.kind == scenes::Shape::Kind::icon) icons_.insert(shape.icon);
    }
  };
  add(film.scene.shapes(moment), kNobody);
  for (const scenes::Card& card : film.scene.cast().cards)
    if (film.scene.cast().cards.size() <= scenes::kMostCards)
      add(film.scene.opened(card.node(), moment), card.node());
  film.changes.resize(now.size());
  for (std::size_t i = 0; i < now.size(); ++i)
    if (std::vector<std::int64_t>& changes = film.changes[i]; changes.empty() || changes.back() != now[i])
      changes.insert(changes.end(), {std::ssize(times_), now[i]});
}

void RunPageScenes::write(PageJson& out) const {
  std::set<Icon> icons = icons_;
  out.key("scenes").open('{').key("films").open('[');
  for (const Film& film : films_) {
    out.open('{')
        .key("narrow")
        .number(film.room == kPhonePage ? 1 : 0)
        .key("width")
        .number(std::llround(film.room.size.x))
        .key("end")
        .time(film.scene.cast().blueprint->end());
    write_numbers(film.scene.cast().card_of, out.key("cardOf"));
    write_numbers(film.stage_of, out.key("stageOf"));
    film.stages.write(out.key("stages"));
    film.shapes.write(out.key("shapes"));
    out.key("changes").open('[');
    for (const auto& changes : film.changes) write_numbers(changes, out);
    out.close(']').key("stops").open('[');
    for (const std::string& lines : film.stops) out.value(lines);
    out.close(']').key("legend").open('[');
    for (const scenes::LegendEntry& entry : film.scene.legend()) {
      out.open('[').text(entry.words);
      for (const scenes::Shape& shape : entry.sign) {
        out.value(shape_json(shape));
        icons.insert(shape.icon);
      }
      out.close(']');
    }
    out.close(']').close('}');
  }
  out.close(']').key("times").open('[');
  for (const SimTime t : times_) out.time(t);
  out.close(']').key("paints").open('[');
  for (const PaintColours& paint : kPaints) out.text(paint.name);
  out.close(']').key("icons").open('{');
  for (const Icon icon : icons)
    out.key(fmt::to_string(static_cast<int>(icon)))
        .open('[')
        .text(paths_of(icon).outline)
        .text(paths_of(icon).filled)
        .close(']');
  texts_.write(out.close('}').key("texts"));
  out.key("messageUses").text(message_uses_);
  write_numbers(captions_, out.key("captions"));
  if (holders_.bars.size() > 1) write_track(holders_, out.key("holders"));
  out.close('}');
}

void RunPageBadges::take(SimTime t, const Moment& moment) {
  const std::vector<StateBadge>& badges = moment.state_badges;
  if (badges.empty()) return;
  const DisplayWords& words = moment.blueprint->scenario.words;
  changes_.resize(badges.size());
  for (std::size_t n = 0; n < badges.size(); ++n) {
    const std::uint32_t content =
        contents_.number_of(PageJson(words).text(badge_sentence(badges[n], moment.has_lasting_marks)).take());
    if (changes_[n].empty() || changes_[n].back().second != content) changes_[n].emplace_back(t, content);
  }
}

void RunPageBadges::write(PageJson& out) const {
  contents_.write(out.key("badgeContents"));
  out.key("badgeChanges").open('[');
  for (const auto& changes : changes_) {
    out.open('[');
    for (const auto& [t, content] : changes) out.time(t).number(content);
    out.close(']');
  }
  out.close(']');
}

}  // namespace netsplit::gui
