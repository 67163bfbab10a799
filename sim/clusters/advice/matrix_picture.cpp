#include "sim/clusters/advice/matrix_picture.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/base/display.hpp"
#include "sim/base/svg.hpp"
#include "sim/clusters/advice/page/verdict.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kCaption{
    "{}. All columns had the same runs. A cell shows the worst ending, and how often it happens.",
    "{}. Todas las columnas tuvieron las mismas ejecuciones. Cada celda muestra el peor final y su frecuencia."};
constexpr Text kRecommendedTag{"recommended", "recomendada"};
constexpr Text kHistoricalTag{"historical", "histórica"};
constexpr Text kPerYear{"per year", "al año"};
constexpr Text kIsAssumed{"(assumed)", "(supuesto)"};
constexpr Text kStopsRow{"Full stops a year", "Paradas totales al año"};
constexpr Text kWhyNotRow{"Why not", "Por qué no"};
constexpr Text kFootnote{"{0} A full stop counts as {1}, and a partition as {2}.",
                         "{0} Una parada total cuenta como {1}, y una partición, como {2}."};
/// By FaultKind.
constexpr Text kKindTitles[] = {{"Crashes", "Caídas"},
                                {"Pauses", "Pausas"},
                                {"Network", "Red"},
                                {"Rollouts", "Despliegue"},
                                {"In pods", "En pods"}};

struct Shade {
  /// The worst ending that has this shade.
  Ending up_to;
  std::string_view fill, ink;
};
constexpr Shade kShades[] = {{Ending::unharmed, "#f0f2f4", "#59636e"},
                             {Ending::recovered, "#d4e6f5", "#123a5c"},
                             {Ending::stalled, "#fbe2a2", "#553f00"},
                             {Ending::stopped, "#3a4048", "#ffffff"},
                             {Ending::unsafe_at_end, "#c9301f", "#ffffff"}};

using Pen = svg::Font;
constexpr Pen kPlainPen{}, kBoldPen{.is_bold = true}, kFaintPen{12, "#59636e"};
constexpr std::string_view kAccent = "#0b6fb3";

// Lengths in pixels. A letter's width is a share of its size, with room for wide fonts.
constexpr double kEdge = 28, kKindWidth = 84, kRateWidth = 64, kLeastCellWidth = 144, kCellHeight = 23,
                 kRowPitch = 26, kCellGap = 10, kSectionGap = 12, kLetter = 0.56, kCellLetter = 12 * kLetter;
constexpr std::size_t kLongestTitle = 58;

class MatrixDrawing {
 public:
  MatrixDrawing(const Advice& advice, const batch::Prepared& prepared, Language language)
      : advice_(advice),
        prepared_(prepared),
        language_(language),
        words_(advice, language),
        columns_(matrix_columns(advice)),
        strategies_(other_strategies(advice).size() + 1) {
    std::size_t longest = 24;
    for (const FaultIndex f : advice.study.faults.ids())
      longest = std::max(longest, display_width(words_.title(f)));
    left_ = kEdge + kKindWidth +
            static_cast<double>(std::min(longest, kLongestTitle)) * kPlainPen.size * kLetter + kRateWidth;
    for (const RowIndex row : columns_)
      for (const Cell& cell : advice.rows[row].cells)
        cell_width_ =
            std::max(cell_width_,
                     std::ceil(static_cast<double>(display_width(words_.cell(cell.equal))) * kCellLetter));
    width_ = std::max(x_of(columns_.size() - 1) + cell_width_ + kEdge, 760.0);
  }

  MatrixPicture draw() {
    if (const std::string present = present_verdict(advice_, language_); !present.empty())
      paragraph(present, {.size = 18, .is_bold = true});
    paragraph(words_.headline(), {.size = 24, .is_bold = true});
    y_ += 4;
    if (!advice_.is_recommended()) paragraph(words_.explanation(), {14});
    paragraph(words_(kCaption, advice_.study.title), {14, kFaintPen.colour});
    const double top = y_ += 16;
    headings();
    for (std::size_t kind = 0; kind < std::size(kKindTitles); ++kind) section(static_cast<FaultKind>(kind));
    sums();
    if (advice_.is_recommended())
      body_ += svg::rectangle({left_ - 5, top}, {cell_width_ + 10, y_ - top},
                              {.stroke = kAccent, .stroke_width = 2}, 6);
    legend();
    paragraph(words_(kFootnote, words_.effort(), duration_text(advice_.study.times.full_restart),
                     duration_text(advice_.study.times.repair)),
              kFaintPen);
    return {svg::picture({{width_, y_ + 20}}, body_), std::move(cells_), columns_.size()};
  }

 private:
  double x_of(std::size_t column) const {
    return left_ + static_cast<double>(column) * (cell_width_ + kCellGap) +
           (column >= strategies_ ? kSectionGap : 0);
  }
  std::size_t cell_letters() const { return static_cast<std::size_t>(cell_width_ / kCellLetter); }
  double middle_of(std::size_t column) const { return x_of(column) + cell_width_ / 2; }

  void write(double x, double y, const std::string& text, const Pen& pen) {
    body_ += svg::text({x, y}, printable(text), pen);
  }

  std::string box(double x, double width, std::string_view fill) const {
    return svg::rectangle({x, y_}, {width, kCellHeight}, {.fill = fill}, 4);
  }

  void paragraph(const std::string& text, const Pen& pen) {
    const double letter = pen.size * kLetter * (pen.is_bold ? 1.15 : 1);
    for (const std::string& line :
         lines_within(text, static_cast<std::size_t>((width_ - 2 * kEdge) / letter)))
      write(kEdge, y_ += pen.size + 6, line, pen);
  }

