// netsplit new: a protocol, a strategy, a scenario or a course to begin from, which builds and passes as it
// is.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>

#include "sim/base/encoding.hpp"
#include "sim/base/installed.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/new/new_program.hpp"
#include "sim/cli/new/own_project.hpp"
#include "sim/cli/new/templates.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/clusters/decide.hpp"
#include "sim/course/course.hpp"
#include "sim/node/registry.hpp"
#include "sim/run/version.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNewNameBad{"{} is no name: small letters, digits and single hyphens, a letter first",
                           "{} no es un nombre: minúsculas, cifras y guiones sueltos, primero una letra"};
constexpr Text kNewNameLong{"the name is longer than {} characters", "el nombre tiene más de {} caracteres"};
constexpr Text kNewFolderNotMade{"the folder cannot be made: {}; choose another one with --dir",
                                 "no se puede crear la carpeta: {}; elija otra con --dir"};
constexpr Text kNewWrote{"wrote {}\n", "creado: {}\n"};
constexpr Text kNewNameTaken{"there is a protocol {} already", "ya existe un protocolo {}"};
constexpr Text kNewNameReserved{"{} means something to C++", "{} ya significa algo para C++"};
constexpr Text kNewNameDeclared{"{0} would declare {1}, which {2} already declares",
                                "{0} declararía {1}, que ya está en {2}"};
constexpr Text kNewNameOther{"another name will do: my-{}", "sirve otro nombre: my-{}"};
constexpr Text kNewNext{"next: {0} {1} {2}\n", "siguiente: {0} {1} {2}\n"};
constexpr Text kNewNextBuild{"next: {}\n", "siguiente: {}\n"};
constexpr Text kNewWithoutLibrary{
    "This installation lacks the C++ library. Use a clone or the Debian package netsplit-dev.\nWith --language python, elixir or java, you need no build.\n",
    "Esta instalación no incluye la biblioteca de C++. Use un clon o el paquete Debian netsplit-dev.\nCon --language python, elixir o java no hace falta compilar.\n"};
constexpr Text kNewAddLines{
    "next: add to your CMakeLists.txt: find_package(netsplit REQUIRED), then netsplit_program(mine)\n",
    "siguiente: añada a su CMakeLists.txt: find_package(netsplit REQUIRED), y después netsplit_program(mine)\n"};
constexpr Text kNewStrategyTaken{"there is a strategy {} already", "ya existe una estrategia {}"};
constexpr Text kNewNoTemplate{"there is no template {}", "no existe la plantilla {}"};
constexpr Text kNewNotCopied{
    "{} is outside the folder of the course, and is not copied. Check its path in the copy",
    "{} está fuera de la carpeta del curso y no se copia. Revise su ruta en la copia"};
constexpr Text kNewKindUnknown{"{} cannot be made", "no se puede crear {}"};

namespace fs = std::filesystem;

/// A protocol's folder is also the name of a function: what C++ keeps for itself cannot be one.
constexpr std::string_view kReserved[] = {
    "alignas",       "alignof",      "and",         "asm",       "assert",
    "auto",          "bitand",       "bitor",       "bool",      "break",
    "case",          "catch",        "char",        "class",     "compl",
    "concept",       "const",        "consteval",   "constexpr", "constinit",
    "continue",      "decltype",     "default",     "delete",    "do",
    "double",        "else",         "enum",        "errno",     "explicit",
    "export",        "extern",       "false",       "float",     "for",
    "friend",        "goto",         "if",          "import",    "inline",
    "int",           "linux",        "long",        "module",    "mutable",
    "namespace",     "netsplit",     "new",         "noexcept",  "not",
    "nullptr",       "operator",     "or",          "private",   "protected",
    "protocols",     "public",       "register",    "requires",  "return",
    "services",      "short",        "signed",      "sizeof",    "static",
    "stderr",        "stdin",        "stdout",      "std",       "struct",
    "switch",        "template",     "this",        "throw",     "true",
    "try",           "typedef",      "typeid",      "typename",  "union",
    "unix",          "unsigned",     "using",       "virtual",   "void",
    "volatile",      "wchar-t",      "while",       "xor",       "char8-t",
    "char16-t",      "char32-t",     "co-await",    "co-return", "co-yield",
    "const-cast",    "dynamic-cast", "not-eq",      "or-eq",     "reinterpret-cast",
    "static-assert", "static-cast",  "thread-local"};

