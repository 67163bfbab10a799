#include "sim/causes/silence_text.hpp"

#include <algorithm>

#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/causes/why.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/story/story.hpp"
#include "sim/words/drop_text.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/message_text.hpp"
#include "sim/words/sentences.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

// A fate in Spanish is what messages did, so that it agrees with any noun: "un recibo se perdió en la línea".
constexpr Text kUnderWayFor{"still in transit, with a delay of {1:|up to }{0}",
                            "{1:seguía|seguían} en camino, con un retardo de {1:|hasta }{0}"};
constexpr Text kUnderWay{"still in transit", "{0:seguía|seguían} en camino"};
constexpr Text kBehindLostPacket{"waiting for the retransmission of a lost packet",
                                 "{0:esperaba|esperaban} la retransmisión de un paquete perdido"};
constexpr Text kUnderWaySlowed{"{0}, slowed by {1}", "{0}, con retraso por {1}"};
constexpr Text kUnderWayBehind{"still in transit behind {0}, which has {1}",
                               "{2:seguía|seguían} en camino, detrás de {0} de {1}"};

constexpr Text kBriefQueued{"waiting for a busy processor", "{0:esperaba|esperaban} a un procesador ocupado"};
constexpr Text kBriefParked{"waiting at the paused node", "{0:esperaba|esperaban} en el nodo en pausa"};
constexpr Text kBriefHeld{"held by {0}", "{1:quedó|quedaron} en espera por {0}"};
constexpr Text kBriefAll{"all {0}", "{1:todas|todos} {0}"};
constexpr Text kBriefAllByFault{"all dropped by {0}", "{1:todas descartadas|todos descartados} por {0}"};
constexpr Text kBriefSome{"{0} {2:was|were} {1}", "{0} {1}"};

constexpr Text kFateQueued{"waiting for the processor of {0}, which is busy",
                           "{1:esperaba|esperaban} al procesador de {0}, que está ocupado"};
constexpr Text kFateParked{"waiting at {0}, which was paused",
                           "{1:esperaba|esperaban} en {0}, que estaba en pausa"};
constexpr Text kFateHeld{"held by {0}, which was active {2}",
                         "{1:quedó|quedaron} en espera por {0}, que actuó {2}"};
constexpr Text kFateLostTo{"dropped by {0}, which was active {2}",
                           "{1:se descartó|se descartaron} por {0}, que actuó {2}"};
constexpr Text kEach{"{0:the message was|all of them were} {1}", "{0:el mensaje|los mensajes} {1}"};
constexpr Text kSome{"{0} of them {0:was|were} {1}", "{0} {0:mensaje|mensajes} {1}"};

constexpr Text kAnotherStoodStill{"{0} was paused and had received nothing since {1}",
                                  "{0} estuvo en pausa y no había recibido nada desde los {1}"};
constexpr Text kNothingCame{"nothing arrived from {0}: {1}", "no llegó nada de {0}: {1}"};
constexpr Text kNotAnswered{"{0} did not answer {1} from {2}", "{0} no respondió a {1} de {2}"};
constexpr Text kNeitherArrived{"{0} from {1} to {2} and {3} from {4} to {5} did not arrive",
                               "no llegaron {0} de {1} a {2} ni {3} de {4} a {5}"};
constexpr Text kOfKind{"{0} from {1} to {2} {4:was|were} {3}", "{0} de {1} a {2} {3}"};
constexpr Text kOtherThingsCame{
    "{} had not sent the awaited message, although its other messages arrived",
    "{} no había enviado el mensaje esperado, aunque sí llegaron otros mensajes suyos"};
constexpr Text kClockChanged{"{1} changed the clock of {0}", "{1} cambió el reloj de {0}"};
constexpr Text kParameterChanged{"{1} changed a parameter of {0}", "{1} cambió un parámetro de {0}"};
constexpr Text kBusy{"the processor of {0} was busy", "el procesador de {0} estaba ocupado"};
constexpr Text kSlowed{"{1} slowed {0} down", "{1} ralentizó a {0}"};

