// netsplit batch status: how far the parts of a batch have come, and when they end.

#include <algorithm>
#include <chrono>
#include <cmath>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/part.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/batch/batch_part.hpp"
#include "sim/cli/shell/sentences.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kStatusUsage{"batch status PART…", "batch status PARTE…"};
constexpr Text kStatusOtherPlan{"the plan of this file differs from that of {}",
                                "el plan de este archivo es distinto del de {}"};
constexpr Text kStatusFile{"{0}  {1} of {2} {2:run|runs}", "{0}  {1} de {2} {2:ejecución|ejecuciones}"};
constexpr Text kStatusBroken{", {0} crashed", ", {0} {0:abortó|abortaron}"};
constexpr Text kStatusAtWork{", {0} per second, {1} left", ", {0} por segundo, faltan {1}"};
constexpr Text kStatusStill{", no new run for {}", ", sin ejecuciones nuevas desde hace {}"};
constexpr Text kStatusPlan{"{0}  a plan of {1} {1:run|runs}, not started",
                           "{0}  un plan de {1} {1:ejecución|ejecuciones}, sin empezar"};
constexpr Text kStatusAbsent{"{}  not started", "{}  sin empezar"};
constexpr Text kStatusNotBegun{"{0:Part|Parts} {1} of {2}: no results file\n",
                               "{0:Parte|Partes} {1} de {2}: sin archivo de resultados\n"};
constexpr Text kStatusAll{"{0} of {1} {1:run|runs} done",
                          "{0} de {1} {1:ejecución hecha|ejecuciones hechas}"};
constexpr Text kStatusNotAsStated{", {} not as expected", ", {} no según lo previsto"};
constexpr Text kStatusLeft{", {} left", ", faltan {}"};

/// A part writes twice a second, or after each run where one takes longer: then it has so many times as long.
constexpr double kPatientRuns = 20, kPatience = 60;  // runs; seconds

struct FileStatus {
  std::string path;
  batch::PartProgress progress;
  /// Since something was written to it. Unit: seconds.
  double age = 0;

  bool is_done() const { return progress.done >= progress.total(); }
  /// Nothing has run in it: others run its parts.
  bool is_plan() const { return !progress.part && progress.done == 0; }
  /// Runs a second; 0 if nobody is at work.
  double rate() const {
    if (is_done() || progress.made == 0 || progress.seconds <= 0) return 0;
    const double rate = static_cast<double>(progress.made) / progress.seconds;
    return age > std::max(kPatience, kPatientRuns / rate) ? 0 : rate;
  }
  double left() const { return static_cast<double>(progress.total() - progress.done) / rate(); }
};

std::string counted(std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); }

std::string time_text(double seconds, Language language) {
  return duration_text(std::chrono::seconds{std::llround(seconds)}, language);
}

double age_of(const std::string& path) {
  namespace fs = std::filesystem;
  fs::file_time_type last = fs::last_write_time(path);
  std::error_code none;
  if (const auto log = fs::last_write_time(path + "-wal", none); !none) last = std::max(last, log);
  return std::max(0.0, std::chrono::duration<double>(fs::file_time_type::clock::now() - last).count());
}

std::string line_of(const FileStatus& file, Language language) {
  const batch::PartProgress& progress = file.progress;
  if (file.is_plan())
    return format(language, kStatusPlan, printable(file.path), counted(progress.rows)) + "\n";
  std::string line =
      format(language, kStatusFile, printable(file.path), counted(progress.done), counted(progress.total()));
  if (progress.broken > 0) line += format(language, kStatusBroken, progress.broken);
  if (file.rate() > 0)
    line += format(language, kStatusAtWork, number_text(file.rate(), 3, language),
                   time_text(file.left(), language));
  else if (!file.is_done()) line += format(language, kStatusStill, time_text(file.age, language));
  return line + "\n";
}

/// The runs that are there, each counted once however many files have it.
struct Together {
  std::uint64_t rows = 0, done = 0, broken = 0, not_as_stated = 0;
  bool is_done() const { return done >= rows; }
};

/// Whether two files may have the same run: only different parts of as many cannot.
bool may_overlap(const std::vector<FileStatus>& files) {
  std::set<std::uint64_t> divisions, numbers;
  for (const FileStatus& file : files) {
    if (file.is_plan()) continue;
    const batch::Part part = file.progress.part.value_or(batch::Part{});
    divisions.insert(part.of);
    if (!numbers.insert(part.number).second || divisions.size() > 1) return true;
  }
  return false;
}

