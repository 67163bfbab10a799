#include "sim/report/measures/measures.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <string_view>

#include "sim/base/shown_name.hpp"
#include "sim/check/clients.hpp"
#include "sim/check/vocabulary.hpp"
#include "sim/report/measures/event_measures.hpp"
#include "sim/report/measures/main_result.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kUpWithRole{"nodes with the role that are up in the end",
                           "nodos con el rol en marcha al final"};
constexpr Text kUpInTheEnd{"nodes of the group that are up in the end", "nodos del grupo en marcha al final"};

struct StatisticName {
  Statistic statistic;
  std::string_view name, spanish;
};
constexpr StatisticName kStatistics[] = {
    {Statistic::mean, "mean", "media"}, {Statistic::p50, "p50", "p50"},    {Statistic::p95, "p95", "p95"},
    {Statistic::p99, "p99", "p99"},     {Statistic::min, "min", "mínimo"}, {Statistic::max, "max", "máximo"}};

bool begins_with(std::string_view text, std::string_view prefix) {
  return text.substr(0, prefix.size()) == prefix;
}

/// An expectation says of the property whether it should be.
Better stated(const Expectations& plan, std::string_view property) {
  for (const Expectation& expectation : plan.expectations) {
    if (expectation.meant_to_fail || expectation.is_option) continue;
    if (plan.watches[expectation.watch].claim.text != property) continue;
    return expectation.mode == ExpectationSpec::Mode::never ? Better::less : Better::more;
  }
  return Better::neutral;
}

Better direction(const MetricInfo& metric, const Expectations& plan) {
  using Kind = MetricInfo::Kind;
  switch (metric.kind) {
    case Kind::ok: return Better::more;
    case Kind::failed:
    case Kind::unknown:
    case Kind::not_ok:
    case Kind::latency: return Better::less;
    case Kind::property:
    case Kind::property_seconds: {
      const Better says = stated(plan, plan.vocabulary->properties()[metric.of].name);
      return says == Better::neutral ? metric.better : says;
    }
    default: return metric.better;
  }
}

MeasureMeaning meaning_of(const MetricInfo& metric, const Vocabulary& vocabulary) {
  using Kind = MetricInfo::Kind;
  const auto of_state = [&](MeasureKind kind) {
    return MeasureMeaning{kind, vocabulary.properties()[metric.of].name, "", metric.role};
  };
  const auto of_history = [&](MeasureKind kind) {
    const HistoryInfo& history = vocabulary.histories()[metric.of];
    return MeasureMeaning{
        kind, history.kind,
        metric.operation == MetricInfo::kEveryOperation ? "" : history.operations[metric.operation],
        history.declared.role};
  };
  switch (metric.kind) {
    case Kind::property: return of_state(MeasureKind::state);
    case Kind::property_seconds: return of_state(MeasureKind::state_time);
    case Kind::property_after: return of_state(MeasureKind::time_until);
    case Kind::invoked: return of_history(MeasureKind::invoked);
    case Kind::ok: return of_history(MeasureKind::ok);
    case Kind::failed: return of_history(MeasureKind::failed);
    case Kind::unknown: return of_history(MeasureKind::unknown);
    case Kind::not_ok: return of_history(MeasureKind::not_ok);
    case Kind::latency: return of_history(MeasureKind::latency);
    default: break;
  }
  // A flag with a role, such as a stall, describes the end of the run.
  if (metric.type == ValueType::flag && metric.role != MetricRole::none)
    return {MeasureKind::state, metric.name, "", metric.role};
  return {.kind = metric.is_distribution() ? MeasureKind::statistic : MeasureKind::amount,
          .subject = metric.system,
          .role = metric.role};
}

/// A claim of the scenario reads it, or somebody asks for it.
bool is_asked_for(const std::string& name, const Expectations& plan, std::span<const std::string> wanted) {
  for (std::size_t e = 0; e < plan.expectations.size(); ++e)
    if (plan.reads(e, name)) return true;
  return std::any_of(wanted.begin(), wanted.end(), [&](const std::string& w) {
    return w == name || (!w.empty() && w.back() == ')' && w.find("(" + name + ")") != std::string::npos);
  });
}

