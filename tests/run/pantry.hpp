#pragma once
// A protocol whose clients keep a history of kind "set", and scenarios of it.

#include <string>
#include <string_view>
#include <utility>

#include "sim/base/operation_value.hpp"
#include "sim/base/sorted_set.hpp"
#include "sim/node/protocol.hpp"
#include "tests/support/scenario_builder.hpp"

namespace netsplit::test {

struct Stocked {
  static constexpr std::string_view name = "stocked";
  std::int64_t item = 0;
  bool is_there = false;
};
struct PantryPort {
  static constexpr std::string_view name = "pantry";
  using Messages = List<Stocked>;
};

// NOLINTNEXTLINE(performance-enum-size): histories store these values as 64-bit numbers.
enum PantryCall : std::int64_t { kStore, kTake, kLook, kThrowAway, kStoreWord, kLookForNumber, kEndNothing };

struct Visit {
  static constexpr std::string_view name = "visit";
  std::int64_t what = 0;
  std::int64_t item = 0;
  static void fields(Fields<Visit>& f) {
    f("what", &Visit::what, {"what to do", "qué hacer"});
    f("item", &Visit::item, {"with what", "con qué"});
  }
};

/// Each node keeps a copy of the set. It answers at once and tells the others once, so a cut makes copies
/// differ.
struct Pantry {
  static constexpr std::string_view name = "pantry";
  static constexpr Text about{"keeps a copy of a set", "guarda una copia de un conjunto"};
  using Serves = List<PantryPort>;
  using Commands = List<Visit>;
  static constexpr std::string_view operations[] = {"add", "remove", "read", "throw-away"};
  static constexpr std::string_view history = "set";

  OperationValue::Numbers items;

  void stock(std::int64_t item, bool is_there) {
    if (is_there) insert(items, item);
    else erase(items, item);
  }
  void on_message(Context<Pantry>&, NodeId, const Stocked& news) { stock(news.item, news.is_there); }
  void on_command(Context<Pantry>& ctx, const Visit& visit) {
    const auto call = static_cast<std::size_t>(visit.what);
    switch (visit.what) {
      case kStoreWord: ctx.invoke(kStore, 0, std::string_view("milk")); return;
      case kLookForNumber: ctx.history(ctx.invoke(kLook, 0, 0), Outcome::ok, kLook, 0, 7); return;
      case kEndNothing: ctx.history(OperationId{99}, Outcome::ok, kStore, 0, visit.item); return;
      default: break;
    }
    const OperationId id = ctx.invoke(call, 0, visit.item);
    if (visit.what == kLook) return ctx.history(id, Outcome::ok, call, 0, items);
    stock(visit.item, visit.what == kStore);
    for (const NodeId peer : ctx.peers())
      if (peer != ctx.self()) ctx.send(peer, Stocked{visit.item, visit.what == kStore});
    ctx.history(id, Outcome::ok, call, 0, visit.item);
  }
};

inline void visit(ScenarioBuilder& builder, Duration at, std::uint32_t node, PantryCall what,
                  std::int64_t item = 0) {
  builder.step(at, verbs::Do{nodes({node}), "pantry", 0, {{0, std::int64_t{what}}, {1, item}}, ""});
}

inline ScenarioBuilder pantries(const std::string& claim) {
  ScenarioBuilder builder(std::chrono::seconds{10});
  builder.group("p", 2, {describe<Pantry>()});
  if (claim.empty()) return builder;
  ExpectationSpec& expectation = builder.scenario().expectations.emplace_back();
  expectation.mode = ExpectationSpec::Mode::finally;
  expectation.claim.text = claim;
  return builder;
}

/// 1 is stored before the cut; 2 is stored and 1 taken during it, which the other node does not hear of.
inline ScenarioBuilder with_visits(ScenarioBuilder builder, bool is_cut) {
  using std::chrono::milliseconds;
  visit(builder, milliseconds{500}, 0, kStore, 1);
  if (is_cut)
    builder.step(milliseconds{1000}, verbs::Split{sides({0}, {1})}, "cut").lasts = milliseconds{2000};
  visit(builder, milliseconds{1500}, 0, kStore, 2);
  visit(builder, milliseconds{1600}, 0, kTake, 1);
  visit(builder, milliseconds{4000}, 1, kLook);
  return builder;
}

}  // namespace netsplit::test
