#include "sim/batch/results_file.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <sqlite3.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string_view>

#include "sim/base/platform.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/batch/store_schema.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::batch::storing {
namespace {

constexpr Text kNewerFormat{"this file has the format {0}, but this program reads only up to {1}",
                            "este archivo tiene el formato {0}, pero este programa solo lee hasta el {1}"};
constexpr Text kNewerFormatHint{"use the newer netsplit that wrote it, or sqlite3",
                                "use el netsplit más nuevo que lo escribió, o sqlite3"};
constexpr Text kNoSuchFile{"there is no such file", "no existe ese archivo"};

constexpr std::string_view kMagic{"SQLite format 3\0", 16};
/// In the header of an SQLite file, most significant byte first. https://www.sqlite.org/fileformat2.html
constexpr std::size_t kApplicationAt = 68, kHeaderLength = 100;

std::string header_of(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  std::string head(kHeaderLength, '\0');
  in.read(head.data(), static_cast<std::streamsize>(head.size()));
  head.resize(static_cast<std::size_t>(in.gcount()));
  return head;
}

/// https://www.sqlite.org/uri.html
std::string escaped_for_uri(const std::string& path) {
  std::string escaped;
  for (const char c : path) {
    if (c == '%' || c == '?' || c == '#') escaped += fmt::format("%{:02x}", static_cast<unsigned>(c));
    else escaped += c;
  }
  return escaped;
}

/// As if nobody could write it.
std::unique_ptr<SQLite::Database> open_unlocked(const std::string& path) {
  return std::make_unique<SQLite::Database>("file:" + escaped_for_uri(name_for_sqlite(path)) + "?immutable=1",
                                            SQLite::OPEN_READONLY | SQLite::OPEN_URI, kPatience);
}

}  // namespace

void refuse(const std::string& path, UserText why, UserText hint) {
  throw BadInput(printable(path), std::move(why), std::move(hint));
}

Found look_into(SQLite::Database& db) {
  Found found;
  found.application = db.execAndGet("PRAGMA application_id").getInt();
  found.format = db.execAndGet("PRAGMA user_version").getInt();
  found.empty = db.execAndGet("SELECT count(*) FROM sqlite_master").getInt() == 0;
  if (found.empty || found.application != kApplicationId || found.format > kResultsFormat) return found;
  SQLite::Statement batch(db, found.format == 1 ? "SELECT version, plan_hash, '' FROM batch"
                                                : "SELECT version, plan_hash, program_commit FROM batch");
  if (!batch.executeStep()) return found;
  found.version = batch.getColumn(0).getString();
  found.plan_hash = batch.getColumn(1).getString();
  found.commit = batch.getColumn(2).getString();
  return found;
}

void check_format(const std::string& path, const Found& found) {
  if (found.application != kApplicationId || found.format < 1) refuse(path, say(sentence::store_no_results));
  if (found.format > kResultsFormat)
    refuse(path, say(kNewerFormat, found.format, kResultsFormat), say(kNewerFormatHint));
}

std::unique_ptr<SQLite::Database> open_to_read(const std::string& path) {
  std::error_code none;
  if (!std::filesystem::exists(path, none)) refuse(path, say(kNoSuchFile));
  if (!begins_as_sqlite(path)) refuse(path, say(sentence::store_no_results));
  const std::string name = name_for_sqlite(path);
  auto db = std::make_unique<SQLite::Database>(name, SQLite::OPEN_READONLY, kPatience);
  try {
    db->execAndGet("SELECT count(*) FROM sqlite_master");
    return db;
  } catch (const SQLite::Exception& error) {
    const int code = error.getErrorCode();
    if (code != SQLITE_READONLY && code != SQLITE_CANTOPEN) throw;
  }
  // A batch that was ended early has a log, whose index SQLite puts into a file beside it, and none can be
  // made here. Nobody writes a log without one, so this reader is alone and may have it in memory.
  if (std::filesystem::exists(path + "-wal", none)) {
    db = std::make_unique<SQLite::Database>(name, SQLite::OPEN_READONLY, kPatience, "unix-none");
    db->exec("PRAGMA locking_mode = EXCLUSIVE");
    return db;
  }
  return open_unlocked(path);
}

std::unique_ptr<SQLite::Database> open_to_glance(const std::string& path) {
  std::error_code none;
  // What is in a log is found by its index only; it is kept where processes share memory, and bars no reader.
  if (!std::filesystem::exists(path, none) || std::filesystem::exists(path + "-wal", none))
    return open_to_read(path);
  if (!begins_as_sqlite(path)) refuse(path, say(sentence::store_no_results));
  return open_unlocked(path);
}

std::string name_for_sqlite(const std::string& path) {
  return path.empty() || path.front() == '/' ? path : "./" + path;
}

std::string address_to_read(const std::string& path) {
  const std::filesystem::path folder = std::filesystem::path(path).parent_path();
  std::error_code none;
  // Where nothing may be written, nobody else writes, and a log has no index.
  const bool is_still = access(folder.empty() ? "." : folder.c_str(), W_OK) != 0 &&
                        !std::filesystem::exists(path + "-wal", none);
  return "file:" + escaped_for_uri(name_for_sqlite(path)) + (is_still ? "?immutable=1" : "?mode=ro");
}

bool begins_as_sqlite(const std::string& path) {
  return std::string_view(header_of(path)).substr(0, kMagic.size()) == kMagic;
}

bool begins_as_results(const std::string& path) {
  const std::string head = header_of(path);
  if (head.size() < kHeaderLength || std::string_view(head).substr(0, kMagic.size()) != kMagic) return false;
  std::uint32_t application = 0;
  for (std::size_t i = 0; i < 4; ++i)
    application = application << 8U | static_cast<unsigned char>(head[kApplicationAt + i]);
  return application == std::uint32_t{kApplicationId};
}

bool is_on_network(const std::string& path) {
  std::error_code none;
  const std::filesystem::path file = std::filesystem::absolute(path, none);
  return platform::is_network_path(std::filesystem::exists(file, none) ? file : file.parent_path());
}

}  // namespace netsplit::batch::storing