/// The roles of a scenario's groups, in the order of the file; none if no two groups share one: then groups
/// say all that roles could.
std::vector<std::string> roles_over_groups(const Scenario& scenario) {
  std::vector<std::string> roles;
  bool is_shared = false;
  for (const Group& group : scenario.groups)
    for (const std::string& role : group.roles) {
      const bool known = std::find(roles.begin(), roles.end(), role) != roles.end();
      is_shared = is_shared || known;
      if (!known) roles.push_back(role);
    }
  return is_shared ? roles : std::vector<std::string>{};
}

std::vector<std::size_t> groups_with(const std::string& role, const Scenario& scenario) {
  std::vector<std::size_t> groups;
  for (std::size_t g = 0; g < scenario.groups.size(); ++g) {
    const auto& roles = scenario.groups[g].roles;
    if (std::find(roles.begin(), roles.end(), role) != roles.end()) groups.push_back(g);
  }
  return groups;
}

UserText owned(const Text& text) { return {std::string(text.en), std::string(text.es)}; }

MeasureSource source_of_up(std::string_view whose, std::string_view spanish, std::vector<std::size_t> groups,
                           const Text& help) {
  MeasureSource source;
  source.kind = MeasureSource::Kind::up;
  source.groups = std::move(groups);
  source.entry = {
      fmt::format("up({})", whose),        ValueType::number, Unit::none, true, Better::neutral, owned(help),
      fmt::format("{} en marcha", spanish)};
  return source;
}

void add_nodes_up(const Scenario& scenario, std::vector<MeasureSource>& sources) {
  for (const std::string& role : roles_over_groups(scenario)) {
    sources.push_back(source_of_up(fmt::format("role {}", role), fmt::format("rol {}", role),
                                   groups_with(role, scenario), kUpWithRole));
    sources.back().entry.meaning = {MeasureKind::up_with_role, role};
  }
  for (std::size_t g = 0; g < scenario.groups.size(); ++g) {
    const Group& group = scenario.groups[g];
    const bool has_members = std::ranges::any_of(
        group.stack, [](const StackEntry& layer) { return !layer.protocol->formed.field.empty(); });
    sources.push_back(source_of_up(group.name, group.name, {g}, kUpInTheEnd));
    sources.back().entry.meaning = {MeasureKind::up_in_group, group.name, "",
                                    has_members ? MetricRole::members : MetricRole::none};
  }
}

MeasureSource unanswered_source() {
  constexpr Text kHelp{"requests of running clients that have waited for 5 s or more, at the end",
                       "peticiones de clientes en marcha que llevan 5 s o más esperando, al final"};
  MeasureSource source;
  source.kind = MeasureSource::Kind::unanswered;
  source.entry = {"requests.still-waiting",
                  ValueType::number,
                  Unit::none,
                  true,
                  Better::less,
                  owned(kHelp),
                  "peticiones aún sin respuesta",
                  Harm::none,
                  {.role = MetricRole::unanswered}};
  return source;
}

std::int64_t long_waiting_requests(const Simulation& simulation) {
  const std::vector<HistoryInfo>& histories = simulation.judge().plan().vocabulary->histories();
  std::int64_t count = 0;
  simulation.judge().measured().operations().for_each([&](const Operation& request) {
    if (request.outcome != Outcome::invoke || simulation.now() - request.invoked < kShortestStall) return;
    const bool waits = simulation.judge().measured().operations().waited_until(request, simulation.now()) ==
                       simulation.now();
    if (waits && histories[request.history].declared.role != MetricRole::effects) ++count;
  });
  return count;
}

}  // namespace

const MeasureEntry* with_role(std::span<const MeasureEntry> measures, MetricRole role) {
  for (const MeasureEntry& entry : measures)
    if (entry.meaning.role == role) return &entry;
  return nullptr;
}

const MeasureEntry* sibling_of(std::span<const MeasureEntry> measures, const MeasureMeaning& meaning,
                               MeasureKind kind) {
  for (const MeasureEntry& entry : measures)
    if (entry.meaning.kind == kind && entry.meaning.subject == meaning.subject &&
        entry.meaning.operation == meaning.operation)
      return &entry;
  return nullptr;
}

