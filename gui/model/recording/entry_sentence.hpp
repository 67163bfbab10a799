#pragma once
// Describes an entry of a recording in one sentence.

#include <string>

#include "gui/model/recording/recording.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {

/// Examples: "a sends beat #4 to b", "b receives beat #4 from a", "a's timer fires: …". For a mark, returns
/// the mark's own sentence. Node names are enclosed in markers (base/name_marks.hpp).
std::string happening(const Recording& recording, const Entry& entry, Language language);

}  // namespace netsplit::gui
