// How the keys of Patroni and repmgr are changed on a running cluster. Sources:
// - Patroni 4.0: "Dynamic Configuration Settings", "Replication modes", "DCS Failsafe Mode", "Watchdog
// support", do_POST_failsafe in api.py, and watchdog/base.py.
// - repmgr 5.5: "Applying configuration changes to repmgrd".

#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/procedure_keys.hpp"

namespace netsplit::config::declared {
namespace {

constexpr StepForm kKeepFile{
    kBackup,
    kEachServer,
    {"Keep a copy of the file. If its path there is not {5}, change that in each command.",
     "Guarde una copia del archivo. Si su ruta allí no es {5}, cámbiela en cada orden."},
    "cp -p {5} {5}.before"};

// Patroni.

constexpr StepForm kPatroniStore[] = {
    {kCondition,
     kOneNode,
     {"The cluster must have a leader, and all replicas must follow it. If a tool such as an operator manages these settings, change them there, because it overwrites an edit. If the path of Patroni's file there is not {5}, change that in each command.",
      "El clúster debe tener un líder, y todas las réplicas deben seguirlo. Si una herramienta, como un operador, gestiona estos ajustes, cámbielos allí, porque sobrescribe cualquier edición. Si la ruta del archivo de Patroni allí no es {5}, cámbiela en cada orden."},
     "patronictl -c {5} list",
     "Leader"},
    {kBackup,
     kOneNode,
     {"Save the present settings.", "Guarde los ajustes actuales."},
     "patronictl -c {5} show-config > before.yml"},
    // Patroni checks its timers after each edit, so one command must change all keys.
    {kChange,
     kOneNode,
     {"Write the new ones into the store. An edit of bootstrap.dcs has no effect.",
      "Escriba los nuevos en el almacén. Editar bootstrap.dcs no tiene efecto."},
     "patronictl -c {5} edit-config --force -s {1}={2}",
     "",
     nullptr,
     " -s "},
    {kCheck,
     kOneNode,
     {"Read the settings again.", "Vuelva a leer los ajustes."},
     "patronictl -c {5} show-config",
     "{3}: {2}"},
    {kUndo,
     kOneNode,
     {"Put the saved settings back.", "Restaure los ajustes guardados."},
     "patronictl -c {5} edit-config --force --replace before.yml"}};

constexpr StepForm kStillLeads{kCheck,
                               kOneNode,
                               {"Wait for two loops. The cluster must still have its leader.",
                                "Espere dos ciclos. El clúster debe conservar su líder."},
                               "patronictl -c {5} list",
                               "Leader"};
constexpr StepForm kPatroniFile[] = {
    kKeepFile,
    {kChange,
     kEachServer,
     {"Add the lines for patroni.yml, on the replicas first. Then reload Patroni. Without systemd, send it SIGHUP.",
      "Añada las líneas de patroni.yml, primero en las réplicas. Después recargue Patroni. Sin systemd, envíele SIGHUP."},
     "systemctl reload patroni"},
    kStillLeads,
    {kUndo,
     kEachServer,
     {"Put the copy back, and reload Patroni.", "Restaure la copia y recargue Patroni."},
     "cp -p {5}.before {5}\nsystemctl reload patroni"}};

// A Patroni that has once failed to open the device, or had the mode off, keeps a dummy until it restarts.
constexpr StepForm kPatroniRestart[] = {
    kKeepFile,
    {kChange,
     kOneNode,
     {"Pause the cluster, so that PostgreSQL keeps running while Patroni restarts. There is no failover in the pause.",
      "Ponga el clúster en pausa, para que PostgreSQL siga en marcha mientras se reinicia Patroni. Durante la pausa no hay relevos."},
     "patronictl -c {5} pause --wait",
     "paused"},
    {kChange,
     kEachServer,
     {"Add the lines for patroni.yml, and restart Patroni. Do not just reload it: a leader that began without the device would then stop its PostgreSQL.",
      "Añada las líneas de patroni.yml y reinicie Patroni. No basta con recargarlo: un líder que empezó sin el dispositivo pararía entonces su PostgreSQL."},
     "systemctl restart patroni"},
    {kChange,
     kOneNode,
     {"End the pause.", "Termine la pausa."},
     "patronictl -c {5} resume --wait",
     "resumed"},
    kStillLeads,
    {kCheck,
     kPrimary,
     {"Patroni must have activated the watchdog. From now on, a frozen Patroni resets its host.",
      "Patroni debe haber activado el watchdog. Desde ahora, un Patroni congelado reinicia su máquina."},
     "journalctl -u patroni --since -10min | grep -i watchdog",
     "activated with"},
    {kUndo,
     kEachServer,
     {"Put the copy back, and reload Patroni.", "Restaure la copia y recargue Patroni."},
     "cp -p {5}.before {5}\nsystemctl reload patroni"}};

constexpr StepForm kWaitsForReplica{
    kCondition,
    kPrimary,
    {"synchronous_commit must not be local or off, unless the lines above change it. That also holds for your application's role. Otherwise a write waits for no replica.",
     "synchronous_commit no debe valer local ni off, salvo que lo cambien las líneas de arriba. Lo mismo vale para el rol de su aplicación. Si no, las escrituras no esperan a ninguna réplica."},
    "psql -Atc 'SHOW synchronous_commit'"};
constexpr Text kAwaitSynchronous{"Wait for two loops, until a replica is synchronous.",
                                 "Espere dos ciclos, hasta que una réplica sea síncrona."};
constexpr StepForm kOfSynchronousMode[] = {
    kWaitsForReplica,
    {kCheck, kOneNode, kAwaitSynchronous, "patronictl -c {5} list", "Sync Standby"},
    {kCheck,
     kEachServer,
     {"Upgrade a Patroni that is older than 3.1.2. It has defects that lose confirmed writes in this mode too.",
      "Actualice Patroni si es anterior a la versión 3.1.2. Tiene defectos que hacen perder escrituras confirmadas también en este modo."},
     "patroni --version"}};
constexpr StepForm kOfQuorum[] = {
    {kCondition,
     kEachServer,
     {"synchronous_mode: quorum needs Patroni 4.0 or later. An older version takes it for false, and loses writes. There, use synchronous_mode: true.",
      "synchronous_mode: quorum necesita Patroni 4.0 o posterior. Una versión anterior lo entiende como false y pierde escrituras. En ese caso use synchronous_mode: true."},
     "patroni --version"},
    kWaitsForReplica,
    {kCheck, kOneNode, kAwaitSynchronous, "patronictl -c {5} list", "Quorum Standby"}};
constexpr StepForm kOfStrictMode[] = {
    {kCondition,
     kCluster,
     {"With synchronous_mode_strict, all writes stop while no replica follows. Your application must accept that.",
      "Con synchronous_mode_strict, las escrituras se detienen mientras no haya ninguna réplica. Su aplicación debe admitirlo."}}};
constexpr StepForm kOfNodeCount[] = {
    {kCondition,
     kEachServer,
     {"synchronous_node_count needs Patroni 2.0 or later.",
      "synchronous_node_count necesita Patroni 2.0 o posterior."},
     "patroni --version"},
    {kCheck,
     kPrimary,
     {"Wait for two loops. PostgreSQL must then wait for {2} {2:replica|replicas}.",
      "Espere dos ciclos. PostgreSQL debe esperar entonces a {2} {2:réplica|réplicas}."},
     "psql -Atc 'SHOW synchronous_standby_names'"}};
/// Patroni checks the allowlist, the certificate and the password before it looks at the mode or the body. It
/// then answers an empty POST with 502 if failsafe_mode is off, and with 411 if it is on. Neither has an
/// effect. Before version 3.0, it answers 501.
constexpr std::string_view kPostToAll =
    R"(curl -s http://localhost:8008/cluster | grep -o 'http[^"]*/patroni' | sed 's/patroni$/failsafe/' > urls.txt
xargs -n1 curl -s -X POST -o /dev/null -w '%{http_code} %{url_effective}\n' < urls.txt | awk '{print} /^(502|411)/ {n++} END {if (n && n == NR) print "all allowed"}')";
constexpr StepForm kOfFailsafe[] = {
    {kCondition,
     kEachServer,
     {"failsafe_mode needs Patroni 3.0 or later, and each server must be allowed to POST to all others. Replace localhost:8008 with the server's REST API, and give curl its password or certificates. 403 means that restapi.allowlist or TLS refuses this server.",
      "failsafe_mode necesita Patroni 3.0 o posterior, y cada servidor debe poder enviar un POST a todos los demás. Sustituya localhost:8008 por la API REST del servidor, y dé a curl su contraseña o sus certificados. Un 403 indica que restapi.allowlist o TLS rechaza a este servidor."},
     kPostToAll,
     "all allowed"},
    {kCheck,
     kEachServer,
     {"Wait for two loops. Each server must then know all members that a leader would ask.",
      "Espere dos ciclos. Cada servidor debe conocer entonces todos los miembros a los que preguntaría un líder."},
     "curl -s http://localhost:8008/failsafe",
     "/patroni"}};
