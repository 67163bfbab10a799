// netsplit-page: writes scenarios as pages that run them in a browser. It has the verb `page` and no other.

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>

#include "gui/model/catalogue/scenario_card.hpp"
#include "gui/model/catalogue/start_list.hpp"
#include "gui/web/pages/embedded_assets.hpp"
#include "gui/web/program/page_writer.hpp"
#include "gui/web/program/site_files.hpp"
#include "gui/web/sites/app_site.hpp"
#include "gui/web/sites/course_site.hpp"
#include "gui/web/sites/index_page.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/course/course.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

namespace fs = std::filesystem;

constexpr Text kNoEngine{
    "there is no netsplit-engine.js here: pages play the recorded run but cannot change it",
    "aquí no hay netsplit-engine.js: las páginas reproducen la ejecución grabada y no pueden cambiarla"};
constexpr Text kNoEditor{
    "CodeMirror 5 was not found, so the labs' editor has no colours. Install libjs-codemirror, or set NETSPLIT_CODEMIRROR to the folder of its npm package",
    "no se ha encontrado CodeMirror 5, así que el editor de las prácticas no tendrá colores. Instale libjs-codemirror o ponga la carpeta de su paquete de npm en NETSPLIT_CODEMIRROR"};
constexpr Text kNotAFolder{"several scenarios need a folder, and this is a file",
                           "varios escenarios necesitan una carpeta, y esto es un archivo"};
constexpr Text kAnotherStart{"this start page does not belong to netsplit",
                             "esta página de inicio no es de netsplit"};
constexpr Text kAnotherStartHint{"use a separate folder", "use una carpeta aparte"};
constexpr Text kOlderPages{
    "another version of netsplit wrote the existing pages: write them again to list them on the start page",
    "las páginas existentes son de otra versión de netsplit: vuelva a generarlas para que aparezcan "
    "en la página de inicio"};
constexpr Text kWritten{"{0} {0:page|pages}; open {1}\n", "{0} {0:página|páginas}; abra {1}\n"};
constexpr Text kOwn{"More scenarios", "Más escenarios"};
constexpr Text kOtherKindOfStart{"a course and single scenarios cannot share a start page",
                                 "un curso y escenarios sueltos no pueden compartir página de inicio"};
constexpr Text kCourseNeedsFolder{"a course needs a folder, and this is a file",
                                  "un curso necesita una carpeta, y esto es un archivo"};
constexpr Text kCourseNotAlone{"a course cannot be combined with scenarios or other courses",
                               "un curso no se puede combinar con escenarios ni con otros cursos"};
constexpr Text kCourseNotAloneHint{"use a separate command for it", "use una orden aparte para el curso"};
constexpr Text kNotForCourse{"this option is for scenarios, not for a course",
                             "esta opción es para escenarios, no para un curso"};
constexpr Text kNotForCourseHint{
    "remove it; each lesson has its own \"variant\", \"set\" and \"seed\" in the course's file",
    "quite la opción; cada lección tiene sus propios \"variant\", \"set\" y \"seed\" en el archivo del curso"};
constexpr Text kBesideTeacherNotes{"this folder also contains teacher.json: do not publish that file",
                                   "esta carpeta también contiene teacher.json: no publique ese archivo"};

/// The script netsplit-engine.js; empty if there is none.
std::string engine_for(const Arguments& arguments, const Terminal& terminal) {
  if (arguments.has("--recorded") || (arguments.has("--program") && !arguments.has("--app"))) return {};
  if (const auto named = arguments.value("--engine")) return read_whole(*named);
  // Protocols of one's own are in no simulator of pages.
  if (!scenarios_of_the_build().empty()) return {};
  std::string shipped = gui::shipped_engine({});
  if (shipped.empty()) complain(terminal, kNoEngine.in(terminal.language));
  return shipped;
}

