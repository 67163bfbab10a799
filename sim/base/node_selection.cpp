#include "sim/base/node_names.hpp"

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/base/selection_pieces.hpp"
#include "sim/base/text.hpp"
#include "sim/base/typed_signs.hpp"

#include <algorithm>
#include <expected>
#include <utility>

#include "sim/base/parse_number.hpp"

namespace netsplit {
namespace {

constexpr Text kNodesEmpty{"no node is named", "no se nombra ningún nodo"};
constexpr Text kNodesEmptyHint{"write a node (a), a range (a..c), a group or all",
                               "escriba un nodo (a), un intervalo (a..c), un grupo o all"};
constexpr Text kNodesUnexpected{"{} is not allowed here", "{} no se admite aquí"};
constexpr Text kNodesUnexpectedHint{"separate nodes with commas, and sides with |",
                                    "separe los nodos con comas y los lados con |"};
constexpr Text kNodesNamesHint{"write names with commas between them, or a range: n1..n5",
                               "escriba nombres separados por comas, o un intervalo: n1..n5"};
constexpr Text kNodesButEmpty{"\"but\" leaves out every node", "\"but\" excluye todos los nodos"};
constexpr Text kNodesTooScattered{"this set has too many separate nodes",
                                  "este conjunto tiene demasiados nodos sueltos"};
constexpr Text kNodesDrawInDraw{"a draw cannot be made from another draw",
                                "no se puede sortear de otro sorteo"};
constexpr Text kNodesDrawInDrawHint{"put the first one in braces: {{any 1 of a..c}}, any 1 of d..f",
                                    "ponga el primero entre llaves: {{any 1 of a..c}}, any 1 of d..f"};
constexpr Text kNodesCommaBeforeBut{"remove the comma before \"but\"", "quite la coma delante de \"but\""};
constexpr Text kNodesExpected{"expected {0}, found {1}", "se esperaba {0}, se encontró {1}"};
constexpr Text kNodesWantName{"a node, a group, a range or a draw",
                              "un nodo, un grupo, un intervalo o un sorteo"};
constexpr Text kNodesFoundEnd{"the end of the text", "el final del texto"};
constexpr Text kNodesRestAlone{"\"rest\" needs another side, as in a..b | rest",
                               "\"rest\" necesita otro lado, como en a..b | rest"};
constexpr Text kNodesRestDrawn{"\"rest\" cannot be used with \"any\" or \"but\"",
                               "\"rest\" no se puede usar con \"any\" ni \"but\""};
constexpr Text kNodesNeedsName{"\"{}\" needs a name after it", "\"{}\" necesita un nombre detrás"};
constexpr Text kNodesNoSuchZone{"no group is in the zone {}", "ningún grupo está en la zona {}"};
constexpr Text kNodesNoSuchHost{"no group is on the host {}", "ningún grupo está en la máquina {}"};
constexpr Text kNodesNoSuchRole{"no group has the role {}", "ningún grupo tiene el rol {}"};
constexpr Text kNodesDidYouMean{"did you mean {}?", "¿quiso decir {}?"};
constexpr Text kNodesNotARange{"{0}..{1} is not a range", "{0}..{1} no es un intervalo"};
constexpr Text kNodesNotARangeHint{"a range goes up by its last letter (a..e) or its number (n1..n9)",
                                   "un intervalo sube por su última letra (a..e) o su número (n1..n9)"};
constexpr Text kNodesNoSuchInRange{"this range would contain {0}, but there is no such node",
                                   "este intervalo contendría {0}, pero no existe ese nodo"};
constexpr Text kNodesNoSuchName{"there is no node or group {}", "no hay ningún nodo ni grupo {}"};
constexpr Text kNodesRangeOrLink{
    "write \"{0} - {1}\" for a link, or \"{0}..{1}\" for a range of nodes",
    "escriba \"{0} - {1}\" para un enlace, o \"{0}..{1}\" para un intervalo de nodos"};
constexpr Text kNodesAre{"the nodes are {}", "los nodos son {}"};
constexpr Text kNodesWrite{"write {}", "escriba {}"};
constexpr Text kNodesTooDeep{"braces are nested too deeply", "hay demasiadas llaves anidadas"};
constexpr Text kNodesButInBraces{"\"any\" after \"but\" cannot be in braces",
                                 "\"any\" tras \"but\" no puede ir entre llaves"};
constexpr Text kNodesMoreThanThereAre{"{0} nodes cannot be drawn from {1}",
                                      "no se pueden sortear {0} nodos de {1}"};
constexpr Text kNodesShareNone{"{0} of {1} is less than one node", "{0} de {1} es menos de un nodo"};
constexpr Text kNodesWantNumber{"a whole number from 1, or \"of\"", "un número entero desde 1, o \"of\""};
constexpr Text kNodesShareTooLarge{"{} is more than all nodes", "{} es más que todos los nodos"};
constexpr Text kNodesNotAName{"{} is not a name", "{} no es un nombre"};
constexpr Text kNodesNotANameHint{
    "a name begins with a letter and contains only letters (a to z), digits, - and _",
    "un nombre empieza por letra y solo contiene letras (a-z, sin tildes ni ñ), cifras, - y _"};
constexpr Text kNodesReserved{"{} has a meaning in the language of scenarios",
                              "{} tiene un significado en el lenguaje de los escenarios"};
constexpr Text kNodesReservedHint{"choose another name", "elija otro nombre"};
constexpr Text kNodesTooManyNames{"only {} more {0:node|nodes} may be named",
                                  "solo se pueden nombrar {} {0:nodo|nodos} más"};

constexpr Text kNodesStateRefused{
    "only the nodes on which a step acts can be chosen by their state",
    "solo los nodos sobre los que actúa un paso se pueden elegir por su estado"};
constexpr Text kNodesStateHint{"to choose nodes by their state, write: any 1 of GROUP that is STATE",
                               "para elegir nodos por su estado, escriba: any 1 of GRUPO that is ESTADO"};
constexpr Text kNodesNoState{"a state is missing", "falta un estado"};

using selection_pieces::Piece;
using selection_pieces::Pieces;
using Term = NodeSelection::Term;

constexpr std::size_t kDeepest = 32;
/// Separate ranges that one text may name: bounds the memory that a hostile one takes.
constexpr std::size_t kMostRanges = std::size_t{1} << 20U;
constexpr std::int64_t kOne = 1'000'000'000'000;

std::string in_quotes(std::string_view text) { return fmt::format("\"{}\"", text); }

/// What selects nodes by where they are or what they do: "zone west".
struct NodeLabel {
  std::string_view word;
  const NodeRanges* (NodeNames::*nodes)(std::string_view) const;
  std::optional<std::string> (NodeNames::*nearest)(std::string_view) const;
  Text unknown;
};
constexpr NodeLabel kNodeLabels[] = {{"host", &NodeNames::host, &NodeNames::nearest_host, kNodesNoSuchHost},
                                     {"zone", &NodeNames::zone, &NodeNames::nearest_zone, kNodesNoSuchZone},
                                     {"role", &NodeNames::role, &NodeNames::nearest_role, kNodesNoSuchRole}};

/// The terms of a list together: fixed nodes in one, and the draws.
struct Terms {
  NodeRanges fixed;
  std::vector<Term> draws;
  bool rest = false;

