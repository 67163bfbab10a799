// Turns a review into a page, into its details, and into JSON.

#include <fmt/ranges.h>
#include <algorithm>
#include <cmath>
#include <span>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/fix.hpp"
#include "sim/clusters/advice/report.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/review/examination.hpp"
#include "sim/clusters/review/review.hpp"
#include "sim/clusters/review/reviewed_system.hpp"

namespace netsplit::review {
namespace {

/// By Finding.
constexpr std::string_view kReviewFindings[] = {
    "two-clusters", "two-singletons",          "still-split", "writes-lost", "warning",
    "no-resolver",  "single-point-of-failure", "safe",        "erlang",      "rabbitmq",
    "not-read",     "not-understood"};
constexpr Text kNotReadVerdict{"Not checked: netsplit did not read the settings that govern your cluster.",
                               "Sin comprobar: netsplit no ha leído los ajustes que rigen su clúster."};
constexpr Text kNoVerdict{
    "No verdict on these files: netsplit does not understand {0} {0:key|keys} that can change the result.",
    "No hay veredicto sobre estos archivos: netsplit no entiende {0} {0:clave que puede|claves que pueden} cambiar el resultado."},
    kOnlyPart{
        "No verdict on these files: netsplit lacks settings that can change the result.",
        "No hay veredicto sobre estos archivos: a netsplit le faltan ajustes que pueden cambiar el resultado."},
    kUnreadKey{"{} ({})", "{} ({})"},
    kMoreUnread{"It does not understand {0} more {0:key|keys} either",
                "Tampoco entiende {0} {0:clave|claves} más"},
    kIfHarmless{"If you know that {0:this key does|these keys do} not change the result, {1}.",
                "Si sabe que {0:esta clave no cambia|estas claves no cambian} el resultado, {1}."},
    kWithOtherKeys{"The rest of this answer leaves {0:that key|those keys} out.",
                   "El resto de esta respuesta no tiene en cuenta {0:esa clave|esas claves}."};
constexpr Text kWithCorrection{"The rest of this answer describes the cluster with that value.",
                               "El resto de esta respuesta describe el clúster con ese valor."};
constexpr Text kDefectiveVersion{
    "Not safe: this version of Patroni can lose confirmed writes. Upgrade to 3.1.2 or later.",
    "No es seguro: esta versión de Patroni puede perder escrituras confirmadas. Actualice a la 3.1.2 o a una posterior."},
    kWithoutDefects{"The rest of this answer describes the cluster without these defects.",
                    "El resto de esta respuesta describe el clúster sin esos defectos."};
constexpr Text kReviewKind{"Review of a cluster's settings", "Revisión de los ajustes de un clúster"};
constexpr Text kChangeLines{"Change {}", "Cambie {}"},
    kChangeAndAdd{"Change {}, and add the other keys", "Cambie {} y añada las demás claves"},
    kMoveToEnd{"Remove these keys from {}. Then add these lines at the end of your settings",
               "Quite estas claves de {}. Después añada estas líneas al final de sus ajustes"},
    kChangeRollouts{
        "This change is no key of your files. Make it with the steps below, and then {} to check it",
        "Este cambio no es ninguna clave de sus archivos. Hágalo con los pasos de abajo y después {} para comprobarlo"},
    kHalfMeasure{"{} has the steps for that change.", "Con {} se muestran los pasos de ese cambio."},
    kAddLines{"Add these lines at the end of your settings", "Añada estas líneas al final de sus ajustes"},
    kChangeLive{"Change these settings with the steps below", "Cambie estos ajustes con los pasos de abajo"},
    kLinesOfFile{"{0}, {1:line|lines} {2}", "{0}, {1:línea|líneas} {2}"}, kAndLastOf{"{} and {}", "{} y {}"};
constexpr Text kReadKeys{"netsplit read {0} {0:key|keys} from {1}.",
                         "netsplit ha leído {0} {0:clave|claves} de {1}."},
    kIdleKey{" {} ({}) has no effect: {}.", " {} ({}) no tiene efecto: {}."},
    kMoreIdleKeys{" {0} more {0:key has|keys have} no effect.",
                  " {0} {0:clave más no tiene|claves más no tienen} efecto."},
    kUnmodelledKeys{" netsplit does not model {}.", " netsplit no modela {}."},
    kAndMore{"{} and {} more", "{} y {} más"};
constexpr Text kMayDiffer{
    "The files gave warnings, so your real cluster may behave differently.",
    "Los archivos han dado avisos, así que su clúster real puede comportarse de otro modo."};
constexpr Text kNothingRead{
    "The files set no key that netsplit models, so this review is about the defaults.",
    "Los archivos no definen ninguna clave que netsplit modele, así que esta revisión trata de los valores por defecto."};
constexpr Text kUnsafeHeading{"Risks that fail the safety test",
                              "Riesgos que no superan la prueba de seguridad"},
    kOwnHeading{"Risks of these settings", "Riesgos de estos ajustes"},
    kUsualHeading{"Risks that the defaults have too", "Riesgos que también tienen los valores por defecto"};
constexpr Text kRemovedBy{"{} removes this. {}", "Se evita con {}. {}"},
    kInCases{"{} ({} of {} runs)", "{} ({} de {} ejecuciones)"};
constexpr Text kAllSplits{"In all, your settings can give {}.", "En total, sus ajustes pueden producir {}."};
constexpr Text kRestartsHeading{"Restarts", "Reinicios"};
constexpr Text kHuntEffort{", and {} more with random cuts", ", y {} más con cortes al azar"};
constexpr Text kEffortOf{"{} runs{}.", "{} ejecuciones{}."};

bool has_verdict(const Review& review) {
  return advice::rules_of(review.examination->advice.study).has_resolver;
}

std::string watch_command(const Risk& risk, const std::string& program) {
  return advice::command_for(program + " gui", risk.scenario, risk.overrides);
}

std::vector<std::string> lines_to(const std::optional<config::Parameters>& to, const config::Settings& from) {
  return to ? system_of(from.product).lines(*to, from) : std::vector<std::string>{};
}

std::string first_two(const std::vector<std::string>& names, Language language) {
  if (names.size() <= 2) return fmt::to_string(fmt::join(names, ", "));
  return format(language, kAndMore, names[0] + ", " + names[1], names.size() - 2);
}

Json steps_json(const std::optional<config::Parameters>& to, const config::Settings& from,
                Language language) {
  return to ? advice::to_json(system_of(from.product).procedure(*to, from), language) : Json();
}

advice::Page::Fix fix_to(const config::Parameters& to, const config::Settings& from,
                         const std::string& heading, Language language) {
  const ReviewedSystem& system = system_of(from.product);
  return advice::fix_with(heading, system.shown_lines(to, from), system.procedure(to, from), language);
}

/// Its heading names all changes to the user's files.
advice::Page::Fix remedy_fix(const config::Parameters& to, const config::Settings& from, Language language) {
  return fix_to(to, from, format(language, advice::kToApply, config::changes_text(to, from)), language);
}

/// "application.conf, lines 6 and 8", or "a.conf:6, b.conf:2". Requires a place.
std::string places_text(const std::vector<config::Origin>& places, Language language) {
  const std::string& file = places.front().file;
  const bool is_one_file = std::ranges::count(places, file, &config::Origin::file) == std::ssize(places);
  std::vector<std::string> parts;
  for (const config::Origin& place : places)
    if (const std::string part = is_one_file ? fmt::to_string(place.line) : config::place_text(place);
        !std::ranges::contains(parts, part))
      parts.push_back(part);
  const std::string all_but_last = fmt::to_string(fmt::join(parts.begin(), std::prev(parts.end()), ", "));
  const std::string list =
      parts.size() == 1 ? parts.back() : format(language, kAndLastOf, all_but_last, parts.back());
  return is_one_file ? format(language, kLinesOfFile, config::place_text({file}), parts.size(), list) : list;
}

/// Its heading says where the keys stand.
advice::Page::Fix main_fix(const config::Parameters& to, const Review& review, Language language) {
  const config::Settings& from = review.settings;
  const std::vector<config::Change> changes = config::changes_to(to, from);
  std::vector<config::Origin> places;
  for (const config::KeyNote& note : from.read)
    if (std::ranges::contains(changes, note.key, &config::Change::key)) places.push_back(note.origin);
  const ReviewedSystem& system = system_of(from.product);
  const config::Procedure procedure = system.procedure(to, from);
  if (changes.size() == 1 && !places.empty())
    if (auto fix = system.fix_of_one_key(changes.front(), places_text(places, language), from, language))
      return std::move(*fix);
  if (changes.size() == 1 && !changes.front().is_in_file()) {
    const UserText check = review.examination->advice.study.names.instruction(config::Field::min_ready,
                                                                              changes.front().value + "s");
    return advice::fix_with(format(language, kChangeRollouts, check), {changes.front().text()}, procedure,
                            language);
  }
  std::string heading = format(language, kAddLines);
  // An edit of the file alone does not reach a running database, and can harm it.
  if (procedure.rollout == config::Rollout::live) heading = format(language, kChangeLive);
  else if (!places.empty() && system_of(from.product).has_blocks())
    heading = format(language, kMoveToEnd, places_text(places, language));
  else if (!places.empty())
    heading = format(language,
                     std::ssize(places) < std::ranges::count_if(changes, &config::Change::is_in_file)
                         ? kChangeAndAdd
                         : kChangeLines,
                     places_text(places, language));
  return fix_to(to, from, heading, language);
}

/// Adds the remedies of the user's own settings, unless the page has their lines already.
void add_remedy_fixes(const Review& review, advice::Page& page) {
  for (const Risk& risk : review.risks) {
    if (!risk.remedy) continue;
    advice::Page::Fix fix = remedy_fix(*risk.remedy, review.settings, page.language);
    if (fix.lines == page.fix.lines) page.fix = main_fix(*risk.remedy, review, page.language);
    else if (!std::ranges::contains(page.remedy_fixes, fix.lines, &advice::Page::Fix::lines))
      page.remedy_fixes.push_back(std::move(fix));
  }
}

/// Puts another verdict on top. The former one follows these paragraphs.
void qualify_verdict(const std::string& verdict, std::vector<std::string> leads, const std::string& link,
                     advice::Page& page) {
  if (!link.empty()) leads.push_back(link);
  leads.push_back(page.verdict_text());
  page.verdict = {{verdict}};
  page.leads.insert(page.leads.begin(), leads.begin(), leads.end());
}

void add_unread(const config::Settings& settings, const config::FieldNames& names, advice::Page& page) {
  constexpr std::size_t kMostReasons = 3;
  if (settings.unread.empty()) return;
  const Language language = page.language;
  std::size_t keys = 0;
  std::vector<std::string> reasons;
  for (const config::UnreadNote& note : settings.unread) {
    const auto* const key = std::get_if<std::string>(&note.part);
    const bool is_key = key != nullptr;
    if (is_key && ++keys > kMostReasons) continue;
    const std::string place = config::place_text(note.origin), remark = note.remark.in(language);
    reasons.push_back(fmt::format("{}: {}{}", is_key ? format(language, kUnreadKey, *key, place) : place,
                                  remark, remark.ends_with('?') ? "" : "."));
  }
  if (keys > kMostReasons)
    reasons.push_back(advice::as_paragraph(
        {names.sentence(say(kMoreUnread, keys - kMostReasons), config::Field::details).in(language),
         system_of(settings.product).unread_hint(settings.product, language)}));
  if (const std::vector<std::string> doubtful = settings.doubtful_keys(); !doubtful.empty()) {
    std::string list = fmt::to_string(fmt::join(doubtful, ","));
    if (list.size() >= kPageWidth) list = "KEY,KEY";
    reasons.push_back(
        format(language, kIfHarmless, doubtful.size(), names.instruction(config::Field::harmless, list)));
  }
  qualify_verdict(format(language, keys == 0 ? kOnlyPart : kNoVerdict, keys), reasons,
                  keys == 0 ? "" : format(language, kWithOtherKeys, keys), page);
}

/// Says how many keys were read, and names the first ones that do not count.
std::string keys_text(const config::Settings& settings, const std::string& files, Language language) {
  constexpr std::size_t kMostIdleKeys = 4;
  const auto key_of = [](const config::KeyNote& note) { return shorten(note.key, kPageWidth - 2); };
  std::string text = format(language, kReadKeys, settings.read.size(), files);
  const std::size_t named = std::min(settings.no_effect.size(), kMostIdleKeys);
  for (const config::KeyNote& note : std::span(settings.no_effect).first(named))
    text += format(language, kIdleKey, key_of(note), config::place_text(note.origin), note.remark);
  if (settings.no_effect.size() > named)
    text += format(language, kMoreIdleKeys, settings.no_effect.size() - named);
  std::vector<std::string> unmodelled;
  unmodelled.reserve(settings.not_modelled.size());
  for (const config::KeyNote& note : settings.not_modelled) unmodelled.push_back(key_of(note));
  return unmodelled.empty() ? text
                            : text + format(language, kUnmodelledKeys, first_two(unmodelled, language));
}

std::string with_count(const std::string& text, const Risk& risk, Language language) {
  return risk.harmed < risk.runs ? format(language, kInCases, text, risk.harmed, risk.runs) : text;
}

advice::Page examined_page(const Review& review, const std::string& program, Language language) {
  const Examination& examination = *review.examination;
  const auto fix_to_row = [&](const config::Parameters& settings) {
    return remedy_fix(settings, review.settings, language);
  };
  const auto hunted =
      std::ranges::find_if(review.risks, [](const Risk& risk) { return risk.is_hunted && risk.is_unsafe; });
  const bool has_cuts = hunted != review.risks.end();
  const std::optional<advice::Correction>& correction = examination.advice.study.correction;
  const bool is_unsure = !review.settings.unread.empty() || review.finding == Finding::not_read ||
                         correction || !review.settings.defects.empty();
  advice::Page page = advice::page_of(examination.advice, examination.prepared, program, language,
                                      {fix_to_row, is_unsure, has_cuts ? hunted->title : UserText{}});
  if (has_cuts) page.watch = watch_command(*hunted, program);
  // The layout of such a cluster must change first, so the steps of a setting are no answer.
  const bool needs_layout =
      review.fix && !page.is_choice && examination.advice.finding == advice::Finding::single_point &&
      !advice::subject_of(examination.advice.study.system).needs(examination.advice, language).empty();
  if (const config::FieldNames& names = examination.advice.study.names;
      needs_layout && names.is_command_line())
    page.leads.push_back(format(language, kHalfMeasure, names.of(config::Field::details)));
  if (review.fix && (page.is_choice || needs_layout))
    page.remedy_fixes.insert(page.remedy_fixes.begin(), remedy_fix(*review.fix, review.settings, language));
  else if (review.fix) page.fix = main_fix(*review.fix, review, language);
  if (review.finding == Finding::not_read) page.verdict = {{format(language, kNotReadVerdict)}};
  system_of(review.settings.product).amend(review, page);
  if (correction)
    qualify_verdict(correction->failure.in(language), {correction->fix.in(language)},
                    format(language, kWithCorrection), page);
  // The layout that the files show is often the reason for a single point of failure.
  for (const UserText& remark : review.remarks)
    if (review.finding == Finding::single_point) page.leads.push_back(remark.in(language));
    else page.summary = advice::as_paragraph({page.summary, remark.in(language)});
  return page;
}

/// Prints the risks with the same harm and remedy together.
void add_risks(TextPage& page, const Review& review, const std::string& program, Language language) {
  const auto group_of = [](const Risk& risk) {
    return std::tie(risk.is_unsafe, risk.is_usual, risk.harm.en, risk.remedy, risk.without_remedy.en);
  };
  const Text* heading = nullptr;
  for (auto first = review.risks.begin(); first != review.risks.end(); ++first) {
    if (std::ranges::find(review.risks, group_of(*first), group_of) != first) continue;
    const Text* const own = first->is_unsafe  ? &kUnsafeHeading
                            : first->is_usual ? &kUsualHeading
                                              : &kOwnHeading;
    if (std::exchange(heading, own) != own) page.title(own->in(language), "");
    page.line("  " + first->harm.in(language) + ":", first->is_unsafe ? Ink::red : Ink::yellow);
    for (const Risk& risk : review.risks) {
      if (group_of(risk) != group_of(*first)) continue;
      page.wrapped("  - " + printable(with_count(risk.title.in(language), risk, language)), 4);
      page.line("    " + printable(watch_command(risk, program)), Ink::dim);
    }
    page.wrapped("    " + (first->remedy ? format(language, kRemovedBy,
                                                  config::changes_text(*first->remedy, review.settings),
                                                  printable(first->price.in(language)))
                                         : first->without_remedy.in(language)),
                 6);
  }
}

}  // namespace

std::string review_text(const Review& review, const std::string& program, bool has_details, Language language,
                        bool colour) {
  std::string answer = advice::to_text(page_of(review, program, language), has_details, colour);
  if (!has_details) return answer;
  TextPage page(colour);
  add_risks(page, review, program, language);
  config::add_list(page, kRestartsHeading.in(language), config::texts_in(review.restarts, language));
  for (const auto& [title, endings] : advice::Wording(review.examination->advice, language).shown_faults())
    config::add_list(page, title, endings);
  config::add_key_lists(page, review.settings, language);
  config::add_list(page, config::kAssumedHeading.in(language), config::texts_in(review.assumed, language));
  page.line("");
  page.wrapped(printable(format(language, kEffortOf, review.runs,
                                review.hunted == 0 ? UserText{} : say(kHuntEffort, review.hunted))),
               0);
  return answer + page.text();
}

UserText Review::subject() const {
  constexpr Text kOfPrimary{"Primary {}", "Primario {}"}, kOfHost{"With {}", "Con {}"},
      kOfBoth{"Primary {}, with {}", "Primario {}, con {}"};
  const std::string files = printable(settings.host_files), primary = printable(settings.root);
  if (settings.other_primaries.empty()) return files.empty() ? UserText{} : say(kOfHost, files);
  return files.empty() ? say(kOfPrimary, primary) : say(kOfBoth, primary, files);
}

advice::Page page_of(const Review& review, const std::string& program, Language language) {
  const config::Settings& settings = review.settings;
  advice::Page page = examined_page(review, program, language);
  add_remedy_fixes(review, page);
  if (!settings.warnings.empty() && settings.unread.empty())
    page.leads.push_back(format(language, kMayDiffer));
  // Such a key was pasted into a block, so the user believes that it acts.
  for (const config::KeyNote& note : settings.no_effect)
    if (note.key.contains(fmt::format(".{}.cluster.", settings.product.root())))
      page.leads.push_back(advice::as_paragraph(
          {format(language, kIdleKey, note.key, config::place_text(note.origin), note.remark)}));
  if (settings.read.empty()) page.leads.push_back(format(language, kNothingRead));
  add_unread(settings, review.examination->advice.study.names, page);
  if (!settings.defects.empty())
    qualify_verdict(format(language, kDefectiveVersion), config::texts_in(settings.defects, language),
                    format(language, kWithoutDefects), page);
  if (!review.scope.empty()) page.verdict.insert(page.verdict.begin(), {review.scope.in(language)});
  if (const UserText subject = review.subject(); !subject.empty())
    page.verdict.insert(page.verdict.begin(), {subject.in(language) + ": "});
  std::vector<std::string> files;
  files.reserve(settings.files.size());
  for (const config::FileNote& file : settings.files)
    files.push_back(file.path.substr(file.path.rfind('/') + 1));
  page.kind = format(language, kReviewKind);
  page.title = first_two(files, language);
  page.closing.insert(page.closing.begin(), keys_text(settings, page.title, language));
  std::vector<advice::Page::Fold> folds;
  for (auto& [heading, items] : config::key_lists(settings, language))
    folds.push_back({heading, std::move(items)});
  folds.push_back({format(language, config::kAssumedHeading),
                   config::texts_in(has_verdict(review) ? settings.assumed : review.assumed, language)});
  page.folds.insert(page.folds.begin(), folds.begin(), folds.end());
  return page;
}

Json review_json(const Review& review, const std::string& program, Language language) {
  Json risks = Json::array();
  for (const Risk& risk : review.risks)
    risks.push(
        {{"fault", risk.fault},
         {"title", risk.title.in(language)},
         {"harm", risk.harm.in(language)},
         {"says", risk.says.in(language)},
         {"share", std::round(risk.share * 1e4) / 1e4},
         {"unsafe", risk.is_unsafe},
         {"also-with-defaults", risk.is_usual},
         {"removed-by", risk.remedy ? Json(config::changes_text(*risk.remedy, review.settings)) : Json()},
         {"remedy-lines", lines_to(risk.remedy, review.settings)},
         {"remedy-steps", steps_json(risk.remedy, review.settings, language)},
         {"price", risk.remedy ? Json(risk.price.in(language)) : Json()},
         {"runs", risk.runs},
         {"runs-with-harm", risk.harmed},
         {"watch", watch_command(risk, program)},
         {"scenario", risk.scenario},
         {"seed", risk.overrides.seed.value_or(1)},
         {"set", risk.overrides.sets}});
  const Examination& examined = *review.examination;
  const advice::Page page = page_of(review, program, language);
  std::vector<std::string> answer = page.leads;
  answer.insert(answer.begin(), page.verdict_text());
  if (const std::string splits = advice::Wording(examined.advice, language).split_brains(advice::kOwnRow);
      !splits.empty())
    answer.push_back(format(language, kAllSplits, splits));
  return {{"format", 1},
          {"safe", review.lacks_verdict() ? Json() : Json(review.is_safe())},
          {"passes-strict", review.is_safe() && !review.has_advice()},
          {"finding", kReviewFindings[static_cast<std::size_t>(review.finding)]},
          {"answer", advice::as_paragraph(answer)},
          {"cluster", review.cluster.in(language)},
          {"facts", config::texts_in(review.facts, language)},
          {"fix", lines_to(review.fix, review.settings)},
          {"fix-is-choice", page.is_choice},
          {"table", page.cases},
          {"steps", steps_json(review.fix, review.settings, language)},
          {"risks", risks},
          {"restarts", config::texts_in(review.restarts, language)},
          {"settings", to_json(review.settings, language)},
          {"assumed", config::texts_in(review.assumed, language)},
          {"runs", review.runs + review.hunted},
          {"advice", has_verdict(review)
                         ? advice::advice_json(examined.advice, examined.prepared, program, language)
                         : Json()},
          {"page", to_json(page)}};
}

}  // namespace netsplit::review
