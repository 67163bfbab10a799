#pragma once
// PopulationOf<P>: a plain struct P on all nodes of a group, as one contiguous vector.

#include <cstring>
#include <map>
#include <memory>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/base/invariant.hpp"
#include "sim/base/large_pages.hpp"
#include "sim/node/context.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/population.hpp"
#include "sim/node/remoting.hpp"

namespace netsplit {

/// The parameters of single nodes, whatever their type. Copies share them.
class OwnConfigs {
 public:
  OwnConfigs();
  OwnConfigs(const OwnConfigs&);
  OwnConfigs& operator=(const OwnConfigs&);
  ~OwnConfigs();

  bool empty() const { return by_node_.empty(); }
  /// Null if the node has none of its own.
  const void* find(std::uint32_t local) const;
  void set(std::uint32_t local, std::shared_ptr<const void> config);

 private:
  std::map<std::uint32_t, std::shared_ptr<const void>> by_node_;
};

template <class P>
class PopulationOf final : public Population {
 public:
  using Config = traits::Config<P>;
  using Durable = traits::Durable<P>;

  explicit PopulationOf(const PopulationSetup& setup)
      : seed_(setup.seed), name_(setup.name), first_(setup.first), count_(setup.count) {
    set_fields(&config_, &fields_of<Config>, setup.parameters, seed_);
    nodes_.reserve(count_);
    for (std::uint32_t i = 0; i < count_; ++i) nodes_.push_back(make(i, Durable{}));
  }

  std::unique_ptr<Population> clone() const override { return std::make_unique<PopulationOf>(*this); }

  void call(const Call& c, const Frame& frame) override {
    P& node = nodes_[frame.local];
    Context<P> ctx(*this, frame);
    switch (c.kind) {
      case Call::Kind::start:
        if constexpr (requires { node.on_start(ctx); }) node.on_start(ctx);
        break;
      case Call::Kind::configured:
        if constexpr (requires { node.on_configured(ctx); }) node.on_configured(ctx);
        break;
      case Call::Kind::broken:
        if constexpr (requires { node.on_broken(ctx, c.from); }) node.on_broken(ctx, c.from);
        break;
      case Call::Kind::leave:
        if constexpr (requires { node.on_leave(ctx); }) node.on_leave(ctx);
        break;
      case Call::Kind::stop:
        if constexpr (requires { node.on_stop(ctx); }) node.on_stop(ctx);
        break;
      case Call::Kind::process_ended:
        if constexpr (requires { node.on_process_ended(ctx); }) node.on_process_ended(ctx);
        break;
      case Call::Kind::connection:
        with_body<ConnectionNews>(c.body, [&](const ConnectionNews& n) { hear(node, ctx, c.from, n); });
        break;
      case Call::Kind::message: handle_message(traits::Received<P>{}, node, ctx, c); break;
      case Call::Kind::timer: handle_timer(node, ctx, c); break;
      case Call::Kind::indication:
        if constexpr (traits::Heard<P>::size != 0)
          handle(traits::Heard<P>{}, c, [&](const auto& body) { node.on_indication(ctx, body); });
        break;
      case Call::Kind::request:
        if constexpr (traits::Handled<P>::size != 0)
          handle(traits::Handled<P>{}, c, [&](const auto& body) { node.on_request(ctx, body); });
        break;
      case Call::Kind::command:
        if constexpr (traits::Commands<P>::size != 0)
          handle(traits::Commands<P>{}, c, [&](const auto& body) { node.on_command(ctx, body); });
        break;
    }
  }

  void construct(std::uint32_t local, bool keep_durable) override {
    Durable durable{};
    if constexpr (kHasDurable) {
      if (keep_durable) durable = std::move(nodes_[local].durable);
    }
    nodes_[local] = make(local, durable);
  }

  [[gnu::cold]] void configure(std::uint32_t local, std::size_t field, const FieldValue& value) override {
    const auto own = std::make_shared<Config>(config_at(local));
    set_fields(own.get(), &fields_of<Config>, {{field, value}}, seed_);
    own_configs_.set(local, own);
  }
  const void* config(std::uint32_t local) const override { return &config_at(local); }

  void* service(std::size_t provided, std::uint32_t local) override {
    return service_of(traits::Provides<P>{}, provided, nodes_[local]);
  }
  const void* observed(std::uint32_t local) const override { return &nodes_[local]; }
  const void* stream_address(std::uint32_t local) const override {
    return streams_.empty() ? nullptr : &streams_[local];
  }

  std::size_t memory_bytes() const override {
    return nodes_.capacity() * sizeof(P) + streams_.capacity() * sizeof(Stream);
  }

  std::uint64_t seed() const { return seed_; }
  [[gnu::always_inline]] const Config& config_at(std::uint32_t local) const {
    return own_configs_.empty() ? config_ : changed_config(local);
  }
  [[gnu::always_inline]] Stream& stream(std::uint32_t local) {
    if (streams_.empty()) [[unlikely]]
      make_streams();
    return streams_[local];
  }

