#include "sim/batch/lines.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <sstream>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/math.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/svg.hpp"
#include "sim/batch/drawing.hpp"
#include "sim/batch/goal.hpp"
#include "sim/batch/overview.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/batch/table_words.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kLinesCaption{"means and 95 % intervals over {0} {0:seed|seeds}",
                             "medias e intervalos del 95 % de {0} {0:semilla|semillas}"};
constexpr Text kLinesHollow{"hollow: in some runs it never came, or was true already",
                            "hueco: en algunas ejecuciones nunca llegó, o ya se cumplía"};
constexpr Text kXUnknown{"nothing here varies {}", "aquí nada varía {}"};
constexpr Text kXHint{"name a column, or what --over varies: {}",
                      "indique una columna, o lo que varía --over: {}"};
constexpr Text kXNoNumbers{"{} is not a row of different numbers with one unit",
                           "{} no es una serie de números distintos con una misma unidad"};
constexpr Text kXNoNumbersHint{"without --x the picture has a line for each value",
                               "sin --x la figura tiene una línea para cada valor"};

// Lengths in pixels.
constexpr double kWide = 250, kHigh = 170, kLeft = 64, kTop = 34, kBottom = 52, kEdge = 16, kLetter = 6.6,
                 kInset = 12;
constexpr std::size_t kInARow = 3;
/// From this ratio of the greatest to the least value on, they may lie by their logarithms.
constexpr double kWideRange = 8;

/// Told apart by colour (Okabe and Ito, Color Universal Design, 2008), and in grey by dashes and marks.
struct Style {
  std::string_view colour, dashes, mark;
};
constexpr Style kStyles[] = {
    {"#0072b2", "none", "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0z"},
    {"#d55e00", "6 3", "M-3.5 -3.5h7v7h-7z"},
    {"#009e73", "8 3 2 3", "M0 -4.5l4.5 8h-9z"},
    {"#cc79a7", "2 2", "M0 -5l5 5l-5 5l-5 -5z"},
    {"#000000", "10 4", "M0 4.5l4.5 -8h-9z"},
    {"#e69f00", "4 2 1 2 1 2", "M-1.5 -4.5h3v3h3v3h-3v3h-3v-3h-3v-3h3z"},
};
/// After as many lines as there are colours, a colour has other dashes and marks.
Style style_of(std::size_t line) {
  constexpr std::size_t kCount = std::size(kStyles);
  const Style& shape = kStyles[(line + line / kCount) % kCount];
  return {kStyles[line % kCount].colour, shape.dashes, shape.mark};
}

/// The rows that differ in the value of the bottom axis only, from left to right.
struct Line {
  std::string label;
  std::vector<std::size_t> rows;
};

std::string stroke(double x1, double y1, double x2, double y2, std::string_view colour, double width) {
  return svg::line({x1, y1}, {x2, y2}, {.stroke = colour, .stroke_width = width});
}

std::string mark(double x, double y, const Style& style, bool is_hollow) {
  return svg::path(style.mark,
                   {.fill = is_hollow ? "#fff" : style.colour, .stroke = style.colour, .stroke_width = 1.2},
                   {x, y});
}

bool is_number_word(const std::string& word) { return number_of(word).has_value(); }

template <class Is>
std::string words_where(std::string label, Is is) {
  std::erase(label, ',');
  std::istringstream words(label);
  std::string kept;
  for (std::string word; words >> word;)
    if (is(word)) kept += (kept.empty() ? "" : " ") + word;
  return kept;
}

