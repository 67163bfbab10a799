// The lanes of a report, for each fault, node or group, for clients and properties: 60 columns of equal time
// for programs, and a picture for people.

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>
#include <variant>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shown_name.hpp"
#include "sim/base/text.hpp"
#include "sim/report/report.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kLaneUp{"up", "en marcha"};
constexpr Text kLaneClients{"clients {}", "clientes {}"};
constexpr Text kLaneTimes{"{0} {1} {1:time|times}, {2} in all", "{0} {1} {1:vez|veces}, {2} en total"};
constexpr Text kLaneThrough{"{} throughout", "{} todo el tiempo"};
constexpr Text kLaneUntil{"{0} until {1}", "{0} hasta {1}"};
constexpr Text kLaneSince{"{0} since {1}", "{0} desde {1}"};
constexpr Text kLaneSpan{"{0} {1}–{2}", "{0} {1}–{2}"};
constexpr Text kLaneNever{"never {}", "nunca {}"};
constexpr Text kLaneAbsentSpan{"absent {0} to {1}", "ausente de {0} a {1}"};
constexpr Text kLaneAbsent{"absent", "ausente"};
constexpr Text kLaneAbsentSince{"left at {}", "se fue a los {}"};
constexpr Text kLaneDownSince{"down since {}", "caído desde {}"};
constexpr Text kLaneDownAt{"down at {}", "cae a los {}"};
constexpr Text kLanePausedAt{"paused at {}", "en pausa a los {}"};
constexpr Text kLaneDownUntil{"down {0} to {1}", "caído de {0} a {1}"};
constexpr Text kLanePaused{"paused {0} to {1}", "en pausa de {0} a {1}"};
constexpr Text kLaneCountSame{"{0}: {1} of {2}", "{0}: {1} de {2}"};
constexpr Text kLaneCount{"{0}: {1} to {2} of {3}", "{0}: de {1} a {2} de {3}"};
constexpr Text kLaneOperationsNone{"no operation ended", "no terminó ninguna operación"};
// Of those that ended: others may still wait.
constexpr Text kLaneOperationsFine{"{} ended, {0:ok|all ok}", "{} {0:terminada|terminadas}, bien"};
constexpr Text kLaneRequestsFine{"{} {0:request|requests} answered", "{} {0:respuesta|respuestas}"};
constexpr Text kLaneRequests{"{0} of {1} not ok", "{0} de {1} sin éxito"};
constexpr Text kLaneRequestsShort{"{} not ok", "{} sin éxito"};
constexpr Text kLaneRequestsNone{"no request ended", "ninguna terminó"};
constexpr Text kLaneOperations{"! {0} of {1} not ok", "! {0} de {1} sin éxito"};
constexpr Text kLaneOperationsShort{"! {} not ok", "! {} sin éxito"};

using Lane = RunReport::Lane;
using Changes = std::vector<LaneLog::Change>;

/// How time is divided into columns.
struct Canvas {
  /// 0: an equal part of the run's length.
  Duration column{0};
  std::size_t columns = 0;
  bool is_picture() const { return column != Duration{0}; }
};
/// Groups of more nodes get one lane that counts.
constexpr std::uint32_t kMostLanesOfGroup = 12;
constexpr std::size_t kMostFaultLanes = 8, kMostPropertyLanes = 5, kMostPropertyRows = 10;
/// Lanes of nodes in a report; the groups that would pass it get one lane each.
constexpr std::size_t kMostNodeLanes = 24;

class LanePainter {
 public:
  LanePainter(const Simulation& simulation, const Story& story, const Canvas& canvas)
      : simulation_(simulation),
        story_(story),
        blueprint_(simulation.blueprint()),
        canvas_(canvas),
        end_(simulation.now()) {}

  std::vector<Lane> paint() {
    faults();
    std::size_t drawn = 0;
    for (std::size_t g = 0; g < blueprint_.scenario.groups.size(); ++g) {
      const Group& group = blueprint_.scenario.groups[g];
      const GroupId id{static_cast<std::uint16_t>(g)};
      if (is_clients(group)) continue;
      if (!story_.lanes().watches()) break;
      if (group.count <= kMostLanesOfGroup && drawn + group.count <= kMostNodeLanes) {
        for (std::uint32_t i = 0; i < group.count; ++i) node(NodeId{group.first.value + i}, id);
        drawn += group.count;
      } else {
        counted(group, id);
      }
    }
    clients();
    properties();
    return std::move(lanes_);
  }

