#include "sim/batch/table.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/conditions.hpp"
#include "sim/batch/ranking.hpp"
#include "sim/batch/run_lengths.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kTableBase{"base", "base"};
constexpr Text kTableVariant{"variant", "variante"};

/// Picks the readings of one configuration from a column's, which are in the order of the plan.
Readings readings_of(std::size_t configuration, const Readings& all, const Prepared& prepared) {
  const std::uint64_t seeds = prepared.plan.seeds.count();
  const auto before = [](const Reading& reading, std::uint64_t run) { return reading.run < run; };
  const auto first = std::lower_bound(all.begin(), all.end(), configuration * seeds, before);
  return {first, std::lower_bound(first, all.end(), (configuration + 1) * seeds, before)};
}

TableCell cell_of(const Readings& readings) {
  TableCell cell;
  std::vector<double> values;
  for (const Reading& reading : readings) {
    if (reading.value) values.push_back(*reading.value);
    cell.not_zero += reading.value.value_or(0) != 0 ? 1U : 0U;
    cell.never += reading.never ? 1U : 0U;
    cell.already += reading.already ? 1U : 0U;
  }
  cell.estimate = estimate(values);
  cell.runs = values.size() + cell.never + cell.already;
  return cell;
}

/// "split-brain.strategy" is headed "strategy", unless another axis ends alike.
std::string short_name(const Plan& plan, const std::string& name) {
  const auto tail = [](const std::string& n) { return n.substr(n.find_last_of("./") + 1); };
  const auto alike = std::count_if(plan.axes.begin(), plan.axes.end(),
                                   [&](const Axis& a) { return tail(a.name) == tail(name); });
  return alike > 1 ? name : tail(name);
}

std::string title_of_variant(const Json& scenario, const std::string& name, Language language) {
  const Json* const variants = scenario.find("variants");
  const Json* const variant = variants == nullptr ? nullptr : variants->find(name);
  return variant == nullptr ? name : title_in(*variant, name).in(language);
}

/// A label of a configuration, and what it is short for: no two variants and no two values are written alike.
struct Label {
  std::string text, whole;
};

/// Whether all scenarios complete a value of this axis in the same way. A quorum depends on the scenario.
bool is_filled_alike(const Prepared& prepared, const Configuration& c, std::size_t axis) {
  const std::size_t each = prepared.configurations_each();
  for (auto i = static_cast<std::size_t>(&c - prepared.configurations.data()) % each;
       i < prepared.configurations.size(); i += each)
    if (prepared.configurations[i].settings[axis] != c.settings[axis]) return false;
  return true;
}

std::vector<Label> labels_in(const Prepared& prepared, const Configuration& c, Language language) {
  std::vector<Label> labels;
  const ScenarioEntry& scenario = prepared.scenarios[c.scenario];
  if (prepared.plan.variants.size() > 1) {
    const std::string base(kTableBase.in(language));
    labels.push_back(c.variant.empty()
                         ? Label{base, base}
                         : Label{title_of_variant(scenario.tree, c.variant, language), c.variant});
  }
  for (std::size_t a = 0; a < c.settings.size(); ++a) {
    const std::string_view name = named_value(c.values[a]).name;
    const std::string& setting = is_filled_alike(prepared, c, a) ? c.settings[a] : c.values[a];
    labels.push_back({name.empty() ? label_of_setting(setting) : std::string(name), c.values[a]});
  }
  if (labels.empty()) labels.push_back({scenario.title.in(language), ""});
  return labels;
}

/// `cautions` are by scenario and configuration.
void mark_cells(const Prepared& prepared, const std::vector<std::vector<Caution>>& cautions, Matrix& matrix) {
  std::map<std::uint32_t, std::vector<bool>> harms;
  std::set<std::uint32_t> stuck;
  const bool counts_writes = counts_lost_writes(prepared);
  for (std::uint32_t m = 0; m < prepared.measures.size(); ++m) {
    const MeasureEntry& entry = prepared.measures[m];
    const bool is_left_out = entry.meaning.role == MetricRole::missing_writes ||
                             (entry.meaning.counts_lost_writes() && !counts_writes);
    if ((is_harm(entry) || harm_of(entry) == Harm::lost_data) && !is_left_out)
      harms[m].resize(matrix.labels.size());
  }
  for (std::size_t s = 0; s < cautions.size(); ++s)
    for (std::size_t c = 0; c < cautions[s].size(); ++c) {
      const Caution& caution = cautions[s][c];
      for (const std::uint32_t m : caution.harms)
        harms.try_emplace(m, matrix.labels.size()).first->second[c] = true;
      matrix.rows[s][c].is_bad = !caution.harms.empty();
      matrix.rows[s][c].is_stuck = caution.harms.empty() && !caution.ends.empty();
      if (caution.harms.empty())
        for (const BadEnd& end : caution.ends) stuck.insert(end.measure);
    }
  for (auto& [m, under] : harms)
    matrix.doubled.push_back({plain_name(prepared.measures[m]), std::move(under)});
  for (const std::uint32_t m : stuck) matrix.stuck.push_back(plain_name(prepared.measures[m]));
}

