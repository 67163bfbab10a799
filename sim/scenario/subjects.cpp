#include "sim/scenario/subjects.hpp"

#include "sim/base/comma_list.hpp"
#include "sim/base/text.hpp"
#include "sim/node/registry.hpp"
#include "sim/scenario/title.hpp"
#include "sim/scenario/verbs.hpp"

#include <algorithm>
#include <set>
#include <string_view>

namespace netsplit {
namespace {

struct Subject {
  /// Verbs, protocols, parameters and their values as scenarios write them, or the name of a scenario or of
  /// its folder ("crdt/"): one of them, or all that a "+" joins.
  std::string_view signs;
  Text words;
};

/// Topics that teachers search for. A synonym of one protocol or verb is declared there.
constexpr Subject kSubjects[] = {
    {"split+split-brain, cut+split-brain, split+primary-backup, cut+primary-backup",
     {"split brain", "cerebro dividido"}},
    {"skew, clock", {"clock skew, drift", "desfase de reloj, deriva"}},
    {"intrude, protection", {"security, attack, intruder", "seguridad, ataque, intruso"}},
    {"bank", {"saga, aggregate, CQRS, read side, DDD", "saga, agregado, lado de lectura"}},
    {"buyer",
     {"CRDT, eventual consistency, merge, optimistic, pessimistic, online shop such as eBay",
      "consistencia eventual, fusión, optimista, pesimista, tienda en línea como Mercado Libre"}},
    {"crdt/",
     {"CRDT, GCounter, PNCounter, ORSet, LWW register, eventual consistency, merge",
      "tipos de datos replicados, consistencia eventual, fusión"}},
    {"fallacies/", {"fallacy, myth", "falacia, mito"}},
    {"fallacies/head-of-line/", {"head-of-line blocking, Erlang, Elixir", "bloqueo de cabeza de línea"}},
    {"net-ticks, cookie", {"Erlang, Elixir", ""}},
    {"causal-broadcast", {"logical clock", "reloj lógico"}},
    {"tsae", {"summary vector, logical clock", "sumario, vector de resumen, reloj lógico"}},
    {"async", {"asynchronous replication", "replicación asíncrona, réplica asincrónica"}},
    {"sync, semi-sync", {"synchronous replication", "replicación síncrona, réplica sincrónica"}},
    {"kept-by",
     {"session, sticky session, session affinity, token", "sesión, afinidad de sesión, inicio de sesión"}},
    {"directory, resolver",
     {"name service, service discovery, DNS, EPMD", "servicio de nombres, descubrimiento de servicios"}},
    {"idle-timeout", {"passivation", "pasivación"}},
    {"lessons/scale-out, partitioning/one-writer", {"monolith, single server", "monolito, un solo servidor"}},
    {"lessons/scale-out, sharded-store", {"scale cube, scaling", "cubo de escalabilidad, escalar"}},
    {"lessons/cascade, lessons/health-checks, field/health-cascade, field/liveness-probe, field/retry-storm, "
     "field/two-layers-retry, actors/circuit-breaker",
     {"microservice", "microservicio"}},
    {"heartbeat, swim, nfd-s, net-ticks",
     {"failure detector, heartbeat, timeout", "detector de fallos, latidos, plazo"}},
    {"swim", {"cluster, membership", "clúster, pertenencia"}},
    {"sharding, sharded-store",
     {"sharding, shards, partitioning", "fragmentación, fragmentos, particionado"}},
    {"gossip, swim, tsae, status-news", {"gossip, epidemic, rumor", "rumores, epidemia"}},
    {"gossip, tsae, quorum-store", {"anti-entropy", "antientropía"}},
    {"quorum-store, static-quorum", {"quorum, consistency level", "quórum, nivel de consistencia"}},
    {"primary-replica, primary-backup",
     {"replication, failover, primary, leader", "replicación, relevo, primario, líder"}},
    {"load-balancer, autoscaler", {"scaling", "escalar"}},
    {"server, load", {"queueing, overload", "colas, sobrecarga"}},
    {"retry, retries, tries", {"retry, idempotence", "reintentos, idempotencia"}},
    {"actor, actors", {"actor model, mailbox, supervision, PID", "modelo de actores, buzón, supervisión"}},
    {"causal-broadcast, total-order-broadcast, reliable-broadcast",
     {"broadcast, causal order, total order", "difusión, orden causal, orden total"}},
    {"bandwidth", {"bandwidth, congestion", "ancho de banda, congestión"}},
    {"format", {"versioning, schema evolution", "versiones, evolución de esquemas"}},
};

using Signs = std::set<std::string, std::less<>>;

/// Names of members, texts in lists and values of params: what a file is made of. What it tells people, and
/// how it calls its steps, is not.
void gather(const Json& value, bool is_param, Signs& signs) {
  if (value.is_string() && is_param) signs.insert(value.text());
  if (value.is_array())
    for (const Json& item : value.items()) gather(item, true, signs);
  if (value.is_object())
    for (const JsonMember& member : value.members()) {
      signs.insert(member.key);
      gather(member.value, is_param, signs);
    }
}

/// Names of alternatives, such as protocols, strategies and variants, and texts. Objects have the names of
/// alternatives and those of parameters by turns.
void add_names(const Json& value, bool is_alternative, std::string& words) {
  if (value.is_string()) words.append(value.text()).append("; ");
  if (value.is_array())
    for (const Json& item : value.items()) add_names(item, true, words);
  if (!value.is_object()) return;
  for (const JsonMember& member : value.members()) {
    if (is_alternative) words.append(member.key).append("; ");
    add_names(member.value, !is_alternative, words);
  }
}

bool has_all(const Signs& signs, std::string_view joined) {
  while (!joined.empty()) {
    const std::size_t plus = std::min(joined.find('+'), joined.size());
    if (!signs.contains(joined.substr(0, plus))) return false;
    joined.remove_prefix(std::min(plus + 1, joined.size()));
  }
  return true;
}

}  // namespace

std::string parts_of(const Json& scenario) {
  std::string words;
  if (const Json* const variants = scenario.find("variants"); variants != nullptr && variants->is_object())
    for (const JsonMember& variant : variants->members()) {
      words.append(variant.key).append("; ");
      if (!variant.value.is_object()) continue;
      for (const char* const text : {"title", "about"}) {
        const UserText said = text_in(variant.value.find(text));
        words.append(said.en).append("; ").append(said.es).append("; ");
      }
      if (const Json* const set = variant.value.find("set")) add_names(*set, false, words);
    }
  if (const Json* const params = scenario.find("params")) add_names(*params, false, words);
  if (const Json* const nodes = scenario.find("nodes"); nodes != nullptr && nodes->is_object())
    for (const JsonMember& group : nodes->members())
      if (const Json* const stack = group.value.is_object() ? group.value.find("stack") : nullptr)
        add_names(*stack, true, words);
  return words;
}

std::string subjects_of(const std::string& name, const Json& scenario) {
  Signs signs = {name};
  for (std::size_t end = name.find('/'); end != std::string::npos; end = name.find('/', end + 1))
    signs.insert(name.substr(0, end + 1));
  // The names of groups are free: a group "shop" need not have the protocol of that name.
  if (const Json* const nodes = scenario.find("nodes"); nodes != nullptr && nodes->is_object())
    for (const JsonMember& group : nodes->members()) gather(group.value, false, signs);
  for (const char* const part : {"network", "timeline"})
    if (const Json* const value = scenario.find(part)) gather(*value, false, signs);
  if (const Json* const params = scenario.find("params")) gather(*params, true, signs);
  if (const Json* const variants = scenario.find("variants"); variants != nullptr && variants->is_object())
    for (const JsonMember& variant : variants->members())
      if (const Json* const set = variant.value.is_object() ? variant.value.find("set") : nullptr)
        gather(*set, true, signs);
  std::string words;
  static const Registry registry = make_registry();
  for (const auto& protocol : registry.all())
    if (signs.contains(protocol->name)) words.append(protocol->synonyms).append("; ");
  for (const VerbInfo& verb : verb_infos())
    if (signs.contains(verb.word)) words.append(verb.word).append(", ").append(verb.synonyms).append("; ");
  for (const Subject& subject : kSubjects) {
    const auto wanted = split_at_commas(subject.signs);
    if (std::any_of(wanted.begin(), wanted.end(),
                    [&](std::string_view sign) { return has_all(signs, sign); }))
      words.append(subject.words.en).append("; ").append(subject.words.es).append("; ");
  }
  if (const Json* const sources = scenario.find("sources"); sources != nullptr && sources->is_array())
    for (const Json& source : sources->items())
      if (source.is_string()) words.append(source.text()).append("; ");
  return words;
}

}  // namespace netsplit
