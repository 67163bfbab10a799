#include "sim/clusters/config/redis_hosts.hpp"

#include <algorithm>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"

namespace netsplit::config {
namespace {

constexpr Text kOnLoopback{
    "Each server has a host of its own, although the files name only loopback addresses.",
    "Cada servidor tiene su propia máquina, aunque los archivos solo indican direcciones de loopback."};

/// Port 0 turns plain connections off.
bool is_port(const std::string& text) {
  return !text.empty() && text.size() <= 5 && text.front() != '0' && std::ranges::all_of(text, is_digit);
}

std::size_t distinct_in(const std::vector<Address>& addresses) {
  std::set<std::pair<std::string, std::string>> all;
  for (const Address& address : addresses) all.emplace(address.host, address.port);
  return all.size();
}

}  // namespace

void RedisHosts::add(const std::vector<std::string>& words, const Origin& origin, const DatabaseFile* file) {
  auto process = std::ranges::find(processes_, file, &Process::file);
  if (process == processes_.end()) process = processes_.insert(process, {file});
  const bool is_directive = words[0] == "sentinel";
  const std::string key = is_directive ? lower_case(words[1]) : words[0];
  const auto address_at = [&](std::size_t w) { return Address{lower_case(words[w]), words[w + 1], origin}; };
  process->is_sentinel = process->is_sentinel || is_directive;
  if (key == "monitor") process->primary = address_at(3);
  if (key == "known-replica" || key == "known-slave") process->replicas.push_back(address_at(3));
  if (key == "known-sentinel") process->sentinels.push_back(address_at(3));
  if (key == "announce-ip") process->announced = address_at(2);
  if (is_directive || words[1].empty()) return;
  if ((key == "replicaof" || key == "slaveof") && lower_case(words[1]) != "no")
    process->primary = address_at(1);
  if (key == "replica-announce-ip" || key == "slave-announce-ip") process->announced = address_at(1);
  if (key == "port") process->port = words[1];
  if (key != "bind") return;
  process->bound.clear();
  // A minus marks an address that may be missing.
  for (std::size_t w = 1; w < words.size(); ++w)
    if (const std::string host = lower_case(words[w].substr(words[w].starts_with('-') ? 1 : 0));
        shows_host(host))
      process->bound.push_back({host, "", origin});
}

std::optional<Address> RedisHosts::Process::own_address(const std::vector<Address>& others) const {
  const auto known = std::ranges::find_if(bound, [&](const Address& own) {
    return std::ranges::any_of(others,
                               [&](const Address& other) { return is_same_host(own.host, other.host); });
  });
  if (!announced && bound.empty()) return {};
  Address own = announced ? *announced : *(known == bound.end() ? bound.begin() : known);
  const char* const usual_port = is_sentinel ? "26379" : "6379";
  own.port = port.empty() ? usual_port : port;
  return own;
}

void RedisHosts::describe(Settings& settings) const {
  // The first file of a running sentinel lists all processes. Without one, each file shows its own.
  const auto running = std::ranges::find_if(
      processes_, [](const Process& one) { return !one.replicas.empty() || !one.sentinels.empty(); });
  std::vector<const Process*> order;
  order.reserve(processes_.size());
  for (const Process& one : processes_) order.push_back(&one);
  std::ranges::stable_sort(order, {}, [&](const Process* one) {
    return std::pair(running == processes_.end() || one != &*running, !one->is_sentinel);
  });
  std::vector<Address> servers, sentinels;
  for (const Process* one : order) {
    if (servers.empty() && one->primary) servers.push_back(*one->primary);
    std::string& port = one->is_sentinel ? settings.sentinel_port : settings.server_port;
    if (port.empty() && is_port(one->port)) port = one->port;
  }
  // The monitored primary decides, because a host can run the servers of several groups.
  if (!servers.empty() && is_port(servers.front().port)) settings.server_port = servers.front().port;
  if (running != processes_.end()) {
    servers.append_range(running->replicas);
    sentinels = running->sentinels;
    const Origin& last = (sentinels.empty() ? servers : sentinels).back().origin;
    settings.arbiters = {distinct_in(sentinels) + 1, {"known-sentinel", last}};
    if (!running->replicas.empty())
      settings.servers = {distinct_in(running->replicas) + 1, {"known-replica", servers.back().origin}};
    if (std::ranges::any_of(servers, is_loopback, &Address::host))
      settings.assumed.push_back(say(kOnLoopback));
  }
  for (const Process* one : order) {
    std::vector<Address> others = servers;
    others.append_range(sentinels);
    const std::optional<Address> own = one->own_address(others);
    if (own && one->is_sentinel && (running == processes_.end() || one == &*running))
      sentinels.push_back(*own);
    if (own && !one->is_sentinel && one->primary && !settings.servers) servers.push_back(*own);
  }
  settings.layout = layout_of(servers, sentinels);
}

}  // namespace netsplit::config
