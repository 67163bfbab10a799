#include "sim/clusters/config/sources.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/encoding.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/config_get.hpp"
#include "sim/clusters/config/formats.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/clusters/config/yaml_values.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/json_source.hpp"
#include "sim/scenario/saved_text.hpp"

namespace netsplit::config {
namespace {

constexpr Text kNoHoconElement{"this XML file has no element <hocon>",
                               "este archivo XML no tiene ningún elemento <hocon>"};
constexpr Text kIsLog{"this is a log, not a settings file", "esto es un registro, no un archivo de ajustes"};
constexpr Text kIsLogHint{"read it with `replay`", "léalo con `replay`"};
constexpr Text kIsSpring{
    "netsplit does not read Spring's settings, because only your code can pass them to Akka or Pekko",
    "netsplit no lee los ajustes de Spring, porque solo su código puede pasárselos a Akka o Pekko"};
constexpr Text kKeysAsYaml{
    "netsplit does not read cluster keys that are written as YAML, as for Spring or Helm",
    "netsplit no lee las claves de clúster escritas como YAML, como las de Spring o Helm"};
constexpr Text kWriteHocon{
    "name the application.conf that your program really gets, or the output of `helm template`",
    "indique el application.conf que recibe realmente su programa, o la salida de `helm template`"};
constexpr Text kIsEtcd{"netsplit does not read the settings of etcd", "netsplit no lee los ajustes de etcd"};
constexpr Text kIsEtcdHint{
    "the protocol raft has its heartbeat-interval, election-timeout and pre-vote. Try the scenario raft/leader-dies with raft.election-timeout=500ms",
    "el protocolo raft tiene sus heartbeat-interval, election-timeout y pre-vote. Pruebe el escenario raft/leader-dies con raft.election-timeout=500ms"};
constexpr Text kIsTemplate{"this is a template, and netsplit does not fill in its values",
                           "esto es una plantilla, y netsplit no rellena sus valores"};
constexpr Text kIsEncoded{"netsplit does not read {}, which is encoded in Base64",
                          "netsplit no lee {}, que está codificado en Base64"};
constexpr Text kSetTwice{"line {1} sets {0} too, and netsplit cannot tell which one your cluster uses",
                         "la línea {1} también define {0}, y netsplit no puede saber cuál usa su clúster"};
constexpr Text kSetTwiceHint{"save the settings of one cluster as a file of their own",
                             "guarde en un archivo aparte los ajustes de un solo clúster"};
constexpr Text kManyTexts{"the YAML files have more than {} texts with settings",
                          "los archivos YAML tienen más de {} textos con ajustes"};
constexpr Text kNamesFile{"netsplit does not open the file of -D{}. Make sure that you name it too",
                          "netsplit no abre el archivo de -D{}. Asegúrese de indicarlo también"};
constexpr Text kForcedKey{"netsplit does not read variables that begin with CONFIG_FORCE_",
                          "netsplit no lee las variables que empiezan por CONFIG_FORCE_"};
constexpr Text kForcedKeyHint{"write them as -D flags of the JVM", "escríbalas como opciones -D de la JVM"};
constexpr Text kMaybeSpring{
    "these are Spring's settings. netsplit assumes that your code passes them to the actor system",
    "estos ajustes son de Spring. netsplit supone que su código se los pasa al sistema de actores"};
constexpr Text kWithVariables{"{0}; {1} {1:variable|variables}", "{0}; {1} {1:variable|variables}"};
constexpr Text kAfterJar{"-D{} has no effect, because it follows the JAR file",
                         "-D{} no tiene efecto, porque va detrás del archivo JAR"};
constexpr Text kOfConfigGet{"the output of CONFIG GET", "la salida de CONFIG GET"};
constexpr Text kInsideKey{"{}{}{} in {}", "{}{}{} en {}"};
/// By Format.
constexpr Text kFormatNames[] = {
    {"no cluster settings", "sin ajustes de clúster"},
    {"HOCON", "HOCON"},
    {"HOCON in XML", "HOCON en XML"},
    {"-D flags", "opciones -D"},
    {"YAML without cluster settings", "YAML sin ajustes de clúster"},
    {"Spring's settings, which are not read", "ajustes de Spring, que no se leen"},
    kIsEtcd,
    {"Erlang terms", "términos de Erlang"},
    {"flags of Erlang", "opciones de Erlang"},
    {"Elixir's Config", "Config de Elixir"},
    {"RabbitMQ's settings", "ajustes de RabbitMQ"}};

/// Blanks all but the content of <hocon>, so that its lines keep their numbers.
void keep_hocon_element(SourceFile& file) {
  std::string& text = file.text;
  const auto blank = [&](std::size_t from, std::size_t to) {
    for (; from < std::min(to, text.size()); ++from)
      if (text[from] != '\n' && text[from] != '\r') text[from] = ' ';
  };
  for (std::size_t at = text.find("<!--"); at != std::string::npos; at = text.find("<!--", at))
    blank(at, std::min(text.find("-->", at), text.size()) + 3);
  const auto keep = [&](std::string_view open, std::string_view close) {
    const std::size_t at = text.find(open);
    if (at == std::string::npos) return false;
    blank(text.find(close, at), text.size());
    blank(0, at + open.size());
    return true;
  };
  if (!keep("<hocon>", "</hocon>")) refuse_at({file.path}, say(kNoHoconElement));
  keep("<![CDATA[", "]]>");
}

SourceFile load_named(const std::string& path) {
  Problems problems;
  auto bytes = read_json_bytes(path, problems);
  if (!bytes) throw BadInput(std::move(problems));
  SourceFile file{path == "-" ? "stdin" : path, ""};
  if (is_cluster_log(decode_damaged_text(*bytes)) && !is_settings_name(path))
    refuse_at({file.path}, say(kIsLog), say(kIsLogHint));
  const auto text = decode_text(*bytes);
  if (!text) throw BadInput(printable(file.path), text.error());
  if (text->size() > kMostConfigBytes) refuse_at({file.path}, larger_than(kMostConfigBytes).message);
  // Text from a web page often has no-break spaces.
  constexpr std::string_view kNoBreakSpace = "\u00a0";
  for (std::string_view rest = *text; !rest.empty(); file.text += '\n')
    for (const char c : take_line(rest)) {
      file.text += c;
      if (file.text.ends_with(kNoBreakSpace))
        file.text.replace(file.text.size() - kNoBreakSpace.size(), kNoBreakSpace.size(), " ");
    }
  return file;
}

bool includes_text(std::string_view text, std::string_view part) { return text.contains(part); }

bool is_cluster_key(std::string_view key) {
  return includes_text(key, "akka.cluster.") || includes_text(key, "pekko.cluster.");
}

/// The variables of a script become substitutions: $A, $(A), %A%, ${A}s and ${A:-default}.
std::string hocon_of(const JvmFlag& flag) {
  std::string key;
  for (const char c : to_json_text(Json(flag.key))) key += c == '.' ? "\".\"" : std::string(1, c);
  const auto quoted = [](const std::string& text) { return to_json_text(Json(text)); };
  const std::string& value = flag.value;
  const std::size_t begin = std::min(value.find_first_not_of("$%{("), value.size()),
                    end = value.find_first_of(":%})", begin);
  const std::string name = value.substr(begin, end - begin);
  if (begin == 0 || !is_variable_name(name)) return fmt::format("{} = {},", key, quoted(value));
  const std::string rest = value.substr(begin + name.size());
  if (rest.starts_with(":-") && rest.ends_with('}'))
    return fmt::format("{0} = {1}, {0} = ${{?{2}}},", key, quoted(rest.substr(2, rest.size() - 3)), name);
  return fmt::format("{} = ${{{}}}{},", key, name, rest.size() > 1 ? quoted(rest.substr(1)) : "");
}

void refuse_unread(const YamlValue& value, const std::string& file) {
  const Origin origin{file, value.line};
  if (is_cluster_key(value.path) || includes_text(value.path, ".split-brain-resolver."))
    refuse_at(origin, say(kKeysAsYaml), say(kWriteHocon));
  if (value.key.starts_with("ETCD_ELECTION") || value.key.starts_with("ETCD_INITIAL") ||
      value.text.starts_with("--initial-cluster") || value.text.starts_with("--election-timeout") ||
      value.key == "election-timeout" || value.path == ".heartbeat-interval" ||
      value.path == ".initial-cluster")
    refuse_at(origin, say(kIsEtcd), say(kIsEtcdHint));
  if (is_settings_name(value.key) && value.text.find_first_of(" .\n{") == std::string::npos)
    refuse_at(origin, say(kIsEncoded, shown(value.key)), say(kSetTwiceHint));
}

bool has_include_of(std::string_view text, const std::filesystem::path& file) {
  return std::ranges::any_of(statements_of(text), [&](const Statement& one) {
    const auto names = [&](const std::string& name) {
      return includes_text(one.text, '"' + name + '"') || includes_text(one.text, '/' + name + '"');
    };
    return one.text.starts_with("include ") &&
           (names(file.filename().string()) || names(file.stem().string()));
  });
}

/// A file decides itself how it merges with its includes, also if a glob has named those first.
void put_included_last(std::vector<SourceFile>& files) {
  std::set<std::string> included;
  for (const SourceFile& file : files)
    for (const SourceFile& other : files)
      if (other.path != file.path && has_include_of(other.text, file.path)) included.insert(file.path);
  std::ranges::stable_sort(files, {}, [&](const SourceFile& file) { return included.contains(file.path); });
}

class SourceLoader {
 public:
  explicit SourceLoader(const SettingsRequest& request) : request_(request) {
    sources_.options = {[](const std::string& path) { return saved_text(path, kLargestFile); },
                        request.variables};
  }

