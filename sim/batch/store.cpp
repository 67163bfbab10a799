#include "sim/batch/store.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <sqlite3.h>

#include <filesystem>
#include <system_error>

#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/file_lock.hpp"
#include "sim/batch/results_file.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/batch/store_parts.hpp"
#include "sim/batch/store_schema.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kStoreBusy{"another batch is writing this file", "otro lote está escribiendo este archivo"};
constexpr Text kStoreBusyHint{"wait until it has ended, or name another file",
                              "espere a que termine, o indique otro archivo"};
constexpr Text kStoreOtherHint{"name another file, or replace this one with --force",
                               "indique otro archivo, o reemplace este con --force"};
constexpr Text kStoreOtherVersion{
    "netsplit {0} began this file, so this version ({1}) cannot continue it",
    "este archivo lo empezó netsplit {0}, así que esta versión ({1}) no puede continuarlo"};
constexpr Text kStoreOtherMetric{
    "this file has the metric {0}, which this program does not measure, so the batch cannot be "
    "continued",
    "este archivo tiene la métrica {0}, que este programa no mide, así que el lote no se puede "
    "continuar"};
constexpr Text kStoreOldHint{
    "show it with `compare`, run its plan again with `batch OLD.sqlite -o NEW.sqlite`, or replace it "
    "with --force",
    "muéstrelo con `compare`, repita su plan con `batch VIEJO.sqlite -o NUEVO.sqlite`, o reemplácelo "
    "con --force"};
constexpr Text kStoreOtherPlan{"this file contains the results of another plan: {0}, not {1}",
                               "este archivo contiene los resultados de otro plan: {0}, no {1}"};
constexpr Text kStoreOtherProgram{
    "these results were made with another --program, or before it was edited",
    "estos resultados se obtuvieron con otro --program, o antes de modificarlo"};
constexpr Text kStoreOtherPart{"this file contains part {0} of the plan",
                               "este archivo contiene la parte {0} del plan"};
constexpr Text kStoreOtherPartHint{"to continue it write --part {0}, or name another file",
                                   "para continuarla escriba --part {0}, o indique otro archivo"};
constexpr Text kStoreNoPart{"this file contains runs of the whole plan, not of a part",
                            "este archivo contiene ejecuciones del plan entero, no de una parte"};
constexpr Text kStoreDamagedHint{"replace it with --force", "reemplácelo con --force"};
constexpr Text kStoreFull{
    "{0} was not written, because the disk is full. It contains {1} of {2} {2:run|runs}. To continue "
    "from there, free some space and repeat the command",
    "{0} no se ha escrito, porque el disco está lleno. Contiene {1} de {2} {2:ejecución|ejecuciones}. "
    "Para continuar desde ahí, libere espacio y repita la orden"};

namespace fs = std::filesystem;
using storing::refuse;

bool is_damage(const SQLite::Exception& error) {
  return error.getErrorCode() == SQLITE_CORRUPT || error.getErrorCode() == SQLITE_NOTADB;
}

}  // namespace

struct Store::Open {
  Open(const std::string& file, StoreOptions opt) : path(file), options(std::move(opt)) {
    if (options.read_only && !path.empty()) {
      db = storing::open_to_read(path);
      // All that is read is of one moment, also while a batch writes.
      db->exec("BEGIN");
      return;
    }
    std::error_code none;
    is_fresh = !path.empty() && !fs::exists(path, none);
    is_alone = !path.empty() && options.is_on_network.value_or(storing::is_on_network(path));
    // There, this lock and those of SQLite may be one and the same.
    lock = std::make_unique<storing::FileLock>(is_alone ? "" : path);
    db = std::make_unique<SQLite::Database>(path.empty() ? ":memory:" : storing::name_for_sqlite(path),
                                            SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE, storing::kPatience);
    if (is_alone) db->exec("PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT");
  }

