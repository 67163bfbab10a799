#include "gui/model/playback/run_comparison.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <utility>

#include "gui/model/recording/entry_sentence.hpp"
#include "gui/model/recording/verdicts.hpp"
#include "sim/base/display.hpp"
#include "sim/report/measures/measures.hpp"
#include "sim/report/measures/worsening.hpp"
#include "sim/run/setup/field_text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kInTheEnd{"{} at the end", "{} al final"};

/// Compares two entries as the world outside would see them; identities of events are each run's own.
bool same(const Entry& a, const Entry& b) {
  const Record &x = a.record, &y = b.record;
  return x.kind == y.kind && x.time == y.time && x.node == y.node && x.other == y.other &&
         x.layer == y.layer && x.index == y.index && x.drop == y.drop && x.a == y.a && x.b == y.b;
}

std::string text_of(const Measured& measured, const Blueprint& blueprint, Language language) {
  constexpr Text kUnknown{"–", "–"};
  if (!measured.value) return std::string(kUnknown.in(language));
  return words_of(
      measured.is_flag ? Value::flag(*measured.value != 0) : Value::quantity(measured.unit, *measured.value),
      blueprint, language);
}

/// Messages get the positions that their names have in a list; names that are not in it come after.
void number_names(Recording& recording, const std::vector<std::string>& names) {
  std::vector<std::string> all = names;
  std::vector<std::uint16_t> place;
  for (const std::string& name : recording.message_names) {
    const auto found = std::find(all.begin(), all.end(), name);
    place.push_back(static_cast<std::uint16_t>(found - all.begin()));
    if (found == all.end()) all.push_back(name);
  }
  for (Flight& flight : recording.flights) flight.name = place[flight.name];
  std::vector<std::uint32_t> small(all.size());
  for (std::size_t i = 0; i < place.size(); ++i) small[place[i]] = recording.small_of_name[i];
  recording.message_names = std::move(all);
  recording.small_of_name = std::move(small);
}

/// Whether two values differ by less than a thousandth. Neither is the better one then.
bool are_close(std::int64_t a, std::int64_t b) {
  return std::abs(static_cast<double>(a) - static_cast<double>(b)) * 1000 < std::abs(static_cast<double>(a));
}

std::int64_t failed_requests(const Outcome& outcome) {
  std::int64_t failed = 0;
  for (const Measured& one : outcome.measures)
    if (one.kind == batch::MeasureKind::failed || one.kind == batch::MeasureKind::unknown)
      failed += one.value.value_or(0);
  return failed;
}

/// By what is said of it, when it came about and in which entry.
using Happened = std::map<std::string, std::vector<std::pair<SimTime, std::uint32_t>>>;

Happened happened_in(const Recording& recording) {
  Happened found;
  for (std::uint32_t i = 0; i < recording.entries.size(); ++i) {
    const Entry& entry = recording.entries[i];
    switch (entry.record.kind) {
      case RecordKind::mark:
      case RecordKind::fault_begins:
      case RecordKind::fault_ends:
      case RecordKind::crashed:
      case RecordKind::restarted:
      case RecordKind::exited:
        found[happening(recording, entry, Language::english)].emplace_back(entry.record.time, i);
        break;
      default: break;
    }
  }
  return found;
}

std::vector<Delta> verdicts(const Recording& first, const Recording& second, Language language) {
  std::vector<Delta> found;
  const auto own = standings(first, first.end()), other = standings(second, second.end());
  for (std::size_t i = 0; i < std::min(own.size(), other.size()); ++i) {
    if (own[i].state == other[i].state) continue;
    const auto word = [&](const Standing& standing) {
      return std::string(verdict_word(standing.state).in(language));
    };
    // An expectation that a run did not reach says nothing about that run.
    const auto good = [](const Standing& standing) {
      return standing.state == Standing::State::held ? 1 : standing.state == Standing::State::failed ? -1 : 0;
    };
    const int better = good(own[i]) * good(other[i]) == 0 ? 0 : good(own[i]);
    found.push_back(
        {lines_of(first.expected[i], {}, language).title, word(own[i]), word(other[i]), better, true});
  }
  return found;
}

}  // namespace

Outcome outcome_of(Player& player, const std::vector<std::string>& names) {
  player.record();
  auto recording = std::make_shared<Recording>(player.recording());
  if (!names.empty()) number_names(*recording, names);
  Outcome outcome{std::move(recording), {}};
  if (player.recording().failure) return outcome;
  player.at(player.recording().end());
  outcome.ending = ending_of(player.simulation());
  const std::vector<batch::MeasureSource> sources = batch::measure_sources(*player.recording().blueprint, {});
  for (const batch::MeasureSource& source : sources) {
    const batch::MeasureEntry& entry = source.entry;
    // The mean of a count comes in millionths, which a Measured cannot express.
    if (batch::parts_of(entry) > 1) continue;
    outcome.measures.push_back(
        {entry.name, entry.unit, entry.type == ValueType::flag, entry.better,
         batch::measure(source, player.simulation()),
         entry.meaning.is(batch::MeasureKind::state_time) ? plain_name(entry) : heading_of(entry),
         batch::failing_of(entry), entry.meaning.is(batch::MeasureKind::state), entry.meaning.kind});
  }
  return outcome;
}

