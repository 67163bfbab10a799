// Lays out the answer of `replay` for a terminal.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/costs.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/incident/wording.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kAssumedThat{"Assumed:", "Supuestos:"}, kSideHas{"  {}: {}", "  {}: {}"};

class ReplayText {
 public:
  ReplayText(const Replay& replay, bool has_details, Language language, bool colour)
      : replay_(replay),
        has_details_(has_details),
        language_(language),
        words_(replay, language),
        page_(colour) {}

  std::string write() {
    state();
    opening();
    if (!has_details_) rows(replay_.outline.events);
    block(advice::as_paragraph(words_.remarks(has_details_)));
    for (const TitledList& one : words_.differences()) list(one);
    block(words_.best_settings());
    costs();
    const std::vector<std::string> assumed = config::texts_in(replay_.assumed, language_);
    if (has_details_) {
      timeline();
      what_if();
      list(words_.other_incidents());
      config::add_list(page_, words_.in(config::kAssumedHeading), assumed);
    } else {
      block(
          advice::as_paragraph({words_.last_other_incident(), assumed.empty() ? "" : words_.in(kAssumedThat),
                                advice::as_paragraph(assumed)}));
    }
    return page_.text();
  }

 private:
  void paragraph(const std::string& text, Ink ink = Ink::plain) {
    if (!text.empty()) page_.wrapped(printable(text), 0, ink);
  }
  /// A paragraph after an empty line.
  void block(const std::string& text) {
    if (!text.empty()) page_.line("");
    paragraph(text);
  }
  std::size_t at_most(std::size_t most, std::size_t count) const {
    return has_details_ || count <= most + 1 ? count : most;
  }

  void list(const TitledList& whole) {
    std::vector<std::string> items = whole.items;
    if (const std::size_t count = items.size(), kept = at_most(2, count); kept < count) {
      items.resize(kept);
      items.push_back(words_.in(kMoreRows, count - kept));
    }
    config::add_list(page_, whole.title, items);
  }

  template <class Say>
  void numbered(Say say_of) {
    const std::vector<Explanation>& all = replay_.explanations.all;
    const std::size_t kept = at_most(4, all.size());
    for (std::size_t e = 0; e < kept; ++e) page_.wrapped(fmt::format("  {}. {}", e + 1, say_of(all[e])), 5);
    if (kept < all.size()) page_.line("  " + words_.in(kMoreRows, all.size() - kept));
  }

  void state() {
    const StateText& state = replay_.state_text;
    if (state.headline.empty()) return;
    paragraph(state.headline.in(language_), Ink::bold);
    for (const UserText& cluster : state.clusters) page_.wrapped("  " + printable(cluster.in(language_)), 4);
    paragraph(advice::as_paragraph(config::texts_in(state.notes, language_)));
    page_.line("");
  }

  void costs() {
    const std::string table = advice::costs_text(words_.costs(), has_details_, language_);
    if (table.empty()) return;
    page_.line("");
    page_.line(table.substr(0, table.size() - 1));
  }

  /// The lines prove the facts and the harms, so they come before any explanation.
  void opening() {
    const bool has_ties = replay_.explanations.all.size() > 1;
    for (const UserText& fact : replay_.facts) paragraph(fact.in(language_));
    for (const UserText& harm : replay_.outline.harms) paragraph(harm.in(language_));
    paragraph(words_.finding(), Ink::bold);
    if (has_ties) {
      numbered([&](const Explanation& one) { return words_.explanation(one); });
      paragraph(words_.deciding_log());
      if (replay_.explanations.deciding_log)
        numbered([&](const Explanation& one) { return printable(one.sign.in(language_)); });
    }
    for (const std::string& hint : words_.hints()) paragraph(hint);
    for (const auto& [side, members] : words_.sides()) page_.wrapped(words_.in(kSideHas, side, members), 4);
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

  /// Each day has a line of its own.
  void rows(const std::vector<TimelineRow>& all) {
    std::string day;
    if (!has_details_ && !all.empty()) page_.line("");
    for (const TimelineRow& one : all) {
      if (replay_.has_dates && one.time && day != logs::date_text(*one.time))
        page_.line(
            "  " + (day = logs::date_text(*one.time)) + (replay_.is_utc && !has_details_ ? " UTC" : ""),
            Ink::dim);
      row(one);
    }
  }

  void timeline() {
    if (replay_.timeline.empty()) return;
    page_.title(words_.in(kTimelineHeading), replay_.is_utc ? "UTC" : "");
    rows(replay_.timeline);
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
    if (replay_.what_if.empty()) return;
    page_.title(words_.in(kWhatIfHeading), "");
    for (const WhatIfTable& table : replay_.what_if) {
      if (const std::string condition = words_.condition(table); !condition.empty())
        paragraph(condition + ":");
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
