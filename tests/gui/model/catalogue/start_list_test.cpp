// What is on the start page, in which order, and what is found there.

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <set>

#include "gui/model/catalogue/shelves.hpp"
#include "gui/model/catalogue/start_list.hpp"
#include "sim/base/has_words.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/shipped.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::gui;

namespace start_list_test {

const std::string kHome = netsplit::tests::source_dir() + "/scenarios";

std::vector<std::string> all_names() {
  std::vector<std::string> names;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(kHome))
    if (entry.path().extension() == ".json") {
      const std::string name = entry.path().lexically_relative(kHome).generic_string();
      names.push_back(name.substr(0, name.size() - 5));
    }
  std::sort(names.begin(), names.end());
  return names;
}

std::vector<FilledShelf> read(const std::vector<StartShelf>& shelves) {
  std::vector<FilledShelf> found;
  const std::atomic<bool> stops = false;
  read_shelves(shelves, stops, [&](FilledShelf shelf) { found.push_back(std::move(shelf)); });
  return found;
}

}  // namespace start_list_test

using namespace start_list_test;

TEST_CASE("every scenario of the course is shipped, and stands on one shelf") {
  const std::vector<std::string> names = all_names();
  std::set<std::string> seen;
  for (const Shelf& shelf : taught_shelves()) {
    CHECK_FALSE(shelf.title.es.empty());
    CHECK_FALSE(shelf.says.es.empty());
    for (const std::string& name : shelf.scenarios) {
      INFO(name);
      CHECK(std::binary_search(names.begin(), names.end(), name));
      CHECK(seen.insert(name).second);
    }
  }
}

TEST_CASE("the page has the course first, then each other scenario once, under its folder") {
  const std::vector<std::string> names = all_names();
  const auto shelves = start_shelves({kHome, names, {}, {}});
  REQUIRE(shelves.size() > taught_shelves().size());
  CHECK(shelves.front().title.en == taught_shelves().front().title.en);
  CHECK(shelves.front().entries.front().name == "netsplits/two-halves");
  CHECK(shelves.front().entries.front().path == kHome + "/netsplits/two-halves.json");
  std::vector<std::string> on_page;
  for (const StartShelf& shelf : shelves)
    for (const auto& entry : shelf.entries) on_page.push_back(entry.name);
  std::sort(on_page.begin(), on_page.end());
  CHECK(on_page == names);
}

TEST_CASE("a folder that nobody has named is called as it is") {
  const auto shelves = start_shelves({"/home", {"mine/one", "mine/two", "arena/new"}, {}, {}});
  REQUIRE(shelves.size() == 2);
  CHECK(shelves[0].title.es != "arena");
  CHECK(shelves[1].title.es == "mine");
  CHECK(shelves[1].entries.size() == 2);
}

TEST_CASE("recent scenarios are at the top, without those that are gone") {
  const std::string known = kHome + "/arena/3-2.json";
  const auto shelves = start_shelves({kHome, all_names(), {"/no/such/file.json", known}, {}});
  REQUIRE(shelves.front().entries.size() == 1);
  CHECK(shelves.front().entries.front().name == "arena/3-2");
  CHECK(start_shelves({"", {}, {"/no/such/file.json"}, {}}).empty());
}

TEST_CASE("a folder of one's own is on the page with its scenarios, not with other files") {
  const netsplit::tests::Folder folder;
  folder.file(
      "mine.json",
      R"({"about": "my own", "length": "1s", "nodes": {"n": {"names": "a, b", "stack": ["heartbeat"]}}})");
  folder.file("package.json", R"({"name": "something else"})");
  folder.file("broken.json", "{");
  folder.file("notes.txt", "nothing");
  StartPlaces places = start_places(folder.path(), {});
  CHECK(places.here.size() == 3);
  places.shipped.clear();
  const auto shelves = read(start_shelves(places));
  REQUIRE(shelves.size() == 1);
  REQUIRE(shelves[0].cards.size() == 1);
  CHECK(shelves[0].cards[0].about.in(Language::spanish) == "My own");
  CHECK(shelves[0].cards[0].sketch.nodes.size() == 2);
}

