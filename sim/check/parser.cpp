#include "sim/check/parser.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <expected>
#include <utility>

#include "sim/base/parse_number.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/check/advice.hpp"
#include "sim/check/sentences.hpp"
#include "sim/check/typing.hpp"
#include "sim/check/value_parser.hpp"

namespace netsplit {
namespace {

constexpr Text kClaimSampleType{"{0} is {1}, but only numbers and flags can be sampled",
                                "{0} es {1}, pero solo se pueden muestrear números e indicadores"};
constexpr Text kClaimTooDeep{"there are more than {} nested levels", "hay más de {} niveles anidados"};
constexpr Text kClaimExpectedOf{"expected \"of\" after \"{0}\", found {1}",
                                "se esperaba \"of\" tras \"{0}\", se encontró {1}"};
constexpr Text kClaimExpectedColon{"a ':' is missing after the nodes", "falta ':' tras los nodos"};
constexpr Text kClaimExpectedColonHint{"write \"all of NODES: up\"", "escriba \"all of NODOS: up\""};
constexpr Text kClaimNoNodeHasAll{"no node of {} has all the fields of this condition",
                                  "ningún nodo de {} tiene todos los campos de esta condición"};
constexpr Text kClaimExpectedCount{"a whole number of nodes is missing after \"{}\"",
                                   "falta un número entero de nodos tras \"{}\""};
constexpr Text kClaimExactShare{"\"exactly {}\" of the nodes may not be a whole number of nodes",
                                "\"exactly {}\" de los nodos puede no ser un número entero de nodos"};
constexpr Text kClaimExactShareHint{"write a number of nodes, or use \"at least\" or \"at most\"",
                                    "escriba un número de nodos, o use \"at least\" o \"at most\""};
constexpr Text kClaimShareTooLarge{"{} is more than all nodes", "{} es más que todos los nodos"};
constexpr Text kClaimUnknownCounter{"\"{}\" does not count nodes", "\"{}\" no cuenta nodos"};
constexpr Text kClaimUnknownCounterHint{
    "write all, none, some, at least N, at most N, exactly N, at least N% or at most N% before \"of\"",
    "escriba all, none, some, at least N, at most N, exactly N, at least N% o at most N% delante de \"of\""};
constexpr Text kClaimBareCount{"\"at least\", \"at most\" or \"exactly\" is missing before {}",
                               "falta \"at least\", \"at most\" o \"exactly\" delante de {}"};
constexpr Text kClaimExpectedFact{"expected a condition, found {}",
                                  "se esperaba una condición, se encontró {}"};
constexpr Text kClaimAlone{"{0} is {1}, which alone is neither true nor false",
                           "{0} es {1}, que por sí solo no es ni verdadero ni falso"};
constexpr Text kClaimAloneHint{"compare it with == != < <= > >= or in", "compárelo con == != < <= > >= o in"};
constexpr Text kClaimNotAFlag{"{0} is {1}, not a flag", "{0} es {1}, no un indicador"};
constexpr Text kClaimFlagConstantHint{"write \"{0}\" or \"not {0}\"", "escriba \"{0}\" o \"not {0}\""};
constexpr Text kClaimSeeHint{"`netsplit describe conditions` explains how to write conditions",
                             "`netsplit describe conditions` explica cómo se escriben las condiciones"};

using namespace facts;

constexpr int kDeepestClaim = 64;
constexpr std::int64_t kWholeShare = 1'000'000'000'000;

constexpr std::pair<std::string_view, Comparison::Op> kOperators[] = {
    {"==", Comparison::Op::equal},   {"!=", Comparison::Op::not_equal}, {"<", Comparison::Op::less},
    {"<=", Comparison::Op::at_most}, {">", Comparison::Op::greater},    {">=", Comparison::Op::at_least}};

class ClaimParser : private ValueParser {
 public:
  using ValueParser::ValueParser;

  Claim whole_claim() {
    Claim claim = disjunction();
    if (!is(Kind::end)) unexpected(sentence::claim_expected_end);
    return claim;
  }

  Operand whole_measure() {
    Side side = value(sentence::claim_expected_value);
    if (!is(Kind::end)) unexpected(sentence::claim_expected_end);
    Operand operand = known(std::move(side));
    if (operand.type != ValueType::number && operand.type != ValueType::flag) {
      stop_at(operand.offset, say(kClaimSampleType, operand.text, type_of(operand)));
    }
    if (is_constant(operand)) stop_at(operand.offset, say(sentence::claim_constants));
    return operand;
  }

