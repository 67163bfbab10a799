#include "gui/web/pages/run_page.hpp"

#include <algorithm>
#include <utility>

#include "gui/model/scene/cast.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

using Progress = std::function<void(double)>;

/// Comparisons of pairs of nodes that one page may cost: about a second.
constexpr std::size_t kMostPairs = 60'000'000;

/// Picks at most `most` of `all` things, of which `before` stand before the first fault; so does a quarter of
/// those picked.
ReplayPart part_of(std::size_t all, std::size_t before, std::size_t most) {
  if (all <= most) return {0, all, all};
  const std::size_t first = std::min(before - std::min(before, most / 4), all - most);
  return {first, first + most, all};
}

/// The first fault of the window; its beginning if there is none.
SimTime first_fault(const Recording& recording, SimTime from, SimTime until) {
  SimTime found = kForever;
  for (const Band& band : recording.bands)
    if (band.kind == Band::Kind::fault && band.begin >= from && band.begin <= until)
      found = std::min(found, band.begin);
  return found == kForever ? from : found;
}

template <class List, class TimeOf>
std::size_t count_before(const List& list, SimTime t, TimeOf time_of) {
  return static_cast<std::size_t>(
      std::count_if(list.begin(), list.end(), [&](const auto& item) { return time_of(item) < t; }));
}

template <class List>
void keep(List& list, const ReplayPart& part) {
  list.erase(list.begin() + static_cast<std::ptrdiff_t>(part.last), list.end());
  list.erase(list.begin(), list.begin() + static_cast<std::ptrdiff_t>(part.first));
}

void take_messages(const Recording& recording, SimTime fault, Replay& replay) {
  const auto sent = [](const Flight& flight) { return flight.sent; };
  for (const Flight& flight : recording.flights)
    if (flight.ended >= replay.from && flight.sent <= replay.until) replay.flights.push_back(flight);
  replay.messages =
      part_of(replay.flights.size(), count_before(replay.flights, fault, sent), replay.options.most_messages);
  const ReplayPart& part = replay.messages;
  replay.messages_from = part.first == 0 ? replay.from : replay.flights[part.first].sent;
  replay.messages_until = part.last == part.all ? replay.until : replay.flights[part.last].sent;
  keep(replay.flights, part);
  for (std::size_t i = 0; i < replay.flights.size(); ++i)
    if (const std::int64_t bytes = recording.bytes_of(replay.flights[i]); bytes >= kLargeMessage)
      replay.lorries.emplace_back(i, bytes);
  for (std::uint16_t name = 0; name < recording.message_names.size(); ++name)
    replay.message_names.push_back(
        {recording.message_name(name, Language::english), recording.message_name(name, Language::spanish)});
}

void take_marks(const Recording& recording, SimTime fault, Replay& replay) {
  for (const Entry& entry : recording.entries) {
    const Record& r = entry.record;
    if (r.time < replay.from) continue;
    if (r.time > replay.until) break;
    if (r.kind == RecordKind::mark) replay.marks.push_back({r.time, r.node});
    else if (r.kind == RecordKind::missing) replay.absences.push_back({r.time, r.node, r.other});
  }
  const auto time = [](const auto& item) { return item.time; };
  replay.marks_part =
      part_of(replay.marks.size(), count_before(replay.marks, fault, time), replay.options.most_marks);
  keep(replay.marks, replay.marks_part);
  replay.absences_part = part_of(replay.absences.size(), count_before(replay.absences, fault, time),
                                 replay.options.most_absences);
  keep(replay.absences, replay.absences_part);
}

void take_lesson(const Recording& recording, SimTime fault, Replay& replay, const Progress& progress) {
  const auto explainer = lesson_explainer(recording.blueprint);
  play_despite_failure(*explainer, [&](const WorkProgress& done) {
    progress(done.share / 2);
    return true;
  });
  replay.lesson = make_lesson(recording, *explainer);
  if (replay.options.has_diagram && !replay.failure && replay.until == recording.end())
    replay.diagram =
        sequence_of(explainer->simulation().shared_blueprint(),
                    sequence::usual_focus(*explainer, recording.blueprint->scenario.expectations.size()));
  auto& lines = replay.lesson.lines;
  lines.erase(std::remove_if(lines.begin(), lines.end(),
                             [&](const Lesson::Line& line) {
                               return line.time < replay.from || line.time > replay.until;
                             }),
              lines.end());
  const std::size_t before = count_before(lines, fault, [](const Lesson::Line& line) { return line.time; });
  replay.lines_part = part_of(lines.size(), before, replay.options.most_lines);
  keep(lines, replay.lines_part);
  replay.lines_part.all += replay.lesson.left_out;
}

/// At most `most` of them, evenly.
void thin(std::vector<SimTime>& times, std::size_t most) {
  std::sort(times.begin(), times.end());
  times.erase(std::unique(times.begin(), times.end()), times.end());
  if (times.size() <= most) return;
  for (std::size_t i = 0; i < most; ++i) times[i] = times[i * times.size() / most];
  times.resize(most);
}

/// The shortest of 1, 2, 5, 10, 20, … microseconds that divides `length` into at most `most` parts.
Duration round_step(Duration length, std::size_t most) {
  for (Duration decade = std::chrono::microseconds{1};; decade *= 10)
    for (const int digit : {1, 2, 5})
      if (length / (decade * digit) <= static_cast<std::int64_t>(most)) return decade * digit;
}

