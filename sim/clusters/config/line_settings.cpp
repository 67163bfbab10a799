// Reads repmgr.conf, redis.conf and sentinel.conf. Each has one setting in a line, and its last line for a
// key counts, also across includes.

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/database_reader.hpp"
#include "sim/clusters/config/formats.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/clusters/config/redis_hosts.hpp"

namespace netsplit::config {
namespace {

constexpr Text kIncludeUnread{"netsplit does not open this include. Name that file too",
                              "netsplit no abre este include. Indique también ese archivo"},
    kUnmonitored{"no line sentinel monitor has the primary that this line names",
                 "ninguna línea sentinel monitor tiene el primario que nombra esta línea"},
    kNoSuchPrimary{"the files have no primary {}", "los archivos no tienen ningún primario {}"},
    kPrimariesAre{"choose from {}", "elija entre {}"},
    kNameSentinel{"name sentinel.conf too", "indique también sentinel.conf"},
    kNoReplicaPassword{
        "with requirepass, each server also needs masterauth. Without it, a former primary cannot follow the new one",
        "con requirepass, cada servidor necesita también masterauth. Sin él, un antiguo primario no puede seguir al nuevo"},
    kNoCommands{
        "with failover=automatic, repmgrd starts only if promote_command and follow_command are set",
        "con failover=automatic, repmgrd solo arranca si se definen promote_command y follow_command"},
    kAsynchronous{"Replication is asynchronous, and promote_command does not stop the old primary.",
                  "La replicación es asíncrona, y promote_command no para al antiguo primario."},
    kZonesAreLocations{"Each zone has a location of its own.", "Cada zona tiene su propia location."},
    kStopsServer{"child_nodes_disconnect_command stops PostgreSQL.",
                 "child_nodes_disconnect_command para PostgreSQL."},
    kRelativeFence{"netsplit models only child_nodes_connected_min_count, and uses 1",
                   "netsplit solo modela child_nodes_connected_min_count, y usa 1"},
    kNoConnectTimeout{
        "conninfo has no connect_timeout. The runs use 2 s, so a real failover can take much longer",
        "conninfo no tiene connect_timeout. Las ejecuciones usan 2 s, así que un relevo real puede tardar mucho más"},
    kSnapshots{
        "without appendonly yes, a restart loses the writes since the last snapshot. netsplit simulates no snapshots, so its runs lose all data",
        "sin appendonly yes, un reinicio pierde las escrituras posteriores a la última instantánea. netsplit no simula instantáneas, así que sus ejecuciones pierden todos los datos"},
    kOtherFile{"netsplit assumes appendonly yes and min-replicas-to-write 0. Name redis.conf too",
               "netsplit supone appendonly yes y min-replicas-to-write 0. Indique también redis.conf"},
    kTrailingComment{
        "Redis has no comments after a value, and may refuse to start. Move it to a line of its own",
        "Redis no admite comentarios tras un valor, y puede negarse a arrancar. Póngalo en una línea aparte"},
    kUnresolvedName{
        "since version 6.2, Sentinel starts with a host name only after sentinel resolve-hostnames yes",
        "desde la versión 6.2, Sentinel solo arranca con un nombre de máquina si tiene sentinel resolve-hostnames yes"},
    kUsualSentinels{
        "Sentinel has its default timers, and a majority as its quorum. To be sure, also name sentinel.conf.",
        "Sentinel tiene sus plazos por defecto, y la mayoría como cuórum. Para asegurarse, indique también sentinel.conf."};

struct ConfLine {
  std::string_view text;
  DatabaseEntries::Entry entry;
  const DatabaseFile* file;
  bool is_of_other_host = false;
};

/// Lists the lines of all files, with each included file in the place of its include. A file that none
/// includes overrides those that are named after it.
class ConfLines {
 public:
  ConfLines(const std::vector<DatabaseFile>& files, Settings& settings) : settings_(settings) {
    for (const DatabaseFile& file : files) {
      if (file.is_partial) add_unread_file(file.source.path, settings);
      files_.push_back({&file, statements_of(file.source.text)});
    }
    for (const File& file : files_)
      for (const Statement& line : file.lines)
        for (const std::size_t other : included_by(line, file)) files_[other].is_included = true;
    // The hosts under review come first, because another host may include the same file. The last pass reads
    // files that only include each other.
    for (const int pass : {0, 1, 2})
      for (std::size_t f = 0; f < files_.size(); ++f)
        if ((files_[f].is_included ? 2 : static_cast<int>(files_[f].file->is_of_other_host)) == pass &&
            !files_[f].is_read)
          add(files_[f], -static_cast<int>(f), files_[f].file->is_of_other_host);
  }

