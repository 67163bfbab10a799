// What protocols declare for comparisons and warnings: harm and needs.

#include <SQLiteCpp/SQLiteCpp.h>

#include <string>
#include <vector>

#include "sim/batch/answer.hpp"
#include "sim/batch/table_words.hpp"
#include "sim/node/protocol.hpp"
#include "tests/batch/batches.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;
using namespace netsplit::tests;

namespace declared_test {
namespace {

/// The hasty setting causes an accident. The careful one pays two tolls, whose names suggest harm.
struct Crossing {
  static constexpr std::string_view name = "crossing";
  static constexpr Text about{"crosses a road", "cruza una calle"};
  static constexpr Total totals[] = {
      {.name = "accidents", .says = {"accidents", "accidentes"}, .harm = Harm::violation},
      {.name = "paid-twice", .says = {"tolls", "peajes"}, .better = Better::less, .harm = Harm::none},
      {.name = "waited-twice", .says = {"waits", "esperas"}, .better = Better::less, .harm = Harm::none}};
  static constexpr Need needs[] = {{.protocol = "lease",
                                    .parameter = "style",
                                    .alternative = "guided",
                                    .says = {"there is no guide", "no hay guía"},
                                    .remedy = {"add a lease", "añada un lease"}}};
  enum class Style : std::uint8_t { hasty, careful, guided };
  struct Config {
    Style style = Style::hasty;
    static void fields(Fields<Config>& f) {
      static constexpr std::string_view kStyles[] = {"hasty", "careful", "guided"};
      f.word("style", &Config::style, kStyles, {"how it crosses", "cómo cruza"});
    }
  };
  void on_start(Context<Crossing>& ctx) {
    if (ctx.config().style == Style::hasty) return ctx.add(0, 1);
    ctx.add(1, 1);
    ctx.add(2, 1);
  }
};

/// Runs all styles into a results file.
batch::Prepared cross(const std::string& path,
                      const std::vector<std::string>& styles = {"hasty", "careful"}) {
  Registry registry = make_registry();
  registry.add(describe<Crossing>());
  batch::Plan plan = plan_over({{"x.json", R"({"length": "1s", "nodes": {"a": {"stack": ["crossing"]}}})"}});
  plan.axes = {{"crossing.style", styles}};
  plan.seeds = {1, 3};
  Problems problems;
  auto made = batch::prepare(std::move(plan), registry, problems);
  if (!made) throw BadInput(std::move(problems));
  batch::Store store(path, *made);
  batch::RowMaker maker(*made, registry);
  for (std::uint64_t id = 0; id < made->rows(); ++id) store.write(std::vector{maker.make(id)});
  return *made;
}

/// Reads the file with a program that does not have the protocol.
std::string stored_answer(const std::string& path) {
  const batch::Prepared stored = batch::stored_batch(path, make_registry());
  const batch::Store store(path, stored, {.read_only = true});
  return batch::answer_of({batch::make_default_table(stored, store, 0, Language::english)}, stored,
                          Language::english);
}

}  // namespace

TEST_CASE("declared harm decides a comparison, also from a results file; older files use the names") {
  const Folder folder;
  const std::string path = folder / "r.sqlite";
  cross(path);
  CHECK(stored_answer(path) == "Use style=careful for this scenario. It kept “accidents” at 0.");
  SQLite::Database(path, SQLite::OPEN_READWRITE).exec("DROP TABLE harm");
  CHECK(begins(stored_answer(path), "Use style=hasty for this scenario. It kept “paid twice” at 0."));
}

TEST_CASE("a declared need is a mistake only for the alternative that has it") {
  CHECK(cross("").configurations[1].advice.empty());
  CHECK_THROWS_WITH(
      cross("", {"careful", "guided"}),
      "x.json:1: crossing of a: there is no guide. Add a lease. If you mean that, add \"on-purpose\": [\"mismatch\"]\n");
}

}  // namespace declared_test
