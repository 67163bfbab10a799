#pragma once
// The table of a change: each fault with its result now, and with the change.

#include "sim/clusters/advice/page/page.hpp"

namespace netsplit::advice {

/// A change from one row to another.
struct RowChange {
  RowIndex from{}, to{};
};

/// Returns the groups that have a row. Each fault that gets worse is among the shown rows. The faults of
/// `first` lead their groups.
std::vector<Page::CostGroup> cost_table(const Advice& advice, const RowChange& change,
                                        const std::vector<FaultIndex>& first, Language language);

/// The layouts of such a table. Each is empty without a group. Without `is_whole`, it counts the rows that a
/// short answer leaves out.
std::string costs_text(const std::vector<Page::CostGroup>& groups, bool is_whole, Language language);
std::string costs_html(const std::vector<Page::CostGroup>& groups, Language language);
/// For the window. Requires a group.
Json costs_panel(const std::vector<Page::CostGroup>& groups, Language language);

/// Has an entry for each case, also for those that `groups` leave out. Without a change, `to` equals `from`.
/// docs/reference/review.md lists the keys.
Json costs_json(const Advice& advice, const RowChange& change, const std::vector<Page::CostGroup>& groups,
                const batch::Prepared& prepared, Language language);

}  // namespace netsplit::advice
