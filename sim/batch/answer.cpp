#include "sim/batch/answer.hpp"

#include <algorithm>
#include <set>

#include "sim/base/say.hpp"
#include "sim/batch/answer_parts.hpp"

namespace netsplit::batch {
namespace {

// In Spanish, both nouns for a row are feminine.
constexpr Text kAStrategy{"strategy", "estrategia"};
constexpr Text kASetting{"setting", "opción"};

constexpr Text kUse{"Use {0} {1}.", "Use {0} {1}."};
constexpr Text kForPartition{"for this partition", "para esta partición"};
constexpr Text kForScenarios{"for {0:this scenario|these {0} scenarios}",
                             "para {0:este escenario|estos {0} escenarios}"};
constexpr Text kForEach{"at every value of {} that was run", "con todos los valores de {} probados"};
constexpr Text kReasons{" It {0}.", " Con esta opción {0}."};
constexpr Text kNeverEndedBadly{"never ended badly", "ninguna ejecución acabó mal"};
constexpr Text kEndedBadlyLess{"ended badly less often", "hubo menos finales malos"};
constexpr Text kNeededNobody{"needed no operator", "no hizo falta ningún operador"};
constexpr Text kHasNoWarning{"has no warning", "no hay avisos"};
constexpr Text kIsBetter{" It is better in “{0}”: {1}, against {2} with {3}.",
                         " Es mejor en «{0}»: {1}, frente a {2} con {3}."};
constexpr Text kDidNoHarm{" It did no harm, and {0} of {1} runs ended well.",
                          " No causó ningún daño, y {0} de {1} ejecuciones acabaron bien."};
constexpr Text kDidLeastHarm{" It did the least harm: in {} of them.",
                             " Es la que menos daño causó: en {} de ellos."};
constexpr Text kDidAsWell{" {} did equally well.", " Con {} el resultado es igual de bueno."};
constexpr Text kNoPartition{
    " But this scenario has no partition, so it cannot show whether {} causes a split brain.",
    " Pero este escenario no tiene ninguna partición, así que no muestra si {} causa un cerebro dividido."};
constexpr Text kAxisIsFree{" Changing {} made no clear difference.",
                           " Cambiar {} no influyó de forma clara."};

constexpr Text kNone{"No recommendation. {}", "No hay recomendación. {}"};
constexpr Text kNoRuns{"Some rows have no runs with a result.",
                       "Algunas filas no tienen ninguna ejecución con resultado."};
constexpr Text kEvery{"Every {0}{1} {2}.", "Con cada {0}{1} {2}."};
constexpr Text kThatDecides{" that decides by itself", " que decide por sí sola"};
constexpr Text kWithoutWarning{" without a warning", " sin avisos"};
constexpr Text kHasWarning{"has a warning", "hay algún aviso"};
constexpr Text kDidHarm{"did harm", "hubo algún daño"};
constexpr Text kEndedBadly{"ended badly in some runs", "alguna ejecución acabó mal"};
constexpr Text kHarmOrBadEnd{"did harm or ended badly", "hubo daños o un mal final"};
constexpr Text kAllEqual{"These runs show no clear difference.",
                         "En estas ejecuciones no hay diferencias claras."};
constexpr Text kTradeOff{"{0} is better in “{1}”, but {2} is better in “{3}”.",
                         "{0} es mejor en «{1}», pero {2} es mejor en «{3}»."};
constexpr Text kOnlyChance{
    "Only rare failures separate the rows. Run more seeds to rule out chance.",
    "Las filas solo se distinguen por fallos poco frecuentes. Use más semillas para descartar el azar."};
constexpr Text kFewSeeds{"These are too few runs to judge the failed expectations. Use more seeds.",
                         "Son pocas ejecuciones para juzgar las expectativas incumplidas. Use más semillas."};
constexpr Text kOnlyConditions{
    "The rows ran under different conditions ({}). The table shows the effect.",
    "Cada fila se ejecutó en condiciones distintas ({}). La tabla muestra el efecto."};
constexpr Text kDepends{"The answer depends on {}.", "La respuesta depende de {}."};
constexpr Text kUnderUse{" With {0}, use {1}.", " Con {0}, use {1}."};
constexpr Text kUnderNone{" With {0}, there is no recommendation. {1}", " Con {0} no hay recomendación. {1}"};

class Recommending : AnswerParts {
 public:
  using AnswerParts::AnswerParts;

