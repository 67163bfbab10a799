#include "sim/cli/new/templates.hpp"

#include <cctype>

#include "sim/scenario/shipped.hpp"

namespace netsplit::cli {
namespace {

constexpr std::string_view kProtocolHeader = R"code(#pragma once
// Spreads a rumour. The first node knows it, and each informed node sends it to one peer after another.
// Replace the messages, timers and marks with your own.

@include@ <cstdint>
@include@ <string_view>

@include@ "sim/node/protocol.hpp"

namespace netsplit {

/// Message: the rumour. Add members to send data with it.
struct @Type@Rumour {
  static constexpr std::string_view name = "rumour";
  static constexpr std::string_view spanish = "un rumor|rumores";
};

/// A port is the set of messages that nodes of this protocol send each other.
struct @Type@Port {
  static constexpr std::string_view name = "@name@";
  using Messages = List<@Type@Rumour>;
};

/// Mark: an event that the report shows and that claims can refer to.
struct @Type@Learns {
  static constexpr std::string_view name = "learns";
  static constexpr std::string_view spanish = "se entera";
  static constexpr Text says{"{node} learns the rumour", "{node} se entera del rumor"};
  static constexpr Text because{"the rumour came from {teller}", "el rumor vino de {teller}"};
  NodeId teller;
  static void fields(Fields<@Type@Learns>& f) {
    f("teller", &@Type@Learns::teller, {"the source of the rumour", "el origen del rumor"});
  }
};

struct @Type@ {
  static constexpr std::string_view name = "@name@";
  static constexpr Text about{"a rumour spreads from the first node, one peer at a time",
                              "un rumor se extiende desde el primer nodo, de uno en uno"};
  static constexpr Guarantee guarantees[] = {
      {"spreading",
       {"If no message is lost, everybody knows after one interval for each node.",
        "Si no se pierde ningún mensaje, todos lo saben tras un intervalo por cada nodo."}}};

  /// The parameters. Each has a default and a line of help. Its type sets its unit.
  struct Config {
    Duration interval = std::chrono::seconds{1};
    static void fields(Fields<Config>& f) {
      f("interval", &Config::interval, {"time between two messages", "tiempo entre dos avisos"})
          .at_least(std::chrono::milliseconds{1});
    }
  };

  using Serves = List<@Type@Port>;
  using Marks = List<@Type@Learns>;
  enum class Timer : std::uint8_t { tell };
  static constexpr std::string_view timer_names[] = {"tell"};

  // The handlers. Each is atomic: its messages, timers and marks take effect when it returns.
  void on_start(Context<@Type@>& ctx);
  void on_message(Context<@Type@>& ctx, NodeId from, const @Type@Rumour&);
  void on_timer(Context<@Type@>& ctx, Timer timer, About about);

  /// Declares the fields that claims can read: "all of member: informed".
  static void observe(Observed<@Type@>& o) {
    o.flag("informed", [](const @Type@& p) { return p.durable.informed; }, {"it knows the rumour", "conoce el rumor"})
        .spanish("informado");
  }

  /// The state of one node that survives a crash. It must be public.
  struct Durable {
    bool informed = false;
  };
  Durable durable;

 private:
  void learn(Context<@Type@>& ctx, NodeId teller);