  void append_to(std::vector<Term>& terms) && {
    if (!fixed.empty()) terms.push_back(Term{Term::Kind::all_of, normal(std::move(fixed)), 0, 0});
    for (Term& draw : draws) terms.push_back(std::move(draw));
  }
};

class Parser {
 public:
  Parser(std::string_view text, const NodeNames& names, Rest rest, States states)
      : pieces_(text), names_(names), rest_(rest), states_(states) {}

  SelectionOrError parse() {
    if (pieces_.here().text.empty())
      return std::unexpected(TextError{0, say(kNodesEmpty), say(kNodesEmptyHint)});
    NodeSelection selection;
    Terms named = list(In::selection);
    Terms but;
    const std::size_t but_at = pieces_.here().offset;
    if (!error_ && pieces_.take("but")) but = list(In::but);
    if (!error_ && !pieces_.here().text.empty()) {
      const Piece& here = pieces_.here();
      const bool means_state =
          states_ == States::allowed &&
          (here.is("where") || here.is("which") || here.is("who") || here.is("is") || here.is("that"));
      fail(here, say(kNodesUnexpected, in_quotes(here.text)),
           say(means_state ? kNodesStateHint : kNodesUnexpectedHint));
    }
    if (error_) return std::unexpected(*error_);
    if (but.draws.empty() && named.draws.empty() && !named.rest) {
      const bool some = !named.fixed.empty();
      named.fixed = ranges_difference(normal(std::move(named.fixed)), normal(std::exchange(but.fixed, {})));
      if (some && named.fixed.empty()) return std::unexpected(TextError{but_at, say(kNodesButEmpty), {}});
    }
    std::move(named).append_to(selection.terms);
    if (named.rest) selection.terms.push_back(Term{Term::Kind::rest, names_.all(), 0, 0});
    std::move(but).append_to(selection.but);
    return selection;
  }

