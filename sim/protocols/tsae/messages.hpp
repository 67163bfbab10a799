#pragma once
// The messages of a session of timestamped anti-entropy, and what people see of it.

#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

#include "sim/base/label.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"

namespace netsplit::tsae {

/// By site, in the order of the file: a time of that site's wall clock, in ns.
using Stamps = std::vector<std::int64_t>;
/// Of one session: what is late from an earlier one with the same site does not count in this one.
using SessionId = std::uint64_t;

class Written;

/// Something that was written at one site, and that all others get.
struct Entry {
  static constexpr std::string_view name = "entry";
  static constexpr MessageLook look{{"entries", "entradas"}};
  static constexpr std::string_view spanish = "una entrada|entradas";
  NodeId origin = kNobody;
  std::int64_t stamp = 0;
  Label text;
  Parcel parcel;
  /// In which it was sent last.
  SessionId session = 0;
  /// Where it is kept, for all sites that have it. Takes nothing on the wire.
  std::shared_ptr<const Written> kept;
  std::uint32_t wire_bytes() const { return 40 + parcel.bytes(); }
  static void fields(Fields<Entry>& f) {
    f("origin", &Entry::origin, {"where it was written", "dónde se escribió"});
    f("text", &Entry::text, {"the entry's text", "el texto de la entrada"});
  }
};

/// "Shall we compare?", with all that one site has heard.
struct Begin {
  static constexpr std::string_view name = "session";
  static constexpr MessageLook look{{"summary", "resumen"}};
  static constexpr std::string_view spanish = "una propuesta de sesión|propuestas de sesión";
  Stamps summary, acknowledged;
  SessionId session = 0;
  std::uint32_t wire_bytes() const { return static_cast<std::uint32_t>(16 * summary.size()); }
};
/// "Yes: this is what I have heard."
struct Accept {
  static constexpr std::string_view name = "accept";
  static constexpr MessageLook look{{"summary", "resumen"}};
  static constexpr std::string_view spanish = "una aceptación de sesión|aceptaciones de sesión";
  static constexpr std::string_view answers = "session";
  Stamps summary, acknowledged;
  SessionId session = 0;
  std::uint32_t wire_bytes() const { return static_cast<std::uint32_t>(16 * summary.size()); }
};
/// "I am in another session."
struct Refuse {
  static constexpr std::string_view name = "refuse";
  static constexpr std::string_view spanish = "un rechazo de sesión|rechazos de sesión";
  static constexpr std::string_view answers = "session";
  SessionId session = 0;
};
/// "That was all that you lacked."
struct Done {
  static constexpr std::string_view name = "done";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un fin de sesión|fines de sesión";
  std::uint32_t entries = 0;
  SessionId session = 0;
  static void fields(Fields<Done>& f) {
    f("entries", &Done::entries, {"how many were sent", "cuántas se enviaron"});
  }
};

struct Port {
  static constexpr std::string_view name = "tsae";
  using Messages = List<Begin, Accept, Refuse, Entry, Done>;
};

/// Command: writes something at a site.
struct Write {
  static constexpr std::string_view name = "write";
  static constexpr Text says{"{node} writes {text}", "{node} escribe {text}"};
  static constexpr Text help{"writes an entry, which eventually reaches all sites",
                             "escribe una entrada, que acaba llegando a todos los sitios"};
  Label text;
  static void fields(Fields<Write>& f) {
    f("text", &Write::text,
      {"the entry's text, at most 16 bytes", "el texto de la entrada, como mucho 16 bytes"})
        .required();
  }
};
/// Command: begins a session now.
struct Meet {
  static constexpr std::string_view name = "meet";
  static constexpr Text says{"{node} begins a session with {with}", "{node} empieza una sesión con {with}"};
  static constexpr Text help{"begins a session with another site", "empieza una sesión con otro sitio"};
  NodeId with = kNobody;
  static void fields(Fields<Meet>& f) {
    f("with", &Meet::with, {"the other site", "el otro sitio"}).required().names_peers();
  }
};

/// Mark: a site has all that the other one had when their session began.
struct Agreed {
  static constexpr std::string_view name = "agreed";
  static constexpr std::string_view spanish = "de acuerdo";
  static constexpr Text says{
      "{node} catches up with {with}: {entries} new {entries:entry|entries}",
      "{node} se pone al día con {with}: {entries} {entries:entrada nueva|entradas nuevas}"};
  NodeId with = kNobody;
  std::uint32_t entries = 0;
  static void fields(Fields<Agreed>& f) {
    f("with", &Agreed::with, {"the other site", "el otro sitio"});
    f("entries", &Agreed::entries, {"number of new entries", "número de entradas nuevas"});
  }
};
/// Mark: a session did not begin, as one of the two is in another.
struct Busy {
  static constexpr std::string_view name = "busy";
  static constexpr std::string_view spanish = "ocupado";
  static constexpr Text says{
      "{node} gets no session with {with}: one of them is busy with another session",
      "{node} no consigue una sesión con {with}: uno de los dos está ocupado con otra"};
  NodeId with = kNobody;
  static void fields(Fields<Busy>& f) { f("with", &Busy::with, {"the other site", "el otro sitio"}); }
};
/// Mark: a session ended half-way.
struct GaveUp {
  static constexpr std::string_view name = "gave-up";
  static constexpr std::string_view spanish = "abandona";
  static constexpr std::string_view settings = "timeout";
  static constexpr Text says{"{node} gives up its session with {with}",
                             "{node} abandona su sesión con {with}"};
  static constexpr Text because{"not all its messages arrived in time",
                                "no llegaron a tiempo todos sus mensajes"};
  NodeId with = kNobody;
  static void fields(Fields<GaveUp>& f) { f("with", &GaveUp::with, {"the other site", "el otro sitio"}); }
};
/// Mark: a site knows that all have some entries, and forgets them.
struct Purged {
  static constexpr std::string_view name = "purges";
  static constexpr std::string_view spanish = "purga";
  static constexpr Text says{"{node} purges {entries} {entries:entry|entries}",
                             "{node} purga {entries} {entries:entrada|entradas}"};
  static constexpr Text because{"every site has acknowledged them",
                                "todos los sitios han confirmado su recepción"};
  std::uint32_t entries = 0;
  static void fields(Fields<Purged>& f) { f("entries", &Purged::entries, {"how many", "cuántas"}); }
};

}  // namespace netsplit::tsae
