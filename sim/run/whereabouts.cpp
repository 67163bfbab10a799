#include "sim/run/whereabouts.hpp"

#include <cxxabi.h>
#include <fmt/format.h>

#include <cstdlib>
#include <exception>
#include <memory>
#include <new>
#include <string>
#include <typeinfo>

#include "sim/base/invariant.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {
namespace {

// Signal handlers have nobody to ask but this.
thread_local Running here;

std::string_view handler_of(Call::Kind kind) {
  switch (kind) {
    case Call::Kind::start: return "on_start";
    case Call::Kind::message: return "on_message";
    case Call::Kind::timer: return "on_timer";
    case Call::Kind::indication: return "on_indication";
    case Call::Kind::request: return "on_request";
    case Call::Kind::command: return "on_command";
    case Call::Kind::configured: return "on_configured";
    case Call::Kind::broken: return "on_broken";
    case Call::Kind::leave: return "on_leave";
    case Call::Kind::stop: return "on_stop";
    case Call::Kind::process_ended: return "on_process_ended";
    case Call::Kind::connection: return "on_connected, on_ended or on_room";
  }
  return "";
}

/// The message, timer … that a handler is called with; empty if it is called with none.
std::string_view subject_of(const Busy& busy, const Blueprint& blueprint) {
  const ProtocolInfo& protocol = *blueprint.protocols[busy.layer.index()];
  const auto at = [&](const std::vector<std::string>& names) {
    return busy.index < names.size() ? std::string_view(names[busy.index]) : std::string_view();
  };
  switch (busy.kind) {
    case Call::Kind::message: {
      const Record record{.kind = RecordKind::delivered, .index = busy.index, .layer = busy.layer};
      const MessageInfo* const message = message_of(record, blueprint).message;
      return message == nullptr ? std::string_view() : std::string_view(message->name);
    }
    case Call::Kind::timer: return at(protocol.timers);
    case Call::Kind::indication: return at(protocol.heard);
    case Call::Kind::request: return at(protocol.handled);
    case Call::Kind::command:
      return busy.index < protocol.commands.size() ? std::string_view(protocol.commands[busy.index].name)
                                                   : std::string_view();
    case Call::Kind::start:
    case Call::Kind::configured:
    case Call::Kind::broken:
    case Call::Kind::connection:
    case Call::Kind::leave:
    case Call::Kind::process_ended:
    case Call::Kind::stop: return {};
  }
  return {};
}

std::string name_of(const std::type_info* type) {
  if (type == nullptr) return "?";
  int status = 0;
  const std::unique_ptr<char, decltype(&std::free)> name(
      abi::__cxa_demangle(type->name(), nullptr, nullptr, &status), &std::free);
  return status == 0 ? name.get() : type->name();
}

}  // namespace

Whereabouts whereabouts(const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  const Busy& busy = simulation.busy();
  Whereabouts at;
  at.time = simulation.now();
  at.events = simulation.counters().events;
  at.seed = blueprint.seed;
  if (busy.node.index() < blueprint.scenario.node_names.size()) at.node.add(blueprint.node_name(busy.node));
  if (busy == kReadingFields) at.code.add("observe");
  else if (!busy.with_handler()) at.code.add("netsplit");
  if (!busy.with_handler()) return at;
  at.code.add(blueprint.protocols[busy.layer.index()]->name).add(".").add(handler_of(busy.kind));
  const std::string_view subject = subject_of(busy, blueprint);
  if (!subject.empty()) at.code.add("(").add(subject).add(")");
  return at;
}

const Running& running() { return here; }

RunningHere::RunningHere(const Simulation& simulation) : before_(here.simulation) {
  here.simulation = &simulation;
  ++here.times;
}

RunningHere::~RunningHere() { here.simulation = before_; }

void fail_by_exception() {
  try {
    throw;
  } catch (const CheckFailed&) {
    throw;
  } catch (const std::exception& error) {
    // No memory is left: that is the machine's limit, not the code's fault. A size that no machine has is a
    // fault: std::length_error, std::bad_array_new_length.
    if (typeid(error) == typeid(std::bad_alloc)) throw;
    throw CheckFailed(fmt::format("throw {}: {}", name_of(&typeid(error)), error.what()));
  } catch (...) {
    throw CheckFailed("throw " + name_of(abi::__cxa_current_exception_type()));
  }
}

}  // namespace netsplit
