#include "gui/window/options.hpp"

#include <QCommandLineParser>

#include <algorithm>
#include <utility>
#include <variant>

#include "gui/model/playback/time_text.hpp"
#include "gui/window/dialogs/slides.hpp"
#include "gui/window/panes/pane.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/clusters/config/system_keys.hpp"
#include "sim/course/course.hpp"
#include "sim/run/version.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/file_kind.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kFlagNumber{"write a whole number", "escriba un número entero"};
constexpr Text kFlagSize{"write WIDTHxHEIGHT, from 200x200 to 10000x10000",
                         "escriba ANCHOxALTO, de 200x200 a 10000x10000"};
constexpr Text kFlagPanes{"one of: {}", "uno de: {}"};
constexpr Text kHelpUsage{"Usage: ", "Uso: "};
constexpr Text kHelpSomeOptions{"[options]", "[opciones]"};
constexpr Text kHelpScenario{"[SCENARIO]", "[ESCENARIO]"};
constexpr Text kHelpEnd{
    "\nExamples:\n"
    "  {0} two-halves                   a network partition\n"
    "  {0} two-halves --beside patient  two runs side by side\n\n"
    "Exit code: 0 closed, 2 wrong input\n",
    "\nEjemplos:\n"
    "  {0} two-halves                   una partición de la red\n"
    "  {0} two-halves --beside patient  dos ejecuciones, una al lado de otra\n\n"
    "Código de salida: 0 cerrada, 2 entrada incorrecta\n"};
constexpr Text kHelpOptions{"Options:", "Opciones:"};
constexpr Text kHelpArguments{"Arguments:", "Argumentos:"};
constexpr Text kProgramAbout{"Run a scenario in a window: watch, step back, cut cables, ask why.",
                             "Ejecuta un escenario en una ventana: mirar, retroceder, cortar y preguntar."};
constexpr Text kAboutAt{"open the run at this time: 45s", "abre la ejecución en ese momento: 45s"};
constexpr Text kAboutEvent{"open the run right after event N", "abre la ejecución justo tras el evento N"};
constexpr Text kAboutSelect{"select this node, and show its state",
                            "selecciona ese nodo y muestra su estado"};
constexpr Text kAboutForce{"replace a file that netsplit did not write",
                           "sustituye un archivo que no escribió netsplit"};
constexpr Text kAboutPane{"with --screenshot: draw only this pane",
                          "con --screenshot: dibuja solo ese panel"};
constexpr Text kAboutSlide{"with --screenshot: scene, diagram, chart, stops or animation",
                           "con --screenshot: scene, diagram, chart, stops o animation"};
constexpr Text kAboutSize{"size of the window or picture in pixels: 1200x800",
                          "tamaño de la ventana o imagen en píxeles: 1200x800"};
constexpr Text kAboutProjector{"large letters and high contrast", "letras grandes y mucho contraste"};
constexpr Text kAboutPanes{"begin with all panes. Default: the lesson",
                           "empieza con todos los paneles. Por defecto, la lección"};
constexpr Text kAboutScreenshot{"draw the window as PNG, SVG or PDF; needs no screen",
                                "dibuja la ventana en PNG, SVG o PDF, sin pantalla"};
constexpr Text kAboutHtml{"write the run as a web page that needs no network",
                          "escribe la ejecución como página web, que no necesita red"};
constexpr Text kAboutSeed{"use other random numbers. Default: the file's seed",
                          "otros números aleatorios. Por defecto, los del archivo"};
constexpr Text kAboutSet{"change a setting: heartbeat.timeout=5s", "cambia un ajuste: heartbeat.timeout=5s"};
constexpr Text kAboutVariant{"run this variant of the scenario", "ejecuta esta variante del escenario"};
constexpr Text kAboutBeside{"show a second run beside this one: a variant, or NAME=VALUE",
                            "muestra al lado otra ejecución: una variante, o NOMBRE=VALOR"};
constexpr Text kAboutOwnProgram{"add your protocol or strategy: 'python3 mine.py'",
                                "añade su protocolo o estrategia: 'python3 mine.py'"};
constexpr Text kAboutLang{"language. Default: from LANG", "idioma. Por defecto, el de LANG"};
constexpr Text kAboutHelp{"print this page", "imprime esta página"};
constexpr Text kAboutVersion{"print the version", "imprime la versión"};
constexpr Text kAboutScenario{
    "a name, a file, - (stdin), a course, the results of a batch, or a cluster's settings or logs. Default: the start page",
    "un nombre, un archivo, - (stdin), un curso, los resultados de un lote, o los ajustes o registros de un clúster. Por defecto, la página de inicio"};
