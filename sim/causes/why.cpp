#include "sim/causes/why.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "sim/base/text.hpp"
#include "sim/causes/mark_reason.hpp"
#include "sim/causes/silence_text.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/mark_sentence.hpp"
#include "sim/story/subjects.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/message_text.hpp"
#include "sim/words/sentences.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kWhyStopped{"{0} {1}", "{0} {1}"};
constexpr Text kWhyStoppedBy{"{0} because of {1}, {2}", "{0} {2}, debido al fallo {1}"};
constexpr Text kOneAndOther{"{0} and {1}", "{0} y al fallo {1}"};
constexpr Text kWhyStep{"{0}: {1}", "{0}: {1}"};
constexpr Text kBecauseFaultBegan{"{0} began at {1}", "{0} empezó a los {1}"};
constexpr Text kSoSince{"this state has lasted since {}", "este estado dura desde los {}"};
constexpr Text kLost{"{0} from {1} to {2} was {3}", "{0} de {1} a {2} {3}"};
constexpr Text kSoSinceFault{"{0} was active {1}", "{0} actuó {1}"};
constexpr Text kFaultActed{"{0} began at {1} ({2})", "{0} empezó a los {1} ({2})"};
constexpr Text kWhySince{"since {}", "desde los {}"};
constexpr Text kSayOneToOther{"from {0} to {1}", "de los {0} a los {1}"};
constexpr Text kAtMoment{"at {}", "a los {}"};
constexpr Text kBesides{"Events that are not listed link this to {}.",
                        "También hay eventos, fuera de la lista, que llevan hasta {}."};
constexpr Text kLoop{"a loop: this happens {0} times from {1} on, and each time leads to the next",
                     "un bucle: ocurre {0} veces desde los {1}, y cada vez provoca la siguiente"};
constexpr Text kSetOff{"{0} begins, because {1}", "empieza {0}, porque {1}"};
constexpr Text kAndMoreFaults{"{0} and {1} more", "{0} y {1} más"};

constexpr std::size_t kMostSteps = 12, kMostBesides = 4;
constexpr std::uint32_t kNoMark = SentMessage::kNoMark;

const MarkInfo& declared(const ToldMark& mark, const Blueprint& blueprint) {
  return blueprint.protocols[mark.layer.index()]->marks[mark.index];
}

/// A step whose sentence reads the same with and without a column of times.
WhyStep event_step(const UserText& sentence, const UserText& brief, SimTime time, FaultId fault) {
  return {.sentence = sentence, .brief = brief, .time = time, .fault = fault, .event = sentence};
}

/// Walks from a mark to the marks and faults of its reason, and puts each step into words. The other walker,
/// causes::Walker, follows the rows of the cause graph.
class MarkWalker {
 public:
  MarkWalker(const Simulation& simulation, const Story& story)
      : blueprint_(simulation.blueprint()), story_(story) {}

  WhyChain walk(std::uint32_t mark) const {
    WhyChain chain;
    chain.what = say(sentence::why_unknown, says(mark), at(story_.marks()[mark].time));
    chain.mark = mark;
    chain.besides = besides(mark, go_back(mark, chain));
    chain.faults_besides = story_.marks()[mark].faults;
    return chain;
  }

