#include "sim/scenario/saved_text.hpp"

#include "sim/base/display.hpp"
#include "sim/base/read_file.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit {

std::optional<std::string> saved_text(const std::string& file, std::size_t most_bytes) {
  auto text = read_text_file(file, {most_bytes});
  if (text) return std::move(*text);
  if (text.error().kind == ReadError::Kind::not_text) throw BadInput(printable(file), text.error());
  return {};
}

}  // namespace netsplit
