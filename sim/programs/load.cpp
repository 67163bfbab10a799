#include "sim/programs/load.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <filesystem>
#include <iterator>
#include <sstream>
#include <utility>

#include "sim/base/read_file.hpp"
#include "sim/base/shell_word.hpp"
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

constexpr Text kNothingToCheck{"this check needs a program with the name {}",
                               "esta comprobación necesita un programa que se llame {}"};
constexpr Text kTemplateMissing{"this template is missing. Install netsplit again",
                                "falta esta plantilla. Vuelva a instalar netsplit"};
constexpr Text kTwoChecks{"two checks judge the program {}. Join them",
                          "hay dos comprobaciones para el programa {}. Únalas"};

using Started = std::vector<std::shared_ptr<Program>>;

bool is_check(const Program& program) { return part_of(program.declaration(), "kind") == "check"; }

bool judges(const Program& check, const Program& program) {
  return is_check(check) && !is_check(program) &&
         part_of(check.declaration(), "protocol") == part_of(program.declaration(), "name");
}

/// Turns the errors of a program into those of its flag.
void on_behalf_of(const std::string& command, const std::function<void()>& work) {
  const std::string flag = printable("--program " + shell_word(command));
  try {
    work();
  } catch (const EndedAtStart& error) {
    throw StartFailed(flag, error.says(), error.brief, error.output);
  } catch (const CheckFailed& error) {
    throw BadInput(flag, error.says());
  } catch (const Line::exception& error) {
    throw BadInput(flag, say(kBadDeclaration, reason_of(error)));
  }
}

LoadedProgram declare_program(const std::string& command, const std::shared_ptr<Program>& program,
                              const Started& all) {
  LoadedProgram loaded{checked_name(program->declaration().at("name")), command, program->files(),
                       program->hash(), [program] { return program->is_used(); }};
  if (program->declaration().value("kind", "protocol") == "strategy") {
    if (std::ranges::contains(AnyStrategy::alternatives(), loaded.name, &AnyStrategy::name))
      reject(kShippedStrategy, shown(loaded.name));
    loaded.strategy = std::make_shared<const AnyStrategy>(declared_strategy(program));
    return loaded;
  }
  if (is_check(*program)) {
    if (std::ranges::none_of(all, [&](const auto& other) { return judges(*program, *other); }))
      reject(kNothingToCheck, shown(checked_name(program->declaration().at("protocol"))));
    return loaded;
  }
  std::shared_ptr<Program> check;
  for (const auto& other : all)
    if (judges(*other, *program) && std::exchange(check, other)) reject(kTwoChecks, shown(loaded.name));
  const Registry registry = make_registry();
  loaded.replaces_shipped = registry.find(loaded.name) != nullptr;
  loaded.protocol = std::make_shared<const ProtocolInfo>(declared_protocol(program, registry, check));
  return loaded;
}

}  // namespace

LoadedPrograms start_programs(const std::vector<std::string>& commands, const LoadOptions& options) {
  Started started;
  for (const std::string& command : commands)
    on_behalf_of(command, [&] {
      started.push_back(std::make_shared<Program>(command, options));
      // The protocol reads these later, but their errors belong to the check.
      if (const Line& declared = started.back()->declaration(); is_check(*started.back())) {
        const Schema fields(part_of(declared, "fields"));
        names_at(declared, "rules");
      }
    });
  LoadedPrograms all;
  for (const std::string& command : commands)
    on_behalf_of(command, [&] {
      all.push_back(declare_program(command, started[all.size()], started));
      if (std::ranges::count(all, all.back().name, &LoadedProgram::name) > 1)
        reject(kDeclaredTwice, shown(all.back().name));
    });
  for (LoadedProgram& program : all)
    if (program.strategy) program.resolver = std::make_shared<const ProtocolInfo>(resolver_with(all));
  return all;
}

std::vector<UserText> unused_programs(const LoadedPrograms& programs) {
  std::vector<UserText> warnings;
  for (const LoadedProgram& program : programs)
    if (!program.is_used() && (program.protocol || program.strategy))
      warnings.push_back(say(program.protocol ? kUnusedProtocol : kUnusedStrategy, program.name));
  return warnings;
}

std::string programs_folder() {
  const auto scenarios = shipped_scenarios();
  return scenarios ? (std::filesystem::canonical(*scenarios).parent_path() / "sim/programs").string() : "";
}

std::string shipped_program(const std::string& name, Language of_comments) {
  const std::string path = programs_folder() + "/" + name;
  auto bytes = read_file(path);
  if (!bytes) throw BadInput(printable(path), say(kTemplateMissing));
  std::string text = std::move(*bytes);
  // Each line of the table has a sentence of a skeleton, a tab and its translation.
  std::istringstream table(
      of_comments == Language::spanish ? shipped_program("exercises/spanish.tsv", Language::english) : "");
  for (std::string english, spanish; std::getline(table, english, '\t') && std::getline(table, spanish);)
    boost::replace_all(text, english, spanish);
  return text;
}

const ProgramLanguage* language_of(std::string_view extension) {
  const auto* const found = std::ranges::find(kProgramLanguages, extension, &ProgramLanguage::extension);
  return found == std::end(kProgramLanguages) ? nullptr : found;
}

std::string command_for(const std::string& path) {
  for (const ProgramLanguage& language : kProgramLanguages)
    if (path.ends_with(language.extension)) return std::string(language.interpreter) + " " + shell_file(path);
  return shell_word(!path.contains('/') ? "./" + path : path);
}

}  // namespace netsplit::programs
