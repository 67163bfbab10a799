// netsplit-page: writes scenarios as pages that run them in a browser. It has the verb `page` and no other.

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <optional>
#include <set>

#include "gui/model/course_page.hpp"
#include "gui/model/draft.hpp"
#include "gui/model/page_parts.hpp"
#include "gui/model/replay.hpp"
#include "gui/model/scenario_card.hpp"
#include "gui/model/start_list.hpp"
#include "gui/model/time_text.hpp"
#include "sim/base/characters.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/command.hpp"
#include "sim/cli/output_paths.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/scenario_flags.hpp"
#include "sim/run/replay_line.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

namespace fs = std::filesystem;

constexpr Text kNoEngine{
    "there is no netsplit-engine.js here: pages play the recorded run but cannot change it",
    "aquí no hay netsplit-engine.js: las páginas reproducen la ejecución grabada y no pueden cambiarla"};
constexpr Text kUnreadable{"this file cannot be read", "no se puede leer este archivo"};
constexpr Text kNotAFolder{"several scenarios need a folder, and this is a file",
                           "varios escenarios necesitan una carpeta, y esto es un archivo"};
constexpr Text kFolderNotMade{"this folder cannot be created: {}", "no se puede crear esta carpeta: {}"};
constexpr Text kAnotherStart{"this start page does not belong to netsplit",
                             "esta página de inicio no es de netsplit"};
constexpr Text kAnotherStartHint{"use a separate folder", "use una carpeta aparte"};
constexpr Text kOlderPages{
    "another version of netsplit wrote the existing pages: write them again to list them on the start page",
    "las páginas existentes son de otra versión de netsplit: vuelva a generarlas para que aparezcan "
    "en la página de inicio"};
constexpr Text kWritten{"{0} {0:page|pages}; open {1}\n", "{0} {0:página|páginas}; abra {1}\n"};
constexpr Text kOwn{"More scenarios", "Más escenarios"};

std::string read_whole(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  if (!in || fs::is_directory(path)) throw BadInput(path, say(kUnreadable));
  return {std::istreambuf_iterator<char>(in), {}};
}

/// The script netsplit-engine.js; empty if there is none.
std::string engine_for(const Arguments& arguments, const Terminal& terminal) {
  if (arguments.has("--recorded")) return {};
  if (const auto named = arguments.value("--engine")) return read_whole(*named);
  // Protocols of one's own are in no simulator of pages.
  if (!scenarios_of_the_build().empty()) return {};
  std::string shipped = gui::shipped_engine();
  if (shipped.empty()) complain(terminal, kNoEngine.in(terminal.language));
  return shipped;
}

/// Nothing of a file that was not shipped.
std::optional<std::string> shipped_name(const std::string& file) {
  return name_below(shipped_scenarios().value_or(""), file);
}

/// As it is called on whatever computer: paths of this one say nothing there.
std::string name_of(const std::string& file) {
  const auto shipped = shipped_name(file);
  return shipped ? "scenarios/" + *shipped + ".json" : fs::path(file).filename().string();
}

/// One scenario as a page.
class Writer {
 public:
  Writer(const Arguments& arguments, const Terminal& terminal)
      : terminal_(terminal), overrides_(overrides_of(arguments)), limits_(limits_of(arguments)) {
    if (const auto at = arguments.value("--at")) at_ = gui::read_at(*at);
  }

  struct Scenario {
    gui::Draft draft;
    std::shared_ptr<const Blueprint> blueprint;
  };
  /// Throws BadInput.
  Scenario read(const std::string& file) const {
    Problems problems;
    auto tree = read_json_file(file, problems);
    if (!tree || problems.has_errors()) throw BadInput(std::move(problems));
    Scenario scenario{gui::Draft(file, std::move(*tree), overrides_, limits_), nullptr};
    scenario.blueprint = scenario.draft.blueprint(problems);
    if (!scenario.blueprint) throw BadInput(std::move(problems));
    if (at_) gui::check_at(*at_, scenario.blueprint->end());
    return scenario;
  }

  void write(const Scenario& scenario, const std::string& page, const std::string& script,
             const std::string& address) const {
    const auto& [draft, blueprint] = scenario;
    const std::string& file = draft.path();
    gui::ReplayOptions options;
    options.language = terminal_.language;
    options.at = at_;
    options.alternatives = gui::alternative_params(draft, *blueprint);
    options.command = netsplit::replay_line("./netsplit", name_of(file), overrides_, blueprint->seed);
    if (!script.empty() || !address.empty())
      options.live = gui::LiveSource{path_text(fs::path(file).filename().string()),
                                     to_pretty_json(draft.tree()), overrides_, script, address};
    gui::write_replay(page, blueprint, options);
  }

 private:
  const Terminal& terminal_;
  Overrides overrides_;
  RunLimits limits_;
  std::optional<SimTime> at_;
};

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
  std::set<std::string> taken_{"index.html"};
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
  std::string start() const { return (folder_ / kStart).string(); }

  /// The start page: the last one, since it leads to all others.
  void finish() {
    const auto is_there = [&](const std::string& page) { return fs::is_regular_file(folder_ / page); };
    write_file(start(), gui::to_html(
                            shelves_, [&](const gui::ScenarioCard& card) { return pages_.at(card.path); },
                            !script_.empty(), terminal_.language, earlier_, is_there));
  }

 private:
  static constexpr const char* kStart = "index.html";

  /// The folder may hold earlier pages. They stay on the start page if they can live with these scripts.
  void begin() {
    std::error_code error;
    if (fs::exists(folder_, error) && !fs::is_directory(folder_, error))
      throw BadInput(folder_.string(), say(kNotAFolder));
    fs::create_directories(folder_, error);
    if (error) throw BadInput(folder_.string(), say(kFolderNotMade, error.message()));
    if (fs::exists(start(), error)) {
      earlier_ = read_whole(start());
      if (earlier_.find(gui::kCourseScriptFile) == std::string::npos)
        throw BadInput(start(), say(kAnotherStart), say(kAnotherStartHint));
      const fs::path before = folder_ / gui::kScriptFile;
      if (!fs::exists(before, error) || read_whole(before.string()) != gui::replay_script()) {
        earlier_.clear();
        complain(terminal_, kOlderPages.in(terminal_.language));
      }
    }
    const auto put = [&](std::string_view name, std::string_view text) {
      write_file((folder_ / name).string(), text);
    };
    put(gui::kStyleFile, gui::replay_style());
    put(gui::kScriptFile, gui::replay_script());
    put(gui::kCourseStyleFile, gui::course_style());
    put(gui::kCourseScriptFile, gui::course_script());
    if (!script_.empty()) put(gui::kEngineFile, script_);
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

int write_pages(const Arguments& arguments, const Terminal& terminal) {
  Problems notes;
  const std::vector<std::string> files = scenario_files(arguments.words(), notes);
  if (!notes.empty()) complain(terminal, notes);
  const std::string out =
      arguments.value("--output").value_or(fs::path(files.front()).stem().string() + ".html");
  const Writer writer(arguments, terminal);
  std::error_code none;
  if (files.size() > 1 && fs::path(out).extension() == ".html" && !fs::is_directory(out, none))
    throw BadInput("--output", say(kNotAFolder));
  const bool is_folder = files.size() > 1 || out.back() == '/' || fs::is_directory(out, none);
  if (!is_folder) {
    check_not_input("--output", out, files.front());
    check_output_path("--output", out, kPageFile);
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
