#include "sim/batch/drawing.hpp"

#include <algorithm>

#include "sim/base/svg.hpp"
#include "sim/batch/table_words.hpp"

namespace netsplit::batch {
namespace {

svg::Font font_of(std::string_view style) {
  if (style == "title") return {15, "#222", true};
  if (style == "tick") return {10, "#666"};
  return {12, "#222", style == "head"};
}

/// 1, 2 or 5 times a power of ten, at least `least`.
double round_step(double least) {
  double power = 1;
  while (power > least) power /= 10;
  while (power * 10 <= least) power *= 10;
  for (const double by : {1.0, 2.0, 5.0})
    if (power * by >= least) return power * by;
  return power * 10;
}

}  // namespace

std::string words(double x, double y, std::string_view anchor, std::string_view style,
                  std::string_view text) {
  return svg::text({x, y}, text, font_of(style).at(anchor));
}

Span span_of(const Table& table, std::size_t c) {
  if (table.columns[c].is_flag) return {0, 1, 0.25};
  double low = 0, high = 0, least = 0;
  bool any = false;
  for (const TableRow& row : table.rows) {
    const auto& e = row.cells[c].estimate;
    if (!e) continue;
    low = any ? std::min(low, e->mean - e->half_width) : e->mean - e->half_width;
    high = any ? std::max(high, e->mean + e->half_width) : e->mean + e->half_width;
    least = any ? std::min(least, e->least) : e->least;
    any = true;
  }
  if (least >= 0) low = std::max(low, 0.0);  // an interval may reach where no value can be
  if (low > 0 && low < 0.7 * high) low = 0;
  if (low == high) high = low == 0 ? 1 : low + (low < 0 ? -low : low) * 0.1;
  Span span{low, high, round_step((high - low) / 4)};
  const auto steps = [&](double value) { return static_cast<std::int64_t>(value / span.step); };
  span.low = static_cast<double>(steps(low) - (low < static_cast<double>(steps(low)) * span.step ? 1 : 0)) *
             span.step;
  span.high =
      static_cast<double>(steps(high) + (high > static_cast<double>(steps(high)) * span.step ? 1 : 0)) *
      span.step;
  return span;
}

std::string step_text(double at, const Span& span, const Column& column, Language language) {
  return value_text(at < span.step / 1000 && at > -span.step / 1000 ? 0 : at, column, language);
}

bool has_values(const Table& table, std::size_t column) {
  return std::any_of(table.rows.begin(), table.rows.end(),
                     [&](const TableRow& row) { return row.cells[column].estimate.has_value(); });
}

}  // namespace netsplit::batch