constexpr std::size_t kLongestName = 40;

bool is_kebab(std::string_view name) {
  if (name.empty() || name.back() == '-') return false;
  char before = '-';
  for (const char c : name) {
    const bool letter = c >= 'a' && c <= 'z', digit = c >= '0' && c <= '9';
    if (!letter && !digit && c != '-') return false;
    if (before == '-' && c == '-') return false;
    before = c;
  }
  return name[0] >= 'a' && name[0] <= 'z';
}

void check_name(const std::string& name) {
  if (!is_kebab(name)) throw BadInput("new", say(kNewNameBad, shown(name)));
  if (name.size() > kLongestName) throw BadInput("new", say(kNewNameLong, kLongestName));
}

std::string text_of(const fs::path& path) { return read_file(path.string()).value_or(""); }

bool has_whole_word(std::string_view text, std::string_view word) {
  const auto is_letter = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
  };
  for (auto at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
    const bool before = at != 0 && is_letter(text[at - 1]);
    const std::size_t end = at + word.size();
    if (!before && (end == text.size() || !is_letter(text[end]))) return true;
  }
  return false;
}

/// The names that something new would declare must not mean anything yet to the headers that it includes.
void check_free(const fs::path& root, const std::string& name, std::span<const char* const> suffixes) {
  const std::string type = camel_case(name);
  const auto headers = is_checkout(root) ? std::optional(root) : library_headers();
  if (!headers) return;  // The compiler will say it.
  for (const auto& entry : fs::recursive_directory_iterator(*headers / "sim")) {
    if (entry.path().extension() != ".hpp") continue;
    const std::string text = text_of(entry.path());
    const std::string path = entry.path().lexically_relative(*headers).generic_string();
    // What a protocol includes may mean a name in any way; all other classes are in the same program with it.
    const bool is_included = path.compare(0, 8, "sim/base") == 0 || path.compare(0, 8, "sim/node") == 0 ||
                             path.compare(0, 13, "sim/protocols") == 0;
    for (const char* suffix : suffixes) {
      const std::string declared = type + suffix;
      if (is_included
              ? has_whole_word(text, declared)
              : has_whole_word(text, "class " + declared) || has_whole_word(text, "struct " + declared))
        throw BadInput("new", say(kNewNameDeclared, shown(name), declared, printable(path)),
                       say(kNewNameOther, name));
    }
  }
}

/// All or nothing: none is written if one of them is there.
void write_files(const std::vector<NewFile>& files, const Terminal& terminal) {
  for (const NewFile& file : files) {
    std::error_code none;
    if (fs::symlink_status(file.path, none).type() != fs::file_type::not_found)
      throw BadInput(file.path.generic_string(), say(sentence::file_exists));
  }
  for (const NewFile& file : files) {
    const fs::path folder = file.path.parent_path();
    std::error_code error;
    if (!folder.empty()) fs::create_directories(folder, error);
    if (error) throw BadInput(folder.generic_string(), say(kNewFolderNotMade, error.message()));
    write_file(file.path.string(), file.text);
  }
  // A reader who leaves ends the program: not before all of them are there.
  for (const NewFile& file : files)
    print(terminal, format(terminal.language, kNewWrote, printable(file.path.generic_string())));
}

fs::path below(const fs::path& root, const std::string& path) { return (root / path).lexically_normal(); }

/// The files that a template becomes: in netsplit's sources as they stand, in a project of one's own in its
/// folders, with the lines that build them where there are none yet.
std::vector<NewFile> files_of(std::span<const FileTemplate> templates, const std::string& name,
                              const fs::path& root) {
  const bool in_project = !is_checkout(root);
  std::vector<NewFile> files;
  std::error_code none;
  if (in_project && !fs::exists(root / "CMakeLists.txt", none))
    files.push_back(NewFile{below(root, "CMakeLists.txt"), project_lists()});
  for (const FileTemplate& file : templates) {
    const std::string path = filled(file.path, name);
    std::string text = filled(file.text, name);
    // They include each other by their paths.
    for (const FileTemplate& other : templates)
      if (in_project) replace_all(text, filled(other.path, name), project_path(filled(other.path, name)));
    files.push_back(NewFile{below(root, in_project ? project_path(path) : path), std::move(text)});
  }
  return files;
}

