#include <string>
#include <variant>

#include "sim/node/describe.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;
using namespace std::chrono_literals;

namespace {

struct Quiet {
  static constexpr std::string_view name = "quiet";
  static constexpr Text help = {"says nothing", "no dice nada"};
};
struct Loud {
  static constexpr std::string_view name = "loud";
  static constexpr Text help = {"says it often", "lo dice muchas veces"};
  std::uint16_t times = 3;
  Duration gap = 5ms;
  static void fields(Fields<Loud>& f) {
    f("times", &Loud::times, {"how often", "cuántas veces"});
    f("gap", &Loud::gap, {"time between", "tiempo entre medias"});
  }
};

enum class Mood : std::uint8_t { calm, cross };
constexpr std::string_view kMoods[] = {"calm", "cross"};

/// A member of each type that can be declared. It has no default: what declares it need not be made.
struct Declared {
  explicit Declared(int) {}
  virtual ~Declared() = default;
  char before = 'b';
  bool flag = false;
  std::int8_t tiny = 0;
  std::uint32_t count = 0;
  long number = 0;
  long long same_size = 0;
  std::uint64_t large = 0;
  Duration time{};
  Bytes bytes{};
  Money money{};
  Rate rate{};
  Probability share{};
  NodeSet nodes;
  NodeId node = kNobody;
  Law law = Constant{};
  Lane lane;
  Label label;
  Mood mood = Mood::calm;
  std::variant<Quiet, Loud> voice;

  static void fields(Fields<Declared>& f) {
    constexpr Text help = {"one of them", "uno de ellos"};
    f("flag", &Declared::flag, help);
    f("tiny", &Declared::tiny, help);
    f("count", &Declared::count, help);
    f("number", &Declared::number, help);
    f("same-size", &Declared::same_size, help);
    f("large", &Declared::large, help);
    f("time", &Declared::time, help);
    f("bytes", &Declared::bytes, help);
    f("money", &Declared::money, help);
    f("rate", &Declared::rate, help);
    f("share", &Declared::share, help);
    f("nodes", &Declared::nodes, help);
    f("node", &Declared::node, help);
    f("law", &Declared::law, help);
    f("lane", &Declared::lane, help);
    f("label", &Declared::label, help);
    f.word("mood", &Declared::mood, kMoods, help);
    f("voice", &Declared::voice, help);
  }
};

const FieldInfo& declared(std::string_view name) {
  static const std::vector<FieldInfo> all = fields_of<Declared>();
  for (const FieldInfo& field : all)
    if (field.name == name) return field;
  throw CheckFailed(UserText{"no such field", "no existe el campo"});
}

/// Writes the value, and reads it again.
template <class V>
V round_trip(Declared& d, std::string_view name, V value) {
  declared(name).set(&d, FieldValue{value}, 1);
  return std::get<V>(declared(name).get(&d));
}

}  // namespace

