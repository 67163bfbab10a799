// Opens the files that JSON is read from, and says why one cannot be.

#include "sim/base/read_file.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/json_source.hpp"

#include <utility>

namespace netsplit {

std::optional<std::string> read_json_bytes(const std::string& path, Problems& problems) {
  auto bytes = read_file(path, {.most_bytes = kLargestFile, .takes_pipes = true});
  if (bytes) return std::move(*bytes);
  problems.add(problem_of(path == "-" ? "stdin" : path, bytes.error()));
  return std::nullopt;
}

std::optional<Json> read_json_file(const std::string& path, Problems& problems) {
  const auto bytes = read_json_bytes(path, problems);
  return bytes ? read_json(*bytes, path == "-" ? "stdin" : path, problems) : std::nullopt;
}

}  // namespace netsplit
