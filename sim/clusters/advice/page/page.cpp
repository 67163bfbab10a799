#include "sim/clusters/advice/page/page.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "sim/base/display.hpp"
#include "sim/clusters/advice/layout_text.hpp"
#include "sim/clusters/advice/page/answer.hpp"
#include "sim/clusters/advice/page/matrix.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kAdviceKind{"Advice for a cluster", "Consejo para un clúster"};
constexpr Text kYours{"Your settings", "Sus ajustes"}, kRecommendedRole{"Recommended", "Recomendados"},
    kClosestRole{"Closest", "Los más cercanos"}, kAlternativeRole{"Alternative", "Alternativa"},
    kFurtherRole{"With the change, and", "Con el cambio, y"};
constexpr Text kUpTo{"up to {}", "hasta {}"}, kOver{"over {}", "más de {}"};
constexpr Text kPauseQuestion{"How long may a member pause?", "¿Cuánto puede detenerse un miembro?"},
    kPauseCauses{
        "Garbage collection, CPU throttling or a frozen machine. These limits have a margin",
        "El recolector de basura, un límite de CPU o una máquina congelada. Estos límites llevan un margen"},
    kCutQuestion{"How long may a cut last?", "¿Cuánto puede durar un corte?"},
    kCutCauses{"Over TCP, a cut lasts until the next retransmission. These limits have a margin",
               "Con TCP, un corte dura hasta la siguiente retransmisión. Estos límites llevan un margen"},
    kPinned{"your longest: {}", "su máximo: {}"}, kPinAssumed{"assumed: {}", "supuesto: {}"};
constexpr Text kFoldRestarts{"Restarts, also with other discoveries",
                             "Reinicios, también con otros descubrimientos"},
    kFoldTimes{"More about outages and limits", "Más sobre las paradas y los límites"},
    kFoldRates{"{}, from assumed rates", "{}, con frecuencias supuestas"},
    kFoldMethod{"Method and assumptions", "Método y supuestos"}, kFoldUntested{"Not tested", "Sin probar"};
constexpr Text kTestedOn{"Tested: {}.", "Probado: {}."}, kAssumedList{" Assumed: {}.", " Supuestos: {}."},
    kUntestedList{" Not tested: {}.", " Sin probar: {}."},
    kMoreInDetails{"More: --details{}, or a page with --out DIR.",
                   "Más información: --details{}, o una página con --out DIR."},
    kWithFurther{" ({})", " ({})"},
    kStudyDetails{"{}: --details. As a page: --out DIR", "{}: --details. Como página: --out DIR"},
    kStepsAndRisks{"The settings, their steps and {0} more {0:risk|risks}",
                   "Los ajustes, sus pasos y {0} {0:riesgo|riesgos} más"},
    kOnlySteps{"The settings and their steps", "Los ajustes y sus pasos"},
    kOnlyFigures{"All figures and risks", "Todas las cifras y los riesgos"},
    kFaultRates{"{0} fault {0:rate|rates}", "{0} {0:frecuencia|frecuencias} de fallos"},
    kStoredReview{
        "These results have only the runs of your settings. For changes and random cuts, review the files again.",
        "Estos resultados solo tienen las ejecuciones de sus ajustes. Para los cambios y los cortes al azar, vuelva a revisar los archivos."},
    kReviewFailed{"The review of the files did not pass.", "Los archivos no superaron la revisión."},
    kNoHunt{
        "A review of a settings file also tries random cuts, which may still split this cluster.",
        "La revisión de un archivo de ajustes prueba además cortes al azar, que aún pueden dividir el clúster."},
    kUnconfirmed{"Remedies need new runs, and none were made for these results.",
                 "Los remedios exigen ejecuciones nuevas, y no se ha hecho ninguna para estos resultados."};

