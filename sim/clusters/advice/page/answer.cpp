#include "sim/clusters/advice/page/answer.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/clusters/advice/page/fix.hpp"
#include "sim/clusters/advice/page/verdict.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kPasteInto{"Lines for {}", "Líneas para {}"},
    kWithYours{"Your settings have a risk: {1}, {0}.", "Sus ajustes tienen un riesgo: {1}, {0}."},
    kOthersGive{"With your present settings, other faults give {}.",
                "Con sus ajustes actuales, otros fallos producen {}."};
constexpr Text kWithChange{"With the advised change, {} {}.", "Con el cambio aconsejado, {} {}."},
    kLosesLess{"With the advised change, up to {1} of confirmed writes are lost {0}, instead of {2}.",
               "Con el cambio aconsejado se pierden hasta {1} de escrituras confirmadas {0}, en vez de {2}."},
    kPausesAreSafe{"With the advised change, pauses of up to {} are safe.",
                   "Con el cambio aconsejado son seguras las pausas de hasta {}."},
    kCutsAreSafe{"With the advised change, those cuts leave one cluster.",
                 "Con el cambio aconsejado, esos cortes dejan un solo clúster."},
    kMeetsGoal{"With the advised change, the settings meet your goal.",
               "Con el cambio aconsejado, los ajustes cumplen su objetivo."},
    kSecondChange{
        "The change leaves the first risk above. To remove it, also change to {}, which needs {}.",
        "El cambio no elimina el primer riesgo de arriba. Para eliminarlo, pase además a {}, lo que exige {}."},
    kGetsWorseIn{"The price is that {}.", "El precio es que {}."};
constexpr Text kSameInMore{"The same can happen {}.", "Lo mismo puede ocurrir {}."},
    kNeedsNoChange{"netsplit advises no change.", "netsplit no aconseja ningún cambio."},
    kRemediesAreOptional{"The remedies below are optional.", "Los remedios de abajo son opcionales."},
    kIsNewRisk{"The change adds this risk.", "El cambio añade este riesgo."};
