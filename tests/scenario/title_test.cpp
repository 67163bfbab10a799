// What people read as the name of a scenario, a step and a variant, and that every shipped one has it.

#include "sim/scenario/title.hpp"

#include <filesystem>
#include <string>
#include <vector>

#include "sim/scenario/verbs.hpp"
#include "tests/scenario/world.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::tests;

namespace {

/// A command that had a field of this name before steps had titles.
struct Board {
  static constexpr std::string_view name = "board";
  static constexpr Text about{"a board", "un tablón"};
  struct Post {
    static constexpr std::string_view name = "post";
    static constexpr Text help{"posts", "publica"};
    std::uint32_t title = 0;
    static void fields(Fields<Post>& f) { f("title", &Post::title, {"which", "cuál"}); }
  };
  using Commands = List<Post>;
  void on_command(Context<Board>&, const Post&) {}
};

Scenario on_boards(const std::string& step) {
  Registry boards;
  boards.add(describe<Board>());
  Problems problems;
  const auto tree = read_json(
      R"({"length": "9s", "nodes": {"a": {"stack": ["board"]}}, "timeline": [)" + step + "]}", "b", problems);
  auto scenario = read_scenario(*tree, "b.json", boards, {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(scenario);
  return std::move(*scenario);
}

/// Steps of the timeline, and those that a variant puts in its place.
std::vector<const Json*> steps_of(const Json& file) {
  std::vector<const Json*> steps;
  const auto add = [&](const Json* timeline) {
    if (timeline == nullptr || !timeline->is_array()) return;
    for (const Json& step : timeline->items()) steps.push_back(&step);
  };
  add(file.find("timeline"));
  if (const Json* variants = file.find("variants"))
    for (const JsonMember& variant : variants->members())
      if (const Json* set = variant.value.find("set")) add(set->find("/timeline"));
  return steps;
}

bool has_spanish(const Json& of) { return !title_in(of, "").es.empty(); }

}  // namespace

TEST_CASE("a scenario, a step and a variant have a title in one language or in both, or their name") {
  const Scenario s = good(R"("name": "two", "title": {"es": "dos"},
    "timeline": [{"name": "slow-a", "title": {"en": "slow a", "es": "a lento"}, "at": "9s", "slow": "a", "factor": 2}],
    "variants": {"long": {"title": "largo"}, "short": {}})");
  CHECK(s.called().en == "two");
  CHECK(s.called().es == "dos");
  CHECK(s.timeline[0].name == "slow-a");
  CHECK(s.timeline[0].title.in(Language::spanish) == "a lento");
  CHECK(s.variants[0].title.en == "largo");
  CHECK(s.variants[0].title.es == "largo");
  CHECK(s.variants[1].title.es == "short");
  const Scenario spanish =
      good(R"("name": "two", "title": {"en": "a pair"}, "variants": {"long": {"title": {"es": "largo"}}})",
           Overrides{{}, {}, "long"});
  CHECK(spanish.called().es == "two");  // not the other language's
  CHECK(spanish.variant_called().en == "long");
  CHECK(spanish.variant_called().es == "largo");
}

TEST_CASE("a title is a text for people, in languages that there are") {
  CHECK_FALSE(wrong(R"("title": 5)").empty());
  CHECK_FALSE(wrong(R"("title": {"fr": "deux"})").empty());
  CHECK_FALSE(wrong(R"("variants": {"v": {"title": {}}})").empty());
  CHECK_FALSE(wrong(R"("timeline": [{"at": "9s", "crash": "a", "title": []}])").empty());
}

TEST_CASE("a title may be put better without another scenario hash") {
  const auto hash = [](std::string_view of_file, std::string_view of_step) {
    return good(std::string(of_file) + R"("timeline": [{"name": "x",)" + std::string(of_step) +
                R"( "at": "9s", "crash": "a"}])")
        .hash;
  };
  const std::uint64_t plain = hash("", "");
  CHECK(hash(R"("title": "$two", )", "") == plain);
  CHECK(hash("", R"("title": {"es": "dos"},)") == plain);
  CHECK(hash(R"("name": "other", )", "") != plain);
}

TEST_CASE("a command's own field stays its own, and counts") {
  const Scenario five = on_boards(R"({"at": "1s", "do": "board.post", "on": "a", "title": 5})");
  const Scenario six = on_boards(R"({"at": "1s", "do": "board.post", "on": "a", "title": 6})");
  CHECK(five.timeline[0].title.empty());
  CHECK(std::get<verbs::Do>(five.timeline[0].verb).values.size() == 1);
  CHECK(five.hash != six.hash);
}

TEST_CASE("who types a title instead of the variant's name is told both") {
  const std::string told = wrong(R"("variants": {"slow-db": {"title": {"en": "slow database"}}, "fast": {}})",
                                 Overrides{{}, {}, "slow database"});
  INFO(told);
  CHECK(told.find(R"(Did you mean "slow-db" (slow database)?)") != std::string::npos);
  const std::string all = wrong(R"("variants": {"slow-db": {"title": {"en": "slow database"}}, "fast": {}})",
                                Overrides{{}, {}, "quorum"});
  INFO(all);
  CHECK(all.find(R"("slow-db" (slow database), "fast")") != std::string::npos);
}

TEST_CASE("every shipped scenario has a title in Spanish, and so have its named steps and its variants") {
  std::size_t files = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(source_dir() + "/scenarios")) {
    if (entry.path().extension() != ".json") continue;
    ++files;
    INFO(entry.path().string());
    Problems problems;
    const auto file = read_json_file(entry.path().string(), problems);
    REQUIRE(file);
    CHECK(has_spanish(*file));
    for (const Json* const step : steps_of(*file)) {
      const Json* const name = step->find("name");
      // A step that is called "cut" reads as "corte" by itself.
      if (name == nullptr || find_verb(name->text()) != nullptr) continue;
      INFO(name->text());
      CHECK(has_spanish(*step));
    }
    if (const Json* variants = file->find("variants"))
      for (const JsonMember& variant : variants->members()) {
        INFO(variant.key);
        CHECK(has_spanish(variant.value));
      }
  }
  CHECK(files > 100);
}

TEST_CASE("display names replace whole words only, and keep a number at the end") {
  const DisplayWords words{{"shop", {"", "tienda"}}, {"till", {"counter", "caja"}}, {"tea", {"", "té"}}};
  const auto es = [&](std::string_view text) { return with_display_words(text, words, Language::spanish); };
  CHECK(es("¿shop? «till12» → {shop,till}. tea.") == "¿tienda? «caja12» → {tienda,caja}. té.");
  for (const char* kept :
       {"shops", "workshop", "shop-2", "shop.sales", "a.shop", "shop=1", "teatro", "teaño", "12", ""})
    CHECK(es(kept) == kept);
  CHECK(with_display_words("shop till1", words, Language::english) == "shop counter1");
}

TEST_CASE("words change nothing of a scenario's hash, and each must be one word") {
  Registry boards;
  boards.add(describe<Board>());
  Problems problems;
  const auto read = [&](const std::string& more) {
    const auto tree =
        read_json(R"({"length": "9s", "nodes": {"a": {"stack": ["board"]}})" + more + "}", "b", problems);
    return read_scenario(*tree, "b.json", boards, {}, problems);
  };
  const auto plain = read(""), worded = read(R"(, "words": {"a": "Ana", "tea": {"es": "té"}})");
  REQUIRE((plain && worded));
  CHECK(worded->hash == plain->hash);
  CHECK(worded->words.at("a").es == "Ana");
  CHECK(worded->words.at("tea").en.empty());
  CHECK_FALSE(read(R"(, "words": {"green tea": "té"})"));
  CHECK(problems.to_text(Language::english).find("is not one word") != std::string::npos);
}
