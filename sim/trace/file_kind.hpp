#pragma once
// Recognises netsplit's own output, so that a command replaces nothing else.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/text.hpp"

namespace netsplit {

/// What a flag writes.
enum class FileKind : std::uint8_t {
  trace,
  pcapng,
  chrome_trace,
  shiviz,
  history,
  graphml,
  dot,
  picture,
  run_page,
  report,
  comparison,
  marks_page,
  marks_table,
  scenario,
  results,
  junit,
  golden,
  validation,
};

/// Whether netsplit wrote this file as that kind. Reads at most its first megabytes.
bool is_own_file(const std::string& path, FileKind kind);

/// Whether a write to `path` destroys nothing: there is no file, an empty one, a pipe or a device.
bool is_free_path(const std::string& path);

/// Whether an output of that kind may go to `path` without --force.
inline bool may_replace(const std::string& path, FileKind kind) {
  return is_free_path(path) || is_own_file(path, kind);
}

inline constexpr Text kOtherFile{"this file exists, and is not an earlier output of this kind",
                                 "este archivo ya existe y no es un resultado anterior de este tipo"};
inline constexpr Text kOtherFileHint{"choose another name, or add --force to replace it",
                                     "elija otro nombre, o añada --force para sustituirlo"};

/// The key of a scenario that holds its stamp.
inline constexpr std::string_view kStampKey = "written-by";
/// Adds a line with a digest of the text. People edit scenarios, and an edited one is their work.
/// Requires a pretty-printed JSON object with members, and without kStampKey. O(bytes).
std::string stamped_scenario(std::string_view text);

}  // namespace netsplit
