#pragma once
// Runs a batch on threads. run_batch() forks, which a program with threads must not do.

#include <functional>

#include "sim/batch/prepare.hpp"
#include "sim/batch/store.hpp"
#include "sim/clusters/inquiry/inquiry.hpp"

namespace netsplit::gui {

/// Makes all rows on all cores, or on one if the runs share a user's program. The calling thread writes them,
/// and passes the progress to `go_on`, in [0, 1]. Returns false if that cancels. Throws OutputError.
bool make_rows(const batch::Prepared& prepared, const LoadedPrograms& programs, batch::Store& store,
               const std::function<bool(double)>& go_on);

/// Lets an inquiry make its runs in the same way. All threads call `go_on`, which must stay false once it is.
inquiry::Means on_threads(const LoadedPrograms& programs, const std::function<bool()>& go_on);

}  // namespace netsplit::gui
