// Parcels: by themselves, and through a run of two layers.

#include "sim/node/parcel.hpp"

#include <string>

#include "sim/base/label.hpp"
#include "sim/node/protocol.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "tests/support/scenario_builder.hpp"

#include "tests/support/catch.hpp"

namespace parcel_test {

using namespace netsplit;
using namespace std::chrono_literals;

struct Apple {
  static constexpr std::string_view name = "apple";
  static constexpr std::string_view spanish = "una manzana|manzanas";
  std::int64_t weight = 0;
  static void fields(Fields<Apple>& f) { f("weight", &Apple::weight, {"of it", "de ella"}); }
};
struct Pear {
  static constexpr std::string_view name = "pear";
  std::uint32_t wire_bytes() const { return 500; }
};
struct Crate {
  static constexpr std::string_view name = "crate";
  static constexpr std::string_view spanish = "una caja|cajas";
  std::uint64_t number = 0;
  Parcel parcel;
};

TEST_CASE("a parcel gives back what was put into it, and nothing else") {
  const Parcel parcel = Parcel::of(Apple{150});
  CHECK(parcel.open<Apple>().weight == 150);
  CHECK(parcel.as<Pear>() == nullptr);
  CHECK(parcel.name() == "apple");
  CHECK_THROWS_WITH(parcel.open<Pear>(), "a parcel with \"apple\" was opened as \"pear\"");
  CHECK_THROWS_WITH(Parcel().open<Pear>(), "an empty parcel was opened as \"pear\"");
}

TEST_CASE("a parcel counts the bytes of what is in it, also through another one") {
  CHECK(Parcel::of(Apple{}).bytes() == 8);
  CHECK(Parcel::of(Pear{}).bytes() == 500);
  const Parcel crate = Parcel::of(Crate{1, Parcel::of(Pear{})});
  CHECK(crate.bytes() == 508);
  CHECK(crate.name() == "crate(pear)");
  CHECK(Parcel::of(Crate{1, Parcel::of(Apple{})}).shown_name().es == "caja (manzana)");
  CHECK(crate.shown_name().en == crate.name());
  CHECK(crate.name_hash() != Parcel::of(Crate{1, Parcel::of(Apple{})}).name_hash());
}

// A layer that carries, and one above that has something carried.

struct Load {
  static constexpr std::string_view name = "load";
  Parcel parcel;
};
struct LoadPort {
  static constexpr std::string_view name = "loads";
  using Messages = List<Load>;
};
struct Ship {
  static constexpr std::string_view name = "ship";
  Parcel parcel;
};
struct Landed {
  static constexpr std::string_view name = "landed";
  Parcel parcel;
};
struct Shipping {
  static constexpr std::string_view name = "shipping";
  using Requests = List<Ship>;
  using Indications = List<Landed>;
};
struct Ferry : Shipping {
  static constexpr std::string_view name = "ferry";
  static constexpr Text about{"carries", "lleva"};
  using Serves = List<LoadPort>;
  using Provides = List<Shipping>;
  void on_request(Context<Ferry>& ctx, const Ship& ship) { ctx.send(NodeId{1}, Load{ship.parcel}); }
  void on_message(Context<Ferry>& ctx, NodeId, const Load& load) { ctx.indicate(Landed{load.parcel}); }
};
template <class Fruit>
struct Farmer {
  static constexpr std::string_view name = Fruit::name;
  static constexpr Text about{"sends a fruit", "manda una fruta"};
  using Uses = List<Shipping>;
  std::int64_t got = 0;
  void on_start(Context<Farmer>& ctx) {
    if (ctx.self() == NodeId{0}) ctx.request(Ship{Parcel::of(Fruit{})});
  }
  void on_indication(Context<Farmer>&, const Landed& landed) {
    landed.parcel.open<Fruit>();
    ++got;
  }
  static void observe(Observed<Farmer>& o) {
    o.number("got", [](const Farmer& f) { return f.got; }, {"fruits", "frutas"});
  }
};

Simulation shipped(const std::vector<ProtocolInfo>& stack) {
  test::ScenarioBuilder builder(10s);
  builder.group("n", 2, stack).delay(Constant{20ms});
  Simulation simulation = builder.simulation();
  simulation.run();
  return simulation;
}

struct Names : Observer {
  explicit Names(std::shared_ptr<const Blueprint> b) : names(std::move(b)) {}
  void on(const Record& record) override {
    const std::string name = names.subject(record);
    if (!name.empty()) all += name + (record.kind == RecordKind::sent ? ">" : " ");
    for (const TraceField& field : names.fields(record)) all += "[" + field.name + "]";
  }
  BlueprintNames names;
  std::string all;
};

TEST_CASE("what a layer carries has its name in traces and in the fingerprint") {
  test::ScenarioBuilder builder(10s);
  builder.group("n", 2, {describe<Ferry>(), describe<Farmer<Apple>>()}).delay(Constant{20ms});
  Simulation apples = builder.simulation();
  Names names(apples.shared_blueprint());
  apples.observe(&names);
  apples.run();
  CHECK(names.all == "ship(apple) load(apple)>[weight]load(apple) [weight]landed(apple) ");
  const Simulation pears = shipped({describe<Ferry>(), describe<Farmer<Pear>>()});
  CHECK(pears.counters().events == apples.counters().events);
  CHECK(pears.fingerprint() != apples.fingerprint());
}

TEST_CASE("a parcel that no protocol of its target takes is noted, and the run goes on") {
  test::ScenarioBuilder builder(10s);
  builder.group("n", 1, {describe<Ferry>(), describe<Farmer<Apple>>()});
  builder.group("m", 1, {describe<Ferry>()}).delay(Constant{20ms});
  Simulation simulation = builder.simulation();
  simulation.run();
  const auto untaken = simulation.oddities().untaken.value_or(Oddities::UntakenParcel{});
  CHECK(untaken.name == "apple");
  CHECK(untaken.node == NodeId{1});
}

}  // namespace parcel_test