  /// The documented way to empty a database in place, however damaged it is.
  void empty() {
    sqlite3_db_config(db->getHandle(), SQLITE_DBCONFIG_RESET_DATABASE, 1, nullptr);
    db->exec("VACUUM");
    sqlite3_db_config(db->getHandle(), SQLITE_DBCONFIG_RESET_DATABASE, 0, nullptr);
  }

  /// Whether it holds runs of that plan. Texts for people may have been edited since.
  bool is_of_plan(const storing::Found& found, const Prepared& prepared) const {
    return found.plan_hash == hex_groups(prepared.hash) ||
           have_same_runs(storing::read_plan_of(*db, path, found),
                          read_fingerprint(found.plan_hash).value_or(0), prepared.plan);
  }

  /// What is in the file; empties it if that is wanted.
  storing::Found look(const Prepared& prepared) {
    storing::Found found;
    try {
      found = storing::look_into(*db);
      const bool fits = found.version == prepared.version && is_of_plan(found, prepared);
      if (found.empty || !(options.force || (options.renew && !fits))) return found;
      if (found.application != kApplicationId) refuse(path, say(sentence::store_no_results));
    } catch (const SQLite::Exception& error) {
      const bool may_empty = options.force || options.renew;
      if (!is_damage(error) || !may_empty || !storing::begins_as_results(path)) throw;
    }
    empty();
    return {};
  }

  /// A new file gets its plan when something is written or read: whoever simulates need not wait for the
  /// disk.
  void make(const Prepared& prepared) {
    if (!is_unmade) return;
    write_plan(prepared);
    is_unmade = false;
    write_safely();
    measures = storing::measure_ids(*db, prepared);
  }

  void write_plan(const Prepared& prepared) {
    SQLite::Transaction transaction(*db);
    db->exec(
        fmt::format("PRAGMA application_id = {}; PRAGMA user_version = {}", kApplicationId, kResultsFormat));
    db->exec(kTables);
    storing::write_plan(*db, prepared);
    db->exec(views(prepared));
    transaction.commit();
  }

  /// Whether rows are missing. Throws BadInput if this program cannot add them.
  bool goes_on(const storing::Found& found, const Prepared& prepared) const {
    storing::check_format(path, found);
    if (!is_of_plan(found, prepared))
      refuse(path,
             storing::read_plan_of(*db, path, found).programs != prepared.plan.programs
                 ? say(kStoreOtherProgram)
                 : say(kStoreOtherPlan, found.plan_hash, hex_groups(prepared.hash)),
             say(kStoreOtherHint));
    if (options.read_only) return false;
    const auto rows = static_cast<std::uint64_t>(db->execAndGet("SELECT count(*) FROM run").getInt64());
    check_part(rows);
    if (rows >= (options.part ? options.part->rows(prepared.rows()) : prepared.rows())) return false;
    if (found.version != prepared.version)
      refuse(path, say(kStoreOtherVersion, found.version, prepared.version), say(kStoreOldHint));
    if (const auto measure = storing::unknown_measure(*db, prepared))
      refuse(path, say(kStoreOtherMetric, shown(*measure)), say(kStoreOldHint));
    return true;
  }

  /// Throws BadInput unless the file holds the part that is wanted, or nothing yet.
  void check_part(std::uint64_t rows) const {
    const auto part = storing::read_part(*db);
    if (part == options.part || (!part && rows == 0)) return;
    if (!part) refuse(path, say(kStoreNoPart), say(kStoreOtherHint));
    refuse(path, say(kStoreOtherPart, part->text()), say(kStoreOtherPartHint, part->text()));
  }

  /// Makes what is committed survive a kill and a lost power cord.
  void write_safely() {
    db->exec(is_alone ? "PRAGMA journal_mode = DELETE; PRAGMA synchronous = FULL"
                      : "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL");
    if (options.part) storing::begin_part(*db, *options.part);
    if (options.most_bytes == 0) return;
    const auto page = static_cast<std::uint64_t>(db->execAndGet("PRAGMA page_size").getInt());
    db->exec(fmt::format("PRAGMA max_page_count = {}", options.most_bytes / page));
  }

