#pragma once
// Node sets as people type or paste them, with the signs that node sets have.

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>

#include "sim/base/node_names.hpp"

namespace netsplit {

/// What a text is to name; it decides what a dash and an arrow stand for.
enum class Named : std::uint8_t { nodes, links, sides };

/// The text with plain signs for typeset ones: an ellipsis becomes "..", a semicolon a comma. "a – c" becomes
/// the nodes "a..c", the link "a - c" or the sides "a | c"; "a → c" the nodes "a, c" or the link "a -> c".
std::string with_plain_signs(std::string_view text, Named named);

/// Where the text can be read with plain signs, makes that text the hint of the error. The first meaning that
/// can be read counts.
void propose_plain_signs(TextError& error, std::string_view text, std::initializer_list<Named> meanings,
                         const std::function<bool(std::string_view)>& can_be_read);

/// What `parse` reads of the text; an error proposes plain signs as above.
template <class Parse>
auto parse_as_typed(std::string_view text, std::initializer_list<Named> meanings, Parse parse) {
  auto result = parse(text);
  if (!result)
    propose_plain_signs(result.error(), text, meanings,
                        [&](std::string_view plain) { return parse(plain).has_value(); });
  return result;
}

}  // namespace netsplit
