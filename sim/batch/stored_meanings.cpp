#include "sim/batch/stored_meanings.hpp"

#include <SQLiteCpp/SQLiteCpp.h>

#include <algorithm>
#include <set>

namespace netsplit::batch::storing {
namespace {

/// In the order of MeasureKind, MetricRole, Better and Statistic. A word never changes.
constexpr const char* kStoredKinds[] = {"amount",    "state",       "state time",  "time until", "invoked",
                                        "ok",        "failed",      "unknown",     "not ok",     "latency",
                                        "statistic", "up in group", "up with role"};
constexpr const char* kStoredRoles[] = {
    "",          "split cluster", "two holders",    "no holder",     "stopped",        "decided",
    "routine",   "members",       "killed members", "lost writes",   "missing writes", "second writer",
    "effects",   "outage",        "write outage",   "response time", "declined",       "anomalies",
    "unanswered"};
constexpr const char* kStoredDirections[] = {"neutral", "more", "less"};
constexpr const char* kStoredStatistics[] = {"min", "max", "mean", "p50", "p95", "p99"};
static_assert(std::size(kStoredKinds) == static_cast<std::size_t>(MeasureKind::up_with_role) + 1);
static_assert(std::size(kStoredRoles) == static_cast<std::size_t>(MetricRole::unanswered) + 1);

/// The word of a later release gives the first value.
template <class Enum>
Enum stored_value(const std::string& word, std::span<const char* const> words) {
  const auto found = std::ranges::find(words, word);
  return static_cast<Enum>(found == words.end() ? 0 : found - words.begin());
}

// Releases up to 0.2.0 stored only names. These are the names that they wrote.

constexpr std::pair<std::string_view, MetricRole> kFormerRoles[] = {
    {"two-clusters", MetricRole::split_cluster},
    {"double-authority", MetricRole::two_holders},
    {"two-primaries", MetricRole::two_holders},
    {"no-instance", MetricRole::no_holder},
    {"no-primary", MetricRole::no_holder},
    {"no-leader", MetricRole::no_holder},
    {"nobody-serves", MetricRole::stopped},
    {"effect", MetricRole::effects},
    {"decided", MetricRole::decided},
    {"members.killed", MetricRole::killed_members},
    {kLostWrites, MetricRole::lost_writes}};
constexpr std::pair<std::string_view, MeasureKind> kFormerCounts[] = {
    {".invoked", MeasureKind::invoked}, {".ok", MeasureKind::ok},         {".failed", MeasureKind::failed},
    {".unknown", MeasureKind::unknown}, {".not-ok", MeasureKind::not_ok}, {".latency", MeasureKind::latency}};

MeasureMeaning former_meaning(const std::string& name, const std::set<std::string>& names) {
  const std::size_t open = name.find('(');
  const std::string metric = open == std::string::npos ? name : name.substr(open + 1, name.size() - open - 2);
  if (name.starts_with("up(role ")) return {MeasureKind::up_with_role, metric.substr(metric.find(' ') + 1)};
  if (name.starts_with("up(")) return {MeasureKind::up_in_group, metric};
  const std::string stem = metric.substr(0, metric.rfind('.'));
  const std::size_t dot = stem.find('.');
  for (const auto& [suffix, kind] : kFormerCounts)
    if (metric.ends_with(suffix) && names.contains(stem + ".invoked"))
      return {kind, stem.substr(0, dot), dot == std::string::npos ? "" : stem.substr(dot + 1)};
  if (open != std::string::npos) return {MeasureKind::statistic};
  if (names.contains(name + ".seconds")) return {MeasureKind::state, name};
  if (name.ends_with(".seconds")) return {MeasureKind::state_time, stem};
  if (name.ends_with(".after")) return {MeasureKind::time_until, stem};
  return {};
}

void restore_meanings(bool is_study, std::vector<MeasureEntry>& measures) {
  std::set<std::string> names;
  for (const MeasureEntry& entry : measures) names.insert(entry.name);
  for (MeasureEntry& entry : measures) {
    MeasureMeaning& meaning = entry.meaning = former_meaning(entry.name, names);
    if (is_study && (entry.name.starts_with("up(member") || entry.name == "up(newcomer)"))
      meaning.role = MetricRole::members;
    for (const std::string word : kStoredStatistics)
      if (entry.name.starts_with(word + "("))
        meaning.statistic = stored_value<Statistic>(word, kStoredStatistics);
    if (meaning.counts_nodes()) continue;
    for (const auto& [name, role] : kFormerRoles)
      if (name == entry.name || name == meaning.subject) meaning.role = role;
  }
}

}  // namespace

void write_meanings(SQLite::Database& db, const std::vector<MeasureEntry>& measures) {
  SQLite::Statement row(db, "INSERT INTO meaning VALUES (?, ?, ?, ?, ?, NULLIF(?, ''), NULLIF(?, ''))");
  for (std::size_t m = 0; m < measures.size(); ++m) {
    const MeasureMeaning& meaning = measures[m].meaning;
    row.bind(1, static_cast<std::int64_t>(m));
    row.bind(2, kStoredKinds[static_cast<std::size_t>(meaning.kind)]);
    row.bind(3, meaning.subject);
    row.bind(4, meaning.operation);
    row.bind(5, kStoredRoles[static_cast<std::size_t>(meaning.role)]);
    row.bind(6, meaning.main ? kStoredDirections[static_cast<std::size_t>(*meaning.main)] : "");
    row.bind(7, meaning.statistic ? kStoredStatistics[static_cast<std::size_t>(*meaning.statistic)] : "");
    row.exec();
    row.reset();
  }
}

void rename_former_percentiles(Prepared& prepared) {
  const std::string& version = prepared.version;
  if (!version.starts_with("0.") || version.size() < 4 || version[3] != '.' || version[2] >= '6') return;
  for (std::uint32_t m = 0; m < prepared.measures.size(); ++m) {
    MeasureEntry& entry = prepared.measures[m];
    const bool is_of_clients = entry.meaning.kind == MeasureKind::latency ||
                               (entry.name.ends_with(".response)") && !entry.name.contains("(service."));
    if (!is_of_clients || entry.name.starts_with("mean(")) continue;
    prepared.measure_by_name.erase(entry.name);
    entry.name = name_of_answers(entry.name);
    if (!entry.spanish.empty()) entry.spanish += " (con éxito)";
    prepared.measure_by_name.emplace(entry.name, m);
  }
}

void read_meanings(SQLite::Database& db, bool is_study, std::vector<MeasureEntry>& measures) {
  if (!db.tableExists("meaning")) return restore_meanings(is_study, measures);
  SQLite::Statement rows(db, "SELECT * FROM meaning");
  const auto text = [&](int column) {
    return column < rows.getColumnCount() ? rows.getColumn(column).getString() : "";
  };
  while (rows.executeStep()) {
    const auto m = static_cast<std::size_t>(rows.getColumn(0).getInt64());
    if (m >= measures.size()) continue;
    measures[m].meaning = {stored_value<MeasureKind>(text(1), kStoredKinds), text(2), text(3),
                           stored_value<MetricRole>(text(4), kStoredRoles)};
    if (!text(5).empty()) measures[m].meaning.main = stored_value<Better>(text(5), kStoredDirections);
    if (!text(6).empty()) measures[m].meaning.statistic = stored_value<Statistic>(text(6), kStoredStatistics);
  }
}

}  // namespace netsplit::batch::storing
