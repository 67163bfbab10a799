#pragma once
// The report of a run, as plain data: the text for people and the JSON for programs both come from it.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/causes/fault_cost.hpp"
#include "sim/causes/violating_operation.hpp"
#include "sim/causes/why.hpp"
#include "sim/check/judge.hpp"
#include "sim/report/bookmark_tables.hpp"
#include "sim/report/subject.hpp"
#include "sim/run/bill.hpp"
#include "sim/run/faults/receipt.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/story/story.hpp"

namespace netsplit {

namespace causes {
struct Analysis;
}
namespace numbers {
struct Numbers;
struct Readings;
}  // namespace numbers

struct RunEnding;

struct ReportOptions {
  /// How the program was called: for the lines "Replay" and "see".
  std::string program = "./netsplit";
  /// The words beside the file, as given: {"--set", "size=1MB"}.
  std::vector<std::string> overrides;
  /// The run was ended by hand before its time.
  bool interrupted = false;
  /// Columns of the picture at most.
  std::size_t columns = 40;
  /// Fills RunReport::warnings, which may repeat the start of the run.
  bool with_warnings = true;
  /// Fills RunReport::details.
  bool with_details = false;
  /// Fills RunReport::numbers. Requires that the story has watched the run.
  bool with_numbers = true;
  /// Adds all metrics to RunReport::readings, which runs every check of the histories.
  bool with_metrics = false;
};

struct RunReport {
  enum class Ending : std::uint8_t { finished, out_of_events, interrupted };

  // The scenario and the program.
  std::string file, scenario, variant, version, commit, replay;
  /// The command that opens the same run in a window.
  std::string watch;
  /// What people read as the names of the scenario and its variant.
  UserText title, variant_title;
  UserText about, variant_about;
  struct GroupLine {
    std::string name;
    std::uint32_t nodes = 0;
    /// Bottom first.
    std::vector<std::string> stack;
  };
  std::vector<GroupLine> groups;
  /// By NodeId.
  std::vector<std::string> node_names;
  UserText network;
  std::uint64_t seed = 1, scenario_hash = 0, fingerprint = 0;
  Duration length{0};
  SimTime ended{};
  Ending ending = Ending::finished;

  struct Lane {
    enum class Kind : std::uint8_t { fault, node, group, clients, property };
    Kind kind = Kind::node;
    UserText name;
    /// One character a column: '=' the flag is on (a fault acts, a property holds), '.' off, ' ' down or
    /// nothing, 'p' paused, '!' operations failed, '-' they went well; in a lane of a group the number of
    /// nodes with the flag, '+' from ten on.
    std::string cells;
    UserText words;
    /// What says less of it where those have no room, the longest first.
    std::vector<UserText> shorter{};
    /// A fault's name in the file, which programs read.
    std::string key{};
  };
  std::vector<Lane> lanes;
  /// The same for people: a column is a round time, and nodes whose rows are equal share one. Cells have two
  /// more characters, '~' for a state that came and went within a column, and '1', '5' and '9' for some,
  /// half and most nodes of a group.
  struct Picture {
    Duration column{0}, tick{0};
    std::size_t columns = 0;
    std::vector<Lane> lanes;
  };
  Picture picture;

  /// What should never happen and did: "two-primaries for 58 s".
  struct Harm {
    UserText words;
    /// With what it is, and when it began.
    UserText says{};
    SimTime first{};
    EventId event = kNoEvent;
    /// The measure's name, and its value as a count or in nanoseconds.
    std::string measure{};
    std::int64_t value = 0;
    /// The event with which a harmful state began. Nothing for a count.
    std::optional<MarkLine> subject{};
  };
  std::vector<Harm> harm;
  /// From run_warnings().
  std::vector<UserText> warnings;

