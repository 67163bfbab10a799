#pragma once
// The corrections of shipped exercises that can change the points of a released key.
// docs/trust/compatibility.md has the same list.

#include "sim/grading/key.hpp"

namespace netsplit::grading {

/// Empty unless the lesson's exercise is a shipped one that a release has corrected.
UserText correction_of(const course::Lesson& lesson, const Key::Lesson& assigned);

}  // namespace netsplit::grading