 private:
  static constexpr bool kHasDurable = traits::KeepsDurable<P>;
  static_assert(
      kHasDurable || !traits::DeclaresDurable<P>,
      "A crash would lose this protocol's durable state: declare `struct Durable { ... };` and the member "
      "`Durable durable;` above `private:`.");

  [[gnu::noinline, gnu::pure]] const Config& changed_config(std::uint32_t local) const {
    const void* const own = own_configs_.find(local);
    return own == nullptr ? config_ : *static_cast<const Config*>(own);
  }
  [[gnu::noinline]] void make_streams() {
    streams_.reserve(count_);
    for (std::uint32_t i = 0; i < count_; ++i)
      streams_.push_back(stream_for(seed_, name_, NodeId{first_.value + i}));
  }

  [[gnu::noinline]] P make(std::uint32_t local, const Durable& durable) const {
    const Config& config = config_at(local);
    if constexpr (std::is_constructible_v<P, const Config&, const Durable&>) {
      return P(config, durable);
    } else {
      P node = [&] {
        if constexpr (std::is_constructible_v<P, const Config&> && !std::is_same_v<Config, NoConfig>)
          return P(config);
        else return P{};
      }();
      if constexpr (kHasDurable) node.durable = durable;
      return node;
    }
  }

  /// The body by value if it lies in its slot, as the slab may grow while the handler stores others.
  template <class T, class F>
  static void with_body(const void* body, F&& f) {
    if constexpr (std::is_empty_v<T>) {
      f(T{});
    } else if constexpr (is_inline_body<T>) {
      alignas(T) std::byte copy[sizeof(T)];
      std::memcpy(copy, body, sizeof(T));
      f(*std::launder(reinterpret_cast<const T*>(copy)));
    } else {
      f(*static_cast<const T*>(body));
    }
  }

  template <class... T, class F>
  static void handle(List<T...>, const Call& c, F&& f) {
    std::size_t i = 0;
    const bool done = ((c.index == i++ ? (with_body<T>(c.body, f), true) : false) || ...);
    INVARIANT(done || sizeof...(T) == 0, "no handler has this index");
  }

  template <class... M>
  static void handle_message(List<M...> messages, P& node, Context<P>& ctx, const Call& c) {
    if constexpr (sizeof...(M) != 0)
      handle(messages, c, [&](const auto& body) { node.on_message(ctx, c.from, body); });
  }

  static void hear([[maybe_unused]] P& node, [[maybe_unused]] Context<P>& ctx, [[maybe_unused]] NodeId peer,
                   const ConnectionNews& news) {
    switch (news.kind) {
      case ConnectionNews::Kind::connected:
        if constexpr (requires { node.on_connected(ctx, peer, news.lane); })
          node.on_connected(ctx, peer, news.lane);
        break;
      case ConnectionNews::Kind::ended:
        if constexpr (requires { node.on_ended(ctx, peer, news.lane, news.why); })
          node.on_ended(ctx, peer, news.lane, news.why);
        break;
      case ConnectionNews::Kind::room:
        if constexpr (requires { node.on_room(ctx, peer, news.lane); }) node.on_room(ctx, peer, news.lane);
        break;
    }
  }

  static void handle_timer(P& node, Context<P>& ctx, const Call& c) {
    using Timer = traits::Timer<P>;
    if constexpr (traits::timer_count<P>() != 0) {
      const Timer timer = static_cast<Timer>(c.index);
      if constexpr (requires { node.on_timer(ctx, timer, c.about); }) node.on_timer(ctx, timer, c.about);
      else node.on_timer(ctx, timer);
    }
  }

  template <class... S>
  static void* service_of(List<S...>, std::size_t provided, P& node) {
    void* found = nullptr;
    std::size_t i = 0;
    ((provided == i++ ? void(found = static_cast<S*>(&node)) : void()), ...);
    return found;
  }

  std::uint64_t seed_;
  std::string name_;
  NodeId first_;
  std::uint32_t count_;
  Config config_{};
  /// Nodes whose parameters were changed during the run.
  OwnConfigs own_configs_;
  std::vector<P, LargePages<P>> nodes_;
  /// Empty until the first draw.
  std::vector<Stream, LargePages<Stream>> streams_;
};

template <class P>
inline const typename Context<P>::Config& Context<P>::config() const {
  return population_->config_at(frame_->local);
}
template <class P>
std::int64_t Context<P>::uid() const {
  return incarnation_uid(population_->seed(), self(), frame_->incarnation);
}
template <class P>
Stream Context<P>::stream_of_host() const {
  const std::string_view host = host_of(self());
  return Stream(combine(combine(population_->seed(), hash_name("host")),
                        host.empty() ? self().value : hash_name(host)));
}
template <class P>
inline Stream& Context<P>::random() {
  return population_->stream(frame_->local);
}

}  // namespace netsplit