TEST_CASE("a declared member of each type takes a value and gives it back") {
  Declared d(0);
  CHECK(round_trip(d, "flag", true));
  CHECK(d.flag);
  CHECK(round_trip<std::int64_t>(d, "tiny", -7) == -7);
  CHECK(d.tiny == -7);
  CHECK(round_trip<std::int64_t>(d, "count", 4'000'000'000) == 4'000'000'000);
  CHECK(d.count == 4'000'000'000U);
  CHECK(round_trip<std::int64_t>(d, "number", -9) == -9);
  CHECK(d.number == -9);
  CHECK(round_trip<std::int64_t>(d, "same-size", -10) == -10);
  CHECK(d.same_size == -10);
  CHECK(round_trip<std::int64_t>(d, "large", 11) == 11);
  CHECK(d.large == 11);
  CHECK(round_trip<std::int64_t>(d, "time", 2'000'000) == 2'000'000);
  CHECK(d.time == 2ms);
  CHECK(round_trip<std::int64_t>(d, "bytes", 1500) == 1500);
  CHECK(d.bytes.count == 1500);
  CHECK(round_trip<std::int64_t>(d, "money", 250) == 250);
  CHECK(d.money.micro_usd == 250);
  CHECK(round_trip<std::int64_t>(d, "rate", 1'000'000) == 1'000'000);
  CHECK(d.rate.mean_interval == 1ms);
  CHECK(round_trip<std::int64_t>(d, "share", 250'000'000'000) == 250'000'000'000);
  CHECK(d.share.value == 0.25);
  const NodeSet some = {NodeId{2}, NodeId{5}};
  CHECK(round_trip(d, "nodes", select(some, "")).resolve(1) == some);
  CHECK(d.nodes == some);
  CHECK(round_trip(d, "node", select(NodeSet{NodeId{4}}, "")).resolve(1) == NodeSet{NodeId{4}});
  CHECK(d.node == NodeId{4});
  CHECK(round_trip(d, "law", Law{Uniform{1ms, 2ms}}) == Law{Uniform{1ms, 2ms}});
  CHECK(round_trip(d, "lane", Lane("slow")) == Lane("slow"));
  CHECK(round_trip(d, "label", Lane("red")) == Lane("red"));
  CHECK(d.label == Label("red"));
  CHECK(round_trip<std::size_t>(d, "mood", 1) == 1);
  CHECK(d.mood == Mood::cross);
  CHECK(d.before == 'b');
}

TEST_CASE("a choice takes another alternative with its defaults, and the values given for it") {
  Declared d(0);
  const FieldInfo& voice = declared("voice");
  REQUIRE(voice.choices.size() == 2);
  CHECK(voice.choices[1].name == "loud");
  CHECK(std::get<std::shared_ptr<const ChosenValue>>(voice.get(&d))->alternative == 0);

  const ChosenValue loud{.alternative = 1, .fields = {{0, FieldValue{std::int64_t{8}}}}};
  voice.set(&d, std::make_shared<const ChosenValue>(loud), 1);
  CHECK(std::get<Loud>(d.voice).times == 8);
  CHECK(std::get<Loud>(d.voice).gap == 5ms);
  const auto chosen = std::get<std::shared_ptr<const ChosenValue>>(voice.get(&d));
  CHECK(chosen->alternative == 1);
  REQUIRE(chosen->fields.size() == 2);
  CHECK(std::get<std::int64_t>(chosen->fields[1].second) == 5'000'000);
}

TEST_CASE("the range of an integer field is that of its type") {
  const auto range = [](std::string_view name) {
    return std::pair(declared(name).least, declared(name).most);
  };
  using Range = std::pair<std::optional<std::int64_t>, std::optional<std::int64_t>>;
  CHECK(range("tiny") == Range(-128, 127));
  CHECK(range("count") == Range(0, 4'294'967'295));
  CHECK(range("number") == Range(std::nullopt, std::nullopt));
  CHECK(range("large") == Range(0, std::nullopt));
}

namespace {

struct Seen {
  std::int64_t beats = 4;
  NodeSet known = {NodeId{1}};
};
struct Whole {
  std::int64_t other = 0;
  Seen seen;
};

}  // namespace

TEST_CASE("what can be observed is read by lambdas with and without captures") {
  constexpr Text help = {"one of them", "uno de ellos"};
  std::int64_t factor = 3;  // A constant would need no capture.
  const std::string word = "a word that is too long for any small buffer";
  Observed<Seen> o;
  o.flag("beats", [](const Seen& s) { return s.beats > 0; }, help).spanish("late");
  o.number("scaled", [factor](const Seen& s) { return s.beats * factor; }, help, Unit::duration);
  o.nodes("known", [](const Seen& s) -> const NodeSet& { return s.known; }, help, Belief::together);
  o.nodes("copied", [](const Seen& s) { return s.known; }, help);
  o.word("word", [word](const Seen&) { return std::string(word); }, help);
  const std::vector<ObservationInfo> own = o.take();

  const Whole whole;
  std::vector<ObservationInfo> of_whole;
  add_observations_of_part(
      own, [](const void* w) -> const void* { return &static_cast<const Whole*>(w)->seen; }, of_whole);
  const auto check = [&](const std::vector<ObservationInfo>& all, const void* object) {
    REQUIRE(all.size() == 5);
    CHECK(all[0].read(object) == Value::flag(true));
    CHECK(all[0].number(object) == 1);
    CHECK(all[0].spanish == "late");
    CHECK(all[1].read(object) == Value::quantity(Unit::duration, 12));
    CHECK(all[1].number(object) == 12);
    CHECK(all[2].read(object) == Value::set({NodeId{1}}));
    CHECK(all[2].nodes(object) == &whole.seen.known);
    CHECK(all[2].belief == Belief::together);
    CHECK(all[3].read(object) == Value::set({NodeId{1}}));
    CHECK(!all[3].nodes);
    CHECK(!all[3].number);
    CHECK(all[4].read(object) == Value::text(word));
  };
  check(own, &whole.seen);
  check(of_whole, &whole);
}
