#include "gui/model/builder/recipes.hpp"

#include "gui/model/builder/tiers.hpp"
#include "gui/model/builder/values.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr WebPart kWebParts[] = {
    {"users",
     {"Add users", "Añadir usuarios"},
     R"({"stack": [{"load": {"targets": "{}", "rate": "20/s", "patience": "1s"}}]})",
     "load",
     "targets"},
    {"balancer",
     {"Add a balancer", "Añadir un balanceador"},
     R"({"stack": [{"load-balancer": {"like": "nginx"}}]})",
     "load-balancer",
     "targets"},
    {"web",
     {"Add servers", "Añadir servidores"},
     R"({"count": 2, "stack": [{"server": {"service": "10ms", "workers": 8}}]})",
     "server",
     "depends-on"},
    {"db",
     {"Add a database", "Añadir una base de datos"},
     R"({"stack": [{"server": {"service": "2ms", "workers": 2}}]})",
     "server",
     ""}};

}  // namespace

std::span<const Recipe> starting_points() {
  static constexpr Recipe kAll[] = {
      {"akka", "my-cluster", Icon::member, {"Cluster", "Clúster"}},
      {"web", "my-web-app", Icon::service, {"Web app", "App web"}},
      {"carts", "my-replicas", Icon::store, {"Replicas", "Réplicas"}},
      {"erlang", "my-erlang", Icon::runtime, {"Erlang", "Erlang"}},
      {"gossip", "my-gossip", Icon::balancer, {"Gossip", "Rumores"}},
      {"bottleneck", "my-link", Icon::slow, {"Slow link", "Enlace"}},
      {"raft", "my-raft", Icon::member, {"Raft", "Raft"}},
      {"rollout", "my-rollout", Icon::registry, {"Rollout", "Despliegue"}},
      {"empty", "my-system", Icon::plus, {"Empty", "Vacío"}},
  };
  return kAll;
}

std::span<const Recipe> recipes() { return starting_points().first(starting_points().size() - 1); }

Json tree_of(const Recipe& recipe) {
  // A scenario needs a node. The first group replaces it.
  constexpr std::string_view kEmpty = R"({"length": "60s", "nodes": {"empty": {"stack": []}}})";
  Json tree = Json::object();
  tree.add("name", recipe.scenario);
  const Json shipped =
      json_or_text(recipe.name == starting_points().back().name ? std::string(kEmpty)
                                                                : std::string(recipe_text(recipe.name)));
  for (const JsonMember& member : shipped.members())
    if (member.key != "expect") tree.add(member.key, member.value);
  return tree;
}

std::vector<WebPart> missing_web_parts(const Scenario& scenario) {
  std::vector<WebPart> missing(std::begin(kWebParts), std::end(kWebParts));
  for (const Group& group : scenario.groups) {
    const auto is_it = [&](const WebPart& part) {
      return part.group == group.name && group.stack.size() == 1 &&
             group.stack.front().protocol->name == part.protocol;
    };
    if (std::erase_if(missing, is_it) == 0 && !is_empty_system(scenario)) return {};
  }
  return missing;
}

void add_web_part(Json& tree, const Scenario& before, const WebPart& part) {
  leave_empty_system(tree, before);
  tree["nodes"].add(std::string(part.group), json_or_text(part.json));
  const WebPart* caller = nullptr;
  for (const WebPart& next : kWebParts) {
    if (tree["nodes"].find(next.group) == nullptr) continue;
    if (caller != nullptr && (caller->group == part.group || next.group == part.group))
      put_value(tree,
                {"nodes", std::string(caller->group), "stack", "0", std::string(caller->protocol),
                 std::string(caller->line)},
                next.group);
    caller = &next;
  }
}

}  // namespace netsplit::gui::builder
