// Expectations as the report shows them: verdict, what it came to, the first witness and one line of why.

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/causes/analysis.hpp"
#include "sim/causes/violating_operation.hpp"
#include "sim/causes/why_two_holders.hpp"
#include "sim/report/expectation_notes.hpp"
#include "sim/report/idle_fault.hpp"
#include "sim/report/report.hpp"
#include "sim/report/warnings/run_warnings.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/setup/supporting.hpp"
#include "sim/run/simulation.hpp"
#include "sim/run/untested.hpp"
#include "sim/scenario/mistakes.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kMistakeIdleRule{"not tested: a link rule carried no message",
                                "sin probar: por una regla de enlaces no pasó ningún mensaje"};
constexpr Text kMistakeUnformed{"not tested: the cluster never formed",
                                "sin probar: el clúster no llegó a formarse"};
constexpr Text kMistakeEarlyFault{"not tested: «{}» began before the cluster had formed",
                                  "sin probar: «{}» empezó antes de formarse el clúster"};
constexpr Text kMistakeUndeliverable{"not tested: messages could not be delivered",
                                     "sin probar: hubo mensajes que no se pudieron entregar"};
constexpr Text kMistakeLimit{"not tested: the run met a limit of the model",
                             "sin probar: la ejecución llegó a un límite del modelo"};
constexpr Text kMistakeShortRun{
    "not tested: the run ends before the protocols' timeouts for «{}» expire. Add \"settle\": true",
    "sin probar: la ejecución termina antes de que venzan los plazos de los protocolos tras «{}». Añada \"settle\": true"};
constexpr Text kMistakeHiddenWrites{
    "not tested: the store does not report what it has. Add a read-back client, and expect reads.stale == 0",
    "sin probar: el almacén no informa de lo que contiene. Añada un cliente read-back y espere reads.stale == 0"};
constexpr Text kMistakeInScenario{"not tested: the scenario has a mistake",
                                  "sin probar: el escenario tiene un error"};
constexpr Text kMistakeNoMark{"not tested: no node set the mark \"{}\"",
                              "sin probar: ningún nodo puso la marca \"{}\""};
constexpr Text kMistakeFewMarks{"not tested: some node never set the mark \"{}\"",
                                "sin probar: algún nodo no llegó a poner la marca \"{}\""};

UserText idle_invariant_text(const ExpectationSpec& spec, const Blueprint& blueprint) {
  const Invariant& invariant = *std::ranges::find(
      blueprint.protocols[declaring_layer(spec, blueprint).index()]->invariants, spec.name, &Invariant::name);
  return say(invariant.needs_all_nodes ? kMistakeFewMarks : kMistakeNoMark, invariant.tested_by);
}

/// "not tested: the cluster never formed". Requires a judgement with Unreached::mistake.
UserText mistake_text(const Simulation& simulation, std::size_t expectation) {
  const Blueprint& blueprint = simulation.blueprint();
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  const auto title = [&] {
    return judgement.fault.index() < blueprint.steps.size() ? fault_title(judgement.fault, blueprint)
                                                            : both(simulation.step_of(judgement.fault).name);
  };
  switch (static_cast<Mistake>(judgement.mistake)) {
    case Mistake::idle_link_rule: return say(kMistakeIdleRule);
    case Mistake::unformed_cluster: return say(kMistakeUnformed);
    case Mistake::early_fault: return say(kMistakeEarlyFault, title());
    case Mistake::undeliverable: return say(kMistakeUndeliverable);
    case Mistake::model_limit: return say(kMistakeLimit);
    case Mistake::short_run: return say(kMistakeShortRun, title());
    case Mistake::idle_invariant:
      return idle_invariant_text(blueprint.scenario.expectations[expectation], blueprint);
    case Mistake::hidden_writes: return say(kMistakeHiddenWrites);
    case Mistake::mismatch:
    case Mistake::impossible_count:
    case Mistake::idle_step:
    case Mistake::misleading_name:
    case Mistake::ambiguous_topology:
    case Mistake::risky_setting: return say(kMistakeInScenario);
  }
  return {};
}

