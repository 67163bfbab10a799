#include "sim/batch/merge.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sqlite3.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <memory>
#include <optional>
#include <system_error>
#include <utility>

#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/file_lock.hpp"
#include "sim/batch/merge_rows.hpp"
#include "sim/batch/part.hpp"
#include "sim/batch/results_file.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/batch/store.hpp"
#include "sim/batch/store_parts.hpp"
#include "sim/run/version.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::batch {
namespace {

namespace fs = std::filesystem;

constexpr Text kMergeNothing{"none of the parts exists", "no existe ninguna de las partes"};
constexpr Text kMergeSameFile{"this is one of the parts", "es una de las partes"};
constexpr Text kMergeSameFileHint{"name another file with -o", "indique otro archivo con -o"};
constexpr Text kMergeIntoPart{"this file contains part {} of a plan, which would be lost",
                              "este archivo contiene la parte {} de un plan, que se perdería"};
constexpr Text kMergeIntoOther{"this file contains the results of another plan",
                               "este archivo contiene los resultados de otro plan"};
constexpr Text kMergeIntoOtherHint{"name another file, or replace this one with --force",
                                   "indique otro archivo, o reemplace este con --force"};
constexpr Text kMergeOtherPlan{"the plan of this file differs from that of {0}: {1}, not {2}",
                               "el plan de este archivo es distinto del de {0}: {1}, no {2}"};
constexpr Text kMergeOtherPlanHint{"leave this file out, or run it again with the plan of the others",
                                   "deje fuera este archivo, o vuelva a ejecutarlo con el plan de los demás"};
constexpr Text kMergeOtherVersion{
    "this file was written by netsplit {0}, so this version ({1}) cannot merge it",
    "este archivo lo escribió netsplit {0}, así que esta versión ({1}) no puede fusionarlo"};
constexpr Text kMergeOldPartHint{
    "merge it with that version, or run its plan again with `batch OLD.sqlite -o NEW.sqlite`",
    "fusiónelo con aquella versión, o repita su plan con `batch VIEJO.sqlite -o NUEVO.sqlite`"};
constexpr Text kMergeOtherVersionHint{"run one of the two again, with the version of the other",
                                      "vuelva a ejecutar uno de los dos, con la versión del otro"};
constexpr Text kMergeOtherMeasures{"the metrics of this file differ from those of {}",
                                   "las métricas de este archivo son distintas de las de {}"};
constexpr Text kMergeOtherRun{"the result of run {0} differs from that in {1}",
                              "el resultado de la ejecución {0} es distinto del de {1}"};
constexpr Text kMergeOtherRunHint{
    "the two files come from different builds of netsplit: run one of them again",
    "los dos archivos vienen de compilaciones distintas de netsplit: vuelva a ejecutar uno"};
constexpr Text kMergeFull{"{0} was not written, because the disk is full. Nothing was changed",
                          "{0} no se ha escrito, porque el disco está lleno. No se ha cambiado nada"};

/// What is known of the files before anything is copied.
struct Survey {
  storing::Found plan;
  std::string measures;
  std::vector<std::string> files;
  /// By row of the plan.
  std::vector<std::uint32_t> owners;
  std::vector<std::uint64_t> fingerprints;
  Merged merged;
};

std::string measures_of(SQLite::Database& db) {
  std::string all;
  SQLite::Statement rows(db, "SELECT id, name FROM measure ORDER BY id");
  while (rows.executeStep())
    all += rows.getColumn(0).getString() + " " + rows.getColumn(1).getString() + "\n";
  return all;
}

/// Whether two files hold runs of one plan, by the hashes that are in them. Texts for people may differ.
bool hold_same_plan(const std::string& one, const std::string& hash_of_one, const std::string& other,
                    const std::string& hash_of_other) {
  const auto value = [](const std::string& hash) { return read_fingerprint(hash).value_or(0); };
  if (hash_of_one == hash_of_other) return true;
  const Plan plan = stored_plan(one);
  return hash_with_topologies(plan) == value(hash_of_one) &&
         have_same_runs(stored_plan(other), value(hash_of_other), plan);
}

/// Throws BadInput unless the file fits those before it.
void compare_with_first(const std::string& path, const storing::Found& found, SQLite::Database& db,
                        Survey& survey) {
  const std::string first = printable(survey.files.front());
  if (!hold_same_plan(survey.files.front(), survey.plan.plan_hash, path, found.plan_hash))
    storing::refuse(path, say(kMergeOtherPlan, first, found.plan_hash, survey.plan.plan_hash),
                    say(kMergeOtherPlanHint));
  if (measures_of(db) != survey.measures)
    storing::refuse(path, say(kMergeOtherMeasures, first), say(kMergeOtherVersionHint));
  if (found.commit != survey.plan.commit && survey.merged.other_build.empty())
    survey.merged.other_build = path;
}

/// Takes the rows that nobody had, and those that broke off elsewhere.
void take_rows(const std::string& path, SQLite::Database& db, Survey& survey) {
  const auto file = static_cast<std::uint32_t>(survey.files.size() - 1);
  SQLite::Statement rows(db, "SELECT id, fingerprint FROM run WHERE id >= 0 AND id < ? ORDER BY id");
  rows.bind(1, static_cast<std::int64_t>(survey.owners.size()));
  while (rows.executeStep()) {
    const auto row = static_cast<std::size_t>(rows.getColumn(0).getInt64());
    const auto fingerprint = static_cast<std::uint64_t>(rows.getColumn(1).getInt64());
    std::uint32_t& owner = survey.owners[row];
    std::uint64_t& known = survey.fingerprints[row];
    if (owner == storing::kNoOwner) ++survey.merged.runs;
    else if (fingerprint == 0 || fingerprint == known) continue;
    else if (known != 0)
      storing::refuse(path, say(kMergeOtherRun, row, printable(survey.files[owner])),
                      say(kMergeOtherRunHint));
    owner = file;
    known = fingerprint;
  }
}

void look_at(const std::string& path, Survey& survey) {
  std::error_code none;
  // A machine that was lost just then leaves an empty file.
  if (!fs::exists(path, none) || (fs::is_regular_file(path, none) && fs::file_size(path, none) == 0)) {
    survey.merged.absent.push_back(path);
    return;
  }
  const auto db = storing::open_to_read(path);
  db->exec("BEGIN");
  const storing::Found found = storing::look_into(*db);
  storing::check_format(path, found);
  if (found.version != version())
    storing::refuse(path, say(kMergeOtherVersion, found.version, version()), say(kMergeOldPartHint));
  if (survey.files.empty()) {
    survey.plan = found;
    survey.measures = measures_of(*db);
    survey.merged.rows = static_cast<std::uint64_t>(db->execAndGet("SELECT runs FROM batch").getInt64());
    survey.owners.assign(survey.merged.rows, storing::kNoOwner);
    survey.fingerprints.assign(survey.merged.rows, 0);
  } else {
    compare_with_first(path, found, *db, survey);
  }
  survey.files.push_back(path);
  if (const auto part = storing::read_part(*db); part && survey.merged.parts == 0)
    survey.merged.parts = part->of;
  take_rows(path, *db, survey);
}

/// The same, with what SQLite says turned into words for people.
void survey_file(const std::string& path, Survey& survey) {
  try {
    look_at(path, survey);
  } catch (const SQLite::Exception& error) {
    if (error.getErrorCode() == SQLITE_BUSY) throw ResultsBusy(path);
    storing::refuse(path, say(sentence::store_damaged, error.what()));
  }
}

void find_unfinished(Survey& survey) {
  const std::uint64_t parts = survey.merged.parts;
  if (parts == 0) return;
  std::vector<bool> lacks(parts, false);
  for (std::size_t row = 0; row < survey.owners.size(); ++row)
    if (survey.owners[row] == storing::kNoOwner) lacks[row % parts] = true;
  for (std::uint64_t part = 0; part < parts; ++part)
    if (lacks[part]) survey.merged.unfinished.push_back(part);
}

/// The file that will take the place of another one. It goes if it does not get there.
class Unfinished {
 public:
  explicit Unfinished(const fs::path& target)
      : target_(target), path_(target.parent_path() / fmt::format(".netsplit-merge-{}.sqlite", getpid())) {
    remove();
  }
  ~Unfinished() { remove(); }
  Unfinished(const Unfinished&) = delete;
  Unfinished& operator=(const Unfinished&) = delete;

