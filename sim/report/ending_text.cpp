#include "sim/report/ending_text.hpp"

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kAmountLasted{"{0} for {1}", "{0} durante {1}"};
constexpr Text kAmountPlain{"{0}: {1}", "{0}: {1}"};
constexpr Text kMainUntilEnd{"{}, until the end", "{}, hasta el final"};
constexpr Text kNoAnswerAtP99{"p99: no answer", "p99: sin respuesta"};
constexpr Text kLongestAndTotal{"{0} at a time, {1} in all", "{0} seguidos, {1} en total"};
constexpr Text kEndsInState{"at the end: {}", "al final: {}"};
constexpr Text kRequestsFail{"{} of {} {1:request|requests} {0:fails|fail}",
                             "{0:falla|fallan} {0} de {1} {1:petición|peticiones}"};

constexpr Text kRequestsWait{"{} of {} {1:request|requests} still {0:waits|wait} for an answer",
                             "{} de {} {1:petición|peticiones} {0:sigue|siguen} sin respuesta"};

constexpr std::pair<MetricRole, Text> kAmountsByRole[] = {
    {MetricRole::lost_writes,
     {"{} confirmed {0:write|writes} lost",
      "{} {0:escritura confirmada perdida|escrituras confirmadas perdidas}"}},
    {MetricRole::missing_writes,
     {"{} confirmed {0:write|writes} missing at the end",
      "al final {0:falta|faltan} {0} {0:escritura confirmada|escrituras confirmadas}"}},
    {MetricRole::second_writer,
     {"{} {0:write|writes} on a replaced primary",
      "{} {0:escritura|escrituras} en un primario ya sustituido"}},
    {MetricRole::killed_members,
     {"{} {0:member|members} shut down", "{} {0:miembro apagado|miembros apagados}"}},
    {MetricRole::outage, {"no request succeeds for {}", "ninguna petición tiene éxito durante {}"}},
    {MetricRole::write_outage, {"no write confirmed for {}", "sin confirmar escrituras durante {}"}}};

/// By RunEnding::Kind.
constexpr std::string_view kEndingKinds[] = {"well",    "degraded",  "bad-state",
                                             "stopped", "data-lost", "violation"};

UserText measured_text(const batch::MeasureEntry& entry, std::int64_t number, const Blueprint& blueprint) {
  const Value value{entry.type, entry.unit, number, {}, {}};
  return {words_of(value, blueprint, Language::english), words_of(value, blueprint, Language::spanish)};
}

/// Null for a measure that is no metric of the run, such as a statistic.
const MetricInfo* declaration_of(const batch::MeasureEntry& entry, const Blueprint& blueprint) {
  const Vocabulary& vocabulary = *blueprint.expectations->vocabulary;
  const std::size_t metric = vocabulary.metric(entry.name);
  return metric < vocabulary.metrics().size() ? &vocabulary.metrics()[metric] : nullptr;
}

/// Adds the system, if several have the measure.
UserText with_system(const UserText& text, const batch::MeasureEntry& entry, const Blueprint& blueprint) {
  constexpr Text kInSystem{"{0} in {1}", "{0} en {1}"};
  const MetricInfo* const metric = declaration_of(entry, blueprint);
  return text.empty() || metric == nullptr || metric->system.empty() ? text
                                                                     : say(kInSystem, text, metric->system);
}

}  // namespace

const batch::MeasureEntry* leading_state(const RunEnding& ending) {
  for (const RunEnding::Amount& state : ending.bad_states)
    if (const auto& entry = ending.entry(state);
        entry.meaning.role == MetricRole::stopped || harm_of(entry) == Harm::violation)
      return &entry;
  return ending.bad_states.empty() ? nullptr : &ending.entry(ending.bad_states.front());
}

UserText amount_text(const RunEnding& ending, const RunEnding::Amount& amount, const Blueprint& blueprint) {
  const batch::MeasureEntry& entry = ending.entry(amount);
  UserText value = entry.unit == Unit::duration && harm_of(entry) == Harm::none
                       ? both(to_three_digits(Duration{amount.value}))
                       : measured_text(entry, amount.value, blueprint);
  if (amount == ending.outage && ending.longest_outage)
    value = say(kLongestAndTotal, both(to_three_digits(*ending.longest_outage)), value);
  if (entry.meaning.kind == batch::MeasureKind::state_time)
    return say(kAmountLasted, plain_name(entry), value);
  if (const MetricInfo* const metric = declaration_of(entry, blueprint);
      metric != nullptr && !metric->amount.empty())
    return with_system(say(metric->amount, value), entry, blueprint);
  for (const auto& [role, sentence] : kAmountsByRole)
    if (entry.meaning.role == role) return with_system(say(sentence, value), entry, blueprint);
  return say(kAmountPlain, heading_of(entry), value);
}

