// Bookmarks in a scenario's file: set, noted in each language, taken away, and without any effect on the run.

#include "gui/model/playback/bookmarks.hpp"

#include <algorithm>
#include <filesystem>

#include "gui/model/edit/draft.hpp"
#include "sim/run/simulation.hpp"
#include "tests/gui/model/hand_made.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using netsplit::gui::tests::blueprint_of;
using namespace std::chrono_literals;

namespace {

Draft draft_of_2_2() {
  Problems problems;
  return Draft(netsplit::tests::source_dir() + "/scenarios/arena/2-2.json", {}, problems);
}

constexpr SimTime kAt{45s}, kEarlier{1500ms};

}  // namespace

TEST_CASE("a bookmark is set, read in the order of time, and taken away by setting it again") {
  Draft draft = draft_of_2_2();
  const std::string before = to_json_text(draft.tree());
  const std::size_t own = blueprint_of(draft)->scenario.bookmarks.size();
  draft.edit([](Json& tree) { toggle_bookmark(tree, kAt); });
  draft.edit([](Json& tree) { toggle_bookmark(tree, kEarlier); });
  const auto bookmarks = bookmarks_of(blueprint_of(draft)->scenario);
  REQUIRE(bookmarks.size() == own + 2);
  CHECK(std::is_sorted(bookmarks.begin(), bookmarks.end(),
                       [](const Bookmark& a, const Bookmark& b) { return a.at < b.at; }));
  REQUIRE(bookmark_at(bookmarks, kAt) != nullptr);
  CHECK(bookmark_at(bookmarks, kAt)->says.en.empty());
  CHECK(bookmark_at(bookmarks, SimTime{44s}) == nullptr);
  CHECK(next_bookmark(bookmarks, kAt, -1)->at < 45s);
  CHECK(next_bookmark(bookmarks, SimTime{1499ms}, 1)->at == 1500ms);
  CHECK(next_bookmark(bookmarks, kStart, -1) == nullptr);
  draft.edit([](Json& tree) {
    toggle_bookmark(tree, kAt);
    toggle_bookmark(tree, kEarlier);
  });
  CHECK(to_json_text(draft.tree()) == before);
}

TEST_CASE("a note in one language leaves the other") {
  Draft draft = draft_of_2_2();
  draft.edit([](Json& tree) { note_bookmark(tree, kAt, "a and b are alone", Language::english); });
  auto bookmarks = bookmarks_of(blueprint_of(draft)->scenario);
  REQUIRE(bookmark_at(bookmarks, kAt) != nullptr);
  CHECK(bookmark_at(bookmarks, kAt)->says.en == "a and b are alone");
  draft.edit([](Json& tree) {
    Json both = Json::object();
    both.add("en", "alone");
    both.add("es", "solos");
    toggle_bookmark(tree, kAt);
    toggle_bookmark(tree, kAt);
    for (Json& entry : tree.find("bookmarks")->items())
      if (entry.find("at")->text() == "45s") entry.add("says", both);
    note_bookmark(tree, kAt, "a y b están solos", Language::spanish);
  });
  bookmarks = bookmarks_of(blueprint_of(draft)->scenario);
  CHECK(bookmark_at(bookmarks, kAt)->says.en == "alone");
  CHECK(bookmark_at(bookmarks, kAt)->says.es == "a y b están solos");
  draft.edit([](Json& tree) { note_bookmark(tree, kAt, "", Language::spanish); });
  bookmarks = bookmarks_of(blueprint_of(draft)->scenario);
  CHECK(bookmark_at(bookmarks, kAt)->says.in(Language::spanish) == "alone");
}

TEST_CASE("a scenario with variants keeps them when bookmarks are set and it is saved") {
  Problems problems;
  Draft draft(netsplit::tests::source_dir() + "/scenarios/fallacies/1-reliable.json", {}, problems);
  REQUIRE(draft.tree().find("variants") != nullptr);
  draft.annotate([](Json& tree) { toggle_bookmark(tree, kAt); });
  const std::string path = std::filesystem::temp_directory_path() / "netsplit-bookmarks.json";
  draft.save(path);
  const Draft saved(path, {}, problems);
  CHECK(saved.tree().find("variants") != nullptr);
  CHECK(bookmark_at(bookmarks_of(blueprint_of(saved)->scenario), kAt) != nullptr);
  // The schema is found from where the file is now.
  const std::filesystem::path schema = saved.tree().find("$schema")->text();
  CHECK((std::filesystem::path(path).parent_path() / schema).lexically_normal() ==
        std::filesystem::path(netsplit::tests::source_dir()) / "scenarios/scenario.schema.json");
  std::filesystem::remove(path);
}

