#pragma once
// Tells the format of a settings file from its content.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/clusters/config/hocon.hpp"

namespace netsplit::config {

/// `unknown` is read as HOCON, because it may define variables.
enum class Format : std::uint8_t {
  unknown,
  hocon,
  xml,
  jvm_flags,
  yaml,
  spring,
  etcd,
  erlang_terms,
  erlang_flags,
  elixir,
  rabbitmq
};

constexpr bool is_erlang(Format format) { return format >= Format::erlang_terms; }

/// The name counts only if the content fits several formats, as that of an empty vm.args does.
Format format_of(const SourceFile& file, const HoconOptions& options = {});

/// Returns the paths of the objects called akka or pekko. It does not look inside them.
std::vector<std::string> roots_in(const Hocon& settings);

struct Statement {
  std::string_view text;
  std::uint32_t line = 0;
};
/// Returns the lines without their indentation and their comments. Leaves out those that are then empty.
std::vector<Statement> statements_of(std::string_view text);

struct JvmFlag {
  std::string key, value;
  std::uint32_t line = 0;
  /// It follows -jar FILE, so the JVM passes it on to the program.
  bool is_argument = false;
};
/// Finds each -Dkey=value in a file of options, a script or a command line.
std::vector<JvmFlag> jvm_flags_in(std::string_view text);

/// Finds the variables to which a script, a Dockerfile or a unit gives one plain word.
std::vector<std::pair<std::string, std::string>> variables_in(std::string_view text);
bool is_variable_name(std::string_view name);

}  // namespace netsplit::config
