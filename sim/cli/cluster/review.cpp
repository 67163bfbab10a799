// netsplit review: the risks of a cluster's settings. Without a file, it chooses the settings.

#include <algorithm>
#include <ranges>

#include "sim/base/say.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/batch/compare.hpp"
#include "sim/cli/batch/members_flags.hpp"
#include "sim/cli/batch/members_plan.hpp"
#include "sim/cli/batch/out_folder.hpp"
#include "sim/cli/cluster/config_flags.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/clusters/advice/page/verdict.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/inquiry/inquiry.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kReviewNeedsSize{"these files do not give the size of the cluster",
                                "estos archivos no indican el tamaño del clúster"};
constexpr Text kReviewNeedsSizeHint{"add either --nodes N or --members FILE",
                                    "añada --nodes N o bien --members ARCHIVO"};
constexpr Text kReviewProgress{"testing the settings and changes to them: {} runs",
                               "probando los ajustes y posibles cambios: {} ejecuciones"};

constexpr Text kReviewNeedsInput{"the settings or the size of the cluster are missing",
                                 "faltan los ajustes o el tamaño del clúster"};
constexpr Text kReviewNeedsInputHint{
    "to check a file, write review application.conf --nodes 5. To choose settings, write review --nodes 5",
    "para revisar un archivo, escriba review application.conf --nodes 5. Para elegir los ajustes, escriba review --nodes 5"};
constexpr Text kReviewFlagNeedsFile{"this flag needs a file with settings",
                                    "esta opción necesita un archivo de ajustes"};
constexpr Text kReviewFlagNeedsFileHint{"name the file, as in review application.conf --nodes 5",
                                        "indique el archivo, como en review application.conf --nodes 5"};
constexpr Text kReviewFlagWithoutFile{"this flag applies only to a review without a file",
                                      "esta opción solo vale para una revisión sin archivo"};
constexpr Text kReviewFlagWithoutFileHint{"leave out either the flag or the file",
                                          "quite la opción o bien el archivo"};
constexpr Text kReviewUseDefine{"to override a key of the file, use -D KEY=VALUE",
                                "para sustituir una clave del archivo, use -D CLAVE=VALOR"};

constexpr std::string_view kOnlyWithFile[] = {"--define", "--env", "--strict", "--harmless", "--primary"};
constexpr std::string_view kOnlyWithoutFile[] = {"--system",       "--splits",     "--rates",
                                                 "--print-faults", "--strategies", "--over",
                                                 "--set",          "--config",     "--max-events"};
/// With a settings file, these only shape the results file.
constexpr std::string_view kOnlyWithOutput[] = {"--seeds", "--renew"};

/// The first review, with the others inside it.
Json reviews_json(const std::vector<review::Review>& all, const Terminal& terminal) {
  const auto json_of = [&](const review::Review& one) {
    Json json = review_json(one, terminal.program, terminal.language);
    if (!one.settings.other_primaries.empty()) json.add("primary", one.settings.root);
    if (!one.settings.host_files.empty()) json.add("host-files", one.settings.host_files);
    return json;
  };
  Json json = json_of(all.front());
  for (const review::Review& other : all | std::views::drop(1)) json["others"].push(json_of(other));
  return json;
}

/// Prints the warnings. Throws BadInput.
inquiry::Input review_input(const Arguments& arguments, const Terminal& terminal) {
  inquiry::Input input =
      inquiry::read_input(inquiry::Job::review, arguments.words(), settings_request(arguments));
  if (const Problems warnings = input.warnings(); !warnings.empty()) complain(terminal, warnings);
  if (const config::Settings& settings = input.settings.value();
      settings.unsupported && !arguments.has("--json")) {
    TextPage page(terminal.colour);
    config::add_key_lists(page, settings, terminal.language);
    print(terminal, page.text());
  }
  return input;
}

int print_reviews(const inquiry::Inquiry& asked, const Arguments& arguments, const Terminal& terminal) {
  const bool is_json = arguments.has("--json");
  std::string text;
  for (const review::Review& one : asked.reviews())
    text += (text.empty() ? "" : "\n") + review_text(one, terminal.program, arguments.has("--details"),
                                                     terminal.language, terminal.colour && !is_json);
  if (is_json) print_bytes(to_report_json(reviews_json(asked.reviews(), terminal).add("text", text)));
  else print(terminal, text);
  if (const auto out = arguments.value("--out"))
    write_report(*out, asked.html({terminal.language, terminal.program}));
  const auto passes = [&](const review::Review& one) {
    return one.is_safe() && !(arguments.has("--strict") && one.has_advice());
  };
  return std::ranges::all_of(asked.reviews(), passes) ? exit_code::as_stated : exit_code::not_as_stated;
}