  /// A line of "What happened": a fault begins or ends, or nodes mark something.
  struct Happening {
    SimTime time{};
    enum class Kind : std::uint8_t { fault_begins, fault_ends, mark } kind = Kind::mark;
    FaultId fault = kNoFault;
    /// The fault's title, or the mark's name.
    UserText title;
    /// With a fault's name in the file: what programs read.
    std::string key;
    UserText says, because;
    /// With a fault: what its beginning or end does, as a sentence. Otherwise empty.
    UserText whole{};
    /// What can be said of it before the last of its marks has come, each until a time; then `says`.
    struct SoFar {
      SimTime until{};
      UserText says, because;
    };
    /// In the order of time; only where asked for.
    std::vector<SoFar> so_far;
    std::vector<std::string> nodes;
    /// Positions of its marks in the story.
    std::vector<std::uint32_t> marks;
    /// One of them was given its reason, as a decision is, or an expectation rests on it.
    bool is_decisive = false;
    /// What led to the first of its marks, for programs.
    struct Reason {
      /// "mark", "missing", "message", "fault", "start" or "timer"; empty if it is not known.
      std::string kind;
      /// Who sent the message, or did not.
      std::string from;
      std::string message;
      /// Messages that were sent and did not arrive.
      std::uint64_t lost = 0;
      /// Names of the faults that the chain of reasons reaches.
      std::vector<std::string> faults;
      /// The line of the mark that it comes of: a position in `happened`.
      std::optional<std::size_t> line;
    };
    Reason reason{};
    /// From its first mark to its last.
    Duration lasts{0};
    /// Only supporting groups take part.
    bool is_supporting = false;
    /// The line stands for a MarkSpread. Only such a line can count further marks than those in `marks`.
    bool is_spread = false;
    std::uint64_t marks_unkept = 0;
    bool is_fault() const { return kind != Kind::mark; }
    WhySubject subject() const { return is_fault() ? WhySubject(fault) : MarkLine{marks}; }
  };
  std::vector<Happening> happened;
  /// The same with one line for each mark. Empty without ReportOptions::with_details.
  std::vector<Happening> details;
  /// Marks that were told but not kept.
  std::uint64_t marks_unkept = 0;
  /// Bookmarks that show tables, as far as the run was stopped there to look.
  std::vector<ShownMoment> shown;

  struct Fault {
    std::string name;
    UserText title;
    UserText scope;
    Receipt receipt;
    /// By its chance it did not happen in this run.
    bool ruled_out = false;
    /// An order to a protocol.
    bool is_command = false;
    /// Nodes that it acted on, or whose marks it brought about.
    NodeSet changed;
    UserText changed_text;
    /// What it cost the clients; nothing if that was not tried.
    std::optional<Toll> toll;
    /// Why it had no effect, as a clause. May be empty.
    UserText idle_reason{};
    WhySubject subject() const { return receipt.fault; }
  };
  std::vector<Fault> faults;

  struct Expected {
    std::size_t number = 1;
    std::string name;
    /// The claim as its author tells it to people; may be empty.
    UserText says;
    UserText mode;
    std::string claim;
    /// "within 5 s after cut".
    UserText window;
    UserText hint, meant_to_fail;
    /// It failed as the file says, for the reason that the file gives: `meant_to_fail`.
    bool is_explained = false;
    Judgement judgement;
    /// The measured result, beside the points: how long it took, or the value read.
    UserText measured;
    /// It says more than the verdict: no "yes", no name, no digest.
    bool is_amount = false;
    /// Empty if it held: "first at 90.06 s: …" or why it was not reached.
    UserText first;
    /// What clients did that shows why it failed, where they tell; in the order they began.
    std::vector<ClientOperation> operations;
    /// The why-line, at most three links; empty if it held or nothing tells.
    UserText why;
    /// The same where no single event decided: what happened in the meantime.
    UserText meanwhile;
    /// The command that tells more; empty if it held.
    std::string see;
    /// The values in `first`, one by one.
    std::vector<UserText> seen{};
    /// Names the faults that the failure needs and that `why` does not reach. May be empty.
    UserText further_causes{};
    /// Sentences about what the verdict does not cover.
    std::vector<UserText> notes{};
    /// If it came true after its deadline: how much later, and that in words. Explainer::report() fills them.
    std::optional<Duration> late_by{};
    UserText late{};
    /// The events behind `why`, and the marks on their paths as positions in the story.
    WhyChain chain{};
    std::vector<std::uint32_t> marks{};
    /// The cause graph was too small. Explainer::report() then repeats the run with a larger one.
    bool lacks_rows = false;
    /// The role of the metric, if the condition reads exactly one.
    MetricRole role = MetricRole::none;
    /// It is an invariant of a protocol that only supporting groups run.
    bool is_supporting = false;
    WhySubject subject() const { return ExpectationIndex{number - 1}; }
  };
  std::vector<Expected> expected;

