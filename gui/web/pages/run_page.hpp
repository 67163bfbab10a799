#pragma once
// A run as one HTML file that plays in any browser without a network: what is in it, gathered from a player,
// and the page. The page's own files are in gui/web/assets/run/.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gui/model/edit/declared_params.hpp"
#include "gui/model/playback/bookmarks.hpp"
#include "gui/model/playback/lesson.hpp"
#include "gui/model/playback/player.hpp"
#include "gui/model/recording/verdicts.hpp"
#include "gui/web/pages/run_page_scene.hpp"
#include "gui/web/pages/run_page_sides.hpp"
#include "sim/base/text.hpp"
#include "sim/report/bookmark_tables.hpp"
#include "sim/scenario/overrides.hpp"
#include "sim/sequence/sequence.hpp"
#include "sim/story/lane_log.hpp"

namespace netsplit::gui {

/// What a page needs to run its scenario by itself, changed as its reader likes.
struct LiveSource {
  /// The scenario's file: its name, and its text as it was read.
  std::string file, text;
  /// What it was read with.
  Overrides overrides;
  /// The script netsplit-engine.js, or else where the page finds it.
  std::string script, address;
};

struct RunPageOptions {
  /// In which the page opens; it has a switch to the other.
  Language language = Language::english;
  /// The scenario's name if empty.
  std::string title;
  /// The page names the alternative that each of them uses.
  std::vector<DeclaredParam> alternatives;
  /// The command that repeats the run; made of file, seed and variant if empty.
  std::string command;
  /// So many of the last steps were made by hand, without a name that says so.
  std::size_t steps_by_hand = 0;
  /// The part that is played; the whole run without them.
  std::optional<SimTime> from, until;
  /// Where the page opens; where a lesson does without it.
  std::optional<SimTime> at;
  /// Without it the page plays the recorded run and no other.
  std::optional<LiveSource> live;
  /// Syllabus::Page::data, if the page is part of a course. It then needs syllabus_files() beside it.
  std::string course;
  /// The page carries a finished sequence diagram.
  bool has_diagram = false;
  /// The page also has the scene in the size that the builder needs.
  bool has_builder = false;
  // When there is more of something than this, the page has the time around the first fault, and says so.
  std::size_t most_messages = 20'000;
  /// Marks in the diagram.
  std::size_t most_marks = 5'000;
  /// Sentences of what happened.
  std::size_t most_lines = 1'000;
  /// Noticed absences.
  std::size_t most_absences = 20'000;
  /// How often nodes are asked what they believe; fewer times in runs of many nodes.
  std::size_t most_looks = 600;
};

/// The part of a list that is kept: positions from `first` to before `last`, of `all` in the window.
struct RunPagePart {
  std::size_t first = 0, last = 0, all = 0;
  bool is_whole() const { return last - first == all; }
  std::size_t size() const { return last - first; }
};

/// A node from a time on, until its next one.
struct RunPageLook {
  SimTime at{};
  NodeStatus status = NodeStatus::up;
  bool is_paused = false;
  /// As NodeLook has it.
  std::uint32_t view = kNoView;
};

/// That something was marked at a node; the lesson's lines say what.
struct RunPageMark {
  SimTime time{};
  NodeId node;
};

struct RunPageAbsence {
  SimTime time{};
  NodeId node, other;
};

/// A value; what the page shows and nothing else.
struct RunPage {
  std::shared_ptr<const Blueprint> blueprint;
  RunPageOptions options;
  /// The window, and how far the run came.
  SimTime from{}, until{};
  SimTime opening{};
  std::uint64_t events = 0, fingerprint = 0;
  std::optional<RunFailure> failure;
  /// The recording itself had no room for everything.
  bool is_cut_short = false;
  /// Whether some protocol tells whom its node holds for its group.
  bool has_beliefs = false;
  /// As Moment has it.
  UserText filled_by;

  RunPagePart messages, marks_part, lines_part, absences_part;
  /// The time of which there are messages.
  SimTime messages_from{}, messages_until{};
  std::vector<Flight> flights;
  /// The positions of the flights of at least kLargeMessage bytes.
  std::vector<std::size_t> large_flights;
  std::vector<UserText> message_names;
  std::vector<RunPageMark> marks;
  std::vector<RunPageAbsence> absences;
  std::vector<Band> bands;
  /// By node, as the recording has them.
  std::vector<std::vector<LaneLog::Change>> states;
  /// By node, each where it differs from the one before.
  std::vector<std::vector<RunPageLook>> looks;
  RunPageBadges state_badges;
  RunPageScenes pictures;
  /// As idle_nodes() has them.
  NodeSet idle;
  /// Who was apart from whom, each where it differs from the one before.
  std::vector<RunPageSides> sides;
  /// Some walls are missing: there were too many links to tell.
  bool has_more_walls = false;
  /// How many times the run was looked at for these.
  std::size_t times_looked = 0;
  /// As they stand in the end, one for each of `expected`.
  std::vector<Standing> standings;
  std::vector<RunReport::Expected> expected;
  /// In the order of time.
  std::vector<Bookmark> bookmarks;
  /// The tables that each of them shows.
  std::vector<ShownMoment> shown;
  /// Its lines are those of the window.
  Lesson lesson;
  /// Only in a single page without the simulator.
  std::optional<sequence::Sequence> diagram;
};

/// How much of its time a run has behind it, in [0, 1].
double share_of(const Simulation& simulation);

/// Plays the run to its end if that was not done, and goes through it twice more: for what nodes believe, and
/// for the reasons of what happened. Leaves the player wherever that ends. `told` hears now and then how much
/// of those two is done, in [0, 1].
RunPage make_run_page(Player& player, RunPageOptions options, const std::function<void(double)>& told = {});

/// The page. All that people wrote is data in it, never markup or script.
std::string to_html(const RunPage& run_page);

/// Plays a run and writes its page. Throws OutputError when it cannot be written; nothing is left of it then.
void write_run_page(const std::string& path, const std::shared_ptr<const Blueprint>& blueprint,
                    const RunPageOptions& options = {});

}  // namespace netsplit::gui
