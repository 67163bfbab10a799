// The page on which students solve labs in Python.

#include <algorithm>
#include <filesystem>
#include <vector>

#include "gui/web/pages/embedded_assets.hpp"
#include "gui/web/pages/page_json.hpp"
#include "gui/web/sites/app_site.hpp"
#include "sim/base/escape.hpp"
#include "sim/course/csv.hpp"
#include "sim/course/markup.hpp"
#include "sim/labs/limits.hpp"
#include "sim/labs/standalone.hpp"
#include "sim/programs/load.hpp"
#include "sim/scenario/saved_text.hpp"

namespace netsplit::gui {
namespace {

constexpr std::pair<std::string_view, Text> kLabTexts[] = {
    {"lab", {"Lab", "Práctica"}},
    {"stages", {"Stages", "Fases"}},
    {"run", {"Run the stages", "Ejecutar las fases"}},
    {"stop", {"Stop", "Parar"}},
    {"seed", {"Seed", "Semilla"}},
    {"open", {"Open…", "Abrir…"}},
    {"save", {"Save as a file", "Guardar archivo"}},
    {"reset", {"Start over", "Empezar de cero"}},
    {"replace", {"Replace the program in the editor?", "¿Sustituir el programa del editor?"}},
    {"keys",
     {"Your program stays in this browser. Ctrl+Enter runs it. Esc and then Tab leaves the editor.",
      "Su programa se guarda en este navegador. Ctrl+Intro lo ejecuta. Para salir del editor, pulse Esc y luego Tab."}},
    {"notKept",
     {"This browser stores nothing. Save your program as a file.",
      "Este navegador no guarda nada. Guarde su programa en un archivo."}},
    {"starting", {"Starting Python…", "Iniciando Python…"}},
    {"silent",
     {"There has been no progress for 30 s. If your program has an endless loop, press Stop.",
      "No hay avances desde hace 30 s. Si su programa tiene un bucle infinito, pulse Parar."}},
    {"stopped", {"Stopped.", "Parado."}},
    {"watch", {"Watch this run", "Ver esta ejecución"}},
    {"close", {"Back to the program", "Volver al programa"}},
    {"allEvents", {"All events", "Todos los eventos"}},
    {"diagram", {"The sequence diagram of these events", "El diagrama de secuencia de estos eventos"}},
    {"notText", kFileIsNoText},
    {"tooLarge", {"A program may have at most {0} kB.", "Un programa puede ocupar {0} kB como mucho."}},
    {"noPython",
     {"Python could not start, or has crashed. Reload the page, or use a current browser.",
      "Python no ha podido arrancar o se ha caído. Recargue la página o use un navegador actual."}},
    {"needsServer",
     {"Labs need a web server. Run “python3 -m http.server” in the folder of this site, and open http://localhost:8000.",
      "Las prácticas necesitan un servidor web. Ejecute «python3 -m http.server» en la carpeta de este sitio y abra http://localhost:8000."}},
};

constexpr const char* kEditorTags =
    R"(<link rel="stylesheet" href="codemirror.css"><script src="codemirror.js"></script>)";

/// Whether `lab` puts the student's program of the lab `lower` below its own. The stacks of the first stage
/// of `lower` declare the name of that program.
bool builds_on(const labs::Lab& lab, const labs::Lab& lower) {
  const Json* const groups = lower.stages.front().tree.find("nodes");
  if (groups == nullptr) return false;
  const auto is_below = [&](const Json& layer) { return layer.is_string() && lab.has_below(layer.text()); };
  return std::ranges::any_of(groups->members(), [&](const JsonMember& group) {
    const Json* const stack = group.value.find("stack");
    return stack != nullptr && std::ranges::any_of(stack->items(), is_below);
  });
}

void write_lab(const labs::Lab& lab, const std::vector<labs::Lab>& shipped, PageJson& out) {
  const std::string skeleton = labs::skeleton_file(lab.name, ".py");
  out.open('{').key("name").text(lab.name).key("file").text(skeleton).key("title").text(lab.title);
  out.key("stages").open('[');
  for (const labs::Stage& stage : lab.stages) out.text(stage.title);
  out.close(']').key("task").open('[');
  for (const Language language : {Language::english, Language::spanish})
    out.text(fmt::format("<h1>{}</h1>{}{}", html_escaped(lab.title.in(language)),
                         course::html_of(lab.task.in(language)),
                         course::html_of(labs::basics(lab).in(language))));
  out.close(']').key("skeleton").open('[');
  for (const Language language : {Language::english, Language::spanish})
    out.text(
        lab.file == labs::shipped_lab(lab.name)
            ? programs::shipped_program(fmt::format("labs/{}/{}", lab.name, skeleton), language)
            : saved_text(std::filesystem::path(lab.file).replace_filename(skeleton).string(), kLargestFile)
                  .value_or(""));
  out.close(']').key("below").open('[');
  for (const labs::Lab& lower : shipped)
    if (builds_on(lab, lower)) out.text(lower.name);
  out.close(']').key("files").open('{');
  for (const auto& [name, text] : labs::standalone_files(lab)) out.key(name).text(text);
  out.close('}').close('}');
}

}  // namespace

NamedTexts lab_files(const course::Course& course, const std::optional<CodeEditor>& editor,
                     Language language) {
  PageJson data;
  data.open('{').key("texts").open('{');
  for (const auto& [name, text] : kLabTexts) data.key(name).open('[').text(text.en).text(text.es).close(']');
  data.close('}').key("modules").open('{');
  for (const std::string name :
       {"netsplit.py", "netsplit_values.py", "netsplit_check.py", "netsplit_browser.py"})
    data.key(name).text(programs::shipped_program("modules/" + name, Language::english));
  data.close('}').key("labs").open('[');
  std::vector<labs::Lab> shipped;
  shipped.reserve(std::size(labs::kShippedLabs));
  for (const std::string_view name : labs::kShippedLabs)
    shipped.push_back(labs::read_lab(labs::shipped_lab(name)));
  for (const std::string& file : course::own_labs(course)) write_lab(labs::read_lab(file), shipped, data);
  for (const labs::Lab& lab : shipped) write_lab(lab, shipped, data);
  NamedTexts files{
      {"labs.html", fill_page(labs_markup(), {{"lang", language == Language::spanish ? "es" : "en"},
                                              {"editor", editor ? kEditorTags : ""},
                                              {"data", data.close(']').close('}').take()}})},
      {"netsplit-labs.js", std::string(labs_script())},
      {"netsplit-labs.css", std::string(labs_style())}};
  if (editor)
    files.insert({{"codemirror.js", editor->script},
                  {"codemirror.css", editor->style},
                  {"codemirror-licence.txt", editor->licence}});
  return files;
}

}  // namespace netsplit::gui
