// Finds the keys of Erlang's distribution in vm.args, sys.config, config.exs and rabbitmq.conf.

#include <algorithm>
#include <filesystem>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/clusters/config/akka_keys.hpp"
#include "sim/clusters/config/erlang_terms.hpp"
#include "sim/clusters/config/formats.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/clusters/config/known_keys.hpp"

namespace netsplit::config {
namespace {

constexpr Text kOtpDefaults{"Other keys have the defaults of {}",
                            "Las demás claves tienen los valores por defecto de {}"};
constexpr Text kRecentOtp{"Erlang/OTP 25 and later", "Erlang/OTP 25 y posteriores"};
constexpr Text kOutsideKernel{"it belongs to the application kernel", "pertenece a la aplicación kernel"};
constexpr Text kTooLateForKernel{
    "Elixir reads runtime.exs after the kernel has started, so a release refuses to boot unless it has reboot_system_after_config. Write -kernel {} VALUE into vm.args",
    "Elixir lee runtime.exs cuando el kernel ya ha arrancado, así que una release se niega a arrancar si no tiene reboot_system_after_config. Escriba -kernel {} VALOR en vm.args"};
constexpr Text kOverridden{"{}:{} overrides it", "prevalece {}:{}"};
constexpr Text kPlaceholder{
    "{} is a placeholder or an expression, so netsplit uses its default",
    "{} es un marcador de plantilla o una expresión, así que netsplit usa su valor por defecto"};
constexpr Text kUnsetVariable{"{0} needs the variable {1}, so netsplit uses its default. {2}",
                              "{0} necesita la variable {1}, así que netsplit usa su valor por defecto. {2}"};
constexpr Text kGiveVariable{"Give it with --env {}=VALUE", "Indíquela con --env {}=VALOR"},
    kWriteVariable{"Write its value into a copy of the file", "Escriba su valor en una copia del archivo"};
constexpr Text kNotACount{"{} must be a whole number above 0, without a unit",
                          "{} debe ser un número entero mayor que 0, sin unidad"};
constexpr Text kNotAChoice{"{} must be one of:{}", "{} debe ser uno de estos valores:{}"};
constexpr Text kOnlyConnections{"netsplit models only Erlang's connections, not the reaction of RabbitMQ",
                                "netsplit solo modela las conexiones de Erlang, no la reacción de RabbitMQ"};
constexpr Text kLibclusterUnread{"netsplit does not read its topologies. They decide whether nodes reconnect",
                                 "netsplit no lee sus topologías, que deciden si los nodos se reconectan"};
constexpr Text kFurtherFile{"netsplit does not read the file that this line names. Name that file too",
                            "netsplit no lee el archivo que nombra esta línea. Indique también ese archivo"};

struct ErlangKey {
  /// A key without choices takes a whole number.
  std::string_view key, parameter, unit, choices;
};
constexpr ErlangKey kErlangKeys[] = {
    {"net_ticktime", kTickTime, "s", ""},
    {"net_tickintensity", "beam.net-tickintensity", "", ""},
    {"net_setuptime", "beam.net-setuptime", "s", ""},
    {"dist_auto_connect", "beam.dist-auto-connect", "", " never once always"},
    {"connect_all", "beam.connect-all", "", " true false"},
    {"-connect_all", "beam.connect-all", "", " true false"},
    {"prevent_overlapping_partitions", kPreventOverlap, "", " true false"},
    {"+zdbbl", "beam.zdbbl", "KiB", ""}};
constexpr std::string_view kUnmodelledKeys[] = {"cluster_partition_handling",
                                                "sync_nodes_mandatory",
                                                "sync_nodes_optional",
                                                "sync_nodes_timeout",
                                                "global_groups",
                                                "-proto_dist",
                                                "-hidden"};

struct Token {
  std::string_view text;
  std::uint32_t line = 0;
  bool has_colon = false;
};

std::size_t token_size(std::string_view rest, Format format) {
  if (rest.starts_with("${")) return std::min(rest.find('}'), rest.size()) + 1;
  if (rest.starts_with("<%")) return std::min(rest.find("%>"), rest.size()) + 2;
  if (format == Format::elixir && rest[0] == '"') return std::min(rest.find('"', 1), rest.size()) + 1;
  if (rest.starts_with("config(")) return rest.find('(');
  if (rest[0] == '(' || rest[0] == ')') return 1;
  return std::max<std::size_t>(rest.find_first_of(" \t,{}[])'\"=:#\\"), 1);
}

/// Leaves out comments and punctuation.
std::vector<Token> tokens_of(const SourceFile& file, Format format) {
  std::vector<Token> tokens;
  for (auto [line, number] : statements_of(file.text))
    while (!line.empty() && line[0] != '#') {
      const std::string_view token = line.substr(0, token_size(line, format));
      if (token.find_first_not_of(" \t,'\"=:()\\") != std::string_view::npos)
        tokens.push_back({token, number, line.substr(token.size()).starts_with(':')});
      line.remove_prefix(token.size());
    }
  return tokens;
}

class ErlangReader {
 public:
  ErlangReader(const SettingsRequest& request, Settings& settings) : request_(request), settings_(settings) {}