 private:
  Claim disjunction() {
    return joined<Disjunction>("or", [this] { return conjunction(); });
  }
  Claim conjunction() {
    return joined<Conjunction>("and", [this] { return fact(); });
  }

  template <class Joined, class Part>
  Claim joined(std::string_view word, Part part) {
    const std::size_t begin = token_.offset;
    Claim first = part();
    if (!is_word(word)) return first;
    Joined all;
    all.of.push_back(std::move(first));
    while (take_word(word)) all.of.push_back(part());
    return {std::move(all), since(begin)};
  }

  Claim fact() {
    if (++depth_ > kDeepestClaim) stop_at(token_.offset, say(kClaimTooDeep, kDeepestClaim));
    const std::size_t begin = token_.offset;
    Claim claim = [&] {
      if (take_word("not")) {
        Negation negation;
        negation.of.push_back(fact());
        return Claim{std::move(negation), since(begin)};
      }
      if (is(Kind::open)) {
        take();
        Claim inside = disjunction();
        if (!is(Kind::close)) unexpected_close();
        take();
        return inside;
      }
      if (begins_count()) return quantified();
      if (is(Kind::number) && after_next().text == "of") refuse_bare_count();
      return relation();
    }();
    --depth_;
    return claim;
  }
  bool begins_count() const {
    if (!is(Kind::word)) return false;
    const ClaimToken next = after_next();
    if (next.kind == Kind::word && next.text == "of") return true;
    if (token_.text == "at") return next.kind == Kind::word && (next.text == "least" || next.text == "most");
    if (next.text == "than") return is_word("more") || is_word("less") || is_word("fewer");
    // A set of nodes, not a count of them: `all in a.members`.
    if (token_.text == "all" && (next.kind == Kind::op || next.text == "in")) return false;
    return token_.text == "all" || token_.text == "none" || token_.text == "some" || token_.text == "exactly";
  }

  /// Stops at `70% of all: up`; `5% of a.term < 3` is a comparison.
  void refuse_bare_count() const {
    const ClaimToken of = after_next();
    if (!nodes_and_colon(text_, of.offset + of.text.size())) return;
    const std::string share = percentage_of(token_.text);
    const bool is_whole = share.empty() && token_.text.find('%') == std::string_view::npos;
    const std::string counter =
        fmt::format("{} {}", is_whole ? "exactly" : "at least", share.empty() ? token_.text : share);
    stop_at(token_.offset, say(kClaimBareCount, in_quotes(token_.text)),
            say(sentence::claim_write, in_quotes(counter)));
  }

  Claim quantified() {
    const std::size_t begin = token_.offset;
    Quantified q;
    const std::optional<std::int64_t> share = counter(q);
    if (!is_word("of")) {
      const std::string after = since(begin);
      if (is(Kind::end)) stop_at(token_.offset, say(kClaimExpectedOf, after, sentence::claim_end));
      stop_at(token_.offset, say(kClaimExpectedOf, after, in_quotes(token_.text)),
              say(kClaimExpectedColonHint));
    }
    take();
    const std::size_t offset = token_.offset;
    if (text_.find(':', offset) == std::string_view::npos) {
      UserText advice = advise_colon(text_, begin, offset, vocabulary_.names());
      stop_at(text_.size(), say(kClaimExpectedColon),
              advice.empty() ? say(kClaimExpectedColonHint) : std::move(advice));
    }
    const std::string_view text = raw_until(':', kClaimExpectedColon, {});
    take();
    Its its{nodes_in(text, offset), {}};
    if (its.nodes.empty()) stop_at(offset, say(sentence::claim_no_nodes, in_quotes(text)));
    its.having = its.nodes;
    std::swap(its_, its);
    ++in_quantifier_;
    q.of.push_back(disjunction());
    --in_quantifier_;
    std::swap(its_, its);
    q.nodes = std::move(its.having);
    if (q.nodes.empty()) stop_at(offset, say(kClaimNoNodeHasAll, in_quotes(text)));
    if (share) q.number = number_of(*share, size_of(q.nodes), q.count == Quantified::Count::at_least);
    return {std::move(q), since(begin)};
  }

