// The scene at each stop of each lesson: its caption, and the size of its letters.

#include <fmt/format.h>

#include <regex>

#include "sim/course/course.hpp"
#include "tests/gui/model/scene/shown.hpp"
#include "tests/support/catch.hpp"

namespace scene_test {
namespace {

constexpr double kSmallestLetters = 14;

/// These sentences are true at almost any moment, so they tell nothing.
bool is_filler(const std::string& caption) {
  static const std::regex fillers(
      R"(^$|^[\w ,]+ calls? [\w ,]+\.$|^No request is in service\.$|^\d+ nodes? (is|are) running\.$)");
  return std::regex_search(caption, fillers);
}

Strings small_texts(const Shapes& shapes, double scale) {
  Strings found;
  for (const Shape& shape : shapes)
    if (shape.kind == Shape::Kind::text && !shape.text.empty() &&
        shape.lettering.size * scale < kSmallestLetters)
      found.push_back(fmt::format("{} has {:.1f} px", shape.text.en, shape.lettering.size * scale));
  return found;
}

std::string drawn_caption(const Scene& scene, const Shapes& shapes) {
  std::string whole;
  for (const Shape& shape : shapes)
    if (scene.is_caption(shape) && !shape.text.en.empty())
      whole += (whole.empty() ? "" : " ") + shape.text.en;
  return whole;
}

TEST_CASE("the tests of stops find a filler and a small text") {
  CHECK(is_filler("Node people calls node front."));
  CHECK(is_filler(""));
  CHECK_FALSE(is_filler("web1 is full and refuses requests."));
  CHECK(small_texts({text_shape({"x", "x"}, {0, 0, 20, 20}, {14})}, 0.9).size() == 1);
}

TEST_CASE("each stop of each lesson has its own sentence, no filler and no small text", "[slow]") {
  namespace course = netsplit::course;
  netsplit::Problems problems;
  const auto all = course::read_course(
      netsplit::tests::source_dir() + "/docs/courses/distributed-systems/course.json", problems);
  std::size_t stops = 0;
  for (const course::Lesson& lesson : all.value().lessons)
    for (std::size_t r = 0; r < lesson.runs.size(); ++r) {
      Player player(course::prepare(lesson.runs[r].run));
      player.record();
      const Scene scene = Scene::of(player.recording(), kLaptopPage).value();
      for (const netsplit::Bookmark& stop : player.recording().blueprint->scenario.bookmarks) {
        ++stops;
        const auto moment = player.at(kStart + stop.at);
        const Shapes shapes = scene.shapes(moment, nullptr, &stop);
        const std::string caption = drawn_caption(scene, shapes);
        const Strings small = small_texts(shapes, scene.stage_at(moment).arrangement.scale);
        CAPTURE(lesson.number, r, stop.at.count(), caption, small);
        CHECK(small.empty());
        if (stop.says.empty()) CHECK_FALSE(is_filler(caption));
        else CHECK(caption == stop_caption(stop.says, scene.cast()).says.en);
      }
    }
  CHECK(stops > 300);
}

}  // namespace
}  // namespace scene_test
