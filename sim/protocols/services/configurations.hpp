#pragma once
// The ports between the servers of a sharded store and its controller.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"

namespace netsplit::configurations {

inline constexpr Text kNumberHelp{"the number of the configuration, from 1",
                                  "el número de la configuración, desde 1"};

/// Gets no answer if the configuration does not exist yet.
struct Ask {
  static constexpr std::string_view name = "ask-configuration";
  static constexpr std::string_view spanish = "una petición de configuración|peticiones de configuración";
  static constexpr MessageLook look = kRoutineMessage;
  std::int64_t number = 1;
  static void fields(Fields<Ask>& f) { f("number", &Ask::number, kNumberHelp); }
};

struct Configuration {
  static constexpr std::string_view name = "configuration";
  static constexpr std::string_view spanish = "una configuración|configuraciones";
  std::int64_t number = 1;
  /// By shard: the group that owns it.
  std::vector<std::uint32_t> owners{};
  std::size_t wire_bytes() const { return 8 + 4 * owners.size(); }
  static void fields(Fields<Configuration>& f) { f("number", &Configuration::number, kNumberHelp); }
};

struct Port {
  static constexpr std::string_view name = "shard-controller";
  using Messages = List<Ask>;
};

struct Replies {
  static constexpr std::string_view name = "configurations";
  using Messages = List<Configuration>;
};

}  // namespace netsplit::configurations