std::vector<clusters::ReportField> fields_of(const Study& study, const Wording& words, Language language) {
  std::vector<clusters::ReportField> fields;
  const auto add = [&](Field field, const Text& label, const std::string& value, bool is_assumed = false,
                       const Text& assumption = {}) {
    const UserText phrase = say(assumption, value, subject_of(study.system).arbiters());
    fields.push_back({words(label), value, is_assumed ? study.names.noted(phrase, field).in(language) : "",
                      key_of(field)});
  };
  const Rules& rules = rules_of(study);
  const std::size_t least = std::ranges::min(study.trials, {}, &Trial::size).size;
  add(Field::nodes, {"Members", "Miembros"},
      (least > 0 ? fmt::format("{}–", least) : "") + fmt::to_string(study.members()));
  if (rules.has_resolver)
    add(Field::zones, {"Zones", "Zonas"}, fmt::to_string(study.zones.size()), study.zones.size() == 1,
        {"one zone", "una zona"});
  if (rules.takes(Field::arbiter_zones))
    add(Field::arbiter_zones, {"Arbiters in zones", "Árbitros en las zonas"},
        study.arbiters.empty() ? words(Text{"none", "ninguno"})
                               : fmt::to_string(fmt::join(study.arbiters, ",")),
        study.are_arbiters_assumed,
        study.arbiters.empty() ? Text{"no witness", "sin testigo"}
                               : Text{"where the {1} are", "la ubicación de los {1}"});
  if (rules.takes(Field::may_lose))
    add(Field::may_lose, {"May lose", "Pérdida admisible"},
        duration_text(study.may_lose.value_or(Duration{0}), language), study.may_lose == Duration{0},
        {"no write may be lost", "no puede perderse ninguna escritura"});
  if (rules.has_membership)
    add(Field::lease, {"Lease", "Concesión"}, words(study.has_lease ? Text{"yes", "sí"} : Text{"none", "no"}),
        !study.has_lease, {"no lease service", "sin servicio de concesiones"});
  if (rules.has_pause_limit || !rules.has_resolver || study.goal.contains(Demand::pause))
    add(Field::longest_pause, {"Longest pause", "Pausa más larga"},
        duration_text(study.longest_pause, language), !study.goal.contains(Demand::pause),
        {"pauses of up to {}", "pausas de hasta {}"});
  if (study.goal.contains(Demand::cut))
    add(Field::longest_cut, {"Longest cut", "Corte más largo"},
        duration_text(study.goal.at(Demand::cut), language));
  if (study.goal.contains(Demand::failover))
    add(Field::failover, {"Failover", "Relevo"}, duration_text(study.goal.at(Demand::failover), language));
  if (!std::ranges::contains(study.faults, FaultKind::restart, &Fault::kind)) return fields;
  const std::string& discovery = study.restarts.discovery;
  add(Field::discovery, {"Discovery", "Descubrimiento"},
      discovery.empty() ? "Bootstrap" : discovery.substr(0, discovery.find('(')), discovery.empty(),
      {"Cluster {}", "Cluster {}"});
  add(Field::workload, {"Pods", "Pods"}, study.restarts.keeps_addresses ? "StatefulSet" : "Deployment",
      study.restarts.is_workload_assumed,
      study.restarts.keeps_addresses ? Text{"fixed addresses, as in a {} of Kubernetes",
                                            "direcciones fijas, como en un {} de Kubernetes"}
                                     : Text{"a Kubernetes {}", "un {} de Kubernetes"});
  return fields;
}

class PageMaker {
 public:
  PageMaker(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
            Language language, const ReviewContext& review)
      : advice_(advice),
        review_(review),
        study_(advice.study),
        prepared_(prepared),
        program_(program),
        words_(advice, language),
        terms_(terms_of(study_)),
        focus_(advice.rows[advice.focus]),
        present_(present_row(advice)),
        page_{language} {
    if (advice.finding == Finding::incomplete) present_.reset();
    if (differs()) columns_.push_back(*present_);
    columns_.push_back(advice.focus);
    page_.main_columns = columns_.size();
  }

  Page make() {
    page_.kind = words_(kAdviceKind);
    page_.title = study_.title.in(page_.language);
    page_.fields = fields_of(study_, words_, page_.language);
    page_.study = study_view(advice_, page_.language);
    page_.is_study = !present_ && !page_.study.method.empty();
    const AnswerRows answer = add_answer(advice_, present_, review_, page_);
    if (answer.shown) page_.watch = command_for(program_ + " gui", *answer.shown, advice_, prepared_);
    for (const RowIndex row : answer.remedies)
      if (!std::ranges::contains(columns_, row)) columns_.push_back(row);
    if (present_)
      page_.cases = costs_json(advice_, answer.change.value_or(RowChange{*present_, *present_}), page_.costs,
                               prepared_, page_.language);
    if (page_.is_study) add_compared_columns();
    else add_alternatives();
    add_bars({words_(kPauseQuestion), words_(kPauseCauses)}, Demand::pause);
    add_bars({words_(kCutQuestion), words_(kCutCauses)}, Demand::cut);
    if (page_.is_study) add_study_matrix(advice_, columns_, {prepared_, program_}, page_);
    else add_change_matrix(advice_, columns_, {prepared_, program_}, page_);
    if (study_.are_files_safe)
      page_.leads.push_back(
          as_paragraph({*study_.are_files_safe ? "" : words_(kReviewFailed), words_(kStoredReview)}));
    add_closing();
    return std::move(page_);
  }