  void read(const SourceFile& file, Format format) {
    if (format == Format::elixir || file.path.ends_with(".eex")) settings_.is_elixir = true;
    file_ = file.path;
    is_runtime_file_ =
        format == Format::elixir && std::filesystem::path(file.path).filename() == "runtime.exs";
    is_rabbit = is_rabbit || format == Format::rabbitmq || file.text.contains("RABBITMQ_");
    if (format != Format::erlang_terms) return read_tokens(tokens_of(file, format), format);
    for (const Term& list : read_terms(file))
      for (const Term& item : list.items) {
        if (item.kind == Term::Kind::string) note_further_file(item.line);
        read_term(item, "");
      }
  }

  bool is_rabbit = false;

 private:
  /// `parent` is the key of the pair that contains the term. Only the kernel's own pairs have the parent
  /// "kernel".
  void read_term(const Term& term, std::string_view parent) {
    if (term.kind == Term::Kind::tuple && term.items.size() >= 2 && term.items[0].kind == Term::Kind::word) {
      const Token key{term.items[0].text, term.items[0].line};
      if (parent.empty()) note_application(key);
      read_key(parent, key, term.items.size() == 2 ? term.items[1].text : "");
      if (parent == "kernel") note_if_unread(key);
      parent = parent.empty() ? key.text : "other";
    }
    for (const Term& item : term.items) read_term(item, parent);
  }

  void read_tokens(const std::vector<Token>& tokens, Format format) {
    // rabbitmq.conf has keys of the kernel without a prefix.
    std::string_view application = format == Format::rabbitmq ? "kernel" : "";
    const auto text_at = [&](std::size_t t) { return t < tokens.size() ? tokens[t].text : ""; };
    for (std::size_t t = 0; t < tokens.size(); ++t) {
      const std::string_view word = tokens[t].text;
      std::string_view value = text_at(t + 1);
      if (format == Format::elixir) {
        // libcluster has a keyword `config` too, before a list.
        if (word == "config" && value != "[") note_application({application = value, tokens[t].line});
        if (word == "import_config") note_further_file(tokens[t].line);
        if (word.starts_with("Cluster.Strategy.")) note_application({"libcluster", tokens[t].line});
        if (text_at(t + 2).find_first_of("*+-/|") == 0) value = "(an expression)";
      } else if (format != Format::rabbitmq && is_flag(word)) {
        note_application({application = word.substr(1), tokens[t].line});
        if (word == "-args_file" || word == "-config") note_further_file(tokens[t].line);
      }
      if (!is_runtime_file_ || application != "kernel") read_key(application, tokens[t], value);
      if (word == "kernel" || word == "-kernel") note_kernel_keys(tokens, t, format);
    }
  }

