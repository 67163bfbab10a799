#pragma once
// Reads the files of a folder or of a ZIP file. It unpacks nothing to a disk.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "sim/base/encoding.hpp"

namespace netsplit::course {

struct StoredFile {
  /// The path as the user would write it, and its part inside the named folder or ZIP file. A ZIP file counts
  /// as a folder.
  std::string path, inner_path;
  /// Unit: seconds since 1970.
  std::int64_t modified = 0;
  /// In UTF-8. With an error, it has at most the legible parts, which only show whose file this is.
  std::string text{};
  /// The file has more than 4 MB, cannot be read, or is no text.
  std::optional<ReadError> error{};
};

struct VisitOptions {
  /// Whether to open a ZIP file inside another one. One more level is never opened.
  bool opens_inner_zips = false;
  /// Whether to leave out a folder, by its name. Default: none.
  std::function<bool(const std::string&)> skips_folder{};
};

/// Calls `visit` for each file of a folder or a ZIP file, or for the file itself. Leaves out hidden files and
/// links. Throws BadInput if the place is missing, or is a ZIP file that is damaged or too large. Such a ZIP
/// file inside the place is visited as a plain file.
void visit_files(const std::string& place, const VisitOptions& options,
                 const std::function<void(const StoredFile&)>& visit);

}  // namespace netsplit::course