  std::string path() const { return path_.string(); }

  /// Throws OutputError.
  void take_place() {
    const int file = open(path_.c_str(), O_RDONLY | O_CLOEXEC);
    const bool is_safe = file >= 0 && (fsync(file) == 0 || errno == EINVAL);
    const int error = errno;
    if (file >= 0) close(file);
    std::error_code failed(is_safe ? 0 : error, std::generic_category());
    std::error_code none;
    // The log of a damaged file would be taken for that of the new one.
    for (const char* tail : {"-wal", "-shm", "-journal"}) fs::remove(target_.string() + tail, none);
    if (!failed) fs::rename(path_, target_, failed);
    if (failed) throw OutputError(say(sentence::store_failed, printable(target_.string()), failed.message()));
  }

 private:
  void remove() const {
    std::error_code none;
    fs::remove(path_, none);
  }

  fs::path target_, path_;
};

/// Throws BadInput if the file may not be replaced.
void check_target(const std::vector<std::string>& parts, const std::string& into, bool force) {
  std::error_code none;
  for (const std::string& part : parts)
    if (fs::equivalent(part, into, none)) storing::refuse(into, say(kMergeSameFile), say(kMergeSameFileHint));
  if (!fs::exists(into, none) || fs::file_size(into, none) == 0) return;
  if (!storing::begins_as_results(into)) storing::refuse(into, say(sentence::store_no_results));
  if (force) return;
  if (const auto part = stored_part(into))
    storing::refuse(into, say(kMergeIntoPart, part->text()), say(kMergeSameFileHint));
}

/// What an ended batch has left beside the file goes into it. Throws SQLite::Exception.
void settle(const std::string& path) {
  SQLite::Database(storing::name_for_sqlite(path), SQLite::OPEN_READWRITE, storing::kPatience)
      .exec("PRAGMA journal_mode = DELETE");
}

}  // namespace

