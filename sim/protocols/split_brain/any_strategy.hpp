#pragma once
// Any strategy with its settings, as one value: what the resolver knows of it. The set of strategies is open:
// it is put together for each program, as the registry of protocols is.

#include <concepts>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/node/registry.hpp"
#include "sim/protocols/split_brain/strategy.hpp"

namespace netsplit {

/// The facts about a member that a ResolverView lacks.
struct MemberFacts {
  std::string name;
  std::vector<std::string> roles{};
  std::string zone{};
};
using FactsOfMember = std::function<MemberFacts(NodeId)>;

class AnyStrategy {
 public:
  /// A strategy that is declared at run time implements this interface.
  struct Held {
    virtual ~Held() = default;
    virtual std::shared_ptr<Held> copy() const = 0;
    virtual ChoiceInfo about() const = 0;
    virtual std::string_view name() const = 0;
    virtual void* settings() = 0;
    virtual const void* settings() const = 0;
    virtual Decide decide(const FactsOfMember& facts_of) const = 0;
    virtual std::vector<UserText> advise(const Surroundings& around) const = 0;
    virtual std::optional<LeaseTimes> lease_times() const = 0;
  };

  explicit AnyStrategy(std::shared_ptr<Held> held) : held_(std::move(held)) {}
  template <class S>
    requires(!std::same_as<S, AnyStrategy>)
  AnyStrategy(S strategy) : held_(std::make_shared<HeldAs<S>>(std::move(strategy))) {}

  /// All that this program has, each with its defaults.
  static std::vector<AnyStrategy> alternatives();

  /// Its name, help and settings, as it declares them.
  ChoiceInfo about() const { return held_->about(); }
  std::string_view name() const { return held_->name(); }
  /// The struct itself: what its fields write into and read from.
  void* settings() { return (held_ = held_->copy())->settings(); }
  const void* settings() const { return held_->settings(); }

  /// The rule; nothing where a timer, an operator or nobody decides.
  /// Outside a run, a program needs `facts_of`.
  Decide decide(const FactsOfMember& facts_of = {}) const { return held_->decide(facts_of); }
  std::vector<UserText> advise(const Surroundings& around) const { return held_->advise(around); }
  /// Nothing of a strategy that needs no lease.
  std::optional<LeaseTimes> lease_times() const { return held_->lease_times(); }

  /// The strategy as the struct that it is; null if it is another one.
  template <class S>
  const S* as() const {
    const auto* held = dynamic_cast<const HeldAs<S>*>(held_.get());
    return held == nullptr ? nullptr : &held->strategy;
  }

 private:
  template <class S>
  struct HeldAs final : Held {
    explicit HeldAs(S value) : strategy(std::move(value)) {}
    std::shared_ptr<Held> copy() const override { return std::make_shared<HeldAs>(strategy); }
    ChoiceInfo about() const override {
      constexpr bool kIsHistorical = requires { requires S::historical; };
      return {std::string(S::name), S::help, fields_of<S>(), kIsHistorical};
    }
    std::string_view name() const override { return S::name; }
    void* settings() override { return &strategy; }
    const void* settings() const override { return &strategy; }
    Decide decide(const FactsOfMember& /*facts_of*/) const override {
      if constexpr (requires(const ResolverView& v) { strategy.decide(v); })
        return [s = strategy](const ResolverView& v) { return s.decide(v); };
      else return {};
    }
    std::vector<UserText> advise([[maybe_unused]] const Surroundings& around) const override {
      if constexpr (requires { strategy.advise(around); }) return strategy.advise(around);
      else return {};
    }
    std::optional<LeaseTimes> lease_times() const override {
      if constexpr (requires { strategy.lease_times(); }) return strategy.lease_times();
      else return {};
    }
    S strategy;
  };

  /// Never written once it is shared: settings() copies first.
  std::shared_ptr<Held> held_;
};

/// The shortest stable-after that Pekko's manual recommends for a cluster of this size.
Duration least_stable_after(std::uint32_t members);

/// The rules of this program, in the order of their names. The build makes it from the headers in
/// strategies/, and those of a program's own.
std::vector<AnyStrategy> make_strategies();
/// The same, and the strategies of these programs.
std::vector<AnyStrategy> strategies_with(const LoadedPrograms& programs);
/// The same, and the settings of a resolver that are no rule: a timer, an operator or nobody decides.
std::vector<AnyStrategy> resolver_choices(const LoadedPrograms& programs);
/// The protocol `split-brain` with these choices.
ProtocolInfo resolver_with(const LoadedPrograms& programs);

}  // namespace netsplit
