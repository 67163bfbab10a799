#include "sim/clusters/config/settings.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/defaults.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/clusters/config/host_files.hpp"
#include "sim/clusters/config/sources.hpp"

namespace netsplit::config {
namespace {

constexpr Text kUnsupported{"netsplit does not model this {}, so it cannot predict which nodes survive",
                            "netsplit no modela este {}, así que no puede predecir qué nodos sobreviven"};
constexpr Text kDatabaseUnread{"the settings of a database are not used here. Review them separately",
                               "aquí no se usan los ajustes de una base de datos. Revíselos por separado"};
constexpr Text kTwoSystems{"these are settings of Erlang, but {} has settings of Akka or Pekko",
                           "estos ajustes son de Erlang, pero {} tiene ajustes de Akka o Pekko"};
constexpr Text kTwoSystemsHint{"name the files of one cluster, or choose one with --product",
                               "indique los archivos de un solo clúster, o elija uno con --product"},
    kOneSystemHint{"choose the files of one cluster", "elija los archivos de un solo clúster"};

}  // namespace

std::string Parameters::strategy_value(std::string_view referee) const {
  Values own = of_strategy;
  if (strategy == "keep-referee") own.emplace("address", referee);
  std::string list;
  for (const auto& [name, value] : own) list += fmt::format("{}{}={}", list.empty() ? "" : ",", name, value);
  return list.empty() ? strategy : fmt::format("{}({})", strategy, list);
}

std::vector<std::string> Parameters::sets(std::string_view referee) const {
  std::vector<std::string> all;
  Values others = values;
  if (!strategy.empty()) {
    all.push_back(fmt::format("{}={}", kStrategy, strategy_value(referee)));
    others.emplace(kStableAfter, default_of(kStableAfter));
  }
  for (const auto& [parameter, value] : others) all.push_back(fmt::format("{}={}", parameter, value));
  return all;
}

Values Parameters::by_parameter() const {
  Values all = values;
  if (!strategy.empty()) all.insert({{kStrategy, strategy_value("")}, {kStableAfter, text(kStableAfter)}});
  return all;
}

std::string Parameters::text(std::string_view parameter) const {
  const auto found = values.find(parameter);
  return found == values.end() ? std::string(default_of(parameter)) : found->second;
}

double Parameters::seconds(std::string_view parameter, double by_default) const {
  for (const Values* among : {&values, &of_strategy})
    if (const auto found = among->find(parameter); found != among->end())
      if (const auto time = hocon_duration(found->second))
        return std::chrono::duration<double>(*time).count();
  return by_default;
}

double Parameters::seconds(std::string_view parameter) const {
  return seconds(parameter, default_seconds(parameter));
}

double Parameters::number(std::string_view parameter) const {
  const auto found = values.find(parameter);
  const auto own = found == values.end() ? std::nullopt : parse_number<double>(found->second);
  return own ? *own : default_number(parameter);
}

bool is_plain_key(std::string_view key) {
  constexpr std::size_t kLongestKey = 100;
  return key.size() <= kLongestKey && std::ranges::all_of(key, [](char c) {
           return is_letter(c) || is_digit(c) || std::string_view("-_.*+").contains(c);
         });
}

void Settings::add_unread(UnreadNote::Part part, const Origin& origin, UserText remark) {
  constexpr std::size_t kMostUnread = 1000;
  if (auto* const key = std::get_if<std::string>(&part); key != nullptr && !is_plain_key(*key)) *key = "…";
  if (unread.size() < kMostUnread && std::ranges::none_of(unread, [&](const UnreadNote& note) {
        return note.part == part && note.origin.file == origin.file;
      }))
    unread.push_back({std::move(part), origin, std::move(remark)});
}

void Settings::add_doubtful(const std::string& key, const Origin& origin, UserText remark) {
  const std::size_t before = unread.size();
  add_unread(key, origin, std::move(remark));
  // A key that is not printed stands for any number of keys.
  if (unread.size() > before) unread.back().may_be_harmless = unread.back().part == UnreadNote::Part{key};
}

std::vector<std::string> Settings::doubtful_keys() const {
  std::vector<std::string> keys;
  for (const UnreadNote& note : unread)
    if (note.may_be_harmless && !std::ranges::contains(keys, std::get<std::string>(note.part)))
      keys.push_back(std::get<std::string>(note.part));
  return keys;
}

void Settings::declare_harmless(const std::vector<std::string>& keys) {
  constexpr Text kDeclared{"you have declared it harmless", "usted la ha declarado inocua"};
  const auto is_declared = [&](const std::string& key) {
    return std::ranges::any_of(keys,
                               [&](const std::string& one) { return lower_case(one) == lower_case(key); });
  };
  const auto list = [&](const std::string& key, const Origin& origin) {
    std::erase_if(not_modelled, [&](const KeyNote& note) { return note.key == key; });
    not_modelled.insert(not_modelled.begin(), {key, origin, "", say(kDeclared)});
  };
  const auto is_settled = [&](const UnreadNote& note) {
    return note.may_be_harmless && is_declared(std::get<std::string>(note.part));
  };
  for (const UnreadNote& note : unread)
    if (is_settled(note)) list(std::get<std::string>(note.part), note.origin);
  std::erase_if(unread, is_settled);
  if (admitted_servers && is_declared(admitted_servers->source.key)) {
    list(admitted_servers->source.key, admitted_servers->source.origin);
    admitted_servers.reset();
  }
}

namespace {

Settings settings_in(Sources sources, const SettingsRequest& request) {
  bool is_erlang = !sources.erlang.empty();
  if (is_erlang && !sources.akka_file.empty()) {
    if (!request.product)
      refuse_at({sources.erlang.front().path}, say(kTwoSystems, printable(sources.akka_file)),
                say(request.names.has(Field::product) ? kTwoSystemsHint : kOneSystemHint));
    is_erlang = request.product->is_erlang();
  }
  if (sources.hocon.empty() && !sources.files.empty())
    sources.hocon.push_back({sources.files.front().path, ""});
  const bool is_database =
      request.reads_databases && !sources.databases.empty() && !is_erlang && sources.akka_file.empty();
  constexpr Text kOnlyReviewed{"these are the settings of a database, which only review reads",
                               "son los ajustes de una base de datos, y solo los lee review"},
      kOnlyReviewedHint{"to test them, use review FILE", "para probarlos, use review ARCHIVO"};
  if (!is_database && !sources.databases.empty() && !is_erlang && sources.akka_file.empty())
    refuse_at({sources.databases.front().source.path}, say(kOnlyReviewed), say(kOnlyReviewedHint));
  constexpr Text kNoDefines{
      "this flag does not apply to a database. Name a file with the changed keys before the others",
      "esta opción no vale para una base de datos. Indique antes de los demás un archivo con las claves cambiadas"};
  if (is_database && !request.defines.empty()) throw BadInput("-D", say(kNoDefines));
  constexpr Text kNoVariables{"this flag does not apply to a database",
                              "esta opción no vale para una base de datos"};
  if (is_database && !request.variables.empty())
    sources.warnings.add(warning_at({"--env"}, say(kNoVariables)));
  if (!is_database)
    for (const DatabaseFile& file : sources.databases)
      sources.warnings.add(warning_at({file.source.path}, say(kDatabaseUnread)));
  constexpr Text kOtherProduct{"these are not settings of {}", "estos ajustes no son de {}"};
  if (request.product && (is_database ? request.product->family != sources.databases.front().family
                                      : request.product->is_database()))
    throw BadInput("--product", say(kOtherProduct, request.product->name()));
  constexpr Text kOnlySentinel{"this flag applies only to the file of a sentinel",
                               "esta opción solo vale para el archivo de un centinela"};
  if (!request.primary.empty() && (!is_database || sources.databases.front().family != Family::redis))
    throw request.names.error(Field::primary, say(kOnlySentinel));
  if (const auto& wrapper = sources.wrapper;
      wrapper && sources.databases.empty() && sources.files.size() == sources.unused.size())
    refuse_at({wrapper->source.path}, say(kWrapperUnread), live_settings_hint(wrapper->family));
  Settings settings = is_database ? database_settings(sources.databases, request)
                      : is_erlang ? erlang_settings(sources.erlang, {.paths = {},
                                                                     .product = request.product,
                                                                     .variables = sources.options.variables,
                                                                     .names = request.names})
                                  : akka_settings(sources.hocon, request, sources.options);
  settings.files = std::move(sources.files);
  if (is_erlang) sources.manifests.kinds.clear();
  if (!is_database) settings.manifests = std::move(sources.manifests);
  constexpr Text kOrderedPods{
      "the runs start the pods together, as Parallel does. With OrderedReady, a cluster can wait for ever for its second pod",
      "las ejecuciones arrancan los pods a la vez, como Parallel. Con OrderedReady, un clúster puede esperar para siempre a su segundo pod"};
  if (const Manifests& all = settings.manifests;
      all.stateful_set && !all.is_parallel && !is_erlang && settings.seed_nodes == 0)
    settings.add_doubtful("podManagementPolicy", *all.stateful_set, say(kOrderedPods));
  settings.warnings.add(sources.warnings);
  for (const KeyNote& note : sources.unread)
    if (!is_database && !is_erlang) settings.add_unread(note.key, note.origin, note.remark);
  for (const std::string& path : sources.unused)
    if (is_database) add_unread_file(path, settings);
  if (settings.product.is_erlang() != is_erlang)
    throw BadInput("--product", say(kOtherProduct, settings.product.name()));
  const auto by_place = [](const auto& note) { return std::tie(note.origin.file, note.origin.line); };
  for (std::vector<KeyNote>* notes : {&settings.read, &settings.not_modelled, &settings.no_effect})
    std::ranges::stable_sort(*notes, {}, by_place);
  std::ranges::stable_sort(settings.unread, {}, by_place);
  return settings;
}

/// Whether two hosts' settings would get the same review.
bool is_same_case(const Settings& a, const Settings& b) {
  return a.parameters == b.parameters && a.defects.size() == b.defects.size() &&
         a.unsupported.has_value() == b.unsupported.has_value() && a.warnings.count() == b.warnings.count() &&
         a.admitted_servers.has_value() == b.admitted_servers.has_value() &&
         std::ranges::is_permutation(a.unread, b.unread, {}, &UnreadNote::part, &UnreadNote::part);
}

/// One for each host whose file differs from the earlier ones, and at least one.
std::vector<Settings> settings_of_hosts(Sources sources, const SettingsRequest& request) {
  constexpr Text kHostsDiffer{
      "the hosts' files have different settings, so each gets a review of its own",
      "los archivos de las máquinas tienen ajustes distintos, así que cada uno tiene su propia revisión"},
      kHostsDifferHint{"any host can become the primary: give all the same settings",
                       "cualquier máquina puede pasar a ser el primario: ponga los mismos ajustes en todas"};
  std::vector<Settings> all;
  for (HostFiles& host : files_by_host(sources.databases)) {
    sources.databases = std::move(host.files);
    Settings settings = settings_in(sources, request);
    settings.host_files = std::move(host.chosen);
    if (std::ranges::none_of(all, [&](const Settings& known) { return is_same_case(known, settings); }))
      all.push_back(std::move(settings));
  }
  if (all.size() == 1) all.front().host_files.clear();
  else if (std::ranges::any_of(all,
                               [&](const Settings& one) { return one.parameters != all.front().parameters; }))
    all.front().warnings.add(warning_at({all.back().host_files}, say(kHostsDiffer), say(kHostsDifferHint)));
  return all;
}

}  // namespace

Settings read_settings(const SettingsRequest& request) {
  const Sources sources = load_sources(request);
  if (!request.reads_databases) return settings_in(sources, request);
  std::vector<Settings> all = settings_of_hosts(sources, request);
  SettingsRequest other = request;
  for (const std::string& name :
       request.primary.empty() ? all.front().other_primaries : std::vector<std::string>{}) {
    other.primary = name;
    all.append_range(settings_of_hosts(sources, other));
  }
  Settings first = std::move(all.front());
  first.others.assign(std::make_move_iterator(all.begin() + 1), std::make_move_iterator(all.end()));
  return first;
}

void require_includes(const Settings& settings, const FieldNames& names) {
  constexpr Text kNeedsInclude{"a review needs each included file",
                               "una revisión necesita todos los archivos incluidos"},
      kNeedsIncludeHint{"provide this one. If your cluster runs without it too, {}",
                        "aporte este. Si su clúster también funciona sin él, {}"};
  const auto missing = std::ranges::find(settings.unread, UnreadNote::Part{kIncludeKey}, &UnreadNote::part);
  if (missing != settings.unread.end())
    refuse_at(missing->origin, say(kNeedsInclude),
              say(kNeedsIncludeHint, names.instruction(Field::harmless, kIncludeKey)));
}

void require_supported(const Settings& settings) {
  if (const auto& note = settings.unsupported)
    refuse_at(note->origin, say(kUnsupported, note->key), note->remark);
}

bool is_settings_name(std::string_view path) {
  return path.ends_with(".conf") || path.ends_with(".hocon") || path.ends_with(".config") ||
         path.ends_with(".args");
}

bool is_settings_file(const std::string& path) try {
  const std::filesystem::path extension = std::filesystem::path(path).extension();
  if (is_settings_name(path) || extension == ".yaml" || extension == ".yml") return true;
  std::error_code none;
  if (extension == ".log" || std::filesystem::file_size(path, none) > kMostConfigBytes) return false;
  // Among JSON files, only Patroni's answer to GET /config counts.
  if (extension == ".json" && !is_patroni_answer(path)) return false;
  const Settings settings = read_settings({.paths = {path}, .reads_databases = true});
  return !settings.read.empty() || !settings.not_modelled.empty() || settings.product.is_database();
} catch (const BadInput&) {
  return false;
}

std::string time_value(Duration time) {
  const std::int64_t ms = std::chrono::round<std::chrono::milliseconds>(time).count();
  return ms % 1000 == 0 ? fmt::format("{}s", ms / 1000) : fmt::format("{}ms", ms);
}

}  // namespace netsplit::config
