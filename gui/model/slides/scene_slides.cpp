#include "gui/model/slides/scene_slides.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "gui/model/map/tokens.hpp"
#include "gui/model/recording/step_kind.hpp"
#include "gui/model/scene/scene.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/words/text_page.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr Box kWholeScene{kSlideMargin, 92, 1512, 744}, kSceneBesideText{kSlideMargin, 92, 1040, 744},
    kTextBesideScene{1114, 100, 442, 736}, kSceneAboveCaption{kSlideMargin, 92, 1512, 660},
    kFilmCaption{kSlideMargin, 780, 1512, 56};
constexpr Text kSlideAnswer{"Answer: {}", "Respuesta: {}"};
/// The last frames hold the last picture for 3 s.
constexpr int kFilmFrames = 80, kHeldFrames = 10, kFilmSeconds = 24;
constexpr std::size_t kMostFilmMessages = 240;

Shape moved_shape(Shape shape, Point origin, double scale) {
  shape.box = {origin.x + scale * shape.box.x, origin.y + scale * shape.box.y, scale * shape.box.width,
               scale * shape.box.height};
  for (Point& p : shape.points) p = {origin.x + scale * p.x, origin.y + scale * p.y};
  for (double* length : {&shape.line_width, &shape.radius, &shape.lettering.size})
    *length = std::round(10 * scale * *length) / 10;
  return shape;
}

std::optional<Scene> scene_in(const Box& area, const Player& player) {
  return Scene::of(player.recording(), {{area.width, area.height}, std::max(1.25, area.width / 1000)});
}

Shapes scene_page(const Scene& scene, const Box& area, const Moment& moment) {
  Shapes page = slide_head(moment.blueprint->scenario.called(), short_time(moment.time));
  page.push_back(box_shape(Depth::frame, area, 18, Paint::canvas));
  const double played =
                   std::chrono::duration<double>(moment.time - kStart) / (moment.blueprint->end() - kStart),
               scale = scene.stage_at(moment).arrangement.scale;
  for (Shape& shape : scene.shapes(moment)) {
    if (shape.kind == Shape::Kind::curve)
      std::erase_if(shape.points, [&](Point p) { return p.x > shape.box.x + played * shape.box.width; });
    page.push_back(moved_shape(std::move(shape), {area.x, area.y}, scale));
  }
  Box foot{kSlideMargin, 854, kWholeScene.width, 22};
  for (const LegendEntry& entry : scene.legend()) {
    for (const Shape& sign : entry.sign) page.push_back(moved_shape(sign, {foot.x, foot.y}, 1.4));
    foot.take_left(42);
    page.push_back(
        text_shape(entry.words, foot.take_left(text_width(entry.words, {17}) + 14), {17, Paint::dim}));
  }
  return page;
}

/// In the largest letters that fit. With an answer, it has only the question and that answer.
Shapes stop_text(const Bookmark& stop, const Answer* answer, const Cast& cast, Language language) {
  std::vector<std::pair<UserText, bool>> paragraphs;
  if (!stop.says.empty() && answer == nullptr) paragraphs.emplace_back(stop.says, false);
  if (stop.question) {
    paragraphs.emplace_back(stop.question->text, answer == nullptr);
    if (answer != nullptr) paragraphs.emplace_back(say(kSlideAnswer, answer->right), true);
    else if (const auto* options = std::get_if<std::vector<Question::Option>>(&stop.question->answer))
      for (const Question::Option& option : *options)
        paragraphs.emplace_back(both("○ " + option.says.in(language)), false);
  }
  for (int size = 28;; size -= 2) {
    Shapes shapes;
    Box room = kTextBesideScene;
    for (const auto& [text, is_bold] : paragraphs) {
      for (const std::string& line : lines_within(plain_names(cast.shown(text).in(language)),
                                                  static_cast<std::size_t>(room.width / (0.54 * size))))
        shapes.push_back(
            text_shape(both(line), room.take_top(1.35 * size), {1.0 * size, Paint::text, is_bold}));
      room.take_top(0.6 * size);
    }
    if (room.height >= 0 || size <= 10) return shapes;
  }
}

std::string looping(std::string_view element, const std::string& attributes) {
  return fmt::format(R"(<{} dur="{}s" repeatCount="indefinite" {}/>)", element, kFilmSeconds, attributes);
}

