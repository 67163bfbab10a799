#include "sim/explain/decisions.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/causes/mark_reason.hpp"
#include "sim/causes/silence_text.hpp"
#include "sim/node/withheld.hpp"
#include "sim/report/event_line.hpp"
#include "sim/story/subjects.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

using Happening = RunReport::Happening;

constexpr Text kSameLineAgain{"{} times", "{} veces"};
constexpr Text kSimilarLines{"and {0} similar", "y {0} {0:parecida|parecidas}"};
constexpr Text kWaitOfLine{"after {0}; {1}", "tras {0}; {1}"};
constexpr std::size_t kMostNodesOfStep = 16;

/// The order in which lines get their places.
enum class Priority : std::uint8_t {
  cause,
  on_chain,
  refusal,
  fault,
  decision,
  effect,
  other_nodes,
  routine
};

struct Candidate {
  AnswerStep step;
  Priority priority = Priority::routine;
  /// The line with the greatest weight is quoted.
  int weight = 0;
  /// The sentence without its reason. It decides whether other lines of its kind say the same.
  std::string sentence{};  // NOLINT(readability-redundant-member-init): initializers may omit it.
  UserText reason{};       // NOLINT(readability-redundant-member-init): the same.
  std::size_t repetitions = 0;
  bool repeats_exactly = true;
};

class DecisionList {
 public:
  DecisionList(const Simulation& simulation, const Story& story, const RecordedChain& chain,
               const DecisionScope& scope)
      : simulation_(simulation),
        blueprint_(simulation.blueprint()),
        story_(story),
        chain_(chain),
        scope_(scope) {}

  Decisions select() {
    for (const auto& [position, leads_to_result] : chain_.marks())
      chain_names_.insert(info_of(mark_at(position)).name);
    std::vector<Happening> lines;
    for (Happening& line : make_happenings(simulation_, story_)) add_split_by_rule(std::move(line), lines);
    // A line of the chain stands for its kind, even if it is not the first one.
    for (const bool is_first_pass : {true, false})
      for (std::size_t i = 0; i < lines.size(); ++i)
        if (is_on_chain(lines[i]) == is_first_pass) add(lines[i], i + 1);
    for (const AnswerStep& event : chain_.events()) add_event(event);
    highlight_lone_faults();
    return chosen();
  }

 private:
  const ToldMark& mark_at(std::uint32_t position) const { return story_.marks()[position]; }
  const MarkInfo& info_of(const ToldMark& mark) const {
    return blueprint_.protocols[mark.layer.index()]->marks[mark.index];
  }
  bool has_step(const std::vector<FaultId>& steps, FaultId step) const { return may_blame(step, &steps); }

  bool is_refusal(const ToldMark& mark) const {
    const auto entries = read_withheld(info_of(mark));
    return entries &&
           std::ranges::any_of(*entries, [](const Withheld& one) { return one.at != Withheld::At::others; });
  }

  bool is_on_chain(const Happening& line) const {
    if (line.is_fault())
      return line.kind == Happening::Kind::fault_begins && chain_.faults().contains({line.fault, line.time});
    return std::ranges::any_of(line.marks, [&](std::uint32_t mark) { return chain_.marks().contains(mark); });
  }

  bool is_in_scope(std::uint32_t position) const {
    const ToldMark& mark = mark_at(position);
    if (scope_.asked_mark)
      return position < *scope_.asked_mark && !rule_of(mark, blueprint_).empty() &&
             !chain_names_.contains(info_of(mark).name) &&
             std::ranges::any_of(mark.faults, [&](FaultId fault) { return has_step(scope_.needed, fault); });
    if (mark.time > scope_.until) return false;
    if (contains(scope_.named, mark.node) && is_refusal(mark)) return true;
    if (mark.time < scope_.from) return false;
    return scope_.routine ? !scope_.routine->contains({mark.node, mark.layer, mark.index})
                          : !mark.faults.empty();
  }

  /// A line of several nodes may have lost their rules. Each rule of a highlighted line gets its own line.
  void add_split_by_rule(Happening line, std::vector<Happening>& lines) const {
    if (scope_.asked_mark && !line.is_fault() && is_on_chain(line)) {
      std::erase_if(line.marks, [&](std::uint32_t mark) { return !chain_.marks().contains(mark); });
      word_line(story_, blueprint_, false, line);
    }
    std::map<std::string, std::vector<std::uint32_t>> by_rule;
    if (line.marks.size() > 1 && (is_on_chain(line) || is_refusal(mark_at(line.marks.front()))))
      for (const std::uint32_t mark : line.marks)
        by_rule[(line.because.empty() ? rule_of(mark_at(mark), blueprint_) : mark_at(mark).because).en]
            .push_back(mark);
    if (by_rule.size() < 2) return lines.push_back(std::move(line));
    for (auto& [rule, marks] : by_rule) {
      line.marks = std::move(marks);
      line.time = mark_at(line.marks.front()).time;
      word_line(story_, blueprint_, false, line);
      lines.push_back(line);
    }
  }

