#pragma once
// Describes messages that did not arrive: their number, their kind and what happened to them.

#include <span>

#include "sim/base/text.hpp"
#include "sim/story/absence.hpp"

namespace netsplit {

class Story;
struct RetransmissionWait;
struct Blueprint;
struct Trouble;

/// Examples: "2 were lost on the link", "b was down", "16 “grant” messages were dropped by «cut»".
/// `is_counted` means that the preceding text already gives the number and kind: "all dropped by «cut»".
UserText silence_in_brief(const Absence& absence, const Story& story, const Blueprint& blueprint,
                          bool is_counted);

/// The long form of silence_in_brief().
struct SilenceAccount {
  /// Follows "because": "3 “beat” messages from a to c did not arrive".
  UserText what;
  /// "all of them were dropped by «cut», which was active from 30 s to 90 s". Empty if `what` is enough.
  UserText fates;
  /// `what`, for one kind of message only.
  UserText brief;
  /// The fault that stopped most of the messages, or kNoFault.
  FaultId fault = kNoFault;
  /// Null unless it explains the silence.
  const Trouble* trouble = nullptr;
};
SilenceAccount silence_account(const Absence& absence, const Story& story, const Blueprint& blueprint);

/// Describes what happened to one message that did not arrive: "lost on the link". The Spanish text includes
/// the verb: "se perdió en el enlace".
UserText fate_of(const SentMessage& message, const Story& story, const Blueprint& blueprint);

/// "the connection from a to c waits for its next retransmission, until 67 s". Empty if there is none.
UserText backoff_text(std::span<const RetransmissionWait> backoffs, const Blueprint& blueprint);
/// The same for the connections that still waited when the fault ended at that time.
UserText backoff_text(FaultId fault, SimTime end, const Story& story, const Blueprint& blueprint);

/// "b was down", "b was paused".
UserText words_of(const Trouble& trouble, const Blueprint& blueprint);

}  // namespace netsplit