/// A viewer without animation shows the frame in the middle.
std::string shown_in(const std::vector<bool>& frames, const std::string& elements) {
  const auto word = [&](std::size_t frame) { return frames[frame] ? "inline" : "none"; };
  std::string times = "0", values = word(0);
  for (std::size_t frame = 1; frame < frames.size(); ++frame) {
    if (frames[frame] == frames[frame - 1]) continue;
    times += fmt::format(";{:.4f}", static_cast<double>(frame) / kFilmFrames);
    values += fmt::format(";{}", word(frame));
  }
  if (times.size() == 1) return elements;
  return fmt::format(
      "<g display=\"{}\">{}{}</g>\n", word(kFilmFrames / 2),
      looping("animate",
              fmt::format(R"(attributeName="display" calcMode="discrete" keyTimes="{}" values="{}")", times,
                          values)),
      elements);
}

/// A dot that travels during one frame. A lost one is red, and ends at the wall.
std::string travelling(const Flight& flight, const Scene& scene, const Moment& moment, std::size_t frame) {
  const Stage& stage = scene.stage_at(moment);
  const bool is_lost = flight.fate == Flight::Fate::dropped;
  Path route = stage.message_route(flight.from, flight.to, scene.cast());
  if (is_lost && lost_at(flight.drop) != LostAt::target) route = start_of(route, stage.wall_share(route));
  std::string steps;
  for (const Point& p : moved_shape(path_shape(route, {}), {kSceneAboveCaption.x, kSceneAboveCaption.y},
                                    stage.arrangement.scale)
                            .points)
    steps += fmt::format("{}{:.0f} {:.0f}", steps.empty() ? 'M' : 'L', p.x, p.y);
  std::vector<bool> frames(kFilmFrames);
  frames[frame] = true;
  return shown_in(frames, fmt::format(R"(<animateMotion dur="{}s" repeatCount="indefinite" path="{}"/>)",
                                      1.0 * kFilmSeconds / kFilmFrames, steps) +
                              svg_element(box_shape(Depth::line, Box::around({}, {12, 12}), 6,
                                                    is_lost ? Paint::harm : Paint::accent),
                                          Language::english));
}

/// An even sample of the messages that are sent in a frame.
std::string frame_messages(const Recording& recording, const Scene& scene, const Moment& moment,
                           SimTime until, std::size_t frame) {
  const std::vector<std::uint32_t>& card_of = scene.cast().card_of;
  const Stage& stage = scene.stage_at(moment);
  std::vector<const Flight*> shown;
  const auto is_earlier = [&](const Flight& flight) { return flight.sent < moment.time; };
  for (auto flight = std::partition_point(recording.flights.begin(), recording.flights.end(), is_earlier);
       flight != recording.flights.end() && flight->sent < until; ++flight) {
    if (flight->to.index() >= card_of.size() || flight->waits_from != kForever ||
        flight->drop == Drop::no_route)
      continue;
    const std::uint32_t from = card_of[flight->from.index()], to = card_of[flight->to.index()];
    if (scene.cast().use_of(*flight) >= MessageUse::shown && stage.has_route(from, to) &&
        (flight->fate == Flight::Fate::dropped || moment.gets_to(flight->from, flight->to)))
      shown.push_back(&*flight);
  }
  std::string elements;
  const std::size_t count = std::min(shown.size(), kMostFilmMessages / kFilmFrames);
  for (std::size_t i = 0; i < count; ++i)
    elements += travelling(*shown[(i * shown.size() / count + frame) % shown.size()], scene, moment, frame);
  return elements;
}

/// Begins a second before the first fault. Ends when the last confirmed write is dropped, or else with the
/// run.
std::pair<SimTime, SimTime> film_period(const Recording& recording) {
  SimTime fault = kForever, dropped = kStart;
  for (const Band& band : recording.bands)
    if (band.kind == Band::Kind::fault && nature_of(band.fault, *recording.blueprint) == StepNature::fault)
      fault = std::min(fault, band.begin);
  for (const Entry& entry : recording.entries)
    if (entry.record.kind == RecordKind::operation &&
        static_cast<netsplit::Outcome>(entry.record.index) == netsplit::Outcome::discard)
      dropped = entry.record.time;
  if (fault >= recording.end()) return {kStart, recording.end()};
  return {std::max(kStart, fault - std::chrono::seconds{1}), dropped > fault ? dropped : recording.end()};
}

}  // namespace
}  // namespace netsplit::gui::scenes

