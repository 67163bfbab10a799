// Reads the cluster settings of Akka, Pekko and Akka.NET. docs/reference/review.md lists the defaults of each
// version.

#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/clusters/config/akka_keys.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/clusters/config/formats.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/clusters/config/system_keys.hpp"

namespace netsplit::config {
namespace {

constexpr Text kNoRoot{"there are no settings of {} here", "aquí no hay ajustes de {}"};
constexpr Text kAnyProduct{"Akka, Pekko, Erlang, Patroni, repmgr or Redis",
                           "Akka, Pekko, Erlang, Patroni, repmgr ni Redis"};
constexpr Text kNoRootHint{
    "name the file that has akka.cluster or pekko.cluster, or a vm.args, sys.config, patroni.yml, repmgr.conf or redis.conf",
    "indique el archivo que tiene akka.cluster o pekko.cluster, o un vm.args, sys.config, patroni.yml, repmgr.conf o redis.conf"};
constexpr Text kWrongValue{"{} must be {}", "{} debe ser {}"};
/// By ValueKind.
constexpr Text kValueKinds[] = {{"a time, such as 20s, 500ms or 2m", "un tiempo, como 20s, 500ms o 2m"},
                                {"off or a time, such as 20s", "off o un tiempo, como 20s"},
                                {"on, off or a time, such as 20s", "on, off o un tiempo, como 20s"},
                                {"a whole number above 0", "un número entero mayor que 0"},
                                {"a number above 0", "un número mayor que 0"},
                                {"on or off", "on u off"},
                                {"a text", "un texto"}};
constexpr Text kStrategyNames{"keep-majority, lease-majority, static-quorum, keep-oldest or down-all",
                              "keep-majority, lease-majority, static-quorum, keep-oldest o down-all"};
constexpr Text kStrategyNeeds{"this strategy needs {}, such as {}",
                              "esta estrategia necesita {}, por ejemplo {}"};
constexpr Text kNoSuchClass{"{} does not have this class, so the cluster would not start",
                            "{} no tiene esta clase, así que el clúster no arrancaría"};
constexpr Text kUseClass{"its resolver is \"{}\"", "su resolutor es \"{}\""};
constexpr Text kCheckProduct{"check the version", "revise la versión"};
constexpr Text kOwnProviderHint{"netsplit models \"{}\". To choose its settings, {}",
                                "netsplit modela \"{}\". Para elegir sus ajustes, {}"},
    kRunWithoutFile{"run review --nodes N", "ejecute review --nodes N"},
    kDescribeCluster{"describe your cluster on the start page", "describa su clúster en la página de inicio"};
constexpr Text kUnlessSet{"unless {} is set", "salvo que se defina {}"};
constexpr Text kBareNumber{"a number without a unit means milliseconds",
                           "un número sin unidad son milisegundos"};
constexpr Text kDefaultFor{"{} has its default, because {} is not set",
                           "{} tiene su valor por defecto, porque {} no está definida"};
constexpr Text kLacksVariable{"it needs {}", "necesita {}"};
constexpr Text kProductDefaults{"Other keys have the defaults of {}",
                                "Las demás claves tienen los valores por defecto de {}"};
/// By Family.
constexpr Text kUsualVersions[] = {{"Pekko", "Pekko"},
                                   {"Akka 2.6.10 to 2.10.14", "Akka 2.6.10 a 2.10.14"},
                                   {"Akka.NET 1.5.2 and later", "Akka.NET 1.5.2 y posteriores"}};
constexpr Text kOldForAutoDown{
    "The version is that old because the file sets auto-down-unreachable-after. Later versions ignore this key.",
    "Se supone esa versión porque el archivo define auto-down-unreachable-after. Las posteriores ignoran esta clave."};
constexpr Text kNoOtherFile{"No other file and no code sets downing-provider-class.",
                            "Ni otro archivo ni el código definen downing-provider-class."};
constexpr Text kSimilarProvider{"netsplit assumes that this provider decides like Pekko's resolver",
                                "netsplit supone que este proveedor decide como el resolutor de Pekko"};
constexpr Text kNoCluster{
    "with this actor.provider there is no cluster. netsplit assumes that something overrides it",
    "con este actor.provider no hay clúster. netsplit supone que algo lo sustituye"};
constexpr Text kNetDiffers{
    "Akka.NET decides like Pekko. Its newer versions survive some crashes in turn that stop Pekko.",
    "Akka.NET decide como Pekko. Sus últimas versiones resisten algunas caídas sucesivas que paran a Pekko."};
constexpr Text kIndirectShare{
    "down-all-when-indirectly-connected does not act. It can stop all members where these runs keep some.",
    "down-all-when-indirectly-connected no actúa. Puede parar todos los miembros cuando en estas ejecuciones quedan algunos."};
constexpr Text kOtherRoot{"The actor system takes its settings from {}.",
                          "El sistema de actores toma sus ajustes de {}."};
constexpr Text kOneCentre{
    "All members are in one data centre. Each data centre resolves its own partitions.",
    "Todos los miembros están en un centro de datos. Cada centro resuelve sus propias particiones."};
constexpr Text kClassicTransport{
    "{} behaves like Artery TCP on Linux. It really has one connection for all messages, and its own timeouts.",
    "{} se comporta como Artery TCP en Linux. En realidad usa una sola conexión para todo, y tiene sus propios plazos."};
constexpr Text kClassicRemoting{"Classic remoting", "El transporte clásico"};
constexpr Text kAeronTransport{
    "Aeron behaves like datagrams, which pass as soon as a cut heals. Its retransmissions and timeouts are not modelled.",
    "Aeron se comporta como los datagramas, que pasan en cuanto acaba un corte. No se modelan sus retransmisiones ni sus plazos."};
constexpr Text kTlsTransport{"tls-tcp behaves like tcp. The TLS handshake takes no time.",
                             "tls-tcp se comporta como tcp. La negociación de TLS no lleva tiempo."};
constexpr Text kArteryIsOn{"Artery is on, as by default since Akka 2.6",
                           "Artery está activado, como ocurre por defecto desde Akka 2.6"};
constexpr Text kUnknownTransport{"Artery has only tcp, tls-tcp or aeron-udp. netsplit assumes tcp",
                                 "Artery solo admite tcp, tls-tcp o aeron-udp. netsplit supone tcp"};
constexpr Text kUnusableValue{"netsplit ignores this value of {}, and uses the default",
                              "netsplit ignora este valor de {} y usa el valor por defecto"};
constexpr Text kResolverOff{"the resolver is not turned on", "el resolutor no está activado"};
constexpr Text kOtherStrategy{"the strategy is {}", "la estrategia es {}"};
constexpr Text kAutoDownIgnored{"this version or the downing provider ignores it",
                                "esta versión o el proveedor lo ignoran"};

/// Adds a remark to each key that has another value in this file.
void note_overridden(const SourceFile& file, const HoconOptions& options, Settings& settings) try {
  constexpr Text kOverrides{"{}{}overrides {}:{}", "{}{}prevalece sobre {}:{}"};
  Problems known;
  const Hocon alone = read_hocon({file}, options, known);
  for (KeyNote& note : settings.read)
    if (const Hocon* const own = alone.find(settings.root + ".cluster." + note.key);
        own != nullptr && own->kind == Hocon::Kind::text && own->origin.file != note.origin.file &&
        own->text != note.value)
      note.remark =
          say(kOverrides, note.remark, note.remark.empty() ? "" : "; ", own->origin.file, own->origin.line);
} catch (const BadInput&) {
  return;  // It is valid only together with the other files.
}

class AkkaReader {
 public:
  AkkaReader(const std::vector<SourceFile>& files, const SettingsRequest& request,
             const HoconOptions& options)
      : files_(files), request_(request), all_(read_hocon(files, options, settings_.warnings)) {}

