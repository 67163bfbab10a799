#pragma once
// The frame and the style that the HTML reports for operators share.

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::clusters {

struct VerdictSpan {
  std::string text;
  bool is_harm = false;
};
struct ReportField {
  std::string label, value;
  /// Names the assumption and its flag. Empty if the user or a file gave the value.
  std::string assumption{};
  /// The key of the request's field that sets it.
  std::string_view key{};
};

/// The text of sim/clusters/report.css. The build compiles it in.
std::string_view report_style();

std::string html_text(std::string_view text);
/// `opening` is a tag with its attributes, without the brackets. `content` is markup.
std::string html_element(std::string_view opening, std::string_view content);
/// Empty without content.
std::string with_class(std::string_view tag, std::string_view classes, std::string_view content);
std::string card_head(const std::string& title, const std::string& about);
/// The verdict, the paragraphs below it, and the fields. `first` is markup that comes before the paragraphs.
std::string html_top(const std::vector<VerdictSpan>& spans, const std::vector<std::string>& paragraphs,
                     const std::vector<ReportField>& fields, Language language, std::string_view first = "");
/// A list that is closed until the reader opens it. Empty without items.
std::string html_fold(std::string_view title, const std::vector<std::string>& items);
/// A whole file. `body` is markup.
std::string html_report(std::string_view kind, std::string_view title, std::string_view body,
                        Language language);

/// The top of a report for the window. The caller adds `cards`, each a list of panels, and `folds`.
/// gui/window/cluster/report_widgets.hpp describes them.
Json report_top(const std::vector<VerdictSpan>& spans, const std::vector<std::string>& paragraphs,
                const std::vector<ReportField>& fields);

}  // namespace netsplit::clusters
