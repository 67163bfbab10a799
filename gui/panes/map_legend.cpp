#include "gui/panes/map_legend.hpp"

#include <QFontMetricsF>

#include <algorithm>

#include "gui/model/map/node_beliefs.hpp"
#include "gui/model/recording/group_look.hpp"
#include "gui/model/recording/placements.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kLegendGroup{"one colour: they think they are a group", "un color: creen ser un grupo"};
constexpr Text kLegendNoGroup{"grey: in no group", "gris: sin grupo"};
constexpr Text kLegendCrown{"must be the only one", "solo puede haber uno"};
constexpr Text kLegendLeader{"others follow it", "los demás lo siguen"};
constexpr Text kLegendFailed{"most think it is gone", "la mayoría lo da por perdido"};
constexpr Text kLegendFailedBy{"{} thinks it is gone", "«{}» lo da por perdido"};
constexpr Text kLegendPlaced{"its data, filled if in use; red: on two nodes",
                             "sus datos, con relleno si se usan; rojo: en dos nodos"};
constexpr Text kLegendNewValue{"new", "nuevo"};
constexpr Text kLegendMore{"and {} more", "y {} más"};
constexpr Text kLegendFewer{"fewer", "menos"};

/// More nodes have no room for whole badges.
constexpr std::size_t kMostMarkedNodes = 14;

/// One behind the other, in lines; whether all of them have room.
bool set_in_lines(std::vector<MapLegend::Message>& messages, const std::vector<QRectF>& lines, double gap) {
  std::size_t line = 0;
  double x = lines.empty() ? 0 : lines.front().left();
  for (MapLegend::Message& message : messages) {
    const double wide = message.box.width();
    while (line < lines.size() && x + wide > lines[line].right())
      if (++line < lines.size()) x = lines[line].left();
    if (line == lines.size()) return false;
    message.box = QRectF(x, lines[line].top(), wide, lines[line].height());
    x += wide + gap;
  }
  return true;
}

}  // namespace

void MapLegend::add_badge_signs(const Moment& moment, const Desk& desk, Badges badges) {
  bool has_log = false;
  const BadgeLine* bar = nullptr;
  for (const StateBadge& badge : moment.state_badges)
    for (const BadgeLine& line : badge.lines) {
      has_log = has_log || line.kind == BadgeLine::Kind::log;
      has_changes_ = has_changes_ || line.shows_changes();
      if (line.is_bar()) bar = &line;
    }
  // These two do not depend on the room: a longer legend would take it away again.
  if (has_log) add(MapSign::gap, desk.text(kGapLegend));
  if (has_changes_ && moment.state_badges.size() <= kMostMarkedNodes)
    add(MapSign::change, desk.text(are_equals(moment) ? kNewLegend : kLegendNewValue));
  if (bar != nullptr && badges == Badges::no_room) add(MapSign::dot, desk.text(kDotLegend, bar->label));
  if (bar != nullptr && badges == Badges::bars) add(MapSign::bar, desk.text(kBarLegend, bar->label));
}

