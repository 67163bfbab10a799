#pragma once
// Turns a protocol's struct into the ProtocolInfo that the rest of the product reads.

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/shown_name.hpp"
#include "sim/node/population_of.hpp"
#include "sim/node/registry.hpp"

namespace netsplit {
namespace detail {

// What a type declares, as plain data. describe.cpp makes the infos of it, so that this is compiled once and
// not with each protocol.

struct MessageParts {
  std::string_view name, spanish;
  std::vector<FieldInfo> (*fields)();
  ParcelIn parcel;
  /// Null if it declares no fields.
  void (*change)(BodyId, const FieldInfo& field, const FieldValue&, std::uint64_t seed, Bodies&);
  /// The names as declared: "put, get".
  std::string_view answers;
  RemoteStream remote_stream = RemoteStream::none;
  const MessageLook* look = nullptr;
};
struct PortParts {
  std::string_view name;
  std::vector<MessageInfo> (*messages)();
  bool gives_way;
  RemoteStream remote_stream = RemoteStream::none;
  const MessageLook* look = nullptr;
};
struct CommandParts {
  std::string_view name;
  Text help;
  std::vector<FieldInfo> (*fields)();
  BodyId (*store)(const std::vector<FieldInfo>&, const FieldValues&, std::uint64_t seed, Bodies&);
  Text says{};
};
struct MarkParts {
  std::string_view name, spanish;
  Text says, because;
  std::string_view comes_of;
  std::string_view ends;
  std::vector<FieldInfo> (*fields)();
  bool in_fingerprint, says_what_it_heard;
  bool names_missing_messages = false;
  Text warning{};
  std::string_view withholds{}, settings{};
  const MarkLook* look = nullptr;
};
struct ServiceParts {
  std::string_view name;
  std::vector<std::string> (*requests)();
  std::vector<std::string> (*indications)();
};

std::vector<std::string> name_list(std::initializer_list<std::string_view> names);
std::vector<ParcelIn> parcel_list(std::initializer_list<ParcelIn> parcels);
std::vector<MessageInfo> message_infos(std::initializer_list<MessageParts> messages);
std::vector<PortInfo> port_infos(std::initializer_list<PortParts> ports);
std::vector<CommandInfo> command_infos(std::initializer_list<CommandParts> commands);
std::vector<MarkInfo> mark_infos(std::initializer_list<MarkParts> marks);
std::vector<ServiceInfo> service_infos(std::initializer_list<ServiceParts> services);

void add(std::vector<std::string>& all, std::string_view text);
void add(std::vector<Guarantee>& all, const Guarantee& guarantee);
void add(std::vector<Property>& all, const Property& property);
void add(std::vector<Measure>& all, const Measure& measure);
void add(std::vector<Total>& all, const Total& total);
void add(std::vector<Need>& all, const Need& need);

void set_maker(ProtocolInfo& info, std::unique_ptr<Population> (*make)(const PopulationSetup&));

template <class T>
constexpr RemoteStream remote_stream_of() {
  if constexpr (requires { requires std::is_same_v<decltype(T::remote_stream), const RemoteStream>; })
    return T::remote_stream;
  else return RemoteStream::none;
}

template <class List>
struct Described;
template <class... T>
struct Described<List<T...>> {
  [[gnu::cold]] static std::vector<std::string> names() { return name_list({std::string_view(T::name)...}); }
  [[gnu::cold]] static std::vector<ParcelIn> parcels() { return parcel_list({parcel_in<T>()...}); }
  [[gnu::cold]] static std::vector<MessageInfo> messages() { return message_infos({message<T>()...}); }
  template <class Yielded>
  [[gnu::cold]] static std::vector<PortInfo> ports() {
    return port_infos({PortParts{std::string_view(T::name), &Described<traits::Messages<T>>::messages,
                                 is_in<T, Yielded>, remote_stream_of<T>(), declared_look<T>()}...});
  }
  [[gnu::cold]] static std::vector<CommandInfo> commands() { return command_infos({command<T>()...}); }
  [[gnu::cold]] static std::vector<MarkInfo> marks() { return mark_infos({mark<T>()...}); }
  [[gnu::cold]] static std::vector<ServiceInfo> services() {
    return service_infos({ServiceParts{std::string_view(T::name), &Described<traits::Requests<T>>::names,
                                       &Described<traits::Indications<T>>::names}...});
  }

