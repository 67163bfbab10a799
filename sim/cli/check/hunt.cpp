// netsplit hunt FILE --break N: looks for a run that breaks an expectation, and reduces its scenario.

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/check/hunt_order.hpp"
#include "sim/cli/check/hunt_sentences.hpp"
#include "sim/cli/describe/field_words.hpp"
#include "sim/cli/run/run_files.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/hunt/finding.hpp"
#include "sim/hunt/search.hpp"
#include "sim/hunt/storm.hpp"
#include "sim/hunt/vary.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/file_kind.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit::cli {
namespace {

/// So many seeds tell whether a seed changes anything.
constexpr std::uint64_t kRunsAtFirst = 16;
/// The budget of a reduction. A run of a program takes about a hundred times as long as one in C++.
constexpr std::uint64_t kMostTrialsOfPrograms = 1000;

class Hunt {
 public:
  Hunt(const HuntOrder& order, const hunt::Quarry& quarry, const Registry& registry, const Terminal& terminal)
      : order_(order),
        quarry_(quarry),
        registry_(registry),
        terminal_(terminal),
        trials_(quarry.file, registry, order.limits),
        bar_(terminal, order.quiet),
        out_(terminal.colour) {
    if (!order.kinds.empty())
      variation_.emplace(quarry, trials_.blueprint({quarry.tree, quarry.seed}), order.kinds);
    if (!order.storm) return;
    trials_.allow_idle_faults();
    storm_.emplace(quarry, trials_, *order.storm);
  }

  int go() {
    search();
    if (!search_.found) return nothing_found();
    const hunt::Shrunk shrunk = shrink();
    const hunt::Finding finding = make_finding(quarry_, shrunk, registry_, order_.limits);
    const int signal = Interrupts::signal();
    bar_.clear();
    write_file(order_.output, stamped_scenario(finding.text));
    if (!order_.diagram.empty()) {
      Explainer explainer(finding.blueprint);
      explainer.play();
      write_diagram(order_.diagram, explainer,
                    sequence::usual_focus(explainer, finding.report.expected.size()), terminal_.language);
    }
    if (order_.output != "-" && order_.diagram != "-") tell(shrunk, finding);
    if (signal != 0)
      complain(terminal_,
               in(search_.interrupted ? sentence::hunt_stopped_found : sentence::hunt_stopped_shrinking));
    return signal != 0 ? exit_code::interrupted(signal) : exit_code::as_stated;
  }

 private:
  template <class... A>
  std::string in(const Text& sentence, const A&... arguments) const {
    return format(terminal_.language, sentence, arguments...);
  }
  static std::string count(std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); }
  std::string time(Duration d) const { return duration_text(d, terminal_.language); }
  std::string claim() const {
    if (!quarry_.numbers.empty()) return in(sentence::hunt_several, count(quarry_.numbers.size()));
    const std::string& text = quarry_.says.empty() ? quarry_.claim : quarry_.says.in(terminal_.language);
    return terminal_.language == Language::spanish ? "«" + text + "»" : "“" + text + "”";
  }

  std::optional<hunt::Candidate> candidate(std::uint64_t number) const {
    const std::uint64_t seed = seed_of(number);
    hunt::Candidate drawn = variation_ ? variation_->draw(seed) : hunt::Candidate{quarry_.tree, seed};
    if (storm_) storm_->add_to(drawn, number);
    return drawn;
  }
  std::uint64_t seed_of(std::uint64_t number) const { return order_.first_seed + number - 1; }
  bool varies() const { return variation_ || storm_; }

  /// If the hunt was for several expectations, it goes on with the one that this run breaks first.
  hunt::Candidate narrowed(hunt::Candidate found) {
    if (quarry_.numbers.empty()) return found;
    // A run with rounds has only some of the expectations.
    const Json& broken = found.tree.find("expect")->items()[trials_.run_apart(found).expectation];
    const std::vector<Json>& all = quarry_.tree.find("expect")->items();
    const std::string number = fmt::to_string(
        quarry_.numbers[static_cast<std::size_t>(std::ranges::find(all, broken) - all.begin())]);
    Problems problems;
    quarry_ = hunt::read_quarry(*order_.root, quarry_.file, number, order_.overrides, registry_,
                                order_.limits, problems)
                  .value();
    found.tree.add("expect", *quarry_.tree.find("expect"));
    return found;
  }

  bool goes_on() {
    if (Interrupts::signal() == 0) return true;
    if (!finishing_ && !order_.quiet) {
      bar_.clear();
      complain(terminal_, in(sentence::hunt_finishing));
    }
    finishing_ = true;
    return false;
  }

