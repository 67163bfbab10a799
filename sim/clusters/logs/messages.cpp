#include "sim/clusters/logs/messages.hpp"

#include <algorithm>
#include <cstring>

#include "sim/base/ascii.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/clusters/config/settings.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::logs {
namespace {

/// Where a message names its peers, seen from the key words.
enum class Peers : std::uint8_t { none, next, next_if_any, list, previous };

struct Message {
  std::string_view words;
  /// Nothing if the line only names its writer.
  std::optional<Kind> kind;
  Peers peers = Peers::none;
};

constexpr std::string_view kDeadLetter = "] was not delivered.";

/// The first match wins. Sources: apache/pekko (ClusterDaemon, ClusterHeartbeat, SplitBrainResolver, Artery,
/// ShardRegion, Shard), Akka 2.5, Erlang/OTP 25 (dist_util, global), libcluster (strategy.ex) and
/// RabbitMQ 4.1 (rabbit_node_monitor).
constexpr Message kMessages[] = {{"Marking exiting node", Kind::exiting_unreachable, Peers::list},
                                 {"as UNREACHABLE", Kind::unreachable, Peers::list},
                                 {"as REACHABLE", Kind::reachable, Peers::list},
                                 {"heartbeat was delayed", Kind::delayed},
                                 {"interval is growing too large", Kind::near_miss, Peers::next_if_any},
                                 {"gossip from unreachable", Kind::ignores_gossip, Peers::next},
                                 {"gossip status from unreachable", Kind::ignores_gossip, Peers::next},
                                 {"SBR started", Kind::resolver_starts},
                                 {"SBR found unreachable members, ", Kind::resolver_waits},
                                 {"SBR found unreachable members changed", Kind::resolver_restarts},
                                 {"SBR found all unreachable", Kind::resolver_rests},
                                 {"SBR took decision", Kind::decision},
                                 {"SBR detected instability", Kind::instability},
                                 {"SBR double ", Kind::second_look},
                                 {"acquired lease for decision", Kind::lease_won},
                                 {"t acquire lease, reverse", Kind::lease_lost},
                                 {"auto-downing unreachable", Kind::auto_downs, Peers::next},
                                 {"] as [Down]", Kind::downs, Peers::previous},
                                 {"decided to down following", Kind::downs, Peers::list},
                                 {"Leader is removing unreachable", Kind::removes, Peers::next},
                                 {"Leader is removing", Kind::removes_leaver, Peers::next},
                                 {"not perform its duties", Kind::stuck},
                                 {"Shutting down myself", Kind::shuts_down},
                                 {"] - Starting up", Kind::starts},
                                 {"is JOINING itself", Kind::founds},
                                 {"] is JOINING", Kind::joining, Peers::previous},
                                 {"Welcome from [", Kind::welcomed, Peers::next},
                                 {"] to [WeaklyUp]", Kind::weakly_up, Peers::previous},
                                 {"] to [Exiting]", Kind::exiting, Peers::previous},
                                 {"Leader is moving node", Kind::up, Peers::next},
                                 {"New incarnation of", Kind::new_incarnation, Peers::next},
                                 {"] is trying to join, ignoring", Kind::new_incarnation, Peers::previous},
                                 {"] as [Leaving]", Kind::leaving, Peers::previous},
                                 {"Exiting completed", Kind::exits},
                                 {"reason [JvmExitReason]", Kind::terminates},
                                 {"shutdown from JVM shutdown hook", Kind::terminates},
                                 {"irrecoverably failed", Kind::quarantines, Peers::previous},
                                 {"as TERMINATED", Kind::quarantines, Peers::next},
                                 {"quarantined this node", Kind::quarantined, Peers::previous},
                                 {"has quarantined this system", Kind::quarantined},
                                 {"Association with remote system", Kind::link_fails, Peers::next},
                                 {"outbound connection to", Kind::link_fails, Peers::next},
                                 {"associate with unreachable remote", Kind::link_fails, Peers::next},
                                 {"NOT starting singleton", {}},
                                 {"starting singleton actor", Kind::singleton_starts},
                                 {"started singleton actor", Kind::singleton_starts},
                                 {"stopping singleton actor", Kind::singleton_stops},
                                 {"Singleton terminated, hand-over", Kind::singleton_stops},
                                 {"Singleton actor [", Kind::singleton_stops},
                                 {"Trying to register to coordinator", Kind::shards_wait},
                                 {"Requested shard homes", Kind::shards_wait},
                                 {"dropping message for shard", Kind::shard_drops},
                                 {kDeadLetter, Kind::shard_drops},
                                 {"Failed to load initial entity ids", Kind::shard_fails},
                                 {"Remember entity store did not respond", Kind::shard_fails},
                                 {"not responding **", Kind::timeout, Peers::previous},
                                 {"down: net_tick_timeout", Kind::timeout, Peers::previous},
                                 {"down: connection_closed", Kind::closed, Peers::previous},
                                 {"down: econnreset", Kind::closed, Peers::previous},
                                 {"down: econnaborted", Kind::closed, Peers::previous},
                                 {"down: epipe", Kind::closed, Peers::previous},
                                 {"down: killed", Kind::closed, Peers::previous},
                                 {"requested disconnect from node", Kind::expels, Peers::next},
                                 {"disconnected node", Kind::disconnects, Peers::next},
                                 {"Name conflict terminating", Kind::name_conflict},
                                 {"_partitioned_network", Kind::partitioned, Peers::next_if_any},
                                 {"Partial partition detected", Kind::partial_partition},
                                 {"Cluster minority", Kind::minority},
                                 {"Autoheal request", Kind::autoheal},
                                 {"Autoheal decision", Kind::autoheal},
                                 {"Autoheal finished", Kind::autoheal_ends},
                                 {"Autoheal: final node has stopped", Kind::autoheal_ends},
                                 {"disconnected from :", Kind::drops, Peers::next},
                                 {"unable to connect to :", Kind::cannot_connect, Peers::next},
                                 {"connected to :", Kind::node_up, Peers::next},
                                 {"rabbit on node", Kind::application_down, Peers::next},
                                 {"node rabbit", Kind::node_down, Peers::next},
                                 {"node 'rabbit", Kind::node_down, Peers::next},
                                 {"down: disconnect", Kind::node_down, Peers::previous},
                                 {"Cluster Node [", {}}};

constexpr std::size_t kStride = 8, kPartSize = 4, kLongestAddress = 300, kMostLogNodes = 10'000;
static_assert(std::all_of(std::begin(kMessages), std::end(kMessages),
                          [](const Message& m) { return m.words.size() >= kStride + kPartSize - 1; }));

std::uint32_t part_at(std::string_view text, std::size_t at) {
  std::uint32_t part = 0;
  std::memcpy(&part, &text[at], kPartSize);
  return part;
}
std::uint32_t part_hash(std::uint32_t part) { return (part * 2'654'435'761U) >> 16U; }

bool is_in_name(char c) { return is_letter(c) || is_digit(c) || c == '.' || c == '-' || c == '_'; }

/// Returns the text behind the first occurrence of the words. Empty if there is none.
std::string_view behind(std::string_view text, std::string_view words) {
  const std::size_t at = text.find(words);
  return at == std::string_view::npos ? std::string_view{} : text.substr(at + words.size());
}

/// Returns the content of the first pair of square brackets.
std::string_view bracketed(std::string_view text) {
  text = behind(text, "[");
  int depth = 1;
  for (std::size_t at = 0; at < text.size(); ++at) {
    depth += text[at] == '[' ? 1 : text[at] == ']' ? -1 : 0;
    if (depth == 0) return text.substr(0, at);
  }
  return text;
}

std::uint32_t leading_number(std::string_view text) {
  return parse_leading_number<std::uint32_t>(text).value_or(0);
}

/// Turns the first word, such as "Akka.Cluster.SBR.DownAll", into "down-all".
std::string kebab_word(std::string_view text) {
  std::string word;
  for (const char c : text.substr(std::min(text.find_first_not_of(" [:\"="), text.size()))) {
    if (!is_letter(c) && c != '.') break;
    if (c != lower_case(c) && !word.empty()) word += '-';
    word += lower_case(c);
    if (c == '.') word.clear();
  }
  return word;
}

/// Reads a setting of "SBR started": "[20 seconds]", ": 20000 ms" or "[00:00:20]".
std::optional<Duration> logged_time(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" [:="), text.size()));
  text = text.substr(0, std::min(text.find_first_of("],"), text.find(" before")));
  if (const auto span = first_timestamp(text))
    return std::chrono::milliseconds{static_cast<std::int64_t>(span->seconds * 1000)};
  return config::hocon_duration(text);
}

