// The answers that a run gives to the questions of its scenario.

#include "gui/model/playback/quiz.hpp"

#include "gui/web/pages/run_page.hpp"
#include "tests/gui/model/hand_made.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using netsplit::gui::tests::blueprint_of;
using namespace std::chrono_literals;

TEST_CASE("each of two questions at one moment has its own answer, whatever becomes of other bookmarks") {
  Problems problems;
  Draft draft(netsplit::tests::source_dir() + "/tests/data/questions.json", {}, problems);
  Player player(blueprint_of(draft));
  const Lesson lesson = make_run_page(player, {}).lesson;
  const auto right = [&] {
    std::string words;
    for (const Bookmark& bookmark : bookmarks_of(blueprint_of(draft)->scenario))
      if (const KnownAnswer* answer = answer_to(bookmark, *lesson.blueprint, lesson.answers))
        words += answer->right.en + ". ";
    return words;
  };
  CHECK(right() == "a falls. b stays. ");
  draft.annotate([](Json& tree) { toggle_bookmark(tree, SimTime{20s}); });
  CHECK(right() == "a falls. b stays. ");
  draft.annotate([](Json& tree) { toggle_bookmark(tree, SimTime{29s}); });
  CHECK(right() == "b stays. ");
}
