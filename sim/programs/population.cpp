// Turns each handler call into an event for the program, and its answer into effects.

#include <fmt/ranges.h>

#include <algorithm>
#include <bitset>

#include "sim/base/because.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/lane.hpp"
#include "sim/base/random.hpp"
#include "sim/node/stack.hpp"
#include "sim/programs/check.hpp"
#include "sim/programs/protocol.hpp"
#include "sim/programs/remote_node.hpp"
#include "sim/programs/stacking.hpp"
#include "sim/scenario/json.hpp"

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
constexpr Text kUnserved{"a client sends {}, but the program has no handler for that message.",
                         "un cliente envía {}, pero el programa no tiene manejador para ese mensaje."};
constexpr Text kShippedAbove{"only a program can use the consensus of a program, and {} is none",
                             "solo un programa puede usar el consensus de otro programa, y {} no lo es"};
constexpr Text kNoVoter{"the parameter voters must name this node, and only nodes with its protocol",
                        "el parámetro voters debe incluir este nodo, y solo nodos con su protocolo"};
constexpr Text kManyNodes{"a program can run on at most {} nodes",
                          "un programa puede ejecutarse como mucho en {} nodos"};

/// Each node gets the names of all others.
constexpr std::size_t kMostProgramNodes = 2000;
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
  void apply(const Line& effect) {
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

  void send(const Line& effect) {
    if (!effect.at(3).is_object()) reject(kBadBody, excerpt(effect[3].dump()));
    const NodeId to = node_from(effect[1], find);
    if (declared.check_sees_messages) sent.push_back(Line::array({effect[1], effect[2], effect[3]}));
    if (declared.service != nullptr &&
        (!(to == self || contains(node.mirror.others, to)) ||
         std::ranges::count(declared.messages, effect[2].get<std::string>()) == 0))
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

  void reply(NodeId client, const Line& effect) {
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

  Effect timer_effect(Effect::Kind kind, const Line& effect) {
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

  void arm(const Line& effect) {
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

  void mark(const Line& effect) {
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

  void set_field(const Line& effect) {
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

  const Declared& declared;
  ProgramNode& node;
  Effects& out;
  FindNode find;
  NodeId self;
  /// For the check: the new values of fields, and the messages.
  Line changed, sent;
};

class ProgramPopulation final : public Population {
 public:
  ProgramPopulation(std::shared_ptr<const Declared> declared, const PopulationSetup& setup)
      : declared_(std::move(declared)), seed_(setup.seed), name_(setup.name) {
    const auto params = std::make_shared<const Values>(declared_->params.filled(setup.parameters, seed_));
    nodes_.reserve(setup.count);
    for (std::uint32_t n = 0; n < setup.count; ++n)
      nodes_.push_back({RemoteNode(declared_->program), params, new_mirror()});
    if (declared_->check) check_.emplace(declared_->check);
  }

  std::unique_ptr<Population> clone() const override { return std::make_unique<ProgramPopulation>(*this); }

  void construct(std::uint32_t local, bool keep_durable) override {
    nodes_[local].mirror = new_mirror();
    if (!keep_durable) nodes_[local].durable = "{}";
  }
  void configure(std::uint32_t local, std::size_t field, const FieldValue& value) override {
    const auto params = std::make_shared<Values>(*nodes_[local].params);
    declared_->params.fields[field].set(params.get(), value, seed_);
    nodes_[local].params = params;
  }
  const void* config(std::uint32_t local) const override { return nodes_[local].params.get(); }
  void* service(std::size_t /*provided*/, std::uint32_t local) override {
    return static_cast<FailureDetector*>(&nodes_[local].mirror);
  }
  const void* observed(std::uint32_t local) const override { return &nodes_[local].mirror; }
  std::size_t memory_bytes() const override { return nodes_.capacity() * sizeof(ProgramNode); }

  void call(const Call& call, const Frame& frame) override {
    const std::string keys = event_keys(call, frame);
    if (keys.empty()) return;
    ProgramNode& node = nodes_[frame.local];
    const std::string event = fmt::format(R"({{"now":{},"wall":{},{}}})", ns(frame.now),
                                          frame.wall.time_since_epoch().count(), keys);
    declared_->program->show_event((*frame.names)[frame.self.index()], event);
    const std::string answer = node.remote.answer(event);
    frame.effects->add({.kind = Effect::Kind::digest, .about = About{hash_name(answer)}});
    EffectReader reader{*declared_, node, *frame.effects,
                        [&](const std::string& name) { return node_called(name, frame); }, frame.self};
    for_each_effect(answer, [&](const Line& effect) {
      if (!add_stack_effect(effect, call, frame)) reader.apply(effect);
    });
    if (!check_) return;
    const std::string cause =
        cause_keys(call, frame, event) + (reader.sent.empty() ? "" : R"(,"sent":)" + reader.sent.dump());
    if (!cause.empty() || !reader.changed.empty()) tell_check(frame, reader.changed, cause);
  }

  UserText objection(const std::string& rule) const { return check_ ? check_->objection(rule) : UserText{}; }
  const Payloads& payloads() const { return payloads_; }

 private:
  /// The first program of a run keeps the payloads of all.
  static Payloads& shared_payloads(Stacks& stacks) {
    for (LayerId layer{0};; ++layer.value)
      if (dynamic_cast<const ProgramPopulation*>(&std::as_const(stacks).population(layer)) != nullptr)
        return dynamic_cast<ProgramPopulation&>(stacks.population(layer)).payloads_;
  }

  /// False if the effect is not for the layer below or above.
  bool add_stack_effect(const Line& effect, const Call& call, const Frame& frame) const {
    return (declared_->is_state_machine &&
            add_state_machine_effect(effect, call, frame, shared_payloads(*frame.stacks))) ||
           (declared_->leading && add_replicated_log_effect(effect, frame, shared_payloads(*frame.stacks)));
  }

  /// A C++ protocol would call the service, and ask it to read.
  static void refuse_shipped_users(const Frame& frame) {
    const Stacks& stacks = *frame.stacks;
    for (LayerId layer{0}; layer.index() < stacks.size(); ++layer.value)
      if (std::ranges::count(stacks.wiring(layer).uses, frame.layer, &Route::layer) > 0 &&
          dynamic_cast<const ProgramPopulation*>(&stacks.population(layer)) == nullptr)
        reject(kShippedAbove, shown(stacks.wiring(layer).name));
  }

  /// The nodes that a node sees as `nodes`.
  NodeSet peers_of(const Frame& frame) const {
    const auto with_protocol = frame.stacks->peers(frame.layer, 0);
    NodeSet all(with_protocol.begin(), with_protocol.end());
    if (!declared_->leading) return all;
    NodeSet voters = std::get<NodeSelection>(nodes_[frame.local].params->back()).resolve(0);
    if (voters.empty()) return all;
    if (!contains(voters, frame.self) || !set_difference(voters, all).empty()) reject(kNoVoter);
    return voters;
  }

  std::string params_text(const Frame& frame) const {
    Line params = declared_->params.to_line(*nodes_[frame.local].params,
                                            [&](NodeId node) { return (*frame.names)[node.index()]; });
    if (declared_->leading) params.erase(kVotersParameter);
    return params.dump();
  }

  /// One check follows all groups with this program. The first of them keeps it.
  CheckRun& shared_check(Stacks& stacks) const {
    for (LayerId layer{0};; ++layer.value)
      if (auto* const other = dynamic_cast<ProgramPopulation*>(&stacks.population(layer));
          other != nullptr && other->declared_ == declared_)
        return other->check_.value();
  }

  /// The keys that describe a call to the check, each after a comma. Empty for other calls.
  std::string cause_keys(const Call& call, const Frame& frame, const std::string& event) const {
    if (call.kind == Call::Kind::start) return R"(,"starts":true)";
    if (call.kind == Call::Kind::command)
      return fmt::format(R"(,"command":"{}","body":{})", declared_->command_names[call.index],
                         object_text(declared_->commands[call.index], call.body, frame));
    if (call.kind != Call::Kind::message || !declared_->check_sees_messages) return {};
    const Line message = parse_line(event);
    return R"(,"received":)" + Line::array({message["from"], message["name"], message["body"]}).dump();
  }

  void tell_check(const Frame& frame, const Line& changed, const std::string& cause) const {
    CheckRun& check = shared_check(*frame.stacks);
    if (!check.has_started())
      check.tell(fmt::format(R"({{"on":"start","nodes":{},"fields":{}}})",
                             peer_names(frame.stacks->peers(frame.layer, 0), frame).dump(),
                             object_text(declared_->fields, &declared_->fields.defaults, frame)),
                 *frame.effects);
    check.tell(fmt::format(R"({{"on":"change","now":{},"node":{},"fields":{}{}}})", ns(frame.now),
                           json_quoted((*frame.names)[frame.self.index()]),
                           changed.empty() ? "{}" : changed.dump(), cause),
               *frame.effects);
  }

  static Line peer_names(std::span<const NodeId> peers, const Frame& frame) {
    Line names = Line::array();
    for (const NodeId peer : peers) {
      names.push_back((*frame.names)[peer.index()]);
      if (names.size() > kMostProgramNodes) reject(kManyNodes, kMostProgramNodes);
    }
    return names;
  }

  /// Empty for a request that the program does not handle.
  std::string message_keys(const Call& call, const std::string& sender) const {
    const auto keys = [&](std::string_view name, const std::string& body) {
      return fmt::format(R"("on":"message","name":"{}","from":{},"body":{})", name, sender, body);
    };
    const std::vector<std::string>& own = declared_->messages;
    if (call.index < own.size()) return keys(own[call.index], *static_cast<const std::string*>(call.body));
    const ClientService::Request& request = declared_->service->requests[call.index - own.size()];
    if (std::ranges::count(own, request.name) > 0) return keys(request.name, request.body(call.body).dump());
    const auto lock = lock_programs();
    declared_->program->warn(kUnserved, {std::string(request.name), std::string(request.name)});
    return {};
  }

  Mirror new_mirror() const {
    Mirror mirror;
    mirror.declared = declared_.get();
    const Schema& schema = declared_->fields;
    for (std::size_t f = 0; f < schema.fields.size(); ++f)
      mirror.fields.push_back(observed_value(schema.fields[f], schema.defaults[f]));
    return mirror;
  }

  NodeId node_called(const std::string& name, const Frame& frame) {
    if (!by_name_) {
      by_name_ = std::make_shared<std::map<std::string, NodeId>>();
      for (std::uint32_t n = 0; n < frame.names->size(); ++n) by_name_->emplace((*frame.names)[n], NodeId{n});
    }
    const auto found = by_name_->find(name);
    return found == by_name_->end() ? kNobody : found->second;
  }

  static std::string object_text(const Schema& schema, const void* values, const Frame& frame) {
    return schema
        .to_line(*static_cast<const Values*>(values),
                 [&](NodeId node) { return (*frame.names)[node.index()]; })
        .dump();
  }

  std::string start_keys(const Frame& frame) {
    ProgramNode& node = nodes_[frame.local];
    if (declared_->leading) refuse_shipped_users(frame);
    const NodeSet peers = peers_of(frame);
    const Line names = peer_names(peers, frame);
    for (const NodeId peer : peers)
      if (peer != frame.self) insert(node.mirror.others, peer);
    // Every language can hold 53 bits.
    const std::uint64_t seed = combine(stream_for(seed_, name_, frame.self).next(), frame.incarnation) >> 11U;
    return fmt::format(R"("on":"start","me":{},"nodes":{},"params":{},"seed":{},"durable":{})",
                       json_quoted((*frame.names)[frame.self.index()]), names.dump(), params_text(frame),
                       seed, node.durable);
  }

  /// Empty if programs do not get such calls.
  std::string event_keys(const Call& call, const Frame& frame) {
    const auto quoted = [&](NodeId node) { return json_quoted((*frame.names)[node.index()]); };
    switch (call.kind) {
      case Call::Kind::start: return start_keys(frame);
      case Call::Kind::configured: return R"("on":"configured","params":)" + params_text(frame);
      case Call::Kind::message: return message_keys(call, quoted(call.from));
      case Call::Kind::broken:
        return declared_->has_ordered_channels ? R"("on":"broken","peer":)" + quoted(call.from) : "";
      case Call::Kind::timer:
        return fmt::format(R"("on":"timer","name":"{}","about":{})", declared_->timers[call.index],
                           call.about.none() ? "null"
                           : nodes_[frame.local].is_about_node[call.index]
                               ? quoted(call.about.node())
                               : fmt::to_string(call.about.value));
      case Call::Kind::request: return replicated_log_keys(call, shared_payloads(*frame.stacks));
      case Call::Kind::indication:
        if (declared_->is_state_machine) return state_machine_keys(call, shared_payloads(*frame.stacks));
        return call.index == 0
                   ? R"("on":"suspect","peer":)" + quoted(static_cast<const Suspect*>(call.body)->peer)
                   : R"("on":"restore","peer":)" + quoted(static_cast<const Restore*>(call.body)->peer);
      case Call::Kind::command:
        return fmt::format(R"("on":"command","name":"{}","body":{})", declared_->command_names[call.index],
                           object_text(declared_->commands[call.index], call.body, frame));
      default: return {};
    }
  }

  std::shared_ptr<const Declared> declared_;
  std::uint64_t seed_;
  std::string name_;
  std::vector<ProgramNode> nodes_;
  std::optional<CheckRun> check_;
  Payloads payloads_;
  /// Filled at its first use, and then shared with copies.
  std::shared_ptr<std::map<std::string, NodeId>> by_name_;
};

}  // namespace

UserText objection_of_check(const Stacks& stacks, const std::string& rule) {
  for (LayerId layer{0}; layer.index() < stacks.size(); ++layer.value)
    if (const auto* const population = dynamic_cast<const ProgramPopulation*>(&stacks.population(layer)))
      if (UserText objection = population->objection(rule); !objection.empty()) return objection;
  return {};
}

const Payloads* payloads_of(const Stacks& stacks) {
  for (LayerId layer{0}; layer.index() < stacks.size(); ++layer.value)
    if (const auto* const population = dynamic_cast<const ProgramPopulation*>(&stacks.population(layer)))
      return &population->payloads();
  return nullptr;
}

std::unique_ptr<Population> program_population(std::shared_ptr<const Declared> declared,
                                               const PopulationSetup& setup) {
  return std::make_unique<ProgramPopulation>(std::move(declared), setup);
}

}  // namespace netsplit::programs