  Settings read() {
    // So far, only includes have given warnings.
    for (const Problem& warning : settings_.warnings.sorted())
      settings_.add_doubtful(kIncludeKey, {warning.file, warning.place.line}, warning.message);
    try {
      choose_root();
      settings_.root = root_;
      choose_product();
      set_version_defaults();
      choose_strategy();
      for (const AkkaKey& known : akka_keys()) read_parameter(known);
      read_transport();
      const TakeKey take_key = std::bind_front(&AkkaReader::take_leniently, this);
      read_discovery(all_, take_key, handled_, settings_);
      read_singleton_lease(all_, take_key, settings_);
      note_other_keys(all_, root_, handled_, request_.names, settings_);
      require_key("static-quorum", "quorum-size", "3");
      require_key("lease-majority", "lease-implementation",
                  fmt::format("\"{}.coordination.lease.kubernetes\"", settings_.product.root()));
    } catch (const BadInput& error) {
      // A missing include or variable may be the cause.
      settings_.warnings.add(error.problems());
      throw BadInput(std::move(settings_.warnings));
    }
    if (const Hocon* actors = all_.find(root_ + ".actor.provider");
        actors != nullptr && (actors->text == "local" || actors->text == "remote"))
      warn("actor.provider", *actors, kNoCluster);
    if (const Hocon* const centre = find("multi-data-center.self-data-center");
        centre != nullptr && centre->kind != Hocon::Kind::absent && centre->text != "default")
      settings_.data_centre = centre->text;
    settings_.has_sharding = find("sharding") != nullptr;
    if (find("multi-data-center") != nullptr) assume(say(kOneCentre));
    return std::move(settings_);
  }