 private:
  enum class In { selection, but, pool };

  void fail(const Piece& piece, UserText message, UserText hint = {}) {
    if (!error_) error_ = TextError{piece.offset, std::move(message), std::move(hint)};
  }

  bool at_draw(const Piece& piece) const { return piece.is("any") || piece.is_percentage(); }

  Terms list(In in) {
    Terms terms;
    do {
      term(terms, in);
      if (!error_ && in != In::pool && pieces_.here().is("that") && !terms.fixed.empty()) {
        terms.draws.push_back({.pool = normal(std::exchange(terms.fixed, {}))});
        state(terms.draws.back());
      }
      // A draw ends where the next one begins.
      if (in == In::pool && pieces_.here().is(",") && at_draw(pieces_.ahead())) break;
    } while (!error_ && pieces_.take(","));
    return terms;
  }

  /// Reads "that is leader" or "that are not leader".
  void state(Term& term) {
    const Piece that = pieces_.take();
    if (states_ == States::refused) return fail(that, say(kNodesStateRefused));
    const bool has_verb = pieces_.take("is") || pieces_.take("are");
    term.is_negated = pieces_.take("not");
    if (pieces_.ahead().is_word() && (pieces_.here().is("a") || pieces_.here().is("the"))) pieces_.take();
    if (!has_verb || !pieces_.here().is_word()) return fail(that, say(kNodesNoState), say(kNodesStateHint));
    term.state = pieces_.take().text;
  }

  void trigger(Terms& terms, In in) {
    const Piece that = pieces_.take();
    const Piece field = pieces_.take();
    if (states_ == States::refused) return fail(that, say(kNodesStateRefused));
    if (in == In::pool)
      return fail(that, say(kNodesUnexpected, in_quotes("that " + std::string(field.text))));
    terms.draws.push_back({.pool = names_.all(),
                           .state = std::string(NodeSelection::kTrigger),
                           .mark_field = field.is("node") ? "" : std::string(field.text)});
  }

  /// "that node", or a field of the mark: "that peer". A node may be called "that".
  bool at_trigger(const Piece& piece) const {
    if (!piece.is("that") || !pieces_.ahead().is_word()) return false;
    return pieces_.ahead().is("node") || (!names_.find("that") && names_.group("that") == nullptr &&
                                          !pieces_.ahead().is("is") && !pieces_.ahead().is("are"));
  }

  void add(Terms& terms, const NodeRanges& nodes, const Piece& piece) {
    terms.fixed.insert(terms.fixed.end(), nodes.begin(), nodes.end());
    if (terms.fixed.size() <= kMostRanges) return;
    terms.fixed = normal(std::move(terms.fixed));
    if (terms.fixed.size() > kMostRanges / 2) fail(piece, say(kNodesTooScattered));
  }

  void term(Terms& terms, In in) {
    const Piece& piece = pieces_.here();
    if (at_draw(piece)) {
      if (in == In::pool) return fail(piece, say(kNodesDrawInDraw), say(kNodesDrawInDrawHint));
      return draw(terms);
    }
    if (at_trigger(piece)) return trigger(terms, in);
    if (piece.is("{")) return braces(terms, in);
    if (piece.is("rest")) return the_rest(terms, in);
    if (piece.is("all")) return add(terms, names_.all(), pieces_.take());
    if (const NodeLabel* label = label_of(piece)) return labelled(terms, *label);
    if (piece.is("but")) return fail(piece, say(kNodesCommaBeforeBut));
    if (piece.is_word()) return name_or_range(terms);
    fail(piece, say(kNodesExpected, kNodesWantName,
                    piece.text.empty() ? say(kNodesFoundEnd) : say(Text{"{}", "{}"}, in_quotes(piece.text))));
  }

  void the_rest(Terms& terms, In in) {
    const Piece piece = pieces_.take();
    if (rest_ == Rest::refused) return fail(piece, say(kNodesRestAlone));
    if (in != In::selection || depth_ > 0) return fail(piece, say(kNodesRestDrawn));
    terms.rest = true;
  }

  /// Null if the piece is none. "host" came later than files in which a node has it as its name.
  const NodeLabel* label_of(const Piece& piece) const {
    if (piece.is("host") && (names_.find("host") || names_.group("host") != nullptr)) return nullptr;
    for (const NodeLabel& label : kNodeLabels)
      if (piece.is(label.word)) return &label;
    return nullptr;
  }

