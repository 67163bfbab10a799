#include "sim/report/numbers/numbers.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <variant>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/check/final_state.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"
#include "sim/story/usage_log.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::numbers {
namespace {

constexpr Text kPeriodWhole{"whole run", "en total"}, kPeriodBefore{"before", "antes"};
constexpr Text kPeriodDuring{"during {}", "durante {}"}, kPeriodFaults{"faults", "los fallos"};
constexpr Text kPeriodAfter{"after", "después"}, kPeriodAfterStep{"after {}", "tras {}"};
constexpr Text kPeriodBetween{"without faults", "sin fallos"}, kPeriodRest{"later", "más tarde"};
constexpr Text kPeriodMany{"{} faults", "{} fallos"}, kPeriodName{"«{}»", "«{}»"};
constexpr Text kUsedLink{"the link", "el enlace"}, kUsedCpu{"the CPU", "la CPU"};

using UsageEntry = causes::UsageLog::Entry;

FaultPhases phases_in(const Simulation& simulation, const Story& story) {
  if (story.usage() != nullptr) return story.usage()->phases();
  FaultPhases phases;
  for (const FaultMoment& moment : story.moments())
    phases.on(simulation.step_of(moment.fault), moment.begins, moment.time);
  if (story.moments().size() >= StoryLimits{}.moments) phases.close(story.moments().back().time);
  return phases;
}

/// Leaves out the histories that only log effects: they declare it, or all their operations succeed at once.
std::vector<const Operation*> requests_in(const Simulation& simulation) {
  const Operations& operations = simulation.judge().measured().operations();
  const auto& histories = simulation.blueprint().expectations->vocabulary->histories();
  std::vector<char> has_requests(histories.size());
  operations.for_each([&](const Operation& one) {
    if (histories[one.history].declared.role == MetricRole::effects) return;
    if (one.ended != one.invoked || !one.acknowledged()) has_requests[one.history] = 1;
  });
  std::vector<const Operation*> requests;
  operations.for_each([&](const Operation& one) {
    if (has_requests[one.history] != 0) requests.push_back(&one);
  });
  return requests;
}

Duration nearest_rank(std::vector<std::int64_t>& times, std::size_t percent) {
  if (times.empty()) return {};
  std::int64_t* const wanted = &times[(times.size() * percent + 99) / 100 - 1];
  std::nth_element(times.data(), wanted, times.data() + times.size());
  return Duration{*wanted};
}

class Collector {
 public:
  Collector(const Simulation& simulation, const Story& story)
      : simulation_(simulation),
        blueprint_(simulation.blueprint()),
        usage_(story.usage()),
        end_(simulation.now()),
        fair_wait_(longest_fair_wait(simulation.judge().measured().operations())),
        phases_(phases_in(simulation, story)),
        requests_(requests_in(simulation)) {}

  std::shared_ptr<const Numbers> collect(const NumbersOptions& options) {
    for (std::size_t i = 0; i < std::min(options.samples, blueprint_.expectations->sample_of.size()); ++i)
      add_samples(i);
    if (end_ == kStart ||
        (out_.sampled.empty() && requests_.empty() && (usage_ == nullptr || usage_->entries().empty())))
      return {};
    out_.title =
        joined(blueprint_.scenario.called(), " · ",
               blueprint_.scenario.variant.empty() ? UserText{} : blueprint_.scenario.variant_called());
    out_.seed = blueprint_.seed;
    out_.fingerprint = simulation_.fingerprint();
    out_.length = end_ - kStart;
    out_.slice = slice_of(blueprint_.scenario.length);
    out_.column = options.column;
    out_.is_partial = usage_ == nullptr || usage_->is_partial();
    for (const Joining joining : {Joining::none, Joining::equal_faults, Joining::all_faults})
      if (add_periods(joining)) break;
    add_bands();
    add_requests();
    if (usage_ != nullptr) add_resources();
    const std::size_t expectations =
        std::min(options.expectations, blueprint_.expectations->expectations.size());
    for (std::size_t i = 0; i < expectations && !requests_.empty(); ++i) add_limit(i);
    return std::make_shared<const Numbers>(std::move(out_));
  }

 private:
  enum class Joining : std::uint8_t { none, equal_faults, all_faults };

