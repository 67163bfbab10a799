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
constexpr Text kTrailingBytes{
    "other bytes follow the compressed data of this file, and were not read. Unpack it yourself, and put those bytes into a file of their own",
    "a los datos comprimidos de este archivo les siguen otros bytes, que no se han leído. Descomprímalo usted y ponga esos bytes en un archivo aparte"};

/// A tar.gz is two levels.
constexpr int kDeepestArchive = 8;

/// A reader of libarchive over a stream of blocks.
class ArchiveReader {
 public:
  /// For compressed bytes it only decompresses, so the result has one entry. `rest` must outlive it.
  ArchiveReader(std::string_view head, const Blocks& rest) : head_(head), rest_(rest) {
    if (is_compressed(head)) {
      for (const auto support : {archive_read_support_filter_bzip2, archive_read_support_filter_xz,
                                 archive_read_support_filter_zstd, archive_read_support_format_raw,
                                 archive_read_support_format_empty})
        support(reader_.get());
    } else {
      archive_read_support_format_tar(reader_.get());
      archive_read_support_format_zip_streamable(reader_.get());
    }
    is_open_ = archive_read_open(reader_.get(), this, nullptr, give_block, nullptr) == ARCHIVE_OK;
    if (!is_open_) flaw_ = StreamFlaw::damaged;
  }
  // libarchive has its address.
  ArchiveReader(const ArchiveReader&) = delete;
  ArchiveReader& operator=(const ArchiveReader&) = delete;

  /// Null after the last one that can be read.
  archive_entry* next_entry() {
    archive_entry* entry = nullptr;
    if (!is_open_) return nullptr;
    const int status = archive_read_next_header(reader_.get(), &entry);
    if (status < ARCHIVE_OK && status != ARCHIVE_WARN) flaw_ = StreamFlaw::damaged;
    return status == ARCHIVE_OK || status == ARCHIVE_WARN ? entry : nullptr;
  }

  /// The next block of the entry. It reads small pieces, because libarchive drops the piece in which it finds
  /// damage.
  std::string_view next() {
    constexpr std::size_t kPiece = 4096;
    std::size_t filled = 0;
    while (filled < buffer_.size()) {
      const la_ssize_t size =
          archive_read_data(reader_.get(), &buffer_[filled], std::min(kPiece, buffer_.size() - filled));
      if (size < 0) flaw_ = StreamFlaw::damaged;
      if (size <= 0) break;
      filled += static_cast<std::size_t>(size);
    }
    return {buffer_.data(), filled};
  }

  /// Requires a compressed stream that has been read to its end.
  void look_for_trailing_bytes() {
    if (flaw_ != StreamFlaw::none) return;
    const auto unread = static_cast<std::size_t>(given_ - archive_filter_bytes(reader_.get(), -1));
    if (unread > last_.size() || has_data(last_.substr(last_.size() - unread), rest_))
      flaw_ = StreamFlaw::trailing_bytes;
  }
  StreamFlaw flaw() const { return flaw_; }

 private:
  static la_ssize_t give_block(archive* /*reader*/, void* self, const void** data) {
    auto& own = *static_cast<ArchiveReader*>(self);
    own.last_ = own.head_.empty() ? own.rest_() : std::exchange(own.head_, {});
    own.given_ += std::ssize(own.last_);
    *data = own.last_.data();
    return std::ssize(own.last_);
  }

  /// The first block until libarchive has taken it, and the last block that it has taken.
  std::string_view head_, last_;
  const Blocks& rest_;
  la_int64_t given_ = 0;
  bool is_open_ = false;
  std::string buffer_ = std::string(kBlockSize, '\0');
  StreamFlaw flaw_ = StreamFlaw::none;
  std::unique_ptr<archive, int (*)(archive*)> reader_{archive_read_new(), archive_read_free};
};

class Unpacker {
 public:
  explicit Unpacker(FileReader read) : read_(std::move(read)) {}

  void open(const std::string& name, std::string_view head, const Blocks& rest, int depth = 0) {
    if (!is_packed(head)) return read_(name, head, rest);
    if (depth >= kDeepestArchive) return note(StreamFlaw::damaged);
    if (is_gzip(head)) {
      GzipReader reader(head, rest);
      open_stream(name, [&] { return reader.next(); }, depth + 1);
      return note(reader.flaw());
    }
    const bool is_stream = is_compressed(head);
    ArchiveReader reader(head, rest);
    if (!is_stream) open_entries(name, reader, depth + 1);
    else if (reader.next_entry() != nullptr) open_stream(name, [&] { return reader.next(); }, depth + 1);
    if (is_stream && !is_too_large()) reader.look_for_trailing_bytes();
    note(reader.flaw());
  }

  bool is_too_large() const {
    return std::max(bytes_, inflated_ / 2) > kMostUnpackedBytes || files_ > kMostLogFiles;
  }
  UserText flaw() const {
    if (is_too_large()) return say(kTooLargeUnpacked, kMostUnpackedBytes / 1'000'000'000, kMostLogFiles);
    switch (flaw_) {
      case StreamFlaw::damaged: return say(kDamagedArchive);
      case StreamFlaw::trailing_bytes: return say(kTrailingBytes);
      case StreamFlaw::none: break;
    }
    return {};
  }

 private:
  void note(StreamFlaw flaw) { flaw_ = std::max(flaw_, flaw); }

  /// Passes on the blocks of `next`, adds them to `count`, and stops at the limits.
  Blocks counted(Blocks next, std::uint64_t& count) const {
    return [this, next = std::move(next), &count] {
      const std::string_view block = is_too_large() ? std::string_view{} : next();
      count += block.size();
      return block;
    };
  }

  /// Opens the bytes, and then skips those that are left. They count too, and a checksum follows them.
  void open_whole(const std::string& name, std::string_view head, const Blocks& rest, int depth) {
    open(name, head, rest, depth);
    skip(rest);
  }
  static void skip(const Blocks& blocks) {
    while (!blocks().empty()) {
    }
  }

  void open_stream(const std::string& name, const Blocks& decompressed, int depth) {
    const std::string_view first = decompressed();
    // An archive counts its own files.
    std::uint64_t& count = is_packed(first) ? inflated_ : bytes_;
    count += first.size();
    open_whole(name, first, counted(decompressed, count), depth);
  }

  void open_entries(const std::string& name, ArchiveReader& reader, int depth) {
    const Blocks blocks = counted([&] { return reader.next(); }, bytes_);
    for (; !is_too_large(); ++files_) {
      archive_entry* const entry = reader.next_entry();
      if (entry == nullptr) return;
      // A stated size saves the unpacking.
      if (archive_entry_size(entry) > static_cast<la_int64_t>(kMostUnpackedBytes))
        bytes_ = kMostUnpackedBytes + 1;
      const char* const stored = archive_entry_pathname(entry);
      std::string inner = stored == nullptr ? "" : std::string("/") + stored;
      if (inner.starts_with("/./")) inner.erase(0, 2);
      if (archive_entry_filetype(entry) == S_IFREG && inner[inner.rfind('/') + 1] != '.')
        open_whole(name + inner, blocks(), blocks, depth);
      else skip(blocks);
    }
  }

  FileReader read_;
  std::uint64_t bytes_ = 0, files_ = 0;
  /// The bytes of archives that were compressed.
  std::uint64_t inflated_ = 0;
  StreamFlaw flaw_ = StreamFlaw::none;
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