  std::vector<ConfLine> lines;

 private:
  struct File {
    const DatabaseFile* file;
    std::vector<Statement> lines;
    bool is_included = false, is_read = false;
  };

  /// In the order of their names.
  std::vector<std::size_t> included_by(const Statement& line, const File& from) const {
    const std::vector<std::string> words = conf_words(line.text);
    std::vector<std::size_t> found;
    for (std::size_t f = 0; f < files_.size() && is_include(words); ++f)
      if (&files_[f] != &from && includes_file(words, files_[f].file->name())) found.push_back(f);
    // Each host's folder may have a file of that name.
    const auto is_elsewhere = [&](std::size_t f) {
      return !files_[f].file->source.path.starts_with(
          (std::filesystem::path(from.file->source.path).parent_path() / "").string());
    };
    if (!std::ranges::all_of(found, is_elsewhere)) std::erase_if(found, is_elsewhere);
    std::ranges::stable_sort(found, {}, [&](std::size_t f) { return files_[f].file->name(); });
    return found;
  }

  void add(File& file, int order, bool is_of_other_host) {
    file.is_read = true;
    for (const Statement& line : file.lines) {
      const Origin origin{file.file->source.path, line.line};
      const std::vector<std::size_t> included = included_by(line, file);
      if (!is_include(conf_words(line.text))) {
        lines.push_back({line.text, {"", origin, {0, order}}, file.file, is_of_other_host});
      } else if (included.empty()) {
        settings_.warnings.add(warning_at(origin, say(kIncludeUnread)));
        settings_.add_doubtful(kIncludeKey, origin, say(kIncludeUnread));
      }
      for (const std::size_t f : included)
        if (!files_[f].is_read) add(files_[f], order, is_of_other_host);
    }
  }

  Settings& settings_;
  std::vector<File> files_;
};

DatabaseEntries::Entry with_text(const ConfLine& line, const std::string& value) {
  DatabaseEntries::Entry entry = line.entry;
  entry.value = value;
  return entry;
}

/// With a command, repmgrd requires one replica unless a count above 0 says otherwise. Source: repmgr 5.5,
/// repmgrd-physical.c, execute_child_nodes_disconnect_command.
void read_fence(DatabaseEntries& entries) {
  const std::string count = "child_nodes_connected_min_count", command = "child_nodes_disconnect_command",
                    relative = "child_nodes_disconnect_min_count",
                    witness = "child_nodes_connected_include_witness";
  if (entries.value(command).empty()) return entries.drop(count, say(kNeedsOtherKey, command));
  entries.settings.assumed.push_back(say(kStopsServer));
  if (entries.is_on(witness)) entries.reject(witness);
  const auto* const given = entries.find(count);
  if (given != nullptr && parse_number<int>(given->value).value_or(1) > 0) return;
  if (parse_number<int>(entries.value(relative)) > 0)
    entries.settings.add_doubtful(relative, entries.find(relative)->origin, say(kRelativeFence));
  entries.put(count, {"1", entries.find(command)->origin, {1, 0}});
}

/// Warns of the first one. A quoted value may contain the sign.
void warn_of_trailing_comment(const SourceFile& file, Settings& settings) {
  std::string_view rest = file.text;
  for (std::uint32_t number = 1; !rest.empty(); ++number)
    if (const std::string_view line = take_line(rest);
        line.find(" # ") < line.find_first_of("\"'") && !statements_of(line).empty())
      return settings.warnings.add(warning_at({file.path, number}, say(kTrailingComment)));
}

bool is_of_valkey(const std::vector<DatabaseFile>& files, const std::vector<ConfLine>& lines) {
  const auto has_its_name = [](const DatabaseFile& file) {
    return std::filesystem::path(file.name()).filename().string().starts_with("valkey");
  };
  return std::ranges::any_of(files, has_its_name) || std::ranges::any_of(lines, [](const ConfLine& line) {
           const std::vector<std::string> words = conf_words(line.text);
           return words[0] == "primaryauth" || words[0] == "dual-channel-replication-enabled" ||
                  words[1] == "primary-reboot-down-after-period";
         });
}

class RedisReader {
 public:
  RedisReader(const Product& product, const SettingsRequest& request)
      : entries_(product), request_(request) {}

