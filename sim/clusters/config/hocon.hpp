#pragma once
// Reads HOCON, the format of application.conf. Source: lightbend/config, HOCON.md.
// Such files contain secrets, so no error quotes their text.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/time.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::config {

struct SourceFile {
  enum class Syntax : std::uint8_t { by_extension, hocon, properties };
  std::string path, text;
  Syntax syntax = Syntax::by_extension;
};

struct Origin {
  std::string file;
  std::uint32_t line = 0;
};

/// A value after includes, merges and substitutions. Numbers and booleans are texts.
struct Hocon {
  /// `unresolved`: it needs a variable that is not defined.
  enum class Kind : std::uint8_t { absent, null, text, list, object, unresolved };
  Kind kind = Kind::absent;
  Origin origin{};
  std::string text{};
  std::vector<Hocon> items{};
  /// A member can be absent, and still name its variables.
  std::map<std::string, Hocon, std::less<>> members{};
  /// Undefined variables: those that it needs, and optional ones that would change it.
  std::set<std::string> missing{}, optional{};
  /// Earlier values of the same key do not merge into it.
  bool hides_earlier = false;

  /// Follows keys that are separated by dots. Null if a key is not there.
  const Hocon* find(std::string_view path) const;
};

/// Limits for all files together, with their includes.
inline constexpr std::size_t kMostConfigBytes = std::size_t{4} << 20U, kMostAssignments = 100'000,
                             kMostIncludes = 200, kDeepestNesting = 100;

struct HoconOptions {
  /// Returns the text of an included file, or nothing if there is no such file.
  std::function<std::optional<std::string>(const std::string& path)> load{};
  /// They take the place of environment variables.
  std::map<std::string, std::string, std::less<>> variables{};
};

/// Earlier files override later ones. A missing include adds a warning. Throws BadInput for a syntax error, a
/// cycle of includes, and input beyond the limits.
Hocon read_hocon(const std::vector<SourceFile>& files, const HoconOptions& options, Problems& warnings);

/// Reads "3 s", "30m" or "12 seconds". A bare number means milliseconds. Range: 0 to 100 years.
std::optional<Duration> hocon_duration(std::string_view text);
/// Reads true, yes, on, false, no and off.
std::optional<bool> hocon_boolean(std::string_view text);

}  // namespace netsplit::config