  /// How many nodes that share of them is, in parts of 10^12: at least 70% of 5 are 4, at most 70% are 3.
  static std::uint32_t number_of(std::int64_t share, std::uint32_t nodes, bool upwards) {
    __extension__ using Wide = unsigned __int128;
    const Wide parts = static_cast<Wide>(share) * nodes;
    return static_cast<std::uint32_t>((parts + (upwards ? kWholeShare - 1 : 0)) / kWholeShare);
  }

  /// A share of nodes, in parts of 10^12, if one stands there.
  std::optional<std::int64_t> share_of_nodes(Quantified::Count count) {
    const auto read =
        parse_quantity(quantity_in(token_), {.wanted = Unit::proportion, .allow_negative = false});
    if (!read) return {};
    if (count == Quantified::Count::exactly)
      stop_at(token_.offset, say(kClaimExactShare, token_.text), say(kClaimExactShareHint));
    if (read->value > kWholeShare) stop_at(token_.offset, say(kClaimShareTooLarge, token_.text));
    take();
    return read->value;
  }

  /// Returns the share of the nodes, in parts of 10^12, where no number of them is said.
  std::optional<std::int64_t> counter(Quantified& q) {
    using Count = Quantified::Count;
    const ClaimToken word = take();
    std::optional<std::int64_t> share;
    const auto number = [&](Count count, std::string_view after) {
      q.count = count;
      share = share_of_nodes(count);
      if (share) return;
      const auto number = parse_number<decltype(q.number)>(token_.text);
      q.number = number.value_or(0);
      if (!is(Kind::number) || !number) {
        const std::string percentage = percentage_of(token_.text);
        stop_at(token_.offset, say(kClaimExpectedCount, after),
                percentage.empty()
                    ? UserText{}
                    : say(sentence::claim_write, in_quotes(fmt::format("{} {}", after, percentage))));
      }
      take();
    };
    if (word.text == "all") {
      q.count = Count::all;
    } else if (word.text == "none") {
      q.count = Count::none;
    } else if (word.text == "some") {
      q.count = Count::some;
    } else if (word.text == "exactly") {
      number(Count::exactly, "exactly");
    } else if (word.text == "at" && is_word("least")) {
      take();
      number(Count::at_least, "at least");
    } else if (word.text == "at" && is_word("most")) {
      take();
      number(Count::at_most, "at most");
    } else if (take_word("than")) {
      UserText advice = advise_bound(word.text == "more", quantity_in(token_));
      stop_at(word.offset, say(kClaimUnknownCounter, since(word.offset)),
              advice.empty() ? say(kClaimUnknownCounterHint) : std::move(advice));
    } else {
      stop_at(word.offset, say(kClaimUnknownCounter, word.text), say(kClaimUnknownCounterHint));
    }
    return share;
  }

  Claim relation() {
    const std::size_t begin = token_.offset;
    Side left = value(kClaimExpectedFact);
    if (is(Kind::op)) {
      const ClaimToken op = take();
      return comparison(std::move(left), op, value(sentence::claim_expected_value), begin);
    }
    if (take_word("in")) return among(std::move(left), value(sentence::claim_expected_value), begin);
    if (is_word("not") && after_next().text == "in") {
      // Of several nodes, "not in" could mean "not all" or "none".
      if (vocabulary_.names().find(left.text)) {
        take();
        take();
        const std::string_view node = left.text;
        Side set = value(sentence::claim_expected_value);
        std::string affirmed = fmt::format("{} in {}", node, set.text);
        Negation negation;
        negation.of.push_back(among(std::move(left), std::move(set), begin));
        negation.of.back().text = std::move(affirmed);
        return {std::move(negation), since(begin)};
      }
      const ClaimToken in = after_next(), set = next_token(text_, in.offset + in.text.size());
      const std::string turned = fmt::format("not {} in {}", left.text, set.text);
      stop_at(token_.offset, say(sentence::claim_expected_end, in_quotes(token_.text)),
              say(sentence::claim_write, in_quotes(turned)));
    }
    Operand flag = known(std::move(left));
    if (flag.type != ValueType::flag) {
      // "a.term = 3": the mistake is the operator, not the number.
      if (is(Kind::other)) unexpected(sentence::claim_expected_end);
      stop_at(flag.offset, say(kClaimAlone, flag.text, type_of(flag)), say(kClaimAloneHint));
    }
    return {IsTrue{std::move(flag)}, since(begin)};
  }