UserText heading_of(const MeasureEntry& entry) {
  if (entry.name == kFalseSuspicions) return {"false suspicions", entry.spanish};
  std::string name = entry.name;
  if (entry.meaning.role == MetricRole::lost_writes)
    name = "confirmed writes lost" + (entry.meaning.subject.empty() ? "" : " in " + entry.meaning.subject);
  const auto open = name.find('(');
  if (open != std::string::npos && name.back() == ')')
    name = name.substr(open + 1, name.size() - open - 2) + " " + name.substr(0, open);
  for (char& c : name)
    if (c == '.' || c == '-') c = ' ';
  return {name, entry.spanish.empty() ? name : entry.spanish};
}

std::string name_of_answers(const std::string& name) {
  const std::size_t dot = name.rfind('.');
  return dot == std::string::npos ? name : std::string(name).insert(dot, ".ok");
}

std::optional<std::string> stem_of_seconds(std::string_view name) {
  constexpr std::string_view kSeconds = ".seconds";
  const std::size_t stem = name.rfind(kSeconds);
  if (stem == std::string_view::npos || stem + kSeconds.size() != name.size()) return {};
  return std::string(name.substr(0, stem));
}

std::string without_seconds(const std::string& name) { return stem_of_seconds(name).value_or(name); }

UserText state_name(const MeasureEntry& entry) {
  const std::string_view spanish = entry.spanish;
  const bool is_of_seconds = stem_of_seconds(entry.name).has_value() && spanish.ends_with(kSpanishSeconds);
  return shown_name(without_seconds(entry.name),
                    spanish.substr(0, spanish.size() - (is_of_seconds ? kSpanishSeconds.size() : 0)));
}

UserText plain_name(const MeasureEntry& entry) {
  const std::string english = heading_of({.name = without_seconds(entry.name)}).en;
  return {english, entry.spanish.empty() ? english : state_name(entry).es};
}

Harm harm_of(const MeasureEntry& entry) {
  if (entry.better != Better::less) return Harm::none;
  if (entry.harm != Harm::by_name) return entry.harm;
  const std::string name = without_seconds(entry.name);
  const bool is_state = entry.type == ValueType::flag || name != entry.name;
  const bool is_duplicate =
      name.ends_with("-twice") || (is_state && (name.starts_with("two-") || name.starts_with("double-")));
  if (is_duplicate || (entry.unit == Unit::money && !name.starts_with("cost."))) return Harm::violation;
  return name == kLostWrites ? Harm::lost_data : Harm::none;
}

bool is_doubling(const MeasureEntry& entry) {
  return harm_of(entry) == Harm::violation && entry.meaning.kind == MeasureKind::state_time;
}

std::int64_t parts_of(const MeasureEntry& entry) {
  constexpr std::int64_t kMillionths = 1'000'000;
  const bool is_mean_of_counts =
      entry.type == ValueType::number && entry.unit == Unit::none && begins_with(entry.name, "mean(");
  return is_mean_of_counts ? kMillionths : 1;
}

