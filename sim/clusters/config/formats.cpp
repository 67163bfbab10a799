#include "sim/clusters/config/formats.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <sstream>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"

namespace netsplit::config {
namespace {

using Statements = std::vector<Statement>;
using Words = std::initializer_list<std::string_view>;

bool begins_with_any(std::string_view text, Words starts) {
  return std::ranges::any_of(starts, [&](std::string_view start) { return text.starts_with(start); });
}

bool has_line(const Statements& all, Words starts) {
  return std::ranges::any_of(all, [&](const Statement& one) { return begins_with_any(one.text, starts); });
}

bool begins_word(std::string_view line, std::size_t at) {
  return at == 0 || std::string_view(" \t\"'=[,(").find(line[at - 1]) != std::string_view::npos;
}

bool has_word(const Statements& all, Words starts) {
  for (const Statement& one : all)
    for (const std::string_view start : starts)
      for (auto at = one.text.find(start); at != std::string_view::npos; at = one.text.find(start, at + 1))
        if (begins_word(one.text, at)) return true;
  return false;
}

bool has_hocon_root(const SourceFile& file, const HoconOptions& options) try {
  Problems ignored;
  const std::vector<std::string> roots = roots_in(read_hocon({file}, options, ignored));
  return std::ranges::any_of(roots, [](const std::string& root) { return !root.starts_with("-D"); });
} catch (const BadInput&) {
  return false;
}

bool begins_as_yaml(std::string_view first) {
  const std::size_t end = first.find_first_of(" \t=");
  return begins_with_any(first, {"---", "- ", "%YAML", "{{-", "{{/*"}) ||
         (first.substr(0, end).ends_with(':') && !first.ends_with('{'));
}

/// "[Service]" begins a section of an INI file.
bool begins_as_terms(std::string_view first) {
  return first.starts_with('%') || (first.starts_with('[') && (first.size() == 1 || !is_letter(first[1])));
}

/// For a file with one setting or command in each line.
Format format_of_lines(const SourceFile& file, const Statements& all) {
  if (has_line(all, {"import Config", "use Mix.Config", "config :", "config(:"})) return Format::elixir;
  // Broken HOCON must get its syntax error.
  if (has_line(all, {"include \"", "include required(", "akka ", "akka.", "akka{", "akka:", "pekko ",
                     "pekko.", "pekko{", "pekko:"}))
    return Format::hocon;
  if (has_word(all, {"ETCD_", "--election-timeout", "--initial-cluster"})) return Format::etcd;
  if (has_line(all, {"cluster_partition_handling", "cluster_formation.", "net_ticktime", "listeners.",
                     "loopback_users", "vm_memory_high_watermark"}) &&
      !has_word(all, {"-kernel"}))
    return Format::rabbitmq;
  if (!jvm_flags_in(file.text).empty() || has_word(all, {"-Xm", "-XX:", "-J-"})) return Format::jvm_flags;
  if (has_word(all, {"-kernel", "-sname ", "-setcookie ", "-connect_all ", "+zdbbl"}) ||
      has_line(all, {"+", "-name ", "-env ", "-args_file ", "-config ", "-proto_dist "}))
    return Format::erlang_flags;
  if (has_line(all, {"export ", "ENV ", "Environment="})) return Format::jvm_flags;
  return has_line(all, {"spring."}) ? Format::spring : Format::unknown;
}

Format format_by_name(const std::string& path) {
  const std::string name = std::filesystem::path(path).filename().string();
  if (name.contains(".args")) return Format::erlang_flags;
  if (name.ends_with(".exs")) return Format::elixir;
  return name == "rabbitmq.conf" || name == "rabbitmq-env.conf" ? Format::rabbitmq : Format::unknown;
}

bool names_jar(std::string_view text) {
  return text.find(".jar", text.find("-jar")) != std::string_view::npos;
}

/// Removes a value from the start of the text. It may be in quotes, which a script may have escaped.
std::string take_flag_value(std::string_view& rest) {
  for (const std::string_view quote : {"\"", "'", "\\\""})
    if (const std::size_t end = rest.find(quote, quote.size());
        rest.starts_with(quote) && end != std::string_view::npos &&
        !begins_with_any(rest.substr(quote.size()), {",", " "}))
      return std::string(std::exchange(rest, rest.substr(end)).substr(quote.size(), end - quote.size()));
  std::size_t end = std::min(rest.find_first_of(" \t\"'\\;"), rest.size());
  // "-Dtimeout=5 s" is one argument.
  if (const std::size_t last = rest.find_first_not_of("abcdefghijklmnopqrstuvwxyz", end + 1);
      end > 0 && is_digit(rest[end - 1]) && rest.substr(end).starts_with(' ') &&
      hocon_duration(rest.substr(0, last)) && last != end + 1)
    end = std::min(last, rest.size());
  return std::string(std::exchange(rest, rest.substr(end)).substr(0, end));
}

}  // namespace

std::vector<Statement> statements_of(std::string_view text) {
  std::vector<Statement> all;
  for (std::uint32_t number = 1; !text.empty(); ++number) {
    std::string_view line = take_line(text);
    line = line.substr(0, std::min(line.find(" #"), line.find("\t#")));
    line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
    if (!line.empty() && !begins_with_any(line, {"#", "//", ";", "::", "REM ", "rem "}))
      all.push_back({trimmed_end(line), number});
  }
  return all;
}

std::vector<JvmFlag> jvm_flags_in(std::string_view text) {
  std::vector<JvmFlag> flags;
  bool follows_jar = false;
  for (auto [rest, line] : statements_of(text)) {
    for (auto at = rest.find("-D"); at != std::string_view::npos; at = rest.find("-D")) {
      const bool is_flag =
          begins_word(rest, at) || rest.substr(0, at).ends_with("-J") || rest.substr(0, at).ends_with(":-");
      follows_jar = follows_jar || names_jar(rest.substr(0, at));
      rest.remove_prefix(at + 2);
      if (!is_flag) continue;
      std::string key(rest.substr(0, rest.find_first_of("= \t")));
      rest.remove_prefix(key.size());
      std::erase_if(key, [](char c) { return c == '"' || c == '\''; });
      if (key.empty() || !rest.starts_with('=')) continue;
      rest.remove_prefix(1);
      flags.push_back({key, take_flag_value(rest), line, follows_jar});
    }
    follows_jar = rest.ends_with('\\') && (follows_jar || names_jar(rest));
  }
  return flags;
}

bool is_variable_name(std::string_view name) {
  return !name.empty() &&
         name.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789") == std::string_view::npos;
}

std::vector<std::pair<std::string, std::string>> variables_in(std::string_view text) {
  std::vector<std::pair<std::string, std::string>> variables;
  for (const Statement& one : statements_of(text)) {
    std::string line(one.text.substr(one.text.starts_with("Environment=") ? one.text.find('=') + 1 : 0));
    std::erase_if(line, [](char c) { return c == '"' || c == '\'' || c == '\\'; });
    std::istringstream stream(line);
    std::vector<std::string> words{std::istream_iterator<std::string>(stream), {}};
    if (words.size() == 3 && words[0] == "ENV" && is_variable_name(words[1]))
      words = {words[1] + "=" + words[2]};
    for (std::size_t w = 0; w < words.size(); ++w) {
      const std::size_t equals = words[w].find('=');
      // "7 s" has lost its quotes.
      const bool has_unit =
          w + 1 < words.size() && is_digit(words[w].back()) && hocon_duration("1 " + words[w + 1]);
      if (equals < words[w].size() - 1 && is_variable_name(words[w].substr(0, equals)) &&
          words[w].find_first_of("$`%") == std::string::npos)
        variables.emplace_back(words[w].substr(0, equals),
                               words[w].substr(equals + 1) + (has_unit ? words[w + 1] : ""));
    }
  }
  return variables;
}

std::vector<std::string> roots_in(const Hocon& settings) {
  std::vector<std::string> roots;
  for (const auto& [key, member] : settings.members) {
    if (member.kind != Hocon::Kind::object || key.contains('.')) continue;
    if (key == "akka" || key == "pekko") roots.push_back(key);
    else
      for (std::string& inner : roots_in(member)) roots.push_back(inner.insert(0, key + "."));
  }
  return roots;
}

Format format_of(const SourceFile& file, const HoconOptions& options) {
  const Statements all = statements_of(file.text);
  const auto plain = std::ranges::find_if(
      all, [](const Statement& one) { return !begins_with_any(one.text, {"<%", "{%"}); });
  const std::string_view first = plain == all.end() ? "" : plain->text;
  if (first.starts_with('<')) return Format::xml;
  if (has_hocon_root(file, options)) return Format::hocon;
  // JSON is YAML too.
  if (begins_as_yaml(first) || has_line(all, {"apiVersion:", "\"apiVersion\"", "{\"apiVersion\""}))
    return Format::yaml;
  if (begins_as_terms(first)) return Format::erlang_terms;
  const Format format = format_of_lines(file, all);
  return format == Format::unknown ? format_by_name(file.path) : format;
}

}  // namespace netsplit::config