  /// From the event with which something became so.
  WhyChain walk(const Turn& turn, const ClaimedOf& of) const {
    const std::vector<std::uint32_t> marks = story_.marks_of(turn.event);
    const auto speaks_of_it = [&](std::uint32_t a, std::uint32_t b) {
      const auto rank = [&](std::uint32_t mark) {
        const bool is_own = story_.marks()[mark].node == turn.node;
        const bool is_read =
            std::find(of.layers.begin(), of.layers.end(), story_.marks()[mark].layer) != of.layers.end();
        return std::tuple(is_own, is_own && (protocol_of(mark) == of.home || is_read),
                          is_own && is_about(story_.marks()[mark], of.nodes, blueprint_), mark);
      };
      return rank(a) < rank(b);
    };
    if (!marks.empty()) return walk_with_sibling(*std::max_element(marks.begin(), marks.end(), speaks_of_it));
    WhyChain chain;
    for (const Trouble& trouble : story_.troubles())
      if (trouble.event == turn.event && trouble.by != kNoFault) {
        chain.steps.push_back(stopped(trouble));
        chain.what = chain.steps[0].sentence;
        return chain;
      }
    const Reason reason = story_.reason_of(turn.event);
    chain.is_unmarked = true;
    chain.what = say(kSoSince, at(turn.time));
    const auto add = [&](const UserText& told, FaultId fault) {
      chain.steps.push_back({.sentence = with_reason(chain.what, told),
                             .brief = told,
                             .time = turn.time,
                             .fault = fault,
                             .event = told,
                             .is_own_event = reason.kind != Reason::Kind::fault});
    };
    const SentMessage* lost = story_.lost_of(turn.event, turn.time);
    if (lost != nullptr && of.seen > std::max(lost->ended, lost->sent + lost->takes)) {
      // What it sent then had not arrived when it should have: so it stayed as it was.
      add(say(kLost, one_message(lost->port, lost->index, blueprint_), name(lost->from), name(lost->to),
              fate_of(*lost, story_, blueprint_)),
          lost->fault);
    } else if (reason.kind == Reason::Kind::fault) {
      const auto [begin, end] = story_.span_of(reason.fault, turn.time);
      add(say(kSoSinceFault, fault_in_sentence(reason.fault, blueprint_), span_text(begin, end)),
          reason.fault);
    } else if (reason.mark != kNoMark || reason.fault != kNoFault) {
      add(heard_text(turn.node, *reason.message, blueprint_), reason.fault);
    }
    go_back(reason.mark, chain);
    return chain;
  }

  /// Tells what stopped the node, as far as it had happened by then.
  WhyStep stopped(const Trouble& trouble, SimTime until = kForever) const {
    const UserText what = words_of(trouble, blueprint_), span = span_text(trouble.begin, trouble.end);
    const auto of_node = [&](WhyStep step) {
      step.stopped = trouble.node;
      return step;
    };
    if (trouble.by == kNoFault)
      return of_node(event_step(say(kWhyStopped, what, span), what, trouble.begin, kNoFault));
    UserText faults = fault_in_sentence(trouble.by, blueprint_);
    for (const FaultId other : story_.others_behind(trouble, until))
      faults = say(kOneAndOther, faults, fault_in_sentence(other, blueprint_));
    // A churn has begun long before it stops a node.
    const UserText brief = began(trouble.by, story_.span_of(trouble.by, trouble.begin).first);
    return of_node(event_step(say(kWhyStoppedBy, what, faults, span), brief, trouble.begin, trouble.by));
  }

  WhyStep acted(FaultId fault, SimTime begin) const {
    const UserText scope = fault_scope(fault, blueprint_);
    return {.sentence = say(kFaultActed, fault_in_sentence(fault, blueprint_), at(begin), scope),
            .brief = began(fault, begin),
            .time = begin,
            .fault = fault,
            .event = fault_begins(fault, blueprint_, story_.occurrence_of(fault, begin))};
  }

 private:
  UserText at(SimTime t) const { return time_text(t, blueprint_); }
  const ProtocolInfo* protocol_of(std::uint32_t mark) const {
    return blueprint_.protocols[story_.marks()[mark].layer.index()].get();
  }
  UserText says(std::uint32_t mark) const { return says_of(story_.marks()[mark], blueprint_); }
  UserText name(NodeId node) const { return name_in_sentence(node, blueprint_); }
  UserText began(FaultId fault, SimTime begin) const {
    return say(kBecauseFaultBegan, fault_in_sentence(fault, blueprint_), at(begin));
  }
  /// Adds the steps from the mark to its first known cause. Returns the faults that they name.
  std::vector<FaultId> go_back(std::uint32_t mark, WhyChain& chain) const {
    std::vector<FaultId> named;
    Subjects subject;
    while (mark != kNoMark && chain.steps.size() < kMostSteps) {
      const ToldMark& told = story_.marks()[mark];
      const Subjects own = subjects_of(told, blueprint_);
      if (!own.empty()) subject = {own.front()};
      if (told.reason.absence) add_faults(named, story_.faults_of(*told.reason.absence));
      add_branches(told, chain, named);
      add_backoff(told, chain);
      const std::uint32_t next = step(mark, chain);
      mark = skip_loop(told, chain).value_or(next);
      // Of a decision about several the walk goes on with the one that it came from.
      if (mark != kNoMark && own.empty() && !told.because.empty())
        mark = alike_about(story_, mark, subject, blueprint_);
    }
    for (const WhyStep& step : chain.steps) add_fault(named, step.fault);
    if (!chain.steps.empty()) add_triggers(named, chain);
    return named;
  }