constexpr Text kOneBackoff{"the connection from {0} to {1} waits for its next retransmission, until {2}",
                           "la conexión de {0} hacia {1} espera a su siguiente retransmisión, hasta los {2}"};
constexpr Text kEqualBackoffs{"{0} connections wait for their next retransmission, until {1}",
                              "{0} conexiones esperan a su siguiente retransmisión, hasta los {1}"};
constexpr Text kManyBackoffs{
    "{0} connections wait for their next retransmission: the first until {1}, the last until {2}",
    "{0} conexiones esperan a su siguiente retransmisión: la primera hasta los {1} y la última hasta los {2}"};

std::vector<RetransmissionWait> backoffs_seen_at(SimTime time, const Story& story) {
  const auto [first, last] = std::equal_range(
      story.backoffs().begin(), story.backoffs().end(), RetransmissionWait{.seen = time},
      [](const RetransmissionWait& a, const RetransmissionWait& b) { return a.seen < b.seen; });
  return {first, last};
}

/// A fault as the story has it at that time.
UserText fault_at(FaultId fault, SimTime time, const Story& story, const Blueprint& blueprint) {
  return fault_in_sentence(fault, blueprint, story.span_of(fault, time).first);
}

UserText under_way_text(const Absence::Share& share, const Absence& absence, const Story& story,
                        const Blueprint& blueprint) {
  const SimTime noticed = absence.noticed;
  for (const RetransmissionWait& b : backoffs_seen_at(noticed, story))
    if (b.from == absence.from && b.to == absence.to && std::ranges::contains(b.ports, absence.port))
      return say(kBehindLostPacket, share.count);
  const UserText text = share.longest > Duration{0} ? say(kUnderWayFor, both(share.longest), share.count)
                                                    : say(kUnderWay, share.count);
  return share.fault == kNoFault
             ? text
             : say(kUnderWaySlowed, text, fault_at(share.fault, noticed, story, blueprint));
}

UserText brief_fate(const Absence::Share& share, const Absence& absence, const Story& story,
                    const Blueprint& blueprint) {
  const SimTime noticed = absence.noticed;
  const auto by = [&](const Text& sentence) {
    return say(sentence, fault_at(share.fault, noticed, story, blueprint), share.count);
  };
  switch (share.fate) {
    case SentMessage::Fate::under_way: return under_way_text(share, absence, story, blueprint);
    case SentMessage::Fate::parked: return say(kBriefParked, share.count);
    case SentMessage::Fate::queued: return say(kBriefQueued, share.count);
    case SentMessage::Fate::held: return by(kBriefHeld);
    case SentMessage::Fate::delivered:
    case SentMessage::Fate::dropped: break;
  }
  const bool by_fault = share.drop == Drop::cut || share.drop == Drop::degraded;
  return drop_text(share.drop, share.count,
                   by_fault ? fault_at(share.fault, noticed, story, blueprint) : UserText{});
}

class Account {
 public:
  Account(const Absence& absence, const Story& story, const Blueprint& blueprint)
      : absence_(absence), story_(story), blueprint_(blueprint) {}

  SilenceAccount all() const {
    const Absence& a = absence_;
    SilenceAccount account;
    account.trouble = story_.trouble_behind(a);
    if (const Trouble* own = story_.own_pause_behind(a)) {
      account.what = say(kAnotherStoodStill, name(own->node), time_text(own->begin, blueprint_));
      account.brief = words_of(*own, blueprint_);
      return account;
    }
    if (a.count == 0 || account.trouble != nullptr || a.disturbance) {
      const UserText brief = silence_in_brief(a, story_, blueprint_, true);
      account.what = a.disturbance || (a.something_came && account.trouble == nullptr)
                         ? brief
                         : say(kNothingCame, name(a.silent), brief);
      if (a.disturbance) account.fault = a.disturbance->by;
      account.brief = account.what;
      return account;
    }
    account.fault = a.shares.front().fault;
    account.brief = say(sentence::because_absence, messages(a, a.count), name(a.from), name(a.to), a.count);
    if (a.also.empty()) {
      // What was lost were the questions of the node that waited.
      account.what = a.silent == a.to ? say(kNotAnswered, name(a.to), messages(a, a.count), name(a.from))
                                      : account.brief;
      for (const Absence::Share& share : a.shares) {
        const UserText fate = fate_of(share, a);
        account.fates = joined(account.fates, "; ",
                               a.is_uniform() ? say(kEach, a.count, fate) : say(kSome, share.count, fate));
      }
    } else {
      const Absence& b = a.also.front();
      account.what = say(kNeitherArrived, messages(a, a.count), name(a.from), name(a.to),
                         messages(b, b.count), name(b.from), name(b.to));
      for (const Absence* of : {&a, &b})
        for (const Absence::Share& share : of->shares)
          account.fates = joined(account.fates, "; ",
                                 say(kOfKind, messages(*of, share.count), name(of->from), name(of->to),
                                     fate_of(share, *of), share.count));
    }
    return account;
  }

