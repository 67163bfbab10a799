#include "sim/report/numbers/chart.hpp"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/math.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/base/size_text.hpp"
#include "sim/base/svg.hpp"
#include "sim/report/numbers/numbers_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::numbers {
namespace {

constexpr Text kChartNotOk{"{0} of {1} {1:request|requests} {0:was|were} not ok",
                           "{0:falló|fallaron} {0} de {1} {1:petición|peticiones}"};
constexpr Text kChartAllOk{"{0} {0:request was|requests were} ok, none failed",
                           "{0} {0:petición|peticiones} con éxito y ninguna fallida"};
constexpr Text kChartOpen{"still open", "sin terminar"};
constexpr Text kChartDrops{"full queues dropped {0} {0:packet|packets}",
                           "{0} {0:paquete descartado|paquetes descartados} por colas llenas"};
constexpr Text kChartTimes{"Response time (log scale)", "Tiempo de respuesta (escala log.)"};
constexpr Text kChartRates{"Requests a second", "Peticiones por segundo"};
constexpr Text kChartSampled{"Sampled every {}", "Muestras cada {}"};
constexpr Text kChartTraffic{"Traffic of {}", "Tráfico de {}"};
constexpr Text kChartQueues{"Waiting in queues", "Longitud de las colas"}, kChartUse{"In use", "Utilización"};
constexpr Text kChartMedian{"median", "mediana"}, kChartSent{"sent", "enviadas"};
constexpr Text kChartOk{"ok", "con éxito"}, kChartFailed{"not ok", "sin éxito"};
constexpr Text kChartOffered{"offered", "ofrecido"}, kChartCarried{"carried", "cursado"};
constexpr Text kChartLimit{"limit of expectation {}", "límite de la expectativa {}"};
constexpr Text kChartSum{"sum of {}", "suma de {}"}, kChartMost{"busiest of {}", "máximo de {}"};
constexpr Text kChartSteps{"Requests count when they are sent, in steps of {}.",
                           "Peticiones según su envío, en pasos de {}."};
constexpr Text kChartPartial{"Not all resources were measured.", "No se midieron todos los recursos."};
constexpr Text kChartRun{"Seed {}, fingerprint {}.", "Semilla {}, huella {}."};

/// Positions in kChartColours. The colours of further curves follow `curve`.
enum class Pen : std::uint8_t { paper, text, dim, grid, band, fault, grey, blue, red, curve };

/// A time of this value is drawn at the upper edge.
constexpr auto kUnansweredValue = static_cast<double>(kNoAnswer.count());

struct PlotLine {
  UserText name;
  Pen pen = Pen::blue;
  Duration step{0};
  /// A negative value leaves a gap.
  std::vector<double> values;
  bool is_dashed = false;
};

struct PlotPanel {
  enum class Scale : std::uint8_t { count, share, bits, log_time };
  UserText title;
  Scale scale = Scale::count;
  std::vector<PlotLine> lines;
  /// For Scale::count.
  Unit unit = Unit::none;
};

template <class Read>
PlotLine request_line(const Numbers& numbers, const Text& name, Pen pen, Read read) {
  PlotLine line{say(name), pen, numbers.steps.front().length, {}};
  for (const Requests& step : numbers.steps) line.values.push_back(read(step));
  return line;
}

PlotPanel times_panel(const Numbers& numbers) {
  const auto line = [&](const Text& name, Pen pen, Duration Requests::* time) {
    return request_line(numbers, name, pen, [&](const Requests& r) {
      return r.open() == r.sent ? -1 : static_cast<double>((r.*time).count());
    });
  };
  PlotPanel panel{
      say(kChartTimes),
      PlotPanel::Scale::log_time,
      {line(kChartMedian, Pen::grey, &Requests::median), line({"p99", "p99"}, Pen::blue, &Requests::p99)}};
  constexpr std::size_t kMostPlotLines = 4;
  for (const ResponseLimit& limit : numbers.limits)
    if (panel.lines.size() < kMostPlotLines)
      panel.lines.push_back({say(kChartLimit, limit.expectation),
                             Pen::red,
                             numbers.length,
                             {static_cast<double>(limit.time.count())},
                             true});
  return panel;
}

PlotPanel rates_panel(const Numbers& numbers) {
  const auto line = [&](const Text& name, Pen pen, std::int64_t Requests::* count) {
    PlotLine rate =
        request_line(numbers, name, pen, [&](const Requests& r) { return per_second(r.*count, r.length); });
    rate.name = with_remark(rate.name, both(count_text(numbers.total.*count)));
    return rate;
  };
  PlotPanel panel{say(kChartRates),
                  PlotPanel::Scale::count,
                  {line(kChartSent, Pen::grey, &Requests::sent), line(kChartOk, Pen::blue, &Requests::ok),
                   line(kChartFailed, Pen::red, &Requests::not_ok)}};
  // Without this line, failures would seem to stop shortly before the end.
  if (numbers.total.open() * 100 > numbers.total.sent) {
    PlotLine open = request_line(numbers, kChartOpen, Pen::fault, [](const Requests& r) {
      return r.open() == 0 ? -1 : per_second(r.open(), r.length);
    });
    open.name = with_remark(open.name, both(count_text(numbers.total.open())));
    panel.lines.push_back(std::move(open));
  }
  return panel;
}

std::vector<double> slice_means(const Numbers& numbers, const Curve& curve, double Use::* sum,
                                double factor = 1) {
  std::vector<double> values(curve.slices.size());
  for (std::size_t i = 0; i < values.size(); ++i)
    values[i] = factor * mean_over(curve.slices[i].*sum, numbers.slices[i].length);
  return values;
}

UserText curve_name(const Curve& curve, const Text& of_many) {
  return curve.members == 1 ? curve.title : with_remark(curve.title, say(of_many, curve.members));
}

/// Values with the same unit share a panel.
std::vector<PlotPanel> sample_panels(const Numbers& numbers) {
  constexpr std::size_t kMostPanels = 2, kMostCurves = 4;
  std::vector<PlotPanel> panels;
  for (const SampledCurve& curve : numbers.sampled) {
    auto panel = std::ranges::find(panels, curve.unit, &PlotPanel::unit);
    if (panel == panels.end() && panels.size() < kMostPanels)
      panel = panels.insert(panel,
                            {say(kChartSampled, both(curve.step)), PlotPanel::Scale::count, {}, curve.unit});
    if (panel == panels.end() || panel->lines.size() == kMostCurves) continue;
    const auto pen = static_cast<Pen>(static_cast<std::size_t>(Pen::curve) + panel->lines.size());
    panel->lines.push_back({both(curve.name), pen, curve.step, curve.values});
  }
  return panels;
}

std::vector<PlotPanel> panels_of(const Numbers& numbers) {
  std::vector<PlotPanel> panels = sample_panels(numbers);
  if (numbers.total.ok > 0) panels.push_back(times_panel(numbers));
  if (numbers.total.sent > 0) panels.push_back(rates_panel(numbers));
  if (numbers.curves.empty()) return panels;
  if (const Curve& link = numbers.curves.front(); link.is_link)
    panels.push_back(
        {say(kChartTraffic, curve_name(link, kChartSum)),
         PlotPanel::Scale::bits,
         {{say(kChartOffered), Pen::grey, numbers.slice, slice_means(numbers, link, &Use::offered, 8e9)},
          {say(kChartCarried), Pen::blue, numbers.slice, slice_means(numbers, link, &Use::carried, 8e9)}}});
  PlotPanel queues{say(kChartQueues), PlotPanel::Scale::count, {}},
      use{say(kChartUse), PlotPanel::Scale::share, {}};
  // The busiest one is drawn last, on top of the others.
  for (std::size_t i = numbers.curves.size(); i-- > 0;) {
    const Curve& curve = numbers.curves[i];
    const auto pen = static_cast<Pen>(static_cast<std::size_t>(Pen::curve) + i);
    if (std::any_of(curve.slices.begin(), curve.slices.end(),
                    [](const Use& slice) { return slice.queued > 0; }))
      queues.lines.push_back(
          {curve_name(curve, kChartSum), pen, numbers.slice, slice_means(numbers, curve, &Use::queued)});
    use.lines.push_back(
        {curve_name(curve, kChartMost), pen, numbers.slice, slice_means(numbers, curve, &Use::busy)});
  }
  if (!queues.lines.empty()) panels.push_back(std::move(queues));
  panels.push_back(std::move(use));
  return panels;
}

/// The vertical axis of a panel.
struct PlotAxis {
  bool is_log = false;
  double low = 0, high = 1;
  std::vector<double> ticks;
  /// Unit: pixels.
  double top = 0, bottom = 0;