  void add_node(AnswerStep& step, NodeId node) const {
    if (node == kNobody || step.nodes.size() >= kMostNodesOfStep) return;
    if (const std::string& name = blueprint_.node_name(node); !std::ranges::contains(step.nodes, name))
      step.nodes.push_back(name);
  }

  /// Adds the nodes that the mark names, and the messages that its node heard or missed.
  void add_participants(const ToldMark& mark, AnswerStep& step) const {
    const std::vector<std::string>& names = blueprint_.scenario.node_names;
    for (const std::string& subject : subjects_of(mark, blueprint_))
      if (const auto found = std::ranges::find(names, subject); found != names.end())
        add_node(step, NodeId{static_cast<std::uint32_t>(found - names.begin())});
    if (const auto& message = mark.reason.message) {
      add_node(step, message->from);
      step.messages = {message->id};
    }
    const auto& absence = mark.reason.absence;
    if (!absence) return;
    add_node(step, absence->silent);
    step.messages.clear();
    story_.messages().look_back(absence->from, absence->to, absence->port, [&](const SentMessage& message) {
      if (absence->count == 0 || message.sent < absence->first_sent) return false;
      if (message.sent < absence->noticed) step.messages.insert(step.messages.begin(), message.id);
      return true;
    });
    step.messages.resize(std::min(step.messages.size(), Absence::kOrdinals));
  }

  Candidate of_marks(const Happening& line) const {
    // The mark of the chain comes first, because a question about the line explains its first mark.
    std::vector<std::uint32_t> marks = line.marks;
    std::stable_partition(marks.begin(), marks.end(),
                          [&](std::uint32_t mark) { return chain_.marks().contains(mark); });
    const ToldMark& mark = mark_at(marks.front());
    const auto link = chain_.marks().find(marks.front());
    const bool is_linked = link != chain_.marks().end(), refuses = is_refusal(mark);
    const bool has_rule = !rule_of(mark, blueprint_).empty();
    Candidate one{{.time = mark.time,
                   .says = with_reason(line.says, line.because),
                   .event = mark.event,
                   .node = mark.node,
                   .is_highlighted = is_linked || refuses,
                   .subject = MarkLine{marks}}};
    // "a downs b, because it decides to down b" adds little to the line before it.
    const bool only_follows =
        !has_rule && mark.reason.kind == Reason::Kind::mark && mark_at(mark.reason.mark).event == mark.event;
    if (is_linked) one.priority = only_follows ? Priority::decision : Priority::on_chain;
    else if (refuses) one.priority = Priority::refusal;
    else if (!line.is_supporting && !mark.faults.empty())
      one.priority = has_rule ? Priority::decision : Priority::effect;
    const int stands = refuses && mark.ended > scope_.until ? 1 : 0;
    one.weight = is_linked && link->second ? 2 + int{has_rule} + stands : 1 + stands;
    for (const std::uint32_t other : marks) add_node(one.step, mark_at(other).node);
    add_participants(mark, one.step);
    // The report names only one of the silent nodes.
    for (const Reason& reason : mark.further)
      if (reason.absence && mark.misses_a_set && marks.size() == 1)
        one.step.says =
            joined(one.step.says, "; ", silence_in_brief(*reason.absence, story_, blueprint_, false));
    for (const causes::DurationPart& wait : scope_.waits)
      if (!wait.settings.empty() && std::ranges::contains(marks, wait.mark))
        one.step.says =
            with_remark(one.step.says, say(kWaitOfLine, both(to_three_digits(wait.time)), wait.settings));
    return one;
  }

  Candidate of_fault(const Happening& line) const {
    const bool begins = line.kind == Happening::Kind::fault_begins;
    // The report adds the connections that wait. The chain has them if they matter.
    Candidate one{{.time = line.time,
                   .says = begins ? line.whole : fault_ends(line.fault, blueprint_),
                   .fault = line.fault,
                   .subject = line.fault}};
    if (is_on_chain(line) || has_step(scope_.needed, line.fault))
      one.priority = begins ? Priority::cause : Priority::fault;
    else one.priority = begins ? Priority::decision : Priority::effect;
    for (const NodeId node : simulation_.receipts()[line.fault.index()].nodes) add_node(one.step, node);
    if (one.step.nodes.empty() && line.fault.index() < blueprint_.steps.size())
      for (const NodeSet& side :
           named_sides(line.fault, story_.occurrence_of(line.fault, line.time), blueprint_)
               .value_or(std::vector<NodeSet>{}))
        for (const NodeId node : side) add_node(one.step, node);
    for (const FaultMoment& moment : story_.moments())
      if (begins && moment.fault == line.fault && moment.time == line.time &&
          moment.trigger < story_.marks().size())
        one.step.says = with_reason(one.step.says, says_of(mark_at(moment.trigger), blueprint_));
    return one;
  }

  /// The kinds of the line that are in scope. The beginning and the end of a fault are kinds too.
  std::vector<MarkKind> kinds_of(const Happening& line) const {
    std::vector<MarkKind> kinds;
    const bool is_linked = is_on_chain(line);
    if (line.is_fault() && (is_linked || (line.time <= scope_.until && has_step(scope_.steps, line.fault))))
      kinds.emplace_back(NodeId{line.fault.value}, kNoLayer, static_cast<std::uint8_t>(line.kind));
    for (const std::uint32_t position : line.marks)
      if (const ToldMark& mark = mark_at(position); is_linked || is_in_scope(position))
        kinds.emplace_back(mark.node, mark.layer, mark.index);
    return kinds;
  }

