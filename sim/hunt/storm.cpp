#include "sim/hunt/storm.hpp"

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/sorted_set.hpp"
#include "sim/hunt/rounds.hpp"
#include "sim/hunt/series.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/words/words.hpp"

namespace netsplit::hunt {
namespace {

constexpr Text kQuickRuns{
    "{0} {0:run|runs} had quick rounds, which race the first messages and commands.",
    "{0} {0:ejecución tuvo|ejecuciones tuvieron} rondas rápidas, que hacen competir a los primeros mensajes y órdenes."};
constexpr Text kSlowRuns{
    "{0} {0:run|runs} had slow rounds, which isolate one minority after another.",
    "{0} {0:ejecución tuvo|ejecuciones tuvieron} rondas lentas, que aíslan a una minoría tras otra."};
constexpr Text kRoundsLeftOut{
    "Rounds judge only safety, so they left out {0} {0:expectation|expectations}.",
    "Las rondas solo juzgan la seguridad, así que omitieron {0} {0:expectativa|expectativas}."};
constexpr Text kRoundsMoved{
    "Rounds moved the file's commands. To repeat them too, add commands to --vary.",
    "Las rondas movieron las órdenes del archivo. Para repetirlas además, añada commands a --vary."};
constexpr Text kRoundsRepeated{"Rounds moved and repeated the file's commands.",
                               "Las rondas movieron y repitieron las órdenes del archivo."};
constexpr Text kNoRounds{"No run had rounds, because {}.", "Ninguna ejecución tuvo rondas, porque {}."};
constexpr Text kStormLeftOut{"Not tried: {}, lost disks, and commands that the file lacks.",
                             "No se probaron: {}, discos perdidos ni órdenes que el archivo no tenga."};

/// Names the steps with this effect if a storm draws none of them. Otherwise, it is empty.
Text untried(VerbEffect effect, bool is_wide) {
  switch (effect) {
    case VerbEffect::resets_connections:
      if (is_wide) break;
      return {"resets and new names (wide-storm)", "resets y cambios de nombre (wide-storm)"};
    case VerbEffect::skews_clocks: return {"wrong clocks", "relojes erróneos"};
    case VerbEffect::slows_nodes: return {"slow nodes", "nodos lentos"};
    case VerbEffect::sets_parameters: return {"other settings", "otros ajustes"};
    case VerbEffect::taps_links: return {"intruders", "intrusos"};
    case VerbEffect::removes_nodes: return {"graceful shutdowns", "apagados ordenados"};
    case VerbEffect::adds_nodes: return {"new nodes", "nodos nuevos"};
    case VerbEffect::reboots_nodes: return {"other addresses or sizes", "otras direcciones o tamaños"};
    case VerbEffect::cuts_links:
    case VerbEffect::holds_messages:
    case VerbEffect::impairs_links:
    case VerbEffect::varies_links:
    case VerbEffect::restores_links:
    case VerbEffect::stops_nodes:
    case VerbEffect::churns_nodes:
    case VerbEffect::pauses_nodes:
    case VerbEffect::restarts_nodes:
    case VerbEffect::resumes_nodes:
    case VerbEffect::gives_commands: break;
  }
  return {};
}

UserText all_untried(bool is_wide) {
  std::vector<VerbEffect> effects;
  for (const Verb& verb : blank_verbs()) insert(effects, effect_of(verb));
  UserText all;
  for (const VerbEffect effect : effects)
    if (const Text words = untried(effect, is_wide); !words.empty()) all = joined(all, ", ", say(words));
  return all;
}

/// Quick rounds are short, and need many runs. They find little unless several nodes start a race.
std::vector<StormKind> usual_turns(const Rounds& rounds, const StormSetting& setting) {
  using enum StormKind;
  if (rounds.has_few_commands() || setting.has_early_messages())
    return {series, quick_rounds, slow_rounds, quick_rounds};
  return {series, slow_rounds, series, slow_rounds, quick_rounds};
}

}  // namespace

std::string_view name_of_storm(StormKind kind) {
  switch (kind) {
    case StormKind::series: return "series";
    case StormKind::quick_rounds: return "quick-rounds";
    case StormKind::slow_rounds: return "slow-rounds";
  }
  return {};
}

Storm::Storm(const Quarry& quarry, const Trials& trials, const StormOptions& options)
    : is_wide_(options.is_wide) {
  const StormSetting setting = storm_setting(quarry, trials, options);
  rounds_ = std::make_shared<const Rounds>(quarry, setting, options);
  turns_ = usual_turns(*rounds_, setting);
  const auto is_wanted = [&](StormKind kind) { return std::ranges::contains(options.kinds, kind); };
  if (!options.kinds.empty()) std::erase_if(turns_, [&](StormKind kind) { return !is_wanted(kind); });
  if (const UserText obstacle = rounds_->obstacle(); !obstacle.empty()) {
    if (is_wanted(StormKind::quick_rounds) || is_wanted(StormKind::slow_rounds))
      throw BadInput(printable(quarry.file), obstacle);
    if (options.kinds.empty()) lack_of_rounds_ = say(kNoRounds, obstacle);
    turns_ = {StormKind::series};
  }
  if (turns_.front() == StormKind::series)
    series_ = std::make_shared<const SeriesStorm>(quarry, trials, setting, options.is_wide);
}

std::size_t Storm::unjudged() const { return series_ ? 0 : rounds_->unjudged(); }

StormKind Storm::kind_of(std::uint64_t number) const {
  return turns_[static_cast<std::size_t>((number - 1) % turns_.size())];
}

void Storm::add_to(Candidate& candidate, std::uint64_t number) const {
  switch (kind_of(number)) {
    case StormKind::series: return series_->add_to(candidate);
    case StormKind::quick_rounds: return rounds_->add_quick(candidate);
    case StormKind::slow_rounds: return rounds_->add_slow(candidate);
  }
}

std::vector<UserText> Storm::summary(std::uint64_t runs, std::uint64_t first_seed) const {
  // Further storms hardly widen the ranges.
  constexpr std::uint64_t kMostCounted = 1000;
  std::vector<std::uint64_t> seeds;
  for (std::uint64_t number = 1; number <= runs && series_ && seeds.size() < kMostCounted; ++number)
    if (kind_of(number) == StormKind::series) seeds.push_back(first_seed + number - 1);
  std::vector<UserText> lines = series_ ? series_->summary(seeds) : std::vector<UserText>{};
  const std::uint64_t quick = runs_with(StormKind::quick_rounds, runs),
                      slow = runs_with(StormKind::slow_rounds, runs);
  if (quick != 0) lines.push_back(say(kQuickRuns, count_text(static_cast<std::int64_t>(quick))));
  if (slow != 0) lines.push_back(say(kSlowRuns, count_text(static_cast<std::int64_t>(slow))));
  if (quick + slow != 0 && rounds_->has_commands())
    lines.push_back(say(rounds_->repeats_commands() ? kRoundsRepeated : kRoundsMoved));
  if (quick + slow != 0 && rounds_->unjudged() != 0)
    lines.push_back(say(kRoundsLeftOut, rounds_->unjudged()));
  if (!lack_of_rounds_.empty()) lines.push_back(lack_of_rounds_);
  lines.push_back(say(kStormLeftOut, all_untried(is_wide_)));
  return lines;
}

std::uint64_t Storm::runs_with(StormKind kind, std::uint64_t runs) const {
  const auto rest = static_cast<std::ptrdiff_t>(runs % turns_.size());
  return runs / turns_.size() * static_cast<std::uint64_t>(std::ranges::count(turns_, kind)) +
         static_cast<std::uint64_t>(std::count(turns_.begin(), turns_.begin() + rest, kind));
}

}  // namespace netsplit::hunt
