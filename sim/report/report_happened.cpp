// "What happened": faults and marks in the order of time. Marks that say the same of several nodes share a
// line.

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>

#include "sim/base/say.hpp"
#include "sim/base/shown_name.hpp"
#include "sim/base/text.hpp"
#include "sim/causes/silence_text.hpp"
#include "sim/report/event_line.hpp"
#include "sim/report/report.hpp"
#include "sim/report/spread_line.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/setup/supporting.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kHappenedRepeats{"{0} (every {1}, {2} times)", "{0} (cada {1}, {2} veces)"};
/// A command with more repetitions is traffic, and has one line for all of them.
constexpr std::uint32_t kMostToldRepetitions = 25;
/// A pause of so many times close_in_time() separates the forerunners of a spread from its line.
constexpr int kSpreadPause = 3;
constexpr Text kHappenedFor{"for {}", "durante {}"};
constexpr Text kChurnCrash{"{} is down", "{} está caído"};
constexpr Text kHappenedEnds{"{} ends", "{}: fin"};

using Happening = RunReport::Happening;

/// Marks at most this far from the first may share its line: half a column of a lane, or 1 s if that is less.
Duration close_in_time(const Blueprint& blueprint) {
  return std::min<Duration>(blueprint.scenario.length / 60, std::chrono::seconds{1});
}

const MarkInfo& info_of(const ToldMark& mark, const Blueprint& blueprint) {
  return blueprint.protocols[mark.layer.index()]->marks[mark.index];
}

/// Events that decided an expectation, or with which the state began that was judged.
std::set<EventId> deciding_events(const Simulation& simulation) {
  std::set<EventId> events;
  if (!simulation.judge().is_finished()) return events;
  for (const Judgement& judgement : simulation.judge().judgements()) {
    if (!judgement.witness) continue;
    events.insert(judgement.witness->event);
    if (judgement.witness->since) events.insert(judgement.witness->since->event);
  }
  events.erase(kNoEvent);
  return events;
}

/// Marks that say the same but for who and of whom.
struct Cluster {
  SimTime first;
  std::vector<std::uint32_t> marks;
  /// The same marks, by their nodes.
  std::multimap<NodeId, std::uint32_t> by_node;
};

class Grouping {
 public:
  Grouping(const Simulation& simulation, const Story& story, bool as_it_comes, bool each_mark)
      : story_(story),
        as_it_comes_(as_it_comes),
        each_mark_(each_mark),
        blueprint_(simulation.blueprint()),
        near_(close_in_time(blueprint_)),
        deciding_(deciding_events(simulation)) {}

  std::vector<Happening> all() {
    const auto& marks = story_.marks();
    const auto& moments = story_.moments();
    std::size_t m = 0;
    const auto add_faults_until = [&](SimTime time) {
      for (; m < moments.size() && moments[m].time <= time && !awaits_mark(moments[m]); ++m) {
        add_churn_until(moments[m].time - Duration{1});
        add_fault(moments[m]);
      }
      add_churn_until(time);
    };
    const std::vector<const MarkSpread*> spreads = spreads_by_mark();
    for (std::uint32_t i = 0; i < marks.size(); ++i) {
      next_mark_ = i;
      add_faults_until(marks[i].time);
      if (spreads[i] == nullptr) add_mark(i);
      else if (i == main_part(*spreads[i]).front()) add_spread(*spreads[i]);
    }
    next_mark_ = static_cast<std::uint32_t>(marks.size());
    add_faults_until(kForever);
    close_all();
    std::sort(happened_.begin(), happened_.end(), [](const Placed& a, const Placed& b) {
      return std::tie(a.before_mark, a.number) < std::tie(b.before_mark, b.number);
    });
    std::vector<Happening> all;
    all.reserve(happened_.size());
    for (Placed& placed : happened_) all.push_back(std::move(placed.what));
    return all;
  }

 private:
  using Key = std::tuple<std::string, std::uint8_t, std::string>;
  /// Lines are closed in another order than they began in: causes are to stand before effects.
  struct Placed {
    /// Its first mark, or for a fault the one that follows it.
    std::uint32_t before_mark = 0;
    std::size_t number = 0;
    Happening what;
  };

