#pragma once
// The parts of a review that differ between systems. Shared code reaches them only through this interface.

#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/procedure.hpp"
#include "sim/clusters/review/examination.hpp"

namespace netsplit::review {

/// It has no state. `to` are changed settings, and `from` are the user's files.
class ReviewedSystem {
 public:
  virtual ~ReviewedSystem() = default;

  /// Throws BadInput for a field that a review of this system refuses, beyond Rules::refused_fields.
  virtual void check_fields(const advice::ClusterRequest& request) const;
  /// Fits the request to the files, and returns its cluster. A contradiction between the two gets an entry
  /// in Settings::unread. Throws BadInput.
  virtual advice::Cluster fit_cluster(config::Settings& settings, advice::ClusterRequest& request) const;
  /// Plans the runs. `registry` and `options` must outlive the result. Throws BadInput.
  virtual PendingReview begin(config::Settings settings, const advice::Campaign& campaign,
                              const Registry& registry, const ReviewOptions& options) const = 0;

  /// The lines of a change, for JSON.
  virtual std::vector<std::string> lines(const config::Parameters& to,
                                         const config::Settings& from) const = 0;
  /// The same for a page. By default they are equal.
  virtual std::vector<std::string> shown_lines(const config::Parameters& to,
                                               const config::Settings& from) const;
  /// Whether its files nest their keys, so that a line with a whole path acts only outside of all blocks.
  virtual bool has_blocks() const { return false; }
  /// The steps that make the change on a running cluster.
  config::Procedure procedure(const config::Parameters& to, const config::Settings& from) const;
  /// The fix for one key that the files set at `place`. Nothing if the usual heading suits it.
  virtual std::optional<advice::Page::Fix> fix_of_one_key(const config::Change& change,
                                                          const std::string& place,
                                                          const config::Settings& from,
                                                          Language language) const;
  /// A sentence that follows a long list of keys that were not understood. May be empty.
  virtual std::string unread_hint(const config::Product& product, Language language) const;
  /// Adds what the page must say about the user's product or version.
  virtual void amend(const Review& review, advice::Page& page) const;
};

/// The one place where a review chooses between the systems.
const ReviewedSystem& system_of(const config::Product& product);

/// Only system_of() calls these.
const ReviewedSystem& reviewed_akka();
const ReviewedSystem& reviewed_database();
const ReviewedSystem& reviewed_erlang();

inline constexpr Text kOnlyForAkka{"this flag applies only to Akka and Pekko",
                                   "esta opción solo vale para Akka y Pekko"};

}  // namespace netsplit::review
