// Finds the node that wrote each stream and each event, and gives the nodes their short names.

#include <algorithm>
#include <cmath>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/address.hpp"
#include "sim/clusters/logs/streams.hpp"

namespace netsplit::logs {
namespace {

constexpr Text kWriterByElimination{"{} was written by {}, the only other node without a log.",
                                    "{} lo escribió «{}», el único nodo que quedaba sin registro."};

constexpr Text kNamedAfterFile{
    "No line names the writer of one log. It is called {}, after its file or prefix.",
    "Ninguna línea nombra al autor de uno de los registros. Se le llama «{}», por su archivo o prefijo."};

/// Returns the possible names of a node, the shortest first.
std::vector<std::string> names_for(const std::string& address) {
  const std::size_t at = address.find('@');
  const std::string rest = address.substr(at + 1), host = rest.substr(0, rest.rfind(':'));
  const std::string first = clusters::subnet_of(host) ? host : host.substr(0, host.find('.'));
  if (at != std::string::npos)
    return {first, address.substr(0, at), address.substr(0, at + 1) + first, address};
  return {first, host, first + rest.substr(host.size()), address};
}

void name_nodes(Logs& logs) {
  for (std::size_t form = 0; form < 4; ++form) {
    std::set<std::string> taken;
    for (LogNode& node : logs.nodes) taken.insert(node.name = names_for(node.address)[form]);
    // One Erlang node on localhost is better known by its whole name.
    if (taken.size() == logs.nodes.size() && !taken.contains("") && !taken.contains("localhost") &&
        !taken.contains("127.0.0.1"))
      return;
  }
}

bool has_word(std::string_view text, std::string_view word) {
  const auto is_apart = [&](std::size_t at) {
    return at >= text.size() || (!is_letter(text[at]) && !is_digit(text[at]));
  };
  for (std::size_t at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1))
    if (is_apart(at - 1) && is_apart(at + word.size())) return true;
  return false;
}

/// Returns the nodes that the stream loses or hears of. None of them is its writer.
NodeSet others_of(const LogStream& stream) {
  NodeSet others;
  for (const Event& event : stream.events)
    if (is_erlang(event.kind) || event.kind == Kind::unreachable ||
        (event.kind == Kind::decision && !event.downs_itself))
      others = set_union(others, event.peers);
  return others;
}

/// Returns the only node that may have written the stream and passes the test, or kNobody.
template <class Test>
NodeId only_node(const LogStream& stream, const Logs& logs, Test test) {
  const NodeSet others = others_of(stream);
  NodeSet found;
  for (std::uint32_t n = 0; n < logs.nodes.size(); ++n)
    if (test(logs.nodes[n]) && !contains(others, NodeId{n})) found.push_back(NodeId{n});
  return found.size() == 1 ? found.front() : kNobody;
}

void set_writer(LogStream& stream, NodeId node, Logs& logs) {
  if (node == kNobody) return;
  stream.writers = {{0, node}};
  logs.nodes[node.index()].has_log = true;
}

/// Most lines of Erlang do not name their writer.
void guess_erlang_writer(LogStream& stream, bool is_only_stream, Logs& logs) {
  const NodeId last =
      is_only_stream ? kNobody : only_node(stream, logs, [](const LogNode& node) { return !node.has_log; });
  if (last != kNobody) {
    logs.assumed.push_back(say(kWriterByElimination,
                               stream.has_prefix ? logs.files[stream.events.front().file] : stream.label,
                               logs.nodes[last.index()].name));
    return set_writer(stream, last, logs);
  }
  std::string name = stream.label.substr(stream.label.starts_with("[pod/") ? 5 : stream.label.rfind('/') + 1);
  name.resize(std::min({name.find(".log"), name.find(".txt"), name.find('/'), name.size()}));
  if (name.empty() || std::ranges::count(logs.nodes, name, &LogNode::name) > 0)
    name += fmt::format("-{}", logs.nodes.size() + 1);
  logs.nodes.push_back({"", name});
  logs.assumed.push_back(say(kNamedAfterFile, name));
  set_writer(stream, NodeId{static_cast<std::uint32_t>(logs.nodes.size() - 1)}, logs);
}

/// Finds the writer of the first event in a stream of several nodes. `earlier` are the events before it.
NodeId writer_among(const LogStream& stream, const std::vector<Event>& earlier) {
  constexpr std::size_t kFarthest = 20;
  const Event& event = stream.events.front();
  if (event.downs_itself && event.peers.size() == 1) return event.peers.front();
  // The node that decides also marks the members as down. An export can have the newest line first.
  const auto is_its_downing = [&](const Event& near) {
    return event.kind == Kind::decision && near.kind == Kind::downs && near.file == event.file &&
           std::abs(near.time - event.time) <= 1 && contains(event.peers, near.peers.front()) &&
           contains(event.peers, near.node) == event.downs_itself;
  };
  for (std::size_t e = 1; e < std::min(stream.events.size(), kFarthest); ++e)
    if (is_its_downing(stream.events[e])) return stream.events[e].node;
  for (std::size_t e = 1; e <= std::min(earlier.size(), kFarthest); ++e)
    if (is_its_downing(earlier[earlier.size() - e])) return earlier[earlier.size() - e].node;
  if (!stream.has_prefix) return kNobody;
  // A pod can restart with another address.
  NodeId writer = kNobody;
  for (const auto& [line, node] : stream.writers)
    if (line <= event.line) writer = node;
  return writer;
}

void move_events(LogStream& stream, Logs& logs) {
  const NodeId only = stream.writers.size() == 1 ? stream.writers.front().second : kNobody;
  for (; !stream.events.empty(); stream.events.pop_front()) {
    Event& event = stream.events.front();
    const bool is_own = only != kNobody && (event.kind == Kind::decision
                                                ? contains(event.peers, only) == event.downs_itself
                                                : !is_erlang(event.kind) || !contains(event.peers, only));
    if (event.node == kNobody) event.node = is_own ? only : writer_among(stream, logs.events);
    if (event.node != kNobody) logs.nodes[event.node.index()].has_log = true;
    if (event.node != kNobody && !is_own && event.has_time)
      logs.nodes[event.node.index()].active.push_back(
          static_cast<std::uint32_t>(std::clamp(event.time, 0.0, 4.2e9)));
    logs.events.push_back(std::move(event));
  }
  for (const auto& [line, writer] : stream.writers) {
    LogNode& node = logs.nodes[writer.index()];
    node.has_date = node.has_date || stream.has_date;
    node.has_zone = node.has_zone || stream.has_zone;
  }
  for (; only != kNobody && !stream.active.empty(); stream.active.pop_front())
    logs.nodes[only.index()].active.push_back(stream.active.front());
}

void find_family(Logs& logs) {
  const auto of_erlang =
      std::ranges::count_if(logs.events, [](const Event& event) { return is_erlang(event.kind); });
  if (2 * of_erlang <= std::ssize(logs.events)) return;
  const bool is_rabbit =
      std::ranges::any_of(logs.nodes, [](const LogNode& node) { return node.address.starts_with("rabbit"); });
  logs.family = is_rabbit ? config::Family::rabbitmq : config::Family::erlang;
}

}  // namespace

void merge_streams(std::deque<LogStream> streams, Logs& logs) {
  name_nodes(logs);
  std::size_t with_events = 0;
  for (LogStream& stream : streams) {
    if (!stream.events.empty()) ++with_events;
    for (const auto& [line, writer] : stream.writers) logs.nodes[writer.index()].has_log = true;
    // A file without cluster lines, such as shop-1.gc.log, may come from another process.
    if (!stream.writers.empty() || stream.events.empty()) continue;
    for (const std::string& label : {stream.label.substr(stream.label.rfind('/') + 1), stream.label})
      if (stream.writers.empty())
        set_writer(stream,
                   only_node(stream, logs, [&](const LogNode& node) { return has_word(label, node.name); }),
                   logs);
  }
  for (LogStream& stream : streams) {
    if (stream.writers.empty() && !stream.events.empty() && is_erlang(stream.events.front().kind))
      guess_erlang_writer(stream, with_events == 1, logs);
    move_events(stream, logs);
  }
  for (LogNode& node : logs.nodes)
    if (!std::ranges::is_sorted(node.active)) std::ranges::sort(node.active);
  find_family(logs);
}

}  // namespace netsplit::logs
