#include "sim/cli/shell/scenario_flags.hpp"

#include <chrono>
#include <limits>

#include "sim/base/display.hpp"
#include "sim/base/pace.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/clusters/config/system_keys.hpp"
#include "sim/run/process/crash_message.hpp"
#include "sim/run/run_briefly.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kRunProgress{"{0} of {1}, {2}, {3} events/s, {4} to go",
                            "{0} de {1}, {2}, {3} eventos/s, faltan {4}"};
constexpr Text kTryingProgress{"trying it without each fault: {0}, {1} to go",
                               "probando sin cada fallo: {0}, faltan {1}"};
constexpr Text kRunAgain{"again: {}", "otra vez: {}"};

using Clock = std::chrono::steady_clock;

/// A line on a terminal's standard error that comes after half a second, or as soon as it is seen that a run
/// will take long, and goes at the end.
class Progress {
 public:
  explicit Progress(const Terminal& terminal) : terminal_(terminal), wanted_(terminal.progress) {}
  ~Progress() {
    if (shown_) fmt::print(stderr, "\r\x1b[K");
  }
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  void show(const Simulation& simulation) {
    const double share = static_cast<double>(ns(simulation.now())) /
                         static_cast<double>(std::max<std::int64_t>(ns(simulation.blueprint().end()), 1));
    if (!is_due(share)) return;
    const double rate = static_cast<double>(simulation.counters().events) / seconds();
    const Language language = terminal_.language;
    print_line(format(language, kRunProgress, duration_text(simulation.now().time_since_epoch(), language),
                      duration_text(simulation.blueprint().scenario.length, language),
                      percent_text(share, language), number_text(rate, 2, language), to_go(share)));
  }

  void show_reruns(double share) {
    if (!is_due(share)) return;
    print_line(
        format(terminal_.language, kTryingProgress, percent_text(share, terminal_.language), to_go(share)));
  }

 private:
  bool is_due(double share) {
    if (!wanted_) return false;
    const auto now = Clock::now();
    const std::chrono::duration<double> since_shown = now - last_;
    if (shown_ ? since_shown.count() < 0.1 : !takes_long(since_shown.count(), share)) return false;
    last_ = now;
    shown_ = true;
    return true;
  }

  double seconds() const { return std::chrono::duration<double>(last_ - begin_).count(); }

  std::string to_go(double share) const {
    if (share <= 0) return "?";
    return duration_text(std::chrono::seconds{static_cast<std::int64_t>(seconds_to_go(seconds(), share))},
                         terminal_.language);
  }

  void print_line(std::string line) const {
    if (terminal_.ascii) line = to_ascii(line);
    fmt::print(stderr, "\r{}\x1b[K", line);
    std::fflush(stderr);
  }

  const Terminal& terminal_;
  bool wanted_, shown_ = false;
  Clock::time_point begin_ = Clock::now(), last_ = begin_;
};

}  // namespace

std::vector<Flag> scenario_flags() {
  std::vector<Flag> flags = {
      {"--seed",
       "",
       "N",
       {"use other random numbers. Default: the file's seed",
        "otros números aleatorios. Por defecto, los del archivo"}},
      {"--set",
       "",
       "NAME=VALUE",
       {"change a setting; repeat the flag to change several. NAME is a param of the file (size=1MB), a protocol's "
        "parameter (heartbeat.timeout=5s, or of one group: member/heartbeat.timeout=5s), or a place in the file "
        "(/network/loss=1%)",
        "cambia un ajuste; se puede repetir. NAME es un param del archivo (size=1MB), un parámetro de un protocolo "
        "(heartbeat.timeout=5s, o de un grupo: member/heartbeat.timeout=5s) o un lugar del archivo "
        "(/network/loss=1%)"},
       true},
      {"--variant", "", "NAME", {"run this variant of the scenario", "ejecuta esta variante del escenario"}},
      {"--max-events",
       "",
       "N",
       {"stop after N events. Default: 500 000 000", "se detiene tras N eventos. Por defecto, 500 000 000"}},
      kProgramFlag,
  };
  for (Flag& flag : flags) flag.group = FlagGroup::run;
  return flags;
}

std::vector<Flag> config_flags() {
  return {
      {"--config",
       "",
       "FILE",
       {"use an application.conf or vm.args (repeatable)", "usa un application.conf o vm.args (repetible)"},
       true},
      {"--product",
       "",
       "NAME",
       {"the version that you run: akka-2.5, otp-24, patroni-3.0",
        "la versión que usa: akka-2.5, otp-24, patroni-3.0"}},
      {"--env",
       "",
       "NAME=VALUE",
       {"a variable in the settings of Akka, Pekko or Erlang (repeatable)",
        "una variable de los ajustes de Akka, Pekko o Erlang (repetible)"},
       true}};
}