  double y(double value) const {
    if (is_log && value >= kUnansweredValue) return top;
    const double share =
        is_log ? math::log(std::max(value, low) / low) / math::log(high / low) : value / high;
    return bottom - share * (bottom - top);
  }
};

/// Requires 0 < least <= most.
PlotAxis log_axis(double least, double most) {
  PlotAxis axis{.is_log = true, .low = 1, .ticks = {}};
  while (axis.low * 10 <= least) axis.low *= 10;
  axis.high = 1.4 * std::max(most, axis.low * 10);
  const double factor = axis.high / axis.low < 1e5 ? 10 : 1000;
  for (double tick = axis.low; tick <= std::min(axis.high, 1e18); tick *= factor) axis.ticks.push_back(tick);
  return axis;
}

PlotAxis axis_of(const PlotPanel& panel) {
  if (panel.scale == PlotPanel::Scale::share) return {.high = 1.05, .ticks = {0, 0.5, 1}};
  double least = 0, most = 0;
  for (const PlotLine& line : panel.lines)
    for (const double value : line.values) {
      if (value >= kUnansweredValue) continue;
      most = std::max(most, value);
      if (value > 0 && (least == 0 || value < least)) least = value;
    }
  if (panel.scale == PlotPanel::Scale::log_time) return most > 0 ? log_axis(least, most) : log_axis(1e6, 1e6);
  PlotAxis axis{.high = most > 0 ? 1.08 * most : 1, .ticks = {}};
  double step = panel.unit == Unit::none ? 1e-6 : 1;
  // 1, 2, 5, 10, …
  for (int i = 0; step * 4 <= axis.high; ++i) step *= i % 3 == 1 ? 2.5 : 2;
  for (int i = 0; i * step <= axis.high; ++i) axis.ticks.push_back(i * step);
  return axis;
}

class Plot {
 public:
  Plot(const Numbers& numbers, const ChartOptions& options)
      : numbers_(numbers), options_(options), language_(options.language), right_(options.width - kNames) {}