class LinePicture {
 public:
  LinePicture(const Table& table, const Prepared& prepared, const Abscissa& x, Language language)
      : table_(table), plan_(prepared.plan), x_(x), language_(language) {
    const std::size_t along =
        x.measure.empty() ? x.axis + (plan_.variants.size() > 1 ? 1 : 0) : table.label_names.size();
    for (std::size_t l = 0; l < table.label_names.size(); ++l)
      if (l == along) x_label_ = table.label_names[l].in(language);
      else others_ += (others_.empty() ? "" : " · ") + table.label_names[l].in(language);
    if (!x.measure.empty()) use_measure(prepared);
    for (std::size_t r = 0; r < table.rows.size(); ++r) {
      if (x_column_ && !table.rows[r].cells[*x_column_].estimate) continue;
      std::vector<std::string> others = table.rows[r].labels;
      if (!x_column_) others.erase(others.begin() + static_cast<std::ptrdiff_t>(along));
      else others[tuned_] = words_where(others[tuned_], std::not_fn(is_number_word));
      std::erase(others, "");
      const std::string label = fmt::format("{}", fmt::join(others, x_column_ ? " · " : " "));
      auto line = std::find_if(lines_.begin(), lines_.end(), [&](const Line& l) { return l.label == label; });
      if (line == lines_.end()) line = lines_.insert(line, Line{label, {}});
      line->rows.push_back(r);
    }
    for (Line& line : lines_)
      std::sort(line.rows.begin(), line.rows.end(), [&](std::size_t a, std::size_t b) {
        return std::pair(place_of(a), a) < std::pair(place_of(b), b);
      });
  }

  /// Adds to the picture below `top`; returns where it ends.
  double draw(double top, double& width, std::string& svg) const {
    std::size_t drawn = 0;
    for (std::size_t c = 0; c < table_.columns.size(); ++c) {
      if (!has_values(table_, c) || (x_column_ && !is_trade_off(c))) continue;
      const std::size_t place = drawn++ % kInARow;
      if (drawn > 1 && place == 0) top += kTop + high_ + kBottom;
      const double left = kEdge + kLeft + static_cast<double>(place) * (wide_ + kLeft);
      svg += panel(c, left, top + kTop);
      width = std::max(width, left + wide_ + 2 * kEdge);
    }
    return legend(top + kTop + high_ + kBottom, width, svg);
  }

 private:
  std::size_t value_of(std::size_t row) const {
    std::size_t after = 1;  // the last axis changes fastest
    for (std::size_t a = x_.axis + 1; a < plan_.axes.size(); ++a) after *= plan_.axes[a].values.size();
    return row / after % plan_.axes[x_.axis].values.size();
  }
  double place_of(std::size_t row) const {
    return x_column_ ? x_span_.share(table_.rows[row].cells[*x_column_].estimate->mean)
                     : x_.places[value_of(row)];
  }

  /// A line then joins the rows that differ only in the numbers of one label. That label is a choice if
  /// possible.
  void use_measure(const Prepared& prepared) {
    x_column_ = std::ranges::find(table_.columns, x_.measure, &Column::key) - table_.columns.begin();
    // Its points have labels.
    wide_ *= 2;
    high_ *= 2;
    x_span_ = span_of(table_, *x_column_);
    for (const Column& column : table_.columns)
      headings_.push_back(short_heading(column, table_, prepared).in(language_));
    x_label_ = headings_[*x_column_];
    for (std::size_t l = 0; l < table_.conditions.size(); ++l)
      if (!table_.conditions[l] && !words_where(table_.rows.front().labels[l], is_number_word).empty())
        tuned_ = l;
    others_.clear();
    for (std::size_t l = 0; l < table_.label_names.size(); ++l)
      if (l != tuned_ || !is_number_word(table_.rows.front().labels[l]))
        others_ += (others_.empty() ? "" : " · ") + table_.label_names[l].in(language_);
  }

  /// Verdicts and numbers of nodes are drawn against a measure only if there is nothing else.
  bool is_trade_off(std::size_t c) const {
    const auto is_amount = [&](const Column& column) {
      return !column.is_flag && !column.meaning.counts_nodes() && column.key != x_.measure;
    };
    return c != x_column_ &&
           (is_amount(table_.columns[c]) || std::ranges::none_of(table_.columns, is_amount));
  }

  /// The numbers that tell a row from the others of its line.
  std::string point_label(std::size_t row, const Line& line) const {
    return words_where(table_.rows[row].labels[tuned_], [&](const std::string& word) {
      return is_number_word(word) &&
             (line.rows.size() == 1 || std::ranges::any_of(line.rows, [&](std::size_t other) {
                return words_where(table_.rows[other].labels[tuned_],
                                   [&](const std::string& own) { return own == word; })
                    .empty();
              }));
    });
  }

