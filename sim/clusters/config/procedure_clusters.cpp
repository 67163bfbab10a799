// How the keys of Akka, Pekko and Erlang are changed on a running cluster. Sources:
// - Pekko: "Rolling Updates", "Split Brain Resolver", and JoinConfigCompatCheckCluster.scala.
// - Erlang: the manuals of kernel and of net_kernel:set_net_ticktime.

#include "sim/clusters/config/procedure_keys.hpp"

namespace netsplit::config::declared {
namespace {

// Akka and Pekko.

constexpr StepForm kAllMembersUp{
    kCheck,
    kCluster,
    {"GET /cluster/members must list all members as Up. Each member logs its strategy and stable-after after “SBR started”.",
     "GET /cluster/members debe mostrar todos los miembros como Up. Cada miembro registra su estrategia y su stable-after tras «SBR started»."}};
constexpr StepForm kWorkload[] = {
    {kChange,
     kCluster,
     {"A fast rollout at fixed addresses can run two singletons. On Kubernetes 1.25 or later, set spec.minReadySeconds of the StatefulSet to {2} now. This restarts no pod. Elsewhere, let each rollout wait {2} s after a member is Up.",
      "Un despliegue rápido con direcciones fijas puede duplicar la instancia única. En Kubernetes 1.25 o posterior, ponga ya spec.minReadySeconds del StatefulSet a {2}. Esto no reinicia ningún pod. En otros entornos, haga que cada despliegue espere {2} s desde que un miembro está Up."}},
    {kCheck,
     kCluster,
     {"On Kubernetes, kubectl get statefulset -o yaml must show the new value.",
      "En Kubernetes, kubectl get statefulset -o yaml debe mostrar el valor nuevo."}},
    {kUndo,
     kCluster,
     {"On Kubernetes, set the former minReadySeconds again.",
      "En Kubernetes, vuelva a poner el minReadySeconds anterior."}}};
constexpr StepForm kMemberRollout[] = {
    {kCondition,
     kCluster,
     {"All members must be Up and reachable. Their settings differ until the last one has restarted, so a partition in that time is not covered.",
      "Todos los miembros deben estar Up y accesibles. Sus ajustes difieren hasta que se reinicie el último, así que una partición en ese tiempo no está cubierta."}},
    {kChange,
     kCluster,
     {"Restart one member at a time with the new file, the oldest last. Stop each with SIGTERM, and wait until its successor is Up.",
      "Reinicie los miembros de uno en uno con el archivo nuevo, el más antiguo al final. Pare cada uno con SIGTERM y espere a que su sucesor esté Up."}},
    kAllMembersUp,
    {kUndo,
     kCluster,
     {"Repeat the restart with the former file.", "Repita el reinicio con el archivo anterior."}}};
constexpr StepForm kMemberRestart[] = {
    {kCondition,
     kCluster,
     {"The service can be down for the restart. Data that is only in memory is lost. With Cluster Bootstrap, new-cluster-enabled must not be off.",
      "El servicio puede estar parado durante el reinicio. Se pierden los datos que solo estén en memoria. Con Cluster Bootstrap, new-cluster-enabled no debe valer off."}},
    {kChange,
     kCluster,
     {"Stop all members, and only then start them with the new file. Do not use a rolling update: old and new members would follow different rules, or refuse each other.",
      "Pare todos los miembros, y solo entonces arránquelos con el archivo nuevo. No use un despliegue gradual: los miembros antiguos y los nuevos seguirían reglas distintas, o se rechazarían entre sí."}},
    kAllMembersUp,
    {kUndo,
     kCluster,
     {"Repeat the restart with the former file.", "Repita el reinicio con el archivo anterior."}}};
constexpr StepForm kOfProvider[] = {
    {kCondition,
     kCluster,
     {"The resolver needs Pekko, Akka 2.6.6 or Akka.NET 1.4. It stops members, so something must restart them. If your cluster has this provider and strategy already, a rolling restart is enough.",
      "El resolutor necesita Pekko, Akka 2.6.6 o Akka.NET 1.4. Detiene miembros, así que algo debe reiniciarlos. Si su clúster ya tiene este proveedor y esta estrategia, basta un reinicio gradual."}}};
constexpr StepForm kOfLease[] = {
    {kCondition,
     kCluster,
     {"The application needs the module for Kubernetes leases. Install its custom resource, and let the pods' service account use it. Without the lease, a partition stops all members.",
      "La aplicación necesita el módulo de concesiones de Kubernetes. Instale su recurso personalizado y permita que lo use la cuenta de servicio de los pods. Sin la concesión, una partición detiene todos los miembros."}}};
constexpr StepForm kOfRole[] = {
    {kCondition,
     kCluster,
     {"The members that are to count must have the strategy's role in {0}.cluster.roles. An empty role counts all.",
      "Los miembros que deban contar han de tener el rol de la estrategia en {0}.cluster.roles. Con un rol vacío cuentan todos."}}};
constexpr StepForm kOfQuorumSize[] = {
    {kCondition,
     kCluster,
     {"The number of members must stay below twice the quorum of {2}, also during a rollout. With a role, only its members count.",
      "El número de miembros debe ser siempre menor que el doble del cuórum de {2}, también durante un despliegue. Con un rol, solo cuentan sus miembros."}}};
constexpr StepForm kOfBootstrap[] = {
    {kCondition,
     kCluster,
     {"Without seed nodes, the application must start Management and Cluster Bootstrap, with a discovery that lists all members. A member that cannot find the old ones founds a second cluster.",
      "Sin nodos semilla, la aplicación debe arrancar Management y Cluster Bootstrap, con un descubrimiento que liste todos los miembros. Un miembro que no encuentre a los antiguos funda un segundo clúster."}}};
constexpr StepForm kOfNoNewCluster[] = {
    {kCondition,
     kCluster,
     {"With new-cluster-enabled = off, no cluster forms after all members have stopped. For each such start, turn it on, and roll off out again afterwards.",
      "Con new-cluster-enabled = off no se forma ningún clúster después de parar todos los miembros. Actívelo para cada uno de esos arranques, y vuelva a desplegar off después."}}};
constexpr StepForm kOfContactPoints[] = {
    {kCondition,
     kCluster,
     {"At least {2} members must start together, or no cluster forms.",
      "Deben arrancar juntos al menos {2} miembros, o no se formará el clúster."}}};

// Erlang.

constexpr StepForm kTickTimeSteps[] = {
    {kCondition,
     kOneNode,
     {"In a remote shell, this must list all other nodes. Nodes with different tick times disconnect each other, so a rolling restart fails.",
      "En una consola remota, esto debe listar todos los demás nodos. Los nodos con distinto net_ticktime se desconectan entre sí, así que un reinicio gradual falla."},
     "nodes(connected)."},
    {kBackup,
     kOneNode,
     {"Note the present value.", "Anote el valor actual."},
     "net_kernel:get_net_ticktime()."},
    {kChange,
     kOneNode,
     {"Change all nodes in one call. They keep their connections.",
      "Cambie todos los nodos en una sola llamada. Conservan sus conexiones."},
     "rpc:multicall([node() | nodes(connected)], net_kernel, set_net_ticktime, [{2}]).",
     "change_initiated"},
    {kChange,
     kEachServer,
     {"Before any node restarts, write -kernel net_ticktime {2} into its vm.args, or change the file that sets the key.",
      "Antes de que se reinicie ningún nodo, escriba -kernel net_ticktime {2} en su vm.args, o cambie el archivo que define la clave."}},
    {kCheck,
     kOneNode,
     {"After 60 s, each node must answer {2}.", "Pasados 60 s, cada nodo debe responder {2}."},
     "[{{N, rpc:call(N, net_kernel, get_net_ticktime, [])}} || N <- [node() | nodes(connected)]]."},
    {kUndo,
     kOneNode,
     {"Wait until the 60 s have passed, because a node refuses another change before. Then repeat these steps with the noted value.",
      "Espere a que pasen los 60 s, porque antes los nodos rechazan otro cambio. Después repita estos pasos con el valor anotado."}}};
constexpr StepForm kNodeRollout[] = {
    kKeepFile,
    {kChange,
     kEachServer,
     {"Remove {1} from the file, and restart one node at a time.",
      "Quite {1} del archivo y reinicie los nodos de uno en uno."}},
    {kCheck,
     kEachServer,
     {"Ask the node in a remote shell.", "Consulte al nodo en una consola remota."},
     "application:get_env(kernel, {1}).",
     "undefined"},
    kRestoreFile};
constexpr StepForm kOfAutoConnect[] = {
    {kCondition,
     kCluster,
     {"Without dist_auto_connect, the sides of a partition reconnect by themselves. Your application must be able to merge them.",
      "Sin dist_auto_connect, los lados de una partición se reconectan solos. Su aplicación debe ser capaz de fusionarlos."}}};

constexpr Method kInWorkload{Rollout::live, kWorkload},
    kByMemberRestart{Rollout::full_restart, kMemberRestart},
    kByMemberRollout{Rollout::rolling_restart, kMemberRollout, "", &kByMemberRestart},
    kByTickTime{Rollout::live, kTickTimeSteps}, kByNodeRollout{Rollout::rolling_restart, kNodeRollout};

constexpr KeySteps kClusterSteps[] = {
    {Family::pekko, "minReadySeconds", "", &kInWorkload},
    {Family::pekko, "downing-provider-class", "", &kByMemberRestart, kOfProvider},
    {Family::pekko, "split-brain-resolver.active-strategy", "", &kByMemberRestart},
    {Family::pekko, "split-brain-resolver.*.role", "", &kByMemberRestart, kOfRole},
    {Family::pekko, "split-brain-resolver.static-quorum.quorum-size", "", &kByMemberRestart, kOfQuorumSize},
    {Family::pekko, "split-brain-resolver.keep-oldest.down-if-alone", "", &kByMemberRestart},
    {Family::pekko, "split-brain-resolver.lease-majority.lease-implementation", "", &kByMemberRestart,
     kOfLease},
    {Family::pekko, "seed-nodes", "", &kByMemberRestart, kOfBootstrap},
    {Family::pekko, "split-brain-resolver.lease-majority.*", "", &kByMemberRollout},
    {Family::pekko, "split-brain-resolver.stable-after", "", &kByMemberRollout},
    {Family::pekko, "split-brain-resolver.down-all-when-unstable", "", &kByMemberRollout},
    {Family::pekko, "down-removal-margin", "", &kByMemberRollout},
    {Family::pekko, "failure-detector.*", "", &kByMemberRollout},
    {Family::pekko, "singleton.*", "", &kByMemberRollout},
    {Family::pekko, "*-interval", "", &kByMemberRollout},
    {Family::pekko, "seed-node-timeout", "", &kByMemberRollout},
    {Family::pekko, "retry-unsuccessful-join-after", "", &kByMemberRollout},
    {Family::pekko, "shutdown-after-unsuccessful-join-seed-nodes", "", &kByMemberRollout},
    {Family::pekko, "periodic-tasks-initial-delay", "", &kByMemberRollout},
    {Family::pekko, "allow-weakly-up-members", "", &kByMemberRollout},
    {Family::pekko, "min-nr-of-members", "", &kByMemberRollout, kOfContactPoints},
    {Family::pekko, "quarantine-removed-node-after", "", &kByMemberRollout},
    {Family::pekko, "prune-gossip-tombstones-after", "", &kByMemberRollout},
    {Family::pekko, "*.bootstrap.new-cluster-enabled", "off", &kByMemberRollout, kOfNoNewCluster},
    {Family::pekko, "*.required-contact-point-nr", "", &kByMemberRollout, kOfContactPoints},
    {Family::pekko, "management.cluster.bootstrap.*", "", &kByMemberRollout},
    {Family::erlang, "net_ticktime", "", &kByTickTime},
    {Family::erlang, "dist_auto_connect", "always", &kByNodeRollout, kOfAutoConnect}};

}  // namespace

std::span<const KeySteps> cluster_steps() { return kClusterSteps; }

}  // namespace netsplit::config::declared