constexpr StepForm kOfRewind[] = {
    {kCondition,
     kPrimary,
     {"pg_rewind needs wal_log_hints or data checksums. It discards the writes that only a former primary has.",
      "pg_rewind necesita wal_log_hints o sumas de comprobación. Descarta las escrituras que solo tiene un antiguo primario."},
     "psql -Atc 'SHOW wal_log_hints' -c 'SHOW data_checksums'",
     "on"}};
constexpr StepForm kOfTimeline[] = {
    {kCondition,
     kCluster,
     {"With check_timeline, the cluster stays without a primary if only a server that missed the last promotion is left.",
      "Con check_timeline, el clúster se queda sin primario si solo queda un servidor que no siguió la última promoción."}}};
constexpr StepForm kOfAllowlist[] = {
    {kCondition,
     kCluster,
     {"Keep the entries of restapi.allowlist, and add the address of each server. allowlist_include_members is not enough, because Patroni can forget the members while etcd is down.",
      "Conserve las entradas de restapi.allowlist y añada la dirección de cada servidor. No basta con allowlist_include_members, porque Patroni puede olvidar los miembros mientras etcd está caído."}},
    {kCheck,
     kEachServer,
     {"Each server must now be allowed to POST to all others. Replace localhost:8008 with the server's REST API, and give curl its password or certificates. Patroni before 3.0 fails this check, and has no failsafe mode.",
      "Ahora cada servidor debe poder enviar un POST a todos los demás. Sustituya localhost:8008 por la API REST del servidor, y dé a curl su contraseña o sus certificados. Un Patroni anterior a 3.0 no supera esta comprobación, y no tiene modo failsafe."},
     kPostToAll,
     "all allowed"}};
