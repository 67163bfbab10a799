#include "sim/clusters/advice/trials.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/node_names.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/ranking.hpp"
#include "sim/clusters/advice/placements.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kAZone{"a zone", "una zona"};
constexpr Text kAMinority{"a minority", "una minoría"};
constexpr std::string_view kFirstStep = "fault";

std::string with_value(std::string text, std::string_view placeholder, std::string_view value) {
  for (std::size_t at = text.find(placeholder); at != std::string::npos;
       at = text.find(placeholder, at + value.size()))
    text.replace(at, placeholder.size(), value);
  return text;
}

std::string time_word(Duration time) { return to_text(to_quantity(time)); }

struct TimeRange {
  Duration low{0}, high{0};

  Duration middle() const { return (low + high) / 2; }
  Json law() const {
    if (low == high) return time_word(low);
    return {{"uniform", Json::array({time_word(low), time_word(high)})}};
  }
};

/// Writes one scenario.
class TrialWriter {
 public:
  TrialWriter(const CatalogueEntry& entry, const Cluster& cluster, const Placement& placement,
              std::size_t draw)
      : entry_(entry), cluster_(cluster), placement_(placement), draw_(draw) {}

  TrialScenario write(const UserText& title) const {
    const std::string name = entry_.fault.name + (placement_.name.empty() ? "" : "." + placement_.name) +
                             (entry_.draws > 1 ? fmt::format(".{}", draw_ + 1) : "");
    HealthyCluster parts = subject_of(cluster_.system).healthy(entry_, cluster_, placement_);
    // Each draw meets the members' timers in another phase.
    const Duration start = parts.formed + std::chrono::milliseconds{370} * static_cast<std::int64_t>(draw_);
    Duration longest{0};
    for (std::size_t i = 0; i < entry_.steps.size(); ++i)
      longest = std::max(longest, add_step(i, {start, start + parts.start_window}, parts.timeline));
    const NodeSet& hit = placement_.sets.front();
    const UserText about = say(subject_of(cluster_.system).terms().trial, title, placement_.texts.front(),
                               cluster_.model.members[placement_.oldest.index()].name);
    const Duration length = std::max(parts.least_length, start + longest + parts.start_window + kSpareTime);
    Json scenario{{"name", name},
                  {"about", {{"en", about.en}, {"es", about.es}}},
                  {"length", time_word(std::chrono::ceil<std::chrono::seconds>(length))},
                  {"settle", true},
                  {"params", parts.params},
                  {"nodes", parts.nodes},
                  {"network", {{"delay", parts.delay}}},
                  {"timeline", parts.timeline},
                  {"expect", parts.expectations}};
    return {name,
            {FaultIndex{}, std::string(kFirstStep), placement_.share / static_cast<double>(entry_.draws),
             members(), set_difference(hit, placement_.sets.back()).size(), contains(hit, placement_.oldest)},
            std::move(scenario)};
  }

  /// Fault::longest, if this is the last draw.
  Duration longest() const {
    const Json& step = entry_.steps.front();
    const bool is_plain = entry_.steps.size() == 1 && step.find("every") == nullptr &&
                          ((entry_.fault.kind == FaultKind::pause && step.find("pause") != nullptr) ||
                           (entry_.fault.kind == FaultKind::network && step.find("split") != nullptr));
    return is_plain ? range_of(step.find("for")).high : Duration{0};
  }

 private:
  std::size_t members() const { return placement_.sets.back().front().index(); }

  /// The time that the step needs beyond its own: for the waves of a rollout, or to evict one host after the
  /// other.
  Duration time_in_pods(const Json& step) const {
    if (entry_.fault.kind != FaultKind::restart) return Duration{0};
    const auto members = static_cast<std::int64_t>(cluster_.size());
    const std::int64_t waves =
        cluster_.restarts.keeps_addresses
            ? 2 * members
            : members / std::max<std::int64_t>(static_cast<std::int64_t>(cluster_.surge), 1);
    if (step.find("do") != nullptr) return (std::chrono::seconds{30} + cluster_.min_ready) * (waves + 1);
    return step.find("split") != nullptr ? std::chrono::seconds{5} * members : Duration{0};
  }

  /// Returns this draw's part of a range. Requires a value that the catalogue's reader has accepted, or null.
  TimeRange range_of(const Json* value) const {
    if (value == nullptr) return {};
    const auto time = [&](const Json& text) {
      if (text == Json(kSafePausePlaceholder)) return safe_pause(cluster_.longest_pause);
      if (text == Json(kLongestPausePlaceholder)) return cluster_.longest_pause;
      return text.is_string() ? batch::time_of_label(text.text()).value_or(Duration{0}) : Duration{0};
    };
    if (!value->is_array()) return {time(*value), time(*value)};
    const Duration low = time(value->items().front());
    const Duration width = std::chrono::floor<std::chrono::milliseconds>(
        (time(value->items().back()) - low) / static_cast<std::int64_t>(entry_.draws));
    return {low + width * static_cast<std::int64_t>(draw_),
            low + width * static_cast<std::int64_t>(draw_ + 1)};
  }

