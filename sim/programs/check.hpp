#pragma once
// A teacher's check: a second program that follows the fields of all nodes, and judges them after each
// change.

#include <bitset>
#include <memory>
#include <string>
#include <vector>

#include "sim/node/registry.hpp"
#include "sim/programs/remote_node.hpp"

namespace netsplit::programs {

/// Gives the protocol a property for each rule. Throws CheckFailed if it lacks a field that the check reads.
void add_check(const Program& check, const Schema& fields, ProtocolInfo& info);

/// The state of a check in one run. A copy continues by itself.
class CheckRun {
 public:
  explicit CheckRun(std::shared_ptr<Program> check);

  bool has_started() const { return has_started_; }
  /// Passes on an event, and changes the totals behind the properties. Throws CheckFailed.
  void tell(const std::string& event, Effects& out);
  /// Why the rule last failed. Empty if it never has, or if there is no such rule.
  UserText objection(const std::string& rule) const;

 private:
  std::vector<std::string> rules_;
  RemoteNode remote_;
  /// By rule.
  std::vector<UserText> objections_;
  std::bitset<64> is_unmet_;
  bool has_started_ = false;
};

}  // namespace netsplit::programs
