#pragma once
// The frame and the style that the HTML reports for operators share.

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"

namespace netsplit::clusters {

/// Each report has this near its start.
inline constexpr std::string_view kReportGenerator = R"(<meta name="generator" content="netsplit report">)";

/// The text of sim/clusters/report.css. The build compiles it in.
std::string_view report_style();

std::string html_text(std::string_view text);
/// `opening` is a tag with its attributes, without the brackets. `content` is markup.
std::string html_element(std::string_view opening, std::string_view content);
/// A list that is closed until the reader opens it. Empty without items.
std::string html_fold(std::string_view title, const std::vector<std::string>& items);
/// A whole file. `body` is markup.
std::string html_report(std::string_view kind, std::string_view title, std::string_view body,
                        Language language);

}  // namespace netsplit::clusters
