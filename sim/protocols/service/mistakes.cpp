// Finds the mistakes in a service's operations before a run: missing targets, tables and operations,
// transactions without an end, and calls in a circle.

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/database/database.hpp"
#include "sim/protocols/load/load.hpp"
#include "sim/protocols/load_balancer/load_balancer.hpp"
#include "sim/protocols/pod/pod.hpp"
#include "sim/protocols/service/service.hpp"

namespace netsplit::microservice {
namespace {

constexpr Text kNoOperations{
    "it has no operation. Add one: \"operations\": {{\"page\": {{\"work\": \"10ms\"}}}}",
    "no tiene ninguna operación. Añada una: \"operations\": {{\"page\": {{\"work\": \"10ms\"}}}}"};
constexpr Text kEmptyPool{
    "\"pool\" is 0, so no query can ever get a connection. Set it to 1 or more; the default is 10",
    "\"pool\" es 0, así que ninguna consulta puede obtener una conexión. Ponga 1 o más; el valor por defecto es 10"};
constexpr Text kInOperation{"in the operation \"{0}\", {1}", "en la operación \"{0}\", {1}"};
constexpr Text kNoTargets{"a call has no target. Name a node in \"to\"",
                          "una llamada no tiene destino. Indique un nodo en \"to\""};
constexpr Text kServesNothing{"{} cannot be called. Give it the protocol service, server or load-balancer",
                              "no se puede llamar a {}. Dele el protocolo service, server o load-balancer"};
constexpr Text kUnevenShards{
    "{0} {0:target|targets} cannot be divided into {1} equal shards. Change \"shards\" or \"to\"",
    "no se {0:puede|pueden} dividir {0} {0:destino|destinos} en {1} fragmentos iguales. Cambie \"shards\" o \"to\""};
constexpr Text kParallelToNothing{
    "a call with \"parallel\" does not follow a call. Remove \"parallel\" from the first call",
    "una llamada con \"parallel\" no va tras otra llamada. Quite \"parallel\" de la primera llamada"};
constexpr Text kLacksOperation{
    "{0} asks for the operation \"{1}\", but this service has only {2}. Add the operation, set \"operation\" at {0}, or leave this service out of the \"targets\" that lead here",
    "{0} solicita la operación \"{1}\", pero este servicio solo tiene {2}. Añada la operación, ajuste \"operation\" en {0}, o quite este servicio de los \"targets\" que llevan hasta aquí"};
constexpr Text kProbeLacksOperation{
    "a probe of {0} runs the operation \"{1}\", but this service has only {2}. Add the operation, or correct its name in the probe",
    "una comprobación de {0} ejecuta la operación \"{1}\", pero este servicio solo tiene {2}. Añada la operación o corrija su nombre en la comprobación"};
constexpr Text kNoDatabase{
    "a step queries {}, which has no database. Name the database's node in \"database\", or put the protocol database below service",
    "un paso consulta a {}, que no tiene base de datos. Indique el nodo de la base de datos en \"database\", o ponga el protocolo database debajo de service"};
constexpr Text kNoTable{
    "the database of {0} has no table \"{1}\", only {2}. Correct the name, or add it to \"tables\" there",
    "la base de datos de {0} no tiene la tabla \"{1}\", solo {2}. Corrija el nombre, o añádala allí a \"tables\""};
constexpr Text kBeginTwice{"\"begin\" follows another \"begin\". Add a \"commit\" between them",
                           "un \"begin\" sigue a otro \"begin\". Añada un \"commit\" entre ellos"};
constexpr Text kNoBegin{"\"commit\" has no \"begin\". Add one before the first statement",
                        "falta el \"begin\" de un \"commit\". Añádalo antes de la primera sentencia"};
constexpr Text kNoCommit{"\"begin\" has no \"commit\". Add one after the last statement",
                         "falta el \"commit\" de un \"begin\". Añádalo tras la última sentencia"};
constexpr Text kReplicaInTransaction{
    "a read with \"from-replica\" is in a transaction or locks its row. Remove \"from-replica\"",
    "una lectura con \"from-replica\" está en una transacción o bloquea su fila. Quite \"from-replica\""};
constexpr Text kNoLeaseService{
    "a step takes the lease, but no node gives one. Add a node with the stack [\"lease\"]",
    "un paso toma la concesión, pero ningún nodo la da. Añada un nodo con la pila [\"lease\"]"};
constexpr Text kEndlessCircle{
    "the operation \"{0}\" calls itself without end ({1}). Remove one of these calls",
    "la operación \"{0}\" se llama a sí misma sin fin ({1}). Quite una de estas llamadas"};
constexpr Text kCircleWithoutTimeout{
    "services call each other in a circle without a timeout ({}). When their workers are taken, they wait for each other for ever. Set \"timeout\" in one of them, for example to \"1s\"",
    "varios servicios se llaman en círculo sin ningún plazo ({}). Cuando sus trabajadores están ocupados, se esperan para siempre. Ponga \"timeout\" en uno de ellos, por ejemplo \"1s\""};
constexpr Text kWritesToReplica{
    "it writes to the replica {0}, which refuses writes. All nodes with primary-replica form one database, whose primary is {1}",
    "escribe en la réplica «{0}», que rechaza las escrituras. Todos los nodos con primary-replica forman una sola base de datos, cuyo primario es «{1}»"};
constexpr Text kWritesToReplicaFix{
    "name only {} in \"database\" and the others in \"replicas\", or use shards without replication",
    "nombre solo «{}» en \"database\" y los demás en \"replicas\", o use fragmentos sin replicación"};
constexpr Text kIsNoReplica{"\"replicas\" names {0}, which never gets the writes of {1}",
                            "\"replicas\" nombra «{0}», que nunca recibe las escrituras de «{1}»"};
constexpr Text kIsNoReplicaFix{"put primary-replica and replicated-rows before database on both nodes",
                               "ponga primary-replica y replicated-rows antes de database en los dos nodos"};

/// A group, by its first node, and one of its operations. An empty label stands for all of them.
using Callee = std::pair<NodeId, Label>;

const Label& called_by(const Call& call, const Operation& operation) {
  return call.operation.empty() ? operation.name : call.operation;
}

/// The names of operations or tables, for a message.
template <class Named>
std::string quoted_names(const std::vector<Named>& all) {
  std::string names;
  for (const Named& one : all)
    names.append(names.empty() ? "\"" : ", \"").append(one.name.text()).append("\"");
  return names.empty() ? "{}" : names;
}

bool is_replicated_in(const Deployment& deployment, NodeId node) {
  return deployment.runs(node, "primary-replica");
}

NodeSet databases_of(const Settings& settings, const Surroundings& around) {
  return settings.database.empty() ? nodes_of({{around.first, around.count}}) : settings.database;
}

class Inspection {
 public:
  Inspection(const Settings& settings, const Surroundings& around)
      : settings_(settings),
        deployment_(*around.deployment),
        own_(around.first),
        groups_(deployment_.groups()) {}