void read_resolver_settings(std::string_view text, Event& event) {
  const std::string strategy = kebab_word(behind(text, "strategy"));
  for (const std::string_view known :
       {"keep-majority", "lease-majority", "static-quorum", "keep-oldest", "down-all"})
    if (strategy.starts_with(known)) event.settings["split-brain.strategy"] = known;
  for (const std::string_view name : {"stable-after", "stableAfter"})
    if (const auto time = logged_time(behind(text, name))) {
      event.settings[config::kStableAfter] = config::time_value(*time);
      event.seconds = std::chrono::duration<double>(*time).count();
    }
  const std::string_view unstable = behind(text, "down-all-when-unstable");
  if (const auto time = logged_time(unstable); time || kebab_word(unstable) == "off")
    event.settings["split-brain.down-all-when-unstable"] = time ? config::time_value(*time) : "off";
}

/// Reads "Total [30] buffered messages" or "[39] total buffered messages".
std::uint32_t buffered_messages(std::string_view text) {
  const std::size_t words = text.find(" buffered messages");
  const std::size_t number = words == std::string_view::npos ? words : text.rfind('[', words);
  return number == std::string_view::npos ? 0 : leading_number(text.substr(number + 1));
}

/// Whether a dead letter goes from the application to sharding. `head` is its line before the key words.
bool is_lost_for_entity(std::string_view head) {
  const std::string_view sender = behind(head, "] from Actor[");
  return sender.substr(0, sender.find(']')).find("/user/") != std::string_view::npos &&
         behind(sender, "] to Actor[").find("/system/sharding/") != std::string_view::npos;
}

}  // namespace