  /// Adds the mark that set off each of these steps.
  void add_triggers(const std::vector<FaultId>& faults, WhyChain& chain) const {
    for (const FaultMoment& moment : story_.moments()) {
      if (moment.trigger == kNoMark || !contains(faults, moment.fault) ||
          moment.time > chain.steps.front().time || chain.branches.size() >= kMostBesides)
        continue;
      WhyChain branch;
      const UserText text = say(kSetOff, fault_in_sentence(moment.fault, blueprint_), says(moment.trigger));
      branch.steps.push_back(event_step(text, text, moment.time, moment.fault));
      step(moment.trigger, branch);
      chain.branches.push_back(std::move(branch));
    }
  }

  /// Adds a step for a mark that repeats in a cycle. Returns the reason of the first repetition,
  /// so that the chain shows one round.
  std::optional<std::uint32_t> skip_loop(const ToldMark& mark, WhyChain& chain) const {
    constexpr std::size_t kLeastRounds = 4;
    std::vector<const ToldMark*> rounds{&mark};
    for (std::uint32_t i = mark.reason.mark; i != kNoMark; i = story_.marks()[i].reason.mark)
      if (const ToldMark& earlier = story_.marks()[i];
          are_alike(earlier, mark) && earlier.faults == mark.faults &&
          subjects_of(earlier, blueprint_) == subjects_of(mark, blueprint_))
        rounds.push_back(&earlier);
    if (rounds.size() < kLeastRounds) return {};
    const UserText loop = say(kLoop, rounds.size(), at(rounds.back()->time));
    chain.steps.back().brief = with_remark(chain.steps.back().brief, loop);
    chain.steps.push_back({.sentence = loop, .time = mark.time});
    return rounds[rounds.size() - 2]->reason.mark;
  }

  /// Adds the back-off that prolonged the mark's silence the most, before the effect that the chain explains.
  void add_backoff(const ToldMark& mark, WhyChain& chain) const {
    if (!mark.reason.absence) return;
    const Absence& silence = *mark.reason.absence;
    const SimTime effect = std::min(mark.ended, chain.steps.empty() ? mark.time : chain.steps.front().time);
    const RetransmissionWait* longest = nullptr;
    for (const RetransmissionWait& b : story_.backoffs())
      if (std::minmax(b.from, b.to) == std::minmax(silence.from, silence.to) && b.seen <= effect &&
          b.until >= mark.time && b.until <= mark.ended && std::ranges::count(b.ports, silence.port) != 0 &&
          (longest == nullptr || b.until > longest->until))
        longest = &b;
    if (longest == nullptr) return;
    UserText text = backoff_text({longest, 1}, blueprint_);
    if (longest->healed != kNoFault) text = joined(fault_ends(longest->healed, blueprint_), "; ", text);
    WhyStep wait = event_step(text, text, longest->seen, longest->healed);
    wait.is_own_event = true;
    chain.branches.emplace_back().steps.push_back(std::move(wait));
  }

  void add_branches(const ToldMark& mark, WhyChain& chain, std::vector<FaultId>& named) const {
    for (const Reason& reason : mark.further) {
      if (chain.branches.size() >= kMostBesides) return;
      WhyChain branch;
      // A node that shut down has its own mark.
      if (reason.absence && reason.mark == kNoMark) silence(*reason.absence, true, branch);
      for (std::uint32_t next = reason.mark; next != kNoMark && branch.steps.size() < kMostSteps;)
        next = step(next, branch);
      for (const WhyStep& one : branch.steps) add_fault(named, one.fault);
      chain.branches.push_back(std::move(branch));
    }
  }

  /// Also walks from the node's earlier mark in that event, if its protocol has declared the two independent.
  /// Either one may have changed the state.
  WhyChain walk_with_sibling(std::uint32_t position) const {
    const ToldMark& mark = story_.marks()[position];
    const ToldMark& before = story_.marks()[position == 0 ? 0 : position - 1];
    if (mark.behind != kNoMark || before.event != mark.event || before.node != mark.node ||
        before.layer != mark.layer || before.index == mark.index)
      return walk(position);
    WhyChain chain = walk(position - 1);
    add_branch(chain, walk(position));
    return chain;
  }