  std::vector<UserText> mistakes() && {
    if (settings_.operations.empty()) add(say(kNoOperations));
    if (settings_.pool == 0) add(say(kEmptyPool));
    for (const Operation& operation : settings_.operations) check_steps(operation);
    check_callers();
    check_circles();
    return std::move(found_);
  }

 private:
  void add(UserText mistake) {
    const auto is_same = [&](const UserText& known) { return known.en == mistake.en; };
    if (std::none_of(found_.begin(), found_.end(), is_same)) found_.push_back(std::move(mistake));
  }
  void add(const Operation& operation, const UserText& mistake) {
    add(say(kInOperation, operation.name.text(), mistake));
  }

  /// The first node of each group that has one of these nodes.
  NodeSet groups_of(const NodeSet& nodes) const {
    NodeSet firsts;
    for (const NodeId node : nodes) {
      const NodeId first = *std::prev(std::upper_bound(groups_.begin(), groups_.end(), node));
      if (firsts.empty() || firsts.back() != first) firsts.push_back(first);
    }
    return firsts;
  }

  void check_steps(const Operation& operation) {
    bool is_in_transaction = false, follows_call = false;
    for (const Step& step : operation.steps) {
      const auto* call = std::get_if<Call>(&step.does);
      if (call != nullptr) check_call(operation, *call, follows_call);
      follows_call = call != nullptr;
      if (std::holds_alternative<Begin>(step.does) && std::exchange(is_in_transaction, true))
        add(operation, say(kBeginTwice));
      if (std::holds_alternative<Commit>(step.does) && !std::exchange(is_in_transaction, false))
        add(operation, say(kNoBegin));
      if (std::holds_alternative<TakeLease>(step.does) &&
          std::none_of(groups_.begin(), groups_.end(),
                       [&](NodeId node) { return deployment_.serves(node, leasing::Port::name); }))
        add(operation, say(kNoLeaseService));
      const auto* read = std::get_if<Read>(&step.does);
      if (read != nullptr && read->from_replica) {
        if (is_in_transaction || read->for_update) add(operation, say(kReplicaInTransaction));
        check_table(operation, read->table, settings_.replicas);
      }
      std::visit(
          [&](const auto& does) {
            if constexpr (requires { does.table; })
              check_table(operation, does.table,
                          settings_.database.empty() ? NodeSet{own_} : settings_.database);
          },
          step.does);
    }
    if (is_in_transaction) add(operation, say(kNoCommit));
  }

