#include "sim/clusters/advice/page/answer.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/clusters/advice/page/fix.hpp"
#include "sim/clusters/advice/page/verdict.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kPasteInto{"Lines for {}", "Líneas para {}"},
    kWithYours{"Your settings have a risk: {}.", "Sus ajustes tienen un riesgo: {}."},
    kOthersGive{"With your present settings, other faults give {}.",
                "Con sus ajustes actuales, otros fallos producen {}."};
constexpr Text kUseChange{"Use {}.", "Use {}."}, kWithChange{"with the change, {}", "con el cambio, {}"},
    kThenLosesNone{"No tested single fault then loses a confirmed write.",
                   "Así, ningún fallo aislado de los probados hace perder escrituras confirmadas."},
    kThenLoses{"One fault then loses at most {} of confirmed writes.",
               "Así, un fallo hace perder como mucho {} de escrituras confirmadas."},
    kYourChoice{"netsplit advises neither side of this choice.",
                "netsplit no aconseja ninguna de las dos opciones."},
    kChoiceSteps{"{} has the steps for {}.", "Con {} se muestran los pasos para {}."},
    kCutsAreSafe{"With the advised change, those cuts leave one cluster.",
                 "Con el cambio aconsejado, esos cortes dejan un solo clúster."},
    kMeetsGoal{"With the advised change, the settings meet your goal.",
               "Con el cambio aconsejado, los ajustes cumplen su objetivo."},
    kSecondChange{
        "The change leaves the first risk above. To remove it, also change to {}, which needs {}.",
        "El cambio no elimina el primer riesgo de arriba. Para eliminarlo, pase además a {}, lo que exige {}."};
constexpr Text kSameInMore{"The same can happen {}.", "Lo mismo puede ocurrir {}."},
    kHuntFound{"Random cuts found this: {}, {}.", "Los cortes al azar han mostrado que, {}, {}."},
    kNeedsNoChange{"netsplit advises no change.", "netsplit no aconseja ningún cambio."},
    kRemediesAreOptional{"The remedies below are optional.", "Los remedios de abajo son opcionales."},
    kIsNewRisk{"The change adds this risk.", "El cambio añade este riesgo."};
constexpr Text kRaisesLimit{"With {}, that limit is {}", "Con {}, ese límite es de {}"},
    kPreventsIt{"With {}, that does not happen", "Con {}, eso no ocurre"},
    kEndsOtherwise{"With {}, the harm is smaller: {}", "Con {}, el daño es menor: {}"},
    kAtPrice{"{}. The price: {}.", "{}. El precio: {}."},
    kAtNoPrice{"{}, and no tested fault gets worse.", "{}, y no empeora ningún fallo probado."};

/// By config::Rollout.
constexpr Text kRolloutNouns[] = {{"no restart", "solo cambiar los ajustes"},
                                  {"a rolling restart", "un reinicio gradual"},
                                  {"a full restart", "un reinicio completo"}};

class AnswerMaker {
 public:
  AnswerMaker(const Advice& advice, std::optional<RowIndex> present, const ReviewContext& review, Page& page)
      : advice_(advice),
        study_(advice.study),
        focus_(advice.rows[advice.focus]),
        present_(present),
        review_(review),
        page_(page),
        words_(advice, page.language) {}

  AnswerRows make() {
    if (present_) verdict_ = verdict_on(advice_, *present_, page_.language, review_);
    add_opening();
    const std::optional<Risk> urgent = urgent_risk();
    if (urgent) add_urgent_remedy(*urgent);
    else if (differs()) add_change();
    else if ((advice_.is_recommended() && page_.study.empty()) || present_)
      page_.summary = words_.main_times(advice_.focus);
    add_details();
    if (!page_.is_choice) add_risks(urgent);
    add_hunted_risks();
    if (!rows_.shown && !verdict_.faults.empty())
      rows_.shown = advice_.rows[*present_].cells[verdict_.faults.front()].worst;
    if (needs_no_change())
      page_.summary = as_paragraph(
          {words_(kNeedsNoChange), has_main_remedy_ ? words_(kRemediesAreOptional) : "", page_.summary});
    std::erase(page_.leads, "");
    INVARIANT(!page_.is_choice || page_.fix.lines.empty(), "a choice has no lines to paste");
    return std::move(rows_);
  }

