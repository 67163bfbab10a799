#pragma once
// Finds the risks of a cluster's settings, and the changes that remove them. It uses the catalogue and the
// rule of sim/clusters/advice.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/advice/outcomes.hpp"
#include "sim/clusters/advice/study_plan.hpp"
#include "sim/clusters/config/settings.hpp"

namespace netsplit::review {

struct Risk {
  /// The fault's name, or "hunt".
  std::string fault;
  UserText title, harm;
  /// The share of the fault's occurrences with that harm.
  double share = 1;
  /// It fails the safety step.
  bool is_unsafe = false;
  /// The product's defaults have it too.
  bool is_usual = false;
  /// Settings whose runs do not have it, and have no new unsafe fault.
  std::optional<config::Parameters> remedy{};
  /// The run that shows it.
  std::string scenario{};
  Overrides overrides{};
};

enum class Finding : std::uint8_t {
  two_clusters,
  two_singletons,
  warned,
  no_resolver,
  single_point,
  safe,
  erlang,
  rabbitmq,
  not_read
};

struct Review {
  config::Settings settings;
  Finding finding = Finding::safe;
  UserText cluster{};
  /// The worst first.
  std::vector<Risk> risks{};
  /// Measured times, and warnings of the protocols.
  std::vector<UserText> facts{};
  /// The smallest change that passes the rule, if the settings do not.
  std::optional<config::Parameters> fix{};
  std::vector<UserText> restarts{}, assumed{};
  std::uint64_t runs = 0, hunted = 0;
  /// The user's catalogue lacks some of the shipped faults.
  bool is_partial = false;

  bool is_safe() const { return finding > Finding::warned; }
};

struct ReviewOptions {
  unsigned jobs = 1;
  /// Gets the number of runs so far.
  std::function<void(std::uint64_t)> progress = [](std::uint64_t) {};
};

/// For a process without other threads. Throws BadInput.
Review review_akka(config::Settings settings, const advice::Campaign& campaign, const Registry& registry,
                   const ReviewOptions& options);
Review review_erlang(config::Settings settings, const advice::Cluster& cluster, const Registry& registry,
                     const ReviewOptions& options);

/// Returns the parameters with the role and the referee as nodes of the cluster. Adds what it has to assume.
config::Parameters parameters_in(const advice::Cluster& cluster, config::Settings& settings);

/// `program` begins the commands.
std::string review_text(const Review& review, const std::string& program, bool has_details, Language language,
                        bool colour);
/// docs/reference/review.md lists the keys.
Json review_json(const Review& review, const std::string& program, Language language);

}  // namespace netsplit::review
