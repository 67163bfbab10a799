#include "sim/base/typed_signs.hpp"

#include <algorithm>
#include <iterator>

#include "sim/base/say.hpp"

namespace netsplit {
namespace {

constexpr Text kWritePlainSigns{"write \"{}\"", "escriba \"{}\""};

enum class Sign : std::uint8_t { dash, both_ways, arrow, dots, comma, bar };

struct TypesetSign {
  std::string_view text;
  Sign sign;
};

/// Long ones first: "<->" holds "->".
constexpr TypesetSign kTypesetSigns[] = {
    {"<-->", Sign::both_ways}, {"<->", Sign::both_ways}, {"<=>", Sign::both_ways}, {"-->", Sign::arrow},
    {"=>", Sign::arrow},       {"...", Sign::dots},      {"↔", Sign::both_ways},   {"⇔", Sign::both_ways},
    {"⟷", Sign::both_ways},    {"–>", Sign::arrow},      {"—>", Sign::arrow},      {"→", Sign::arrow},
    {"⇒", Sign::arrow},        {"⟶", Sign::arrow},       {"–", Sign::dash},        {"—", Sign::dash},
    {"−", Sign::dash},         {"‐", Sign::dash},        {"‑", Sign::dash},        {"…", Sign::dots},
    {"‥", Sign::dots},         {";", Sign::comma},       {"，", Sign::comma},      {"、", Sign::comma},
    {"│", Sign::bar},          {"¦", Sign::bar},         {"｜", Sign::bar}};

std::string_view plain_sign(Sign sign, Named named) {
  switch (sign) {
    case Sign::dash: return named == Named::nodes ? ".." : named == Named::links ? " - " : " | ";
    case Sign::both_ways: return named == Named::nodes ? ", " : named == Named::links ? " - " : " | ";
    case Sign::arrow: return named == Named::nodes ? ", " : " -> ";
    case Sign::dots: return "..";
    case Sign::comma: return ", ";
    case Sign::bar: return " | ";
  }
  return "";
}

}  // namespace

std::string with_plain_signs(std::string_view typed, Named named) {
  constexpr std::string_view kNoBreakSpace = "\u00a0";
  std::string spaced(typed), plain;
  // Where bars part the sides already, a dash belongs to one of them.
  const bool has_bar =
      std::any_of(std::begin(kTypesetSigns), std::end(kTypesetSigns),
                  [&](const TypesetSign& s) { return s.sign == Sign::bar && typed.contains(s.text); });
  if (named == Named::sides && (has_bar || typed.contains('|'))) named = Named::nodes;
  for (auto at = spaced.find(kNoBreakSpace); at != std::string::npos; at = spaced.find(kNoBreakSpace))
    spaced.replace(at, kNoBreakSpace.size(), " ");
  // Between nodes a hyphen with spaces is a dash.
  for (auto at = spaced.find(" - "); named == Named::nodes && at != std::string::npos;
       at = spaced.find(" - "))
    spaced.replace(at, 3, "–");
  std::string_view text = spaced;
  while (!text.empty()) {
    const auto* typeset = std::find_if(std::begin(kTypesetSigns), std::end(kTypesetSigns),
                                       [&](const TypesetSign& s) { return text.starts_with(s.text); });
    if (typeset == std::end(kTypesetSigns)) {
      plain += text.front();
      text.remove_prefix(1);
      continue;
    }
    // The plain sign brings its own spaces.
    while (plain.ends_with(' ')) plain.pop_back();
    plain += plain_sign(typeset->sign, named);
    text.remove_prefix(typeset->text.size());
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  }
  return plain;
}

void propose_plain_signs(TextError& error, std::string_view text, std::initializer_list<Named> meanings,
                         const std::function<bool(std::string_view)>& can_be_read) {
  constexpr std::size_t kLongest = 200;
  if (text.size() > kLongest) return;
  for (const Named named : meanings) {
    const std::string plain = with_plain_signs(text, named);
    if (plain == text || !can_be_read(plain)) continue;
    error.hint = say(kWritePlainSigns, plain);
    return;
  }
}

}  // namespace netsplit
