#include "sim/words/step_details.hpp"

#include <fmt/ranges.h>

#include <initializer_list>
#include <string>
#include <variant>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/scenario/weather.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kKeyLoss{"loss {}", "pérdida {}"};
constexpr Text kKeyDelay{"delay {}", "retardo {}"};
constexpr Text kKeyExtraDelay{"delay +{}", "retardo +{}"};
constexpr Text kKeyDoubled{"duplicated {}", "duplicados {}"};
constexpr Text kKeyMtu{"MTU {}", "MTU {}"};
constexpr Text kKeyJitter{"jitter {}", "jitter {}"};
constexpr Text kKeyReorder{"{0} held back by {1}", "{0} retenidos durante {1}"};
constexpr Text kKeyCorrupt{"corrupted {}", "dañados {}"};
constexpr Text kKeyBursts{"loss {} in bursts", "pérdida {} en ráfagas"};
constexpr Text kKeyBandwidth{"bandwidth {}", "ancho de banda {}"};
constexpr Text kKeyNoBandwidth{"unlimited bandwidth", "ancho de banda ilimitado"};
constexpr Text kKeyBuffer{"buffer {}", "búfer {}"};
constexpr Text kKeyBufferPackets{"buffer of {0} {0:packet|packets}", "búfer de {0} {0:paquete|paquetes}"};
constexpr Text kKeyDrift{"drift {} ppm", "deriva {} ppm"};
constexpr Text kKeyStep{"step {}", "salto {}"};
constexpr Text kKeyIntrusions[] = {{"{} overhears", "{} escucha"},
                                   {"{} replays", "{} repite"},
                                   {"{} alters", "{} altera"},
                                   {"{} forges", "{} falsifica"}};
constexpr Text kKeyMessage{"only {}", "solo {}"};
constexpr Text kKeyChance{"{} of the messages", "el {} de los mensajes"};
constexpr Text kKeyLag{"{} later", "{} después"};
constexpr Text kKeyField{"field {}", "campo {}"};
constexpr Text kKeySpeed{"{0} × {1}", "{0} × {1}"};
constexpr Text kKeyChurn{"typically up {0}, down {1}", "suele estar {0} en marcha y {1} caído"};
constexpr Text kKeyDiskLost{"disk lost", "disco perdido"};
constexpr Text kKeyDiskKept{"disk kept", "disco conservado"};
constexpr Text kKeyProcess{"process only", "solo el proceso"};
constexpr Text kKeyGrace{"grace {}", "plazo de gracia {}"};
constexpr Text kKeyNewName{"new name", "nombre nuevo"};
constexpr Text kKeyRejected{"rejected", "rechazo"};
constexpr Text kKeyDelivered{"messages in transit arrive", "los mensajes en tránsito llegan"};
constexpr Text kKeyHeld{"messages in transit wait", "los mensajes en tránsito esperan"};
constexpr Text kKeyAway{"away {}", "ausente {}"};
constexpr Text kKeySlow{"{} times slower", "{} veces más lento"};
constexpr Text kKeyValue{"now {}", "ahora {}"};
constexpr Text kKeyFormat{"writes version {0}, reads {1}", "escribe la versión {0}, lee {1}"};
constexpr Text kKeyOneByOne{"one node every {}", "un nodo cada {}"};
constexpr Text kKeyStopAfter{"only {0} {0:node|nodes}", "solo {0} {0:nodo|nodos}"};

UserText key_list(std::initializer_list<UserText> parts) {
  UserText all;
  for (const UserText& part : parts) all = joined(all, ", ", part);
  return all;
}

UserText only_if(bool is_given, const UserText& words) { return is_given ? words : UserText{}; }

/// A distribution is named by its median.
UserText median_text(const Law& law) { return both(to_three_digits(quantile(law, 0.5))); }

UserText amount_text(Unit unit, std::int64_t amount) { return both(to_text(Quantity{unit, amount})); }

/// The share of lost packets in the long run. A chain that never changes its state stays good.
double mean_loss(const BurstLoss& bursts) {
  const double changes = bursts.to_bad.value + bursts.to_good.value;
  const double bad = changes > 0 ? bursts.to_bad.value / changes : 0;
  return bad * bursts.loss_bad.value + (1 - bad) * bursts.loss_good.value;
}