 private:
  std::string path_of(std::string_view key) const { return fmt::format("{}.cluster.{}", root_, key); }
  const Hocon* find(std::string_view key) const { return all_.find(path_of(key)); }
  std::string text_of(std::string_view key) const { return find(key) == nullptr ? "" : find(key)->text; }
  void assume(UserText text) { settings_.assumed.push_back(std::move(text)); }

  void warn(std::string_view key, const Hocon& value, const Text& text) {
    settings_.warnings.add(warning_at(value.origin, say(text)));
    settings_.add_unread(std::string(key), value.origin, say(text));
  }

  void choose_root() {
    std::vector<std::string> roots = roots_in(all_);
    if (request_.product)
      std::erase_if(roots,
                    [&](const std::string& root) { return !root.ends_with(request_.product->root()); });
    if (roots.empty())
      refuse_at({files_.front().path},
                request_.product ? say(kNoRoot, request_.product->name()) : say(kNoRoot, kAnyProduct),
                say(kNoRootHint));
    // After a migration to Pekko, keys below akka are leftovers.
    root_ = std::ranges::max(roots, {}, [&](const std::string& root) {
      const bool is_cluster =
          all_.find(root + ".cluster") != nullptr || all_.find(root + ".actor.provider") != nullptr;
      return std::tuple(is_cluster, -std::ranges::count(root, '.'), root.ends_with("pekko"));
    });
    if (roots.size() > 1 || root_.contains('.')) assume(say(kOtherRoot, root_));
  }

  /// The name of a file decides only if the settings fit both platforms.
  bool is_for_dot_net() const {
    const auto has = [&](const char* key) { return all_.find(root_ + key) != nullptr; };
    const auto names_class = [](const SourceFile& file) { return file.text.contains("\"Akka."); };
    if (has(".remote.dot-netty") || std::ranges::any_of(files_, names_class)) return true;
    if (has(".remote.artery") || has(".remote.netty") || text_of(kProviderKey).starts_with("akka."))
      return false;
    return std::ranges::any_of(files_, [](const SourceFile& file) {
      return file.path.ends_with(".hocon") || file.path.ends_with(".config");
    });
  }

  void choose_product() {
    Product& product = settings_.product;
    const bool is_net = is_for_dot_net();
    product = request_.product.value_or(Product{root_.ends_with("pekko") ? Family::pekko
                                                : is_net                 ? Family::akka_net
                                                                         : Family::akka});
    const bool is_old = !request_.product && product.version[0] == kLatest &&
                        product.family != Family::pekko && text_of(kProviderKey).empty() &&
                        hocon_duration(text_of(kAutoDownKey));
    if (is_old)
      product.version = product.family == Family::akka ? Version{2, 5, kLatest} : Version{1, 4, kLatest};
    const bool has_version = product.version[0] != kLatest || product.is_erlang();
    assume(request_.names.sentence(
        has_version ? say(kProductDefaults, product.name())
                    : say(kProductDefaults, kUsualVersions[static_cast<std::size_t>(product.family)]),
        Field::product));
    if (is_old) assume(say(kOldForAutoDown));
    if (has_version && product.family == Family::akka && product.version >= Version{2, 10, 15})
      assume(say(kIndirectShare));
  }

