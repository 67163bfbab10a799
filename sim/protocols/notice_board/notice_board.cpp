#include "sim/protocols/notice_board/notice_board.hpp"

#include <algorithm>
#include <set>

#include "sim/base/random.hpp"

namespace netsplit {

void NoticeBoard::on_command(Context<NoticeBoard>& ctx, const PostNote& command) {
  post(ctx, {command.text, {}});
}

void NoticeBoard::on_command(Context<NoticeBoard>& ctx, const AnswerNote& answer) {
  if (shows(answer.to)) post(ctx, {answer.text, answer.to});
  else answers_.push_back(answer);
}

void NoticeBoard::on_indication(Context<NoticeBoard>& ctx, const Delivery& delivery) {
  if (delivery.parcel.as<Note>() == nullptr) return;
  const Note& note = delivery.parcel.open<Note>();
  if (!note.answers.empty() && !shows(note.answers)) ctx.mark(AnswerFirst{note.text, note.answers});
  shown_.push_back({delivery.from, note});
  known_.try_emplace({delivery.from, note.text}, ctx.now());
  order_ = combine(order_, combine(note.text.first_word(), note.text.second_word()));
  ctx.mark(NoteRead{static_cast<std::uint32_t>(shown_.size()), note.text, delivery.from});
  for (const AnswerNote& answer : answers_)
    if (answer.to == note.text) post(ctx, {answer.text, answer.to});
  std::erase_if(answers_, [&](const AnswerNote& answer) { return answer.to == note.text; });
}

void NoticeBoard::post(Context<NoticeBoard>& ctx, const Note& note) {
  known_.try_emplace({ctx.self(), note.text}, ctx.now());
  ctx.request(Broadcast{Parcel::of(note)});
}

std::int64_t NoticeBoard::count_undelivered(std::span<const Survivor> boards) {
  constexpr Duration kOverdue = std::chrono::seconds{5};
  // Clocks differ between nodes, so only ages are compared.
  std::map<std::pair<NodeId, Label>, Duration> ages;
  for (const auto& [object, now] : boards)
    for (const auto& [note, since] : static_cast<const NoticeBoard*>(object)->known_)
      ages[note] = std::max(ages[note], now - since);
  std::set<std::pair<NodeId, Label>> undelivered;
  for (const auto& [object, now] : boards) {
    const auto& board = *static_cast<const NoticeBoard*>(object);
    std::set<std::pair<NodeId, Label>> read;
    for (const Shown& shown : board.shown_) read.emplace(shown.author, shown.note.text);
    for (const auto& [note, age] : ages)
      if (age >= kOverdue && age <= now - board.started_ && !read.contains(note)) undelivered.insert(note);
  }
  return std::ssize(undelivered);
}

bool NoticeBoard::shows(const Label& text) const {
  return std::any_of(shown_.begin(), shown_.end(),
                     [&](const Shown& shown) { return shown.note.text == text; });
}

void NoticeBoard::badge(const NoticeBoard& self, Badge& b) {
  b.digest(self.order_);
  // The last notes are the ones whose order differs.
  for (std::size_t i = self.shown_.size() - std::min(self.shown_.size(), Badge::kMostRows);
       i < self.shown_.size(); ++i)
    b.row({.name = Value::count(static_cast<std::int64_t>(i + 1)),
           .value = Value::text(self.shown_[i].note.text.text())});
}

void NoticeBoard::observe(Observed<NoticeBoard>& o) {
  o.number("notes", [](const NoticeBoard& b) { return b.shown_.size(); },
           {"notes on its board", "notas en su tablón"});
  o.digest("order", [](const NoticeBoard& b) { return static_cast<std::int64_t>(b.order_ >> 1U); },
           {"a hash of the board: equal for boards with the same notes in the same order",
            "un hash del tablón: coincide en los tablones con las mismas notas en el mismo orden"});
}

void NoticeBoard::views(Views<NoticeBoard>& v) {
  v.log("notes", {"the notes on the board, in reading order", "las notas del tablón, en orden de lectura"})
      .column("text", ValueType::word, {"the text of the note", "el texto de la nota"})
      .column("author", ValueType::nodes, {"the author", "el autor"})
      .column("answers", ValueType::word, {"the note that it answers", "la nota a la que responde"})
      .rows([](const NoticeBoard& b, ViewRows& rows) {
        for (std::size_t i = rows.last_of(b.shown_.size()); i < b.shown_.size(); ++i)
          rows.add(i + 1, b.shown_[i].note.text.text(), b.shown_[i].author, b.shown_[i].note.answers.text());
      });
}

namespace protocols {
ProtocolInfo notice_board() { return describe<NoticeBoard>(); }
}  // namespace protocols
}  // namespace netsplit
