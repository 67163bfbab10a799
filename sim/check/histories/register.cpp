#include "sim/check/histories/register.hpp"

#include <algorithm>
#include <utility>

#include "sim/check/clients.hpp"
#include "sim/check/measured.hpp"
#include "sim/check/registers/keys.hpp"
#include "sim/check/registers/sequential.hpp"
#include "sim/check/registers/sessions.hpp"
#include "sim/check/registers/staleness.hpp"

namespace netsplit {

std::vector<RegisterOperation> register_operations(const HistoryView& view) {
  using Kind = RegisterOperation::Kind;
  std::vector<RegisterOperation> all;
  view.for_each([&](const Operation& o) {
    const Kind kind = o.is(Kind::put) ? Kind::put : Kind::get;
    all.push_back({kind, o.id, o.key, kind == Kind::put ? o.argument : o.result, o.outcome, o.invoked_at,
                   o.ended_at, o.client});
  });
  return all;
}

namespace {

bool is_acknowledged_put(const Operation& o) {
  return o.is(RegisterOperation::Kind::put) && o.acknowledged();
}
bool is_lost_put(const Operation& o) { return is_acknowledged_put(o) && o.discarded; }
bool is_put_of_replaced_primary(const Operation& o) {
  return o.is_by_replaced_primary && is_acknowledged_put(o);
}

HistoryFinding find_missing_writes(const HistoryView& view, const CheckLimits&) {
  std::vector<OperationId> missing;
  view.for_each([&](const Operation& o) {
    if ((o.is_absent || is_lost_put(o)) && view.counts(o.id)) missing.push_back(o.id);
  });
  return {std::ssize(missing), missing};
}

HistoryFinding find_missing_period(const HistoryView& view, const CheckLimits&) {
  constexpr Duration kLongestGap = std::chrono::seconds{5};
  std::vector<SimTime> times;
  view.for_each([&](const Operation& o) {
    if ((o.is_absent || is_lost_put(o)) && view.counts(o.id)) times.push_back(o.ended);
  });
  std::sort(times.begin(), times.end());
  Duration sum{0};
  for (std::size_t i = 1; i < times.size(); ++i)
    if (times[i] - times[i - 1] <= kLongestGap) sum += times[i] - times[i - 1];
  return {sum.count()};
}

bool is_register_put(const Operation& o) { return o.is(RegisterOperation::Kind::put); }

HistoryFinding find_write_outage(const HistoryView& view, const CheckLimits&) {
  return find_outage(view, is_register_put);
}

HistoryFinding find_read_outage(const HistoryView& view, const CheckLimits&) {
  return find_outage(view, std::not_fn(is_register_put));
}

HistoryFinding find_write_stall(const HistoryView& view, const CheckLimits&) {
  return find_stall(view, is_register_put);
}

/// Leaves out what the run does not count, and shows the first that is left.
template <class Offence>
HistoryFinding finding_of(const HistoryView& view, const std::vector<Offence>& offences,
                          std::vector<OperationId> (*shown)(const Offence&)) {
  HistoryFinding finding;
  for (const Offence& offence : offences) {
    if (!view.counts(offence.get)) continue;
    if (finding.offenders.empty()) finding.shown = shown(offence);
    finding.offenders.push_back(offence.get);
  }
  std::erase(finding.shown, kNoOperation);
  finding.value = static_cast<std::int64_t>(finding.offenders.size());
  return finding;
}

HistoryFinding find_stale_reads(const HistoryView& view, const CheckLimits&) {
  std::vector<ReadAge> stale = ages_of_reads(register_operations(view));
  std::erase_if(stale, [](const ReadAge& age) { return age.versions_behind == 0; });
  return finding_of<ReadAge>(
      view, stale, [](const ReadAge& age) { return std::vector{age.written, age.replaced, age.get}; });
}

HistoryFinding find_non_monotonic_reads(const HistoryView& view, const CheckLimits&) {
  return finding_of<BrokenGuarantee>(view, non_monotonic_reads(register_operations(view)),
                                     [](const BrokenGuarantee& broken) { return broken.shown; });
}

HistoryFinding find_missing_own_writes(const HistoryView& view, const CheckLimits&) {
  return finding_of<BrokenGuarantee>(view, reads_without_own_writes(register_operations(view)),
                                     [](const BrokenGuarantee& broken) { return broken.shown; });
}

std::vector<std::int64_t> versions_behind(const HistoryView& view) {
  std::vector<std::int64_t> all;
  for (const ReadAge& age : ages_of_reads(register_operations(view)))
    if (view.counts(age.get)) all.push_back(age.versions_behind);
  return all;
}

/// That some operations, shown, have no explanation. With the end of their last get they have none.
HistoryFinding unexplained(std::span<const RegisterOperation> operations, std::vector<OperationId> shown) {
  const RegisterOperation* last = nullptr;
  for (const RegisterOperation& o : operations) {
    const bool is_shown = std::find(shown.begin(), shown.end(), o.id) != shown.end();
    if (is_shown && !is_put(o) && (last == nullptr || last->ended_at < o.ended_at)) last = &o;
  }
  HistoryFinding finding{0};
  if (last != nullptr) finding.offenders.push_back(last->id);
  finding.shown = std::move(shown);
  return finding;
}

HistoryFinding find_order(const HistoryView& view, const CheckLimits& limits) {
  const std::vector<RegisterOperation> operations = register_operations(view);
  const auto result = check_linearizable(operations, limits.most_configurations);
  if (result.verdict == Linearizable::undecided) return {};
  if (result.verdict == Linearizable::yes) return {1};
  return unexplained(operations, smallest_unexplained(operations, limits.most_configurations));
}

/// What is linearizable is sequentially consistent, and sooner found out.
HistoryFinding find_order_by_client(const HistoryView& view, const CheckLimits& limits) {
  const std::vector<RegisterOperation> operations = register_operations(view);
  if (check_linearizable(operations, limits.most_configurations).verdict == Linearizable::yes) return {1};
  const Linearizable verdict = check_sequential(operations, limits.most_configurations);
  if (verdict == Linearizable::undecided) return {};
  if (verdict == Linearizable::yes) return {1};
  return unexplained(operations, unsequential_part(operations, limits.most_configurations));
}

HistoryFinding find_causes(const HistoryView& view, const CheckLimits&) {
  const std::vector<RegisterOperation> operations = register_operations(view);
  const Linearizable verdict = check_causal(operations);
  if (verdict == Linearizable::undecided) return {};
  if (verdict == Linearizable::yes) return {1};
  return unexplained(operations, uncausal_part(operations));
}

/// As RegisterOperation::Kind.
constexpr KnownOperation kPutAndGet[] = {
    {.name = "put", .says = {"{0} writes {1}", "{0} escribe {1}"}},
    {.name = "get", .reads = true, .says = {"{0} reads {1}", "{0} lee {1}"}}};

constexpr std::uint8_t kOfPuts = 0, kOfGets = 1;

constexpr std::string_view kLostWrites = "writes.acknowledged-lost";

constexpr HistoryMetric kMetricsOfRegister[] = {
    {.name = "writes.acknowledged",
     .spanish = "escrituras confirmadas",
     .says = {"writes acknowledged to their clients", "escrituras confirmadas a sus clientes"},
     .better = Better::more,
     .counts = is_acknowledged_put},
    {.name = kLostWrites,
     .spanish = "escrituras confirmadas perdidas",
     .says = {"confirmed writes that a server discarded or that lost to an earlier write; excludes writes "
              "erased by a restart (see reads.stale)",
              "escrituras confirmadas que un servidor descartó o que perdieron frente a una anterior; no "
              "incluye las que borra un reinicio (véase reads.stale)"},
     .better = Better::less,
     .counts = is_lost_put,
     .offence = {"{0} drops a confirmed write from client {1} (value {3} for key {2})",
                 "{0} descarta una escritura confirmada del cliente {1} (valor {3}, clave {2})"},
     .harm = Harm::lost_data,
     .role = MetricRole::lost_writes,
     .judges = kOfPuts},
    {.name = "writes.missing",
     .spanish = "escrituras que faltan",
     .says = {"confirmed writes that were discarded or that the store lacks, at the end",
              "escrituras confirmadas que se descartaron o que le faltan al almacén, al final"},
     .better = Better::less,
     .check = find_missing_writes,
     .offence = {"a confirmed write from client {1} is missing at the end (value {3} for key {2})",
                 "al final falta una escritura confirmada del cliente {1} (valor {3}, clave {2})"},
     .harm = Harm::lost_data,
     .role = MetricRole::missing_writes,
     .judges = kOfPuts},
    {.name = "writes.missing-period",
     .spanish = "periodo de escrituras que faltan",
     .says =
         {"time in which the missing writes were confirmed, without gaps over 5 s, at the end",
          "tiempo en que se confirmaron las escrituras que faltan, sin los huecos de más de 5 s, al final"},
     .check = find_missing_period,
     .harm = Harm::none,
     .unit = Unit::duration,
     .judges = kOfPuts},
    {.name = "writes.second-primary",
     .spanish = "escrituras en otro primario",
     .says = {"writes that a primary confirmed after its successor had confirmed one",
              "escrituras que confirmó un primario cuando su sucesor ya había confirmado alguna"},
     .better = Better::less,
     .counts = is_put_of_replaced_primary,
     .offence = {"a replaced primary confirms a write from client {1} (value {3} for key {2})",
                 "un primario ya sustituido confirma una escritura del cliente {1} (valor {3}, clave {2})"},
     .harm = Harm::violation,
     .role = MetricRole::second_writer,
     .judges = kOfPuts},
    {.name = "writes.outage",
     .spanish = "tiempo sin escrituras",
     .says = {"time in which writes waited or failed and none succeeded, at the end",
              "tiempo en que las escrituras esperaron o fallaron sin que ninguna tuviera éxito, al final"},
     .better = Better::less,
     .check = find_write_outage,
     .offence = {"an outage begins with a write from client {1}",
                 "la interrupción empieza con una escritura del cliente {1}"},
     .harm = Harm::none,
     .role = MetricRole::write_outage,
     .unit = Unit::duration,
     .judges = kOfPuts},
    {.name = "writes.stalled",
     .spanish = "escrituras detenidas",
     .says =
         {"whether writes waited or failed for 5 s or more and none succeeded afterwards, at the end",
          "si las escrituras esperaron o fallaron durante 5 s o más y después ninguna tuvo éxito, al final"},
     .better = Better::less,
     .type = ValueType::flag,
     .check = find_write_stall,
     .offence = {"no write succeeds after one from client {1} begins",
                 "ninguna escritura tiene éxito desde que empieza una del cliente {1}"},
     .harm = Harm::none,
     .role = MetricRole::write_outage,
     .judges = kOfPuts},
    {.name = "reads.outage",
     .spanish = "tiempo sin lecturas",
     .says = {"time in which reads waited or failed and none succeeded, at the end",
              "tiempo en que las lecturas esperaron o fallaron sin que ninguna tuviera éxito, al final"},
     .better = Better::less,
     .check = find_read_outage,
     .offence = {"an outage begins with a read from client {1}",
                 "la interrupción empieza con una lectura del cliente {1}"},
     .harm = Harm::none,
     .unit = Unit::duration,
     .judges = kOfGets},
    {.name = "reads.stale",
     .spanish = "lecturas antiguas",
     .says = {"reads that certainly returned an old value, at the end",
              "lecturas que con certeza devolvieron un valor antiguo, al final"},
     .better = Better::less,
     .check = find_stale_reads,
     .offence = {"{1} reads {5} under key {2}, which had been replaced",
                 "{1} lee {5} en la clave {2}, un valor ya sustituido"},
     .role = MetricRole::anomalies,
     .amount = {"{} {0:read is|reads are} stale",
                "{} {0:lectura devuelve|lecturas devuelven} un valor antiguo"},
     .judges = kOfGets},
    {.name = "reads.versions-behind",
     .spanish = "versiones de retraso",
     .says = {"how many writes had certainly replaced what a read returned, at the end",
              "cuántas escrituras habían sustituido con certeza lo que devolvió una lectura, al final"},
     .better = Better::less,
     .measure = versions_behind},
    {.name = "reads.non-monotonic",
     .spanish = "lecturas no monótonas",
     .says =
         {"reads that certainly returned an older value than their client had read before, at the end",
          "lecturas que con certeza devolvieron un valor anterior a otro que su cliente ya había leído, al "
          "final"},
     .better = Better::less,
     .check = find_non_monotonic_reads,
     .offence = {"{1} reads {5} under key {2}, after it had read a newer value",
                 "{1} lee {5} en la clave {2}, tras haber leído un valor más nuevo"},
     .judges = kOfGets},
    {.name = "reads.missing-own-write",
     .spanish = "lecturas sin la escritura propia",
     .says =
         {"reads that certainly returned an older value than their client had written, at the end",
          "lecturas que con certeza devolvieron un valor anterior al que su cliente había escrito, al final"},
     .better = Better::less,
     .check = find_missing_own_writes,
     .offence = {"{1} reads {5} under key {2}, though it had written a newer value",
                 "{1} lee {5} en la clave {2}, aunque había escrito un valor más nuevo"},
     .judges = kOfGets},
    {.name = "register.linearizable",
     .spanish = "registro linealizable",
     .says = {"whether the history is linearizable, at the end", "si el historial es linealizable, al final"},
     .better = Better::more,
     .type = ValueType::flag,
     .check = find_order,
     .may_be_undecided = true,
     .offence = {"{1} reads {5} under key {2}, which no order of the operations explains",
                 "{1} lee {5} en la clave {2}, y ningún orden lo explica"},
     .amount = {"the history is not linearizable", "el historial no es linealizable"}},
    {.name = "register.sequential",
     .spanish = "registro secuencialmente consistente",
     .says = {"whether the history of all keys is sequentially consistent, at the end",
              "si el historial de todas las claves es secuencialmente consistente, al final"},
     .better = Better::more,
     .type = ValueType::flag,
     .check = find_order_by_client,
     .may_be_undecided = true,
     .offence = {"{1} reads {5} under key {2}, and no order fits what each client saw",
                 "{1} lee {5} en la clave {2}, y ningún orden encaja con lo que vio cada cliente"}},
    {.name = "register.causal",
     .spanish = "registro causalmente consistente",
     .says = {"whether the history of all keys is causally consistent, at the end",
              "si el historial de todas las claves es causalmente consistente, al final"},
     .better = Better::more,
     .type = ValueType::flag,
     .check = find_causes,
     .may_be_undecided = true,
     .offence = {"{1} reads {5} under key {2}, though it had seen what came after a newer value",
                 "{1} lee {5} en la clave {2}, aunque había visto lo que siguió a un valor más nuevo"}}};

}  // namespace

std::optional<LostWrite> Measured::first_lost_write() const {
  const std::size_t metric = plan_->vocabulary->metric(kLostWrites);
  if (metric == plan_->vocabulary->metrics().size()) return {};
  const Operation* o = first_offender(metric);
  if (o == nullptr) return {};
  return LostWrite{o->id,    o->key,          o->argument,       o->client,
                   o->ended, o->discarded_by, o->discarded_time, o->discarded_event};
}

std::vector<RegisterOperation> Measured::register_history(std::size_t history) const {
  return register_operations(HistoryView(operations_, history));
}

namespace histories {
HistoryKind register_history() { return {"register", kPutAndGet, kMetricsOfRegister, true}; }
}  // namespace histories

}  // namespace netsplit
