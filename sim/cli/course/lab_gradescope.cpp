// netsplit lab --gradescope: writes an autograder. It holds this program with its libraries, so Gradescope's
// image needs no build.

#include <vector>

#include "sim/base/platform.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/course/lab_parts.hpp"
#include "sim/labs/standalone.hpp"
#include "sim/programs/load.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kAutograderFolder{"this folder has other files", "esta carpeta contiene otros archivos"};
constexpr Text kAutograderFolderHint{"name a new folder", "indique una carpeta nueva"};
constexpr Text kAutograderSystem{
    "Gradescope runs Linux on x86-64, so write the autograder on such a system",
    "Gradescope usa Linux sobre x86-64, así que genere el corrector en un sistema igual"};
constexpr Text kAutograderNotCopied{"the autograder cannot be written: {}",
                                    "no se puede escribir el corrector: {}"};
constexpr Text kAutograderWritten{
    "The autograder is in {0}. It gives {1} {1:point|points}. Keep its seed.txt secret. It follows Gradescope's specification, but has not run on Gradescope, so test it there with a solution. To pack it for the upload:",
    "El corrector está en {0}. Otorga {1} {1:punto|puntos}. No comparta su seed.txt. Sigue la especificación de Gradescope, pero no se ha ejecutado en Gradescope, así que pruébelo allí con una solución. Para empaquetarlo y subirlo:"};

#ifdef __x86_64__
constexpr bool kHasGradescopesProcessor = true;
#else
constexpr bool kHasGradescopesProcessor = false;
#endif

/// Lays out what `grade --lab` needs, as NETSPLIT_HOME expects it.
void copy_netsplit(const std::vector<std::filesystem::path>& libraries, const std::filesystem::path& home) {
  namespace fs = std::filesystem;
  for (const char* folder : {"lib", "scenarios", "sim/programs"}) fs::create_directories(home / folder);
  // A ZIP file may lose an empty folder.
  write_file((home / "scenarios/README").string(), "This folder marks netsplit's home.\n");
  fs::copy_file(platform::own_executable(), home / "netsplit");
  for (const fs::path& library : libraries) fs::copy_file(library, home / "lib" / library.filename());
  for (const char* folder : {"modules", "templates"})
    fs::copy(fs::path(programs::programs_folder()) / folder, home / "sim/programs" / folder);
}

}  // namespace

void write_autograder(const labs::Lab& lab, const std::filesystem::path& folder,
                      const Dialogue& dialogue) try {
  namespace fs = std::filesystem;
  const std::vector<fs::path> libraries = platform::loaded_libraries();
  if (libraries.empty() || !kHasGradescopesProcessor) throw BadInput("--gradescope", say(kAutograderSystem));
  // An earlier autograder keeps its seed.
  if (fs::exists(folder) && !fs::is_empty(folder) && !fs::exists(folder / "netsplit_results.py"))
    throw BadInput(printable(folder.string()), say(kAutograderFolder), say(kAutograderFolderHint));
  fs::create_directories(folder);
  for (const std::string name : {"netsplit_results.py", "setup.sh", "run_autograder"}) {
    write_file((folder / name).string(), programs::shipped_program("gradescope/" + name, Language::english));
    fs::permissions(folder / name, fs::perms::owner_exec, fs::perm_options::add);
  }
  hidden_seed(folder);
  write_file((folder / "language.txt").string(),
             dialogue.terminal().language == Language::spanish ? "es\n" : "en\n");
  for (const char* own : {"netsplit-home", "netsplit-lab"}) fs::remove_all(folder / own);
  copy_netsplit(libraries, folder / "netsplit-home");
  fs::create_directory(folder / "netsplit-lab");
  for (const auto& [name, text] : labs::standalone_files(lab))
    write_file((folder / "netsplit-lab" / name).string(), text);
  if (const UserText remark = remark_on_seed(folder); !remark.empty()) dialogue.write(remark);
  dialogue.write(say(kAutograderWritten, folder.string(), lab.points()));
  print(dialogue.terminal(), fmt::format("  (cd {} && python3 -m zipfile -c ../{}-autograder.zip *)\n",
                                         printable(shell_file(folder.string())), lab.name));
} catch (const std::filesystem::filesystem_error& error) {
  throw BadInput(printable(folder.string()), say(kAutograderNotCopied, printable(error.code().message())));
}

}  // namespace netsplit::cli
