#include "sim/batch/answer.hpp"

#include <algorithm>
#include <set>

#include "sim/base/math.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/answer_parts.hpp"
#include "sim/batch/goal.hpp"

namespace netsplit::batch {
namespace {

// In Spanish, both nouns for a row are feminine.
constexpr Text kAStrategy{"strategy", "estrategia"};
constexpr Text kASetting{"setting", "opción"};

constexpr Text kUse{"Use {0} {1}.", "Use {0} {1}."};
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
constexpr Text kDidBest{"{0} did best {1}.", "{0} dio el mejor resultado {1}."};
constexpr Text kOfCurrent{"Without the historical strategies, {}",
                          "Sin contar las estrategias históricas, {}"};
constexpr Text kMetExpectations{"met more expectations", "se cumplieron más expectativas"};
constexpr Text kSurvivedCrash{" Unlike {}, it survived the crash of a minority.",
                              " A diferencia de {}, sobrevivió a la caída de una minoría."};
constexpr Text kNoAdvice{" This is not a recommendation: {}.", " No es una recomendación: {}."};
constexpr Text kNoPartition{"no partition of the members was run",
                            "no se probó ninguna partición entre los miembros"};
constexpr Text kNoCrash{"no crash was run", "no se probó ninguna caída"};
constexpr Text kNeitherFault{"neither a crash nor a partition was run",
                             "no se probó ninguna caída ni ninguna partición"};
constexpr Text kOneFault{"another fault can have another winner",
                         "con otro fallo puede ganar otra estrategia"};
constexpr Text kIsHistorical{"Akka and Pekko no longer have that strategy",
                             "Akka y Pekko ya no tienen esa estrategia"};
constexpr Text kShortUntested{" The cost of a short {} in runs without these faults was not tested.",
                              " No se ha probado qué coste tiene un {} corto cuando no hay estos fallos."};
constexpr Text kMayHideFailures{
    " Other rows fail only with some seeds. {0} runs cannot rule out that this one fails in up to {1} of all runs.",
    " Otras filas solo fallan con algunas semillas. Con {0} ejecuciones no se puede descartar que esta falle hasta en el {1} de los casos."};
constexpr Text kAxisIsFree{" With {1}, changing {0} made no clear difference.",
                           " Con {1}, cambiar {0} no influyó de forma clara."};

constexpr Text kNone{"No recommendation. {}", "No hay recomendación. {}"};
constexpr Text kNoRuns{"Some rows have no runs with a result.",
                       "Algunas filas no tienen ninguna ejecución con resultado."};
constexpr Text kEvery{"Every {0}{1} {2}.", "Con cada {0}{1} {2}."};
constexpr Text kThatDecides{" that decides by itself", " que decide por sí sola"};
constexpr Text kWithoutWarning{" without a warning", " sin avisos"};
constexpr Text kHasWarning{"has a warning", "hay algún aviso"};
constexpr Text kDidHarm{"did harm", "hubo algún daño"};
constexpr Text kEndedBadly{"ended badly in some runs", "alguna ejecución acabó mal"};
constexpr Text kAlwaysBad{"ended badly in every run", "todas las ejecuciones acabaron mal"};
constexpr Text kHarmOrBadEnd{"did harm or ended badly", "hubo daños o un mal final"};
constexpr Text kAllEqual{"These runs show no clear difference.",
                         "En estas ejecuciones no hay diferencias claras."};
constexpr Text kTradeOff{"{0} is better in “{1}”{4}, but {2} is better in “{3}”{5}.",
                         "{0} es mejor en «{1}»{4}, pero {2} es mejor en «{3}»{5}."};
constexpr Text kOnlyChance{
    "Only rare failures separate the rows. Run more seeds to rule out chance.",
    "Las filas solo se distinguen por fallos poco frecuentes. Use más semillas para descartar el azar."};
constexpr Text kFewSeeds{
    "A row with better values failed in some runs, which may be chance. Use more seeds.",
    "Una fila con mejores valores falló en algunas ejecuciones, quizá por azar. Use más semillas."};
constexpr Text kUnmet{"Even the best row fails {}.", "Incluso la mejor fila incumple {}."};
constexpr Text kUntestedBest{"Even the best row does not test or meet {}.",
                             "Incluso la mejor fila no prueba o no cumple {}."};
constexpr Text kNoneMeets{" No row meets all expectations.", " Ninguna fila cumple todas las expectativas."};
constexpr Text kNoDirection{"The rows differ in “{}”, but that column does not count for the ranking.",
                            "Las filas difieren en «{}», pero esa columna no cuenta para la clasificación."};
constexpr Text kOnlyConditions{
    "The rows ran under different conditions ({}). The table shows the effect.",
    "Cada fila se ejecutó en condiciones distintas ({}). La tabla muestra el efecto."};
constexpr Text kDepends{"The answer depends on {}.", "La respuesta depende de {}."};
constexpr Text kUnderUse{" With {0}, use {1}.", " Con {0}, use {1}."};
constexpr Text kUnderBest{" With {0}, {1} did best.", " Con {0}, {1} dio el mejor resultado."};
constexpr Text kUnderNone{" With {0}, there is no recommendation. {1}", " Con {0} no hay recomendación. {1}"};

class Recommending : AnswerParts {
 public:
  using AnswerParts::AnswerParts;