bool has_closed_allowlist(const Change&, const Settings& files) {
  return files.parameters.values.contains("patroni.failsafe-allowed");
}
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
     "usable"}};

// repmgr. Debian's service has no `reload`.

constexpr StepForm kRepmgrFile[] = {
    kKeepFile,
    {kChange,
     kEachServer,
     {"Put the lines into repmgr.conf, also on a witness. Then send SIGHUP to repmgrd. Its service may have another name.",
      "Ponga las líneas en repmgr.conf, también en un testigo. Después envíe SIGHUP a repmgrd. Su servicio puede tener otro nombre."},
     "systemctl kill -s HUP repmgrd"},
    {kCheck,
     kEachServer,
     {"repmgrd must have logged each change. Replace repmgrd.log with its log at the level INFO.",
      "repmgrd debe haber registrado cada cambio. Sustituya repmgrd.log por su registro con el nivel INFO."},
     "grep 'changed from' repmgrd.log",
     "\"{1}\" changed from"},
    {kUndo,
     kEachServer,
     {"Put the copy back, and send SIGHUP.", "Restaure la copia y envíe SIGHUP."},
     "cp -p {5}.before {5}\nsystemctl kill -s HUP repmgrd"}};

// A node takes the conninfo of the others from the table repmgr.nodes, and repmgrd keeps it until it
// restarts.
constexpr Text kRegisterPrimary{"Register the node again, so that the others get its conninfo.",
                                "Vuelva a registrar el nodo, para que los demás reciban su conninfo."},
    kRegisterStandby{
        "Register the node again. A witness needs witness register, with -h and the primary's host.",
        "Vuelva a registrar el nodo. Un testigo necesita witness register, con -h y la máquina del primario."},
    kRestartRepmgrd{
        "Restart repmgrd, which keeps the former conninfo until then. PostgreSQL keeps running.",
        "Reinicie repmgrd, que hasta entonces conserva el conninfo anterior. PostgreSQL sigue en marcha."};