/// "arena-3-2.html" for "arena/3-2", and no name twice.
class Addresses {
 public:
  std::string of(const std::string& name) {
    std::string plain;
    for (const char c : name) {
      const bool is_sound =
          (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
      if (is_sound) plain += c;
      else if (!plain.empty() && plain.back() != '-') plain += '-';
    }
    std::string address = plain + ".html";
    for (int n = 2; !taken_.insert(address).second; ++n) address = fmt::format("{}-{}.html", plain, n);
    return address;
  }

 private:
  std::set<std::string> taken_{kStartFile};
};

/// Those that were shipped stand on the shelves of the course, others on one of their own.
std::vector<gui::StartShelf> shelves_of(const std::vector<std::string>& files) {
  gui::StartPlaces places;
  places.home = shipped_scenarios().value_or("");
  gui::StartShelf own{say(kOwn), {}, {}};
  for (const std::string& file : files)
    if (auto name = shipped_name(file)) places.shipped.push_back(std::move(*name));
    else own.entries.push_back({file, fs::path(file).stem().string()});
  std::vector<gui::StartShelf> shelves = gui::start_shelves(places);
  if (!own.entries.empty()) shelves.push_back(std::move(own));
  return shelves;
}

/// The folder's start page; empty if it has none. Throws BadInput unless that page loads `script`.
std::string own_start_page(const fs::path& folder, std::string_view script) {
  const std::string path = (folder / kStartFile).string();
  std::error_code none;
  if (!fs::exists(path, none)) return {};
  std::string page = read_whole(path);
  const auto loads = [&](std::string_view name) {
    return page.contains(fmt::format("<script src=\"{}\">", name));
  };
  if (loads(script)) return page;
  const bool is_ours =
      loads(gui::kCourseScriptFile) || loads(gui::kSyllabusScriptFile) || loads(gui::kAppScriptFile);
  throw BadInput(path, say(is_ours ? kOtherKindOfStart : kAnotherStart), say(kAnotherStartHint));
}

void write_shared_files(const fs::path& folder, const std::string& script) {
  const auto put = [&](std::string_view name, std::string_view text) {
    write_file((folder / name).string(), text);
  };
  put(gui::kStyleFile, gui::with_paints(gui::run_page_style()));
  put(gui::kScriptFile, gui::run_page_script());
  put(gui::kCourseStyleFile, gui::with_paints(gui::course_style()));
  put(gui::kCourseScriptFile, gui::course_script());
  if (!script.empty()) put(gui::kEngineFile, script);
}

/// A folder of pages with their start page.
class Site {
 public:
  Site(fs::path folder, const std::string& script, const Terminal& terminal)
      : folder_(std::move(folder)), script_(script), terminal_(terminal) {}

  /// Throws BadInput where another site begins.
  void add(const Writer& writer, const Writer::Scenario& scenario, const gui::StartShelf& shelf,
           const std::string& name) {
    if (shelves_.empty()) begin();
    if (shelves_.empty() || shelves_.back().title.en != shelf.title.en)
      shelves_.push_back({shelf.title, shelf.says, {}});
    const std::string& path = scenario.draft.path();
    const std::string& page = pages_[path] = addresses_.of(name);
    writer.write(scenario, (folder_ / page).string(), {},
                 script_.empty() ? std::string() : std::string(gui::kEngineFile));
    shelves_.back().cards.push_back(gui::card_of(path, name, scenario.draft.tree(), *scenario.blueprint));
  }

  std::size_t size() const { return pages_.size(); }
  std::string start() const { return (folder_ / kStartFile).string(); }

  /// The start page: the last one, since it leads to all others.
  void finish() {
    const auto is_there = [&](const std::string& page) { return fs::is_regular_file(folder_ / page); };
    write_file(start(), gui::to_html(
                            shelves_, [&](const gui::ScenarioCard& card) { return pages_.at(card.path); },
                            !script_.empty(), terminal_.language, earlier_, is_there));
  }

 private:
  /// The folder may hold earlier pages. They stay on the start page if they can live with these scripts.
  void begin() {
    std::error_code error;
    if (fs::exists(folder_, error) && !fs::is_directory(folder_, error))
      throw BadInput(folder_.string(), say(kNotAFolder));
    make_folder(folder_);
    earlier_ = own_start_page(folder_, gui::kCourseScriptFile);
    if (!earlier_.empty()) {
      const fs::path before = folder_ / gui::kScriptFile;
      if (!fs::exists(before, error) || read_whole(before.string()) != gui::run_page_script()) {
        earlier_.clear();
        complain(terminal_, kOlderPages.in(terminal_.language));
      }
    }
    write_shared_files(folder_, script_);
  }