void count_ends(const std::vector<std::vector<Caution>>& cautions, Matrix& matrix) {
  if (matrix.doubled.empty()) return;
  matrix.runs.resize(matrix.labels.size());
  matrix.well.resize(matrix.labels.size());
  for (const std::vector<Caution>& of_scenario : cautions)
    for (std::size_t i = 0; i < of_scenario.size(); ++i)
      for (const std::optional<double>& well : of_scenario[i].went_well) {
        matrix.runs[i] += well ? 1 : 0;
        matrix.well[i] += well == 1 ? 1 : 0;
      }
}

void look_beside(const Prepared& prepared, const Store& store, Table& table) {
  for (const MeasureEntry& entry : prepared.measures) {
    const bool is_there = std::any_of(table.columns.begin(), table.columns.end(),
                                      [&](const Column& c) { return c.key == entry.name; }) ||
                          std::any_of(table.beside.begin(), table.beside.end(),
                                      [&](const Beside& b) { return b.column.key == entry.name; });
    if (is_there || entry.better != Better::less || repeats_lost_writes(entry, prepared, store) ||
        (!entry.meaning.is(MeasureKind::state_time) && !is_loss(entry) && !is_harm(entry)))
      continue;
    Problems none;
    Beside beside{columns_of(entry.name, prepared, none).front(), {}};
    const std::vector<Reading> all = batch::readings_of(beside.column, store);
    bool anywhere = false;
    for (const TableRow& row : table.rows) {
      beside.cells.push_back(cell_of(readings_of(row.configuration, all, prepared)));
      anywhere = anywhere || (beside.cells.back().estimate && beside.cells.back().estimate->most != 0);
    }
    if (anywhere) table.beside.push_back(std::move(beside));
  }
}

/// A strategy under which hardly anybody gets an answer may look quick.
void count_not_ok(const Store& store, const Prepared& prepared, std::size_t column, Table& table) {
  const MeasureMeaning& meaning = table.columns[column].meaning;
  const auto is_told = [&](const Column& c) {
    return c.kind == Column::Kind::failed && c.of == meaning.subject;
  };
  if (meaning.kind != MeasureKind::latency || std::ranges::any_of(table.columns, is_told)) return;
  const MeasureEntry* const invoked = sibling_of(prepared.measures, meaning, MeasureKind::invoked);
  const MeasureEntry* const ok = sibling_of(prepared.measures, meaning, MeasureKind::ok);
  if (invoked == nullptr || ok == nullptr) return;
  const std::vector<StoredValue> all = store.measured(invoked->name), well = store.measured(ok->name);
  for (TableRow& row : table.rows) {
    double begun = 0, ended_well = 0;
    for (std::size_t i = 0; i < std::min(all.size(), well.size()); ++i) {
      if (all[i].run / prepared.plan.seeds.count() != row.configuration) continue;
      begun += all[i].value.value_or(0);
      ended_well += well[i].value.value_or(0);
    }
    if (begun > 0) row.cells[column].not_ok = 1 - ended_well / begun;
  }
}

/// If the service never returns, its failures only reflect the length of a run and the patience of clients.
void unrank_dead_service(const Prepared& prepared, Table& table) {
  const auto always_stalls = [&](const TableRow& row) {
    return std::ranges::any_of(row.caution.ends, [&](const BadEnd& end) {
      return end.runs == row.caution.runs && prepared.measures[end.measure].meaning.is_outage();
    });
  };
  if (!std::ranges::all_of(table.rows, always_stalls)) return;
  for (Column& column : table.columns)
    if (column.kind == Column::Kind::failed || column.meaning.is_outage() ||
        column.meaning.role == MetricRole::unanswered)
      column.better = Better::neutral;
}