 private:
  /// The first instant of a column; the one behind the last begins at the run's end or later.
  SimTime begin_of(std::size_t column) const {
    if (canvas_.is_picture()) return kStart + canvas_.column * static_cast<std::int64_t>(column);
    const auto length = static_cast<double>(blueprint_.scenario.length.count());
    return SimTime{Duration{static_cast<std::int64_t>(length * static_cast<double>(column) /
                                                      static_cast<double>(canvas_.columns))}};
  }
  /// How much is said: all, or the half of it that tells more, with times to three digits.
  enum class Length : std::uint8_t { whole, half };
  UserText at(SimTime t, Length length) const {
    return length == Length::whole ? time_text(t, blueprint_) : both(to_three_digits(t - kStart));
  }

  /// Clients' operations are their story: they have a history and no flag.
  bool is_clients(const Group& group) const {
    const LaneFlag& flag = story_.lanes().flag(blueprint_.group_of[group.first.index()]);
    return flag.name.empty() && std::any_of(group.stack.begin(), group.stack.end(),
                                            [](const StackEntry& e) { return !e.protocol->history.empty(); });
  }

  /// The state that a column shows: an excursion within it, else the state at its end.
  LaneState shown(const Changes& changes, std::size_t column) const {
    const SimTime from = begin_of(column), to = std::min(begin_of(column + 1), end_);
    const LaneState before = LaneLog::at(changes, from == kStart ? from : from - Duration{1}),
                    after = LaneLog::at(changes, to - Duration{1});
    if (before != after) return after;
    for (const auto& change : changes)
      if (change.at >= from && change.at < to && change.to != after) return change.to;
    return after;
  }
  /// The state that lasted longest within a column. That a node was down or paused counts twice, so that it
  /// shows.
  LaneState longest(const Changes& changes, std::size_t column) const {
    const SimTime from = begin_of(column), to = std::min(begin_of(column + 1), end_);
    constexpr std::size_t kStates = static_cast<std::size_t>(LaneState::absent) + 1;
    std::array<Duration, kStates> lasted{};
    LaneState state = LaneLog::at(changes, from);
    SimTime since = from;
    for (auto change = first_after(changes, from); change != changes.end() && change->at < to; ++change) {
      lasted[static_cast<std::size_t>(state)] += change->at - since;
      state = change->to;
      since = change->at;
    }
    lasted[static_cast<std::size_t>(state)] += to - since;
    for (const LaneState trouble : {LaneState::down, LaneState::paused, LaneState::absent})
      lasted[static_cast<std::size_t>(trouble)] *= 2;
    return static_cast<LaneState>(std::max_element(lasted.begin(), lasted.end()) - lasted.begin());
  }
  static Changes::const_iterator first_after(const Changes& changes, SimTime t) {
    return std::upper_bound(changes.begin(), changes.end(), t,
                            [](SimTime time, const LaneLog::Change& change) { return time < change.at; });
  }
  /// It began more than once within a column.
  bool comes_and_goes(const Changes& changes, std::size_t column) const {
    const SimTime to = begin_of(column + 1);
    std::size_t begun = 0;
    for (auto change = first_after(changes, begin_of(column)); change != changes.end() && change->at < to;
         ++change)
      begun += change->to == LaneState::on ? 1 : 0;
    return begun > 1;
  }
  char cell(const Changes& changes, std::size_t column) const {
    if (begin_of(column) >= end_) return ' ';
    if (canvas_.is_picture() && comes_and_goes(changes, column)) return '~';
    switch (canvas_.is_picture() ? longest(changes, column) : shown(changes, column)) {
      case LaneState::on: return '=';
      case LaneState::off: return '.';
      case LaneState::down:
      case LaneState::absent: return ' ';
      case LaneState::paused: return 'p';
    }
    return ' ';
  }
  std::string cells(const Changes& changes) const {
    std::string text;
    for (std::size_t c = 0; c < canvas_.columns; ++c) text += cell(changes, c);
    return text;
  }