  std::string draw() {
    constexpr int kPanel = 178, kFoot = 56, kPanelTitle = 36;
    const std::vector<PlotPanel> panels = panels_of(numbers_);
    const int count = static_cast<int>(panels.size()), head = heading(),
              names = numbers_.bands.empty() ? 0 : 18;
    const int height = options_.height > 0 ? options_.height : head + names + count * kPanel + kFoot;
    const double each = static_cast<double>(height - head - names - kFoot) / count;
    double y = head + names;
    band_names(y + kPanelTitle - 6);
    for (const PlotPanel& panel : panels) {
      PlotAxis axis = axis_of(panel);
      axis.top = y + kPanelTitle;
      y += each;
      axis.bottom = y;
      text(panel.title.in(language_),
           {kLeft, axis.top - 9 - (&panel == panels.data() ? names : 0), Pen::text, 14, true});
      draw_panel(panel, axis);
    }
    foot(y);
    return svg::picture({.size = {static_cast<double>(options_.width), static_cast<double>(height)},
                         .background = colour(Pen::paper),
                         .title = plain_names(headline())},
                        body_);
  }

 private:
  /// The room for the values and for the names of lines. Unit: pixels.
  static constexpr double kLeft = 84, kNames = 200;
  /// The mean width of a letter, as a share of the font's size.
  static constexpr double kLetter = 0.55, kBoldLetter = 0.64;
  struct Lettering {
    double x = 0, y = 0;
    Pen pen = Pen::dim;
    int size = 12;
    bool is_bold = false;
    std::string_view anchor = "start";
  };

  std::string_view colour(Pen pen) const {
    const ChartColour& pair = kChartColours[static_cast<std::size_t>(pen)];
    return options_.is_dark ? pair.dark : pair.light;
  }
  double x_of(Duration time) const {
    return kLeft +
           (right_ - kLeft) * std::min(1.0, mean_over(static_cast<double>(time.count()), numbers_.length));
  }
  std::size_t room(const Lettering& at) const {
    return static_cast<std::size_t>((options_.width - at.x) /
                                    (at.size * (at.is_bold ? kBoldLetter : kLetter)));
  }