  void search_numbers(std::uint64_t first, std::uint64_t last) {
    const hunt::Tally before = search_.tally;
    hunt::SearchOptions options;
    options.first = first;
    options.last = last;
    options.jobs = order_.jobs;
    options.go_on = [&](const hunt::Tally& tally) {
      const std::uint64_t done = before.runs + tally.runs;
      bar_.show({done, order_.runs, done});
      return goes_on();
    };
    search_ = hunt::search([this](std::uint64_t n) { return candidate(n); }, trials_, options);
    search_.tally = sum(before, search_.tally);
  }

  static hunt::Tally sum(const hunt::Tally& a, hunt::Tally b) {
    b.runs += a.runs;
    b.held += a.held;
    b.not_reached += a.not_reached;
    b.not_made += a.not_made;
    b.too_long += a.too_long;
    b.check_failed += a.check_failed;
    b.no_memory += a.no_memory;
    if (a.first_failed != 0) b.first_failed = a.first_failed, b.failure = a.failure;
    b.all_alike =
        a.all_alike && b.all_alike && (!a.fingerprint || !b.fingerprint || a.fingerprint == b.fingerprint);
    return b;
  }

  /// Searches seed by seed; a few are enough for a scenario that draws nothing.
  void search() {
    std::uint64_t look = varies() ? order_.runs : std::min(order_.runs, kRunsAtFirst);
    search_numbers(1, look);
    searched_in_ = bar_.seconds();
    one_run_ =
        !varies() && look > 1 && search_.tally.all_alike && search_.tally.fingerprint && !search_.found;
    if (search_.found || search_.interrupted || one_run_ || look == order_.runs) return;
    // Other seeds do not repair a scenario with a mistake.
    constexpr std::uint64_t kMostUntested = 200;
    if (search_.tally.not_reached == look && kMostUntested < order_.runs) {
      search_numbers(look + 1, kMostUntested);
      searched_in_ = bar_.seconds();
      if (search_.found || search_.interrupted || search_.tally.not_reached == kMostUntested) return;
      look = kMostUntested;
    }
    search_numbers(look + 1, order_.runs);
    searched_in_ = bar_.seconds();
  }

  hunt::Shrunk shrink() {
    hunt::ShrinkOptions options;
    if (!registry_.programs().empty()) options.most_trials = kMostTrialsOfPrograms;
    options.go_on = [&](std::uint64_t trials) {
      bar_.show_line(
          in(sentence::hunt_shrinking, count(*search_.found), count(trials), count(options.most_trials)));
      return goes_on();
    };
    hunt::Candidate found = narrowed(*candidate(*search_.found));
    return hunt::shrink(quarry_, std::move(found), trials_, options);
  }

  std::string cores() const { return in(sentence::cores, order_.jobs); }
  std::string took(double seconds) const {
    return time(std::chrono::milliseconds{static_cast<std::int64_t>(seconds * 1e3)});
  }
  std::string rate() const {
    return number_text(static_cast<double>(search_.tally.runs) / std::max(searched_in_, 1e-3), 3,
                       terminal_.language);
  }

  /// A sentence in lines of at most kPageWidth; those after the first stand a little further in.
  void lines(const std::string& text, std::size_t indent = 0, Ink ink = Ink::plain) {
    std::size_t at = indent;
    for (const std::string& line : lines_within(text, kPageWidth - indent - 2)) {
      out_.line(std::string(at, ' ') + line, ink);
      at = indent + 2;
    }
  }

  std::string size(const hunt::Size& size) const {
    return in(sentence::hunt_size, count(size.faults), count(size.nodes), time(size.length));
  }

  void tell(const hunt::Shrunk& shrunk, const hunt::Finding& finding) {
    lines(in(sentence::hunt_found, claim(), count(*search_.found)), 0, Ink::bold);
    lines(in(sentence::hunt_reduced, size(shrunk.to)));
    events(finding);
    if (shrunk.by_itself) lines(in(sentence::hunt_by_itself), 2);
    if (shrunk.has_spent_budget) lines(in(sentence::hunt_budget));
    lines(in(sentence::hunt_took, count(shrunk.trials), took(bar_.seconds()), cores()));
    lines(in(sentence::hunt_saved, printable(order_.output), hex_groups(finding.report.fingerprint)));
    out_.line(in(sentence::hunt_next, fmt::format("{} run {}{}", terminal_.program, shell_file(order_.output),
                                                  terminal_.language_flag)));
    print(terminal_, out_.text());
    tell_failed();
  }