  /// In a picture a fault has each column in which it acted, however shortly.
  std::string cells_of_fault(const Changes& changes) const {
    std::string text = cells(changes);
    if (canvas_.is_picture())
      for (const auto& change : changes)
        if (const auto column = static_cast<std::size_t>((change.at - kStart) / canvas_.column);
            change.to == LaneState::on && column < text.size() && text[column] == '.')
          text[column] = '=';
    std::replace(text.begin(), text.end(), '.', ' ');
    return text;
  }

  /// An order to a protocol is in the story, and no state of the network.
  bool is_drawn(const Receipt& receipt) const {
    return receipt.begun != 0 &&
           !(canvas_.is_picture() && receipt.fault.index() < blueprint_.scenario.timeline.size() &&
             effect_of(blueprint_.step(receipt.fault).verb) == VerbEffect::gives_commands);
  }

  void faults() {
    std::size_t lanes = 0;
    for (const Receipt& receipt : simulation_.receipts()) {
      if (!is_drawn(receipt) || lanes == kMostFaultLanes) continue;
      Changes changes{{kStart, LaneState::off}};
      for (const FaultMoment& moment : story_.moments())
        if (moment.fault == receipt.fault)
          changes.push_back({moment.time, moment.begins ? LaneState::on : LaneState::off});
      const auto scope = [&](Language language) {
        return fault_scope_short(receipt.fault, blueprint_, {}, language);
      };
      Lane lane{Lane::Kind::fault,
                {},
                cells_of_fault(changes),
                {scope(Language::english), scope(Language::spanish)}};
      if (canvas_.is_picture())
        lane.shorter = {std::exchange(lane.words, fault_scope(receipt.fault, blueprint_))};
      lane.name = fault_title(receipt.fault, blueprint_);
      lane.key = fault_name(receipt.fault, blueprint_);
      lanes_.push_back(std::move(lane));
      ++lanes;
    }
  }

  void node(NodeId node, GroupId group) {
    const Changes& changes = story_.lanes().changes(node);
    // A node that only runs, from the start to the end, has nothing to show.
    if (canvas_.is_picture() && story_.lanes().flag(group).name.empty() && changes.size() == 1 &&
        changes.front().to == LaneState::on)
      return;
    Lane lane{Lane::Kind::node, both(blueprint_.node_name(node)), cells(changes),
              words(node, group, changes, Length::whole)};
    lane.shorter = {words(node, group, changes, Length::half)};
    if (const UserText& flag = story_.lanes().flag(group).name;
        !flag.empty() && lane.cells.find('=') != std::string::npos)
      lane.shorter.push_back(flag);
    lanes_.push_back(std::move(lane));
  }

  /// "primary until 90.06 s", "primary 3 times, 41 s in all", "down since 30 s".
  UserText words(NodeId node, GroupId group, const Changes& changes, Length length) const {
    const LaneFlag& flag = story_.lanes().flag(group);
    UserText name = flag.name.empty() ? say(kLaneUp) : flag.name;
    UserText text;
    std::vector<std::pair<SimTime, SimTime>> on;
    for (std::size_t i = 0; i < changes.size(); ++i) {
      const SimTime to = i + 1 < changes.size() ? changes[i + 1].at : end_;
      if (changes[i].to == LaneState::on) on.emplace_back(changes[i].at, to);
    }
    UserText trouble = trouble_words(changes, length);
    if (on.empty()) {
      if (!trouble.empty()) return trouble;
      text = idle_words(node, flag);
    } else if (on.size() > 1 && !flag.name.empty()) {
      Duration total{0};
      for (const auto& [from, to] : on) total += to - from;
      text = say(kLaneTimes, name, on.size(), both(total));
    } else if (!flag.name.empty()) {
      const auto& [from, to] = on.front();
      const bool first = from == kStart, last = to == end_;
      text = first && last ? say(kLaneThrough, name)
             : first       ? say(kLaneUntil, name, at(to, length))
             : last        ? say(kLaneSince, name, at(from, length))
                           : say(kLaneSpan, name, at(from, length), at(to, length));
    }
    if (text.empty() && trouble.empty()) return name;
    if (length == Length::half && !text.empty()) return text;
    return joined(text, ", ", trouble);
  }

