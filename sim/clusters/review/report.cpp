// Turns a review into a page, into its details, and into JSON.

#include <fmt/ranges.h>
#include <algorithm>
#include <cmath>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/fix.hpp"
#include "sim/clusters/advice/report.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/review/examination.hpp"
#include "sim/clusters/review/review.hpp"

namespace netsplit::review {
namespace {

/// By Finding.
constexpr std::string_view kReviewFindings[] = {
    "two-clusters", "two-singletons",          "still-split", "writes-lost", "warning",
    "no-resolver",  "single-point-of-failure", "safe",        "erlang",      "rabbitmq",
    "not-read",     "not-understood"};
constexpr Text kErlangVerdict{
    "Erlang has no resolver: after a partition, both sides continue. Your application must handle that.",
    "Erlang no tiene resolutor: tras una partición siguen los dos lados. Su aplicación debe ocuparse de ello."};
constexpr Text kRabbitVerdict{
    "netsplit does not model how RabbitMQ handles partitions. This review covers only Erlang's connections.",
    "netsplit no modela cómo trata RabbitMQ las particiones. Esta revisión solo cubre las conexiones de Erlang."};
constexpr Text kNotReadVerdict{"Not checked: netsplit did not read the settings that govern your cluster.",
                               "Sin comprobar: netsplit no ha leído los ajustes que rigen su clúster."};
constexpr Text kNeedsUpgrade{
    "{} does not include the resolver, so the change below needs version {} or later. ",
    "{} no incluye el resolutor, así que el cambio de abajo necesita la versión {} o una posterior. "};
constexpr Text kHuntDetails{"The hunt tries random cuts. --details prints these as a command.",
                            "La búsqueda prueba cortes al azar. --details imprime estos como una orden."},
    kAlsoMissed{" The settings also miss your goal: {}.", " Los ajustes tampoco cumplen su objetivo: {}."};
constexpr Text kHuntVerdict{"Your settings can give {}: {}.", "Sus ajustes pueden dar {}: {}."},
    kBesideHunt{" Other faults give {}.", " Otros fallos producen {}."};
constexpr Text kNoVerdict{
    "No verdict on these files: netsplit does not understand {0} {0:key|keys} that can change the result: {1}. ",
    "No hay veredicto sobre estos archivos: netsplit no entiende {0} {0:clave que puede|claves que pueden} cambiar el resultado: {1}. "},
    kOnlyPart{
        "No verdict on these files: netsplit lacks settings that can change the result. ",
        "No hay veredicto sobre estos archivos: a netsplit le faltan ajustes que pueden cambiar el resultado. "},
    kWithOtherKeys{"The rest of this answer leaves {0:it|them} out. ",
                   "El resto de esta respuesta no {0:la|las} tiene en cuenta. "},
    kOfWrapper{"If these files belong to a chart, an operator or a template, {}. ",
               "Si estos archivos son de un chart, un operador o una plantilla, {}. "};
constexpr Text kReviewKind{"Review of a cluster's settings", "Revisión de los ajustes de un clúster"},
    kChangeKeys{"Add or change {0} {0:key|keys}{1}", "Añada o cambie {0} {0:clave|claves}{1}"},
    kNoneFound{"nothing found", "sin remedio conocido"};
constexpr Text kReadKeys{"Read: {0} {0:key|keys} from {1}.", "Leído: {0} {0:clave|claves} de {1}."},
    kIdleKeys{" Without effect: {}.", " Sin efecto: {}."},
    kUnmodelledKeys{" Not modelled: {}.", " Sin modelar: {}."}, kAndMore{"{} and {} more", "{} y {} más"},
    kStrictFails{" With --strict, the exit code is 1.", " Con --strict, el código de salida es 1."};
constexpr Text kTestedSize{"Tested: {}. More: --details, --out DIR",
                           "Probado: {}. Más: --details, --out DIR"};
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
constexpr Text kRemovedBy{"Removed by: {}. Price: {}.", "Se evita con: {}. Precio: {}."},
    kNotRemoved{"No tested change removes this.", "Ningún cambio probado lo evita."},
    kInCases{"{} ({} in {})", "{} ({} de {})"};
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
  std::vector<std::string> lines;
  if (!to) return lines;
  if (from.product.is_database())
    return config::database_lines(to->values, from.parameters.values, printable(from.root));
  for (const config::Change& change : config::changes_to(*to, from))
    lines.push_back(from.product.is_erlang() ? change.text() : change.line(from.root));
  return lines;
}

/// Puts neighbouring keys with the same path into a block, so that the lines fit a terminal.
std::vector<std::string> in_blocks(const std::vector<std::string>& flat) {
  std::vector<std::string> lines;
  std::string open;
  for (const std::string& line : flat) {
    if (line.starts_with('#')) {
      lines.insert(lines.begin(), line);
      continue;
    }
    const std::size_t value = line.find(" = ") + 2;
    if (open.empty() || !line.starts_with(open + ".")) {
      if (!open.empty()) lines.emplace_back("}");
      open = line.substr(0, line.rfind('.', value));
      lines.push_back(open + " {");
    }
    const std::string key = "  " + line.substr(open.size() + 1, value - open.size() - 1);
    if (key.size() + line.size() - value + 2 <= kPageWidth) lines.push_back(key + line.substr(value));
    else lines.insert(lines.end(), {key, "   " + line.substr(value)});
  }
  if (!open.empty()) lines.emplace_back("}");
  return lines;
}

std::string first_two(const std::vector<std::string>& names, Language language) {
  if (names.size() <= 2) return fmt::to_string(fmt::join(names, ", "));
  return format(language, kAndMore, names[0] + ", " + names[1], names.size() - 2);
}

config::Procedure procedure_to(const config::Parameters& to, const config::Settings& from) {
  return config::procedure_for(config::changes_to(to, from), from.product,
                               from.product.is_database() ? printable(from.root) : "");
}

Json steps_json(const std::optional<config::Parameters>& to, const config::Settings& from,
                Language language) {
  return to ? advice::to_json(procedure_to(*to, from), language) : Json();
}

advice::Page::Fix fix_to(const config::Parameters& to, const config::Settings& from,
                         const std::string& heading, Language language) {
  std::vector<std::string> lines;
  if (from.product.is_erlang())
    for (const config::Change& change : config::changes_to(to, from)) lines.push_back(change.flag());
  else lines = from.product.is_database() ? lines_to(to, from) : in_blocks(lines_to(to, from));
  return advice::fix_with(heading, std::move(lines), procedure_to(to, from), language);
}

/// Its heading names all changes to the user's files.
advice::Page::Fix remedy_fix(const config::Parameters& to, const config::Settings& from, Language language) {
  return fix_to(to, from, format(language, advice::kToApply, config::changes_text(to, from)), language);
}

advice::Page::Fix fix_of(const Review& review, Language language) {
  if (!review.fix) return {};
  const std::vector<config::Change> changes = config::changes_to(*review.fix, review.settings);
  std::vector<std::string> places;
  // A running Patroni ignores an edit of bootstrap.dcs.
  const bool edits_files = review.settings.product.family != config::Family::patroni;
  for (const config::KeyNote& note : review.settings.read)
    if (const std::string place = config::place_text(note.origin);
        edits_files && std::ranges::count(changes, note.key, &config::Change::key) > 0 &&
        std::ranges::count(places, place) == 0)
      places.push_back(place);
  return fix_to(*review.fix, review.settings,
                format(language, kChangeKeys, changes.size(),
                       places.empty() ? "" : " (" + first_two(places, language) + ")"),
                language);
}

/// Adds the remedies of the user's own settings, unless the page has their lines already.
void add_remedy_fixes(const Review& review, advice::Page& page) {
  for (const Risk& risk : review.risks) {
    if (!risk.remedy) continue;
    advice::Page::Fix fix = remedy_fix(*risk.remedy, review.settings, page.language);
    // Erlang's settings never fail the review, so the first remedy of their own risks takes the place of a
    // fix.
    if (!has_verdict(review) && page.fix.lines.empty() && !risk.is_usual) page.fix = fix;
    if (fix.lines != page.fix.lines &&
        std::ranges::count(page.remedy_fixes, fix.lines, &advice::Page::Fix::lines) == 0)
      page.remedy_fixes.push_back(std::move(fix));
  }
}

/// Puts the keys that were not understood before the verdict, and their reasons before the lead.
void add_unread(const config::Settings& settings, advice::Page& page) {
  constexpr std::size_t kMostReasons = 2;
  const Language language = page.language;
  std::vector<std::string> keys;
  std::string reasons;
  const auto reason = [&](const std::string& about, const config::KeyNote& note) {
    const std::string remark = note.remark.in(language);
    return fmt::format("{}: {}{} ", about, remark, remark.ends_with('?') ? "" : ".");
  };
  if (settings.unread.empty()) return;
  for (const config::KeyNote& note : settings.unread) {
    const std::string place = config::place_text(note.origin);
    if (note.key == config::kWholeFile) {
      reasons += reason(place, note);
      continue;
    }
    keys.push_back(fmt::format("{} ({})", note.key, place));
    if (keys.size() <= kMostReasons) reasons += reason(note.key, note);
  }
  page.verdict.insert(page.verdict.begin(),
                      {keys.empty() ? format(language, kOnlyPart)
                                    : format(language, kNoVerdict, keys.size(), first_two(keys, language)) +
                                          format(language, kWithOtherKeys, keys.size())});
  if (keys.size() > kMostReasons && settings.product.is_database())
    reasons += format(language, kOfWrapper, config::live_settings_hint(settings.product.family));
  page.lead.insert(0, reasons);
}

std::string with_count(const std::string& text, const Risk& risk, Language language) {
  return risk.harmed < risk.runs ? format(language, kInCases, text, risk.harmed, risk.runs) : text;
}

advice::Page erlang_page(const Review& review, const std::string& program, Language language) {
  advice::Page page{language};
  page.verdict.push_back(
      {format(language, review.finding == Finding::rabbitmq ? kRabbitVerdict : kErlangVerdict)});
  page.summary = fmt::to_string(fmt::join(config::texts_in(review.facts, language), " "));
  for (const Risk& risk : review.risks) {
    page.dangers.push_back({advice::Rank::degraded, with_count(risk.harm.in(language), risk, language),
                            risk.title.in(language), format(language, kNoneFound)});
    if (page.watch.empty() && !risk.is_usual) page.watch = watch_command(risk, program);
    if (!risk.remedy) continue;
    const std::string name = page.dangers.back().remedy = config::changes_text(*risk.remedy, review.settings);
    if (page.remedies.empty() || page.remedies.back().name != name)
      page.remedies.push_back({name, risk.price.in(language)});
    page.dangers.back().price = page.remedies.size() - 1;
  }
  page.closing.push_back(format(language, kTestedSize, review.cluster));
  return page;
}

advice::Page examined_page(const Review& review, const std::string& program, Language language) {
  const Examination& examination = *review.examination;
  const auto fix_to_row = [&](const advice::Settings& settings) {
    return remedy_fix(advice::subject_of(examination.advice.study.system).parameters(settings),
                      review.settings, language);
  };
  advice::Page page = advice::page_of(examination.advice, examination.prepared, program, language,
                                      {fix_to_row, !review.settings.unread.empty()});
  page.fix = fix_of(review, language);
  for (const Risk& risk : review.risks) {
    if (!risk.is_hunted) continue;
    if (!review.fix)
      page.dangers.insert(page.dangers.begin(), {advice::Rank::unsafe, risk.harm.in(language),
                                                 risk.title.in(language), format(language, kNoneFound)});
    if (!risk.is_unsafe) continue;
    const advice::Wording words(examination.advice, language);
    const std::string missed = words.missed(0), others = words.split_brains(0);
    page.verdict = {{format(language, kHuntVerdict, risk.harm, risk.title) +
                     (others.empty() ? "" : format(language, kBesideHunt, others))}};
    page.lead =
        format(language, kHuntDetails) + (missed.empty() ? "" : format(language, kAlsoMissed, missed));
    page.watch = watch_command(risk, program);
  }
  if (review.finding == Finding::not_read) page.verdict = {{format(language, kNotReadVerdict)}};
  if (const config::Product& product = review.settings.product;
      review.fix && !product.has_resolver() && !review.settings.parameters.has_resolver())
    page.lead.insert(0, format(language, kNeedsUpgrade, product.name(),
                               product.family == config::Family::akka ? "2.6.6" : "1.4"));
  return page;
}

/// Prints the risks with the same harm and remedy together.
void add_risks(TextPage& page, const Review& review, const std::string& program, Language language) {
  const auto group_of = [](const Risk& risk) {
    return std::tie(risk.is_unsafe, risk.is_usual, risk.harm.en, risk.remedy);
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
                                         : format(language, kNotRemoved)),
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

advice::Page page_of(const Review& review, const std::string& program, Language language) {
  const config::Settings& settings = review.settings;
  advice::Page page = (has_verdict(review) ? examined_page : erlang_page)(review, program, language);
  add_remedy_fixes(review, page);
  add_unread(settings, page);
  if (!review.scope.empty()) page.verdict.insert(page.verdict.begin(), {review.scope.in(language)});
  if (!page.lead.empty() && page.lead.back() != ' ') page.lead += ' ';
  if (!settings.warnings.empty() && settings.unread.empty()) page.lead += format(language, kMayDiffer) + " ";
  if (settings.read.empty()) page.lead += format(language, kNothingRead);
  std::vector<std::string> files;
  files.reserve(settings.files.size());
  for (const config::FileNote& file : settings.files)
    files.push_back(file.path.substr(file.path.rfind('/') + 1));
  page.kind = format(language, kReviewKind);
  page.title = first_two(files, language);
  std::string read = format(language, kReadKeys, settings.read.size(), page.title);
  for (const auto& [text, notes] :
       {std::pair(kIdleKeys, &settings.no_effect), std::pair(kUnmodelledKeys, &settings.not_modelled)}) {
    std::vector<std::string> keys;
    for (const config::KeyNote& note : *notes) keys.push_back(shorten(note.key, kPageWidth - 2));
    if (!keys.empty()) read += format(language, text, first_two(keys, language));
  }
  if (review.fails_strictly && review.is_safe()) read += format(language, kStrictFails);
  page.closing.insert(page.closing.begin(), read);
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
  return {{"format", 1},
          {"safe", review.finding > Finding::safe ? Json() : Json(review.is_safe())},
          {"passes-strict", review.is_safe() && !review.fails_strictly},
          {"finding", kReviewFindings[static_cast<std::size_t>(review.finding)]},
          {"answer", page.verdict_text()},
          {"cluster", review.cluster.in(language)},
          {"facts", config::texts_in(review.facts, language)},
          {"fix", lines_to(review.fix, review.settings)},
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
