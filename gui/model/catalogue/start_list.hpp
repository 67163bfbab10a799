#pragma once
// Lists the scenarios of the start page in this order: recent files, the current folder, the course, and the
// rest by folder.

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
  /// Paths, the most recently opened first.
  std::vector<std::string> recent;
  /// Paths of files in the folder where the program was started. Some may not be scenarios.
  std::vector<std::string> here;
};

/// Omits empty shelves, and recent files that no longer exist.
std::vector<StartShelf> start_shelves(const StartPlaces& places);

/// Finds the scenario files on this machine. `folder` is where the program was started.
StartPlaces start_places(const std::string& folder, std::vector<std::string> recent);

/// A shelf with its cards.
struct FilledShelf {
  UserText title, says;
  std::vector<ScenarioCard> cards;
};

/// Reads the cards and passes each shelf to `heard`. Returns early when another thread sets `stops`. Takes
/// about a millisecond per scenario.
void read_shelves(const std::vector<StartShelf>& shelves, const std::atomic<bool>& stops,
                  const std::function<void(FilledShelf)>& heard);

}  // namespace netsplit::gui
