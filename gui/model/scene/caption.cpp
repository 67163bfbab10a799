#include "gui/model/scene/caption.hpp"

#include <algorithm>
#include <optional>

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

/// Splits a sentence at spaces into lines of about equal length.
std::vector<Caption> in_lines(const Caption& caption, std::size_t count) {
  std::vector<Caption> lines(count);
  for (std::string UserText::* const in : {&UserText::en, &UserText::es}) {
    const std::string& whole = caption.says.*in;
    const std::size_t red = whole.find(caption.stressed.*in), red_end = red + (caption.stressed.*in).size();
    std::size_t begin = 0;
    for (std::size_t i = 0; i < count && begin < whole.size(); ++i) {
      const std::size_t middle = begin + (whole.size() - begin) / (count - i);
      const std::size_t end = i + 1 == count
                                  ? whole.size()
                                  : std::min(whole.size(), whole.find(' ', std::max(begin + 3, middle) - 3));
      lines[i].says.*in = whole.substr(begin, end - begin);
      if (const std::size_t from = std::max(red, begin), to = std::min(red_end, end); from < to)
        lines[i].stressed.*in = whole.substr(from, to - from);
      begin = end + 1;
    }
  }
  return lines;
}

/// Returns false if a language has only one sentence.
bool drop_last_sentence(UserText& text) {
  UserText shorter = text;
  for (std::string* const words : {&shorter.en, &shorter.es}) {
    const std::size_t stop = words->rfind(". ");
    if (stop == std::string::npos) return false;
    words->resize(stop + 1);
  }
  text = std::move(shorter);
  return true;
}

struct CaptionFit {
  std::size_t lines = 1;
  double size = 0;
};
/// The preferred ones first.
constexpr CaptionFit kCaptionFits[] = {{1, 24}, {1, 20}, {2, 19}, {1, 17}, {2, 17}, {2, 16}, {3, 14}};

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
  if (!moment.state_badges.empty()) propose_for_parts(tray, division, choice);
  propose_for_roles(division, choice);
  propose_for_nodes(division, choice);
  return choice.best();
}

Caption stop_caption(const UserText& words, const Cast& cast) {
  const UserText shown = cast.shown(words);
  return {.says = {plain_names(shown.in(Language::english)), plain_names(shown.in(Language::spanish))}};
}

void draw_caption(const Caption& caption, Box room, Shapes& shapes) {
  if (caption.says.empty()) return;
  // The estimate of a width is generous, and a line may be narrowed a little.
  constexpr double kNarrowed = 0.9;
  Caption shown = caption;
  std::optional<CaptionFit> chosen;
  bool fits = false;
  do {
    for (const CaptionFit& fit : kCaptionFits) {
      const auto lines = static_cast<double>(fit.lines);
      if (fits || lines * (fit.size + 1) > room.height) continue;
      chosen = fit;
      fits = kNarrowed * text_width(shown.says, {fit.size, Paint::text, true}) <= lines * room.width;
    }
  } while (!fits && shown.stressed.empty() && drop_last_sentence(shown.says));
  INVARIANT(chosen.has_value(), "the room of a caption has one line");
  const double height = room.height / static_cast<double>(chosen->lines);
  for (const Caption& line : in_lines(shown, chosen->lines)) {
    shapes.push_back(text_shape(line.says, room.take_top(height), {chosen->size, Paint::text, true}));
    shapes.back().stressed = line.stressed;
  }
}

}  // namespace netsplit::gui::scenes