  Sources load() {
    std::string defines;
    for (const std::string& define : request_.defines) defines += "-D" + define + "\n";
    if (!defines.empty()) sources_.files.push_back({"-D", add({"-D", defines}, Format::jvm_flags)});
    for (const std::string& path : request_.paths) {
      const SourceFile file = load_named(path);
      if (auto lines = config_get_as_lines(file)) {
        sources_.databases.push_back({.family = Family::redis, .source = std::move(*lines)});
        sources_.files.push_back({file.path, say(kOfConfigGet)});
        continue;
      }
      const std::optional<Family> family = database_of(file);
      sources_.files.push_back({file.path, family ? add_of_database({*family, file}) : add_other(file)});
    }
    if (!spring_file_.empty() && sources_.akka_file.empty() && sources_.erlang.empty())
      refuse_at({spring_file_}, say(kIsSpring), say(kWriteHocon));
    put_included_last(sources_.hocon);
    sources_.hocon.insert(sources_.hocon.begin(), flags_.begin(), flags_.end());
    if (unsized_workloads_ > 0) sources_.manifests.replicas.insert(0);
    return std::move(sources_);
  }

 private:
  // These return the name of what they have found.

  UserText add_of_database(DatabaseFile file) {
    if (!is_around_settings(file)) return add_database(std::move(file));
    const std::size_t before = sources_.databases.size();
    UserText names;
    for (const YamlValue& value : read_yaml(file.source))
      if (const UserText name = add_database_text(value, file.source); !name.empty())
        names = say(kInsideKey, names, names.empty() ? "" : ", ", name, value.key);
    if (sources_.databases.size() > before) return names;
    file.source.text.clear();
    file.is_partial = true;
    add_database(std::move(file));
    return say(kFormatNames[static_cast<std::size_t>(Format::yaml)]);
  }

