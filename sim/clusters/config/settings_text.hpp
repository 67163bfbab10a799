#pragma once
// Lists what netsplit has read from settings files, and what it has left out.

#include <string>
#include <vector>

#include "sim/clusters/config/settings.hpp"
#include "sim/scenario/json.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit::config {

/// "application.conf:12"
std::string place_text(const Origin& origin);

/// Adds an empty line, a heading and a list. Adds nothing for an empty list.
void add_list(TextPage& page, std::string_view heading, const std::vector<std::string>& items);
/// Adds the lists "Files", "Not understood", "Without effect", "Read" and "Not modelled".
void add_key_lists(TextPage& page, const Settings& settings, Language language);
/// The same as headings with their items.
using KeyLists = std::vector<std::pair<std::string, std::vector<std::string>>>;
KeyLists key_lists(const Settings& settings, Language language);

std::vector<std::string> texts_in(const std::vector<UserText>& texts, Language language);
inline constexpr Text kAssumedHeading{"Assumed", "Supuestos"};

Json to_json(const Settings& settings, Language language);

/// The modelled values and the names of known keys, for a link. It names no host, and only the file that the
/// steps need.
Json modelled_values(const Settings& settings);
/// The reverse. The protocols check the values later. Throws BadInput.
Settings settings_from_values(const Json& values);

}  // namespace netsplit::config
