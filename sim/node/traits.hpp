#pragma once
// Reads what a protocol's struct declares and fills in what it leaves out; and the concept Protocol.

#include <array>
#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/base/better.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/node/effects.hpp"
#include "sim/node/list.hpp"

namespace netsplit {

template <class P>
class Context;

struct NoConfig {};
struct NoDurable {};
enum class NoTimer : std::uint8_t {};

/// A promise of a protocol, and when it does not hold.
struct Guarantee {
  std::string_view name;
  Text says;
  /// The flag of a history that tests it: "register.linearizable". The result of a run says if it is false.
  std::string_view checker{};
};

/// A claim of the expectation language under a name of its own, declared by a protocol.
struct Property {
  std::string_view name;
  std::string_view claim;
  Text says;
  /// Whether it is good that it holds.
  Better better = Better::neutral;
  /// Its heading in Spanish; in English that is its name. Empty: the name there too.
  std::string_view spanish{};
  /// Whether `compare` counts it as harm.
  Harm harm = Harm::by_name;
  MetricRole role = MetricRole::none;
};

/// A promise that holds under any fault. Every scenario with the protocol judges it as an expectation.
struct Invariant {
  std::string_view name;
  /// The condition that must never be true, such as the name of a property.
  std::string_view never;
  Text says;
  /// In place of `never`: a flag of a history that must be true at the end, such as "consensus.agreement".
  std::string_view checker{};
  /// The mark without which a run has not tested it. Empty: every run tests it.
  std::string_view tested_by{};
  /// Each node must have set that mark, which it sets only once.
  bool needs_all_nodes = false;
};

/// Something that a protocol measures again and again: a distribution under its layer's name and this one.
struct Measure {
  std::string_view name;
  /// The base unit of its values: ns, bytes, parts per 10^12 … or Unit::none for plain counts.
  Unit unit = Unit::none;
  Text says;
  /// Its heading in Spanish; in English that is its name. Empty: the name there too.
  std::string_view spanish{};
  MetricRole role = MetricRole::none;
};

/// A node that runs at the end of a run: the object that `observations` read, and the time on its clock.
struct Survivor {
  const void* object = nullptr;
  LocalTime now{};
};

/// Something that a protocol adds up over all nodes and the whole run: a metric under this name alone
/// ("sold-twice").
struct Total {
  std::string_view name;
  /// The base unit of what is added: micro-USD, ns, bytes … or Unit::none for plain counts.
  Unit unit = Unit::none;
  Text says;
  Better better = Better::neutral;
  /// Its heading in Spanish; in English that is its name. Empty: the name there too.
  std::string_view spanish{};
  /// Whether `compare` counts it as harm.
  Harm harm = Harm::by_name;
  /// The mark that the protocol makes when the total first changes: `why` starts there. Default: the mark
  /// with the total's name, and hyphens for its dots.
  std::string_view mark{};
  MetricRole role = MetricRole::none;
  /// Its words in a result: "{} {0:order is|orders are} charged twice". Default: its heading and its value.
  Text amount{};
  /// Computes the total at the end, from the running nodes of one system. May be null.
  std::int64_t (*at_end)(std::span<const Survivor>) = nullptr;
};

/// The number that sums up a run of a protocol. The highest layer that declares one decides.
struct MainResult {
  enum class Kind : std::uint8_t {
    time_in,  ///< how long the property `of` held
    total,    ///< the total `of`
    p99,      ///< the 99th percentile of the measure `of`
    spread,   ///< from the first to the last mark `of`, if all running nodes end with the same `field`
  };
  Kind kind = Kind::time_in;
  /// One of the protocol's own names.
  std::string_view of{};
  /// "no leader for {}"
  Text says{};
  /// The words for a run without a value. May be empty.
  Text otherwise{};
  /// The direction in comparisons, for a metric that has none itself.
  Better better = Better::less;
  /// A count that follows the result if it is above 0: any metric, by its full name. May be empty.
  std::string_view beside{};
  /// An observed number, which is 0 while the node has nothing.
  std::string_view field{};
};

/// The writes of clients that a primary has. See `writes.missing`.
struct KeptWrites {
  std::vector<OperationId> listed;
  /// For a compacted log, by client: the writes between its first listed one and this one count as kept.
  std::map<NodeId, OperationId> unlisted_before{};
  /// The node is no primary, but could become one. Its writes count only if the store has no primary.
  bool is_standby = false;
};

struct HeldValue {
  std::int64_t key = 0, value = 0;
  /// It is only in memory, so a node that is down no longer has it.
  bool is_volatile = false;
};
/// The keys and values that a node of a store has. A key may come several times.
using HeldValues = std::vector<HeldValue>;

/// Another protocol that a protocol depends on, on any node. netsplit refuses a scenario that lacks it,
/// and warns if their settings differ.
struct Need {
  enum class Kind : std::uint8_t {
    runs,        ///< some node runs `protocol`. With `parameter`: only if that has the value `alternative`
    as_many,     ///< `parameter` is at most that of `protocol`. In `says`, {0} is the own value and {1} the
                 ///< other
    same,        ///< `parameter` equals that of `protocol`, in the first group that also runs `beside`
    served,      ///< some node serves `port`
    peers,       ///< another node runs this protocol too
    used,        ///< a layer above uses a service of this protocol
    sole,        ///< no other protocol has this need of the same provider of `service`
    everywhere,  ///< each group with `protocol` runs this protocol too. In `says`, {0} lacks it and {1} has
                 ///< it
  };
  std::string_view protocol;
  Kind kind = Kind::runs;
  std::string_view parameter{}, alternative{}, beside{};
  /// The warning and its fix. Kind::same has a fixed warning, and the later kinds also have a fixed remedy.
  Text says{}, remedy{};
  std::string_view port{}, service{};

