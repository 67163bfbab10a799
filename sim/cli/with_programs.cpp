// The flag --program.

#include <algorithm>

#include "sim/cli/shell/command.hpp"
#include "sim/programs/load.hpp"
#include "sim/run/library.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kReplacesShipped{"your program replaces the shipped protocol {}",
                                "su programa sustituye al protocolo incluido {}"};
constexpr Text kProgramWarning{"warning: {}", "aviso: {}"};

}  // namespace

int act_with_programs(const Command& command, const Arguments& arguments, const Terminal& terminal) {
  const auto has_warned = std::make_shared<bool>(false);
  const auto tell = [terminal, has_warned](programs::Remark remark, const UserText& text) {
    const bool is_warning = remark == programs::Remark::warning;
    *has_warned = *has_warned || is_warning;
    complain(terminal,
             is_warning ? format(terminal.language, kProgramWarning, text) : text.in(terminal.language));
  };
  Terminal with_flags = terminal;
  with_flags.programs = programs::start_programs(arguments.values("--program"), {tell});
  for (const LoadedProgram& program : with_flags.programs)
    if (program.replaces_shipped && !arguments.has("--quiet"))
      complain(terminal, format(terminal.language, kReplacesShipped, program.name));
  with_flags.program += program_flags(with_flags.programs);
  int code = exit_code::check_failed;
  try {
    code = command.act(arguments, with_flags);
  } catch (const RunFailed&) {
    throw;
  } catch (const CheckFailed& error) {
    // `decide` calls a strategy outside a run.
    complain(terminal, error.says().in(terminal.language));
  }
  constexpr std::string_view kRunScenarios[] = {"run", "why", "check", "audit", "hunt", "batch", "page"};
  if (code <= exit_code::not_as_stated && std::ranges::contains(kRunScenarios, command.word))
    for (const UserText& warning : programs::unused_programs(with_flags.programs))
      tell(programs::Remark::warning, warning);
  return code == exit_code::as_stated && *has_warned && arguments.has("--strict") ? exit_code::not_as_stated
                                                                                  : code;
}

}  // namespace netsplit::cli