KeyWordSearch::KeyWordSearch() : may_match_(std::size_t{1} << 16U) {
  for (std::size_t m = 0; m < std::size(kMessages); ++m)
    for (std::size_t at = 0; at < kStride; ++at) {
      parts_.emplace(part_at(kMessages[m].words, at), KeyWords{m, at});
      may_match_[part_hash(part_at(kMessages[m].words, at))] = 1;
    }
}

std::optional<KeyWords> KeyWordSearch::find(std::string_view line) const {
  std::optional<KeyWords> best;
  for (std::size_t at = 0; at + kPartSize <= line.size(); at += kStride) {
    if (may_match_[part_hash(part_at(line, at))] == 0) continue;
    for (auto [part, end] = parts_.equal_range(part_at(line, at)); part != end; ++part)
      if (const KeyWords& own = part->second;
          own.at <= at && (!best || own.message < best->message) &&
          line.substr(at - own.at).starts_with(kMessages[own.message].words))
        best = {own.message, at - own.at};
  }
  // Applications log Erlang's nodeup and nodedown in words that are too short for the table.
  if (!best &&
      (line.ends_with(" up") || line.ends_with(" UP") || line.ends_with(" down") || line.ends_with(" DOWN")))
    if (const std::size_t at = line.rfind("ode "); line.find('@', at) != std::string_view::npos)
      best = {static_cast<std::size_t>(std::ranges::find(kMessages, Kind::node_down, &Message::kind) -
                                       std::begin(kMessages)),
              at};
  return best;
}