  Settings read(const std::vector<DatabaseFile>& files) {
    Settings& settings = entries_.settings;
    std::set<std::string> server_files;
    for (const DatabaseFile& file : files)
      if (!file.is_of_other_host &&
          std::ranges::none_of(statements_of(file.source.text),
                               [](const Statement& line) { return conf_words(line.text)[0] == "sentinel"; }))
        server_files.insert(file.source.path);
    for (const DatabaseFile& file : files) warn_of_trailing_comment(file.source, settings);
    const std::vector<ConfLine> lines = ConfLines(files, settings).lines;
    choose_primary(lines);
    for (const ConfLine& line : lines) add(line);
    if (!request_.product) settings.product.is_valkey = is_of_valkey(files, lines);
    if (!entries_.value("requirepass").empty() && entries_.value("masterauth").empty() &&
        server_files.contains(entries_.find("requirepass")->origin.file))
      settings.warnings.add(warning_at(entries_.find("requirepass")->origin, say(kNoReplicaPassword)));
    if (entries_.is_on("cluster-enabled")) entries_.reject("cluster-enabled");
    if (settings.root.empty()) settings.assumed.push_back(say(kUsualSentinels));
    if (host_name_ && !resolves_names_ && settings.product.version >= kResolvingRedis)
      settings.warnings.add(warning_at(*host_name_, say(kUnresolvedName)));
    hosts_.describe(settings);
    if (settings.root.empty()) settings.root = "mymaster";
    const Origin last{files.back().source.path};
    if (server_files.empty() && entries_.find("appendonly") == nullptr) {
      entries_.lacks_file = true;
      settings.warnings.add(warning_at(last, say(kOtherFile)));
      settings.add_unread(WholeFile{}, last, say(kOtherFile));
    } else if (!entries_.is_on("appendonly")) {
      if (const auto* const save = entries_.find("save"); save != nullptr && save->value.empty())
        settings.read.push_back({"save", save->origin, "\"\""});
      else
        settings.warnings.add(
            warning_at(server_files.empty() ? last : Origin{*server_files.begin()}, say(kSnapshots)));
    }
    return entries_.finish([](const std::string& key) {
      const bool is_of_sentinel = key.starts_with(kOfSentinel);
      const std::string name = key.substr(is_of_sentinel ? kOfSentinel.size() : 0);
      return DatabaseEntries::Lookup{is_of_sentinel ? Section::sentinel : Section::redis, name, name};
    });
  }

 private:
  static constexpr std::string_view kOfSentinel = "sentinel.";
  static constexpr decltype(Product::version) kResolvingRedis{6, 2, 0};

  /// These directives of Sentinel name no primary.
  static bool is_global(std::string_view directive) {
    constexpr std::string_view kGlobal[] = {"announce-ip",           "announce-port", "announce-hostnames",
                                            "resolve-hostnames",     "myid",          "current-epoch",
                                            "deny-scripts-reconfig", "sentinel-user", "sentinel-pass"};
    return std::ranges::contains(kGlobal, directive);
  }

  /// Without a line `sentinel monitor`, the first modelled line names the primary. Throws BadInput.
  void choose_primary(const std::vector<ConfLine>& lines) {
    Settings& settings = entries_.settings;
    std::vector<std::string>& names = settings.other_primaries;
    for (const bool needs_monitor : {true, false})
      for (const ConfLine& line : lines) {
        const std::vector<std::string> words = conf_words(line.text);
        const std::string directive = words[0] == "sentinel" ? lower_case(words[1]) : "";
        if ((needs_monitor ? directive == "monitor" : names.empty() && entries_.is_modelled(directive)) &&
            names.size() < kMostIncludes && !std::ranges::contains(names, words[2]))
          names.push_back(words[2]);
      }
    const std::string& wanted = request_.primary;
    if (!wanted.empty() && !std::ranges::contains(names, wanted))
      throw request_.names.error(Field::primary, say(kNoSuchPrimary, shown(wanted)),
                                 say(names.empty() ? kNameSentinel : kPrimariesAre,
                                     printable(fmt::to_string(fmt::join(names, ", ")))));
    if (!names.empty()) settings.root = wanted.empty() ? names.front() : wanted;
    std::erase(names, settings.root);
  }

  void add(const ConfLine& line) {
    const std::vector<std::string> words = conf_words(line.text);
    if (words[0] == "sentinel") return add_directive(line, words);
    hosts_.add(words, line.entry.origin, line.file);
    if (line.is_of_other_host) return;
    if (words[0] == "rename-command")
      return entries_.put(words[0] + "." + lower_case(words[1]), with_text(line, "renamed"));
    // One line can have the limits of several classes.
    for (std::size_t w = 1; words[0] == "client-output-buffer-limit" && w + 1 < words.size(); ++w)
      if (words[w] == "replica" || words[w] == "slave")
        entries_.put(words[0] + ".replica", with_text(line, words[w + 1]));
    entries_.put(words[0], with_text(line, words[1]));
  }

