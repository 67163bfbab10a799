// How the keys of Akka and Pekko are changed on a running cluster. Sources:
// - Pekko: "Rolling Updates", "Split Brain Resolver", JoinConfigCompatCheckCluster.scala, and the log lines
// of
//   ClusterDaemon.scala, SplitBrainResolver.scala and ActorSystem.scala.
// - Kubernetes: "Container Lifecycle Hooks", and updateStatefulSet in stateful_set_control.go.

#include "sim/clusters/config/akka_keys.hpp"
#include "sim/clusters/config/procedure_keys.hpp"

namespace netsplit::config::declared {
namespace {

// A hook works on each version of Kubernetes. Only new pods have it, so the rollout that adds it waits by
// hand.
constexpr StepForm kWorkload[] = {
    {kCondition,
     kCluster,
     {"The container must have the program sleep, and no preStop hook yet. Put your names into the first line.",
      "El contenedor debe tener el programa sleep, y aún ningún hook preStop. Ponga sus nombres en la primera línea."},
     R"(SET=my-statefulset CONTAINER=my-container
kubectl exec "$SET-0" -c "$CONTAINER" -- sleep 1 && echo usable)",
     "usable"},
    {kChange,
     kCluster,
     {"A fast rollout at fixed addresses can run two singletons. Let each pod sleep for {2} s before it stops, and lengthen its grace period by as much. The field partition keeps the present pods running. minReadySeconds can replace this hook only on Kubernetes 1.34 or later.",
      "Un despliegue rápido con direcciones fijas puede duplicar la instancia única. Haga que cada pod espere {2} s antes de parar, y alargue otro tanto su plazo de gracia. El campo partition mantiene en marcha los pods actuales. minReadySeconds solo puede sustituir a este hook en Kubernetes 1.34 o posterior."},
     R"(GRACE=$(kubectl get statefulset "$SET" -o jsonpath='{..terminationGracePeriodSeconds}')
PODS=$(kubectl get statefulset "$SET" -o jsonpath='{.spec.replicas}')
kubectl patch statefulset "$SET" -p "spec: {updateStrategy: {rollingUpdate: {partition: $PODS}}, template: {spec: {terminationGracePeriodSeconds: $((GRACE + {2})), containers: [{name: $CONTAINER, lifecycle: {preStop: {exec: {command: [sleep, '{2}']}}}}]}}}")",
     "patched"},
    {kChange,
     kCluster,
     {"The present pods lack the hook, so replace them slowly. Then put the hook and the grace period into your manifest too.",
      "Los pods actuales no tienen el hook, así que sustitúyalos despacio. Después ponga también el hook y el plazo de gracia en su manifiesto."},
     R"(for n in $(seq $((PODS - 1)) -1 0); do kubectl patch statefulset "$SET" -p "spec: {updateStrategy: {rollingUpdate: {partition: $n}}}" && kubectl rollout status statefulset "$SET" && sleep {2} || break; done)"},
    {kCheck,
     kCluster,
     {"Time a rollout. Each pod must be created at least {2} s after the pod with the next higher number became ready.",
      "Cronometre un despliegue. Cada pod debe crearse al menos {2} s después de que estuviera listo el pod con el número siguiente."},
     R"(kubectl rollout restart statefulset "$SET" && kubectl rollout status statefulset "$SET"
kubectl get pods -o 'custom-columns=POD:.metadata.name,CREATED:.metadata.creationTimestamp,READY:.status.conditions[?(@.type=="Ready")].lastTransitionTime' | grep -E "^(POD|$SET-[0-9]+) ")"},
    {kUndo,
     kCluster,
     {"Remove the hook, also from your manifest. This replaces the pods. The longer grace period can stay. SET and CONTAINER are as above.",
      "Quite el hook, también de su manifiesto. Esto sustituye los pods. Puede conservar el plazo de gracia más largo. SET y CONTAINER son los de arriba."},
     R"(kubectl patch statefulset "$SET" -p "spec: {updateStrategy: {rollingUpdate: {partition: 0}}, template: {spec: {containers: [{name: $CONTAINER, lifecycle: {preStop: null}}]}}}")",
     "patched"}};

constexpr StepForm kSlowRollout[] = {
    {kChange,
     kCluster,
     {"A fast rolling restart at fixed addresses can run two singletons. Let your deployment wait {2} s after a member is Up, before it stops the next one. If you use Kubernetes, add --workload stateful-set to get its commands.",
      "Un reinicio gradual rápido con direcciones fijas puede duplicar la instancia única. Haga que su despliegue espere {2} s desde que un miembro está Up antes de parar el siguiente. Si usa Kubernetes, añada --workload stateful-set para obtener las órdenes."}},
    {kCheck,
     kCluster,
     {"Read the logs of the next rollout. At least {2} s must pass between one member's “Member is Up” and the stop of the next member.",
      "Lea los registros del siguiente despliegue. Deben pasar al menos {2} s entre el «Member is Up» de un miembro y la parada del siguiente."}},
    {kUndo, kCluster, {"Remove the wait from your deployment.", "Quite la espera de su despliegue."}}};

