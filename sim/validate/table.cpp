#include "sim/validate/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "sim/base/display.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/words/text_table.hpp"

namespace netsplit::validation {
namespace {

constexpr Text kVerdictPassed{"passed", "correcto"};
constexpr Text kVerdictFailed{"failed", "fallido"};
constexpr Text kVerdictSkipped{"skipped", "omitido"};
constexpr Text kVerdictUntested{"not tested", "sin comprobar"};
constexpr Text kColumnId{"id", "id"};
constexpr Text kColumnMetric{"metric", "métrica"};
constexpr Text kColumnMeasured{"measured", "medido"};
constexpr Text kColumnPublished{"published", "publicado"};
constexpr Text kColumnTolerance{"tolerance", "tolerancia"};
constexpr Text kColumnReplicas{"replicas", "réplicas"};
constexpr Text kColumnVerdict{"verdict", "veredicto"};
constexpr Text kColumnKind{"kind", "tipo"};
constexpr Text kColumnSource{"source", "fuente"};
constexpr Text kAtMost{"{0}, at most {1}", "{0}, como mucho {1}"};
constexpr Text kAtLeast{"{0}, at least {1}", "{0}, al menos {1}"};
constexpr Text kBetween{"{0} ({1} to {2})", "{0} (de {1} a {2})"};

constexpr int kDigits = 7;
constexpr std::size_t kWidestId = 32, kWidestMetric = 36;

/// The decimals that a number written with two significant digits has: 3 of 0.0042, 0 of 310.
int decimals_of(double width) {
  int decimals = 1;
  while (decimals < 10 && width < 1) width *= 10, ++decimals;
  return width >= 10 ? 0 : decimals;
}

/// Whole numbers with all their digits: a bucket is no measurement.
std::string value_text(double value, Language language) {
  constexpr double kMostExact = 0x1p53;
  const bool is_whole = std::fabs(value) < kMostExact && std::floor(value) == value;
  return is_whole ? count_text(static_cast<std::int64_t>(value)) : number_text(value, kDigits, language);
}

std::string decimal_text(double value, int decimals, Language language) {
  std::string text = fmt::format("{:.{}f}", value, decimals);
  if (language == Language::spanish) std::replace(text.begin(), text.end(), '.', ',');
  return text;
}

/// "1.4987 ± 0.0061": no more decimals than the interval gives a meaning to. Exact: "50", "0.8010008". A rare
/// event has more room above than below: "0, at most 0.000011", "0.0000040 (0.0000011 to 0.000015)".
std::string measured_text(const Measurement& measured, Language language) {
  if (std::isnan(measured.mean)) return "–";
  const double below = measured.mean - measured.low, above = measured.high - measured.mean;
  if (!(below + above > 0)) return value_text(measured.mean, language);
  const auto with = [&](double value, double width) {
    return decimal_text(value, decimals_of(width), language);
  };
  const std::string mean = value_text(measured.mean, language);
  if (!(below > 0)) return format(language, kAtMost, mean, with(measured.high, above));
  if (!(above > 0)) return format(language, kAtLeast, mean, with(measured.low, below));
  constexpr double kLopsided = 1.5;
  if (above > kLopsided * below || below > kLopsided * above) {
    const double narrow = std::min(above, below);
    return format(language, kBetween, with(measured.mean, narrow), with(measured.low, narrow),
                  with(measured.high, narrow));
  }
  return with(measured.mean, measured.half_width()) + " ± " +
         with(measured.half_width(), measured.half_width());
}

/// "± 0.03", or "1.6 to 2.05" where the published value is not in the middle.
std::string tolerance_text(const Figure& figure, Language language) {
  const double half = (figure.most - figure.least) / 2;
  if (std::fabs(figure.least + half - figure.value) <= 1e-9 * std::fabs(figure.value))
    return "± " + number_text(half, 3, language);
  return fmt::format("{} {} {}", number_text(figure.least, kDigits, language),
                     language == Language::spanish ? "a" : "to", number_text(figure.most, kDigits, language));
}

const Text& words_of(Verdict verdict) {
  switch (verdict) {
    case Verdict::passed: return kVerdictPassed;
    case Verdict::failed: return kVerdictFailed;
    case Verdict::untested: return kVerdictUntested;
    case Verdict::skipped: break;
  }
  return kVerdictSkipped;
}

std::string_view sign_of(Verdict verdict) {
  return verdict == Verdict::passed ? "✔" : verdict == Verdict::failed ? "✘" : "·";
}

std::string verdict_text(Verdict verdict, Language language, bool colour) {
  std::string sign(sign_of(verdict));
  if (colour && (verdict == Verdict::passed || verdict == Verdict::failed))
    sign = (verdict == Verdict::passed ? "\x1b[32m" : "\x1b[31m") + sign + "\x1b[0m";
  return sign + " " + std::string(words_of(verdict).in(language));
}

constexpr std::size_t kMeasured = 24, kPublished = 10, kTolerance = 12, kReplicas = 8;

/// The widths are fixed, because rows are printed while later experiments still run.
std::string line_of(const std::vector<std::string>& cells, std::size_t id, std::size_t metric) {
  constexpr std::size_t kColumnOfReplicas = 5;
  return aligned_row(cells, {id, metric, kMeasured, kPublished, kTolerance, kReplicas, 0},
                     [](std::size_t column) { return column != kColumnOfReplicas; }) +
         "\n";
}

/// How a figure of an entry is called in a row: in a distribution, the outcome.
std::string figure_name(const Paper& paper, const Figure& figure) {
  return paper.is_distribution ? fmt::format("{}: {}", paper.metric, figure.name) : figure.name;
}

/// The sources of a table, each once and numbered: a cell has the number and the place in the source.
class Sources {
 public:
  std::string cell(const Paper& paper) {
    const std::string where = markdown_cell(printable(paper.where));
    if (paper.source.empty()) return where;
    const auto found = std::find(all_.begin(), all_.end(), paper.source);
    const auto number = found - all_.begin() + 1;
    if (found == all_.end()) all_.push_back(paper.source);
    return fmt::format("({}){}{}", number, where.empty() ? "" : " ", where);
  }
  std::string list() const {
    std::string lines;
    for (std::size_t i = 0; i < all_.size(); ++i)
      lines += fmt::format("{}{}. {}\n", i == 0 ? "\n" : "", i + 1, markdown_cell(printable(all_[i])));
    return lines;
  }

