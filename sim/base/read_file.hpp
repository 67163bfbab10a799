#pragma once
// Reads a whole file, as bytes or as text.

#include <cstddef>
#include <cstdint>
#include <expected>
#include <string>

#include "sim/base/encoding.hpp"

namespace netsplit {

inline constexpr Text kFileMissing{"there is no such file", "no existe ese archivo"};

struct ReadLimits {
  std::size_t most_bytes = SIZE_MAX;
  /// Whether a pipe, a device or "-", the standard input, may be read. They can block for ever.
  bool takes_pipes = false;
};

/// O(bytes).
std::expected<std::string, ReadError> read_file(const std::string& path, ReadLimits limits = {});
/// Returns UTF-8, by the rule of decode_text().
std::expected<std::string, ReadError> read_text_file(const std::string& path, ReadLimits limits = {});

/// The error for more bytes than this limit.
ReadError larger_than(std::size_t most_bytes);

}  // namespace netsplit
