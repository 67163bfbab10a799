// Writes the notes below a comparison. They list facts that could change the reader's decision.

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/batch/answer.hpp"
#include "sim/batch/answer_parts.hpp"
#include "sim/batch/assumptions.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kNoteIncomplete{"The batch has not ended: it has {0} of {1} runs.",
                               "El lote no ha terminado: tiene {0} de {1} ejecuciones."};
constexpr Text kNoteBroken{
    "{0} {0:run has|runs have} no result, and {0:is|are} left out.",
    "{0} {0:ejecución no tiene|ejecuciones no tienen} resultado, y no {0:cuenta|cuentan}."};
constexpr Text kNoteHarmIn{"{0} did harm in: {1}.", "Con {0} hubo daños en: {1}."};
constexpr Text kNoteBadIn{"{0} ended in the state {2} in: {1}.",
                          "Con {0} se acabó en el estado {2} en: {1}."};
constexpr Text kNoteMoreGood{"{0} had more good runs ({1} of {2}), but did harm in others.",
                             "Con {0} hubo más ejecuciones buenas ({1} de {2}), pero daños en otras."};
constexpr Text kNoteAllBadIn{"All rows ended badly in: {}.", "Todas las filas acabaron mal en: {}."};
constexpr Text kNoteBadEnd{"With {0}, {1} of {2} runs ended in the state “{3}”.",
                           "Con {0}, {1} de {2} ejecuciones {1:acabó|acabaron} en el estado «{3}»."};
constexpr Text kNoteLeastBad{"If you have to choose one of these, take {}.",
                             "Si tiene que elegir una de estas, tome {}."};
constexpr Text kNoteLeftOut{"Left out of the answer, because the conditions differ: {}.",
                            "No cuentan en la respuesta, porque sus condiciones son otras: {}."};
constexpr Text kNoteUnlucky{"{0} failed in only {1} of {2} runs. That may be chance.",
                            "Con {0} solo {1:falló|fallaron} {1} de {2} ejecuciones. Puede ser casualidad."};
constexpr Text kNoteWarned{"There is a warning about {}: see --details.",
                           "Hay un aviso sobre {}: véase --details."};
constexpr Text kNoteAllWarned{"Every row has a warning: see --details.",
                              "Todas las filas tienen un aviso: véase --details."};
constexpr Text kNoteTooFew{"If {0} {0:node is|nodes are} too few: {1} leaves {2}{3}.",
                           "Si no basta con {0} {0:nodo|nodos}: {1} deja {2}{3}."};
constexpr Text kBut{", but {}", ", pero {}"};
constexpr Text kNotePrice{"The price: “{0}” is {1}, against {2} with {3}.",
                          "El precio: «{0}» vale {1}, frente a {2} con {3}."};
constexpr Text kNoteLasting{
    "{0} {2:can end|ends} with {1}: joining them discards one side's writes.",
    "{0} {2:puede acabar|acaba} con {1}: al unirlos se pierde lo escrito en un lado."};
constexpr Text kNoteOperator{"With {}, an operator must decide, even if a node only crashes.",
                             "Con {} debe decidir un operador, aunque solo caiga un nodo."};
constexpr Text kNoteOneSeed{"One seed is only an example. Add more: --seeds 1..20",
                            "Una semilla es solo un ejemplo. Añada más: --seeds 1..20"};
constexpr Text kNoteStrategies{"Another strategy may do better: --strategies all",
                               "Otra estrategia podría ser mejor: --strategies all"};
constexpr Text kNoteWorth{"These settings are worth comparing:", "Merece la pena comparar estos ajustes:"};
constexpr Text kNoteUnmeasured{
    "These runs did not measure missing writes or outages. Repeat the batch in a new file.",
    "Estas ejecuciones no midieron las escrituras que faltan ni las interrupciones. Repita el lote en un archivo nuevo."};
constexpr Text kNoteWorstIn{"{0} is the worst in: {1}.", "{0} es la peor opción en: {1}."};
constexpr Text kNoteCluster{"For advice that weighs all faults by their rates, describe your cluster:",
                            "Para ponderar todos los fallos por su frecuencia, describa su clúster:"};
constexpr Text kNoteHistorical{"Historical, and no longer in Akka or Pekko: {}.",
                               "Estrategias históricas, que Akka y Pekko ya no tienen: {}."};
constexpr Text kNoteUnmet{"{0} fails {1}.", "Con {0} se incumple {1}."};
constexpr Text kNoteWrites{
    "Lost writes do not count as harm here, because no expectation reads them.",
    "Aquí las escrituras perdidas no cuentan como daño, porque ninguna expectativa las lee."};

class Noting : AnswerParts {
 public:
  using AnswerParts::AnswerParts;