  UserText names_of(const std::vector<FaultId>& faults) const {
    if (faults.size() > 2) return say(kPeriodMany, faults.size());
    UserText names;
    for (const FaultId fault : faults)
      names = joined(names, " + ", say(kPeriodName, fault_title(fault, blueprint_)));
    return names;
  }

  UserText title_of(const Phase& phase, std::size_t spans) const {
    const UserText names = names_of(phase.faults), times = both(spans > 1 ? fmt::format("×{}", spans) : "");
    if (phase.kind == Phase::Kind::before)
      return say(out_.periods.size() == 1 ? kPeriodWhole : kPeriodBefore);
    if (phase.kind == Phase::Kind::rest) return say(kPeriodRest);
    if (!names.empty())
      return joined(say(phase.kind == Phase::Kind::during ? kPeriodDuring : kPeriodAfterStep, names), " ",
                    times);
    if (phase.kind == Phase::Kind::during) return say(kPeriodDuring, kPeriodFaults);
    return say(spans > 1 ? kPeriodBetween : kPeriodAfter);
  }

  /// Returns false if the table would have too many rows.
  bool add_periods(Joining joining) {
    out_.periods.clear();
    std::vector<Phase> rows;
    constexpr std::size_t kUnseen = ~std::size_t{0};
    period_of_.assign(phases_.phases().size(), kUnseen);
    std::size_t row = 0;
    for (std::size_t i = 0; i < phases_.spans().size() && phases_.spans()[i].from < end_; ++i) {
      const FaultPhases::Span& span = phases_.spans()[i];
      Phase phase = phases_.phases()[span.phase];
      if (joining == Joining::all_faults) phase.faults.clear();
      row = joining == Joining::none
                ? i
                : static_cast<std::size_t>(std::find(rows.begin(), rows.end(), phase) - rows.begin());
      if (row == FaultPhases::kOwnPhases) return false;
      if (row == rows.size()) {
        out_.periods.push_back({.kind = phase.kind, .from = span.from});
        rows.push_back(std::move(phase));
      }
      period_of_[span.phase] = row;
      ++out_.periods[row].spans;
      out_.periods[row].length += std::min(phases_.end_of(i), end_) - span.from;
    }
    // A phase that begins in the last instant has no row of its own.
    std::replace(period_of_.begin(), period_of_.end(), kUnseen, row);
    for (std::size_t i = 0; i < rows.size(); ++i) {
      out_.periods[i].title = title_of(rows[i], out_.periods[i].spans);
      for (const FaultId fault : rows[i].faults)
        out_.periods[i].faults.push_back(simulation_.step_of(fault).name);
    }
    return true;
  }

  void add_bands() {
    for (std::size_t i = 0; i < phases_.spans().size() && phases_.spans()[i].from < end_; ++i) {
      const FaultPhases::Span& span = phases_.spans()[i];
      const Phase& phase = phases_.phases()[span.phase];
      const bool lasts = phase.kind == Phase::Kind::during;
      if (lasts || !phase.faults.empty())
        out_.bands.push_back(
            {span.from, lasts ? std::min(phases_.end_of(i), end_) : span.from, names_of(phase.faults)});
    }
  }

  template <class BinOf>
  std::vector<Requests> count_requests(std::vector<Requests> bins, BinOf bin_of) const {
    std::vector<std::vector<std::int64_t>> times(bins.size());
    // As in Measured: a regular negative answer is an answer, and a long wait at the end is none.
    std::vector<std::vector<std::int64_t>> others(bins.size());
    const Operations& operations = simulation_.judge().measured().operations();
    for (const Operation* request : requests_) {
      const std::size_t bin = std::min(bin_of(request->invoked), bins.size() - 1);
      ++bins[bin].sent;
      const std::int64_t took = (request->ended - request->invoked).count();
      if (request->acknowledged()) {
        times[bin].push_back(took);
      } else if (request->outcome != Outcome::invoke) {
        ++bins[bin].not_ok;
        others[bin].push_back(request->is_declined ? took : kNoAnswer.count());
      } else if (end_ - request->invoked >= fair_wait_ && operations.waited_until(*request, end_) == end_) {
        others[bin].push_back(kNoAnswer.count());
      }
    }
    for (std::size_t i = 0; i < bins.size(); ++i) {
      bins[i].ok = static_cast<std::int64_t>(times[i].size());
      bins[i].ok_median = nearest_rank(times[i], 50);
      bins[i].ok_p99 = nearest_rank(times[i], 99);
      times[i].append_range(others[i]);
      bins[i].median = nearest_rank(times[i], 50);
      bins[i].p99 = nearest_rank(times[i], 99);
    }
    return bins;
  }

