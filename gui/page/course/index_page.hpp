#pragma once
// The first page of a folder of lessons: each by its sentence and its picture, on the shelves of the course.

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/model/catalogue/start_list.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {

/// `address`: where the page of a scenario is, by its path. `are_live`: those pages run what their reader
/// changes. The page has a switch to the other language.
/// `earlier` is the start page that was there, or empty: what it leads to stays, if `is_there` says that of
/// its address.
std::string to_html(const std::vector<FilledShelf>& shelves,
                    const std::function<std::string(const ScenarioCard&)>& address, bool are_live,
                    Language language, std::string_view earlier = {},
                    const std::function<bool(const std::string&)>& is_there = {});

}  // namespace netsplit::gui
