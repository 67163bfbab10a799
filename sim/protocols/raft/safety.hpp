#pragma once
// The five safety properties of Raft (figure 3), as tests of one or two servers.

#include "sim/protocols/raft/server.hpp"

namespace netsplit::raft {

/// The beginning of a log, up to an index.
struct Prefix {
  Index index = 0;
  std::uint64_t digest = 0;

  /// False if the log has dropped that entry into its snapshot, because it can then not be compared.
  bool is_missing_in(const Log& log) const {
    return index >= log.base() && (!log.covers(index) || log.at(index).digest != digest);
  }
};

/// The past of one server. The rules never read it, and a crash does not take it back.
struct Evidence {
  /// Ascending.
  std::vector<Term> terms_led;
  /// The longest prefix that it has seen committed, and its term at that time.
  Prefix committed;
  Term committed_in = 0;
  /// Up to the first committed entry that it has dropped. Index 0 if there is none.
  Prefix dropped;
  /// Its whole log, when it was last seen as leader.
  Prefix led;
  bool has_rewritten_as_leader = false;

  /// Call it after each step of the server.
  void note(const Server& server);
};

// Each of these is true if its property is violated.

/// Election safety.
bool led_the_same_term(const Evidence& a, const Evidence& b);
/// Log matching: both logs have an entry with the same index and term, but they differ up to it.
bool differ_before_common_entry(const Log& a, const Log& b);
/// Leader completeness.
bool leads_without(const Server& leader, const Evidence& other);
/// State machine safety.
bool committed_otherwise(const Server& server, const Evidence& other);

}  // namespace netsplit::raft