  void check_call(const Operation& operation, const Call& call, bool follows_call) {
    if (call.to.empty()) add(operation, say(kNoTargets));
    else if (call.to.size() % call.shards != 0)
      add(operation, say(kUnevenShards, call.to.size(), call.shards));
    if (call.parallel && !follows_call) add(operation, say(kParallelToNothing));
    for (const NodeId node : groups_of(call.to))
      if (!deployment_.serves(node, serving::Port::name))
        add(operation, say(kServesNothing, deployment_.name(node)));
  }

  void check_table(const Operation& operation, const Label& table, const NodeSet& databases) {
    for (const NodeId node : groups_of(databases)) {
      const auto* database = deployment_.config<sql::Database>(node);
      if (database == nullptr) {
        if (!deployment_.serves(node, sql::Port::name))
          add(operation, say(kNoDatabase, deployment_.name(node)));
      } else if (std::none_of(database->tables.begin(), database->tables.end(),
                              [&](const sql::Table& t) { return t.name == table; })) {
        add(operation, say(kNoTable, deployment_.name(node), table.text(), quoted_names(database->tables)));
      }
    }
  }

  /// The groups of services that requests to these nodes reach, also through balancers. With
  /// `without_timeout`, only through balancers that have no timeout.
  NodeSet services_behind(const NodeSet& targets, bool without_timeout = false) const {
    NodeSet reached = groups_of(targets), services;
    for (std::size_t i = 0; i < reached.size(); ++i) {
      if (deployment_.config<Service>(reached[i]) != nullptr) services.push_back(reached[i]);
      const auto* balancer = deployment_.config<LoadBalancer>(reached[i]);
      if (balancer == nullptr || (without_timeout && balancer->timeout > Duration{0})) continue;
      for (const NodeId node : balancer->targets.empty() ? groups_ : groups_of(balancer->targets))
        if (!std::ranges::contains(reached, node)) reached.push_back(node);
    }
    return services;
  }

  void check_callers() {
    for (const NodeId caller : groups_) {
      if (const auto* load = deployment_.config<Load>(caller); load != nullptr && !load->operation.empty())
        check_request(caller, load->targets, load->operation);
      check_health_checks(caller);
      const Settings* const service = deployment_.config<Service>(caller);
      if (service == nullptr) continue;
      for (const Operation& operation : service->operations)
        for (const Step& step : operation.steps)
          if (const auto* call = std::get_if<Call>(&step.does))
            check_request(caller, call->to, called_by(*call, operation));
    }
  }

  void check_health_checks(NodeId caller) {
    if (const auto* balancer = deployment_.config<LoadBalancer>(caller); balancer != nullptr)
      if (const auto* checks = std::get_if<balancing::Checks>(&balancer->health);
          checks != nullptr && !checks->operation.empty())
        check_request(caller, {caller}, checks->operation);
    const auto* pod = deployment_.config<Pod>(caller);
    if (pod == nullptr) return;
    for (const ProbeSettings* settings : {&pod->startup_probe, &pod->liveness_probe, &pod->readiness_probe})
      if (const auto* probe = std::get_if<HttpGetProbe>(settings);
          probe != nullptr && !probe->operation.empty())
        check_request(caller, {caller}, probe->operation, kProbeLacksOperation);
  }