NodeId MessageReader::node_at(std::string_view address) {
  if (const auto known = numbers_.find(address); known != numbers_.end()) return known->second;
  if (logs_.nodes.size() == kMostLogNodes)
    throw BadInput("", {"the logs name more than 10 000 nodes", "los registros nombran más de 10 000 nodos"});
  logs_.nodes.push_back({std::string(address)});
  return numbers_[std::string(address)] = NodeId{static_cast<std::uint32_t>(logs_.nodes.size() - 1)};
}

std::vector<MessageReader::Mention> MessageReader::mentions(std::string_view text, bool of_erlang,
                                                            std::size_t most) {
  std::vector<Mention> found;
  for (std::size_t at = text.find('@'); at != std::string_view::npos && found.size() < most;
       at = text.find('@', at + 1)) {
    std::size_t begin = at, end = at + 1;
    while (begin > 0 && is_in_name(text[begin - 1])) --begin;
    const bool is_ipv6 = text.substr(end).starts_with('[');
    if (is_ipv6) end = std::min(text.find_first_not_of("0123456789abcdefABCDEF:", end + 1), text.size());
    if (is_ipv6 && text.substr(end).starts_with(']')) ++end;
    while (end < text.size() && is_in_name(text[end])) ++end;
    while (text[end - 1] == '.') --end;
    if (end == at + 1 || begin == at) continue;
    if (!of_erlang) {
      const std::string_view scheme = text.substr(0, begin).substr(begin - std::min<std::size_t>(begin, 16));
      if (!scheme.ends_with("://") || !scheme.contains("kk")) continue;
      if (scheme.contains("pekko")) logs_.family = config::Family::pekko;
      logs_.is_classic = logs_.is_classic || scheme.ends_with("tcp://");
      if (text.substr(end).starts_with(':') && leading_number(text.substr(end + 1)) > 0)
        end = std::min(text.find_first_not_of("0123456789", end + 1), text.size());
      begin = at + 1;
    }
    if (end - begin <= kLongestAddress)
      found.push_back(
          {node_at(text.substr(begin, end - begin)), text.substr(end, text.find('@', end) - end)});
  }
  return found;
}

NodeId MessageReader::writer_of(std::string_view line, const KeyWords& words) {
  const bool of_erlang = is_erlang(kMessages[words.message].kind.value_or(Kind::up));
  for (const std::string_view sign :
       {"Cluster Node [", "selfUniqueAddress", "akkaAddress", "pekkoAddress", "' at node ", "Mnesia("}) {
    const std::string_view rest = behind(line, sign);
    if (const auto own = mentions(rest.substr(0, rest.find(' ', 4)), of_erlang, 1); !own.empty())
      return own.front().node;
  }
  // The source of a dead letter is its recipient, which can be on another node.
  if (kMessages[words.message].words == kDeadLetter) return kNobody;
  // The source of a line can be the path of a system actor.
  if (const auto source = mentions(line.substr(0, words.at), false, 1);
      !source.empty() && source.front().rest.starts_with("/system/"))
    return source.front().node;
  return kNobody;
}

void MessageReader::read_view(std::string_view text, Event& event) {
  const std::vector<Mention> all = mentions(text, false);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const std::string_view rest = all[i].rest;
    if (i > 0 && all[i - 1].rest.contains("->") &&
        (rest.contains(": Unreachable") || rest.contains(": Terminated")))
      event.records.emplace_back(all[i - 1].node, all[i].node);
    const std::string_view named = behind(rest, "status =");
    const auto* const status = std::ranges::find(
        kMemberStatuses, kebab_word(!named.empty() ? named : rest.substr(rest.starts_with(',') ? 1 : 0)));
    if (status == std::end(kMemberStatuses)) continue;
    event.members.push_back({all[i].node, static_cast<MemberStatus>(status - std::begin(kMemberStatuses)),
                             leading_number(behind(rest, "upNumber="))});
    if (rest.contains("Uid=")) logs_.family = config::Family::akka_net;
  }
}

