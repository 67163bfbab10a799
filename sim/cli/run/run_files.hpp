#pragma once
// The files that a run writes besides its report: the trace, the picture, and exports for other programs.

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/cli/shell/command.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/run/simulation.hpp"
#include "sim/sequence/sequence.hpp"
#include "sim/story/run_export.hpp"
#include "sim/trace/json_lines.hpp"
#include "sim/trace/observers.hpp"
#include "sim/trace/svg.hpp"
#include "sim/words/fault_text.hpp"

namespace netsplit::cli {

/// The flags that name these files or select their contents.
std::vector<Flag> run_file_flags();

/// --answers and --name: the file with a student's predictions.
std::vector<Flag> answer_file_flags();

Flag diagram_flag();
/// Repeats the run, and writes its sequence diagram. Throws OutputError.
void write_diagram(const std::string& path, const Explainer& explainer, const sequence::Focus& focus,
                   Language language);

/// Display names for a picture: faults appear with their titles.
class PictureNames final : public BlueprintNames {
 public:
  PictureNames(std::shared_ptr<const Blueprint> blueprint, Language language)
      : BlueprintNames(std::move(blueprint)), language_(language) {}
  std::string fault(FaultId fault) const override { return fault_title(fault, blueprint()).in(language_); }

 private:
  Language language_;
};

/// Opens all files before the run, so that a bad path is reported early.
class RunFiles {
 public:
  /// The simulation must outlive it. Throws BadInput and OutputError.
  RunFiles(const Arguments& arguments, const Simulation& simulation, Language language);
  RunFiles(const RunFiles&) = delete;
  RunFiles& operator=(const RunFiles&) = delete;

  /// The observers to attach to the simulation. The caller may add more.
  Observers& observers() { return observers_; }
  /// Finishes the files and moves them to their final paths. Throws OutputError.
  void close();
  /// The period of --window, or else the usual focus.
  sequence::Focus diagram_focus(const Explainer& explainer) const;
  /// Whether --window was given and nothing happened in that period.
  bool is_window_empty() const { return watch_ && !watch_->has_seen; }

 private:
  struct Watch final : Observer {
    explicit Watch(TimeWindow w) : window(w) {}
    void on(const Record& record) override { has_seen = has_seen || window.has(record.time); }
    TimeWindow window;
    bool has_seen = false;
  };
  void open_trace(const Arguments& arguments, std::optional<TimeWindow> window);
  void open_picture(const Arguments& arguments, Language language, std::optional<TimeWindow> window);

  const Simulation& simulation_;
  BlueprintNames names_;
  PictureNames picture_names_;
  Observers observers_;
  std::optional<Watch> watch_;
  sequence::Excerpt excerpt_;
  std::optional<OutputFile> trace_file_;
  std::optional<JsonLines> trace_;
  std::optional<SpaceTime> picture_;
  std::string svg_path_;
  std::vector<std::unique_ptr<RunExport>> exports_;
};

}  // namespace netsplit::cli
