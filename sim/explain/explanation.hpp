#pragma once
// The answer to one "why?", as a value. The terminal, the window and pages lay out the same lines.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/causes/analysis.hpp"
#include "sim/causes/violating_operation.hpp"
#include "sim/causes/why.hpp"
#include "sim/report/subject.hpp"

namespace netsplit {

struct ExplanationLine {
  enum class Kind : std::uint8_t {
    heading,     ///< an expectation with its verdict
    detail,      ///< belongs to the heading: a value that was read, or a note
    operation,   ///< one of Explanation::operations
    finding,     ///< a result of the repeated runs
    text,        ///< any other sentence
    status,      ///< a short statement that a terminal does not wrap
    title,       ///< begins the events of another node
    event,       ///< has a time
    remark,      ///< belongs to the event before it
    occurrence,  ///< the nodes that a repeating fault chose at one time
    omitted,     ///< counts the events that are not listed
    difference,  ///< a row of a table with two cells. The first row has the titles of the columns
    part,        ///< a part of a latency. `when` has its length and share
    step,        ///< one of Explanation::steps
    details,     ///< the title before the minor lines
  };
  Kind kind = Kind::text;
  UserText text;
  bool begins_paragraph = false;
  std::optional<SimTime> time{};
  /// `time` with as many decimals as the run's length needs.
  UserText when{};
  /// For a difference: the values with and without the fault.
  std::vector<UserText> cells{};
  /// The terminal prints it only with --details. Minor lines come last.
  bool is_minor = false;
  /// For a step: its number, from 1.
  std::size_t number = 0;
  /// It is about the best remedy, which a front end may lay out itself.
  bool is_remedy = false;
  /// As in AnswerStep.
  bool is_highlighted = false;
};

/// One of the at most ten numbered lines of an answer: a decision, a fault or another recorded event.
struct AnswerStep {
  SimTime time{};
  UserText says{};
  /// The names of the nodes that take part, the one that acts first.
  std::vector<std::string> nodes{};
  /// The messages that led to the event, or that were missed. These are their numbers in the trace.
  std::vector<EventId> messages{};
  /// The event and its node, or the step of the timeline that begins. Each may be none.
  EventId event = kNoEvent;
  NodeId node = kNobody;
  FaultId fault = kNoFault;
  /// It is a refusal, or lies on the recorded chain to the result.
  bool is_highlighted = false;
  /// The subject of a question about this line.
  WhySubject subject = WhyChain{};
};

/// The word for a kind in JSON.
std::string_view name_of(ExplanationLine::Kind kind);

/// The result of the same run without one fault.
struct RerunResult {
  enum class Outcome : std::uint8_t {
    held,         ///< the expectation's verdict
    failed,       ///< the same
    not_reached,  ///< the same
    happens,      ///< the event happens at about the same time
    moves,        ///< the event happens at another time
    partly,       ///< only some events of the line happen
    absent,       ///< the event does not happen
  };
  /// The fault's name in the scenario.
  std::string without;
  Outcome outcome = Outcome::held;
};

/// The result of the same run with one setting changed.
struct Remedy {
  /// "server.workers", "speed" or "bandwidth"; the group or link; and the new value.
  std::string setting, on, value;
  bool holds = false;
  /// The first number that the expectation read, in its base unit.
  std::optional<std::int64_t> measured{};
  UserText says{};
  /// The values of --set that make the change.
  std::vector<std::string> sets{};
  /// A sentence about what gets worse. May be empty.
  UserText price{};
  /// It holds, but data is lost or a guarantee is violated.
  bool does_harm = false;
  /// "With server.workers = 4", for readers without a command line.
  UserText change{};
  /// The expectation holds in this run, but fails with longer faults or in a short hunt. `holds` is false.
  bool only_fits_this_run = false;
  /// A sentence about the longer faults that it has passed. May be empty.
  UserText tested{};
};

struct Explanation {
  WhySubject subject;
  /// The subject in a few words.
  UserText what{};
  /// The whole answer, in reading order.
  std::vector<ExplanationLine> lines{};
  /// The recorded events that led to the subject. Empty for a fault.
  WhyChain chain{};
  /// The client operations that violate an expectation about a history.
  std::vector<ClientOperation> operations{};
  std::vector<RerunResult> reruns{};
  /// If no single event decided an expectation: the faults that the repeated runs blame. Nothing if they
  /// cannot decide.
  std::optional<std::vector<FaultId>> blamed{};
  /// The time by which an expectation missed its deadline. Nothing if it never came true.
  std::optional<Duration> late_by{};
  /// While runs are still missing: the share of them that is done, in [0, 1]. The answer may then change.
  std::optional<double> progress{};
  /// The run was stopped before its end, so the answer has no repeated runs.
  bool is_cut_short = false;
  /// For an expectation: the paths that led to its verdict, and the settings that were tried.
  causes::Analysis analysis{};
  std::vector<Remedy> remedies{};
  /// The numbered lines, and the text of the highlighted one that says most. Each may be empty.
  UserText sentence{};
  std::vector<AnswerStep> steps{};
  /// The steps of the timeline without which the subject does not happen.
  std::vector<FaultId> causes{};
  /// The position of `sentence` among the steps.
  std::optional<std::size_t> quoted_step{};
};

/// The text that `why` prints.
std::string to_text(const Explanation& explanation, Language language, bool colour = false);

/// The document that `why --json` prints.
std::string to_json(const Explanation& explanation);

}  // namespace netsplit
