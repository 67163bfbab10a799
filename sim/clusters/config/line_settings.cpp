// Reads repmgr.conf, redis.conf and sentinel.conf. Each has one setting in a line, and its last line for a
// key counts, also across includes.

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/database_reader.hpp"
#include "sim/clusters/config/formats.hpp"
#include "sim/clusters/config/hocon_parser.hpp"

namespace netsplit::config {
namespace {

constexpr Text kIncludeUnread{"netsplit does not open this include. Name that file too",
                              "netsplit no abre este include. Indique también ese archivo"},
    kOtherMaster{"this line names another primary, and the review covers only the first",
                 "esta línea nombra otro primario, y la revisión solo abarca el primero"},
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
        "without appendonly yes, a restart loses the writes since the last snapshot. netsplit simulates no snapshots, so it overstates that loss",
        "sin appendonly yes, un reinicio pierde las escrituras posteriores a la última instantánea. netsplit no simula instantáneas, así que exagera esa pérdida"},
    kOtherFile{"netsplit assumes appendonly yes and min-replicas-to-write 0. Name redis.conf too",
               "netsplit supone appendonly yes y min-replicas-to-write 0. Indique también redis.conf"},
    kSharedAddress{
        "two of these lines have one address, but the runs give each a host. One crash can take both",
        "dos de estas líneas tienen la misma dirección, pero las ejecuciones dan una máquina a cada una. Una sola caída puede llevarse las dos"},
    kOnLoopback{
        "Each server has a host of its own, although the files name only loopback addresses.",
        "Cada servidor tiene su propia máquina, aunque los archivos solo indican direcciones de loopback."},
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
};

/// Whether an include names that file. The files come from another machine, so only the end of a path counts.
bool includes_file(const std::vector<std::string>& words, const std::filesystem::path& file) {
  const std::filesystem::path named = words[0] == "include_dir" ? words[1] + "/*.conf" : words[1];
  const std::string name = named.filename().string();
  return fits_pattern(file.filename().string(), name) &&
         (name.find('*') == std::string::npos ||
          named.parent_path().filename() == file.parent_path().filename());
}

bool is_include(const std::vector<std::string>& words) {
  return words[0] == "include" || words[0] == "include_if_exists" || words[0] == "include_dir";
}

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
    // The second pass reads files that only include each other.
    for (const bool is_included : {false, true})
      for (std::size_t f = 0; f < files_.size(); ++f)
        if (files_[f].is_included == is_included && !files_[f].is_read) add(files_[f], -static_cast<int>(f));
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
    std::ranges::stable_sort(found, {}, [&](std::size_t f) { return files_[f].file->name(); });
    return found;
  }

  void add(File& file, int order) {
    file.is_read = true;
    for (const Statement& line : file.lines) {
      const Origin origin{file.file->source.path, line.line};
      const std::vector<std::size_t> included = included_by(line, file);
      if (!is_include(conf_words(line.text))) {
        lines.push_back({line.text, {"", origin, {0, order}}});
      } else if (included.empty()) {
        settings_.warnings.add(warning_at(origin, say(kIncludeUnread)));
        settings_.add_unread("include", origin, say(kIncludeUnread));
      }
      for (const std::size_t f : included)
        if (!files_[f].is_read) add(files_[f], order);
    }
  }

  Settings& settings_;
  std::vector<File> files_;
};

