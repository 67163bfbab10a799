// The one place where the advice chooses between the systems. All other shared code uses a Subject.

#include <algorithm>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/akka/akka.hpp"
#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/advice/erlang/erlang.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {

std::string system_called(const std::string& name, const config::FieldNames& names) {
  constexpr Text kSystemForm{"write postgres, repmgr, redis, pekko or akka",
                             "escriba postgres, repmgr, redis, pekko o akka"};
  std::string system = lower_case(name);
  if (system == "postgresql" || system == "patroni") system = kPostgres;
  if (system == "sentinel" || system == "valkey") system = kRedis;
  if (!std::ranges::contains(kDatabases, system) && system != "pekko" && system != "akka")
    throw names.error(Field::system, say(kSystemForm));
  return system;
}

std::string system_at(std::string_view address) { return address.starts_with("akka") ? "akka" : "pekko"; }

const Subject& subject_of(std::string_view system) {
  static const Akka akka;
  static const Erlang erlang;
  static const Database postgres(Text{"etcd members", "miembros de etcd"}),
      repmgr(Text{"witnesses", "testigos"}), redis(Text{"sentinels", "centinelas"});
  if (system == kErlang) return erlang;
  if (system == kPostgres) return postgres;
  if (system == kRepmgr) return repmgr;
  if (system == kRedis) return redis;
  return akka;
}

}  // namespace netsplit::advice
