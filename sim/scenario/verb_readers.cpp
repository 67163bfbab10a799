#include "sim/scenario/verb_readers.hpp"

#include "sim/scenario/parts.hpp"

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/reading.hpp"
#include "sim/scenario/sentences.hpp"
#include "sim/scenario/weather.hpp"

#include <utility>

namespace netsplit::verb_reading {
namespace {

constexpr Text kStepChurnWithoutTime{"\"up\" and \"down\" are always 0, so no time would pass",
                                     "\"up\" y \"down\" son siempre 0, así que no pasaría el tiempo"};
constexpr Text kStepSkewSaysNothing{"\"skew\" needs \"drift\", \"step\" or both",
                                    "\"skew\" necesita \"drift\", \"step\" o ambos"};
constexpr Text kStepFactorOutOfRange{"the factor must be from {0} to {1}",
                                     "el factor debe estar entre {0} y {1}"};

/// The fastest calendar of a weather: a year in half a minute.
constexpr std::int64_t kMostSpeed = 1'000'000;

/// The detail of verbs that take nodes down or bring them back.
bool loses_disk(const StepReading& at) {
  const auto disk = at.step.find("disk");
  return disk && at.reading.read_word(*disk, words_of(KeyKind::disk)).value_or(0) == 1;
}

bool renames(const StepReading& at) {
  const auto identity = at.step.find("identity");
  return identity && at.reading.read_word(*identity, words_of(KeyKind::identity)).value_or(0) == 1;
}

/// Times of a churn. Such as are never more than 0 would never let time pass.
std::optional<Law> read_times(const StepReading& at, std::string_view key) {
  const auto spot = at.step.find(key);
  if (!spot) return {};
  auto law = at.reading.read_law(*spot);
  if (law && mean(*law) > Duration{0}) return law;
  if (law) at.reading.error(*spot, say(kStepChurnWithoutTime));
  return {};
}

}  // namespace

std::optional<Verb> read_crash(const StepReading& at) {
  auto nodes = at.reading.read_nodes(at.value, States::allowed);
  const bool lost = loses_disk(at);
  const auto how = at.step.find("how");
  const bool is_process = how && at.reading.read_word(*how, words_of(KeyKind::dying)).value_or(0) == 1;
  const bool is_renamed = renames(at);
  if (!nodes) return {};
  return verbs::Crash{std::move(*nodes), lost, is_process, is_renamed};
}

std::optional<Verb> read_restart(const StepReading& at) {
  auto nodes = at.reading.read_nodes(at.value, States::allowed);
  const bool lost = loses_disk(at), is_renamed = renames(at);
  if (!nodes) return {};
  return verbs::Restart{std::move(*nodes), lost, is_renamed};
}

std::optional<Verb> read_skew(const StepReading& at) {
  auto nodes = at.reading.read_nodes(at.value, States::allowed);
  verbs::Skew skew;
  const auto drift = at.step.find("drift");
  const auto step = at.step.find("step");
  if (drift) skew.drift = at.reading.read_drift(*drift);
  if (step) skew.step = at.reading.read_time(*step, TimeRules{true, false});
  if (!drift && !step) at.reading.error(at.value, say(kStepSkewSaysNothing));
  if (!nodes) return {};
  skew.nodes = std::move(*nodes);
  return skew;
}

std::optional<Verb> read_slow(const StepReading& at) {
  auto nodes = at.reading.read_nodes(at.value, States::allowed);
  const auto factor = at.step.find("factor");
  if (!factor) return {};
  if (!(*factor)->is_number()) return at.reading.wrong_kind(*factor, sentence::kind_of_number), std::nullopt;
  constexpr double kLeast = 0.001, kMost = 1e6;
  const double number = (*factor)->number();
  if (!(number >= kLeast && number <= kMost))
    return at.reading.error(*factor, say(kStepFactorOutOfRange, kLeast, kMost)), std::nullopt;
  if (!nodes) return {};
  return verbs::Slow{std::move(*nodes), static_cast<std::int64_t>(number * 1000.0 + 0.5)};
}

std::optional<Verb> read_churn(const StepReading& at) {
  auto nodes = at.reading.read_nodes(at.value, States::allowed);
  auto up = read_times(at, "up"), down = read_times(at, "down");
  const bool lost = loses_disk(at);
  if (!nodes || !up || !down) return {};
  return verbs::Churn{std::move(*nodes), std::move(*up), std::move(*down), lost};
}

std::optional<Verb> read_weather(const StepReading& at) {
  std::vector<std::string_view> words;
  for (const WeatherPreset& preset : weather_presets()) words.push_back(preset.word);
  const auto preset = at.reading.read_word(at.value, words);
  const auto on = at.step.find("on"), speed = at.step.find("speed");
  const auto times = speed ? at.reading.read_whole(*speed, 1, kMostSpeed) : std::int64_t{1};
  auto pairs = on ? at.reading.read_links(*on) : std::nullopt;
  if (!preset || !times || !pairs) return {};
  return verbs::Weather{std::move(*pairs), *preset, *times};
}

std::optional<Verb> read_leave(const StepReading& at) {
  auto nodes = at.reading.read_nodes(at.value, States::allowed);
  const auto grace = at.step.find("grace");
  const auto time = grace ? at.reading.read_time(*grace) : verbs::Leave::kUsualGrace;
  const bool is_renamed = renames(at);
  if (!nodes || !time) return {};
  return verbs::Leave{std::move(*nodes), *time, at.step.find("disk") && !loses_disk(at), is_renamed};
}

std::optional<Verb> read_move(const StepReading& at) {
  auto nodes = at.reading.read_nodes(at.value, States::allowed);
  const auto away = at.step.find("away");
  const auto time = away ? at.reading.read_time(*away) : Duration{0};
  if (!nodes || !time) return {};
  return verbs::Move{std::move(*nodes), *time};
}

std::optional<Verb> read_resize(const StepReading& at) {
  auto nodes = at.reading.read_nodes(at.value, States::allowed);
  const auto to = at.step.find("to"), away = at.step.find("away");
  const auto size = to ? read_size(at.reading, *to) : std::nullopt;
  const auto time = away ? at.reading.read_time(*away) : Duration{0};
  if (!nodes || !size || !time) return {};
  return verbs::Resize{std::move(*nodes), *size, (*to)->text(), *time};
}

}  // namespace netsplit::verb_reading