DatabaseEntries::Entry with_text(const ConfLine& line, const std::string& value) {
  return {value, line.entry.origin, line.entry.rank};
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
    entries.settings.add_unread(relative, entries.find(relative)->origin, say(kRelativeFence));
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

class RedisReader {
 public:
  explicit RedisReader(const Product& product) : entries_(product) {}

  Settings read(const std::vector<DatabaseFile>& files) {
    Settings& settings = entries_.settings;
    std::set<std::string> server_files;
    for (const DatabaseFile& file : files)
      if (std::ranges::none_of(statements_of(file.source.text),
                               [](const Statement& line) { return conf_words(line.text)[0] == "sentinel"; }))
        server_files.insert(file.source.path);
    for (const DatabaseFile& file : files) warn_of_trailing_comment(file.source, settings);
    for (const ConfLine& line : ConfLines(files, settings).lines) add(line);
    if (entries_.is_on("cluster-enabled")) entries_.reject("cluster-enabled");
    if (settings.root.empty()) settings.assumed.push_back(say(kUsualSentinels));
    if (host_name_ && !resolves_names_ && settings.product.version >= kResolvingRedis)
      settings.warnings.add(warning_at(*host_name_, say(kUnresolvedName)));
    count_hosts();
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

  void add(const ConfLine& line) {
    const std::vector<std::string> words = conf_words(line.text);
    if (words[0] == "rename-command")
      return entries_.put(words[0] + "." + lower_case(words[1]), with_text(line, "renamed"));
    if (words[0] != "sentinel") return entries_.put(words[0], with_text(line, words[1]));
    const std::string directive = lower_case(words[1]), key = directive == "monitor" ? "quorum" : directive;
    const bool is_modelled = key == "quorum" || key == "down-after-milliseconds" || key == "failover-timeout";
    std::string& master = entries_.settings.root;
    if (is_modelled && master.empty()) master = words[2];
    if (is_modelled && words[2] != master) {
      entries_.settings.warnings.add(warning_at(line.entry.origin, say(kOtherMaster)));
      return entries_.settings.add_unread(directive, line.entry.origin, say(kOtherMaster));
    }
    if (directive == "resolve-hostnames") resolves_names_ = switch_in(lower_case(words[2])) == true;
    if (key == "quorum" && std::ranges::any_of(words[3], is_letter) &&
        words[3].find_first_of(":${") == std::string::npos)
      host_name_ = line.entry.origin;
    entries_.put(is_modelled ? key : std::string(kOfSentinel) + key,
                 with_text(line, words[key == "quorum" ? 5 : 3]));
    if (key == "known-replica" || key == "known-slave" || key == "known-sentinel")
      known_.push_back({words[2], words[3], words[4], {key, line.entry.origin}});
  }

  /// A running sentinel lists the replicas and the other sentinels in its file. The first such file counts.
  void count_hosts() {
    Settings& settings = entries_.settings;
    std::erase_if(known_, [&](const KnownHost& host) { return host.master != settings.root; });
    std::set<std::pair<std::string, std::string>> replicas, sentinels;
    bool is_on_loopback = false;
    for (const KnownHost& host : known_) {
      if (host.source.origin.file != known_.front().source.origin.file) continue;
      const bool is_sentinel = host.source.key == "known-sentinel";
      auto& alike = is_sentinel ? sentinels : replicas;
      alike.emplace(host.address, host.port);
      if (host.address.starts_with("127.") || host.address == "::1") is_on_loopback = true;
      else if (std::ranges::count_if(alike, [&](const auto& one) { return one.first == host.address; }) > 1)
        settings.add_unread(host.source.key, host.source.origin, say(kSharedAddress));
      if (!is_sentinel) settings.servers = {replicas.size() + 1, host.source};
      if (is_sentinel || sentinels.empty())
        settings.arbiters = {sentinels.size() + 1, {"known-sentinel", host.source.origin}};
    }
    if (is_on_loopback) settings.assumed.push_back(say(kOnLoopback));
  }

  struct KnownHost {
    std::string master, address, port;
    KeyNote source;
  };

  DatabaseEntries entries_;
  std::vector<KnownHost> known_;
  /// The line that gives the primary's host by name.
  std::optional<Origin> host_name_;
  bool resolves_names_ = false;
};

}  // namespace

Settings repmgr_settings(const std::vector<DatabaseFile>& files, const Product& product) {
  constexpr std::string_view kTimeout = "connect_timeout";
  DatabaseEntries entries(product);
  Settings& settings = entries.settings;
  for (const ConfLine& line : ConfLines(files, settings).lines) {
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

Settings redis_settings(const std::vector<DatabaseFile>& files, const Product& product) {
  return RedisReader(product).read(files);
}

}  // namespace netsplit::config