TEST_CASE("a bookmark keeps its question when its note is taken away, and then shows it") {
  Draft draft = draft_of_2_2();
  constexpr SimTime kAsked{50s};
  for (const Language language : {Language::english, Language::spanish})
    draft.edit([&](Json& tree) { note_bookmark(tree, kAsked, "", language); });
  const auto bookmarks = bookmarks_of(blueprint_of(draft)->scenario);
  const Bookmark* asks = bookmark_at(bookmarks, kAsked);
  REQUIRE(asks != nullptr);
  CHECK(asks->says.empty());
  REQUIRE(asks->question.has_value());
  CHECK(asks->words().en == asks->question->text.en);
}

TEST_CASE("bookmarks change neither the run nor the scenario's hash") {
  Draft draft = draft_of_2_2();
  const auto before = blueprint_of(draft);
  draft.edit([](Json& tree) { note_bookmark(tree, kAt, "look", Language::english); });
  const auto after = blueprint_of(draft);
  CHECK(after->scenario.hash == before->scenario.hash);
  Simulation a(before), b(after);
  a.run();
  b.run();
  CHECK(a.fingerprint() == b.fingerprint());
}

TEST_CASE("bookmarks of one moment come one after the other, and are edited one by one") {
  Problems problems;
  Draft draft(netsplit::tests::source_dir() + "/tests/data/questions.json", {}, problems);
  const auto bookmarks = bookmarks_of(blueprint_of(draft)->scenario);
  REQUIRE(bookmarks.size() == 4);
  static constexpr SimTime kFirst{20s}, kSecond{29s};
  // There and back again: a time, and which of its bookmarks.
  CHECK(next_bookmark(bookmarks, kStart, 1) == &bookmarks[0]);
  CHECK(next_bookmark(bookmarks, kFirst, 1, 0) == &bookmarks[1]);
  CHECK(next_bookmark(bookmarks, kFirst, 1, 1) == &bookmarks[2]);
  CHECK(next_bookmark(bookmarks, kSecond, 1, 1) == nullptr);
  CHECK(next_bookmark(bookmarks, SimTime{40s}, -1) == &bookmarks[3]);
  CHECK(next_bookmark(bookmarks, kSecond, -1, 1) == &bookmarks[2]);
  CHECK(next_bookmark(bookmarks, kSecond, -1, 0) == &bookmarks[1]);
  CHECK(next_bookmark(bookmarks, kFirst, -1, 0) == nullptr);
  for (const std::size_t nth : {0U, 1U})
    CHECK(nth_of(bookmarks, *bookmark_at(bookmarks, kSecond, nth)) == nth);

  draft.annotate([](Json& tree) {
    note_bookmark(tree, kFirst, "b is fine", Language::english, 1);
    toggle_bookmark(tree, kSecond, 1);
  });
  const auto edited = bookmarks_of(blueprint_of(draft)->scenario);
  REQUIRE(edited.size() == 3);
  CHECK(edited[0].says.en == "Look at a.");
  CHECK(edited[1].says.en == "b is fine");
  CHECK(edited[2].question->text.en == "What becomes of a?");
}

TEST_CASE("a question that is written in one language can be translated") {
  Json tree = Json::object();
  WrittenQuestion question{
      "¿Cae?", WrittenQuestion::Kind::options, "", "", {{"sí", "not a.up"}, {"no", "a.up"}}};
  ask_at_bookmark(tree, kStart, question, Language::spanish);
  question.text = "Does it crash?";
  question.options[0].says = "yes";
  ask_at_bookmark(tree, kStart, question, Language::english);
  CHECK(to_json_text(*tree.at("/bookmarks/0/ask")) == R"({"es":"¿Cae?","en":"Does it crash?"})");
  CHECK(to_json_text(*tree.at("/bookmarks/0/options/0/says")) == R"({"es":"sí","en":"yes"})");
  CHECK(to_json_text(*tree.at("/bookmarks/0/options/1/says")) == R"({"es":"no"})");
}