  void labelled(Terms& terms, const NodeLabel& label) {
    const Piece word = pieces_.take();
    const Piece name = pieces_.here();
    if (!name.is_word()) return fail(word, say(kNodesNeedsName, word.text));
    pieces_.take();
    if (const NodeRanges* nodes = (names_.*label.nodes)(name.text)) return add(terms, *nodes, name);
    fail(name, say(label.unknown, in_quotes(name.text)), meant((names_.*label.nearest)(name.text)));
  }

  static UserText meant(const std::optional<std::string>& name) {
    return name ? say(kNodesDidYouMean, in_quotes(*name)) : UserText{};
  }

  void name_or_range(Terms& terms) {
    const Piece name = pieces_.take();
    if (pieces_.take("..")) {
      const Piece last = pieces_.take();
      const auto runs = last.is_word() ? name_range(name.text, last.text) : std::nullopt;
      if (!runs) return fail(name, say(kNodesNotARange, name.text, last.text), say(kNodesNotARangeHint));
      for (const NameRun& run : *runs) {
        const auto nodes = names_.nodes_of(run);
        if (const auto* missing = std::get_if<std::string>(&nodes)) {
          return fail(name, say(kNodesNoSuchInRange, in_quotes(*missing)));
        }
        add(terms, std::get<NodeRanges>(nodes), name);
      }
      return;
    }
    if (const NodeRanges* group = names_.group(name.text)) return add(terms, *group, name);
    if (const auto node = names_.find(name.text)) return add(terms, {NodeRange{*node, 1}}, name);
    fail(name, say(kNodesNoSuchName, in_quotes(name.text)), hint_for(name.text));
  }

  /// "a-c" may be two nodes and a hyphen that wants spaces.
  UserText hint_for(std::string_view typed) const {
    const auto hyphen = typed.find('-');
    if (hyphen != std::string_view::npos) {
      const auto left = typed.substr(0, hyphen), right = typed.substr(hyphen + 1);
      const auto known = [&](std::string_view name) {
        return names_.find(name) || names_.group(name) != nullptr;
      };
      if (known(left) && known(right)) return say(kNodesRangeOrLink, left, right);
    }
    for (const NodeLabel& label : kNodeLabels)
      if ((names_.*label.nodes)(typed) != nullptr)
        return say(kNodesWrite, fmt::format("\"{} {}\"", label.word, typed));
    constexpr std::uint32_t kMostNamed = 20;
    const auto near = names_.nearest_node_or_group(typed);
    if (near || names_.size() == 0 || names_.size() > kMostNamed) return meant(near);
    std::string all;
    for (std::uint32_t n = 0; n < names_.size(); ++n) all += (n == 0 ? "" : ", ") + names_.name_of(NodeId{n});
    return say(kNodesAre, all);
  }

  void braces(Terms& terms, In in) {
    const Piece open = pieces_.take();
    if (pieces_.take("}")) return;
    if (++depth_ > kDeepest) return fail(open, say(kNodesTooDeep));
    Terms inside = list(in);
    if (!error_ && pieces_.take("but")) {
      Terms but = list(In::but);
      if (!error_ && !(but.draws.empty() && inside.draws.empty())) fail(open, say(kNodesButInBraces));
      inside.fixed = ranges_difference(normal(std::move(inside.fixed)), normal(std::move(but.fixed)));
    }
    if (!error_ && !pieces_.here().is("}")) {
      const Piece& here = pieces_.here();
      fail(here, say(kNodesExpected, "\"}\"",
                     here.text.empty() ? say(kNodesFoundEnd) : say(Text{"{}", "{}"}, in_quotes(here.text))));
    }
    pieces_.take();
    --depth_;
    add(terms, inside.fixed, open);
    for (Term& draw : inside.draws) terms.draws.push_back(std::move(draw));
  }

  void draw(Terms& terms) {
    Term term;
    const Piece begin = pieces_.here();
    if (!(begin.is_percentage() ? share(term) : any(term))) return;
    if (!pieces_.take("of")) {
      const Piece& here = pieces_.here();
      return fail(here,
                  say(kNodesExpected, "\"of\"",
                      here.text.empty() ? say(kNodesFoundEnd) : say(Text{"{}", "{}"}, in_quotes(here.text))));
    }
    Terms pool = list(In::pool);
    term.pool = normal(std::move(pool.fixed));
    if (!error_ && pieces_.take("but")) {
      const Terms but = list(In::pool);
      term.pool = ranges_difference(term.pool, normal(but.fixed));
    }
    if (!error_ && pieces_.here().is("that")) state(term);
    if (error_) return;
    const std::uint32_t there = size_of(term.pool);
    if (term.kind == Term::Kind::any && term.count > there) {
      return fail(begin, say(kNodesMoreThanThereAre, term.count, there));
    }
    if (term.kind == Term::Kind::share && term.size() == 0)
      return fail(begin, say(kNodesShareNone, begin.text, there));
    terms.draws.push_back(std::move(term));
  }