void count_messages(const Prepared& prepared, const Store& store, Table& table) {
  Problems none;
  for (const Column& sent : columns_of("messages.sent", prepared, none)) {
    const std::vector<Reading> all = batch::readings_of(sent, store);
    for (const TableRow& row : table.rows)
      table.messages.push_back(
          cell_of(readings_of(row.configuration, all, prepared)).estimate.value_or(Estimate{}).mean);
  }
}

void find_harm(const Prepared& prepared, const Store& store, Table& table) {
  const auto harm = greatest_harm(prepared, store, table.scenario);
  if (!harm) return;
  Problems none;
  Column column = columns_of(prepared.measures[harm->measure].name, prepared, none).front();
  const double value = harm->value / scale_of(column.unit);
  const auto row = static_cast<std::size_t>(harm->run / prepared.plan.seeds.count());
  table.worst_seed = WorstSeed{row % prepared.configurations_each(), std::move(column), harm->run, value};
}

/// All but what stands beside the columns.
Table table_of_columns(const Prepared& prepared, const Store& store, std::size_t scenario,
                       std::vector<Column> columns, Language language) {
  Table table;
  table.scenario = scenario;
  table.tables = prepared.scenarios.size();
  table.columns = std::move(columns);
  table.conditions = conditions_of(prepared);
  if (prepared.plan.variants.size() > 1) table.label_names.push_back(say(kTableVariant));
  for (const Axis& axis : prepared.plan.axes) {
    const std::string name = short_name(prepared.plan, axis.name);
    table.label_names.push_back({name, name});
  }
  if (table.label_names.empty()) table.label_names.push_back(say(sentence::table_configuration));
  const std::size_t each = prepared.configurations_each();
  const std::uint64_t seeds = prepared.plan.seeds.count();
  std::vector<Caution> cautions = cautions_of(prepared, store, scenario);
  std::vector<std::vector<std::string>> labels = row_labels(prepared, scenario, language);
  for (std::size_t i = 0; i < each; ++i) {
    TableRow row;
    row.configuration = scenario * each + i;
    row.labels = std::move(labels[i]);
    row.caution = std::move(cautions[i]);
    row.variant_conditions = conditions_of_variant(prepared.scenarios[scenario].tree,
                                                   prepared.configurations[row.configuration].variant);
    table.rows.push_back(std::move(row));
  }
  std::vector<std::vector<Readings>> readings;
  for (std::size_t c = 0; c < table.columns.size(); ++c) {
    const std::vector<Reading> all = batch::readings_of(table.columns[c], store);
    readings.emplace_back();
    for (TableRow& row : table.rows) {
      readings.back().push_back(readings_of(row.configuration, all, prepared));
      row.cells.push_back(cell_of(readings.back().back()));
    }
    count_not_ok(store, prepared, c, table);
  }
  find_harm(prepared, store, table);
  if (table.tables == 1) count_messages(prepared, store, table);
  table.planned = each * seeds;
  std::vector<std::optional<std::uint64_t>> first(each);  // fingerprints
  for (const RunFacts& run : store.runs()) {
    if (run.id / seeds / each != scenario) continue;
    ++table.runs;
    if (!tells(run.ending)) {
      ++table.broken;
      continue;
    }
    auto& of_row = first[static_cast<std::size_t>(run.id / seeds % each)];
    if (!of_row) of_row = run.fingerprint;
    table.is_drawn = table.is_drawn || *of_row != run.fingerprint;
  }
  unrank_dead_service(prepared, table);
  level_lengths(prepared, store, table);
  rank(std::move(readings), seeds, table);
  return table;
}

}  // namespace

/// Labels that would be the same for different settings are whole.
std::vector<std::vector<std::string>> row_labels(const Prepared& prepared, std::size_t scenario,
                                                 Language language) {
  const std::size_t each = prepared.configurations_each();
  std::vector<std::vector<Label>> all;
  std::map<std::pair<std::size_t, std::string>, std::set<std::string>> meanings;
  for (std::size_t i = 0; i < each; ++i) {
    all.push_back(labels_in(prepared, prepared.configurations[scenario * each + i], language));
    for (std::size_t l = 0; l < all.back().size(); ++l)
      meanings[{l, all.back()[l].text}].insert(all.back()[l].whole);
  }
  std::vector<std::vector<std::string>> rows(each);
  for (std::size_t i = 0; i < each; ++i)
    for (std::size_t l = 0; l < all[i].size(); ++l)
      rows[i].push_back(meanings[{l, all[i][l].text}].size() > 1 ? all[i][l].whole : all[i][l].text);
  return rows;
}