  UserText besides(std::uint32_t position, const std::vector<FaultId>& named) const {
    const ToldMark& mark = story_.marks()[position];
    UserText list;
    std::size_t count = 0;
    for (const FaultId fault : mark.faults) {
      if (std::binary_search(named.begin(), named.end(), fault) || ++count > kMostBesides) continue;
      const auto [begin, end] = story_.span_of(fault, mark.time);
      list = joined(list, ", ", with_remark(fault_in_sentence(fault, blueprint_), span_text(begin, end)));
    }
    if (count > kMostBesides) list = say(kAndMoreFaults, list, count - kMostBesides);
    return count == 0 ? UserText{} : say(kBesides, list);
  }

  /// Adds what the story knows of one mark, and returns the mark that its reason leads to.
  std::uint32_t step(std::uint32_t position, WhyChain& chain) const {
    const ToldMark& mark = story_.marks()[position];
    const Reason& reason = mark.reason;
    const UserText what = says(position);
    const bool has_rule = !mark.because.empty();
    const UserText because = has_rule ? mark.because : reason_words(mark, story_, blueprint_).text;
    const UserText event = with_reason(what, with_pronoun(because, mark, blueprint_));
    chain.steps.push_back({.sentence = say(kWhyStep, at(mark.time), event),
                           .brief = what,
                           .time = mark.time,
                           .fault = reason.fault,
                           .is_decision = has_rule,
                           .event = event,
                           .mark = position});
    // A silence does not show the rule by which the node acted on it.
    if (const MarkInfo& info = declared(mark, blueprint_);
        reason.absence && !has_rule && !info.names_missing_messages &&
        story_.own_pause_behind(*reason.absence) == nullptr)
      chain.steps.back().event = with_remark(event, filled(info.because, mark, blueprint_));
    if (reason.kind == Reason::Kind::absence) {
      silence(*reason.absence, has_rule, chain);
      // The node's own mark says that it shut down, and why.
      if (reason.mark != kNoMark) chain.steps.pop_back();
      return reason.mark;
    }
    if (reason.mark == kNoMark && reason.fault != kNoFault) behind(reason.fault, mark, chain);
    return reason.mark;
  }

  /// What a fault did to bring the mark about: whom it had stopped, if anybody.
  void behind(FaultId fault, const ToldMark& mark, WhyChain& chain) const {
    const SimTime begin = story_.span_of(fault, mark.time).first;
    if (const Trouble* trouble = named_trouble(mark, fault, story_, blueprint_, kNobody)) {
      chain.steps.back().brief = began(fault, begin);
      chain.steps.push_back(stopped(*trouble));
    } else if (mark.reason.message) {
      // What had kept the sender's messages away.
      const SentMessage& heard = *mark.reason.message;
      const Trouble* const away = story_.trouble_of(heard.from, begin, heard.sent);
      chain.steps.push_back(away != nullptr && away->by == fault ? stopped(*away) : acted(fault, begin));
    } else if (chain.steps.back().is_decision) {
      // The rule does not name the fault.
      chain.steps.push_back(acted(fault, begin));
    } else {
      chain.steps.back().brief = began(fault, begin);
    }
  }

  /// What became of the messages that did not come; `is_new`: nobody has said yet that they did not.
  void silence(const Absence& absence, bool is_new, WhyChain& chain) const {
    const SilenceAccount account = silence_account(absence, story_, blueprint_);
    const SimTime begin =
        account.fault == kNoFault ? absence.noticed : story_.span_of(account.fault, absence.noticed).first;
    if (is_new)
      chain.steps.push_back(event_step(account.what, account.brief, absence.noticed, account.fault));
    if (is_new && account.trouble != nullptr) {
      chain.steps.back().stopped = account.trouble->node;
      chain.steps.back().fault = account.trouble->by;
    }
    if (account.trouble != nullptr) return chain.steps.push_back(stopped(*account.trouble, absence.noticed));
    if (!account.fates.empty()) {
      chain.steps.push_back({account.fates, account.brief, begin, account.fault});
      if (account.fault != kNoFault) chain.steps.back().brief_cause = began(account.fault, begin);
    } else if (!is_new) {
      // Nothing was lost: what the step says of it has no step of its own.
      chain.steps.back().brief_cause = account.brief;
    }
  }

