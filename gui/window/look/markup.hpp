#pragma once
// Sentences as rich text, with the names of nodes set off.

#include <QString>
#include <QUrl>

#include "gui/window/desk/desk.hpp"

namespace netsplit::gui {

/// Whatever else the sentence has in it stays text.
QString markup_of(const UserText& sentence, const Desk& desk);
/// What is explained, and the reasons as a numbered list.
QString markup_of(const Explanation& explanation, const Desk& desk);
/// Goes to a step of that markup, or shows its remedy. Returns false for any other link.
bool follow_answer_link(const QUrl& link, Desk& desk);

}  // namespace netsplit::gui
