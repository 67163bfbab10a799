// Reads the period and the nodes that a user chooses for a diagram.

#include "sim/base/node_names.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/sequence/sequence.hpp"
#include "sim/words/words.hpp"

namespace netsplit::sequence {
namespace {

constexpr Text kWriteWindow{"write 29s..33s", "escriba 29s..33s"};
constexpr Text kNoWindow{"that is no window of time", "eso no es un intervalo de tiempo"};
constexpr Text kEmptyWindow{"the window ends before it begins", "el intervalo acaba antes de empezar"};
constexpr Text kLateWindow{"the run ends at {}, before the window begins",
                           "la ejecución acaba a los {}, antes de que empiece el intervalo"};
constexpr Text kWriteNodes{"write a node or a set of nodes: c, or a..c",
                           "escriba un nodo o un conjunto de nodos: c, o a..c"};
constexpr Text kSelectsNobody{"{} contains no node", "{} no contiene ningún nodo"};

}  // namespace

TimeWindow read_period(const std::string& text, const std::string& place, SimTime end) {
  const std::size_t dots = text.find("..");
  const auto moment = [&](std::string_view part) {
    const auto parsed = parse_quantity(part, {.wanted = Unit::duration, .allow_negative = false});
    if (!parsed) throw BadInput(place, describe(parsed.error()), say(kWriteWindow));
    return SimTime{duration_of(parsed.value())};
  };
  if (dots == std::string::npos) throw BadInput(place, say(kNoWindow), say(kWriteWindow));
  const std::string_view all = text;
  const TimeWindow window{moment(all.substr(0, dots)), moment(all.substr(dots + 2))};
  if (window.from > window.until) throw BadInput(place, say(kEmptyWindow), say(kWriteWindow));
  if (window.from > end) throw BadInput(place, say(kLateWindow, duration_text(end - kStart)));
  return window;
}

NodeSet read_nodes(const std::string& text, const std::string& place, const Blueprint& blueprint) {
  const auto read = parse_selection(text, node_names(blueprint.scenario));
  if (!read)
    throw BadInput(place, read.error().message,
                   read.error().hint.empty() ? say(kWriteNodes) : read.error().hint);
  NodeSet nodes = read.value().resolve(blueprint.seed);
  if (nodes.empty()) throw BadInput(place, say(kSelectsNobody, shown(text)), say(kWriteNodes));
  return nodes;
}

Focus narrowed(Focus focus, const Excerpt& excerpt, const Blueprint& blueprint) {
  if (!excerpt.period.empty())
    focus = {.title = blueprint.scenario.called(),
             .window = read_period(excerpt.period, excerpt.period, blueprint.end()),
             .folds_routine = false};
  if (!excerpt.nodes.empty()) focus.lifelines = read_nodes(excerpt.nodes, excerpt.nodes, blueprint);
  return focus;
}

}  // namespace netsplit::sequence