 private:
  bool differs() const { return present_ && *present_ != advice_.focus; }

  void add_compared_columns() {
    constexpr std::size_t kMostCompared = 6;
    columns_.resize(1);
    page_.columns = {{focus_.candidate.strategy, ""}};
    for (const StudyTable::Row& row : page_.study.main_table().rows)
      if (row.is_chosen) {
        page_.columns.front().role = row.name;
      } else if (columns_.size() < kMostCompared) {
        columns_.push_back(row.index);
        page_.columns.push_back({row.name, ""});
      }
  }

  void add_alternatives() {
    constexpr std::size_t kMostColumns = 5;
    std::vector<RowIndex> others = same_strategy(advice_);
    std::ranges::copy(other_strategies(advice_), std::back_inserter(others));
    for (const RowIndex r : others) {
      if (advice_.is_review() || r == advice_.focus || words_.objection(r).empty()) continue;
      // Of several timeouts with one flaw, the last is the closest to the answer.
      if (!page_.rejected.empty() && advice_.rows[r].candidate.strategy == focus_.candidate.strategy &&
          page_.rejected.back().price == words_.objection(r))
        page_.rejected.pop_back();
      page_.rejected.push_back({words_.difference(r), words_.objection(r)});
      if (!std::ranges::contains(columns_, r)) columns_.push_back(r);
    }
    columns_.resize(std::min(columns_.size(), kMostColumns));
    for (const RowIndex r : columns_) {
      const Candidate& candidate = advice_.rows[r].candidate;
      const Text& role = r == present_                                               ? kYours
                         : r != advice_.focus && differs() && candidate.is_variation ? kFurtherRole
                         : r != advice_.focus                                        ? kAlternativeRole
                         : focus_.passes() && focus_.missed.empty()                  ? kRecommendedRole
                                                                                     : kClosestRole;
      const bool is_main = page_.columns.size() < page_.main_columns;
      page_.columns.push_back(
          {words_(role),
           is_main ? candidate.strategy +
                         (candidate.timeouts.empty() ? "" : ", " + candidate.timeouts.front().second)
           : differs() && !candidate.is_variation && !advice_.is_review() ? candidate.label
                                                                          : words_.difference(r)});
    }
  }

  /// The last stretch has no end yet.
  std::vector<Page::Stretch> bar_of(const Assessment& row, Demand demand) const {
    const std::optional<Limit>& kept = demand == Demand::pause ? row.limits.pause : row.limits.cut;
    if (!kept || !kept->failure) return {};
    const auto beyond = [&](const Limit& limit, int seconds) {
      const Rank rank = std::max(rank_of(limit.failure->ending), Rank::degraded);
      return Page::Stretch{
          rank, 0, rank > Rank::degraded ? words_.ending(*limit.failure) : words_(terms_.beyond_limit),
          words_(kOver, Wording::at_least(seconds))};
    };
    std::vector<Page::Stretch> bar{
        {Rank::unharmed, kept->stated, words_.ending({}), words_(kUpTo, Wording::at_least(kept->stated))},
        beyond(*kept, kept->stated)};
    const std::optional<Limit>& doubling = row.limits.doubling;
    if (demand == Demand::cut || !doubling || !doubling->failure) return bar;
    const int safe = with_margin(doubling->passes);
    if (safe <= kept->stated) return bar;
    bar.back().until_seconds = safe;
    bar.back().range = fmt::format("{}–{} s", kept->stated, safe);
    bar.push_back(beyond(*doubling, safe));
    return bar;
  }

  void add_bars(Page::Bars bars, Demand demand) {
    const bool is_given = study_.goal.contains(demand);
    if (is_given || (demand == Demand::pause && rules_of(study_).has_pause_limit)) {
      const Duration pin = is_given ? study_.goal.at(demand) : study_.longest_pause;
      bars.pin_seconds = in_seconds(pin);
      bars.pin = words_(is_given ? kPinned : kPinAssumed, duration_text(pin));
    }
    int last = 0;
    for (std::size_t c = 0; c < page_.main_columns; ++c)
      for (const Page::Stretch& stretch : bars.bars.emplace_back(bar_of(advice_.rows[columns_[c]], demand)))
        last = std::max(last, stretch.until_seconds);
    // The scale ends 30 % after the last limit, at a multiple of 10 s.
    bars.end_seconds =
        10 * static_cast<int>(std::ceil(0.13 * std::max<double>(last, bars.pin_seconds.value_or(0))));
    for (auto& bar : bars.bars)
      if (!bar.empty()) bar.back().until_seconds = bars.end_seconds;
    if (last > 0) page_.limits.push_back(std::move(bars));
  }

