// What was stored opens: results files of every format, of other versions, damaged, unfinished.

#include <cstdint>  // SQLiteCpp uses these types without including them.

#include <SQLiteCpp/SQLiteCpp.h>

#include <algorithm>
#include <filesystem>

#include "sim/batch/store.hpp"
#include "sim/batch/table_words.hpp"
#include "sim/trace/output_file.hpp"
#include "tests/batch/batches.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::tests;

namespace stored_test {
namespace {

/// Twelve runs of two scenarios, written by the first released version: format 1.
const std::string kFormat1 = source_dir() + "/tests/compat/052c42f/stored/results.sqlite";

std::string copy_of(const std::string& file, const Folder& folder) {
  std::string path = folder / "copy.sqlite";
  std::filesystem::copy_file(file, path);
  std::filesystem::permissions(path, std::filesystem::perms{0644});
  return path;
}

void change(const std::string& path, const std::string& sql) {
  SQLite::Database(path, SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE).exec(sql);
}

std::string answer(const std::string& path, const std::string& query) {
  SQLite::Database db(path, SQLite::OPEN_READWRITE);
  return db.execAndGet(query).getString();
}

batch::Plan small_plan(std::uint64_t seeds = 4) {
  batch::Plan plan = plan_over({{"x.json", drawn_cut()}});
  plan.axes = {{"timeout", {"2s", "15s"}}};
  plan.seeds = {1, seeds};
  return plan;
}

/// The first rows of a plan, or all of them.
void run_some(const std::string& path, const batch::Prepared& made, std::uint64_t rows = ~std::uint64_t{0}) {
  const Registry registry = make_registry();
  batch::Store store(path, made);
  batch::RowMaker maker(made, registry);
  for (std::uint64_t id = 0; id < std::min(rows, made.rows()); ++id) {
    const batch::Row row = maker.make(id);
    store.write({&row, 1});
  }
}

std::string refusal(const std::string& path, const batch::Prepared& made,
                    const batch::StoreOptions& options = {}) {
  try {
    const batch::Store store(path, made, options);
    store.done();
  } catch (const BadInput& error) {
    return error.problems().to_text(Language::english);
  }
  return "";
}

/// All that a comparison says of a file, in both languages.
std::string shown(const std::string& path, const batch::Prepared& prepared) {
  const batch::Store store(path, prepared, {.read_only = true});
  const auto replay = [](std::uint64_t row) { return fmt::format("row {}", row); };
  std::string text;
  for (const Language language : {Language::english, Language::spanish})
    for (std::size_t s = 0; s < prepared.scenarios.size(); ++s) {
      const batch::Table table = batch::make_default_table(prepared, store, s, language);
      text += batch::title_of(prepared, s, language) + "\n" +
              batch::to_text(batch::grid_of(table, language), false, language);
      for (const std::string& note : batch::notes_of(table, prepared, replay, language)) text += note + "\n";
    }
  return text;
}

std::string shown(const std::string& path) { return shown(path, batch::stored_batch(path, make_registry())); }

bool says(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("a file of format 1 is shown as the program shows the same plan that it makes ready itself") {
  const Folder folder;
  const std::string path = copy_of(kFormat1, folder);
  const std::string text = shown(path);
  INFO(text);
  // Only the headings differ, because the stored percentiles left out failed requests.
  const auto figures_of = [](const std::string& page) {
    const std::size_t row = page.find("\ntwo halves ") + 1;
    return unwrapped(page.substr(row, page.find("two halves: cinco") - row));
  };
  CHECK(figures_of(text) == figures_of(shown(path, prepared(batch::stored_plan(path)))));
  CHECK(says(text, "ok latency"));
  CHECK(says(text, "two halves"));
  CHECK(says(text, "294 ±27"));
  CHECK(says(text, "escrituras"));
  CHECK(text_of(path) == text_of(kFormat1));
}

TEST_CASE("a file of any version is shown, and its plan is run again to the same runs") {
  const Folder folder;
  const batch::Prepared made = prepared(small_plan());
  for (const std::string& file : {copy_of(kFormat1, folder), folder / "new.sqlite"}) {
    if (!std::filesystem::exists(file)) run_some(file, made);
    const std::string before = shown(file);
    change(file, "UPDATE batch SET version = '0.0.9'");
    INFO(file);
    CHECK(shown(file) == before);
    CHECK(batch::stored_batch(file, make_registry()).version == "0.0.9");
    const batch::Plan plan = batch::stored_plan(file);
    CHECK(plan.version == "0.0.9");
    const batch::Prepared again = prepared(plan);
    CHECK(again.version != "0.0.9");
    run_some(file + ".again", again);
    // The models have been corrected since format 1, so its runs have other fingerprints.
    const std::string runs =
        fmt::format("SELECT group_concat(scenario || seed || {}) FROM (SELECT * FROM runs ORDER BY id)",
                    file.ends_with("new.sqlite") ? "fingerprint" : "''");
    CHECK(answer(file + ".again", runs) == answer(file, runs));
  }
}

TEST_CASE("results are shown when their protocol and their metrics are no more") {
  const Folder folder;
  const batch::Prepared made = prepared(small_plan());
  const std::string path = folder / "r.sqlite";
  run_some(path, made);
  const std::string before = shown(path);
  change(path, "UPDATE scenario SET text = replace(text, 'heartbeat', 'heart-of-old')");
  CHECK(shown(path) == before);
  CHECK_THROWS_AS(prepared(batch::stored_plan(path)), BadInput);
  change(path, "UPDATE measure SET name = 'messages.posted' WHERE name = 'messages.sent'");
  Problems problems;
  const batch::Prepared then = batch::stored_batch(path, make_registry());
  const auto columns = batch::columns_of("messages.posted", then, problems);
  REQUIRE(columns.size() == 1);
  const batch::Store store(path, then, {.read_only = true});
  CHECK(batch::make_table(then, store, 0, columns).rows[0].cells[0].estimate->mean > 10);
}

TEST_CASE("only the version that began a batch goes on with it; a complete one stays as it is") {
  const Folder folder;
  const batch::Prepared made = prepared(small_plan());
  const std::string path = folder / "r.sqlite";
  run_some(path, made, 3);
  change(path, "UPDATE batch SET version = '0.0.9'");
  const std::string half = text_of(path), said = refusal(path, made);
  INFO(said);
  CHECK(says(said, "0.0.9"));
  CHECK(says(said, "batch OLD.sqlite -o NEW.sqlite"));
  CHECK(text_of(path) == half);
  CHECK(batch::stored_batch(path, make_registry()).rows() == 8);

  const std::string whole = folder / "whole.sqlite";
  run_some(whole, made);
  change(whole, "UPDATE batch SET version = '0.0.9'");
  const std::string bytes = text_of(whole);
  CHECK(refusal(whole, made).empty());
  CHECK(batch::Store(whole, made).version() == "0.0.9");
  CHECK(text_of(whole) == bytes);
}

TEST_CASE(
    "measures are known by their names, whatever their numbers were in the program that began the file") {
  const Folder folder;
  const batch::Prepared made = prepared(small_plan());
  const std::string path = folder / "r.sqlite", whole = folder / "whole.sqlite";
  run_some(whole, made);
  run_some(path, made, 3);
  change(path, "UPDATE measure SET id = id + 1000; UPDATE value SET measure = measure + 1000");
  const Registry registry = make_registry();
  {
    batch::Store store(path, made);
    batch::run_batch(made, registry, store, {});
  }
  const std::string sums =
      "SELECT group_concat(name || s) FROM (SELECT name, sum(value) AS s FROM value JOIN measure ON measure.id = "
      "measure GROUP BY name ORDER BY name)";
  CHECK(answer(path, sums) == answer(whole, sums));
  change(
      path,
      "DELETE FROM run WHERE id = 7; UPDATE measure SET name = 'messages.posted' WHERE name = 'messages.sent'");
  CHECK(says(refusal(path, made), "messages.posted"));
}

TEST_CASE("an expectation that failed has no time, in old files neither") {
  const Folder folder;
  const batch::Prepared made = prepared(small_plan());
  const std::string path = folder / "r.sqlite";
  run_some(path, made);
  CHECK(answer(path, "SELECT count(*) FROM verdict WHERE verdict = 'failed'") == "4");
  CHECK(
      answer(
          path,
          "SELECT count(*) FROM verdict WHERE took_ns IS NOT (CASE verdict WHEN 'held' THEN took_ns END)") ==
      "0");
  const std::string old = copy_of(kFormat1, folder);
  CHECK(answer(old, "SELECT count(*) FROM verdict WHERE verdict = 'failed' AND took_ns IS NOT NULL") == "6");
  const batch::Prepared then = batch::stored_batch(old, make_registry());
  const batch::Store store(old, then, {.read_only = true});
  std::size_t failed = 0;
  for (std::size_t number = 1; number <= 5; ++number)
    for (const batch::StoredVerdict& verdict : store.verdicts(number)) {
      CHECK(verdict.entry.took.has_value() == (verdict.entry.verdict == Verdict::held));
      failed += verdict.entry.verdict == Verdict::failed ? 1 : 0;
    }
  CHECK(failed == 6);
}

TEST_CASE("what was true already when its window opened has no time, in old files neither") {
  const Folder folder;
  // The cut makes b suspect a at about 8 s. Then a crashes: b has nothing to notice any more.
  batch::Plan plan = plan_over({{"x.json", R"({"length": "20s",
    "nodes": {"n": {"names": "a..c", "stack": [{"heartbeat": {"timeout": "3s"}}]}},
    "timeline": [{"name": "cut", "at": "5s", "split": "a | b..c"}, {"name": "crash", "at": "12s", "crash": "a"}],
    "expect": [{"name": "noticed", "eventually": "a in b.suspects", "after": "crash"},
               {"name": "cut off", "eventually": "a in b.suspects", "after": "cut"},
               {"name": "unheard of", "eventually": "b in c.suspects", "after": "cut"}]})"}});
  plan.seeds = {1, 3};
  const batch::Prepared made = prepared(std::move(plan));
  const std::string path = folder / "r.sqlite";
  run_some(path, made);
  CHECK(answer(path,
               "SELECT count(*) FROM verdict WHERE number = 1 AND verdict = 'held' AND took_ns IS NULL") ==
        "3");
  CHECK(answer(path, "SELECT already_true || ' ' || (mean_time_to_hold IS NULL) FROM expectations") == "3 1");
  const auto cells = [&] {
    const batch::Prepared then = batch::stored_batch(path, make_registry());
    const batch::Store store(path, then, {.read_only = true});
    Problems problems;
    const auto columns = batch::columns_of("took(1),took(2),took(3)", then, problems);
    return batch::grid_of(batch::make_table(then, store, 0, columns), Language::english).cells[0];
  };
  const std::vector<std::string> shown = cells();
  CHECK(shown[1] == "already");
  CHECK(has(shown[2], " s"));
  CHECK(shown[3] == "not in time");
  // Earlier versions stored 0.
  change(path, "UPDATE verdict SET took_ns = 0 WHERE number = 1 AND run < 2");
  CHECK(cells() == shown);
}

TEST_CASE("a stored plan opens whose scenario has a variant called base, and runs the scenario itself") {
  const Folder folder;
  const batch::Prepared made = prepared(small_plan());
  const std::string path = folder / "r.sqlite";
  run_some(path, made);
  const std::string before = shown(path);
  const std::string text = replaced(drawn_cut(), "\"patient\": {", "\"base\": {");
  change(path, "UPDATE scenario SET text = replace(text, '\"patient\": {', '\"base\": {')");
  CHECK(shown(path) == before);
  CHECK(batch::stored_batch(path, make_registry()).scenarios[0].tree.at("/variants/base-2") != nullptr);
  const batch::Prepared again = prepared(batch::stored_plan(path));
  run_some(path + ".again", again);
  const std::string prints =
      "SELECT group_concat(fingerprint) FROM (SELECT fingerprint FROM run ORDER BY id)";
  CHECK(answer(path + ".again", prints) == answer(path, prints));

  const batch::Plan plan = plan_over({{"x.json", text}});
  CHECK(says(problems_of(plan), "Give this variant another name"));
}

TEST_CASE("a results file opens whose scenario is now refused, and only its repetition is refused") {
  const Folder folder;
  const std::string path = folder / "r.sqlite";
  run_some(path, prepared(small_plan()));
  const std::string before = shown(path);
  change(path,
         R"(UPDATE scenario SET text = replace(text, '"params": {', '"params": {"twice": ["$timeout"], '))");
  CHECK(shown(path) == before);
  CHECK(says(problems_of(batch::stored_plan(path)), "a param cannot contain another param"));
}

TEST_CASE("a damaged file is said to be damaged, and --force replaces it") {
  const Folder folder;
  const batch::Prepared made = prepared(small_plan());
  const std::string whole = folder / "whole.sqlite", path = folder / "r.sqlite";
  run_some(whole, made);
  const std::string bytes = text_of(whole);
  const auto scrambled = [&](std::size_t from, std::size_t count) {
    return std::string(bytes).replace(from, count, count, '\x7f');
  };
  for (const std::string& damaged :
       {bytes.substr(0, bytes.size() / 2), bytes.substr(0, 5'000), scrambled(100, 3'900),
        scrambled(bytes.size() / 3, bytes.size() / 3), scrambled(4'096, bytes.size() - 4'096)}) {
    folder.file("r.sqlite", damaged);
    const std::string said = refusal(path, made);
    INFO(said);
    CHECK(says(said, "cannot be read"));
    CHECK(says(said, "Replace it with --force"));
    CHECK(text_of(path) == damaged);
    CHECK(refusal(path, made, {.force = true}).empty());
    run_some(path, made);
    CHECK(shown(path) == shown(whole));
  }
}

TEST_CASE("columns of a view have names of their own, also where a param is called like another column") {
  const Folder folder;
  const std::string path = folder / "r.sqlite";
  batch::Plan plan =
      plan_over({{"x.json", replaced(drawn_cut(), "\"params\": {",
                                     "\"params\": {\"points\": 1, \"Events\": 2, \"TIMEOUT\": 3, ")}});
  plan.axes = {{"points", {"5", "6"}}, {"Events", {"7"}}, {"timeout", {"2s"}}, {"TIMEOUT", {"8"}}};
  plan.seeds = {1, 2};
  run_some(path, prepared(plan));
  const auto row = [&](const std::string& columns, const std::string& view) {
    return answer(path, "SELECT " + columns + " FROM " + view + " WHERE configuration = 1 LIMIT 1");
  };
  CHECK(row("points || ' ' || \"param points\"", "runs") == "3 6");
  CHECK(row("events > 100 AND \"param Events\" = '7'", "runs") == "1");
  CHECK(row("timeout || ' ' || \"param TIMEOUT\"", "runs") == "2s 8");
  CHECK(row("points || ' ' || \"param points\" || ' ' || runs", "summary") == "3.0 6 2");
}

TEST_CASE("more measures than a view can have go on in the next one") {
  const Folder folder;
  const std::string path = folder / "r.sqlite";
  batch::Prepared made = prepared(small_plan());
  const auto first = static_cast<std::uint32_t>(made.measures.size());
  for (std::uint32_t m = 0; m < 4'500; ++m) {
    batch::MeasureEntry entry;
    entry.name = fmt::format("load-{}", m);
    made.measure_by_name.emplace(entry.name, first + m);
    made.measures.push_back(std::move(entry));
  }
  {
    batch::Store store(path, made);
    batch::Row row;
    row.id = 1;
    row.values = {{first, 10}, {first + 2'200, 11}, {first + 4'499, 12}};
    store.write({&row, 1});
  }
  CHECK(answer(path, "SELECT seed || ' ' || \"load-0\" FROM runs") == "2 10");
  CHECK(answer(path, "SELECT seed || ' ' || \"load-2200\" FROM runs_2") == "2 11");
  CHECK(answer(path, "SELECT runs || ' ' || \"load-4499\" FROM summary_3") == "1 12.0");
}

TEST_CASE("where processes cannot share memory a batch has no log beside it, and its rows are the same") {
  const Folder folder;
  const batch::Prepared made = prepared(small_plan());
  const std::string path = folder / "r.sqlite", usual = folder / "usual.sqlite";
  run_some(usual, made);
  // One that was begun elsewhere still has its log.
  const SQLite::Database open(path, SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE);
  const Registry registry = make_registry();
  batch::RowMaker maker(made, registry);
  {
    batch::Store store(path, made, {.is_on_network = true});
    for (std::uint64_t id = 0; id < made.rows(); ++id) {
      const batch::Row row = maker.make(id);
      store.write({&row, 1});
      CHECK_FALSE(std::filesystem::exists(path + "-wal"));
      CHECK_FALSE(std::filesystem::exists(path + "-shm"));
    }
  }
  CHECK(shown(path) == shown(usual));
}

TEST_CASE("a file whose name means something to SQLite is that very file") {
  const Folder folder;
  const batch::Prepared made = prepared(small_plan(1));
  const std::string before = std::filesystem::current_path().string();
  std::filesystem::current_path(folder.path());
  std::vector<std::size_t> runs;
  for (const char* name : {"file:x.sqlite", ":memory:", "-x.sqlite"}) {
    run_some(name, made);
    runs.push_back(
        batch::Store(name, batch::stored_batch(name, make_registry()), {.read_only = true}).runs().size());
  }
  std::filesystem::current_path(before);
  CHECK(runs == std::vector<std::size_t>{2, 2, 2});
  CHECK(std::filesystem::file_size(folder / "file:x.sqlite") > 10'000);
  CHECK_FALSE(std::filesystem::exists(folder / "x.sqlite"));
}

TEST_CASE("a huge plan of which little is there is shown by what is there") {
  const Folder folder;
  batch::Plan plan = small_plan();
  plan.seeds = {1, 40'000'000};
  const batch::Prepared made = prepared(plan);
  const std::string path = folder / "r.sqlite";
  run_some(path, made, 5);
  const std::string text = shown(path);
  CHECK(says(text, "it has 5 of 80 000 000 runs"));
}

}  // namespace stored_test
