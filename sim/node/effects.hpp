#pragma once
// The effects that a handler asks for: one ordered list of plain data, carried out when it returns.

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/base/cause_note.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/node/bodies.hpp"

namespace netsplit {

/// The subject of a timer, beside its kind: a peer, an operation, a number of the author's.
struct About {
  std::uint64_t value = kNone;
  static constexpr std::uint64_t kNone = 0xffffffffffffffffULL;

  constexpr About() = default;
  constexpr explicit About(std::uint64_t v) : value(v) {}
  constexpr About(NodeId node) : value(node.value) {}
  constexpr About(OperationId operation) : value(operation.value) {}
  constexpr bool none() const { return value == kNone; }
  constexpr NodeId node() const { return NodeId{static_cast<std::uint32_t>(value)}; }
  constexpr OperationId operation() const { return OperationId{value}; }
  friend constexpr bool operator==(About, About) = default;
};

/// How an operation of a client stands, as in Jepsen's histories; `discard` is a server's word that
/// the effect of an operation is gone from it.
enum class Outcome : std::uint8_t { invoke, ok, fail, info, discard };

/// The place of a write in a store that has no leader: of two writes of a key, the higher one stays.
struct WriteRank {
  /// Usually a wall clock's time, in the store's own unit.
  std::int64_t time = 0;
  /// Decides between equal times.
  std::int64_t tie = 0;
  friend auto operator<=>(const WriteRank&, const WriteRank&) = default;
};

struct Effect {
  enum class Kind : std::uint8_t {
    send,  // index message, slot port, node to, body, a bytes, about and b: the lane's words, or about none:
           // no lane
    listen,    // node whose traffic is to be noted
    arm,       // index timer, a delay, b period or 0, about
    disarm,    // index timer, about
    mark,      // index mark, body, about its number; with a reason: slot 1, a its Because among the bodies
    indicate,  // index indication, body, node that it declares dead
    request,   // slot used service, index request, body
    measure,   // index measure, a value in the base unit of its unit
    total,     // index total, what is added in the base unit of its unit
    history,   // index outcome, slot operation name, a key, b value or body OperationValue, about operation
    rank,      // a and b the write's WriteRank, about operation
    missing,   // node from whom nothing came, slot own port, a local time since when
    exit,      // a restart after, or -1
    stop_above,
    start_above,  // a 1: with an empty disk
    work,         // work took longer or shorter here than usual
    learn,        // node whose address is a
    hold,         // index holding, a key
    let_go,       // index holding, a key
    connection,   // slot own port, node peer, body ConnectionWish
    follow,       // about the mark that what comes next follows from
    limit,        // index the limit of the model that was met
    delay_exit,
    allow_exit,
    terminate_above,
    kill_above,
    copies,       // a how many more copies of the write exist, about operation
    note,         // a its position among the notes
    digest,       // about a hash that the fingerprint must cover
    quarantine,   // node peer, a its uid
    acknowledge,  // a the term, about operation
  };
  Kind kind = Kind::send;
  std::uint8_t index = 0;
  std::uint16_t slot = 0;
  BodyId body = kNoBody;
  NodeId node = kNobody;
  std::int64_t a = 0;
  std::int64_t b = 0;
  About about;
};

/// The list and the slab its bodies go to. Filled by a Context, emptied by whoever applies it.
class Effects {
 public:
  Effects() = default;
  /// Where bodies go and operations are numbered from now on.
  void bind(Bodies& bodies, std::uint64_t& next_operation) {
    bodies_ = &bodies;
    next_operation_ = &next_operation;
  }

  /// Written where it stays: copied from elsewhere, an effect that was just written holds the processor up.
  [[gnu::always_inline]] void add(const Effect& effect) { append() = effect; }
  template <class T>
  BodyId store(const T& body) {
    return bodies_->store(body);
  }
  OperationId new_operation() { return OperationId{++*next_operation_}; }
  MarkId new_mark() { return bodies_->new_mark(); }
  /// Of the handler at hand; none if it has not made any.
  MarkId last_mark() const {
    for (auto effect = list_.rbegin(); effect != list_.rend(); ++effect)
      if (effect->kind == Effect::Kind::mark) return MarkId{effect->about.value};
    return {};
  }

  /// Adds a note. The result is valid until the next one.
  causes::Note& note(causes::Note::Kind kind, std::size_t index, std::uint64_t job,
                     const causes::Which& which);
  /// Returns the note of an effect. Take the notes in their order.
  causes::Note take_note(const Effect& effect);

  const std::vector<Effect>& list() const { return list_; }
  Bodies& bodies() const { return *bodies_; }
  void clear() { list_.clear(); }

 private:
  Effect& append() { return list_.emplace_back(); }

  std::vector<Effect> list_;
  std::vector<causes::Note> notes_;
  Bodies* bodies_ = nullptr;
  std::uint64_t* next_operation_ = nullptr;
};

}  // namespace netsplit