  void set_version_defaults() {
    const Product& product = settings_.product;
    Values& values = settings_.parameters.values;
    const bool is_old_net = product.is_before(Family::akka_net, {1, 4, 0});
    if (is_old_net || product.is_before(Family::akka, {2, 6, 0}))
      values["membership.monitored-by-nr-of-members"] = "5";
    if (is_old_net || product.is_before(Family::akka, {2, 5, 0}))
      values["membership.allow-weakly-up-members"] = "off";
    if (product.is_before(Family::akka, {2, 4, 0})) values["phi-accrual.expected-response-after"] = "5s";
    else if (product.is_before(Family::akka, {2, 5, 0}))
      values["membership.quarantine-removed-node-after"] = "30s";
  }

  /// Returns a key's value if the files set it, and lists the key as read.
  std::optional<std::string> take(const std::string& path, std::string_view key, ValueKind kind) {
    const Hocon* const value = all_.find(path);
    if (value == nullptr || !handled_.insert(path).second) return {};
    const auto names = [](const std::set<std::string>& variables) {
      return fmt::format("{}", fmt::join(variables, ", "));
    };
    if (value->kind == Hocon::Kind::absent || value->kind == Hocon::Kind::unresolved) {
      assume(request_.names.sentence(
          say(kDefaultFor, key, names(value->missing.empty() ? value->optional : value->missing)),
          Field::env));
      if (value->kind == Hocon::Kind::unresolved && !key.ends_with("discovery-method"))
        settings_.add_unread(std::string(key), value->origin,
                             request_.names.noted(say(kLacksVariable, names(value->missing)), Field::env));
      return {};
    }
    auto normal = value->kind == Hocon::Kind::text ? normal_value(value->text, kind) : std::nullopt;
    if (!normal) refuse_at(value->origin, say(kWrongValue, key, kValueKinds[static_cast<std::size_t>(kind)]));
    KeyNote note{std::string(key), value->origin, normal->empty() ? "\"\"" : *normal};
    if (kind <= ValueKind::time_or_switch && normal_value(value->text, ValueKind::number))
      note.remark = say(kBareNumber);
    else if (!value->optional.empty()) note.remark = say(kUnlessSet, names(value->optional));
    settings_.read.push_back(std::move(note));
    return normal;
  }
  std::optional<std::string> take(std::string_view key) {
    return take(path_of(key), key, find_akka_key(key)->kind);
  }

  void ignore(std::string_view key, UserText why) {
    if (find(key) != nullptr && handled_.insert(path_of(key)).second &&
        find(key)->kind != Hocon::Kind::absent)
      settings_.no_effect.push_back({std::string(key), find(key)->origin, "", std::move(why)});
  }

  void choose_strategy() {
    const Product& product = settings_.product;
    Parameters& parameters = settings_.parameters;
    const bool is_net = product.family == Family::akka_net;
    const auto given = take(kProviderKey);
    if (!given) assume(say(kNoOtherFile));
    std::string provider = given.value_or(
        std::string(is_net && product.version >= Version{1, 5, 2} ? product.resolver_class() : ""));
    provider.resize(std::min(provider.find(','), provider.size()));
    parameters.strategy = "none";
    if (provider.empty() || provider.ends_with("luster.AutoDowning")) {
      const std::string after =
          is_net || product.is_before(Family::akka, {2, 6, 0}) ? take(kAutoDownKey).value_or("off") : "off";
      if (after != "off") parameters = {"auto-down", {{std::string(kAutoDownKey), after}}, parameters.values};
    } else if (provider.ends_with("SplitBrainResolverProvider")) {
      choose_resolver(provider);
    } else if (!provider.ends_with("luster.NoDowning")) {
      settings_.unsupported = {std::string(kProviderKey), find(kProviderKey)->origin, "",
                               say(kOwnProviderHint, product.resolver_class(),
                                   request_.names.is_command_line() ? kRunWithoutFile : kDescribeCluster)};
    }
    if (text_of(kAutoDownKey) == "off") take(kAutoDownKey);
    ignore(kAutoDownKey, say(kAutoDownIgnored));
  }

