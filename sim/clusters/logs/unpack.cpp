#include "sim/clusters/logs/unpack.hpp"

#include <archive.h>
#include <archive_entry.h>
#include <sys/stat.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/base/utf8_locale.hpp"
#include "sim/clusters/logs/gzip.hpp"

namespace netsplit::logs {
namespace {

constexpr Text kTooLargeUnpacked{
    "this file unpacks to more than {} GB or {} files, so netsplit skips it. Unpack the logs of the incident yourself",
    "este archivo contiene más de {} GB o de {} archivos, así que netsplit lo omite. Descomprima usted los registros del incidente"};
constexpr Text kDamagedArchive{
    "this file is damaged, cut short or encrypted, so lines are missing. Copy it again, or unpack it yourself",
    "este archivo está dañado, incompleto o cifrado, así que faltan líneas. Vuelva a copiarlo o descomprímalo usted"};

/// A tar.gz is two levels.
constexpr int kDeepestArchive = 8;

struct PackedBytes {
  std::string_view head;
  const Blocks& rest;

  static la_ssize_t next(archive* /*reader*/, void* self, const void** data) {
    auto& bytes = *static_cast<PackedBytes*>(self);
    const std::string_view block = bytes.head.empty() ? bytes.rest() : std::exchange(bytes.head, {});
    *data = block.data();
    return std::ssize(block);
  }
};

class Unpacker {
 public:
  explicit Unpacker(FileReader read) : read_(std::move(read)) {}

  void open(const std::string& name, std::string_view head, const Blocks& rest, int depth = 0) {
    if (!is_packed(head)) return read_(name, head, rest);
    if (is_gzip(head) && depth < kDeepestArchive) return open_gzip(name, head, rest, depth + 1);
    PackedBytes packed{head, rest};
    const std::unique_ptr<archive, int (*)(archive*)> reader{archive_read_new(), archive_read_free};
    for (const auto support :
         {archive_read_support_filter_bzip2, archive_read_support_filter_xz, archive_read_support_filter_zstd,
          archive_read_support_format_tar, archive_read_support_format_zip_streamable,
          archive_read_support_format_raw, archive_read_support_format_empty})
      support(reader.get());
    if (depth < kDeepestArchive &&
        archive_read_open(reader.get(), &packed, nullptr, PackedBytes::next, nullptr) == ARCHIVE_OK)
      open_entries(name, reader.get(), depth + 1);
    else is_damaged_ = true;
  }

  bool is_too_large() const {
    return std::max(bytes_, inflated_ / 2) > kMostUnpackedBytes || files_ > kMostLogFiles;
  }
  UserText flaw() const {
    if (is_too_large()) return say(kTooLargeUnpacked, kMostUnpackedBytes / 1'000'000'000, kMostLogFiles);
    return is_damaged_ ? say(kDamagedArchive) : UserText{};
  }

 private:
  void open_gzip(const std::string& name, std::string_view head, const Blocks& rest, int depth) {
    GzipReader reader(head, rest);
    const std::string_view first = reader.next();
    // An archive counts its own files.
    std::uint64_t& count = is_packed(first) ? inflated_ : bytes_;
    count += first.size();
    const Blocks blocks = [&] {
      const std::string_view block = is_too_large() ? std::string_view{} : reader.next();
      count += block.size();
      return block;
    };
    open(name, first, blocks, depth);
    // The checksum follows the last byte.
    while (!blocks().empty()) {
    }
    is_damaged_ = is_damaged_ || reader.is_damaged();
  }

  void open_entries(const std::string& name, archive* reader, int depth) {
    std::string buffer(kBlockSize, '\0');
    const Blocks blocks = [&] { return fill(reader, buffer); };
    for (archive_entry* entry = nullptr; !is_too_large(); ++files_) {
      const int status = archive_read_next_header(reader, &entry);
      is_damaged_ = is_damaged_ || (status < ARCHIVE_OK && status != ARCHIVE_WARN);
      if (status != ARCHIVE_OK && status != ARCHIVE_WARN) return;
      // A stated size saves the unpacking.
      if (archive_entry_size(entry) > static_cast<la_int64_t>(kMostUnpackedBytes))
        bytes_ = kMostUnpackedBytes + 1;
      const char* const stored = archive_entry_pathname(entry);
      std::string inner =
          archive_format(reader) == ARCHIVE_FORMAT_RAW || stored == nullptr ? "" : std::string("/") + stored;
      if (inner.starts_with("/./")) inner.erase(0, 2);
      if (archive_entry_filetype(entry) == S_IFREG && inner[inner.rfind('/') + 1] != '.')
        open(name + inner, blocks(), blocks, depth);
      // Skipped bytes count too.
      while (!blocks().empty()) {
      }
    }
  }

  /// It reads small pieces, because libarchive drops the piece in which it finds damage.
  std::string_view fill(archive* reader, std::string& buffer) {
    constexpr std::size_t kPiece = 4096;
    std::size_t filled = 0;
    while (filled < buffer.size() && !is_too_large()) {
      const la_ssize_t size =
          archive_read_data(reader, &buffer[filled], std::min(kPiece, buffer.size() - filled));
      is_damaged_ = is_damaged_ || size < 0;
      if (size <= 0) break;
      filled += static_cast<std::size_t>(size);
    }
    bytes_ += filled;
    return {buffer.data(), filled};
  }

  FileReader read_;
  std::uint64_t bytes_ = 0, files_ = 0;
  /// The bytes of archives that were in gzip.
  std::uint64_t inflated_ = 0;
  bool is_damaged_ = false;
};

}  // namespace

UserText unpack(const std::string& name, std::istream& input, const FileReader& read) {
  const Utf8Locale locale;
  std::string buffer(kBlockSize, '\0');
  const Blocks blocks = [&] {
    input.read(buffer.data(), kBlockSize);
    return std::string_view(buffer.data(), static_cast<std::size_t>(input.gcount()));
  };
  const bool can_seek = input.tellg() == 0;
  std::string_view head = blocks();
  if (can_seek && is_packed(head)) {
    Unpacker measure([](const std::string&, std::string_view, const Blocks&) {});
    measure.open(name, head, blocks);
    if (measure.is_too_large()) return measure.flaw();
    input.clear();
    input.seekg(0);
    head = blocks();
  }
  Unpacker unpacker(read);
  unpacker.open(name, head, blocks);
  return unpacker.flaw();
}

}  // namespace netsplit::logs