  /// Whether the step follows the event of the next mark.
  bool awaits_mark(const FaultMoment& moment) const {
    const auto& marks = story_.marks();
    return moment.trigger != SentMessage::kNoMark && next_mark_ < marks.size() &&
           (next_mark_ <= moment.trigger || marks[next_mark_].event == marks[moment.trigger].event);
  }

  /// Returns the kept marks of a spread without its forerunners. These keep their own lines, so that the line
  /// of the spread does not stand before its cause.
  std::span<const std::uint32_t> main_part(const MarkSpread& spread) const {
    const auto time_of = [&](std::size_t k) { return story_.marks()[spread.kept[k]].time; };
    std::size_t first = 0;
    const auto most = std::min<std::size_t>(
        {spread.kept.size(), MarkSpread::kFewNodes, spread.nodes - MarkSpread::kMostListed});
    for (std::size_t k = 1; k < most; ++k)
      if (time_of(k) - time_of(k - 1) > kSpreadPause * near_) first = k;
    return {spread.kept.data() + first, spread.kept.size() - first};
  }

  /// By position of the mark: the spread whose line includes the mark, or null.
  std::vector<const MarkSpread*> spreads_by_mark() const {
    std::vector<const MarkSpread*> spreads(story_.marks().size());
    if (each_mark_) return spreads;
    for (const MarkSpread* const spread : story_.spreads().wide()) {
      if (spread->kept.empty()) continue;
      // An ordinary line can name several peers, and can give the reason of marks that come at once.
      const bool is_sudden = spread->last - story_.marks()[spread->kept.front()].time <= near_;
      if (is_sudden && story_.has_detail() && spread->kept.size() == spread->nodes) continue;
      for (const std::uint32_t mark : main_part(*spread)) spreads[mark] = spread;
    }
    return spreads;
  }

  void add_spread(const MarkSpread& spread) {
    const std::span<const std::uint32_t> part = main_part(spread);
    const std::vector<std::uint32_t> marks(part.begin(), part.end());
    NodeSet nodes;
    for (const std::uint32_t mark : marks) nodes.push_back(story_.marks()[mark].node);
    std::sort(nodes.begin(), nodes.end());
    add_line(info_of(story_.marks()[marks.front()], blueprint_), marks, nodes);
    word_spread(spread, story_, blueprint_, as_it_comes_, happened_.back().what);
  }

  Key key_of(const ToldMark& mark) const {
    const MarkInfo& info = info_of(mark, blueprint_);
    const std::size_t peer = peer_field(info);
    std::string rest;
    for (std::size_t i = 0; i < mark.fields.size(); ++i) {
      if (i == peer) continue;
      const auto& field = mark.fields[i];
      // A field that names the node itself may select another sentence.
      const bool selects = field.value.word == blueprint_.node_name(mark.node) &&
                           has_gap(info.says, std::string(field.name) + "=node");
      if (selects || has_gap(info.says, field.name))
        rest += words_of(field.value, blueprint_, Language::english) + "\n";
    }
    return {blueprint_.wiring->layers[mark.layer.index()].name, mark.index, rest};
  }

  void add_mark(std::uint32_t position) {
    const ToldMark& mark = story_.marks()[position];
    Cluster& cluster = open_[key_of(mark)];
    const std::size_t peer = peer_field(info_of(mark, blueprint_));
    const auto [first_own, end_own] = cluster.by_node.equal_range(mark.node);
    const auto again = [&](const auto& own) {
      return peer == kNoPeer || story_.marks()[own.second].fields[peer].value == mark.fields[peer].value;
    };
    if (!cluster.marks.empty() &&
        (each_mark_ || mark.time > cluster.first + near_ || would_be_backdated(mark.node, cluster) ||
         comes_of_later(position, cluster) || is_effect_within(mark, cluster) ||
         std::any_of(first_own, end_own, again))) {
      close(cluster);
      cluster = {};
    }
    if (cluster.marks.empty()) cluster.first = mark.time;
    cluster.marks.push_back(position);
    cluster.by_node.emplace(mark.node, position);
    last_line_[mark.node] = std::max(last_line_[mark.node], cluster.first);
  }

  /// Whether the node is new to the cluster, and already has a later line.
  bool would_be_backdated(NodeId node, const Cluster& cluster) const {
    const auto last = last_line_.find(node);
    return last != last_line_.end() && last->second > cluster.first && !cluster.by_node.contains(node);
  }

