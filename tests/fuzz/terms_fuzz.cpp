// Fuzzes the reader of Erlang terms: any bytes give terms inside the file, or a refusal.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>

#include "sim/clusters/config/erlang_terms.hpp"
#include "sim/clusters/config/settings.hpp"

namespace {

void check_lines(const std::vector<netsplit::config::Term>& terms, std::int64_t first, std::int64_t last) {
  for (const netsplit::config::Term& term : terms) {
    if (term.line < first || term.line > last) std::abort();
    first = term.line;
    check_lines(term.items, first, last);
  }
}

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace netsplit;
  const config::SourceFile file{"sys.config", "%\n" + std::string(data, data + size)};
  try {
    check_lines(config::read_terms(file), 2, 1 + std::ranges::count(file.text, '\n'));
    config::erlang_settings({file}, {});
  } catch (const BadInput& error) {
    if (!error.problems().has_errors()) std::abort();
  }
  return 0;
}