void MessageReader::read_details(std::string_view text, Event& event) {
  switch (event.kind) {
    case Kind::decision:
      if (const auto* known = std::ranges::find(kDecisions, kebab_word(behind(text, "decision")));
          known != std::end(kDecisions))
        event.decision = static_cast<Decision>(known - std::begin(kDecisions));
      for (const Mention& one : mentions(bracketed(behind(text, "is downing")), false))
        insert(event.peers, one.node);
      for (const Mention& one : mentions(bracketed(behind(text, ", indirectly connected")), false))
        insert(event.indirect, one.node);
      event.downs_itself = text.contains("including myself");
      event.member_count = leading_number(behind(text, "unreachable of ["));
      [[fallthrough]];
    case Kind::unreachable:
    case Kind::stuck: return read_view(text, event);
    case Kind::delayed:
      event.seconds = leading_number(bracketed(text)) / 1000.0;
      if (const auto interval = leading_number(behind(text, "interval is [")); interval > 0)
        event.settings["phi-accrual.heartbeat-interval"] =
            config::time_value(std::chrono::milliseconds{interval});
      return;
    case Kind::near_miss: event.seconds = leading_number(behind(text, ": ")) / 1000.0; return;
    case Kind::resolver_starts:
    case Kind::resolver_waits: return read_resolver_settings(text, event);
    case Kind::singleton_starts:
    case Kind::singleton_stops:
      if (!text.starts_with("Singleton terminated"))
        event.singleton = hash_name(behind(behind(bracketed(text), "://"), "/"));
      return;
    case Kind::shards_wait: event.buffered = buffered_messages(text); return;
    case Kind::link_fails:
      if (text.contains("refused")) event.kind = Kind::refused;
      else if (text.contains("onnection reset")) event.kind = Kind::reset;
      return;
    default: return;
  }
}

std::optional<Event> MessageReader::read(std::string_view line, const KeyWords& words) {
  const Message& message = kMessages[words.message];
  if (!message.kind) return {};
  Event event{*message.kind};
  const std::string_view text = line.substr(words.at);
  if (event.kind == Kind::link_fails && !text.contains("failed") && !text.contains("gated")) return {};
  if (event.kind == Kind::up && !text.contains("[Up]")) return {};
  if (text.starts_with("Singleton actor") && !text.contains("] was terminated")) return {};
  if (message.words == kDeadLetter && !is_lost_for_entity(line.substr(0, words.at))) return {};
  if (event.kind == Kind::shards_wait && buffered_messages(text) == 0) return {};
  std::vector<Mention> peers;
  if (is_erlang(event.kind) && text.contains("://")) return {};
  if (message.peers == Peers::list) peers = mentions(bracketed(text), false);
  else if (message.peers == Peers::previous)
    peers = mentions(line.substr(0, words.at), is_erlang(event.kind));
  else if (message.peers != Peers::none)
    peers = mentions(text.substr(0, text.find("\",")), is_erlang(event.kind), 1);
  if (peers.empty() && message.peers != Peers::none && message.peers != Peers::next_if_any) return {};
  if (message.peers == Peers::previous) peers.erase(peers.begin(), peers.end() - 1);
  for (const Mention& peer : peers) insert(event.peers, peer.node);
  if ((event.kind == Kind::node_down || event.kind == Kind::application_down) &&
      message.peers == Peers::next) {
    const std::string state = kebab_word(lower_case(behind(peers.front().rest, " ")));
    if (state == "up") event.kind = event.kind == Kind::node_down ? Kind::node_up : Kind::application_up;
    else if (state != "down") return {};
  }
  event.is_while_running = event.kind == Kind::partitioned && line.substr(0, words.at).ends_with("running");
  read_details(text, event);
  return event;
}

}  // namespace netsplit::logs