  // A crash erases the remaining state.
  std::size_t next_ = 0;
};

}  // namespace netsplit
)code";

constexpr std::string_view kProtocolSource = R"code(@include@ "sim/protocols/@folder@/@folder@.hpp"

namespace netsplit {

static_assert(Protocol<@Type@>);

void @Type@::on_start(Context<@Type@>& ctx) {
  if (durable.informed) {  // The node knew the rumour before it crashed. Its timers are gone.
    ctx.arm_every(Timer::tell, ctx.config().interval);
    return;
  }
  // peers() lists all nodes that run this protocol, including this node, in the order of the file.
  if (ctx.self() == ctx.peers().front()) learn(ctx, ctx.self());
}

void @Type@::on_message(Context<@Type@>& ctx, NodeId from, const @Type@Rumour&) {
  if (!durable.informed) learn(ctx, from);
}

void @Type@::on_timer(Context<@Type@>& ctx, Timer, About) {
  const auto peers = ctx.peers();
  if (peers[next_ % peers.size()] == ctx.self()) ++next_;
  ctx.send(peers[next_++ % peers.size()], @Type@Rumour{});
}

void @Type@::learn(Context<@Type@>& ctx, NodeId teller) {
  durable.informed = true;
  ctx.mark(@Type@Learns{teller});
  ctx.arm_every(Timer::tell, ctx.config().interval);
}

}  // namespace netsplit

// The build finds the folder and this function by name. You do not need to register them.
namespace netsplit::protocols {
ProtocolInfo @folder@() { return describe<@Type@>(); }
}  // namespace netsplit::protocols
)code";

constexpr std::string_view kProtocolReadme = R"md(# @name@

A rumour spreads from the first node. Each informed node sends it to one peer in each `interval`.

## When to use it

Use it as the start of your own protocol. Run `scenarios/protocols/@name@.json`.

## How it works

An informed node sends the message `rumour` to its peers in turn, and never stops. The rumour survives a crash.

## Parameters

| name | default | meaning |
|---|---|---|
| `interval` | 1s | time between two messages of a node |

## What it shows

The field `informed` and the mark `learns`.

## Guarantees and limits

If no message is lost, all nodes are informed after one interval per node. During a split, only the side of the first node
learns the rumour. The other side follows after the split.

## Left out

List the parts of the real system that the model lacks.

## Source

Name the paper here.
)md";

constexpr std::string_view kProtocolTest = R"code(@include@ "sim/protocols/@folder@/@folder@.hpp"

@include@ "tests/support/handler_bench.hpp"

@include@ "tests/support/catch.hpp"

using namespace netsplit;
using namespace netsplit::tests;
using namespace std::chrono_literals;

namespace {

constexpr NodeId a{0}, b{1}, c{2};
using Bench = HandlerBench<@Type@>;

/// Returns one node without a simulation. A test calls its handlers and checks their effects.
Bench bench_of(NodeId self) { return Bench(self, {{a, b, c}}, {{"interval", 1s}}); }

}  // namespace

TEST_CASE("@name@: the first node knows the rumour from the start, the others do not") {
  Bench first = bench_of(a), second = bench_of(b);
  first.start();
  second.start();
  REQUIRE(first.observed("informed").is_true());
  REQUIRE_FALSE(second.observed("informed").is_true());
}

TEST_CASE("@name@: who hears it learns it once, from the first teller") {
  Bench bench = bench_of(b);
  bench.start();
  bench.message(a, @Type@Rumour{});
  REQUIRE(bench.marks<@Type@Learns>().at(0).teller == a);
  bench.message(c, @Type@Rumour{});
  REQUIRE(bench.marks<@Type@Learns>().empty());
}

TEST_CASE("@name@: a node still knows the rumour after a crash") {
  Bench bench = bench_of(b);
  bench.start();
  bench.message(a, @Type@Rumour{});
  bench.restart();
  REQUIRE(bench.observed("informed").is_true());
}

TEST_CASE("@name@: who knows it tells its peers in turn, never itself") {
  Bench bench = bench_of(b);
  bench.start();
  bench.message(a, @Type@Rumour{});
  for (const NodeId peer : {a, c, a, c}) {
    bench.timer(@Type@::Timer::tell);
    REQUIRE(bench.sent<@Type@Rumour>().at(0).to == peer);
  }
}
)code";

