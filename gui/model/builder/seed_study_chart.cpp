// The words and the chart for one column of a SeedStudy.

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "gui/model/builder/seed_study.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/statistics.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kStudyApart{"{0}: {1} with {2}, and {3} with {4}.", "{0}: {1} con {2}, y {3} con {4}."},
    kStudyAlike{"{0}: {1} with each value.", "{0}: {1} con todos los valores."},
    kStudyChance{"This difference may be chance.", "Esta diferencia puede deberse al azar."},
    kStudyNoValue{"not measured", "sin medir"},
    kStudyMissing{
        "{0}: with {1}, no run has measured it. The runs may be too short for it.",
        "{0}: con {1}, ninguna ejecución lo ha medido. Puede que las ejecuciones sean demasiado cortas."},
    kStudySome{"in {0} of {1} runs", "en {0} de {1} ejecuciones"},
    kStudyLegend{
        "A bar is the mean of {} seeds, and a dot is one run. ± is the 95 % interval of the mean.",
        "Cada barra es la media de {} semillas, y cada punto, una ejecución. ± es el intervalo del 95 % de la media."};

UserText study_number(double value, const StudyColumn& column) {
  if (!column.unit) return both_percent(value);
  if (*column.unit == Unit::duration) return both(to_three_digits(Duration{std::llround(value)}));
  UserText text = both(*column.unit == Unit::none ? fmt::format("{}", std::round(value * 100) / 100)
                                                  : to_text(Quantity{*column.unit, std::llround(value)}));
  std::ranges::replace(text.es, '.', ',');
  return text;
}

}  // namespace

UserText mean_text(const StudyColumn& column, std::size_t row, const SeedStudy& study) {
  const auto mean = batch::estimate(column.samples[row]);
  if (!mean) return say(kStudyNoValue);
  const std::size_t seeds = study.done() / study.values().size();
  return with_remark(joined(study_number(mean->mean, column), " ± ",
                            mean->least < mean->most ? study_number(mean->half_width, column) : UserText{}),
                     mean->count < seeds ? say(kStudySome, mean->count, seeds) : UserText{});
}

UserText finding_of(const StudyColumn& column, const SeedStudy& study) {
  std::vector<std::pair<batch::Estimate, std::string>> means;
  for (std::size_t row = 0; row < column.samples.size(); ++row)
    if (const auto mean = batch::estimate(column.samples[row]))
      means.emplace_back(*mean, study.values()[row]);
  for (std::size_t row = 0; row < column.samples.size(); ++row)
    if (column.samples[row].empty()) return say(kStudyMissing, column.title, study.values()[row]);
  if (means.size() < 2) return column.title;
  std::ranges::stable_sort(means, {}, [](const auto& one) { return one.first.mean; });
  const auto& [low, with_low] = means.front();
  const auto& [high, with_high] = means.back();
  if (low.mean >= high.mean) return say(kStudyAlike, column.title, study_number(low.mean, column));
  const bool is_sure = std::min(low.count, high.count) > 1 && batch::are_apart(low, high, means.size());
  return joined(say(kStudyApart, column.title, study_number(low.mean, column), with_low,
                    study_number(high.mean, column), with_high),
                " ", is_sure ? UserText{} : say(kStudyChance));
}

pictures::Slides chart_of(const StudyColumn& column, const SeedStudy& study) {
  using namespace pictures;
  constexpr double kNames = 330, kMeans = 340, kHighestRow = 300, kLetters = 30, kDot = 11;
  constexpr std::size_t kMostDots = 100;
  Shapes page = slide_head(joined(column.title, " · ", study.setting()), {});
  Box room{kSlideMargin, 110, kSlide.width - 2 * kSlideMargin, 700};
  double most = 0;
  for (const auto& runs : column.samples)
    for (const double value : runs) most = std::max(most, value);
  const double pitch = std::min(kHighestRow, room.height / static_cast<double>(column.samples.size()));
  const double scale = most > 0 ? (room.width - kNames - kMeans - 2 * kDot) / most : 0;
  const bool is_harm = column.kind == StudyColumn::Kind::harm;
  for (std::size_t row = 0; row < column.samples.size(); ++row) {
    const std::vector<double>& runs = column.samples[row];
    Box line = room.take_top(pitch);
    page.push_back(
        text_shape(both(study.values()[row]), line.take_left(kNames), {kLetters, Paint::text, true}));
    page.push_back(text_shape(mean_text(column, row, study), line.take_right(kMeans),
                              {kLetters, Paint::text, false, Align::right}));
    if (runs.empty()) continue;
    const Box bar{line.x, line.y + pitch * 0.15,
                  std::max(3.0, scale * batch::estimate(runs).value_or(batch::Estimate{}).mean), pitch * 0.7};
    page.push_back(box_shape(Depth::fill, bar, 4, is_harm ? Paint::harm_soft : Paint::accent_soft,
                             {is_harm ? Paint::harm : Paint::accent, 2}));
    const std::size_t dots = std::min(runs.size(), kMostDots);
    for (std::size_t i = 0; i < dots; ++i) {
      const Point at{bar.x + scale * runs[i],
                     bar.y + bar.height * static_cast<double>(i + 1) / static_cast<double>(dots + 1)};
      page.push_back(box_shape(Depth::mark, Box::around(at, {kDot, kDot}), kDot / 2, Paint::dim));
    }
  }
  page.push_back(text_shape(say(kStudyLegend, study.done() / study.values().size()),
                            {room.x, room.y + 20, room.width, 40}, {24, Paint::dim}));
  return {finding_of(column, study), {page}};
}

}  // namespace netsplit::gui::builder
