// What badges show, and where they stand.

#include "gui/model/badges/state_badge.hpp"

#include <chrono>
#include <string>
#include <vector>

#include "gui/model/playback/player.hpp"
#include "sim/node/badge.hpp"
#include "sim/words/fault_text.hpp"
#include "tests/causes/told_file.hpp"
#include "tests/support/catch.hpp"

namespace state_badge_test {
namespace {

using namespace netsplit;
using namespace netsplit::gui;
using namespace std::chrono_literals;
using netsplit::test::ToldFile;
using Entries = std::vector<std::string>;

std::vector<StateBadge> badges_at(const std::string& scenario, Duration time) {
  Player player(ToldFile::blueprint(scenario, ""));
  player.record();
  return player.at(kStart + time).state_badges;
}

Entries entries_of(const BadgeLine& line) {
  Entries texts;
  for (const BadgeItem& item : line.entries) texts.push_back(item.text);
  return texts;
}

std::string sentence_of(const StateBadge& badge) { return badge_sentence(badge, false).en; }

std::string scene_line_at(const std::string& scenario, Duration time) {
  return scene_line(badges_at(scenario, time), *ToldFile::blueprint(scenario, "")).en;
}

TEST_CASE("a log has a gap for each entry that another site has, and a session fills the gaps") {
  const auto before = badges_at("tsae/three-logs", 19s), after = badges_at("tsae/three-logs", 25s);
  REQUIRE(before.size() == 3);
  // The first line has the headings.
  CHECK(entries_of(before[0].lines[1]) == Entries{"a1", "a2", "a3"});
  CHECK(entries_of(before[0].lines[2]) == Entries{"b1", ""});
  CHECK(entries_of(before[0].lines[3]) == Entries{"c1", "", ""});
  CHECK(entries_of(before[1].lines[1]) == Entries{"a1", "", ""});
  CHECK(sentence_of(before[0]).find("C: c1, 2 missing") != std::string::npos);
  CHECK(badge_sentence(before[0], false).es.find("C: c1, faltan 2") != std::string::npos);
  for (std::size_t line = 1; line <= 3; ++line)
    CHECK(entries_of(after[0].lines[line]) == entries_of(after[1].lines[line]));
  CHECK(entries_of(after[2].lines[1]) == Entries{"a1", "", ""});
}

TEST_CASE("the phones show two lists during the cut, and one after it") {
  const auto split = badges_at("crdt/shopping-list", 43s), merged = badges_at("crdt/shopping-list", 80s);
  CHECK(sentence_of(split[0]) == "list: milk; money: 70; dinner: 8");
  CHECK(sentence_of(split[4]) == "list: tea, milk; money: 60; dinner: 9");
  for (const StateBadge& badge : merged) CHECK(sentence_of(badge) == "list: tea, milk; money: 30; dinner: 9");
}

TEST_CASE("a server shows its queue, and its refusals only once there are some") {
  const auto early = badges_at("lessons/scale-out", 1s), late = badges_at("lessons/scale-out", 60s);
  CHECK(early[2].lines.back().kind == BadgeLine::Kind::count);
  CHECK(late[2].lines.back().kind == BadgeLine::Kind::harm);
  CHECK(late[2].lines[1].places == 50);
  CHECK(late[2].lines[1].count > 40);
  CHECK(early[2].shape == late[2].shape);
}

TEST_CASE("a stop marks what has changed since the cut, or since the stop before it") {
  const auto split = badges_at("crdt/shopping-list", 43s);
  CHECK(badge_sentence(split[0], true).en == "list: tea (removed), milk; money: 70, was 100; dinner: 8");
  // The tea was there before, and has been added again.
  CHECK(badge_sentence(split[3], true).en == "list: tea (new), milk; money: 60, was 100; dinner: 9");
  CHECK(badge_sentence(badges_at("crdt/shopping-list", 46s)[0], true).en ==
        "list: milk; money: 70; dinner: 8");
  CHECK(badge_sentence(badges_at("crdt/shopping-list", 70s)[0], true).en ==
        "list: tea (new), milk; money: 30, was 70; dinner: 9, was 8");
}

TEST_CASE("the marks of a moment do not depend on where the player was before") {
  Player player(ToldFile::blueprint("crdt/shopping-list", ""));
  player.record();
  for (const Duration time : {80s, 5s, 43s, 31s, 80s}) {
    const gui::Moment moment = player.at(kStart + time);
    CHECK(moment.state_badges[0].lines == badges_at("crdt/shopping-list", time)[0].lines);
    CHECK(moment.has_lasting_marks == (time > 30s));
  }
}

TEST_CASE("the line in the scene says which replicas are equal") {
  CHECK(scene_line_at("tsae/three-logs", 25s) == "A = B ≠ C");
  CHECK(scene_line_at("crdt/shopping-list", 43s) == "a = b ≠ c = d = e");
  CHECK(scene_line_at("crdt/shopping-list", 80s) == "all 5 are equal");
  CHECK(scene_line_at("lessons/scale-out", 60s).empty());
}

TEST_CASE("a member that has stopped shows no entities") {
  const auto badges = badges_at("sharding/4-failures", 80s);
  CHECK(badges[0].lines.empty());
  REQUIRE(badges[2].bar() != nullptr);
  CHECK(badges[2].bar()->count == badges[2].residents.size());
}

TEST_CASE("registers show their epoch, detectors whom they suspect, and a bank its balances") {
  const auto halves = badges_at("netsplits/two-halves", 60s);
  CHECK(sentence_of(halves[0]) == "writes: 404; epoch: 1");
  CHECK(sentence_of(halves[2]) == "writes: 426; epoch: 2");
  CHECK(sentence_of(badges_at("lessons/zones", 0s)[0]) == "suspects: nobody");
  CHECK(sentence_of(badges_at("bank/aggregates", 30s)[0]).find("account ") != std::string::npos);
  CHECK(badges_at("gossip/rumor", 1s).empty());
}

TEST_CASE("a paused primary keeps its role and its epoch") {
  Player player(ToldFile::blueprint("netsplits/pause", ""));
  player.record();
  const gui::Moment moment = player.at(kStart + 39s);
  REQUIRE(moment.nodes[0].is_paused);
  CHECK(moment.nodes[0].titles.at(0).is_unique);
  CHECK(moment.nodes[1].titles.at(0).is_unique);
  CHECK(sentence_of(moment.state_badges[0]).ends_with("; epoch: 1"));
}

TEST_CASE("a crashed node keeps its last residents for the tray, also after the next stop") {
  for (const Duration time : {31s, 40s})
    CHECK(badges_at("bank/persisted-state", time)[1].residents.at(0).value.en == "60 USD");
  CHECK(badges_at("sharding/5-persisted", 99s)[1].residents.at(0).name == "ann");
}

TEST_CASE("badges show the versions, settings, addresses and prices that a scenario is about") {
  const auto upgraded = badges_at("fallacies/8-homogeneous", 70s);
  CHECK(sentence_of(upgraded[0]).starts_with("version: 1; "));
  CHECK(sentence_of(upgraded[2]).starts_with("version: 2; "));
  const auto changed = badges_at("fallacies/6-administrator", 40s);
  CHECK(sentence_of(changed[3]).starts_with("changed: yes; "));
  CHECK(sentence_of(changed[4]).starts_with("changed: no; "));
  const auto moved = badges_at("fallacies/5-topology", 65s);
  CHECK(sentence_of(moved[0]).starts_with("shop is at: no. 0; "));
  CHECK(moved[0].lines[0].kind == BadgeLine::Kind::harm);
  CHECK(sentence_of(moved[3]).starts_with("address: no. 1; "));
  CHECK(sentence_of(moved[4]).starts_with("shop: address 1; "));
  CHECK(sentence_of(badges_at("lessons/cost", 12h)[0]) == "zone: eu-west-1; traffic: 0.24 USD; sent: 12 GB");
  CHECK(sentence_of(badges_at("fallacies/1-reliable", 1s)[0]).starts_with("receipts: "));
}

TEST_CASE("only the side without a quorum shows failed operations") {
  const auto badges = badges_at("studies/cap-dial", 35s);
  CHECK(sentence_of(badges[0]).find(": 2 of 3 needed; ") != std::string::npos);
  CHECK(sentence_of(badges[0]).find("; no quorum: ") != std::string::npos);
  CHECK(sentence_of(badges[2]).find("no quorum") == std::string::npos);
}

TEST_CASE("a badge lists the actors, clients and key ranges of its node") {
  const auto before = badges_at("actors/location", 29s), after = badges_at("actors/location", 70s);
  CHECK(sentence_of(before[0]).starts_with("actor: stock; "));
  CHECK(sentence_of(before[1]) == "actor: none");
  CHECK(sentence_of(after[0]).starts_with("actor: none; sends to: b"));
  CHECK(sentence_of(after[1]).starts_with("actor: stock; "));
  CHECK(sentence_of(badges_at("actors/bulkhead", 25s)[0]).find("reports: threads 4/4") != std::string::npos);
  CHECK(sentence_of(badges_at("partitioning/by-letter", 1s)[0]).find("letters: a-f") != std::string::npos);
  CHECK(sentence_of(badges_at("gossip/who-fell", 35s)[0]) == "down: s7");
}

TEST_CASE("the badges count the bad reads of each client, and their sums are those of the report") {
  Player player(ToldFile::blueprint("quorum/guarantees", "any copy"));
  player.record();
  const auto sum_at = [&](Duration time, const std::string& label) {
    int sum = 0;
    for (const StateBadge& badge : player.at(kStart + time).state_badges)
      for (const BadgeLine& line : badge.lines)
        if (line.label.en == label) sum += line.value.en == "no" ? 1 : std::stoi(line.value.en);
    return sum;
  };
  // The report has these numbers, and the times of the first bad reads.
  CHECK(sum_at(60s, "stale reads") == 97);
  CHECK(sum_at(60s, "went back") == 19);
  CHECK(sum_at(60s, "missed own") == 59);
  CHECK(sum_at(2s, "stale reads") == 0);
  CHECK(sum_at(45s, "one order") == 0);
  CHECK(sum_at(46s, "one order") == 1);
  CHECK(player.at(kStart + 1s).state_badges[0].shape == player.at(kStart + 60s).state_badges[0].shape);
}

TEST_CASE("a run without bad reads keeps no room for them") {
  const StateBadge strict = badges_at("quorum/baskets", 90s)[0];
  CHECK(sentence_of(strict).find("stale reads") == std::string::npos);
  Player sloppy(ToldFile::blueprint("quorum/baskets", "sloppy quorum"));
  sloppy.record();
  const StateBadge badge = sloppy.at(kStart + 90s).state_badges[0];
  CHECK(sentence_of(badge).find("stale reads") != std::string::npos);
  CHECK(badge.shape.lines == strict.shape.lines + 1);
}

TEST_CASE("a service shows its load and its cores, and no load while it is down") {
  const std::string before = sentence_of(badges_at("scaling/monolith", 39s)[1]);
  CHECK(before.find("load: 100 %") != std::string::npos);
  CHECK(before.find("cores: 2") != std::string::npos);
  CHECK(sentence_of(badges_at("scaling/monolith", 45s)[1]).find("load") == std::string::npos);
  CHECK(sentence_of(badges_at("scaling/monolith", 60s)[1]).find("cores: 16") != std::string::npos);
}

TEST_CASE("the main values of a badge are its first value and its harms") {
  using Kind = BadgeLine::Kind;
  const std::vector<BadgeLine> lines{
      {Kind::count, {"first", ""}}, {Kind::bar}, {Kind::count, {"second", ""}}, {Kind::harm, {"harm", ""}}};
  CHECK(main_lines(lines, 0).empty());
  CHECK(main_lines(lines, 1) == std::vector{lines[0]});
  CHECK(main_lines({lines[0], lines[3]}, 1) == std::vector{lines[3]});
  CHECK(main_lines(lines, 2) == std::vector{lines[0], lines[3]});
  CHECK(main_lines(lines, 5) == std::vector{lines[0], lines[2], lines[3]});
}

TEST_CASE("a badge keeps three rows and the last six entries of each, and counts the others") {
  Badge badge;
  for (int row = 0; row < 5; ++row)
    badge.row({Value::text("row"), {{"1"}, {"2"}, {"3"}, {"4"}, {"5"}, {"6"}, {"7"}}});
  REQUIRE(badge.rows().size() == 3);
  CHECK(badge.rows_left_out() == 2);
  CHECK(badge.rows()[0].earlier == 1);
  CHECK(badge.rows()[0].entries.front().text == "2");
}

TEST_CASE("a command reads as its sentence, behind its title if it has one") {
  const auto blueprint = ToldFile::blueprint("crdt/shopping-list", "");
  CHECK(fault_begins(FaultId{1}, *blueprint).en == "a adds tea to list");
  CHECK(fault_begins(FaultId{1}, *blueprint).es == "«a» añade tea a «list»");
  CHECK(fault_begins(FaultId{5}, *blueprint).en == "«tea bought»: a removes tea from list");
  CHECK(command_sentence(FaultId{0}, *blueprint).empty());
}

}  // namespace
}  // namespace state_badge_test