  const Blueprint& blueprint_;
  const Story& story_;
};

}  // namespace

bool may_blame(FaultId fault, const std::vector<FaultId>* to_blame) {
  return to_blame == nullptr || std::find(to_blame->begin(), to_blame->end(), fault) != to_blame->end();
}

bool names_fault(const WhyChain& chain, FaultId fault) {
  return std::binary_search(chain.faults_besides.begin(), chain.faults_besides.end(), fault) ||
         std::ranges::any_of(chain.steps, [&](const WhyStep& step) { return step.fault == fault; }) ||
         std::ranges::any_of(chain.also, [&](const WhyChain& other) { return names_fault(other, fault); });
}

void add_branch(WhyChain& chain, WhyChain branch) {
  add_faults(chain.faults_besides, branch.faults_besides);
  chain.branches.push_back(std::move(branch));
}

UserText says_of(const ToldMark& mark, const Blueprint& blueprint) {
  return filled(declared(mark, blueprint).says, mark, blueprint);
}

int moment_decimals(Duration length) {
  return length >= std::chrono::seconds{10} ? 2 : length >= std::chrono::milliseconds{100} ? 4 : 7;
}

UserText time_text(SimTime t, const Blueprint& blueprint) {
  const int decimals = moment_decimals(blueprint.scenario.length);
  return {moment_text(t - kStart, Language::english, decimals),
          moment_text(t - kStart, Language::spanish, decimals)};
}

UserText span_text(SimTime begin, SimTime end) {
  const auto time = [](SimTime t) { return both(t - kStart); };
  if (end == begin) return say(kAtMoment, time(begin));
  return end == kForever ? say(kWhySince, time(begin)) : say(kSayOneToOther, time(begin), time(end));
}

WhyChain why_mark(const Simulation& simulation, const Story& story, std::uint32_t mark) {
  return mark < story.marks().size() ? MarkWalker(simulation, story).walk(mark) : WhyChain{};
}

WhyChain why_turn(const Simulation& simulation, const Story& story, const Turn& turn, const ClaimedOf& of) {
  return turn.event == kNoEvent ? WhyChain{} : MarkWalker(simulation, story).walk(turn, of);
}

WhyChain why_fault(const Simulation& simulation, const Story& story, FaultId fault) {
  const WhyStep step =
      MarkWalker(simulation, story).acted(fault, simulation.receipts()[fault.index()].first_begin);
  return {step.sentence, {step}, {}};
}

WhyChain why_trouble(const Simulation& simulation, const Story& story, const Trouble& trouble,
                     std::optional<SimTime> at) {
  Trouble held = trouble;
  if (const std::vector<FaultId> later = at ? story.others_behind(trouble, *at) : std::vector<FaultId>{};
      !later.empty()) {
    held.by = later.back();
    held.begin = story.span_of(held.by, *at).first;
  }
  const WhyStep step = MarkWalker(simulation, story).stopped(held, at.value_or(kForever));
  return {step.sentence, {step}, {}};
}

std::uint32_t mark_behind(const Story& story, SimTime time, EventId event, NodeId node,
                          const NodeSet& concerned) {
  if (event != kNoEvent) {
    const auto own = story.marks_of(event);
    if (!own.empty()) return own.back();
  }
  if (node != kNobody) {
    const std::uint32_t last = story.last_mark(node, kNoLayer, time);
    if (last != kNoMark) return last;
  }
  std::uint32_t best = kNoMark;
  for (const NodeId other : concerned) {
    const std::uint32_t last = story.last_mark(other, kNoLayer, time);
    if (last != kNoMark && (best == kNoMark || last > best)) best = last;
  }
  for (std::uint32_t i = 0; best == kNoMark && i < story.marks().size(); ++i) {
    const auto newest = static_cast<std::uint32_t>(story.marks().size()) - 1 - i;
    if (story.marks()[newest].time <= time && !story.marks()[newest].faults.empty()) best = newest;
  }
  return best;
}

}  // namespace netsplit
