#include "gui/web/sites/index_page.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "gui/model/catalogue/shelves.hpp"
#include "gui/web/pages/embedded_assets.hpp"
#include "gui/web/pages/page_json.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::gui {
namespace {

/// Pictures are drawn in a square of this side.
constexpr double kSide = 1000;

std::int64_t whole(double part) { return std::llround(part * kSide); }

/// Nodes are [x, y, paint, outline, filled], ways [kind, x, y, x, y, both ways]; walls are x.
void write_sketch(const Sketch& sketch, PageJson& out) {
  out.open('{').key("nodes").open('[');
  constexpr std::size_t kMostWithIcons = 30;
  for (const Sketch::Node& node : sketch.nodes) {
    const SketchTile tile = sketch_tile(node);
    const IconPaths icon = sketch.nodes.size() <= kMostWithIcons ? paths_of(tile.icon) : IconPaths{};
    out.open('[').number(whole(node.at.x)).number(whole(node.at.y));
    out.text(kPaints[static_cast<std::size_t>(tile.paint)].name)
        .text(icon.outline)
        .text(icon.filled)
        .close(']');
  }
  out.close(']').key("ways").open('[');
  for (const Sketch::Way& way : sketch.ways)
    out.open('[')
        .number(static_cast<std::int64_t>(way.kind))
        .number(whole(way.from.x))
        .number(whole(way.from.y))
        .number(whole(way.to.x))
        .number(whole(way.to.y))
        .number(way.both_ways ? 1 : 0)
        .close(']');
  out.close(']').key("walls").open('[');
  for (const double x : sketch.walls) out.number(whole(x));
  out.close(']').close('}');
}

std::string text_at(const Json& value, std::string_view pointer) {
  const Json* text = value.at(pointer);
  return text != nullptr && text->is_string() ? text->text() : std::string();
}

/// Those of one key stay as they were.
template <class Key>
void sort_by(std::vector<Json>& items, const Key& key) {
  std::multimap<decltype(key(items.front())), Json> sorted;
  for (Json& item : items) {
    auto of_item = key(item);
    sorted.emplace(std::move(of_item), std::move(item));
  }
  std::size_t at = 0;
  for (auto& [of_item, item] : sorted) items[at++] = std::move(item);
}

/// As the course has them; what is not of the course comes after it, by name.
void sort_shelves(Json& shelves) {
  const auto place = [](const auto& list, const auto& fits) {
    return std::find_if(list.begin(), list.end(), fits) - list.begin();
  };
  const auto place_of = [&](const Json& shelf) {
    return place(taught_shelves(),
                 [title = text_at(shelf, "/title/0")](const Shelf& s) { return s.title.en == title; });
  };
  sort_by(shelves.items(), place_of);
  for (Json& shelf : shelves.items()) {
    const auto at = static_cast<std::size_t>(place_of(shelf));
    const std::vector<std::string> known =
        at < taught_shelves().size() ? taught_shelves()[at].scenarios : std::vector<std::string>();
    const auto key = [&](const Json& card) {
      std::string name = text_at(card, "/name");
      const auto rank = place(known, [&](const std::string& n) { return n == name; });
      return std::pair(rank, std::move(name));
    };
    sort_by(shelf.find("cards")->items(), key);
  }
}

/// Adds the cards of an earlier page that are not among these. Anybody may have written in that page.
std::string with_earlier(const std::string& data, std::string_view earlier,
                         const std::function<bool(const std::string&)>& is_there) {
  constexpr std::string_view kBegin = "id=\"data\">", kEnd = "</script>";
  const std::size_t begin = earlier.find(kBegin);
  if (begin == std::string_view::npos) return data;
  earlier.remove_prefix(begin + kBegin.size());
  Problems unread;
  auto now = read_json(data, {}, unread);
  const auto before = read_json(earlier.substr(0, earlier.find(kEnd)), {}, unread);
  if (!now || !before || !before->is_array()) return data;
  std::set<std::string> known;
  for (const Json& shelf : now->items())
    for (const Json& card : shelf.find("cards")->items()) known.insert(text_at(card, "/address"));
  for (const Json& shelf : before->items()) {
    const Json* cards = shelf.find("cards");
    if (cards == nullptr || !cards->is_array()) continue;
    Json kept = Json::array();
    for (const Json& card : cards->items()) {
      const std::string address = text_at(card, "/address");
      if (!address.empty() && is_there(address) && known.insert(address).second) kept.push(card);
    }
    const auto same = std::find_if(now->items().begin(), now->items().end(), [&](const Json& s) {
      return text_at(s, "/title/0") == text_at(shelf, "/title/0");
    });
    if (kept.items().empty()) continue;
    if (same == now->items().end()) now->push(Json(shelf).add("cards", std::move(kept)));
    else
      for (Json& card : kept.items()) same->find("cards")->push(std::move(card));
  }
  sort_shelves(*now);
  // Only texts have such signs, and none may end the script element.
  std::string safe;
  for (const char c : to_json_text(*now)) safe += c == '<' ? std::string("\\u003c") : std::string(1, c);
  return safe;
}

}  // namespace

std::string to_html(const std::vector<FilledShelf>& shelves,
                    const std::function<std::string(const ScenarioCard&)>& address, bool are_live,
                    Language language, std::string_view earlier,
                    const std::function<bool(const std::string&)>& is_there) {
  PageJson out;
  out.open('[');
  for (const FilledShelf& shelf : shelves) {
    out.open('{').key("title").text(shelf.title).key("says").text(shelf.says).key("cards").open('[');
    for (const ScenarioCard& card : shelf.cards) write_card(card, address(card), are_live, out);
    out.close(']').close('}');
  }
  out.close(']');
  return fill_page(course_markup(), {{"lang", language == Language::spanish ? "es" : "en"},
                                     {"style", std::string(kCourseStyleFile)},
                                     {"script", std::string(kCourseScriptFile)},
                                     {"data", with_earlier(out.take(), earlier, is_there)}});
}

void write_card(const ScenarioCard& card, const std::string& address, bool is_live, PageJson& out) {
  out.open('{').key("address").text(address).key("name").text(card.name);
  out.key("live").number(is_live ? 1 : 0);
  out.key("title").text(card.title).key("about").text(card.about).key("words").text(card.subjects);
  out.key("headline").text(card.headline).key("sketch");
  write_sketch(card.sketch, out);
  out.close('}');
}

}  // namespace netsplit::gui
