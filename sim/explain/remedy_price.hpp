#pragma once
// Compares the run of a remedy with the original run, and lists what gets worse.

#include <string>
#include <vector>

#include "sim/run/simulation.hpp"

namespace netsplit {

/// Whether the changed run serves less than half as many requests after the first disturbance, or fails more
/// of them before it.
bool stalls(const Simulation& before, const Simulation& after, SimTime first);

/// Whether the changed run holds only because it does less: it stops serving, gives its harm another name, or
/// leaves its requests open. A new warning or an untested expectation counts too.
bool avoids_the_test(const Simulation& before, const Simulation& after);

struct RemedyPrice {
  /// Lists the expectations, requests and harms that are worse. May be empty.
  UserText says{};
  /// More data is lost, or a guarantee is violated for longer.
  bool does_harm = false;
};

/// Only the first `stated` expectations count.
RemedyPrice price_of_change(const Simulation& before, const Simulation& after, std::size_t stated);

/// The names of the harms, and of the bad states at the end.
std::vector<std::string> harms_of(const Simulation& simulation);
/// Describes those of them whose names are not `known`. May be empty.
UserText harms_beyond(const Simulation& simulation, const std::vector<std::string>& known);

}  // namespace netsplit