  void choose_resolver(const std::string& provider) {
    const Product& product = settings_.product;
    const bool is_own = product.resolver_class().starts_with(provider) && product.has_resolver();
    if (!is_own && (provider.starts_with("akka.") || provider.starts_with("pekko.") ||
                    provider.starts_with("org.apache.pekko.")))
      refuse_at(find(kProviderKey)->origin, say(kNoSuchClass, product.name()),
                product.has_resolver() ? say(kUseClass, product.resolver_class())
                                       : request_.names.noted(say(kCheckProduct), Field::product));
    if (!is_own) warn(kProviderKey, *find(kProviderKey), kSimilarProvider);
    else if (product.family == Family::akka_net) assume(say(kNetDiffers));

    const auto given = take(kStrategyKey);
    const std::string name = given.value_or(find_akka_key(kStrategyKey)->by_default());
    if (name == "off" && !is_own) return;
    if (given && find_akka_key(fmt::format("{}{}.role", kResolverKeys, name)) == nullptr &&
        name != "down-all" && (name != "keep-referee" || is_own))
      refuse_at(find(kStrategyKey)->origin, say(kWrongValue, "active-strategy", kStrategyNames));
    settings_.parameters.strategy = name;
  }

  void read_parameter(const AkkaKey& known) {
    Parameters& parameters = settings_.parameters;
    if (known.key.starts_with(kResolverKeys)) {
      if (settings_.unsupported) return;
      if (!parameters.has_resolver()) return ignore(known.key, say(kResolverOff));
      const std::string_view below = known.key.substr(kResolverKeys.size());
      if (below.starts_with(parameters.strategy + ".")) return read_strategy_key(known);
      if (below.contains('.')) return ignore(known.key, say(kOtherStrategy, parameters.strategy));
    }
    const auto value = take(known.key);
    if (!value) return;
    const std::string parameter = with_parameter_name(fmt::format("akka.cluster.{}", known.key));
    // The model always retries a join, so "off" becomes longer than any run.
    if (known.key == "retry-unsuccessful-join-after" && value == "off")
      parameters.values[parameter] = "86400s";
    else if (*value == known.by_default()) parameters.values.erase(parameter);
    else parameters.values[parameter] = *value;
  }

  void read_strategy_key(const AkkaKey& known) {
    const auto value = take(known.key);
    const std::string name(known.key.substr(known.key.rfind('.') + 1));
    if (!value || *value == known.by_default()) return;
    if (name == "role") settings_.role = *value;
    else if (name == "address") settings_.referee = *value;
    else if (name == "lease-implementation") read_lease(*value);
    else settings_.parameters.of_strategy[name] = *value;
  }

  void read_lease(const std::string& implementation) {
    constexpr std::pair<std::string_view, const char*> kLeaseKeys[] = {
        {"heartbeat-timeout", "lease.heartbeat-timeout"},
        {"heartbeat-interval", "split-brain.lease-heartbeat-interval"},
        {"lease-operation-timeout", "split-brain.lease-operation-timeout"}};
    for (const auto& [key, parameter] : kLeaseKeys) {
      const std::string path = fmt::format("{}.{}", implementation, key);
      if (const auto value = take(root_.substr(0, root_.rfind('.') + 1) + path, path, ValueKind::time))
        settings_.parameters.values[parameter] = *value;
    }
  }

  /// Like take(), but a wrong value gives a warning, and the key counts as not understood.
  std::optional<std::string> take_leniently(const std::string& path, std::string_view key, ValueKind kind) {
    const Hocon* const value = all_.find(path);
    if (value == nullptr) return {};
    const auto time = kind == ValueKind::time ? hocon_duration(value->text) : std::nullopt;
    const bool is_usable =
        value->kind == Hocon::Kind::text && normal_value(value->text, kind) &&
        (!time || (*time >= std::chrono::milliseconds{1} && *time <= std::chrono::days{365}));
    if (is_usable || value->kind == Hocon::Kind::absent || value->kind == Hocon::Kind::unresolved)
      return take(path, key, kind);
    settings_.add_unread(std::string(key), value->origin, say(kUnusableValue, key));
    settings_.warnings.add(warning_at(
        value->origin, say(kUnusableValue, key),
        say(kWrongValue, key.substr(key.rfind('.') + 1), kValueKinds[static_cast<std::size_t>(kind)])));
    return {};
  }

