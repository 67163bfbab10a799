#include "sim/clusters/advice/subject.hpp"

#include <algorithm>

#include "sim/clusters/advice/akka/akka.hpp"
#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/advice/erlang/erlang.hpp"

namespace netsplit::advice {

std::vector<clusters::UsualSplit> Subject::fixed_splits(const Cluster&) const { return {}; }

std::vector<std::string> Subject::sets_for(const Settings& settings, const Fault&, const Trial&,
                                           const Json&) const {
  return parameters(settings).sets("");
}

Text Subject::arbiters(std::string_view) const { return {}; }

std::string Subject::needs(const Advice&, Language) const { return ""; }

config::Parameters Subject::parameters(const Settings& settings) const { return {.values = settings}; }

std::size_t Subject::passing_warnings(const Candidate&, const Trial&, const Study&) const { return 0; }

std::string Subject::slowing_key(const Candidate&) const { return ""; }

std::optional<double> Subject::tolerated(FaultKind, const Candidate&, const Study&) const { return {}; }

std::shared_ptr<const std::vector<bool>> Subject::consult(Scenario&, std::span<const Scenario> rivals,
                                                          std::uint64_t) const {
  return std::make_shared<const std::vector<bool>>(rivals.size());
}

const Subject& subject_of(std::string_view system) {
  static const Akka akka;
  static const Database database;
  static const Erlang erlang;
  if (system == kErlang) return erlang;
  if (std::ranges::count(kDatabases, system) > 0) return database;
  return akka;
}

}  // namespace netsplit::advice