  std::string measure_ticks(double left, double bottom) const {
    std::string svg = stroke(left, bottom, left + wide_, bottom, "#555", 1);
    for (int step = 0; x_span_.low + (step - 0.5) * x_span_.step < x_span_.high; ++step) {
      const double at = x_span_.low + step * x_span_.step, x = x_of(left, x_span_.share(at));
      svg += stroke(x, bottom, x, bottom + 4, "#555", 1) +
             words(x, bottom + 16, "middle", "tick",
                   step_text(at, x_span_, table_.columns[*x_column_], language_));
    }
    return svg;
  }

  double x_of(double left, double place) const { return left + kInset + place * (wide_ - 2 * kInset); }

  std::string panel(std::size_t c, double left, double top) const {
    const Column& column = table_.columns[c];
    const Span span = span_of(table_, c);
    const double bottom = top + high_;
    const auto y_of = [&](double value) { return bottom - std::clamp(span.share(value), 0.0, 1.0) * high_; };
    std::string svg =
        words(left, top - 12, "start", "head", x_column_ ? headings_[c] : column.heading.in(language_));
    for (double at = span.low; at <= span.high + span.step / 2; at += span.step) {
      svg += stroke(left, y_of(at), left + wide_, y_of(at), "#ddd", 1);
      svg += words(left - 6, y_of(at) + 3.5, "end", "tick", step_text(at, span, column, language_));
    }
    std::vector<svg::Point> labelled;
    svg += (x_column_ ? measure_ticks(left, bottom) : ticks(left, bottom)) +
           words(left + wide_ / 2, bottom + 32, "middle", "label", x_label_);
    for (std::size_t l = 0; l < lines_.size(); ++l) {
      const Style style = style_of(l);
      std::string way, marks;
      for (const std::size_t r : lines_[l].rows) {
        const TableCell& cell = table_.rows[r].cells[c];
        if (!cell.estimate) continue;
        const double mean = cell.estimate->mean, half = cell.estimate->half_width;
        const double x = x_of(left, place_of(r)), y = y_of(mean);
        way += fmt::format("{}{:.1f} {:.1f}", way.empty() ? "M" : "L", x, y);
        marks += stroke(x, y_of(mean - half), x, y_of(mean + half), style.colour, 1.2);
        for (const double end : {mean - half, mean + half})
          marks += stroke(x - 3, y_of(end), x + 3, y_of(end), style.colour, 1.2);
        const bool lacks_x = x_column_ && table_.rows[r].cells[*x_column_].never > 0;
        marks += mark(x, y, style, cell.never + cell.already > 0 || lacks_x);
        const auto is_near = [&](svg::Point other) {
          return std::fabs(other.x - x) < 42 && std::fabs(other.y - y) < 12;
        };
        if (!x_column_ || column.is_flag || std::ranges::any_of(labelled, is_near)) continue;
        labelled.push_back({x, y});
        marks += svg::text({x + 6, y - 6}, point_label(r, lines_[l]), {10, style.colour});
      }
      svg += svg::path(way, {.stroke = style.colour, .stroke_width = 1.6, .dashes = style.dashes});
      svg += marks;
    }
    return svg;
  }

  /// The values of the axis as they were written, as far as there is room.
  std::string ticks(double left, double bottom) const {
    const std::vector<std::string>& values = plan_.axes[x_.axis].values;
    std::vector<std::size_t> order(values.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
      return std::pair(x_.places[a], a) < std::pair(x_.places[b], b);
    });
    std::string svg = stroke(left, bottom, left + wide_, bottom, "#555", 1);
    double free_from = 0;
    for (const std::size_t value : order) {
      const double x = x_of(left, x_.places[value]);
      svg += stroke(x, bottom, x, bottom + 4, "#555", 1);
      const double half = static_cast<double>(display_width(values[value])) * kLetter / 2;
      if (x - half < free_from) continue;
      svg += words(x, bottom + 16, "middle", "tick", values[value]);
      free_from = x + half + kLetter;
    }
    return svg;
  }

  /// What the lines differ in, and as many of them side by side as fit; nothing for a single one.
  double legend(double top, double& width, std::string& svg) const {
    if (lines_.size() == 1 && lines_.front().label.empty()) return top;
    svg += words(kEdge + kLeft, top + 12, "start", "head", others_);
    const double begin = kEdge + kLeft + static_cast<double>(display_width(others_) + 3) * kLetter;
    double x = begin;
    for (std::size_t l = 0; l < lines_.size(); ++l) {
      const Style style = style_of(l);
      const double wide = 44 + static_cast<double>(display_width(lines_[l].label)) * kLetter;
      if (l > 0 && x + wide > width) x = begin, top += 20;
      svg += svg::line({x, top + 8}, {x + 28, top + 8},
                       {.stroke = style.colour, .stroke_width = 1.6, .dashes = style.dashes});
      svg += mark(x + 14, top + 8, style, false) + words(x + 34, top + 12, "start", "label", lines_[l].label);
      width = std::max(width, x + wide);
      x += wide + 2 * kLetter;
    }
    return top + 28;
  }

  const Table& table_;
  const Plan& plan_;
  const Abscissa& x_;
  Language language_;
  std::string x_label_, others_;
  std::vector<Line> lines_;
  double wide_ = kWide, high_ = kHigh;
  /// These apply if a measure lies along the bottom.
  std::optional<std::size_t> x_column_;
  Span x_span_;
  std::vector<std::string> headings_;
  std::size_t tuned_ = 0;
};

}  // namespace