constexpr std::string_view kPrimaryRegister = "repmgr -f {5} primary register --force",
                           kStandbyRegister = "repmgr -f {5} standby register --force",
                           kRepmgrdRestart = "systemctl restart repmgrd";
bool is_connect_timeout(const Change& change, const Settings&) { return change.key == "connect_timeout"; }
constexpr StepForm kRepmgrRegistration[] = {
    kKeepFile,
    {kChange,
     kEachServer,
     {"Put the lines into repmgr.conf, also on a witness. Write connect_timeout into conninfo, not on a line of its own.",
      "Ponga las líneas en repmgr.conf, también en un testigo. Escriba connect_timeout dentro de conninfo, no en una línea aparte."}},
    {kChange, kPrimary, kRegisterPrimary, kPrimaryRegister},
    {kChange, kEachReplica, kRegisterStandby, kStandbyRegister},
    {kChange, kEachServer, kRestartRepmgrd, kRepmgrdRestart},
    {kCheck,
     kOneNode,
     {"Each node must have the new conninfo. Its repmgrd must be running with a new PID.",
      "Cada nodo debe tener el conninfo nuevo. Su repmgrd debe estar en marcha con un PID nuevo."},
     "repmgr -f {5} cluster show\nrepmgr -f {5} daemon status",
     "{1}={2}",
     is_connect_timeout},
    {kUndo, kEachServer, {"Put the copy back.", "Restaure la copia."}, "cp -p {5}.before {5}"},
    {kUndo, kPrimary, kRegisterPrimary, kPrimaryRegister},
    {kUndo, kEachReplica, kRegisterStandby, kStandbyRegister},
    {kUndo, kEachServer, kRestartRepmgrd, kRepmgrdRestart}};

constexpr StepForm kOfAutomatic[] = {
    {kCondition,
     kEachServer,
     {"repmgr.conf must have a promote_command and a follow_command. repmgrd must be running on each node, and must not be paused.",
      "repmgr.conf debe tener promote_command y follow_command. repmgrd debe estar en marcha en cada nodo, y no en pausa."},
     "grep -E '^ *(promote|follow)_command' {5}\nrepmgr -f {5} daemon status",
     "promote_command\nfollow_command"}};
constexpr StepForm kOfManual[] = {
    {kCondition,
     kCluster,
     {"With failover=manual, a person must promote a replica after each loss of the primary.",
      "Con failover=manual, una persona debe promover una réplica cada vez que se pierda el primario."}}};
constexpr StepForm kOfConsensus[] = {
    {kCondition,
     kEachServer,
     {"primary_visibility_consensus needs repmgr 4.4 or later, and the same value on all nodes.",
      "primary_visibility_consensus necesita repmgr 4.4 o posterior, y el mismo valor en todos los nodos."},
     "repmgr --version"}};
constexpr StepForm kOfFence[] = {
    {kCondition,
     kEachServer,
     {"{1} acts only with a child_nodes_disconnect_command that stops PostgreSQL.",
      "{1} solo actúa con un child_nodes_disconnect_command que pare PostgreSQL."},
     "grep '^ *child_nodes_disconnect_command' {5}",
     "child_nodes_disconnect_command"}};