  /// Describes a node that never had the flag: its word at the end ("backup"), or that it never had it.
  UserText idle_words(NodeId node, const LaneFlag& flag) const {
    if (flag.name.empty()) return {};
    if (flag.word.layer != kNoLayer && simulation_.is_up(node)) {
      const std::string word = simulation_.read(node, flag.word).word;
      if (!word.empty()) return both(word);
    }
    return say(kLaneNever, flag.name);
  }

  UserText absent_words(const Changes& changes, std::size_t i, Length length) const {
    const bool is_span = i + 1 < changes.size() && (length == Length::whole || i == 0);
    if (is_span) return say(kLaneAbsentSpan, at(changes[i].at, length), at(changes[i + 1].at, length));
    return i == 0 ? say(kLaneAbsent) : say(kLaneAbsentSince, at(changes[i].at, length));
  }

  UserText trouble_words(const Changes& changes, Length length) const {
    for (std::size_t i = 0; i < changes.size(); ++i) {
      const LaneState state = changes[i].to;
      if (state != LaneState::down && state != LaneState::paused && state != LaneState::absent) continue;
      if (state == LaneState::absent) return absent_words(changes, i, length);
      const UserText from = at(changes[i].at, length);
      if (i + 1 == changes.size() && state == LaneState::down) return say(kLaneDownSince, from);
      if (length == Length::half) return say(state == LaneState::down ? kLaneDownAt : kLanePausedAt, from);
      const SimTime to = i + 1 < changes.size() ? changes[i + 1].at : end_;
      return say(state == LaneState::down ? kLaneDownUntil : kLanePaused, from, at(to, length));
    }
    return {};
  }

  /// Some, half or most of them.
  static char share_of(std::uint32_t have, std::uint32_t all) {
    return 3 * have < all ? '1' : 3 * have <= 2 * all ? '5' : '9';
  }

  /// One lane for many nodes: how many have the flag.
  void counted(const Group& group, GroupId id) {
    const LaneFlag& flag = story_.lanes().flag(id);
    Lane lane{Lane::Kind::group, both(group.name), {}, {}};
    std::uint32_t least = group.count, most = 0;
    for (std::size_t c = 0; c < canvas_.columns; ++c) {
      if (begin_of(c) >= end_) {
        lane.cells += ' ';
        continue;
      }
      std::uint32_t have = 0;
      for (std::uint32_t i = 0; i < group.count; ++i) {
        const Changes& changes = story_.lanes().changes(NodeId{group.first.value + i});
        have += (canvas_.is_picture() ? longest(changes, c) : shown(changes, c)) == LaneState::on ? 1 : 0;
      }
      least = std::min(least, have);
      most = std::max(most, have);
      lane.cells += have == 0              ? '.'
                    : have == group.count  ? '='
                    : canvas_.is_picture() ? share_of(have, group.count)
                    : have > 9             ? '+'
                                           : static_cast<char>('0' + have);
    }
    const UserText name = flag.name.empty() ? say(kLaneUp) : flag.name;
    lane.words = least == most ? say(kLaneCountSame, name, least, group.count)
                               : say(kLaneCount, name, least, most, group.count);
    lanes_.push_back(std::move(lane));
  }

  std::vector<Story::Ended> ended_by_column(GroupId group) const {
    const auto& by_share = story_.operations(group);
    if (!canvas_.is_picture()) return {by_share.begin(), by_share.end()};
    std::vector<Story::Ended> ended(canvas_.columns);
    simulation_.judge().measured().operations().for_each([&](const Operation& o) {
      if (o.client == kNobody || blueprint_.group_of[o.client.index()] != group || o.ended >= kForever)
        return;
      const auto column = static_cast<std::size_t>((o.ended - kStart) / canvas_.column);
      Story::Ended& there = ended[std::min(column, ended.size() - 1)];
      ++(o.outcome == Outcome::ok ? there.ok : o.outcome == Outcome::fail ? there.failed : there.unknown);
    });
    return ended;
  }