/// What CMake has to be told to find this program's package; nothing where it looks by itself.
std::string prefix_flag() {
  if (installed("share/netsplit").empty()) return {};
  const std::string prefix = program_file().parent_path().parent_path().string();
  return prefix == "/usr" || prefix == "/usr/local" ? std::string()
                                                    : " -DCMAKE_PREFIX_PATH=" + shell_word(prefix);
}

/// What to type next. A checkout builds by itself; a project is built by hand.
void say_next(const fs::path& root, std::string_view verb, const std::string& words,
              const Terminal& terminal) {
  if (is_checkout(root)) {
    print(terminal, format(terminal.language, kNewNext, terminal.program, verb, words));
    return;
  }
  if (!installed("share/netsplit").empty() && installed("include/netsplit").empty()) {
    print(terminal, kNewWithoutLibrary.in(terminal.language));
    return;
  }
  if (!has_whole_word(text_of(root / "CMakeLists.txt"), "netsplit_program")) {
    print(terminal, format(terminal.language, kNewAddLines));
    return;
  }
  const std::string build = shell_word(below(root, "build").generic_string());
  print(terminal,
        format(terminal.language, kNewNextBuild,
               fmt::format("cmake -S {0} -B {1} -G Ninja{4} && cmake --build {1} && {1}/mine {2} {3}",
                           shell_word(root.generic_string()), build, verb, words, prefix_flag())));
}

int new_protocol(const std::string& name, const fs::path& root, const Terminal& terminal) {
  constexpr const char* kDeclares[] = {"", "Rumour", "Port", "Learns"};
  check_name(name);
  const std::vector<NewFile> files = files_of(protocol_files(), name, root);
  const fs::path folder = files[files.size() - protocol_files().size()].path.parent_path();
  std::error_code none;
  if (make_registry().find(name) != nullptr || fs::exists(folder, none))
    throw BadInput("new", say(kNewNameTaken, shown(name)));
  if (std::find(std::begin(kReserved), std::end(kReserved), name) != std::end(kReserved))
    throw BadInput("new", say(kNewNameReserved, shown(name)), say(kNewNameOther, name));
  check_free(root, name, kDeclares);
  write_files(files, terminal);
  say_next(root, "check", shell_word(files.back().path.generic_string()), terminal);
  return exit_code::as_stated;
}

int new_strategy(const std::string& name, const fs::path& root, const Terminal& terminal) {
  constexpr const char* kDeclares[] = {""};
  check_name(name);
  const std::vector<NewFile> files = files_of(strategy_files(), name, root);
  const std::vector<std::string> taken = clusters::strategy_choices();
  std::error_code none;
  if (std::find(taken.begin(), taken.end(), name) != taken.end() ||
      fs::exists(files[files.size() - strategy_files().size()].path, none))
    throw BadInput("new", say(kNewStrategyTaken, shown(name)));
  check_free(root, name, kDeclares);
  write_files(files, terminal);
  if (is_checkout(root))
    say_next(root, "decide",
             "--strategy " + name + " docs/examples/members/a.json docs/examples/members/c.json", terminal);
  else say_next(root, "run", "arena/3-2 --set split-brain.strategy=" + name, terminal);
  return exit_code::as_stated;
}

int new_scenario(const std::string& name, const fs::path& root, const std::string& wish,
                 const Terminal& terminal) {
  check_name(name);
  const auto all = scenario_templates();
  std::vector<std::string_view> known;
  for (const ScenarioTemplate& t : all) known.push_back(t.name);
  const auto found = std::find(known.begin(), known.end(), wish);
  if (found == known.end()) {
    const auto near = nearest(wish, std::span<const std::string_view>(known));
    throw BadInput("--template", say(kNewNoTemplate, shown(wish)),
                   near ? say(sentence::did_you_mean, *near)
                        : say(sentence::flag_choices, fmt::format("{}", fmt::join(known, ", "))));
  }
  const ScenarioTemplate& chosen = all[static_cast<std::size_t>(found - known.begin())];
  const fs::path path = below(root, "scenarios/" + name + ".json");
  write_files({NewFile{path, filled(chosen.text, name)}}, terminal);
  print(terminal, format(terminal.language, kNewNext, terminal.program, "run",
                         path.generic_string() + terminal.language_flag));
  return exit_code::as_stated;
}

