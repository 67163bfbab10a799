#include "sim/check/advice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/check/lexer.hpp"
#include "sim/check/lookup.hpp"
#include "sim/check/sentences.hpp"

namespace netsplit {
namespace {

using Kind = ClaimToken::Kind;

constexpr Text kMoreThanShare{"write \"at least {0}\", or \"not at most {0}\" if {0} is not enough",
                              "escriba \"at least {0}\", o \"not at most {0}\" si no basta con el {0} justo"};
constexpr Text kLessThanShare{
    "write \"at most {0}\", or \"not at least {0}\" if {0} is too many",
    "escriba \"at most {0}\", o \"not at least {0}\" si el {0} justo ya es demasiado"};

ClaimToken after(std::string_view claim, const ClaimToken& token) {
  return next_token(claim, token.offset + token.text.size());
}
bool is_joint(const ClaimToken& token) {
  return token.kind == Kind::word && (token.text == "and" || token.text == "or");
}

bool names_nodes(std::string_view text, const NodeNames& names) {
  return parse_selection(text, names).has_value();
}

std::optional<std::uint32_t> whole(std::string_view text) {
  const auto number = parse_number<std::uint32_t>(text);
  return number < 1'000'000'000U ? number : std::nullopt;
}

/// "at least 6" for "> 5"; empty for what no count says.
std::string counter_for(std::string_view op, std::uint32_t number) {
  if (op == "==") return fmt::format("exactly {}", number);
  if (op == "!=") return fmt::format("not exactly {}", number);
  if (op == ">=") return fmt::format("at least {}", number);
  if (op == "<=") return fmt::format("at most {}", number);
  if (op == ">") return fmt::format("at least {}", number + 1);
  return number > 0 ? fmt::format("at most {}", number - 1) : std::string();
}

}  // namespace

std::string percentage_of(std::string_view number) {
  if (number.substr(0, 2) != "0.") return {};
  const auto read = parse_quantity(number, {.wanted = Unit::proportion});
  return !read ? read.error().suggestion : std::string();
}

UserText advise_count(std::string_view claim, std::size_t inside, const NodeNames& names) {
  std::string_view nodes, fact = "up";
  ClaimToken token = next_token(claim, inside);
  for (; token.kind != Kind::close; token = after(claim, token)) {
    if (token.kind == Kind::end || token.kind == Kind::open) return {};
    const std::string_view before = trimmed(claim.substr(inside, token.offset - inside));
    const std::size_t behind = token.offset + token.text.size();
    const std::string_view rest = claim.substr(behind, claim.find(')', behind) - behind);
    if (!nodes.empty()) continue;
    if (token.kind == Kind::colon) {
      nodes = before;
      fact = trimmed(rest);
    } else if (token.text == "of" && !before.empty() && names_nodes(rest, names)) {
      nodes = trimmed(rest);
      fact = before;
    }
  }
  if (nodes.empty()) nodes = trimmed(claim.substr(inside, token.offset - inside));
  const ClaimToken op = after(claim, token);
  const auto number = whole(after(claim, op).text);
  if (op.kind != Kind::op || !number || !names_nodes(nodes, names)) return {};
  const std::string counter = counter_for(op.text, *number);
  if (counter.empty()) return {};
  return say(sentence::claim_write, in_quotes(fmt::format("{} of {}: {}", counter, nodes, fact)));
}

UserText advise_colon(std::string_view claim, std::size_t begin, std::size_t nodes, const NodeNames& names) {
  std::size_t end = 0;
  for (ClaimToken token = next_token(claim, nodes);
       token.kind != Kind::end && token.kind != Kind::op && token.kind != Kind::close;
       token = after(claim, token)) {
    const std::size_t behind = token.offset + token.text.size();
    if (names_nodes(claim.substr(nodes, behind - nodes), names)) end = behind;
  }
  if (end == 0) return {};
  std::string_view fact = claim.substr(end);
  if (!fact.contains('(')) fact = fact.substr(0, fact.find(')'));
  fact = trimmed(fact);
  return say(sentence::claim_write, in_quotes(fmt::format("{}: {}", claim.substr(begin, end - begin),
                                                          fact.empty() ? std::string_view("up") : fact)));
}

UserText advise_bound(bool is_more, std::string_view number) {
  if (const auto count = whole(number)) {
    const std::string counter = counter_for(is_more ? ">" : "<", *count);
    return counter.empty() ? UserText{} : say(sentence::claim_write, in_quotes(counter));
  }
  const std::string share = !number.contains('%') ? percentage_of(number) : std::string(number);
  return share.empty() ? UserText{} : say(is_more ? kMoreThanShare : kLessThanShare, share);
}

bool nodes_and_colon(std::string_view claim, std::size_t from) {
  ClaimToken token = next_token(claim, from);
  while (token.kind == Kind::word || token.kind == Kind::nodes || token.kind == Kind::number ||
         token.text == ",") {
    if (is_joint(token)) return false;
    token = after(claim, token);
  }
  return token.kind == Kind::colon;
}

std::string_view unquoted(std::string_view claim, std::size_t mark) {
  constexpr std::array<std::string_view, 5> kMarks = {"\"", "'", "“", "‘", "«"};
  const ClaimToken open = next_token(claim, mark);
  if (!std::ranges::contains(kMarks, open.text)) return {};
  const ClaimToken word = after(claim, open);
  return word.kind == Kind::word ? word.text : std::string_view();
}

}  // namespace netsplit
