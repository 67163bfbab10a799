#pragma once
// A notice board that each node keeps for itself: notes, and answers to them. It shows in which order a
// broadcast below it hands things over.

#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "sim/base/label.hpp"
#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/broadcasting.hpp"

namespace netsplit {

/// A note; `answers` is the one that it answers, if any.
struct Note {
  static constexpr std::string_view name = "note";
  static constexpr std::string_view spanish = "una nota|notas";
  static constexpr MessageLook look{.label = {"“{text}”", "«{text}»"}};
  Label text, answers;
  static void fields(Fields<Note>& f) {
    f("text", &Note::text, {"the text of the note", "el texto de la nota"});
    f("answers", &Note::answers, {"the note that it answers", "la nota a la que responde"});
  }
};

/// Command: puts up a note.
struct PostNote {
  static constexpr std::string_view name = "post";
  static constexpr Text says{"{node} posts “{text}”", "{node} publica «{text}»"};
  static constexpr Text help{"posts a note on every board", "publica una nota en todos los tablones"};
  Label text;
  static void fields(Fields<PostNote>& f) {
    f("text", &PostNote::text,
      {"the text of the note, at most 16 bytes", "el texto de la nota, como mucho 16 bytes"})
        .required();
  }
};

/// Command: as soon as the node reads that note, it puts up an answer.
struct AnswerNote {
  static constexpr std::string_view name = "answer";
  static constexpr Text says{"{node} will answer “{to}” with “{text}”",
                             "{node} responderá «{text}» a la nota «{to}»"};
  static constexpr Text help{"answers a note as soon as the node reads it",
                             "responde a una nota en cuanto el nodo la lee"};
  Label to, text;
  static void fields(Fields<AnswerNote>& f) {
    f("to", &AnswerNote::to, {"the text of the note", "el texto de la nota"}).required();
    f("text", &AnswerNote::text,
      {"the text of the answer, at most 16 bytes", "el texto de la respuesta, como mucho 16 bytes"})
        .required();
  }
};

/// Mark: a note is on the board of a node.
struct NoteRead {
  static constexpr std::string_view name = "reads";
  static constexpr std::string_view spanish = "lee";
  static constexpr Text says{"{node} reads note {place}: “{text}”, by {author}",
                             "{node} lee la nota {place}: «{text}», de {author}"};
  static constexpr MarkLook look{.label = {"reads “{text}”", "lee «{text}»"}};
  /// On that board.
  std::uint32_t place = 1;
  Label text;
  NodeId author = kNobody;
  static void fields(Fields<NoteRead>& f) {
    f("place", &NoteRead::place,
      {"the position of the note on that board", "la posición de la nota en ese tablón"});
    f("text", &NoteRead::text, {"the text of the note", "el texto de la nota"});
    f("author", &NoteRead::author, {"the author", "el autor"});
  }
};

/// Mark: an answer is there, and the note that it answers is not.
struct AnswerFirst {
  static constexpr std::string_view name = "answer-first";
  static constexpr std::string_view spanish = "respuesta antes";
  static constexpr std::string_view comes_of = "reads";
  static constexpr Text says{"{node} reads the answer “{text}” before the question “{question}”",
                             "{node} lee la respuesta «{text}» antes que la pregunta «{question}»"};
  Label text, question;
  static void fields(Fields<AnswerFirst>& f) {
    f("text", &AnswerFirst::text, {"the answer", "la respuesta"});
    f("question", &AnswerFirst::question, {"the note that it answers", "la nota a la que responde"});
  }
};

struct NoticeBoard {
  static constexpr std::string_view name = "notice-board";
  static constexpr Text about{"a board of notes and answers, with one copy per node",
                              "un tablón de notas y respuestas, con una copia por nodo"};
  static constexpr Guarantee guarantees[] = {
      {"as it comes",
       {"A board shows notes in the order in which the broadcast layer delivers them. That layer "
        "determines whether answers follow their questions and whether all boards match.",
        "Un tablón muestra las notas en el orden en que las entrega la capa de difusión. De esa capa "
        "depende que las respuestas sigan a sus preguntas y que todos los tablones coincidan."}}};

  using Uses = List<Broadcasting>;
  using Commands = List<PostNote, AnswerNote>;
  using Marks = List<NoteRead, AnswerFirst>;

  /// Counts the notes that a running node has known for 5 s, and that a board which ran all that time lacks.
  static std::int64_t count_undelivered(std::span<const Survivor> boards);
  static constexpr Total totals[] = {
      {.name = "notes.undelivered",
       .says = {"notes that a running board still lacks 5 s after they were posted, at the end",
                "notas que le siguen faltando a un tablón en marcha 5 s después de publicarse, al final"},
       .spanish = "notas sin entregar",
       .harm = Harm::lost_data,
       .amount = {"{} {0:note|notes} never reached every board",
                  "{} {0:nota no llegó|notas no llegaron} a todos los tablones"},
       .at_end = count_undelivered}};

  void on_start(Context<NoticeBoard>& ctx) { started_ = ctx.now(); }
  void on_command(Context<NoticeBoard>& ctx, const PostNote& command);
  void on_command(Context<NoticeBoard>& ctx, const AnswerNote& answer);
  void on_indication(Context<NoticeBoard>& ctx, const Delivery& delivery);

  static void observe(Observed<NoticeBoard>& o);
  static void badge(const NoticeBoard& self, Badge& b);
  static void views(Views<NoticeBoard>& v);

 private:
  struct Shown {
    NodeId author;
    Note note;
  };
  bool shows(const Label& text) const;

  void post(Context<NoticeBoard>& ctx, const Note& note);

  LocalTime started_{};
  /// When this node posted or read each note, by its author and its text.
  std::map<std::pair<NodeId, Label>, LocalTime> known_;
  std::vector<Shown> shown_;
  std::vector<AnswerNote> answers_;
  /// Of all notes in their order: equal where two boards are alike.
  std::uint64_t order_ = 0;
};

}  // namespace netsplit
