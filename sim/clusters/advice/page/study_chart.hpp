#pragma once
// Draws the outages of a study with their intervals, and the limits of its timeouts.

#include <string>
#include <string_view>

#include "sim/clusters/advice/page/study.hpp"

namespace netsplit::advice {

struct ChartColours {
  std::string_view text, dim, grid, accent, accent_soft, harm, background;
};
/// A page gives the colours of its theme.
inline constexpr ChartColours kPageColours{"var(--text)",   "var(--dim)",         "var(--border)",
                                           "var(--accent)", "var(--accent-soft)", "var(--harm)",
                                           "none"};

inline constexpr Text kOutageTitle{"Outage, minutes a year", "Parada, minutos al año"};

/// A small picture with the interval of one row, and one with the scale that all rows of the table share.
std::string whisker_picture(const StudyTable& table, const StudyTable::Row& row);
std::string whisker_scale(const StudyTable& table, Language language);
/// Two panels on one axis, for a page. Requires StudyView::has_timeout_chart().
std::string timeout_picture(const StudyView& view, Language language);
/// A file with the outages of the main table, and the panels of the timeouts. Requires a view with rows.
std::string study_chart(const StudyView& view, const std::string& title, Language language);

}  // namespace netsplit::advice
