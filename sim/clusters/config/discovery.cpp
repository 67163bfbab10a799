#include "sim/clusters/config/discovery.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/config/defaults.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/scenario/overrides.hpp"

namespace netsplit::config {
namespace {

constexpr Text kSeedCount{"{0} {0:address|addresses}", "{0} {0:dirección|direcciones}"};
constexpr Text kSeedsWin{"Cluster Bootstrap does not run if seed-nodes is set",
                         "Cluster Bootstrap no actúa si se define seed-nodes"};

}  // namespace

Parameters split_choice(std::string_view value) {
  const Json choice = value_of_setting(value);
  if (choice.is_string()) return {choice.text()};
  if (!choice.is_object() || choice.members().size() != 1 || !choice.members().front().value.is_object())
    return {std::string(value)};
  Parameters parts{choice.members().front().key};
  for (const JsonMember& field : choice.members().front().value.members())
    parts.of_strategy[field.key] = field.value.is_boolean()  ? (field.value.boolean() ? "on" : "off")
                                   : field.value.is_string() ? field.value.text()
                                                             : to_json_text(field.value);
  return parts;
}

void read_discovery(const Hocon& all, const TakeKey& take, std::set<std::string>& handled,
                    Settings& settings) {
  const std::string root = settings.root + ".", seeds_path = root + "cluster.seed-nodes";
  if (const Hocon* const seeds = all.find(seeds_path);
      seeds != nullptr && seeds->kind != Hocon::Kind::absent) {
    handled.insert(seeds_path);
    // Properties write a list as seed-nodes.0, seed-nodes.1 and so on.
    for (const auto& [position, seed] : seeds->members)
      handled.insert(fmt::format("{}.{}", seeds_path, position));
    settings.seed_nodes = seeds->items.size() + seeds->members.size();
    const bool is_unknown = seeds->kind == Hocon::Kind::unresolved || !seeds->text.empty();
    settings.read.push_back(
        {kSeedNodes, seeds->origin, "", is_unknown ? UserText{} : say(kSeedCount, settings.seed_nodes)});
    if (is_unknown || settings.seed_nodes > 0) settings.discovery = kSeedNodes;
  }
  if (all.find(root + "management.cluster.bootstrap") == nullptr) return;
  Parameters bootstrap{kBootstrap};
  for (const AkkaKey& known : kBootstrapKeys) {
    const std::string key(known.key);
    if (const Hocon* const idle = all.find(root + key); idle != nullptr && settings.discovery == kSeedNodes) {
      handled.insert(root + key);
      settings.no_effect.push_back({key, idle->origin, "", say(kSeedsWin)});
    } else if (const auto value = take(root + key, key, known.kind); value && value != known.by_default()) {
      bootstrap.of_strategy[key.substr(key.rfind('.') + 1)] = *value;
    }
  }
  if (settings.discovery.empty()) settings.discovery = bootstrap.strategy_value("");
  const std::string method = "management.cluster.bootstrap.contact-point-discovery.discovery-method";
  if (const Hocon* const given = all.find(root + method); given != nullptr && given->text == "kubernetes-api")
    take(root + method, method, ValueKind::word);
}

void read_singleton_lease(const Hocon& all, const TakeKey& take, Settings& settings) {
  const std::string& root = settings.root;
  const std::string block = take(root + ".cluster." + kUseLease, kUseLease, ValueKind::word).value_or("");
  if (block.empty()) return;
  Values& values = settings.parameters.values;
  values[kUseLease] = "on";
  // The resolver's lease may have taken the same key.
  const auto read = [&](const std::string& path, const std::string& parameter) {
    const Hocon* const value = all.find(path);
    if (value == nullptr || value->text.empty()) return;
    take(path, path, ValueKind::time);
    if (const auto time = hocon_duration(value->text);
        time >= std::chrono::milliseconds{1} && time <= std::chrono::days{1})
      values["singleton.lease-" + parameter] = time_value(*time);
  };
  read(root + ".cluster.singleton.lease-retry-interval", "retry-interval");
  const std::string path = root.substr(0, root.rfind('.') + 1) + block;
  read(path + ".heartbeat-timeout", "heartbeat-timeout");
  // The Kubernetes lease renews ten times within its timeout, but at most every 5 s.
  constexpr std::string_view kTimeout = "singleton.lease-heartbeat-timeout";
  if (const double timeout = settings.parameters.seconds(kTimeout); timeout != default_seconds(kTimeout))
    values["singleton.lease-heartbeat-interval"] = fmt::format("{:.0f}ms", std::max(timeout * 100, 5000.0));
  read(path + ".heartbeat-interval", "heartbeat-interval");
  read(path + ".lease-operation-timeout", "operation-timeout");
}

}  // namespace netsplit::config
