#pragma once
// Connects programs to the service consensus. A state machine uses it, and a replicated log provides it.

#include <map>
#include <string>

#include "sim/base/shared.hpp"
#include "sim/node/population.hpp"
#include "sim/programs/values.hpp"
#include "sim/protocols/services/consensus.hpp"

namespace netsplit::programs {

/// The parameter that netsplit adds to a program that provides consensus.
inline constexpr const char* kVotersParameter = "voters";

/// The commands and snapshots of one run, as JSON. The service carries only numbers, so it gets their hashes.
class Payloads {
 public:
  consensus::Command add_command(const std::string& text, NodeId proposer);
  /// The image is as large as the text.
  consensus::Image add_snapshot(const std::string& text);
  /// Nothing if no state machine has made this text.
  std::optional<consensus::Command> command(const std::string& text) const;
  std::optional<consensus::Image> snapshot(const std::string& text) const;
  /// Both require that this object, or its original, has made the argument.
  const std::string& text_of(const consensus::Command& command) const;
  const std::string& text_of(const consensus::Image& image) const;

 private:
  using Texts = std::map<std::uint64_t, std::string>;
  Shared<Texts> commands_, snapshots_;
};

void declare_state_machine(ProtocolInfo& info);
void declare_replicated_log(ProtocolInfo& info);

/// Return the keys of the event for an indication from below, and for a request from above. Empty if programs
/// do not get it.
std::string state_machine_keys(const Call& indication, const Payloads& payloads);
std::string replicated_log_keys(const Call& request, const Payloads& payloads);

/// Carry out an effect of that layer in answer to the call. False if it has no such effect. Throw
/// CheckFailed.
bool add_state_machine_effect(const Line& effect, const Call& call, const Frame& frame, Payloads& payloads);
bool add_replicated_log_effect(const Line& effect, const Frame& frame, const Payloads& payloads);

/// Tells the state machine that the field `leading` of the log has changed.
void announce_leading(bool is_leading, Effects& out);

/// The payloads of a run. Null if it has no program.
const Payloads* payloads_of(const Stacks& stacks);

}  // namespace netsplit::programs