/// The pictures, claims, labs, scenarios and topologies that a course reads, except for shipped scenarios.
std::set<std::string> files_of_course(const course::Course& course) {
  const std::vector<std::string> pictures = course::picture_files(course);
  std::set<std::string> paths(pictures.begin(), pictures.end());
  paths.insert(course.claims_file);
  paths.insert(course.lesson_files.begin(), course.lesson_files.end());
  const Registry registry = make_registry();
  const auto shipped = shipped_scenarios();
  for (const course::Run* run : course::all_runs(course)) {
    if (run->path.empty() || (shipped && run->path.starts_with(*shipped))) continue;
    if (run->scenario.starts_with(course::kSkeletonFolder)) continue;
    paths.insert(run->path);
    Problems ignored;
    if (const auto scenario = load_scenario(run->path, registry, run->overrides, ignored))
      paths.insert(scenario->topology_file);
  }
  for (const std::string& lab : course::own_labs(course))
    for (const auto& entry : fs::directory_iterator(fs::path(lab).parent_path()))
      if (entry.is_regular_file()) paths.insert(entry.path().string());
  paths.erase("");
  return paths;
}

/// Replaces the value of the key "name", and keeps the file's layout and comments.
std::string with_course_name(const std::string& bytes, const std::string& name) {
  Problems ignored;
  auto wanted = read_json(bytes, "", ignored);
  if (!wanted || wanted->find("name") == nullptr) return bytes;
  const std::string text = decode_text(bytes).value(),
                    old = to_json_text(std::exchange((*wanted)["name"], name));
  for (auto at = text.find(old); at != std::string::npos; at = text.find(old, at + 1))
    if (std::string changed = std::string(text).replace(at, old.size(), json_quoted(name));
        read_json(changed, "", ignored) == wanted)
      return changed;
  return to_pretty_json(*wanted) + "\n";
}

/// `model`: a course to copy, with the JSON files of its folder and all files that it reads there. The copy
/// is named after its own folder, so that it has its own progress.
std::vector<NewFile> copied_course(const std::string& model, const fs::path& folder,
                                   const Terminal& terminal) {
  const std::string file = course::find_course(model);
  if (file.empty())
    throw BadInput(
        "--template", say(kNewNoTemplate, shown(model)),
        say(sentence::flag_choices, fmt::format("{}", fmt::join(course::shipped_courses(), ", "))));
  std::vector<NewFile> files;
  const fs::path home = fs::absolute(file).parent_path().lexically_normal();
  std::set<fs::path> names;
  for (const auto& entry : fs::directory_iterator(home))
    if (entry.path().extension() == ".json") names.insert(entry.path().filename());
  Problems ignored;
  for (const std::string& path :
       files_of_course(course::read_course(file, ignored).value_or(course::Course{}))) {
    const fs::path name = fs::absolute(path).lexically_normal().lexically_relative(home);
    if (!name.empty() && *name.begin() != "..") names.insert(name);
    else complain(terminal, format(terminal.language, kNewNotCopied, printable(path)));
  }
  const std::string own_name =
      (fs::absolute(folder) / "").lexically_normal().parent_path().filename().string();
  for (const fs::path& name : names) {
    const std::string text = text_of(home / name);
    files.push_back(
        {folder / name, name == fs::path(file).filename() ? with_course_name(text, own_name) : text});
  }
  return files;
}

int new_course(const fs::path& folder, const std::optional<std::string>& model, const Terminal& terminal) {
  std::vector<NewFile> files;
  if (model) files = copied_course(*model, folder, terminal);
  else
    for (const FileTemplate& file : course_files()) {
      files.push_back({folder / file.path, std::string(file.text)});
      replace_all(files.back().text, "@version@", version());
    }
  write_files(files, terminal);
  print(terminal, format(terminal.language, kNewNext, terminal.program, "course",
                         shell_file(folder.generic_string()) + terminal.language_flag));
  return exit_code::as_stated;
}

