#pragma once
// Sentences for the rows, stages and ends of paths in the cause graph.

#include <string>
#include <string_view>
#include <vector>

#include "sim/causes/analysis.hpp"
#include "sim/causes/walk/groups.hpp"
#include "sim/run/setup/trace_names.hpp"

namespace netsplit::causes {

class PathText {
 public:
  PathText(const Simulation& simulation, const Story& story, Walker& walker)
      : simulation_(simulation),
        blueprint_(simulation.blueprint()),
        story_(story),
        walker_(walker),
        names_(simulation.shared_blueprint()) {}

  // path_text.cpp: rows

  /// The events that led to a line of the trace at `until`, with the beginnings of these steps.
  std::vector<Analysis::Event> events(const Cause& cause, const std::vector<FaultId>& steps,
                                      SimTime until) const;
  /// Follows a length of time: "waiting for a worker at db".
  UserText place(const Span& span) const;
  UserText place(const TimePart& part) const;
  /// "server.workers" for the resource of a row. May be empty.
  std::string capacity_name(RowId row) const;

  // group_text.cpp: groups

  /// The cause of a group as a clause.
  UserText clause(const PathGroup& group, const Groups& groups) const;
  UserText amount(std::int64_t number, const Groups& groups) const;
  /// Says what the groups add up to.
  UserText summary(const Groups& groups, const Shortfall& shortfall) const;
  /// Sentences about the load of a bottleneck.
  UserText load(const Cause& cause) const;
  Analysis::Gap gap(RowId row) const;

 private:
  const Row& at(RowId row) const { return walker_.at(row); }
  UserText name(NodeId node) const;
  UserText names(const NodeSet& nodes) const;
  UserText filled(const Text& sentence, RowId row, const UserText& who) const;
  /// "a worker at db", "the link a → b".
  UserText resource(RowId row, const UserText& who) const;
  /// "server.workers is 4", at the time of the row. Empty if the parameter has no such value.
  UserText setting(RowId row, std::string_view parameter) const;
  UserText limits(RowId row) const;
  Record record_of(RowId row) const;
  /// "the message “order” from a to b".
  UserText message(RowId row) const;
  UserText fate(RowId row, std::uint64_t count, const UserText& target) const;
  UserText sentence(RowId row) const;
  UserText sentence(const Stage& stage) const;
  UserText deadline(RowId fired) const;
  UserText clause(const Cause& cause, const PathGroup& group, const Groups& groups) const;
  UserText rates(const Cause& cause) const;
  UserText users(RowId row, SimTime from, SimTime until) const;
  UserText with_step(const UserText& text, FaultId fault) const;

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  const Story& story_;
  Walker& walker_;
  BlueprintNames names_;
};

/// The settings on a path that are worth a repeated run: at most three, from the cause to the effect.
std::vector<Lever> levers_of(const Cause& cause, const Walker& walker, const Blueprint& blueprint);

}  // namespace netsplit::causes