  /// Keys and values follow the name of the application in turn. A value may be a list or a tuple. In Elixir,
  /// a colon follows each key.
  void note_kernel_keys(const std::vector<Token>& tokens, std::size_t name, Format format) {
    if (format == Format::rabbitmq ||
        (format == Format::elixir) != (name > 0 && tokens[name - 1].text == "config"))
      return;
    int depth = 0;
    bool is_value = false;
    for (std::size_t t = name + 1; t < tokens.size() && depth >= 0; ++t) {
      const std::string_view word = tokens[t].text;
      if (format == Format::elixir ? word == "config" : is_flag(word) || tokens[t].line != tokens[name].line)
        return;
      const bool is_key = format == Format::elixir ? tokens[t].has_colon || t == name + 1 : !is_value;
      if (depth == 0 && is_key && is_letter(word[0])) note_if_unread(tokens[t]);
      depth += (word == "[" || word == "{" ? 1 : 0) - (word == "]" || word == "}" ? 1 : 0);
      if (depth == 0) is_value = !is_value;
    }
  }

  void note_if_unread(const Token& key) {
    if (is_runtime_file_)
      return settings_.no_effect.push_back(
          {std::string(key.text), {file_, key.line}, "", say(kTooLateForKernel, printable(key.text))});
    const Bearing bearing = bearing_of(Section::kernel, key.text, "?");
    if (bearing >= Bearing::decisive && !std::ranges::contains(kErlangKeys, key.text, &ErlangKey::key))
      settings_.add_doubtful(std::string(key.text), {file_, key.line},
                             say(bearing == Bearing::unknown ? kUnknownKey : kDecisiveKey));
  }

  void warn(std::string_view key, const Origin& origin, const UserText& text) {
    settings_.warnings.add(warning_at(origin, text));
    settings_.add_unread(std::string(key), origin, text);
  }

  static bool is_flag(std::string_view word) {
    return word.size() > 1 && (word[0] == '-' || word[0] == '+') && !is_digit(word[1]);
  }

  void note_further_file(std::uint32_t line) {
    settings_.warnings.add(warning_at({file_, line}, say(kFurtherFile)));
    settings_.add_doubtful(kIncludeKey, {file_, line}, say(kFurtherFile));
  }

  void note_application(const Token& name) {
    is_rabbit = is_rabbit || name.text == "rabbit";
    if (name.text == "libcluster" && !std::exchange(settings_.has_libcluster, true))
      note_unmodelled({"libcluster", {file_, name.line}, "", say(kLibclusterUnread)});
  }

  void note_unmodelled(const KeyNote& note) {
    settings_.not_modelled.push_back(note);
    settings_.add_unread(note.key, note.origin, note.remark);
  }

  void read_key(std::string_view application, const Token& key, std::string_view value) {
    const std::string_view word = key.text;
    const Origin origin{file_, key.line};
    if (std::ranges::contains(kUnmodelledKeys, word))
      note_unmodelled(
          {std::string(word), origin, "", say(word == kUnmodelledKeys[0] ? kOnlyConnections : kDecisiveKey)});
    if (const auto* known = std::ranges::find(kErlangKeys, word, &ErlangKey::key);
        known != std::end(kErlangKeys) && (is_flag(word) || application == "kernel"))
      take(*known, std::string(value), origin);
    else if (std::ranges::contains(kErlangKeys, is_flag(word) ? application : word, &ErlangKey::key))
      settings_.no_effect.push_back({std::string(word), origin, "", say(kOutsideKernel)});
    else if (application == "kernel") note_misspelling(word, origin);
  }

  void note_misspelling(std::string_view word, const Origin& origin) {
    for (const ErlangKey& known : kErlangKeys)
      if (std::abs(std::ssize(word) - std::ssize(known.key)) <= 2 && nearest(word, std::span(&known.key, 1)))
        return settings_.no_effect.push_back({std::string(word), origin, "", say(kRightKey, known.key)});
  }

