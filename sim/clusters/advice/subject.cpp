#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {

std::array<std::string, 2> fault_measures(const Trial& trial) {
  return {"began(" + trial.step + ")", "ended(" + trial.step + ")"};
}

Duration MeasuredRun::fault_start(const Trial& trial) const { return time(fault_measures(trial).front()); }

std::optional<Duration> MeasuredRun::fault_length(const Trial& trial) const {
  return value(fault_measures(trial).back()).transform([&](std::int64_t end) {
    return Duration{end} - fault_start(trial);
  });
}

void Subject::check_size(const ClusterRequest&) const {}

void Subject::complete(const ClusterRequest&, Cluster&) const {}

std::vector<std::string> Subject::sets_for(const config::Parameters& settings, const Fault&, const Trial&,
                                           const Json&) const {
  return settings.sets("");
}

std::string_view Subject::ending_key(const Outcome& outcome) const {
  return terms().ending_keys[static_cast<std::size_t>(outcome.ending)];
}

UserText Subject::harm(const Outcome& outcome, const Study& study) const { return ending(outcome, study); }

UserText Subject::manager(const Cluster&) const { return {}; }

CommitPath Subject::commit_path(const Candidate&) const { return CommitPath::local; }

std::string Subject::needs(const Advice&, Language) const { return ""; }

std::size_t Subject::passing_warnings(const Candidate&, const Trial&, const Study&) const { return 0; }

std::string Subject::slowing_key(const Candidate&) const { return ""; }

std::optional<double> Subject::tolerated(FaultKind, const Candidate&, const Study&) const { return {}; }

std::shared_ptr<std::vector<bool>> Subject::consult(Scenario&, std::span<const Scenario> rivals,
                                                    std::uint64_t) const {
  return std::make_shared<std::vector<bool>>(rivals.size());
}

}  // namespace netsplit::advice
