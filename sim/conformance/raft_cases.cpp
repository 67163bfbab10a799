// Cases for one Raft server, and for changes of a configuration.
#include "sim/conformance/cases.hpp"
#include "sim/protocols/raft/server.hpp"
#include "sim/scenario/json.hpp"

#include <algorithm>
#include <deque>

namespace netsplit::clusters {
namespace {

constexpr Duration kRaftTick = std::chrono::milliseconds{100};

std::uint64_t number_at(const CaseJson& c, std::string_view key, std::uint64_t usual = 0) {
  return c.has(key) ? c.at(key).count() : usual;
}
bool flag_at(const CaseJson& c, std::string_view key) { return c.has(key) && c.at(key).flag(); }
Duration ticks_at(const CaseJson& c, std::string_view key, std::uint64_t usual) {
  return static_cast<std::int64_t>(number_at(c, key, usual)) * kRaftTick;
}
NodeId server_at(const CaseJson& c, std::string_view key) {
  return number_at(c, key) == 0 ? kNobody : NodeId{c.at(key).count()};
}

NodeSet servers_at(const CaseJson& c, std::string_view key) {
  NodeSet servers;
  if (c.has(key))
    for (const CaseJson& id : c.at(key).items()) insert(servers, NodeId{id.count(1)});
  return servers;
}

Json server_json(NodeId node) { return node == kNobody ? 0 : node.value; }

Json servers_json(const NodeSet& servers) {
  Json all = Json::array();
  for (const NodeId node : servers) all.push(server_json(node));
  return all;
}

Json terms_json(const std::vector<raft::Entry>& entries) {
  Json all = Json::array();
  for (const raft::Entry& entry : entries) all.push(entry.term);
  return all;
}

raft::Configuration configuration_in(const CaseJson& c) {
  return {servers_at(c, "voters"), servers_at(c, "learners"), servers_at(c, "old_voters"),
          servers_at(c, "learners_next")};
}

std::string configuration_text(const std::optional<raft::Configuration>& c) {
  if (!c) return "refused";
  return to_json_text(Json{{"voters", servers_json(c->voters)},
                           {"learners", servers_json(c->learners)},
                           {"old_voters", servers_json(c->old_voters)},
                           {"learners_next", servers_json(c->learners_next)}});
}

std::vector<raft::MemberChange> changes_in(const CaseJson& list) {
  using Change = raft::MemberChange::Kind;
  std::vector<raft::MemberChange> changes;
  for (const CaseJson& pair : list.items()) {
    const std::string kind = pair.first().text();
    if (kind != "voter" && kind != "learner" && kind != "remove") throw NotCovered{kind};
    changes.push_back({kind == "voter"     ? Change::voter
                       : kind == "learner" ? Change::learner
                                           : Change::remove,
                       NodeId{pair.items().back().count(1)}});
  }
  return changes;
}

/// Plays one case. Its disk needs no time.
class RaftCase final : raft::Host {
 public:
  explicit RaftCase(const CaseJson& c) {
    const Json none = Json::object();
    const CaseJson settings = c.find("settings").value_or(CaseJson(none)), node = c.at("node");
    settings.only({"election_ticks", "heartbeat_ticks", "pre_vote", "check_quorum", "lease_reads"});
    node.only({"id", "term", "vote", "leader", "role", "log", "commit", "voters", "learners", "old_voters",
               "snapshot", "timeout", "silence"});
    rules_ = {ticks_at(settings, "heartbeat_ticks", 1), ticks_at(settings, "election_ticks", 10),
              flag_at(settings, "pre_vote"), flag_at(settings, "check_quorum"),
              flag_at(settings, "lease_reads") ? raft::Reads::lease : raft::Reads::index};
    timeout_ = ticks_at(node, "timeout", 2 * number_at(settings, "election_ticks", 10) - 1);

    const CaseJson snapshot = node.find("snapshot").value_or(CaseJson(none));
    raft::Persistent state{number_at(node, "term"), server_at(node, "vote"), number_at(node, "commit"),
                           raft::Log({.last = {number_at(snapshot, "term"), number_at(snapshot, "index")},
                                      .configuration = configuration_in(node)})};
    for (const CaseJson& term : node.at("log").items()) state.log.append({term.count()});
    const std::string role = node.at("role").text();
    if (!state.log.covers(state.commit) || (role == "leader" && state.commit == state.log.last().index))
      node.fail(
          {"the commit index does not fit the log", "el índice de confirmación no encaja con el registro"});
    const NodeId self{node.at("id").count(1)};
    // A case that begins in a joint configuration stays in it.
    rules_.leaves_joint = false;
    server_ = raft::Server(*this, self, rules_, std::move(state));
    if (role == "follower") server_.assume(*this, raft::Follower{server_at(node, "leader")});
    else if (role == "pre-candidate") server_.assume(*this, raft::PreCandidate{{self}});
    else if (role == "candidate") server_.assume(*this, raft::Candidate{{self}});
    else if (role == "leader") server_.assume(*this, raft::Leader{});
    else throw NotCovered{role};
    sync();
    now_ += ticks_at(node, "silence", 0);
  }