  std::string answer() const {
    const std::string threshold = threshold_text(tables_, prepared_, language_);
    if (threshold.empty()) return choice();
    return choices_.empty() ? threshold : choice() + " " + threshold;
  }

  std::string choice() const {
    if (choices_.empty())
      return words(kNone, conditions_.empty() ? words(kAllEqual) : words(kOnlyConditions, condition_names()));
    if (standings_.size() > 1) return by_conditions();
    const Standings& s = standings_.front();
    return s.result == Result::recommended ? recommendation(s) : words(kNone, why_none(s));
  }

  std::optional<Winner> winner() const {
    const auto row = choices_.empty() ? std::nullopt : common_leader();
    if (!row) return {};
    std::string label;
    for (const std::size_t l : choices_) label += (label.empty() ? "" : " ") + first_.rows[*row].labels[l];
    return Winner{*row, label, may_recommend(*row)};
  }

  std::string choices_of(std::size_t row) const { return name(row); }

  Rows two_best(std::size_t winner) const {
    const Standings& first = standings_.front();
    Rows rivals = first.order;
    std::erase_if(rivals, [&](std::size_t r) { return name(r) == name(winner); });
    std::stable_partition(rivals.begin(), rivals.end(),
                          [&](std::size_t r) { return !contains_row(first.leaders, r); });
    Rows rows;
    for (const Standings& s : standings_)
      for (const std::size_t r : s.order)
        if (name(r) == name(winner) || (!rivals.empty() && name(r) == name(rivals.front())))
          rows.push_back(r);
    std::ranges::sort(rows);
    return rows;
  }

 private:
  /// Returns a row whose choices lead under all conditions.
  std::optional<std::size_t> common_leader() const {
    for (const std::size_t row : standings_.front().leaders) {
      const auto leads = [&](const Standings& s) {
        return s.result == Result::recommended &&
               std::ranges::any_of(s.leaders, [&](std::size_t r) { return name(r) == name(row); });
      };
      if (std::ranges::all_of(standings_, leads)) return row;
    }
    return {};
  }

  const Text& noun() const {
    return choices_.size() == 1 && is_strategy(choices_.front()) ? kAStrategy : kASetting;
  }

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
    std::string text = headline(s.order.front(), chosen, words(kForScenarios, tables_.size()));
    text += reasons(s);
    std::vector<std::string> others = distinct_names(s.leaders, named);
    std::erase(others, chosen);
    if (!others.empty()) text += words(kDidAsWell, listed(others));
    for (const std::size_t l : unimportant) text += words(kAxisIsFree, label_name(l), chosen);
    return text + traffic_text(s.order.front(), tables_, prepared_, language_) +
           limits(s.order.front(), named) + hidden_failures(s);
  }

  /// If failures depend on the seed, states the 95 % upper bound for a leader that had none.
  std::string hidden_failures(const Standings& s) const {
    const Failures own = failures_of(tables_, s.order.front());
    const auto fails_by_seed = [&](std::size_t r) {
      const Caution& c = first_.rows[r].caution;
      return std::ranges::any_of(c.unmet, [&](const BadEnd& unmet) { return unmet.runs < c.runs; });
    };
    if (tables_.size() > 1 || own.breaks_constraint || std::ranges::none_of(s.candidates, fails_by_seed))
      return "";
    const double bound = 1 - math::exp(math::log(0.05) / static_cast<double>(own.runs));
    return words(kMayHideFailures, count_of(own.runs), percent_text(bound, language_));
  }