  std::vector<AnswerNote> notes(std::string_view program) const {
    std::vector<AnswerNote> notes;
    const auto add = [&](std::string text) {
      if (!text.empty()) notes.push_back({std::move(text)});
    };
    std::uint64_t runs = 0, planned = 0, broken = 0;
    for (const Table& table : tables_) {
      runs += table.runs;
      planned += table.planned;
      broken += table.broken;
    }
    if (runs < planned) add(words(kNoteIncomplete, count_of(runs), count_of(planned)));
    if (broken > 0) add(words(kNoteBroken, count_of(broken)));
    if (const Rows warned = rows_with(&Failures::is_warned); !warned.empty())
      add(warned.size() == first_.rows.size()
              ? words(kNoteAllWarned)
              : words(kNoteWarned, rows_text(warned, labels_of(first_), language_)));
    if (const auto& compared = prepared_.configurations.front().contestant.compared;
        first_.rows.size() == 1 && !compared.empty())
      notes.push_back({words(kNoteWorth), fmt::format("--over {}", fmt::join(compared, " --over "))});
    if (choices_.empty()) return notes;
    if (has_register() && with_role(prepared_.measures, MetricRole::missing_writes) == nullptr)
      add(words(kNoteUnmeasured));
    if (const Rows old = rows_with(&Failures::is_historical); !old.empty() && compares_strategies(prepared_))
      add(words(kNoteHistorical, strategies(old)));
    if (has_register() && !counts_lost_writes(prepared_)) add(words(kNoteWrites));
    if (standings_.size() == 1)
      for (std::string& text : about_leader(standings_.front()))
        if (!text.empty()) notes.push_back({std::move(text), "", true});
    if (!left_out_.empty())
      notes.push_back({words(kNoteLeftOut, listed(distinct_names(left_out_, {0}))), "", true});
    if (tables_.size() == 1) add(lasting_note());
    if (const Rows waiting = rows_with(&Failures::is_left_to_operator);
        !waiting.empty() && waiting.size() < first_.rows.size())
      add(words(kNoteOperator, strategies(waiting)));
    if (prepared_.plan.seeds.count() == 1) add(words(kNoteOneSeed));
    const bool has_strategies = compares_strategies(prepared_);
    const auto has_steps = [](const ScenarioEntry& scenario) {
      return scenario.tree.at("/timeline/0") != nullptr;
    };
    if (has_resolver() && !has_strategies && std::ranges::any_of(prepared_.scenarios, has_steps))
      add(words(kNoteStrategies));
    const std::vector<Assumption> assumed = assumptions_of(prepared_);
    const bool rests_on_assumed = !assumed.empty() && std::ranges::any_of(standings_, [](const Standings& s) {
      return s.result == Result::recommended;
    });
    notes.resize(
        std::min(notes.size(), kMostAnswerNotes - (has_strategies ? 1 : 0) - (rests_on_assumed ? 1 : 0)));
    if (rests_on_assumed) notes.push_back(untested_note(assumed, language_));
    if (has_strategies)
      notes.push_back({words(kNoteCluster), fmt::format("{} review --nodes 5 --zones 3", program)});
    return notes;
  }

 private:
  /// Names each strategy of these rows once, or the rows if no strategies are compared.
  std::string strategies(const Rows& rows) const {
    return listed(distinct_names(rows, strategies_.empty() ? choices_ : strategies_));
  }

  /// Returns the notes about the leader: its own failures, close rivals, and its price. Some may be empty.
  std::vector<std::string> about_leader(const Standings& s) const {
    std::vector<std::string> notes;
    if (s.leaders.empty()) return notes;
    const std::size_t leader = s.result == Result::recommended ? s.order.front() : s.leaders.front();
    if (s.result == Result::recommended) notes.push_back(unmet_note(leader));
    if ((s.result == Result::harm || s.result == Result::unmet) && may_recommend(leader) &&
        s.leaders.size() < s.candidates.size() && failures_of(tables_, leader).bad_ends == 0)
      notes.push_back(words(kNoteLeastBad, name(leader)));
    if (s.result == Result::recommended || s.result == Result::bad_end) add_failures(leader, notes);
    if (!s.unlucky.empty() && s.result != Result::harm) {
      const Failures of = failures_of(tables_, s.unlucky.front());
      // With two seeds, a row can be unlucky in all its runs.
      if (of.went_well == of.runs) notes.push_back(unmet_note(s.unlucky.front()));
      else if (of.went_well > 0)
        notes.push_back(words(kNoteUnlucky, name(s.unlucky.front()), count_of(of.runs - of.went_well),
                              count_of(of.runs)));
    }
    if (s.result == Result::recommended) notes.push_back(more_good_runs_note(s));
    if (s.result != Result::recommended || tables_.size() > 1) return notes;
    notes.push_back(more_nodes_note(s));
    for (const Lead& price : prices(s, !notes.back().empty()))
      notes.push_back(words(kNotePrice, heading(price), value(price, leader), value(price, price.better),
                            rival_name(price.better, leader)));
    return notes;
  }

  std::string unmet_note(std::size_t row) const {
    const std::string unmet = worst_unmet(row);
    return unmet.empty() ? "" : words(kNoteUnmet, name(row), unmet);
  }

