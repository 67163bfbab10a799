// netsplit audit FILE: the same run twice in lock step, and once more from a copy made midway.

#include "sim/run/audit.hpp"

#include <fmt/format.h>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/scenario_flags.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kAuditSame{
    "ok  {0}: the run repeats exactly\n{1} events are the same in two runs, and in a third one "
    "continued from a snapshot.\nFingerprint {2}\n",
    "bien  {0}: la ejecución se repite exactamente\n{1} eventos son iguales en dos ejecuciones, y en "
    "una tercera continuada desde una copia.\nHuella {2}\n"};
constexpr Text kAuditNothingMore{"no further event", "ningún evento más"};
constexpr Text kAuditDiffers{
    "{0}: event {1}, at {2}, differs between the runs. First run: {3}. {4}: {5}",
    "{0}: el evento {1}, a los {2}, no es igual en todas las ejecuciones. Primera ejecución: {3}. {4}: "
    "{5}"};
constexpr Text kAuditWithCopy{"Run continued from a snapshot", "Ejecución continuada desde una copia"};
constexpr Text kAuditWithSecond{"Second run", "Segunda ejecución"};

int run_audit(const Arguments& arguments, const Terminal& terminal) {
  const std::string& path = arguments.words()[0];
  const Overrides overrides = overrides_of(arguments);
  const RunLimits limits = limits_of(arguments);
  const ScenarioFile file = scenario_file(path);
  Problems problems;
  const auto first = file.blueprint(registry_with(terminal.programs), overrides, limits, problems);
  if (!first) throw BadInput(std::move(problems));
  if (!problems.empty()) complain(terminal, problems);
  Problems said_already;
  const auto second = file.blueprint(registry_with(terminal.programs), overrides, limits, said_already);
  INVARIANT(second != nullptr, "a scenario that was read is read again");

  const Language language = terminal.language;
  const Audit result = audit(first, second);
  const std::string name = printable(path);
  if (!result.difference) {
    print(terminal, format(language, kAuditSame, name, count_text(static_cast<std::int64_t>(result.events)),
                           hex_groups(result.fingerprint)));
    return exit_code::as_stated;
  }
  const Difference& difference = *result.difference;
  const auto did = [](const std::string& what) -> UserText {
    return what.empty() ? say(kAuditNothingMore) : UserText{what, what};
  };
  complain(terminal,
           format(language, kAuditDiffers, name, difference.event,
                  duration_text(difference.time.time_since_epoch(), language), did(difference.first),
                  difference.which == Difference::Which::copy ? kAuditWithCopy : kAuditWithSecond,
                  did(difference.other)));
  return exit_code::nondeterminism;
}

}  // namespace

Command audit_command() {
  Command command;
  command.word = "audit";
  command.about = {"Prove that a run repeats exactly, event by event.",
                   "Demuestra que una ejecución se repite exactamente, evento a evento."};
  command.usage = "FILE [flags]";
  command.more = {
      "Runs the scenario twice side by side and compares the two simulations after every event. A "
      "third run is continued from a snapshot made halfway. Nothing is stored, so the length of the "
      "run does not matter. If an event differs, the program prints it and ends with exit code 3: then "
      "netsplit or a protocol is not deterministic.",
      "Ejecuta el escenario dos veces a la par y compara las dos simulaciones tras cada evento. Una "
      "tercera ejecución continúa desde una copia hecha a la mitad. No se guarda nada, así que la "
      "duración no importa. Si un evento es distinto, el programa lo muestra y termina con el código "
      "3: entonces netsplit o un protocolo no es determinista."};
  command.flags = scenario_flags();
  command.examples = {{"audit scenarios/netsplits/two-halves.json",
                       {"check that this run repeats", "comprobar que esta ejecución se repite"}}};
  command.least_words = command.most_words = 1;
  command.act = run_audit;
  return command;
}

}  // namespace netsplit::cli
