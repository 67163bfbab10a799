#include "sim/programs/load.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/base/shell_word.hpp"
#include "sim/node/loaded_programs.hpp"
#include "sim/programs/protocol.hpp"
#include "sim/programs/strategy.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::programs {
namespace {

constexpr Text kDeclaredTwice{"two programs have the name {}", "dos programas se llaman {}"};
constexpr Text kShippedStrategy{"netsplit already has a strategy {}. Choose another name",
                                "netsplit ya tiene una estrategia {}. Elija otro nombre"};
constexpr Text kBadDeclaration{"its declaration does not follow docs/reference/line-protocol.md: {}",
                               "su declaración no sigue docs/reference/line-protocol.md: {}"};
constexpr Text kUnusedProtocol{
    "no node runs your protocol {0}. Add \"{0}\" to a stack of the scenario.",
    "ningún nodo ejecuta su protocolo {0}. Añada \"{0}\" a un stack del escenario."};
constexpr Text kUnusedStrategy{"no node uses your strategy {0}. Add --set split-brain.strategy={0}",
                               "ningún nodo usa su estrategia {0}. Añada --set split-brain.strategy={0}"};

LoadedProgram start_program(const std::string& command, const LoadOptions& options) {
  const auto program = std::make_shared<Program>(command, options);
  LoadedProgram loaded{checked_name(program->declaration().at("name")), command, program->files(),
                       program->hash(), [program] { return program->is_used(); }};
  if (program->declaration().value("kind", "protocol") == "strategy") {
    if (std::ranges::count(AnyStrategy::alternatives(), loaded.name, &AnyStrategy::name) > 0)
      reject(kShippedStrategy, shown(loaded.name));
    loaded.strategy = std::make_shared<const AnyStrategy>(declared_strategy(program));
    return loaded;
  }
  const Registry registry = make_registry();
  loaded.replaces_shipped = registry.find(loaded.name) != nullptr;
  loaded.protocol = std::make_shared<const ProtocolInfo>(declared_protocol(program, registry));
  return loaded;
}

}  // namespace

LoadedPrograms start_programs(const std::vector<std::string>& commands, const LoadOptions& options) {
  std::vector<LoadedProgram> all;
  for (const std::string& command : commands) {
    const std::string flag = printable("--program " + shell_word(command));
    try {
      all.push_back(start_program(command, options));
      if (std::ranges::count(all, all.back().name, &LoadedProgram::name) > 1)
        reject(kDeclaredTwice, shown(all.back().name));
    } catch (const CheckFailed& error) {
      throw BadInput(flag, error.says());
    } catch (const Line::exception& error) {
      throw BadInput(flag, say(kBadDeclaration, reason_of(error)));
    }
  }
  for (LoadedProgram& program : all)
    if (program.strategy) program.resolver = std::make_shared<const ProtocolInfo>(resolver_with(all));
  return all;
}

void load_programs(const std::vector<std::string>& commands, const LoadOptions& options) {
  // The former programs must not count as shipped ones.
  const LoadedPrograms before = loaded_programs();
  set_loaded_programs({});
  try {
    set_loaded_programs(start_programs(commands, options));
  } catch (...) {
    set_loaded_programs(before);
    throw;
  }
}

std::vector<UserText> unused_programs() { return unused_programs(loaded_programs()); }

std::vector<UserText> unused_programs(const LoadedPrograms& programs) {
  std::vector<UserText> warnings;
  for (const LoadedProgram& program : programs)
    if (!program.is_used())
      warnings.push_back(say(program.protocol ? kUnusedProtocol : kUnusedStrategy, program.name));
  return warnings;
}

std::string programs_folder() {
  const auto scenarios = shipped_scenarios();
  return scenarios ? (std::filesystem::canonical(*scenarios).parent_path() / "sim/programs").string() : "";
}

std::string command_for(const std::string& path) {
  for (const ProgramLanguage& language : kProgramLanguages)
    if (path.ends_with(language.extension)) return std::string(language.interpreter) + " " + shell_file(path);
  return shell_word(path.find('/') == std::string::npos ? "./" + path : path);
}

}  // namespace netsplit::programs
