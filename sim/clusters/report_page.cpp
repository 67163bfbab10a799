#include "sim/clusters/report_page.hpp"

#include <fmt/format.h>

#include "sim/base/escape.hpp"

namespace netsplit::clusters {

std::string html_text(std::string_view text) { return xml_escaped(printable(text)); }

std::string html_element(std::string_view opening, std::string_view content) {
  return fmt::format("<{}>{}</{}>", opening, content, opening.substr(0, opening.find(' ')));
}

std::string with_class(std::string_view tag, std::string_view classes, std::string_view content) {
  return content.empty() ? "" : html_element(fmt::format("{} class=\"{}\"", tag, classes), content) + "\n";
}

std::string card_head(const std::string& title, const std::string& about) {
  return with_class("div", "head",
                    html_element("h2", html_text(title)) + with_class("span", "dim", html_text(about)));
}

std::string html_top(const std::vector<VerdictSpan>& spans, const std::vector<std::string>& paragraphs,
                     const std::vector<ReportField>& fields, Language language, std::string_view first) {
  constexpr Text kAssumedTag{"assumed", "supuesto"};
  std::string verdict, leads(first), boxes;
  for (const VerdictSpan& span : spans)
    verdict += span.is_harm ? html_element("em", html_text(span.text)) : html_text(span.text);
  for (const std::string& paragraph : paragraphs) leads += with_class("p", "lead", html_text(paragraph));
  for (const ReportField& field : fields) {
    const std::string text = html_text(field.label) + " " + html_element("b", html_text(field.value));
    boxes += field.assumption.empty() ? with_class("span", "field", text)
                                      : with_class("span", "field assumed",
                                                   text + " " + html_element("i", kAssumedTag.in(language)));
  }
  return html_element("section", html_element("h1", verdict) + leads + with_class("div", "fields", boxes));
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
<html lang="{0}"><head><meta charset="utf-8"><meta name="generator" content="netsplit report">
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
                     report_style(), body);
}

Json report_top(const std::vector<VerdictSpan>& spans, const std::vector<std::string>& paragraphs,
                const std::vector<ReportField>& fields) {
  Json top{{"notes", paragraphs}};
  for (const VerdictSpan& span : spans) top["verdict"].push({{"text", span.text}, {"harm", span.is_harm}});
  for (const ReportField& field : fields)
    top["fields"].push(
        {{"title", field.label}, {"text", field.value}, {"assumed", !field.assumption.empty()}});
  return top;
}

}  // namespace netsplit::clusters