  /// Whether the mark follows from a message that was sent with the cluster's only mark. A larger cluster is
  /// a summary.
  bool is_effect_within(const ToldMark& mark, const Cluster& cluster) const {
    const auto& message = mark.reason.message;
    return message && cluster.marks.size() == 1 && mark.time != cluster.first &&
           message->sent == cluster.first && message->from == story_.marks()[cluster.marks.front()].node;
  }

  /// Whether a cause of the mark stands behind the cluster's line, where the mark would stand before it.
  bool comes_of_later(std::uint32_t position, const Cluster& cluster) const {
    const auto& marks = story_.marks();
    for (std::uint32_t mark = position;;) {
      const std::uint32_t cause = marks[mark].reason.mark;
      if (cause == SentMessage::kNoMark || cause <= cluster.marks.front()) return false;
      // Gossip brings much at once: what its sender had marked of something else is no cause.
      if (speak_of_others(marks[mark], marks[cause])) return false;
      if (std::find(cluster.marks.begin(), cluster.marks.end(), cause) == cluster.marks.end()) return true;
      mark = cause;
    }
  }

  /// Whether two marks of one layer are of one kind but not of one line, or each name another node.
  bool speak_of_others(const ToldMark& a, const ToldMark& b) const {
    if (a.layer != b.layer) return false;
    if (a.index == b.index) return key_of(a) != key_of(b);
    const std::size_t of_a = peer_field(info_of(a, blueprint_)), of_b = peer_field(info_of(b, blueprint_));
    return of_a != kNoPeer && of_b != kNoPeer && !(a.fields[of_a].value == b.fields[of_b].value);
  }

  void add_fault(const FaultMoment& moment) {
    const Step* step =
        moment.fault.index() < blueprint_.scenario.timeline.size() ? &blueprint_.step(moment.fault) : nullptr;
    const bool is_traffic = !each_mark_ && step != nullptr &&
                            effect_of(step->verb) == VerbEffect::gives_commands &&
                            step->times > kMostToldRepetitions;
    if (is_traffic && (!moment.begins || moment.occurrence != 0)) return;
    close_all();
    Happening h;
    h.time = moment.time;
    h.kind = moment.begins ? Happening::Kind::fault_begins : Happening::Kind::fault_ends;
    h.fault = moment.fault;
    h.title = fault_title(moment.fault, blueprint_);
    h.key = fault_name(moment.fault, blueprint_);
    if (moment.begins) {
      h.says = scope_beside(h.title, fault_scope(moment.fault, blueprint_, moment.occurrence));
      if (const auto lasts = fault_lasts(moment.fault, blueprint_))
        h.says = joined(h.says, " ", say(kHappenedFor, both(*lasts)));
      h.whole = fault_begins(moment.fault, blueprint_, moment.occurrence);
      if (is_traffic)
        for (UserText* text : {&h.says, &h.whole})
          *text = say(kHappenedRepeats, *text, both(step->every.value_or(Duration{0})), step->times);
    } else {
      // Steps that are over at once end as they begin: that says nothing.
      const Happening* last = happened_.empty() ? nullptr : &happened_.back().what;
      if (last != nullptr && last->fault == moment.fault && last->time == moment.time) return;
      h.title = say(kHappenedEnds, h.title);
      h.key = format(Language::english, kHappenedEnds, h.key);
      h.says = backoff_text(moment.fault, moment.time, story_, blueprint_);
      h.whole = joined(fault_ends(moment.fault, blueprint_), "; ", h.says);
    }
    happened_.push_back({next_mark_, happened_.size(), std::move(h)});
  }

