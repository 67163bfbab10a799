// Holds the state at the end of the logs against the simulations that have written them.

#include "sim/clusters/incident/end_state.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "sim/base/random.hpp"
#include "sim/clusters/logs/clocks.hpp"
#include "sim/clusters/logs/read_logs.hpp"
#include "sim/clusters/logs/timestamp.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cluster_run.hpp"
#include "tests/support/run_text.hpp"
#include "tests/support/sweep.hpp"

namespace netsplit::incident {
namespace {

std::string host_of(NodeId node) { return {static_cast<char>('a' + node.value)}; }

std::string hosts_of(const NodeSet& nodes, std::string_view form = "{}") {
  std::vector<std::string> hosts;
  for (const NodeId node : nodes) hosts.push_back(fmt::format(fmt::runtime(form), host_of(node)));
  return fmt::to_string(fmt::join(hosts, ", "));
}

/// Draws the strategy and up to three faults. Members that have stopped may restart, also during a cut.
class DrawnIncident {
 public:
  explicit DrawnIncident(std::uint64_t seed)
      : seed_(seed),
        random_(seed),
        all_(nodes_of({{NodeId{0}, static_cast<std::uint32_t>(3 + random_.below(13))}})) {}

  std::string scenario() {
    constexpr const char* kStrategies[] = {"keep-majority", "keep-majority", "keep-oldest",
                                           "down-all",      "auto-down",     "none"};
    const char* const strategy = kStrategies[random_.below(std::size(kStrategies))];
    std::vector<std::string> steps;
    double time = 30;
    for (std::uint64_t f = random_.below(3); f < 3; ++f) {
      steps.push_back(fmt::format(R"({{"at": "{:.2f}s", {}}})", time, fault()));
      time += 1 + 40 * random_.unit();
    }
    for (std::uint64_t r = random_.below(3); r < 2; ++r)
      steps.push_back(fmt::format(R"({{"at": "{:.2f}s", "restart": "{}"}})", time += 30 * random_.unit(),
                                  hosts_of(random_.below(2) == 0 ? all_ : some())));
    return fmt::format(R"({{"name": "drawn", "seed": {}, "length": "{:.0f}s", "timeline": [{}],
      "network": {{"delay": {{"lognormal": {{"median": "2ms", "p99": "20ms"}}}}}},
      "nodes": {{"member": {{"names": "{}", "stack": [{{"phi-accrual": {{"phase": "random"}}}}, "membership",
                 {{"split-brain": {{"strategy": "{}", "stable-after": "10s"}}}}, "singleton"]}}}}}})",
                       seed_, time + 200, fmt::join(steps, ", "), hosts_of(all_), strategy);
  }

 private:
  /// At least one, and at most half of the members.
  NodeSet some() {
    NodeSet nodes;
    for (std::uint64_t n = 1 + random_.below(all_.size() / 2); n > 0; --n)
      insert(nodes, all_[random_.below(all_.size())]);
    return nodes;
  }

  std::string fault() {
    const NodeSet these = some(), rest = set_difference(all_, these);
    const NodeSet those = set_union(set_difference(some(), these), {rest.back()});
    const std::string lasts = fmt::format(R"(, "for": "{:.2f}s")", 5 + 60 * random_.unit()),
                      may_end = random_.below(2) == 0 ? lasts : "";
    switch (random_.below(7)) {
      case 0: return fmt::format(R"("crash": "{}"{})", hosts_of(these), may_end);
      case 1: return fmt::format(R"("pause": "{}"{})", hosts_of(these), lasts);
      case 2: return fmt::format(R"("leave": "{}")", host_of(these.front()));
      case 3: return fmt::format(R"("cut": "{} - {}"{})", hosts_of(these), hosts_of(those), may_end);
      case 4: return fmt::format(R"("cut": "{} -> {}"{})", hosts_of(these), hosts_of(rest), may_end);
      default: return fmt::format(R"("split": "{} | {}"{})", hosts_of(these), hosts_of(rest), may_end);
    }
  }

  std::uint64_t seed_;
  Stream random_;
  NodeSet all_;
};

/// Writes the lines that Pekko has at the level INFO. A healthy member writes none.
class PekkoLogs final : public Observer {
 public:
  explicit PekkoLogs(const Simulation& simulation)
      : names_(simulation.shared_blueprint()), texts_(names_.node_count()) {
    for (std::uint32_t n = 0; n < names_.node_count(); ++n) write(NodeId{n}, "Starting up");
  }