 private:
  bool differs() const { return present_ && *present_ != advice_.focus; }

  /// Only settings that were understood, pass the rule and meet the goal need none.
  bool needs_no_change() const {
    return present_ && !differs() && verdict_.is_pass && !review_.is_unsure && page_.fix.lines.empty();
  }

  void add_opening() {
    if (present_) page_.verdict = verdict_.spans;
    else page_.verdict = {Page::Span{words_.headline()}};
    const bool is_safe = present_ && verdict_.faults.empty() && !differs();
    page_.leads = {as_paragraph({verdict_.reasons, is_safe ? words_.lost_writes(advice_.focus) : ""})};
    if (!rules_of(study_).has_resolver || study_.are_files_safe) return;
    const std::string headline = present_ && !advice_.is_review() ? words_.headline() : "";
    if (!advice_.is_recommended() && (!advice_.is_review() || advice_.finding != Finding::untested))
      page_.leads.push_back(as_paragraph({headline, words_.explanation()}));
    if (!advice_.is_recommended() || advice_.is_review()) return;
    page_.leads.push_back(as_paragraph({headline, present_               ? ""
                                                  : !page_.study.empty() ? words_.caveats()
                                                                         : words_.promise()}));
    page_.fix =
        fix_with(words_(kPasteInto, terms_of(study_).settings_file),
                 configuration_lines(focus_.candidate, study_), procedure_of_focus(advice_), page_.language);
  }

  /// The next fault then finds one server fewer.
  bool loses_replica(const Risk& risk) const {
    return focus_.passes() && study_.faults[risk.fault].must_survive &&
           focus_.cells[risk.fault].worst->needs_copy;
  }

  /// A review whose settings pass the rule has no fix. The remedy of this risk then takes its place.
  std::optional<Risk> urgent_risk() const {
    if (!advice_.is_review() || differs()) return {};
    for (const Risk& risk : risks_of(advice_)) {
      const bool is_own =
          rules_of(study_).has_resolver
              ? !focus_.single_point && (risk.fault == verdict_.restart || loses_replica(risk))
              : !is_usual(advice_, advice_.focus, risk.fault);
      if (is_own && risk.remedy && advice_.rows[*risk.remedy].is_available() &&
          advice_.rows[*risk.remedy].cells[risk.fault].ending() < Ending::degraded)
        return risk;
    }
    return {};
  }

  void add_urgent_remedy(const Risk& risk) {
    const RowIndex row = risk.remedy.value();
    const Cell& cell = focus_.cells[risk.fault];
    if (risk.fault != verdict_.restart)
      page_.leads.push_back(words_(kWithYours, words_.risk(advice_.focus, risk.fault)));
    add_remedy(row);
    page_.fix = page_.remedy_fixes.back();
    page_.remedy_fixes.pop_back();
    page_.leads.push_back(words_(kUseChange, words_.difference(row)));
    add_table({advice_.focus, row}, {risk.fault});
    rows_.shown = cell.worst;
  }

  void add_change() {
    page_.is_choice = price_of_choice(advice_).has_value();
    add_table({*present_, advice_.focus}, verdict_.faults);
    const std::string name =
        subject_of(study_.system).change(focus_.candidate, advice_.rows[*present_].candidate, study_);
    if (page_.is_choice) {
      const bool has_flags = study_.names.is_command_line();
      page_.summary =
          as_paragraph({words_(kYourChoice),
                        has_flags ? words_(kChoiceSteps, study_.names.of(Field::details), name) : ""});
      return;
    }
    if (advice_.is_review() && (advice_.is_recommended() || advice_.finding == Finding::untested))
      page_.leads.push_back(as_paragraph({words_(kUseChange, name), gain(), second_change()}));
    std::vector<std::string> limits = words_.limit_clauses(advice_.focus);
    if (!limits.empty()) limits.front() = words_(kWithChange, limits.front());
    page_.summary = as_sentences(limits);
  }

  /// The list of risks names the harms that remain. A choice has no such list.
  void add_table(const RowChange& change, const std::vector<FaultIndex>& first) {
    rows_.change = change;
    page_.costs = cost_table(advice_, change, first, page_.language);
    if (!page_.is_choice)
      std::erase_if(page_.costs, [](const Page::CostGroup& group) { return group.trend == Trend::same; });
  }