  std::vector<Requests> requests_every(Duration step) const {
    std::vector<Requests> bins;
    for (Duration left = out_.length; left > Duration{0}; left -= step)
      bins.push_back({std::min(step, left)});
    return count_requests(std::move(bins),
                          [step](SimTime time) { return static_cast<std::size_t>((time - kStart) / step); });
  }

  void add_requests() {
    constexpr std::size_t kLeastPerSlice = 10;
    out_.total = requests_every(out_.length).front();
    out_.slices = requests_every(out_.slice);
    out_.steps = requests_.empty() || requests_.size() >= kLeastPerSlice * kSlices
                     ? out_.slices
                     : requests_every(out_.slice * 4);
    if (out_.column > Duration{0}) out_.columns = requests_every(out_.column);
    std::vector<Requests> bins(out_.periods.size());
    for (std::size_t i = 0; i < bins.size(); ++i) bins[i].length = out_.periods[i].length;
    bins = count_requests(bins, [this](SimTime time) { return period_of_[phases_.phase_at(time)]; });
    for (std::size_t i = 0; i < bins.size(); ++i) out_.periods[i].requests = bins[i];
  }

  /// The name of a node or of its group; empty for kNobody.
  std::string place_name(NodeId node, bool as_group) const {
    if (node == kNobody) return {};
    return as_group ? blueprint_.scenario.groups[blueprint_.group_of[node.index()].index()].name
                    : blueprint_.node_name(node);
  }

  UsedResource describe(const UsageEntry& entry, bool as_group = false) const {
    UsedResource used;
    used.node = place_name(entry.node, as_group);
    used.peer = place_name(entry.which.peer, as_group);
    used.owner = {name_in_sentence(entry.node, blueprint_, Language::english),
                  name_in_sentence(entry.node, blueprint_, Language::spanish)};
    used.is_link = entry.is_link();
    if (entry.declared == nullptr) {
      used.name = used.is_link ? "link" : "cpu";
      used.says = say(used.is_link ? kUsedLink : kUsedCpu);
      return used;
    }
    const auto in = [&](Language language) {
      return fill(entry.declared->says.in(language), used.node,
                  {{"key", Value::count(entry.which.key)},
                   {"label", Value::text(entry.which.label.text())},
                   {"peer", Value::text(used.peer)}},
                  blueprint_, language);
    };
    used.name = entry.declared->name;
    used.says = {in(Language::english), in(Language::spanish)};
    if (entry.which.capacity == 0 && !entry.declared->capacity.empty())
      used.setting =
          fmt::format("{}.{}", simulation_.stacks().wiring(entry.layer).name, entry.declared->capacity);
    return used;
  }

  UsageMeter final_meter(const UsageEntry& entry) const {
    UsageMeter meter = entry.meter;
    meter.advance(end_, phases_);
    return meter;
  }

  void add_resources() {
    constexpr std::size_t kMostCurves = 4;
    std::map<std::string, std::size_t> families;
    std::vector<std::vector<const UsageEntry*>> members;
    for (const UsageEntry& entry : usage_->entries()) {
      UsedResource used = describe(entry);
      const std::string family =
          fmt::format("{} {} {} {} {}", place_name(entry.node, true), place_name(entry.which.peer, true),
                      used.name, used.setting, entry.which.label.text());
      used.family = families.try_emplace(family, families.size()).first->second;
      members.resize(families.size());
      members[used.family].push_back(&entry);
      used.periods.resize(out_.periods.size());
      const UsageMeter meter = final_meter(entry);
      for (std::size_t i = 0; i < meter.phases().size(); ++i)
        used.periods[period_of_[i]].add(meter.phases()[i]);
      for (std::size_t i = 0; i < used.periods.size(); ++i)
        used.peak = std::max(used.peak, mean_over(used.periods[i].busy, out_.periods[i].length));
      out_.resources.push_back(std::move(used));
    }
    std::stable_sort(out_.resources.begin(), out_.resources.end(),
                     [](const auto& a, const auto& b) { return a.peak > b.peak; });
    for (const UsedResource& used : out_.resources)
      if (out_.curves.size() < kMostCurves && !members[used.family].empty())
        out_.curves.push_back(curve_of(std::exchange(members[used.family], {})));
  }