UserText change_text(const LinkChange& change) {
  UserText all;
  const auto add = [&](const UserText& part) { all = joined(all, ", ", part); };
  if (change.loss) add(say(kKeyLoss, both_percent(change.loss->value)));
  if (change.bursts) add(say(kKeyBursts, both_percent(mean_loss(*change.bursts))));
  if (change.delay) add(say(kKeyDelay, both(quantile(*change.delay, 0.5))));
  if (change.extra_delay) add(say(kKeyExtraDelay, both(quantile(*change.extra_delay, 0.5))));
  if (change.jitter) add(say(kKeyJitter, median_text(*change.jitter)));
  if (const auto& late = change.reorder)
    add(say(kKeyReorder, both_percent(late->chance.value), median_text(late->by)));
  if (change.duplicate) add(say(kKeyDoubled, both_percent(change.duplicate->value)));
  if (change.corrupt) add(say(kKeyCorrupt, both_percent(change.corrupt->value)));
  if (const auto& speed = change.bandwidth)
    add(speed->bits_per_second == 0
            ? say(kKeyNoBandwidth)
            : say(kKeyBandwidth, amount_text(Unit::bandwidth, speed->bits_per_second)));
  if (change.buffer) add(say(kKeyBuffer, amount_text(Unit::bytes, change.buffer->count)));
  if (change.buffer_packets) add(say(kKeyBufferPackets, *change.buffer_packets));
  if (change.mtu) add(say(kKeyMtu, amount_text(Unit::bytes, change.mtu->count)));
  return all;
}

UserText format_text(const Format& format) {
  std::vector<int> versions;
  for (std::uint16_t version = 1; version <= kMostFormat; ++version)
    if (format.understands(version)) versions.push_back(version);
  return say(kKeyFormat, format.speaks, fmt::format("{}", fmt::join(versions, " ")));
}

/// Has one overload for each verb, so that a new verb does not compile without the words for its keys.
class KeyWords {
 public:
  KeyWords(const Step& step, const Blueprint& blueprint) : step_(step), blueprint_(blueprint) {}

  StepDetails operator()(const verbs::Split& split) const { return of_cut(split.rejects); }
  StepDetails operator()(const verbs::Cut& cut) const { return of_cut(cut.rejects); }
  StepDetails operator()(const verbs::Reset&) const { return {}; }
  StepDetails operator()(const verbs::Heal&) const { return {}; }
  StepDetails operator()(const verbs::Hold&) const { return {}; }
  StepDetails operator()(const verbs::Release&) const { return {}; }
  StepDetails operator()(const verbs::Pause&) const { return {}; }
  StepDetails operator()(const verbs::Resume&) const { return {}; }
  StepDetails operator()(const verbs::Join&) const { return {}; }
  StepDetails operator()(const verbs::Do&) const { return {}; }