constexpr Text kModeAlways{"always", "siempre"};
constexpr Text kModeNever{"never", "nunca"};
constexpr Text kModeEventually{"eventually", "alguna vez"};
constexpr Text kModeFinally{"finally", "al final"};
constexpr Text kModeAt{"at {}", "a los {}"};
constexpr Text kExpectFrom{"from {}", "desde {}"};
constexpr Text kExpectUntil{"until {}", "hasta {}"};
constexpr Text kExpectBy{"by {}", "antes de {}"};
constexpr Text kExpectWithin{"within {0} after {1}", "en {0} tras {1}"};
constexpr Text kExpectWithinStart{"within {}", "en {}"};
constexpr Text kExpectAfter{"after {}", "tras {}"};
constexpr Text kExpectDespite{"despite {}", "pese a {}"};
constexpr Text kReadingLacking{"{0}: not true of {1}", "{0}: no se cumple en {1}"};
constexpr Text kReadingNobody{"{}: nobody", "{}: nadie"};
constexpr Text kReadingHaving{"{0}: {1}", "{0}: {1}"};
constexpr Text kReadingTrueOf{"{0}: true of {1}", "{0}: se cumple en {1}"};
constexpr Text kReadingValue{"{0} is {1}", "{0} = {1}"};
constexpr Text kReadingJustOver{"{0} is just over {1}", "{0} es algo más de {1}"};
constexpr Text kReadingJustUnder{"{0} is just under {1}", "{0} es algo menos de {1}"};
constexpr Text kHeldBy{"{0}; held by {1}", "{0}; lo tienen {1}"};
constexpr Text kUnreachedNeverBegan{"not tested: the moment that it refers to never came",
                                    "sin probar: no llegó el momento al que se refiere"};
constexpr Text kUnreachedBeganTooLate{"not tested: its deadline came before its start",
                                      "sin probar: su plazo acabó antes de empezar"};
constexpr Text kUnreachedNeverEnded{"not tested: the run ended before its deadline",
                                    "sin probar: la ejecución acabó antes que su plazo"};
constexpr Text kUnreachedRuledOut{"not tested: «{}» has a probability, and does not happen with this seed",
                                  "sin probar: «{}» tiene una probabilidad, y con esta semilla no ocurre"};
constexpr Text kUnreachedFault{"not tested: «{}» had no effect", "sin probar: «{}» no tuvo efecto"};
constexpr Text kUnreachedFaultLater{"it began at {}, after the time of this expectation",
                                    "empezó a los {}, después del plazo de esta expectativa"};
constexpr Text kUnreachedNothingMeasured{"not tested: nothing was measured", "sin probar: no se midió nada"};
constexpr Text kUnreachedNothingSucceeded{
    "not tested: no operation that it checks succeeded",
    "sin probar: no tuvo éxito ninguna de las operaciones que comprueba"};
constexpr Text kMeasuredAlready{"already", "ya antes"};
constexpr Text kExpectFirst{"first failure at {0}: {1}", "primer incumplimiento a los {0}: {1}"};
constexpr Text kExpectNotYet{"still not true at {0}: {1}", "a los {0} aún no se cumple: {1}"};
constexpr Text kExpectInTheEnd{"in the end: {1}", "al final: {1}"};
constexpr Text kExpectThen{"at {0}: {1}", "a los {0}: {1}"};

using Expected = RunReport::Expected;

UserText mode_text(const ExpectationSpec& spec) {
  switch (spec.mode) {
    case ExpectationSpec::Mode::always: return say(kModeAlways);
    case ExpectationSpec::Mode::never: return say(kModeNever);
    case ExpectationSpec::Mode::eventually: return say(kModeEventually);
    case ExpectationSpec::Mode::finally: return say(kModeFinally);
    case ExpectationSpec::Mode::at: return say(kModeAt, both(spec.at));
  }
  return {};
}

