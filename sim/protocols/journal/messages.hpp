#pragma once
// What a journal and the store behind it say to each other.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/event_log.hpp"

namespace netsplit::journaling {

/// Bytes that an entry takes beside its parcel: the entity's name, the number and the writer.
inline constexpr std::uint32_t kEntryBytes = 40;

/// Keep this event, or snapshot. Asked again, it is the same one.
struct Append {
  static constexpr std::string_view name = "append";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una anotación|anotaciones";
  std::uint64_t request = 0;
  Label entity;
  std::uint64_t sequence = 0;
  Writer writer;
  bool is_snapshot = false;
  Parcel parcel;
  std::uint32_t wire_bytes() const { return kEntryBytes + parcel.bytes(); }
  static void fields(Fields<Append>& f) {
    f("entity", &Append::entity,
      {"the entity that owns the journal", "la entidad a la que pertenece el diario"});
    f("sequence", &Append::sequence, {"the event's number", "el número del evento"});
  }
};

/// What is in that journal: the newest snapshot and what follows it, or what follows that number?
struct Replay {
  static constexpr std::string_view name = "replay";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una petición de relectura|peticiones de relectura";
  std::uint64_t request = 0;
  Label entity;
  /// 0: from the newest snapshot on.
  std::uint64_t after = 0;
  static void fields(Fields<Replay>& f) {
    f("entity", &Replay::entity,
      {"the entity that owns the journal", "la entidad a la que pertenece el diario"});
    f("after", &Replay::after,
      {"the last event number already received", "el último número de evento ya recibido"});
  }
};

struct StorePort {
  static constexpr std::string_view name = "journal-store";
  using Messages = List<Append, Replay>;
};

struct Appended {
  static constexpr std::string_view name = "appended";
  static constexpr std::string_view spanish = "un acuse de anotación|acuses de anotación";
  static constexpr std::string_view answers = "append";
  std::uint64_t request = 0;
};

/// There is another event of that number: the unique key refuses this one.
struct NumberTaken {
  static constexpr std::string_view name = "number-taken";
  static constexpr std::string_view spanish = "un aviso de número ocupado|avisos de número ocupado";
  static constexpr std::string_view answers = "append";
  std::uint64_t request = 0;
  /// On whose node the other one was written.
  NodeId by = kNobody;
  static void fields(Fields<NumberTaken>& f) {
    f("by", &NumberTaken::by,
      {"the node that wrote the existing event with that number",
       "el nodo que escribió el evento que ya tiene ese número"});
  }
};

/// A page of a replay.
struct Replayed {
  static constexpr std::string_view name = "replayed";
  static constexpr std::string_view spanish = "una relectura|relecturas";
  static constexpr std::string_view answers = "replay";
  std::uint64_t request = 0;
  /// The number that it begins after, as asked.
  std::uint64_t after = 0;
  /// By ascending number; a snapshot, if there is one, first.
  std::vector<Entry> entries;
  bool is_last = true;
  std::uint32_t wire_bytes() const {
    std::uint32_t bytes = kEntryBytes;
    for (const Entry& entry : entries) bytes += kEntryBytes + entry.parcel.bytes();
    return bytes;
  }
  static void fields(Fields<Replayed>& f) {
    f("last", &Replayed::is_last,
      {"this is the last page of the replay", "es la última página de la relectura"});
  }
};

struct Replies {
  static constexpr std::string_view name = "journal-replies";
  using Messages = List<Appended, NumberTaken, Replayed>;
};

}  // namespace netsplit::journaling