  void add_directive(const ConfLine& line, const std::vector<std::string>& words) {
    Settings& settings = entries_.settings;
    const std::string directive = lower_case(words[1]), key = directive == "monitor" ? "quorum" : directive;
    const bool is_modelled = key == "quorum" || key == "down-after-milliseconds" ||
                             key == "failover-timeout" || key == "parallel-syncs";
    if (!is_global(directive) && std::ranges::contains(settings.other_primaries, words[2])) return;
    if (is_modelled && words[2] != settings.root) {
      settings.warnings.add(warning_at(line.entry.origin, say(kUnmonitored)));
      return settings.add_unread(directive, line.entry.origin, say(kUnmonitored));
    }
    if (is_global(directive) || words[2] == settings.root) hosts_.add(words, line.entry.origin, line.file);
    if (line.is_of_other_host) return;
    if (directive == "resolve-hostnames") resolves_names_ = switch_in(lower_case(words[2])) == true;
    if (key == "quorum" && std::ranges::any_of(words[3], is_letter) &&
        words[3].find_first_of(":${") == std::string::npos)
      host_name_ = line.entry.origin;
    const std::string& value = words[is_global(directive) ? 2 : 3];
    entries_.put(is_modelled ? key : std::string(kOfSentinel) + key,
                 with_text(line, key == "quorum" ? words[5] : value));
  }

  DatabaseEntries entries_;
  const SettingsRequest& request_;
  RedisHosts hosts_;
  /// The line that gives the primary's host by name.
  std::optional<Origin> host_name_;
  bool resolves_names_ = false;
};

}  // namespace

bool is_include(const std::vector<std::string>& words) {
  return words[0] == "include" || words[0] == "include_if_exists" || words[0] == "include_dir";
}

bool includes_file(const std::vector<std::string>& words, const std::filesystem::path& file) {
  if (!is_include(words)) return false;
  const std::filesystem::path named = words[0] == "include_dir" ? words[1] + "/*.conf" : words[1];
  const std::string name = named.filename().string();
  return fits_pattern(file.filename().string(), name) &&
         (!name.contains('*') || named.parent_path().filename() == file.parent_path().filename());
}

Settings repmgr_settings(const std::vector<DatabaseFile>& files, const Product& product) {
  constexpr std::string_view kTimeout = "connect_timeout";
  DatabaseEntries entries(product);
  Settings& settings = entries.settings;
  for (const ConfLine& line : ConfLines(files, settings).lines) {
    if (line.is_of_other_host) continue;
    const std::vector<std::string> words = conf_words(line.text);
    entries.put(words[0], with_text(line, words[1]));
    if (const std::size_t at = line.text.rfind(kTimeout);
        words[0] == "conninfo" && at != std::string_view::npos)
      entries.put(std::string(kTimeout),
                  with_text(line, conf_words(line.text.substr(at, line.text.find('&', at) - at))[1]));
  }
  if (files.size() == 1 && files.front().is_plain_file()) settings.program_file = files.front().source.path;
  settings.assumed.push_back(say(kAsynchronous));
  read_fence(entries);
  // repmgr refuses a file without these keys.
  settings.is_complete = std::ranges::all_of(std::array{"node_id", "node_name", "conninfo", "data_directory"},
                                             [&](const char* key) { return entries.find(key) != nullptr; });
  if (settings.is_complete && entries.value("failover") == "automatic" &&
      (entries.value("promote_command").empty() || entries.value("follow_command").empty()))
    settings.warnings.add(warning_at(entries.find("failover")->origin, say(kNoCommands)));
  if (entries.find(kTimeout) == nullptr && entries.value("failover") == "automatic")
    settings.warnings.add(warning_at({files.back().source.path}, say(kNoConnectTimeout)));
  if (const auto* const location = entries.find("location");
      location != nullptr && location->value != "default") {
    settings.parameters.values[kLocation] = "zone";
    settings.read.push_back({"location", location->origin});
    settings.assumed.push_back(say(kZonesAreLocations));
  }
  return entries.finish(
      [](const std::string& key) { return DatabaseEntries::Lookup{Section::repmgr, key, key}; });
}

Settings redis_settings(const std::vector<DatabaseFile>& files, const Product& product,
                        const SettingsRequest& request) {
  return RedisReader(product, request).read(files);
}

}  // namespace netsplit::config
