#include "sim/course/stored_files.hpp"

#include <archive.h>
#include <archive_entry.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <memory>
#include <vector>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/base/utf8_locale.hpp"
#include "sim/course/answer_file.hpp"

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
constexpr std::size_t kMostZipEntries = 20'000, kMostZipMegabytes = 100, kLargestInnerZip = 50'000'000;

bool is_hidden_file(const fs::path& path) { return path.filename().string().starts_with('.'); }

/// Spreadsheets are ZIP files too, so the extension counts.
bool has_zip_name(const fs::path& path) { return lower_case(path.extension().string()) == ".zip"; }

bool is_zip_file(const fs::path& path) {
  std::string magic(2, ' ');
  return has_zip_name(path) && std::ifstream(path, std::ios::binary).read(magic.data(), 2) && magic == "PK";
}

/// A name that is no UTF-8 comes from Windows, which writes it in code page 850 in Western Europe.
std::string entry_name(const std::string& stored) {
  return decode_text(stored, Encoding{}) ? stored : decode_text(stored, {"CP850"}).value_or("?");
}

/// Gives the file its text, or the reason why it has none.
void take_content(StoredFile& file, const std::expected<std::string, ReadError>& bytes) {
  auto text = bytes.and_then([](const std::string& all) { return decode_text(all); });
  if (text) file.text = std::move(*text);
  else file.error = text.error();
  if (bytes && !text) file.text = decode_damaged_text(*bytes);
}

class ZipReader {
 public:
  /// Reads `bytes` if there are any, and otherwise the file. They must outlive the reader.
  explicit ZipReader(std::string path, std::string_view bytes = {}) : path_(std::move(path)) {
    // Unlike the streaming reader, this one notices a truncated file.
    archive_read_support_format_zip_seekable(zip_.get());
    check((bytes.empty() ? archive_read_open_filename(zip_.get(), path_.c_str(), kBlockBytes)
                         : archive_read_open_memory(zip_.get(), bytes.data(), bytes.size())) == ARCHIVE_OK);
  }

  /// `prefix` begins each inner path. `used` counts the bytes of the outermost ZIP file.
  std::vector<StoredFile> read(const std::string& prefix, const VisitOptions& options, std::size_t& used) {
    std::vector<StoredFile> files;
    for (std::size_t count = 1; archive_entry* const entry = next_entry(); ++count) {
      const char* const stored = archive_entry_pathname(entry);
      const std::string name = entry_name(stored != nullptr ? stored : "?");
      if (archive_entry_filetype(entry) == S_IFREG && !is_hidden_file(name) && !is_skipped(name, options))
        add({path_ + "/" + name, prefix + name, archive_entry_mtime(entry)}, options, used, files);
      if (count > kMostZipEntries || used > kMostZipMegabytes * 1'000'000)
        throw BadInput(printable(path_), say(kZipTooLarge, kMostZipEntries, kMostZipMegabytes),
                       say(kZipTooLargeHint));
    }
    return files;
  }

 private:
  static constexpr std::size_t kBlockBytes = 16'384;

  static bool is_skipped(const fs::path& name, const VisitOptions& options) {
    const fs::path folders = name.parent_path();
    return options.skips_folder && std::any_of(folders.begin(), folders.end(), [&](const fs::path& one) {
             return options.skips_folder(one);
           });
  }

  void add(StoredFile file, const VisitOptions& options, std::size_t& used, std::vector<StoredFile>& files) {
    const bool opens = options.opens_inner_zips && has_zip_name(file.path);
    const auto bytes = content(opens, used);
    if (opens && bytes && !bytes->empty()) try {
        // One student's broken or huge ZIP file must not stop the others.
        std::size_t with_inner = used;
        std::ranges::move(ZipReader(file.path, *bytes)
                              .read(file.inner_path + "/", {false, options.skips_folder}, with_inner),
                          std::back_inserter(files));
        used = with_inner;
        return;
      } catch (const BadInput&) {
        file.error = not_text_at(1);
        return files.push_back(std::move(file));
      }
    take_content(file, bytes);
    files.push_back(std::move(file));
  }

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

  /// Of a binary file, such as a PDF, it reads only the first block, unless it is a ZIP file to open.
  std::expected<std::string, ReadError> content(bool is_zip, std::size_t& used) {
    std::string bytes;
    std::array<char, kBlockBytes> block{};
    while (const la_ssize_t size = archive_read_data(zip_.get(), block.data(), block.size())) {
      check(size > 0);
      bytes.append(block.data(), static_cast<std::size_t>(size));
      if (!is_zip) used += static_cast<std::size_t>(size);
      if (const std::size_t most = is_zip ? kLargestInnerZip : kLargestTable; bytes.size() > most)
        return std::unexpected(larger_than(most));
      if (!is_zip && bytes.size() == kBlockBytes && decode_damaged_text(bytes).contains('\0')) break;
    }
    return bytes;
  }

  std::string path_;
  Utf8Locale locale_;
  std::unique_ptr<archive, int (*)(archive*)> zip_{archive_read_new(), archive_read_free};
};

std::vector<StoredFile> read_zip(const fs::path& path, const std::string& prefix,
                                 const VisitOptions& options) {
  std::size_t used = 0;
  return ZipReader(path.string()).read(prefix, options, used);
}

StoredFile read_plain_file(const fs::path& path, const fs::path& inner) {
  struct stat status{};
  stat(path.c_str(), &status);
  StoredFile file{path.string(), inner.string(), status.st_mtime};
  take_content(file, read_file(file.path, {kLargestTable}));
  return file;
}

/// One student's broken ZIP file must not stop the others.
std::vector<StoredFile> read_in_folder(const fs::path& path, const fs::path& inner,
                                       const VisitOptions& options) try {
  if (!is_zip_file(path)) return {read_plain_file(path, inner)};
  return read_zip(path, inner.string() + "/", options);
} catch (const BadInput&) {
  return {read_plain_file(path, inner)};
}

}  // namespace

void visit_files(const std::string& place, const VisitOptions& options,
                 const std::function<void(const StoredFile&)>& visit) {
  std::error_code none;
  if (!fs::exists(place, none)) throw BadInput(printable(place), say(kNoSuchPlace));
  if (!fs::is_directory(place, none)) {
    if (!is_zip_file(place)) return visit(read_plain_file(place, fs::path(place).filename()));
    for (const StoredFile& file : read_zip(place, "", options)) visit(file);
    return;
  }
  for (fs::recursive_directory_iterator entry(place, fs::directory_options::skip_permission_denied), end;
       entry != end; ++entry) {
    const fs::path& path = entry->path();
    if (options.skips_folder && entry->is_directory(none) && options.skips_folder(path.filename()))
      entry.disable_recursion_pending();
    if (entry->is_regular_file(none) && !entry->is_symlink(none) && !is_hidden_file(path))
      for (const StoredFile& file : read_in_folder(path, path.lexically_relative(place), options))
        visit(file);
  }
}

}  // namespace netsplit::course