int make_new(const Arguments& arguments, const Terminal& terminal) {
  const std::string& kind = arguments.words()[0];
  const fs::path root = arguments.value("--dir").value_or(".");
  if (kind == "exercise" || kind == "lab" || arguments.has("--language")) {
    check_name(arguments.words()[1]);
    const NewProgram made = new_program(arguments, terminal.language);
    write_files(made.files, terminal);
    print(terminal, format(terminal.language, kNewNext, terminal.program, kind == "lab" ? "lab" : "run",
                           made.run_words + terminal.language_flag));
    return exit_code::as_stated;
  }
  if (kind == "protocol") return new_protocol(arguments.words()[1], root, terminal);
  if (kind == "strategy") return new_strategy(arguments.words()[1], root, terminal);
  if (kind == "course")
    return new_course(below(root, arguments.words()[1]), arguments.value("--template"), terminal);
  if (kind == "scenario")
    return new_scenario(arguments.words()[1], root,
                        arguments.value("--template").value_or(std::string(scenario_templates()[0].name)),
                        terminal);
  throw BadInput("new", say(kNewKindUnknown, shown(kind)),
                 say(sentence::flag_choices, "protocol, strategy, scenario, course, exercise, lab"));
}

}  // namespace

Command new_command() {
  Command command;
  command.word = "new";
  command.about = {"Create a scenario, course, protocol or strategy from a working template.",
                   "Crea un escenario, curso, protocolo o estrategia a partir de una plantilla."};
  command.usage = "scenario NAME | course FOLDER | protocol NAME | strategy NAME | exercise NAME | lab NAME";
  command.choices = "scenario course protocol strategy exercise lab";
  command.more = {
      "A scenario is a file in scenarios/. A course is a folder with a course.json. A protocol is a folder. "
      "A strategy is a header with one function that decides "
      "which side survives. Protocols and strategies come with a test, and the build finds them by itself. Inside "
      "netsplit's sources they go to sim/protocols. Elsewhere they go to protocols/ and strategies/, with a CMakeLists.txt "
      "that builds netsplit with them. NAME is in kebab-case. Existing files are never overwritten.",
      "Un escenario es un archivo de scenarios/. Un curso es una carpeta con un course.json. Un protocolo es una carpeta. "
      "Una estrategia es un archivo con una función "
      "que decide qué lado sobrevive. Los protocolos y las estrategias traen una prueba, y la compilación los encuentra "
      "sola. En las fuentes de netsplit van a sim/protocols; en cualquier otro sitio, a protocols/ y strategies/, con un "
      "CMakeLists.txt que compila netsplit con ellos. NAME va en kebab-case. Nunca se sobrescribe un archivo."};
  command.flags = {
      {"--template",
       "",
       "NAME",
       {"a recipe (web, gossip, akka, bottleneck, carts, erlang, raft, rollout, postgres, redis, mnesia), or heartbeats with a fault (netsplit, crash, one-way). Default: netsplit. For a course: the course to copy, "
        "such as distributed-systems",
        "una receta (web, gossip, akka, bottleneck, carts, erlang, raft, rollout, postgres, redis, mnesia), o latidos con un fallo (netsplit, crash, one-way). Por defecto, netsplit. Para un curso, el curso que "
        "se copia, como distributed-systems"}},
      {"--language",
       "",
       "NAME",
       {"python, elixir or java: write a program that needs no build. Default: C++, or python for an exercise",
        "python, elixir o java: escribe un programa que no hay que compilar. Por defecto, C++; en un ejercicio, python"}},
      {"--dir",
       "",
       "FOLDER",
       {"netsplit's sources, or a project of your own. Default: the current folder",
        "las fuentes de netsplit o un proyecto propio. Por defecto, la carpeta actual"}}};
  command.exit = {"0 created, 2 wrong name, or a file exists",
                  "0 creado, 2 nombre incorrecto o un archivo ya existe"};
  command.examples = {
      {"new scenario my-split", {"a partition to change", "una partición para modificar"}},
      {"new scenario my-shop --template web", {"a web application", "una aplicación web"}},
      {"new course my-course", {"two lessons to change", "dos lecciones para modificar"}},
      {"new protocol my-gossip", {"40 lines, a test, a scenario", "40 líneas, prueba y escenario"}},
      {"new exercise tsae", {"or heartbeat, or strategy", "o heartbeat, o strategy"}},
      {"new lab raft", {"the skeleton of a lab", "el esqueleto de una práctica"}},
      {"new strategy my-rule", {"one function, a test", "una función y una prueba"}}};
  command.least_words = command.most_words = 2;
  command.act = make_new;
  return command;
}

}  // namespace netsplit::cli