  /// The faults and the events that led to the violation, in the order of time.
  void events(const hunt::Finding& finding) {
    const Language language = terminal_.language;
    std::multimap<SimTime, std::string> all;
    for (const RunReport::Happening& h : finding.report.happened)
      if (h.is_fault()) all.emplace(h.time, h.whole.in(language));
    for (const WhyStep& step : finding.events) {
      const auto is_same = [&](const auto& line) { return line.second == step.event.in(language); };
      if (std::none_of(all.begin(), all.end(), is_same)) all.emplace(step.time, step.event.in(language));
    }
    all.emplace(finding.report.expected.front().judgement.decided.value_or(finding.report.ended),
                in(sentence::hunt_violated) +
                    (finding.state.empty() ? "" : in(kBecauseJoint) + finding.state.in(language)));
    constexpr std::size_t kTimeWidth = 9;
    for (const auto& [when, text] : all)
      out_.wrapped(pad_left(seconds_text(when - kStart, language), kTimeWidth) + "  " + text, kTimeWidth + 2);
  }

  int nothing_found() {
    const int signal = Interrupts::signal();
    const hunt::Tally& tally = search_.tally;
    bar_.clear();
    if (search_.interrupted) {
      complain(terminal_, in(sentence::hunt_stopped, count(tally.runs), count(order_.runs)));
    } else {
      lines((tally.held == tally.runs ? in(sentence::hunt_not_found, claim(), count(tally.runs))
                                      : in(sentence::hunt_outcomes, claim(), count(tally.held),
                                           count(tally.runs), count(tally.not_reached)) +
                                            not_made()),
            0, Ink::bold);
      lines(in(sentence::hunt_searched, count(tally.runs), took(searched_in_), cores(), rate()));
      tell_what_was_varied();
      print(terminal_, out_.text());
    }
    tell_failed();
    if (signal != 0) return exit_code::interrupted(signal);
    if (tally.check_failed != 0) return exit_code::check_failed;
    if (tally.held == 0 && tally.not_reached != 0) {
      constexpr Text kNothingTested{
          "No run tested the expectation, so the hunt shows nothing. `run` gives the reason.",
          "Ninguna ejecución probó la expectativa, así que la búsqueda no demuestra nada. `run` da el motivo."};
      complain(terminal_, in(kNothingTested));
      return exit_code::bad_input;
    }
    return tally.no_memory != 0 ? exit_code::bad_input : exit_code::not_as_stated;
  }

  std::string not_made() const {
    const std::uint64_t unmade = search_.tally.not_made + search_.tally.too_long;
    return unmade == 0 ? "" : in(sentence::hunt_outcomes_not_made, count(unmade));
  }

  void tell_what_was_varied() {
    if (!varies()) {
      if (search_.tally.runs > 1)
        lines(one_run_ ? in(sentence::hunt_one_run, count(search_.tally.runs))
                       : in(sentence::hunt_only_seeds));
      return out_.line(in(sentence::hunt_try_faults));
    }
    if (storm_) {
      const hunt::Tally& tally = search_.tally;
      for (const UserText& line : storm_->summary(tally.runs, order_.first_seed))
        lines(line.in(terminal_.language));
      lines(in(sentence::hunt_effective, count(tally.effective_faults), count(tally.faults)));
      if (5 * tally.effective_faults < tally.faults) lines(in(sentence::hunt_idle_faults), 0, Ink::bold);
    }
    if (!variation_) return;
    std::string kinds;
    for (const hunt::Kind kind : order_.kinds)
      kinds += (kinds.empty() ? "" : ", ") + std::string(hunt::word_of(kind));
    lines(in(sentence::hunt_varied, kinds, time(quarry_.bounds.earliest), time(quarry_.bounds.latest)));
    if (!storm_) lines(in(sentence::hunt_try_storm));
  }

  void tell_failed() const {
    const hunt::Tally& tally = search_.tally;
    if (tally.no_memory != 0)
      complain(terminal_, in(sentence::hunt_no_memory, count(tally.no_memory), count(tally.runs)));
    if (tally.check_failed == 0) return;
    const std::string told = in(sentence::hunt_check_failed, count(tally.check_failed), count(tally.runs),
                                count(tally.first_failed), printable(tally.failure.in(terminal_.language)));
    const std::string again = way_to(tally.first_failed);
    complain(terminal_, again.empty() ? told : told + "\n" + again_line(terminal_, again));
  }

  /// The command that runs that number. What was drawn for it is written, if its place is free.
  std::string way_to(std::uint64_t number) const {
    if (!varies())
      return order_.input == "-" ? ""
                                 : replay_line(terminal_, order_.input, order_.overrides, seed_of(number));
    if (search_.found || order_.output == "-") return "";
    const auto drawn = candidate(number);
    if (!drawn) return "";
    Json tree = drawn->tree;
    hunt::drop(tree, "seed");
    tree.add("seed", drawn->seed);
    write_file(order_.output, stamped_scenario(to_pretty_json(tree) + "\n"));
    return fmt::format("{} run {}", terminal_.program, shell_word(order_.output));
  }