  Counters counters;
  /// Median and 99th percentile of what messages took; nothing if none took any time.
  struct Latency {
    Duration median{0}, p99{0};
  };
  std::optional<Latency> latency;
  /// Messages that the network lost or a fault cut, of all sent.
  double lost_share = 0;
  /// Messages that never arrived, for any cause, of all sent.
  double dropped_share = 0;
  /// The longest that a message waited in a link's queue; nothing when no link has a bandwidth.
  std::optional<Duration> longest_wait;
  /// The longest that a message waited on its lane before it began to leave; nothing without lanes.
  std::optional<Duration> head_of_line;

  /// For how long nodes that were configured alike differed because of `set`.
  Duration disagreement{0};

  /// Bytes that nodes sent to others.
  std::uint64_t bytes = 0;
  /// Nothing when the scenario names no prices.
  std::optional<Bill> bill;
  /// Bytes from zone to zone and what they cost, most bytes first; an empty name is that of nodes of no zone.
  struct Traffic {
    std::string from, to;
    Bytes bytes;
    Money cost;
  };
  std::vector<Traffic> traffic;

  /// Throughput, response times and utilisation. Null if the run has no requests and used no resource.
  std::shared_ptr<const netsplit::numbers::Numbers> numbers;
  /// Metrics and samples. Null without ReportOptions::with_metrics or with_details.
  std::shared_ptr<const netsplit::numbers::Readings> readings;
  /// Null unless the run reached its end.
  std::shared_ptr<const RunEnding> outcome;
  /// The same in words, without the harm. May be empty.
  UserText outcome_words;
  /// The names and hashes of the user's programs.
  std::vector<std::pair<std::string, std::uint64_t>> programs;
  /// Why a part of the report is missing.
  std::vector<UserText> notes;

  std::size_t as_stated() const;
  std::int64_t points() const;
  std::int64_t points_of() const;
  /// A fault that touched nothing, or expectations that did not come as stated.
  bool has_idle_fault() const;
  bool all_as_stated() const { return as_stated() == expected.size() && ending != Ending::out_of_events; }
};

/// Requires a run that is over: finished, out of events, or interrupted and Simulation::finish() called.
/// It repeats no run. Explainer::report() adds the parts that need repeated runs.
RunReport make_report(const Simulation& simulation, const Story& story, const ReportOptions& options = {});

// The parts, each in a file of its own.
std::vector<RunReport::Traffic> make_traffic(const Simulation& simulation);
/// With a `column`, the rows of a picture for people: each column lasts that long.
std::vector<RunReport::Lane> make_lanes(const Simulation& simulation, const Story& story,
                                        Duration column = Duration{0}, std::size_t columns = Story::kColumns);
RunReport::Picture make_picture(const Simulation& simulation, const Story& story, std::size_t most_columns);
/// `as_it_comes`: with what can be said of each while it is still happening. `each_mark`: a line for each
/// mark and each crash of a churn; else one line joins nodes that did the same.
std::vector<RunReport::Happening> make_happenings(const Simulation& simulation, const Story& story,
                                                  bool as_it_comes = false, bool each_mark = false);
/// Fills in each line's `reason`.
void add_reasons(std::vector<RunReport::Happening>& happened, const Simulation& simulation,
                 const Story& story);
std::vector<RunReport::Expected> make_expected(const Simulation& simulation, const Story& story,
                                               const std::string& why_command);
/// Fills in why a failed expectation failed.
void set_reason(RunReport::Expected& row, const causes::Analysis& analysis);
/// The scenario's expectations, without verdicts.
std::vector<RunReport::Expected> stated_expectations(const Blueprint& blueprint);
/// The same with verdicts and what was read, but without whys: they need a story. None unless the run is
/// judged.
std::vector<RunReport::Expected> judged_expectations(const Simulation& simulation);

}  // namespace netsplit