  UserText add_other(const SourceFile& file) {
    for (const Statement& one : statements_of(file.text))
      if (includes_text(one.text, "CONFIG_FORCE_") && includes_text(one.text, "_cluster_"))
        refuse_at({file.path, one.line}, say(kForcedKey), say(kForcedKeyHint));
    const std::optional<Family> about = database_named_in(file.text);
    const auto texts = [&] { return sources_.databases.size() + sources_.erlang.size(); };
    const std::size_t before = texts();
    variables_of_file_ = 0;
    UserText found;
    try {
      found = add(file, format_of(file, sources_.options));
    } catch (const BadInput&) {
      // A template, or the etcd beside a database, is not the reason why this file cannot be reviewed.
      if (!about || texts() > before) throw;
      refuse_at({file.path}, say(kWrapperUnread), live_settings_hint(*about));
    }
    if (texts() == before && sources_.akka_file != file.path) {
      sources_.unused.push_back(file.path);
      if (about && !sources_.wrapper) sources_.wrapper = {*about, {file.path, ""}};
    }
    return variables_of_file_ == 0 ? found : say(kWithVariables, found, variables_of_file_);
  }

  UserText add(SourceFile file, Format format) {
    if (format == Format::yaml) return add_yaml(file);
    if (format == Format::etcd) refuse_at({file.path}, say(kIsEtcd), say(kIsEtcdHint));
    if (format == Format::jvm_flags || format == Format::erlang_flags || format == Format::unknown)
      for (const auto& [name, value] : variables_in(file.text)) add_variable(name, value);
    if (format == Format::xml) keep_hocon_element(file);
    if (format == Format::spring) spring_file_ = file.path;
    if (format == Format::hocon || format == Format::xml) sources_.akka_file = file.path;
    if (format == Format::hocon && includes_text("\n" + file.text, "\nspring."))
      sources_.warnings.add(warning_at({file.path}, say(kMaybeSpring)));
    if (format == Format::jvm_flags) add_flags(file);
    else (is_erlang(format) ? sources_.erlang : sources_.hocon).push_back(std::move(file));
    return say(kFormatNames[static_cast<std::size_t>(format)]);
  }