  std::string answer() const {
    if (choices_.empty())
      return words(kNone, conditions_.empty() ? words(kAllEqual) : words(kOnlyConditions, condition_names()));
    if (standings_.size() > 1) return by_conditions();
    const Standings& s = standings_.front();
    return s.result == Result::recommended ? recommendation(s) : words(kNone, why_none(s));
  }

 private:
  const Text& noun() const { return choices_.size() == 1 && varies("strategy") ? kAStrategy : kASetting; }

  std::string condition_names() const {
    std::vector<std::string> names;
    names.reserve(conditions_.size());
    for (const std::size_t l : conditions_) names.push_back(label_name(l));
    return listed(names);
  }

  std::string recommendation(const Standings& s) const {
    // An axis is left out of the name if the leaders have all of its values, in every combination.
    Rows named, unimportant;
    std::size_t combinations = 1;
    for (const std::size_t l : choices_) {
      std::set<std::string> all, of_leaders;
      for (const std::size_t r : s.order) all.insert(first_.rows[r].labels[l]);
      for (const std::size_t r : s.leaders) of_leaders.insert(first_.rows[r].labels[l]);
      combinations *= of_leaders.size();
      (all == of_leaders ? unimportant : named).push_back(l);
    }
    if (combinations != s.leaders.size() || named.empty()) {
      named = choices_;
      unimportant.clear();
    }
    const std::string chosen = name(s.order.front(), named);
    const bool is_partition =
        tables_.size() == 1 && prepared_.measure_by_name.contains(kDecides) && has_split();
    std::string text =
        words(kUse, chosen, is_partition ? words(kForPartition) : words(kForScenarios, tables_.size()));
    text += reasons(s);
    std::vector<std::string> others = distinct_names(s.leaders, named);
    std::erase(others, chosen);
    if (!others.empty()) text += words(kDidAsWell, listed(others));
    for (const std::size_t l : unimportant) text += words(kAxisIsFree, label_name(l));
    if (tables_.size() == 1 && !is_partition && varies("strategy") &&
        prepared_.measure_by_name.contains(kDecides))
      text += words(kNoPartition, chosen);
    return text;
  }

  /// Says what the leader avoided that other rows did not, and the first column that decided.
  std::string reasons(const Standings& s) const {
    const std::size_t leader = s.order.front();
    const Failures own = failures_of(tables_, leader);
    const std::vector<std::uint32_t> harms = main_harms(tables_, s.order, prepared_);
    if (tables_.size() > 1 && own.harms > 0) return words(kDidLeastHarm, own.harmed_scenarios);
    if (tables_.size() > 1 && s.finalists.size() < s.candidates.size())
      return words(kDidNoHarm, count_of(own.went_well), count_of(own.runs));
    std::vector<std::string> clauses;
    for (std::size_t h = 0; h < std::min<std::size_t>(harms.size(), 2); ++h)
      clauses.push_back(harm_clause(harms[h], false));
    const auto lost_by_bad_ends = [&](std::size_t r) {
      return !contains_row(s.finalists, r) && failures_of(tables_, r).harms == 0;
    };
    if (std::any_of(s.candidates.begin(), s.candidates.end(), lost_by_bad_ends))
      clauses.push_back(words(own.bad_ends == 0 ? kNeverEndedBadly : kEndedBadlyLess));
    if (!own.is_left_to_operator && !rows_with(&Failures::is_left_to_operator).empty())
      clauses.push_back(words(kNeededNobody));
    const bool has_score = s.leaders.size() < s.finalists.size();
    const bool is_only_warning = clauses.empty() && !has_score && !rows_with(&Failures::is_warned).empty();
    if (is_only_warning) clauses.push_back(words(kHasNoWarning));
    std::string text = clauses.empty() ? "" : words(kReasons, listed(clauses));
    Rows rivals{leader};
    for (const std::size_t r : s.finalists)
      if (!contains_row(s.leaders, r)) rivals.push_back(r);
    // Without other rivals, a column may show why the warnings matter.
    if (is_only_warning) rivals = s.order;
    if (const auto lead = first_lead(leader, rivals, true))
      text += words(kIsBetter, heading(*lead), value(*lead, leader), value(*lead, lead->worse),
                    rival_name(lead->worse, leader));
    return text;
  }

