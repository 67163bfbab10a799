#pragma once
// Lays the advice out as text for a terminal, and as JSON.

#include <string>

#include "sim/batch/table_words.hpp"
#include "sim/clusters/advice/rule.hpp"

namespace netsplit::advice {

/// The short answer. `program` begins the commands.
std::string advice_text(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
                        Language language);

/// The yearly figures, and every fault under every candidate, with the command for the run that rejects it.
std::string details_text(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
                         Language language);

/// The matrix of faults and candidates as a table.
batch::Grid matrix_grid(const Advice& advice, Language language);

/// One line for each competing setting. Its times have the margins of the tables.
std::string advice_csv(const Advice& advice, const batch::Prepared& prepared, Language language);

/// docs/reference/review.md lists the keys.
Json advice_json(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
                 Language language);

}  // namespace netsplit::advice
