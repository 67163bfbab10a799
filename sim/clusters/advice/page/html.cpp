// Lays a page out as HTML.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/costs.hpp"
#include "sim/clusters/report_page.hpp"

namespace netsplit::advice {
namespace {

using clusters::card_head;
using clusters::html_element;
using clusters::html_text;
using clusters::with_class;

constexpr Text kCopied{"Copied", "Copiado"},
    kNotCopied{"Not copied: select the text", "No se ha copiado: seleccione el texto"},
    kCopySettings{"Copy the settings", "Copiar los ajustes"},
    kStepsToApply{"Steps to apply", "Pasos para aplicarlos"},
    kStillPossible{"Still possible:", "Sigue siendo posible:"}, kYearColumn{"a year", "al año"},
    kRunsColumn{"runs", "ejec."};
constexpr Text kShareLegend{"How often it ends in", "Con qué frecuencia acaba en"};
/// By Rank, from Rank::degraded on.
constexpr Text kShareWords[] = {{"a lesser harm", "un daño menor"},
                                {"a full stop", "una parada total"},
                                {"a split brain or lost data", "cerebro dividido o datos perdidos"}};

std::string column_name(const Page::Column& column) {
  return html_element("b", html_text(column.role)) + html_element("small", html_text(column.setting));
}

/// The lines, and a button that copies them. A failed copy changes the button's label and shows the lines.
std::string block_of(const std::vector<std::string>& lines, Language language,
                     std::string_view opening = "pre", const Text& label = kCopyLines) {
  constexpr std::string_view kCopy =
      "const p=this.previousElementSibling;(async()=>navigator.clipboard.writeText(p.textContent))().then("
      "()=>this.textContent=this.dataset.done,()=>{p.hidden=false;this.textContent=this.dataset.failed})";
  if (lines.empty()) return "";
  std::string text = "\n";
  for (const std::string& line : lines) text += html_text(line) + "\n";
  return html_element(opening, text) +
         html_element(fmt::format(R"(button data-done="{}" data-failed="{}" onclick="{}")",
                                  kCopied.in(language), kNotCopied.in(language), html_text(kCopy)),
                      html_text(format(language, label)));
}

std::string steps(const Page::Fix& fix, Language language) {
  std::string html;
  for (const Page::Step& step : fix.steps)
    html += html_element("b", step.number) +
            html_element("div", with_class("p", "step-label", html_text(step.label)) +
                                    html_element("p", html_text(step.text)) +
                                    with_class("div", "commands", block_of(step.commands, language)) +
                                    with_class("p", "dim", html_text(step.expected)));
  return with_class("div", "steps", html);
}

class PageHtml {
 public:
  explicit PageHtml(const Page& page) : page_(page) {}

  std::string body() const {
    const std::string html = page_.is_study ? study() : review();
    std::string folds;
    for (const Page::Fix& fix : page_.remedy_fixes)
      folds += html_element("details", html_element("summary", html_text(fix.heading)) +
                                           block_of(fix.lines, page_.language) +
                                           with_class("p", "step-label", html_text(fix.steps_heading)) +
                                           steps(fix, page_.language));
    for (const Page::Fold& fold : page_.folds) folds += clusters::html_fold(fold.title, fold.items);
    return html + with_class("section", "card folds", folds);
  }

 private:
  template <class... A>
  std::string words(const Text& text, const A&... arguments) const {
    return html_text(format(page_.language, text, arguments...));
  }

  std::string fix_steps() const {
    return html_element("h2", html_text(page_.fix.steps_heading)) + steps(page_.fix, page_.language);
  }

  std::string all_bars() const {
    std::string html;
    for (const Page::Bars& limit : page_.limits) html += bars(limit);
    return html;
  }

  std::string review() const {
    return clusters::html_top(page_.verdict, page_.paragraphs(), page_.fields, page_.language) +
           costs_html(page_.costs, page_.language) + with_class("section", "card panels", fix() + risks()) +
           (page_.fix.lines.empty() ? "" : with_class("section", "card", fix_steps())) +
           study_html(page_.study, page_.language) + all_bars() + matrix() +
           with_class("section", "card panels", options());
  }