namespace netsplit::gui {

pictures::Slides scene_slide(Player& player, SimTime time) {
  pictures::Slides slides{player.recording().blueprint->scenario.called()};
  if (const auto scene = scenes::scene_in(scenes::kWholeScene, player))
    slides.pages.push_back(scenes::scene_page(*scene, scenes::kWholeScene, player.at(time)));
  return slides;
}

pictures::Slides stop_slides(Player& player, const Lesson& lesson, Language language) {
  const Scenario& scenario = player.recording().blueprint->scenario;
  pictures::Slides slides{scenario.called()};
  const auto scene = scenes::scene_in(scenes::kSceneBesideText, player);
  if (!scene) return slides;
  const auto add_page = [&](const Bookmark& stop, SimTime time, const Answer* answer) {
    slides.pages.push_back(scenes::scene_page(*scene, scenes::kSceneBesideText, player.at(time)));
    for (pictures::Shape& line : scenes::stop_text(stop, answer, scene->cast(), language))
      slides.pages.back().push_back(std::move(line));
  };
  // An answer's scene must not give away a question that the run asks before it.
  std::multimap<SimTime, std::pair<Bookmark, const Answer*>> pages;
  for (const Bookmark& stop : bookmarks_of(scenario)) {
    pages.insert({kStart + stop.at, {stop, nullptr}});
    const KnownAnswer* const answer =
        stop.question ? answer_to(stop, *player.recording().blueprint, lesson.answers) : nullptr;
    if (answer != nullptr && !answer->right.empty())
      pages.insert({shown_at(*stop.question, *answer, kStart + stop.at), {stop, answer}});
  }
  for (const auto& [time, page] : pages) add_page(page.first, time, page.second);
  return slides;
}

std::string animated_svg(Player& player, const Lesson& lesson, Language language) {
  using scenes::kFilmFrames;
  const auto scene = scenes::scene_in(scenes::kSceneAboveCaption, player);
  if (!scene) return "";
  // Each element once, with its frames. Within a depth, a wider shape lies below a narrower one.
  std::map<std::tuple<pictures::Depth, double, std::string>, std::vector<bool>> elements;
  std::string messages, all;
  constexpr int kLastStep = kFilmFrames - scenes::kHeldFrames;
  const auto [begin, end] = scenes::film_period(player.recording());
  const Duration step = (end - begin) / kLastStep;
  for (int frame = 0; frame < kFilmFrames; ++frame) {
    const Moment moment = player.at(frame < kLastStep ? begin + step * frame : end);
    pictures::Shapes page = scenes::scene_page(*scene, scenes::kSceneAboveCaption, moment);
    page.push_back(box_shape(pictures::Depth::fill,
                             {pictures::kSlideMargin, 764,
                              scenes::kFilmCaption.width * std::min(frame + 1, kLastStep) / kLastStep, 6},
                             3, Paint::accent));
    if (const std::size_t told = lesson.lines_by(moment.time); told > 0) {
      const Lesson::Line line = lesson.lines[told - 1].at(moment.time);
      page.push_back(text_shape(joined(scenes::short_time(line.time), ": ",
                                       both(plain_names(scene->cast().shown(line.says).in(language)))),
                                scenes::kFilmCaption, {30}));
    }
    // Each length of a curve is another element, so a curve grows in few steps.
    for (pictures::Shape& shape : page)
      if (shape.kind == pictures::Shape::Kind::curve) shape.points.resize(shape.points.size() / 4 * 4);
    for (const pictures::Shape& shape : page)
      elements.try_emplace({shape.depth, -shape.box.width, svg_element(shape, language)}, kFilmFrames, false)
          .first->second[static_cast<std::size_t>(frame)] = true;
    // A viewer without animation would show the messages of its frame in a corner.
    if (frame != kFilmFrames / 2 && frame < kLastStep)
      messages += scenes::frame_messages(player.recording(), *scene, moment, moment.time + step,
                                         static_cast<std::size_t>(frame));
  }
  // Each animated group slows a browser's loading. Texts and icons lie on top in any order, so those with the
  // same frames share a group.
  std::map<std::vector<bool>, std::string> topmost;
  for (const auto& [key, frames] : elements) {
    const auto& [depth, order, element] = key;
    if (depth >= pictures::Depth::card) all += std::exchange(messages, {});
    if (depth == pictures::Depth::ink) topmost[frames] += element;
    else all += scenes::shown_in(frames, element);
  }
  for (const auto& [frames, group] : topmost) all += scenes::shown_in(frames, group);
  return pictures::svg_document(lesson.blueprint->scenario.called().in(language), all);
}

}  // namespace netsplit::gui