  void on(const Record& record) override {
    now_ = std::chrono::duration<double>(record.time - kStart).count();
    if (record.kind == RecordKind::restarted || record.kind == RecordKind::joined)
      write(record.node, "Starting up");
    if (record.kind == RecordKind::sigterm)
      write(record.node, "Running CoordinatedShutdown with reason [JvmExitReason]");
    if (record.kind == RecordKind::crashed || record.kind == RecordKind::restarted)
      erase(hosts_, record.node);
    if (record.kind == RecordKind::mark) on_mark(record);
  }

  std::vector<config::SourceFile> files(const NodeSet& missing) const {
    std::vector<config::SourceFile> all;
    for (std::uint32_t n = 0; n < texts_.size(); ++n)
      if (!contains(missing, NodeId{n})) all.push_back({host_of(NodeId{n}) + ".log", texts_[n]});
    return all;
  }
  /// The nodes whose singleton has started, and has not stopped.
  const NodeSet& singleton_hosts() const { return hosts_; }

 private:
  void on_mark(const Record& record) {
    const std::map<std::string_view, std::string_view> forms{
        {"suspect", "Marking node as UNREACHABLE [Member({}, Up)]"},
        {"restore", "Marking node as REACHABLE [Member({}, Up)]"},
        {"joined", "Welcome from [{}]"},
        {"up", "Leader is moving node [{}] to [Up]"},
        {"weakly-up", "Leader is moving node [{}] to [WeaklyUp]"},
        {"downed", "Marking node [{}] as [Down]"},
        {"removed", "Leader is removing unreachable node [{}]"},
        {"decision", "SBR took decision DownUnreachable and is downing [{}]{}"},
        {"shut-down", "Node has been marked as DOWN. Shutting down myself"},
        {"exited", "Exiting completed"},
        {"starts", "Singleton manager starting singleton actor [pekko://s/user/job/singleton]"},
        {"stops", "Singleton actor [pekko://s/user/job/singleton] was terminated"}};
    const std::string mark(names_.subject(record));
    if (!forms.contains(mark)) return;
    NodeSet peers;
    for (const TraceField& field : names_.fields(record)) {
      if (field.name == "peer" || field.name == "member" || field.name == "by")
        peers = {NodeId{static_cast<std::uint32_t>(field.value.word.front() - 'a')}};
      if (field.name == "down") peers = field.value.nodes;
    }
    if (mark == "starts") insert(hosts_, record.node);
    if (mark == "stops") erase(hosts_, record.node);
    if (mark == "joined" && peers.front() == record.node) return write(record.node, "Node is JOINING itself");
    write(record.node, fmt::format(fmt::runtime(forms.at(mark)), hosts_of(peers, "pekko://s@{}:7355"),
                                   contains(peers, record.node) ? " including myself" : ""));
  }

  void write(NodeId node, const std::string& text) {
    texts_[node.index()] +=
        fmt::format("2026-03-14T{}.{:03.0f}Z Cluster Node [pekko://s@{}:7355] - {}\n",
                    logs::clock_text(now_ + 60), std::floor(std::fmod(now_, 1) * 1000), host_of(node), text);
  }

  BlueprintNames names_;
  std::vector<std::string> texts_;
  NodeSet hosts_;
  double now_ = 0;
};

/// Two serving members are in one cluster if each lists the process of the other.
std::vector<NodeSet> clusters_in(const Simulation& simulation) {
  const auto lists = [&](NodeId one, NodeId other) {
    return test::membership_of(simulation, one)
        ->state()
        .gossip.has_member(test::membership_of(simulation, other)->state().self);
  };
  std::vector<NodeSet> all;
  for (const NodeId node : test::serving(simulation)) {
    NodeSet own{node};
    std::erase_if(all, [&](const NodeSet& other) {
      if (std::ranges::none_of(other,
                               [&](NodeId member) { return lists(node, member) && lists(member, node); }))
        return false;
      own = set_union(own, other);
      return true;
    });
    all.push_back(own);
  }
  return all;
}

struct Tally {
  int exact = 0, split = 0, doubled = 0, stopped = 0;
};

