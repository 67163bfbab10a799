#pragma once
// The sentences that the text and the page of `replay` share.

#include <string>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/page.hpp"
#include "sim/clusters/incident/replay.hpp"

namespace netsplit::incident {

inline constexpr Text kTimelineHeading{"Timeline", "Cronología"}, kInferred{"(inferred)", "(deducido)"},
    kMoreRows{"… {} more", "… {} más"};
inline constexpr Text kWhatIfHeading{"The same faults with other settings",
                                     "Los mismos fallos con otros ajustes"};

inline constexpr Text kTheSettings{"the settings", "los ajustes"};

struct TitledList {
  std::string title;
  std::vector<std::string> items{};
};

class ReplayWording {
 public:
  /// The replay must outlive it.
  ReplayWording(const Replay& replay, Language language) : replay_(replay), language_(language) {}

  template <class... A>
  std::string in(const Text& text, const A&... arguments) const {
    return printable(format(language_, text, arguments...));
  }

  /// The sentence that several faults fit.
  const Text& ties_heading() const;
  /// What failed. It names the sides of the outline.
  std::string finding() const;
  /// An explanation, with those sides.
  std::string explanation(const Explanation& one) const;
  /// Each side with its members.
  std::vector<std::pair<std::string, std::string>> sides() const;
  /// Which log would decide between the explanations.
  std::string deciding_log() const;
  /// Where to look for the cause. Without an explanation: what the logs lack.
  std::vector<std::string> hints() const;
  /// How well the best explanation fits, and what remains open.
  std::vector<std::string> remarks(bool is_whole) const;
  /// The best other setting under each condition. May be empty.
  std::string best_settings() const;
  /// The table of that change in other faults. May be empty.
  std::vector<advice::Page::CostGroup> costs() const;
  /// Where the best run and the logs differ.
  std::vector<TitledList> differences() const;
  TitledList other_incidents() const;
  /// The same as a sentence. Empty if there is none.
  std::string last_other_incident() const;

  /// "If it lasted". Empty for a table without a condition.
  std::string condition(const WhatIfTable& table) const;
  std::string change(const WhatIf& row) const;
  std::vector<std::string> endings(const WhatIf& row) const;
  /// The paragraphs below the tables.
  std::vector<std::string> after_tables() const;

 private:
  std::string end_of(const Span& cut, bool is_whole) const;
  std::string agreement(const Fit& fit) const;
  std::string start_of(const Period& other) const;
  /// Says why there is no table, or that the end is unknown. May be empty.
  std::string before_tables() const;
  std::string review_hint() const;
  /// The operator must end a split before any setting matters.
  bool must_merge_first() const;
  /// A clause about the best change in a table.
  std::string effect_in(const WhatIfTable& table) const;
  std::string advised_change(const BetterChange& better) const;
  UserText noted(const Text& text, Field field) const { return replay_.names.noted(say(text), field); }
  std::string ending(const Outcome& outcome) const;

  const Replay& replay_;
  Language language_;
};

}  // namespace netsplit::incident
