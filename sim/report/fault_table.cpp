#include "sim/report/fault_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/report/report_text_sentences.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/sentences.hpp"
#include "sim/words/text_table.hpp"

namespace netsplit {
namespace {

constexpr std::size_t kMostFaultRows = 16;
/// Of what a fault is and acts on: as much as the columns leave of a line, and at least this.
constexpr std::size_t kLeastFaultWidth = 24;

std::string counted(std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); }

/// A number that has a column only if some fault has it.
struct RareColumn {
  std::uint64_t Receipt::* number;
  Text title;
};
constexpr RareColumn kRareColumns[] = {{&Receipt::delayed, sentence::fault_column_delayed},
                                       {&Receipt::doubled, sentence::fault_column_doubled},
                                       {&Receipt::held, sentence::fault_column_held},
                                       {&Receipt::parked, sentence::fault_column_parked},
                                       {&Receipt::overheard, sentence::fault_column_overheard},
                                       {&Receipt::tampered, sentence::fault_column_tampered},
                                       {&Receipt::reset, sentence::fault_column_reset},
                                       {&Receipt::refused, sentence::fault_column_refused}};

class FaultTable {
 public:
  FaultTable(const RunReport& report, const TextOptions& options)
      : report_(report), options_(options), failed_(cost_any(&Toll::failed)), late_(cost_any(&Toll::late)) {
    for (const RareColumn& column : kRareColumns)
      if (touched_any(column.number)) rare_.push_back(column);
  }

  void write(TextPage& page) const {
    std::vector<std::vector<std::string>> rows = {header()};
    std::vector<Ink> inks = {Ink::plain};
    std::vector<const RunReport::Fault*> idle;
    std::size_t left = 0;
    for (const auto& fault : report_.faults) {
      const bool expected = fault.receipt.touched() || fault.ruled_out;
      // The story has them.
      if (!options_.verbose && expected && fault.is_command) continue;
      if (!options_.verbose && rows.size() > kMostFaultRows && expected) {
        ++left;
        continue;
      }
      rows.push_back(row(fault));
      if (!fault.idle_reason.empty()) idle.push_back(&fault);
      inks.push_back(expected ? Ink::plain : Ink::yellow);
    }
    const std::size_t room =
        std::max(kPageWidth - std::min(kPageWidth, columns_width(rows)), kLeastFaultWidth);
    Table table;
    for (std::size_t r = 0; r < rows.size(); ++r) {
      rows[r].front() = shorten(rows[r].front(), room);
      table.add(std::move(rows[r]), inks[r]);
    }
    if (rows.size() == 1) return;
    page.line("");
    table.write(page);
    if (left != 0) page.line("   " + in(sentence::happened_more, left), Ink::dim);
    constexpr Text kIdleNote{"  («{0}» had no effect, because {1})", "  («{0}» no tuvo efecto, porque {1})"};
    for (const RunReport::Fault* fault : idle)
      page.wrapped(in(kIdleNote, fault->title, in(fault->idle_reason)), 3, Ink::dim);
    if (touched_any(&Receipt::parked)) page.line("  (" + in(sentence::fault_note_parked) + ")", Ink::dim);
    if (late_) page.line("  (" + in(sentence::fault_note_late) + ")", Ink::dim);
  }

 private:
  template <class... A>
  std::string in(const Text& sentence, const A&... arguments) const {
    return format(options_.language, sentence, arguments...);
  }
  std::string in(const UserText& text) const {
    return options_.color ? unquoted_names(text.in(options_.language)) : text.in(options_.language);
  }
  bool touched_any(std::uint64_t Receipt::* number) const {
    return std::any_of(report_.faults.begin(), report_.faults.end(),
                       [&](const auto& f) { return f.receipt.*number != 0; });
  }
  bool cost_any(std::uint64_t Toll::* number) const {
    return std::any_of(report_.faults.begin(), report_.faults.end(),
                       [&](const auto& f) { return f.toll && (*f.toll).*number != 0; });
  }

  /// Of all but the first one, with the room between them.
  static std::size_t columns_width(const std::vector<std::vector<std::string>>& rows) {
    std::size_t width = 0;
    const std::vector<std::size_t> widths = column_widths(rows);
    for (std::size_t c = 1; c < widths.size(); ++c) width += kColumnGap + widths[c];
    return width;
  }

  std::vector<std::string> header() const {
    std::vector<std::string> cells{in(sentence::fault_title), in(sentence::fault_began),
                                   in(sentence::fault_ended), in(sentence::fault_column_cut)};
    for (const RareColumn& column : rare_) cells.push_back(in(column.title));
    if (failed_) cells.push_back(in(sentence::fault_column_failed));
    if (late_) cells.push_back(in(failed_ ? sentence::fault_column_late_too : sentence::fault_column_late));
    cells.push_back(options_.verbose ? in(sentence::fault_state_changed) : "");
    return cells;
  }

  std::vector<std::string> row(const RunReport::Fault& fault) const {
    const Receipt& r = fault.receipt;
    std::string name = "  " + in(fault.title);
    if (r.begun > 1) name += fmt::format(" ×{}", r.begun);
    name += "  " + scope_beside(in(fault.title), in(fault.scope));
    std::vector<std::string> cells{
        std::move(name), r.begun == 0 ? "-" : duration_text(r.first_begin - kStart, options_.language),
        r.last_end == kForever ? "-" : duration_text(r.last_end - kStart, options_.language),
        // A fault of nodes stops no message on a link.
        r.taken == 0 && !r.nodes.empty() ? "-" : counted(r.taken)};
    for (const RareColumn& column : rare_) cells.push_back(counted(r.*column.number));
    if (failed_) cells.push_back(fault.toll ? counted(fault.toll->failed) : "-");
    if (late_) cells.push_back(fault.toll ? counted(fault.toll->late) : "-");
    cells.push_back(what_came_of(fault));
    return cells;
  }

  std::string what_came_of(const RunReport::Fault& fault) const {
    if (fault.ruled_out) return in(sentence::fault_ruled_out);
    if (fault.receipt.begun == 0) return in(sentence::fault_never_began);
    if (!fault.receipt.touched()) return in(sentence::fault_touched_nothing);
    if (!options_.verbose) return "";
    return fault.changed.empty() ? "-" : in(fault.changed_text);
  }

  const RunReport& report_;
  const TextOptions& options_;
  bool failed_, late_;
  std::vector<RareColumn> rare_;
};

}  // namespace

void write_faults(TextPage& page, const RunReport& report, const TextOptions& options) {
  if (!report.faults.empty()) FaultTable(report, options).write(page);
}

}  // namespace netsplit