void MapLegend::fill(const Moment& moment, const Desk& desk, const Theme& theme, QSizeF picture,
                     const Recording* recording, Badges badges) {
  items_.clear();
  if (!moment.filled_by.empty()) add(MapSign::flag, desk.text(moment.filled_by));
  if (moment.has_beliefs) {
    const NodeId selected = desk.selection().node;
    const bool is_of_one =
        selected.index() < moment.nodes.size() && !moment.nodes[selected.index()].together.empty();
    add(MapSign::group, desk.text(kLegendGroup));
    if (believers_of(*moment.blueprint).size() < moment.nodes.size())
      add(MapSign::no_group, desk.text(kLegendNoGroup));
    add(MapSign::failed, is_of_one ? desk.text(say(kLegendFailedBy, moment.blueprint->node_name(selected)))
                                   : desk.text(kLegendFailed));
  }
  if (moment.has_authorities || (moment.has_leaders && (badges == Badges::none || !are_equals(moment))))
    add(MapSign::crown, desk.text(moment.has_authorities ? kLegendCrown : kLegendLeader));
  // Once something has been seen somewhere, this stays.
  if (of_ != moment.blueprint) has_tiles_ = has_changes_ = false;
  of_ = moment.blueprint;
  if (!has_tiles_ && !moment.placements.empty()) {
    const auto placed = placed_items(moment);
    has_tiles_ = std::any_of(placed.begin(), placed.end(), [](const auto& items) { return !items.empty(); });
  }
  if (has_tiles_ && badges != Badges::drawn && badges != Badges::bars)
    add(MapSign::tiles, desk.text(kLegendPlaced));
  if (moment.has_connections) {
    add(MapSign::connection, desk.text(kConnectionLegend));
    add(MapSign::lost_connection, desk.text(kLostConnectionLegend));
  }
  if (badges != Badges::none) add_badge_signs(moment, desk, badges);

  letters_ = std::max(theme.small_text_size(), desk.theme().small_text_size());
  const QFontMetricsF metrics(theme.font(letters_));
  const double high = metrics.height() + 2, sign = sign_width(), margin = letters_ * 0.6,
               right = picture.width() - margin;
  double x = margin, lines = 1;
  for (Item& item : items_) {
    const double wide = sign + metrics.horizontalAdvance(item.words) + 2;
    if (x > margin && x + wide > right) x = margin, ++lines;
    item.box = QRectF(x, (lines - 1) * high, std::min(wide, right - x), high);
    x += wide + gap();
  }
  kinds_.clear();
  for (std::uint16_t name = 0; recording != nullptr && name < recording->message_names.size(); ++name) {
    if (recording->small_of_name[name] == 0 || recording->message_names[name].empty()) continue;
    const QString words = QString::fromStdString(recording->message_name(name, desk.language()));
    kinds_.push_back({name, words, QRectF(0, 0, sign + metrics.horizontalAdvance(words) + 2, high)});
  }
  std::sort(kinds_.begin(), kinds_.end(), [&](const Message& a, const Message& b) {
    const auto often = [&](const Message& m) { return recording->small_of_name[m.name]; };
    return often(a) != often(b) ? often(a) > often(b) : a.name < b.name;
  });
  // What is left of the last line, and one more if the run has more than that has room for.
  lines_ = {QRectF(x, (lines - 1) * high, std::max(0.0, right - x), high)};
  const auto most = is_open_ ? static_cast<std::size_t>(picture.height() / 2 / high) : 2;
  while (!set_in_lines(kinds_, lines_, gap()) && lines_.size() < most)
    lines_.emplace_back(margin, lines++ * high, right - margin, high);
  top_ = picture.height() - lines * high - 2;
  for (Item& item : items_) item.box.translate(0, top_);
  for (QRectF& line : lines_) line.translate(0, top_);
  more_.box = QRectF(0, 0, metrics.horizontalAdvance(desk.text(kLegendMore, 10)) + 2, high);
}

void MapLegend::name_messages(const std::vector<std::uint16_t>& seen, const Desk& desk) {
  messages_.clear();
  more_.words.clear();
  for (const Message& kind : kinds_)
    if (std::find(seen.begin(), seen.end(), kind.name) != seen.end()) messages_.push_back(kind);
  const std::size_t all = messages_.size();
  if (is_open_) more_.words = desk.text(kLegendFewer);
  else if (set_in_lines(messages_, lines_, gap())) return;
  // The last one says how many have no room.
  for (std::size_t named = all + 1; named-- > 0;) {
    messages_.resize(named);
    messages_.push_back(more_);
    const bool have_room = set_in_lines(messages_, lines_, gap());
    more_.box = messages_.back().box;
    messages_.pop_back();
    if (!have_room) continue;
    if (named < all) more_.words = desk.text(kLegendMore, all - named);
    return;
  }
}

}  // namespace netsplit::gui
