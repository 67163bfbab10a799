#include "sim/cli/batch/cluster_search.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/clusters/advice/search/processes.hpp"
#include "sim/run/version.hpp"

namespace netsplit::cli {

bool wants_whole_grid(const Arguments& arguments) {
  constexpr std::string_view kFlags[] = {"--exhaustive", "--output", "--seeds", "--over",      "--plan",
                                         "--columns",    "--cell",   "--x",     "--max-events"};
  return std::ranges::any_of(kFlags, [&](std::string_view flag) { return arguments.has(flag); });
}

bool can_add_runs(const batch::Prepared& prepared, const batch::Store& store, const Terminal& terminal) {
  const auto finished =
      std::ranges::count(store.runs(), batch::Row::Ending::finished, &batch::RunFacts::ending);
  return static_cast<std::uint64_t>(finished) == prepared.rows() && store.version() == version() &&
         batch::check_programs(prepared.plan, terminal.programs).empty();
}

std::optional<advice::Advice> search_with_progress(const batch::Prepared& prepared, const Registry& registry,
                                                   batch::Store& store, const Arguments& arguments,
                                                   const Terminal& terminal) {
  constexpr Text kSearching{"testing settings, limits and remedies: {} runs",
                            "probando ajustes, límites y remedios: {} ejecuciones"};
  advice::Study study = advice::study_of(prepared.plan).value();
  advice::SearchOptions options;
  if (store.runs().empty()) options.keeps_rows = arguments.has("--out");
  else options.grid = advice::stored_grid(study, prepared, store);
  advice::Search search(std::move(study), prepared, registry, options);
  const Interrupts interrupts;
  ProgressBar bar(terminal, arguments.has("--quiet"));
  const auto go_on = [&](std::uint64_t runs) {
    bar.show_line(format(terminal.language, kSearching, runs));
    return Interrupts::signal() == 0;
  };
  if (!advice::run_search(search, jobs_of(arguments), go_on)) return {};
  if (options.keeps_rows) store.write(search.plan_rows());
  return search.advice();
}

}  // namespace netsplit::cli
