#pragma once
// The sentences of the advice. The text, the JSON report and the picture share them.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/rule.hpp"

namespace netsplit::advice {

/// A fault that the focus does not handle well.
struct Risk {
  /// Position in Study::faults.
  std::size_t fault = 0;
  double per_year = 0;
  /// A safe row that handles it.
  std::optional<std::size_t> remedy{};
};
/// The worst first.
std::vector<Risk> risks_of(const Advice& advice);

class Wording {
 public:
  /// The advice must outlive the object.
  Wording(const Advice& advice, Language language)
      : advice_(advice), focus_(advice.rows[advice.focus]), language_(language) {}

  /// "Use keep-majority with stable-after = 20s."
  std::string headline() const;
  /// The verdict on the user's present settings. Empty if they have not been run.
  std::string present_verdict() const;
  /// What the winner achieves, or what the cluster needs.
  std::string explanation() const;
  /// Says why the row was not chosen. Empty for the winner.
  std::string objection(std::size_t row) const;
  /// Names the settings in which a row differs from the focus.
  std::string difference(std::size_t row) const;
  /// "all stop", "3 of 9 left".
  std::string ending(const Outcome& outcome) const;
  /// "8 left · 48 s", "all stop · 33 %".
  std::string cell(const Cell& cell) const;
  /// Says how often each row wins under other rates. Empty without a winner.
  std::string firmness() const;
  /// The settings of the discovery that the faults of the kind `restart` speak for.
  std::vector<std::string> discovery_advice() const;
  std::vector<std::string> assumed() const;
  std::vector<std::string> not_tested() const;
  /// "27 faults, 3465 runs."
  std::string effort() const;

  std::string title(std::size_t fault) const {
    return printable(advice_.study.faults[fault].title.in(language_));
  }
  /// With one decimal: "12.2".
  std::string amount(double value) const;
  /// Whole seconds, rounded up or down. "-" for nothing.
  static std::string at_most(std::optional<double> seconds);
  static std::string at_least(std::optional<double> seconds);
  template <class... A>
  std::string operator()(const Text& text, const A&... arguments) const {
    return format(language_, text, arguments...);
  }

 private:
  std::string setting(const Candidate& candidate) const;
  std::string achievements() const;
  std::string needs() const;
  std::string shown_by(const Evidence& evidence) const;

  const Advice& advice_;
  const Assessment& focus_;
  Language language_;
};

/// Returns the answer for results of version 0.1.0 that ran the fixed splits of a cluster. They lack what
/// the rule needs. Nothing for any other batch.
std::optional<UserText> answer_to_former_splits(const batch::Prepared& prepared);

}  // namespace netsplit::advice