std::optional<Abscissa> abscissa_of(std::string_view name, const Plan& plan, Problems& problems) {
  Problem problem;
  problem.file = "--x " + printable(name);
  std::vector<std::string> names;
  names.reserve(plan.axes.size());
  for (const Axis& axis : plan.axes) names.push_back(axis.name);
  const auto axis = axis_called(name, plan);
  if (!axis) {
    problem.message = say(kXUnknown, shown(name));
    if (const auto near = nearest(name, names)) problem.hint = say(sentence::did_you_mean, *near);
    else if (!names.empty()) problem.hint = say(kXHint, fmt::format("{}", fmt::join(names, ", ")));
    problems.add(std::move(problem));
    return {};
  }
  Abscissa x{*axis, {}};
  std::vector<double> numbers;
  std::optional<Unit> unit;
  bool are_alike = true;
  for (const std::string& value : plan.axes[x.axis].values) {
    const auto read = number_of(value);
    are_alike = are_alike && read && read->unit == unit.value_or(read->unit);
    if (!are_alike) break;
    unit = read->unit;
    numbers.push_back(read->number);
  }
  std::vector<double> sorted = numbers;
  std::sort(sorted.begin(), sorted.end());
  if (!are_alike || sorted.empty() || sorted.front() == sorted.back()) {
    problem.message = say(kXNoNumbers, shown(names[*axis]));
    problem.hint = say(kXNoNumbersHint);
    problems.add(std::move(problem));
    return {};
  }
  // With 10, 100 and 1000 the first two would lie on each other; with 10, 20 … 1000 most have room.
  const double middle = sorted[(sorted.size() - 1) / 2];
  const bool is_logarithmic = sorted.size() > 2 && sorted.front() > 0 &&
                              sorted.back() >= kWideRange * sorted.front() &&
                              middle < (sorted.front() + sorted.back()) / 4;
  const auto scaled = [&](double n) { return is_logarithmic ? math::log(n) : n; };
  const double low = scaled(sorted.front()), high = scaled(sorted.back());
  for (const double n : numbers) x.places.push_back((scaled(n) - low) / (high - low));
  return x;
}

std::string lines(const std::vector<Table>& tables, const Prepared& prepared, const Abscissa& x,
                  Language language) {
  std::string body;
  double width = 400, y = kEdge;
  bool any_hollow = false;
  for (const Table& table : tables) {
    body += words(kEdge, y + 16, "start", "title", prepared.scenarios[table.scenario].title.in(language));
    y = LinePicture(table, prepared, x, language).draw(y + 28, width, body) + kEdge;
    for (const TableRow& row : table.rows)
      for (const TableCell& cell : row.cells)
        any_hollow = any_hollow || (cell.never + cell.already > 0 && cell.estimate);
  }
  std::string caption = format(language, kLinesCaption, prepared.plan.seeds.count());
  if (any_hollow) caption += " · " + std::string(kLinesHollow.in(language));
  return svg::picture({{width, y + 24}}, body + words(kEdge, y + 8, "start", "tick", caption));
}

}  // namespace netsplit::batch
