#include "sim/cli/run/run_files.hpp"

#include <string_view>
#include <utility>
#include <variant>

#include "sim/base/display.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/shell/sentences.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNodeWithoutDiagram{"it applies only to --diagram FILE", "solo se aplica a --diagram ARCHIVO"};
constexpr Text kWindowOfNothing{"no file is written that it could be of",
                                "no se escribe ningún archivo al que aplicarlo"};
constexpr Text kNameFile{"name one: --trace, --svg or an export",
                         "nombre uno: --trace, --svg o una exportación"};
constexpr Text kWithTrace{"add --trace run.jsonl: the clocks are part of the trace",
                          "escriba también --trace run.jsonl: los relojes van en la traza"};
constexpr Text kNoTrace{"there is no trace", "no hay traza"};
constexpr Text kNoClocks{"{} is no kind of clock", "{} no es un tipo de reloj"};
constexpr Text kManyNodes{"{0} nodes are more than {1}, and each line could name them all",
                          "{0} nodos son más de {1}, y cada línea podría nombrarlos a todos"};
constexpr Text kWriteLamport{"write --clocks lamport: one number a line",
                             "escriba --clocks lamport: un número por línea"};

/// FROM..UNTIL, as the flag has it; nothing without the flag. Throws BadInput.
std::optional<TimeWindow> window_of(const Arguments& arguments, const char* flag, SimTime end) {
  const auto text = arguments.value(flag);
  return text ? std::optional(sequence::read_period(*text, flag, end)) : std::nullopt;
}

/// Vector clocks of more nodes are refused: with so many a line takes 9 kB, and a million are soon written.
constexpr std::uint32_t kMostInVectorClock = 1000;

/// What --clocks asks for. Throws BadInput.
std::optional<ClockKind> clocks_of(const Arguments& arguments, std::uint32_t nodes) {
  const auto kind = arguments.value("--clocks");
  if (!kind) return {};
  if (*kind != "lamport" && *kind != "vector")
    throw BadInput("--clocks", say(kNoClocks, shown(*kind)), say(sentence::flag_choices, "lamport, vector"));
  if (!arguments.has("--trace")) throw BadInput("--clocks", say(kNoTrace), say(kWithTrace));
  if (*kind == "lamport") return ClockKind::lamport;
  if (nodes > kMostInVectorClock)
    throw BadInput("--clocks vector", say(kManyNodes, nodes, kMostInVectorClock), say(kWriteLamport));
  return ClockKind::vector;
}

}  // namespace

std::vector<Flag> answer_file_flags() {
  return {{"--answers",
           "",
           "FILE",
           {"save your predictions as a CSV file, to hand in",
            "guarda sus predicciones en un archivo CSV, para entregarlo"}},
          {"--name", "", "NAME", {"your name, for that file", "su nombre, para ese archivo"}}};
}

Flag diagram_flag() {
  return {"--diagram",
          "",
          "FILE",
          {"draw the steps that lead to the result as a sequence diagram in SVG",
           "dibuja en SVG un diagrama de secuencia con los pasos que llevan al resultado"}};
}

void write_diagram(const std::string& path, const Explainer& explainer, const sequence::Focus& focus,
                   Language language) {
  write_file(path, to_svg(slides_of(sequence_of(explainer.simulation().shared_blueprint(), focus), language),
                          language));
}

