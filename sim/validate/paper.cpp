#include "sim/validate/paper.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <system_error>

#include "sim/base/invariant.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/reading.hpp"

namespace netsplit::validation {
namespace {

constexpr Text kPapersScenario{"this is a scenario, not a list of published values",
                               "esto es un escenario, no una lista de valores publicados"};
constexpr Text kPapersScenarioHint{"check it with: netsplit check {0}",
                                   "compruébelo con: netsplit check {0}"};
constexpr Text kPapersNotAList{"no published values: expected a list, found {0}",
                               "no son valores publicados: se esperaba una lista, se encontró {0}"};
constexpr Text kPapersHint{"a list of entries of id, parameters, metric, value and tolerance",
                           "una lista de entradas con id, parameters, metric, value y tolerance"};
constexpr Text kEntryNoValues{"there is no value", "no hay ningún valor"};
constexpr Text kEntryNoTolerance{"must have one of \"abs\", \"rel\" and \"accept\"",
                                 "debe tener \"abs\", \"rel\" o \"accept\", uno de ellos"};
constexpr Text kEntryList{"there {0:is|are} {0} {0:value|values} and {1} {1:tolerance|tolerances}",
                          "hay {0} {0:valor|valores} y {1} {1:tolerancia|tolerancias}"};
constexpr Text kEntryNegative{"a tolerance must be a number of 0 or more",
                              "una tolerancia debe ser un número de 0 o más"};
constexpr Text kEntryAccept{"\"accept\" must be two numbers, the smaller first",
                            "\"accept\" deben ser dos números, primero el menor"};

constexpr KeyInfo kEntryKeys[] = {
    {"id", KeyKind::any, {"the name of the entry", "el nombre de la entrada"}, true},
    {"parameters", KeyKind::any, {"the settings of the experiment", "los ajustes del experimento"}, true},
    {"metric", KeyKind::any, {"the measured quantity", "la magnitud medida"}, true},
    {"value", KeyKind::any, {"the published value", "el valor publicado"}, true},
    {"tolerance", KeyKind::any, {"the accepted deviation", "la desviación admitida"}, true}};

/// Reads one file; knows where errors go.
class PaperReader {
 public:
  PaperReader(std::string file, Problems& problems) : file_(std::move(file)), problems_(problems) {}

  std::vector<Paper> read(const Json& root, const Problems& reading);

 private:
  void complain(const Spot& at, UserText message, UserText hint = {}) {
    reading_.error(at, std::move(message), std::move(hint));
  }
  /// Nothing, and an error, if the member is there and of another kind.
  std::optional<Spot> member(const ObjectReader& entry, std::string_view name, JsonKind kind);
  Paper read_entry(const Spot& entry);
  void read_parameters(const Spot& parameters, Paper& paper);
  void read_values(const Spot& value, Paper& paper);
  void add_figure(const Spot& value, std::string name, Paper& paper);
  void read_tolerance(const Spot& tolerance, Paper& paper);
  void read_widths(const Spot& widths, bool relative, Paper& paper);
  void read_accepted(const Spot& accept, Paper& paper);
  bool read_range(const Spot& range, Figure& figure);