/// Runs the whole catalogue with the user's settings, for a later `compare BEFORE AFTER`.
int store_runs(const review::Review& one, const Registry& registry, const Arguments& arguments,
               const Terminal& terminal) {
  constexpr batch::SeedRange kStoredSeeds{1, 5};
  batch::Plan plan = one.examination->prepared.plan;
  advice::Study study = advice::study_of(plan).value();
  study.are_files_safe = one.is_safe();
  plan.study = to_json(study);
  plan.seeds = seeds_of(arguments).value_or(kStoredSeeds);
  Problems problems;
  const auto prepared = batch::prepare(std::move(plan), registry, problems);
  if (!prepared) throw BadInput(std::move(problems));
  const std::string path = arguments.value("--output").value();
  const auto store = open_store(path, *prepared, arguments, terminal);
  return code_of(run_with_progress(*prepared, registry, *store, arguments, terminal, path), *store);
}

/// Throws BadInput.
void check_output(const inquiry::Input& input, const Arguments& arguments) {
  constexpr Text kNeedsOutput{"with a settings file, this flag needs -o RESULTS",
                              "con un archivo de ajustes, esta opción necesita -o RESULTADOS"},
      kSeveralReviews{
          "these files describe several primaries or hosts, but a results file holds one",
          "estos archivos describen varios primarios o máquinas, pero un archivo de resultados solo admite uno"},
      kSeveralReviewsHint{"add --primary NAME, or name the files of one host",
                          "añada --primary NOMBRE, o indique los archivos de una sola máquina"};
  const auto output = arguments.value("--output");
  for (const std::string_view flag : kOnlyWithOutput)
    if (!output && arguments.has(flag)) throw BadInput(std::string(flag), say(kNeedsOutput));
  if (!output) return;
  if (!input.settings.value().others.empty())
    throw BadInput("--output", say(kSeveralReviews), say(kSeveralReviewsHint));
  check_output_path(arguments, "--output", *output, FileKind::results);
  seeds_of(arguments);
}

int review_settings(const Arguments& arguments, const Terminal& terminal) {
  for (const std::string_view flag : kOnlyWithoutFile)
    if (arguments.has(flag))
      throw BadInput(std::string(flag), say(kReviewFlagWithoutFile),
                     say(flag == "--set" ? kReviewUseDefine : kReviewFlagWithoutFileHint));
  const Language language = terminal.language;
  const inquiry::Input input = review_input(arguments, terminal);
  const inquiry::Request request =
      read_request(input.job, typed_fields(arguments, config::Field::nodes, config::Field::exhaustive), {});
  if (lacks_size(input, request) || (arguments.has("--nodes") && arguments.has("--members")))
    throw BadInput("review", say(kReviewNeedsSize), say(kReviewNeedsSizeHint));
  if (const auto out = arguments.value("--out")) check_report_folder(arguments, *out);
  check_output(input, arguments);
  const Registry registry = registry_with(terminal.programs);
  ProgressBar bar(terminal, arguments.has("--quiet"));
  // Null unless a first result is still to be shown.
  const advice::Search* search = nullptr;
  const auto go_on = [&](std::uint64_t runs) {
    if (search != nullptr && search->first_advice()) {
      bar.keep_text(first_verdict(search->first_advice().value(), language));
      search = nullptr;
    }
    bar.show_line(format(language, kReviewProgress, runs));
    return true;
  };
  inquiry::Inquiry asked(input, request, registry, {.jobs = jobs_of(arguments), .go_on = go_on},
                         terminal.programs);
  if (asked.has_early_verdict()) search = asked.search();
  asked.finish();
  bar.clear();
  const int verdict = print_reviews(asked, arguments, terminal);
  const int stored = arguments.has("--output")
                         ? store_runs(asked.reviews().front(), registry, arguments, terminal)
                         : exit_code::as_stated;
  return stored == exit_code::as_stated ? verdict : stored;
}

int choose_settings(const Arguments& arguments, const Terminal& terminal) {
  const auto refuse = [](std::string_view flag) {
    throw BadInput(std::string(flag), say(kReviewFlagNeedsFile), say(kReviewFlagNeedsFileHint));
  };
  for (const std::string_view flag : kOnlyWithFile)
    if (arguments.has(flag) && !(flag == "--env" && arguments.has("--config"))) refuse(flag);
  if (arguments.has("--product") && !arguments.has("--system") && !arguments.has("--config"))
    refuse("--product");
  if (arguments.words().empty() && !describes_members(arguments) && !arguments.has("--print-faults"))
    throw BadInput("review", say(kReviewNeedsInput), say(kReviewNeedsInputHint));
  return recommend_settings(arguments, terminal);
}

int review_or_choose(const Arguments& arguments, const Terminal& terminal) {
  return arguments.words().empty() || results_word(arguments) ? choose_settings(arguments, terminal)
                                                              : review_settings(arguments, terminal);
}

