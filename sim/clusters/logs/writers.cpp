// Finds the node that wrote each stream and each event, and gives the nodes their short names.

#include <algorithm>
#include <array>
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

constexpr Text kWriterGuessed{
    "{} was written by {}. This is a guess, so name each file after its node.",
    "{} lo escribió «{}». Es una suposición, así que dé a cada archivo el nombre de su nodo."};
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

/// Returns the pod or host of a stream, or the name of its file without the ending and the suffix of a
/// rotation.
std::string stem_of(const LogStream& stream) {
  std::string name = stream.label.substr(stream.label.starts_with("[pod/") ? 5 : stream.label.rfind('/') + 1);
  name.resize(std::min({name.find(".log"), name.find(".txt"), name.find(".json"), name.find(".gz"),
                        name.find('/'), stream.has_prefix ? name.find(' ') : name.size(), name.size()}));
  constexpr std::size_t kDate = 11;  // ".2026-12-31"
  if (name.size() > kDate &&
      first_timestamp(name.substr(name.size() - kDate) + " 00:00:00").value_or(Timestamp{}).day)
    name.resize(name.size() - kDate);
  return name;
}

/// Returns the folder and the stem, which the rotated files of one log share.
std::string log_of(const LogStream& stream) {
  return stream.label.substr(0, stream.label.rfind('/') + 1) + stem_of(stream);
}

/// Returns what follows the pod or host in a prefix.
std::string program_of(const LogStream& stream) {
  const std::size_t at = stream.label.starts_with("[pod/") ? stream.label.rfind('/') : stream.label.find(' ');
  return stream.has_prefix && at != std::string::npos ? stream.label.substr(at) : "";
}

/// Returns the only Erlang node whose name or host is exactly the stream's stem, or kNobody.
NodeId namesake_of(const LogStream& stream, const Logs& logs) {
  const std::string stem = stem_of(stream);
  const auto is_named = [&](const LogNode& node) {
    return node.address.contains('@') &&
           (node.address.ends_with("@" + stem) || std::ranges::contains(names_for(node.address), stem));
  };
  return std::ranges::count_if(logs.nodes, is_named) == 1 ? only_node(stream, logs, is_named) : kNobody;
}

/// Gives a rotated file the writer of another part of its log.
void join_parts(LogStream& stream, const std::deque<LogStream>& streams, Logs& logs) {
  const std::string log = log_of(stream);
  for (const LogStream& other : streams)
    if (stream.writers.empty() && other.writers.size() == 1 &&
        (stream.label == other.label) == stream.has_prefix && log_of(other) == log &&
        !contains(others_of(stream), other.writers.front().second))
      set_writer(stream, other.writers.front().second, logs);
}

/// Each file without dates begins on the same day. This moves the parts of one log next to each other.
void join_days(std::deque<LogStream>& streams) {
  std::map<NodeId, std::pair<double, double>> covered;
  for (LogStream& stream : streams) {
    if (stream.has_date || !stream.stamp || stream.writers.size() != 1) continue;
    const auto [known, is_first] =
        covered.try_emplace(stream.writers.front().second, stream.first, stream.now);
    auto& [first, last] = known->second;
    if (is_first || stream.first == first) continue;
    const double gap = std::ranges::min(std::array{last - stream.first, first - stream.now}, {},
                                        [](double one) { return std::abs(std::remainder(one, kDay)); });
    const double shift = kDay * std::round(gap / kDay);
    for (Event& event : stream.events) event.time += event.has_time ? shift : 0;
    for (std::uint32_t& second : stream.active)
      second = static_cast<std::uint32_t>(std::clamp(second + shift, 0.0, 4.2e9));
    first = std::min(first, stream.first + shift);
    last = std::max(last, stream.now + shift);
  }
}

/// Whether the stream meets each node of the logs twice, without a loss in between.
bool has_several_erlang_writers(const LogStream& stream, const Logs& logs) {
  NodeSet met, met_twice;
  for (const Event& event : stream.events)
    for (const NodeId peer : event.peers) {
      if (event.kind != Kind::node_up) erase(met, peer);
      else insert(contains(met, peer) ? met_twice : met, peer);
    }
  return met_twice.size() == logs.nodes.size() && logs.nodes.size() > 1;
}

bool lacks_erlang_writer(const LogStream& stream) {
  return stream.writers.empty() && !stream.events.empty() && is_erlang(stream.events.front().kind);
}

/// Returns the nodes without a log that may have written the stream.
NodeSet possible_writers(const LogStream& stream, const Logs& logs) {
  NodeSet nodes;
  for (std::uint32_t n = 0; n < logs.nodes.size(); ++n)
    if (!logs.nodes[n].has_log) nodes.push_back(NodeId{n});
  return set_difference(nodes, others_of(stream));
}

/// Most lines of Erlang do not name their writer. `most` is the number of possible ones from which it may
/// choose.
void guess_erlang_writer(LogStream& stream, std::size_t most, Logs& logs) {
  if (const NodeSet possible = possible_writers(stream, logs); !possible.empty() && possible.size() <= most) {
    logs.assumed.push_back(say(possible.size() == 1 ? kWriterByElimination : kWriterGuessed,
                               stream.has_prefix ? stem_of(stream) : stream.label,
                               logs.nodes[possible.front().index()].name));
    return set_writer(stream, possible.front(), logs);
  }
  std::string name = stem_of(stream);
  // A remote shell is another node on the same host.
  for (const NodeId other : others_of(stream))
    if (LogNode& node = logs.nodes[other.index()]; node.name == name) node.name = node.address;
  if (name.empty() || std::ranges::contains(logs.nodes, name, &LogNode::name))
    name += fmt::format("-{}", logs.nodes.size() + 1);
  logs.nodes.push_back({"", name});
  logs.assumed.push_back(say(kNamedAfterFile, name));
  set_writer(stream, NodeId{static_cast<std::uint32_t>(logs.nodes.size() - 1)}, logs);
}