  static constexpr Need server_of(std::string_view port) {
    return {.protocol = {}, .kind = Kind::served, .port = port};
  }
  static constexpr Need peers() { return {.protocol = {}, .kind = Kind::peers}; }
  static constexpr Need user_above() { return {.protocol = {}, .kind = Kind::used}; }
  /// Only the first such protocol of a scenario gets the service's indications and can make requests.
  static constexpr Need sole_user_of(std::string_view service) {
    return {.protocol = {}, .kind = Kind::sole, .service = service};
  }
};

/// A cluster has formed when this word field has had this value on each of its first nodes.
struct FormedWhen {
  std::string_view field{}, word{};
};

/// Something that nodes hold and let go, by a key each: leases, entities, locks. Claims read, under its name,
/// how many things are `.held`, how many by two nodes or more (`.doubles`), how many no more by anybody
/// (`.unheld`), how many holders one thing has had at most (`.most`), and whether any is `.held-twice`.
struct Holding {
  std::string_view name;
  /// What they are, in the plural.
  Text says;
  /// The words for `.held-twice`: "two nodes hold the lease". May be empty.
  Text twice{};
  /// If it is not empty, a thing that no node holds any more is lost data, and these are the words for their
  /// number, as in Total::amount. The holding then has no `.held-twice`.
  Text lost{};
};

// Never defined: compilers name these in their error when a protocol lacks a handler.
template <class Message>
struct no_on_message_for;
template <class Request>
struct no_on_request_for;
template <class Command>
struct no_on_command_for;
template <class Timer>
struct no_on_timer_for;

namespace traits {

#define NETSPLIT_MEMBER_TYPE(Name, member, fallback) \
  template <class P>                                 \
  struct Name##Of {                                  \
    using type = fallback;                           \
  };                                                 \
  template <class P>                                 \
    requires requires { typename P::member; }        \
  struct Name##Of<P> {                               \
    using type = typename P::member;                 \
  };                                                 \
  template <class P>                                 \
  using Name = typename Name##Of<P>::type

