#pragma once
// Parses HOCON into a flat list of assignments. "a { b = 1 }" becomes "a = {}" and "a.b = 1".

#include <cstdint>
#include <string>
#include <vector>

#include "sim/clusters/config/hocon.hpp"

namespace netsplit::config {

/// Follows each key of a path, so that a path begins with the text of its parent. It is not valid UTF-8.
inline constexpr char kKeyEnd = '\xff';
/// An object inside a list has no key. It gets a path that begins with this character.
inline constexpr char kUnnamed = '\xfe';

/// A part of a concatenation.
struct Piece {
  enum class Kind : std::uint8_t { word, quoted, space, list, empty_object, required, optional };
  Kind kind = Kind::word;
  /// The text, or the path of a substitution.
  std::string text{};
  /// The path at which the file of a substitution is included.
  std::string scope{};
  std::vector<std::vector<Piece>> items{};
};

struct Assignment {
  std::string path;
  std::vector<Piece> value;
  Origin origin;
  /// The number of assignments before its field. A self-reference sees only those.
  std::size_t earlier = 0;
};

/// Later assignments override earlier ones. Arguments and errors are those of read_hocon().
std::vector<Assignment> parse_hocon(const std::vector<SourceFile>& files, const HoconOptions& options,
                                    Problems& warnings);

[[noreturn]] void refuse_at(const Origin& origin, UserText message, UserText hint = {});
Problem warning_at(const Origin& origin, UserText message, UserText hint = {});

}  // namespace netsplit::config
