#include "sim/clusters/advice/page/study_chart.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/svg.hpp"

namespace netsplit::advice {
namespace {

constexpr ChartColours kFileColours{"#151c2c", "#566176", "#d8dee9", "#2653d9", "#e6edfe", "#bf2a24", "#fff"};
constexpr Text kChartNote{
    "Bars are 95 % intervals over the seeds. Red rows fail a check.",
    "Las barras son intervalos del 95 % entre semillas. Las filas rojas no superan una comprobación."};

// Lengths in pixels.
constexpr double kWhiskerWidth = 150, kWhiskerHeight = 34, kWhiskerEdge = 10, kCap = 4, kDot = 4.5;
constexpr double kPanelsWidth = 420, kPanelHeight = 112, kPanelsHeight = 2 * kPanelHeight + 28;
constexpr int kTicks = 2;

std::string_view ink_of(const StudyTable::Row& row, const ChartColours& colours) {
  return row.is_rejected ? colours.harm : row.is_chosen ? colours.accent : colours.dim;
}

/// Maps minutes to pixels. A row with a far greater outage than the chosen one lies beyond its end.
class OutageScale {
 public:
  OutageScale(const StudyTable& table, double left, double width) : left_(left), width_(width) {
    constexpr double kFar = 4;
    const double chosen = std::ranges::find_if(table.rows, &StudyTable::Row::is_chosen)->minutes;
    for (const StudyTable::Row& row : table.rows)
      if (row.minutes <= kFar * std::max(chosen, 1.0)) end_ = std::max(end_, row.minutes + row.half_width);
    // A step is 1, 2 or 5 times a power of ten.
    while (step_ * 10 * kTicks <= end_) step_ *= 10;
    step_ *= step_ * 5 * kTicks <= end_ ? 5 : step_ * 2 * kTicks <= end_ ? 2 : 1;
  }

  double x(double minutes) const { return left_ + width_ * std::clamp(minutes / end_, 0.0, 1.0); }
  std::vector<double> ticks() const {
    std::vector<double> all;
    for (int t = 0; t * step_ <= end_; ++t) all.push_back(t * step_);
    return all;
  }

  std::string grid(double top, double bottom, const ChartColours& colours) const {
    std::string lines;
    for (const double tick : ticks())
      lines += svg::line({x(tick), top}, {x(tick), bottom}, {.stroke = colours.grid});
    return lines;
  }

  std::string labels(double y, const ChartColours& colours, Language language) const {
    std::string texts;
    for (const double tick : ticks())
      texts += svg::text({x(tick), y}, number_text(tick, 4, language), {13, colours.dim, false, "middle"});
    return texts;
  }

  std::string whisker(const StudyTable::Row& row, double y, std::string_view ink) const {
    const svg::Style pen{.stroke = ink, .stroke_width = 1.6};
    if (row.minutes > end_) return svg::path(fmt::format("M0 0h{}m-7 -5l7 5l-7 5", width_), pen, {left_, y});
    const double from = x(row.minutes - row.half_width), to = x(row.minutes + row.half_width);
    return svg::path(fmt::format("M0 -{0}v{1}m0 -{0}h{2:.1f}m0 -{0}v{1}", kCap, 2 * kCap, to - from), pen,
                     {from, y}) +
           svg::circle({x(row.minutes), y}, kDot, {.fill = ink});
  }

 private:
  double left_, width_, end_ = 1, step_ = 0.1;
};

class TimeoutPanels {
 public:
  TimeoutPanels(const StudyView& view, svg::Point corner, const ChartColours& colours)
      : view_(view), rows_(view.timeouts.rows), corner_(corner), colours_(colours) {}

  std::string draw(Language language) {
    const double axis = corner_.y + 2 * kPanelHeight;
    for (const StudyTable::Row& row : rows_) {
      if (row.is_chosen)
        body_ += svg::rectangle({x(row) - 21, corner_.y + 20}, {42, kPanelsHeight - 22},
                                {.fill = colours_.accent_soft}, 8);
      write({x(row), axis + 18}, row.name, row.is_chosen ? colours_.accent : colours_.dim, row.is_chosen);
    }
    limits();
    outages(format(language, kOutageTitle));
    return body_;
  }