  UserText add_database(DatabaseFile file) {
    constexpr Text kOfDatabase{"settings of {}", "ajustes de {}"};
    return say(kOfDatabase, Product{sources_.databases.emplace_back(std::move(file)).family}.name());
  }

  /// Returns an empty text if the value is no file of a database. Only a ConfigMap or a Secret has whole
  /// files.
  UserText add_database_text(const YamlValue& value, const SourceFile& yaml) {
    const std::string name = std::filesystem::path(value.key).filename().string();
    const auto family = includes_text(value.text, "\n") ? database_of({name, value.text}) : std::nullopt;
    if (!family || value.is_copy || value.is_replaced) return {};
    if (sources_.databases.size() >= kMostIncludes)
      refuse_at({yaml.path, value.line}, say(kManyTexts, kMostIncludes));
    const bool is_whole = value.path.starts_with(".data.") || value.path.starts_with(".stringData.") ||
                          value.path.starts_with(".items.data.");
    return add_database(
        {*family, {yaml.path, std::string(value.line - 1, '\n') + value.text}, !is_whole, name});
  }

  void add_flags(const SourceFile& file) {
    SourceFile hocon{file.path, "", SourceFile::Syntax::hocon};
    std::uint32_t line = 1;
    for (const JvmFlag& flag : jvm_flags_in(file.text)) {
      if (flag.is_argument) {
        sources_.warnings.add(warning_at({file.path, flag.line}, say(kAfterJar, printable(flag.key))));
        continue;
      }
      hocon.text.append(flag.line - line, '\n') += hocon_of(flag);
      line = flag.line;
      if (is_cluster_key(flag.key)) sources_.akka_file = file.path;
      if (flag.key == "config.file" || flag.key == "config.resource" || flag.key == "config.url") {
        sources_.warnings.add(warning_at({file.path, line}, say(kNamesFile, flag.key)));
        const auto is_named = [&](const std::filesystem::path& path) {
          return path.filename() == std::filesystem::path(flag.value).filename();
        };
        if (std::ranges::none_of(request_.paths, is_named))
          sources_.unread.push_back({flag.key, {file.path, line}, "", say(kNamesFile, flag.key)});
      }
    }
    flags_.push_back(std::move(hocon));
  }

  UserText add_yaml(const SourceFile& file) {
    for (const Statement& one : statements_of(file.text))
      if (includes_text(one.text, "{{") && (includes_text(one.text, ".Values") ||
                                            includes_text(one.text, ".Files") || one.text.starts_with("{{-")))
        refuse_at({file.path, one.line}, say(kIsTemplate), say(kWriteHocon));
    claims_.clear();
    std::vector<std::string> found;
    UserText names;
    for (const YamlValue& value : read_yaml(file)) {
      if (!value.is_copy) refuse_unread(value, file.path);
      note_workload(file, value);
      if (value.path.starts_with(".spring.")) spring_file_ = file.path;
      if (const UserText name = add_value(value, file);
          !name.empty() && !std::ranges::contains(found, value.key)) {
        found.push_back(value.key);
        names = say(kInsideKey, names, names.empty() ? "" : ", ", name, value.key);
      }
    }
    if (!names.empty()) return names;
    return say(
        kFormatNames[static_cast<std::size_t>(spring_file_ == file.path ? Format::spring : Format::yaml)]);
  }

  void note_workload(const SourceFile& file, const YamlValue& value) {
    Manifests& manifests = sources_.manifests;
    std::string_view path = value.path;
    // `kubectl get -o yaml` prints a list.
    if (path.starts_with(".items.")) path.remove_prefix(std::string_view(".items").size());
    if (path == ".kind" && (value.text == "Deployment" || value.text == "StatefulSet")) {
      manifests.kinds.insert(value.text);
      ++unsized_workloads_;
    }
    if (path == ".spec.replicas") --unsized_workloads_;
    if (path == ".kind" && value.text == "StatefulSet") manifests.stateful_set = {file.path, value.line};
    if (path == ".spec.podManagementPolicy") manifests.is_parallel = value.text == "Parallel";
    if (path == ".spec.maxReplicas") manifests.autoscaler = {file.path, value.line};
    if (path == ".spec.replicas") manifests.size_line = {file.path, value.line};
    if (path == ".spec.replicas")
      manifests.replicas.insert(parse_number<std::size_t>(value.text).value_or(0));
  }

