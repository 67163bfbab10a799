#pragma once
// The reason of a mark in words: what its author gives, what its declaration says, or what the story knows.
// because_of(), in story/why.hpp, is the short form that stands beside a mark.

#include "sim/base/text.hpp"
#include "sim/story/story.hpp"

namespace netsplit {

struct ReasonWords {
  /// Empty if no reason is known.
  UserText text;
  /// It goes behind "because"; else behind a colon.
  bool is_clause = false;
};

enum class Length : std::uint8_t {
  whole,    ///< in a sentence of `why`: with the time at which a message was sent
  brief,    ///< beside a mark: without that time
  of_many,  ///< the same beside marks of several nodes: it names no pair of them
};

/// What the story knows of a mark's reason.
ReasonWords reason_words(const ToldMark& mark, const Story& story, const Blueprint& blueprint,
                         Length length = Length::whole);

/// "a steps down, because a received a later epoch". What happened "meanwhile" or "before" caused nothing: it
/// stands behind a semicolon.
UserText with_reason(const UserText& says, const UserText& because);

/// The reason with "it" for its subject, if that is the subject of the mark's sentence too.
UserText with_pronoun(const UserText& reason, const ToldMark& mark, const Blueprint& blueprint);

/// "a received the message “state” from c, sent at 90.04 s".
UserText heard_text(NodeId node, const SentMessage& message, const Blueprint& blueprint);

}  // namespace netsplit