  std::string file_;
  Problems& problems_;
  /// Those of the entry that is being read.
  Problems found_;
  Registry no_protocols_;
  Reading reading_{file_, no_protocols_, {}, found_};
};

/// The members of an object, each once.
const JsonMember* find_member(const Json& object, std::string_view name) {
  for (const JsonMember& member : object.members())
    if (member.key == name) return &member;
  return nullptr;
}

/// A text that an entry may have. Anything else under that name is somebody's own and no error.
std::string note(const Json& entry, std::string_view name) {
  const Json* const found = entry.find(name);
  return found != nullptr && found->is_string() ? found->text() : std::string();
}

/// The entry in which a problem of the text lies; nothing if it concerns them all.
std::optional<std::size_t> entry_of(const Problem& problem, std::size_t entries) {
  const std::string_view pointer = problem.pointer;
  if (problem.show_column || pointer.empty()) return {};  // Not JSON at all.
  const auto entry = parse_leading_number<std::size_t>(pointer.substr(1));
  return entry < entries ? entry : std::nullopt;
}

std::vector<Paper> PaperReader::read(const Json& root, const Problems& reading) {
  const Spot spot(root);
  if (root.is_object() && root.find("nodes") != nullptr)
    complain(spot, say(kPapersScenario), say(kPapersScenarioHint, file_));
  else if (!root.is_array()) complain(spot, say(kPapersNotAList, kind_name(root.kind())), say(kPapersHint));
  if (!found_.empty()) {
    problems_.add(found_);
    return {};
  }
  std::vector<Problems> found_in_text(root.items().size());
  for (const Problem& problem : reading.sorted()) {
    const Json* const value = root.at(problem.pointer);
    const auto entry = entry_of(problem, found_in_text.size());
    if (!entry) problems_.add(problem);
    else if (value == nullptr || !value->is_number()) found_in_text[*entry].add(problem);
  }
  std::vector<Paper> papers;
  papers.reserve(root.items().size());
  for (std::size_t i = 0; i < root.items().size(); ++i) {
    const Spot entry(spot, i);
    found_ = std::move(found_in_text[i]);
    papers.push_back(read_entry(entry));
    papers.back().problems = std::move(found_);
  }
  const bool is_useless =
      std::all_of(papers.begin(), papers.end(), [](const Paper& paper) { return !paper.problems.empty(); });
  if (is_useless)
    for (const Paper& paper : papers) problems_.add(paper.problems);
  return papers;
}

std::optional<Spot> PaperReader::member(const ObjectReader& entry, std::string_view name, JsonKind kind) {
  const auto found = entry.find(name);
  if (!found || found->json().kind() == kind) return found;
  reading_.wrong_kind(*found, kind_name(kind));
  return {};
}

Paper PaperReader::read_entry(const Spot& entry) {
  Paper paper;
  paper.file = file_;
  paper.place = entry.place();
  paper.pointer = entry.pointer();
  const ObjectReader keys(reading_, entry, kEntryKeys, ObjectReader::OtherKeys::ignored);
  if (!keys) return paper;
  const auto text = [&](std::string_view name) {
    const auto found = member(keys, name, JsonKind::string);
    return found ? found->json().text() : std::string();
  };
  if (const auto id = keys.find("id")) paper.id = reading_.read_text(*id).value_or("");
  paper.model = text("model");
  paper.metric = text("metric");
  paper.source = text("source");
  paper.kind = note(entry.json(), "kind");
  paper.where = note(entry.json(), "where");
  if (const auto parameters = member(keys, "parameters", JsonKind::object))
    read_parameters(*parameters, paper);
  if (const auto value = keys.find("value")) read_values(*value, paper);
  if (const auto tolerance = member(keys, "tolerance", JsonKind::object)) read_tolerance(*tolerance, paper);
  return paper;
}

void PaperReader::read_parameters(const Spot& parameters, Paper& paper) {
  for (const JsonMember& given : parameters->members()) {
    const Spot spot(parameters, given);
    Argument argument{given.key, 0.0, spot.place(), spot.pointer()};
    if (spot->is_number()) argument.value = spot->number();
    else if (spot->is_string()) argument.value = spot->text();
    else argument.value = spot.json();
    paper.parameters.push_back(std::move(argument));
  }
}

/// The parts of "[loss share, mean bad run (packets)]", if they are that many; else the whole each time.
std::vector<std::string> names_of_figures(const std::string& metric, std::size_t count) {
  std::vector<std::string> names(1);
  const bool bracketed = metric.size() > 2 && metric.front() == '[' && metric.back() == ']';
  const std::string inside = bracketed ? metric.substr(1, metric.size() - 2) : metric;
  int depth = 0;
  for (const char c : inside) {
    depth += c == '(' ? 1 : c == ')' ? -1 : 0;
    if (c == ',' && depth == 0) names.emplace_back();
    else if (c != ' ' || !names.back().empty()) names.back() += c;
  }
  if (names.size() != count) names.assign(count, metric);
  return names;
}

void PaperReader::read_values(const Spot& value, Paper& paper) {
  if (value->is_array()) {
    const std::size_t count = value->items().size();
    const auto names = names_of_figures(paper.metric, count);
    for (std::size_t i = 0; i < count; ++i) add_figure(Spot(value, i), names[i], paper);
  } else if (value->is_object()) {
    paper.is_distribution = true;
    for (const JsonMember& given : value->members()) add_figure(Spot(value, given), given.key, paper);
  } else {
    add_figure(value, paper.metric, paper);
    return;
  }
  if (value->is_array() ? value->items().empty() : value->members().empty())
    complain(value, say(kEntryNoValues));
}

void PaperReader::add_figure(const Spot& value, std::string name, Paper& paper) {
  if (!value->is_number()) reading_.wrong_kind(value, kind_name(JsonKind::number));
  const double number = value->is_number() ? value->number() : 0.0;
  paper.figures.push_back({std::move(name), number, number, number});
}

void PaperReader::read_tolerance(const Spot& tolerance, Paper& paper) {
  const std::array kinds = {find_member(tolerance.json(), "abs"), find_member(tolerance.json(), "rel"),
                            find_member(tolerance.json(), "accept")};
  if (std::count(kinds.begin(), kinds.end(), nullptr) != 2)
    return complain(tolerance, say(kEntryNoTolerance));
  if (kinds[0] != nullptr) read_widths(Spot(tolerance, *kinds[0]), false, paper);
  if (kinds[1] != nullptr) read_widths(Spot(tolerance, *kinds[1]), true, paper);
  if (kinds[2] != nullptr) read_accepted(Spot(tolerance, *kinds[2]), paper);
}

void PaperReader::read_widths(const Spot& widths, bool relative, Paper& paper) {
  if (widths->is_array() && widths->items().size() != paper.figures.size())
    return complain(widths, say(kEntryList, paper.figures.size(), widths->items().size()));
  for (std::size_t i = 0; i < paper.figures.size(); ++i) {
    const Spot width = widths->is_array() ? Spot(widths, i) : widths;
    if (!width->is_number() || !(width->number() >= 0)) {
      complain(width, say(kEntryNegative));
      if (!widths->is_array()) return;
      continue;
    }
    Figure& figure = paper.figures[i];
    const double size = figure.value < 0 ? -figure.value : figure.value;
    const double by = relative ? width->number() * size : width->number();
    figure.least = figure.value - by;
    figure.most = figure.value + by;
  }
}

void PaperReader::read_accepted(const Spot& accept, Paper& paper) {
  if (accept->is_array() && !accept->items().empty() && accept->items()[0].is_array()) {
    if (accept->items().size() != paper.figures.size())
      return complain(accept, say(kEntryList, paper.figures.size(), accept->items().size()));
    for (std::size_t i = 0; i < paper.figures.size(); ++i) read_range(Spot(accept, i), paper.figures[i]);
    return;
  }
  for (Figure& figure : paper.figures)
    if (!read_range(accept, figure)) return;
}

bool PaperReader::read_range(const Spot& range, Figure& figure) {
  const bool two = range->is_array() && range->items().size() == 2 && range->items()[0].is_number() &&
                   range->items()[1].is_number();
  if (!two || range->items()[0].number() > range->items()[1].number()) {
    complain(range, say(kEntryAccept));
    return false;
  }
  figure.least = range->items()[0].number();
  figure.most = range->items()[1].number();
  return true;
}

}  // namespace

const Argument* Paper::find(std::string_view name) const {
  const auto found = std::find_if(parameters.begin(), parameters.end(),
                                  [&](const Argument& argument) { return argument.name == name; });
  return found == parameters.end() ? nullptr : &*found;
}

double Paper::number(std::string_view name) const {
  const Argument* argument = find(name);
  INVARIANT(argument != nullptr && std::holds_alternative<double>(argument->value), std::string(name));
  return std::get<double>(argument->value);
}

std::int64_t Paper::integer(std::string_view name) const { return static_cast<std::int64_t>(number(name)); }

const std::string& Paper::text(std::string_view name) const {
  const Argument* argument = find(name);
  INVARIANT(argument != nullptr && std::holds_alternative<std::string>(argument->value), std::string(name));
  return std::get<std::string>(argument->value);
}

const std::vector<Json>& Paper::list(std::string_view name) const {
  const Argument* argument = find(name);
  INVARIANT(argument != nullptr && std::holds_alternative<Json>(argument->value), std::string(name));
  return std::get<Json>(argument->value).items();
}

bool Paper::is_of(std::string_view family) const {
  const std::string_view whole = id;
  return whole.substr(0, family.size()) == family &&
         (whole.size() == family.size() || whole[family.size()] == '-');
}

std::vector<Paper> read_papers(const Json& root, const std::string& file, Problems& problems,
                               const Problems& reading) {
  return PaperReader(file, problems).read(root, reading);
}

}  // namespace netsplit::validation