  bool any(Term& term) {
    pieces_.take();
    term.kind = Term::Kind::any;
    if (pieces_.here().is("of")) return true;
    const Piece number = pieces_.take();
    term.count = parse_number<decltype(term.count)>(number.text).value_or(0);
    if (number.is_number() && term.count > 0) return true;
    fail(number,
         say(kNodesExpected, kNodesWantNumber,
             number.text.empty() ? say(kNodesFoundEnd) : say(Text{"{}", "{}"}, in_quotes(number.text))));
    return false;
  }

  bool share(Term& term) {
    const Piece piece = pieces_.take();
    const auto read = parse_quantity(piece.text, QuantityRules{Unit::proportion, false});
    if (!read) {
      fail(piece, describe(read.error()));
      return false;
    }
    term.kind = Term::Kind::share;
    term.share = read->value;
    if (term.share <= kOne) return true;
    fail(piece, say(kNodesShareTooLarge, piece.text));
    return false;
  }

  Pieces pieces_;
  const NodeNames& names_;
  Rest rest_;
  States states_;
  std::size_t depth_ = 0;
  std::optional<TextError> error_;
};

/// The key of the draws: spaces do not count.
std::string canonical(std::string_view text) {
  std::string result;
  for (Pieces pieces(text); !pieces.here().text.empty();) {
    if (!result.empty() && pieces.here().text != "," && pieces.here().text != "..") result += ' ';
    result += pieces.take().text;
    if (result.size() > 2 && result.substr(result.size() - 2) == "..") result += pieces.take().text;
  }
  return result;
}

std::expected<std::vector<std::string>, TextError> names_in(std::string_view text, std::uint64_t most) {
  std::vector<std::string> names;
  Pieces pieces(text);
  const auto bad_name = [&](const Piece& piece) -> std::optional<TextError> {
    if (piece.text.empty()) return TextError{piece.offset, say(kNodesEmpty), {}};
    if (!is_name(piece.text)) {
      return TextError{piece.offset, say(kNodesNotAName, in_quotes(piece.text)), say(kNodesNotANameHint)};
    }
    if (!is_reserved(piece.text)) return {};
    return TextError{piece.offset, say(kNodesReserved, in_quotes(piece.text)), say(kNodesReservedHint)};
  };
  do {
    const auto first = pieces.take();
    if (auto error = bad_name(first)) return std::unexpected(*error);
    auto last = first;
    if (pieces.take("..")) {
      last = pieces.take();
      if (auto error = bad_name(last)) return std::unexpected(*error);
    }
    const auto runs = last.offset == first.offset ? std::vector(1, NameRun{NameKey::of(first.text), 1})
                                                  : name_range(first.text, last.text);
    if (!runs) {
      return std::unexpected(
          TextError{first.offset, say(kNodesNotARange, first.text, last.text), say(kNodesNotARangeHint)});
    }
    for (const NameRun& run : *runs) {
      if (run.count > most - names.size())
        return std::unexpected(TextError{
            first.offset, say(kNodesTooManyNames, count_text(static_cast<std::int64_t>(most))), {}});
      for (std::uint64_t i = 0; i < run.count; ++i) names.push_back(run.first.name(i));
    }
  } while (pieces.take(","));
  if (!pieces.here().text.empty()) {
    return std::unexpected(TextError{
        pieces.here().offset, say(kNodesUnexpected, in_quotes(pieces.here().text)), say(kNodesNamesHint)});
  }
  return names;
}

}  // namespace

SelectionOrError parse_selection(std::string_view text, const NodeNames& names, Rest rest, States states) {
  SelectionOrError result = parse_as_typed(text, {Named::nodes}, [&](std::string_view typed) {
    return Parser(typed, names, rest, states).parse();
  });
  if (result) result->text = canonical(text);
  return result;
}

std::expected<std::vector<std::string>, TextError> parse_names(std::string_view text, std::uint64_t most) {
  return parse_as_typed(text, {Named::nodes}, [&](std::string_view typed) { return names_in(typed, most); });
}

}  // namespace netsplit