TEST_CASE("every shipped scenario has a sentence in both languages, and a picture") {
  for (const FilledShelf& shelf : read(start_shelves({kHome, all_names(), {}, {}})))
    for (const ScenarioCard& card : shelf.cards) {
      INFO(card.name);
      CHECK_FALSE(card.about.en.empty());
      CHECK_FALSE(card.about.es.empty());
      CHECK_FALSE(card.sketch.nodes.empty());
    }
}

TEST_CASE("reading stops when it is told to") {
  const std::atomic<bool> stops = true;
  std::size_t heard = 0;
  read_shelves(start_shelves({kHome, all_names(), {}, {}}), stops, [&](const FilledShelf&) { ++heard; });
  CHECK(heard == 0);
}

TEST_CASE("words that are typed are found by their beginning, without case and accents") {
  CHECK(has_words("La partición de la red", "PARTICION"));
  CHECK(has_words("La particion de la red", "partición re"));
  CHECK(has_words("dos años", "anos"));
  CHECK(has_words("¿Seguir o «cerrar»?", "seguir cerrar"));
  CHECK(has_words("arena/3-2", "3-2 arena"));
  CHECK(has_words("a split brain", "splitbrain"));
  CHECK_FALSE(has_words("a name", "ana"));
  CHECK(has_words("anything", ""));
  CHECK(has_words("anything", " … "));
  CHECK_FALSE(has_words("compared", "red"));
  CHECK_FALSE(has_words("La partición de la red", "partición nodo"));
}

TEST_CASE("words are found in the singular and in the plural") {
  for (const char* const typed : {"falacia", "sesiones", "fallacies", "voces", "clocks"}) {
    INFO(typed);
    CHECK(has_words("falacias, sesión, fallacy, voz, clock", typed));
  }
  CHECK_FALSE(has_words("redis", "redes"));
}

TEST_CASE("a search tells words that follow one another from words anywhere") {
  CHECK(fit_of("a vector clock", "vector clocks") == Fit::phrase);
  CHECK(fit_of("a vector clock", "vector clo") == Fit::begun_phrase);
  CHECK(fit_of("a clock and a vector", "vector clock") == Fit::words);
  CHECK(fit_of("an epidemic, rápida", "pid") == Fit::none);
}

TEST_CASE("a scenario is found by its sentence, its name, its protocols and what stands over it") {
  ScenarioCard card;
  card.about = {"Two clerks", "Dos dependientes"};
  card.name = "actors/children";
  card.protocols = {"actor-system"};
  const UserText heading{"Actors", "Actores"};
  CHECK(search_in(card, heading, "clerks").fit == Fit::phrase);
  CHECK(search_in(card, heading, "dependientes child system actores").fit == Fit::words);
  CHECK(search_in(card, heading, "clerks nodes").fit == Fit::none);
  CHECK(is_better(search_in(card, heading, "children"), search_in(card, heading, "clerks")));
}

TEST_CASE("the words of the field find a scenario that does not say them, in both languages") {
  const Registry registry = make_registry();
  const auto finds = [&](const char* typed, const char* name) {
    const auto card = read_card(kHome + "/" + name + ".json", name, registry);
    REQUIRE(card);
    return search_in(*card, UserText{}, typed).fit != Fit::none;
  };
  for (const char* typed : {"partición", "particion", "partition", "cerebro dividido", "split brain"})
    for (const char* name : {"netsplits/two-halves", "arena/3-2"}) {
      INFO(typed << " in " << name);
      CHECK(finds(typed, name));
    }
  CHECK(finds("event sourcing", "bank/3-2"));
  CHECK(finds("event sourcing", "sharding/5-persisted"));
  CHECK_FALSE(finds("event sourcing", "arena/3-2"));
  CHECK_FALSE(finds("cerebro dividido", "bank/new-node"));
}

TEST_CASE("a sentence begins with a capital, but a node keeps its name") {
  const Registry registry = make_registry();
  CHECK(read_card(kHome + "/arena/2-2.json", "", registry)->about.en.substr(0, 4) == "Four");
  const netsplit::tests::Folder folder;
  const std::string file =
      folder.file("pair.json", R"({"about": {"en": "b loses all messages of a", "es": ""},
    "length": "9s", "nodes": {"member": {"names": "a, b", "stack": ["heartbeat"]}}})");
  CHECK(read_card(file, "", registry)->about.en.substr(0, 2) == "b ");
}
