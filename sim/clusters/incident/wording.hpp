#pragma once
// The sentences that the text and the page of `replay` share.

#include <string>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/clusters/incident/replay.hpp"

namespace netsplit::incident {

inline constexpr Text kTimelineHeading{"Timeline", "Cronología"}, kInferred{"(inferred)", "(deducido)"},
    kMoreRows{"… {} more (--details)", "… {} más (--details)"};
inline constexpr Text kWhatIfHeading{"The same faults with other settings",
                                     "Los mismos fallos con otros ajustes"};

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

  std::string finding() const;
  /// Which log would decide between the explanations.
  std::string deciding_log() const;
  /// How well the best explanation fits, and what remains open.
  std::vector<std::string> remarks() const;
  /// Where the best run and the logs differ.
  std::vector<TitledList> differences() const;
  TitledList other_incidents() const;

  /// "If it lasted:". Empty for a table without a condition.
  std::string condition(const WhatIfTable& table) const;
  std::string change(const WhatIf& row) const;
  std::vector<std::string> endings(const WhatIf& row) const;
  /// The paragraph before the tables, which may be empty, and those after them.
  std::string before_tables() const;
  std::vector<std::string> after_tables() const;

 private:
  std::string end_of(const Span& cut) const;
  std::string ending(const Outcome& outcome) const;

  const Replay& replay_;
  Language language_;
};

}  // namespace netsplit::incident