UserText window_text(const ExpectationSpec& spec, const Blueprint& blueprint) {
  UserText text;
  const auto add = [&](const UserText& part) { text = joined(text, ", ", part); };
  const auto moment = [&](const ExpectationSpec::Source& of) { return moment_in_words(of.text, blueprint); };
  if (spec.from) add(say(kExpectFrom, moment(*spec.from)));
  if (spec.until) add(say(kExpectUntil, moment(*spec.until)));
  if (spec.by) add(say(kExpectBy, both(*spec.by)));
  if (spec.within && spec.after) add(say(kExpectWithin, both(*spec.within), moment(*spec.after)));
  if (spec.within && !spec.after) add(say(kExpectWithinStart, both(*spec.within)));
  if (spec.after && !spec.within) add(say(kExpectAfter, moment(*spec.after)));
  UserText faults;
  for (const FaultId fault : spec.despite) {
    const UserText title = fault_title(fault, blueprint);
    faults = joined(faults, ", ", {title.en, "«" + title.es + "»"});
  }
  if (!faults.empty()) add(say(kExpectDespite, faults));
  return text;
}

/// A value that only differs from the claim's own by digits that nobody is shown: "never more than 10 s" is
/// not broken by 10 s.
const Text& value_sentence(const Value& value, const UserText& shown, const Claim& claim,
                           const Blueprint& blueprint) {
  const Text* sentence = &kReadingValue;
  walk(
      claim,
      [&](const Operand& operand, const facts::Quantified*) {
        const auto* limit = std::get_if<operands::Literal>(&operand.source);
        if (limit == nullptr || operand.type != ValueType::number || limit->value.number == value.number ||
            limit->value.unit != value.unit ||
            words_of(limit->value, blueprint, Language::english) != shown.en)
          return;
        sentence = value.number > limit->value.number ? &kReadingJustOver : &kReadingJustUnder;
      },
      [](const facts::Quantified&) {});
  return *sentence;
}

UserText reading_text(const Finding& reading, const Claim& claim, const Blueprint& blueprint) {
  if (reading.nodes) {
    const Finding::Nodes& found = *reading.nodes;
    const auto named = [&](const NodeSet& first, std::size_t total) {
      constexpr std::size_t kShown = 6;
      return UserText{list_in_sentence(first, blueprint, Language::english, kShown, total),
                      list_in_sentence(first, blueprint, Language::spanish, kShown, total)};
    };
    // Of all, those tell more of whom it is not true.
    if (found.quantifier == facts::Quantified::Count::all && found.lacking != 0)
      return say(kReadingLacking, reading.text, named(found.first_lacking, found.lacking));
    if (found.having == 0) return say(kReadingNobody, reading.text);
    // "none of a..b: up: a and b" would say the opposite.
    return say(found.quantifier ? kReadingTrueOf : kReadingHaving, reading.text,
               named(found.first_having, found.having));
  }
  if (!reading.value) return {};
  // Without braces, "a.suspects is d" reads like a sentence.
  if (reading.value->type == ValueType::nodes && reading.value->nodes.size() == 1)
    return say(kReadingValue, reading.text, "{" + blueprint.node_name(reading.value->nodes.front()) + "}");
  const UserText value{words_of(*reading.value, blueprint, Language::english),
                       words_of(*reading.value, blueprint, Language::spanish)};
  return say(value_sentence(*reading.value, value, claim, blueprint), reading.text, value);
}

UserText idle_fault_text(const Judgement& judgement, const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  const UserText title = fault_title(judgement.fault, blueprint);
  if (is_ruled_out(judgement.fault, blueprint)) return say(kUnreachedRuledOut, title);
  const Receipt& receipt = simulation.receipts()[judgement.fault.index()];
  const bool began_later = receipt.begun != 0 && judgement.closed && receipt.first_begin > *judgement.closed;
  return with_because(say(kUnreachedFault, title),
                      began_later ? say(kUnreachedFaultLater, both(receipt.first_begin - kStart))
                                  : idle_reason(judgement.fault, simulation));
}

UserText unreached_text(const Simulation& simulation, std::size_t index) {
  const Judgement& judgement = simulation.judge().judgements()[index];
  switch (judgement.unreached) {
    case Unreached::no: return {};
    case Unreached::never_began: return say(kUnreachedNeverBegan);
    case Unreached::began_too_late: return say(kUnreachedBeganTooLate);
    case Unreached::never_ended: return say(kUnreachedNeverEnded);
    case Unreached::fault_without_effect: return idle_fault_text(judgement, simulation);
    case Unreached::nothing_measured:
      return with_because(say(kUnreachedNothingMeasured), unmeasured_reason(index, simulation));
    case Unreached::nothing_succeeded: return say(kUnreachedNothingSucceeded);
    case Unreached::mistake: return mistake_text(simulation, index);
  }
  return {};
}

