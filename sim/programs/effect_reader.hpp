#pragma once
// Turns the answer of a program into the effects of a handler.

#include <bitset>
#include <memory>
#include <string>

#include "sim/programs/protocol.hpp"
#include "sim/programs/remote_node.hpp"

namespace netsplit::programs {

struct ProgramNode {
  RemoteNode remote;
  std::shared_ptr<const Values> params;
  Mirror mirror{};
  std::string durable = "{}";
  /// By timer.
  std::bitset<64> is_about_node, is_about_number;
};

/// Carries out the effects of one answer.
struct EffectReader {
  /// Throws CheckFailed or Line::exception. The other functions are its cases.
  void apply(const Line& effect);
  void send(const Line& effect);
  void reply(NodeId client, const Line& effect);
  Effect timer_effect(Effect::Kind kind, const Line& effect);
  void arm(const Line& effect);
  void mark(const Line& effect);
  void set_field(const Line& effect);

  const Declared& declared;
  ProgramNode& node;
  Effects& out;
  FindNode find;
  NodeId self;
  /// For the check: the new values of fields, and the messages.
  Line changed, sent;
};

}  // namespace netsplit::programs
