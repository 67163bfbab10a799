// Turns each handler call into an event for the program, and passes on its answer.

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/fingerprint.hpp"
#include "sim/base/random.hpp"
#include "sim/node/stack.hpp"
#include "sim/programs/check.hpp"
#include "sim/programs/effect_reader.hpp"
#include "sim/programs/stacking.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::programs {
namespace {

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
    ProgramNode& node = nodes_[frame.local];
    const std::string keys = event_keys(call, frame);
    if (keys.empty()) return;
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

  /// Returns null if the layer is not a program.
  static const ProgramPopulation* at(const Stacks& stacks, LayerId layer) {
    return dynamic_cast<const ProgramPopulation*>(&stacks.population(layer));
  }

 private:
  /// The first program of a run keeps the payloads of all.
  Payloads& shared_payloads(Stacks& stacks) {
    while (at(stacks, payloads_layer_) == nullptr) ++payloads_layer_.value;
    return dynamic_cast<ProgramPopulation&>(stacks.population(payloads_layer_)).payloads_;
  }

  /// False if the effect is not for the layer below or above.
  bool add_stack_effect(const Line& effect, const Call& call, const Frame& frame) {
    return (declared_->is_state_machine &&
            add_state_machine_effect(effect, call, frame, shared_payloads(*frame.stacks))) ||
           (declared_->leading && add_replicated_log_effect(effect, frame, shared_payloads(*frame.stacks)));
  }

  /// A C++ protocol would call the service, and ask it to read.
  static void refuse_shipped_users(const Frame& frame) {
    const Stacks& stacks = *frame.stacks;
    for (LayerId layer{0}; layer.index() < stacks.size(); ++layer.value)
      if (std::ranges::contains(stacks.wiring(layer).uses, frame.layer, &Route::layer) &&
          at(stacks, layer) == nullptr)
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
    if (std::ranges::contains(own, request.name)) return keys(request.name, request.body(call.body).dump());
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
  /// No layer before this one is a program.
  LayerId payloads_layer_{0};
  /// Filled at its first use, and then shared with copies.
  std::shared_ptr<std::map<std::string, NodeId>> by_name_;
};

}  // namespace

UserText objection_of_check(const Stacks& stacks, const std::string& rule) {
  for (LayerId layer{0}; layer.index() < stacks.size(); ++layer.value)
    if (const auto* const population = ProgramPopulation::at(stacks, layer))
      if (UserText objection = population->objection(rule); !objection.empty()) return objection;
  return {};
}

const Payloads* payloads_of(const Stacks& stacks) {
  for (LayerId layer{0}; layer.index() < stacks.size(); ++layer.value)
    if (const auto* const population = ProgramPopulation::at(stacks, layer)) return &population->payloads();
  return nullptr;
}

std::unique_ptr<Population> program_population(std::shared_ptr<const Declared> declared,
                                               const PopulationSetup& setup) {
  return std::make_unique<ProgramPopulation>(std::move(declared), setup);
}

}  // namespace netsplit::programs
