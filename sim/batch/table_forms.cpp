// The grid as a terminal, Markdown, LaTeX and spreadsheets want it.

#include <algorithm>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/batch/table_words.hpp"
#include "sim/words/text_table.hpp"

namespace netsplit::batch {
namespace {

constexpr std::size_t kMarkWidth = 7, kShortestLabel = 16;  // columns
constexpr std::size_t kHeadingLines = 3;

std::string latex(std::string_view text) {
  std::string out = latex_escaped(text);
  for (auto at = out.find("±"); at != std::string::npos; at = out.find("±", at + 1))
    out.replace(at, std::string_view("±").size(), "$\\pm$");
  return out;
}

/// Exactly as many digits as the number needs.
std::string plain(double value) { return fmt::format("{}", value); }

bool has_signs(const Grid& grid, std::size_t column) {
  return std::any_of(grid.signs.begin(), grid.signs.end(),
                     [&](const std::string& row) { return row[column] != ' '; });
}

/// In a column with signs, every cell has room for one, so that the numbers align.
TextRows cells_with_signs(const Grid& grid) {
  TextRows rows(grid.cells.size());
  for (std::size_t c = 0; c < grid.headings.size(); ++c) {
    const bool is_signed = has_signs(grid, c);
    for (std::size_t r = 0; r < rows.size(); ++r)
      rows[r].push_back(printable(grid.cells[r][c]) + (is_signed ? std::string{' ', grid.sign(r, c)} : ""));
  }
  return rows;
}

/// Wraps the headings. Each ends on the last row.
TextRows heading_rows(const Grid& grid, const std::vector<std::size_t>& widths) {
  TextRows rows(kHeadingLines, std::vector<std::string>(grid.headings.size()));
  std::size_t most = 1;
  for (std::size_t c = 0; c < grid.headings.size(); ++c) {
    const auto lines = heading_lines(printable(grid.headings[c]),
                                     std::max(c < widths.size() ? widths[c] : 0, grid.heading_width));
    most = std::max(most, lines.size());
    for (std::size_t l = 0; l < lines.size(); ++l)
      rows[kHeadingLines - lines.size() + l][c] =
          lines[l] + (grid.pads_headings && has_signs(grid, c) ? "  " : "");
  }
  rows.erase(rows.begin(), rows.end() - static_cast<std::ptrdiff_t>(most));
  return rows;
}

}  // namespace

std::vector<std::string> heading_lines(std::string_view heading, std::size_t width) {
  std::vector<std::string> lines;
  bool joined = false;
  while (!heading.empty()) {
    const auto end = heading.find_first_of(" -");
    const bool hyphen = end != std::string_view::npos && heading[end] == '-';
    const std::string word(heading.substr(0, end == std::string_view::npos ? end : end + (hyphen ? 1 : 0)));
    heading.remove_prefix(end == std::string_view::npos ? heading.size() : end + 1);
    const std::string_view between = joined ? "" : " ";
    const bool fits =
        !lines.empty() && display_width(lines.back()) + between.size() + display_width(word) <= width;
    if (!lines.empty() && (fits || lines.size() >= kHeadingLines))
      lines.back() += std::string(between) + word;
    else lines.push_back(word);
    joined = hyphen;
  }
  return lines;
}

std::string to_text(const Grid& grid, bool colour, Language language, std::size_t width) {
  const TextRows cells = cells_with_signs(grid);
  TextRows rows = heading_rows(grid, column_widths(cells));
  const std::size_t head = rows.size();
  rows.insert(rows.end(), cells.begin(), cells.end());
  std::vector<std::size_t> widths = column_widths(rows);
  std::size_t total = (widths.size() - 1) * kColumnGap;
  for (const std::size_t of_column : widths) total += of_column;
  // Long labels are shortened first.
  const std::size_t most = width - std::min(width, kMarkWidth);
  for (std::size_t c = 0; c < grid.labels && total > most; ++c) {
    const std::size_t shorter = std::max(kShortestLabel, widths[c] - std::min(widths[c], total - most));
    std::set<std::string> whole, cut;
    for (const auto& row : cells) {
      whole.insert(row[c]);
      cut.insert(shorten(row[c], shorter));
    }
    if (shorter >= widths[c] || (grid.keeps_labels_apart && cut.size() < whole.size())) continue;
    total -= widths[c] - shorter;
    widths[c] = shorter;
    for (auto& row : rows) row[c] = shorten(row[c], shorter);
  }
  std::string text;
  for (std::size_t r = 0; r < rows.size(); ++r) {
    if (r == head) text += std::string(total, '-') + "\n";
    std::string line = aligned_row(rows[r], widths, [&](std::size_t c) { return c < grid.labels; });
    if (r >= head && !grid.marks[r - head].empty()) {
      const std::string& mark = grid.marks[r - head];
      const char* const ink = mark == sentence::table_best.in(language) ? "\x1b[32m" : "\x1b[31m";
      line.append(kColumnGap, ' ').append(colour ? ink + mark + "\x1b[0m" : mark);
    }
    text.append(trimmed_end(line, " ")).append("\n");
  }
  return text;
}

bool fits_width(const Grid& grid, Language language, std::size_t width) {
  const std::string text = to_text(grid, false, language, width);
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = text.find('\n', at);
    if (display_width(std::string_view(text).substr(at, end - at)) > width) return false;
  }
  return true;
}