  void text(std::string_view words, const Lettering& at) {
    const std::string plain = plain_names(words);
    body_ += svg::text({at.x, at.y}, at.anchor == "start" ? shorten(plain, room(at)) : plain,
                       {static_cast<double>(at.size), colour(at.pen), at.is_bold, at.anchor});
  }

  /// At most two lines. text() shortens the second one.
  std::vector<std::string> two_lines(const std::string& words, const Lettering& at) const {
    if (words.empty()) return {};
    std::vector<std::string> lines = lines_within(words, room(at));
    if (const std::size_t remark = words.rfind(" (");
        lines.size() == 2 && words.back() == ')' && remark < lines[0].size())
      return {words.substr(0, remark), words.substr(remark + 1)};
    if (lines.size() <= 2) return lines;
    return {lines[0], lines[1] + " " + lines[2]};
  }

  std::string headline() const {
    const Requests& all = numbers_.total;
    std::int64_t dropped = 0;
    for (const UsedResource& used : numbers_.resources)
      for (const Use& use : used.periods) dropped += used.is_link ? use.refusals : 0;
    UserText result;
    if (all.not_ok > 0) result = say(kChartNotOk, count_text(all.not_ok), count_text(all.sent));
    else if (all.sent > 0) result = say(kChartAllOk, count_text(all.ok));
    else if (dropped > 0 && !numbers_.is_partial) result = say(kChartDrops, count_text(dropped));
    return joined(both(numbers_.title.in(language_)), ": ", result).in(language_);
  }

  /// Returns its height.
  int heading() {
    int y = 8;
    const auto paragraph = [&](const std::string& words, Lettering at) {
      for (const std::string& line : two_lines(words, at)) {
        y += at.size + 7;
        at.y = y;
        text(line, at);
      }
    };
    paragraph(headline(), {kLeft, 0, Pen::text, 20, true});
    paragraph(saturation_summary(numbers_, language_), {kLeft, 0, Pen::dim, 14});
    return y + 6;
  }

  void foot(double y) {
    const Duration step = axis_step(numbers_.length, static_cast<int>((right_ - kLeft) / 75));
    for (std::int64_t i = 0; i <= numbers_.length / step; ++i) {
      std::string label = axis_label(step * i, numbers_.length, language_);
      label.insert(std::min(label.find_first_not_of("0123456789.,"), label.size()), " ");
      text(label, {.x = x_of(step * i), .y = y + 19, .anchor = "middle"});
    }
    UserText note = say(kChartRun, numbers_.seed, hex_groups(numbers_.fingerprint));
    if (numbers_.total.sent > 0)
      note = joined(say(kChartSteps, both(numbers_.steps.front().length)), " ", note);
    if (numbers_.is_partial) note = joined(say(kChartPartial), " ", note);
    text(note.in(language_), {kLeft, y + 44});
  }

  /// Leaves out the names that would overlap, and those that repeat the last one.
  void band_names(double y) {
    constexpr std::size_t kLongestName = 40;
    double free_from = 0;
    std::string last;
    for (const FaultBand& band : numbers_.bands) {
      const std::string name = shorten(band.title.in(language_), kLongestName);
      const double half = static_cast<double>(display_width(name)) * 6 * kBoldLetter;
      const double x = std::max(half, (x_of(band.from - kStart) + x_of(band.until - kStart)) / 2);
      if (name.empty() || name == last || x - half < free_from) continue;
      text(name, {x, y, Pen::fault, 12, true, "middle"});
      free_from = x + half + 6;
      last = name;
    }
  }

  void bands(const PlotAxis& axis) {
    std::string path;
    double drawn = 0;
    for (const FaultBand& band : numbers_.bands) {
      const double from = x_of(band.from - kStart),
                   until = std::max(x_of(band.until - kStart) - 0.5, from + 2);
      if (until < drawn + 2) continue;
      path += fmt::format("M{0:.1f} {1:.0f}H{2:.1f}V{3:.0f}H{0:.1f}Z", from, axis.top, until, axis.bottom);
      drawn = until;
    }
    if (!path.empty()) body_ += svg::path(path, {.fill = colour(Pen::band)});
  }