  std::string study() const {
    std::string reasons, actions;
    auto labelled = page_.reasons();
    if (!page_.risks.empty())
      labelled.emplace_back(kStillPossible.in(page_.language), page_.risks.front().harm);
    for (const auto& [label, text] : labelled)
      reasons += with_class("p", "lead", html_element("b", html_text(label)) + " " + html_text(text));
    if (!page_.fix.lines.empty())
      actions =
          with_class("div", "copy", block_of(page_.fix.lines, page_.language, "pre hidden", kCopySettings)) +
          with_class(
              "details", "apply",
              html_element("summary", words(kStepsToApply)) + with_class("div", "card", fix() + fix_steps()));
    return with_class("div", actions.empty() ? "top" : "top with-actions",
                      clusters::html_top(page_.verdict, page_.leads, page_.fields, page_.language, reasons) +
                          actions) +
           study_html(page_.study, page_.language) + matrix() +
           with_class("section", "card panels", risks() + options()) + all_bars();
  }

  std::string fix() const {
    if (page_.fix.lines.empty()) return "";
    return with_class(
        "div", "fix",
        html_element("h2", html_text(page_.fix.heading)) + block_of(page_.fix.lines, page_.language) +
            (page_.watch.empty() ? "" : clusters::html_fold(kWatchYours.in(page_.language), {page_.watch})));
  }

  /// Shows four entries, and folds the others.
  std::string panel(std::string_view classes, const Text& title,
                    const std::vector<std::string>& entries) const {
    constexpr std::size_t kShown = 4;
    if (entries.empty()) return "";
    std::string html = html_element("h2", words(title)), folded;
    for (std::size_t e = 0; e < entries.size(); ++e)
      (e < kShown ? html : folded) += with_class("div", "entry", entries[e]);
    if (!folded.empty())
      html += html_element("details",
                           html_element("summary", words(kMoreRows, entries.size() - kShown)) + folded);
    return with_class("div", classes, html);
  }

  static std::string risk_entries(const std::vector<Page::Danger>& dangers) {
    std::string html;
    for (const Page::Danger& danger : dangers)
      html += with_class(
          "div", "entry",
          html_element("p", html_text(danger.harm)) + with_class("p", "dim", html_text(danger.remedy)));
    return html;
  }

  std::string risks() const {
    if (page_.risks.empty() && page_.further_risks.empty()) return "";
    std::string html = html_element("h2", words(kStillWrong)) + risk_entries(page_.risks);
    if (!page_.further_risks.empty())
      html +=
          html_element("details", html_element("summary", words(kFurtherRisks, page_.further_risks.size())) +
                                      risk_entries(page_.further_risks));
    return with_class("div", "risks", html);
  }

  std::string options() const {
    std::vector<std::string> entries;
    for (const Page::Option& option : page_.options())
      entries.push_back(html_element("p", html_text(option.name)) +
                        with_class("p", "dim", html_text(option.price)));
    return panel("options", kOtherSettings, entries);
  }

  std::string bars(const Page::Bars& limit) const {
    constexpr int kAxisSteps = 5;
    const double percent = 100.0 / limit.end_seconds;
    std::string html, axis;
    for (std::size_t b = 0; b < limit.bars.size(); ++b) {
      std::string bar;
      int from = 0;
      for (const Page::Stretch& stretch : limit.bars[b])
        bar += fmt::format(R"(<div class="cell rank{}" style="width:{:.1f}%">{}<span>{}</span></div>)",
                           static_cast<int>(stretch.rank),
                           percent * (stretch.until_seconds - std::exchange(from, stretch.until_seconds)),
                           html_text(stretch.label), html_text(stretch.range));
      if (bar.empty()) continue;
      if (limit.pin_seconds)
        bar += fmt::format(R"(<div class="pin" style="left:{:.1f}%">{}</div>)", percent * *limit.pin_seconds,
                           html.empty() ? html_element("b", html_text(limit.pin)) : "");
      html += html_element("div", column_name(page_.columns[b])) + with_class("div", "bar", bar);
    }
    for (int step = 0; step <= kAxisSteps; ++step)
      axis += fmt::format("<span>{} s</span>", limit.end_seconds * step / kAxisSteps);
    return with_class("section", "card",
                      card_head(limit.title, limit.about) +
                          with_class("div", "bars", html + with_class("div", "axis", axis)));
  }

