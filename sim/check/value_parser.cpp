#include "sim/check/value_parser.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/check/advice.hpp"
#include "sim/check/sentences.hpp"
#include "sim/check/typing.hpp"

namespace netsplit {
namespace {

constexpr Text kClaimTooLong{"the condition has more than {} bytes", "la condición tiene más de {} bytes"};
constexpr Text kClaimUnclosedBrace{"the '{{' is not closed", "el '{{' no se cierra"};
constexpr Text kClaimExpectedClose{"a ')' is missing", "falta un ')'"};
constexpr Text kClaimNumberTooLarge{"the number {} is too large", "el número {} es demasiado grande"};
constexpr Text kClaimNumberNotWhole{"{} has no unit, and a number without a unit must be whole",
                                    "{} no tiene unidad, y un número sin unidad debe ser entero"};
constexpr Text kClaimShareIsWritten{"write a share as {}", "escriba una proporción como {}"};
constexpr Text kClaimNoQuotes{"write {} without quotation marks", "escriba {} sin comillas"};
constexpr Text kClaimUnknownFunction{"there is no function {}", "no existe la función {}"};
constexpr Text kClaimUnknownFunctionHint{
    "choose from min, max, mean, p50, p95, p99, count, distinct, sum, size and share",
    "elija entre min, max, mean, p50, p95, p99, count, distinct, sum, size y share"};
constexpr Text kClaimNoSize{"{0} is {1}, but only a set of nodes has a size",
                            "{0} es {1}, pero solo un conjunto de nodos tiene tamaño"};
constexpr Text kClaimShareOf{"expected \"of\" and the whole after the part, found {}",
                             "tras la parte se esperaba \"of\" y el total, se encontró {}"};
constexpr Text kClaimShareHint{"write \"share(PART of WHOLE)\"", "escriba \"share(PARTE of TOTAL)\""};
constexpr Text kClaimPartAlone{"{} must be compared with a number", "{} debe compararse con un número"};
constexpr Text kClaimPartAloneHint{"write \"NUMBER < {}\"", "escriba \"NÚMERO < {}\""};
constexpr Text kClaimOfWhom{"expected \"of\" and nodes after the field, found {}",
                            "tras el campo se esperaba \"of\" y unos nodos, se encontró {}"};
constexpr Text kClaimDistinctHint{"write \"{}({} of NODES)\"", "escriba \"{}({} of NODOS)\""};
constexpr Text kClaimNoSum{"{0} is {1}, which sum cannot add", "{0} es {1}, y sum no puede sumarlo"};
constexpr Text kClaimNotEachOnes{"not every one of these nodes has the field {}",
                                 "no todos estos nodos tienen el campo {}"};
constexpr Text kPeriodHint{
    "write a period as \"from 20s until 30s\", \"from cut.end\" or \"during cut\"",
    "escriba un periodo como \"from 20s until 30s\", \"from cut.end\" o \"during cut\""};
constexpr Text kPeriodNoMoment{"a period needs a time or a step here",
                               "el periodo necesita aquí un tiempo o un paso"};
constexpr Text kPeriodNoStep{"\"during\" needs the name of a step",
                             "\"during\" necesita el nombre de un paso"};
constexpr Text kStatisticOfAll{"{} is computed for all nodes together",
                               "{} se calcula para todos los nodos juntos"};
constexpr Text kStatisticNotThere{"no node of {0} measures {1}", "ningún nodo de {0} mide {1}"};
constexpr Text kPeriodEmpty{"the period ends before it begins", "el periodo acaba antes de empezar"};
constexpr Text kPeriodAtEnd{"{} is computed at the end of the run, and has no period",
                            "{} se calcula al final de la ejecución y no admite un periodo"};
constexpr Text kPeriodAtEndHint{"use the scenario key \"measure-from\"",
                                "use la clave \"measure-from\" del escenario"};

constexpr std::size_t kLongestClaim = 4096;

constexpr std::pair<std::string_view, Statistic> kStatistics[] = {
    {"min", Statistic::min}, {"max", Statistic::max}, {"mean", Statistic::mean},
    {"p50", Statistic::p50}, {"p95", Statistic::p95}, {"p99", Statistic::p99}};

/// Writing that other languages have for what ours says in another way.
constexpr std::pair<std::string_view, std::string_view> kForeign[] = {
    {"=", "=="}, {"=<", "<="}, {"=>", ">="}, {"<>", "!="}, {"&&", "and"}, {"&", "and"}, {"||", "or"},
    {"|", "or"}, {"!", "not"}, {"≤", "<="},  {"≥", ">="},  {"≠", "!="},   {"===", "=="}};

/// A fixed selection as ranges: a million nodes take the memory of one range.
NodeRanges fixed_ranges(const NodeSelection& nodes) {
  NodeRanges kept, gone;
  for (const auto& term : nodes.terms) kept = ranges_union(kept, term.pool);
  for (const auto& term : nodes.but) gone = ranges_union(gone, term.pool);
  return ranges_difference(kept, gone);
}

}  // namespace

void stop_at(std::size_t offset, UserText message, UserText hint) {
  throw ParseStop{{offset, std::move(message), std::move(hint)}};
}

ValueParser::ValueParser(std::string_view text, const Vocabulary& vocabulary, const ProtocolInstance* home)
    : text_(text), vocabulary_(vocabulary), lookup_(vocabulary, home) {
  if (text.size() > kLongestClaim) stop_at(0, say(kClaimTooLong, kLongestClaim));
  token_ = next_token(text_, 0);
}

ClaimToken ValueParser::take() {
  const ClaimToken taken = token_;
  token_ = next_token(text_, taken.offset + taken.text.size());
  end_ = taken.offset + taken.text.size();
  return taken;
}

bool ValueParser::take_word(std::string_view word) {
  if (!is_word(word)) return false;
  take();
  return true;
}

std::string_view ValueParser::raw_until(char end, const Text& missing, UserText hint) {
  const std::size_t found = text_.find(end, token_.offset);
  if (found == std::string_view::npos) stop_at(text_.size(), say(missing), std::move(hint));
  std::string_view raw = text_.substr(token_.offset, found - token_.offset);
  while (!raw.empty() && (raw.back() == ' ' || raw.back() == '\t')) raw.remove_suffix(1);
  token_ = next_token(text_, found);
  return raw;
}

void ValueParser::unexpected(const Text& sentence) const {
  if (is(Kind::unclosed)) stop_at(token_.offset, say(kClaimUnclosedBrace));
  UserText hint;
  for (const auto& [foreign, ours] : kForeign)
    if (token_.text == foreign) hint = say(sentence::claim_write, in_quotes(ours));
  constexpr Text kNoDivision{
      "write a ratio as a share. An error rate is: request.not-ok < 1% of request.invoked",
      "escriba el cociente como proporción. Una tasa de errores es: request.not-ok < 1% of request.invoked"};
  if (token_.text.starts_with('/')) hint = say(kNoDivision);
  if (const std::string_view word = unquoted(text_, token_.offset); !word.empty())
    hint = say(kClaimNoQuotes, word);
  if (is(Kind::end)) stop_at(token_.offset, say(sentence, sentence::claim_end));
  stop_at(token_.offset, say(sentence, in_quotes(token_.text)), std::move(hint));
}

void ValueParser::unexpected_close() const {
  if (is(Kind::end)) stop_at(token_.offset, say(kClaimExpectedClose));
  unexpected(sentence::claim_expected_end);
}

NodeRanges ValueParser::nodes_in(std::string_view text, std::size_t offset) const {
  auto selection = parse_selection(text, vocabulary_.names());
  if (!selection) {
    stop_at(offset + selection.error().offset, std::move(selection.error().message),
            std::move(selection.error().hint));
  }
  const NodeSelection& nodes = selection.value();
  const NodeRanges named =
      nodes.is_drawn() ? ranges_of(nodes.resolve(vocabulary_.seed())) : fixed_ranges(nodes);
  return lookup_.home() == nullptr ? named : ranges_intersection(named, lookup_.home()->nodes);
}

Operand ValueParser::known(Side side) {
  if (side.proportion)
    stop_at(side.offset, say(kClaimPartAlone, in_quotes(side.text)), say(kClaimPartAloneHint, side.text));
  if (!side.operand) throw ParseStop{std::move(*side.error)};
  if (auto* field = std::get_if<operands::ItsField>(&side.operand->source)) {
    NodeRanges having;
    for (const auto& place : field->places) having.push_back(place.nodes);
    its_.having = ranges_intersection(its_.having, normal(std::move(having)));
  }
  return std::move(*side.operand);
}

ValueParser::Side ValueParser::value(const Text& expected) {
  if (is(Kind::number)) return number();
  if (is(Kind::nodes)) {
    const ClaimToken token = take();
    return constant(token, Value::set(nodes_of(nodes_in(token.text, token.offset))));
  }
  if (!is(Kind::word) || is_word("and") || is_word("or") || is_word("not") || is_word("in")) {
    unexpected(expected);
  }
  const ClaimToken name = take();
  if (is(Kind::open)) return function(name);
  auto meaning = lookup_.value({name.text, name.offset}, in_quantifier_ > 0 ? &its_.nodes : nullptr);
  Side side{{}, {}, true, name.text, name.offset};
  if (!meaning) {
    if (begins_set(name)) return bare_set(name);
    side.error = std::move(meaning.error());
  } else {
    side.operand = std::move(meaning).value();
  }
  return side;
}

/// The name has been taken, and nothing else is called so.
bool ValueParser::begins_set(const ClaimToken& name) const {
  if (name.text == "all" || name.text.find("..") != std::string_view::npos) return true;
  if (name.text == "any") return is(Kind::number) || is_word("of");
  const bool is_label = name.text == "zone" || name.text == "role" || name.text == "host";
  return is_label && is(Kind::word) && !ends_set();
}
bool ValueParser::ends_set() const {
  return is(Kind::end) || is(Kind::op) || is(Kind::close) || is(Kind::colon) || is_word("and") ||
         is_word("or") || is_word("in");
}

/// `size(all)`, `b.suspects == any 2 of member`: a node set without its braces, up to what cannot be in one.
ValueParser::Side ValueParser::bare_set(const ClaimToken& name) {
  while (!ends_set()) take();
  const std::string_view text = text_.substr(name.offset, end_ - name.offset);
  Side side = constant({Kind::nodes, text, name.offset}, Value::set(nodes_of(nodes_in(text, name.offset))));
  // Beside a field that holds a word, `all` is a word like any other.
  side.may_be_word = text == name.text;
  return side;
}

ValueParser::Side ValueParser::constant(const ClaimToken& token, Value value) {
  const ValueType type = value.type;
  const Unit unit = value.unit;
  return {Operand{operands::Literal{std::move(value)}, type, unit, std::string(token.text), token.offset},
          {},
          false,
          token.text,
          token.offset};
}

ValueParser::Side ValueParser::number() {
  const ClaimToken token = take();
  if (const auto whole = parse_number<std::int64_t>(token.text.substr(token.text.front() == '+' ? 1 : 0))) {
    const ClaimToken unit = token_;
    if (is(Kind::word)) {
      const std::string together = fmt::format("{}{}", token.text, unit.text);
      if (parse_quantity(together).has_value()) {
        stop_at(unit.offset, say(sentence::claim_expected_end, in_quotes(unit.text)),
                say(sentence::claim_write, in_quotes(together)));
      }
    }
    return constant(token, Value::count(*whole));
  }
  if (token.text.find_first_not_of("+-.0123456789") == std::string_view::npos) {
    const bool is_whole = token.text.find('.') == std::string_view::npos;
    const std::string percentage = percentage_of(token.text);
    stop_at(token.offset, say(is_whole ? kClaimNumberTooLarge : kClaimNumberNotWhole, token.text),
            percentage.empty() ? UserText{} : say(kClaimShareIsWritten, percentage));
  }
  const auto quantity = parse_quantity(quantity_in(token));
  if (!quantity) {
    stop_at(token.offset, describe(quantity.error()));
  }
  const Quantity& q = quantity.value();
  Side side = constant(token, Value::quantity(q.unit, q.value));
  return q.unit == Unit::proportion && is_word("of") ? part_of(token, std::move(side)) : side;
}

/// `5% of requests`: the number has been taken, the "of" not.
ValueParser::Side ValueParser::part_of(const ClaimToken& token, Side proportion) {
  take();
  Operand whole = known(value(sentence::claim_expected_value));
  return {std::move(whole),
          {},
          false,
          text_.substr(token.offset, end_ - token.offset),
          token.offset,
          std::move(proportion.operand)};
}

/// The name has been taken, the parenthesis not.
ValueParser::Side ValueParser::function(const ClaimToken& name) {
  take();
  Operand operand;
  operand.type = ValueType::number;
  operand.offset = name.offset;
  const auto statistic = std::find_if(std::begin(kStatistics), std::end(kStatistics),
                                      [&](const auto& s) { return s.first == name.text; });
  if (name.text == "count") {
    operand.source = mark_count();
  } else if (name.text == "distinct" || name.text == "sum") {
    operand = over_nodes(name);
  } else if (name.text == "size") {
    operand = set_to_measure();
    operand.offset = name.offset;
  } else if (name.text == "share") {
    operand.source = share();
    operand.unit = Unit::proportion;
  } else if (statistic != std::end(kStatistics)) {
    operands::MetricStatistic source = statistic_of(statistic->second);
    operand.unit = vocabulary_.metrics()[source.metric].unit;
    operand.source = std::move(source);
  } else {
    stop_at(name.offset, say(kClaimUnknownFunction, in_quotes(name.text)), say(kClaimUnknownFunctionHint));
  }
  if (!is(Kind::close)) unexpected_close();
  take();
  operand.text = since(name.offset);
  return {operand, {}, false, text_.substr(name.offset, end_ - name.offset), name.offset};
}

/// `server.wait of db during cut`, `db.server.wait`
operands::MetricStatistic ValueParser::statistic_of(Statistic statistic) {
  if (!is(Kind::word)) unexpected(sentence::claim_expected_value);
  const ClaimToken name = take();
  std::string owners;
  std::size_t offset = name.offset;
  auto found = lookup_.distribution({name.text, name.offset});
  if (!found) {
    const std::size_t dot = name.text.find('.');
    const std::size_t rest = vocabulary_.metric(name.text.substr(dot + 1));
    if (rest == vocabulary_.metrics().size() || !vocabulary_.metrics()[rest].is_distribution())
      throw ParseStop{std::move(found.error())};
    found = rest;
    owners = name.text.substr(0, dot);
  }
  operands::MetricStatistic source{statistic, found.value()};
  const MetricInfo& metric = vocabulary_.metrics()[source.metric];
  const auto begins_period = [&] { return is_word("from") || is_word("until") || is_word("during"); };
  if (owners.empty() && take_word("of")) {
    offset = token_.offset;
    if (is(Kind::end) || is(Kind::close) || begins_period()) unexpected(sentence::claim_expected_value);
    while (!is(Kind::end) && !is(Kind::close) && !begins_period()) take();
    owners = since(offset);
    if (owners.starts_with('{') && owners.ends_with('}')) owners = owners.substr(1, owners.size() - 2);
  }
  if (!owners.empty() && metric.at_end_only()) stop_at(offset, say(kStatisticOfAll, metric.name));
  if (begins_period() || !owners.empty()) {
    StatisticPeriod part = period(metric);
    if (!owners.empty()) part.nodes = nodes_of(nodes_in(owners, offset));
    if (!owners.empty() && !vocabulary_.is_measured_at(metric, part.nodes))
      stop_at(offset, say(kStatisticNotThere, in_quotes(owners), metric.name));
    source.period = std::move(part);
  }
  if (is(Kind::word)) stop_at(token_.offset, say(kClaimExpectedClose), say(kPeriodHint));
  return source;
}

/// `from 20s until cut.end`, `during cut`
StatisticPeriod ValueParser::period(const MetricInfo& metric) {
  const std::size_t offset = token_.offset;
  if (metric.at_end_only()) stop_at(offset, say(kPeriodAtEnd, metric.name), say(kPeriodAtEndHint));
  StatisticPeriod read;
  if (take_word("during")) {
    read.from = read.until = period_moment();
    if (read.from.kind != WindowMoment::Kind::fault) stop_at(offset, say(kPeriodNoStep), say(kPeriodHint));
    read.until.kind = WindowMoment::Kind::fault_end;
    return read;
  }
  if (take_word("from")) read.from = period_moment();
  if (take_word("until")) read.until = period_moment();
  if (read.until.kind == WindowMoment::Kind::time && read.until.time <= read.from.time)
    stop_at(offset, say(kPeriodEmpty));
  return read;
}

WindowMoment ValueParser::period_moment() {
  if (!is(Kind::word) && !is(Kind::number)) stop_at(token_.offset, say(kPeriodNoMoment), say(kPeriodHint));
  const std::size_t offset = take().offset;
  // "cut#2.end" has several tokens.
  while (!is(Kind::end) && !is(Kind::close) && token_.offset == end_) take();
  auto moment = parse_moment(since(offset), vocabulary_);
  if (!moment)
    stop_at(offset + moment.error().offset, std::move(moment.error().message),
            std::move(moment.error().hint));
  if (moment.value().kind == WindowMoment::Kind::mark)
    stop_at(offset, say(kPeriodNoMoment), say(kPeriodHint));
  return std::move(moment).value();
}

operands::MarkCount ValueParser::mark_count() {
  if (!is(Kind::word)) unexpected(sentence::claim_expected_value);
  const ClaimToken name = take();
  auto marks = lookup_.marks({name.text, name.offset});
  if (!marks) {
    const auto meaning = lookup_.value({name.text, name.offset}, in_quantifier_ > 0 ? &its_.nodes : nullptr);
    if (meaning && meaning->type == ValueType::nodes)
      marks.error().hint = say(sentence::claim_write, fmt::format("\"size({})\"", name.text));
    if (UserText advice = advise_count(text_, name.offset, vocabulary_.names()); !advice.empty())
      marks.error().hint = std::move(advice);
    throw ParseStop{std::move(marks.error())};
  }
  operands::MarkCount count{std::move(marks).value(), true, {}, 0};
  if (take_word("by")) {
    const std::size_t offset = token_.offset;
    const std::string_view text = raw_until(')', kClaimExpectedClose, {});
    count.by_anyone = false;
    count.by = nodes_of(nodes_in(text, offset));
    if (count.by.empty()) stop_at(offset, say(sentence::claim_no_nodes, in_quotes(text)));
  }
  return count;
}

/// Reads the arguments of `distinct` or `sum`.
Operand ValueParser::over_nodes(const ClaimToken& function) {
  if (!is(Kind::word)) unexpected(sentence::claim_expected_value);
  const ClaimToken name = take();
  if (!take_word("of")) {
    const std::string found = is(Kind::end) ? std::string() : in_quotes(token_.text);
    stop_at(token_.offset, found.empty() ? say(kClaimOfWhom, sentence::claim_end) : say(kClaimOfWhom, found),
            say(kClaimDistinctHint, function.text, name.text));
  }
  const std::size_t offset = token_.offset;
  const std::string_view text = raw_until(')', kClaimExpectedClose, {});
  const NodeRanges nodes = nodes_in(text, offset);
  if (nodes.empty()) stop_at(offset, say(sentence::claim_no_nodes, in_quotes(text)));
  auto meaning = lookup_.value({name.text, name.offset}, &nodes);
  if (!meaning) throw ParseStop{std::move(meaning.error())};
  const Operand& found = meaning.value();
  const auto* field = std::get_if<operands::ItsField>(&found.source);
  if (field == nullptr) stop_at(name.offset, say(kClaimNotEachOnes, in_quotes(name.text)));
  const bool is_sum = function.text == "sum";
  if (is_sum && (found.type != ValueType::number || found.unit == Unit::rate))
    stop_at(name.offset, say(kClaimNoSum, name.text, type_of(found)));
  operands::Distinct distinct{{}, found.type, 0, is_sum};
  for (const operands::ItsField::Place& place : field->places)
    for (const NodeRange& range : ranges_intersection(nodes, {place.nodes}))
      distinct.places.push_back({range, place.field});
  return {std::move(distinct), ValueType::number, is_sum ? found.unit : Unit::none, {}, function.offset};
}

/// What stands in `size(…)`. The size of a set that does not change is a number like any other.
Operand ValueParser::set_to_measure() {
  Operand set = known(value(sentence::claim_expected_value));
  if (set.type != ValueType::nodes) stop_at(set.offset, say(kClaimNoSize, set.text, type_of(set)));
  set.type = ValueType::number;
  if (auto* fixed = std::get_if<operands::Literal>(&set.source)) {
    fixed->value = Value::count(static_cast<std::int64_t>(fixed->value.nodes.size()));
  } else {
    set.is_size = true;
  }
  return set;
}

operands::Share ValueParser::share() {
  Operand part = known(value(sentence::claim_expected_value));
  if (!is_word("of")) {
    const UserText found =
        is(Kind::end) ? say(sentence::claim_end) : UserText{in_quotes(token_.text), in_quotes(token_.text)};
    stop_at(token_.offset, say(kClaimShareOf, found), say(kClaimShareHint));
  }
  take();
  operands::Share share{{std::move(part), known(value(sentence::claim_expected_value))}};
  if (auto wrong = check_types(share)) throw ParseStop{std::move(*wrong)};
  return share;
}

}  // namespace netsplit