Merged merge(const std::vector<std::string>& parts, const std::string& into, const MergeOptions& options) {
  check_target(parts, into, options.force);
  std::error_code none;
  const bool is_there = fs::exists(into, none);
  const storing::FileLock lock(is_there && !storing::is_on_network(into) ? into : "");
  Survey survey;
  for (const std::string& part : parts) survey_file(part, survey);
  if (survey.files.empty()) storing::refuse(parts.front(), say(kMergeNothing));
  survey.merged.files = survey.files.size();
  try {
    if (is_there && !options.force && fs::file_size(into, none) > 0) {
      settle(into);
      if (!hold_same_plan(survey.files.front(), survey.plan.plan_hash, into, progress_of(into).plan_hash))
        storing::refuse(into, say(kMergeIntoOther), say(kMergeIntoOtherHint));
      survey_file(into, survey);
    }
    find_unfinished(survey);
    Unfinished file(is_there ? fs::canonical(into) : fs::path(into));
    const auto go_on = [&](std::uint64_t copied) {
      return !options.go_on || options.go_on(copied, survey.merged.runs);
    };
    survey.merged.was_ended =
        !storing::gather(file.path(), survey.files, survey.owners, options.most_bytes, go_on);
    if (!survey.merged.was_ended) file.take_place();
  } catch (const SQLite::Exception& error) {
    if (error.getErrorCode() == SQLITE_BUSY) throw ResultsBusy(into);
    if (error.getErrorCode() == SQLITE_FULL) throw OutputError(say(kMergeFull, printable(into)));
    throw OutputError(say(sentence::store_failed, printable(into), error.what()));
  }
  return survey.merged;
}

}  // namespace netsplit::batch