  UserText fate_of(const Absence::Share& share, const Absence& a) const {
    const auto by = [&](const Text& sentence) {
      const auto [begin, end] = story_.span_of(share.fault, a.noticed);
      return say(sentence, fault_in_sentence(share.fault, blueprint_), share.count, span_text(begin, end));
    };
    switch (share.fate) {
      case SentMessage::Fate::under_way: return under_way(share, a);
      case SentMessage::Fate::parked: return say(kFateParked, name(a.to), share.count);
      case SentMessage::Fate::queued: return say(kFateQueued, name(a.to), share.count);
      case SentMessage::Fate::held: return by(kFateHeld);
      case SentMessage::Fate::delivered:
      case SentMessage::Fate::dropped: break;
    }
    if (share.drop == Drop::cut || share.drop == Drop::degraded) return by(kFateLostTo);
    return drop_text(share.drop, share.count, {}, name(a.to));
  }

 private:
  UserText name(NodeId node) const { return name_in_sentence(node, blueprint_); }
  UserText messages(const Absence& a, std::uint64_t count) const {
    return so_many_messages(count, a.port, a.index, blueprint_);
  }

  /// Behind a large message, if one stands before it.
  UserText under_way(const Absence::Share& share, const Absence& a) const {
    if (const SentMessage* large = story_.messages().in_front_of(a.from, a.to, a.first_sent)) {
      const std::string size = to_text(Quantity{Unit::bytes, static_cast<std::int64_t>(large->bytes)});
      return say(kUnderWayBehind, one_message(large->port, large->index, blueprint_), size, share.count);
    }
    return under_way_text(share, a, story_, blueprint_);
  }

  const Absence& absence_;
  const Story& story_;
  const Blueprint& blueprint_;
};

}  // namespace

UserText backoff_text(std::span<const RetransmissionWait> backoffs, const Blueprint& blueprint) {
  if (backoffs.empty()) return {};
  const auto [first, last] = std::minmax_element(
      backoffs.begin(), backoffs.end(),
      [](const RetransmissionWait& a, const RetransmissionWait& b) { return a.until < b.until; });
  const UserText until = time_text(last->until, blueprint);
  if (backoffs.size() == 1)
    return say(kOneBackoff, name_in_sentence(last->from, blueprint), name_in_sentence(last->to, blueprint),
               until);
  if (first->until == last->until) return say(kEqualBackoffs, backoffs.size(), until);
  return say(kManyBackoffs, backoffs.size(), time_text(first->until, blueprint), until);
}

UserText backoff_text(FaultId fault, SimTime end, const Story& story, const Blueprint& blueprint) {
  std::vector<RetransmissionWait> own = backoffs_seen_at(end, story);
  std::erase_if(own, [&](const RetransmissionWait& b) { return b.healed != fault; });
  constexpr Text kNewConnection{"a new connection does not wait", "una conexión nueva no espera"};
  const bool has_restarted = !own.empty() && fault.index() < blueprint.scenario.timeline.size() &&
                             effect_of(blueprint.step(fault).verb) == VerbEffect::stops_nodes &&
                             contains(blueprint.steps[fault.index()].nodes, own.front().to);
  return with_remark(backoff_text(own, blueprint), has_restarted ? say(kNewConnection) : UserText{});
}

