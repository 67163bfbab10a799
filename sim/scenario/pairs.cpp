#include "sim/scenario/pairs.hpp"

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/base/typed_signs.hpp"
#include "sim/scenario/problem.hpp"

#include <algorithm>
#include <optional>
#include <vector>

namespace netsplit {
namespace {

constexpr Text kPairsWantLinks{"write a - b, a -> b, or a node set for all its links",
                               "escriba a - b, a -> b, o un conjunto de nodos para todos sus enlaces"};
constexpr Text kPairsWantSides{"write two sides: a..b | c..e, or a..b | rest",
                               "escriba dos lados: a..b | c..e, o a..b | rest"};
constexpr Text kPairsWantBetween{"write a - b or a -> b", "escriba a - b o a -> b"};
constexpr Text kPairsMayOverlap{"both of these sides may draw {}", "los dos lados pueden sortear {}"};
constexpr Text kPairsOverlap{"{} is on two sides", "{} está en dos lados"};
constexpr Text kPairsOverlapHint{"use \"rest\" for the nodes that the other sides do not draw",
                                 "use \"rest\" para los nodos que los otros lados no sortean"};
constexpr Text kPairsRestTwice{"only one side can be \"rest\"", "solo un lado puede ser \"rest\""};
constexpr Text kPairsRestEmpty{"no node is left for \"rest\"", "no queda ningún nodo para \"rest\""};
constexpr Text kPairsOneSide{"this names only one side", "esto nombra un solo lado"};
constexpr Text kPairsMixed{"\"{}\" and \"{}\" cannot be mixed", "\"{}\" y \"{}\" no se pueden mezclar"};
constexpr Text kPairsFormRefused{"\"{}\" is not allowed here", "\"{}\" no se admite aquí"};
constexpr Text kPairsTwoOnly{"\"{}\" joins two sets, not more", "\"{}\" une dos conjuntos, no más"};
constexpr Text kPairsTooManySides{"there are more than {} sides", "hay más de {} lados"};
constexpr Text kPairsSideEmpty{"this side is empty", "este lado está vacío"};

struct Operator {
  Pairs::Kind kind;
  std::size_t offset;
  std::size_t length;
};

/// A division into more sides than this is not a netsplit any more, and would cost their square.
constexpr std::size_t kMostSides = 256;

bool is_of_a_name(std::string_view text, std::size_t i) {
  if (i >= text.size()) return false;
  const char c = text[i];
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

/// The operators outside braces, in order. A hyphen between the characters of a name is none.
std::vector<Operator> operators_of(std::string_view text) {
  std::vector<Operator> found;
  int depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '{') ++depth;
    if (text[i] == '}') --depth;
    if (depth > 0) continue;
    const bool within_name = is_of_a_name(text, i - 1) && is_of_a_name(text, i + 1);
    if (text[i] == '|') {
      found.push_back(Operator{Pairs::Kind::sides, i, 1});
    } else if (text.substr(i, 2) == "->") {
      found.push_back(Operator{Pairs::Kind::one_way, i++, 2});
    } else if (text[i] == '-' && !within_name) {
      found.push_back(Operator{Pairs::Kind::between, i, 1});
    }
  }
  return found;
}

std::string_view word_of_kind(Pairs::Kind kind) {
  return kind == Pairs::Kind::sides ? "|" : kind == Pairs::Kind::one_way ? "->" : "-";
}

bool is_allowed(Pairs::Kind kind, const PairForms& forms) {
  return kind == Pairs::Kind::sides     ? forms.sides
         : kind == Pairs::Kind::one_way ? forms.one_way
                                        : forms.between;
}

/// Tells what may be written, for hints.
UserText expected(const PairForms& forms) {
  if (forms.nodes) return say(kPairsWantLinks);
  return say(forms.sides ? kPairsWantSides : kPairsWantBetween);
}

/// Names some of the first node that two sides share.
std::optional<TextError> overlap(const std::vector<NodeSelection>& sides,
                                 const std::vector<std::size_t>& offsets, const NodeNames& names,
                                 bool one_set_twice) {
  NodeRanges before;
  for (std::size_t i = 0; i < sides.size(); ++i) {
    const NodeSelection named = [&] {  // `rest` and states yield to the others
      NodeSelection without = sides[i];
      without.terms.erase(
          std::remove_if(
              without.terms.begin(), without.terms.end(),
              [](const auto& t) { return t.kind == NodeSelection::Term::Kind::rest || !t.state.empty(); }),
          without.terms.end());
      return without;
    }();
    const NodeRanges reach = named.reach();
    const NodeRanges shared = ranges_intersection(before, reach);
    if (!shared.empty() && !sides[i].has_states() &&
        !(one_set_twice && i == 1 && sides[0].text == sides[1].text)) {
      const bool drawn = std::any_of(sides.begin(), sides.end(), [](const auto& s) { return s.is_drawn(); });
      const std::string name = shown(names.name_of(shared.front().first));
      return TextError{offsets[i], say(drawn ? kPairsMayOverlap : kPairsOverlap, name),
                       drawn ? say(kPairsOverlapHint) : UserText{}};
    }
    before = ranges_union(before, reach);
  }
  return {};
}

std::optional<TextError> check_rest(const std::vector<NodeSelection>& sides,
                                    const std::vector<std::size_t>& offsets, const NodeNames& names) {
  NodeRanges sure;
  bool any_drawn = false, seen = false;
  for (const NodeSelection& side : sides) {
    any_drawn = any_drawn || side.is_drawn();
    for (const auto& term : side.terms) {
      if (term.kind == NodeSelection::Term::Kind::all_of) sure = ranges_union(sure, term.pool);
    }
  }
  for (std::size_t i = 0; i < sides.size(); ++i) {
    if (!sides[i].has_rest()) continue;
    if (seen) return TextError{offsets[i], say(kPairsRestTwice), {}};
    seen = true;
    const bool alone = sides[i].terms.size() == 1;
    if (alone && !any_drawn && size_of(sure) == names.size()) {
      return TextError{offsets[i], say(kPairsRestEmpty), {}};
    }
  }
  return {};
}

PairsOrError pairs_in(std::string_view text, const NodeNames& names, PairForms forms) {
  const auto operators = operators_of(text);
  Pairs pairs;
  pairs.text = std::string(text);
  if (operators.empty() && forms.nodes) {
    auto nodes = parse_selection(text, names, Rest::refused, forms.states);
    if (!nodes) return std::unexpected(nodes.error());
    pairs.kind = Pairs::Kind::between;
    pairs.sides = {std::move(nodes).value(), select(names.all(), "all")};
    return pairs;
  }
  if (operators.empty()) {
    // A wrong name is the nearer fault.
    auto nodes = parse_selection(text, names, Rest::allowed, forms.states);
    if (!nodes) return std::unexpected(nodes.error());
    return std::unexpected(TextError{0, say(kPairsOneSide), expected(forms)});
  }
  pairs.kind = operators.front().kind;
  const auto bad = std::find_if(operators.begin(), operators.end(), [&](const Operator& op) {
    return op.kind != pairs.kind || !is_allowed(op.kind, forms);
  });
  if (bad != operators.end()) {
    const bool mixed = is_allowed(bad->kind, forms);
    return std::unexpected(TextError{bad->offset,
                                     mixed
                                         ? say(kPairsMixed, word_of_kind(pairs.kind), word_of_kind(bad->kind))
                                         : say(kPairsFormRefused, word_of_kind(bad->kind)),
                                     mixed ? UserText{} : expected(forms)});
  }
  if (pairs.kind != Pairs::Kind::sides && operators.size() > 1) {
    return std::unexpected(TextError{operators[1].offset, say(kPairsTwoOnly, word_of_kind(pairs.kind)), {}});
  }
  if (operators.size() >= kMostSides) {
    return std::unexpected(
        TextError{operators[kMostSides - 1].offset, say(kPairsTooManySides, kMostSides), {}});
  }
  std::vector<std::size_t> offsets;
  std::size_t begin = 0;
  for (std::size_t i = 0; i <= operators.size(); ++i) {
    const std::size_t end = i < operators.size() ? operators[i].offset : text.size();
    auto side = parse_selection(text.substr(begin, end - begin), names, Rest::allowed, forms.states);
    if (!side) {
      side.error().offset += begin;
      return std::unexpected(side.error());
    }
    if (side.value().terms.empty()) return std::unexpected(TextError{begin, say(kPairsSideEmpty), {}});
    pairs.sides.push_back(std::move(side).value());
    offsets.push_back(begin +
                      std::min(text.substr(begin, end - begin).find_first_not_of(" \t"), end - begin));
    if (i < operators.size()) begin = end + operators[i].length;
  }
  if (auto error = overlap(pairs.sides, offsets, names, pairs.kind != Pairs::Kind::sides))
    return std::unexpected(*error);
  if (auto error = check_rest(pairs.sides, offsets, names)) return std::unexpected(*error);
  return pairs;
}

}  // namespace

PairsOrError parse_pairs(std::string_view text, const NodeNames& names, PairForms forms) {
  // A dash is a link, or stands between two sides.
  return parse_as_typed(text, {Named::links, Named::sides},
                        [&](std::string_view typed) { return pairs_in(typed, names, forms); });
}

bool matches_some_link(const Pairs& pairs) {
  for (std::size_t i = 0; i < pairs.sides.size(); ++i) {
    for (std::size_t j = i + 1; j < pairs.sides.size(); ++j) {
      const NodeRanges a = pairs.sides[i].reach(), b = pairs.sides[j].reach();
      if (!a.empty() && !b.empty() && (size_of(a) > 1 || size_of(b) > 1 || a != b)) return true;
    }
  }
  return false;
}

}  // namespace netsplit