  /// The tables of many scenarios read the same measures again and again.
  std::vector<StoredValue> cached_values(std::uint32_t measure, const Prepared& prepared) {
    const auto read = [&] {
      return storing::read_values(*db, measures[measure], prepared.measures[measure].is_zero_if_absent,
                                  prepared.rows());
    };
    if (!renew_caches(prepared)) return read();
    if (!cache.contains(measure)) cache.emplace(measure, read());
    return cache.at(measure);
  }

  std::vector<RunFacts> cached_runs(const Prepared& prepared) {
    if (!renew_caches(prepared)) return storing::read_runs(*db, prepared.rows());
    if (known_runs.empty()) known_runs = storing::read_runs(*db, prepared.rows());
    return known_runs;
  }

  /// Empties the caches if the file has changed. Returns whether they are worth using.
  bool renew_caches(const Prepared& prepared) {
    constexpr std::uint64_t kMostCachedRows = 100'000;
    if (prepared.scenarios.size() == 1 || prepared.rows() > kMostCachedRows) return false;
    // The first number changes when another process writes, and the second one when this process does.
    const std::pair now(db->execAndGet("PRAGMA data_version").getInt(), db->getTotalChanges());
    if (std::exchange(cached_at, now) == now) return true;
    cache.clear();
    known_runs.clear();
    return true;
  }

  std::vector<RunFacts> known_runs;
  std::map<std::uint32_t, std::vector<StoredValue>> cache;
  std::pair<int, int> cached_at;
  std::string path;
  StoreOptions options;
  bool is_fresh = false, is_alone = false, is_unmade = false;
  std::unique_ptr<storing::FileLock> lock;
  std::unique_ptr<SQLite::Database> db;
  storing::MeasureIds measures;
  std::string version, commit;
  /// By the clock of the options.
  double begin = 0;
};

ResultsBusy::ResultsBusy(const std::string& path)
    : BadInput(printable(path), say(kStoreBusy), say(kStoreBusyHint)) {}

Store::Store(const std::string& path, const Prepared& prepared, StoreOptions options) : prepared_(prepared) {
  std::error_code none;
  if (!path.empty() && fs::exists(path, none) && !fs::is_empty(path, none) &&
      !storing::begins_as_sqlite(path))
    refuse(path, say(sentence::store_no_results));
  const bool only_reads = options.read_only;
  const auto close = [&] {
    const bool fresh = open_ && open_->is_fresh;
    open_.reset();
    if (fresh) fs::remove(path, none);
  };
  try {
    open_ = std::make_unique<Open>(path, std::move(options));
    if (open_->options.seconds) open_->begin = open_->options.seconds();
    const storing::Found found = open_->look(prepared);
    if (found.empty && only_reads) refuse(path, say(sentence::store_no_results));
    open_->version = found.empty ? prepared.version : found.version;
    open_->commit = found.empty ? prepared.commit : found.commit;
    open_->is_unmade = found.empty;
    if (found.empty) return;
    if (open_->goes_on(found, prepared)) open_->write_safely();
    open_->measures = storing::measure_ids(*open_->db, prepared);
  } catch (const SQLite::Exception& error) {
    close();
    if (only_reads || is_damage(error))
      refuse(path, say(sentence::store_damaged, error.what()),
             only_reads ? UserText{} : say(kStoreDamagedHint));
    if (error.getErrorCode() == SQLITE_BUSY) throw ResultsBusy(path);
    throw OutputError(say(sentence::store_failed, printable(path), error.what()));
  } catch (...) {
    close();
    throw;
  }
}

Store::~Store() {
  if (!open_ || open_->path.empty() || open_->options.read_only) return;
  if (open_->is_unmade) {
    std::error_code none;
    if (open_->is_fresh) fs::remove(open_->path, none);
    return;
  }
  // One file, as long as nobody else reads it: then what is in the log goes into it.
  try {
    if (open_->db->execAndGet("PRAGMA journal_mode").getString() == "wal")
      open_->db->exec("PRAGMA journal_mode = DELETE");
  } catch (const SQLite::Exception&) {
    return;
  }
}