  void check_request(NodeId caller, const NodeSet& targets, const Label& wanted,
                     const Text& lack = kLacksOperation) {
    const std::vector<Operation>& own = settings_.operations;
    if (own.empty() ||
        std::any_of(own.begin(), own.end(), [&](const Operation& o) { return o.name == wanted; }))
      return;
    const NodeSet services = services_behind(targets);
    if (!std::ranges::contains(services, own_)) return;
    add(say(lack, deployment_.name(caller), wanted.text(), quoted_names(own)));
  }

  /// The places that one calls. A whole group calls whole groups, and only if it has no timeout.
  std::vector<Callee> called_from(const Callee& place) const {
    const Settings& service = *deployment_.config<Service>(place.first);
    const bool is_whole = place.second.empty();
    std::vector<Callee> called;
    if (is_whole && service.timeout > Duration{0}) return called;
    for (const Operation& operation : service.operations) {
      if (!is_whole && operation.name != place.second) continue;
      for (const Step& step : operation.steps)
        if (const auto* call = std::get_if<Call>(&step.does))
          for (const NodeId node : services_behind(call->to, is_whole))
            called.emplace_back(node, is_whole ? Label{} : called_by(*call, operation));
    }
    return called;
  }

  /// The shortest circle through `start`, as "a → b → a". Empty if there is none, or if an earlier group of
  /// the file is part of it and reports it.
  std::string circle_through(const Callee& start) const {
    std::map<Callee, Callee> reached_from;
    std::vector<Callee> reached{start};
    for (std::size_t i = 0; i < reached.size() && !reached_from.contains(start); ++i)
      for (const Callee& next : called_from(reached[i]))
        if (next.first >= own_ && reached_from.emplace(next, reached[i]).second) reached.push_back(next);
    if (!reached_from.contains(start)) return {};
    std::string circle = deployment_.name(own_);
    for (Callee place = reached_from.at(start);; place = reached_from.at(place)) {
      circle.insert(0, " → ").insert(0, deployment_.name(place.first));
      if (place == start) return circle;
    }
  }

  void check_circles() {
    for (const Operation& operation : settings_.operations)
      if (const std::string circle = circle_through({own_, operation.name}); !circle.empty())
        return add(say(kEndlessCircle, operation.name.text(), circle));
    if (const std::string circle = circle_through({own_, Label{}}); !circle.empty())
      add(say(kCircleWithoutTimeout, circle));
  }

  const Settings& settings_;
  const Deployment& deployment_;
  NodeId own_;
  NodeSet groups_;
  std::vector<UserText> found_;
};

}  // namespace

std::vector<UserText> Service::advise(const Config& config, const Surroundings& around) {
  const Deployment& deployment = *around.deployment;
  const auto is_replicated = [&](NodeId node) { return is_replicated_in(deployment, node); };
  bool writes = false;
  for (const Operation& operation : config.operations)
    for (const Step& step : operation.steps)
      std::visit(
          [&]<class Does>(const Does& does) {
            writes = writes || (requires { does.table; } && !std::is_same_v<Does, Read>);
          },
          step.does);
  const NodeSet databases = databases_of(config, around);
  if (!writes || std::ranges::none_of(databases, is_replicated)) return {};
  const std::vector<NodeId> groups = deployment.groups();
  const NodeId primary = *std::ranges::find_if(groups, is_replicated);
  const auto replica =
      std::ranges::find_if(databases, [&](NodeId node) { return node != primary && is_replicated(node); });
  if (replica == databases.end()) return {};
  return {with_remedy(say(kWritesToReplica, deployment.name(*replica), deployment.name(primary)),
                      say(kWritesToReplicaFix, deployment.name(primary)))};
}

std::vector<Mismatch> Service::mismatches(const Config& config, const Surroundings& around) {
  const Deployment& deployment = *around.deployment;
  const NodeSet databases = databases_of(config, around);
  for (const NodeId node : config.replicas)
    if (!contains(databases, node) && deployment.runs(node, sql::Database::name) &&
        !(is_replicated_in(deployment, node) && is_replicated_in(deployment, databases.front())))
      return {{say(kIsNoReplica, deployment.name(node), deployment.name(databases.front())),
               say(kIsNoReplicaFix)}};
  return {};
}

std::vector<UserText> mistakes_of(const Settings& settings, const Surroundings& around) {
  if (around.deployment == nullptr) return {};
  return Inspection(settings, around).mistakes();
}

}  // namespace netsplit::microservice
