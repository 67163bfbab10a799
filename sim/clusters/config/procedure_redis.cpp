// How the keys of Redis and Sentinel are changed on a running cluster. Source: Redis 8.0, redis.conf and
// sentinel.c.

#include "sim/clusters/config/procedure_keys.hpp"

namespace netsplit::config::declared {
namespace {

constexpr std::string_view kConfigGet = "{7} CONFIG GET {1} | paste -sd' '",
                           kSentinelGet = "{8} SENTINEL MASTER {0} | grep -A1 -x {1} | paste -sd' '";
constexpr Text kNoteValues{
    "Note the present values. If the undo has different ones, put yours into it.",
    "Anote los valores actuales. Si el paso para deshacerlo tiene otros, ponga en él los suyos."},
    kSetFormer{"Set and save the former values.", "Aplique y guarde los valores anteriores."};
constexpr StepForm kRedisServer[] = {
    {kCondition,
     kEachServer,
     {"The client must reach the server. Export its password as REDISCLI_AUTH. If a server has another port, give it with -p in each command.",
      "El cliente debe llegar al servidor. Exporte su contraseña como REDISCLI_AUTH. Si un servidor tiene otro puerto, indíquelo con -p en cada orden."},
     "{7} PING",
     "PONG"},
    {kBackup, kEachServer, kNoteValues, kConfigGet, "", has_former},
    {kBackup,
     kEachServer,
     {"Save the present values.", "Guarde los valores actuales."},
     "{7} CONFIG GET {1} | tee before-{1}.txt",
     "",
     lacks_former},
    {kChange,
     kEachServer,
     {"Change the running server, the replicas first.",
      "Cambie el servidor en marcha, primero las réplicas."},
     "{7} CONFIG SET {1} {2}",
     "OK"},
    {kChange,
     kEachServer,
     {"Save the values. If a chart, an operator or an included file sets these keys, change them there too, and only now. A read-only file makes this command fail, and needs that change too.",
      "Guarde los valores. Si un chart, un operador o un archivo incluido define estas claves, cámbielas también ahí, y no antes. Con un archivo de solo lectura, esta orden falla y también hace falta ese cambio."},
     "{7} CONFIG REWRITE",
     "OK"},
    {kCheck, kEachServer, {"Read the values again.", "Vuelva a leer los valores."}, kConfigGet, "{1} {2}"},
    {kUndo, kEachServer, kSetFormer, "{7} CONFIG SET {1} {4}\n{7} CONFIG REWRITE", "OK", has_former},
    {kUndo, kEachServer, kSetFormer, "{7} CONFIG SET $(cat before-{1}.txt)\n{7} CONFIG REWRITE", "OK",
     lacks_former}};
constexpr Text kTakeSnapshot{"Take a snapshot. Without appendonly, a restart loads the last one.",
                             "Tome una instantánea. Sin appendonly, un reinicio carga la última."};
constexpr std::string_view
    kSnapshot =
        "{7} BGSAVE\nwhile {7} INFO persistence | grep -q rdb_bgsave_in_progress:1; do sleep 1; done\n{7} INFO persistence | grep rdb_last_bgsave_status",
    kSnapshotTaken = "Background saving started\nrdb_last_bgsave_status:ok";
constexpr StepForm kOfAppendOnly[] = {
    {kCondition,
     kCluster,
     {"Do not turn on appendonly by editing redis.conf and restarting. The server then starts empty, and its replicas copy that. Each disk needs room for a second copy of the data.",
      "No active appendonly editando redis.conf y reiniciando. El servidor arrancaría vacío, y sus réplicas lo copiarían. Cada disco necesita sitio para otra copia de los datos."}},
    {kCheck,
     kEachServer,
     {"Wait until the append-only file is complete.", "Espere a que el archivo de appendonly esté completo."},
     "{7} INFO persistence",
     "aof_enabled:1\naof_rewrite_in_progress:0\naof_rewrite_scheduled:0\naof_last_bgrewrite_status:ok"},
    {kUndo, kEachServer, kTakeSnapshot, kSnapshot, kSnapshotTaken}};
constexpr StepForm kOfNoAppendOnly[] = {{kBackup, kEachServer, kTakeSnapshot, kSnapshot, kSnapshotTaken}};
constexpr StepForm kOfMinReplicas[] = {
    {kCondition,
     kPrimary,
     {"At least {2} {2:replica|replicas} must have state=online. With fewer, the primary refuses all writes at once. Redis before 5.0 calls the key min-slaves-to-write.",
      "Al menos {2} {2:réplica debe|réplicas deben} tener state=online. Con menos, el primario rechaza de inmediato toda escritura. Antes de Redis 5.0, la clave se llama min-slaves-to-write."},
     "test $({7} INFO replication | grep -c state=online) -ge {2} && echo enough",
     "enough"},
    {kCheck,
     kPrimary,
     {"The primary must now count its good replicas, and find at least {2}.",
      "El primario debe contar ahora sus réplicas válidas, y encontrar al menos {2}."},
     "{7} INFO replication | awk -F: '/^min_slaves_good_slaves/ && $2 + 0 >= {2} {print \"enough\"}'",
     "enough"}};
constexpr StepForm kSentinelSet[] = {
    {kCondition,
     kEachSentinel,
     {"The client must reach the sentinel, and the sentinel must know the primary. If it has another port, change that in each command.",
      "El cliente debe llegar al centinela, y este debe conocer el primario. Si tiene otro puerto, cámbielo en cada orden."},
     "{8} SENTINEL MASTER {0} | grep -A1 -x flags",
     "master"},
    {kBackup, kEachSentinel, kNoteValues, kSentinelGet, "", has_former},
    {kBackup,
     kEachSentinel,
     {"Save the present values.", "Guarde los valores actuales."},
     "{8} SENTINEL MASTER {0} | grep -A1 -x {1} | tee before-{1}.txt",
     "",
     lacks_former},
    {kChange,
     kEachSentinel,
     {"Change the running sentinel. It saves its own file, but does not tell the others.",
      "Cambie el centinela en marcha. Guarda su propio archivo, pero no avisa a los demás."},
     "{8} SENTINEL SET {0} {1} {2}",
     "OK"},
    {kCheck,
     kEachSentinel,
     {"Read the values again.", "Vuelva a leer los valores."},
     kSentinelGet,
     "{1} {2}"},
    {kUndo, kEachSentinel, kSetFormer, "{8} SENTINEL SET {0} {1} {4}", "OK", has_former},
    {kUndo, kEachSentinel, kSetFormer, "{8} SENTINEL SET {0} $(cat before-{1}.txt)", "OK", lacks_former}};
constexpr StepForm kOfParallelSyncs[] = {
    {kCondition,
     kCluster,
     {"After a failover, up to {2} {2:replica connects|replicas connect} to the new primary at once. A replica that needs a full copy answers no reads while it loads the copy.",
      "Tras un relevo, hasta {2} {2:réplica se conecta|réplicas se conectan} a la vez al nuevo primario. Una réplica que necesite una copia completa no atiende lecturas mientras la carga."}}};
constexpr StepForm kOfSentinelQuorum[] = {{kCheck,
                                           kEachSentinel,
                                           {"Enough sentinels must be reachable for this quorum.",
                                            "Debe haber suficientes centinelas accesibles para este cuórum."},
                                           "{8} SENTINEL CKQUORUM {0}",
                                           "OK"}};

constexpr Method kOnRedisServer{Rollout::live, kRedisServer}, kOnSentinel{Rollout::live, kSentinelSet};

/// Each key needs a row, because it belongs either to the servers or to the sentinels.
constexpr KeySteps kRedisSteps[] = {
    // It must be in place before min-replicas-to-write needs it.
    {Family::redis, "parallel-syncs", "", &kOnSentinel, kOfParallelSyncs},
    {Family::redis, "appendonly", "yes", &kOnRedisServer, kOfAppendOnly},
    {Family::redis, "appendonly", "no", &kOnRedisServer, kOfNoAppendOnly},
    {Family::redis, "min-replicas-max-lag", "", &kOnRedisServer},
    {Family::redis, "min-replicas-to-write", "0", &kOnRedisServer},
    {Family::redis, "min-replicas-to-write", "", &kOnRedisServer, kOfMinReplicas},
    {Family::redis, "quorum", "", &kOnSentinel, kOfSentinelQuorum},
    {Family::redis, "down-after-milliseconds", "", &kOnSentinel},
    {Family::redis, "failover-timeout", "", &kOnSentinel}};

}  // namespace

std::span<const KeySteps> redis_steps() { return kRedisSteps; }

}  // namespace netsplit::config::declared