  /// Returns the name of its format, or an empty text if it has no settings.
  UserText add_value(const YamlValue& value, const SourceFile& yaml) {
    using Syntax = SourceFile::Syntax;
    if (is_variable_name(value.key) || value.path == "." + value.key) add_variable(value.key, value.text);
    if (value.key == "environment")
      for (const auto& [variable, word] : variables_in(value.text)) add_variable(variable, word);
    // Bitnami's chart writes this value into rabbitmq.conf.
    if (value.path.ends_with(".clustering.partitionHandling"))
      return add_value({"", value.key, "cluster_partition_handling = " + value.text, value.line}, yaml);
    // The original of a copy has been read at its anchor.
    if (value.is_copy || value.text.find_first_of("= \n") == std::string::npos) return {};
    const std::string name = std::filesystem::path(value.key).filename().string();
    SourceFile inner{name, value.text, name.ends_with(".properties") ? Syntax::properties : Syntax::hocon};
    if (UserText database = add_database_text(value, yaml); !database.empty()) return database;
    const Format format = format_of(inner);
    if (format == Format::yaml && includes_text(value.text, "split-brain-resolver"))
      refuse_at({yaml.path, value.line}, say(kKeysAsYaml), say(kWriteHocon));
    const bool is_hocon = (format == Format::hocon && value.text.find_first_of("={:") != std::string::npos) ||
                          (format == Format::xml && includes_text(value.text, "<hocon>"));
    const bool has_settings = is_hocon || is_erlang(format) || format == Format::jvm_flags;
    if (!has_settings && !is_settings_name(name)) return {};
    if (++texts_ > kMostIncludes) refuse_at({yaml.path, value.line}, say(kManyTexts, kMostIncludes));
    if (is_included(name, value, yaml)) return say(kFormatNames[static_cast<std::size_t>(Format::hocon)]);
    // A short text such as "[1, 2]" or "+ 3" only looks like Erlang.
    if (!has_settings || (is_erlang(format) && !is_settings_name(name) && !includes_text(value.text, "_") &&
                          !includes_text(value.text, "zdbbl")))
      return {};
    if (is_hocon && includes_text(value.text, "cluster"))
      claim("cluster", value.text, {yaml.path, value.line});
    if (is_erlang(format) && is_settings_name(name)) claim(name, value.text, {yaml.path, value.line});
    for (const JvmFlag& flag : jvm_flags_in(value.text))
      if (is_cluster_key(flag.key) && !includes_text(flag.key, ".roles") &&
          !includes_text(flag.key, ".seed-nodes"))
        claim(flag.key, flag.value, {yaml.path, value.line});
    inner.path = yaml.path;
    inner.text.insert(0, value.line - 1, '\n');
    return add(std::move(inner), format);
  }

  /// A variable with two values, as in two containers, stays undefined.
  void add_variable(const std::string& name, const std::string& value) {
    if (request_.variables.contains(name)) return;
    variables_of_file_ += is_variable_name(name) ? 1 : 0;
    const auto [known, is_new] = variables_.emplace(name, value);
    if (is_new) sources_.options.variables.insert(*known);
    else if (known->second != value) sources_.options.variables.erase(name);
  }

  /// If another text of the file includes this one, it lets the HOCON reader find it.
  bool is_included(const std::string& name, const YamlValue& value, const SourceFile& yaml) {
    if (!is_settings_name(name) || !has_include_of(yaml.text, name) || has_include_of(value.text, name))
      return false;
    sources_.options.load = [name, text = value.text,
                             load = std::move(sources_.options.load)](const std::string& path) {
      return std::filesystem::path(path).filename() == name ? text : load(path);
    };
    return true;
  }

  /// One YAML file can describe several clusters. Throws BadInput if it has another value for the same thing.
  void claim(const std::string& what, const std::string& value, const Origin& origin) {
    const auto& [earlier, line] = claims_.try_emplace(what, value, origin.line).first->second;
    if (earlier != value && line != origin.line)
      refuse_at(origin, say(kSetTwice, shown(what, 80), line), say(kSetTwiceHint));
  }

  const SettingsRequest& request_;
  Sources sources_;
  /// The workloads so far, less their lines with `replicas`.
  int unsized_workloads_ = 0;
  std::vector<SourceFile> flags_;
  std::string spring_file_;
  Values variables_;
  std::map<std::string, std::pair<std::string, std::uint32_t>> claims_;
  std::size_t texts_ = 0;
  int variables_of_file_ = 0;
};

}  // namespace

Sources load_sources(const SettingsRequest& request) { return SourceLoader(request).load(); }

}  // namespace netsplit::config