constexpr Text kRaisesLimit{"With {}, that limit is {}", "Con {}, ese límite es de {}"},
    kPreventsIt{"With {}, that does not happen", "Con {}, eso no ocurre"},
    kEndsOtherwise{"With {}, the harm is smaller: {}.", "Con {}, el daño es menor: {}."},
    kAtPrice{"{}, but {}.", "{}, pero {}."},
    kAtNoPrice{"{}, and no tested fault gets worse.", "{}, y no empeora ningún fallo probado."},
    kNoRemedy{"No tested setting prevents that.", "Ningún ajuste probado lo evita."},
    kNoneInGoal{"No tested setting within your goal prevents that.",
                "Ningún ajuste probado lo evita dentro de su objetivo."};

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
    else if (differs())
      page_.summary = as_paragraph(
          {gain(advice_.focus), second_change(), words_.main_times(advice_.focus, present_), loss()});
    else if (advice_.is_recommended() || present_) page_.summary = words_.main_times(advice_.focus);
    add_details();
    add_risks(urgent);
    if (!rows_.shown && !verdict_.faults.empty())
      rows_.shown = advice_.rows[*present_].cells[verdict_.faults.front()].worst;
    if (needs_no_change())
      page_.summary = as_paragraph(
          {words_(kNeedsNoChange), has_main_remedy_ ? words_(kRemediesAreOptional) : "", page_.summary});
    std::erase(page_.leads, "");
    INVARIANT(page_.risks.size() <= kMostMainRisks, "an answer has few risks");
    return std::move(rows_);
  }

 private:
  bool differs() const { return present_ && *present_ != advice_.focus; }

  /// Only settings that were understood, pass the rule and meet the goal need none.
  bool needs_no_change() const {
    return present_ && !differs() && verdict_.is_pass && !review_.is_unsure && page_.fix.lines.empty();
  }

  void add_opening() {
    page_.verdict = present_ ? verdict_.spans : std::vector<Page::Span>{{words_.headline()}};
    const bool is_safe = present_ && verdict_.faults.empty() && !differs();
    page_.leads = {as_paragraph({verdict_.reasons, is_safe ? words_.lost_writes(advice_.focus) : ""})};
    if (!rules_of(study_).has_resolver) return;
    const std::string headline = present_ && !advice_.is_review() ? words_.headline() : "";
    if (!advice_.is_recommended() && (!advice_.is_review() || advice_.finding != Finding::untested))
      page_.leads.push_back(as_paragraph({headline, words_.explanation()}));
    if (!advice_.is_recommended() || advice_.is_review()) return;
    page_.leads.push_back(as_paragraph({headline, present_ ? "" : words_.promise()}));
    page_.fix =
        fix_with(words_(kPasteInto, terms_of(study_).settings_file),
                 configuration_lines(focus_.candidate, study_), procedure_of_focus(advice_), page_.language);
  }

  /// A review whose settings pass the rule has no fix. The remedy of this risk then takes its place.
  std::optional<Risk> urgent_risk() const {
    if (!advice_.is_review() || differs()) return {};
    for (const Risk& risk : risks_of(advice_)) {
      const bool is_own = rules_of(study_).has_resolver
                              ? risk.fault == verdict_.restart && !focus_.single_point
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
      page_.leads.push_back(words_(kWithYours, words_.consequence(cell), words_.condition(risk.fault)));
    add_remedy(row);
    page_.fix = page_.remedy_fixes.back();
    page_.remedy_fixes.pop_back();
    page_.summary = as_paragraph({gain_in(row, risk.fault), words_.price(advice_.focus, row)});
    rows_.shown = cell.worst;
  }

  std::string gain_in(RowIndex row, FaultIndex fault) const {
    const Assessment& after = advice_.rows[row];
    if (study_.faults[fault].kind == FaultKind::pause && after.pause_doubling)
      return words_(kPausesAreSafe, Wording::safe_limit(after));
    if (const auto &now = after.cells[fault].worst,
        &before = advice_.rows[present_.value_or(row)].cells[fault].worst;
        now && before && now->lost && now->lost < before->lost)
      return words_(kLosesLess, words_.condition(fault), Wording::at_most(now->lost),
                    Wording::at_most(before->lost));
    return words_(kWithChange, words_.consequence(after.cells[fault]), words_.condition(fault));
  }

  /// Says what becomes of the first harm of the verdict that the row makes better.
  std::string gain(RowIndex row) const {
    const Assessment &before = advice_.rows[*present_], &after = advice_.rows[row];
    if (!review_.unsafe_cuts.empty()) return words_(kCutsAreSafe);
    for (const FaultIndex f : verdict_.faults)
      if (after.cells[f].worst && (after.cells[f].ending() < before.cells[f].ending() ||
                                   after.pause_doubling > before.pause_doubling))
        return as_paragraph({gain_in(row, f), after.cells[f].worst->lost == after.lost && after.lost
                                                  ? ""
                                                  : words_.lost_writes(row)});
    return !before.missed.empty() && after.missed.empty() ? words_(kMeetsGoal) : "";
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

  /// The worst fault that the change makes worse. The risks name those with a split brain or a loss.
  std::string loss() const {
    for (const FaultIndex f : worse_faults(advice_.rows[*present_], focus_, study_))
      if (const Cell& cell = focus_.cells[f]; cell.ending() < Ending::degraded || is_common(advice_, f))
        return words_(kGetsWorseIn, words_.worse_clause(*present_, advice_.focus, f));
    return "";
  }

  void add_details() {
    const std::string others = differs() ? words_.split_brains(*present_, verdict_.faults) : "";
    page_.details = as_paragraph({page_.summary.empty() ? words_.main_times(advice_.focus) : "",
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
    if (std::ranges::count(page_.remedies, name, &Page::Option::name) > 0) return;
    rows_.remedies.push_back(row);
    page_.remedies.push_back({name, words_.price(advice_.focus, row, study_.faults.size())});
    page_.remedy_fixes.push_back(fix_to(advice_.rows[row].candidate, words_(kToApply, name)));
  }

  bool has_pause_limit(FaultIndex fault) const {
    return study_.faults[fault].kind == FaultKind::pause && focus_.cells[fault].has_split_brain() &&
           focus_.pause_doubling;
  }

  /// Each remedy comes with the first part of its price.
  std::string remedy_text(const Risk& risk) const {
    if (!risk.remedy)
      return advice_.is_searched ? words_(study_.goal.contains(Demand::failover) ? kNoneInGoal : kNoRemedy)
                                 : "";
    const Assessment& by = advice_.rows[*risk.remedy];
    const std::string name = words_.difference(*risk.remedy);
    const std::vector<std::string> price = words_.price_clauses(advice_.focus, *risk.remedy);
    const bool moves_limit = has_pause_limit(risk.fault) && by.pause_doubling;
    if (!moves_limit && by.cells[risk.fault].ending() >= Ending::degraded)
      return as_paragraph({words_(kEndsOtherwise, name, words_.consequence(by.cells[risk.fault])),
                           price.empty() ? "" : words_(kGetsWorseIn, price.front())});
    const std::string effect =
        moves_limit ? words_(kRaisesLimit, name, Wording::safe_limit(by)) : words_(kPreventsIt, name);
    return price.empty() ? words_(kAtNoPrice, effect) : words_(kAtPrice, effect, price.front());
  }

  /// One sentence can stand for both risks.
  bool are_alike(const Risk& one, const Risk& other) const {
    const auto kind = [&](const Risk& risk) {
      const Cell& cell = focus_.cells[risk.fault];
      return std::tuple(cell.ending(), cell.has_two_writers, risk.remedy, study_.faults[risk.fault].needs,
                        has_pause_limit(risk.fault));
    };
    return kind(one) == kind(other);
  }

  /// Whether the opening has already named the risk, and all that helps.
  bool is_said(const Risk& risk) const {
    const std::optional<Evidence>& flaw = focus_.unsafe ? focus_.unsafe : focus_.single_point;
    if (!advice_.is_recommended() && flaw && flaw->fault == risk.fault) return true;
    return !differs() && !risk.remedy && std::ranges::count(verdict_.faults, risk.fault) > 0;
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

  void add_risks(const std::optional<Risk>& urgent) {
    for (const UserText& cuts : advice_.hunted) {
      const auto [when, what] = hunted_risk(advice_, cuts, page_.language);
      page_.risks.push_back({as_sentences({fmt::format("{}, {}", when, what)}), words_(kNoRemedy)});
    }
    std::vector<Risk> risks = listed_risks();
    std::erase_if(risks, [&](const Risk& risk) { return urgent && risk.remedy == urgent->remedy; });
    const auto is_main = [&](const Risk& risk) { return !is_common(advice_, risk.fault) && !is_said(risk); };
    for (auto risk = risks.begin(); risk != risks.end(); ++risk) {
      if (risk->remedy) add_remedy(*risk->remedy);
      const auto is_twin = [&](const Risk& other) { return is_main(other) && are_alike(*risk, other); };
      const bool is_shown =
          is_main(*risk) && page_.risks.size() < kMostMainRisks && std::none_of(risks.begin(), risk, is_twin);
      has_main_remedy_ = has_main_remedy_ || (is_shown && risk->remedy);
      const auto twin = is_shown ? std::find_if(std::next(risk), risks.end(), is_twin) : risks.end();
      const bool is_new =
          differs() && is_shown &&
          focus_.cells[risk->fault].ending() > advice_.rows[*present_].cells[risk->fault].ending();
      (is_shown ? page_.risks : page_.further_risks)
          .push_back(
              {as_paragraph({as_sentences({words_.risk(advice_.focus, risk->fault)}),
                             twin == risks.end() ? "" : words_(kSameInMore, words_.condition(twin->fault)),
                             is_new ? words_(kIsNewRisk) : ""}),
               remedy_text(*risk)});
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