/// What is told of the moment that was looked at: the first offence, or the end of the time that was given.
const Text& witness_sentence(ExpectationSpec::Mode mode) {
  switch (mode) {
    case ExpectationSpec::Mode::always:
    case ExpectationSpec::Mode::never: return kExpectFirst;
    case ExpectationSpec::Mode::eventually: return kExpectNotYet;
    case ExpectationSpec::Mode::finally: return kExpectInTheEnd;
    case ExpectationSpec::Mode::at: return kExpectThen;
  }
  return kExpectFirst;
}

/// Sets `first` and `seen` of an expectation that did not hold.
void describe_failure(const Simulation& simulation, std::size_t index, RunReport::Expected& row) {
  const Blueprint& blueprint = simulation.blueprint();
  const Judgement& judgement = row.judgement;
  if (judgement.verdict == Verdict::not_reached) {
    row.first = unreached_text(simulation, index);
    return;
  }
  if (const Offence offence = offence_in(simulation, index); offence.operation != nullptr) {
    row.seen = {offence.says};
    row.first = say(kExpectFirst, time_text(offence.time(), blueprint), offence.says);
    return;
  }
  if (!judgement.witness) return;
  const Expectations& all = *blueprint.expectations;
  const Claim& claim = all.watches[all.expectations[index].watch].claim;
  for (std::size_t i = 0; i < judgement.witness->readings.size() && i < 3; ++i)
    if (UserText text = reading_text(judgement.witness->readings[i], claim, blueprint); !text.empty())
      row.seen.push_back(std::move(text));
  if (const NodeSet holders = holders_of_one_thing(simulation, *judgement.witness);
      !holders.empty() && !row.seen.empty())
    row.seen.back() = say(kHeldBy, row.seen.back(),
                          UserText{list_in_sentence(holders, blueprint, Language::english),
                                   list_in_sentence(holders, blueprint, Language::spanish)});
  UserText read;
  // The nodes that have a property also show that it is true.
  const std::vector<Finding>& readings = judgement.witness->readings;
  const bool repeats =
      row.seen.size() > 1 && readings[0].value && readings[1].nodes && readings[0].text == readings[1].text;
  for (std::size_t i = repeats ? 1 : 0; i < row.seen.size(); ++i) read = joined(read, "; ", row.seen[i]);
  const ExpectationSpec::Mode mode = blueprint.scenario.expectations[index].mode;
  row.first = say(witness_sentence(mode), time_text(judgement.witness->time, blueprint), read);
}

/// How long it took to come true, or the one value that was read.
UserText measured_text(const Judgement& judgement, ExpectationSpec::Mode mode, const Blueprint& blueprint) {
  if (mode == ExpectationSpec::Mode::eventually && judgement.verdict == Verdict::held && judgement.took()) {
    const Duration took = *judgement.took();
    // True when its time began to count: it did not take any.
    if (took == Duration{0}) return say(kMeasuredAlready);
    // Seconds as in the story, unless that would print 0.00 s or the whole run is a matter of milliseconds.
    const bool is_long_run = blueprint.scenario.length >= std::chrono::seconds{10};
    return took >= std::chrono::milliseconds{is_long_run ? 10 : 1000} ? time_text(kStart + took, blueprint)
                                                                      : both(took);
  }
  if (mode == ExpectationSpec::Mode::eventually || !judgement.witness) return {};
  if (judgement.verdict == Verdict::not_reached) return {};
  const auto& readings = judgement.witness->readings;
  const auto value =
      std::find_if(readings.begin(), readings.end(), [](const Finding& r) { return r.value.has_value(); });
  if (value == readings.end()) return {};
  return {words_of(*value->value, blueprint, Language::english),
          words_of(*value->value, blueprint, Language::spanish)};
}

/// Whether a time or an amount was measured.
bool has_amount(const Judgement& judgement, ExpectationSpec::Mode mode) {
  if (mode == ExpectationSpec::Mode::eventually || !judgement.witness) return true;
  constexpr std::int64_t kLargest = 1'000'000'000'000;
  for (const Finding& reading : judgement.witness->readings)
    if (reading.value)
      return reading.value->type == ValueType::number &&
             (reading.value->unit != Unit::none || std::abs(reading.value->number) < kLargest);
  return false;
}