  /// Writes a text into each column, and moves down by the longest one.
  template <class Of>
  void wrapped_row(Of text_of, const Pen& pen) {
    std::size_t most = 1;
    for (std::size_t c = 0; c < columns_.size(); ++c) {
      const std::size_t letters = cell_letters() - (pen.is_bold ? 2 : 0);
      const auto lines = lines_within(text_of(columns_[c]), letters);
      for (std::size_t l = 0; l < lines.size(); ++l)
        write(middle_of(c), y_ + 16 * static_cast<double>(l + 1), shorten(lines[l], letters),
              pen.at("middle"));
      most = std::max(most, lines.size());
    }
    y_ += 16 * static_cast<double>(most) + 10;
  }

  void headings() {
    y_ += 17;
    write(left_ - 14, y_, words_(kPerYear), kFaintPen.at("end"));
    write(left_ - 14, y_ + 16, words_(kIsAssumed), kFaintPen.at("end"));
    if (advice_.is_recommended())
      write(middle_of(0), y_, words_(kRecommendedTag), {12, kAccent, true, "middle"});
    for (std::size_t c = 0; c < columns_.size(); ++c) {
      const Candidate& candidate = advice_.rows[columns_[c]].candidate;
      if (columns_[c] == present_row(advice_) && (c != 0 || !advice_.is_recommended()))
        write(middle_of(c), y_, words_(Text{"your settings", "sus ajustes"}), {12, kAccent, true, "middle"});
      else if (c >= strategies_)
        write(middle_of(c), y_, shorten(candidate.strategy, cell_letters()), kFaintPen.at("middle"));
      else if (candidate.availability == Availability::historical)
        write(middle_of(c), y_, words_(kHistoricalTag), kFaintPen.at("middle"));
    }
    wrapped_row([&](RowIndex row) { return words_.difference(row); }, kBoldPen);
  }

  void section(FaultKind kind) {
    const IdVector<FaultIndex, Fault>& faults = advice_.study.faults;
    if (!std::ranges::contains(faults, kind, &Fault::kind)) return;
    write(kEdge, y_ + 16, words_(kKindTitles[static_cast<std::size_t>(kind)]), {12, kFaintPen.colour, true});
    for (const FaultIndex f : faults.ids()) {
      if (faults[f].kind != kind) continue;
      write(kEdge + kKindWidth, y_ + 16, shorten(words_.title(f), kLongestTitle), kPlainPen);
      if (faults[f].per_year > 0)
        write(left_ - 14, y_ + 16, number_text(faults[f].per_year, 3, language_), kFaintPen.at("end"));
      for (std::size_t c = 0; c < columns_.size(); ++c) cell(f, c);
      y_ += kRowPitch;
    }
    y_ += kSectionGap;
  }

  void cell(FaultIndex fault, std::size_t column) {
    const Assessment& row = advice_.rows[columns_[column]];
    const std::optional<Outcome>& worst = row.cells[fault].equal.worst;
    const std::string text = words_.cell(row.cells[fault].equal);
    const Shade& shade =
        *std::ranges::find_if(kShades, [&](const Shade& s) { return !worst || worst->ending <= s.up_to; });
    cells_.push_back({x_of(column), y_, cell_width_, kCellHeight,
                      worst ? std::optional(worst->run) : std::nullopt,
                      fmt::format("{}, {}: {}", words_.title(fault), printable(row.candidate.label), text)});
    body_ += svg::group(
        box(x_of(column), cell_width_, shade.fill) +
            svg::text({middle_of(column), y_ + 16}, printable(text), {12, shade.ink, false, "middle"}),
        worst ? printable(command_for("./netsplit run", *worst, advice_, prepared_)) : "");
  }

  void sums() {
    body_ += svg::line({kEdge, y_ - 4}, {width_ - kEdge, y_ - 4}, {.stroke = "#c8ccd1"});
    y_ += 4;
    write(kEdge + kKindWidth, y_ + 16, words_(terms_of(advice_.study).minutes_a_year), kBoldPen);
    wrapped_row([&](RowIndex row) { return words_.amount(advice_.rows[row].minutes_a_year); },
                {.size = 16, .is_bold = true});
    write(kEdge + kKindWidth, y_ + 16, words_(kStopsRow), kPlainPen);
    wrapped_row([&](RowIndex row) { return words_.amount(advice_.rows[row].stops_a_year); }, kPlainPen);
    write(kEdge + kKindWidth, y_ + 16, words_(kWhyNotRow), kPlainPen);
    wrapped_row([&](RowIndex row) { return words_.objection(row); }, kFaintPen);
  }

  void legend() {
    y_ += 16;
    double x = kEdge;
    for (const Shade& shade : kShades) {
      const std::string meaning =
          words_(terms_of(advice_.study).ranks[static_cast<std::size_t>(rank_of(shade.up_to))]);
      const double width = 52 + static_cast<double>(display_width(meaning)) * 12 * kLetter;
      if (x + width > width_) {
        x = kEdge;
        y_ += kRowPitch;
      }
      body_ += box(x, kCellHeight, shade.fill);
      write(x + 30, y_ + 16, meaning, {12});
      x += width;
    }
    y_ += kRowPitch;
  }

  const Advice& advice_;
  const batch::Prepared& prepared_;
  Language language_;
  Wording words_;
  std::vector<RowIndex> columns_;
  /// The first columns show strategies, and the others timeouts.
  std::size_t strategies_;
  double left_ = 0, width_ = 0, cell_width_ = kLeastCellWidth, y_ = 12;
  std::string body_;
  std::vector<PictureCell> cells_;
};

}  // namespace

MatrixPicture matrix_picture(const Advice& advice, const batch::Prepared& prepared, Language language) {
  return MatrixDrawing(advice, prepared, language).draw();
}

}  // namespace netsplit::advice
