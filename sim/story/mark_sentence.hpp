#pragma once
// Sentences about a mark.

#include "sim/base/text.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/story/story.hpp"

namespace netsplit {

/// Fills the placeholders of a sentence (a Text or a UserText) with the mark's node and fields.
template <class Sentence>
UserText filled(const Sentence& says, const ToldMark& mark, const Blueprint& blueprint) {
  const auto in = [&](Language language) {
    return fill(says.in(language), name_in_sentence(mark.node, blueprint, language), mark.fields, blueprint,
                language);
  };
  return {in(Language::english), in(Language::spanish)};
}

}  // namespace netsplit
