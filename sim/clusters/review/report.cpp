// Lays a review out as text and as JSON.

#include <algorithm>
#include <cmath>

#include "sim/base/say.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/review/review.hpp"
#include "sim/run/replay_line.hpp"

namespace netsplit::review {
namespace {

struct FindingWords {
  std::string_view key;
  Text sentence;
};
/// By Finding.
constexpr FindingWords kFindingWords[] = {
    {"two-clusters",
     {"Unsafe: these settings can split your cluster in two.",
      "Inseguro: estos ajustes pueden partir su clúster en dos."}},
    {"two-singletons",
     {"Unsafe: with these settings, a singleton can run twice.",
      "Inseguro: con estos ajustes puede haber dos copias de una instancia única."}},
    {"warning",
     {"Unsafe: these settings go against the resolver's manual.",
      "Inseguro: estos ajustes contradicen el manual del resolutor."}},
    {"no-resolver",
     {"No resolver is turned on. A crashed member stays unreachable until an operator downs it or it restarts at the same address. Its singleton does not move until then.",
      "No hay ningún resolutor activado. Un miembro caído sigue inalcanzable hasta que un operador lo da de baja o se reinicia en la misma dirección. Hasta entonces, su instancia única no se traslada."}},
    {"single-point-of-failure",
     {"These settings pass the safety test, but the loss of one member or zone can stop the whole cluster.",
      "Estos ajustes superan la prueba de seguridad, pero perder un solo miembro o una zona puede parar todo el clúster."}},
    {"safe",
     {"These settings pass the safety test, and survive the loss of any one member.",
      "Estos ajustes superan la prueba de seguridad y resisten la pérdida de cualquier miembro."}},
    {"erlang",
     {"Erlang has no resolver: after a partition, both sides continue. Your application must handle that.",
      "Erlang no tiene resolutor: tras una partición siguen los dos lados. Su aplicación debe ocuparse de ello."}},
    {"rabbitmq",
     {"netsplit does not model how RabbitMQ handles partitions. This review covers only Erlang's connections.",
      "netsplit no modela cómo trata RabbitMQ las particiones. Esta revisión solo cubre las conexiones de Erlang."}},
    {"not-read",
     {"Not checked: netsplit did not read the settings that govern your cluster.",
      "Sin comprobar: netsplit no ha leído los ajustes que rigen su clúster."}}};
constexpr Text kTestedSize{"Tested with {}.", "Probado con {}."};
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
constexpr Text kRemovedBy{"Removed by: {}", "Se evita con: {}"},
    kNotRemoved{"No tested change removes this.", "Ningún cambio probado lo evita."},
    kInCases{"{} ({} of the cases)", "{} ({} de los casos)"};
constexpr Text kFixHeading{"The smallest tested change that fixes this",
                           "El menor cambio probado que lo corrige"};
constexpr Text kRestartsHeading{"If members restart by themselves (your discovery was not checked)",
                                "Si los miembros se reinician solos (no se revisó su descubrimiento)"};
constexpr Text kHuntEffort{", and {} more with random cuts", ", y {} más con cortes al azar"};
constexpr Text kEffortOf{
    "{} runs{}. Not tested: other sizes, and your application's data. A command for every risk: --details",
    "{} ejecuciones{}. Sin probar: otros tamaños y los datos de su aplicación. Una orden para cada riesgo: --details"};

Text verdict_of(const Review& review) {
  constexpr Text kSafeInPart{
      "These settings are safe in the faults of your catalogue. Other faults were not tested.",
      "Estos ajustes son seguros con los fallos de su catálogo. No se probaron otros fallos."};
  if (review.finding == Finding::safe && review.is_partial) return kSafeInPart;
  return kFindingWords[static_cast<std::size_t>(review.finding)].sentence;
}

std::string watch_command(const Risk& risk, const std::string& program) {
  return program + " gui" +
         replay_line("", risk.scenario, risk.overrides, risk.overrides.seed.value_or(1))
             .substr(std::string_view(" run").size());
}

std::vector<std::string> fix_lines(const Review& review) {
  std::vector<std::string> lines;
  if (!review.fix) return lines;
  for (const config::Change& change : config::changes_to(*review.fix, review.settings))
    lines.push_back(fmt::format("{}.cluster.{} = {}", review.settings.root, change.key, change.value));
  return lines;
}

/// Prints the risks with the same harm and remedy together.
void add_risks(TextPage& page, const Review& review, const std::string& program, bool has_details,
               Language language) {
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
      const std::string title = printable(risk.title.in(language));
      page.wrapped("  - " + (risk.share > 0 && risk.share < 0.995
                                 ? format(language, kInCases, title, percent_text(risk.share, language))
                                 : title),
                   4);
      if (has_details) page.line("    " + printable(watch_command(risk, program)), Ink::dim);
    }
    page.wrapped("    " + (first->remedy ? format(language, kRemovedBy,
                                                  config::changes_text(*first->remedy, review.settings))
                                         : format(language, kNotRemoved)),
                 6);
    if (!has_details && (!first->is_usual || first == review.risks.begin()))
      page.line("    " + printable(watch_command(*first, program)), Ink::dim);
  }
}

}  // namespace

std::string review_text(const Review& review, const std::string& program, bool has_details, Language language,
                        bool colour) {
  TextPage page(colour);
  page.wrapped(verdict_of(review).in(language), 0, Ink::bold);
  page.wrapped(printable(format(language, kTestedSize, review.cluster)), 0, Ink::bold);
  if (!review.settings.warnings.empty()) page.wrapped(kMayDiffer.in(language), 0, Ink::yellow);
  if (review.settings.read.empty()) page.wrapped(kNothingRead.in(language), 0);
  for (const std::string& fact : config::texts_in(review.facts, language)) page.wrapped(fact, 0);
  if (review.fix) page.title(kFixHeading.in(language), "");
  for (const std::string& line : fix_lines(review)) page.line("  " + printable(line));
  add_risks(page, review, program, has_details, language);
  config::add_list(page, kRestartsHeading.in(language), config::texts_in(review.restarts, language));
  config::add_key_lists(page, review.settings, language);
  config::add_list(page, config::kAssumedHeading.in(language), config::texts_in(review.assumed, language));
  page.line("");
  page.wrapped(printable(format(language, kEffortOf, review.runs,
                                review.hunted == 0 ? UserText{} : say(kHuntEffort, review.hunted))),
               0);
  return page.text();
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
         {"watch", watch_command(risk, program)},
         {"scenario", risk.scenario},
         {"seed", risk.overrides.seed.value_or(1)},
         {"set", risk.overrides.sets}});
  const FindingWords& words = kFindingWords[static_cast<std::size_t>(review.finding)];
  return {{"format", 1},
          {"safe", review.finding > Finding::safe ? Json() : Json(review.is_safe())},
          {"finding", words.key},
          {"answer", verdict_of(review).in(language)},
          {"cluster", review.cluster.in(language)},
          {"facts", config::texts_in(review.facts, language)},
          {"fix", fix_lines(review)},
          {"risks", risks},
          {"restarts", config::texts_in(review.restarts, language)},
          {"settings", to_json(review.settings, language)},
          {"assumed", config::texts_in(review.assumed, language)},
          {"runs", review.runs + review.hunted}};
}

}  // namespace netsplit::review
