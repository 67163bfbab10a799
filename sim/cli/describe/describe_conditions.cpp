// Prints the pages of `describe` on claims and expectations.

#include <algorithm>
#include <initializer_list>
#include <string_view>

#include "sim/cli/describe/describe_parts.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kDescribeClaims{
    "conditions: what an expectation says of the nodes, the messages and the clients of a run",
    "conditions: lo que una expectativa afirma de los nodos, los mensajes y los clientes de una ejecución"};
constexpr Text kDescribeModes{"How an expectation judges it", "Cómo la juzga una expectativa"};
constexpr Text kDescribeClaimsMore{
    "docs/guides/scenarios.md has examples, and docs/reference/conditions.md the rules.",
    "Hay más, con ejemplos, en docs/guides/scenarios.md (en inglés)."};
constexpr Text kDescribeDecided{"When it is decided", "Cuándo se decide"};
constexpr Text kDescribeHeld{"held", "se cumple"};
constexpr Text kDescribeFailed{"failed", "no se cumple"};
constexpr Text kDescribeWindow{"Its window; default: the whole run",
                               "Su ventana: toda la ejecución, si no se dice"};
constexpr Text kDescribeModeMore{
    "How conditions are written: netsplit describe conditions, and docs/guides/scenarios.md with examples.",
    "Cómo se escriben las condiciones: netsplit describe conditions, y docs/guides/scenarios.md con ejemplos (en inglés)."};

std::string form_rows(const ClaimForms& forms, Language language) {
  return rows_of(forms.forms, [&](const ClaimForm& form) {
    return std::vector<std::string>{std::string(form.written.in(language)),
                                    std::string(form.meaning.in(language))};
  });
}

std::string expectation_keys(std::initializer_list<std::string_view> words, Language language) {
  Rows rows;
  for (const KeyInfo& key : keys_of("expectation"))
    if (std::ranges::contains(words, key.word))
      rows.push_back({std::string(key.word),
                      fmt::format("{} ({})", key.help.in(language), kind_words(key.kind, language))});
  return table(rows);
}

}  // namespace

std::string kind_words(KeyKind kind, Language language) {
  std::string words(kind_help(kind).in(language));
  words.erase(std::remove_if(words.begin(), words.end(), [](char c) { return c == '`' || c == '\\'; }),
              words.end());
  return words;
}

std::string claims_page(Language language) {
  std::string page = fmt::format("{}\n", kDescribeClaims.in(language));
  for (const ClaimForms& forms : claim_forms())
    page += section(forms.title, form_rows(forms, language), language);
  page += section(kDescribeModes,
                  expectation_keys({"always", "never", "eventually", "finally", "at", "that"}, language),
                  language);
  return page + fmt::format("\n{}\n", kDescribeClaimsMore.in(language));
}

std::string mode_page(const ExpectationMode& mode, Language language) {
  const auto keys = keys_of("expectation");
  const auto key =
      std::find_if(keys.begin(), keys.end(), [&](const KeyInfo& k) { return k.word == mode.word; });
  std::string page = fmt::format("{}: {}\n\n  {}\n", mode.word, key->help.in(language), mode.example);
  page += section(kDescribeDecided,
                  table({{std::string(kDescribeHeld.in(language)), std::string(mode.held.in(language))},
                         {std::string(kDescribeFailed.in(language)), std::string(mode.failed.in(language))}}),
                  language);
  if (mode.has_window)
    page += section(kDescribeWindow, expectation_keys({"from", "until", "by", "within", "after"}, language),
                    language);
  return page + fmt::format("\n{}\n", kDescribeModeMore.in(language));
}

}  // namespace netsplit::cli
