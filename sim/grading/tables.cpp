#include "sim/grading/tables.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/say.hpp"
#include "sim/course/markup.hpp"
#include "sim/words/words.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kTalkAbout{
    "Talk about lesson {0} ({1}): {2} of {3} got full points.",
    "Repase en clase la lección {0} ({1}): {2} de {3} {2:obtuvo|obtuvieron} todos los puntos."};
constexpr Text kWeakestStage{
    "Talk about stage {0} ({1}): {2} {2:program fails|programs fail} there.",
    "Repase en clase la fase {0} ({1}): en ella {2:falla|fallan} {2} {2:programa|programas}."};
constexpr Text kNoTotal{"{0} {1}: no total, because some work is not marked",
                        "{0} {1}: sin total, porque hay trabajo sin calificar"};
constexpr Text kStageLine{"Stage {0}, {1} ({2} of {3}): {4}", "Fase {0}, {1} ({2} de {3}): {4}"};
constexpr Text kStudentRemark{"student {0}, {1}: {2}", "estudiante {0}, {1}: {2}"};
constexpr Text kStudentTotal{"{0} {1}: {2} of {3} points", "{0} {1}: {2} de {3} puntos"};
constexpr Text kItemLine{"Lesson {0}, {1} ({2} of {3}): {4}", "Lección {0}, {1} ({2} de {3}): {4}"};
constexpr Text kMarksTitle{"Marks", "Calificaciones"};
constexpr Text kFullColumn{"full", "bien"}, kPointsRow{"points, of {}", "puntos, de {}"};
constexpr Text kStudentWord{"student", "estudiante"};
constexpr Text kFullHeading{"students with full points", "estudiantes con todos los puntos"},
    kStudentsHeading{"students", "estudiantes"}, kWeakestPart{", the weakest part", ", la más fallada"},
    kStopHere{", {0} {0:stops|stop} here", ", aquí {0:falla|fallan} {0}"}, kSomeOfAll{"{} of {}", "{} de {}"},
    kPointsRange{"{} to {}", "de {} a {}"}, kWithoutTotal{"no total", "sin total"};
constexpr Text kCsvLink{"Table (CSV)", "Tabla (CSV)"}, kMoodleLink{"Sheet for Moodle", "Hoja para Moodle"};

struct CellLook {
  std::string_view style;
  Text says;
};
constexpr CellLook kCellLooks[] = {{"full", {"full points", "todos los puntos"}},
                                   {"part", {"some", "algunos"}},
                                   {"none", {"none", "ninguno"}},
                                   {"blank", {"no answer", "sin respuesta"}},
                                   {"open", {"not marked", "sin calificar"}}};
constexpr std::size_t kLabelWidth = 28, kLongestBar = 20, kMostBins = 10;

