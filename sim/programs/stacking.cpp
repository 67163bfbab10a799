#include "sim/programs/stacking.hpp"

#include "sim/base/fingerprint.hpp"
#include "sim/node/registry.hpp"
#include "sim/node/stack.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::programs {
namespace {

constexpr Text kNeverProposed{
    "nobody has proposed the command {}. Apply the text that was proposed, and skip the log's own entries",
    "nadie ha propuesto la orden {}. Aplique el texto que se propuso y omita las entradas propias del registro"};
constexpr Text kNeverTaken{
    "no state machine has made the snapshot {}. Install the text that you got from one",
    "ninguna máquina de estados ha hecho la instantánea {}. Instale el texto que le dio una de ellas"};
constexpr Text kUnaskedSnapshot{"a snapshot must answer the event take-snapshot",
                                "una instantánea debe responder al evento take-snapshot"};
constexpr Text kBadSnapshotIndex{"the index of a snapshot must be a whole number from 0 on, not {}",
                                 "el índice de una instantánea debe ser un entero a partir de 0, no {}"};

/// A node of `raft` that knows no leader holds a command for this time.
constexpr Duration kHoldingTime = std::chrono::seconds{1};

template <class T>
constexpr auto kIndication = static_cast<std::uint8_t>(index_in<T, consensus::Service::Indications>);
template <class T>
constexpr auto kRequest = static_cast<std::uint8_t>(index_in<T, consensus::Service::Requests>);

template <class... T>
std::vector<std::string> names_in(List<T...> /*types*/) {
  return {std::string(T::name)...};
}

ServiceInfo consensus_service() {
  return {std::string(consensus::Service::name), names_in(consensus::Service::Requests{}),
          names_in(consensus::Service::Indications{})};
}

/// Positive, also as a signed number.
std::uint64_t payload_id(const std::string& text) { return (hash_name(text) >> 1U) | 1U; }

std::uint64_t keep_payload(const std::string& text, std::map<std::uint64_t, std::string>& texts) {
  const auto kept = texts.try_emplace(payload_id(text), text).first;
  INVARIANT(kept->second == text, "two payloads have different hashes");
  return kept->first;
}

template <class T>
const T& body_of(const Call& call) {
  return *static_cast<const T*>(call.body);
}

template <class T>
void indicate_above(const T& indication, Effects& out) {
  out.add({.kind = Effect::Kind::indicate, .index = kIndication<T>, .body = out.store(indication)});
}

template <class T>
void request_below(const T& request, Effects& out) {
  out.add({.kind = Effect::Kind::request, .index = kRequest<T>, .body = out.store(request)});
}

/// Empty for another type.
std::string payload_text(const Line& value) { return value.is_string() ? value.get<std::string>() : ""; }

}  // namespace

consensus::Command Payloads::add_command(const std::string& text, NodeId proposer) {
  return {.client = proposer, .operation = OperationId{keep_payload(text, commands_.edit())}};
}

consensus::Image Payloads::add_snapshot(const std::string& text) {
  keep_payload(text, snapshots_.edit());
  return snapshot(text).value();
}

std::optional<consensus::Command> Payloads::command(const std::string& text) const {
  if (!commands_->contains(payload_id(text))) return {};
  return consensus::Command{.operation = OperationId{payload_id(text)}};
}

std::optional<consensus::Image> Payloads::snapshot(const std::string& text) const {
  if (!snapshots_->contains(payload_id(text))) return {};
  return consensus::Image(std::vector<std::int64_t>(1 + text.size() / sizeof(std::int64_t),
                                                    static_cast<std::int64_t>(payload_id(text))));
}

const std::string& Payloads::text_of(const consensus::Command& command) const {
  const auto found = commands_->find(command.operation.value);
  CHECK(found != commands_->end(), "all state machines above one log must be programs");
  return found->second;
}

