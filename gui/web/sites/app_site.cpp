#include "gui/web/sites/app_site.hpp"

#include "gui/web/live/live_cluster.hpp"
#include "gui/web/pages/embedded_assets.hpp"
#include "gui/web/sites/index_page.hpp"
#include "sim/base/say.hpp"

namespace netsplit::gui {
namespace {

constexpr std::pair<std::string_view, Text> kAppTexts[] = {
    {"question",
     {"What does your cluster do when the network breaks?", "¿Qué hace su clúster cuando falla la red?"}},
    {"promise",
     {"netsplit simulates crashes, pauses and cuts on this page. It needs no account, and no access to your servers.",
      "netsplit simula caídas, pausas y cortes en esta página. No necesita ninguna cuenta ni acceso a sus servidores."}},
    {"drop",
     {"Drop your settings, logs, scenario or sheet here",
      "Suelte aquí ajustes, registros, un escenario o su hoja"}},
    {"find", {"Search the scenarios", "Buscar en los escenarios"}},
    {"survives", {"survives", "resiste"}},
    {"downed", {"downed", "de baja"}},
    {"split", {"split brain", "dividido"}},
    {"settingsGive",
     {"See what can go wrong, and which lines to change.", "Vea qué puede fallar y qué líneas cambiar."}},
    {"logs", {"Logs of Akka, Pekko or Erlang", "Registros de Akka, Pekko o Erlang"}},
    {"logsGive",
     {"See which fault fits, and what would have helped.", "Vea qué fallo encaja y qué habría ayudado."}},
    {"example", {"Try an example", "Probar un ejemplo"}},
    {"chooseFiles", {"Choose files", "Elegir archivos"}},
    {"chooseFolder", {"A folder", "Una carpeta"}},
    {"paste", {"Paste text", "Pegar texto"}},
    {"pasteHere", {"Settings, log lines or a scenario", "Ajustes, líneas de registro o un escenario"}},
    {"private", {"Files stay in this browser", "Nada sale del navegador"}},
    {"describe", {"Or describe your cluster", "O describa su clúster"}},
    {"build", {"Build any system ›", "Construir otro sistema ›"}},
    {"pekko", {"Akka or Pekko", "Akka o Pekko"}},
    {"pekkoAsks",
     {"Which split-brain strategy, and how long should it wait?",
      "¿Qué estrategia conviene y cuánto debe esperar?"}},
    {"postgres", {"PostgreSQL", "PostgreSQL"}},
    {"postgresAsks",
     {"Can a failover leave two primaries, or lose commits?",
      "¿Puede un relevo dejar dos primarios o perder escrituras?"}},
    {"redis", {"Redis", "Redis"}},
    {"redisAsks",
     {"Which writes are lost when Sentinel promotes a replica?",
      "¿Qué se pierde cuando Sentinel promueve una réplica?"}},
    {"erlang", {"Erlang or Elixir", "Erlang o Elixir"}},
    {"erlangAsks",
     {"Build a cluster, and watch its nodes disconnect.",
      "Monte un clúster y vea cómo se desconectan sus nodos."}},
    {"takeCourse", {"Take the course", "Siga el curso"}},
    {"labs", {"Write protocols in the labs ›", "Programe en las prácticas ›"}},
    {"courseAbout", {"Predict, watch, and hand in your sheet", "Prediga, observe y entregue su hoja"}},
    {"openScenario", {"Open a scenario", "Abra un escenario"}},
    {"check", {"Check", "Comprobar"}},
    {"cancel", {"Cancel", "Cancelar"}},
    {"cancelled",
     {"Cancelled. The runs so far give no advice.",
      "Cancelado. Las ejecuciones hechas no bastan para dar un consejo."}},
    {"starting", {"Preparing the runs…", "Preparando las ejecuciones…"}},
    {"running", {"Testing faults: {0} runs", "Probando fallos: {0} ejecuciones"}},
    {"done", {"Finished.", "Terminado."}},
    {"watch", {"Watch a run", "Ver una ejecución"}},
    {"save", {"Save the report", "Guardar el informe"}},
    {"link", {"Copy link", "Copiar enlace"}},
    {"linkCopied",
     {"Copied. The link has the modelled values, and no file.",
      "Copiado. El enlace lleva los valores modelados, y ningún archivo."}},
    {"linkForHere",
     {"Copied. The link works only on this computer, because the site is on its disk.",
      "Copiado. El enlace solo sirve en este ordenador, porque el sitio está en su disco."}},
    {"linkInAddress", {"Copy the link from the address bar.", "Copie el enlace de la barra de direcciones."}},
    {"linkTooLong",
     {"These values are too long for a link. Save the report.",
      "Estos valores no caben en un enlace. Guarde el informe."}},
    {"linkBroken",
     {"This link is damaged or incomplete. Ask for it again.",
      "Este enlace está dañado o incompleto. Vuelva a pedirlo."}},
    {"noEngine",
     {"The simulator cannot start. Reload the page, or use a current browser.",
      "El simulador no puede arrancar. Recargue la página o use un navegador actual."}},
    {"noFolder",
     {"The browser cannot read this dropped folder. Use the button “A folder”.",
      "El navegador no puede leer la carpeta que ha soltado. Use el botón «Una carpeta»."}},
    {"notText", kFileIsNoText},
    {"tooLarge",
     {"A browser reads at most {0} MB in {1} files. Choose only the logs of the incident, or use the command line.",
      "Un navegador lee como mucho {0} MB en {1} archivos. Elija solo los registros del incidente o use la línea de órdenes."}},
    {"damaged",
     {"{0} is damaged, or has several gzip parts. Copy it again, or unpack it yourself.",
      "{0} está dañado o tiene varias partes gzip. Vuelva a copiarlo o descomprímalo usted."}},
};
constexpr Text kLessonCount{"{0} {0:lesson|lessons}", "{0} {0:lección|lecciones}"},
    kAllScenarios{"All {} scenarios ›", "Los {} escenarios ›"};
constexpr std::string_view kFirstScenarios[] = {"netsplits/two-halves", "raft/leader-dies",
                                                "failover/sentinel"};

std::string pairs_json(const NamedTexts& texts) {
  PageJson out;
  out.open('[');
  for (const auto& [name, text] : texts) out.open('[').text(name).text(text).close(']');
  return out.close(']').take();
}

}  // namespace

NamedTexts app_files(const std::vector<FilledShelf>& shelves, const NamedTexts& scenarios,
                     const NamedTexts& example, const course::Course& course, bool has_labs,
                     Language language) {
  PageJson data;
  data.open('{').key("texts").open('{');
  for (const auto& [name, text] : kAppTexts) data.key(name).open('[').text(text.en).text(text.es).close(']');
  data.key("course").text(course.title).key("lessons").text(say(kLessonCount, course.lessons.size()));
  data.key("scenarios").text(say(kAllScenarios, scenarios.size())).close('}').key("cards").open('[');
  for (const FilledShelf& shelf : shelves)
    for (ScenarioCard card : shelf.cards) {
      card.about = {};
      if (std::ranges::contains(kFirstScenarios, card.name))
        write_card(card, run_address(card.name) + "&play", true, data);
    }
  data.close(']')
      .key("hasLabs")
      .number(has_labs ? 1 : 0)
      .key("example")
      .value(pairs_json(example))
      .close('}');
  const std::string start =
      fill_page(app_markup(), {{"lang", language == Language::spanish ? "es" : "en"}, {"data", data.take()}});
  return {
      {"index.html", start},
      {std::string(kAppScriptFile), std::string(app_script())},
      {"netsplit-app.css", std::string(clusters::report_style()) + with_paints(app_style())},
      {"netsplit-scenarios.js", "globalThis.netsplitScenarios = " + pairs_json(scenarios) + ";\n"},
      {"scenarios.html",
       to_html(shelves, [](const ScenarioCard& card) { return run_address(card.name); }, true, language)}};
}

}  // namespace netsplit::gui
