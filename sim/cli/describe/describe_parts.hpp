#pragma once
// What the pages of `describe` are put together from.

#include <fmt/format.h>

#include <string>

#include "sim/base/text.hpp"
#include "sim/check/claim_language.hpp"
#include "sim/cli/describe/field_words.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/scenario/language.hpp"

namespace netsplit::cli {

/// Nothing where there is no body.
inline std::string section(const Text& title, const std::string& body, Language language) {
  return body.empty() ? "" : fmt::format("\n{}\n{}", title.in(language), body);
}

template <class Items, class Row>
std::string rows_of(const Items& items, Row row) {
  Rows rows;
  for (const auto& item : items) rows.push_back(row(item));
  return table(rows);
}

/// Tells what can be written for a kind of value, without the marks that tables in Markdown need.
std::string kind_words(KeyKind kind, Language language);

/// How claims are written.
std::string claims_page(Language language);
/// How an expectation judges one.
std::string mode_page(const ExpectationMode& mode, Language language);

}  // namespace netsplit::cli