  /// Says what the change achieves beyond the rows of its table.
  std::string gain() const {
    const Assessment& before = advice_.rows[*present_];
    if (!review_.unsafe_cuts.empty()) return words_(kCutsAreSafe);
    if (before.lost && focus_.lost) return words_(kThenLoses, Wording::loss(focus_.lost, study_));
    if (before.lost) return as_paragraph({words_(kThenLosesNone), words_.loss_aside(advice_.focus)});
    // The table leaves out the faults that lose a disk, although a change can make them lose writes.
    const std::string aside = words_.loss_aside(advice_.focus);
    return as_paragraph({!before.missed.empty() && focus_.missed.empty() ? words_(kMeetsGoal) : "",
                         aside == words_.loss_aside(*present_) ? "" : aside});
  }

  /// The change may leave the restart that the verdict names first.
  std::string second_change() const {
    if (verdict_.faults.empty() || verdict_.faults.front() != verdict_.restart) return "";
    for (const Risk& risk : risks_of(advice_))
      if (risk.fault == verdict_.restart && risk.remedy) {
        const config::Rollout rollout = subject_of(study_.system)
                                            .key_changes(advice_.rows[*risk.remedy].candidate.settings,
                                                         &focus_.candidate.settings, study_)
                                            .procedure()
                                            .rollout;
        return words_(kSecondChange, words_.difference(*risk.remedy),
                      kRolloutNouns[static_cast<std::size_t>(rollout)]);
      }
    return "";
  }

  void add_details() {
    const std::string others = differs() ? words_.split_brains(*present_, verdict_.faults) : "";
    page_.details = as_paragraph({page_.summary.empty() && !differs() ? words_.main_times(advice_.focus) : "",
                                  words_.further_times(advice_.focus),
                                  others.empty() ? "" : words_(kOthersGive, others)});
  }

  Page::Fix fix_to(const Candidate& remedy, const std::string& heading) const {
    if (review_.fix_to) return review_.fix_to(remedy.settings);
    const Subject& subject = subject_of(study_.system);
    return fix_with(heading, subject.changed_lines(remedy, focus_.candidate, study_),
                    subject.key_changes(remedy.settings, &focus_.candidate.settings, study_).procedure(),
                    page_.language);
  }

  void add_remedy(RowIndex row) {
    const std::string name = words_.difference(row);
    if (std::ranges::contains(page_.remedies, name, &Page::Option::name)) return;
    rows_.remedies.push_back(row);
    page_.remedies.push_back({name, words_.price(advice_.focus, row, study_.faults.size())});
    page_.remedy_fixes.push_back(fix_to(advice_.rows[row].candidate, words_(kToApply, name)));
  }

  bool has_pause_limit(FaultIndex fault) const {
    return study_.faults[fault].kind == FaultKind::pause && focus_.cells[fault].has_split_brain() &&
           focus_.pause_doubling;
  }

  /// Each remedy comes with its price: the worst fault that gets worse, and the number of the others.
  std::string remedy_text(const Risk& risk) const {
    if (!risk.remedy) return advice_.is_searched ? words_.without_remedy(advice_.focus, risk.fault) : "";
    const Assessment& by = advice_.rows[*risk.remedy];
    const std::string name = words_.difference(*risk.remedy);
    std::string effect = words_(kPreventsIt, name);
    std::optional<FaultIndex> said;
    if (has_pause_limit(risk.fault) && by.pause_doubling) {
      effect = words_(kRaisesLimit, name, Wording::safe_limit(by));
    } else if (by.cells[risk.fault].ending() >= Ending::degraded) {
      effect = words_(kEndsOtherwise, name, words_.consequence(by.cells[risk.fault]));
      said = risk.fault;
    }
    const std::vector<std::string> price = words_.price_clauses(advice_.focus, *risk.remedy, 1, said);
    return price.empty() ? words_(kAtNoPrice, effect)
                         : words_(kAtPrice, effect, fmt::to_string(fmt::join(price, "; ")));
  }

  /// One sentence can stand for both risks.
  bool are_alike(const Risk& one, const Risk& other) const {
    const auto kind = [&](const Risk& risk) {
      const Cell& cell = focus_.cells[risk.fault];
      return std::tuple(cell.ending(), cell.has_two_writers, risk.remedy, study_.faults[risk.fault].needs,
                        study_.faults[risk.fault].is_only_risk, has_pause_limit(risk.fault));
    };
    return kind(one) == kind(other);
  }

