#pragma once
// Puts the display names of a scenario's nodes and data into the texts of a course.

#include "sim/base/text.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::course {

/// with_display_words() in both languages.
inline UserText with_display_names(const UserText& text, const DisplayWords& words) {
  return {with_display_words(text.in(Language::english), words, Language::english),
          with_display_words(text.in(Language::spanish), words, Language::spanish)};
}

}  // namespace netsplit::course
