#pragma once
// Answers a results file, for the command line and for the window.

#include <optional>
#include <string>
#include <vector>

#include "sim/batch/answer.hpp"
#include "sim/clusters/advice/rule.hpp"

namespace netsplit::advice {

struct ResultsAnswer {
  /// A study has only this.
  std::optional<Advice> advice{};
  std::string text{};
  std::optional<batch::Winner> winner{};
  std::vector<batch::AnswerNote> notes{};
};

/// A study needs no `tables`. `program` begins the commands in the notes.
ResultsAnswer answer_results(const batch::Prepared& prepared, const batch::Store& store,
                             const std::vector<batch::Table>& tables, Language language,
                             std::string_view program);

}  // namespace netsplit::advice
