#pragma once
// Benchmarks: cases that each do a fixed load and report its CPU time; main.cpp interleaves them.

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace netsplit::bench {

/// The measurements of one execution of a case.
struct BenchRow {
  std::string name;
  std::string parameters;
  /// The number of events, messages or snapshots. Per second is what the table shows.
  double operations = 0;
  /// CPU time of the measured phase, without the set-up. Unit: seconds.
  double cpu_seconds = 0;
  /// A hash of what was done: the same in each round.
  std::uint64_t check = 0;
  /// Memory held for each node, without pending events and messages; 0 where nothing is said of it.
  double bytes_per_node = 0;
};

struct BenchCase {
  std::string name;
  std::string parameters;
  std::function<BenchRow()> run;
  /// Cases of the same load, unless it is empty, are rivals and must agree on the check, or they are no
  /// comparison.
  std::string load = {};
};

/// CPU time of this process so far. Unit: seconds.
double cpu_seconds();

/// PHOLD (Fujimoto 1990) on the scheduler, and on std::priority_queue for comparison: 64, 1 Ki, 16 Ki and
/// 1 Mi pending events; exponential, bimodal, tick and all-equal increments.
std::vector<BenchCase> phold_cases();

/// The full path from handler to delivery, a flat population, and the cost of a snapshot.
std::vector<BenchCase> stack_cases();

/// Clusters with a split brain resolver that a netsplit meets.
std::vector<BenchCase> cluster_cases();

/// Entities of a cluster: a message to each, and the loss of their coordinator.
std::vector<BenchCase> sharding_cases();

/// A shop whose requests each pass eight services and a database.
std::vector<BenchCase> service_cases();

/// The cost of claims that are followed through a run: the same gossip without one, and with one.
std::vector<BenchCase> judge_cases();

/// Judging histories of clients that are never idle.
std::vector<BenchCase> history_cases();

/// Links with values of their own: starts, cuts and packets.
std::vector<BenchCase> link_cases();

/// Batches of a five-node split: by one thread, by two, by two processes (what two cores can give at most),
/// and what writing the rows costs. Measured by the wall clock where threads are compared.
std::vector<BenchCase> batch_cases();

/// `review --nodes` as a user runs it. The time includes all of its processes.
std::vector<BenchCase> advice_cases();

/// A run alone, with its trace, and with each export for another program.
std::vector<BenchCase> export_cases();

}  // namespace netsplit::bench
