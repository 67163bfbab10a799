#pragma once
// Reads from a batch how each run ended, and for how long clients had no working singleton.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/batch/store.hpp"
#include "sim/clusters/advice/study.hpp"

namespace netsplit::advice {

/// The severity of a run, from the best to the worst. Each Subject says which of its runs has which ending,
/// and gives the words.
enum class Ending : std::uint8_t {
  unharmed,
  recovered,  ///< the system has given up a part, and serves again
  degraded,   ///< it serves again, at a price that a user may accept
  impaired,   ///< it has reacted, but clients get no service
  stalled,    ///< it waits for a repair
  stopped,
  unsafe_for_a_while,  ///< a guarantee was broken, and the system has recovered
  unsafe_at_end,
};

inline constexpr std::size_t kEndingCount = static_cast<std::size_t>(Ending::unsafe_at_end) + 1;

/// How long a split brain has lasted. A greater value is a worse one.
struct SplitTime {
  /// It still held at the end of the run.
  bool is_lasting = false;
  double seconds = 0;
  friend auto operator<=>(const SplitTime&, const SplitTime&) = default;
};

/// Times are in seconds.
struct Outcome {
  /// Row of the plan. The numbers after the last row are those of Advice::further.
  std::uint64_t run = 0;
  Ending ending = Ending::unharmed;
  std::size_t left = 0, members = 0;
  /// No member serves at the end. A split brain may have come before.
  bool has_stopped = false;
  double outage = 0;
  /// From the start of the fault until the singleton runs on another member.
  std::optional<double> failover{};
  /// Nothing if the fault did not end.
  std::optional<double> lasted{};
  /// The members ran in pods, so the stopped ones were restarted. `outage` is then the time without a
  /// singleton.
  bool is_in_pods = false;
  /// With `stalled`: the members agree, but none of them takes over.
  bool lacks_only_holder = false;
  /// Only for a database: the time in which it confirmed writes that are lost, and its median time for a
  /// write.
  std::optional<double> lost{}, latency{};
  bool has_two_writers = false;
  /// The outage ends only with the repair of the fault or a restart of all members, so `outage` is an
  /// assumption.
  bool awaits_repair = false;
  /// Two primaries existed at once, but no write was lost. Another seed may lose one.
  bool is_near_miss = false;
  /// After a failover, a server keeps writes that the new primary lacks. It follows no primary until a person
  /// copies the database to it.
  bool needs_copy = false;
  /// The primary restarted without its data, and its replicas copied that. `lost` is then only the age of the
  /// run.
  bool loses_all = false;
  SplitTime split{};
  /// With `unsafe_for_a_while`: an entity of sharding ran twice, and no singleton did.
  bool doubles_entity = false;
  /// The position of its seed. The plan has the first Study::seeds of them.
  std::size_t seed = 0;
};

/// Orders runs by their ending, then by their loss, their split brain, their lost members and their outage.
bool is_worse(const Outcome& one, const Outcome& other);

/// The measures that the plan must ask for.
std::vector<std::string> measures_of(const Study& study);

/// By configuration of the plan: its runs that have finished.
std::vector<std::vector<Outcome>> read_outcomes(const Study& study, const batch::Prepared& prepared,
                                                const batch::Store& store);

/// Writes the table `outcome` of a results file. Does nothing for a plan without a study. Throws OutputError.
void store_outcomes(const batch::Prepared& prepared, batch::Store& store);

inline double in_seconds(Duration time) { return std::chrono::duration<double>(time).count(); }

}  // namespace netsplit::advice
