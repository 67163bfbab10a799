// Cases of replicated data: how many replicas a level takes, whom a write goes to, and how two states of a
// pruning merge.

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

#include "sim/conformance/cases.hpp"
#include "sim/conformance/crdt_value.hpp"
#include "sim/protocols/replicated_data/data.hpp"
#include "sim/protocols/replicated_data/level.hpp"
#include "sim/protocols/replicated_data/pruning.hpp"

namespace netsplit::clusters {
namespace {

using crdt_cases::node_of;
using replicated_data::Answers;
using replicated_data::Pruning;
using replicated_data::PruningBegun;
using replicated_data::PruningDone;
using replicated_data::WriteLevel;

std::uint32_t count_of(const CaseJson& c, std::string_view name) { return c.at(name).count(); }

WriteLevel level_of(const CaseJson& json) {
  const std::string& name = json.text();
  if (name == "majority") return replicated_data::Majority{};
  if (name == "all") return replicated_data::All{};
  throw NotCovered{name};
}

/// All replicas that no other reply names.
constexpr std::string_view kOthers = "others";

/// The replicas that answer: by name, or "first two" of those who were asked at once.
std::vector<NodeId> repliers(const std::string& whom, const CaseJson& place, const Answers& answers) {
  constexpr std::string_view kFirst = "first ", kNumbers[] = {"one", "two", "three", "four"};
  if (!whom.starts_with(kFirst)) return {crdt_cases::node_named(whom, place).node};
  const auto number = std::find(std::begin(kNumbers), std::end(kNumbers), whom.substr(kFirst.size()));
  if (number == std::end(kNumbers)) throw NotCovered{whom};
  const auto most = static_cast<std::size_t>(number - std::begin(kNumbers)) + 1;
  const std::vector<NodeId>& asked = answers.at_once();
  return {asked.begin(), asked.begin() + static_cast<std::ptrdiff_t>(std::min(most, asked.size()))};
}

Pruning pruning_of(const CaseJson& json) {
  json.only({"initialized", "performed"});
  if (const auto done = json.find("performed")) return PruningDone{done->at("obsolete_at").integer()};
  const CaseJson begun = json.at("initialized");
  PruningBegun pruning{node_of(begun.at("owner")), {}};
  for (const CaseJson& node : begun.at("seen").items()) insert(pruning.seen, node_of(node).node);
  return pruning;
}

std::string text_of(const Pruning& pruning) {
  if (const auto* const done = std::get_if<PruningDone>(&pruning))
    return fmt::format("performed {}", done->until_ms);
  const auto& begun = std::get<PruningBegun>(pruning);
  std::string text = "initialized " + crdt_cases::name_of(begun.owner);
  for (const NodeId node : begun.seen) text += " " + crdt_cases::name_of({.node = node});
  return text;
}

}  // namespace

void run_ddata_majority(const CaseJson& c) {
  c.only({"id", "ref", "note", "min_cap", "nodes", "additional", "expect"});
  check("replicas",
        whole(replicated_data::majority_of(count_of(c, "nodes"), count_of(c, "additional"),
                                           count_of(c, "min_cap"))),
        whole(c.at("expect").integer()));
}

void run_ddata_write(const CaseJson& c) {
  c.only({"id", "ref", "note", "remote_replicas", "level", "timeout_ms", "replies", "expect", "delta",
          "unreachable"});
  NodeSet unreachable;
  if (const auto nodes = c.find("unreachable"))
    for (const CaseJson& node : nodes->items()) insert(unreachable, node_of(node).node);
  NodeSet others;
  std::vector<NodeId> order;
  for (const CaseJson& node : c.at("remote_replicas").items()) insert(others, node_of(node).node);
  for (const bool is_late : {false, true})
    for (const NodeId node : others)
      if (contains(unreachable, node) == is_late) order.push_back(node);
  Answers answers(needed(level_of(c.at("level")), static_cast<std::uint32_t>(others.size() + 1)), others,
                  order);

  const auto answer = [&](NodeId from, const std::string& word) {
    if (word == "ack") answers.yes(from);
    else if (word == "nack") answers.no(from);
    else if (word != "none") throw NotCovered{word};
  };
  NodeSet unnamed = others;
  const CaseJson replies = c.at("replies");
  for (const CaseJson::Named& reply : replies.members()) {
    if (reply.name == kOthers) continue;
    for (const NodeId from : repliers(reply.name, reply.value, answers)) {
      answer(from, reply.value.text());
      erase(unnamed, from);
    }
  }
  if (const auto rest = replies.find(kOthers))
    for (const NodeId from : unnamed) answer(from, rest->text());
  const CaseJson expect = c.at("expect");
  expect.only({"result", "sent_to_at_least", "message"});
  check("result", std::string(answers.is_enough() ? "success" : "timeout"), expect.at("result").text());
  if (const auto least = expect.find("sent_to_at_least"))
    check("sent to enough", answers.at_once().size() >= static_cast<std::size_t>(least->integer()), true);
  if (const auto message = expect.find("message")) {
    // The specs write into an ORSet.
    crdt::VersionCounter versions;
    const replicated_data::Writer writer{node_of(c.at("remote_replicas").first()), &versions};
    auto data = replicated_data::begin(replicated_data::Type::or_set, {.element = Label("c")}, writer);
    const auto delta = replicated_data::take_delta(*data);
    const bool goes_first =
        c.has("delta") && c.at("delta").flag() && delta && replicated_data::needs_order(*delta);
    check("message", std::string(goes_first ? "delta" : "write"), message->text());
  }
}

void run_ddata_pruning(const CaseJson& c) {
  c.only({"id", "ref", "note", "kind", "left", "right", "both_ways", "expect"});
  if (c.at("kind").text() != "merge") throw NotCovered{c.at("kind").text()};
  const Pruning left = pruning_of(c.at("left")), right = pruning_of(c.at("right"));
  const std::string expected = text_of(pruning_of(c.at("expect")));
  check("merged", text_of(merged(left, right)), expected);
  if (c.has("both_ways") && c.at("both_ways").flag())
    check("merged the other way", text_of(merged(right, left)), expected);
}

}  // namespace netsplit::clusters