  std::optional<std::string> take_artery(std::string_view name, ValueKind kind) {
    const std::string key = fmt::format("remote.artery.{}", name);
    return take_leniently(root_ + "." + key, key, kind);
  }

  void assume_transport(const UserText& text) { assume(settings_.assumed_transport = text); }

  /// Akka 2.6 made Artery the default, and changed its default transport from Aeron to TCP.
  void read_transport() {
    if (settings_.product.family == Family::akka_net)
      return assume_transport(say(kClassicTransport, "DotNetty"));
    const bool is_old = settings_.product.is_before(Family::akka, {2, 6, 0});
    if (take_artery("enabled", ValueKind::boolean).value_or(is_old ? "off" : "on") == "off")
      return assume_transport(say(kClassicTransport, kClassicRemoting));
    for (const char* classic : {"remote.netty", "remote.classic", "remote.enabled-transports"})
      if (const std::string path = root_ + "." + classic; all_.find(path) != nullptr)
        settings_.no_effect.push_back(
            {path, all_.find(path)->origin, "", request_.names.noted(say(kArteryIsOn), Field::product)});
    const auto given = take_artery("transport", ValueKind::word);
    std::string transport = given.value_or(is_old ? "aeron-udp" : "tcp");
    for (char& letter : transport)
      letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
    if (transport == "aeron-udp") {
      settings_.parameters.values["membership.transport"] = "datagrams";
      return assume_transport(say(kAeronTransport));
    }
    settings_.chooses_tcp = given.has_value();
    if (transport == "tls-tcp") assume_transport(say(kTlsTransport));
    else if (transport != "tcp")
      warn("remote.artery.transport", *all_.find(root_ + ".remote.artery.transport"), kUnknownTransport);
    read_artery_limits(is_old);
  }

  void read_artery_limits(bool is_before_2_6) {
    const AkkaKey keys[] = {
        {is_before_2_6 ? "advanced.connection-timeout" : "advanced.tcp.connection-timeout", ValueKind::time,
         "membership.connection-timeout"},
        {"advanced.outbound-restart-backoff", ValueKind::time, "membership.outbound-restart-backoff"},
        {"advanced.handshake-timeout", ValueKind::time, "membership.handshake-timeout"},
        {"advanced.outbound-message-queue-size", ValueKind::count, "membership.outbound-message-queue-size"},
        {"advanced.outbound-control-queue-size", ValueKind::count, "membership.outbound-control-queue-size"},
        {"advanced.stop-quarantined-after-idle", ValueKind::time, "membership.stop-quarantined-after-idle"},
        {"advanced.stop-idle-outbound-after", ValueKind::time, "membership.stop-idle-outbound-after"}};
    for (const AkkaKey& known : keys)
      if (const auto value = take_artery(known.key, known.kind); value && *value != known.by_default())
        settings_.parameters.values[std::string(known.parameter)] = *value;
  }

  void require_key(std::string_view strategy, std::string_view name, std::string_view example) {
    const std::string key = fmt::format("{}{}.{}", kResolverKeys, strategy, name);
    if (settings_.parameters.strategy == strategy &&
        (text_of(key).empty() || find(key)->kind != Hocon::Kind::text))
      refuse_at(find(kStrategyKey)->origin, say(kStrategyNeeds, path_of(key), example));
  }

  const std::vector<SourceFile>& files_;
  const SettingsRequest& request_;
  Settings settings_;
  Hocon all_;
  std::string root_;
  std::set<std::string> handled_;
};

}  // namespace

Settings akka_settings(const std::vector<SourceFile>& files, const SettingsRequest& request,
                       const HoconOptions& options) {
  Settings settings = AkkaReader(files, request, options).read();
  for (std::size_t i = 1; i < files.size(); ++i) note_overridden(files[i], options, settings);
  return settings;
}

}  // namespace netsplit::config
