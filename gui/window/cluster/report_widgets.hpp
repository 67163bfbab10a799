#pragma once
// Shows the panels of an inquiry. `review --json` and `replay --json` have them as the key `page`.
//
// A page has a `verdict`, `notes`, `fields`, `cards` and `folds`. A card is a row of panels, and a fold is a
// panel that opens. A panel has a `title`, and any of `lines` to copy, `steps`, `entries`, `bars`, `lanes`,
// `columns` with `rows`, and `notes`. A missing key is empty.

#include <QWidget>

#include <functional>
#include <span>

#include "gui/window/desk/desk.hpp"

namespace netsplit::gui::report {

/// Takes an object with a `scenario`.
using Watch = std::function<void(const Json& run)>;

QWidget* page_widget(const Json& page, const Desk& desk, const Watch& watch);
/// The lanes of an incident. A click or an arrow key chooses a dot, and shows its file and line.
QWidget* lanes_widget(const Json& panel, const Desk& desk);

std::span<const Json> list_at(const Json& object, std::string_view key);
std::string text_at(const Json& object, std::string_view key);
double number_at(const Json& object, std::string_view key);
bool flag_at(const Json& object, std::string_view key);

}  // namespace netsplit::gui::report