UserText words_of(const Trouble& trouble, const Blueprint& blueprint) {
  const Text& words = trouble.kind == Trouble::Kind::paused   ? sentence::sender_paused
                      : trouble.kind == Trouble::Kind::absent ? sentence::sender_absent
                      : trouble.kind == Trouble::Kind::exited ? sentence::sender_exited
                                                              : sentence::sender_crashed;
  return say(words, name_in_sentence(trouble.node, blueprint));
}

UserText silence_in_brief(const Absence& a, const Story& story, const Blueprint& blueprint, bool is_counted) {
  if (const Trouble* trouble = story.trouble_behind(a)) {
    constexpr Text kFormerAddress{"{0} still sends to the former address of {1}",
                                  "{0} sigue enviando a la dirección anterior de {1}"};
    // The receiver is back under a new name, and a message from before its return still waits.
    const bool is_stale = trouble->node == a.to && trouble->by.index() < blueprint.steps.size() &&
                          renames_nodes(blueprint.step(trouble->by).verb) && trouble->end < a.noticed &&
                          a.count != 0 && a.first_sent < trouble->end;
    return is_stale
               ? say(kFormerAddress, name_in_sentence(a.from, blueprint), name_in_sentence(a.to, blueprint))
               : words_of(*trouble, blueprint);
  }
  if (a.disturbance) {
    constexpr Text kWords[] = {kClockChanged, kParameterChanged, kSlowed, kBusy};
    return say(kWords[static_cast<std::size_t>(a.disturbance->kind)],
               name_in_sentence(a.disturbance->node, blueprint),
               a.disturbance->by == kNoFault ? UserText{}
                                             : fault_at(a.disturbance->by, a.noticed, story, blueprint));
  }
  if (a.count == 0)
    return say(a.something_came ? kOtherThingsCame : sentence::sender_silent,
               name_in_sentence(a.silent, blueprint));
  if (a.is_uniform() && a.also.empty()) {
    const Absence::Share& share = a.shares.front();
    if (a.count > 1 && !is_counted)
      return say(kBriefSome, so_many_messages(a.count, a.port, a.index, blueprint),
                 brief_fate(share, a, story, blueprint), a.count);
    const int gender = gender_of_messages(a.port, a.index, blueprint);
    const bool by_fault =
        share.fate == SentMessage::Fate::dropped && (share.drop == Drop::cut || share.drop == Drop::degraded);
    if (by_fault && a.count > 1)
      return say(kBriefAllByFault, fault_at(share.fault, a.noticed, story, blueprint), gender);
    UserText fate = brief_fate(share, a, story, blueprint);
    if (a.count == 1 && is_counted) return fate;
    return a.count == 1 ? say(kBriefSome, one_message(a.port, a.index, blueprint), fate, 1)
                        : say(kBriefAll, fate, gender);
  }
  UserText text;
  for (const Absence::Share& share : a.shares) {
    const UserText fate = brief_fate(share, a, story, blueprint);
    text = joined(text, ", ",
                  a.also.empty() ? say(kBriefSome, share.count, fate, share.count)
                                 : say(kBriefSome, so_many_messages(share.count, a.port, a.index, blueprint),
                                       fate, share.count));
  }
  for (const Absence& b : a.also)
    for (const Absence::Share& share : b.shares)
      text = joined(text, ", ",
                    say(kBriefSome, so_many_messages(share.count, b.port, b.index, blueprint),
                        brief_fate(share, b, story, blueprint), share.count));
  return text;
}

UserText fate_of(const SentMessage& message, const Story& story, const Blueprint& blueprint) {
  Absence absence{.from = message.from, .to = message.to, .silent = message.from, .port = message.port};
  absence.noticed = message.ended;
  absence.add(message);
  return Account(absence, story, blueprint).fate_of(absence.shares.front(), absence);
}

SilenceAccount silence_account(const Absence& absence, const Story& story, const Blueprint& blueprint) {
  return Account(absence, story, blueprint).all();
}

}  // namespace netsplit