Outcome outcome_of(std::shared_ptr<const Blueprint> blueprint, const std::vector<std::string>& names) {
  Player player(std::move(blueprint));
  return outcome_of(player, names);
}

std::optional<Divergence> divergence(const Recording& first, const Recording& second) {
  const auto both = std::mismatch(first.entries.begin(), first.entries.end(), second.entries.begin(),
                                  second.entries.end(), same);
  if (both.first == first.entries.end() && both.second == second.entries.end()) return {};
  Divergence found;
  found.first = static_cast<std::uint32_t>(both.first - first.entries.begin());
  found.second = static_cast<std::uint32_t>(both.second - second.entries.begin());
  found.time = kForever;
  if (both.first != first.entries.end()) found.time = both.first->record.time;
  if (both.second != second.entries.end()) found.time = std::min(found.time, both.second->record.time);
  return found;
}

std::optional<Difference> first_difference(const Recording& first, const Recording& second) {
  const Happened own = happened_in(first), other = happened_in(second);
  // About a column of a lane.
  const Duration near = std::max<Duration>(first.end().time_since_epoch() / 60, std::chrono::milliseconds{1});
  std::optional<Difference> found;
  const auto look = [&](const Happened& in, const Happened& beside, bool is_first) {
    for (const auto& [what, entries] : in)
      for (std::size_t i = 0; i < entries.size(); ++i) {
        const auto [time, entry] = entries[i];
        if (found && time >= found->time) break;
        const auto same = beside.find(what);
        const bool comes = same != beside.end() && i < same->second.size();
        if (comes && same->second[i].first <= time + near) continue;
        const std::uint32_t there = comes ? same->second[i].second : kNone;
        found = {time, is_first ? entry : there, is_first ? there : entry};
        break;
      }
  };
  look(own, other, true);
  look(other, own, false);
  return found;
}

std::vector<Delta> deltas(const Outcome& first, const Outcome& second, Language language) {
  std::vector<Delta> found, neither;
  for (Delta& verdict : verdicts(*first.recording, *second.recording, language))
    (verdict.better != 0 ? found : neither).push_back(std::move(verdict));
  std::vector<std::string> in_only_one = worsening(first.ending, second.ending).new_failures;
  in_only_one.append_range(worsening(second.ending, first.ending).new_failures);
  auto gravest = batch::Failing::none;
  std::optional<Delta> against;
  for (const Measured& a : first.measures) {
    const auto b = std::find_if(second.measures.begin(), second.measures.end(),
                                [&](const Measured& other) { return other.name == a.name; });
    if (b == second.measures.end() || a.value == b->value) continue;
    // That it holds in the end says less than for how long it did.
    const bool is_graver = a.failing < gravest && std::ranges::contains(in_only_one, a.name);
    if (a.is_state && !is_graver) continue;
    const std::string& title = a.title.in(language);
    const std::string name = title.empty() ? a.name : title;
    Delta delta{a.is_state ? format(language, kInTheEnd, name) : name,
                text_of(a, *first.recording->blueprint, language),
                text_of(*b, *second.recording->blueprint, language), 0};
    if (a.value && b->value && a.better != Better::neutral && !are_close(*a.value, *b->value))
      delta.better = (*a.value > *b->value) == (a.better == Better::more) ? 1 : -1;
    // A run in which more requests fail has lost its slow ones from the sample.
    const bool is_time = a.kind == batch::MeasureKind::latency ||
                         (a.kind == batch::MeasureKind::statistic && a.unit == Unit::duration);
    if (is_time && delta.better * (failed_requests(first) - failed_requests(second)) > 0) delta.better = 0;
    // Apart by less than people are shown.
    if (delta.first == delta.second) continue;
    if (is_graver) gravest = a.failing, against = delta;
    if (a.is_state) continue;
    (delta.better != 0 ? found : neither).push_back(std::move(delta));
  }
  found.insert(found.end(), neither.begin(), neither.end());
  if (!against) return found;
  std::vector<Delta> ordered;
  ordered.reserve(found.size() + 1);
  const auto says_so = [&](const Delta& delta) {
    return delta.is_verdict && delta.better == against->better;
  };
  std::copy_if(found.begin(), found.end(), std::back_inserter(ordered), says_so);
  const bool is_said = !ordered.empty();
  if (!is_said) ordered.push_back(*against);
  std::copy_if(found.begin(), found.end(), std::back_inserter(ordered), [&](const Delta& delta) {
    return !says_so(delta) && (is_said || delta.name != against->name);
  });
  return ordered;
}

std::vector<Delta> judging(const std::vector<Delta>& all, std::size_t most) {
  std::vector<Delta> found, rest;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (i == 0 || all[i].is_verdict) (found.size() < most ? found : rest).push_back(all[i]);
  for (const int better : {1, -1}) {
    const auto says_so = [&](const Delta& delta) { return delta.better == better; };
    const auto other = std::find_if(rest.begin(), rest.end(), says_so);
    if (other != rest.end() && std::none_of(found.begin(), found.end(), says_so)) found.back() = *other;
  }
  return found;
}

}  // namespace netsplit::gui