// A restart of Patroni or repmgrd leaves the database running, so it counts as a live change.
constexpr Method kInStore{Rollout::live, kPatroniStore},
    kByPatroniRestart{Rollout::live, kPatroniRestart, nullptr, 2},
    kInPatroniFile{Rollout::live, kPatroniFile, &kByPatroniRestart},
    kByRegistration{Rollout::live, kRepmgrRegistration},
    kInRepmgrFile{Rollout::live, kRepmgrFile, &kByRegistration};

/// A key of Patroni or repmgr needs a row only for its own steps, its first version or its place in the
/// order.
constexpr KeySteps kPostgresSteps[] = {
    // It comes first, because its check replaces the condition of failsafe_mode.
    {Family::patroni, "restapi.allowlist", "", &kInPatroniFile, kOfAllowlist, {3, 0, 0}},
    {Family::patroni, "ttl", "", &kInStore},
    {Family::patroni, "loop_wait", "", &kInStore},
    {Family::patroni, "retry_timeout", "", &kInStore},
    {Family::patroni, "primary_start_timeout", "", &kInStore, {}, {3, 0, 0}},
    {Family::patroni, "maximum_lag_on_failover", "", &kInStore},
    {Family::patroni, "check_timeline", "true", &kInStore, kOfTimeline},
    {Family::patroni, "check_timeline", "false", &kInStore},
    {Family::patroni, "postgresql.parameters.synchronous_commit", "true", &kInStore, kOfCommit},
    {Family::patroni, "postgresql.parameters.synchronous_commit", "local", &kInStore},
    {Family::patroni, "synchronous_mode", "quorum", &kInStore, kOfQuorum, kQuorumPatroni},
    {Family::patroni, "synchronous_mode", "true", &kInStore, kOfSynchronousMode},
    {Family::patroni, "synchronous_mode", "false", &kInStore},
    {Family::patroni, "synchronous_mode_strict", "true", &kInStore, kOfStrictMode},
    {Family::patroni, "synchronous_mode_strict", "false", &kInStore},
    {Family::patroni, "synchronous_node_count", "", &kInStore, kOfNodeCount, {2, 0, 0}},
    {Family::patroni,
     "failsafe_mode",
     "true",
     &kInStore,
     std::span(kOfFailsafe).last<1>(),
     {3, 0, 0},
     has_closed_allowlist},
    {Family::patroni, "failsafe_mode", "true", &kInStore, kOfFailsafe, {3, 0, 0}},
    {Family::patroni, "failsafe_mode", "false", &kInStore},
    {Family::patroni, "postgresql.use_pg_rewind", "true", &kInStore, kOfRewind},
    {Family::patroni, "postgresql.use_pg_rewind", "false", &kInStore},
    {Family::patroni, "watchdog.mode", "required", &kByPatroniRestart, kOfWatchdog},
    {Family::patroni, "watchdog.mode", "off", &kInPatroniFile},
    {Family::patroni, "*", "", &kInStore},
    {Family::repmgr, "failover", "automatic", &kInRepmgrFile, kOfAutomatic},
    {Family::repmgr, "failover", "manual", &kInRepmgrFile, kOfManual},
    {Family::repmgr, "monitor_interval_secs", "", &kInRepmgrFile},
    {Family::repmgr, "connect_timeout", "", &kByRegistration},
    {Family::repmgr, "reconnect_*", "", &kInRepmgrFile},
    {Family::repmgr, "primary_visibility_consensus", "", &kInRepmgrFile, kOfConsensus, {4, 4, 0}},
    {Family::repmgr, "child_nodes_disconnect_command", "", &kInRepmgrFile},
    {Family::repmgr, "child_nodes_*", "", &kInRepmgrFile, kOfFence, {4, 4, 0}},
    {Family::repmgr, "*", "", &kInRepmgrFile}};

}  // namespace

std::span<const KeySteps> postgres_steps() { return kPostgresSteps; }

}  // namespace netsplit::config::declared
