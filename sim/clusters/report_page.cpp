#include "sim/clusters/report_page.hpp"

#include <fmt/format.h>

#include "sim/base/escape.hpp"

namespace netsplit::clusters {

std::string html_text(std::string_view text) { return xml_escaped(printable(text)); }

std::string html_element(std::string_view opening, std::string_view content) {
  return fmt::format("<{}>{}</{}>", opening, content, opening.substr(0, opening.find(' ')));
}

std::string html_fold(std::string_view title, const std::vector<std::string>& items) {
  std::string list;
  for (const std::string& item : items) list += html_element("li", html_text(item)) + "\n";
  return items.empty()
             ? ""
             : html_element("details", html_element("summary", html_text(title)) + html_element("ul", list));
}

std::string html_report(std::string_view kind, std::string_view title, std::string_view body,
                        Language language) {
  return fmt::format(R"(<!doctype html>
<html lang="{0}"><head><meta charset="utf-8">{5}
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{1}: {2}</title>
<style>
{3}</style></head>
<body>
<header><div><small>{1}</small><b>{2}</b></div><span class="dim">netsplit</span></header>
<main>
{4}
</main></body></html>
)",
                     language == Language::spanish ? "es" : "en", html_text(kind), html_text(title),
                     report_style(), body, kReportGenerator);
}

}  // namespace netsplit::clusters
