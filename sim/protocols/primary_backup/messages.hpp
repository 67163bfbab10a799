#pragma once
// Messages between replicas of primary-backup, and the moments that they mark.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/primary_backup/replicated_log.hpp"

namespace netsplit::primary_backup {

/// "I am the primary of this epoch", to everybody, again and again; after a heal it deposes the old primary.
struct Lead {
  static constexpr std::string_view name = "lead";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un anuncio del primario|anuncios del primario";
  Epoch epoch;
  /// The end of the primary's log, and how far it is committed.
  Index last;
  Index committed;
  /// Everybody has the log up to here.
  Index stable;
};

/// Entries of the log that follow `previous`.
struct Replicate {
  static constexpr std::string_view name = "replicate";
  static constexpr MessageLook look{{"replication", "replicación"}};
  static constexpr std::string_view spanish = "una réplica de escrituras|réplicas de escrituras";
  Epoch epoch;
  Index previous;
  Epoch previous_epoch;
  Index committed;
  std::vector<Entry> entries;
  std::size_t wire_bytes() const { return 32 + entries.size() * sizeof(Entry); }
};

/// The whole state, for a replica that lacks what the others have folded away.
struct State {
  static constexpr std::string_view name = "state";
  static constexpr std::string_view spanish = "una copia de los datos|copias de los datos";
  Epoch epoch;
  ReplicatedLog log;
  std::size_t wire_bytes() const {
    return 32 + log.registers().values.size() * 16 + log.after(log.base()).size() * sizeof(Entry);
  }
};

/// A backup has the primary's log up to `last`.
struct Appended {
  static constexpr std::string_view name = "appended";
  static constexpr std::string_view spanish = "un acuse del respaldo|acuses de respaldos";
  static constexpr std::string_view answers = "replicate";
  Epoch epoch;
  Index last;
};

/// A backup asks for what it lacks, and says what it has.
struct CatchUp {
  static constexpr std::string_view name = "catch-up";
  static constexpr std::string_view spanish = "una petición de lo que falta|peticiones de lo que falta";
  Epoch epoch;
  std::vector<Run> runs;
  std::size_t wire_bytes() const { return 8 + runs.size() * sizeof(Run); }
};

/// The answer to words of an older epoch.
struct EpochIs {
  static constexpr std::string_view name = "epoch-is";
  static constexpr std::string_view spanish = "un aviso de la época|avisos de la época";
  static constexpr MessageLook look{{"new epoch", "época nueva"}};
  Epoch epoch;
};

/// Nobody leads in this epoch: from its primary that has restarted, or from a backup to one that goes before
/// it.
struct Vacant {
  static constexpr std::string_view name = "vacant";
  static constexpr std::string_view spanish = "un aviso de vacante|avisos de vacante";
  Epoch epoch;
};

struct PrimaryBackupPort {
  static constexpr std::string_view name = "primary-backup";
  using Messages = List<Lead, Replicate, State, Appended, CatchUp, EpochIs, Vacant>;
};

/// Mark: a backup takes over.
struct Promote {
  static constexpr std::string_view name = "promote";
  static constexpr std::string_view spanish = "primario";
  static constexpr std::string_view withholds = "others.primary";
  static constexpr Text says{"{node} becomes primary", "{node} pasa a ser primario"};
  static constexpr Text because{
      "the previous primary, {suspect}, seems to be gone; epoch {epoch} begins",
      "el primario anterior, {suspect}, parece haber desaparecido; empieza la época {epoch}"};
  std::uint32_t epoch = 0;
  NodeId suspect;
  static void fields(Fields<Promote>& f) {
    f("epoch", &Promote::epoch, {"its epoch", "su época"});
    f("suspect", &Promote::suspect, {"the previous primary", "el primario anterior"});
  }
};

/// Mark: a primary hears of a later epoch and steps down.
struct Depose {
  static constexpr std::string_view name = "depose";
  static constexpr std::string_view spanish = "cede";
  static constexpr std::string_view ends = "promote";
  static constexpr std::string_view comes_of = "promote";
  static constexpr Text says{"{node} steps down", "{node} deja de ser primario"};
  static constexpr Text because{"its epoch {epoch} is out of date: {by} is already in epoch {higher}",
                                "su época, la {epoch}, ha quedado atrás: {by} ya está en la {higher}"};
  std::uint32_t epoch = 0;
  std::uint32_t higher = 0;
  NodeId by;
  static void fields(Fields<Depose>& f) {
    f("epoch", &Depose::epoch, {"the epoch that ends", "la época que acaba"});
    f("higher", &Depose::higher, {"the later epoch", "la época posterior"});
    f("by", &Depose::by,
      {"the node that reported the later epoch", "el nodo que comunicó la época posterior"});
  }
};

/// Mark: a primary that has restarted does not go on in its epoch.
struct Abdicate {
  static constexpr std::string_view name = "abdicate";
  static constexpr std::string_view spanish = "renuncia";
  static constexpr Text says{"{node} is no longer primary", "{node} ya no es primario"};
  static constexpr Text because{"{node} restarted, which ends its epoch {epoch}",
                                "{node} se reinició, y con ello acabó su época, la {epoch}"};
  std::uint32_t epoch = 0;
  static void fields(Fields<Abdicate>& f) {
    f("epoch", &Abdicate::epoch, {"the epoch that ends", "la época que acaba"});
  }
};

/// Mark: a replica drops writes that the new primary does not have.
struct Discard {
  static constexpr std::string_view name = "discard";
  static constexpr std::string_view spanish = "descarta";
  static constexpr std::string_view comes_of = "promote";
  static constexpr std::string_view settings = "replication";
  static constexpr Text says{
      "{node} drops {nodes:|their copies of }{count} {count:write|writes} of epoch {epoch}",
      "{node} descarta {nodes:|sus copias de }{count} {count:escritura|escrituras} de la "
      "época {epoch}"};
  static constexpr Text because{
      "the current primary, {primary}, never received {count:it|them}{acknowledged=count:|; "
      "{acknowledged:only one was|only {acknowledged} were|{count:it was not|none was}} committed}",
      "el primario actual, {primary}, nunca {count:la|las} recibió{acknowledged=count:|; "
      "{acknowledged:solo una estaba consolidada|solo {acknowledged} estaban consolidadas|{count:no "
      "estaba|ninguna estaba} consolidada}}"};
  std::uint32_t epoch = 0;
  std::uint64_t count = 0;
  std::uint64_t acknowledged = 0;
  NodeId primary;
  static void fields(Fields<Discard>& f) {
    f("epoch", &Discard::epoch,
      {"the epoch of the first dropped write", "la época de la primera escritura descartada"});
    f("count", &Discard::count, {"writes dropped", "escrituras descartadas"});
    f("acknowledged", &Discard::acknowledged,
      {"how many of them this node had committed",
       "cuántas de ellas constaban como consolidadas en este nodo"});
    f("primary", &Discard::primary, {"the new primary", "el nuevo primario"});
  }
};

}  // namespace netsplit::primary_backup