  /// With a line for each mark, adds a line for each crash of a churn up to that time.
  void add_churn_until(SimTime time) {
    const std::vector<Trouble>& troubles = story_.troubles();
    for (; each_mark_ && next_trouble_ < troubles.size() && troubles[next_trouble_].begin <= time;
         ++next_trouble_) {
      const Trouble& crash = troubles[next_trouble_];
      if (crash.by.index() >= blueprint_.steps.size() ||
          effect_of(blueprint_.step(crash.by).verb) != VerbEffect::churns_nodes)
        continue;
      Happening h;
      h.time = crash.begin;
      h.kind = Happening::Kind::fault_begins;
      h.fault = crash.by;
      h.title = fault_title(crash.by, blueprint_);
      h.key = fault_name(crash.by, blueprint_);
      h.says = say(kChurnCrash, name_in_sentence(crash.node, blueprint_));
      if (crash.end != kForever)
        h.says = joined(h.says, " ", say(kHappenedFor, both(to_three_digits(crash.end - crash.begin))));
      h.whole = joined(fault_in_sentence(crash.by, blueprint_), ": ", h.says);
      happened_.push_back({next_mark_, happened_.size(), std::move(h)});
    }
  }

  /// What came first stands first, also within an instant.
  void close_all() {
    std::vector<Cluster*> clusters;
    for (auto& [key, cluster] : open_)
      if (!cluster.marks.empty()) clusters.push_back(&cluster);
    std::sort(clusters.begin(), clusters.end(),
              [](const Cluster* a, const Cluster* b) { return a->marks.front() < b->marks.front(); });
    for (Cluster* const cluster : clusters) close(*cluster);
    open_.clear();
  }

  /// One line for each set of peers of whom the same nodes say the same.
  void close(Cluster& cluster) {
    if (cluster.marks.empty()) return;
    const MarkInfo& info = info_of(story_.marks()[cluster.marks.front()], blueprint_);
    const std::size_t peer = peer_field(info);
    std::map<std::string, std::set<NodeId>> nodes_by_peer;
    for (const std::uint32_t m : cluster.marks)
      nodes_by_peer[peer_of(story_.marks()[m], peer)].insert(story_.marks()[m].node);
    std::map<std::set<NodeId>, std::set<std::string>> peers_by_nodes;
    for (const auto& [of, nodes] : nodes_by_peer) peers_by_nodes[nodes].insert(of);
    // By their first mark.
    std::map<std::uint32_t, std::pair<std::vector<std::uint32_t>, NodeSet>> lines;
    for (const auto& [nodes, peers] : peers_by_nodes) {
      std::vector<std::uint32_t> marks;
      for (const std::uint32_t m : cluster.marks)
        if (peers.count(peer_of(story_.marks()[m], peer)) != 0) marks.push_back(m);
      const std::uint32_t first = marks.front();
      lines.emplace(first, std::pair(std::move(marks), NodeSet(nodes.begin(), nodes.end())));
    }
    for (const auto& [first, line] : lines) add_line(info, line.first, line.second);
  }

  void add_line(const MarkInfo& info, const std::vector<std::uint32_t>& marks, const NodeSet& nodes) {
    const ToldMark& first = story_.marks()[marks.front()];
    Happening h;
    h.time = first.time;
    h.lasts = story_.marks()[marks.back()].time - first.time;
    h.title = shown_name(info.name, info.spanish);
    h.key = info.name;
    h.marks = marks;
    h.is_decisive = std::any_of(marks.begin(), marks.end(), [&](std::uint32_t m) {
      const ToldMark& mark = story_.marks()[m];
      return !mark.because.empty() || deciding_.contains(mark.event);
    });
    for (const NodeId node : nodes) h.nodes.push_back(blueprint_.node_name(node));
    h.is_supporting = std::ranges::all_of(nodes, [&](NodeId node) {
      return is_supporting(blueprint_.scenario.groups[blueprint_.group_of[node.index()].index()]);
    });
    word_line(story_, blueprint_, as_it_comes_, h);
    happened_.push_back({marks.front(), happened_.size(), std::move(h)});
  }

  const Story& story_;
  bool as_it_comes_, each_mark_;
  const Blueprint& blueprint_;
  Duration near_;
  std::set<EventId> deciding_;
  std::map<Key, Cluster> open_;
  /// The time of each node's latest line.
  std::map<NodeId, SimTime> last_line_;
  std::uint32_t next_mark_ = 0;
  std::size_t next_trouble_ = 0;
  std::vector<Placed> happened_;
};

}  // namespace

std::vector<RunReport::Happening> make_happenings(const Simulation& simulation, const Story& story,
                                                  bool as_it_comes, bool each_mark) {
  return Grouping(simulation, story, as_it_comes, each_mark).all();
}

}  // namespace netsplit
