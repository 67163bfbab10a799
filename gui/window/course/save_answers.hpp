#pragma once
// The dialogs that save a student's answers as a CSV file.

#include <functional>
#include <string>

#include "gui/window/desk/desk.hpp"

class QWidget;

namespace netsplit::gui {

/// Makes the table for a student's name. It is called on another thread, and may throw BadInput.
using AnswerTableMaker = std::function<std::string(const std::string&, Language)>;

/// Asks for the student's name and for a file, writes the table, and confirms that. `stem` begins the
/// proposed name of the file.
void ask_to_save_answers(QWidget* parent, const Desk& desk, const std::string& stem,
                         AnswerTableMaker make_table, const std::string& student = {});

}  // namespace netsplit::gui