  StepDetails operator()(const verbs::Crash& crash) const {
    return {
        key_list({only_if(crash.loses_disk, say(kKeyDiskLost)), only_if(crash.renames, say(kKeyNewName))}),
        only_if(crash.closes_connections, say(kKeyProcess))};
  }
  StepDetails operator()(const verbs::Restart& restart) const {
    return {key_list(
        {only_if(restart.loses_disk, say(kKeyDiskLost)), only_if(restart.renames, say(kKeyNewName))})};
  }
  StepDetails operator()(const verbs::Leave& leave) const {
    return {only_if(leave.renames, say(kKeyNewName)),
            key_list({only_if(leave.keeps_disk, say(kKeyDiskKept)),
                      only_if(leave.grace != verbs::Leave::kUsualGrace, say(kKeyGrace, both(leave.grace)))})};
  }
  StepDetails operator()(const verbs::Move& move) const { return {.further = away_text(move.away)}; }
  StepDetails operator()(const verbs::Resize& resize) const {
    return {both(resize.text), away_text(resize.away)};
  }
  StepDetails operator()(const verbs::Churn& churn) const {
    return {.further = key_list({say(kKeyChurn, median_text(churn.up), median_text(churn.down)),
                                 only_if(churn.loses_disk, say(kKeyDiskLost))})};
  }
  StepDetails operator()(const verbs::Slow& slow) const {
    return {.further = say(kKeySlow, both_number(static_cast<double>(slow.factor) / 1000, 4))};
  }
  StepDetails operator()(const verbs::Skew& skew) const {
    UserText all;
    if (skew.drift) all = say(kKeyDrift, both_number(static_cast<double>(*skew.drift) / 1e6, 4));
    if (skew.step) all = joined(all, ", ", say(kKeyStep, both(*skew.step)));
    return {.further = all};
  }
  StepDetails operator()(const verbs::Degrade& degrade) const {
    return {.further = change_text(degrade.change)};
  }
  StepDetails operator()(const verbs::Weather& weather) const {
    const std::string preset(weather_presets()[weather.preset].word);
    return {.further = weather.speed == 1 ? both(preset) : say(kKeySpeed, preset, weather.speed)};
  }
  StepDetails operator()(const verbs::Set& set) const {
    return {both(set.text),
            key_list({set.format ? format_text(*set.format) : new_value_text(set),
                      set.one_by_one ? say(kKeyOneByOne, median_text(*set.one_by_one)) : UserText{},
                      only_if(set.stop_after != 0, say(kKeyStopAfter, set.stop_after))})};
  }
  StepDetails operator()(const verbs::Intrude& intrude) const {
    return {
        .further = key_list(
            {say(kKeyIntrusions[static_cast<std::size_t>(intrude.kind)], blueprint_.node_name(intrude.by)),
             only_if(!intrude.message.empty(), say(kKeyMessage, intrude.message)),
             only_if(intrude.chance.value < 1, say(kKeyChance, both_percent(intrude.chance.value))),
             only_if(quantile(intrude.lag, 0.5) > Duration{0}, say(kKeyLag, median_text(intrude.lag))),
             only_if(!intrude.field.empty(), say(kKeyField, intrude.field)), forged_value_text(intrude)})};
  }

 private:
  static UserText away_text(Duration away) { return only_if(away > Duration{0}, say(kKeyAway, both(away))); }

  StepDetails of_cut(bool rejects) const {
    return {only_if(rejects, say(kKeyRejected)),
            key_list({only_if(step_.in_flight == InFlight::deliver, say(kKeyDelivered)),
                      only_if(step_.in_flight == InFlight::hold, say(kKeyHeld))})};
  }

  UserText value_text(const FieldInfo& field, const FieldValue& value) const {
    if (const auto* const law = std::get_if<Law>(&value)) return say(kKeyValue, median_text(*law));
    const Value plain = to_value(field, value, blueprint_);
    return say(kKeyValue, UserText{words_of(plain, blueprint_, Language::english),
                                   words_of(plain, blueprint_, Language::spanish)});
  }

  /// Two groups may give one name to layers of different protocols, so the step's own nodes decide.
  UserText new_value_text(const verbs::Set& set) const {
    const NodeRanges nodes = set.nodes.reach();
    for (const Group& group : blueprint_.scenario.groups)
      for (const StackEntry& layer : group.stack)
        if (layer.name == set.layer && !ranges_intersection(nodes, {group.nodes()}).empty())
          return value_text(layer.protocol->parameters[set.field], set.value);
    return {};
  }

  /// The reader has taken the value's type from the first message with that field.
  UserText forged_value_text(const verbs::Intrude& intrude) const {
    if (!intrude.value) return {};
    for (const MessageInfo* message : served_messages(blueprint_.scenario))
      for (const FieldInfo& field : message->fields)
        if (message->name == intrude.message && field.name == intrude.field)
          return value_text(field, *intrude.value);
    return {};
  }

  const Step& step_;
  const Blueprint& blueprint_;
};

}  // namespace

StepDetails details_of(const Step& step, const Blueprint& blueprint) {
  return std::visit(KeyWords(step, blueprint), step.verb);
}

}  // namespace netsplit
