// The builder's form as data: its rows edit a scenario without a window.

#include "gui/model/builder/system_form.hpp"

#include <algorithm>

#include "gui/model/builder/endings.hpp"
#include "gui/model/builder/recipes.hpp"
#include "gui/model/builder/result_explainer.hpp"
#include "gui/model/edit/declared_params.hpp"
#include "sim/run/model/model_check.hpp"
#include "tests/gui/model/hand_made.hpp"
#include "tests/support/catch.hpp"

namespace system_form_test {

using namespace netsplit;
using namespace netsplit::gui;
using namespace netsplit::gui::builder;

struct Filled {
  explicit Filled(const Json& tree, const Overrides& overrides = {}) : draft("new.json", tree, overrides) {}
  std::shared_ptr<const Blueprint> blueprint() const { return gui::tests::blueprint_of(draft); }
  FormRow row(const Part& part, const std::string& id) const {
    const auto rows = system_form(draft.tree(), blueprint(), {.part = part});
    const auto found = std::ranges::find(rows, id, &FormRow::id);
    return found == rows.end() ? FormRow{} : *found;
  }
  void write(const Part& part, const std::string& id, const std::string& value) {
    const FormRow found = row(part, id);
    REQUIRE(found.id == id);
    draft.edit([&](Json& tree) { found.write(tree, value); });
  }
  std::string at(const char* pointer) const { return field_text(draft.tree().at(pointer)); }
  Draft draft;
};

Part node(std::uint32_t number) { return {Part::Kind::node, {NodeId{number}}}; }

Json two_zones() {
  return json_or_text(R"({"length": "30s", "params": {"patience": "3s"}, "nodes": {
    "w": {"names": "a..c", "zone": "west", "stack": [{"heartbeat": {"timeout": "$patience"}}]},
    "e": {"names": "d", "zone": "east", "stack": ["heartbeat"]}},
    "timeline": [{"at": "5s", "split": "a..c | zone east"}], "expect": [{"finally": "b.up"}]})");
}

TEST_CASE("steps and expectations follow the new name of a node or a zone") {
  Filled form(two_zones());
  form.write(node(1), "part:name", "lima");
  form.write({Part::Kind::zone, {NodeId{3}}}, "part:name", "asia");
  CHECK(form.blueprint()->node_name(NodeId{1}) == "lima");
  CHECK(form.at("/timeline/0/split") == "a, lima, c | zone asia");
  CHECK(form.at("/expect/0/finally") == "lima.up");
  CHECK_THROWS_AS(form.write(node(0), "part:name", "x, y"), BadInput);
}

TEST_CASE("a zone's form makes the link to another zone slow") {
  Filled form(two_zones());
  const Part east{Part::Kind::zone, {NodeId{3}}};
  const std::string pairs = form.row(east, "part:link").choices.at(0);
  form.write(east, "part:link", pairs);
  form.write(east, "link:" + pairs + ".bandwidth", "1Mbit/s");
  const auto links = form.blueprint()->links;
  CHECK(links->line(links->number_of(NodeId{3}, NodeId{0})).link.bandwidth.bits_per_second == 1'000'000);
  CHECK(links->line(links->number_of(NodeId{1}, NodeId{0})).link.bandwidth.bits_per_second == 0);
}

TEST_CASE("a pod goes below the server that it runs") {
  Filled form(json_or_text(
      R"({"length": "9s", "nodes": {"app": {"stack": ["server"]}, "u": {"stack": [{"load": {"targets": "app"}}]}}})"));
  form.write(node(0), "app:add", "pod");
  CHECK(form.at("/nodes/app/stack/0") == "pod");
  CHECK(model_mistakes(*form.blueprint()).empty());
}

TEST_CASE("each command that a recipe's form offers gives a valid step") {
  for (const Recipe& recipe : recipes()) {
    const Filled first(tree_of(recipe));
    const auto before = first.blueprint();
    for (const Group& group : before->scenario.groups)
      for (const std::string& command : first.row(node(group.first.value), "part:command").choices) {
        INFO(command);
        Filled form = first;
        form.write(node(group.first.value), "part:command", command);
        CHECK(form.blueprint()->steps.size() == before->steps.size() + 1);
      }
  }
}

TEST_CASE("the header has the value that the run uses") {
  for (const std::string set :
       {"patience=7s", "heartbeat.timeout=7s", "/nodes/w/stack/0/heartbeat/timeout=7s"}) {
    const Filled form(two_zones(), {.sets = {set}});
    CHECK(declared_params(form.draft, *form.blueprint()).at(0).used == "7s");
  }
}

TEST_CASE("the reason of an ending is about its failed requests") {
  const Filled form(json_or_text(R"({"length": "9s", "nodes": {"app": {"stack": ["server"]},
    "u": {"stack": [{"load": {"targets": "app", "patience": "1s"}}]}}, "timeline": [{"name": "outage", "at": "3s", "crash": "app"}]})"));
  const GoOn always = [] { return true; };
  const Ending ending = ending_of(form.draft.tree(), *form.blueprint(), always);
  ResultExplainer explainer(ending.result, form.draft.tree(), form.blueprint());
  REQUIRE(explainer.work(always));
  const Explanation answer = explainer.explain();
  CHECK(answer.analysis.groups.at(0).step == "outage");
  CHECK(answer.analysis.groups.at(0).amount == ending.run.value().requests.not_ok);
}

}  // namespace system_form_test