/// The true numbers must equal the stated ones, apart from clusters and singletons on nodes that the answer
/// lists as unknown.
void check_incident(std::uint64_t seed, Tally& tally) {
  const std::string scenario = DrawnIncident(seed).scenario();
  Simulation simulation = test::simulation_from(scenario);
  PekkoLogs written(simulation);
  simulation.observe(&written);
  REQUIRE(simulation.run() == Simulation::State::finished);
  const NodeSet missing =
      seed % 4 == 0 ? NodeSet{NodeId{static_cast<std::uint32_t>(seed / 4 % 3)}} : NodeSet{};
  logs::Logs logs = logs::read_log_texts(written.files(missing));
  logs::align_zones({}, logs, {});
  const EndState state = end_state(logs, singleton_runs(logs));
  const StateText text = state_text(state, logs, false);
  INFO(scenario << "\nmissing: " << hosts_of(missing) << "\n" << text.headline.en);

  const auto in_run = [&](NodeId node) {
    return NodeId{static_cast<std::uint32_t>(state.names[node.index()].front() - 'a')};
  };
  double last_loss = 0;
  for (const logs::Event& event : logs.events)
    if (event.kind == Kind::unreachable || event.kind == Kind::downs || event.kind == Kind::removes)
      last_loss = event.time;
  NodeSet unknown, stated_hosts;
  for (const UnknownNode& one : state.unknown) {
    insert(unknown, in_run(one.node));
    CHECK(one.last_line.has_value() != contains(missing, in_run(one.node)));
    // Its log is silent after the last loss of a member, give or take the error of a clock.
    CHECK(one.last_line.value_or(0) <= last_loss + 2);
  }
  // Seeds 865935 and 866016: no log can show the crash of a cluster's last member that has a log.
  NodeSet silent = missing;
  for (const Receipt& receipt : simulation.receipts())
    if (std::holds_alternative<verbs::Crash>(simulation.step_of(receipt.fault).verb) &&
        receipt.last_end == kForever)
      silent = set_union(silent, receipt.nodes);
  std::size_t witnessed = 0;
  for (const RunningCluster& cluster : state.clusters) {
    const auto is_silent = [&](NodeId member) { return contains(silent, in_run(member)); };
    if (std::ranges::all_of(cluster.members, is_silent) &&
        std::ranges::none_of(cluster.members,
                             [&](NodeId member) { return simulation.is_up(in_run(member)); }))
      continue;
    ++witnessed;
    for (const auto& singleton : cluster.singletons)
      for (const NodeId host : singleton.second) insert(stated_hosts, in_run(host));
  }
  const std::vector<NodeSet> clusters = clusters_in(simulation);
  const auto hidden = std::ranges::count_if(
      clusters, [&](const NodeSet& one) { return std::ranges::includes(unknown, one); });
  INFO("unknown: " << hosts_of(unknown));
  CHECK(witnessed <= clusters.size());
  CHECK(std::ssize(state.clusters) + hidden >= std::ssize(clusters));
  NodeSet hosts = written.singleton_hosts();
  std::erase_if(hosts, [&](NodeId node) { return test::membership_of(simulation, node) == nullptr; });
  CHECK(hosts_of(stated_hosts) == hosts_of(set_difference(hosts, unknown)));

  tally.exact += state.clusters.size() == clusters.size() && stated_hosts == hosts ? 1 : 0;
  tally.split += state.is_split() ? 1 : 0;
  tally.doubled += state.singleton_copies() > 1 ? 1 : 0;
  tally.stopped += state.clusters.empty() ? 1 : 0;
}

void check_incidents(std::uint64_t first, int count) {
  Tally tally;
  for (int n = 0; n < count; ++n) check_incident(first + static_cast<std::uint64_t>(n), tally);
  INFO("exact " << tally.exact << ", split " << tally.split << ", doubled " << tally.doubled << ", stopped "
                << tally.stopped);
  CHECK(10 * tally.exact >= 9 * count);
  CHECK(20 * std::min({tally.split, tally.doubled, tally.stopped}) >= count);
}

TEST_CASE("the logs of 100 drawn incidents give their clusters and singletons", "[slow]") {
  check_incidents(1, 100);
}

TEST_CASE("the logs of 400 further incidents give their clusters and singletons", "[.][drawn-incidents]") {
  check_incidents(100 + netsplit::tests::first_seed(), 400);
}

}  // namespace
}  // namespace netsplit::incident
