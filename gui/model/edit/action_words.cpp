#include "gui/model/edit/action_words.hpp"

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kRestart{"Restart {}", "Reiniciar {}"};
constexpr Text kPause{"Pause {}", "Pausar {}"};
constexpr Text kResume{"Resume {}", "Reanudar {}"};
constexpr Text kSlow{"Slow {} down (× {})", "Ralentizar {} (× {})"};
constexpr Text kSkew{"Set the clock of {0} ahead by {1}", "Adelantar {1} el reloj de {0}"};
constexpr Text kJoin{"Let {} join", "Incorporar {}"};
constexpr Text kLeave{"Remove {}", "Retirar {}"};
constexpr Text kCommand{"{}: {}", "{}: {}"};
constexpr Text kAndLast{"{} and {}", "{} y {}"};

/// "a, b, c" as "a, b and c". In Spanish a single letter gets quotes: "Pausar a" would end in a preposition.
UserText in_sentence(const std::string& who) {
  const std::size_t comma = who.rfind(", ");
  if (comma == std::string::npos) return {who, who.size() == 1 ? "«" + who + "»" : who};
  return say(kAndLast, who.substr(0, comma), who.substr(comma + 2));
}

}  // namespace

UserText words_of(const Deed& deed, const std::string& nodes) {
  const UserText who = in_sentence(nodes);
  switch (deed.kind) {
    case Deed::Kind::crash: return say(deed_words::crash, who);
    case Deed::Kind::restart: return say(kRestart, who);
    case Deed::Kind::pause: return say(kPause, who);
    case Deed::Kind::resume: return say(kResume, who);
    case Deed::Kind::slow: return say(kSlow, who, kSlowFactor);
    case Deed::Kind::skew: return say(kSkew, who, duration_text(kSkewStep));
    case Deed::Kind::join: return say(kJoin, who);
    case Deed::Kind::leave: return say(kLeave, who);
    case Deed::Kind::command: break;
  }
  return say(kCommand, who, deed.help);
}

UserText cut_off_words(const std::string& nodes) { return say(deed_words::cut_off, in_sentence(nodes)); }

}  // namespace netsplit::gui
