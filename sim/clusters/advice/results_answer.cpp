#include "sim/clusters/advice/results_answer.hpp"

#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {

ResultsAnswer answer_results(const batch::Prepared& prepared, const batch::Store& store,
                             const std::vector<batch::Table>& tables, Language language,
                             std::string_view program) {
  if (auto study = study_of(prepared.plan)) return {.advice = advice_for(std::move(*study), prepared, store)};
  if (const auto former = answer_to_former_splits(prepared)) return {.text = former->in(language)};
  return {.text = answer_of(tables, prepared, language),
          .winner = winner_of(tables, prepared),
          .notes = answer_notes(tables, prepared, language, program)};
}

}  // namespace netsplit::advice
