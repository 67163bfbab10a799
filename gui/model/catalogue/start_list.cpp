#include "gui/model/catalogue/start_list.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include "gui/model/catalogue/shelves.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::gui {
namespace {

namespace fs = std::filesystem;

constexpr Text kRecent{"Recently opened", "Abiertos hace poco"};
constexpr Text kHere{"In this folder", "En esta carpeta"};

/// More files, or larger ones, in a folder that has not been made for scenarios are not looked at.
constexpr std::size_t kMostHere = 60;
constexpr std::uintmax_t kLargestHere = 1 << 20;  // bytes

UserText user_text(const Text& text) { return {std::string(text.en), std::string(text.es)}; }

bool is_there(const std::string& path) {
  std::error_code none;
  return fs::is_regular_file(path, none);
}

bool is_same(const fs::path& a, const fs::path& b) {
  std::error_code none;
  return fs::equivalent(a, b, none);
}

/// As short as it can be said from here.
std::string name_of_file(const std::string& path, const std::string& home) {
  std::error_code none;
  if (auto name = name_below(home, path)) return std::move(*name);
  const fs::path absolute = fs::absolute(path, none).lexically_normal();
  const std::string near = absolute.lexically_relative(fs::current_path(none)).generic_string();
  return near.empty() || near[0] == '.' ? absolute.string() : near;
}

void add_files(std::vector<std::string>& found, const fs::path& folder) {
  std::error_code none;
  for (fs::directory_iterator it(folder, none), end; !none && it != end; it.increment(none)) {
    std::error_code gone;
    if (it->path().extension() == ".json" && it->is_regular_file(gone) &&
        it->file_size(gone) <= kLargestHere && !gone)
      found.push_back(it->path().string());
  }
}

}  // namespace

std::vector<StartShelf> start_shelves(const StartPlaces& places) {
  std::vector<StartShelf> shelves;
  const auto add = [&](const UserText& title, const UserText& says, std::vector<StartShelf::Entry> entries) {
    if (!entries.empty()) shelves.push_back({title, says, std::move(entries)});
  };
  const auto add_paths = [&](const Text& title, const std::vector<std::string>& paths) {
    std::vector<StartShelf::Entry> entries;
    for (const std::string& path : paths)
      if (is_there(path)) entries.push_back({path, name_of_file(path, places.home)});
    add(user_text(title), {}, std::move(entries));
  };
  add_paths(kRecent, places.recent);
  add_paths(kHere, places.here);

  std::set<std::string> left(places.shipped.begin(), places.shipped.end());
  const auto entry = [&](const std::string& name) {
    return StartShelf::Entry{places.home + "/" + name + ".json", name};
  };
  for (const Shelf& shelf : taught_shelves()) {
    std::vector<StartShelf::Entry> entries;
    for (const std::string& name : shelf.scenarios)
      if (left.erase(name) != 0) entries.push_back(entry(name));
    add(user_text(shelf.title), user_text(shelf.says), std::move(entries));
  }
  std::map<std::string, std::vector<StartShelf::Entry>> folders;
  for (const std::string& name : left) folders[name.substr(0, name.find('/'))].push_back(entry(name));
  for (auto& [folder, entries] : folders) {
    const Text title = title_of_folder(folder);
    add(title.empty() ? UserText{folder, folder} : user_text(title), {}, std::move(entries));
  }
  return shelves;
}

StartPlaces start_places(const std::string& folder, std::vector<std::string> recent) {
  StartPlaces places{shipped_scenarios().value_or(""), shipped_scenario_names(), std::move(recent), {}};
  // Shipped ones have their own shelves.
  for (const fs::path& here : {fs::path(folder), fs::path(folder) / "scenarios"})
    if (places.home.empty() || !is_same(here, places.home)) add_files(places.here, here);
  std::sort(places.here.begin(), places.here.end());
  places.here.resize(std::min(places.here.size(), kMostHere));
  return places;
}

void read_shelves(const std::vector<StartShelf>& shelves, const std::atomic<bool>& stops,
                  const std::function<void(FilledShelf)>& heard) {
  const Registry registry = make_registry();
  for (const StartShelf& shelf : shelves) {
    FilledShelf filled{shelf.title, shelf.says, {}};
    for (const StartShelf::Entry& entry : shelf.entries) {
      if (stops) return;
      if (auto card = read_card(entry.path, entry.name, registry)) filled.cards.push_back(std::move(*card));
    }
    if (!filled.cards.empty()) heard(std::move(filled));
  }
}

}  // namespace netsplit::gui
