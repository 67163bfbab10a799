#include "sim/cli/batch/members_flags.hpp"

namespace netsplit::cli {
namespace {

std::vector<Flag> cluster_flags() {
  return {
      {"--nodes", "", "N", {"the cluster has N members, or 2..6", "el clúster tiene N miembros, o 2..6"}},
      {"--members",
       "",
       "FILE",
       {"take the members from a node's answer to GET /cluster/members (- is standard input)",
        "toma los miembros de la respuesta de un nodo a GET /cluster/members (- es la entrada estándar)"}},
      {"--system",
       "",
       "NAME",
       {"postgres, repmgr or redis. Default: pekko, which also covers Akka",
        "postgres, repmgr o redis. Por defecto, pekko, que también vale para Akka"}},
      {"--zones",
       "",
       "LIST",
       {"the zones of the members: 3, or east,west, or east=3,west=2",
        "las zonas de los miembros: 3, o este,oeste, o este=3,oeste=2"}},
      {"--zone",
       "",
       "NAME=LIST",
       {"with --members: a zone and its hosts (repeatable)",
        "con --members: una zona y sus máquinas (se puede repetir)"},
       true},
      {"--arbiter-zones",
       "",
       "LIST",
       {"the zone of each etcd member, sentinel or witness: east,west,third",
        "la zona de cada miembro de etcd, centinela o testigo: este,oeste,tercera"}},
      {"--hosts",
       "",
       "LIST",
       {"the servers+arbiters on each host of a database: 2+1,1+1,0+1",
        "los servidores+árbitros de cada máquina de una base de datos: 2+1,1+1,0+1"}},
      {"--lease",
       "",
       "",
       {"there is a lease service outside of the zones",
        "hay un servicio de concesiones fuera de las zonas"}},
      {"--lease-zone",
       "",
       "NAME",
       {"there is a lease service in this zone", "hay un servicio de concesiones en esta zona"}},
      {"--sharding",
       "",
       "",
       {"the members run sharding, and clients visit its entities",
        "los miembros usan sharding, y los clientes visitan sus entidades"}},
      {"--roles",
       "",
       "LIST",
       {"with --nodes: the roles, as in core=3,spot=4", "con --nodes: los roles, como en core=3,spot=4"}},
      {"--expendable",
       "",
       "ROLES",
       {"all members with these roles may go at once",
        "todos los miembros con estos roles pueden irse a la vez"}},
      {"--discovery",
       "",
       "KIND",
       {"how members find the cluster: bootstrap (default) or seed-nodes",
        "cómo encuentran los miembros el clúster: bootstrap (por defecto) o seed-nodes"}},
      {"--seed-nodes", "", "N", {"N members are seed nodes", "N miembros son nodos semilla"}},
      {"--workload",
       "",
       "KIND",
       {"deployment gives new addresses, and stateful-set keeps them",
        "deployment da direcciones nuevas, y stateful-set las conserva"}},
      {"--surge",
       "",
       "N",
       {"a rollout adds N members. Default: a quarter",
        "un despliegue añade N miembros. Por defecto, la cuarta parte"}},
      {"--min-ready",
       "",
       "TIME",
       {"a rollout waits this long after each ready pod. A preStop hook does that, and so does minReadySeconds on Kubernetes 1.34 or later",
        "un despliegue espera este tiempo tras cada pod listo. Eso se logra con un hook preStop, o con minReadySeconds en Kubernetes 1.34 o posterior"}}};
}

std::vector<Flag> goal_flags() {
  return {{"--failover",
           "",
           "TIME",
           {"the singleton or the database must work again within this time",
            "la instancia única o la base de datos debe volver a funcionar en este tiempo"}},
          {"--longest-pause",
           "",
           "TIME",
           {"a member must survive a pause of this length. Without it, pauses of 25s must be safe",
            "un miembro debe resistir una pausa así de larga. Si falta, deben ser seguras las de 25s"}},
          {"--longest-cut",
           "",
           "TIME",
           {"all members must survive a cut of this length",
            "todos los miembros deben resistir un corte así de largo"}},
          {"--may-lose",
           "",
           "TIME",
           {"a fault may cost a database the writes of this time. Default: 0s",
            "un fallo puede costarle a la base de datos las escrituras de este tiempo. Por defecto, 0s"}}};
}

std::vector<Flag> fault_flags() {
  return {{"--splits",
           "",
           "LIST",
           {"run only these faults, as in crash,zone-cut,role-NAME",
            "prueba solo estos fallos, como en crash,zone-cut,role-NOMBRE"}},
          {"--faults",
           "",
           "FILE",
           {"your own faults; see review --print-faults", "sus propios fallos; véase review --print-faults"}},
          {"--rates",
           "",
           "FILE",
           {"faults a year, as in {\"crash\": 24}", "fallos al año, como en {\"crash\": 24}"}}};
}

}  // namespace

std::vector<Flag> members_flags() {
  std::vector<Flag> flags = under_heading(FlagGroup::cluster, cluster_flags());
  for (const Flag& flag : under_heading(FlagGroup::goal, goal_flags())) flags.push_back(flag);
  for (const Flag& flag : under_heading(FlagGroup::faults, fault_flags())) flags.push_back(flag);
  return flags;
}

std::vector<Flag> advice_flags() {
  return under_heading(
      FlagGroup::faults,
      {{"--print-faults",
        "",
        "",
        {"print the catalogue of faults, and run nothing",
         "imprime el catálogo de fallos, sin ejecutar nada"}},
       {"--exhaustive",
        "",
        "",
        {"run every fault under every setting", "prueba todos los fallos con todos los ajustes"}}});
}

}  // namespace netsplit::cli
