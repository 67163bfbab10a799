#pragma once
// What a bookmark may ask of whoever watches, and the claims by which a run finds the right answer.

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/base/units.hpp"
#include "sim/check/expectation_spec.hpp"

namespace netsplit {

/// Identifies a question or an option in stored answers.
struct QuestionId {
  /// The key `id`. May be empty.
  std::string written{};
  /// A hash of the claims, so it does not depend on wording or order.
  std::string derived{};

  const std::string& text() const { return written.empty() ? derived : written; }
  /// Also accepts answers from before the key was added.
  bool matches(std::string_view id) const { return !id.empty() && (id == written || id == derived); }
};

struct Question {
  /// An answer to choose. The right one is the only one whose claim holds at its time.
  struct Option {
    UserText says;
    /// From the beginning of the run.
    Duration at{0};
    ExpectationSpec::Source that;
    QuestionId id{};
  };
  /// The value of a metric at the end of the run.
  struct Number {
    ExpectationSpec::Source metric;
    /// How far an answer may be off: a share of the value. Range [0, 1].
    Probability within{0};
  };
  /// The only node that has this flag on at the time of the bookmark.
  struct Node {
    ExpectationSpec::Source flag;
  };

  UserText text;
  std::variant<std::vector<Option>, Number, Node> answer;
  std::int64_t points = 1;
  QuestionId id{};
};

/// What stands before the flag in the claim that finds a node.
inline constexpr std::string_view kTheOneNode = "exactly 1 of all: ";

/// The claims that a judge looks at to find the answer: one for each option, else a single one. `asked`: the
/// time of the bookmark; `length`: that of the run.
std::vector<ExpectationSpec> claims_of(const Question& question, Duration asked, Duration length);

}  // namespace netsplit
