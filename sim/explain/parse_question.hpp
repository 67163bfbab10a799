#pragma once
// Finds the subject of a text that a user gave to `why`: a name, a number, a subject's key, or a line copied
// from a report, an explanation or a trace. This is the only code that recognises printed lines.

#include <optional>
#include <string>

#include "sim/causes/why_record.hpp"
#include "sim/explain/explainer.hpp"

namespace netsplit {

class SubjectSearch {
 public:
  /// Watches the explainer's run, which must not have begun. Throws BadInput if no run could match the text.
  SubjectSearch(std::string text, Explainer& explainer);
  SubjectSearch(const SubjectSearch&) = delete;
  SubjectSearch& operator=(const SubjectSearch&) = delete;

  /// Whether the text is a line of a trace that the run has not reached.
  bool awaits_record() const;
  /// Requires that the run is over. Throws BadInput, with names to choose from, if nothing matches.
  WhySubject result() const;
  /// For a text such as "1.4", result() is the expectation, and this returns the subject of that line of its
  /// answer. Throws BadInput if the answer has no such line.
  bool names_a_line() const { return line_.has_value(); }
  WhySubject line_of(const Explanation& answer) const;

 private:
  std::string text_;
  const Explainer& explainer_;
  /// Set if the scenario alone identifies the subject.
  std::optional<WhySubject> known_;
  std::optional<std::size_t> line_;
  std::optional<RecordTrail> trail_;
};

/// The mark or the fault of a record, if it has one. Their explanations include the runs without each fault.
/// Otherwise the record itself.
WhySubject subject_of_record(const Record& record, const Story& story);

}  // namespace netsplit
