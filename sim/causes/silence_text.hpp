#pragma once
// Words for what never came: how many messages of which kind, and what became of them.

#include "sim/base/text.hpp"
#include "sim/story/absence.hpp"

namespace netsplit {

class Story;
struct Blueprint;
struct Trouble;

/// "2 were lost on the link"; "b was down"; "16 “grant” messages were dropped by «cut»" or, where the words
/// before it tell already how many messages of which kind were missing, "all dropped by «cut»".
UserText silence_in_brief(const Absence& absence, const Story& story, const Blueprint& blueprint,
                          bool is_counted);

/// The same at length.
struct SilenceAccount {
  /// Goes behind a "because": "3 “beat” messages from a to c did not arrive".
  UserText what;
  /// "all of them were dropped by «cut», which was active from 30 s to 90 s"; empty if `what` tells it all.
  UserText fates;
  /// `what`, for one kind of message only.
  UserText brief;
  /// What took most of them, or kNoFault.
  FaultId fault = kNoFault;
  /// What the silent node heard of the other one meanwhile; may be empty.
  UserText meanwhile;
  /// Null unless it explains the silence.
  const Trouble* trouble = nullptr;
};
SilenceAccount silence_account(const Absence& absence, const Story& story, const Blueprint& blueprint);

/// What became of one message that did not arrive: "lost on the link"; in
/// Spanish with its verb, "se perdió en el enlace".
UserText fate_of(const SentMessage& message, const Story& story, const Blueprint& blueprint);

/// "b was down", "b was paused".
UserText words_of(const Trouble& trouble, const Blueprint& blueprint);

}  // namespace netsplit