  void add_closing() {
    std::vector<std::string> minutes, assumptions, method = words_.assumed();
    for (std::size_t c = 0; c < columns_.size(); ++c)
      if (const Assessment& row = advice_.rows[columns_[c]]; row.has_cost && !page_.is_study)
        minutes.push_back(fmt::format("{} ({}): {}", page_.columns[c].role, page_.columns[c].setting,
                                      words_.amount(row.minutes_a_year)));
    method.insert(method.begin(), words_.effort());
    page_.folds = {{words_(kFoldRestarts), words_.discovery_advice()},
                   {words_(kFoldRates, terms_.minutes_a_year), minutes},
                   {words_(kFoldUntested), words_.not_tested()},
                   {words_(kFoldMethod), method}};
    for (auto& [title, endings] : words_.shown_faults())
      page_.folds.insert(page_.folds.end() - 2, {title, std::move(endings)});
    page_.folds.insert(page_.folds.begin(),
                       {words_(kFoldTimes),
                        page_.details.empty() ? std::vector<std::string>{} : std::vector{page_.details}});
    if (page_.is_study) add_study_method(assumptions);
    for (const clusters::ReportField& field : page_.fields)
      if (!field.assumption.empty()) assumptions.push_back(field.assumption);
    // Without a verdict, no rate counts.
    if (!rules_of(study_).has_resolver) page_.folds = {{words_(kFoldUntested), words_.not_tested()}};
    if (present_ && !advice_.is_review() && !study_.are_files_safe) page_.closing.push_back(words_(kNoHunt));
    const std::size_t further = page_.further_risks.size();
    if (!advice_.is_searched && page_.risks.size() + further > 0)
      page_.closing.push_back(words_(kUnconfirmed));
    page_.closing.push_back(
        words_(kTestedOn, page_.title + layout_text(study_).in(page_.language)) +
        (assumptions.empty() ? "" : words_(kAssumedList, fmt::to_string(fmt::join(assumptions, ", ")))) +
        words_(kUntestedList, terms_.untested));
    page_.more =
        words_(kMoreInDetails, further == 0 ? "" : words_(kWithFurther, words_(kFurtherRisks, further)));
    if (page_.is_study)
      page_.more = words_(kStudyDetails, page_.fix.lines.empty() ? words_(kOnlyFigures)
                                         : further == 0          ? words_(kOnlySteps)
                                                                 : words_(kStepsAndRisks, further));
  }

  void add_study_method(std::vector<std::string>& assumptions) {
    page_.closing.push_back(page_.study.method);
    page_.folds.back().items.insert(page_.folds.back().items.begin(), page_.study.method);
    const auto rates = std::ranges::count_if(
        study_.faults, [](const Fault& fault) { return fault.per_year > 0 && !fault.has_own_rate; });
    if (rates > 0)
      assumptions.push_back(study_.names.noted(say(kFaultRates, rates), Field::rates).in(page_.language));
  }

  const Advice& advice_;
  const ReviewContext& review_;
  const Study& study_;
  const batch::Prepared& prepared_;
  const std::string& program_;
  Wording words_;
  const Terms& terms_;
  const Assessment& focus_;
  std::optional<RowIndex> present_;
  /// The rows of Page::columns.
  std::vector<RowIndex> columns_;
  Page page_;
};

}  // namespace

std::string Page::verdict_text() const {
  std::string text;
  for (const Span& span : verdict) text += span.text;
  return text;
}

std::vector<std::pair<std::string, std::string>> Page::reasons() const {
  std::vector<std::pair<std::string, std::string>> all;
  if (is_study && !study.why.empty()) all.emplace_back(kWhyLabel.in(language), study.why);
  if (is_study && !study.price.empty()) all.emplace_back(kPriceLabel.in(language), study.price);
  return all;
}

std::vector<std::string> Page::paragraphs() const {
  std::vector<std::string> all;
  for (const auto& [label, text] : reasons()) all.push_back(fmt::format("{} {}", label, text));
  all.append_range(leads);
  all.push_back(summary);
  return all;
}

std::vector<Page::Option> Page::options() const {
  std::vector<Option> all = remedies;
  for (const Option& option : rejected)
    if (!std::ranges::contains(remedies, option.name, &Option::name)) all.push_back(option);
  return all;
}

Page page_of(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
             Language language, const ReviewContext& review) {
  ReviewContext context = review;
  // The files can fail for a reason that no stored run shows.
  context.is_unsure = review.is_unsure || advice.study.are_files_safe == false;
  return PageMaker(advice, prepared, program, language, context).make();
}

}  // namespace netsplit::advice