 private:
  std::vector<std::string> all_;
};

}  // namespace

TextTable::TextTable(std::span<const Paper* const> papers, Language language) : language_(language) {
  for (const Paper* paper : papers) {
    id_ = std::max(id_, display_width(printable(paper->id)));
    for (const Figure& figure : paper->figures)
      metric_ = std::max(metric_, display_width(printable(figure_name(*paper, figure))));
  }
  id_ = std::min(id_, kWidestId);
  metric_ = std::min(metric_, kWidestMetric);
}

std::string TextTable::head() const {
  std::vector<std::string> cells;
  for (const Text& column : {kColumnId, kColumnMetric, kColumnMeasured, kColumnPublished, kColumnTolerance,
                             kColumnReplicas, kColumnVerdict})
    cells.emplace_back(column.in(language_));
  return line_of(cells, id_, metric_);
}

std::string TextTable::rows(const Result& result, bool colour) const {
  const Paper& paper = *result.paper;
  const auto id = [&](std::size_t figure) {
    return pad_right(figure == 0 ? shorten(printable(paper.id), id_) : "", id_);
  };
  if (result.verdict == Verdict::skipped)
    return fmt::format("{}  {}: {}\n", id(0), verdict_text(result.verdict, language_, colour),
                       result.reason.in(language_));
  std::string lines;
  for (std::size_t f = 0; f < paper.figures.size(); ++f)
    lines +=
        line_of({id(f), shorten(printable(figure_name(paper, paper.figures[f])), metric_),
                 measured_text(result.measured[f], language_), value_text(paper.figures[f].value, language_),
                 tolerance_text(paper.figures[f], language_), count_text(result.replicas),
                 verdict_text(result.verdicts[f], language_, colour)},
                id_, metric_);
  return lines;
}

std::string to_markdown(std::span<const Result> results, Language language) {
  std::string table = "|";
  const std::array columns = {kColumnId,        kColumnMetric,    kColumnMeasured,
                              kColumnPublished, kColumnTolerance, kColumnReplicas,
                              kColumnVerdict,   kColumnKind,      kColumnSource};
  for (const Text& column : columns) table += fmt::format(" {} |", column.in(language));
  table += "\n|";
  for (std::size_t i = 0; i < columns.size(); ++i) table += " --- |";
  table += "\n";
  Sources sources;
  for (const Result& result : results) {
    const Paper& paper = *result.paper;
    for (std::size_t f = 0; f < paper.figures.size(); ++f) {
      const bool ran = result.verdict != Verdict::skipped, is_first = f == 0;
      table += fmt::format(
          "| {} | {} | {} | {} | {} | {} | {} | {} | {} |\n",
          is_first ? "`" + markdown_cell(printable(paper.id)) + "`" : "",
          markdown_cell(printable(figure_name(paper, paper.figures[f]))),
          ran ? measured_text(result.measured[f], language) : "",
          value_text(paper.figures[f].value, language), tolerance_text(paper.figures[f], language),
          ran ? count_text(result.replicas) : "",
          ran ? verdict_text(result.verdicts[f], language, false) : std::string(kVerdictSkipped.in(language)),
          is_first ? markdown_cell(printable(paper.kind)) : "", is_first ? sources.cell(paper) : "");
    }
  }
  return table + sources.list();
}

void Tally::add(Verdict verdict) {
  // What is not tested counts as skipped.
  ++(verdict == Verdict::passed ? passed : verdict == Verdict::failed ? failed : skipped);
}

}  // namespace netsplit::validation