constexpr Text kFlagLanguage{"en or es", "en o es"};
constexpr Text kFlagOverScenario{"it is the scenario itself", "es el propio escenario"};
constexpr Text kFlagNotForCourse{"this flag needs a scenario, not a course",
                                 "esta opción necesita un escenario, no un curso"};
constexpr Text kFlagOneFile{"give one scenario", "indique un solo escenario"};
constexpr Text kFlagNoFile{"a page, or a picture of a pane, needs a scenario",
                           "una página, o la imagen de un panel, necesita un escenario"};

QString qt(std::string_view text) {
  return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}

[[noreturn]] void refuse(const char* flag, const QString& value, const Text& wanted) {
  throw BadInput(flag, say(sentence::flag_wrong, value.toStdString()), say(wanted));
}

std::uint64_t number(const char* flag, const QString& value) {
  bool good = false;
  const qulonglong read = value.toULongLong(&good);
  if (!good) refuse(flag, value, kFlagNumber);
  return read;
}

QSize size_of(const QString& value) {
  const QStringList parts = value.split(QLatin1Char('x'));
  bool wide = false, high = false;
  const QSize size(parts.value(0).toInt(&wide), parts.value(1).toInt(&high));
  constexpr int kLeast = 200, kMost = 10'000;
  const bool fits =
      size.width() >= kLeast && size.height() >= kLeast && size.width() <= kMost && size.height() <= kMost;
  if (parts.size() != 2 || !wide || !high || !fits) refuse("--size", value, kFlagSize);
  return size;
}

std::string pane_of(const QString& value) {
  const auto& panes = all_panes();
  const bool known =
      std::any_of(panes.begin(), panes.end(), [&](const PaneInfo& p) { return value == qt(p.name); });
  if (known) return value.toStdString();
  std::string names;
  for (const PaneInfo& pane : panes) names += (names.empty() ? "" : ", ") + std::string(pane.name);
  throw BadInput("--pane", say(sentence::flag_wrong, value.toStdString()), say(kFlagPanes, names));
}

/// With the headings in that language.
QString help_text(const QCommandLineParser& parser, const QString& called, Language language) {
  // `netsplit gui` starts this program.
  const QString command = called.endsWith(QStringLiteral("-gui")) ? called : called + QStringLiteral(" gui");
  QString help = parser.helpText();
  help.replace(qt(kHelpUsage.en) + called, qt(kHelpUsage.en) + command);
  for (const Text& words : {kHelpUsage, kHelpSomeOptions, kHelpScenario, kHelpOptions, kHelpArguments})
    help.replace(qt(words.in(Language::english)), qt(words.in(language)));
  return help + QString::fromStdString(format(language, kHelpEnd, command.toStdString()));
}

}  // namespace

Language language_of(const QStringList& arguments) {
  Language language = Language::english;
  for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"})
    if (const QByteArray value = qgetenv(name); !value.isEmpty()) {
      if (value.startsWith("es")) language = Language::spanish;
      break;
    }
  for (int i = 0; i < arguments.size(); ++i) {
    const QString value = arguments[i] == QStringLiteral("--lang") && i + 1 < arguments.size()
                              ? arguments[i + 1]
                          : arguments[i].startsWith(QStringLiteral("--lang=")) ? arguments[i].mid(7)
                                                                               : QString();
    if (!value.isEmpty()) language = value == QStringLiteral("es") ? Language::spanish : Language::english;
  }
  return language;
}