  void play(const CaseJson& step) {
    step.only({"tick", "timeout", "receive", "propose", "change", "transfer", "read", "restart", "expect"});
    sent_ = Json::array();
    reads_ = Json::object();
    is_accepted_ = true;
    for (std::uint64_t left = number_at(step, "tick"); left > 0; --left) {
      now_ += kRaftTick;
      server_.wake(*this);
      sync();
    }
    for (std::uint64_t left = number_at(step, "propose"); left > 0; --left)
      is_accepted_ = server_.propose(*this, {.operation = OperationId{left}});
    if (flag_at(step, "timeout")) server_.time_out(*this);
    if (flag_at(step, "restart")) server_ = raft::Server(*this, server_.self(), rules_, server_.persistent());
    if (const auto message = step.find("receive")) deliver(server_at(*message, "from"), message_in(*message));
    if (const auto changes = step.find("change")) server_.change_members(*this, changes_in(*changes));
    if (step.has("transfer")) server_.transfer(*this, server_at(step, "transfer"));
    if (step.has("read")) server_.read(*this, read_in(step));
    sync();
    if (const auto expected = step.find("expect")) compare(*expected);
  }

 private:
  LocalTime now() const override { return now_; }
  Duration draw_election_timeout() override { return timeout_; }
  void mark(const raft::Mark& mark) override {
    if (std::holds_alternative<raft::Refused>(mark) || std::holds_alternative<raft::LastVoter>(mark))
      is_accepted_ = false;
  }
  void allow_read(const raft::ReadAnswer& answer) override {
    reads_.add(read_names_[answer.read.index()], answer.index);
  }
  void send(NodeId to, raft::Message message) override {
    if (to == server_.self()) return own_.push_back(std::move(message));
    sent_.push(std::visit([&](const auto& one) { return json_of(one); }, message).add("to", to.value));
  }

  void deliver(NodeId from, const raft::Message& message) {
    std::visit([&](const auto& one) { server_.receive(*this, from, one); }, message);
  }
  void sync() {
    for (; !own_.empty(); own_.pop_front()) deliver(server_.self(), own_.front());
  }

  OperationId read_in(const CaseJson& c) {
    read_names_.push_back(c.at("read").text());
    return OperationId{read_names_.size() - 1};
  }

  raft::Message message_in(const CaseJson& m) {
    const std::string type = m.at("type").text();
    const raft::Term term = number_at(m, "term");
    const auto position = [&](const std::string& name) {
      return raft::Position{number_at(m, name + "_term"), number_at(m, name + "_index")};
    };
    if (type == "request-vote")
      return raft::RequestVote{term, position("last"), flag_at(m, "pre"), flag_at(m, "transfer")};
    if (type == "vote") return raft::Vote{term, flag_at(m, "granted"), flag_at(m, "pre")};
    if (type == "appended")
      return raft::Appended{term, flag_at(m, "success"), number_at(m, "index"), position("hint")};
    if (type == "heartbeat") return raft::Heartbeat{term, number_at(m, "commit"), number_at(m, "round")};
    if (type == "heartbeat-reply") return raft::HeartbeatReply{term, number_at(m, "round")};
    if (type == "timeout-now") return raft::TimeoutNow{term};
    if (type == "read-request") return raft::ReadRequest{read_in(m)};
    if (type == "read-answer") return raft::ReadAnswer{read_in(m), number_at(m, "index")};
    if (type == "snapshot")
      return raft::InstallSnapshot{
          term,
          {.last = {number_at(m, "last_term"), number_at(m, "index")}, .configuration = configuration_in(m)}};
    if (type != "append") throw NotCovered{type};
    raft::Append append{term, position("prev"), number_at(m, "commit")};
    for (const CaseJson& entry : m.at("entries").items()) append.entries.push_back({entry.count()});
    return append;
  }