  std::string tick_text(const PlotPanel& panel, double value) const {
    const PlotPanel::Scale scale = panel.scale;
    if (value == 0) return "0";
    if (panel.unit == Unit::bytes) return rounded_size(Bytes{std::llround(value)}).in(language_);
    if (panel.unit != Unit::none) return to_text(Quantity{panel.unit, std::llround(value)});
    if (scale == PlotPanel::Scale::share) return percent_text(value, language_);
    if (scale == PlotPanel::Scale::bits) return bit_rate_text(value, language_);
    if (scale == PlotPanel::Scale::count) return number_text(value, 3, language_);
    return duration_text(Duration{std::llround(value)}, language_);
  }

  void draw_panel(const PlotPanel& panel, const PlotAxis& axis) {
    bands(axis);
    const bool has_edge = std::ranges::any_of(panel.lines, [](const PlotLine& line) {
      return std::ranges::contains(line.values, kUnansweredValue);
    });
    if (has_edge)
      text(duration_text(kNoAnswer, language_),
           {.x = kLeft - 4, .y = axis.top + 4, .pen = Pen::red, .size = 11, .anchor = "end"});
    for (const double tick : axis.ticks) {
      if (has_edge && axis.y(tick) < axis.top + 13) continue;
      body_ += svg::line({kLeft, axis.y(tick)}, {right_, axis.y(tick)}, {.stroke = colour(Pen::grid)});
      text(tick_text(panel, tick), {.x = kLeft - 8, .y = axis.y(tick) + 4, .anchor = "end"});
    }
    for (const PlotLine& line : panel.lines) draw_line(line, axis);
    line_names(panel, axis);
  }

  void draw_line(const PlotLine& line, const PlotAxis& axis) {
    std::string path;
    Duration time{0};
    for (std::size_t i = 0; i < line.values.size(); ++i, time += line.step) {
      const double value = line.values[i], before = i == 0 ? -1 : line.values[i - 1];
      if (value < 0) continue;
      if (before < 0) path += fmt::format("M{:.1f} {:.1f}", x_of(time), axis.y(value));
      else if (before != value) path += fmt::format("V{:.1f}", axis.y(value));
      if (i + 1 == line.values.size() || line.values[i + 1] != value)
        path += fmt::format("H{:.1f}", x_of(time + line.step));
    }
    body_ += svg::path(path, {.stroke = colour(line.pen),
                              .stroke_width = line.is_dashed ? 1 : 1.7,
                              .dashes = line.is_dashed ? "5 4" : ""});
  }

  /// Puts each name beside the end of its line, and moves names apart.
  void line_names(const PlotPanel& panel, const PlotAxis& axis) {
    constexpr double kLine = 14;
    std::vector<std::pair<Lettering, std::string>> names;
    for (auto line = panel.lines.rbegin(); line != panel.lines.rend(); ++line) {
      const auto last =
          std::find_if(line->values.rbegin(), line->values.rend(), [](double v) { return v >= 0; });
      if (last == line->values.rend()) continue;
      const Lettering at{right_ + 8, axis.y(*last) + 4, line->pen == Pen::grey ? Pen::dim : line->pen};
      for (const std::string& part : two_lines(line->name.in(language_), at)) names.emplace_back(at, part);
    }
    std::stable_sort(names.begin(), names.end(),
                     [](const auto& a, const auto& b) { return a.first.y < b.first.y; });
    double above = 0;
    for (std::size_t i = 0; i < names.size(); ++i) {
      Lettering& at = names[i].first;
      above = at.y = std::min(std::max(at.y, above + kLine),
                              axis.bottom + 4 - kLine * static_cast<double>(names.size() - 1 - i));
      text(names[i].second, at);
    }
  }

  const Numbers& numbers_;
  const ChartOptions& options_;
  Language language_;
  double right_;
  std::string body_;
};

}  // namespace

std::string chart_svg(const Numbers& numbers, const ChartOptions& options) {
  return Plot(numbers, options).draw();
}

}  // namespace netsplit::numbers
