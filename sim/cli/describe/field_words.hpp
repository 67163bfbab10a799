#pragma once
// Declared fields in words: type, default, range, as --help-like tables show them.

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/shell/terminal.hpp"
#include "sim/node/registry.hpp"

namespace netsplit::cli {

/// A table as text: columns as wide as their widest cell, two spaces apart; the last one is wrapped to the
/// width.
using Rows = std::vector<std::vector<std::string>>;
std::string table(const Rows& rows, std::size_t indent = 2, std::size_t width = kPageWidth);

/// "a time", "one of all, ring".
std::string type_words(const FieldInfo& field, Language language);
/// As a scenario writes it: "350ms", "logistic", "{a, b}".
std::string value_words(const FieldInfo& field, const FieldValue& value);
/// "1us or more", "0 to 1", or empty.
std::string range_words(const FieldInfo& field, Language language);

/// Gives the value of a field, by its position, once that alternative is chosen and nothing in it is said.
using Alternatives = std::function<FieldValue(std::size_t field, std::size_t alternative)>;

/// Name, default and meaning of what an alternative takes.
std::string alternative_table(const ChoiceInfo& choice, const FieldValue& chosen, Language language);

/// Name, default, what it is, and the same of what an alternative takes. Defaults are read from `defaults`, a
/// struct that declared the fields; without it they are left out, and without `chosen` those of alternatives.
std::string field_table(const std::vector<FieldInfo>& fields, const void* defaults, Language language,
                        const Alternatives& chosen = {});

}  // namespace netsplit::cli
