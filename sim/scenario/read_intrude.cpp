// The step of an intruder: what it does, where, to which messages.

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/parts.hpp"
#include "sim/scenario/verbs.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace netsplit {
namespace {

constexpr Text kIntrudeChangesNothing{"{} cannot change a field: only alter and forge can",
                                      "{} no puede cambiar un campo: solo pueden alter y forge"};
constexpr Text kIntrudeWhoseField{"\"field\" needs \"message\", the message that has the field",
                                  "\"field\" necesita \"message\", el mensaje que tiene el campo"};
constexpr Text kIntrudeValueOfWhat{"\"to\" needs \"field\", the field that gets this value",
                                   "\"to\" necesita \"field\", el campo que recibe ese valor"};
constexpr Text kIntrudeUnknownMessage{"there is no message {}", "no hay ningún mensaje {}"};
constexpr Text kIntrudeUnknownField{"this message has no field {}", "este mensaje no tiene el campo {}"};
constexpr Text kIntrudeSendsNothing{"{} has no \"lag\": only replay and forge send a message later",
                                    "{} no admite \"lag\": solo replay y forge envían un mensaje más tarde"};

/// Which message, which of its fields, and what to write there.
void read_target(const StepReading& at, verbs::Intrude& intrude) {
  Reading& reading = at.reading;
  const auto message = at.step.find("message"), field = at.step.find("field"), to = at.step.find("to");
  const bool changes = intrude.kind == Intrusion::alter || intrude.kind == Intrusion::forge;
  if (field && !changes) return reading.error(*field, say(kIntrudeChangesNothing, at.value->text()));
  if (field && !message) return reading.error(*field, say(kIntrudeWhoseField));
  if (to && !field) return reading.error(*to, say(kIntrudeValueOfWhat));
  if (!message || !reading.stacks_known) return;
  const auto name = reading.read_text(*message);
  if (!name) return;
  intrude.message = *name;
  std::vector<std::string> known;
  std::vector<const MessageInfo*> infos = served_messages(reading.scenario);
  known.reserve(infos.size());
  for (const MessageInfo* info : infos) known.push_back(info->name);
  std::erase_if(infos, [&](const MessageInfo* info) { return info->name != *name; });
  if (infos.empty()) return reading.unknown(*message, kIntrudeUnknownMessage, *name, known);
  const auto field_name = field ? reading.read_text(*field) : std::nullopt;
  if (!field_name) return;
  intrude.field = *field_name;
  std::vector<std::string> fields;
  for (const MessageInfo* info : infos) {
    for (const FieldInfo& f : info->fields) {
      fields.push_back(f.name);
      if (f.name != *field_name) continue;
      if (to) intrude.value = reading.read_field(*to, f);
      return;
    }
  }
  reading.unknown(*field, kIntrudeUnknownField, *field_name, fields);
}

}  // namespace

std::vector<const MessageInfo*> served_messages(const Scenario& scenario) {
  std::vector<const MessageInfo*> found;
  for (const Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack) {
      if (entry.protocol == nullptr) continue;
      for (const PortInfo& port : entry.protocol->serves)
        for (const MessageInfo& message : port.messages) found.push_back(&message);
    }
  return found;
}

std::optional<Verb> read_intrude(const StepReading& at) {
  Reading& reading = at.reading;
  const auto kind = reading.read_word(at.value, words_of(KeyKind::intrusion));
  const auto by = at.step.find("by"), on = at.step.find("on"), chance = at.step.find("chance"),
             lag = at.step.find("lag");
  verbs::Intrude intrude;
  intrude.kind = static_cast<Intrusion>(kind.value_or(0));
  const auto node = by ? reading.read_node(*by) : std::nullopt;
  auto pairs = on ? reading.read_links(*on) : std::nullopt;
  if (chance) intrude.chance = reading.read_probability(*chance).value_or(intrude.chance);
  if (lag) intrude.lag = reading.read_law(*lag).value_or(intrude.lag);
  if (!kind) return {};
  const bool sends = intrude.kind == Intrusion::replay || intrude.kind == Intrusion::forge;
  if (lag && !sends) reading.error(*lag, say(kIntrudeSendsNothing, at.value->text()));
  read_target(at, intrude);
  if (!node || !pairs) return {};
  intrude.by = *node;
  intrude.pairs = std::move(*pairs);
  return intrude;
}

}  // namespace netsplit
