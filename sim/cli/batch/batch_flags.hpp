#pragma once
// Shared by `batch` and `compare`: the flags that make a plan, and how a plan is run from a terminal.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/batch/prepare.hpp"
#include "sim/batch/runner.hpp"
#include "sim/batch/store.hpp"
#include "sim/cli/batch/members_plan.hpp"
#include "sim/cli/shell/command.hpp"

namespace netsplit::cli {

/// --over, --strategies, --seeds, --set, --variant, --plan, --jobs, --output, --force,
/// --max-events, --quiet.
std::vector<Flag> plan_flags();

/// --jobs, else as many as there are cores for this process. Throws BadInput.
unsigned jobs_of(const Arguments& arguments);

/// The range of --seeds, if it is given. Throws BadInput.
std::optional<batch::SeedRange> seeds_of(const Arguments& arguments);

/// Prepares and checks what is to be run; warnings go to standard error. The words are scenarios, or one
/// results file. `measures` are wanted beside those of the plan. `members` stands for scenarios, which are or
/// will be in `folder`, as add_members() has it. Throws BadInput with all that is wrong.
batch::Prepared prepared_of(const Arguments& arguments, const Registry& registry, const Terminal& terminal,
                            const std::vector<std::string>& measures = {},
                            const std::optional<MembersPlan>& members = {}, const std::string& folder = "");

/// Returns the command that prints the same answer again. `path` is its results file, and may be empty.
std::string again_command(const Arguments& arguments, const Terminal& terminal, const std::string& path,
                          std::string_view verb);

/// The only word is a results file, to be shown or gone on with.
std::optional<std::string> results_word(const Arguments& arguments);

/// Throws BadInput if a flag would change the plan of a results file.
void check_stands_alone(const Arguments& arguments, std::string_view allowed = {});

/// Opens the results at that path, empty for in memory; replay commands are the program's. Warns of complete
/// ones that another version has made.
std::unique_ptr<batch::Store> open_store(const std::string& path, const batch::Prepared& prepared,
                                         const Arguments& arguments, const Terminal& terminal,
                                         bool read_only = false);

/// How a batch ended, and how long it took by the wall clock.
struct BatchEnd {
  batch::Progress progress;
  unsigned jobs = 1;
  double seconds = 0;
  /// The signal that interrupted it, or 0.
  int signal = 0;
};

/// Runs what is missing, with a bar on a terminal and lines elsewhere. Throws as run_batch().
BatchEnd run_with_progress(const batch::Prepared& prepared, const Registry& registry, batch::Store& store,
                           const Arguments& arguments, const Terminal& terminal, const std::string& path);

/// Makes the runs that test an assumed parameter, with a line of progress. Returns whether all have finished.
bool run_trial(const batch::Prepared& trial, const Registry& registry, batch::Store& store,
               const Arguments& arguments, const Terminal& terminal);

/// Says that runs have no row, for want of memory. Nothing if all have one.
void tell_without_row(const batch::Progress& progress, const Terminal& terminal);

/// "8 000 runs in 41 s on 2 cores, 195 runs/s", and what was filled in.
std::string closing_lines(const BatchEnd& end, std::uint64_t as_stated, const Terminal& terminal);
std::string filled_line(const batch::Prepared& prepared, const Terminal& terminal);

/// Returns whether some row has a constraint that none of its runs has tested, and names the first one.
bool tell_untested(const batch::Prepared& prepared, const batch::Store& store, const Terminal& terminal);
/// Runs that broke off: how many, and the first with its command. Nothing if there are none.
void tell_failures(const batch::Store& store, std::uint64_t runs, const Terminal& terminal);

/// 128 and the signal; else 4 if a run broke off, 2 if something could not be run, 0.
int code_of(const BatchEnd& end, const batch::Store& store);

/// What the plan's scenario has under `compare`. Empty if the plan has several scenarios.
ComparisonSpec own_comparison(const batch::Plan& plan, const Registry& registry);

/// For commands that are no batch. jobs_of() reads it.
inline constexpr Flag kProcessesFlag{"--jobs",
                                     "-j",
                                     "N",
                                     {"run N processes at a time. Default: one per core",
                                      "ejecuta N procesos a la vez. Por defecto, uno por núcleo"}};

}  // namespace netsplit::cli