std::vector<Flag> run_file_flags() {
  std::vector<Flag> flags = {
      {"--trace",
       "",
       "FILE",
       {"write each event and its cause as a line of JSON. \"-\" is standard output",
        "escribe cada evento y su causa como una línea JSON. \"-\" es la salida estándar"}},
      {"--clocks",
       "",
       "KIND",
       {"add a logical clock to each event of the trace: lamport or vector",
        "añade a cada evento de la traza un reloj lógico: lamport o vector"}},
      {"--svg", "", "FILE", {"draw the messages between the nodes", "dibuja los mensajes entre los nodos"}},
      diagram_flag(),
      {"--plot",
       "",
       "FILE",
       {"chart response times, throughput, queues and utilisation as SVG",
        "dibuja en SVG los tiempos de respuesta, el rendimiento, las colas y la utilización"}}};
  for (const ExportFormat& format : export_formats())
    flags.push_back({format.flag, "", "FILE", format.about});
  flags.push_back(
      {"--window",
       "",
       "A..B",
       {"write only this time to the files: 29s..33s", "escribe en los archivos solo ese tiempo: 29s..33s"}});
  flags.push_back({"--node",
                   "",
                   "NODES",
                   {"the nodes that --diagram draws: a,c..e", "los nodos que dibuja --diagram: a,c..e"}});
  flags.push_back({"--svg-window",
                   "",
                   "A..B",
                   {"the time that --svg draws. Default: some time around the first fault",
                    "el tiempo que dibuja --svg. Por defecto, un intervalo en torno al primer fallo"}});
  for (Flag& flag : flags) flag.group = FlagGroup::files;
  return flags;
}

RunFiles::RunFiles(const Arguments& arguments, const Simulation& simulation, Language language)
    : simulation_(simulation),
      names_(with_plain_names(simulation.shared_blueprint())),
      picture_names_(with_plain_names(simulation.shared_blueprint()), language) {
  const std::optional<TimeWindow> window = window_of(arguments, "--window", simulation.blueprint().end());
  excerpt_ = {arguments.value("--window").value_or(""), arguments.value("--node").value_or("")};
  if (arguments.has("--node")) {
    if (!arguments.has("--diagram")) throw BadInput("--node", say(kNodeWithoutDiagram));
    sequence::read_nodes(excerpt_.nodes, "--node", simulation.blueprint());
  }
  open_trace(arguments, window);
  open_picture(arguments, language, window);
  for (const ExportFormat& format : export_formats()) {
    const auto path = arguments.value(format.flag);
    if (path)
      observers_.add(*exports_.emplace_back(std::make_unique<RunExport>(format, *path, simulation, window)));
  }
  if (!window) return;
  if (!trace_ && !picture_ && exports_.empty() && !arguments.has("--diagram"))
    throw BadInput("--window", say(kWindowOfNothing), say(kNameFile));
  observers_.add(watch_.emplace(*window));
}

void RunFiles::open_trace(const Arguments& arguments, std::optional<TimeWindow> window) {
  const auto clocks = clocks_of(arguments, names_.node_count());
  const auto path = arguments.value("--trace");
  if (!path) return;
  trace_file_.emplace(*path);
  trace_.emplace(names_, *trace_file_, clocks, window.value_or(TimeWindow{}));
  observers_.add(*trace_);
}

void RunFiles::open_picture(const Arguments& arguments, Language language, std::optional<TimeWindow> window) {
  if (const auto own = window_of(arguments, "--svg-window", kForever)) window = own;
  const auto path = arguments.value("--svg");
  if (!path) return;
  svg_path_ = *path;
  SvgOptions options;
  options.language = language;
  options.title = simulation_.blueprint().scenario.called().in(language);
  if (window) {
    options.from = window->from;
    options.until = window->until;
  }
  picture_.emplace(picture_names_, options);
  observers_.add(*picture_);
}

sequence::Focus RunFiles::diagram_focus(const Explainer& explainer) const {
  const Scenario& scenario = simulation_.blueprint().scenario;
  return narrowed(watch_ ? sequence::Focus{} : sequence::usual_focus(explainer, scenario.expectations.size()),
                  excerpt_, simulation_.blueprint());
}

void RunFiles::close() {
  if (trace_file_) trace_file_->close();
  for (const std::unique_ptr<RunExport>& written : exports_) written->close();
  if (picture_) write_file(svg_path_, picture_->svg(simulation_.now()));
}

}  // namespace netsplit::cli
