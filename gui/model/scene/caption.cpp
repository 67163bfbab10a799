#include "gui/model/scene/caption.hpp"

#include <algorithm>
#include <array>

#include "gui/model/scene/caption_choice.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr Text kManyNames{"{} nodes", "{} nodos"};
constexpr std::size_t kMostCaptionGaps = 5, kMostCaptionNames = 3;

std::string filled_clause(std::string_view clause, std::vector<CaptionGap> gaps, Language language) {
  INVARIANT(gaps.size() <= kMostCaptionGaps, "a caption has at most four values");
  gaps.resize(kMostCaptionGaps);
  const auto words = [&](std::size_t i) { return gaps[i].words.in(language); };
  try {
    return fmt::format(fmt::runtime(choose_counted(clause, {gaps[0].is_one, gaps[1].is_one, gaps[2].is_one,
                                                            gaps[3].is_one, gaps[4].is_one})),
                       words(0), words(1), words(2), words(3), words(4));
  } catch (const fmt::format_error&) {
    // The author of a protocol sees the faulty gap in the scene.
    return std::string(clause);
  }
}

/// Splits a sentence at the first space after its middle.
std::array<Caption, 2> in_two_lines(const Caption& caption) {
  std::array<Caption, 2> lines;
  for (std::string UserText::* const in : {&UserText::en, &UserText::es}) {
    const std::string& whole = caption.says.*in;
    const std::size_t cut = std::min(whole.size(), whole.find(' ', whole.size() * 9 / 20)),
                      red = whole.find(caption.stressed.*in);
    const std::size_t begins[] = {0, std::min(whole.size(), cut + 1)}, ends[] = {cut, whole.size()};
    for (std::size_t i = 0; i < 2; ++i) {
      lines[i].says.*in = whole.substr(begins[i], ends[i] - begins[i]);
      const std::size_t from = std::max(red, begins[i]),
                        to = std::min(red + (caption.stressed.*in).size(), ends[i]);
      if (from < to) lines[i].stressed.*in = whole.substr(from, to - from);
    }
  }
  return lines;
}

}  // namespace

void CaptionChoice::propose(CaptionRank rank, const Text& says, const std::vector<CaptionGap>& gaps) {
  if (!best_.says.empty() && rank <= best_.rank) return;
  best_ = {rank};
  for (const Language language : {Language::english, Language::spanish}) {
    std::string UserText::* const in = language == Language::english ? &UserText::en : &UserText::es;
    std::string sentence(says.in(language));
    const std::size_t open = sentence.find('['), close = sentence.find(']', open);
    if (close != std::string::npos) {
      best_.stressed.*in = filled_clause(sentence.substr(open + 1, close - open - 1), gaps, language);
      sentence.erase(close, 1).erase(open, 1);
    }
    best_.says.*in = filled_clause(sentence, gaps, language);
    // A name keeps its case, but the word before it begins the sentence.
    const bool begins_stressed = (best_.says.*in).starts_with(best_.stressed.*in);
    for (std::string* const words : {&(best_.says.*in), &(best_.stressed.*in)})
      if (words->starts_with("node ") && (begins_stressed || words == &(best_.says.*in)))
        words->front() = 'N';
  }
}

CaptionGap CaptionChoice::names(const NodeSet& nodes) const {
  if (nodes.size() > kMostCaptionNames) return {say(kManyNames, nodes.size())};
  const auto in = [&](Language language) { return plain_names(list_names(nodes, *cast.quoting, language)); };
  return {cast.shown({in(Language::english), in(Language::spanish)}), nodes.size() == 1};
}

CaptionGap CaptionChoice::number(std::uint64_t count) {
  return {both(count_text(static_cast<std::int64_t>(count))), count == 1};
}

Caption caption_at(const Moment& moment, const Cast& cast, const Division& division, const Tray& tray) {
  CaptionChoice choice(moment, cast);
  if (!moment.state_badges.empty()) propose_for_parts(tray, choice);
  propose_for_roles(division, choice);
  propose_for_nodes(division, choice);
  INVARIANT(!choice.best().says.empty(), "some sentence is always true");
  return choice.best();
}

void draw_caption(const Caption& caption, Box room, Shapes& shapes) {
  constexpr double kLargest = 24, kSmallest = 20, kTwoRows = 44;
  const auto draw = [&](const Caption& line, const Box& row, double size) {
    shapes.push_back(text_shape(line.says, row, {size, Paint::text, true}));
    shapes.back().stressed = line.stressed;
  };
  const double fitting =
      1.1 * kLargest * room.width / text_width(caption.says, {kLargest, Paint::text, true});
  if (fitting >= kSmallest || room.height < kTwoRows)
    return draw(caption, room, fitting >= kLargest ? kLargest : fitting >= 17 ? kSmallest : 17);
  const double half = room.height / 2;
  for (const Caption& line : in_two_lines(caption)) draw(line, room.take_top(half), fitting >= 10 ? 19 : 16);
}

}  // namespace netsplit::gui::scenes