Options read_options(const QStringList& arguments) {
  Options options;
  options.language = language_of(arguments);
  const auto text = [&](const Text& words) { return qt(words.in(options.language)); };
  QCommandLineParser parser;
  parser.setApplicationDescription(text(kProgramAbout));
  const auto flag = [&](const char* name, const Text& about, const char* value = nullptr) {
    parser.addOption(value == nullptr ? QCommandLineOption(QString::fromUtf8(name), text(about))
                                      : QCommandLineOption(QString::fromUtf8(name), text(about),
                                                           QString::fromUtf8(value)));
  };
  flag("at", kAboutAt, "TIME");
  flag("event", kAboutEvent, "N");
  flag("select", kAboutSelect, "NODE");
  flag("pane", kAboutPane, "NAME");
  flag("slide", kAboutSlide, "KIND");
  flag("size", kAboutSize, "WxH");
  flag("panes", kAboutPanes);
  flag("projector", kAboutProjector);
  flag("screenshot", kAboutScreenshot, "FILE");
  flag("html", kAboutHtml, "FILE");
  flag("force", kAboutForce);
  flag("seed", kAboutSeed, "N");
  flag("set", kAboutSet, "NAME=VALUE");
  flag("variant", kAboutVariant, "NAME");
  flag("beside", kAboutBeside, "RUN");
  flag("program", kAboutOwnProgram, "CMD");
  flag("lang", kAboutLang, "en|es");
  // Qt's own are in English where its translations are not installed.
  const QCommandLineOption help({QStringLiteral("h"), QStringLiteral("help")}, text(kAboutHelp));
  const QCommandLineOption version({QStringLiteral("v"), QStringLiteral("version")}, text(kAboutVersion));
  parser.addOptions({help, version});
  parser.addPositionalArgument(QStringLiteral("scenario"), text(kAboutScenario),
                               QStringLiteral("[SCENARIO]"));
  if (!parser.parse(arguments))
    throw BadInput("gui", {parser.errorText().toStdString(), parser.errorText().toStdString()});
  if (parser.isSet(help))
    options.print = help_text(parser, arguments.value(0), options.language).toStdString();
  if (parser.isSet(version)) options.print = program_and_version() + "\n";

  const auto value = [&](const char* name) { return parser.value(QString::fromUtf8(name)); };
  const auto is_set = [&](const char* name) { return parser.isSet(QString::fromUtf8(name)); };
  if (is_set("lang") && value("lang") != QStringLiteral("en") && value("lang") != QStringLiteral("es"))
    refuse("--lang", value("lang"), kFlagLanguage);
  options.has_language_flag = is_set("lang");
  if (is_set("at")) options.at = read_at(value("at").toStdString());
  if (is_set("event")) options.event = number("--event", value("event"));
  if (is_set("size")) options.size = size_of(value("size"));
  if (is_set("pane")) options.pane = pane_of(value("pane"));
  for (const SlideKind& kind : kSlideKinds)
    if (value("slide") == qt(kind.name)) options.slide = &kind;
  if (is_set("slide") && options.slide == nullptr) refuse("--slide", value("slide"), kAboutSlide);
  constexpr Text kSlideNeedsFile{"add --screenshot FILE", "añada --screenshot ARCHIVO"};
  if (is_set("slide") && !is_set("screenshot")) throw BadInput("--slide", say(kSlideNeedsFile));
  if (is_set("seed")) options.overrides.seed = number("--seed", value("seed"));
  for (const QString& set : parser.values(QStringLiteral("set")))
    options.overrides.sets.push_back(with_parameter_name(set.toStdString()));
  options.overrides.variant = value("variant").toStdString();
  for (const QString& other : parser.values(QStringLiteral("beside")))
    options.beside.push_back(other.toStdString());
  for (const QString& command : parser.values(QStringLiteral("program")))
    options.programs.push_back(command.toStdString());
  options.select = value("select").toStdString();
  options.projector = is_set("projector");
  // What they speak of is seen there.
  options.panes = is_set("panes") || is_set("select") || is_set("event");
  options.screenshot = value("screenshot").toStdString();
  options.html = value("html").toStdString();
  const QStringList files = parser.positionalArguments();
  if (files.size() > 1) refuse("gui", files[1], kFlagOneFile);
  if (!files.isEmpty()) options.course = course::find_course(files.front().toStdString());
  for (const char* of_run :
       {"at", "event", "select", "pane", "panes", "html", "seed", "set", "variant", "beside"})
    if (!options.course.empty() && is_set(of_run))
      throw BadInput(std::string("--") + of_run, say(kFlagNotForCourse));
  if (!files.isEmpty() && options.course.empty())
    options.scenario = scenario_path(files.front().toStdString());
  const auto check_output = [&](const std::string& flag, const std::string& path, FileKind kind) {
    if (replaces_input(path, options.scenario)) throw BadInput(flag, say(kFlagOverScenario));
    if (!is_set("force") && !may_replace(path, kind))
      throw BadInput(flag + " " + printable(path), say(kOtherFile), say(kOtherFileHint));
  };
  check_output("--screenshot", options.screenshot, FileKind::picture);
  check_output("--html", options.html, FileKind::run_page);
  // Without one there is the start page to draw.
  const bool needs_file = !options.html.empty() || (!options.screenshot.empty() && !options.pane.empty());
  if (needs_file && options.scenario.empty() && !options.print) throw BadInput("gui", say(kFlagNoFile));
  return options;
}

}  // namespace netsplit::gui