constexpr std::string_view kProtocolScenario = R"json({
  "name": "@name@",
  "about": {
    "en": "The first of five nodes knows a rumour; the cable between {a,b} and {c,d,e} is cut for 20 s.",
    "es": "El primero de cinco nodos conoce un rumor; el cable entre {a,b} y {c,d,e} se corta 20 s."
  },
  "seed": 1,
  "length": "40s",
  "nodes": {
    "member": {"names": "a..e", "stack": ["@name@"]}
  },
  "network": {"delay": {"uniform": ["10ms", "30ms"]}, "loss": "5%"},
  "timeline": [
    {"name": "cut", "at": "0s", "split": "a..b | c..e", "for": "20s"},
    {"name": "crash", "at": "30s", "crash": "e", "for": "2s"}
  ],
  "expect": [
    {"eventually": "all of a..b: informed", "within": "10s", "after": "cut"},
    {"at": "19s", "that": "none of c..e: informed"},
    {"eventually": "all of member: informed", "within": "8s", "after": "cut.end"},
    {"at": "32s", "that": "e.informed"}
  ]
}
)json";

constexpr FileTemplate kProtocolFiles[] = {
    {"sim/protocols/@folder@/@folder@.hpp", kProtocolHeader},
    {"sim/protocols/@folder@/@folder@.cpp", kProtocolSource},
    {"sim/protocols/@folder@/README.md", kProtocolReadme},
    {"tests/protocols/@folder@_test.cpp", kProtocolTest},
    {"scenarios/protocols/@name@.json", kProtocolScenario},
};

constexpr std::string_view kNetsplit = R"json({
  "name": "@name@",
  "about": {
    "en": "Five nodes watch each other; the cable between {a,b} and {c,d,e} is cut for 30 s.",
    "es": "Cinco nodos se vigilan; el cable entre {a,b} y {c,d,e} se corta 30 s."
  },
  "seed": 1,
  "length": "90s",
  "params": {"timeout": "3s"},
  "nodes": {
    "member": {"names": "a..e", "stack": [{"heartbeat": {"timeout": "$timeout"}}]}
  },
  "network": {"delay": "20ms"},
  "timeline": [
    {"name": "cut", "at": "30s", "split": "a..b | c..e", "for": "30s"}
  ],
  "expect": [
    {"name": "noticed", "eventually": "all of c..e: suspects == {a, b}", "within": "5s", "after": "cut",
     "says": {"en": "c, d and e suspect a and b within 5 s of the cut", "es": "c, d y e sospechan de a y b en los 5 s siguientes al corte"}},
    {"name": "trusted", "never": "b in a.suspects",
     "says": {"en": "node a never suspects node b, which is on its side", "es": "el nodo a nunca sospecha del nodo b, que está en su lado"}},
    {"name": "recovered", "eventually": "all of member: suspects == {}", "within": "2s", "after": "cut.end",
     "says": {"en": "all nodes trust each other within 2 s of the end of the cut", "es": "todos confían en todos en los 2 s siguientes al fin del corte"}}
  ],
  "variants": {
    "patient": {"title": {"es": "paciente"}, "set": {"timeout": "10s"}, "fails": ["noticed"]}
  }
}
)json";

constexpr std::string_view kCrash = R"json({
  "name": "@name@",
  "about": {
    "en": "Three nodes watch each other; b crashes and comes back after 20 s.",
    "es": "Tres nodos se vigilan; b cae y vuelve tras 20 s."
  },
  "seed": 1,
  "length": "60s",
  "nodes": {
    "member": {"names": "a..c", "stack": [{"heartbeat": {"timeout": "3s"}}]}
  },
  "network": {"delay": "20ms"},
  "timeline": [
    {"name": "outage", "title": {"es": "avería"}, "at": "20s", "crash": "b", "for": "20s"}
  ],
  "expect": [
    {"eventually": "b in a.suspects", "within": "4s", "after": "outage"},
    {"never": "c in a.suspects", "despite": "outage"},
    {"eventually": "all of member: suspects == {}", "within": "2s", "after": "outage.end"}
  ]
}
)json";

