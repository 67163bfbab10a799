#include "sim/programs/effect_reader.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "sim/base/because.hpp"
#include "sim/base/lane.hpp"
#include "sim/programs/stacking.hpp"

namespace netsplit::programs {
namespace {

constexpr Text kUndeclared{"{} is not declared. Add it to the program's {}: [{}]",
                           "falta declarar {}. Añádalo a «{}» en el programa: [{}]"};
constexpr Text kUnknownEffect{"there is no effect {}", "no existe el efecto {}"};
constexpr Text kBadTime{
    "{} is not a valid time. Write a text such as \"2s\", or nanoseconds from 0 on",
    "{} no es un tiempo válido. Escriba un texto como \"2s\", o nanosegundos a partir de 0"};
constexpr Text kTinyPeriod{
    "a timer has a period of {0} ns. Numbers are nanoseconds: write \"{0}ms\" or \"{0}s\"",
    "un temporizador tiene un periodo de {0} ns. Los números son nanosegundos: escriba \"{0}ms\" o \"{0}s\""};
constexpr Text kTinyDelay{
    "a timer has a delay of {0} ns, which is less than 1 ms. Numbers are nanoseconds: write a text such as \"300ms\" or \"3s\".",
    "un temporizador tiene un plazo de {0} ns, que es menos de 1 ms. Los números son nanosegundos: escriba un texto como \"300ms\" o \"3s\"."};
constexpr Text kBadSubject{
    "the timer {} must always be about a node, or always about a whole number from 0 on. Here it is about {}",
    "el temporizador {} debe referirse siempre a un nodo, o siempre a un entero a partir de 0. Aquí se refiere a {}"};
constexpr Text kMarkFields{"the mark {} needs exactly its declared fields, but it has {}",
                           "la marca {} necesita exactamente los campos declarados, pero tiene {}"};
constexpr Text kBadBody{"the body of a message must be an object, not {}",
                        "el cuerpo de un mensaje debe ser un objeto, no {}"};
constexpr Text kSuspectsStranger{"suspects may contain only other nodes that run this protocol",
                                 "suspects solo puede contener otros nodos que ejecuten este protocolo"};
constexpr Text kNoReply{"{} is a client, and {} is no reply. The replies are: {}",
                        "{} es un cliente y {} no es una respuesta. Las respuestas son: {}"};

/// A smaller number was probably meant as seconds or milliseconds. Such a period is refused, and such a delay
/// gets a warning. Unit: nanoseconds.
constexpr std::int64_t kShortestPeriod = 10'000, kShortestDelay = 1'000'000;

std::uint8_t position_of(const Line& name, const std::vector<std::string>& names, const char* list) {
  const auto found = std::ranges::find(names, name.get_ref<const std::string&>());
  if (found == names.end())
    reject(kUndeclared, excerpt(name.dump()), list, fmt::format("{}", fmt::join(names, ", ")));
  return static_cast<std::uint8_t>(found - names.begin());
}

std::int64_t nanoseconds_from(const Line& time) {
  constexpr std::int64_t kLongest = 1'000'000'000'000'000'000;
  const auto value = number_from(FieldType::duration, time);
  if (!value || *value < 0 || *value > kLongest) reject(kBadTime, excerpt(time.dump()));
  return *value;
}

}  // namespace

void EffectReader::apply(const Line& effect) {
  const auto& verb = effect[0].get_ref<const std::string&>();
  if (verb == "send") send(effect);
  else if (verb == "arm") arm(effect);
  else if (verb == "disarm") out.add(timer_effect(Effect::Kind::disarm, effect));
  else if (verb == "mark") mark(effect);
  else if (verb == "field") set_field(effect);
  else if (verb == "durable") node.durable = effect.at(1).dump();
  else if (verb == "missing")
    out.add({.kind = Effect::Kind::missing,
             .node = node_from(effect.at(1), find),
             .a = effect.at(2) < 0 ? 0 : nanoseconds_from(effect[2])});
  else reject(kUnknownEffect, shown(verb));
}

void EffectReader::send(const Line& effect) {
  if (!effect.at(3).is_object()) reject(kBadBody, excerpt(effect[3].dump()));
  const NodeId to = node_from(effect[1], find);
  if (declared.check_sees_messages) sent.push_back(Line::array({effect[1], effect[2], effect[3]}));
  if (declared.service != nullptr &&
      (!(to == self || contains(node.mirror.others, to)) ||
       !std::ranges::contains(declared.messages, effect[2].get<std::string>())))
    return reply(to, effect);
  const Lane lane = declared.has_ordered_channels ? Lane("program") : Lane{};
  const std::string body = effect[3].dump();
  out.add({.kind = Effect::Kind::send,
           .index = position_of(effect[2], declared.messages, "messages"),
           .body = out.store(body),
           .node = to,
           .a = std::ssize(body),
           .b = static_cast<std::int64_t>(lane.second_word()),
           .about = lane.none() ? About{} : About{lane.first_word()}});
}

void EffectReader::reply(NodeId client, const Line& effect) {
  std::vector<std::string_view> names;
  for (const ClientService::Reply& kind : declared.service->replies) {
    names.push_back(kind.name);
    if (kind.name != effect[2].get_ref<const std::string&>()) continue;
    Effect answer = kind.store(effect[3], find, out);
    answer.index = static_cast<std::uint8_t>(kind.index);
    // The program's own port comes first.
    answer.slot = static_cast<std::uint16_t>(1 + declared.service->serves.size() + kind.port);
    answer.node = client;
    return out.add(answer);
  }
  if (client == self || contains(node.mirror.others, client))
    position_of(effect[2], declared.messages, "messages");
  reject(kNoReply, effect[1].dump(), excerpt(effect[2].dump()), fmt::format("{}", fmt::join(names, ", ")));
}

Effect EffectReader::timer_effect(Effect::Kind kind, const Line& effect) {
  Effect timer{.kind = kind, .index = position_of(effect.at(1), declared.timers, "timers")};
  const Line& about = effect.at(2);
  if (about.is_null()) return timer;
  (about.is_string() ? node.is_about_node : node.is_about_number).set(timer.index);
  if (about.is_string()) timer.about = node_from(about, find);
  if (about.is_number_unsigned()) timer.about = About{about.get<std::uint64_t>()};
  if (timer.about.none() || (node.is_about_node & node.is_about_number).any())
    reject(kBadSubject, declared.timers[timer.index], excerpt(about.dump()));
  return timer;
}

void EffectReader::arm(const Line& effect) {
  Effect timer = timer_effect(Effect::Kind::arm, effect);
  timer.a = nanoseconds_from(effect.at(3));
  timer.b = nanoseconds_from(effect.at(4));
  if (timer.b > 0 && timer.b < kShortestPeriod && effect[4].is_number())
    reject(kTinyPeriod, effect[4].dump());
  if (timer.a > 0 && timer.a < kShortestDelay && effect[3].is_number()) {
    const auto lock = lock_programs();
    declared.program->warn(kTinyDelay, {effect[3].dump(), effect[3].dump()});
  }
  node.mirror.timer_lengths.resize(declared.timers.size());
  node.mirror.timer_lengths[timer.index] = Duration{std::max(timer.a, timer.b)};
  out.add(timer);
}

void EffectReader::mark(const Line& effect) {
  const std::uint8_t index = position_of(effect.at(1), declared.mark_names, "marks");
  const Line& given = effect.at(2);
  Values values;
  for (const FieldInfo& field : declared.marks[index].fields)
    if (given.contains(field.name)) values.push_back(value_from(field, given[field.name], find));
  if (values.size() != given.size() || values.size() != declared.marks[index].fields.size())
    reject(kMarkFields, declared.mark_names[index], excerpt(given.dump()));
  Effect made{.kind = Effect::Kind::mark,
              .index = index,
              .body = out.store(values),
              .about = About{out.new_mark().value}};
  if (effect.size() > 3 && !effect[3].is_null()) {
    made.slot = 1;
    made.a = out.store(Because{user_text(effect[3])}).value;
  }
  out.add(made);
}

void EffectReader::set_field(const Line& effect) {
  const std::size_t position = position_of(effect.at(1), declared.field_names, "fields");
  const FieldInfo& field = declared.fields.fields[position];
  const Value before =
      std::exchange(node.mirror.fields[position],
                    observed_value(field, declared.fields.read(position, effect.at(2), find)));
  if (declared.check) changed[field.name] = effect[2];
  if (position == declared.leading && before != node.mirror.fields[position])
    announce_leading(node.mirror.fields[position].is_true(), out);
  if (position != declared.suspects) return;
  const NodeSet& now = node.mirror.fields[position].nodes;
  if (!set_difference(now, node.mirror.others).empty()) reject(kSuspectsStranger);
  for (const NodeId peer : set_difference(now, before.nodes))
    out.add({.kind = Effect::Kind::indicate, .index = 0, .body = out.store(Suspect{peer}), .node = peer});
  for (const NodeId peer : set_difference(before.nodes, now))
    out.add({.kind = Effect::Kind::indicate, .index = 1, .body = out.store(Restore{peer})});
}

}  // namespace netsplit::programs