std::vector<Flag> terminal_flags() {
  return {
      {"--lang",
       "",
       "en|es",
       {"language of the output. Default: from LANG", "idioma de la salida. Por defecto, el de LANG"}},
      {"--color",
       "",
       "WHEN",
       {"colours: auto (default), always or never", "colores: auto (por defecto), always o never"}},
      {"--ascii", "", "", {"print only ASCII characters", "imprime solo caracteres ASCII"}},
  };
}

Overrides overrides_of(const Arguments& arguments) {
  Overrides overrides;
  if (const auto seed = arguments.value("--seed"))
    overrides.seed = whole_number("--seed", *seed, std::numeric_limits<std::int64_t>::max());
  for (const std::string& set : arguments.values("--set")) overrides.sets.push_back(with_parameter_name(set));
  overrides.variant = arguments.value("--variant").value_or("");
  return overrides;
}

RunLimits limits_of(const Arguments& arguments) {
  RunLimits limits;
  if (const auto most = arguments.value("--max-events"))
    limits.max_events = whole_number("--max-events", *most, std::numeric_limits<std::int64_t>::max());
  return limits;
}

std::vector<std::string> given_overrides(const Overrides& overrides) {
  std::vector<std::string> words;
  if (overrides.seed) words.insert(words.end(), {"--seed", fmt::to_string(*overrides.seed)});
  for (const std::string& set : overrides.sets) words.insert(words.end(), {"--set", set});
  return words;
}

std::shared_ptr<const Blueprint> load(const ScenarioFile& file, const Overrides& overrides,
                                      const RunLimits& limits, const Terminal& terminal, Problems& warnings) {
  auto blueprint = file.blueprint(registry_with(terminal.programs), overrides, limits, warnings);
  if (!blueprint) throw BadInput(std::move(warnings));
  return blueprint;
}

std::shared_ptr<const Blueprint> load(const ScenarioFile& file, const Overrides& overrides,
                                      const RunLimits& limits, const Terminal& terminal) {
  Problems warnings;
  auto blueprint = load(file, overrides, limits, terminal, warnings);
  if (!warnings.empty()) complain(terminal, warnings);
  return blueprint;
}

std::shared_ptr<const Blueprint> load(const std::string& path, const Overrides& overrides,
                                      const RunLimits& limits, const Terminal& terminal) {
  return load(scenario_file(path), overrides, limits, terminal);
}

std::string replay_line(const Terminal& terminal, const std::string& file, const Overrides& overrides,
                        std::uint64_t seed) {
  return netsplit::replay_line(terminal.program, scenario_word(file), overrides, seed);
}

std::string again_line(const Terminal& terminal, const std::string& replay) {
  return format(terminal.language, kRunAgain, replay);
}

std::string run_failure_text(const RunFailure& failure, const Terminal& terminal, const std::string& replay) {
  return failure_text(failure, terminal.language) + "\n" + again_line(terminal, replay);
}

int run_to_end(Simulation& simulation, const Terminal& terminal) {
  const Interrupts interrupts;
  Progress progress(terminal);
  try {
    constexpr std::uint64_t kSlice = 50'000;  // events between two looks at the clock and at Ctrl-C, at most
    while (Interrupts::signal() == 0 &&
           run_briefly(simulation, kSlice, simulation.blueprint().end()) == Simulation::State::running)
      progress.show(simulation);
    if (simulation.state() != Simulation::State::finished) simulation.finish();
  } catch (const RunFailed&) {
    throw;
  } catch (const CheckFailed& error) {
    throw RunFailed(locate_failure(simulation, error));
  }
  return simulation.state() == Simulation::State::running ? Interrupts::signal() : 0;
}

int run_to_end(Explainer& explainer, const Terminal& terminal) {
  const Interrupts interrupts;
  Progress progress(terminal);
  try {
    const bool is_over = explainer.play([&](const WorkProgress&) {
      progress.show(explainer.simulation());
      return Interrupts::signal() == 0;
    });
    explainer.stop();
    return is_over ? 0 : Interrupts::signal();
  } catch (const RunFailed&) {
    throw;
  } catch (const CheckFailed& error) {
    throw RunFailed(locate_failure(explainer.simulation(), error));
  }
}

int repeat_runs(const Terminal& terminal, const std::function<void(const KeepGoing&)>& work) {
  std::optional<Interrupts> interrupts;
  Progress progress(terminal);
  work([&](const WorkProgress& done) {
    // Until the work can pause, a signal must end the program.
    if (!interrupts) interrupts.emplace();
    progress.show_reruns(done.share);
    return Interrupts::signal() == 0;
  });
  return interrupts ? Interrupts::signal() : 0;
}

}  // namespace netsplit::cli