  /// Adds the line, or counts it as a repetition. `order` keeps causes before effects within an instant.
  void add(const Happening& line, std::size_t order) {
    const std::vector<MarkKind> kinds = kinds_of(line);
    if (kinds.empty()) return;
    const std::string& sentence = line.is_fault() ? line.whole.en : line.says.en;
    if (std::ranges::all_of(kinds, [&](const MarkKind& kind) { return first_of_kind_.contains(kind); })) {
      Candidate& first = candidates_.at(first_of_kind_.at(kinds.front()));
      const bool is_same = first.sentence == sentence;
      // The chain may need two lines of one kind, if they say different things.
      if (is_same || !is_on_chain(line)) {
        ++first.repetitions;
        first.repeats_exactly = first.repeats_exactly && is_same && first.reason == line.because;
        return;
      }
    }
    Candidate one = line.is_fault() ? of_fault(line) : of_marks(line);
    one.sentence = sentence;
    one.reason = line.because;
    // In a large cluster, the same line of further nodes would take all places.
    if (!line.is_fault() && !names_.insert(line.key).second && !one.step.is_highlighted &&
        (one.priority != Priority::decision || mark_at(line.marks.front()).because.empty()))
      one.priority = std::max(one.priority, Priority::other_nodes);
    const Place place{one.step.time, order};
    for (const MarkKind& kind : kinds) first_of_kind_.try_emplace(kind, place);
    candidates_.emplace(place, std::move(one));
  }

  /// An event comes after the faults of its instant, and before the marks.
  void add_event(const AnswerStep& event) {
    // The wait of a connection names the end of its fault too.
    std::erase_if(candidates_, [&](const auto& known) {
      return event.fault != kNoFault && known.second.step.fault == event.fault &&
             known.first.time == event.time && known.second.priority != Priority::cause;
    });
    auto next = candidates_.lower_bound({event.time, 0});
    std::size_t order = 0;
    for (; next != candidates_.end() && next->first.time == event.time && next->second.step.fault != kNoFault;
         ++next)
      order = next->first.order;
    Candidate one{event, Priority::on_chain, 2};
    one.step.is_highlighted = true;
    one.step.fault = kNoFault;
    candidates_.emplace(Place{event.time, order, candidates_.size() + 1}, std::move(one));
  }

  /// A chain may consist of faults alone, as for a node that is down.
  void highlight_lone_faults() {
    if (!chain_.marks().empty() || !chain_.events().empty()) return;
    for (auto& [place, one] : candidates_)
      one.step.is_highlighted =
          one.step.is_highlighted || chain_.faults().contains({one.step.fault, one.step.time});
  }

  Decisions chosen() {
    std::vector<Candidate*> ranked;
    Candidate* quoted = nullptr;
    for (auto& [place, one] : candidates_) {
      if (one.repetitions != 0)
        one.step.says =
            with_remark(one.step.says, one.repeats_exactly ? say(kSameLineAgain, one.repetitions + 1)
                                                           : say(kSimilarLines, one.repetitions));
      ranked.push_back(&one);
      // Of equal lines, the chain's last one is nearest to the result, and the first refusal to its cause.
      const bool wins_ties = one.priority != Priority::refusal;
      if (one.step.is_highlighted && (quoted == nullptr || one.weight + int{wins_ties} > quoted->weight))
        quoted = &one;
    }
    std::ranges::stable_sort(ranked, {},
                             [&](const Candidate* one) { return std::pair(one != quoted, one->priority); });
    ranked.resize(std::min(ranked.size(), kMostAnswerSteps));
    Decisions decisions;
    for (auto& [place, one] : candidates_) {
      if (&one == quoted) decisions.quoted = decisions.listed.size();
      (std::ranges::contains(ranked, &one) ? decisions.listed : decisions.rest)
          .push_back(std::move(one.step));
    }
    INVARIANT(decisions.listed.size() <= kMostAnswerSteps, "an answer lists few lines");
    INVARIANT(quoted == nullptr || quoted == ranked.front(), "the quoted line is listed");
    return decisions;
  }

  struct Place {
    SimTime time;
    std::size_t order = 0, event = 0;
    friend auto operator<=>(const Place&, const Place&) = default;
  };

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  const Story& story_;
  const RecordedChain& chain_;
  const DecisionScope& scope_;
  std::map<Place, Candidate> candidates_;
  /// Each value is a key of `candidates_`.
  std::map<MarkKind, Place> first_of_kind_;
  /// The names of the marks among the candidates, and of those on the chain.
  std::set<std::string> names_, chain_names_;
};

}  // namespace

Decisions select_decisions(const Simulation& simulation, const Story& story, const RecordedChain& chain,
                           const DecisionScope& scope) {
  return DecisionList(simulation, story, chain, scope).select();
}

}  // namespace netsplit
