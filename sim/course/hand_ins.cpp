#include "sim/course/hand_ins.hpp"

#include <archive.h>
#include <archive_entry.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <memory>
#include <tuple>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/base/utf8_locale.hpp"
#include "sim/course/csv.hpp"

namespace netsplit::course {
namespace {

namespace fs = std::filesystem;

constexpr Text kNoSuchPlace{"there is no such file or folder", "no existe ese archivo o carpeta"};
constexpr Text kZipUnreadable{"this ZIP file is damaged or encrypted ({})",
                              "este archivo ZIP está dañado o cifrado ({})"};
constexpr Text kZipUnreadableHint{"download it again, or unpack it yourself",
                                  "vuelva a descargarlo o descomprímalo usted"};
constexpr Text kZipTooLarge{"this ZIP file has more than {} entries, or more than {} MB of text",
                            "este archivo ZIP tiene más de {} entradas o más de {} MB de texto"};
constexpr Text kZipTooLargeHint{"unpack it, and name the folder", "descomprímalo e indique la carpeta"};
constexpr std::size_t kMostZipEntries = 20'000, kMostZipMegabytes = 100;

bool is_hidden_file(const fs::path& path) { return path.filename().string().starts_with('.'); }

HandIn with_rows(HandIn file, const std::optional<std::string>& text) {
  file.rows = read_answer_text(text, file.path, file.problems);
  file.is_blank = text && text->find_first_not_of(",;\" \t\r\n") == std::string::npos;
  return file;
}

class ZipReader {
 public:
  explicit ZipReader(std::string path) : path_(std::move(path)) {
    // Unlike the streaming reader, this one notices a truncated file.
    archive_read_support_format_zip_seekable(zip_.get());
    check(archive_read_open_filename(zip_.get(), path_.c_str(), kBlockBytes) == ARCHIVE_OK);
  }

  /// `prefix` begins each inner path.
  std::vector<HandIn> read(const std::string& prefix) {
    std::vector<std::pair<HandIn, std::optional<std::string>>> unpacked;
    for (std::size_t count = 1; archive_entry* const entry = next_entry(); ++count) {
      const char* const stored = archive_entry_pathname(entry);
      const std::string name = from_windows_1252(stored != nullptr ? stored : "?");
      if (archive_entry_filetype(entry) == S_IFREG && !is_hidden_file(name))
        unpacked.emplace_back(HandIn{path_ + "/" + name, prefix + name, archive_entry_mtime(entry)},
                              content());
      if (count > kMostZipEntries || bytes_ > kMostZipMegabytes * 1'000'000)
        throw BadInput(printable(path_), say(kZipTooLarge, kMostZipEntries, kMostZipMegabytes),
                       say(kZipTooLargeHint));
    }
    std::vector<HandIn> files;
    files.reserve(unpacked.size());
    for (auto& [file, bytes] : unpacked)
      files.push_back(with_rows(std::move(file),
                                bytes ? std::optional(from_windows_1252(as_utf8(*bytes))) : std::nullopt));
    return files;
  }

 private:
  static constexpr std::size_t kBlockBytes = 16'384;

  void check(bool is_well) const {
    if (is_well) return;
    const char* const reason = archive_error_string(zip_.get());
    throw BadInput(printable(path_), say(kZipUnreadable, printable(reason != nullptr ? reason : "?")),
                   say(kZipUnreadableHint));
  }

  /// Null after the last one.
  archive_entry* next_entry() {
    archive_entry* entry = nullptr;
    const int status = archive_read_next_header(zip_.get(), &entry);
    check(status >= ARCHIVE_WARN);
    return status == ARCHIVE_EOF ? nullptr : entry;
  }

  /// Nothing if it is larger than a table. Of a binary file, such as a PDF, it reads only the first block.
  std::optional<std::string> content() {
    std::string bytes;
    std::array<char, kBlockBytes> block{};
    while (const la_ssize_t size = archive_read_data(zip_.get(), block.data(), block.size())) {
      check(size > 0);
      bytes.append(block.data(), static_cast<std::size_t>(size));
      bytes_ += static_cast<std::size_t>(size);
      if (bytes.size() > kLargestTable) return {};
      if (bytes.size() == kBlockBytes && as_utf8(bytes).find('\0') != std::string::npos) break;
    }
    return bytes;
  }

  std::string path_;
  Utf8Locale locale_;
  std::unique_ptr<archive, int (*)(archive*)> zip_{archive_read_new(), archive_read_free};
  std::size_t bytes_ = 0;
};

/// Spreadsheets are ZIP files too, so the extension counts.
bool is_zip_file(const fs::path& path) {
  std::string magic(2, ' ');
  return lower_case(path.extension().string()) == ".zip" &&
         std::ifstream(path, std::ios::binary).read(magic.data(), 2) && magic == "PK";
}

HandIn read_plain_file(const fs::path& path, const fs::path& inner) {
  struct stat status{};
  stat(path.c_str(), &status);
  return with_rows({path.string(), inner.string(), status.st_mtime},
                   saved_text(path.string(), kLargestTable));
}

/// One student's broken ZIP file must not stop the others.
std::vector<HandIn> read_in_folder(const fs::path& path, const fs::path& inner) try {
  if (!is_zip_file(path)) return {read_plain_file(path, inner)};
  return ZipReader(path.string()).read(inner.string() + "/");
} catch (const BadInput&) {
  return {read_plain_file(path, inner)};
}

std::vector<HandIn> read_place(const fs::path& place) {
  std::error_code none;
  if (!fs::exists(place, none)) throw BadInput(printable(place.string()), say(kNoSuchPlace));
  if (!fs::is_directory(place, none))
    return is_zip_file(place) ? ZipReader(place.string()).read("")
                              : std::vector{read_plain_file(place, place.filename())};
  std::vector<HandIn> files;
  for (const auto& entry :
       fs::recursive_directory_iterator(place, fs::directory_options::skip_permission_denied))
    if (entry.is_regular_file(none) && !entry.is_symlink(none) && !is_hidden_file(entry.path()))
      std::ranges::move(read_in_folder(entry.path(), entry.path().lexically_relative(place)),
                        std::back_inserter(files));
  return files;
}

}  // namespace

std::vector<HandIn> read_hand_ins(const std::vector<std::string>& places) {
  std::vector<HandIn> files;
  for (const std::string& place : places) std::ranges::move(read_place(place), std::back_inserter(files));
  std::ranges::sort(files, {}, [](const HandIn& file) {
    return std::tuple(file.modified, file.path.size() - file.path.rfind('/'), std::string_view(file.path));
  });
  const auto is_same = [](const HandIn& a, const HandIn& b) { return a.path == b.path; };
  files.erase(std::unique(files.begin(), files.end(), is_same), files.end());
  return files;
}

}  // namespace netsplit::course