NETSPLIT_MEMBER_TYPE(Config, Config, NoConfig);
NETSPLIT_MEMBER_TYPE(Durable, Durable, NoDurable);
NETSPLIT_MEMBER_TYPE(Serves, Serves, List<>);
NETSPLIT_MEMBER_TYPE(Calls, Calls, List<>);
NETSPLIT_MEMBER_TYPE(GivesWay, GivesWay, List<>);
NETSPLIT_MEMBER_TYPE(Provides, Provides, List<>);
NETSPLIT_MEMBER_TYPE(UsesAlways, Uses, List<>);
NETSPLIT_MEMBER_TYPE(MayUse, MayUse, List<>);
NETSPLIT_MEMBER_TYPE(Hears, Hears, List<>);
NETSPLIT_MEMBER_TYPE(OwnIndications, Indications, List<>);
NETSPLIT_MEMBER_TYPE(Timer, Timer, NoTimer);
NETSPLIT_MEMBER_TYPE(Commands, Commands, List<>);
NETSPLIT_MEMBER_TYPE(Marks, Marks, List<>);
// A service's lists, and a port's.
NETSPLIT_MEMBER_TYPE(Requests, Requests, List<>);
NETSPLIT_MEMBER_TYPE(Indications, Indications, List<>);
NETSPLIT_MEMBER_TYPE(Messages, Messages, List<>);

#undef NETSPLIT_MEMBER_TYPE

template <class L>
struct JoinMembers;
template <class... T>
struct JoinMembers<List<T...>> {
  using messages = Join<Messages<T>...>;
  using requests = Join<Requests<T>...>;
  using indications = Join<Indications<T>...>;
};

/// All messages a protocol receives: those of its served ports, port after port.
template <class P>
using Received = typename JoinMembers<Serves<P>>::messages;
/// Ports it may send on: served, then called.
template <class P>
using Ports = Join<Serves<P>, Calls<P>>;
/// Services it may ask: required, then optional.
template <class P>
using Uses = Join<UsesAlways<P>, MayUse<P>>;
/// Requests it must handle: those of the services it provides.
template <class P>
using Handled = typename JoinMembers<Provides<P>>::requests;
/// Requests it may make: those of the services it uses.
template <class P>
using Asked = typename JoinMembers<Uses<P>>::requests;
template <class Known, class L>
struct Without;
template <class Known, class... I>
struct Without<Known, List<I...>> {
  using type = Join<std::conditional_t<is_in<I, Known>, List<>, List<I>>...>;
};
/// Indications it may give: those of its provided services, then its own. A protocol inherits the member
/// `Indications` from the service that it derives from, so what is already there is left out.
template <class P>
using Given = Join<typename JoinMembers<Provides<P>>::indications,
                   typename Without<typename JoinMembers<Provides<P>>::indications, OwnIndications<P>>::type>;

template <class P, class I>
concept HearsIndication = requires(P p, Context<P>& ctx, const I& i) { p.on_indication(ctx, i); };

template <class P, class L>
struct KeepHeard;
template <class P, class... I>
struct KeepHeard<P, List<I...>> {
  using type = Join<std::conditional_t<HearsIndication<P, I>, List<I>, List<>>...>;
};
/// Indications it hears: those of its used services that it has a handler for, and its `Hears`.
template <class P>
using Heard = Join<typename KeepHeard<P, typename JoinMembers<Uses<P>>::indications>::type, Hears<P>>;

template <class P>
constexpr std::size_t timer_count() {
  if constexpr (requires { P::timer_names; }) return std::size(P::timer_names);
  else return 0;
}

template <class P>
constexpr std::size_t measure_count() {
  if constexpr (requires { P::measures; }) return std::size(P::measures);
  else return 0;
}
template <class P>
constexpr std::size_t total_count() {
  if constexpr (requires { P::totals; }) return std::size(P::totals);
  else return 0;
}