  Curve curve_of(const std::vector<const UsageEntry*>& members) const {
    const UsedResource first = describe(*members.front(), members.size() > 1);
    UserText what = first.is_link ? UserText{} : first.says;
    for (std::string* words : {&what.en, &what.es})
      for (const std::string_view article : {"a ", "an ", "the ", "un ", "una ", "el ", "la "})
        if (words->starts_with(article)) words->erase(0, article.size());
    Curve curve{joined(both(first.place()), ": ", what), first.is_link, members.size(),
                std::vector<Use>(out_.slices.size())};
    for (const UsageEntry* member : members) {
      const UsageMeter meter = final_meter(*member);
      for (std::size_t i = 0; i < curve.slices.size(); ++i) {
        const double busiest = std::max(curve.slices[i].busy, meter.slices()[i].busy);
        curve.slices[i].add(meter.slices()[i]);
        curve.slices[i].busy = busiest;
      }
    }
    return curve;
  }

  void add_samples(std::size_t column) {
    constexpr std::size_t kMostPoints = 2000;
    const Judge& judge = simulation_.judge();
    const Operand& operand = judge.plan().sample_of[column];
    const std::size_t stride = judge.sample_rows() / kMostPoints + 1;
    SampledCurve curve{
        operand.text, operand.unit, judge.plan().sample_every * static_cast<std::int64_t>(stride), {}};
    for (std::size_t row = 0; row < judge.sample_rows(); row += stride) {
      const SampledValue sample = judge.sample(row, column);
      if (sample.known && sample.value < 0) return;
      curve.values.push_back(sample.known ? static_cast<double>(sample.value) : -1);
    }
    out_.sampled.push_back(std::move(curve));
  }

  /// Finds a claim such as `p99(request.latency) < 100ms`.
  void add_limit(std::size_t expectation) {
    const Expectations& plan = *blueprint_.expectations;
    const auto* const claim =
        std::get_if<facts::Comparison>(&plan.watches[plan.expectations[expectation].watch].claim.fact);
    if (claim == nullptr ||
        (claim->op != facts::Comparison::Op::less && claim->op != facts::Comparison::Op::at_most))
      return;
    const auto* const statistic = std::get_if<operands::MetricStatistic>(&claim->left.source);
    const auto* const limit = std::get_if<operands::Literal>(&claim->right.source);
    if (statistic == nullptr || limit == nullptr || statistic->period || claim->left.unit != Unit::duration)
      return;
    if (statistic->statistic != Statistic::p99 && statistic->statistic != Statistic::p50) return;
    const MetricInfo& metric = plan.vocabulary->metrics()[statistic->metric];
    const bool is_response = metric.kind == MetricInfo::Kind::latency
                                 ? metric.operation == MetricInfo::kEveryOperation
                                 : metric.role == MetricRole::response_time;
    if (is_response && plan.vocabulary->is_measured_at(metric, {requests_.front()->client}))
      out_.limits.push_back({expectation + 1, Duration{limit->value.number}});
  }

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  const causes::UsageLog* usage_;
  SimTime end_;
  Duration fair_wait_;
  FaultPhases phases_;
  std::vector<const Operation*> requests_;
  /// By phase.
  std::vector<std::size_t> period_of_;
  Numbers out_;
};

}  // namespace

const UsedResource* Numbers::busiest(std::size_t period) const {
  const UsedResource* found = nullptr;
  for (const UsedResource& used : resources)
    if (used.periods[period].busy > (found == nullptr ? 0 : found->periods[period].busy)) found = &used;
  return found;
}

std::shared_ptr<const Numbers> make_numbers(const Simulation& simulation, const Story& story,
                                            const NumbersOptions& options) {
  return Collector(simulation, story).collect(options);
}

}  // namespace netsplit::numbers
