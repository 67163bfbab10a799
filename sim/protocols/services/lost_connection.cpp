#include "sim/protocols/services/lost_connection.hpp"

#include "sim/base/say.hpp"

namespace netsplit {

UserText lost_connection(ConnectionEnd why) {
  switch (why) {
    case ConnectionEnd::closed: return say(Text{"their connection was closed", "se cerró su conexión"});
    case ConnectionEnd::reset:
      return say(Text{"their connection was reset", "su conexión se cortó con un reset"});
    case ConnectionEnd::refused: return say(Text{"it refuses to connect", "rechaza la conexión"});
    case ConnectionEnd::timed_out:
      return say(Text{"it does not answer on their connection", "no responde en su conexión"});
    case ConnectionEnd::replaced:
      return say(Text{"it has restarted and connected again", "se ha reiniciado y conectado de nuevo"});
  }
  return {};
}

}  // namespace netsplit
