// Draws the diagram that svg.hpp records.

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <set>
#include <string_view>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/svg.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/svg.hpp"

namespace netsplit {
namespace {

constexpr Text kSvgWindow{"{0} to {1}", "{0} a {1}"};
constexpr Text kSvgPart{"{0} to {1} of the run: at most {2} messages are drawn",
                        "{0} a {1} de la ejecución: se dibujan como mucho {2} mensajes"};
constexpr Text kSvgAndMoreNodes{"{0} of {1} {1:node|nodes} {0:is|are} drawn",
                                "se {0:dibuja|dibujan} {0} de {1} {1:nodo|nodos}"};
constexpr Text kSvgNoRecords{"nothing happened in this window", "no pasó nada en esta ventana"};
constexpr Text kSvgPaused{"paused", "en pausa"};
constexpr Text kSvgDown{"down", "caído"};
constexpr Text kSvgMissingTitle{"{0}: {1} noticed that nothing came from {2}",
                                "{0}: {1} notó que no llegaba nada de {2}"};
constexpr Text kSvgLost{"lost at ✕", "perdido en ✕"};
constexpr Text kSvgMissing{"expected, never came", "esperado, nunca llegó"};
constexpr Text kSvgMark{"mark", "marca"};
constexpr Text kSvgFault{"fault", "fallo"};

// Lengths in pixels.
constexpr double kMarginRight = 30, kBandRow = 17, kLegend = 26;
/// Colours that people with colour blindness tell apart (Okabe & Ito, 2008), one per protocol.
constexpr std::string_view kColours[] = {"#0072b2", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#7a5195"};
constexpr std::string_view kLost = "#d00000", kInk = "#222222", kFaint = "#8a8a8a", kBand = "#d55e00";

/// Estimates the width of the text at this size in a common sans-serif font.
double text_width(std::string_view text, double size) {
  return 0.56 * size * static_cast<double>(display_width(text));
}

class Drawing {
 public:
  Drawing(const SpaceTime& seen, SimTime end) : seen_(seen), language_(seen.options().language) {
    begin_ = seen.window_begin();
    end_ = std::max(seen.window_end(end), begin_ + Duration{1});
    choose_nodes();
    choose_scale();
    // Colours follow the order of the stacks, not the order of the first messages.
    std::set<LayerId> layers;
    for (const auto& m : seen.messages()) layers.insert(m.layer);
    for (const LayerId layer : layers) colour(layer);
  }

  std::string draw() {
    head();
    bands();
    axis();
    lanes();
    messages();
    ghosts();
    marks();
    legend();
    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" +
           svg::picture({.size = {width_, bottom() + kLegend + 26},
                         .fonts = "Helvetica, Arial, 'DejaVu Sans', sans-serif"},
                        out_);
  }

 private:
  void label(double at_x, double at_y, double size, std::string_view colour, std::string_view anchor,
             std::string_view text, bool bold = false) {
    out_ += svg::text({at_x, at_y}, text, {size, colour, bold, anchor});
  }

  std::string time_text(SimTime t) const {
    const Duration span = end_ - begin_;
    return seconds_text(t - kStart, language_,
                        span < std::chrono::milliseconds{10} ? 6
                        : span < std::chrono::seconds{10}    ? 3
                                                             : 2);
  }
  double x(SimTime t) const {
    const auto part =
        static_cast<double>((t - begin_).count()) / static_cast<double>((end_ - begin_).count());
    return left_ + part * (width_ - left_ - kMarginRight);
  }
  double y(NodeId node) const { return top_ + lane_ * (0.7 + static_cast<double>(row_.at(node))); }
  bool drawn(NodeId node) const { return row_.count(node) != 0; }
  bool inside(SimTime t) const { return t >= begin_ && t <= end_; }
  double bottom() const { return top_ + lane_ * (static_cast<double>(row_.size()) + 0.3); }

  void choose_nodes() {
    std::set<NodeId> chosen;
    const auto add = [&](NodeId node) {
      if (node != kNobody && chosen.size() < seen_.options().most_nodes) chosen.insert(node);
    };
    for (const auto& mark : seen_.marks()) add(mark.node);
    for (const auto& ghost : seen_.ghosts()) add(ghost.node), add(ghost.other);
    for (const auto& state : seen_.states()) add(state.node);
    for (std::uint32_t i = 0; i < seen_.names().node_count() && chosen.size() < seen_.options().most_nodes;
         ++i)
      add(NodeId{i});
    for (const NodeId node : chosen) row_.emplace(node, row_.size());
  }

  void choose_scale() {
    double widest = 0;
    for (const auto& [node, row] : row_) widest = std::max(widest, text_width(seen_.names().node(node), 14));
    left_ = 36 + widest;
    lane_ = row_.size() > 12 ? 38 : 60;
    std::vector<std::int64_t> delays;
    for (const auto& m : seen_.messages())
      if (m.delay > Duration{0}) delays.push_back(m.delay.count());
    if (!delays.empty()) {
      std::nth_element(delays.begin(), delays.begin() + static_cast<std::ptrdiff_t>(delays.size() / 2),
                       delays.end());
      typical_ = Duration{delays[delays.size() / 2]};
    } else {
      typical_ = (end_ - begin_) / 100;
    }
    // A message with a typical delay leans by a few pixels, if the maximum width allows it.
    const double wanted =
        static_cast<double>((end_ - begin_).count()) / static_cast<double>(typical_.count() + 1) * 8;
    width_ = left_ + kMarginRight + std::clamp(wanted, 1100.0, 3600.0);
    place_bands();
    top_ = 58 + kBandRow * static_cast<double>(band_rows_) + 22;
  }

  void head() {
    label(18, 26, 17, kInk, "start", seen_.options().title, true);
    std::string about = format(language_, kSvgWindow, time_text(begin_), time_text(end_));
    if (seen_.is_part())
      about = format(language_, kSvgPart, time_text(begin_), time_text(end_),
                     count_text(static_cast<std::int64_t>(seen_.options().most_messages)));
    if (row_.size() < seen_.names().node_count())
      about += " · " + format(language_, kSvgAndMoreNodes, row_.size(), seen_.names().node_count());
    if (seen_.messages().empty() && seen_.marks().empty())
      about += " · " + std::string(kSvgNoRecords.in(language_));
    label(18, 45, 12, kFaint, "start", about);
  }

  struct Band {
    double from, to;
    std::string name;
    std::size_t row;
  };
  /// Places the names above the lanes. Uses enough rows to avoid overlaps.
  void place_bands() {
    std::vector<double> taken;
    for (const auto& fault : seen_.faults()) {
      if (fault.begin > end_ || fault.end < begin_) continue;
      const double from = x(std::max(fault.begin, begin_)), to = x(std::min(fault.end, end_));
      const std::string name = seen_.names().fault(fault.fault);
      std::size_t row = 0;
      while (row < taken.size() && taken[row] > from) ++row;
      if (row > 5) row = 5;
      if (row == taken.size()) taken.push_back(0);
      taken[row] = std::max(to, from + text_width(name, 12)) + 8;
      bands_.push_back({from, to, name, row});
    }
    band_rows_ = taken.size();
  }

  void bands() {
    for (const Band& band : bands_) {
      const double y_name = 66 + kBandRow * static_cast<double>(band.row);
      out_ +=
          svg::rectangle({band.from, y_name + 5}, {std::max(band.to - band.from, 0.5), bottom() - y_name - 5},
                         {.fill = kBand, .opacity = 0.1});
      out_ += svg::line({band.from, y_name + 5}, {band.from, bottom()}, {.stroke = kBand, .opacity = 0.6});
      label(band.from + 2, y_name, 12, kBand, "start", band.name, true);
    }
  }

  void axis() {
    const Duration span = end_ - begin_;
    const Duration step = axis_step(span, std::max(4, static_cast<int>(width_ / 130)));
    SimTime tick = kStart + ((begin_ - kStart + step - Duration{1}) / step) * step;
    for (; tick <= end_; tick += step) {
      out_ += svg::line({x(tick), top_}, {x(tick), bottom()}, {.stroke = "#e4e4e4"});
      label(x(tick), bottom() + 16, 12, kFaint, "middle",
            axis_label(tick - kStart, end_ - kStart, language_));
    }
  }

  void lanes() {
    for (const auto& [node, row] : row_) {
      out_ += svg::line({left_, y(node)}, {width_ - kMarginRight, y(node)},
                        {.stroke = kInk, .stroke_width = 1.4});
      label(left_ - 12, y(node) + 5, 14, kInk, "end", seen_.names().node(node), true);
    }
    for (const auto& state : seen_.states()) {
      if (!drawn(state.node) || state.begin > end_ || state.end < begin_) continue;
      const double from = x(std::max(state.begin, begin_)), to = x(std::min(state.end, end_));
      if (state.paused) {
        out_ += svg::rectangle({from, y(state.node) - 5}, {std::max(to - from, 1.0), 10},
                               {.fill = "#b0b0b0", .title = format(language_, kSvgPaused)});
      } else {
        const svg::Point first{from, y(state.node)}, last{to, first.y};
        out_ += svg::line(first, last, {.stroke = "#fff", .stroke_width = 5});
        out_ += svg::line(
            first, last,
            {.stroke = kLost, .stroke_width = 1.4, .dashes = "1.5 5", .title = format(language_, kSvgDown)});
      }
    }
  }

  /// Returns how far a lost message travelled, in 0..1. It ends where a cut dropped it, at the target if the
  /// target refused it, or halfway if the link lost it.
  double progress(const SpaceTime::Message& m) const {
    if (m.drop == Drop::loss || m.drop == Drop::degraded) return 0.5;
    if (m.drop != Drop::cut) return 1;
    if (m.ended == m.sent) return 0.42;
    for (const auto& fault : seen_.faults()) {
      if (fault.fault != m.fault || fault.begin <= m.sent || fault.begin > m.ended) continue;
      return static_cast<double>((fault.begin - m.sent).count()) /
             static_cast<double>((m.ended - m.sent).count());
    }
    return 0.9;
  }

  std::string_view colour(LayerId layer) {
    if (layer == kNoLayer) return kFaint;
    const auto [place, fresh] = colours_.emplace(seen_.names().layer(layer), colours_.size());
    return kColours[place->second % std::size(kColours)];
  }

  void messages() {
    std::string lines, names;
    // By the gap between two lanes: where its last name ends. A name that would overlap it is left out.
    std::map<double, double> taken;
    for (const auto& m : seen_.messages()) {
      if (!drawn(m.from) || !drawn(m.to) || m.from == m.to) continue;
      const bool lost = m.drop != Drop::none;
      const bool open = m.ended == kForever;
      const SimTime ends = lost && m.ended == m.sent ? m.sent + typical_
                           : open                    ? m.sent + std::max(m.delay, typical_)
                                                     : m.ended;
      if (m.sent > end_ || ends < begin_) continue;
      const double x1 = x(m.sent), y1 = y(m.from), x2 = x(ends), y2 = y(m.to);
      const double far = lost ? progress(m) : 1;
      const double xe = x1 + (x2 - x1) * far, ye = y1 + (y2 - y1) * far;
      const std::string_view line = colour(m.layer);
      lines +=
          svg::line({x1, y1}, {xe, ye},
                    {.stroke = line, .stroke_width = 1.1, .opacity = lost ? 0.55 : 0.8, .title = title(m)});
      const auto from = static_cast<double>(row_.at(m.from)), to = static_cast<double>(row_.at(m.to));
      const double lane_gap = (y2 - y1) / (to - from), gap = to > from ? from : from - 1;
      const double y_name = y1 + std::copysign(0.4 * lane_gap, y2 - y1),
                   x_name = x1 + (x2 - x1) * (y_name - y1) / (y2 - y1) + 4;
      if (const std::string& name = seen_.message_names()[m.name]; x_name >= std::max(left_, taken[gap])) {
        names += svg::text({x_name, y_name + 4}, name, {11, line, false, "start", true});
        taken[gap] = x_name + text_width(name, 11) + 12;
      }
      if (lost)
        lines += svg::path("M-3.5 -3.5l7 7m0 -7l-7 7", {.stroke = kLost, .stroke_width = 1.7}, {xe, ye});
    }
    out_ += svg::clipped(lines + names, {left_ - 4, 0}, {width_ - kMarginRight - left_ + 8, bottom()});
  }

  std::string title(const SpaceTime::Message& m) const {
    std::string text = fmt::format("{} → {}: {}, {}", seen_.names().node(m.from), seen_.names().node(m.to),
                                   seen_.message_names()[m.name], time_text(m.sent));
    if (m.drop != Drop::none) {
      text += fmt::format(" ✕ {}", name_of(m.drop));
      if (m.fault != kNoFault) text += fmt::format(" «{}»", seen_.names().fault(m.fault));
    } else if (m.delivered) {
      text += fmt::format(" → {}", time_text(m.ended));
    }
    return text;
  }

  void ghosts() {
    for (const auto& ghost : seen_.ghosts()) {
      if (!inside(ghost.time) || !drawn(ghost.node) || ghost.other == kNobody || !drawn(ghost.other))
        continue;
      const double x2 = x(ghost.time), y2 = y(ghost.node);
      const double x1 = std::max(x(ghost.time - typical_), left_), y1 = y(ghost.other);
      out_ +=
          svg::group(svg::line({x1, y1}, {x2, y2}, {.stroke = kFaint, .stroke_width = 1.2, .dashes = "4 4"}) +
                         svg::circle({x2, y2}, 3.2, {.fill = "#fff", .stroke = kFaint, .stroke_width = 1.2}),
                     format(language_, kSvgMissingTitle, time_text(ghost.time),
                            seen_.names().node(ghost.node), seen_.names().node(ghost.other)));
    }
  }

  /// Draws each mark as a dot, with its name above or below the lane if there is room. Dots that are close
  /// together share one name: "suspect ×3".
  void marks() {
    struct Label {
      double at, end;
      std::string name;
      std::size_t count = 1;
    };
    std::map<NodeId, std::vector<Label>> labels;
    for (const auto& mark : seen_.marks()) {
      if (!inside(mark.time) || !drawn(mark.node)) continue;
      const double at_x = x(mark.time);
      out_ += svg::circle({at_x, y(mark.node)}, 4.2,
                          {.fill = kInk, .title = time_text(mark.time) + " " + mark.sentence});
      auto& own = labels[mark.node];
      const auto same = std::find_if(own.rbegin(), own.rend(),
                                     [&](const Label& l) { return l.end < at_x || l.name == mark.name; });
      if (same != own.rend() && same->name == mark.name && same->end >= at_x) ++same->count;
      else own.push_back({at_x, at_x + text_width(mark.name, 11) + 20, mark.name});
    }
    for (const auto& [node, own] : labels) {
      double above = -1e9, below = -1e9;
      for (const Label& l : own) {
        double& row = above <= l.at ? above : below;
        if (row > l.at) continue;
        // The name goes before the dot near the right edge.
        const bool before = l.end > width_;
        const std::string text = l.count == 1 ? l.name : fmt::format("{} ×{}", l.name, l.count);
        out_ += svg::text({before ? l.at - 3 : l.at + 3, &row == &above ? y(node) - 8 : y(node) + 17}, text,
                          {.size = 11, .colour = kInk, .anchor = before ? "end" : "start", .has_halo = true});
        row = l.end;
      }
    }
  }

  void legend() {
    const double at_y = bottom() + kLegend + 14;
    double at_x = 18;
    const auto words = [&](std::string_view text) {
      label(at_x, at_y + 4, 12, kInk, "start", text);
      at_x += text_width(text, 12) + 22;
    };
    const auto line = [&](std::string_view stroke, std::string_view dash) {
      out_ +=
          svg::line({at_x, at_y}, {at_x + 22, at_y}, {.stroke = stroke, .stroke_width = 2, .dashes = dash});
      at_x += 28;
    };
    for (const auto& [name, number] : colours_) {
      line(kColours[number % std::size(kColours)], "none");
      words(name);
    }
    line(kFaint, "none");
    out_ += svg::path("M-8 -4l8 8m0 -8l-8 8", {.stroke = kLost, .stroke_width = 1.8}, {at_x, at_y});
    at_x += 4;
    words(kSvgLost.in(language_));
    line(kFaint, "4 4");
    words(kSvgMissing.in(language_));
    out_ += svg::circle({at_x + 4, at_y}, 4.2, {.fill = kInk});
    at_x += 13;
    words(kSvgMark.in(language_));
    out_ += svg::rectangle({at_x, at_y - 6}, {22, 12}, {.fill = kBand, .opacity = 0.25});
    at_x += 28;
    words(kSvgFault.in(language_));
    out_ += svg::rectangle({at_x, at_y - 5}, {22, 10}, {.fill = "#b0b0b0"});
    at_x += 28;
    words(kSvgPaused.in(language_));
    line(kLost, "1.5 5");
    words(kSvgDown.in(language_));
  }

  const SpaceTime& seen_;
  Language language_;
  std::string out_;
  SimTime begin_, end_;
  std::map<NodeId, std::size_t> row_;
  double left_ = 0, lane_ = 0, width_ = 0, top_ = 0;
  Duration typical_{1};
  std::vector<Band> bands_;
  std::size_t band_rows_ = 0;
  std::map<std::string, std::size_t> colours_;
};

}  // namespace

std::string SpaceTime::svg(SimTime end) const { return Drawing(*this, end).draw(); }

}  // namespace netsplit
