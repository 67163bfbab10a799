// What the clients of a database saw in a run, and the words for it.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/comparison.hpp"
#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/product.hpp"

namespace netsplit::advice {
namespace {

constexpr const char *kPromotions = "count(promote)", *kSplitVotes = "count(split-vote)",
                     *kMedianWrite = "p50(register.latency)", *kStaysOut = "count(stay-out)",
                     *kEmptyStarts = "count(starts-empty)";

constexpr Duration kFirstWrites = std::chrono::seconds{3};
/// For Outcome::loses_all: an ending, and a clause.
constexpr Text kAllLost{"all data since the last snapshot lost",
                        "perdidos todos los datos desde la última instantánea"},
    kLosesAll{"all data since the last snapshot {2:is|can be} lost",
              "{2:se pierden|pueden perderse} todos los datos desde la última instantánea"};

constexpr std::string_view kDatabaseEndingKeys[] = {"no-failover", "failover",      "accepted-loss",
                                                    "split-vote",  "awaits-repair", "no-primary",
                                                    "writes-lost", "still-split"};
/// By Ending. The gaps are the outage and the loss.
constexpr Text kDatabaseEndings[] = {{"no failover", "sin relevo"},
                                     {"failover, no writes for {0}", "relevo, {0} sin escrituras"},
                                     {"{1} of lost writes", "{1} de escrituras perdidas"},
                                     {"a split vote", "un voto dividido"},
                                     {"down until repaired", "parada hasta la reparación"},
                                     {"no primary", "sin primario"},
                                     {"{1} of lost writes", "{1} de escrituras perdidas"},
                                     {"two lasting primaries", "dos primarios permanentes"}};
constexpr Text kOnlyOutage{"no writes for {0}", "{0} sin escrituras"},
    kTwoWriters{"two writers and a loss of {1}", "dos primarios y una pérdida de {1}"};
/// The same as clauses. The third gap says whether it is certain.
constexpr Text kLosesWrites{"up to {1} of confirmed writes {2:are|can be} lost",
                            "{2:se pierden|pueden perderse} hasta {1} de escrituras confirmadas"};
constexpr Text kDatabaseConsequences[] = {
    {"writes continue", "las escrituras continúan"},
    {"a failover {2:stops|can stop} writes for up to {0}",
     "un relevo {2:detiene|puede detener} las escrituras hasta {0}"},
    kLosesWrites,
    {"a split vote {2:stops|can stop} writes until the fault is repaired",
     "un voto dividido {2:detiene|puede detener} las escrituras hasta que se repare el fallo"},
    {"writes {2:stop|can stop} until the fault is repaired",
     "las escrituras {2:se detienen|pueden detenerse} hasta que se repare el fallo"},
    {"the database {2:is|can be} left without a primary",
     "la base de datos {2:se queda|puede quedarse} sin primario"},
    kLosesWrites,
    {"two primaries {2:remain|can remain} after the fault has ended",
     "{2:quedan|pueden quedar} dos primarios cuando termina el fallo"}};
constexpr Text kWritesPause{"writes {2:stop|can stop} for up to {0}",
                            "las escrituras {2:se detienen|pueden detenerse} hasta {0}"},
    kBothWrite{
        "two primaries {2:accept|can accept} writes for up to {3}, and up to {1} of confirmed writes are then lost",
        "dos primarios {2:aceptan|pueden aceptar} escrituras durante un máximo de {3}, y se pierden hasta {1} de escrituras confirmadas"};
/// These add Outcome::needs_copy to an ending, and to a clause.
constexpr Text kAndNeedsCopy{"{}, then one replica fewer", "{}, y después una réplica menos"},
    kAndStaysOut{
        "{0}, and the former primary {1:stays|can stay} out of the cluster until you run patronictl reinit",
        "{0}, y el antiguo primario {1:queda|puede quedar} fuera del clúster hasta que ejecute patronictl reinit"};
constexpr Text kDatabaseRanks[] = {
    {"no failover", "sin relevo"},
    {"a failover", "un relevo"},
    {"an accepted loss, a lost replica, or a long outage",
     "pérdida admisible, réplica perdida o parada larga"},
    {"no primary at the end", "sin primario al final"},
    {"too many writes lost, or still split", "pérdida excesiva o división permanente"}};
constexpr Text kDatabaseMissed[] = {
    {"the loss of a host or zone stops writes for up to {}",
     "la pérdida de una máquina o de una zona detiene las escrituras hasta {}"},
    {"a pause of {} can cause a failover", "una pausa de {} puede causar un relevo"},
    {"a cut of {} can cause a failover", "un corte de {} puede causar un relevo"}};
constexpr Text kDatabaseSplitKinds[] = {{"two writers", "dos primarios que escriben"},
                                        {"too many lost writes", "demasiadas escrituras perdidas"},
                                        {"two lasting primaries", "dos primarios permanentes"}};
constexpr Text kAllAvailable[1] = {};

constexpr Terms kDatabaseTerms{
    .ending_keys = kDatabaseEndingKeys,
    .ranks = kDatabaseRanks,
    .trial = {"{0}. The fault is placed at {1}. The primary is {2}.",
              "{0}. El fallo se sitúa en «{1}». El primario es «{2}»."},
    .keeps_in_pause = {"a pause of {} causes no failover", "una pausa de {} no causa ningún relevo"},
    .keeps_in_cut = {"a cut of {} causes no failover", "un corte de {} no causa ningún relevo"},
    .pause_kept = {"a pause that causes no failover", "una pausa que no causa un relevo"},
    .cut_kept = {"a cut that causes no failover", "un corte que no causa un relevo"},
    .beyond_limit = {"a failover can follow", "puede haber un relevo"},
    .interrupts = {"{}, but it can stop writes for {}", "{}, pero puede detener las escrituras durante {}"},
    .outage = {"no writes for {}", "{} sin escrituras"},
    .endless_outage = {"down until repaired", "parada hasta la reparación"},
    .split_kinds = kDatabaseSplitKinds,
    .missed = kDatabaseMissed,
    .repairs =
        {"An outage that lasts as long as its fault counts as {1}, and one that outlasts the run as {0}",
         "Una parada que dura tanto como su fallo cuenta como {1}, y una que sigue al final de la ejecución, como {0}"},
    .minutes_a_year = {"Minutes a year without writes", "Minutos al año sin escrituras"},
    .untested = {"proxies and a replica's lag under load",
                 "los proxies y el retraso de las réplicas con carga"},
    .unavailable = kAllAvailable,
    .settings_file = {"the settings files", "los archivos de ajustes"},
    .timeout = "",
    .settings_key = "lines",
    .loses = {"One fault loses the confirmed writes of at most {}.",
              "Un fallo hace perder como mucho {} de escrituras confirmadas."},
    .loses_none = {"No tested fault loses a confirmed write.",
                   "Ningún fallo probado hace perder escrituras confirmadas."},
    .without_failover =
        {"After a crash of the primary, no other server confirmed writes. If only a long timer held the failover back, a longer fault can still cause one, and lose writes. ",
         "Tras una caída del primario, ningún otro servidor confirmó escrituras. Si solo un plazo largo impidió el relevo, un fallo más largo aún puede causarlo y perder escrituras. "},
    .tested_settings = {"the tested timers", "los plazos probados"}};

constexpr Terms kRedisTerms = [] {
  Terms terms = kDatabaseTerms;
  terms.untested = {
      "proxies, a replica's lag under load, and large data, which lengthens a failover",
      "los proxies, el retraso de las réplicas con carga y muchos datos, que alargan un relevo"};
  return terms;
}();

constexpr Text kNotForDatabases{"this flag does not apply to a database",
                                "esta opción no vale para una base de datos"};
constexpr Field kMembershipFields[] = {
    Field::zone,     Field::surge,     Field::lease_zone, Field::discovery,  Field::seed_nodes,
    Field::workload, Field::min_ready, Field::roles,      Field::expendable, Field::sharding};

/// Neither a long pause nor the defaults excuse a lost write. The failover depends on the phases of two
/// loops.
constexpr Rules kDatabaseRules{.has_brief_commands = true,
                               .has_primary = true,
                               .refused_fields = kMembershipFields,
                               .refusal = kNotForDatabases};

constexpr Text kAlwaysLoses{"Redis replicates asynchronously, so no setting prevents all loss. ",
                            "Redis replica de forma asíncrona, así que ningún ajuste evita toda pérdida. "},
    kAcceptLoss{"If you accept this loss, {}. ", "Si acepta esta pérdida, {}. "},
    kShorterLag{
        "With a smaller {}, from 4s on, netsplit tries a shorter min-replicas-max-lag. ",
        "Con un valor menor de {}, a partir de 4s, netsplit prueba un min-replicas-max-lag más corto. "},
    kUnboundedLoss{"The loss grows with the length of the fault. ",
                   "La pérdida crece con la duración del fallo. "},
    kThirdServer{"To limit it, add a third server. ", "Para acotarla, añada un tercer servidor. "},
    kServerGivesBoth{"A third server gives both a failover and a bounded loss. ",
                     "Un tercer servidor permite a la vez el relevo y una pérdida acotada. "},
    kSitesGiveBoth{
        "Three sites give both a failover and a bounded loss, if each has fewer than half of the servers. ",
        "Tres sedes permiten a la vez el relevo y una pérdida acotada, si cada una tiene menos de la mitad de los servidores. "},
    kOneSentinel{
        "You have one sentinel. If its host fails, nobody promotes a replica. Run three {0} on three hosts ({1}). ",
        "Tiene un solo centinela. Si falla su máquina, nadie promueve una réplica. Ponga tres {0} en tres máquinas ({1}). "},
    kOneEtcdMember{
        "You have one etcd member. If its host fails, no server can hold the leader key. Run three {0} on three hosts ({1}). ",
        "Tiene un solo miembro de etcd. Si falla su máquina, ningún servidor puede tener la clave de líder. Ponga tres {0} en tres máquinas ({1}). "},
    kNoFence{
        "With failover=automatic, repmgrd promotes a replica without waiting for the old primary to stop. With manual, the default, you must promote one by hand. Patroni can prevent two primaries{}. ",
        "Con failover=automatic, repmgrd promueve una réplica sin esperar a que pare el antiguo primario. Con manual, el valor por defecto, hay que promoverla a mano. Patroni puede evitar que haya dos primarios{}. "},
    kThirdMachine{"Run three {0} on three hosts ({1}), or fail over by hand. ",
                  "Ponga tres {0} en tres máquinas ({1}) o haga el relevo a mano. "},
    kThirdSite{
        "The {0} need three sites, each with fewer than half of them ({1}). Without a third site, switch sites by hand. ",
        "Los {0} necesitan tres sedes, cada una con menos de la mitad ({1}). Sin una tercera sede, cambie de sede a mano. "};

/// A run whose only lasting harm is the server that needs a copy has the words of a failover.
Ending worded_ending(const Outcome& outcome) {
  return outcome.ending == Ending::degraded && !outcome.lost ? Ending::recovered : outcome.ending;
}

/// A worse ending is the news of its run.
bool names_copy(const Outcome& outcome) { return outcome.needs_copy && outcome.ending == Ending::degraded; }

}  // namespace

Database::Database(const Text& arbiter_noun)
    : Subject({kDatabaseTerms, kDatabaseRules, shipped_database_faults(), kHostPlaceholders, arbiter_noun}) {}

const Terms& Database::terms_for(const Study& study) const {
  return study.system == kRedis ? kRedisTerms : terms();
}

Duration Database::quiet_time(const Blueprint& blueprint) const {
  // A sentinel ignores failures for so long after a pause.
  Duration quiet = std::chrono::seconds{30};
  for (const Group& group : blueprint.scenario.groups)
    for (const StackEntry& entry : group.stack)
      if (const auto reaction = reaction_of(entry, group, blueprint.seed))
        quiet = std::max(quiet, reaction->within);
  return quiet;
}

std::vector<std::string> Database::measures(const Study& study) const {
  const auto [began, ended] = fault_measures(study.trials.front());
  std::vector<std::string> all{kPromotions,
                               kMedianWrite,
                               began,
                               ended,
                               "writes.missing",
                               "writes.missing-period",
                               "writes.second-primary",
                               "probe.outage",
                               "two-primaries",
                               "two-primaries.seconds",
                               "no-primary",
                               "no-primary.after",
                               "no-primary.seconds"};
  if (study.system == kRedis) all.insert(all.end(), {kSplitVotes, kEmptyStarts});
  if (study.system == kPostgres) all.emplace_back(kStaysOut);
  return all;
}

Outcome Database::outcome(const MeasuredRun& run, const Trial& trial, const Study& study) const {
  const auto has = [&](std::string_view measure) { return run.value(measure) > 0; };
  const Fault& fault = study.faults[trial.fault];
  Outcome outcome{.left = trial.members,
                  .members = trial.members,
                  .has_stopped = has("no-primary"),
                  .outage = in_seconds(run.time("probe.outage")),
                  .has_two_writers = has("writes.second-primary")};
  if (has(kMedianWrite)) outcome.latency = in_seconds(run.time(kMedianWrite));
  const Duration lasted = run.fault_length(trial).value_or(Duration{0});
  outcome.lasted = run.fault_length(trial).transform(in_seconds);
  const Duration lost = std::max(run.time("writes.missing-period"), Duration{1});
  if (has("writes.missing")) outcome.lost = in_seconds(lost);
  // The clients begin within the first seconds, so such a loss reaches back to their first write.
  outcome.loses_all = has(kEmptyStarts) && outcome.lost && lost + kFirstWrites >= run.fault_start(trial);
  outcome.split = {has("two-primaries"), in_seconds(run.time("two-primaries.seconds"))};
  outcome.is_near_miss = has("two-primaries.seconds") && !outcome.lost;
  outcome.needs_copy = has(kPromotions) && has(kStaysOut);
  // Long timers delay an outage, which can then be short although only the repair ends it.
  const Duration lost_primary = run.time("no-primary.after");
  const bool has_no_primary_at_repair = lasted >= kLongestOutage && lost_primary < lasted &&
                                        lost_primary + run.time("no-primary.seconds") >= lasted;
  // The search lengthens plain pauses and cuts to find their limits.
  const bool awaits_repair = (run.time("probe.outage") >= kLongestOutage || has_no_primary_at_repair) &&
                             (fault.must_survive || fault.longest == Duration{0});
  if (!awaits_repair && (outcome.outage > 0 || has(kPromotions))) outcome.failover = outcome.outage;
  outcome.awaits_repair = awaits_repair || outcome.has_stopped;
  if (awaits_repair) outcome.outage = std::max(outcome.outage, in_seconds(study.times.repair));
  if (outcome.has_stopped) outcome.outage = in_seconds(study.times.full_restart);
  if (has("two-primaries")) outcome.ending = Ending::unsafe_at_end;
  else if (outcome.loses_all || (outcome.lost && lost > study.may_lose))
    outcome.ending = Ending::unsafe_for_a_while;
  else if (outcome.has_stopped) outcome.ending = Ending::stopped;
  else if (awaits_repair) outcome.ending = has(kSplitVotes) ? Ending::impaired : Ending::stalled;
  else if (outcome.lost || outcome.needs_copy) outcome.ending = Ending::degraded;
  else if (has(kPromotions)) outcome.ending = Ending::recovered;
  return outcome;
}

UserText Database::ending(const Outcome& outcome, const Study& study) const {
  Text text = kDatabaseEndings[static_cast<std::size_t>(worded_ending(outcome))];
  if (outcome.ending == Ending::unharmed && outcome.outage > 0) text = kOnlyOutage;
  if (outcome.has_two_writers &&
      (outcome.ending == Ending::unsafe_for_a_while || outcome.ending == Ending::degraded))
    text = kTwoWriters;
  if (outcome.loses_all && outcome.ending == Ending::unsafe_for_a_while) text = kAllLost;
  const UserText words =
      say(text, Wording::promised(outcome.outage, study), Wording::loss(outcome.lost, study));
  return names_copy(outcome) ? say(kAndNeedsCopy, words) : words;
}

std::string_view Database::ending_key(const Outcome& outcome) const {
  return names_copy(outcome) && !outcome.lost ? "needs-copy" : Subject::ending_key(outcome);
}

UserText Database::consequence(const Outcome& outcome, bool is_certain, const Study& study) const {
  Text clause = kDatabaseConsequences[static_cast<std::size_t>(worded_ending(outcome))];
  if (outcome.ending == Ending::unharmed && outcome.outage > 0) clause = kWritesPause;
  if (outcome.has_two_writers &&
      (outcome.ending == Ending::unsafe_for_a_while || outcome.ending == Ending::degraded))
    clause = kBothWrite;
  if (outcome.loses_all && outcome.ending == Ending::unsafe_for_a_while) clause = kLosesAll;
  const UserText words =
      say(clause, Wording::promised(outcome.outage, study), Wording::loss(outcome.lost, study), is_certain,
          Wording::split_time(outcome.split.seconds));
  return names_copy(outcome) ? say(kAndStaysOut, words, is_certain) : words;
}

UserText Database::harm(const Outcome& outcome, const Study& study) const {
  constexpr Text kLost{"{} of writes lost", "{} de escrituras perdidas"}, kBoth{"{}; {}", "{}; {}"},
      kOneFewer{"the former primary needs a reinit", "el antiguo primario necesita un reinit"};
  UserText text;
  if (outcome.ending == Ending::unsafe_at_end || outcome.ending == Ending::impaired || outcome.has_stopped)
    text = say(
        kDatabaseEndings[static_cast<std::size_t>(outcome.has_stopped ? Ending::stopped : outcome.ending)]);
  if (names_copy(outcome)) text = say(kOneFewer);
  if (!outcome.lost) return text;
  const UserText loss = say(outcome.loses_all ? kAllLost : kLost, Wording::loss(outcome.lost, study));
  return text.empty() ? loss : say(kBoth, text, loss);
}

UserText Database::manager(const Cluster& cluster) const {
  constexpr Text kSentinel{"a sentinel", "un centinela"},
      kAny{"the failover manager", "el gestor del relevo"};
  if (cluster.system == kRedis) return say(kSentinel);
  if (cluster.system == kRepmgr) return {"repmgrd", "repmgrd"};
  // Without a file, Patroni competes with repmgr.
  return cluster.product.empty() ? say(kAny) : UserText{"Patroni", "Patroni"};
}

CommitPath Database::commit_path(const Candidate& candidate) const {
  // The settings have a key only if its value is not the model's default.
  const config::Values& settings = candidate.settings.values;
  if (settings.contains("primary-replica.appendonly")) return CommitPath::only_memory;
  const bool waits =
      settings.contains(config::kSynchronousMode) && !settings.contains(config::kSynchronousCommit);
  return waits ? CommitPath::replicated : CommitPath::local;
}

std::string Database::needs(const Advice& advice, Language language) const {
  const Study& study = advice.study;
  const Assessment& focus = advice.rows[advice.focus];
  const config::FieldNames& names = study.names;
  if (study.system == kRepmgr)
    return format(language, kNoFence, names.is_command_line() ? " (review --system postgres)" : "");
  std::string text;
  const Text& only_one = study.system == kRedis ? kOneSentinel : kOneEtcdMember;
  const auto decides_alone = [&](const std::string& zone) {
    return 2 * std::ranges::count(study.arbiters, zone) >= std::ssize(study.arbiters);
  };
  if (focus.single_point && study.zones.size() > 1 && std::ranges::any_of(study.arbiters, decides_alone))
    text = format(language, kThirdSite, arbiters(), names.of(Field::arbiter_zones));
  else if (focus.single_point && !study.arbiters.empty() && study.arbiters.size() < 3)
    text = format(language, study.arbiters.size() == 1 ? only_one : kThirdMachine, arbiters(),
                  names.with_value(Field::arbiter_zones,
                                   fmt::format("{0},{0},{0}", printable(study.arbiters.front()))));
  if (study.system == kRedis && price_of_choice(advice))
    text +=
        format(language, study.members() == 2 && study.zones.size() == 1 ? kServerGivesBoth : kSitesGiveBoth);
  if (!focus.unsafe || !focus.lost) return text;
  if (study.system == kRedis) text += format(language, kAlwaysLoses);
  if (*focus.lost < in_seconds(kLongestOutage) / 2)
    return text +
           format(language, kAcceptLoss,
                  names.instruction(
                      Field::may_lose,
                      fmt::format("{}s", 5 * std::ceil(promised_loss(*focus.lost, study) / 5.0)))) +
           (study.system == kRedis && study.may_lose < std::chrono::seconds{4}
                ? format(language, kShorterLag, names.of(Field::may_lose))
                : "");
  return text + format(language, kUnboundedLoss) +
         (study.members() == 2 && study.system == kRedis ? format(language, kThirdServer) : "");
}

std::vector<UserText> Database::untested(const Advice& advice) const {
  constexpr Text kProxies{"Proxies, and two faults at once.", "Proxies y dos fallos a la vez."},
      kLoad{"A replica's lag under load. An asynchronous failover loses those writes too.",
            "El retraso de una réplica con carga. Un relevo asíncrono pierde también esas escrituras."},
      kEverySecond{
          "Redis's default appendfsync everysec. The runs write each change to the disk at once. A real host that crashes can lose about one more second.",
          "El appendfsync everysec que Redis usa por defecto. Las ejecuciones escriben cada cambio en el disco de inmediato. Una máquina real que cae puede perder cerca de un segundo más."},
      kLargeData{
          "Large data. A replica that needs a full copy then takes longer, so the outage and the loss can grow.",
          "Muchos datos. Una réplica que necesita una copia completa tarda entonces más, así que la parada y la pérdida pueden crecer."},
      kCancelled{
          "A commit that its client cancels while it waits for a replica. Others can read it, and a failover can lose it.",
          "Una transacción que su cliente cancela mientras espera a una réplica. Otros pueden leerla, y un relevo puede perderla."};
  std::vector<UserText> lines{say(kProxies), say(kLoad)};
  if (advice.study.system == kRedis) lines.insert(lines.end(), {say(kEverySecond), say(kLargeData)});
  if (advice.study.system == kPostgres) lines.push_back(say(kCancelled));
  if (advice.study.product.empty()) return lines;
  if (const config::Product product = config::read_product(advice.study.product);
      product.family == config::Family::patroni)
    lines.append_range(config::patroni_defects(product.version));
  return lines;
}

}  // namespace netsplit::advice
