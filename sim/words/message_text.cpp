#include "sim/words/message_text.hpp"

#include <fmt/format.h>

#include "sim/base/say.hpp"
#include "sim/base/shown_name.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit {
namespace {

constexpr Text kTheMessage{"the message “{}”", "el mensaje «{}»"};
constexpr Text kSomeMessage{"a message", "un mensaje"};
constexpr Text kSoManyMessages{"{0} “{1}” {0:message|messages}", "{0} {0:mensaje|mensajes} «{1}»"};

/// Null if no protocol of the run has such a port.
const MessageInfo* message_at(PortId port, std::uint8_t index, const Blueprint& blueprint) {
  if (port.index() >= blueprint.wiring->ports.size()) return nullptr;
  const std::string& wanted = blueprint.wiring->ports[port.index()];
  for (const auto& protocol : blueprint.protocols)
    for (const auto* ports : {&protocol->serves, &protocol->calls})
      for (const PortInfo& p : *ports)
        if (p.name == wanted && index < p.messages.size()) return &p.messages[index];
  return nullptr;
}

SpanishNoun noun_of(PortId port, std::uint8_t index, const Blueprint& blueprint) {
  const MessageInfo* message = message_at(port, index, blueprint);
  return SpanishNoun(message == nullptr ? std::string_view() : message->spanish);
}

}  // namespace

std::string name_of_message(PortId port, std::uint8_t index, const Blueprint& blueprint) {
  if (const MessageInfo* message = message_at(port, index, blueprint)) return message->name;
  return port.index() < blueprint.wiring->ports.size() ? blueprint.wiring->ports[port.index()] : "message";
}

bool is_answer(PortId port, std::uint8_t index, const Blueprint& blueprint) {
  const MessageInfo* message = message_at(port, index, blueprint);
  return message != nullptr && !message->answers.empty();
}

UserText one_message(PortId port, std::uint8_t index, const Blueprint& blueprint) {
  if (const MessageInfo* message = message_at(port, index, blueprint)) return one_message(message);
  return say(kTheMessage, name_of_message(port, index, blueprint));
}

UserText one_message(const MessageInfo* message) {
  if (message == nullptr) return say(kSomeMessage);
  const UserText plain = say(kTheMessage, message->name);
  const SpanishNoun noun(message->spanish);
  return {plain.en, noun.one.empty() ? plain.es : std::string(noun.one)};
}

UserText so_many_messages(std::uint64_t count, PortId port, std::uint8_t index, const Blueprint& blueprint) {
  UserText plain = say(kSoManyMessages, count, name_of_message(port, index, blueprint));
  const SpanishNoun noun = noun_of(port, index, blueprint);
  if (noun.one.empty()) return plain;
  return {plain.en, fmt::format("{} {}", count, count == 1 ? noun.name : noun.many)};
}

int gender_of_messages(PortId port, std::uint8_t index, const Blueprint& blueprint) {
  return noun_of(port, index, blueprint).is_feminine ? 1 : 2;
}

}  // namespace netsplit