 private:
  template <class M>
  static MessageParts message() {
    MessageParts parts{
        std::string_view(M::name), spanish_name<M>(), &fields_of<M>, parcel_in<M>(), nullptr, {}};
    parts.remote_stream = remote_stream_of<M>();
    parts.look = declared_look<M>();
    if constexpr (requires { M::answers; }) parts.answers = M::answers;
    if constexpr (HasFields<M>)
      parts.change = [](BodyId id, const FieldInfo& field, const FieldValue& value, std::uint64_t seed,
                        Bodies& bodies) {
        M changed = *static_cast<const M*>(bodies.body(id));
        field.set(&changed, value, seed);
        bodies.overwrite(id, changed);
      };
    return parts;
  }
  template <class C>
  static CommandParts command() {
    CommandParts parts{std::string_view(C::name),
                       {},
                       &fields_of<C>,
                       [](const std::vector<FieldInfo>& fields, const FieldValues& values, std::uint64_t seed,
                          Bodies& bodies) {
                         C command{};
                         set_fields(&command, fields, values, seed);
                         return bodies.store(command);
                       }};
    if constexpr (requires { C::help; }) parts.help = C::help;
    // Older commands may have a member of this name with another type.
    if constexpr (requires { requires std::is_same_v<decltype(&C::says), const Text*>; })
      parts.says = C::says;
    return parts;
  }
  template <class M>
  static MarkParts mark() {
    MarkParts parts{
        std::string_view(M::name), spanish_name<M>(), M::says, {}, {}, {}, &fields_of<M>, true, false};
    if constexpr (requires { M::because; }) parts.because = M::because;
    if constexpr (requires { M::says_what_it_heard; }) parts.says_what_it_heard = M::says_what_it_heard;
    if constexpr (requires { M::names_missing_messages; })
      parts.names_missing_messages = M::names_missing_messages;
    if constexpr (requires { requires std::is_same_v<decltype(&M::warning), const Text*>; })
      parts.warning = M::warning;
    if constexpr (requires { M::comes_of; }) parts.comes_of = M::comes_of;
    if constexpr (requires { requires std::is_same_v<decltype(&M::withholds), const std::string_view*>; })
      parts.withholds = M::withholds;
    if constexpr (requires { requires std::is_same_v<decltype(&M::settings), const std::string_view*>; })
      parts.settings = M::settings;
    if constexpr (requires { requires std::is_same_v<decltype(&M::look), const MarkLook*>; })
      parts.look = &M::look;
    if constexpr (requires { M::ends; }) parts.ends = M::ends;
    if constexpr (requires { M::in_fingerprint; }) parts.in_fingerprint = M::in_fingerprint;
    return parts;
  }
};

/// The service's part of a protocol that provides it.
template <class P, class S>
const void* as_service(const void* p) {
  return static_cast<const S*>(static_cast<const P*>(p));
}

template <class P, class... S>
void add_service_observations(List<S...>, std::vector<ObservationInfo>& all) {
  (add_observations_of_part(observations_of<S>(), &as_service<P, S>, all), ...);
}

template <class P, class... S>
void add_service_views(List<S...>, std::vector<ViewInfo>& all) {
  (add_views_of_part(views_of<S>(), &as_service<P, S>, all), ...);
}

template <class P, class S>
void add_pair_properties(std::vector<PairPropertyInfo>& all) {
  if constexpr (requires { S::pair_properties; }) {
    const auto service = [](const void* p) -> const S& {
      return *static_cast<const S*>(static_cast<const P*>(p));
    };
    for (const PairProperty<S>& property : S::pair_properties) {
      all.push_back({std::string(property.name), property.says, property.better,
                     [service, own = property.stamp](const void* p) {
                       return own != nullptr ? own(service(p)) : service(p).stamp();
                     },
                     [service, holds = property.holds](NodeId a, const void* of_a, NodeId b, const void* of_b,
                                                       bool connected) {
                       return holds({a, service(of_a)}, {b, service(of_b)}, connected);
                     },
                     std::string(property.spanish)});
      all.back().role = property.role;
      all.back().harm = property.harm;
      all.back().includes_stopped = property.includes_stopped;
      if constexpr (requires(const S& s) { s.listed(); })
        all.back().listed = [service](const void* p) -> const NodeSet* { return service(p).listed(); };
    }
  }
}
template <class P, class... S>
void add_pair_properties(List<S...>, std::vector<PairPropertyInfo>& all) {
  (add_pair_properties<P, S>(all), ...);
}

/// The totals of a holding, and the property that something is held twice.
void add_holding(const Holding& holding, ProtocolInfo& info);

}  // namespace detail

/// Everything that P declares. The attribute `cold` saves the compiler the optimisation of code that runs
/// once.
template <class P>
[[gnu::cold]] ProtocolInfo describe() {
  static_assert(Protocol<P>);
  static_assert(traits::Received<P>::size <= 64 && traits::timer_count<P>() <= 64,
                "netsplit: at most 64 each");
  ProtocolInfo info;
  info.name = P::name;
  info.about = P::about;
  if constexpr (requires { P::guarantees; })
    for (const Guarantee& g : P::guarantees) detail::add(info.guarantees, g);
  if constexpr (requires { P::properties; })
    for (const Property& p : P::properties) detail::add(info.properties, p);
  detail::add_pair_properties<P>(traits::Provides<P>{}, info.pair_properties);
  if constexpr (requires { std::span<const PairProperty<P>>(P::pair_properties); })
    detail::add_pair_properties<P, P>(info.pair_properties);
  if constexpr (requires { std::span<const Invariant>(P::invariants); })
    info.invariants.assign(std::begin(P::invariants), std::end(P::invariants));
  if constexpr (requires { P::measures; })
    for (const Measure& m : P::measures) detail::add(info.measures, m);
  if constexpr (requires { P::totals; })
    for (const Total& t : P::totals) detail::add(info.totals, t);
  // Older protocols may have a member of this name with another type.
  if constexpr (requires { requires std::is_same_v<std::remove_extent_t<decltype(P::needs)>, const Need>; })
    for (const Need& n : P::needs) detail::add(info.needs, n);
  info.first_holding_total = info.totals.size();
  if constexpr (requires { P::holdings; })
    for (const Holding& h : P::holdings) detail::add_holding(h, info);
  info.parameters = fields_of<traits::Config<P>>();
  info.commands = detail::Described<traits::Commands<P>>::commands();
  info.marks = detail::Described<traits::Marks<P>>::marks();
  info.observations = observations_of<P>();
  detail::add_service_observations<P>(traits::Provides<P>{}, info.observations);
  info.views = views_of<P>();
  detail::add_service_views<P>(traits::Provides<P>{}, info.views);
  if constexpr (requires(const P& p, Badge& b) { P::badge(p, b); })
    info.badge = [](const void* p, Badge& b) { P::badge(*static_cast<const P*>(p), b); };
  info.serves = detail::Described<traits::Serves<P>>::template ports<traits::GivesWay<P>>();
  info.calls = detail::Described<traits::Calls<P>>::template ports<List<>>();
  info.provides = detail::Described<traits::Provides<P>>::services();
  info.uses = detail::Described<traits::Uses<P>>::services();
  info.required_uses = traits::UsesAlways<P>::size;
  info.given = detail::Described<traits::Given<P>>::names();
  info.heard = detail::Described<traits::Heard<P>>::names();
  info.handled = detail::Described<traits::Handled<P>>::names();
  info.asked = detail::Described<traits::Asked<P>>::names();
  info.given_parcels = detail::Described<traits::Given<P>>::parcels();
  info.asked_parcels = detail::Described<traits::Asked<P>>::parcels();
  if constexpr (requires { P::timer_names; })
    for (const std::string_view name : P::timer_names) detail::add(info.timers, name);
  if constexpr (requires { P::operations; })
    for (const std::string_view name : P::operations) detail::add(info.operations, name);
  if constexpr (requires { P::history; }) info.history = P::history;
  if constexpr (requires { P::usual_provider; }) info.usual_provider = P::usual_provider;
  if constexpr (requires { requires std::is_same_v<decltype(&P::settings_file), const std::string_view*>; })
    info.settings_file = P::settings_file;
  info.tag = &kProtocolTag<P>;
  if constexpr (requires { Appearance{P::appearance}; }) info.appearance = P::appearance;
  if constexpr (requires { P::synonyms; }) info.synonyms = P::synonyms;
  if constexpr (requires { P::real_programs; }) info.real_programs = P::real_programs;
  if constexpr (requires { P::spanish_history; }) info.spanish_history = P::spanish_history;
  if constexpr (requires { P::spanish_operations; })
    for (const std::string_view name : P::spanish_operations) detail::add(info.spanish_operations, name);
  info.has_last_word = requires(P p, Context<P>& ctx) { p.on_stop(ctx); };
  info.supervises = requires(P p, Context<P>& ctx) { p.on_process_ended(ctx); };
  if constexpr (requires { P::may_delay_exit; }) info.may_delay_exit = P::may_delay_exit;
  if constexpr (requires { P::depends_on_name; }) info.depends_on_name = P::depends_on_name;
  if constexpr (requires { requires std::is_same_v<decltype(&P::is_supporting), const bool*>; })
    info.is_supporting = P::is_supporting;
  if constexpr (requires { P::may_exit; }) info.may_exit = P::may_exit;
  if constexpr (requires { P::answers; }) {
    for (const std::string_view format : P::answers) detail::add(info.answers, format);
    info.answer = [](const void* p, const AnswerNaming& naming) {
      return static_cast<const P*>(p)->answer(naming);
    };
  }
  using Config = traits::Config<P>;
  if constexpr (requires(const Config& c, const Surroundings& s) { P::advise(c, s); })
    info.advise = [](const void* c, const Surroundings& s) {
      return P::advise(*static_cast<const Config*>(c), s);
    };
  if constexpr (requires(const Config& c, const Surroundings& s) { P::refuse(c, s); })
    info.refuse = [](const void* c, const Surroundings& s) {
      return P::refuse(*static_cast<const Config*>(c), s);
    };
  if constexpr (requires(const Config& c, const Surroundings& s) { P::mismatches(c, s); })
    info.mismatches = [](const void* c, const Surroundings& s) {
      return P::mismatches(*static_cast<const Config*>(c), s);
    };
  if constexpr (requires { requires std::is_same_v<decltype(P::formed), const FormedWhen>; })
    info.formed = P::formed;
  if constexpr (requires { requires std::is_same_v<decltype(P::main_result), const MainResult>; })
    info.main_result = P::main_result;
  if constexpr (requires(const P& p) {
                  requires std::is_same_v<decltype(p.kept_writes()), std::optional<KeptWrites>>;
                })
    info.kept_writes = [](const void* p) { return static_cast<const P*>(p)->kept_writes(); };
  if constexpr (requires(const P& p) { requires std::is_same_v<decltype(p.held_values()), HeldValues>; })
    info.held_values = [](const void* p) { return static_cast<const P*>(p)->held_values(); };
  if constexpr (requires { info.model_limits = P::model_limits; }) info.model_limits = P::model_limits;
  if constexpr (requires { info.resources = P::resources; }) info.resources = P::resources;
  if constexpr (requires { info.stored = P::stored; }) info.stored = P::stored;
  if constexpr (requires { info.deadlines = P::deadlines; }) info.deadlines = P::deadlines;
  if constexpr (requires { P::work_timers; })
    for (const auto timer : P::work_timers) info.work_timers.push_back(static_cast<std::uint8_t>(timer));
  if constexpr (requires(const Config& c) { P::reaction(c); })
    info.reaction = [](const void* c) { return P::reaction(*static_cast<const Config*>(c)); };
  if constexpr (requires(const Config& c, const Surroundings& s) { P::memory_bytes(c, s); })
    info.memory = [](const void* c, const Surroundings& s) {
      return std::uint64_t{P::memory_bytes(*static_cast<const Config*>(c), s)};
    };
  if constexpr (requires(const Config& c) { std::optional<RemotingSettings>(P::remoting(c)); })
    info.remoting = [](const void* c) -> std::optional<RemotingSettings> {
      return P::remoting(*static_cast<const Config*>(c));
    };
  detail::set_maker(info, [](const PopulationSetup& setup) -> std::unique_ptr<Population> {
    return std::make_unique<PopulationOf<P>>(setup);
  });
  return info;
}

}  // namespace netsplit