  /// `content(c)` is the markup for column c.
  template <class Content>
  std::string table_row(std::string html, std::string_view tag, Content content) const {
    for (std::size_t c = 0; c < page_.columns.size(); ++c)
      html += with_class(tag,
                         c >= page_.main_columns       ? "other"
                         : c + 1 == page_.main_columns ? "chosen"
                                                       : "own",
                         content(c));
    return html_element("tr", html);
  }

  std::string table(const std::string& rows) const {
    const std::string figures = page_.is_study ? with_class("td", "figure", words(kYearColumn)) +
                                                     with_class("td", "figure", words(kRunsColumn))
                                               : "";
    const std::string head =
        table_row("<td></td>" + figures, "th", [&](std::size_t c) { return column_name(page_.columns[c]); });
    return html_element("table", html_element("thead", head) + html_element("tbody", rows));
  }

  static std::string matrix_cell(const Page::MatrixCell& cell) {
    const std::string classes = fmt::format("cell rank{}", static_cast<int>(cell.rank));
    std::string shares;
    for (const auto& [rank, share] : cell.shares)
      shares += fmt::format(R"(<i class="share{}" style="width:{:.0f}%"></i>)", static_cast<int>(rank),
                            100 * share);
    const std::string text = html_text(cell.ending) +
                             (cell.count.empty() ? "" : " " + html_element("span", html_text(cell.count))) +
                             with_class("span", "shares", shares);
    if (!cell.link.empty())
      return fmt::format(R"(<a class="{}" href="{}" target="_blank">{}</a>)", classes, html_text(cell.link),
                         text);
    if (cell.command.empty()) return with_class("div", classes, text);
    return html_element("details",
                        with_class("summary", classes, text) + html_element("code", html_text(cell.command)));
  }

  std::string legend() const {
    std::string html = html_element("span", words(kShareLegend));
    for (std::size_t s = std::size(kShareWords); s-- > 0;)
      html += html_element(
          "span", fmt::format(R"(<i class="share{}"></i>)", s + static_cast<std::size_t>(Rank::degraded)) +
                      words(kShareWords[s]));
    return with_class("p", "legend dim", html);
  }

  std::string matrix() const {
    std::string open, folded;
    for (const Page::MatrixGroup& group : page_.matrix) {
      std::string rows;
      for (const Page::MatrixRow& row : group.rows) {
        std::string labels = with_class("td", "fault", html_text(row.title));
        for (const std::string& figure : row.figures) labels += with_class("td", "figure", html_text(figure));
        rows += table_row(labels, "td", [&](std::size_t c) { return matrix_cell(row.cells[c]); });
      }
      if (group.is_folded)
        folded += html_element("details", html_element("summary", html_text(group.title)) + table(rows));
      else
        open += table_row(html_element(page_.is_study ? R"(th colspan="3")" : "th", html_text(group.title)),
                          "td", [](std::size_t) { return " "; }) +
                rows;
    }
    if (page_.matrix.empty()) return "";
    return with_class("section", page_.is_study ? "card equal" : "card",
                      card_head(page_.matrix_title, page_.matrix_about) + (page_.is_study ? legend() : "") +
                          (open.empty() ? "" : table(open)) + folded);
  }

  const Page& page_;
};

}  // namespace

std::string to_html(const Page& page) {
  return clusters::html_report(page.kind, page.title, PageHtml(page).body(), page.language);
}

}  // namespace netsplit::advice