  fs::path folder_;
  const std::string& script_;
  const Terminal& terminal_;
  /// The start page that was there.
  std::string earlier_;
  Addresses addresses_;
  std::vector<gui::FilledShelf> shelves_;
  /// By the scenario's path.
  std::map<std::string, std::string> pages_;
};

/// What is wrong with a scenario is said, and keeps no other one from its page.
int write_folder(const std::vector<std::string>& files, const fs::path& folder, const Writer& writer,
                 const std::string& script, const Terminal& terminal) {
  Site site(folder, script, terminal);
  const Interrupts interrupts;
  std::size_t tried = 0;
  int code = exit_code::as_stated;
  for (const gui::StartShelf& shelf : shelves_of(files))
    for (const gui::StartShelf::Entry& entry : shelf.entries) {
      if (Interrupts::signal() != 0) return exit_code::interrupted(Interrupts::signal());
      if (terminal.progress) fmt::print(stderr, "\r{}/{} {}\x1b[K", ++tried, files.size(), entry.name);
      std::optional<Writer::Scenario> scenario;
      try {
        scenario = writer.read(entry.path);
      } catch (const BadInput& error) {
        complain(terminal, error.problems());
        code = exit_code::bad_input;
        continue;
      }
      site.add(writer, *scenario, shelf, entry.name);
    }
  if (terminal.progress) fmt::print(stderr, "\r\x1b[K");
  if (site.size() == 0) return code;
  site.finish();
  print(terminal, format(terminal.language, kWritten, site.size(), site.start()));
  return code;
}

/// Throws BadInput if the pages of a course cannot go there. Creates nothing.
fs::path folder_for(const course::Course& course, const Arguments& arguments) {
  std::string name = course.name.empty() ? "course" : course.name;
  // The name comes from a file, so it must not lead out of the current folder.
  std::replace_if(name.begin(), name.end(), [](char c) { return c == '/' || c == '.'; }, '-');
  std::error_code none;
  // The course's own folder has files that are not for students.
  if (fs::equivalent(name, fs::absolute(course.file).parent_path(), none)) name += "-pages";
  fs::path folder = arguments.value("--output").value_or(name);
  const bool is_file = fs::exists(folder, none) || folder.extension() == ".html" || folder == "-";
  if (is_file && !fs::is_directory(folder, none)) throw BadInput(folder.string(), say(kCourseNeedsFolder));
  own_start_page(folder, gui::kSyllabusScriptFile);
  return folder;
}

/// Shows which lesson or page is being made. False after Ctrl-C.
bool report_step(const Terminal& terminal, const std::string& step) {
  if (terminal.progress) fmt::print(stderr, "\r{}\x1b[K", printable(step));
  return Interrupts::signal() == 0;
}

/// The browser's simulator lacks the user's programs, so such a run is recorded. A strategy is no layer of a
/// stack, so it counts for all runs.
bool runs_program(const Scenario& scenario) {
  const auto is_program = [](const StackEntry& layer) { return layer.protocol->tag == nullptr; };
  return std::ranges::any_of(scenario.programs,
                             [](const LoadedProgram& one) { return one.strategy != nullptr; }) ||
         std::ranges::any_of(scenario.groups, [&](const Group& group) {
           return std::ranges::any_of(group.stack, is_program);
         });
}

/// Writes nothing if a lesson has an error, because the other lessons link to it.
/// `engine` is the simulator's address, or empty.
int write_lessons(const course::Course& course, const fs::path& folder, const std::string& engine,
                  const Arguments& arguments, const Terminal& terminal) {
  const Writer writer(arguments, terminal);
  const Interrupts interrupts;
  const auto syllabus = gui::make_syllabus(course, terminal.language, [&](const course::Lesson& lesson) {
    // A message about an error overwrites this line.
    const bool goes_on = report_step(terminal, fmt::format("{}/{}", lesson.number, course.lessons.size()));
    if (terminal.progress) fmt::print(stderr, "\r");
    return goes_on;
  });
  if (!syllabus) return exit_code::interrupted(Interrupts::signal());
  if (!syllabus->warnings.empty()) complain(terminal, syllabus->warnings);
  make_folder(folder);
  for (const auto& [name, text] : gui::syllabus_files()) write_file((folder / name).string(), text);
  std::size_t written = 0;
  for (const gui::Syllabus::Page& page : syllabus->pages) {
    if (!report_step(terminal, fmt::format("{}/{} {}", ++written, syllabus->pages.size(), page.file)))
      return exit_code::interrupted(Interrupts::signal());
    const Writer::Scenario scenario = writer.read(page.run.path, page.run.overrides);
    writer.write(scenario, (folder / page.file).string(), {},
                 runs_program(scenario.blueprint->scenario) ? "" : engine, page.data);
  }
  report_step(terminal, {});
  write_file((folder / kStartFile).string(), syllabus->start_page);
  if (fs::exists(folder / "teacher.json")) complain(terminal, kBesideTeacherNotes.in(terminal.language));
  if (!arguments.has("--app"))
    print(terminal, format(terminal.language, kWritten, written, (folder / kStartFile).string()));
  return exit_code::as_stated;
}

course::Course course_in(const std::string& file, const Arguments& arguments, const Terminal& terminal) {
  for (const char* flag : {"--variant", "--set", "--seed", "--at"})
    if (arguments.has(flag)) throw BadInput(flag, say(kNotForCourse), say(kNotForCourseHint));
  Problems notes;
  auto course = course::read_course(file, notes);
  if (course) course::use_programs(*course, terminal.programs);
  if (!course || notes.refuse_mistakes()) throw BadInput(std::move(notes));
  if (!notes.empty()) complain(terminal, notes);
  return std::move(*course);
}

int write_course(const std::string& file, const Arguments& arguments, const Terminal& terminal) {
  const course::Course course = course_in(file, arguments, terminal);
  const fs::path folder = folder_for(course, arguments);
  const std::string script = engine_for(arguments, terminal);
  const int code =
      write_lessons(course, folder, script.empty() ? "" : std::string(gui::kEngineFile), arguments, terminal);
  if (code == exit_code::as_stated && !script.empty())
    write_file((folder / gui::kEngineFile).string(), script);
  return code;
}

int write_app(const Arguments& arguments, const Terminal& terminal) {
  constexpr Text kNeedsEngine{
      "the application needs the simulator for browsers (docs/install.md). It cannot be recorded, or run your own C++ protocols",
      "la aplicación necesita el simulador para navegadores (docs/install.md). No puede ser grabada ni ejecutar protocolos propios en C++"},
      kOneCourse{"name one course, or nothing", "indique un solo curso, o nada"},
      kOpenApp{"Open {}\n", "Abra {}\n"};
  const std::string file =
      course::find_course(arguments.words().empty() ? "distributed-systems" : arguments.words().front());
  if (file.empty() || arguments.words().size() > 1) throw BadInput("--app", say(kOneCourse));
  const std::string script = engine_for(arguments, terminal);
  if (script.empty()) throw BadInput("--app", say(kNeedsEngine));
  const course::Course course = course_in(file, arguments, terminal);
  const fs::path folder = arguments.value("--output").value_or("site");
  const bool has_labs = arguments.has("--python");
  const fs::path manual = arguments.has("--manual") ? built_manual() : fs::path();
  gui::NamedTexts files = has_labs ? pyodide_files() : gui::NamedTexts{};
  if (has_labs) {
    const auto editor = code_editor();
    if (!editor) complain(terminal, kNoEditor.in(terminal.language));
    files.merge(gui::lab_files(course, editor, terminal.language));
  }
  const bool is_app = !own_start_page(folder, gui::kAppScriptFile).empty();
  for (const auto& [name, text] : files)
    if (name.ends_with(".html")) check_replaceable(arguments, "--output", (folder / name).string(), is_app);
  own_start_page(folder / "course", gui::kSyllabusScriptFile);
  make_folder(folder);
  if (const int code = write_lessons(course, folder / "course", fmt::format("../{}", gui::kEngineFile),
                                     arguments, terminal))
    return code;
  // The shipped scenarios run in the browser, with the shipped protocols.
  Terminal without_programs = terminal;
  without_programs.programs.clear();
  const Writer writer(arguments, without_programs);
  std::vector<gui::FilledShelf> shelves;
  gui::NamedTexts scenarios, example;
  for (const gui::StartShelf& shelf : shelves_of(scenario_files({shipped_scenarios().value_or("")}))) {
    shelves.push_back({shelf.title, shelf.says, {}});
    for (const gui::StartShelf::Entry& entry : shelf.entries) {
      const Writer::Scenario one = writer.read(entry.path);
      if (scenarios.empty())
        writer.write(one, (folder / "run.html").string(), {}, std::string(gui::kEngineFile));
      scenarios[entry.name] = to_pretty_json(one.draft.tree());
      shelves.back().cards.push_back(gui::card_of(entry.path, entry.name, one.draft.tree(), *one.blueprint));
    }
  }
  for (const auto& entry : fs::directory_iterator(example_path("docs/examples/split")))
    example[entry.path().filename().string()] = read_whole(entry.path().string());
  write_shared_files(folder, script);
  if (has_labs) make_folder(folder / "pyodide");
  files.merge(gui::app_files(shelves, scenarios, example, course, has_labs, terminal.language));
  for (const auto& [name, text] : files) write_file((folder / name).string(), text);
  if (!manual.empty()) add_manual(manual, folder, has_labs);
  print(terminal, format(terminal.language, kOpenApp, (folder / kStartFile).string()));
  return exit_code::as_stated;
}

int write_pages(const Arguments& arguments, const Terminal& terminal) {
  constexpr Text kNothingNamed{"name a scenario or a course, or add --app",
                               "indique un escenario o un curso, o añada --app"};
  if (arguments.has("--app")) return write_app(arguments, terminal);
  for (const char* flag : {"--python", "--manual"})
    if (arguments.has(flag))
      throw BadInput(flag, say(Text{"this flag needs --app", "esta opción necesita --app"}));
  if (arguments.words().empty()) throw BadInput("page", say(kNothingNamed));
  for (const std::string& word : arguments.words()) {
    const std::string file = course::find_course(word);
    if (file.empty()) continue;
    if (arguments.words().size() > 1) throw BadInput(word, say(kCourseNotAlone), say(kCourseNotAloneHint));
    return write_course(file, arguments, terminal);
  }
  const std::vector<std::string> files = scenario_files(arguments.words());
  const std::string out =
      arguments.value("--output").value_or(fs::path(files.front()).stem().string() + ".html");
  const Writer writer(arguments, terminal);
  std::error_code none;
  if (files.size() > 1 && fs::path(out).extension() == ".html" && !fs::is_directory(out, none))
    throw BadInput("--output", say(kNotAFolder));
  const bool is_folder = files.size() > 1 || out.back() == '/' || fs::is_directory(out, none);
  if (!is_folder) {
    check_not_input("--output", out, files.front());
    check_output_path(arguments, "--output", out, FileKind::run_page);
  }
  const std::string script = engine_for(arguments, terminal);
  if (is_folder) return write_folder(files, out, writer, script, terminal);
  writer.write(writer.read(files.front()), out, script, {});
  print(terminal, format(terminal.language, kWritten, 1, out));
  return exit_code::as_stated;
}

Command own_page_command() {
  Command command = page_command();
  command.hand_on = nullptr;
  command.act = write_pages;
  return command;
}

}  // namespace

std::span<const Command> commands() {
  static const std::vector<Command> all = {own_page_command()};
  return all;
}

ScenarioFile scenario_file(const std::string& path) { return ScenarioFile(scenario_path(path)); }

}  // namespace netsplit::cli
