// Tells what a file is that was taken for JSON and is something else.

#include <algorithm>
#include <array>
#include <iterator>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/json_source.hpp"

namespace netsplit {
namespace {

constexpr Text kHttpHead{"the file begins with the headers of an HTTP response",
                         "el archivo empieza con las cabeceras de una respuesta HTTP"};
constexpr Text kHttpHint{"keep only the part below them. With curl, leave out -i",
                         "deje solo lo que hay debajo. Con curl, no ponga -i"};
constexpr Text kMarkdown{"this is Markdown", "esto es Markdown"};
constexpr Text kMarkdownHint{"keep only the part between the ``` lines",
                             "deje solo lo que hay entre las líneas ```"};
constexpr Text kYaml{"this is YAML", "esto es YAML"};
constexpr Text kYamlHint{"write it as JSON. A tool such as yq converts it",
                         "escríbalo como JSON. Una herramienta como yq lo convierte"};
constexpr Text kGraphml{"this is GraphML, a network", "esto es GraphML, una red"};
constexpr Text kGraphmlHint{
    "use it as the topology of a scenario: \"topology\": {{\"graphml\": \"FILE\"}}",
    "úselo como topología de un escenario: \"topology\": {{\"graphml\": \"ARCHIVO\"}}"};
constexpr Text kXml{"this is XML or HTML", "esto es XML o HTML"};
constexpr Text kProse{"this is plain text", "esto es texto corriente"};
constexpr Text kJsonWanted{"write a JSON file", "escriba un archivo JSON"};
constexpr Text kEdn{"this is EDN, a history in the format of Jepsen",
                    "esto es EDN, un historial en el formato de Jepsen"};
constexpr Text kEdnHint{"such a history can be written (`run --history`), but not read",
                        "estos historiales se pueden escribir (`run --history`), pero no leer"};
constexpr Text kCompose{"this is a Docker Compose file", "esto es un archivo de Docker Compose"};
constexpr Text kKubernetes{"this is a Kubernetes file", "esto es un archivo de Kubernetes"};
constexpr Text kNewScenarioHint{
    "it cannot be converted. To write a scenario, begin with `./netsplit new scenario NAME`; "
    "docs/reference/scenario-format.md describes the format",
    "no se puede convertir. Para escribir un escenario, empiece con `./netsplit new scenario NOMBRE`; "
    "docs/reference/scenario-format.md describe el formato"};
constexpr Text kReport{"this is a report of `run --json`, not a scenario",
                       "esto es un informe de `run --json`, no un escenario"};
constexpr Text kReportHint{"`verify` repeats its run. So does the command under \"replay\"",
                           "`verify` repite su ejecución. También lo hace la orden que hay en \"replay\""};
constexpr Text kTextReport{"this is the printed report of a run",
                           "esto es el informe impreso de una ejecución"};
constexpr Text kTextReportHint{"name the scenario instead. For `verify`, save the report with `run --json`",
                               "indique el escenario. Para `verify`, guarde el informe con `run --json`"};
constexpr Text kTraceFile{"this is a trace of `run --trace`", "esto es una traza de `run --trace`"};
constexpr Text kTraceFileHint{"a trace cannot be read again. Name the scenario instead",
                              "una traza no se puede volver a leer. Indique el escenario"};
constexpr Text kCurlFailed{"curl failed, so the file has no answer: {}",
                           "curl falló, así que el archivo no tiene ninguna respuesta: {}"};
constexpr Text kMembersAnswer{"this is a list of cluster members, not a scenario",
                              "esto es una lista de miembros de un clúster, no un escenario"};
constexpr Text kMembersAnswerHint{"use it with `decide` or `review --members`",
                                  "úsela con `decide` o con `review --members`"};
constexpr Text kConformanceCases{"these are conformance cases, not a scenario",
                                 "esto son casos de conformidad, no un escenario"};
constexpr Text kConformanceHint{"run them with `conform`", "ejecútelos con `conform`"};
constexpr Text kBatchPlan{"this is the plan of a batch, not a scenario",
                          "esto es el plan de un lote, no un escenario"};
constexpr Text kBatchPlanHint{"run it with `batch --plan`", "ejecútelo con `batch --plan`"};

constexpr Text kClusterLog{"this is the log of a cluster", "esto es el registro de un clúster"};
constexpr Text kClusterLogHint{"read it with `replay`", "léalo con `replay`"};
constexpr Text kClusterSettings{"these are the settings of a cluster", "esto son los ajustes de un clúster"};
constexpr Text kClusterSettingsHint{"test them with `review`, or pass them with --config",
                                    "pruébelos con `review`, o páselos con --config"};

/// A file that is not a scenario: its root has these names, which no scenario has.
struct ForeignRoot {
  std::array<std::string_view, 2> names;
  Text message, hint;
};
constexpr ForeignRoot kForeignRoots[] = {{{"fingerprint", "replay"}, kReport, kReportHint},
                                         {{"members", "selfNode"}, kMembersAnswer, kMembersAnswerHint},
                                         {{"members", "self-address"}, kMembersAnswer, kMembersAnswerHint},
                                         {{"sections", "sections"}, kConformanceCases, kConformanceHint},
                                         {{"cases", "cases"}, kConformanceCases, kConformanceHint},
                                         {{"scenarios", "scenarios"}, kBatchPlan, kBatchPlanHint},
                                         {{"apiVersion", "kind"}, kKubernetes, kNewScenarioHint},
                                         {{"services", "services"}, kCompose, kNewScenarioHint}};

bool begins(std::string_view text, std::string_view with) { return text.substr(0, with.size()) == with; }

/// `name:`, `two words: value`, `- item`, `---`: what a line of YAML begins with and JSON never does.
bool is_yaml_line(std::string_view line) {
  if (line == "---" || begins(line, "--- ") || begins(line, "- ") || begins(line, "%YAML")) return true;
  const std::size_t colon = line.find(':');
  if (colon == 0 || colon == std::string_view::npos) return false;
  if (colon + 1 < line.size() && line[colon + 1] != ' ') return false;
  return line.substr(0, colon).find_first_of("\"'{}[],<>") == std::string_view::npos;
}

/// Words, or the cells of a table: where JSON begins without a bracket, there is one value in the line.
bool is_prose(std::string_view line) {
  return is_letter(line[0]) && line.find_first_of(" \t") != std::string_view::npos &&
         line.find_first_of("\"{}[]") == std::string_view::npos;
}

/// `{:type :invoke`: EDN's names begin with a colon.
bool is_edn(std::string_view text) {
  const std::size_t name = text.find_first_not_of("{[( \t\r\n");
  return name != std::string_view::npos && name != 0 && name + 1 < text.size() && text[name] == ':' &&
         is_letter(text[name + 1]);
}

/// Whether the text has one of the signs, and is neither a scenario nor a list of members.
bool has_sign(std::string_view text, std::initializer_list<std::string_view> signs) {
  const auto has = [&](std::string_view sign) { return text.contains(sign); };
  return !(has("\"nodes\"") && has("\"stack\"")) && !has("\"selfNode\"") &&
         std::any_of(signs.begin(), signs.end(), has);
}

}  // namespace

bool is_cluster_log(std::string_view text) {
  return has_sign(text, {"Cluster Node [", "SBR took decision", "not responding **", "'global' at node",
                         "rabbit on node"});
}

std::optional<Complaint> explain_foreign_scenario(const Json& root) {
  if (!root.is_object() || root.find("nodes") != nullptr) return std::nullopt;
  for (const ForeignRoot& foreign : kForeignRoots)
    if (root.find(foreign.names[0]) != nullptr && root.find(foreign.names[1]) != nullptr)
      return Complaint{{}, say(foreign.message), say(foreign.hint)};
  return std::nullopt;
}

std::optional<Complaint> explain_foreign_file(std::string_view text) {
  const std::size_t begin = text.find_first_not_of(" \t\r\n");
  if (begin == std::string_view::npos) return std::nullopt;
  text.remove_prefix(begin);
  if (is_cluster_log(text)) return Complaint{{}, say(kClusterLog), say(kClusterLogHint)};
  if (text[0] != '{' && has_sign(text, {"akka {", "akka{", "akka.cluster", "pekko {", "pekko{",
                                        "pekko.cluster", "include \"", "include classpath(", "{kernel,",
                                        "-kernel ", "-setcookie", "+zdbbl", "cluster_partition_handling"}))
    return Complaint{{}, say(kClusterSettings), say(kClusterSettingsHint)};
  if (is_edn(text)) return Complaint{{}, say(kEdn), say(kEdnHint)};
  if (begins(text, "{\"t\":")) return Complaint{{}, say(kTraceFile), say(kTraceFileHint)};
  if (text[0] == '{' || text[0] == '[') return std::nullopt;
  if (text.contains("--legend)")) return Complaint{{}, say(kTextReport), say(kTextReportHint)};
  if (const std::size_t at = text.find("curl: ("); at != std::string_view::npos) {
    std::string_view rest = text.substr(at);
    return Complaint{{}, say(kCurlFailed, shown(take_line(rest), 120)), {}};
  }
  if (begins(text, "HTTP/")) return Complaint{{}, say(kHttpHead), say(kHttpHint)};
  if (text[0] == '<') {
    const bool network = text.contains("<graphml");
    return network ? Complaint{{}, say(kGraphml), say(kGraphmlHint)}
                   : Complaint{{}, say(kXml), say(kJsonWanted)};
  }
  // Both may begin with words, and a heading of Markdown looks like a comment of YAML.
  constexpr std::size_t kLinesLookedAt = 200;
  bool yaml = false, prose = false, compose = false, kubernetes = false;
  bool first = true;
  for (std::size_t i = 0; i < kLinesLookedAt && !text.empty(); ++i) {
    const std::string_view line = take_line(text);
    if (begins(line, "```") || begins(line, "~~~")) return Complaint{{}, say(kMarkdown), say(kMarkdownHint)};
    if (line.empty() || line[0] == '#') continue;
    yaml = yaml || (first && is_yaml_line(line));
    prose = prose || (first && is_prose(line));
    compose = compose || begins(line, "services:");
    kubernetes = kubernetes || begins(line, "apiVersion:");
    first = false;
  }
  if (yaml && (compose || kubernetes))
    return Complaint{{}, say(compose ? kCompose : kKubernetes), say(kNewScenarioHint)};
  if (yaml) return Complaint{{}, say(kYaml), say(kYamlHint)};
  if (prose) return Complaint{{}, say(kProse), say(kJsonWanted)};
  return std::nullopt;
}

}  // namespace netsplit