std::vector<Flag> review_flags() {
  std::vector<Flag> flags = members_flags();
  for (const Flag& flag : advice_flags()) flags.push_back(flag);
  flags.push_back(
      {"--define",
       "-D",
       "KEY=VALUE",
       {"override a key, as a flag of the JVM does", "sustituye una clave, como una opción de la JVM"},
       true,
       FlagGroup::settings});
  flags.push_back(
      {"--harmless",
       "",
       "KEYS",
       {"these keys change no result, although netsplit does not know or model them",
        "estas claves no cambian ningún resultado, aunque netsplit no las conozca o no las modele"},
       true,
       FlagGroup::settings});
  flags.push_back({"--primary",
                   "",
                   "NAME",
                   {"the primary to review, if Sentinel monitors several. Default: all",
                    "el primario que se revisa, si Sentinel vigila varios. Por defecto, todos"},
                   false,
                   FlagGroup::settings});
  constexpr std::string_view kAsInCompare[] = {"--product", "--env",    "--strategies", "--over",   "--seeds",
                                               "--set",     "--jobs",   "--quiet",      "--output", "--force",
                                               "--renew",   "--config", "--max-events"};
  for (const Flag& flag : plan_flags())
    if (std::ranges::contains(kAsInCompare, flag.name)) flags.push_back(flag);
  const std::vector<Flag> own = {
      {"--details",
       "",
       "",
       {"print every risk with its command, and every key",
        "imprime cada riesgo con su orden, y cada clave"}},
      {"--strict",
       "",
       "",
       {"with FILE: also exit with 1 for a warning or an advised change",
        "con FILE: sale con 1 también por un aviso o un cambio aconsejado"}},
      {"--out",
       "",
       "DIR",
       {"write report.html into this folder. Without FILE, also the tables and the chart",
        "escribe report.html en esta carpeta. Sin FILE, también las tablas y el gráfico"}},
      {"--json", "", "", {"print the answer as JSON", "imprime la respuesta como JSON"}}};
  flags.append_range(own);
  for (Flag& flag : flags)
    if (std::ranges::contains(kOnlyWithoutFile, flag.name)) flag.group = FlagGroup::without_file;
  return flags;
}

}  // namespace

Command review_command() {
  Command command;
  command.word = "review";
  command.about = {"Check the settings of Akka, Pekko, Erlang or a database, or choose them.",
                   "Revisa los ajustes de Akka, Pekko, Erlang o una base de datos, o los elige."};
  command.usage = "[FILE…] --nodes N | RESULTS [flags]";
  command.more = {
      "netsplit runs a catalogue of faults on a model of your cluster. With FILE, it prints a verdict, the lines to change with their steps, and what gets better and worse (docs/guides/clusters.md). Without FILE, it compares the strategies and recommends one. RESULTS is a file of -o. FILE is an application.conf, App.config, vm.args, sys.config, patroni.yml, the output of patronictl show-config, repmgr.conf, sentinel.conf or redis.conf, a file with -D flags, or YAML that contains these. Earlier files override later ones, unless the program has an order of its own.",
      "netsplit prueba un catálogo de fallos en un modelo de su clúster. Con FILE, imprime un veredicto, las líneas que cambiar con sus pasos, y qué mejora y qué empeora (docs/guides/clusters.md). Sin FILE, compara las estrategias y recomienda una. RESULTS es un archivo de -o. FILE es un application.conf, App.config, vm.args, sys.config, patroni.yml, la salida de patronictl show-config, repmgr.conf, sentinel.conf o redis.conf, un archivo con opciones -D, o un YAML que los contenga. Los primeros archivos prevalecen sobre los siguientes, salvo que el programa tenga su propio orden."};
  command.exit = {
      "0 safe, 1 not safe or no verdict, 2 wrong input or not modelled. Without a file: 0 if it recommends a setting, otherwise 1",
      "0 seguro, 1 inseguro o sin veredicto, 2 entrada incorrecta o sin modelar. Sin archivo: 0 si recomienda un ajuste, y si no, 1"};
  command.flags = review_flags();
  command.common_flags = {"--nodes",    "--members",  "--system",        "--zones",    "--lease",
                          "--sharding", "--failover", "--longest-pause", "--may-lose", "--details",
                          "--strict",   "--out",      "--output",        "--json"};
  command.examples = {
      {"review docs/examples/night/application.conf --nodes 3",
       {"check the file of an invented cluster", "revisa el archivo de un clúster inventado"}},
      {"review --nodes 3 --zones 3",
       {"choose a strategy for Akka or Pekko", "elige una estrategia para Akka o Pekko"}},
      {"review --system redis --nodes 3 --may-lose 15s",
       {"choose the settings of Redis and Sentinel", "elige los ajustes de Redis y Sentinel"}}};
  command.most_words = kAnyNumber;
  command.act = review_or_choose;
  return command;
}

}  // namespace netsplit::cli
