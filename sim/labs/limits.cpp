#include "sim/labs/limits.hpp"

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/course/csv.hpp"
#include "sim/programs/load.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/saved_text.hpp"

namespace netsplit::labs {
namespace {

constexpr Text kGrowingLimit{
    "A run may have {0} events for each node and simulated second, and at least {1}. Each message and each timer that fires is one event, so a tick of 10 ms fits.",
    "Una ejecución puede tener {0} eventos por nodo y segundo simulado, y como mínimo {1}. Cada mensaje y cada temporizador que vence es un evento, así que cabe un tic de 10 ms."};
constexpr Text kFixedLimit{
    "A run may have {0} events. Each message and each timer that fires is one event.",
    "Una ejecución puede tener {0} eventos. Cada mensaje y cada temporizador que vence es un evento."};
constexpr Text kLabLimits{
    "{0}\n**Limits.** {1} A handler may compute for 5 s. When a teacher marks your program, it gets 1 GB of memory, and {2} s of processor time for each stage.\n",
    "{0}\n**Límites.** {1} Un manejador puede calcular durante 5 s. Al calificarse, su programa dispone de 1 GB de memoria y de {2} s de procesador por fase.\n"};

/// For each node and simulated second. Two timers of 10 ms fit, with the messages of a heartbeat.
constexpr std::int64_t kEventsPerSecond = 250;
constexpr std::int64_t kLeastRunEvents = 10'000;

}  // namespace

std::uint64_t growing_limit(const Json& tree) {
  Json bare = Json::object();
  for (const char* key : {"length", "nodes"})
    if (const Json* const value = tree.find(key)) bare.add(key, *value);
  if (bare["nodes"].is_object())
    for (JsonMember& group : bare["nodes"].members())
      if (group.value.is_object()) group.value.add("stack", Json::array());
  // The stage reports these errors when it runs.
  Problems ignored;
  const auto scenario = read_despite_errors(bare, "", Registry(), {}, ignored);
  if (!scenario) return kLeastRunEvents;
  const std::int64_t seconds = std::min<std::int64_t>(
      std::chrono::ceil<std::chrono::seconds>(scenario->length).count(), kMostRunEvents);
  return static_cast<std::uint64_t>(
      std::clamp(seconds * scenario->node_count() * kEventsPerSecond, kLeastRunEvents, kMostRunEvents));
}

UserText basics(const Lab& lab) {
  const auto text = [](const char* name) {
    return saved_text(programs::programs_folder() + "/labs/" + name, kLargestLabFile).value_or("");
  };
  const UserText events = lab.most_events
                              ? say(kFixedLimit, count_text(static_cast<std::int64_t>(*lab.most_events)))
                              : say(kGrowingLimit, kEventsPerSecond, count_text(kLeastRunEvents));
  return say(kLabLimits, UserText{text("basics.md"), text("basico.md")}, events, allowed_seconds(lab) / 2);
}

int allowed_seconds(const Lab& lab) {
  // A slow machine handles about five times as many events in a second.
  constexpr std::uint64_t kEventsInSecond = 2500, kLeast = 600, kMost = 7200, kStep = 200;
  std::uint64_t events = 0;
  for (const Stage& stage : lab.stages)
    for (const Stage* const part : stage.parts()) events += part->runs * part->most_events;
  return static_cast<int>(std::clamp((events / kEventsInSecond / kStep + 1) * kStep, kLeast, kMost));
}

}  // namespace netsplit::labs