UserText main_result_text(const RunEnding& ending, const Blueprint& blueprint) {
  if (!ending.main) return {};
  const RunEnding::Main& main = *ending.main;
  if (main.is_only_start)
    return ending.longest_trouble ? amount_text(ending, *ending.longest_trouble, blueprint) : UserText{};
  const batch::MeasureEntry& entry = (*ending.measures)[main.measure];
  UserText text;
  if (!main.value && entry.meaning.may_lack_answer() && ending.requests.not_ok + ending.requests.waiting > 0)
    text = say(kNoAnswerAtP99);
  else if (!main.value) text = say(main.declared.otherwise);
  else if (main.declared.kind == MainResult::Kind::total && *main.value == 0)
    text = say(main.declared.otherwise);
  else if (entry.unit != Unit::duration)
    text = say(main.declared.says, measured_text(entry, *main.value, blueprint));
  else if (*main.value > 0 || entry.meaning.kind == batch::MeasureKind::state_time)
    text = say(main.declared.says, both(to_three_digits(Duration{*main.value})));
  text = with_system(text, entry, blueprint);
  if (main.still_holds && !text.empty()) text = say(kMainUntilEnd, text);
  return main.beside ? joined(text, "; ", amount_text(ending, *main.beside, blueprint)) : text;
}

UserText bad_state_text(const RunEnding& ending) {
  const batch::MeasureEntry* const state = leading_state(ending);
  return state == nullptr ? UserText{} : say(kEndsInState, plain_name(*state));
}

UserText until_end_text(const UserText& time) { return say(kMainUntilEnd, time); }

UserText requests_text(const RunEnding::Requests& requests) {
  return say(kRequestsFail, count_text(requests.not_ok), count_text(requests.ended()));
}

UserText waiting_text(const RunEnding::Requests& requests) {
  return say(kRequestsWait, count_text(requests.waiting), count_text(requests.ended() + requests.waiting));
}

UserText ending_text(const RunEnding& ending, const Blueprint& blueprint) {
  const bool is_uneventful = ending.main && ending.main->declared.kind == MainResult::Kind::time_in &&
                             ending.main->value == 0 && !ending.main->is_only_start && !ending.main->beside;
  // Beside failed requests, the time in another state would be read as the length of the outage.
  const bool would_mislead = ending.main && ending.main->is_only_start && ending.requests.not_ok > 0;
  // An outage says more than a percentile.
  const bool comes_last = ending.outage && ending.main && ending.main->declared.kind == MainResult::Kind::p99;
  UserText text =
      is_uneventful || would_mislead || comes_last ? UserText{} : main_result_text(ending, blueprint);
  if (ending.outage) {
    const UserText outage = amount_text(ending, *ending.outage, blueprint);
    text = joined(
        text, "; ",
        ending.ends_in(ending.entry(*ending.outage).meaning.role) ? say(kMainUntilEnd, outage) : outage);
  }
  if (ending.killed_members)
    text = joined(text, "; ", amount_text(ending, *ending.killed_members, blueprint));
  if (ending.requests.not_ok > 0) text = joined(text, "; ", requests_text(ending.requests));
  if (ending.requests.waiting > 0) text = joined(text, "; ", waiting_text(ending.requests));
  if (comes_last) text = joined(text, "; ", main_result_text(ending, blueprint));
  const batch::MeasureEntry* const state = leading_state(ending);
  if (state == nullptr || state->meaning.is_outage()) return text;
  const batch::MeasureMeaning main =
      ending.main ? (*ending.measures)[ending.main->measure].meaning : batch::MeasureMeaning{};
  // No coordinator and no singleton instance are the same fact.
  const bool is_said =
      main.subject == state->name ||
      (main.role == MetricRole::no_holder && state->meaning.role == main.role && ending.main->still_holds);
  return is_said ? text : joined(text, "; ", bad_state_text(ending));
}

Json ending_json(const RunEnding& ending) {
  Json states = Json::array(), main;
  for (const RunEnding::Amount& state : ending.bad_states) states.push(ending.entry(state).name);
  if (ending.main)
    main = Json{{"measure", (*ending.measures)[ending.main->measure].name},
                {"value", ending.main->value ? Json(*ending.main->value) : Json()}};
  return {{"kind", kEndingKinds[static_cast<std::size_t>(ending.kind())]},
          {"main", main},
          {"bad-states", states},
          {"ok", ending.requests.ok},
          {"not-ok", ending.requests.not_ok},
          {"waiting", ending.requests.waiting},
          {"outage", ending.outage.value_or(RunEnding::Amount{}).value},
          {"running-members", ending.running_members},
          {"killed-members", ending.killed_members.value_or(RunEnding::Amount{}).value}};
}

}  // namespace netsplit
