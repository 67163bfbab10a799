#pragma once
// Fills the matrix of a page: each fault under each setting, in groups.

#include <string>
#include <vector>

#include "sim/clusters/advice/page/page.hpp"

namespace netsplit::advice {

/// What a cell needs for the command that repeats its run.
struct RunSource {
  const batch::Prepared& prepared;
  const std::string& program;
};

/// Groups the cases by how they change from the first of `columns` to the focus.
void add_change_matrix(const Advice& advice, const std::vector<RowIndex>& columns, const RunSource& source,
                       Page& page);
/// Groups the faults by what they decide. It reads only the runs that all columns share.
void add_study_matrix(const Advice& advice, const std::vector<RowIndex>& columns, const RunSource& source,
                      Page& page);

}  // namespace netsplit::advice
