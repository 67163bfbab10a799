// Lays a page out for a terminal.

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/costs.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit::advice {
namespace {

/// Breaks a command for a shell: before its flags, and within long words in single quotes.
std::string continued_lines(const std::string& command) {
  std::string text, line = "  ";
  bool is_quoted = false;
  for (std::size_t at = 0; at < command.size(); ++at) {
    const bool is_flag = !is_quoted && command.compare(at, 3, " --") == 0;
    const bool is_seam = is_quoted && (command[at] == '&' || command[at] == ',');
    const std::size_t end = std::min(
        is_flag ? command.find(" --", at + 1) : command.find_first_of("&,'", at + 1), command.size());
    if ((is_flag || is_seam) && line.size() + end - at + 3 > kPageWidth)
      text += std::exchange(line, is_flag ? "   " : "'") + (is_flag ? " \\\n" : "'\\\n");
    if (command[at] == '\'' && (is_quoted || !line.ends_with('\\'))) is_quoted = !is_quoted;
    line += command[at];
  }
  return text + line + "\n";
}

class PageText {
 public:
  PageText(const Page& page, bool colour) : page_(page), colour_(colour) {}

  std::string text(bool is_whole) const {
    std::string opening = paragraph(page_.verdict_text(), Ink::bold), closing;
    for (const auto& [label, text] : page_.reasons()) opening += paragraph(fmt::format("{} {}", label, text));
    for (const std::string& lead : page_.leads) opening += paragraph(lead);
    for (const std::string& text : page_.closing) closing += paragraph(text);
    const bool is_brief = page_.is_study && !is_whole;
    std::vector<Page::Danger> main = page_.risks;
    if (is_brief)
      for (Page::Danger& danger : main) danger.remedy.clear();
    std::vector<std::string> blocks{
        opening, costs_text(page_.costs, is_whole, page_.language),
        page_.is_study || is_whole ? study_text(page_.study, page_.language) : "",
        paragraph(page_.summary) + risks(format(page_.language, kStillWrong), main)};
    // The price of a change comes before its steps.
    if (!is_brief)
      blocks.insert(page_.costs.empty() && !page_.is_study ? blocks.begin() + 1 : blocks.end(),
                    lines(page_.fix) + steps(page_.fix));
    if (is_whole) {
      blocks.insert(blocks.end(), {risks(format(page_.language, kFurtherRisks, page_.further_risks.size()),
                                         page_.further_risks),
                                   paragraph(page_.details), options()});
      for (const Page::Fix& fix : page_.remedy_fixes) blocks.push_back(lines(fix) + steps(fix));
    }
    blocks.push_back(closing + (is_whole ? command() : (is_brief ? "\n" : "") + paragraph(page_.more)));
    std::erase(blocks, "");
    return fmt::to_string(fmt::join(blocks, "\n"));
  }

 private:
  std::string lines(const Page::Fix& fix) const {
    std::string text = fix.lines.empty() ? "" : paragraph(fix.heading + ":");
    for (const std::string& line : fix.lines) text += "  " + printable(line) + "\n";
    return text;
  }

  std::string steps(const Page::Fix& fix) const {
    if (fix.lines.empty()) return "";
    std::string text = paragraph(fix.steps_heading);
    for (const Page::Step& step : fix.steps) {
      const std::string number = step.number.empty() ? "" : step.number + " ";
      if (step.label.empty()) text += paragraph(number + step.text, Ink::plain, 3);
      else if (step.commands.empty())
        text += paragraph(number + step.label + ": " + step.text, Ink::plain, 3);
      else text += paragraph(number + step.label + ":") + paragraph("   " + step.text, Ink::plain, 3);
      for (const std::string& command : step.commands) text += "     " + printable(command) + "\n";
      if (!step.expected.empty()) text += paragraph("   " + step.expected, Ink::plain, 3);
    }
    return text;
  }

  /// `indent` applies to all lines but the first.
  std::string paragraph(const std::string& text, Ink ink = Ink::plain, std::size_t indent = 0) const {
    TextPage out(colour_);
    if (!text.empty()) out.wrapped(printable(text), indent, ink);
    return out.text();
  }

  std::string risks(const std::string& heading, const std::vector<Page::Danger>& dangers) const {
    std::string text = dangers.empty() ? "" : paragraph(heading + ":");
    for (const Page::Danger& danger : dangers)
      text +=
          paragraph("  - " + danger.harm + (danger.remedy.empty() ? "" : " ") + danger.remedy, Ink::plain, 4);
    return text;
  }

  std::string options() const {
    std::vector<Page::Danger> entries;
    for (const Page::Option& option : page_.options()) entries.push_back({option.name + ":", option.price});
    return risks(format(page_.language, kOtherSettings), entries);
  }

  std::string command() const {
    if (page_.watch.empty()) return "";
    return paragraph(format(page_.language, kWatchYours)) + continued_lines(printable(page_.watch));
  }

  const Page& page_;
  bool colour_;
};

}  // namespace

std::string to_text(const Page& page, bool is_whole, bool colour) {
  return PageText(page, colour).text(is_whole);
}

}  // namespace netsplit::advice