std::vector<MeasureSource> measure_sources(const Blueprint& blueprint, std::span<const std::string> wanted) {
  std::vector<MeasureSource> sources;
  const Expectations& plan = *blueprint.expectations;
  const auto& metrics = plan.vocabulary->metrics();
  for (std::size_t m = 0; m < metrics.size(); ++m) {
    const MetricInfo& metric = metrics[m];
    // A batch decides whether it stores these: see false_suspicions_source().
    if (metric.kind == MetricInfo::Kind::gauge &&
        metric.of == static_cast<std::size_t>(MessageCounter::false_suspicions))
      continue;
    // It searches all names, and few metrics need the answer.
    const auto is_asked = [&] { return is_asked_for(metric.name, plan, wanted); };
    // Older results files lack these metrics, and their batches must still continue.
    const bool is_recent = metric.name == "cost.hourly" || metric.kind == MetricInfo::Kind::not_ok;
    const bool is_slow = metric.at_end_only() && metric.role == MetricRole::none;
    const bool covers_systems = !metric.covered.empty();
    const bool is_of_answers = metric.failures == MetricInfo::Failures::left_out;
    if ((is_slow || is_recent || covers_systems || is_of_answers) && !is_asked()) continue;
    const Better better = direction(metric, plan);
    // The harm of each system has its own measure.
    const MeasureMeaning meaning =
        covers_systems || is_of_answers
            ? MeasureMeaning{metric.is_distribution() ? MeasureKind::statistic : MeasureKind::amount}
            : meaning_of(metric, *plan.vocabulary);
    if (!metric.is_distribution()) {
      const bool always_known =
          metric.kind != MetricInfo::Kind::property && metric.kind != MetricInfo::Kind::property_after &&
          !(metric.kind == MetricInfo::Kind::finding && plan.vocabulary->declared(metric).may_be_undecided);
      sources.push_back({MeasureSource::Kind::metric,
                         m,
                         {},
                         Statistic::mean,
                         {metric.name, metric.type, metric.unit, always_known, better, owned(metric.help),
                          metric.spanish, covers_systems ? Harm::none : metric.harm, meaning}});
      continue;
    }
    const bool is_of_network = metric.kind == MetricInfo::Kind::measure &&
                               metric.of <= static_cast<std::size_t>(NetworkMeasure::cpu_wait);
    const bool has_only_mean = is_of_network && !is_asked();
    for (const auto& [statistic, name, spanish] : kStatistics) {
      if (has_only_mean && statistic != Statistic::mean) continue;
      sources.push_back(
          {MeasureSource::Kind::statistic,
           m,
           {},
           statistic,
           {fmt::format("{}({})", name, metric.name), metric.type, metric.unit, false, better,
            owned(metric.help),
            metric.spanish.empty() ? std::string() : fmt::format("{}, {}", metric.spanish, spanish),
            Harm::by_name, meaning}});
      sources.back().entry.meaning.statistic = statistic;
    }
  }
  add_nodes_up(blueprint.scenario, sources);
  mark_main_result(*plan.vocabulary, sources);
  if (!plan.vocabulary->histories().empty()) sources.push_back(unanswered_source());
  for (const std::string& name : wanted) {
    const auto is_it = [&](const MeasureSource& source) { return source.entry.name == name; };
    if (auto source = event_source(name, blueprint); source && std::ranges::none_of(sources, is_it))
      sources.push_back(std::move(*source));
  }
  return sources;
}

MeasureSource false_suspicions_source() {
  MeasureSource source;
  source.kind = MeasureSource::Kind::false_suspicions;
  source.entry = {std::string(kFalseSuspicions), ValueType::number, Unit::none, false, Better::less,
                  owned(kFalseSuspicionsHelp),   "sospechas falsas"};
  return source;
}

std::optional<std::int64_t> measure(const MeasureSource& source, const Simulation& simulation) {
  const Measured& measured = simulation.judge().measured();
  switch (source.kind) {
    case MeasureSource::Kind::metric: {
      const auto value = measured.metric(source.of, simulation, simulation.now());
      if (!value) return {};
      return value->number;
    }
    case MeasureSource::Kind::statistic: {
      const auto whole = measured.statistic(source.of, source.statistic);
      const std::int64_t parts = parts_of(source.entry);
      if (whole == kNoAnswer.count()) return {};
      if (!whole || parts == 1) return whole;
      const double mean = measured.distribution(source.of).exact_mean();
      return std::llround(mean * static_cast<double>(parts));
    }
    case MeasureSource::Kind::spread: return measure_spread(source, simulation);
    case MeasureSource::Kind::unanswered: return long_waiting_requests(simulation);
    case MeasureSource::Kind::up: break;
    case MeasureSource::Kind::false_suspicions:
      return static_cast<std::int64_t>(simulation.counters().false_suspicions);
    default: return measure_event(source, simulation);
  }
  NodeRanges nodes;
  for (const std::size_t group : source.groups)
    nodes.push_back(simulation.blueprint().scenario.groups[group].nodes());
  std::int64_t up = 0;
  for (const NodeId node : nodes_of(nodes)) up += simulation.is_up(node) ? 1 : 0;
  return up;
}

}  // namespace netsplit::batch