Together together(const std::vector<FileStatus>& files) {
  Together all;
  all.rows = files.front().progress.rows;
  if (!may_overlap(files)) {
    for (const FileStatus& file : files) {
      all.done += file.progress.done;
      all.broken += file.progress.broken;
      all.not_as_stated += file.progress.not_as_stated;
    }
    return all;
  }
  std::vector<batch::RowState> rows(all.rows, batch::RowState::missing);
  for (const FileStatus& file : files) batch::add_states(file.path, rows);
  const auto count = [&](batch::RowState state) {
    return static_cast<std::uint64_t>(std::count(rows.begin(), rows.end(), state));
  };
  all.done = all.rows - count(batch::RowState::missing);
  all.broken = count(batch::RowState::broken);
  all.not_as_stated = count(batch::RowState::not_as_stated);
  return all;
}

/// Into how many parts most of the files divide the plan; 0 if one of them is for all of it.
std::uint64_t parts_of(const std::vector<FileStatus>& files) {
  std::map<std::uint64_t, std::size_t> divisions;
  for (const FileStatus& file : files) {
    if (file.is_plan()) continue;
    if (!file.progress.part) return 0;
    ++divisions[file.progress.part->of];
  }
  const auto most = std::max_element(divisions.begin(), divisions.end(),
                                     [](const auto& a, const auto& b) { return a.second < b.second; });
  return most == divisions.end() ? 0 : most->first;
}

/// The parts that no file holds.
std::string not_begun(const std::vector<FileStatus>& files, Language language) {
  const std::uint64_t parts = parts_of(files);
  std::set<std::uint64_t> begun;
  for (const FileStatus& file : files)
    if (file.progress.part && file.progress.part->of == parts) begun.insert(file.progress.part->number);
  std::vector<std::uint64_t> missing;
  // Parts beyond the last run have none.
  for (std::uint64_t number = 0; number < std::min(parts, files.front().progress.rows); ++number)
    if (!begun.contains(number)) missing.push_back(number);
  if (missing.empty()) return "";
  return format(language, kStatusNotBegun, missing.size(), ranges_text(missing), parts);
}

/// All parts together. The last one to end decides, or what nobody has begun.
std::string closing(const std::vector<FileStatus>& files, const Together& all, Language language) {
  double rate = 0, longest = 0, age = -1;
  for (const FileStatus& file : files) {
    if (!file.is_done() && !file.is_plan() && (age < 0 || file.age < age)) age = file.age;
    if (file.rate() == 0) continue;
    rate += file.rate();
    longest = std::max(longest, file.left());
  }
  std::string line = format(language, kStatusAll, counted(all.done), counted(all.rows));
  if (all.broken > 0) line += format(language, kStatusBroken, all.broken);
  if (all.not_as_stated > 0) line += format(language, kStatusNotAsStated, counted(all.not_as_stated));
  if (all.is_done()) return line + "\n";
  if (rate > 0) {
    const double left = std::max(longest, static_cast<double>(all.rows - all.done) / rate);
    line += format(language, kStatusLeft, time_text(left, language));
  } else if (age >= 0) {
    line += format(language, kStatusStill, time_text(age, language));
  }
  return line + "\n";
}

}  // namespace

int show_status(const Arguments& arguments, const Terminal& terminal) {
  check_only_flags(arguments, {});
  const std::vector<std::string> paths(arguments.words().begin() + 1, arguments.words().end());
  if (paths.empty())
    throw BadInput("batch status", say(sentence::argument_missing),
                   say(sentence::argument_usage, say(kStatusUsage)));
  const Language language = terminal.language;
  std::vector<FileStatus> files;
  std::string text;
  for (const std::string& path : paths) {
    std::error_code none;
    if (!std::filesystem::exists(path, none) || std::filesystem::file_size(path, none) == 0) {
      text += format(language, kStatusAbsent, printable(path)) + "\n";
      continue;
    }
    files.push_back({path, batch::progress_of(path), age_of(path)});
    if (files.back().progress.plan_hash != files.front().progress.plan_hash)
      throw BadInput(printable(path), say(kStatusOtherPlan, printable(files.front().path)));
    text += line_of(files.back(), language);
  }
  if (files.empty()) {
    print(terminal, text);
    return exit_code::not_as_stated;
  }
  const Together all = together(files);
  if (!all.is_done()) text += not_begun(files, language);
  print(terminal, text + closing(files, all, language));
  return all.is_done() ? exit_code::as_stated : exit_code::not_as_stated;
}

}  // namespace netsplit::cli
