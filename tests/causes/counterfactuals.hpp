#pragma once
// Checks reasons against the same run without each of its faults. Without a fault that a reason names, the
// event must not happen at that time. Without any other fault, it must still happen.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/run/setup/trace_names.hpp"
#include "sim/run/setup/without_step.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"

namespace netsplit::test {

struct BlameScore {
  std::size_t right = 0;
  /// Each of several faults is enough, so none makes the difference alone.
  std::size_t several = 0;
  std::vector<std::string> wrong;
  double share() const {
    return static_cast<double>(right) / static_cast<double>(std::max<std::size_t>(right + wrong.size(), 1));
  }
};

class Counterfactuals {
 public:
  explicit Counterfactuals(const Simulation& begun) : told_(begun) {
    const Blueprint& blueprint = told_.simulation.blueprint();
    for (const Receipt& receipt : told_.simulation.receipts()) faults_.push_back(receipt.fault);
    for (const FaultId fault : faults_)
      without_.push_back(std::make_unique<Told>(Simulation(without(blueprint, fault))));
    alone_.resize(faults_.size());
  }

  const Simulation& simulation() const { return told_.simulation; }
  const Story& story() const { return told_.story; }
  /// The finished run without that fault.
  const Simulation& simulation_without(FaultId fault) const { return without_[fault.index()]->simulation; }

  /// Counts the reason of a mark of story(). `where` names the run in a complaint. Steps for which `counts`
  /// is false may be named or not.
  template <class Counts>
  void judge(const ToldMark& mark, const std::string& where, BlameScore& score, Counts counts) const {
    constexpr Duration kSameTime = std::chrono::seconds{2}, kEver = std::chrono::hours{24 * 365};
    const std::string deed = told_.deed(mark);
    std::string complaint, named;
    bool is_one_of_several = false;
    for (const FaultId fault : faults_) {
      if (!counts(fault)) continue;
      const Told& other = *without_[fault.index()];
      const std::string name = fault_name(fault, told_.simulation.blueprint());
      if (!std::binary_search(mark.faults.begin(), mark.faults.end(), fault)) {
        if (!other.has(deed, mark.time, kEver)) complaint += " needs " + name;
        continue;
      }
      named += " " + name;
      if (!other.has(deed, mark.time, kSameTime)) continue;
      // It happens without this fault. Then this fault alone must be enough, or it must be needed once
      // another one is left out.
      const auto is_spare = [&](FaultId spare) {
        return spare != fault && counts(spare) && without_[spare.index()]->has(deed, mark.time, kEver) &&
               !without_both(fault, spare).has(deed, mark.time, kSameTime);
      };
      if ((faults_.size() > 1 && alone(fault).has(deed, mark.time, kEver)) ||
          std::any_of(faults_.begin(), faults_.end(), is_spare))
        is_one_of_several = true;
      else complaint += " happens without " + name;
    }
    if (!complaint.empty())
      score.wrong.push_back(fmt::format("{} at {:.2f} s: {}; named:{};{}", where,
                                        static_cast<double>(ns(mark.time)) / 1e9, deed, named, complaint));
    else ++(is_one_of_several ? score.several : score.right);
  }
  void judge(const ToldMark& mark, const std::string& where, BlameScore& score) const {
    judge(mark, where, score, [](FaultId) { return true; });
  }

 private:
  /// A finished run and its marks.
  struct Told {
    explicit Told(const Simulation& begun) : simulation(begun), story(simulation) {
      simulation.observe(&story);
      simulation.run();
      simulation.observe(nullptr);
      story.settle();
    }
    /// The node, the mark and the first node that the mark names. Other fields, such as the number of lost
    /// writes, depend on the moment.
    std::string deed(const ToldMark& mark) const {
      const Blueprint& blueprint = simulation.blueprint();
      const MarkInfo& info = blueprint.protocols[mark.layer.index()]->marks[mark.index];
      std::string deed = blueprint.node_name(mark.node) + " " + info.name;
      for (std::size_t i = 0; i < info.fields.size(); ++i)
        if (info.fields[i].type == FieldType::node) return deed + " " + mark.fields[i].value.word;
      return deed;
    }
    bool has(const std::string& wanted, SimTime about, Duration within) const {
      return std::any_of(story.marks().begin(), story.marks().end(), [&](const ToldMark& m) {
        return std::chrono::abs(m.time - about) <= within && deed(m) == wanted;
      });
    }
    Simulation simulation;
    Story story;
  };

  /// The run with only this fault. Requires at least one other fault.
  const Told& alone(FaultId fault) const {
    std::unique_ptr<Told>& known = alone_[fault.index()];
    if (known != nullptr) return *known;
    std::shared_ptr<const Blueprint> blueprint = told_.simulation.shared_blueprint();
    for (const FaultId other : faults_)
      if (other != fault) blueprint = without(*blueprint, other);
    known = std::make_unique<Told>(Simulation(blueprint));
    return *known;
  }

  const Told& without_both(FaultId one, FaultId other) const {
    std::unique_ptr<Told>& known = without_both_[std::minmax(one, other)];
    if (known == nullptr)
      known = std::make_unique<Told>(Simulation(without(*without(told_.simulation.blueprint(), one), other)));
    return *known;
  }

  Told told_;
  std::vector<FaultId> faults_;
  /// By fault.
  std::vector<std::unique_ptr<Told>> without_;
  mutable std::vector<std::unique_ptr<Told>> alone_;
  mutable std::map<std::pair<FaultId, FaultId>, std::unique_ptr<Told>> without_both_;
};

}  // namespace netsplit::test
