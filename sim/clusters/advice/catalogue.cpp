#include "sim/clusters/advice/catalogue.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/scenario/language.hpp"
#include "sim/scenario/reading.hpp"
#include "sim/scenario/verbs.hpp"

namespace netsplit::advice {
namespace {

constexpr std::string_view kHitWords[] = {"member", "zone", "part", "minority", "half", "majority"};
constexpr std::size_t kMostFaults = 200, kMostFaultSteps = 20;
constexpr std::int64_t kMostDraws = 20;
constexpr double kMostPerYear = 1e6;

constexpr Text kFaultsWanted{"an object with 1 to 200 faults by their names",
                             "un objeto con 1 a 200 fallos por su nombre"};
constexpr Text kStepsWanted{"a list of 1 to 20 steps, as in [{\"crash\": \"{hit}\"}]",
                            "una lista de 1 a 20 pasos, como [{\"crash\": \"{hit}\"}]"};
constexpr Text kNoStepKey{"this step cannot have the key {}", "este paso no admite la clave {}"};
constexpr Text kStepWanted{"a step, as in {\"crash\": \"{hit}\"}", "un paso, como {\"crash\": \"{hit}\"}"};
constexpr Text kRatesWanted{"faults with their number a year, as in {\"crash\": 24}",
                            "fallos con su número al año, como {\"crash\": 24}"};
constexpr Text kWrongRate{"{} is not a rate", "{} no es una frecuencia"};
constexpr Text kWrongRateHint{
    "write how often it happens in a year, from 0 to 1000000 and without quotes: 0.5",
    "escriba cuántas veces ocurre al año, de 0 a 1000000 y sin comillas: 0.5"};
constexpr Text kOneRate{"a fault needs either \"per-year\" or \"per-member-year\"",
                        "un fallo necesita \"per-year\" o \"per-member-year\", pero no ambos"};
constexpr Text kWrongRange{"a range has two times, the shorter one first: [\"10s\", \"30s\"]",
                           "un intervalo tiene dos tiempos, primero el menor: [\"10s\", \"30s\"]"};
constexpr Text kLongFault{"a time in a fault is at most 1h", "un tiempo de un fallo es de 1h como mucho"};
constexpr Text kOwnStart{"netsplit sets {} itself", "netsplit pone {} por su cuenta"};
constexpr Text kOwnStartHint{"remove it. A later step can have a \"delay\" after the first one",
                             "quítelo. Un paso posterior puede llevar un \"delay\" respecto al primero"};
constexpr Text kNoPlaceholder{"there is no placeholder {}", "no existe el marcador {}"};
constexpr Text kNoSuchFault{"there is no fault {}", "no existe el fallo {}"};

constexpr KeyInfo kCatalogueKeys[] = {{"about", {}, {}},
                                      {"format", {}, {}},
                                      {"extends", {}, {}},
                                      {"full-restart", {}, {}},
                                      {"repair", {}, {}},
                                      {"faults",
                                       {},
                                       {"the faults by their names; review --print-faults prints an example",
                                        "los fallos por su nombre; review --print-faults imprime un ejemplo"},
                                       true}};
constexpr KeyInfo kFaultKeys[] = {
    {"title", {}, {}},
    {"title-at-primary", {}, {}},
    {"title-at-replica", {}, {}},
    {"title-at-arbiter", {}, {}},
    {"kind",
     {},
     {"crash, pause, network, rollout or restart", "crash, pause, network, rollout o restart"},
     true},
    {"per-year", {}, {}},
    {"per-member-year", {}, {}},
    {"hits", {}, {}},
    {"cuts-off", {}, {}},
    {"must-survive", {}, {}},
    {"only-shown", {}, {}},
    {"only-risk", {}, {}},
    {"needs", {}, {}},
    {"least-members", {}, {}},
    {"draws", {}, {}},
    {"discovery", {}, {}},
    {"steps", {}, {"what happens", "lo que ocurre"}, true}};

double read_rate(Reading& reading, const Spot& spot) {
  if (spot->is_number() && spot->number() >= 0 && spot->number() <= kMostPerYear) return spot->number();
  reading.error(spot, say(kWrongRate, printable(cut_short(to_json_text(spot.json()), 40))),
                say(kWrongRateHint));
  return 0;
}

void check_times(Reading& reading, const Spot& spot) {
  if (spot.json() == Json(kSafePausePlaceholder) || spot.json() == Json(kLongestPausePlaceholder)) return;
  if (spot->is_array() && spot->items().size() != 2) return reading.error(spot, say(kWrongRange));
  const auto low = reading.read_time(spot->is_array() ? Spot(spot, 0) : spot);
  const auto high = spot->is_array() ? reading.read_time(Spot(spot, 1)) : low;
  if (low && high && low > high) reading.error(spot, say(kWrongRange));
  if (high > std::chrono::hours{1}) reading.error(spot, say(kLongFault));
}

void check_placeholders(Reading& reading, const Spot& spot, const Subject& subject) {
  const std::vector<std::string> known(subject.placeholders().begin(), subject.placeholders().end());
  const std::string& text = spot->text();
  for (std::size_t open = text.find('{'); open != std::string::npos; open = text.find('{', open + 1))
    if (const std::string word = text.substr(open, text.find('}', open) - open + 1);
        !std::ranges::contains(known, word))
      return reading.unknown(spot, kNoPlaceholder, word, known);
}

/// The keys that this step can have. Without a verb, those are the keys of all verbs.
std::vector<std::string> keys_for(const Json& step) {
  const auto is_used = [&](const VerbInfo& verb) { return step.find(verb.word) != nullptr; };
  const bool has_verb = std::ranges::any_of(verb_infos(), is_used);
  std::vector<std::string> keys;
  for (const KeyInfo& key : keys_of("step")) keys.emplace_back(key.word);
  for (const VerbInfo& verb : verb_infos()) {
    if (has_verb && !is_used(verb)) continue;
    keys.emplace_back(verb.word);
    for (const KeyInfo& detail : verb.details) keys.emplace_back(detail.word);
  }
  return keys;
}

/// The reader of scenarios checks the other values later.
void check_step(Reading& reading, const Spot& step, bool is_first, const Subject& subject) {
  if (!step->is_object()) return reading.wrong_kind(step, kStepWanted);
  const std::vector<std::string> keys = keys_for(step.json());
  // The protocol declares the further keys of its action.
  const bool has_action = step->find("do") != nullptr;
  for (const JsonMember& member : step->members()) {
    const Spot spot(step, member);
    const bool is_wait = member.key == "delay" && step->find("degrade") == nullptr;
    if (member.key == "at" || member.key == "name" || ((is_wait || member.key == "after") && is_first))
      reading.error_at_key(spot, say(kOwnStart, shown(member.key)), say(kOwnStartHint));
    else if (std::ranges::contains(kRangeKeys, member.key)) check_times(reading, spot);
    else if (!std::ranges::contains(keys, member.key) && !has_action)
      reading.unknown(spot, kNoStepKey, member.key, keys, true);
    else if (member.key == "times") reading.read_whole(spot, 1, 100);
    else if (spot->is_string() && member.key != "title") check_placeholders(reading, spot, subject);
  }
}

CatalogueEntry read_entry(Reading& reading, const Spot& spot, const Subject& subject) {
  CatalogueEntry entry;
  Fault& fault = entry.fault;
  fault.name = spot.key();
  reading.check_name(spot, fault.name, true);
  const ObjectReader object(reading, spot, kFaultKeys);
  if (!object) return entry;
  const auto word = [&](std::string_view key, std::span<const std::string_view> words) {
    const auto value = object.find(key);
    return value ? reading.read_word(*value, words).value_or(0) : 0;
  };
  const auto whole = [&](std::string_view key, std::int64_t most) {
    const auto value = object.find(key);
    return static_cast<std::size_t>(value ? reading.read_whole(*value, 1, most).value_or(1) : 1);
  };
  if (const auto title = object.find("title")) fault.title = reading.read_user_text(*title);
  if (fault.title.en.empty()) fault.title.en = fault.title.es.empty() ? fault.name : fault.title.es;
  if (fault.title.es.empty()) fault.title.es = fault.title.en;
  for (std::size_t p = 0; p < std::size(kPlaces); ++p)
    if (const auto title = object.find(placed_title_key(p)))
      fault.placed_titles[p] = reading.read_user_text(*title);
  fault.kind = static_cast<FaultKind>(word("kind", kFaultKinds));
  fault.cuts_off =
      fault.kind == FaultKind::pause ? CutOff::hit : static_cast<CutOff>(word("cuts-off", kCutOffs));
  fault.needs = static_cast<Needs>(word("needs", kNeeds));
  if (const auto must = object.find("must-survive"))
    fault.must_survive = reading.read_flag(*must).value_or(false);
  const auto in_all = object.find("per-year"), of_each = object.find("per-member-year");
  if (in_all.has_value() == of_each.has_value()) reading.error(spot, say(kOneRate));
  else fault.per_year = read_rate(reading, in_all ? *in_all : *of_each);
  entry.is_per_member = of_each.has_value();
  entry.hits = static_cast<Hits>(word("hits", kHitWords));
  entry.least_members = whole("least-members", 1000);
  entry.draws = whole("draws", kMostDraws);
  if (const auto discovery = object.find("discovery")) entry.discovery = discovery->json();
  fault.is_aside = fault.kind == FaultKind::restart && object.find("discovery");
  if (const auto shown = object.find("only-shown"); shown && reading.read_flag(*shown).value_or(false)) {
    fault.is_aside = true;
    fault.must_survive = false;
    fault.per_year = 0;
  }
  if (const auto risk = object.find("only-risk"); risk && reading.read_flag(*risk).value_or(false)) {
    fault.is_only_risk = true;
    fault.must_survive = false;
    fault.per_year = 0;
  }
  const auto steps = object.find("steps");
  if (!steps) return entry;
  if ((*steps)->is_array() && (*steps)->items().size() <= kMostFaultSteps) entry.steps = (*steps)->items();
  if (entry.steps.empty()) reading.wrong_kind(*steps, kStepsWanted);
  for (std::size_t i = 0; i < entry.steps.size(); ++i) check_step(reading, Spot(*steps, i), i == 0, subject);
  fault.is_transient =
      fault.kind == FaultKind::network && std::ranges::all_of(entry.steps, [](const Json& step) {
        return step.is_object() && step.find("for") != nullptr;
      });
  return entry;
}

/// An own fault takes the place of a shipped one with its name. The others follow.
std::vector<CatalogueEntry> merged(std::vector<CatalogueEntry> shipped, std::vector<CatalogueEntry> own) {
  for (CatalogueEntry& entry : own) {
    const auto same = std::ranges::find_if(
        shipped, [&](const CatalogueEntry& other) { return other.fault.name == entry.fault.name; });
    (same == shipped.end() ? shipped.emplace_back() : *same) = std::move(entry);
  }
  return shipped;
}

/// Returns false if the key is not that of a repair time.
bool read_repair_time(Reading& reading, const Spot& spot, RepairTimes& times) {
  if (spot.key() != "full-restart" && spot.key() != "repair") return false;
  times.is_restart_given = times.is_restart_given || spot.key() == "full-restart";
  (spot.key() == "repair" ? times.repair : times.full_restart) =
      reading.read_time(spot).value_or(Duration{0});
  return true;
}

}  // namespace

Catalogue read_catalogue(const std::string& path, std::string_view system) {
  Problems problems;
  const auto tree = path.empty() ? read_json(subject_of(system).catalogue(), "faults.json", problems)
                                 : read_json_file(path, problems);
  if (!tree) throw BadInput(std::move(problems));
  const Registry none;
  Reading reading(path, none, {}, problems);
  const Spot root(*tree);
  const ObjectReader file(reading, root, kCatalogueKeys);
  Catalogue catalogue;
  if (const auto format = file.find("format")) reading.read_whole(*format, 1, 1);
  if (file)
    for (const JsonMember& member : root->members())
      read_repair_time(reading, Spot(root, member), catalogue.times);
  if (const auto faults = file.find("faults")) {
    if ((*faults)->is_object() && (*faults)->members().size() <= kMostFaults)
      for (const JsonMember& member : (*faults)->members())
        catalogue.entries.push_back(read_entry(reading, Spot(*faults, member), subject_of(system)));
    if (catalogue.entries.empty()) reading.wrong_kind(*faults, kFaultsWanted);
  }
  const auto extends = file.find("extends");
  const bool is_extension = extends && reading.read_flag(*extends).value_or(false);
  if (problems.has_errors()) throw BadInput(std::move(problems));
  for (CatalogueEntry& entry : catalogue.entries) entry.fault.is_clause = path.empty();
  if (is_extension)
    catalogue.entries = merged(read_catalogue("", system).entries, std::move(catalogue.entries));
  catalogue.has_shipped = path.empty() || is_extension;
  return catalogue;
}

void apply_rates(const std::string& path, Study& study) {
  Problems problems;
  const auto tree = read_json_file(path, problems);
  if (!tree) throw BadInput(std::move(problems));
  const Registry none;
  Reading reading(path, none, {}, problems);
  const Spot root(*tree);
  // One file serves several clusters, so it may name shipped faults that this plan lacks.
  std::vector<std::string> known{"full-restart", "repair"};
  for (const Fault& fault : study.faults) known.push_back(fault.name);
  for (const CatalogueEntry& entry : read_catalogue("", study.system).entries)
    if (!std::ranges::contains(known, entry.fault.name)) known.push_back(entry.fault.name);
  if (!root->is_object()) reading.wrong_kind(root, kRatesWanted);
  for (std::size_t i = 0; root->is_object() && i < root->members().size(); ++i) {
    const Spot spot(root, root->members()[i]);
    if (!std::ranges::contains(known, spot.key())) {
      reading.error_at_key(spot, say(kNoSuchFault, shown(spot.key())), names_of_faults(spot.key(), known));
    } else if (!read_repair_time(reading, spot, study.times)) {
      const double rate = read_rate(reading, spot);
      if (const auto fault = std::ranges::find(study.faults, spot.key(), &Fault::name);
          fault != study.faults.end()) {
        fault->per_year = rate;
        fault->has_own_rate = true;
      }
    }
  }
  if (problems.has_errors()) throw BadInput(std::move(problems));
}

UserText names_of_faults(std::string_view typed, const std::vector<std::string>& known) {
  constexpr Text kNear{"did you mean {}?", "¿quiso decir {}?"};
  constexpr Text kAll{"choose from {}", "elija entre {}"};
  const auto near = nearest(typed, known);
  return near ? say(kNear, *near) : say(kAll, fmt::format("{}", fmt::join(known, ", ")));
}

}  // namespace netsplit::advice
