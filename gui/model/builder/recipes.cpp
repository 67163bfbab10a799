#include "gui/model/builder/recipes.hpp"

#include "sim/scenario/shipped.hpp"

namespace netsplit::gui::builder {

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

}  // namespace netsplit::gui::builder
