#pragma once
// The keys that netsplit does not model, with their bearing on a failover. A key in none of these lists is
// not understood.

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/text.hpp"

namespace netsplit::config {

/// The sections of settings files that decide a result.
enum class Section : std::uint8_t {
  patroni,   ///< all of its file, with dots between the levels
  postgres,  ///< postgresql.parameters
  repmgr,
  redis,
  sentinel,   ///< the second word of a line that begins with "sentinel"
  cluster,    ///< below akka.cluster
  bootstrap,  ///< below akka.management.cluster.bootstrap
  kernel,     ///< Erlang's application
};

enum class Bearing : std::uint8_t {
  none,
  slight,    ///< it may move a time, choose among equal servers, or matter in a fault that is not tested
  decisive,  ///< with this value, it can change the result
  unknown,
};

/// The remarks for the last two.
inline constexpr Text kDecisiveKey{"it affects a failover, and netsplit does not model it",
                                   "afecta al relevo, y netsplit no la modela"},
    kUnknownKey{"netsplit does not know this key", "netsplit no conoce esta clave"};
inline constexpr Text kRightKey{"the right key is {}", "la clave correcta es {}"};

/// `value` is in lower case. O(length of the section's lists).
Bearing bearing_of(Section section, std::string_view key, std::string_view value);

/// The newest releases whose keys the section's lists have. Empty if the lists follow no single release.
std::string_view newest_release(Section section);

/// Whether the section's lists have this very key, and not only a pattern that fits it.
bool is_listed_key(Section section, std::string_view key);

/// Whether the text fits the pattern, whose one `*` stands for any characters.
bool fits_pattern(std::string_view text, std::string_view pattern);

}  // namespace netsplit::config