template <class P>
constexpr std::size_t holding_count() {
  if constexpr (requires { P::holdings; }) return std::size(P::holdings);
  else return 0;
}

/// The port, among Ports<P>, to which a message type belongs; their number if to none.
template <class P, class M, class L = Ports<P>>
inline constexpr std::size_t port_of = 0;
template <class P, class M, class... Port>
inline constexpr std::size_t port_of<P, M, List<Port...>> = [] {
  constexpr bool in[] = {is_in<M, Messages<Port>>..., true};
  std::size_t i = 0;
  while (!in[i]) ++i;
  return i;
}();

template <std::size_t I, class L>
struct At;
template <std::size_t I, class T, class... U>
struct At<I, List<T, U...>> : At<I - 1, List<U...>> {};
template <class T, class... U>
struct At<0, List<T, U...>> {
  using type = T;
};

template <class P, class M>
concept HandlesMessage =
    requires(P p, Context<P>& ctx, NodeId from, const M& m) { p.on_message(ctx, from, m); };
template <class P, class R>
concept HandlesRequest = requires(P p, Context<P>& ctx, const R& r) { p.on_request(ctx, r); };
template <class P, class C>
concept HandlesCommand = requires(P p, Context<P>& ctx, const C& c) { p.on_command(ctx, c); };
template <class P>
concept HandlesTimers = timer_count<P>() == 0 || requires(P p, Context<P>& ctx, Timer<P> t) {
  p.on_timer(ctx, t);
} || requires(P p, Context<P>& ctx, Timer<P> t, About about) { p.on_timer(ctx, t, about); };

/// Has the names that DeclaresDurable looks for: they become ambiguous where a protocol has them too, private
/// or not.
struct OtherDurable {
  int Durable, durable;
};
template <class P>
struct WithOtherDurable : P, OtherDurable {};
/// Whether the protocol means to keep something through a crash.
template <class P>
concept DeclaresDurable =
    !std::is_final_v<P> &&
    !(requires { &WithOtherDurable<P>::Durable; } && requires { &WithOtherDurable<P>::durable; });
template <class P>
concept KeepsDurable = requires(P p) { p.durable = typename P::Durable{}; };

/// True, or an error that names `Missing`.
template <bool handled, class Missing>
constexpr bool is_there() {
  if constexpr (handled) return true;
  else return sizeof(Missing) != 0;
}
template <class P, class L>
inline constexpr bool handles_messages = false;
template <class P, class... M>
inline constexpr bool handles_messages<P, List<M...>> =
    (is_there<HandlesMessage<P, M>, no_on_message_for<M>>() && ...);
template <class P, class L>
inline constexpr bool handles_requests = false;
template <class P, class... R>
inline constexpr bool handles_requests<P, List<R...>> =
    (is_there<HandlesRequest<P, R>, no_on_request_for<R>>() && ...);
template <class P, class L>
inline constexpr bool handles_commands = false;
template <class P, class... C>
inline constexpr bool handles_commands<P, List<C...>> =
    (is_there<HandlesCommand<P, C>, no_on_command_for<C>>() && ...);

}  // namespace traits

/// A struct that can run as a protocol. Write `static_assert(Protocol<Mine>);` below yours: the
/// error then names the handler that is missing.
template <class P>
concept Protocol =
    std::is_copy_constructible_v<P> &&
    requires {
      { P::name } -> std::convertible_to<std::string_view>;
      { P::about } -> std::convertible_to<Text>;
    } && traits::handles_messages<P, traits::Received<P>> &&
    traits::handles_requests<P, traits::Handled<P>> && traits::handles_commands<P, traits::Commands<P>> &&
    traits::is_there<traits::HandlesTimers<P>, no_on_timer_for<traits::Timer<P>>>();

}  // namespace netsplit
