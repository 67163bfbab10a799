// Lays out the answer of `replay` for a terminal.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/incident/wording.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

class ReplayText {
 public:
  ReplayText(const Replay& replay, bool has_details, Language language, bool colour)
      : replay_(replay),
        has_details_(has_details),
        language_(language),
        words_(replay, language),
        page_(colour) {}

  std::string write() {
    for (const UserText& fact : replay_.outcome) paragraph(fact.in(language_), Ink::bold);
    answer();
    timeline();
    for (const TitledList& one : words_.differences()) list(one);
    what_if();
    list(words_.other_incidents());
    config::add_list(page_, words_.in(config::kAssumedHeading), config::texts_in(replay_.assumed, language_));
    return page_.text();
  }

 private:
  void paragraph(const std::string& text, Ink ink = Ink::plain) {
    if (!text.empty()) page_.wrapped(printable(text), 0, ink);
  }
  std::size_t at_most(std::size_t most, std::size_t count) const {
    return has_details_ || count <= most + 1 ? count : most;
  }

  void list(const TitledList& whole) {
    std::vector<std::string> items = whole.items;
    if (const std::size_t count = items.size(), kept = at_most(6, count); kept < count) {
      items.resize(kept);
      items.push_back(words_.in(kMoreRows, count - kept));
    }
    config::add_list(page_, whole.title, items);
  }

  void numbered(UserText Explanation::* part) {
    const std::vector<Explanation>& all = replay_.explanations.all;
    const std::size_t kept = at_most(6, all.size());
    for (std::size_t e = 0; e < kept; ++e)
      page_.wrapped(fmt::format("  {}. {}", e + 1, printable((all[e].*part).in(language_))), 5);
    if (kept < all.size()) page_.line("  " + words_.in(kMoreRows, all.size() - kept));
  }

  void answer() {
    paragraph(words_.finding(), Ink::bold);
    if (replay_.explanations.all.size() > 1) {
      numbered(&Explanation::text);
      paragraph(words_.deciding_log());
      if (replay_.explanations.deciding_log) numbered(&Explanation::sign);
    }
    for (const std::string& remark : words_.remarks()) paragraph(remark);
  }

  void row(const TimelineRow& row) {
    constexpr std::size_t kTimeWidth = 12;
    const std::string place =
        row.places.empty()
            ? ""
            : row.places.front() + (row.places.size() > 1 ? fmt::format(" +{}", row.places.size() - 1) : "");
    const std::string text =
        (place.empty() ? words_.in(kInferred) + " " : "") + printable(row.text.in(language_));
    std::vector<std::string> lines =
        lines_within(text, kPageWidth - kTimeWidth - std::min<std::size_t>(display_width(place) + 2, 20));
    if (kTimeWidth + display_width(lines.back()) + display_width(place) + 2 > kPageWidth)
      lines.emplace_back();
    for (std::size_t l = 0; l < lines.size(); ++l) {
      page_.begin(
          pad_right(l > 0 ? "" : "  " + (row.time ? logs::clock_text(*row.time) : "--:--:--"), kTimeWidth));
      page_.add(lines[l], place.empty() ? Ink::yellow : Ink::plain);
      if (l + 1 == lines.size() && !place.empty()) page_.right(place);
      page_.end();
    }
  }

  void timeline() {
    const std::vector<TimelineRow>& rows = replay_.timeline;
    if (rows.empty()) return;
    page_.title(words_.in(kTimelineHeading), replay_.is_utc ? "UTC" : "");
    const std::size_t kept = at_most(100, rows.size());
    std::string day;
    for (std::size_t r = 0; r < rows.size(); ++r) {
      if (r == kept / 2 && kept < rows.size()) {
        page_.line("  " + words_.in(kMoreRows, rows.size() - kept));
        r += rows.size() - kept;
      }
      if (replay_.has_dates && rows[r].time && day != logs::date_text(*rows[r].time))
        page_.line("  " + (day = logs::date_text(*rows[r].time)), Ink::dim);
      row(rows[r]);
    }
  }

  void what_if_rows(const std::vector<WhatIf>& rows) {
    std::size_t width = 0;
    for (const WhatIf& one : rows) width = std::max(width, display_width(words_.change(one)));
    for (const WhatIf& one : rows) {
      std::string label = words_.change(one);
      for (const std::string& ending : words_.endings(one))
        page_.wrapped("  " + pad_right(std::exchange(label, ""), width + 2) + ending, width + 4);
    }
  }

  void what_if() {
    if (replay_.what_if.empty() && !replay_.withholds_advice) return;
    page_.title(words_.in(kWhatIfHeading), "");
    paragraph(words_.before_tables());
    for (const WhatIfTable& table : replay_.what_if) {
      paragraph(words_.condition(table));
      what_if_rows(table.rows);
    }
    for (const std::string& note : words_.after_tables()) paragraph(note);
  }

  const Replay& replay_;
  bool has_details_;
  Language language_;
  ReplayWording words_;
  TextPage page_;
};

}  // namespace

std::string replay_text(const Replay& replay, bool has_details, Language language, bool colour) {
  return ReplayText(replay, has_details, language, colour).write();
}

}  // namespace netsplit::incident