  /// Returns the longest time from the start of the fault to the end of this step.
  Duration add_step(std::size_t position, const TimeRange& start, Json& timeline) const {
    const Json& given = entry_.steps[position];
    // A step's name selects its random numbers, so each placement and draw gets other times.
    const std::string suffix = fmt::format("{}-{}{}", position + 1, placement_.name, draw_ + 1);
    const std::string name = position == 0 ? std::string(kFirstStep) : "fault" + suffix;
    const TimeRange lasts = range_of(given.find("for")), every = range_of(given.find("every")),
                    delay = range_of(given.find("delay"));
    // A later step needs neither a name nor a trigger if all its times are fixed.
    const bool is_fixed = position > 0 && start.low == start.high && delay.low == delay.high &&
                          lasts.low == lasts.high && given.find("after") == nullptr;
    Json step = is_fixed ? Json{{"at", time_word(start.low + delay.low)}} : Json{{"name", name}};
    if (position == 0) step.add("title", {{"es", "fallo"}}).add("at", start.law());
    else if (!is_fixed)
      step.add("title",
               {{"en", fmt::format("fault {}", position + 1)}, {"es", fmt::format("fallo {}", position + 1)}})
          .add("after", kFirstStep);
    for (const JsonMember& member : given.members()) {
      if (std::ranges::contains(kRangeKeys, member.key)) continue;
      step.add(member.key, member.value);
      for (std::size_t p = 0; member.value.is_string() && p < placement_.texts.size(); ++p)
        step.add(member.key, with_value(step[member.key].text(),
                                        subject_of(cluster_.system).placeholders()[p], placement_.texts[p]));
    }
    if (given.find("delay") != nullptr && !is_fixed) step.add("delay", delay.law());
    if (given.find("every") != nullptr) step.add("every", time_word(every.middle()));
    // "for" takes no distribution, so a step of its own ends the fault where a verb can do that.
    const bool is_pause = given.find("pause") != nullptr,
               is_cut = given.find("split") != nullptr || given.find("cut") != nullptr;
    const bool has_end = (is_pause || is_cut) && lasts.low < lasts.high && given.find("every") == nullptr;
    if (given.find("for") != nullptr && !has_end)
      step.add("for", time_word(lasts.middle() + time_in_pods(given)));
    timeline.push(step);
    if (has_end)
      timeline.push({{"name", "end" + suffix},
                     {"title", {{"en", "end"}, {"es", "fin"}}},
                     {"after", name},
                     {"delay", lasts.law()},
                     {is_pause ? "resume" : "heal", is_pause ? step["pause"] : Json(name)}});
    const Json* const times = given.find("times");
    return time_in_pods(given) + delay.high + lasts.high +
           every.middle() * (times != nullptr ? times->integer() - 1 : 0);
  }

  const CatalogueEntry& entry_;
  const Cluster& cluster_;
  const Placement& placement_;
  std::size_t draw_;
};

Fault fault_in(const CatalogueEntry& entry, const Cluster& cluster) {
  Fault fault = entry.fault;
  if (entry.is_per_member) fault.per_year *= static_cast<double>(cluster.size());
  const auto filled = [&](const UserText& title, Language language) {
    std::string text = title.in(language);
    text = with_value(text, "{part}", (cluster.zones.size() > 1 ? kAZone : kAMinority).in(language));
    text = with_value(text, "{arbiters}", subject_of(cluster.system).arbiters().in(language));
    text = with_value(text, "{manager}", subject_of(cluster.system).manager(cluster).in(language));
    text = with_value(text, kLongestPausePlaceholder, duration_text(cluster.longest_pause, language));
    return with_value(text, kSafePausePlaceholder,
                      duration_text(safe_pause(cluster.longest_pause), language));
  };
  const auto fill = [&](UserText& title) {
    title = {filled(title, Language::english), filled(title, Language::spanish)};
  };
  fill(fault.title);
  for (auto& title : fault.placed_titles) fill(title);
  return fault;
}

}  // namespace

PlacedFault place_fault(const CatalogueEntry& entry, const Cluster& cluster) {
  PlacedFault placed{fault_in(entry, cluster), {}};
  for (const Placement& placement : subject_of(cluster.system).placements(entry, cluster))
    for (std::size_t draw = 0; draw < entry.draws; ++draw) {
      const TrialWriter writer(entry, cluster, placement, draw);
      placed.trials.push_back(writer.write(placed.fault.title));
      placed.fault.longest = writer.longest();
    }
  return placed;
}

std::string longer_by(const Json& scenario, Duration more) {
  const Json* const length = scenario.find("length");
  const auto time =
      length != nullptr && length->is_string() ? batch::time_of_label(length->text()) : std::nullopt;
  return "/length=" + time_word(time.value_or(Duration{0}) + more);
}

std::vector<std::string> lasting(const Json& scenario, const Fault& fault, Duration time) {
  const Json* const steps = scenario.find("timeline");
  if (steps == nullptr || !steps->is_array() || steps->items().empty()) return {};
  const char* const key = steps->items().back().find("for") != nullptr ? "for" : "delay";
  return {fmt::format("/timeline/{}/{}={}", steps->items().size() - 1, key, time_word(time)),
          longer_by(scenario, time - fault.longest)};
}

}  // namespace netsplit::advice