  /// Returns the columns for expectations and failed requests if the leader is the worst there. Otherwise
  /// returns one column in which it is the worst, or behind a finalist, unless a note has given a price
  /// already.
  std::vector<Lead> prices(const Standings& s, bool has_price) const {
    const std::size_t leader = s.order.front();
    std::vector<Lead> main;
    std::optional<Lead> other = first_lead(leader, s.finalists, false);
    for (const RankedColumn& in : first_.ranked) {
      const auto best = std::find_if(s.order.begin(), s.order.end(), [&](std::size_t r) {
        return in.cells[r].is_best && contains_row(s.candidates, r);
      });
      if (!in.cells[leader].is_worst || best == s.order.end()) continue;
      const Lead lead{&first_, &in, *best, leader};
      if (in.column.counts_failures()) main.push_back(lead);
      else if (!other) other = lead;
    }
    // Two prices are enough: the first, and the failed requests.
    if (main.size() > 2) main = {main.front(), main.back()};
    if (main.empty() && other && !has_price) main.push_back(*other);
    return main;
  }

  void add_failures(std::size_t row, std::vector<std::string>& notes) const {
    std::vector<std::string> harmed, ended, hopeless, worst, states;
    for (const Table& table : tables_) {
      const Caution& c = table.rows[row].caution;
      if (tables_.size() == 1 && !c.ends.empty())
        return notes.push_back(words(kNoteBadEnd, name(row), count_of(c.ends.front().runs), count_of(c.runs),
                                     plain_name(prepared_.measures[c.ends.front().measure])));
      const std::string& title = prepared_.scenarios[table.scenario].title.in(language_);
      const auto ends_well = [](const TableRow& other) { return other.caution.ends.empty(); };
      if (c.harms.empty() && !c.ends.empty() && std::ranges::any_of(table.rows, ends_well)) {
        const std::string state =
            words(kVariantNamed, plain_name(prepared_.measures[c.ends.front().measure]));
        if (!std::ranges::contains(states, state)) states.push_back(state);
        ended.push_back(title);
      } else if (!c.harms.empty()) harmed.push_back(title);
      else if (!c.ends.empty()) hopeless.push_back(title);
      else if (table.rows[row].mark == Mark::worst) worst.push_back(title);
    }
    if (!worst.empty()) notes.push_back(words(kNoteWorstIn, name(row), listed(worst)));
    if (!harmed.empty()) notes.push_back(words(kNoteHarmIn, name(row), listed(harmed)));
    if (!ended.empty()) notes.push_back(words(kNoteBadIn, name(row), listed(ended), listed(states)));
    if (!hopeless.empty()) notes.push_back(words(kNoteAllBadIn, listed(hopeless)));
  }

  /// Harm decides first, so the leader can end badly more often than a row that did harm.
  std::string more_good_runs_note(const Standings& s) const {
    const auto good = [&](std::size_t r) { return failures_of(tables_, r).went_well; };
    const std::size_t rival = *std::ranges::max_element(s.candidates, {}, good);
    const Failures of = failures_of(tables_, rival);
    if (of.harms == 0 || of.went_well <= good(s.order.front())) return "";
    return words(kNoteMoreGood, name(rival), count_of(of.went_well), count_of(of.runs));
  }

  std::string more_nodes_note(const Standings& s) const {
    const RankedColumn* const left = nodes_left(first_);
    const std::size_t leader = s.order.front();
    if (left == nullptr || !left->cells[leader].estimate) return "";
    for (const std::size_t r : s.order) {
      const Caution& c = first_.rows[r].caution;
      const auto& nodes = left->cells[r].estimate;
      if (!contains_row(s.candidates, r) || !c.ends.empty() || !nodes ||
          nodes->mean < left->cells[leader].estimate->mean + 1)
        continue;
      const auto shown = [&](std::size_t row) {
        return short_cell(left->cells[row], left->column, language_);
      };
      return words(kNoteTooFew, shown(leader), rival_name(r, leader), shown(r),
                   c.harms.empty() ? "" : words(kBut, harm_clause(c.harms.front(), true)));
    }
    return "";
  }

  /// Explains why a row that has lost no write so far is dangerous.
  std::string lasting_note() const {
    if (!has_register()) return "";
    for (std::size_t r = 0; r < first_.rows.size(); ++r)
      if (const MeasureEntry* state = lasting_violation(first_.rows[r], prepared_))
        return words(kNoteLasting, name(r), plain_name(*state),
                     first_.rows[r].caution.bad_ends() < first_.rows[r].caution.runs ? 1 : 2);
    return "";
  }
};

}  // namespace

std::vector<AnswerNote> answer_notes(const std::vector<Table>& tables, const Prepared& prepared,
                                     Language language, std::string_view program) {
  if (tables.empty()) return {};
  return Noting(tables, prepared, language).notes(program);
}

}  // namespace netsplit::batch