std::string label_of_setting(const std::string& setting) {
  std::string label;
  if (!setting.empty() && setting.front() == '{') {
    // Its words, without what JSON puts between them.
    for (const char c : setting) {
      if (c == ':') label += ' ';
      else if (c == ',') label += ", ";
      else if (c != '{' && c != '}' && c != '"') label += c;
    }
    return label;
  }
  // Of a choice's parameters the values: "phi-accrual(monitor=ring(k=9))" is "phi-accrual ring 9".
  if (setting.empty() || setting.back() != ')') return setting;
  std::size_t word = 0;
  for (std::size_t i = 0; i <= setting.size(); ++i) {
    if (i < setting.size() && setting[i] == '=') word = i + 1;
    if (i < setting.size() && std::string_view("(),").find(setting[i]) == std::string_view::npos) continue;
    if (i > word) label += (label.empty() ? "" : " ") + setting.substr(word, i - word);
    word = i + 1;
  }
  return label;
}

Table make_table(const Prepared& prepared, const Store& store, std::size_t scenario,
                 std::vector<Column> columns, Language language) {
  return make_table(
      prepared, store, scenario, std::move(columns), [](const Table&) { return true; }, language);
}

Table make_table(const Prepared& prepared, const Store& store, std::size_t scenario,
                 std::vector<Column> columns, const std::function<bool(const Table&)>& fits,
                 Language language) {
  Table table = table_of_columns(prepared, store, scenario, std::move(columns), language);
  while (table.columns.size() > 2 && !fits(table)) {
    // Who is best has been found with all of them.
    Beside last{std::move(table.columns.back()), {}};
    table.columns.pop_back();
    for (TableRow& row : table.rows) {
      last.cells.push_back(std::move(row.cells.back()));
      row.cells.pop_back();
    }
    if (last.column.better != Better::neutral) table.beside.insert(table.beside.begin(), std::move(last));
  }
  look_beside(prepared, store, table);
  return table;
}

Table with_all_columns(Table table) {
  for (std::size_t c = table.columns.size(); c < table.ranked.size(); ++c) {
    const RankedColumn& in = table.ranked[c];
    table.columns.push_back(in.column);
    for (std::size_t r = 0; r < table.rows.size(); ++r) table.rows[r].cells.push_back(in.cells[r]);
    std::erase_if(table.beside, [&](const Beside& beside) { return beside.column.key == in.column.key; });
  }
  return table;
}

Matrix make_matrix(const Prepared& prepared, const Store& store, Column column, Language language) {
  Matrix matrix;
  const std::size_t each = prepared.configurations_each();
  matrix.parts = row_labels(prepared, 0, language);
  for (const std::vector<std::string>& parts : matrix.parts) {
    std::string label;
    for (const std::string& part : parts) label += (label.empty() ? "" : " ") + part;
    matrix.labels.push_back(each > 1 ? label : column.heading.in(language));
  }
  const std::vector<Reading> all = batch::readings_of(column, store);
  for (std::size_t c = 0; c < prepared.configurations.size(); ++c) {
    MatrixCell cell{cell_of(readings_of(c, all, prepared)), false};
    cell.differs = (cell.cell.estimate && cell.cell.estimate->least < cell.cell.estimate->most) ||
                   (cell.cell.never > 0 && cell.cell.never < cell.cell.runs) ||
                   (cell.cell.already > 0 && cell.cell.already < cell.cell.runs);
    if (c % each == 0) matrix.rows.emplace_back();
    matrix.rows.back().push_back(cell);
  }
  std::vector<std::vector<Caution>> cautions;
  cautions.reserve(prepared.scenarios.size());
  for (std::size_t s = 0; s < prepared.scenarios.size(); ++s)
    cautions.push_back(cautions_of(prepared, store, s));
  mark_cells(prepared, cautions, matrix);
  count_ends(cautions, matrix);
  matrix.column = std::move(column);
  return matrix;
}

}  // namespace netsplit::batch