  template <class M>
  Json json_of(const M& m) const {
    Json json = Json::object();
    const auto position = [&](const std::string& name, raft::Position at) {
      json.add(name + "_index", at.index).add(name + "_term", at.term);
    };
    json.add("type", std::string(M::name));
    if constexpr (requires { m.term; }) json.add("term", m.term);
    if constexpr (requires { m.commit; }) json.add("commit", m.commit);
    if constexpr (requires { m.index; }) json.add("index", m.index);
    if constexpr (requires { m.round; }) json.add("round", m.round);
    if constexpr (requires { m.read; }) json.add("read", read_names_[m.read.index()]);
    if constexpr (requires { m.is_pre_vote; }) json.add("pre", m.is_pre_vote);
    if constexpr (requires { m.is_transfer; }) json.add("transfer", m.is_transfer);
    if constexpr (requires { m.is_granted; }) json.add("granted", m.is_granted);
    if constexpr (requires { m.is_accepted; }) json.add("success", m.is_accepted);
    if constexpr (requires { m.entries; }) json.add("entries", terms_json(m.entries));
    if constexpr (requires { m.last; }) position("last", m.last);
    if constexpr (requires { m.previous; }) position("prev", m.previous);
    if constexpr (requires { m.hint; }) position("hint", m.hint);
    if constexpr (requires { m.snapshot; })
      json.add("index", m.snapshot.last.index)
          .add("last_term", m.snapshot.last.term)
          .add("voters", servers_json(m.snapshot.configuration.voters))
          .add("learners", servers_json(m.snapshot.configuration.learners));
    return json;
  }

  void compare(const CaseJson& expected) const {
    const raft::Persistent& state = server_.persistent();
    const raft::Index last = state.log.last().index;
    const Json found{{"role", std::string(raft::kRoles[server_.role().index()])},
                     {"term", state.term},
                     {"vote", server_json(state.vote)},
                     {"leader", server_json(server_.leader())},
                     {"commit", state.commit},
                     {"last_index", last},
                     {"log", terms_json(state.log.after({.index = state.log.base()}, last))},
                     {"voters", servers_json(state.log.configuration().voters)},
                     {"accepted", is_accepted_},
                     {"reads", reads_}};
    for (const CaseJson::Named& wanted : expected.members()) {
      if (wanted.name == "sent" || wanted.name == "sent_includes") compare_sent(wanted);
      else if (const Json* value = found.find(wanted.name))
        check(wanted.name, to_json_text(*value), to_json_text(wanted.value.json()));
      else throw NotCovered{wanted.name};
    }
  }

  void compare_sent(const CaseJson::Named& wanted) const {
    std::vector<Json> left = sent_.items();
    bool are_all_there = true;
    for (const CaseJson& message : wanted.value.items()) {
      const auto fitting = std::ranges::find_if(left, [&](const Json& sent) {
        return std::ranges::all_of(message.members(), [&](const CaseJson::Named& field) {
          return sent.find(field.name) != nullptr && *sent.find(field.name) == field.value.json();
        });
      });
      if (fitting == left.end()) are_all_there = false;
      else left.erase(fitting);
    }
    if (!are_all_there || (wanted.name == "sent" && !left.empty()))
      throw Unlike{wanted.name, to_json_text(sent_), to_json_text(wanted.value.json())};
  }

  raft::Rules rules_;
  raft::Server server_;
  LocalTime now_;
  Duration timeout_{};
  std::deque<raft::Message> own_;
  std::vector<std::string> read_names_;
  Json sent_ = Json::array(), reads_ = Json::object();
  bool is_accepted_ = true;
};

}  // namespace

void run_raft_node(const CaseJson& c) {
  if (c.has("needs") && std::ranges::contains(c.at("needs").texts(), "change-on-commit"))
    throw NotCovered{"change-on-commit"};
  RaftCase server(c);
  for (const CaseJson& step : c.at("steps").items()) server.play(step);
}

void run_raft_members(const CaseJson& c) {
  const raft::Configuration from = configuration_in(c.at("from"));
  const std::string action = c.at("do").text();
  std::optional<raft::Configuration> found, expected;
  if (action == "simple") found = from.change_directly(changes_in(c.at("changes")));
  else if (action == "enter-joint") found = from.enter_joint(changes_in(c.at("changes")));
  else if (action == "leave-joint") found = from.leave_joint();
  else throw NotCovered{action};
  if (!flag_at(c.at("expect"), "refused")) expected = configuration_in(c.at("expect"));
  check("configuration", configuration_text(found), configuration_text(expected));
}

}  // namespace netsplit::clusters