bool is_supporting_invariant(const ExpectationSpec& spec, const Blueprint& blueprint) {
  return spec.is_invariant && std::ranges::any_of(blueprint.protocols, [&](const auto& protocol) {
           return std::ranges::count(protocol->invariants, spec.name, &Invariant::name) != 0 &&
                  only_supports(*protocol, blueprint.scenario);
         });
}

/// Whether the scenario's author says why the expectation fails. A variant may only list its name.
bool has_own_reason(const Scenario& scenario, std::size_t expectation) {
  const ExpectationSpec& spec = scenario.expectations[expectation];
  for (const VariantSpec& variant : scenario.variants)
    for (const auto& [name, reason] : variant.fails)
      if (variant.name == scenario.variant && name == spec.name) return !reason.empty();
  return !spec.fails.empty();
}

}  // namespace

std::vector<RunReport::Expected> stated_expectations(const Blueprint& blueprint) {
  std::vector<Expected> rows;
  for (const ExpectationSpec& spec : blueprint.scenario.expectations) {
    Expected row;
    row.number = rows.size() + 1;
    row.name = spec.name;
    row.says = spec.says;
    row.mode = mode_text(spec);
    row.claim = spec.claim.text;
    row.window = window_text(spec, blueprint);
    row.hint = spec.hint;
    row.meant_to_fail = spec.fails;
    row.is_supporting = is_supporting_invariant(spec, blueprint);
    rows.push_back(std::move(row));
  }
  return rows;
}

std::vector<RunReport::Expected> judged_expectations(const Simulation& simulation) {
  if (!simulation.judge().is_finished()) return {};
  const Blueprint& blueprint = simulation.blueprint();
  std::vector<Expected> rows = stated_expectations(blueprint);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    Expected& row = rows[i];
    row.judgement = simulation.judge().judgements()[i];
    row.measured = measured_text(row.judgement, blueprint.scenario.expectations[i].mode, blueprint);
    row.notes = claim_notes(simulation, i);
    row.is_amount = has_amount(row.judgement, blueprint.scenario.expectations[i].mode);
    const Expectations& plan = simulation.judge().plan();
    if (const auto& read = plan.watches[plan.expectations[i].watch].metrics; read.size() == 1)
      row.role = plan.vocabulary->metrics()[read.front()].role;
    row.is_explained = row.judgement.verdict == Verdict::failed && blueprint.scenario.is_as_written &&
                       has_own_reason(blueprint.scenario, i);
    if (row.judgement.verdict != Verdict::held) describe_failure(simulation, i, row);
    if (row.judgement.verdict == Verdict::failed) row.operations = operations_behind(simulation, i);
  }
  return rows;
}

void set_reason(RunReport::Expected& row, const causes::Analysis& analysis) {
  row.chain = analysis.as_chain();
  row.marks = analysis.marks;
  row.lacks_rows = analysis.first_unrecorded.has_value();
  (row.chain.is_only_meanwhile ? row.meanwhile : row.why) = brief_of(row.chain);
}

std::vector<RunReport::Expected> make_expected(const Simulation& simulation, const Story& story,
                                               const std::string& why_command) {
  std::vector<Expected> rows = judged_expectations(simulation);
  for (Expected& row : rows) {
    if (row.judgement.verdict == Verdict::held) continue;
    if (UserText note = early_failure_note(simulation, row.number - 1); !note.empty())
      row.notes.push_back(std::move(note));
    if (row.judgement.verdict == Verdict::failed)
      if (UserText note =
              note_if_broken([&] { set_reason(row, causes::analyse(simulation, story, row.number - 1)); });
          !note.empty())
        row.notes.push_back(std::move(note));
    // Only where that page has more to tell than this one.
    const bool has_faults_to_leave_out =
        row.judgement.verdict == Verdict::failed && !simulation.receipts().empty();
    if (!row.chain.steps.empty() || row.lacks_rows || !row.operations.empty() || has_faults_to_leave_out)
      row.see = why_command + " " + fmt::format("{}", row.number);
  }
  return rows;
}

}  // namespace netsplit