  std::string headline(std::size_t row, const std::string& chosen, const std::string& scope) const {
    if (may_recommend(row)) return words(kUse, chosen, scope);
    const bool leaves_out =
        !failures_of(tables_, row).is_historical && !rows_with(&Failures::is_historical).empty();
    return leaves_out ? words(kOfCurrent, words(kDidBest, chosen, scope)) : words(kDidBest, chosen, scope);
  }

  /// Says what the runs cannot show about these labels of the winner.
  std::string limits(std::size_t row, const Rows& labels) const {
    if (!may_recommend(row)) {
      const bool crash = has_run(&Contestant::has_crash), partition = has_run(&Contestant::has_partition);
      if (failures_of(tables_, row).is_historical) return words(kNoAdvice, kIsHistorical);
      return words(kNoAdvice,
                   crash ? (partition ? kOneFault : kNoPartition) : (partition ? kNoCrash : kNeitherFault));
    }
    const auto is_calm = [](const ScenarioEntry& scenario) {
      return scenario.tree.at("/timeline/0") == nullptr;
    };
    if (std::ranges::any_of(prepared_.scenarios, is_calm)) return "";
    for (const std::size_t l : labels)
      for (const TableRow& other : first_.rows) {
        const auto own = time_of_label(first_.rows[row].labels[l]), rival = time_of_label(other.labels[l]);
        // A timeout of 0 is usually switched off.
        if (own > Duration{0} && rival && (rival > own || rival == Duration{0}))
          return words(kShortUntested, label_name(l));
      }
    return "";
  }

  /// Says what the leader avoided that other rows did not, and the first column that decided.
  std::string reasons(const Standings& s) const {
    const std::size_t leader = s.order.front();
    const Failures own = failures_of(tables_, leader);
    const auto rivals_that = [&](auto is) {
      Rows rows = s.candidates;
      std::erase_if(
          rows, [&](std::size_t r) { return contains_row(s.finalists, r) || !is(failures_of(tables_, r)); });
      return rows;
    };
    const Rows stopped =
        rivals_that([&](const Failures& f) { return f.stops_after_crash && !own.stops_after_crash; });
    if (tables_.size() > 1 && own.harms > 0) return words(kDidLeastHarm, own.harmed_scenarios);
    if (tables_.size() > 1 && !stopped.empty())
      return words(kDidNoHarm, count_of(own.went_well), count_of(own.runs)) +
             words(kSurvivedCrash, listed(distinct_names(stopped, choices_)));
    std::vector<std::string> clauses;
    for (const std::uint32_t harm : main_harms(tables_, s.order, prepared_))
      if (clauses.size() < 2) clauses.push_back(harm_clause(harm, false));
    if (!rivals_that([&](const Failures& f) { return f.harms == 0 && f.bad_ends > own.bad_ends; }).empty())
      clauses.push_back(words(own.bad_ends == 0 ? kNeverEndedBadly : kEndedBadlyLess));
    if (!own.is_left_to_operator && !rows_with(&Failures::is_left_to_operator).empty())
      clauses.push_back(words(kNeededNobody));
    const Rows breaking = rivals_that(
        [&](const Failures& f) { return f.breaks_constraint && !own.breaks_constraint && clauses.empty(); });
    Rows rivals = s.finalists;
    std::erase_if(rivals, [&](std::size_t r) { return contains_row(s.leaders, r); });
    const bool is_only_warning =
        clauses.empty() && rivals.empty() && breaking.empty() && !rows_with(&Failures::is_warned).empty();
    if (is_only_warning) clauses.push_back(words(kHasNoWarning));
    // Without other rivals, a column may show why the warnings matter.
    if (is_only_warning) rivals = rows_with(&Failures::is_warned);
    const std::string of_constraint = advantage(leader, breaking);
    if (!breaking.empty() && of_constraint.empty()) clauses.push_back(words(kMetExpectations));
    return (clauses.empty() ? "" : words(kReasons, listed(clauses))) + of_constraint +
           advantage(leader, rivals);
  }

