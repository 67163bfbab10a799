#pragma once
// Reads a text file that may be missing.

#include <cstddef>
#include <optional>
#include <string>

namespace netsplit {

/// Nothing if the file cannot be read, or has more bytes. Throws BadInput if it is no text. O(bytes).
std::optional<std::string> saved_text(const std::string& file, std::size_t most_bytes);

}  // namespace netsplit