const std::string& Payloads::text_of(const consensus::Image& image) const {
  static const std::string initial_state = "null";
  if (image->empty()) return initial_state;
  const auto found = snapshots_->find(static_cast<std::uint64_t>(image->front()));
  CHECK(found != snapshots_->end(), "all state machines above one log must be programs");
  return found->second;
}

void declare_state_machine(ProtocolInfo& info) {
  info.uses = {consensus_service()};
  info.required_uses = 1;
  info.heard = info.uses.front().indications;
  info.asked = info.uses.front().requests;
  info.asked_parcels.resize(info.asked.size());
  info.usual_provider = "raft";
}

void declare_replicated_log(ProtocolInfo& info) {
  info.provides = {consensus_service()};
  info.handled = info.provides.front().requests;
  info.given = info.provides.front().indications;
  info.given_parcels.resize(info.given.size());
}

std::string state_machine_keys(const Call& indication, const Payloads& payloads) {
  using namespace consensus;
  switch (indication.index) {
    case kIndication<Apply>:
      return R"("on":"applied","command":)" + payloads.text_of(body_of<Apply>(indication).command);
    case kIndication<WantImage>: return R"("on":"take-snapshot")";
    case kIndication<LoadImage>:
      return R"("on":"load-snapshot","snapshot":)" + payloads.text_of(body_of<LoadImage>(indication).image);
    case kIndication<LeaderChanged>:
      return fmt::format(R"("on":"leader","leads":{})", body_of<LeaderChanged>(indication).is_self);
    default: return {};
  }
}

std::string replicated_log_keys(const Call& request, const Payloads& payloads) {
  using namespace consensus;
  if (request.index == kRequest<Propose>)
    return R"("on":"proposed","command":)" + json_quoted(payloads.text_of(body_of<Propose>(request).command));
  INVARIANT(request.index == kRequest<SaveImage>, "a program never asks to read");
  const auto& saved = body_of<SaveImage>(request);
  return fmt::format(R"("on":"snapshot","index":{},"snapshot":{})", saved.index,
                     json_quoted(payloads.text_of(saved.image)));
}

bool add_state_machine_effect(const Line& effect, const Call& call, const Frame& frame, Payloads& payloads) {
  if (effect[0] == "propose") {
    request_below(
        consensus::Propose{payloads.add_command(effect.at(1).dump(), frame.self), frame.now + kHoldingTime},
        *frame.effects);
    return true;
  }
  if (effect[0] != "snapshot") return false;
  if (call.kind != Call::Kind::indication || call.index != kIndication<consensus::WantImage>)
    reject(kUnaskedSnapshot);
  request_below(consensus::SaveImage{body_of<consensus::WantImage>(call).index,
                                     payloads.add_snapshot(effect.at(1).dump())},
                *frame.effects);
  return true;
}

bool add_replicated_log_effect(const Line& effect, const Frame& frame, const Payloads& payloads) {
  if (effect[0] != "apply" && effect[0] != "install" && effect[0] != "ask-snapshot") return false;
  // Without a state machine, as in the lab raft, the log has entries of its own.
  if (frame.stacks->wiring(frame.layer).hearers[kIndication<consensus::Apply>].empty()) return true;
  if (effect[0] == "apply") {
    const auto command = payloads.command(payload_text(effect.at(1)));
    if (!command) reject(kNeverProposed, excerpt(effect[1].dump()));
    indicate_above(consensus::Apply{*command}, *frame.effects);
  } else if (effect[0] == "install") {
    const auto image = payloads.snapshot(payload_text(effect.at(1)));
    if (!image) reject(kNeverTaken, excerpt(effect[1].dump()));
    indicate_above(consensus::LoadImage{*image}, *frame.effects);
  } else {
    if (!effect.at(1).is_number_unsigned()) reject(kBadSnapshotIndex, excerpt(effect[1].dump()));
    indicate_above(consensus::WantImage{effect[1].get<std::uint64_t>()}, *frame.effects);
  }
  return true;
}

void announce_leading(bool is_leading, Effects& out) {
  indicate_above(consensus::LeaderChanged{is_leading}, out);
}

}  // namespace netsplit::programs
