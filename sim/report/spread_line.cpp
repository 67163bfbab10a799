#include "sim/report/spread_line.hpp"

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/plural.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kSpreadAll{"all {} nodes", "los {} nodos"};
constexpr Text kSpreadSome{"{} of {} nodes", "{} de {} nodos"};
constexpr Text kSpreadFurther{"{} more nodes", "otros {} nodos"};
constexpr Text kSpreadTotal{"{} of {} in all", "en total {} de {}"};
constexpr Text kSpreadMoreThan{"{} nodes or more", "{} nodos o más"};
constexpr Text kSpreadHalf{"half of the nodes", "la mitad de los nodos"};
constexpr Text kSpreadShare{"{} % of the nodes", "el {} % de los nodos"};
constexpr Text kSpreadBareHalf{"half", "la mitad"}, kSpreadBareShare{"{} %", "el {} %"};
constexpr Text kSpreadFirstBy{"{0} by {1}", "a los {1} ya son {0}"}, kSpreadBy{"{0} by {1}", "a los {1} {0}"};

/// The sentence of the mark, with a number of nodes in place of their names.
UserText said_of(const UserText& who, std::uint32_t nodes, const ToldMark& mark, const Blueprint& blueprint) {
  const Text& says = blueprint.protocols[mark.layer.index()]->marks[mark.index].says;
  std::vector<TraceField> fields = mark.fields;
  fields.push_back({"nodes", Value::count(nodes)});
  const auto sentence = [&](Language language) {
    return fill(for_many(says.in(language), language), who.in(language), fields, blueprint, language);
  };
  return {sentence(Language::english), sentence(Language::spanish)};
}

/// The sentence for the `nodes` of the line. The spread can have further nodes on earlier lines.
UserText counted(const MarkSpread& spread, std::uint32_t nodes, const ToldMark& mark,
                 const Blueprint& blueprint) {
  if (nodes == spread.possible) return said_of(say(kSpreadAll, count_text(nodes)), nodes, mark, blueprint);
  if (nodes == spread.nodes)
    return said_of(say(kSpreadSome, count_text(nodes), count_text(spread.possible)), nodes, mark, blueprint);
  return joined(said_of(say(kSpreadFurther, count_text(nodes)), nodes, mark, blueprint), "; ",
                say(kSpreadTotal, count_text(spread.nodes), count_text(spread.possible)));
}

/// "10 % of the nodes by 14.20 s, half by 17.03 s". Of shares with one time, it has the largest.
UserText course_of(const MarkSpread& spread) {
  const auto time_of = [&](SimTime time) {
    return UserText{seconds_text(time - kStart, Language::english),
                    seconds_text(time - kStart, Language::spanish)};
  };
  UserText course;
  for (std::size_t p = 0; p < spread.reached.size(); ++p) {
    const SimTime next = p + 1 < spread.reached.size() ? spread.reached[p + 1] : spread.last;
    if (spread.reached[p] == next) continue;
    const std::uint32_t percent = MarkSpread::kPercents[p];
    const bool is_first = course.empty();
    const UserText share = percent == 50 ? say(is_first ? kSpreadHalf : kSpreadBareHalf)
                                         : say(is_first ? kSpreadShare : kSpreadBareShare, percent);
    course =
        joined(course, ", ", say(is_first ? kSpreadFirstBy : kSpreadBy, share, time_of(spread.reached[p])));
  }
  return course;
}

}  // namespace

void word_spread(const MarkSpread& spread, const Story& story, const Blueprint& blueprint, bool as_it_comes,
                 RunReport::Happening& line) {
  INVARIANT(!line.marks.empty() && line.marks.back() == spread.kept.back(),
            "the line of a spread ends with its last kept mark");
  const ToldMark& first = story.marks()[line.marks.front()];
  line.is_spread = true;
  line.marks_unkept = spread.nodes - spread.kept.size();
  const auto on_line = static_cast<std::uint32_t>(line.marks.size() + line.marks_unkept);
  line.says = joined(counted(spread, on_line, first, blueprint), "; ", course_of(spread));
  line.lasts = spread.last - line.time;
  if (line.marks_unkept != 0) line.because = {};
  if (!as_it_comes) return;
  // The first entries name their nodes. Each later one lasts until the next share is reached.
  auto nodes = static_cast<std::uint32_t>(line.so_far.size() + 1);
  if (!line.so_far.empty())
    line.so_far.back().until =
        story.marks()[line.marks[std::min<std::size_t>(nodes, line.marks.size()) - 1]].time;
  for (std::size_t p = 0; p <= spread.reached.size(); ++p) {
    const SimTime until = p < spread.reached.size() ? spread.reached[p] : spread.last;
    if (until > (line.so_far.empty() ? line.time : line.so_far.back().until))
      line.so_far.push_back(
          {until, said_of(say(kSpreadMoreThan, count_text(nodes)), nodes, first, blueprint), {}});
    if (p < spread.reached.size())
      nodes = static_cast<std::uint32_t>(std::uint64_t{spread.possible} * MarkSpread::kPercents[p] / 100);
  }
}

}  // namespace netsplit
