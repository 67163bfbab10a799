#pragma once
// Says what differs between the plans of two results files, and what they share.

#include <optional>
#include <string>
#include <vector>

#include "sim/batch/prepare.hpp"
#include "sim/clusters/advice/rule.hpp"

namespace netsplit::cli {

struct ComparedFile {
  std::string path;
  batch::Prepared prepared;
  /// Only for the study of a cluster.
  std::optional<advice::Advice> advice{};
};

/// Each entry is a phrase: "stable-after, from 20s to 10s".
struct PlanChanges {
  std::vector<std::string> changed{}, same{};
};

/// Requires that both files are studies, or that neither is one.
PlanChanges plan_changes(const ComparedFile& before, const ComparedFile& after, Language language);

}  // namespace netsplit::cli
