#pragma once
// A sequence diagram: the steps that lead to one event, or those of a period. A step is a timer, an arrival
// or a command, with the messages that its node sends to itself.

#include <optional>
#include <set>
#include <vector>

#include "sim/explain/explainer.hpp"
#include "sim/pictures/slide.hpp"
#include "sim/scenario/title.hpp"
#include "sim/trace/time_window.hpp"

namespace netsplit::sequence {

inline constexpr std::size_t kRowsOfSlide = 26, kMostSlides = 4;

/// The part of a run that a diagram shows.
struct Focus {
  UserText title;
  TimeWindow window{};
  /// The events that `why` has found.
  std::vector<EventId> path{};
  /// The beginnings and ends of the operations that violate a history, each with its client.
  std::vector<std::pair<SimTime, NodeId>> operations{};
  /// The diagram may add the marks in the causal past of these nodes.
  NodeSet nodes{};
  /// The event that the diagram leads to. May be kNoEvent.
  EventId last = kNoEvent;
  /// The last row, and the fields that it is about. Both may be empty.
  UserText violation{};
  std::vector<std::pair<FieldRef, NodeRange>> fields{};
  /// A property of pairs declares no fields. If the last event changed just one field, that one is shown.
  bool reads_pairs = false;
  bool folds_routine = true;
  /// The steps of the answer. Each gets a row with its number.
  std::vector<AnswerStep> steps{};
  /// The only nodes that get a lifeline. Empty: all.
  NodeSet lifelines{};

  /// Without one, the diagram shows the beginning of the window.
  bool has_goal() const { return !path.empty() || !operations.empty(); }
};

// These two require that the explainer's run is over.
Focus focus_of(const Explainer& explainer, const Explanation& explanation);
/// The first failure among so many expectations, or else the first harm, the first fault or the start.
Focus usual_focus(const Explainer& explainer, std::size_t expectations);

// These two read what a user has typed, and throw BadInput that names `place`.
/// "29s..33s". It must begin by `end`.
TimeWindow read_period(const std::string& text, const std::string& place, SimTime end);
/// "a, c..e". The result is not empty.
NodeSet read_nodes(const std::string& text, const std::string& place, const Blueprint& blueprint);

inline constexpr Text kPeriodLabel{"Period", "Intervalo"}, kNodesLabel{"Nodes", "Nodos"};
/// The user's choice, as typed. An empty part keeps that of the focus.
struct Excerpt {
  std::string period{}, nodes{};
};
/// Throws BadInput.
Focus narrowed(Focus focus, const Excerpt& excerpt, const Blueprint& blueprint);

struct Row {
  enum class Kind : std::uint8_t { step, timer, arrival, loss, crash, fault, gap, violation };
  Kind kind = Kind::step;
  SimTime time{};
  /// For a message, `node` is its receiver.
  NodeId node = kNobody, sender = kNobody;
  /// The row in which it was sent.
  std::optional<std::size_t> sent_in{};
  /// The name of the message or timer, and some fields of the message.
  UserText name{}, body{};
  UserText note{};
  /// "term 1 → 2"
  std::vector<UserText> changes{};
  /// The position in Sequence::values of the one that it carries.
  std::optional<std::size_t> value{};
  /// After this row: the nodes that are down, and those that have their value of the violation.
  NodeSet down{}, holders{};
  /// The pairs of nodes that reach each other in neither direction, the lower one first. Empty in a large
  /// run.
  std::set<std::pair<NodeId, NodeId>> apart{};
  /// The numbers of the steps of the answer that happen in this row, from 1.
  std::vector<std::size_t> steps{};
};

struct Sequence {
  UserText title, run;
  std::vector<std::string> node_names{};
  std::vector<Row> rows{};
  struct HeldValue {
    UserText text;
    NodeSet nodes{};
  };
  /// The values of the violated field.
  std::vector<HeldValue> values{};
  std::size_t hidden_messages = 0, rows_left_out = 0;
  DisplayWords words{};
  /// As in the focus.
  NodeSet lifelines{};
};

/// Repeats the run two or three times, up to the end of the focus. Throws CheckFailed if a protocol fails.
Sequence sequence_of(const std::shared_ptr<const Blueprint>& blueprint, Focus focus);

pictures::Slides slides_of(Sequence sequence, Language language);

}  // namespace netsplit::sequence
