#include "gui/window/panes/map_legend.hpp"

#include <QFontMetricsF>

#include <algorithm>

#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kLegendMore{"and {} more", "y {} más"};
constexpr Text kLegendFewer{"fewer", "menos"};

int letters_below_cards(const Theme& theme) { return theme.projector ? 17 : 13; }
double lines_below_cards(const Theme& theme, QSizeF picture) {
  return picture.height() < 24 * letters_below_cards(theme) ? 1 : 2;
}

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

double MapLegend::height_below_cards(const Theme& theme, QSizeF picture) {
  return lines_below_cards(theme, picture) *
             (QFontMetricsF(theme.font(letters_below_cards(theme))).height() + 2) +
         4;
}

void MapLegend::fill(const std::vector<scenes::LegendEntry>& signs, const Desk& desk, QSizeF picture,
                     const Recording& recording) {
  items_.clear();
  for (const scenes::LegendEntry& entry : signs) items_.push_back({desk.text(entry.words), {}, entry.sign});
  letters_ = letters_below_cards(desk.theme());
  lay_out(desk, picture, recording, lines_below_cards(desk.theme(), picture));
}

void MapLegend::lay_out(const Desk& desk, QSizeF picture, const Recording& recording, double most_lines) {
  const QFontMetricsF metrics(desk.theme().font(letters_));
  const double high = metrics.height() + 2, sign = sign_width(), margin = letters_ * 0.6,
               right = picture.width() - margin;
  more_.box = QRectF(0, 0, metrics.horizontalAdvance(desk.text(kLegendMore, 10)) + 2, high);
  // A second line keeps room for the link to the names of the messages.
  const double last_right = right - (desk.theme().projector ? 0 : more_.box.width() + gap());
  double x = margin, lines = 1;
  for (Item& item : items_) {
    const double wide = sign + metrics.horizontalAdvance(item.words) + 2;
    if (x > margin && x + wide > right && lines == most_lines) break;
    if (x > margin && x + wide > right) x = margin, ++lines;
    if (lines > 1 && x + wide > last_right) break;
    item.box = QRectF(x, (lines - 1) * high, std::min(wide, right - x), high);
    x += wide + gap();
  }
  std::erase_if(items_, [](const Item& item) { return item.box.isEmpty(); });
  kinds_.clear();
  for (std::size_t number = 0; number < recording.message_names.size(); ++number) {
    const auto name = static_cast<std::uint16_t>(number);
    if (recording.small_of_name[name] == 0 || recording.message_names[name].empty()) continue;
    const QString words = QString::fromStdString(recording.message_name(name, desk.language()));
    kinds_.push_back({name, words, QRectF(0, 0, sign + metrics.horizontalAdvance(words) + 2, high)});
  }
  std::sort(kinds_.begin(), kinds_.end(), [&](const Message& a, const Message& b) {
    const auto often = [&](const Message& m) { return recording.small_of_name[m.name]; };
    return often(a) != often(b) ? often(a) > often(b) : a.name < b.name;
  });
  // What is left of the last line, and one more if the run has more than that has room for.
  lines_ = {QRectF(x, (lines - 1) * high, std::max(0.0, right - x), high)};
  const auto most = is_open_ ? static_cast<std::size_t>(picture.height() / 2 / high) : 2;
  while (!set_in_lines(kinds_, lines_, gap()) && lines_.size() < most && (is_open_ || lines < most_lines))
    lines_.emplace_back(margin, lines++ * high, right - margin, high);
  top_ = picture.height() - lines * high - 2;
  for (Item& item : items_) item.box.translate(0, top_);
  for (QRectF& line : lines_) line.translate(0, top_);
}

void MapLegend::name_messages(const std::vector<std::uint16_t>& seen, const Desk& desk) {
  messages_.clear();
  more_.words.clear();
  for (const Message& kind : kinds_)
    if (std::ranges::contains(seen, kind.name)) messages_.push_back(kind);
  const std::size_t all = messages_.size(), most = scenes::kMostLegendEntries - items_.size();
  if (is_open_) more_.words = desk.text(kLegendFewer);
  else if (all <= most && set_in_lines(messages_, lines_, gap())) return;
  // The last one says how many have no room.
  for (std::size_t named = is_open_ ? all + 1 : std::min(all + 1, most); named-- > 0;) {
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