  Claim among(Side left_side, Side right_side, std::size_t begin) {
    Operand left = known(std::move(left_side));
    Operand right = known(std::move(right_side));
    Among fact{std::move(left), std::move(right)};
    if (auto wrong = check_types(fact)) throw ParseStop{std::move(*wrong)};
    return {std::move(fact), since(begin)};
  }

  /// `request.failed < 5% of request.invoked` is `share(request.failed of request.invoked) < 5%`.
  Claim share_comparison(Side left_side, const ClaimToken& op, Side right_side, std::size_t begin) {
    using Op = Comparison::Op;
    const bool is_turned = left_side.proportion.has_value();
    if (is_turned) std::swap(left_side, right_side);
    Comparison c;
    c.right = *std::exchange(right_side.proportion, {});
    Operand part = known(std::move(left_side)), whole = known(std::move(right_side));
    std::string text = fmt::format("share({} of {})", part.text, whole.text);
    const std::size_t offset = part.offset;
    operands::Share share{{std::move(part), std::move(whole)}};
    if (auto wrong = check_types(share)) throw ParseStop{std::move(*wrong)};
    c.left = Operand{std::move(share), ValueType::number, Unit::proportion, std::move(text), offset};
    c.op = meaning_of(op);
    if (is_turned) {
      constexpr Op kTurned[] = {Op::equal, Op::not_equal, Op::greater, Op::at_least, Op::less, Op::at_most};
      c.op = kTurned[static_cast<std::size_t>(c.op)];
    }
    return {std::move(c), since(begin)};
  }

  static Comparison::Op meaning_of(const ClaimToken& op) {
    const auto known = std::find_if(std::begin(kOperators), std::end(kOperators),
                                    [&](const auto& one) { return one.first == op.text; });
    return known->second;
  }

  Claim comparison(Side left_side, const ClaimToken& op, Side right_side, std::size_t begin) {
    if (left_side.proportion || right_side.proportion)
      return share_comparison(std::move(left_side), op, std::move(right_side), begin);
    if (right_side.text == "true" || right_side.text == "false") {
      const Operand left = known(std::move(left_side));
      if (left.type == ValueType::flag) {
        stop_at(right_side.offset, say(kClaimNotAFlag, in_quotes(right_side.text), sentence::type_word),
                say(kClaimFlagConstantHint, left.text));
      }
      left_side = Side{left, {}, false, left.text, left.offset};
    }
    make_word(left_side, right_side);
    make_word(right_side, left_side);
    Comparison c;
    c.left = known(std::move(left_side));
    c.right = known(std::move(right_side));
    c.op = meaning_of(op);
    if (auto wrong = check_types(c, {op.text, op.offset})) {
      constexpr std::string_view kSize = "size(";
      if (wrong->hint.empty() && c.left.text.substr(0, kSize.size()) == kSize)
        wrong->hint = advise_count(text_, c.left.offset + kSize.size(), vocabulary_.names());
      throw ParseStop{std::move(*wrong)};
    }
    if (auto wrong = check_words(c, vocabulary_)) throw ParseStop{std::move(*wrong)};
    return {std::move(c), since(begin)};
  }

  /// A name beside a field that holds a word is that word, whatever else it may be called.
  static void make_word(Side& name, const Side& other) {
    const bool beside_word =
        other.operand && other.operand->type == ValueType::word && !is_constant(*other.operand);
    const bool is_word_already = name.operand && name.operand->type == ValueType::word;
    if (!name.may_be_word || !beside_word || is_word_already) return;
    name.operand = Operand{operands::Literal{Value::text(name.text)}, ValueType::word, Unit::none,
                           std::string(name.text), name.offset};
  }

  int depth_ = 0;
};

template <class Result, class Parse>
std::expected<Result, ClaimError> parse_with(Parse parse) {
  try {
    return parse();
  } catch (ParseStop& stop) {
    if (stop.error.hint.empty()) stop.error.hint = say(kClaimSeeHint);
    return std::unexpected(std::move(stop.error));
  }
}

}  // namespace

std::expected<Claim, ClaimError> parse_claim(std::string_view text, const Vocabulary& vocabulary,
                                             const ProtocolInstance* home) {
  return parse_with<Claim>([&] { return ClaimParser(text, vocabulary, home).whole_claim(); });
}

std::expected<Operand, ClaimError> parse_measure(std::string_view text, const Vocabulary& vocabulary) {
  return parse_with<Operand>([&] { return ClaimParser(text, vocabulary, nullptr).whole_measure(); });
}

}  // namespace netsplit
