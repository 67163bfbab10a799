#include "sim/batch/merge_rows.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <deque>
#include <string_view>

#include "sim/batch/results_file.hpp"
#include "sim/batch/store_schema.hpp"

namespace netsplit::batch::storing {
namespace {

/// What SQLite opens beside a database, unless it was built otherwise. https://www.sqlite.org/limits.html
constexpr std::size_t kMostAttached = 10;
/// So many rows of the plan are copied from all files before the next ones: what is inserted between others
/// stays in the cache.
constexpr std::uint64_t kBlock = 50'000;
constexpr int kCache = 64'000;  // KiB

struct TableOfRows {
  std::string_view name, key;
};
constexpr std::array<TableOfRows, 5> kTablesOfRows = {
    {{"run", "id"}, {"value", "run"}, {"verdict", "run"}, {"sample", "run"}, {"failure", "run"}}};

bool is_of_rows(const std::string& table) {
  return std::any_of(kTablesOfRows.begin(), kTablesOfRows.end(),
                     [&](const TableOfRows& t) { return t.name == table; });
}

/// Some of the files, within reach of the new one.
class Attached {
 public:
  Attached(SQLite::Database& db, const std::vector<std::string>& files, std::size_t first) : db_(db) {
    const std::size_t last = std::min(files.size(), first + kMostAttached);
    for (std::size_t f = first; f < last; ++f) {
      db.exec(fmt::format("ATTACH {} AS part{}", sql_text(address_to_read(files[f])), count_));
      ++count_;
    }
  }
  ~Attached() {
    copies_.clear();
    for (std::size_t i = 0; i < count_; ++i) db_.tryExec(fmt::format("DETACH part{}", i));
  }
  Attached(const Attached&) = delete;
  Attached& operator=(const Attached&) = delete;

  void prepare() {
    copies_ = std::vector<std::deque<SQLite::Statement>>(count_);
    for (std::size_t i = 0; i < count_; ++i)
      for (const auto& [table, key] : kTablesOfRows) {
        // Many batches have no samples, and most no failures.
        if (db_.execAndGet(fmt::format("SELECT EXISTS (SELECT 1 FROM part{}.{})", i, table)).getInt() == 0)
          continue;
        copies_[i].emplace_back(
            db_, fmt::format("INSERT INTO main.{0} SELECT * FROM part{1}.{0} WHERE {2} = ?", table, i, key));
      }
  }

  /// All of a row of the plan.
  void copy(std::size_t file, std::uint64_t row) {
    for (SQLite::Statement& statement : copies_[file]) {
      statement.bind(1, static_cast<std::int64_t>(row));
      statement.exec();
      statement.reset();
    }
  }

 private:
  SQLite::Database& db_;
  std::size_t count_ = 0;
  std::vector<std::deque<SQLite::Statement>> copies_;
};

/// Tables and views as this file has them, and all that is known of the plan.
void copy_plan(SQLite::Database& db, const std::string& file) {
  const Attached first(db, {file}, 0);
  for (const char* pragma : {"application_id", "user_version"})
    db.exec(fmt::format("PRAGMA main.{0} = {1}", pragma,
                        db.execAndGet(fmt::format("PRAGMA part0.{}", pragma)).getInt()));
  std::vector<std::string> made, tables;
  {
    SQLite::Statement all(
        db,
        "SELECT sql, name, type FROM part0.sqlite_master WHERE sql IS NOT NULL AND name <> 'part' "
        "ORDER BY rowid");
    while (all.executeStep()) {
      made.push_back(all.getColumn(0).getString());
      const std::string name = all.getColumn(1).getString();
      if (all.getColumn(2).getString() == "table" && !is_of_rows(name)) tables.push_back(name);
    }
  }
  SQLite::Transaction transaction(db);
  for (const std::string& sql : made) db.exec(sql);
  for (const std::string& table : tables)
    db.exec(fmt::format("INSERT INTO main.{0} SELECT * FROM part0.{0}", sql_name(table)));
  transaction.commit();
}

}  // namespace

bool gather(const std::string& path, const std::vector<std::string>& files,
            const std::vector<std::uint32_t>& owners, std::uint64_t most_bytes,
            const std::function<bool(std::uint64_t)>& go_on) {
  constexpr std::uint64_t kBetweenQuestions = 256;  // rows
  SQLite::Database db(name_for_sqlite(path), SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE | SQLite::OPEN_URI,
                      kPatience);
  // Nobody has use for half of it: it needs no journal, and is synced once, at the end. Parts that are
  // attached may be read and written by others.
  db.exec(
      "PRAGMA main.locking_mode = EXCLUSIVE; PRAGMA main.journal_mode = OFF; PRAGMA main.synchronous = OFF");
  // Rows that are only added at the end need no cache, and are slower with a large one.
  if (files.size() > kMostAttached) db.exec(fmt::format("PRAGMA main.cache_size = -{}", kCache));
  if (most_bytes > 0)
    db.exec(fmt::format("PRAGMA max_page_count = {}",
                        most_bytes / static_cast<std::uint64_t>(db.execAndGet("PRAGMA page_size").getInt())));
  copy_plan(db, files.front());
  std::uint64_t copied = 0;
  for (std::uint64_t begin = 0; begin < owners.size(); begin += kBlock)
    for (std::size_t first = 0; first < files.size(); first += kMostAttached) {
      Attached some(db, files, first);
      SQLite::Transaction transaction(db);
      some.prepare();
      for (std::uint64_t row = begin; row < std::min<std::uint64_t>(begin + kBlock, owners.size()); ++row) {
        // Also of no owner.
        if (owners[row] < first || owners[row] - first >= kMostAttached) continue;
        some.copy(owners[row] - first, row);
        ++copied;
        if (copied % kBetweenQuestions == 0 && go_on && !go_on(copied)) return false;
      }
      transaction.commit();
    }
  return true;
}

}  // namespace netsplit::batch::storing
