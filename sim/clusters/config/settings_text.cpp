#include "sim/clusters/config/settings_text.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/akka_keys.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/clusters/config/hocon.hpp"
#include "sim/clusters/config/hocon_parser.hpp"

namespace netsplit::config {
namespace {

/// Lists and JSON print `*` as the key of a whole file.
std::vector<KeyNote> unread_notes(const Settings& settings) {
  std::vector<KeyNote> notes;
  notes.reserve(settings.unread.size());
  for (const UnreadNote& note : settings.unread) {
    const auto* const key = std::get_if<std::string>(&note.part);
    notes.push_back({key == nullptr ? "*" : *key, note.origin, "", note.remark});
  }
  return notes;
}

struct KeyList {
  std::vector<KeyNote> notes;
  const char* name;
  Text heading;
};

std::vector<KeyList> lists_of(const Settings& settings, std::vector<KeyNote> not_modelled) {
  return {{unread_notes(settings), "not-understood", {"Not understood", "Sin entender"}},
          {settings.no_effect, "no-effect", {"Without effect", "Sin efecto"}},
          {settings.read, "read", {"Read", "Leído"}},
          {std::move(not_modelled), "not-modelled", {"Not modelled", "Sin modelar"}}};
}

constexpr std::pair<const char*, bool Settings::*> kLinkFlags[] = {{"sharding", &Settings::has_sharding},
                                                                   {"elixir", &Settings::is_elixir},
                                                                   {"libcluster", &Settings::has_libcluster}};
constexpr std::string_view kSwitchWords[] = {"on", "off", "true", "false", "yes", "no"};
constexpr Text kIdleInFiles{"so it was in the files behind this link",
                            "así era en los archivos de este enlace"};

/// Adds to a link what the lines and the steps of a change depend on.
void add_facts_of_steps(const Settings& settings, Json& values) {
  for (const auto& [key, flag] : kLinkFlags)
    if (settings.*flag) values.add(key, true);
  if (!settings.program_file.empty()) values.add("program-file", settings.program_file);
  // Any other value can name a host.
  for (const KeyNote& note : settings.read)
    if (hocon_duration(note.value) || std::ranges::contains(kSwitchWords, note.value))
      values["read-values"][note.key] = note.value;
  // A change repeats such a key if it would wake up. An unknown one may be the user's own word.
  for (const KeyNote& note : settings.no_effect)
    if (find_akka_key(note.key) != nullptr || std::ranges::contains(kBootstrapKeys, note.key, &AkkaKey::key))
      values["no-effect"][note.key] = fmt::to_string(note.origin.line);
  for (const std::string& kind : settings.manifests.kinds)
    values["workloads"][kind] = settings.manifests.size() ? fmt::to_string(*settings.manifests.size()) : "";
}

constexpr Text kFilesHeading{"Files", "Archivos"};
constexpr Text kFileLine{"{0}: {1}; {2} {2:key|keys} used", "{0}: {1}; {2} {2:clave usada|claves usadas}"};

std::int64_t keys_from(const FileNote& file, const Settings& settings) {
  return std::ranges::count_if(settings.read,
                               [&](const KeyNote& note) { return note.origin.file == file.path; });
}

/// The named files, and the included ones that set a key.
std::vector<FileNote> files_of(const Settings& settings) {
  std::vector<FileNote> files = settings.files;
  for (const KeyNote& note : settings.read)
    if (!std::ranges::contains(files, note.origin.file, &FileNote::path))
      files.push_back({note.origin.file, {"included", "incluido"}});
  return files;
}

}  // namespace

std::string place_text(const Origin& origin) {
  const std::string name = origin.file.substr(origin.file.rfind('/') + 1);
  return origin.line == 0 ? name : fmt::format("{}:{}", name, origin.line);
}

void add_list(TextPage& page, std::string_view heading, const std::vector<std::string>& items) {
  if (items.empty()) return;
  page.line("");
  page.wrapped(printable(heading), 0, Ink::bold);
  for (const std::string& item : items) page.wrapped("- " + printable(item), 2);
}

void add_key_lists(TextPage& page, const Settings& settings, Language language) {
  for (const auto& [heading, items] : key_lists(settings, language)) add_list(page, heading, items);
}

KeyLists key_lists(const Settings& settings, Language language) {
  std::vector<std::string> files;
  for (const FileNote& file : files_of(settings))
    files.push_back(format(language, kFileLine, file.path, file.read_as, keys_from(file, settings)));
  KeyLists lists{{format(language, kFilesHeading), files}};
  // The text lists a key only once.
  std::vector<KeyNote> not_modelled = settings.not_modelled;
  std::erase_if(not_modelled, [&](const KeyNote& note) {
    return std::ranges::contains(settings.unread, UnreadNote::Part{note.key}, &UnreadNote::part);
  });
  for (const KeyList& list : lists_of(settings, std::move(not_modelled))) {
    std::vector<std::string> items;
    items.reserve(list.notes.size());
    for (const KeyNote& note : list.notes)
      items.push_back(fmt::format("{}{}{} ({}){}{}", note.key, note.value.empty() ? "" : " = ",
                                  cut_short(note.value, 100), place_text(note.origin),
                                  note.remark.empty() ? "" : ": ", note.remark.in(language)));
    lists.emplace_back(list.heading.in(language), items);
  }
  return lists;
}

std::vector<std::string> texts_in(const std::vector<UserText>& texts, Language language) {
  std::vector<std::string> all;
  all.reserve(texts.size());
  for (const UserText& text : texts) all.push_back(printable(text.in(language)));
  return all;
}

Json to_json(const Settings& settings, Language language) {
  Json json{{"product", settings.product.name()},
            {"parameters", settings.parameters.sets("a")},
            {"warnings", Json::array()}};
  for (const Problem& warning : settings.warnings.sorted()) json["warnings"].push(warning.to_text(language));
  for (const KeyList& list : lists_of(settings, settings.not_modelled)) {
    Json notes = Json::array();
    for (const KeyNote& note : list.notes) {
      Json entry{{"key", note.key}, {"file", printable(note.origin.file)}, {"line", note.origin.line}};
      if (!note.value.empty()) entry.add("value", printable(note.value));
      if (!note.remark.empty()) entry.add("remark", note.remark.in(language));
      notes.push(std::move(entry));
    }
    json.add(list.name, std::move(notes));
  }
  for (const FileNote& file : files_of(settings))
    json["files"].push({{"file", printable(file.path)},
                        {"read-as", printable(file.read_as.in(language))},
                        {"keys", keys_from(file, settings)}});
  return json;
}

Json modelled_values(const Settings& settings) {
  Json values{{"product", settings.product.name()},
              {"strategy", settings.parameters.strategy},
              {"root", settings.root},
              {"role", settings.role},
              {"discovery", settings.discovery},
              {"seed-nodes", fmt::to_string(settings.seed_nodes)}};
  for (const char* key : {"of-strategy", "values", "read"}) values.add(key, Json::object());
  for (const auto& [name, value] : settings.parameters.of_strategy) values["of-strategy"].add(name, value);
  for (const auto& [name, value] : settings.parameters.values) values["values"].add(name, value);
  for (const KeyNote& note : settings.read) values["read"].add(note.key, fmt::to_string(note.origin.line));
  if (!settings.warnings.empty() || !settings.not_modelled.empty() || !settings.assumed_transport.empty())
    values.add("partial", true);
  // An unknown key may be one of the user's own words.
  if (!settings.unread.empty()) values.add("not-understood", true);
  if (settings.data_centre) values.add("data-centre", true);
  if (settings.servers) values.add("servers", fmt::to_string(settings.servers->number));
  if (settings.arbiters) values.add("arbiters", fmt::to_string(settings.arbiters->number));
  if (settings.admitted_servers) values.add("admitted", fmt::to_string(settings.admitted_servers->number));
  if (!settings.layout.hosts.empty()) values.add("hosts", hosts_text(settings.layout.hosts));
  if (settings.layout.is_comparable) values.add("comparable", true);
  if (!settings.other_primaries.empty()) values.add("has-other-primaries", true);
  if (settings.product.family == Family::patroni && settings.defects.empty()) values.add("no-defects", true);
  // A link has no paths.
  if (!settings.host_files.empty())
    values.add("host-files", std::filesystem::path(settings.host_files).filename().string());
  for (const Settings& other : settings.others) values["others"].push(modelled_values(other));
  if (!settings.server_port.empty()) values.add("server-port", settings.server_port);
  if (!settings.sentinel_port.empty()) values.add("sentinel-port", settings.sentinel_port);
  if (settings.is_complete) values.add("complete", true);
  add_facts_of_steps(settings, values);
  return values;
}

Settings settings_from_values(const Json& values) {
  constexpr Text kOfLink{"modelled values", "valores modelados"},
      kOnlyFirstPrimary{
          "this link lacks the sentinels' other primaries. Review the files again",
          "a este enlace le faltan los demás primarios de los centinelas. Vuelva a revisar los archivos"},
      kPartialLink{"the files behind this link gave warnings, or had settings that are not modelled",
                   "los archivos de este enlace dieron avisos o tenían ajustes sin modelar"};
  const auto texts = [](const Json* object) {
    Values all;
    if (object != nullptr && object->is_object())
      for (const JsonMember& member : object->members())
        if (member.value.is_string()) all[member.key] = member.value.text();
    return all;
  };
  Values top = texts(&values);
  Settings settings{
      .product = read_product(top["product"]),
      .parameters = {top["strategy"], texts(values.find("of-strategy")), texts(values.find("values"))},
      .root = top["root"],
      .role = top["role"],
      .files = {{"URL", say(kOfLink)}},
      .discovery = top["discovery"],
      .seed_nodes = parse_number<std::size_t>(top["seed-nodes"]).value_or(0)};
  for (const auto& [key, line] : texts(values.find("read")))
    settings.read.push_back({key, {"URL", parse_number<std::uint32_t>(line).value_or(1)}});
  if (values.find("partial") != nullptr) settings.warnings.add(warning_at({"URL"}, say(kPartialLink)));
  if (values.find("not-understood") != nullptr) settings.add_unread("…", {"URL"}, say(kPartialLink));
  if (values.find("data-centre") != nullptr) settings.data_centre = "";
  for (const auto& [key, count] :
       {std::pair("servers", &settings.servers), std::pair("arbiters", &settings.arbiters)})
    if (const auto number = parse_number<std::size_t>(top[key])) *count = {*number, {key, {"URL"}}};
  if (const auto number = parse_number<std::size_t>(top["admitted"]))
    settings.admitted_servers = {*number, {kAllowlistKey, {"URL"}}};
  settings.layout = {hosts_in(top["hosts"]).value_or(Hosts{}), values.find("comparable") != nullptr, {"URL"}};
  // The links of 0.5.0 have only the first primary.
  if (values.find("other-primaries") != nullptr) settings.add_unread("…", {"URL"}, say(kOnlyFirstPrimary));
  if (values.find("has-other-primaries") != nullptr) settings.other_primaries = {"…"};
  settings.host_files = top["host-files"];
  if (settings.product.family == Family::patroni && values.find("no-defects") == nullptr)
    settings.defects =
        patroni_defects(settings.product.version,
                        {.is_synchronous = settings.parameters.values.contains("patroni.synchronous-mode")});
  for (const auto& [key, port] :
       {std::pair("server-port", &settings.server_port), std::pair("sentinel-port", &settings.sentinel_port)})
    if (const auto number = parse_number<std::uint16_t>(top[key])) *port = fmt::to_string(*number);
  if (const Json* const others = values.find("others"); others != nullptr && others->is_array())
    for (const Json& other : others->items())
      if (other.is_object() && other.find("others") == nullptr)
        settings.others.push_back(settings_from_values(other));
  settings.is_complete = values.find("complete") != nullptr;
  for (const auto& [key, flag] : kLinkFlags) settings.*flag = values.find(key) != nullptr;
  settings.program_file = top["program-file"];
  Values shown = texts(values.find("read-values"));
  for (KeyNote& note : settings.read) note.value = shown[note.key];
  for (const auto& [key, line] : texts(values.find("no-effect")))
    settings.no_effect.push_back(
        {key, {"URL", parse_number<std::uint32_t>(line).value_or(1)}, "", say(kIdleInFiles)});
  for (const auto& [kind, replicas] : texts(values.find("workloads"))) {
    settings.manifests.kinds.insert(kind);
    if (const auto size = parse_number<std::size_t>(replicas)) settings.manifests.replicas.insert(*size);
  }
  return settings;
}

}  // namespace netsplit::config