constexpr std::string_view kMarksStyle = R"(
body { margin: 0; font: 16px/1.4 system-ui, sans-serif; color: #202124; background: #fff; print-color-adjust: exact; }
header { display: flex; flex-wrap: wrap; gap: 12px; align-items: baseline; padding: 10px 16px; background: #eee; }
header span { flex: 1; } h1 { margin: 0; font-size: 1.4rem; } h2 { font-size: 1.05rem; } a { color: inherit; }
header a { padding: 4px 12px; border: 1px solid #bbb; border-radius: 6px; background: #fafafa; text-decoration: none; }
main { padding: 0 16px 32px; } li { overflow-wrap: anywhere; } .talk { margin: 16px 0; font-size: 1.6rem; font-weight: bold; }
.grid { overflow-x: auto; } table { border-collapse: collapse; } td, th { padding: 2px 1px; text-align: center; font-size: 0.8rem; font-weight: normal; }
th:first-child, td:last-child { padding: 0 10px; font-size: 1rem; text-align: left; white-space: nowrap; }
.weakest { outline: 2px solid; outline-offset: -1px; } th a { text-decoration: none; } .look { border-radius: 4px; background: #c5221f; color: #fff; }
i { display: inline-block; width: 20px; height: 26px; border: 1px solid #aaa; border-radius: 3px; vertical-align: middle; }
.full { background: #202124; } .part { background: linear-gradient(#fff 50%, #202124 50%); } .blank { border: 1px dashed #c5221f; }
.open::after { content: "?"; display: block; text-align: center; } p i { margin-left: 14px; } section { break-inside: avoid; } :target { background: #fff6d5; }
)";

using Ranking = std::vector<const Marks::Student*>;

const CellLook& look_of(const Mark& mark) {
  if (mark.state != Mark::State::marked) return kCellLooks[mark.state == Mark::State::unanswered ? 3 : 4];
  return kCellLooks[mark.share >= 1 ? 0 : mark.share > 0 ? 1 : 2];
}

UserText points_text(double points) {
  UserText text = both(fmt::format("{:g}", std::round(points * 100) / 100));
  std::ranges::replace(text.es, '.', ',');
  return text;
}

UserText item_points(const Mark& mark, const Marks::Item& item) {
  return mark.state == Mark::State::unmarked ? both("?") : points_text(mark.share * item.points);
}

Ranking ranking_of(const Marks& marks) {
  Ranking ranking;
  for (const Marks::Student& student : marks.students) ranking.push_back(&student);
  std::stable_sort(ranking.begin(), ranking.end(), [](const auto* a, const auto* b) {
    return std::pair(a->has_total(), a->points) > std::pair(b->has_total(), b->points);
  });
  return ranking;
}

std::ptrdiff_t full_in(const Marks& marks, std::size_t item) {
  return std::ranges::count_if(marks.students,
                               [&](const Marks::Student& student) { return student.marks[item].share >= 1; });
}

/// The students whose first failed stage is this item.
std::ptrdiff_t stopped_in(const Marks& marks, std::size_t item) {
  return std::ranges::count_if(marks.students, [&](const Marks::Student& student) {
    return student.has_total() && student.marks[item].share < 1 &&
           (item == 0 || student.marks[item - 1].share >= 1);
  });
}

std::optional<std::size_t> weakest_stage(const Marks& marks) {
  std::optional<std::size_t> weakest;
  for (std::size_t item = 0; item < marks.items.size(); ++item)
    if (stopped_in(marks, item) > (weakest ? stopped_in(marks, *weakest) : 0)) weakest = item;
  return weakest;
}

std::optional<std::size_t> weakest_item(const Marks& marks) {
  if (marks.is_lab) return weakest_stage(marks);
  std::optional<std::size_t> weakest;
  for (std::size_t item = 0; item < marks.items.size(); ++item) {
    const auto has_erred = [&](const Marks::Student& student) {
      return student.marks[item].state == Mark::State::marked && student.marks[item].share < 1;
    };
    if (marks.items[item].is_exercise && std::ranges::any_of(marks.students, has_erred) &&
        (!weakest || full_in(marks, item) < full_in(marks, *weakest)))
      weakest = item;
  }
  return weakest;
}

std::string item_label(const Marks::Item& item, Language language) {
  return fmt::format("{} {}", item.lesson, item.title.in(language));
}

std::string rounded_total(const Marks::Student& student) {
  return student.has_total() ? fmt::to_string(std::llround(student.points)) : "?";
}

/// A row of a chart. The bar shows `count` as a share of `all`.
std::string bar_row(const std::string& label, std::size_t count, std::size_t all, const std::string& words,
                    bool is_ascii) {
  const std::size_t width = std::min(all, kLongestBar);
  std::string bar;
  for (std::size_t cell = 0; cell * all < count * width; ++cell) bar += is_ascii ? "#" : "█";
  return pad_right(cut_short(label, kLabelWidth - 2), kLabelWidth) + pad_right(bar, width + 1) + words + "\n";
}

/// The number of students by their points, from the best down. Many different totals are put into ranges.
std::vector<std::pair<UserText, std::size_t>> histogram_of(const Marks& marks) {
  std::set<long long> totals;
  for (const Marks::Student& student : marks.students)
    if (student.has_total()) totals.insert(std::llround(student.points * 100));
  const double step = std::max(std::ceil(marks.most_points() / kMostBins), 1.0);
  const bool has_ranges = totals.size() > kMostBins;
  std::vector<std::pair<UserText, std::size_t>> rows;
  long long previous = -1;
  for (const Marks::Student* student : ranking_of(marks)) {
    if (!student->has_total()) continue;
    const double low = has_ranges ? std::floor(student->points / step + 1e-9) * step : student->points,
                 high = has_ranges ? std::min(low + step, marks.most_points()) : low;
    if (const long long row = std::llround(low * 100); std::exchange(previous, row) != row)
      rows.emplace_back(
          high > low ? say(kPointsRange, points_text(low), points_text(high)) : points_text(low), 0);
    ++rows.back().second;
  }
  if (const auto open = std::ranges::count(marks.students, false, &Marks::Student::has_total); open != 0)
    rows.emplace_back(say(kWithoutTotal), static_cast<std::size_t>(open));
  return rows;
}

std::string grid_html(const Marks& marks, Language language) {
  const Ranking ranking = ranking_of(marks);
  std::string html = fmt::format("<div class=\"grid\"><table>\n<tr><th>{}</th>", kStudentWord.in(language));
  for (const Marks::Student* student : ranking)
    html += fmt::format(R"(<th class="{0}"><a href="#s{1}" title="{2}">{1}</a></th>)",
                        student->remarks.empty() ? "" : "look", student->number,
                        html_escaped(student->person.name));
  html += fmt::format("<td>{}</td></tr>\n", kFullColumn.in(language));
  const auto weakest = weakest_item(marks);
  for (std::size_t item = 0; item < marks.items.size(); ++item) {
    html += fmt::format("<tr class=\"{}\"><th>{}</th>", weakest == item ? "weakest" : "",
                        html_escaped(item_label(marks.items[item], language)));
    for (const Marks::Student* student : ranking) {
      const Mark& mark = student->marks[item];
      html += fmt::format(R"(<td><i role="img" class="{}" aria-label="{}" title="{}"></i></td>)",
                          look_of(mark).style, look_of(mark).says.in(language),
                          html_escaped(mark.reason.in(language)));
    }
    html += fmt::format("<td><b>{}</b></td></tr>\n", full_in(marks, item));
  }
  html += fmt::format("<tr><th>{}</th>", say(kPointsRow, points_text(marks.most_points())).in(language));
  for (const Marks::Student* student : ranking) html += fmt::format("<td>{}</td>", rounded_total(*student));
  html += "<td></td></tr>\n</table></div>\n<p>";
  for (const CellLook& look : kCellLooks)
    html += fmt::format("<i class=\"{}\"></i> {} ", look.style, look.says.in(language));
  return html + fmt::format("<span class=\"look\">&nbsp;{}&nbsp;</span></p>\n", kNeedsALook.in(language));
}

std::string list_html(const std::string& id, const UserText& title, const std::vector<std::string>& lines,
                      Language language) {
  std::string html =
      fmt::format("<section id=\"{}\"><h2>{}</h2><ul>\n", id, html_escaped(title.in(language)));
  for (const std::string& line : lines) html += "<li>" + html_escaped(line) + "</li>\n";
  return lines.empty() ? "" : html + "</ul></section>\n";
}

std::vector<std::string> all_in(const std::vector<UserText>& texts, Language language) {
  std::vector<std::string> lines;
  lines.reserve(texts.size());
  for (const UserText& text : texts) lines.push_back(text.in(language));
  return lines;
}

}  // namespace

UserText headline(const Marks& marks) {
  const auto item = weakest_item(marks);
  if (!item) return {};
  const Marks::Item& weakest = marks.items[*item];
  return marks.is_lab
             ? say(kWeakestStage, weakest.lesson, weakest.title, stopped_in(marks, *item))
             : say(kTalkAbout, weakest.lesson, weakest.title, full_in(marks, *item), marks.students.size());
}

std::vector<UserText> remarks_of(const Marks& marks) {
  std::vector<UserText> all = marks.remarks;
  for (const Marks::Student& student : marks.students)
    for (const UserText& remark : student.remarks)
      all.push_back(say(kStudentRemark, student.number, student.person.name, remark));
  return all;
}

UserText total_of(const Marks& marks, const Marks::Student& student) {
  if (!student.has_total()) return say(kNoTotal, student.number, student.person.name);
  return say(kStudentTotal, student.number, student.person.name, points_text(student.points),
             points_text(marks.most_points()));
}

std::vector<std::string> reasons_of(const Marks& marks, const Marks::Student& student, Language language) {
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < marks.items.size(); ++i) {
    const Marks::Item& item = marks.items[i];
    lines.push_back(say(marks.is_lab ? kStageLine : kItemLine, item.lesson, item.title,
                        item_points(student.marks[i], item), points_text(item.points),
                        student.marks[i].reason)
                        .in(language));
  }
  return lines;
}

std::string marks_grid(const Marks& marks, Language language, bool is_ascii) {
  const std::size_t all = marks.students.size();
  const auto weakest = weakest_item(marks);
  std::string text = fmt::format("\n{}{}\n", pad_right("", kLabelWidth), kFullHeading.in(language));
  for (std::size_t item = 0; item < marks.items.size(); ++item) {
    const auto full = static_cast<std::size_t>(full_in(marks, item));
    UserText count = say(kSomeOfAll, full, all);
    if (weakest == item)
      count = joined(count, "", marks.is_lab ? say(kStopHere, stopped_in(marks, item)) : say(kWeakestPart));
    text += bar_row(
        (marks.items[item].lesson < 10 ? " " : "") + printable(item_label(marks.items[item], language)), full,
        all, count.in(language), is_ascii);
  }
  const std::string heading = "   " + say(kPointsRow, points_text(marks.most_points())).in(language);
  text += fmt::format("\n{}{}\n", pad_right(heading, kLabelWidth), kStudentsHeading.in(language));
  for (const auto& [label, count] : histogram_of(marks))
    text += bar_row("   " + label.in(language), count, all, fmt::to_string(count), is_ascii);
  return text;
}

std::string marks_page(const Marks& marks, Language language, bool has_worksheet) {
  std::string html =
      fmt::format(R"(<!DOCTYPE html>
<html lang="{0}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>{1}: {2}</title><style>{3}</style></head>
<body><header><h1>{1}</h1><span>{2}</span>{4}<a href="marks.csv">{5}</a></header>
<main><p class="talk">{6}</p>
)",
                  language == Language::spanish ? "es" : "en", kMarksTitle.in(language),
                  html_escaped(marks.name), kMarksStyle,
                  has_worksheet ? fmt::format("<a href=\"moodle.csv\">{}</a>", kMoodleLink.in(language)) : "",
                  kCsvLink.in(language), html_escaped(headline(marks).in(language)));
  html += grid_html(marks, language) +
          list_html("look", say(kNeedsALook), all_in(remarks_of(marks), language), language);
  for (const Marks::Student& student : marks.students)
    html += list_html(fmt::format("s{}", student.number), total_of(marks, student),
                      reasons_of(marks, student, language), language);
  return html + "</main></body></html>\n";
}

std::string marks_csv(const Marks& marks, Language language) {
  course::Cells head;
  for (const Text& title :
       {kStudentWord, Text{"name", "nombre"}, Text{"points", "puntos"}, Text{"out of", "máximo"}})
    head.emplace_back(title.in(language));
  for (const Marks::Item& item : marks.items) head.push_back(item_label(item, language));
  for (const Text& title : {Text{"remarks", "observaciones"}, Text{"reasons", "motivos"}})
    head.emplace_back(title.in(language));
  std::string text = course::kByteOrderMark + course::csv_line(head, language);
  for (const Marks::Student& student : marks.students) {
    course::Cells row{fmt::to_string(student.number), student.person.name,
                      student.has_total() ? points_text(student.points).in(language) : "",
                      points_text(marks.most_points()).in(language)};
    for (std::size_t i = 0; i < marks.items.size(); ++i)
      row.push_back(item_points(student.marks[i], marks.items[i]).in(language));
    for (const auto& lines : {all_in(student.remarks, language), reasons_of(marks, student, language)})
      row.push_back(fmt::format("{}", fmt::join(lines, " | ")));
    text += course::csv_line(row, language);
  }
  return text;
}

}  // namespace netsplit::grading