std::string to_markdown(const Grid& grid) {
  std::string text = "|", rule = "|";
  for (std::size_t c = 0; c < grid.headings.size(); ++c) {
    text += " " + markdown_cell(printable(grid.headings[c])) + " |";
    rule += c < grid.labels ? "---|" : "--:|";
  }
  text += grid.marks.empty() ? "\n" + rule + "\n" : "  |\n" + rule + "---|\n";
  for (std::size_t r = 0; r < grid.cells.size(); ++r) {
    text += "|";
    for (std::size_t c = 0; c < grid.cells[r].size(); ++c)
      text += " " + markdown_cell(printable(grid.signed_cell(r, c))) + " |";
    text += grid.marks.empty() ? "\n" : " " + grid.marks[r] + " |\n";
  }
  return text;
}

std::string to_latex(const Grid& grid) {
  const bool has_marks =
      std::any_of(grid.marks.begin(), grid.marks.end(), [](const auto& m) { return !m.empty(); });
  std::string text = "\\begin{tabular}{" + std::string(grid.labels, 'l') +
                     std::string(grid.headings.size() - grid.labels, 'r') + (has_marks ? "l" : "") +
                     "}\n\\hline\n";
  const auto line = [&](const std::vector<std::string>& cells, const std::string& mark) {
    for (std::size_t c = 0; c < cells.size(); ++c) text += (c == 0 ? "" : " & ") + latex(printable(cells[c]));
    text += (has_marks ? " & " + latex(mark) : "") + " \\\\\n";
  };
  line(grid.headings, "");
  text += "\\hline\n";
  for (std::size_t r = 0; r < grid.cells.size(); ++r) line(grid.cells[r], has_marks ? grid.marks[r] : "");
  return text + "\\hline\n\\end{tabular}\n";
}

std::string to_csv(const std::vector<Table>& tables, const Prepared& prepared) {
  const auto field = [](const std::string& text) { return csv_field(printable(text)); };
  std::string text = "scenario,variant";
  for (const Axis& axis : prepared.plan.axes) text += "," + field(axis.name);
  text += ",column,unit,runs,never,mean,half_width,least,most,best,worst,already\n";
  for (const Table& table : tables)
    for (std::size_t r = 0; r < table.rows.size(); ++r) {
      const Configuration& configuration = prepared.configurations[table.rows[r].configuration];
      std::string begin = field(prepared.scenarios[table.scenario].name) + "," + field(configuration.variant);
      for (const std::string& setting : configuration.settings) begin += "," + field(setting);
      // These include the columns for which a terminal has no room.
      for (const RankedColumn& in : table.ranked) {
        const TableCell& cell = in.cells[r];
        const Column& column = in.column;
        const std::string_view unit = column.unit == Unit::duration ? "s"
                                      : column.unit == Unit::money  ? "USD"
                                      : column.unit == Unit::bytes  ? "B"
                                                                    : "";
        text += fmt::format("{},{},{},{},{}", begin, csv_field(column.key), unit, cell.runs, cell.never);
        if (cell.estimate)
          text += fmt::format(",{},{},{},{}", plain(cell.estimate->mean), plain(cell.estimate->half_width),
                              plain(cell.estimate->least), plain(cell.estimate->most));
        else text += ",,,,";
        text += fmt::format(",{},{},{}\n", cell.is_best ? 1 : 0, cell.is_worst ? 1 : 0, cell.already);
      }
    }
  return text;
}

Table make_default_table(const Prepared& prepared, const Store& store, std::size_t scenario,
                         Language language, std::size_t width) {
  const auto fits = [&](const Table& table) { return fits_width(grid_of(table, language), language, width); };
  return make_table(prepared, store, scenario, default_columns(prepared, store, scenario), fits, language);
}

}  // namespace netsplit::batch
