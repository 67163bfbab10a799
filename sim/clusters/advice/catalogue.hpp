#pragma once
// Reads a catalogue of faults, and a file with the user's own rates.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/node_set.hpp"
#include "sim/clusters/advice/study.hpp"

namespace netsplit::advice {

/// The members that a fault hits. A part is a zone, or a minority if the cluster has only one zone.
enum class Hits : std::uint8_t { member, zone, part, minority, half, majority };

/// The node sets that steps can name, in the order of Placement::sets.
inline constexpr std::string_view kNodePlaceholders[] = {"{hit}", "{next}", "{remaining}", "{rest}",
                                                         "{lease}"};
inline constexpr std::string_view kSafePausePlaceholder = "{safe-pause}",
                                  kLongestPausePlaceholder = "{longest-pause}";
/// The keys of a step that take a range of times.
inline constexpr std::string_view kRangeKeys[] = {"for", "every", "delay"};

struct CatalogueEntry {
  Fault fault;
  /// Fault::per_year is the rate of each member.
  bool is_per_member = false;
  Hits hits = Hits::member;
  std::size_t least_members = 2;
  /// Each range of times is divided into so many parts, and each part gets its own runs.
  std::size_t draws = 1;
  /// Steps of a timeline, with placeholders and without a start. At least one.
  std::vector<Json> steps;
  /// For the kind `restart`: the parameter `discovery` of membership, if Fault::is_aside.
  Json discovery = "bootstrap";
  /// The fault hits exactly these members, unless the set is empty.
  NodeSet victims{};
};

struct Catalogue {
  RepairTimes times;
  std::vector<CatalogueEntry> entries;
  /// It is the shipped catalogue, or extends that.
  bool has_shipped = false;
};

/// The texts of the three files faults.json. The build compiles them in.
std::string_view shipped_faults();
std::string_view shipped_database_faults();
std::string_view shipped_erlang_faults();

/// An empty path reads the shipped catalogue. Throws BadInput with all errors of the file.
Catalogue read_catalogue(const std::string& path, std::string_view system = "pekko");

/// Replaces the rates and repair times that the file names. Throws BadInput with all errors of the file.
void apply_rates(const std::string& path, Study& study);

/// The hint for an unknown name: the nearest one, or else all of them.
UserText names_of_faults(std::string_view typed, const std::vector<std::string>& known);

}  // namespace netsplit::advice