/// Damage may show only when that part of the file is read.
template <class Read>
auto Store::reading(Read read) const {
  try {
    open_->make(prepared_);
    return read(*open_->db);
  } catch (const SQLite::Exception& error) {
    refuse(open_->path, say(sentence::store_damaged, error.what()),
           open_->options.read_only ? UserText{} : say(kStoreDamagedHint));
  }
}

const std::string& Store::version() const { return open_->version; }
const std::string& Store::commit() const { return open_->commit; }
const std::optional<Part>& Store::part() const { return open_->options.part; }

std::vector<bool> Store::done() const {
  std::vector<bool> done(prepared_.rows(), false);
  if (open_->is_unmade) return done;
  reading([&](SQLite::Database& db) {
    SQLite::Statement ids(db, "SELECT id FROM run WHERE id >= 0 AND id < ?");
    ids.bind(1, static_cast<std::int64_t>(done.size()));
    while (ids.executeStep()) done[static_cast<std::size_t>(ids.getColumn(0).getInt64())] = true;
  });
  return done;
}

void Store::write_outcomes(std::span<const StoredOutcome> outcomes) try {
  open_->make(prepared_);
  SQLite::Transaction transaction(*open_->db);
  storing::write_outcomes(*open_->db, outcomes);
  transaction.commit();
} catch (const SQLite::Exception& error) {
  throw OutputError(say(sentence::store_failed, printable(open_->path), error.what()));
}

void Store::write(std::span<const Row> rows) {
  try {
    open_->make(prepared_);
    if (rows.empty()) return;
    SQLite::Transaction transaction(*open_->db);
    storing::write_rows(*open_->db, prepared_, rows, open_->measures, open_->options.replay);
    if (open_->options.part)
      storing::count_in_part(*open_->db, rows,
                             open_->options.seconds ? open_->options.seconds() - open_->begin : 0);
    transaction.commit();
  } catch (const SQLite::Exception& error) {
    if (is_damage(error))
      refuse(open_->path, say(sentence::store_damaged, error.what()), say(kStoreDamagedHint));
    if (error.getErrorCode() != SQLITE_FULL)
      throw OutputError(say(sentence::store_failed, printable(open_->path), error.what()));
    const std::int64_t kept =
        open_->is_unmade ? 0 : open_->db->execAndGet("SELECT count(*) FROM run").getInt64();
    const std::uint64_t all = part() ? part()->rows(prepared_.rows()) : prepared_.rows();
    throw OutputError(say(kStoreFull, printable(open_->path), kept, all));
  }
}

std::vector<RunFacts> Store::runs() const {
  return reading([&](SQLite::Database&) { return open_->cached_runs(prepared_); });
}

std::vector<StoredValue> Store::measured(const std::string& measure) const {
  const auto known = prepared_.measure_by_name.find(measure);
  if (known == prepared_.measure_by_name.end()) return {};
  return reading([&](SQLite::Database&) {
    // A time without a value means "never". That must not be said of a file that has not measured it.
    const bool is_unmeasured = !open_->measures[known->second] &&
                               prepared_.measures[known->second].meaning.is(MeasureKind::time_until);
    return is_unmeasured ? std::vector<StoredValue>{} : open_->cached_values(known->second, prepared_);
  });
}

std::vector<std::optional<std::int64_t>> Store::values(const std::string& measure) const {
  std::vector<std::optional<std::int64_t>> all(prepared_.rows());
  for (const StoredValue& stored : measured(measure))
    if (stored.value) all[static_cast<std::size_t>(stored.run)] = static_cast<std::int64_t>(*stored.value);
  return all;
}

std::vector<StoredVerdict> Store::verdicts(std::size_t number) const {
  return reading([&](SQLite::Database& db) { return storing::read_verdicts(db, number, prepared_.rows()); });
}

std::vector<StoredFailure> Store::failures(std::size_t most) const {
  return reading([&](SQLite::Database& db) { return storing::read_failures(db, most); });
}

}  // namespace netsplit::batch
