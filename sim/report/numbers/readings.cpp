#include "sim/report/numbers/readings.hpp"

#include <utility>

#include "sim/run/simulation.hpp"
#include "sim/words/text_table.hpp"

namespace netsplit::numbers {
namespace {

constexpr Text kSamplesTitle{"Samples", "Muestras"};

const char* base_unit_name(Unit unit) {
  switch (unit) {
    case Unit::none: return "";
    case Unit::duration:
    case Unit::rate: return "ns";
    case Unit::bytes: return "B";
    case Unit::bandwidth: return "bit/s";
    case Unit::proportion: return "1e-12";
    case Unit::money: return "1e-6 USD";
    case Unit::byte_price: return "1e-9 USD/GB";
  }
  return "";
}

Json reading_json(ValueType type, std::int64_t number) {
  return type == ValueType::flag ? Json(number != 0) : Json(number);
}

Json metric_json(const Simulation& simulation, std::size_t metric) {
  constexpr std::pair<const char*, Statistic> kStatistics[] = {
      {"min", Statistic::min}, {"mean", Statistic::mean}, {"p50", Statistic::p50},
      {"p95", Statistic::p95}, {"p99", Statistic::p99},   {"max", Statistic::max}};
  const MetricInfo& info = simulation.blueprint().expectations->vocabulary->metrics()[metric];
  const Measured& measured = simulation.judge().measured();
  Json json;
  json["unit"] = base_unit_name(info.unit);
  if (!info.is_distribution()) {
    const auto value = measured.metric(metric, simulation, simulation.now());
    json["value"] = value ? reading_json(value->type, value->number) : Json();
    return json;
  }
  for (const auto& [name, statistic] : kStatistics) {
    const auto value = measured.statistic(metric, statistic);
    json[name] = value && *value != kNoAnswer.count() ? Json(*value) : Json();
  }
  return json;
}

std::string sample_text(const Readings::Column& column, SampledValue sample, Language language) {
  constexpr Text kYes{"yes", "sí"};
  if (!sample.known) return sample.value == kNoAnswer.count() ? duration_text(kNoAnswer, language) : "-";
  if (column.type == ValueType::flag) return std::string(sample.value != 0 ? kYes.in(language) : "no");
  switch (column.unit) {
    case Unit::none: return count_text(sample.value);
    case Unit::duration: return duration_text(Duration{sample.value}, language);
    case Unit::money: return money_text(Money{sample.value}, language);
    case Unit::proportion: return number_text(static_cast<double>(sample.value) / 1e10, 4, language) + " %";
    default: return to_text(Quantity{column.unit, sample.value});
  }
}

TextRows sample_table(const Readings& readings, Language language) {
  TextRows rows(1, {std::string(kSamplesTitle.in(language))});
  for (const Readings::Column& column : readings.columns) rows[0].push_back(column.name);
  std::int64_t nth = 0;
  for (const auto& samples : readings.rows) {
    auto& row = rows.emplace_back(1, moment_text(readings.every * nth++, language, 9));
    for (std::size_t c = 0; c < samples.size(); ++c)
      row.push_back(sample_text(readings.columns[c], samples[c], language));
  }
  return rows;
}

}  // namespace

std::shared_ptr<const Readings> make_readings(const Simulation& simulation, bool with_metrics) {
  const Expectations& plan = *simulation.blueprint().expectations;
  Readings readings;
  for (std::size_t i = 0; with_metrics && i < plan.vocabulary->metrics().size(); ++i)
    readings.metrics[plan.vocabulary->metrics()[i].name] = metric_json(simulation, i);
  readings.every = plan.sample_every;
  for (const Operand& operand : plan.sample_of)
    readings.columns.push_back({operand.text, operand.type, operand.unit});
  readings.rows.resize(simulation.judge().sample_rows());
  for (std::size_t row = 0; row < readings.rows.size(); ++row)
    for (std::size_t c = 0; c < readings.columns.size(); ++c)
      readings.rows[row].push_back(simulation.judge().sample(row, c));
  return std::make_shared<const Readings>(std::move(readings));
}

Json samples_json(const Readings& readings) {
  if (readings.rows.empty()) return {};
  Json json;
  json["every"] = readings.every.count();
  for (const Readings::Column& column : readings.columns)
    json["columns"].push({{"name", column.name}, {"unit", base_unit_name(column.unit)}});
  std::int64_t nth = 0;
  for (const auto& samples : readings.rows) {
    Json values;
    for (std::size_t c = 0; c < samples.size(); ++c)
      values.push(samples[c].known ? reading_json(readings.columns[c].type, samples[c].value) : Json());
    json["rows"].push({{"t", readings.every.count() * nth++}, {"values", values}});
  }
  return json;
}

void write_samples(TextPage& page, const Readings& readings, Language language) {
  if (readings.rows.empty()) return;
  const TextRows rows = sample_table(readings, language);
  const std::vector<std::size_t> widths = column_widths(rows);
  for (std::size_t first = 1, last = 1; first < widths.size(); first = last) {
    std::size_t width = widths[0] + kColumnGap + widths[last++];
    while (last < widths.size() && width + kColumnGap + widths[last] <= kPageWidth)
      width += kColumnGap + widths[last++];
    page.line("");
    for (const auto& row : rows) {
      page.begin("");
      if (&row == rows.data()) page.add(pad_right(row[0], widths[0]), Ink::bold);
      else page.add(pad_left(row[0], widths[0]));
      for (std::size_t c = first; c < last; ++c) page.add(pad_left(row[c], kColumnGap + widths[c]));
      page.end();
    }
  }
}

}  // namespace netsplit::numbers