  /// Expands $NAME, ${NAME} and ${NAME:-DEFAULT}.
  std::optional<std::string> expand(const ErlangKey& known, std::string variable, const Origin& origin) {
    std::erase_if(variable, [](char c) { return c == '$' || c == '{' || c == '}' || c == '('; });
    const std::size_t fallback = variable.find(":-");
    if (const auto given = request_.variables.find(variable.substr(0, fallback));
        given != request_.variables.end())
      return given->second;
    if (fallback != std::string::npos) return variable.substr(fallback + 2);
    warn(known.key, origin,
         say(kUnsetVariable, known.key, printable(variable),
             say(request_.names.has(Field::env) ? kGiveVariable : kWriteVariable, printable(variable))));
    return {};
  }

  void take(const ErlangKey& known, const std::string& text, const Origin& origin) {
    if (text.find_first_of("{@<(") != std::string::npos && text[0] != '$')
      return warn(known.key, origin, say(kPlaceholder, known.key));
    const auto value = text.starts_with('$') ? expand(known, text, origin) : text;
    if (!value) return;
    if (known.choices.empty() && (value->size() > 7 || !std::ranges::all_of(*value, is_digit) ||
                                  value->find_first_not_of('0') == std::string::npos))
      refuse_at(origin, say(kNotACount, known.key));
    if (!known.choices.empty() && !fmt::format("{} ", known.choices).contains(" " + *value + " "))
      refuse_at(origin, say(kNotAChoice, known.key, known.choices));
    if (const auto parameter = std::ranges::find(settings_.read, "connect_all", &KeyNote::key);
        known.key == "-connect_all" && parameter != settings_.read.end()) {
      if (parameter->value != *value)
        settings_.no_effect.push_back({std::string(known.key), origin, "",
                                       say(kOverridden, parameter->origin.file, parameter->origin.line)});
      return;
    }
    if (const auto earlier = std::ranges::find(settings_.read, known.key, &KeyNote::key);
        earlier != settings_.read.end()) {
      if (earlier->value != *value)
        settings_.no_effect.push_back(
            {earlier->key, earlier->origin, "", say(kOverridden, origin.file, origin.line)});
      settings_.read.erase(earlier);
    }
    settings_.read.push_back({std::string(known.key), origin, *value});
    settings_.parameters.values[std::string(known.parameter)] = *value + std::string(known.unit);
  }

  const SettingsRequest& request_;
  Settings& settings_;
  std::string file_;
  /// The file cannot configure the kernel.
  bool is_runtime_file_ = false;
};

}  // namespace

Settings erlang_settings(const std::vector<SourceFile>& files, const SettingsRequest& request) {
  Settings settings;
  ErlangReader reader(request, settings);
  std::vector<std::pair<Format, const SourceFile*>> ordered;
  for (auto file = files.rbegin(); file != files.rend(); ++file)
    ordered.emplace_back(format_of(*file), &*file);
  // Later files override earlier ones. RabbitMQ reads rabbitmq.conf, then conf.d by name, and then
  // advanced.config.
  std::ranges::stable_sort(ordered, {}, [](const auto& one) {
    const bool is_conf = one.first == Format::rabbitmq;
    const std::string name = std::filesystem::path(one.second->path).filename().string();
    return std::tuple(one.first == Format::erlang_flags, !is_conf,
                      is_conf && name != "rabbitmq.conf" ? name : "");
  });
  for (const auto& [format, file] : ordered) reader.read(*file, format);
  settings.product = request.product.value_or(Product{reader.is_rabbit ? Family::rabbitmq : Family::erlang});
  const Product& product = settings.product;
  settings.assumed.push_back(request.names.sentence(
      product.name() == "otp" ? say(kOtpDefaults, kRecentOtp) : say(kOtpDefaults, product.name()),
      Field::product));
  // RabbitMQ's start script sets both.
  if (product.family == Family::rabbitmq) settings.parameters.values.emplace("beam.zdbbl", "128000KiB");
  if (product.family == Family::rabbitmq || product.is_before(Family::erlang, {25, 0, 0}))
    settings.parameters.values.emplace(kPreventOverlap, "false");
  return settings;
}

}  // namespace netsplit::config