 private:
  /// Maps values to the heights of a panel.
  struct Heights {
    double top = 0, least = 0, most = 0;
    double y(double value) const {
      constexpr double kAbove = 40, kBelow = 20;
      const double share = most > least ? (value - least) / (most - least) : 0.5;
      return top + kPanelHeight - kBelow - share * (kPanelHeight - kAbove - kBelow);
    }
  };

  double x(const StudyTable::Row& row) const {
    constexpr double kInset = 32;
    const double first = rows_.front().timeout.value_or(0), last = rows_.back().timeout.value_or(0);
    return corner_.x + kInset +
           (kPanelsWidth - 2 * kInset) * (row.timeout.value_or(0) - first) / (last - first);
  }

  void write(svg::Point at, const std::string& text, std::string_view ink, bool is_bold,
             std::string_view anchor = "middle") {
    body_ += svg::text(at, printable(text), {13, ink, is_bold, anchor});
  }

  /// `label_y(row)` is the height that the label must stay above.
  void panel(const std::string& title, const Heights& heights, auto value, auto label, auto label_y) {
    write({corner_.x, heights.top + 15}, title, colours_.text, true, "start");
    const double bottom = heights.top + kPanelHeight;
    body_ += svg::line({corner_.x, bottom}, {corner_.x + kPanelsWidth, bottom}, {.stroke = colours_.grid});
    const auto point = [&](const StudyTable::Row& row) { return svg::Point{x(row), heights.y(value(row))}; };
    for (std::size_t r = 1; r < rows_.size(); ++r)
      body_ += svg::line(point(rows_[r - 1]), point(rows_[r]), {.stroke = colours_.dim, .opacity = 0.6});
    for (const StudyTable::Row& row : rows_) {
      body_ += svg::circle(point(row), kDot, {.fill = ink_of(row, colours_), .title = row.why_not});
      write({x(row), label_y(row) - 8}, label(row), ink_of(row, colours_), true);
    }
  }

  void limits() {
    const auto limit = [](const StudyTable::Row& row) { return row.limit.value_or(0); };
    // The label of a limit that is too short must not cross the line of the needed one.
    constexpr double kBelowDot = 25;
    const auto [low, high] = std::ranges::minmax(rows_, {}, limit);
    const Heights heights{corner_.y, std::min(limit(low), view_.needed.value_or(limit(low))),
                          std::max(limit(high), view_.needed.value_or(0))};
    if (view_.needed) {
      const double y = heights.y(*view_.needed);
      body_ += svg::line({corner_.x, y}, {corner_.x + kPanelsWidth, y},
                         {.stroke = colours_.harm, .dashes = "4 3"});
      write({corner_.x + kPanelsWidth, y + 15}, view_.needed_label, colours_.harm, false, "end");
    }
    panel(
        view_.limit_title, heights, limit,
        [&](const StudyTable::Row& row) { return fmt::format("{} s", limit(row)); },
        [&](const StudyTable::Row& row) {
          return heights.y(limit(row)) + (limit(row) < view_.needed ? kBelowDot : 0);
        });
  }

  void outages(const std::string& title) {
    const auto low = [](const StudyTable::Row& row) { return std::max(0.0, row.minutes - row.half_width); };
    const auto high = [](const StudyTable::Row& row) { return row.minutes + row.half_width; };
    const Heights heights{corner_.y + kPanelHeight, low(std::ranges::min(rows_, {}, low)),
                          high(std::ranges::max(rows_, {}, high))};
    for (const StudyTable::Row& row : rows_)
      body_ +=
          svg::path(fmt::format("M-{0} 0h{1}m-{0} 0v{2:.1f}m-{0} 0h{1}", kCap, 2 * kCap,
                                heights.y(low(row)) - heights.y(high(row))),
                    {.stroke = ink_of(row, colours_), .stroke_width = 1.4}, {x(row), heights.y(high(row))});
    panel(
        title, heights, [](const StudyTable::Row& row) { return row.minutes; },
        [](const StudyTable::Row& row) { return row.outage; },
        [&](const StudyTable::Row& row) { return heights.y(high(row)); });
  }

