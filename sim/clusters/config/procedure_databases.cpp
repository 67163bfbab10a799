// How the keys of Patroni, repmgr, Redis and Sentinel are changed on a running cluster. Sources:
// - Patroni 4.0: "Dynamic Configuration Settings", "Replication modes", "DCS Failsafe Mode", "Watchdog
// support".
// - repmgr 5.5: "Applying configuration changes to repmgrd".
// - Redis 8.0: redis.conf and sentinel.c.

#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/procedure_keys.hpp"

namespace netsplit::config::declared {
namespace {

// Patroni.

constexpr StepForm kPatroniStore[] = {
    {kCondition,
     kOneNode,
     {"The cluster must have a leader, and all replicas must follow it. If a Kubernetes operator manages it, change its manifest instead, because it overwrites an edit.",
      "El clúster debe tener un líder, y todas las réplicas deben seguirlo. Si lo gestiona un operador de Kubernetes, cambie su manifiesto, porque sobrescribe cualquier edición."},
     "patronictl list",
     "Leader"},
    {kBackup,
     kOneNode,
     {"Save the present settings.", "Guarde los ajustes actuales."},
     "patronictl show-config > before.yml"},
    {kChange,
     kOneNode,
     {"Write the new ones into the store. An edit of bootstrap.dcs has no effect.",
      "Escriba los nuevos en el almacén. Editar bootstrap.dcs no tiene efecto."},
     "patronictl edit-config --force -s {1}={2}"},
    {kCheck,
     kOneNode,
     {"Read the settings again.", "Vuelva a leer los ajustes."},
     "patronictl show-config",
     "{3}: {2}"},
    {kUndo,
     kOneNode,
     {"Put the saved settings back.", "Restaure los ajustes guardados."},
     "patronictl edit-config --force --replace before.yml"}};

constexpr StepForm kPatroniFile[] = {
    kKeepFile,
    {kChange,
     kEachServer,
     {"Add the lines for patroni.yml, on the replicas first. Then send SIGHUP to Patroni, as systemctl reload patroni does.",
      "Añada las líneas de patroni.yml, primero en las réplicas. Después envíe SIGHUP a Patroni, como hace systemctl reload patroni."}},
    {kCheck,
     kOneNode,
     {"Wait for two loops. The cluster must still have its leader.",
      "Espere dos ciclos. El clúster debe conservar su líder."},
     "patronictl list",
     "Leader"},
    kRestoreFile};

constexpr StepForm kWaitsForReplica{
    kCondition,
    kPrimary,
    {"synchronous_commit must not be local or off, unless the lines above change it. That also holds for your application's role. Otherwise a write waits for no replica.",
     "synchronous_commit no debe valer local ni off, salvo que lo cambien las líneas de arriba. Lo mismo vale para el rol de su aplicación. Si no, las escrituras no esperan a ninguna réplica."},
    "psql -Atc 'SHOW synchronous_commit'"};
constexpr Text kAwaitSynchronous{"Wait for two loops, until a replica is synchronous.",
                                 "Espere dos ciclos, hasta que una réplica sea síncrona."};
constexpr StepForm kOfSynchronousMode[] = {
    kWaitsForReplica, {kCheck, kOneNode, kAwaitSynchronous, "patronictl list", "Sync Standby"}};
constexpr StepForm kOfQuorum[] = {
    {kCondition,
     kEachServer,
     {"synchronous_mode: quorum needs Patroni 4.0 or later. An older version takes it for false, and loses writes. There, use synchronous_mode: true.",
      "synchronous_mode: quorum necesita Patroni 4.0 o posterior. Una versión anterior lo entiende como false y pierde escrituras. En ese caso use synchronous_mode: true."},
     "patroni --version"},
    kWaitsForReplica,
    {kCheck, kOneNode, kAwaitSynchronous, "patronictl list", "Quorum Standby"}};
constexpr StepForm kOfStrictMode[] = {
    {kCondition,
     kCluster,
     {"With synchronous_mode_strict, all writes stop while no replica follows. Your application must accept that.",
      "Con synchronous_mode_strict, las escrituras se detienen mientras no haya ninguna réplica. Su aplicación debe admitirlo."}}};
constexpr StepForm kOfNodeCount[] = {{kCondition,
                                      kCluster,
                                      {"synchronous_node_count needs Patroni 2.0 or later.",
                                       "synchronous_node_count necesita Patroni 2.0 o posterior."}}};
constexpr StepForm kOfFailsafe[] = {
    {kCondition,
     kEachServer,
     {"failsafe_mode needs Patroni 3.0 or later. Each server must reach the REST API of all others.",
      "failsafe_mode necesita Patroni 3.0 o posterior. Cada servidor debe alcanzar la API REST de todos los demás."},
     "patroni --version"}};
constexpr StepForm kOfRewind[] = {
    {kCondition,
     kPrimary,
     {"pg_rewind needs wal_log_hints or data checksums. It discards the writes that only a former primary has.",
      "pg_rewind necesita wal_log_hints o sumas de comprobación. Descarta las escrituras que solo tiene un antiguo primario."},
     "psql -Atc 'SHOW wal_log_hints' -c 'SHOW data_checksums'",
     "on"}};
constexpr StepForm kOfCommit[] = {
    {kCondition,
     kEachServer,
     {"patroni.yml and ALTER SYSTEM override the store. If they set synchronous_commit, remove it there, and reload Patroni.",
      "patroni.yml y ALTER SYSTEM prevalecen sobre el almacén. Si definen synchronous_commit, quítelo de ahí y recargue Patroni."}},
    {kCheck,
     kEachServer,
     {"Wait for one loop, and ask PostgreSQL.", "Espere un ciclo y consulte a PostgreSQL."},
     "psql -Atc 'SHOW synchronous_commit'",
     "on"}};
constexpr StepForm kOfWatchdog[] = {
    {kCondition,
     kEachServer,
     {"Patroni's user must be able to open /dev/watchdog. Without it, Patroni stops the primary, and no server leads again. On a host, load the module softdog at each boot, and give the device to that user. A container usually has none: use the synchronous mode there.",
      "El usuario de Patroni debe poder abrir /dev/watchdog. Si no puede, Patroni para el primario y ningún servidor vuelve a ser líder. En una máquina, cargue el módulo softdog en cada arranque y asigne el dispositivo a ese usuario. Un contenedor no suele tenerlo: use ahí el modo síncrono."},
     "test -c /dev/watchdog && test -w /dev/watchdog && echo usable",
     "usable"},
    {kCheck,
     kPrimary,
     {"Patroni's log must say that the watchdog was activated. From now on, a frozen Patroni resets its host.",
      "El registro de Patroni debe decir que ha activado el watchdog. Desde ahora, un Patroni congelado reinicia su máquina."}}};

// repmgr.

constexpr StepForm kRepmgrFile[] = {
    kKeepFile,
    {kChange,
     kEachServer,
     {"Put the lines into repmgr.conf, also on a witness. Then send SIGHUP to repmgrd, as systemctl reload repmgrd does.",
      "Ponga las líneas en repmgr.conf, también en un testigo. Después envíe SIGHUP a repmgrd, como hace systemctl reload repmgrd."}},
    {kCheck,
     kEachServer,
     {"The log of repmgrd must list each key as changed.",
      "El registro de repmgrd debe indicar que cada clave ha cambiado."}},
    kRestoreFile};
constexpr StepForm kOfAutomatic[] = {{kCondition,
                                      kEachServer,
                                      {"repmgr.conf must have a promote_command and a follow_command.",
                                       "repmgr.conf debe tener promote_command y follow_command."}}};
constexpr StepForm kOfManual[] = {
    {kCondition,
     kCluster,
     {"With failover=manual, a person must promote a replica after each loss of the primary.",
      "Con failover=manual, una persona debe promover una réplica cada vez que se pierda el primario."}}};
constexpr StepForm kOfConsensus[] = {
    {kCondition,
     kCluster,
     {"primary_visibility_consensus needs repmgr 4.4 or later, and the same value on all nodes.",
      "primary_visibility_consensus necesita repmgr 4.4 o posterior, y el mismo valor en todos los nodos."}}};
constexpr StepForm kOfFence[] = {
    {kCondition,
     kCluster,
     {"{1} acts only with a child_nodes_disconnect_command that stops PostgreSQL.",
      "{1} solo actúa con un child_nodes_disconnect_command que pare PostgreSQL."}}};
constexpr StepForm kOfConnectTimeout[] = {
    {kChange,
     kEachServer,
     {"Write connect_timeout into conninfo, not on a line of its own. Then register the node again with --force, so that the others get it.",
      "Escriba connect_timeout dentro de conninfo, no en una línea aparte. Después vuelva a registrar el nodo con --force para que lo reciban los demás."}}};

// Redis and Sentinel.

constexpr std::string_view kConfigGet = "redis-cli CONFIG GET {1} | paste -sd' '",
                           kSentinelGet =
                               "redis-cli -p 26379 SENTINEL MASTER {0} | grep -A1 -x {1} | paste -sd' '";
constexpr StepForm kRedisServer[] = {
    {kCondition,
     kEachServer,
     {"redis-cli must reach the server. Add your port and password to each command.",
      "redis-cli debe llegar al servidor. Añada su puerto y su contraseña a cada orden."},
     "redis-cli PING",
     "PONG"},
    {kBackup, kEachServer, {"Note the present values.", "Anote los valores actuales."}, kConfigGet},
    {kChange,
     kEachServer,
     {"Change the running server, the replicas first.",
      "Cambie el servidor en marcha, primero las réplicas."},
     "redis-cli CONFIG SET {1} {2}",
     "OK"},
    {kChange,
     kEachServer,
     {"Save the values. If a chart, an operator or an included file sets these keys, change them there too, and only now. A read-only file makes this command fail, and needs that change too.",
      "Guarde los valores. Si un chart, un operador o un archivo incluido define estas claves, cámbielas también ahí, y no antes. Con un archivo de solo lectura, esta orden falla y también hace falta ese cambio."},
     "redis-cli CONFIG REWRITE",
     "OK"},
    {kCheck, kEachServer, {"Read the values again.", "Vuelva a leer los valores."}, kConfigGet, "{1} {2}"},
    {kUndo,
     kEachServer,
     {"Set and save the noted values in the same way.",
      "Aplique y guarde del mismo modo los valores anotados."}}};
constexpr StepForm kOfAppendOnly[] = {
    {kCondition,
     kCluster,
     {"Do not turn on appendonly by editing redis.conf and restarting. The server then starts empty, and its replicas copy that. Each disk needs room for a second copy of the data.",
      "No active appendonly editando redis.conf y reiniciando. El servidor arrancaría vacío, y sus réplicas lo copiarían. Cada disco necesita sitio para otra copia de los datos."}},
    {kCheck,
     kEachServer,
     {"Wait until the append-only file is complete.", "Espere a que el archivo de appendonly esté completo."},
     "redis-cli INFO persistence",
     "aof_enabled:1\naof_rewrite_in_progress:0\naof_rewrite_scheduled:0\naof_last_bgrewrite_status:ok"},
    {kUndo,
     kEachServer,
     {"Run BGSAVE before you turn appendonly off, because a restart then loads the last snapshot.",
      "Ejecute BGSAVE antes de desactivar appendonly, porque un reinicio cargará entonces la última instantánea."}}};
constexpr StepForm kOfMinReplicas[] = {
    {kCondition,
     kPrimary,
     {"At least {2} {2:replica|replicas} must have state=online. With fewer, the primary refuses all writes at once. Redis before 5.0 calls the key min-slaves-to-write.",
      "Al menos {2} {2:réplica debe|réplicas deben} tener state=online. Con menos, el primario rechaza de inmediato toda escritura. Antes de Redis 5.0, la clave se llama min-slaves-to-write."},
     "redis-cli INFO replication",
     "state=online"}};
constexpr StepForm kSentinelSet[] = {
    {kBackup,
     kEachSentinel,
     {"Note the present values. Use your own port in place of 26379.",
      "Anote los valores actuales. Use su propio puerto en lugar del 26379."},
     kSentinelGet},
    {kChange,
     kEachSentinel,
     {"Change the running sentinel. It saves its own file, but does not tell the others.",
      "Cambie el centinela en marcha. Guarda su propio archivo, pero no avisa a los demás."},
     "redis-cli -p 26379 SENTINEL SET {0} {1} {2}",
     "OK"},
    {kCheck,
     kEachSentinel,
     {"Read the values again.", "Vuelva a leer los valores."},
     kSentinelGet,
     "{1} {2}"},
    {kUndo,
     kEachSentinel,
     {"Set the noted values in the same way.", "Aplique del mismo modo los valores anotados."}}};
constexpr StepForm kOfSentinelQuorum[] = {{kCheck,
                                           kEachSentinel,
                                           {"Enough sentinels must be reachable for this quorum.",
                                            "Debe haber suficientes centinelas accesibles para este cuórum."},
                                           "redis-cli -p 26379 SENTINEL CKQUORUM {0}",
                                           "OK"}};

// Patroni checks its timers after each edit, so one command must change all keys.
constexpr Method kInStore{Rollout::live, kPatroniStore, " -s "}, kInPatroniFile{Rollout::live, kPatroniFile},
    kInRepmgrFile{Rollout::live, kRepmgrFile}, kOnRedisServer{Rollout::live, kRedisServer},
    kOnSentinel{Rollout::live, kSentinelSet};

/// A key of Patroni or repmgr needs a row only for its own steps, its first version or its place in the
/// order. Each key of Redis needs one, because it belongs either to the servers or to the sentinels.
constexpr KeySteps kDatabaseSteps[] = {
    {Family::patroni, "ttl", "", &kInStore},
    {Family::patroni, "loop_wait", "", &kInStore},
    {Family::patroni, "retry_timeout", "", &kInStore},
    {Family::patroni, "primary_start_timeout", "", &kInStore, {}, {3, 0, 0}},
    {Family::patroni, "maximum_lag_on_failover", "", &kInStore},
    {Family::patroni, "postgresql.parameters.synchronous_commit", "true", &kInStore, kOfCommit},
    {Family::patroni, "postgresql.parameters.synchronous_commit", "local", &kInStore},
    {Family::patroni, "synchronous_mode", "quorum", &kInStore, kOfQuorum, kQuorumPatroni},
    {Family::patroni, "synchronous_mode", "true", &kInStore, kOfSynchronousMode},
    {Family::patroni, "synchronous_mode", "false", &kInStore},
    {Family::patroni, "synchronous_mode_strict", "true", &kInStore, kOfStrictMode},
    {Family::patroni, "synchronous_mode_strict", "false", &kInStore},
    {Family::patroni, "synchronous_node_count", "", &kInStore, kOfNodeCount, {2, 0, 0}},
    {Family::patroni, "failsafe_mode", "true", &kInStore, kOfFailsafe, {3, 0, 0}},
    {Family::patroni, "failsafe_mode", "false", &kInStore},
    {Family::patroni, "postgresql.use_pg_rewind", "true", &kInStore, kOfRewind},
    {Family::patroni, "postgresql.use_pg_rewind", "false", &kInStore},
    {Family::patroni, "watchdog.mode", "required", &kInPatroniFile, kOfWatchdog},
    {Family::patroni, "watchdog.mode", "off", &kInPatroniFile},
    {Family::patroni, "*", "", &kInStore},
    {Family::repmgr, "failover", "automatic", &kInRepmgrFile, kOfAutomatic},
    {Family::repmgr, "failover", "manual", &kInRepmgrFile, kOfManual},
    {Family::repmgr, "monitor_interval_secs", "", &kInRepmgrFile},
    {Family::repmgr, "connect_timeout", "", &kInRepmgrFile, kOfConnectTimeout},
    {Family::repmgr, "reconnect_*", "", &kInRepmgrFile},
    {Family::repmgr, "primary_visibility_consensus", "", &kInRepmgrFile, kOfConsensus, {4, 4, 0}},
    {Family::repmgr, "child_nodes_disconnect_command", "", &kInRepmgrFile},
    {Family::repmgr, "child_nodes_*", "", &kInRepmgrFile, kOfFence, {4, 4, 0}},
    {Family::repmgr, "*", "", &kInRepmgrFile},
    {Family::redis, "appendonly", "yes", &kOnRedisServer, kOfAppendOnly},
    {Family::redis, "appendonly", "no", &kOnRedisServer, std::span(kOfAppendOnly).last<1>()},
    {Family::redis, "min-replicas-max-lag", "", &kOnRedisServer},
    {Family::redis, "min-replicas-to-write", "0", &kOnRedisServer},
    {Family::redis, "min-replicas-to-write", "", &kOnRedisServer, kOfMinReplicas},
    {Family::redis, "quorum", "", &kOnSentinel, kOfSentinelQuorum},
    {Family::redis, "down-after-milliseconds", "", &kOnSentinel},
    {Family::redis, "failover-timeout", "", &kOnSentinel}};

}  // namespace

std::span<const KeySteps> database_steps() { return kDatabaseSteps; }

}  // namespace netsplit::config::declared
