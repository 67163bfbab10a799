#pragma once
// The index page of a folder of lessons. It shows each lesson's description and picture, grouped by shelf.

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/model/catalogue/start_list.hpp"
#include "gui/web/pages/page_json.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {

/// Returns the page, which has a language switch. `address` returns the URL of a scenario's page. `are_live`
/// means that those pages can run the reader's changes. `earlier` is the previous index page, or empty. Its
/// cards are kept if `is_there` returns true for their addresses.
std::string to_html(const std::vector<FilledShelf>& shelves,
                    const std::function<std::string(const ScenarioCard&)>& address, bool are_live,
                    Language language, std::string_view earlier = {},
                    const std::function<bool(const std::string&)>& is_there = {});

/// For cards.js.
void write_card(const ScenarioCard& card, const std::string& address, bool is_live, PageJson& out);

}  // namespace netsplit::gui
