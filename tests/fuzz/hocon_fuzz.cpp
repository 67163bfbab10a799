// Fuzzes the readers of settings files: any bytes give settings or a refusal.

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>

#include "sim/clusters/config/settings.hpp"

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace netsplit;
  const std::string text(reinterpret_cast<const char*>(data), size);
  // An include gets the second half of the input.
  const config::HoconOptions options{[&](const std::string& path) {
                                       return path == "other.conf" ? std::optional(text.substr(size / 2))
                                                                   : std::nullopt;
                                     },
                                     {{"SIZE", "3"}}};
  for (const bool is_erlang : {false, true}) {
    try {
      (is_erlang ? config::erlang_settings({{"fuzz", text}}, {})
                 : config::akka_settings({{"fuzz.conf", text}}, {}, options))
          .parameters.sets("a");
    } catch (const BadInput& error) {
      if (!error.problems().has_errors()) std::abort();
    }
  }
  return 0;
}