constexpr std::string_view kOneWay = R"json({
  "name": "@name@",
  "about": {
    "en": "Two nodes watch each other; for 30 s messages from a to b are lost, while the other direction works.",
    "es": "Dos nodos se vigilan; durante 30 s lo que envía a no llega, lo que envía b sí."
  },
  "seed": 1,
  "length": "90s",
  "nodes": {
    "member": {"names": "a..b", "stack": [{"heartbeat": {"timeout": "3s"}}]}
  },
  "network": {"delay": "20ms"},
  "timeline": [
    {"name": "cut", "at": "30s", "cut": "a -> b", "for": "30s"}
  ],
  "expect": [
    {"eventually": "a in b.suspects", "within": "5s", "after": "cut"},
    {"never": "b in a.suspects", "despite": "cut"},
    {"eventually": "b.suspects == {}", "within": "2s", "after": "cut.end"}
  ]
}
)json";

}  // namespace

void replace_all(std::string& text, std::string_view what, std::string_view by) {
  for (auto at = text.find(what); at != std::string::npos; at = text.find(what, at + by.size()))
    text.replace(at, what.size(), by);
}

std::span<const FileTemplate> protocol_files() { return kProtocolFiles; }
std::span<const ScenarioTemplate> scenario_templates() {
  static const ScenarioTemplate kScenarios[] = {
      {"netsplit",
       {"two halves cut apart, and a variant", "dos mitades separadas, y una variante"},
       kNetsplit},
      {"crash", {"a node crashes and restarts", "un nodo cae y se reinicia"}, kCrash},
      {"one-way", {"a link fails in one direction", "un enlace falla en un solo sentido"}, kOneWay},
      {"web",
       {"users, a load balancer, servers and a database",
        "usuarios, un balanceador, servidores y una base de datos"},
       recipe_text("web")},
      {"gossip", {"gossip over three regions", "rumores entre tres regiones"}, recipe_text("gossip")},
      {"akka",
       {"an Akka or Pekko cluster with a singleton", "un clúster de Akka o Pekko con una instancia única"},
       recipe_text("akka")},
      {"bottleneck",
       {"senders that share a slow link", "emisores que comparten un enlace lento"},
       recipe_text("bottleneck")},
      {"carts",
       {"a cart that is replicated as a CRDT", "un carrito replicado como CRDT"},
       recipe_text("carts")},
      {"erlang", {"Erlang or Elixir nodes", "nodos de Erlang o Elixir"}, recipe_text("erlang")},
      {"raft", {"a Raft cluster, such as etcd", "un clúster Raft, como etcd"}, recipe_text("raft")},
      {"rollout",
       {"a rolling update of a web application", "un despliegue gradual de una aplicación web"},
       recipe_text("rollout")},
      {"postgres",
       {"PostgreSQL with Patroni and etcd", "PostgreSQL con Patroni y etcd"},
       recipe_text("postgres")},
      {"redis", {"Redis with Sentinel", "Redis con Sentinel"}, recipe_text("redis")},
      {"mnesia",
       {"a Mnesia table on Erlang nodes", "una tabla de Mnesia en nodos de Erlang"},
       recipe_text("mnesia")},
  };
  return kScenarios;
}

std::string snake_case(std::string_view name) {
  std::string snake(name);
  for (char& c : snake)
    if (c == '-') c = '_';
  return snake;
}

std::string camel_case(std::string_view name) {
  std::string camel;
  bool upper = true;
  for (const char c : name) {
    if (c == '-') upper = true;
    else camel += upper ? static_cast<char>(std::toupper(static_cast<unsigned char>(c))) : c;
    if (c != '-') upper = false;
  }
  return camel;
}

std::string filled(std::string_view text, std::string_view name) {
  std::string result(text);
  // The templates use a placeholder, because tools would read a real include as a dependency of this file.
  replace_all(result, "@include@", "#include");
  replace_all(result, "@name@", name);
  replace_all(result, "@folder@", snake_case(name));
  replace_all(result, "@Type@", camel_case(name));
  return result;
}

}  // namespace netsplit::cli