  /// Names the first column in which the leader is better than one of the rivals. May be empty.
  std::string advantage(std::size_t leader, Rows rivals) const {
    rivals.push_back(leader);
    const auto lead = first_lead(leader, rivals, true);
    if (!lead) return "";
    return words(kIsBetter, heading(*lead), value(*lead, leader), value(*lead, lead->worse),
                 name(lead->worse) + where(*lead->table));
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
    const auto meets_all = [&](std::size_t r) { return worst_unmet(r).empty(); };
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
      case Result::unmet:
        return words(first_.rows[s.leaders.front()].caution.untested ? kUntestedBest : kUnmet,
                     worst_unmet(s.leaders.front()));
      case Result::equal:
      case Result::trade_off:
      case Result::recommended: break;
    }
    for (const std::size_t r : s.leaders) {
      const auto behind = first_lead(r, s.leaders, false);
      if (!behind) break;
      if (const auto ahead = first_lead(r, {r, behind->better}, true))
        return words(kTradeOff, name(r), heading(*ahead), name(behind->better), heading(*behind),
                     where(*ahead->table), where(*behind->table)) +
               (std::ranges::none_of(s.order, meets_all) ? words(kNoneMeets) : "");
    }
    if (std::ranges::all_of(s.order, [&](std::size_t r) { return failures_of(tables_, r).went_well == 0; }))
      return every(words(kAlwaysBad));
    for (const RankedColumn& in : first_.ranked)
      if (in.column.better == Better::neutral && standings_.size() == 1 && rows_differ(in))
        return words(kNoDirection, short_heading(in.column, first_, prepared_));
    return words(kAllEqual);
  }

  /// Names a harm that each of these rows did in some scenario. Without such a harm, returns "did harm".
  std::string common_harm(const Rows& rows) const {
    for (const std::uint32_t m : main_harms(tables_, rows, prepared_)) {
      const auto is_it = [&](std::uint32_t own) {
        return own == m || (prepared_.measures[own].meaning.counts_lost_writes() &&
                            prepared_.measures[m].meaning.counts_lost_writes());
      };
      const auto did_it = [&](std::size_t r) {
        return std::any_of(tables_.begin(), tables_.end(), [&](const Table& table) {
          return std::ranges::any_of(table.rows[r].caution.harms, is_it);
        });
      };
      if (std::all_of(rows.begin(), rows.end(), did_it)) return harm_clause(m, true);
    }
    return words(kDidHarm);
  }

  std::string by_conditions() const {
    const auto all = [&](auto is) { return std::all_of(standings_.begin(), standings_.end(), is); };
    const Standings& front = standings_.front();
    if (const auto row = common_leader())
      return headline(*row, name(*row), words(kForEach, condition_names())) + limits(*row, choices_);
    const std::string why = why_none(front);
    if (all([&](const Standings& s) { return s.result != Result::recommended && why_none(s) == why; }))
      return words(kNone, why);
    std::string text = words(kDepends, condition_names());
    for (std::size_t g = 0;
         g < standings_.size() && (standings_.size() <= kMostNamed + 1 || tables_.size() > 1); ++g) {
      const Standings& s = standings_[g];
      const std::string under = name(s.order.front(), conditions_);
      text += s.result == Result::recommended ? words(may_recommend(s.order.front()) ? kUnderUse : kUnderBest,
                                                      under, name(s.order.front()))
                                              : words(kUnderNone, under, why_none(s));
    }
    for (const Standings& s : standings_)
      if (const std::string limit = limits(s.order.front(), choices_);
          s.result == Result::recommended && !limit.empty())
        return text + limit;
    return text;
  }
};

}  // namespace

std::string answer_of(const std::vector<Table>& tables, const Prepared& prepared, Language language) {
  if (tables.empty() || tables.front().rows.size() < 2) return "";
  return Recommending(tables, prepared, language).answer();
}

std::optional<Winner> winner_of(const std::vector<Table>& tables, const Prepared& prepared) {
  if (tables.empty() || tables.front().rows.size() < 2) return {};
  return Recommending(tables, prepared, Language::english).winner();
}

std::string name_of_row(std::size_t row, const std::vector<Table>& tables, const Prepared& prepared,
                        Language language) {
  return Recommending(tables, prepared, language).choices_of(row);
}

std::vector<std::size_t> rows_of_two_best(std::size_t winner, const std::vector<Table>& tables,
                                          const Prepared& prepared) {
  return Recommending(tables, prepared, Language::english).two_best(winner);
}

}  // namespace netsplit::batch