  /// Whether the opening has already named the risk, and all that helps.
  bool is_said(const Risk& risk) const {
    const std::optional<Evidence>& flaw = focus_.unsafe ? focus_.unsafe : focus_.single_point;
    if (!advice_.is_recommended() && flaw && flaw->fault == risk.fault) return true;
    return !differs() && !risk.remedy && std::ranges::contains(verdict_.faults, risk.fault);
  }

  /// All pauses with a split brain share one entry.
  std::vector<Risk> listed_risks() const {
    std::vector<Risk> risks;
    bool has_pause = false;
    for (const Risk& risk : risks_of(advice_))
      if (concerns(study_.faults[risk.fault], focus_, study_) &&
          !(has_pause_limit(risk.fault) && std::exchange(has_pause, true)))
        risks.push_back(risk);
    // Without a verdict, nothing else points at the risks of the user's own settings.
    if (!rules_of(study_).has_resolver)
      std::ranges::stable_sort(
          risks, {}, [&](const Risk& risk) { return is_usual(advice_, advice_.focus, risk.fault); });
    return risks;
  }

  /// A split brain after a double fault has no place in the verdict, so it always has one in the list.
  bool is_double_split(const Risk& risk) const {
    return study_.faults[risk.fault].is_only_risk && focus_.cells[risk.fault].has_split_brain();
  }

  Page::Danger danger_of(const Risk& risk, const Risk* twin, bool is_shown) const {
    const Cell& cell = focus_.cells[risk.fault];
    const Cell& before = advice_.rows[present_.value_or(advice_.focus)].cells[risk.fault];
    const bool is_new =
        is_shown && (cell.ending() > before.ending() || (cell.awaits_repair && !before.awaits_repair));
    return {
        as_paragraph(
            {as_sentences({words_.risk(advice_.focus, risk.fault)}),
             twin == nullptr ? "" : words_(kSameInMore, words_.risk_parts(advice_.focus, twin->fault).first),
             is_new ? words_(kIsNewRisk) : ""}),
        remedy_text(risk)};
  }

  void add_risks(const std::optional<Risk>& urgent) {
    std::vector<Risk> risks = listed_risks();
    std::erase_if(risks, [&](const Risk& risk) { return urgent && risk.remedy == urgent->remedy; });
    const auto is_main = [&](const Risk& risk) {
      return is_double_split(risk) || ((page_.is_study || !is_common(advice_, risk.fault)) && !is_said(risk));
    };
    std::size_t counted = 0;
    for (auto risk = risks.begin(); risk != risks.end(); ++risk) {
      if (risk->remedy) add_remedy(*risk->remedy);
      const auto is_twin = [&](const Risk& other) { return is_main(other) && are_alike(*risk, other); };
      const bool is_shown = is_main(*risk) && (counted < kMostMainRisks || is_double_split(*risk)) &&
                            std::none_of(risks.begin(), risk, is_twin);
      if (is_shown && !is_double_split(*risk)) ++counted;
      has_main_remedy_ = has_main_remedy_ || (is_shown && risk->remedy);
      const auto twin =
          is_shown && !page_.is_study ? std::find_if(std::next(risk), risks.end(), is_twin) : risks.end();
      (is_shown ? page_.risks : page_.further_risks)
          .push_back(danger_of(*risk, twin == risks.end() ? nullptr : &*twin, is_shown));
    }
  }

  void add_hunted_risks() {
    for (const HuntedCuts& cuts : advice_.hunted) {
      if (cuts.row != (page_.is_choice ? kOwnRow : advice_.focus)) continue;
      const auto [when, what] = hunted_risk(advice_, cuts.title, page_.language);
      page_.risks.push_back({words_(kHuntFound, when, what)});
    }
  }

  const Advice& advice_;
  const Study& study_;
  const Assessment& focus_;
  std::optional<RowIndex> present_;
  const ReviewContext& review_;
  Page& page_;
  Wording words_;
  Verdict verdict_;
  AnswerRows rows_;
  bool has_main_remedy_ = false;
};

}  // namespace

AnswerRows add_answer(const Advice& advice, std::optional<RowIndex> present, const ReviewContext& review,
                      Page& page) {
  return AnswerMaker(advice, present, review, page).make();
}

}  // namespace netsplit::advice