  const HuntOrder& order_;
  hunt::Quarry quarry_;
  const Registry& registry_;
  const Terminal& terminal_;
  hunt::Trials trials_;
  std::optional<hunt::Variation> variation_;
  std::optional<hunt::Storm> storm_;
  const Interrupts interrupts_;
  ProgressBar bar_;
  TextPage out_;
  hunt::Search search_;
  double searched_in_ = 0;
  bool one_run_ = false, finishing_ = false;
};

int act(const Arguments& arguments, const Terminal& terminal) {
  const Registry registry = registry_with(terminal.programs);
  Problems problems;
  HuntOrder order = read_hunt_order(arguments, problems);
  const hunt::Quarry quarry = quarry_of(arguments, order, registry, terminal, problems);
  return Hunt(order, quarry, registry, terminal).go();
}

std::vector<Flag> flags() {
  std::vector<Flag> flags = {
      {"--break",
       "",
       "N|CONDITION",
       {"the expectation to break: its number or name in the file, all, invariants, or a new one (\"never two-clusters\")",
        "la expectativa que se ha de incumplir: su número o nombre en el archivo, all, invariants o una nueva (\"never "
        "two-clusters\")"}},
      {"--vary",
       "",
       "KINDS",
       {"draw other sides, nodes and times for the faults, and add new faults: split, pause, crash. storm adds many short faults; wide-storm also adds resets and new names. series, quick-rounds and slow-rounds select kinds of storms. commands lets rounds repeat the file's commands",
        "sortea otros lados, nodos y tiempos para los fallos, y añade fallos nuevos: split, pause, crash. storm añade muchos fallos breves; wide-storm añade además resets y cambios de nombre. series, quick-rounds y slow-rounds eligen tipos de tormenta. Con commands, las rondas pueden repetir las órdenes del archivo"}},
      {"--seed", "", "N", {"draw other runs. Default: 1", "sortea otras ejecuciones. Por defecto, 1"}},
      {"--runs",
       "",
       "N",
       {"run at most N times. Default: 10 000", "como mucho N ejecuciones. Por defecto, 10 000"}},
      diagram_flag(),
      {"--output",
       "-o",
       "FILE",
       {"write the reduced scenario to FILE (- is standard output). Default: SCENARIO.hunt.json in this "
        "folder, which is not overwritten",
        "escribe el escenario reducido en FILE (- es la salida estándar). Por defecto, "
        "ESCENARIO.hunt.json en esta carpeta, que no se sobrescribe"}},
      {"--jobs",
       "-j",
       "N",
       {"run N processes at a time. Default: one per core",
        "ejecuta N procesos a la vez. Por defecto, uno por núcleo"}},
      {"--quiet", "-q", "", {"show no progress", "no muestra el progreso"}}};
  for (const Flag& flag : scenario_flags())
    if (flag.name != "--seed") flags.push_back(flag);
  return flags;
}

}  // namespace

Command hunt_command() {
  Command command;
  command.word = "hunt";
  command.about = {"Find a run that breaks an expectation, and reduce it to a small scenario.",
                   "Halla una ejecución que incumple una expectativa y la reduce a un escenario pequeño."};
  command.usage = "FILE --break N|CONDITION [flags]";
  command.more = {
      "Each run has its own seed and, with --vary, its own random faults. The result is always the failing run "
      "with the lowest number, however many processes search. netsplit then removes faults, nodes and "
      "time as long as the expectation still fails, and writes the reduced scenario. Exit code: 0 if a "
      "run was found, 1 if not, 2 if the scenario tests nothing. docs/guides/hunt.md explains the method.",
      "Cada ejecución tiene su propia semilla y, con --vary, sus propios fallos aleatorios. El resultado es "
      "siempre la ejecución fallida de menor número, sea cual sea el número de procesos. Después "
      "netsplit quita fallos, nodos y tiempo mientras la expectativa siga incumpliéndose, y escribe el "
      "escenario reducido. Código de salida: 0 si halló una ejecución, 1 si no, 2 si el escenario no prueba nada. docs/guides/hunt.md explica "
      "el método."};
  command.flags = flags();
  command.examples = {
      {"hunt scenarios/arena/2-2.json --set strategy=auto-down --break 1 --vary split",
       {"find the smallest partition that makes two clusters",
        "hallar la menor partición que forma dos clústeres"}},
      {"hunt scenarios/netsplits/bridge.json --break \"finally writes.acknowledged-lost == 0\" --vary "
       "split,pause -o lost.json",
       {"find partitions and pauses that lose a write",
        "hallar particiones y pausas que pierden una escritura"}}};
  command.least_words = command.most_words = 1;
  command.act = act;
  return command;
}

}  // namespace netsplit::cli