/// The resolver logs the key's value when it starts. It starts only if it is the downing provider.
bool is_logged_by_resolver(const Change& change, const Settings&) {
  return change.key == kProviderKey || change.key == kStrategyKey ||
         change.key == "split-brain-resolver.stable-after" ||
         change.key == "split-brain-resolver.down-all-when-unstable";
}
bool needs_all_settings(const Change& change, const Settings& files) {
  return !is_logged_by_resolver(change, files);
}
bool is_logged_as_json(const Change& change, const Settings& files) {
  return needs_all_settings(change, files) && files.product.family != Family::akka_net;
}
bool is_logged_as_hocon(const Change& change, const Settings& files) {
  return needs_all_settings(change, files) && files.product.family == Family::akka_net;
}

constexpr StepForm kLogAllSettings{
    kCondition,
    kCluster,
    {"For the check, the new file also needs {0}.log-config-on-start = on. Each member then logs all its settings, with their passwords. Remove that key afterwards.",
     "Para la comprobación, el archivo nuevo necesita también {0}.log-config-on-start = on. Cada miembro registra entonces todos sus ajustes, con sus contraseñas. Quite esa clave después."},
    "",
    "",
    needs_all_settings};
constexpr StepForm kResolverStarted{
    kCheck,
    kEachServer,
    {"The resolver must log the new strategy and times. Replace member.log with the member's log at the level INFO.",
     "El resolutor debe registrar la estrategia y los plazos nuevos. Sustituya member.log por el registro del miembro con el nivel INFO."},
    "grep 'SBR started' member.log | tail -1",
    "",
    is_logged_by_resolver};
// Several sections have keys of the same name, so the command puts the whole path before each value.
constexpr StepForm kLoggedJson{
    kCheck,
    kEachServer,
    {"The last line of each key must have its new value. Replace member.log with the member's log in plain text.",
     "La última línea de cada clave debe tener su valor nuevo. Sustituya member.log por el registro del miembro en texto plano."},
    R"(awk -F'"' '/^ +"/ {n = length($1); path[n] = path[n - 4] "." $2; print path[n] $3 $4}' member.log | grep -F -e '.{6} ')",
    "",
    is_logged_as_json,
    " -e "};
constexpr StepForm kLoggedHocon{
    kCheck,
    kEachServer,
    {"In the logged settings, each changed key must have its new value.",
     "En los ajustes registrados, cada clave cambiada debe tener su valor nuevo."},
    "",
    "",
    is_logged_as_hocon};
constexpr StepForm kFormerLines{
    kUndo,
    kCluster,
    {"Repeat the restart with these former lines.", "Repita el reinicio con estas líneas anteriores."},
    "{6} = {4}",
    "",
    has_former},
    kFormerFile{kUndo,
                kCluster,
                {"Repeat the restart with the former file.", "Repita el reinicio con el archivo anterior."},
                "",
                "",
                lacks_former};

constexpr StepForm kMemberRollout[] = {
    {kCondition,
     kCluster,
     {"All members must be Up and reachable. Their settings differ until the last one has restarted, so a partition in that time is not covered.",
      "Todos los miembros deben estar Up y accesibles. Sus ajustes difieren hasta que se reinicie el último, así que una partición en ese tiempo no está cubierta."}},
    kLogAllSettings,
    {kChange,
     kCluster,
     {"Restart one member at a time with the new file, the oldest last. Stop each with SIGTERM, and wait until the leader logs that it moves the successor “to [Up]”.",
      "Reinicie los miembros de uno en uno con el archivo nuevo, el más antiguo al final. Pare cada uno con SIGTERM y espere a que el líder registre que pasa a su sucesor «to [Up]»."}},
    kResolverStarted,
    kLoggedJson,
    kLoggedHocon,
    kFormerLines,
    kFormerFile};
constexpr StepForm kMemberRestart[] = {
    {kCondition,
     kCluster,
     {"The service can be down for the restart. Data that is only in memory is lost. With Cluster Bootstrap, new-cluster-enabled must not be off.",
      "El servicio puede estar parado durante el reinicio. Se pierden los datos que solo estén en memoria. Con Cluster Bootstrap, new-cluster-enabled no debe valer off."}},
    kLogAllSettings,
    {kChange,
     kCluster,
     {"Stop all members, and only then start them with the new file. Do not use a rolling update: old and new members would follow different rules, or refuse each other.",
      "Pare todos los miembros, y solo entonces arránquelos con el archivo nuevo. No use un despliegue gradual: los miembros antiguos y los nuevos seguirían reglas distintas, o se rechazarían entre sí."}},
    {kCheck,
     kCluster,
     {"Only one member may log “JOINING itself”. The leader must log that it moves each member “to [Up]”.",
      "Solo un miembro puede registrar «JOINING itself». El líder debe registrar que pasa a cada miembro «to [Up]»."}},
    kResolverStarted,
    kLoggedJson,
    kLoggedHocon,
    kFormerLines,
    kFormerFile};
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

constexpr Method kInWorkload{Rollout::rolling_restart, kWorkload},
    kInDeployment{Rollout::rolling_restart, kSlowRollout},
    kByMemberRestart{Rollout::full_restart, kMemberRestart},
    kByMemberRollout{Rollout::rolling_restart, kMemberRollout, &kByMemberRestart};

constexpr KeySteps kClusterSteps[] = {
    {Family::pekko, "preStop", "", &kInWorkload},
    {Family::pekko, "rollout wait", "", &kInDeployment},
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
    {Family::pekko, "management.cluster.bootstrap.*", "", &kByMemberRollout}};

}  // namespace

std::span<const KeySteps> cluster_steps() { return kClusterSteps; }

}  // namespace netsplit::config::declared
