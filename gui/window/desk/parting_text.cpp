#include "gui/window/desk/parting_text.hpp"

#include "gui/model/recording/entry_sentence.hpp"
#include "gui/model/recording/words.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kRivalRuns{"The other run is in progress…", "La otra ejecución está en marcha…"};
constexpr Text kRivalSameYet{"The two runs are the same up to here.",
                             "Las dos ejecuciones son iguales hasta aquí."};
constexpr Text kRivalTakes{"{}, which takes {}", "{}, que tarda {}"};
constexpr Text kRivalEnded{"nothing more", "nada más"};
constexpr Text kRivalNotHere{"does not occur", "no ocurre"};
constexpr Text kRivalLater{"not before {}", "no antes de {}"};

std::string told(const Recording& of, std::uint32_t entry, Language language) {
  if (entry >= of.entries.size()) return std::string(kRivalEnded.in(language));
  return happening(of, of.entries[entry], language);
}

/// The words for a message, and how long it takes.
std::string with_length(const Recording& of, std::uint32_t entry, const std::string& words,
                        Language language) {
  if (entry >= of.entries.size() || of.entries[entry].detail >= of.flights.size()) return words;
  if (of.entries[entry].record.kind == RecordKind::mark) return words;
  const Duration takes = of.flights[of.entries[entry].detail].takes;
  return format(language, kRivalTakes, words, short_time(takes, language));
}

}  // namespace

std::string parting_text(const Desk& desk, const PartingWords& words) {
  const Rival& rival = *desk.rival();
  const Language language = desk.language();
  if (!desk.recording() || !rival.own.recording || !rival.other.recording)
    return std::string(kRivalRuns.in(language));
  if (!rival.parting) return std::string(sentence::rival_same.in(language));
  if (desk.hides_future() && rival.parts_at() > desk.now()) return std::string(kRivalSameYet.in(language));
  const Recording &own = *rival.own.recording, &other = *rival.other.recording;
  if (rival.difference) {
    const std::string when = clock_text(rival.parts_at(), language);
    const std::uint32_t here = rival.difference->first, there = rival.difference->second;
    if (there == kNone && !words.only_here.en.empty())
      return format(language, words.only_here, when, told(own, here, language));
    if (here == kNone && !words.only_there.en.empty())
      return format(language, words.only_there, when, told(other, there, language));
    // What came first in one of them; in the other one it comes later, or never.
    const auto one = [&](const Recording& of, std::uint32_t entry) {
      if (entry == kNone) return std::string(kRivalNotHere.in(language));
      const SimTime time = of.entries[entry].record.time;
      if (time == rival.difference->time) return told(of, entry, language);
      return format(language, kRivalLater, clock_text(time, language));
    };
    return format(language, words.both, when, one(own, here), one(other, there));
  }
  std::string here = told(own, rival.parting->first, language),
              there = told(other, rival.parting->second, language);
  // The same message may only be slower.
  if (here == there) {
    here = with_length(own, rival.parting->first, here, language);
    there = with_length(other, rival.parting->second, there, language);
  }
  // Messages lie closer to each other than what happens.
  return format(language, words.both, desk.time_text(rival.parts_at()).toStdString(), here, there);
}

}  // namespace netsplit::gui
