#pragma once
// Describes the reason for a mark. The reason comes from the protocol's code, the mark's declaration or the
// story. because_of(), in sim/causes/why.hpp, returns the short form that is shown beside a mark.

#include "sim/base/text.hpp"
#include "sim/story/story.hpp"

namespace netsplit {

struct ReasonWords {
  /// Empty if no reason is known.
  UserText text;
  /// True if the text follows "because", false if it follows a colon.
  bool is_clause = false;
};

enum class Length : std::uint8_t {
  whole,    ///< in a sentence of `why`: with the time at which a message was sent
  brief,    ///< beside a mark: without that time
  of_many,  ///< like `brief`, for marks of several nodes: names no pair of nodes
};

/// Describes the reason that the story recorded for a mark.
ReasonWords reason_words(const ToldMark& mark, const Story& story, const Blueprint& blueprint,
                         Length length = Length::whole);

/// The rule that the mark's author gives or declares. May be empty.
UserText rule_of(const ToldMark& mark, const Blueprint& blueprint);

/// The mark's sentence with its rule, if it has one.
UserText with_rule(const ToldMark& mark, const Blueprint& blueprint);

/// Joins a sentence and its reason: "a steps down, because a received a later epoch". A reason that starts
/// with "meanwhile" or "before" is not a cause, so it follows a semicolon.
UserText with_reason(const UserText& says, const UserText& because);

/// Replaces the reason's subject with "it" if the mark's sentence has the same subject.
UserText with_pronoun(const UserText& reason, const ToldMark& mark, const Blueprint& blueprint);

/// "a received the message “state” from c, sent at 90.04 s".
UserText heard_text(NodeId node, const SentMessage& message, const Blueprint& blueprint);

/// A node other than `but` that the fault had stopped at the time of the mark. A node that the mark names
/// comes first. Null if there is none.
const Trouble* named_trouble(const ToldMark& mark, FaultId fault, const Story& story,
                             const Blueprint& blueprint, NodeId but);

}  // namespace netsplit
