#pragma once
// What is on the start page, in its order: scenarios opened of late, those of one's own folder, those of the
// course, and the rest by folder.

#include <atomic>
#include <functional>
#include <string>
#include <vector>

#include "gui/model/catalogue/scenario_card.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {

struct StartShelf {
  UserText title, says;
  struct Entry {
    std::string path, name;
  };
  std::vector<Entry> entries;
};

struct StartPlaces {
  /// The folder of shipped scenarios, and their names; may be empty.
  std::string home;
  std::vector<std::string> shipped;
  /// Paths, the last one that was opened first.
  std::vector<std::string> recent;
  /// Paths of files in the folder that the program was started in; some may be no scenarios.
  std::vector<std::string> here;
};

/// Without shelves that would be empty. Recent files that are gone are left out.
std::vector<StartShelf> start_shelves(const StartPlaces& places);

/// Those of this machine. `folder`: where the program was started.
StartPlaces start_places(const std::string& folder, std::vector<std::string> recent);

/// A shelf with its cards.
struct FilledShelf {
  UserText title, says;
  std::vector<ScenarioCard> cards;
};

/// Reads what is on the page and hands it over shelf by shelf, until another thread says `stops`. About a
/// millisecond for each scenario.
void read_shelves(const std::vector<StartShelf>& shelves, const std::atomic<bool>& stops,
                  const std::function<void(FilledShelf)>& heard);

}  // namespace netsplit::gui
