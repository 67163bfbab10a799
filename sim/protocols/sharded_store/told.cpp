// What people are told of a sharded store: its parameters, fields and tables, and advice.

#include <algorithm>
#include <cstddef>
#include <utility>
#include <variant>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/protocols/partitioner/letters.hpp"
#include "sim/protocols/partitioner/spread.hpp"
#include "sim/protocols/sharded_store/sharded_store.hpp"

namespace netsplit {

namespace {

constexpr Text kMoreShardsThanLetters{
    "{} shards are more than the 26 letters that range distributes: {} get no keys. Use another "
    "method, such as \"ring\"",
    "{} fragmentos son más que las 26 letras que reparte range: {} se quedan sin claves. Use otro "
    "método, como \"ring\""};
constexpr Text kMoreShardsThanSlots{
    "{} shards are more than the {} slots of the table: some get no keys. Increase \"slots\"",
    "{} fragmentos son más que las {} ranuras de la tabla: algunos se quedan sin claves. Aumente \"slots\""};

constexpr Text kAbsentShards{
    "{} of the {} nodes that run sharded-store are absent at the start, but still get keys. List the "
    "initial nodes in \"shards\"; the others can take a shard later with the command take-shard",
    "{} de los {} nodos con sharded-store no están al principio, y aun así reciben claves. Indique "
    "en \"shards\" los nodos iniciales; los demás pueden tomar un fragmento después con la orden take-shard"};

constexpr std::size_t kHottest = 10;
/// The badge shows a queue of this many requests in red.
constexpr std::size_t kLongQueue = 50;

}  // namespace

void ShardedStore::Config::fields(Fields<Config>& f) {
  f("method", &Config::method, {"which node has which key", "qué nodo tiene qué clave"});
  f("shards", &Config::shards,
    {"nodes that have a shard at the start; default: all that run the store. The others only forward "
     "requests, like a proxy or a client library",
     "nodos que tienen un fragmento al principio; por defecto, todos los que ejecutan el almacén. Los "
     "demás solo reenvían peticiones, como un proxy o una biblioteca cliente"})
      .names_peers();
  f("keys", &Config::keys,
    {"keys that exist at the start, numbered from 0; others are created when they are written",
     "claves que hay al principio, numeradas desde 0; las demás aparecen al escribirlas"})
      .at_most(1'000'000);
  f("service", &Config::service,
    {"time that a shard takes for a read or a write; it serves one at a time",
     "tiempo que tarda un fragmento en una lectura o escritura; las atiende de una en una"});
  f("value-size", &Config::value_size,
    {"size of a value when it moves to another shard", "tamaño de un valor al pasar a otro fragmento"});
  f("batch", &Config::batch, {"keys that move in one message", "claves que se mueven en un mensaje"})
      .at_least(1)
      .tunable();
  f("retry", &Config::retry,
    {"time before shards resend unacknowledged messages; a batch that takes longer on its link gets more time",
     "tiempo tras el que los fragmentos reenvían los mensajes sin confirmar; un lote que tarda más en "
     "su enlace recibe más tiempo"})
      .at_least(std::chrono::microseconds{1})
      .tunable();
}

std::vector<UserText> ShardedStore::advise(const Config& config, const Surroundings& around) {
  std::vector<UserText> advice;
  const std::size_t shards = config.shards.empty() ? around.nodes : config.shards.size();
  if (config.shards.empty() && around.at_start < around.nodes)
    advice.push_back(say(kAbsentShards, around.nodes - around.at_start, around.nodes));
  if (std::holds_alternative<partitioner::Range>(config.method) && shards > partitioner::kLetters)
    advice.push_back(say(kMoreShardsThanLetters, shards, shards - partitioner::kLetters));
  const auto* const table = std::get_if<partitioner::Table>(&config.method);
  if (table != nullptr && shards > table->slots)
    advice.push_back(say(kMoreShardsThanSlots, shards, table->slots));
  return advice;
}

BadgeItems ShardedStore::shown_keys() const {
  BadgeItems keys{.noun = {"key|keys", "clave|claves"},
                  .left = handed_over_,
                  .arrived = {received_from_.begin(), received_from_.end()},
                  .is_durable = true};
  for (const auto& [receiver, out] : outgoing_) keys.leaving += out.keys.size() + out.under_way.size();
  // A store that has missed a change drops keys, which it may have counted as received.
  keys.staying = durable.entries.size() - std::min<std::uint64_t>(durable.entries.size(), keys.held());
  const auto& nodes = durable.map->now.nodes();
  const auto own = std::ranges::find(nodes, self_);
  if (own == nodes.end() || durable.awaited.empty()) return keys;
  const auto due =
      static_cast<std::uint64_t>(durable.map->keys[static_cast<std::size_t>(own - nodes.begin())]);
  keys.awaited = due - std::min(due, keys.staying + keys.received());
  return keys;
}

void ShardedStore::badge(const ShardedStore& self, Badge& b) {
  // A node without a shard only routes requests.
  if (!self.has_shard_ && self.durable.entries.empty() && self.handed_over_ == 0) return;
  b.items(self.shown_keys());
  if (self.line_.size() >= kLongQueue) {
    b.harm({"waiting", "en cola"}, self.line_.size());
    b.caption(
        CaptionRank::waiting,
        {"[{1} requests wait] at the shard of {0}.", "[{1} peticiones esperan] en el fragmento de {0}."},
        {Value::count(std::ssize(self.line_))});
  }
  const auto& placement = self.durable.map->now;
  for (std::size_t i = 0; i < placement.nodes().size(); ++i) {
    if (placement.nodes()[i] != self.self_) continue;
    if (const std::string letters = placement.letters_of(i); !letters.empty())
      b.value({"letters", "letras"}, Value::text(letters));
  }
}

void ShardedStore::observe(Observed<ShardedStore>& o) {
  o.flag("shard", [](const ShardedStore& s) { return s.has_shard_; }, {"has a shard", "tiene un fragmento"})
      .spanish("con fragmento");
  o.number("keys", [](const ShardedStore& s) { return s.durable.entries.size(); },
           {"keys that are at this node", "claves que están en este nodo"});
  o.number("queue", [](const ShardedStore& s) { return s.line_.size(); },
           {"requests that wait for its shard", "peticiones que esperan a su fragmento"});
  o.number("served", [](const ShardedStore& s) { return s.served_; },
           {"reads and writes done since it started", "lecturas y escrituras hechas desde que arrancó"});
  o.number("map", [](const ShardedStore& s) { return s.durable.map->epoch; },
           {"number of the map that it uses", "número del mapa que usa"});
  o.number("shards", [](const ShardedStore& s) { return s.durable.map->now.nodes().size(); },
           {"shards on its map", "fragmentos en su mapa"});
  o.flag("moving",
         [](const ShardedStore& s) { return !s.durable.awaited.empty() || !s.durable.owed.empty(); },
         {"keys are still moving to or from it", "aún le llegan claves o salen de él"})
      .spanish("de mudanza");
  o.number(
      "imbalance",
      [](const ShardedStore& s) { return partitioner::imbalance(s.durable.map->keys) * 1e12 + 0.5; },
      {"keys of the fullest shard relative to the mean, according to its map: 100% is even",
       "claves del fragmento más lleno respecto a la media, según su mapa: 100% es un reparto uniforme"},
      Unit::proportion);
}

void ShardedStore::views(Views<ShardedStore>& v) {
  v.table("map", {"initial keys per shard according to its map, including keys in transit",
                  "claves iniciales por fragmento según su mapa, incluidas las que están en tránsito"})
      .column("shard", ValueType::nodes, {"the shard's node", "el nodo del fragmento"})
      .column("letters", ValueType::word,
              {"the shard's initial letters, if keys are assigned by letter",
               "las iniciales del fragmento, si las claves se reparten por letra"})
      .column("keys", ValueType::number, {"how many", "cuántas"})
      .rows([](const ShardedStore& s, ViewRows& rows) {
        const sharded_store::ShardMap& map = *s.durable.map;
        for (std::size_t i = 0; i < map.keys.size(); ++i)
          rows.add(map.now.nodes()[i], map.now.letters_of(i), static_cast<std::int64_t>(map.keys[i]));
      });
  v.table("hottest", {"the most requested keys on this node", "las claves más pedidas de este nodo"})
      .column("key", ValueType::number, {"which key", "qué clave"})
      .column("product", ValueType::word, {"its name", "su nombre"})
      .column("asked", ValueType::number, {"reads and writes so far", "lecturas y escrituras hasta ahora"})
      .column("value", ValueType::number, {"its value", "su valor"})
      .rows([](const ShardedStore& s, ViewRows& rows) {
        std::vector<std::pair<std::uint64_t, std::int64_t>> asked;
        for (const auto& [key, entry] : s.durable.entries)
          if (entry.asked != 0) asked.emplace_back(entry.asked, key);
        const std::size_t count = std::min(kHottest, asked.size());
        std::partial_sort(asked.begin(), asked.begin() + static_cast<std::ptrdiff_t>(count), asked.end(),
                          [](const auto& a, const auto& b) {
                            return a.first != b.first ? a.first > b.first : a.second < b.second;
                          });
        for (std::size_t i = 0; i < count; ++i)
          rows.add(asked[i].second, partitioner::product_name(asked[i].second).text(), asked[i].first,
                   s.durable.entries.at(asked[i].second).value);
      });
  v.placement("products", {"the keys on this node, and where they belong",
                           "las claves de este nodo, y a qué nodo corresponden"})
      .rows([](const ShardedStore& s, ViewRows& rows) {
        for (const auto& [key, entry] : s.durable.entries) {
          const NodeId owner = s.owner_of(key);
          rows.add(partitioner::product_name(key).text(), owner,
                   contains(s.durable.owed, owner) ? "leaving" : "here");
        }
      });
}

}  // namespace netsplit
