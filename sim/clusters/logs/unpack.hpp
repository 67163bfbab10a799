#pragma once
// Opens compressed files and archives as streams. Nothing is written to the disk.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <istream>
#include <string>
#include <string_view>

#include "sim/base/text.hpp"

namespace netsplit::logs {

/// Returns the next block, which is valid until the next call. Only the last blocks are short or empty.
using Blocks = std::function<std::string_view()>;
/// Gets the name of a file, its first block, and the further ones.
using FileReader = std::function<void(const std::string&, std::string_view, const Blocks&)>;

/// For one archive, with all archives in it.
inline constexpr std::uint64_t kMostUnpackedBytes = 2'000'000'000;
inline constexpr std::size_t kMostLogFiles = 2000;

inline constexpr std::size_t kBlockSize = std::size_t{256} << 10U;

/// The later ones are worse.
enum class StreamFlaw : std::uint8_t { none, trailing_bytes, damaged };

/// Whether the bytes are in gzip, bzip2, xz or zstd.
inline bool is_compressed(std::string_view head) {
  constexpr std::string_view kMagic[] = {"\x1f\x8b", "BZh", "\3757zXZ", "\x28\xb5\x2f\xfd"};
  return std::ranges::any_of(kMagic, [&](std::string_view magic) { return head.starts_with(magic); });
}

inline bool is_packed(std::string_view head) {
  constexpr std::size_t kTarMagicAt = 257;
  return is_compressed(head) || head.starts_with("PK\x03\x04") ||
         (head.find('\0') < kTarMagicAt && head.size() > kTarMagicAt &&
          head.substr(kTarMagicAt).starts_with("ustar"));
}

/// Reads up to the first byte that is not zero, and returns whether there is one.
inline bool has_data(std::string_view head, const Blocks& rest) {
  for (head = head.empty() ? rest() : head; !head.empty(); head = rest())
    if (head.find_first_not_of('\0') != std::string_view::npos) return true;
  return false;
}

/// Calls `read` for a plain file, or for each file in a packed one. A file in an archive has the name
/// "ARCHIVE/FILE". Returns why a part was not read, or an empty text. An input that can seek is measured
/// first, and not read at all if it is too large.
UserText unpack(const std::string& name, std::istream& input, const FileReader& read);

}  // namespace netsplit::logs