/// Whether the stream is one pod that has restarted with other addresses: each new writer begins with its
/// start, and no earlier one writes again. Requires the events in the order of time.
bool is_restarted_pod(const LogStream& stream) {
  NodeSet named, seen;
  for (const auto& [line, writer] : stream.writers) insert(named, writer);
  if (!stream.has_prefix || named.size() < stream.writers.size()) return false;
  for (const Event& event : stream.events) {
    if (event.node == kNobody || contains(seen, event.node)) continue;
    if (!seen.empty() && event.kind != Kind::starts) return false;
    insert(seen, event.node);
  }
  return true;
}

/// Finds the writer of the first event in a stream of several nodes. `earlier` are the events before it.
/// Returns kNobody unless the lines show it.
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
  return kNobody;
}

LogSource& source_of(const LogStream& stream, Logs& logs) {
  const std::string name = stream.has_prefix ? stem_of(stream) : stream.label;
  const auto known = std::ranges::find(logs.sources, name, &LogSource::name);
  return known != logs.sources.end() ? *known : logs.sources.emplace_back(LogSource{name});
}

void move_events(LogStream& stream, Logs& logs) {
  const NodeId only = stream.writers.size() == 1 ? stream.writers.front().second : kNobody;
  const bool has_restarts = is_restarted_pod(stream);
  NodeId last_named = kNobody;
  LogSource* const source = stream.events.empty() ? nullptr : &source_of(stream, logs);
  for (; !stream.events.empty(); stream.events.pop_front()) {
    Event& event = stream.events.front();
    if (event.node != kNobody) last_named = event.node;
    const bool is_own = only != kNobody && (event.kind == Kind::decision
                                                ? contains(event.peers, only) == event.downs_itself
                                                : !is_erlang(event.kind) || !contains(event.peers, only));
    if (event.node == kNobody) event.node = is_own ? only : writer_among(stream, logs.events);
    if (event.node == kNobody && has_restarts) event.node = last_named;
    if (event.node == kNobody) ++source->unattributed;
    else insert(source->writers, event.node);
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

void note_unused_file(const std::deque<LogStream>& streams, Logs& logs) {
  constexpr Text kUnused{
      "{} was not used, because no line names its writer. Add the lines from the start of that node.",
      "{} no se ha usado, porque ninguna línea nombra a su autor. Añada las líneas del arranque de ese nodo."};
  if (std::ranges::all_of(logs.nodes, &LogNode::has_log)) return;
  std::set<std::string> used;
  for (const LogStream& stream : streams) {
    if (!stream.writers.empty()) used.insert(stream.label);
    for (const Event& event : stream.events) used.insert(logs.files[event.file]);
  }
  for (const LogStream& stream : streams)
    if (!stream.has_prefix && stream.events.empty() && !used.contains(stream.label))
      return logs.assumed.push_back(say(kUnused, stream.label));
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
  std::set<std::string> with_events, programs;
  for (LogStream& stream : streams) {
    if (!stream.events.empty()) {
      with_events.insert(stream.has_prefix ? stream.label : log_of(stream));
      programs.insert(program_of(stream));
    }
    // An export can have the newest line first.
    if (stream.now < stream.first) std::ranges::reverse(stream.events);
    for (const auto& [line, writer] : stream.writers) logs.nodes[writer.index()].has_log = true;
    // A file without cluster lines, such as shop-1.gc.log, may come from another process.
    if (!stream.writers.empty() || stream.events.empty()) continue;
    for (const std::string& label : {stream.label.substr(stream.label.rfind('/') + 1), stream.label})
      if (stream.writers.empty())
        set_writer(stream,
                   only_node(stream, logs, [&](const LogNode& node) { return has_word(label, node.name); }),
                   logs);
  }
  // An Erlang node that dies has often logged nothing about the cluster.
  for (LogStream& stream : streams)
    if (stream.writers.empty() && programs.contains(program_of(stream)))
      set_writer(stream, namesake_of(stream, logs), logs);
  // Pods and their addresses have different names. If their numbers agree, they are the same nodes.
  std::multimap<std::size_t, LogStream*> open;
  for (LogStream& stream : streams)
    if (lacks_erlang_writer(stream)) open.emplace(possible_writers(stream, logs).size(), &stream);
  // Files that were joined with cat share their label, and the parts of a rotated log do not.
  const bool is_one_log = with_events.size() == 1 &&
                          (open.size() < 2 || open.begin()->second->label != open.rbegin()->second->label);
  const bool is_complete = std::ssize(open) == std::ranges::count(logs.nodes, false, &LogNode::has_log);
  for (const auto& [choices, stream] : open) {
    join_parts(*stream, streams, logs);
    if (stream->writers.empty() && !has_several_erlang_writers(*stream, logs))
      guess_erlang_writer(*stream, is_one_log ? 0 : is_complete ? choices : 1, logs);
  }
  for (LogStream& stream : streams) join_parts(stream, streams, logs);
  join_days(streams);
  note_unused_file(streams, logs);
  for (LogStream& stream : streams) move_events(stream, logs);
  for (LogNode& node : logs.nodes)
    if (!std::ranges::is_sorted(node.active)) std::ranges::sort(node.active);
  find_family(logs);
}

}  // namespace netsplit::logs