  void client_words(Lane& lane, std::uint64_t ok, std::uint64_t other) const {
    const std::string good = count_text(static_cast<std::int64_t>(ok)),
                      bad = count_text(static_cast<std::int64_t>(other)),
                      all = count_text(static_cast<std::int64_t>(ok + other));
    const bool is_picture = canvas_.is_picture();
    if (ok + other == 0) lane.words = say(is_picture ? kLaneRequestsNone : kLaneOperationsNone);
    else if (other == 0) lane.words = say(is_picture ? kLaneRequestsFine : kLaneOperationsFine, good);
    else lane.words = say(is_picture ? kLaneRequests : kLaneOperations, bad, all);
    if (other != 0) lane.shorter = {say(is_picture ? kLaneRequestsShort : kLaneOperationsShort, bad)};
  }

  void clients() {
    for (std::size_t g = 0; g < blueprint_.scenario.groups.size(); ++g) {
      const Group& group = blueprint_.scenario.groups[g];
      if (!is_clients(group)) continue;
      // The picture has room for short names only.
      constexpr std::size_t kLongestLabelled = 7;
      const bool is_labelled =
          canvas_.is_picture() && group.name.size() <= kLongestLabelled && !group.name.starts_with("client");
      Lane lane{Lane::Kind::clients, is_labelled ? say(kLaneClients, group.name) : both(group.name), {}, {}};
      std::uint64_t ok = 0, other = 0;
      for (const Story::Ended& ended : ended_by_column(GroupId{static_cast<std::uint16_t>(g)})) {
        const std::uint64_t bad = std::uint64_t{ended.failed} + ended.unknown;
        lane.cells += bad != 0 ? '!' : ended.ok != 0 ? '-' : ' ';
        ok += ended.ok;
        other += bad;
      }
      client_words(lane, ok, other);
      lanes_.push_back(std::move(lane));
    }
  }

  /// Properties that held some of the time and not all of it; not those that are as things should be.
  void properties() {
    const auto& all = simulation_.judge().plan().vocabulary->properties();
    const std::size_t most = canvas_.is_picture() ? kMostPropertyRows : kMostPropertyLanes;
    std::size_t drawn = 0;
    for (std::size_t p = 0; p < story_.lanes().properties() && drawn < most; ++p) {
      const Changes& changes = story_.lanes().property(p);
      Duration held{0};
      for (std::size_t i = 0; i < changes.size(); ++i)
        if (changes[i].to == LaneState::on)
          held += (i + 1 < changes.size() ? changes[i + 1].at : end_) - changes[i].at;
      if (held == Duration{0} || held >= end_ - kStart || all[p].better == Better::more ||
          all[p].role == MetricRole::routine)
        continue;
      // A picture has room only for the part after a holding's name.
      const std::size_t own = canvas_.is_picture() ? all[p].name.rfind('.') + 1 : 0;
      UserText name = shown_name(all[p].name.substr(own), all[p].spanish);
      if (canvas_.is_picture()) std::replace(name.en.begin(), name.en.end(), '-', ' ');
      Lane lane{Lane::Kind::property, name, cells(changes), {}};
      for (char& c : lane.cells)
        if (c == '.') c = ' ';
      if (canvas_.is_picture()) {
        // Shorter than half a column.
        if (lane.cells.find_first_not_of(' ') == std::string::npos) continue;
        lane.words = both(to_three_digits(held));
        lanes_.push_back(std::move(lane));
        ++drawn;
        continue;
      }
      lane.words = joined(name, ", ", both(held));
      lane.shorter = {joined(name, ", ", both(to_three_digits(held))), name};
      lanes_.push_back(std::move(lane));
      ++drawn;
    }
  }

  const Simulation& simulation_;
  const Story& story_;
  const Blueprint& blueprint_;
  Canvas canvas_;
  SimTime end_;
  std::vector<Lane> lanes_;
};

}  // namespace

std::vector<RunReport::Lane> make_lanes(const Simulation& simulation, const Story& story, Duration column,
                                        std::size_t columns) {
  return LanePainter(simulation, story, {column, columns}).paint();
}

}  // namespace netsplit