/// When to look: up to a third of the times at what happens to nodes and links, up to a third at marks, and
/// evenly at round times, which people type into links and compare with the window.
std::vector<SimTime> times_to_look(const Recording& recording, const Replay& replay) {
  const std::size_t nodes = recording.blueprint->scenario.node_count();
  const std::size_t most = std::clamp<std::size_t>(kMostPairs / (nodes * nodes + 1), 24,
                                                   std::max<std::size_t>(replay.options.most_looks, 24));
  std::vector<SimTime> faults, marks;
  const auto add = [&](std::vector<SimTime>& to, SimTime t) {
    if (t > replay.from && t <= replay.until) to.push_back(t);
  };
  for (const Band& band : recording.bands) {
    add(faults, band.begin);
    add(faults, band.end);
  }
  for (const Entry& entry : recording.entries)
    if (entry.record.kind == RecordKind::mark) add(marks, entry.record.time);
  for (const auto& changes : recording.states)
    for (const LaneLog::Change& change : changes) add(marks, change.at);
  thin(faults, most / 3);
  thin(marks, most / 3);
  std::vector<SimTime> times = std::move(faults);
  times.insert(times.end(), marks.begin(), marks.end());
  const Duration step = round_step(replay.until - replay.from, std::min(most / 2, most - times.size()));
  times.push_back(replay.from);
  for (SimTime t = replay.from - (replay.from - kStart) % step; t < replay.until; t += step) add(times, t);
  // A class looks at the badges where the page opens, at each stop, and at the end.
  add(times, replay.opening);
  for (const Bookmark& bookmark : replay.bookmarks) add(times, kStart + bookmark.at);
  add(times, replay.until);
  thin(times, times.size());
  return times;
}

bool same_look(const ReplayLook& a, const ReplayLook& b) {
  return a.status == b.status && a.is_paused == b.is_paused && a.view == b.view;
}

void take_looks(Player& player, Replay& replay, const Progress& progress) {
  replay.looks.resize(replay.blueprint->scenario.node_count());
  const std::vector<SimTime> times = times_to_look(player.recording(), replay);
  for (const SimTime t : times) {
    const Moment moment = player.at(t);
    ++replay.times_looked;
    progress((1 + static_cast<double>(replay.times_looked) / static_cast<double>(times.size())) / 2);
    replay.has_beliefs = replay.has_beliefs || moment.has_beliefs;
    replay.filled_by = moment.filled_by;
    for (std::size_t n = 0; n < moment.nodes.size(); ++n) {
      const NodeLook& look = moment.nodes[n];
      const ReplayLook now{t, look.status, look.is_paused, look.view};
      auto& looks = replay.looks[n];
      if (looks.empty() || !same_look(looks.back(), now)) looks.push_back(now);
    }
    replay.state_badges.take(t, moment);
    replay.pictures.take(t, moment);
    replay.has_more_walls = replay.has_more_walls || leaves_out_links(moment);
    ReplaySides sides = sides_of(moment);
    sides.at = t;
    if (replay.sides.empty() || !replay.sides.back().same_as(sides)) replay.sides.push_back(std::move(sides));
  }
}

void take_tables(Player& player, Replay& replay) {
  for (const Bookmark& bookmark : replay.bookmarks) {
    replay.shown.emplace_back();
    const SimTime at = kStart + bookmark.at;
    if (bookmark.tables.empty() || at < replay.from || at > replay.until) continue;
    player.at(at);
    replay.shown.back() = show_tables(bookmark, player.simulation());
  }
}

}  // namespace

double share_of(const Simulation& simulation) {
  const auto count = [](SimTime t) { return static_cast<double>(t.time_since_epoch().count()); };
  return count(simulation.now()) / std::max(count(simulation.blueprint().end()), 1.0);
}

Replay make_replay(Player& player, ReplayOptions options, const std::function<void(double)>& told) {
  player.record();
  const Progress progress = told ? told : [](double) {};
  const Recording& recording = player.recording();
  Replay replay;
  replay.blueprint = recording.blueprint;
  replay.options = std::move(options);
  replay.until = std::min(recording.end(), replay.options.until.value_or(kForever));
  replay.from = std::clamp(replay.options.from.value_or(kStart), kStart, replay.until);
  replay.events = recording.events;
  replay.fingerprint = recording.fingerprint;
  replay.failure = recording.failure;
  replay.is_cut_short = recording.is_cut_short;
  const SimTime fault = first_fault(recording, replay.from, replay.until);
  take_messages(recording, fault, replay);
  take_marks(recording, fault, replay);
  take_lesson(recording, fault, replay, progress);
  for (const Band& band : recording.bands)
    if (band.begin <= replay.until && band.end >= replay.from) replay.bands.push_back(band);
  replay.states = recording.states;
  replay.idle = idle_nodes(recording);
  replay.standings = standings(recording, recording.until);
  replay.expected = recording.expected;
  replay.bookmarks = bookmarks_of(recording.blueprint->scenario);
  replay.opening = std::clamp(replay.options.at.value_or(opening_of(recording, replay.bookmarks)),
                              replay.from, replay.until);
  take_tables(player, replay);
  replay.pictures = ReplayScenes(recording, replay.flights);
  take_looks(player, replay, progress);
  return replay;
}

void write_replay(const std::string& path, const std::shared_ptr<const Blueprint>& blueprint,
                  const ReplayOptions& options) {
  // Opened first: who cannot write learns it before the run.
  OutputFile file(path);
  Player player(blueprint);
  ReplayOptions own = options;
  own.has_diagram = !options.live && options.course.empty();
  file.write(to_html(make_replay(player, std::move(own))));
  file.close();
}

}  // namespace netsplit::gui