  const StudyView& view_;
  const std::vector<StudyTable::Row>& rows_;
  svg::Point corner_;
  const ChartColours& colours_;
  std::string body_;
};

OutageScale scale_in_cell(const StudyTable& table) {
  return {table, kWhiskerEdge, kWhiskerWidth - 2 * kWhiskerEdge};
}

std::string on_page(svg::Size size, const std::string& title, const std::string& body) {
  return svg::picture({size, kPageColours.background, "inherit", title}, body);
}

}  // namespace

std::string whisker_picture(const StudyTable& table, const StudyTable::Row& row) {
  const OutageScale scale = scale_in_cell(table);
  return on_page(
      {kWhiskerWidth, kWhiskerHeight}, printable(row.outage + " " + row.interval),
      scale.grid(0, kWhiskerHeight, kPageColours) +
          scale.whisker(row, kWhiskerHeight / 2, row.is_chosen ? kPageColours.accent : kPageColours.dim));
}

std::string whisker_scale(const StudyTable& table, Language language) {
  return on_page({kWhiskerWidth, 20}, format(language, kOutageTitle),
                 scale_in_cell(table).labels(15, kPageColours, language));
}

std::string timeout_picture(const StudyView& view, Language language) {
  return on_page({kPanelsWidth, kPanelsHeight}, printable(view.timeouts.title),
                 TimeoutPanels(view, {}, kPageColours).draw(language));
}

std::string study_chart(const StudyView& view, const std::string& title, Language language) {
  constexpr double kMargin = 24, kTop = 76, kLetterWidth = 7.6, kFigureWidth = 110, kScaleWidth = 260;
  const ChartColours& colours = kFileColours;
  const StudyTable& table = view.main_table();
  const auto width_of = [](const std::string& text) {
    return kLetterWidth * static_cast<double>(display_width(text));
  };
  const double names =
      width_of(std::ranges::max(table.rows, {}, [&](const auto& row) { return width_of(row.name); }).name);
  const double left = kMargin + names + kFigureWidth + 16, right = left + kScaleWidth + 2 * kMargin;
  const double top = kTop + 24, bottom = top + kWhiskerHeight * static_cast<double>(table.rows.size());
  const OutageScale scale(table, left, kScaleWidth);
  const auto heading = [&](double x, const StudyTable& of) {
    return svg::text({x, kTop - 10}, printable(of.title), {16, colours.text, true});
  };
  std::string body = svg::text({kMargin, 32}, printable(title), {18, colours.text, true}) +
                     heading(kMargin, table) +
                     svg::text({left, kTop + 15}, format(language, kOutageTitle), {13, colours.text, true}) +
                     scale.grid(top, bottom, colours) + scale.labels(bottom + 16, colours, language);
  double y = top + kWhiskerHeight / 2;
  for (const StudyTable::Row& row : table.rows) {
    const svg::Font font{13, ink_of(row, colours), row.is_chosen};
    body += svg::text({kMargin, y + 4}, printable(row.name), font) +
            svg::text({left - 16, y + 4}, row.outage + " " + row.interval, font.at("end")) +
            scale.whisker(row, y, font.colour);
    y += kWhiskerHeight;
  }
  svg::Size size{right, bottom + 24};
  if (view.has_timeout_chart()) {
    body += heading(right, view.timeouts) + TimeoutPanels(view, {right, kTop}, colours).draw(language);
    size = {right + kPanelsWidth + kMargin, std::max(size.height, kTop + kPanelsHeight)};
  }
  const std::string note = format(language, kChartNote);
  body += svg::text({kMargin, size.height + 24}, note, {12, colours.dim});
  size.width = std::max({size.width, 1.4 * width_of(title) + 2 * kMargin, width_of(note)});
  return svg::picture({{size.width, size.height + 40}, colours.background, "sans-serif", printable(title)},
                      body);
}

}  // namespace netsplit::advice
