#include "sim/grading/sandbox.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>

#include "sim/base/escape.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/words.hpp"

namespace netsplit::grading {
namespace {

namespace fs = std::filesystem;

constexpr Text kProgramSlow{
    "not marked: the program did not finish within {} s. Grade again when the machine is idle, or mark it by hand",
    "sin calificar: el programa no terminó en {} s. Repita la calificación con la máquina desocupada, o califíquelo a mano"};
constexpr Text kProgramFails{"no points, because of an error: {}", "sin puntos, por un error: {}"};
constexpr Text kProgramStopped{"the program crashed or exceeded a limit, and earns no points",
                               "el programa falló o superó un límite, y no obtiene puntos"};
constexpr Text kNoInterpreter{"not even a shipped program in {0} starts: {1}",
                              "no arranca ni siquiera un programa incluido en {0}: {1}"};
constexpr Text kNoInterpreterHint{
    "if the error names no cause, install that language and bubblewrap. Ubuntu 24.04 also needs an AppArmor profile for bwrap: see docs/teaching/grade.md. Use --no-sandbox only on a disposable machine",
    "si el error no indica la causa, instale ese lenguaje y bubblewrap. Ubuntu 24.04 necesita además un perfil de AppArmor para bwrap: vea docs/es/calificar.md. Use --no-sandbox solo en una máquina desechable"};
constexpr Text kNoScratchFolder{"no temporary folder can be made here",
                                "no se puede crear una carpeta temporal aquí"};

/// bubblewrap 0.6 of Ubuntu 22.04 cannot limit the size of a folder, so its /tmp is read-only.
constexpr std::string_view kSmallTmp =
    "$(bwrap --help | grep -q -e --size && echo --size 10000000 --tmpfs || echo --dir) /tmp";
constexpr int kNobodyUser = 65534;

bool runs_as_nobody(const ProgramRules& rules) {
  return rules.mode == ProgramRules::Mode::unconfined && rules.drops_root && geteuid() == 0;
}

/// The settings of Debian's JDK are links into /etc.
std::string java_mounts() {
  std::string mounts;
  std::error_code none;
  for (const auto& entry : fs::directory_iterator("/etc", none))
    if (entry.path().filename().string().starts_with("java"))
      mounts += fmt::format(" --ro-bind {0} {0}", shell_word(entry.path().string()));
  return mounts;
}

/// The user nobody may not be able to read netsplit's own folder, so it gets a copy of the modules.
void share_with_nobody(const fs::path& folder) {
  fs::copy(programs::programs_folder() + "/modules", folder / "modules");
  const auto share = [](const fs::path& path) {
    fs::permissions(path, fs::perms::others_read | fs::perms::others_exec, fs::perm_options::add);
  };
  share(folder);
  for (const auto& entry : fs::recursive_directory_iterator(folder)) share(entry.path());
  fs::permissions(folder / "classes", fs::perms::others_write, fs::perm_options::add);
}

}  // namespace

UserText short_failure(const Json& error) {
  constexpr std::size_t kLongestFailure = 400;
  const UserText text = unpacked(error);
  return {shown(one_line(text.en), kLongestFailure), shown(one_line(text.es), kLongestFailure)};
}

bool is_program(const SourceFile& file) {
  return programs::language_of(fs::path(file.path).extension().string()) != nullptr;
}

Mark mark_of_error(const Json& error) {
  return {.reason = say(kProgramFails, short_failure(error)), .remark = say(kProgramStopped)};
}

Mark unmarked(const UserText& why) { return {0, why, Mark::State::unmarked, why}; }

Sandbox::Sandbox(const std::vector<SourceFile>& files, const ProgramRules& rules, int seconds)
    : rules_(rules),
      seconds_(seconds),
      folder_((fs::temp_directory_path() / "netsplit-XXXXXX").string()),
      has_several_files_(files.size() > 1) {
  if (mkdtemp(folder_.data()) == nullptr) throw BadInput(printable(folder_), say(kNoScratchFolder));
  for (const SourceFile& file : files) {
    const fs::path inner(file.path), path = fs::path(folder_) / "program" / inner;
    INVARIANT(inner.is_relative() && !std::ranges::contains(inner, ".."),
              "a student's file stays inside the folder");
    // write_file() reports a folder that could not be made.
    std::error_code ignored;
    fs::create_directories(path.parent_path(), ignored);
    write_file(path.string(), file.text);
  }
  fs::create_directory(fs::path(folder_) / "classes");
  if (runs_as_nobody(rules)) share_with_nobody(folder_);
}

Sandbox::~Sandbox() {
  std::error_code ignored;
  fs::remove_all(folder_, ignored);
}

/// The sandbox has /usr, the modules and the program, all read-only, and a small /tmp. It has no network.
std::string Sandbox::isolation() const {
  std::string command =
      "bwrap --unshare-all --die-with-parent --new-session --cap-drop ALL --clearenv --ro-bind /usr /usr";
  for (const char* path : {"/bin", "/lib", "/lib64", "/etc/alternatives", "/etc/ld.so.cache"})
    command += fmt::format(" --ro-bind-try {0} {0}", path);
  std::vector<std::string> secrets = rules_.secrets;
  secrets.push_back(programs::programs_folder());
  std::set<std::string> hidden;
  for (const std::string& secret : secrets)
    hidden.insert(fs::weakly_canonical(fs::absolute(secret)).string());
  // Inner paths come first, because a hidden folder is read-only.
  for (auto path = hidden.rbegin(); path != hidden.rend(); ++path)
    if (path->starts_with("/usr/") && fs::exists(*path))
      command += fs::is_directory(*path) ? fmt::format(" --tmpfs {0} --remount-ro {0}", shell_word(*path))
                                         : " --ro-bind /dev/null " + shell_word(*path);
  return command +
         fmt::format(
             " --dev /dev --remount-ro /dev {} --ro-bind \"$NETSPLIT_MODULES\" /modules --ro-bind {} /program"
             " --setenv PATH /usr/local/bin:/usr/bin:/bin --setenv HOME /tmp --setenv LANG C.UTF-8 --setenv NETSPLIT_MODULES /modules"
             " --setenv PYTHONPATH /modules --setenv PYTHONHASHSEED 0 --setenv ERL_FLAGS \"$ERL_FLAGS +SDcpu 1\"",
             kSmallTmp, shell_word(folder_ + "/program"));
}

std::string Sandbox::without_root() const {
  return fmt::format(
      "setpriv --reuid={0} --regid={0} --clear-groups --no-new-privs env HOME=/tmp PATH=/usr/local/bin:/usr/bin:/bin"
      " NETSPLIT_MODULES={1} PYTHONPATH={1}",
      kNobodyUser, shell_word(folder_ + "/modules"));
}

std::string Sandbox::confined(const std::string& file, const std::string& words,
                              const std::string& mounts) const {
  const bool is_confined = rules_.mode != ProgramRules::Mode::unconfined;
  // Erlang's JIT compiler needs a memory file of 64 MiB.
  const std::string start = fmt::format("prlimit --data=1000000000 --cpu={} --fsize=100000000 --core=0{} {}",
                                        seconds_ / 2, is_confined ? " --nproc=64" : "", words);
  const std::string home = shell_word(inner_path("program/" + file).parent_path().string());
  // A program may name its other files relative to the current folder.
  if (is_confined)
    return fmt::format("{}{} --remount-ro / --chdir {} {}", isolation(), mounts,
                       has_several_files_ ? home : "/tmp", start);
  return fmt::format("cd {} && {} {}", home, runs_as_nobody(rules_) ? without_root() : "", start);
}

/// The first start compiles the program. Only the compiler can write the result, and it runs no code of the
/// student.
std::string Sandbox::java_command(const std::string& file) const {
  const std::string jar = fmt::format("classes/{:x}.jar", hash_name(file)),
                    classes = shell_word(folder_ + "/classes");
  const bool has_own_modules = rules_.mode != ProgramRules::Mode::unconfined || runs_as_nobody(rules_);
  const fs::path modules =
      has_own_modules ? inner_path("modules") : fs::path(programs::programs_folder()) / "modules";
  const auto script = [&](const char* verb) {
    return fmt::format("sh {} {} {} {}", shell_word((modules / "netsplit_java.sh").string()), verb,
                       shell_word(inner_path(jar).string()),
                       shell_word(inner_path("program/" + file).string()));
  };
  return fmt::format(
      "{{ [ -e {} ] || {{ {}; }} }} && {}", shell_word(folder_ + "/" + jar),
      confined(file, script("compile"), fmt::format("{} --bind {} /classes", java_mounts(), classes)),
      confined(file, script("run"), fmt::format("{} --ro-bind {} /classes", java_mounts(), classes)));
}

fs::path Sandbox::inner_path(const std::string& path) const {
  return fs::path(rules_.mode == ProgramRules::Mode::unconfined ? folder_ : "/") / path;
}

std::string Sandbox::command(const std::string& file) const {
  const programs::ProgramLanguage* const language =
      programs::language_of(fs::path(file).extension().string());
  INVARIANT(language != nullptr, "the file is a program");
  if (language->extension == ".java") return java_command(file);
  return confined(
      file, fmt::format("{} {}", language->interpreter, shell_word(inner_path("program/" + file).string())),
      "");
}

std::variant<Json, Mark> Sandbox::run(const std::function<Json()>& work) const {
  auto result = isolated(work, [&, end = rules_.clock() + seconds_] { return rules_.clock() < end; });
  if (!result) return unmarked(say(kProgramSlow, seconds_));
  if (const Json* error = result->find("error")) return mark_of_error(*error);
  return std::move(*result);
}

void check_interpreter(const std::string& extension, const ProgramRules& rules) {
  constexpr int kStartSeconds = 120;
  const programs::ProgramLanguage* const language = programs::language_of(extension);
  if (language == nullptr || rules.mode == ProgramRules::Mode::skip) return;
  const std::string file = "my_protocol" + extension;
  const Sandbox sandbox({{file, programs::shipped_program("templates/" + file, Language::english)}}, rules,
                        kStartSeconds);
  const auto result = isolated([&] {
    programs::start_programs({sandbox.command(file)}, {});
    return Json::object();
  });
  if (const Json* error = result.value().find("error"))
    throw BadInput("--programs", say(kNoInterpreter, language->name, short_failure(*error)),
                   say(kNoInterpreterHint));
}

}  // namespace netsplit::grading
