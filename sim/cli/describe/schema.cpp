// netsplit schema: the JSON Schema of scenarios, for editors.

#include "sim/scenario/schema.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/node/registry.hpp"

namespace netsplit::cli {
namespace {

int print_schema(const Arguments&, const Terminal& terminal) {
  std::string schema = json_schema(registry_with(terminal.programs));
  if (schema.empty() || schema.back() != '\n') schema += '\n';
  print_bytes(schema);
  return exit_code::as_stated;
}

}  // namespace

Command schema_command() {
  Command command;
  command.word = "schema";
  command.about = {
      "Print the JSON Schema of scenarios. Editors use it to complete and check them.",
      "Imprime el JSON Schema de los escenarios, con el que un editor los completa y comprueba."};
  command.usage = "> scenario.schema.json";
  command.more = {
      "A scenario names the schema in its first line: \"$schema\": \"../scenario.schema.json\". A schema cannot "
      "express all rules. `check --static` checks them all.",
      "Un escenario nombra el esquema en su primera línea: \"$schema\": \"../scenario.schema.json\". Un esquema no "
      "puede expresar todas las reglas. `check --static` las comprueba todas."};
  command.exit = {"0 printed, 2 wrong input", "0 impreso, 2 entrada incorrecta"};
  command.examples = {{"schema > scenarios/scenario.schema.json", {"for your editor", "para el editor"}}};
  command.act = print_schema;
  return command;
}

}  // namespace netsplit::cli