  std::string why_none(const Standings& s) const {
    const auto every = [&](const std::string& clause) {
      const bool any_waits =
          !rows_with(&Failures::is_left_to_operator).empty() &&
          (s.leaders.empty() || !failures_of(tables_, s.leaders.front()).is_left_to_operator);
      const bool any_warned = s.result != Result::warned && !rows_with(&Failures::is_warned).empty();
      return words(kEvery, noun(),
                   (any_warned ? words(kWithoutWarning) : "") + (any_waits ? words(kThatDecides) : ""),
                   clause);
    };
    const auto is_harmless = [&](std::size_t r) { return failures_of(tables_, r).harms == 0; };
    switch (s.result) {
      case Result::no_runs: return words(kNoRuns);
      case Result::warned: return every(words(kHasWarning));
      case Result::harm: return every(common_harm(s.candidates));
      case Result::bad_end:
        return every(words(std::all_of(s.candidates.begin(), s.candidates.end(), is_harmless)
                               ? kEndedBadly
                               : kHarmOrBadEnd));
      case Result::chance: return words(kOnlyChance);
      case Result::few_seeds: return words(kFewSeeds);
      case Result::equal:
      case Result::recommended: break;
    }
    for (const std::size_t r : s.leaders) {
      const auto ahead = first_lead(r, s.leaders, true), behind = first_lead(r, s.leaders, false);
      if (ahead && behind)
        return words(kTradeOff, name(r), heading(*ahead), name(behind->better), heading(*behind));
      if (!ahead && !behind) break;
    }
    return words(kAllEqual);
  }

  /// Names a harm that each of these rows did in some scenario. Without such a harm, returns "did harm".
  std::string common_harm(const Rows& rows) const {
    for (const std::uint32_t m : main_harms(tables_, rows, prepared_)) {
      const auto did_it = [&](std::size_t r) {
        return std::any_of(tables_.begin(), tables_.end(),
                           [&](const Table& table) { return table.rows[r].caution.has_harm(m); });
      };
      if (std::all_of(rows.begin(), rows.end(), did_it)) return harm_clause(m, true);
    }
    return words(kDidHarm);
  }

  std::string by_conditions() const {
    const auto recommends = [&](const Standings& s, const std::string& choice) {
      return s.result == Result::recommended && std::any_of(s.leaders.begin(), s.leaders.end(),
                                                            [&](std::size_t r) { return name(r) == choice; });
    };
    const auto all = [&](auto is) { return std::all_of(standings_.begin(), standings_.end(), is); };
    const Standings& front = standings_.front();
    for (const std::size_t r : front.leaders)
      if (all([&](const Standings& s) { return recommends(s, name(r)); }))
        return words(kUse, name(r), words(kForEach, condition_names()));
    const std::string why = why_none(front);
    if (all([&](const Standings& s) { return s.result != Result::recommended && why_none(s) == why; }))
      return words(kNone, why);
    std::string text = words(kDepends, condition_names());
    for (std::size_t g = 0;
         g < standings_.size() && (standings_.size() <= kMostNamed + 1 || tables_.size() > 1); ++g) {
      const Standings& s = standings_[g];
      const std::string under = name(s.order.front(), conditions_);
      text += s.result == Result::recommended ? words(kUnderUse, under, name(s.order.front()))
                                              : words(kUnderNone, under, why_none(s));
    }
    return text;
  }
};

}  // namespace

std::string answer_of(const std::vector<Table>& tables, const Prepared& prepared, Language language) {
  if (tables.empty() || tables.front().rows.size() < 2) return "";
  return Recommending(tables, prepared, language).answer();
}

}  // namespace netsplit::batch
