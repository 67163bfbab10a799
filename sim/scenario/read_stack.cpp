// The stack of a group. After a wrong name or form, it reads on with the protocol that was probably meant, so
// that one attempt shows the errors of its parameters too.

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/parts.hpp"
#include "sim/scenario/program_defaults.hpp"
#include "sim/scenario/sentences.hpp"

namespace netsplit {
namespace {

constexpr Text kStackEntryHint{"write \"heartbeat\", or {{\"heartbeat\": {{\"timeout\": \"3s\"}}}}",
                               "escriba \"heartbeat\", o {{\"heartbeat\": {{\"timeout\": \"3s\"}}}}"};
constexpr Text kKindOfProtocol{"a protocol", "un protocolo"};
constexpr Text kStackOwnProtocol{
    "{} has a protocol of that name: use the program that is built there, such as build/mine",
    "en {} hay un protocolo con ese nombre: use el programa que se compila ahí, por ejemplo build/mine"};
constexpr Text kStackUnknownProtocol{"there is no protocol {}", "no existe el protocolo {}"};
constexpr Text kKindOfStack{"a list of protocols, as in [{\"heartbeat\": {\"timeout\": \"3s\"}}]",
                            "una lista de protocolos, como en [{\"heartbeat\": {\"timeout\": \"3s\"}}]"};
constexpr Text kStackClosest{"the closest is {0} ({1})", "el más parecido es {0} ({1})"};
constexpr Text kStackOrOther{"{0}, or {1} ({2})", "{0}, o {1} ({2})"};
constexpr Text kStackTooManyLayers{"the stacks have more than {} protocols in total",
                                   "las pilas tienen más de {} protocolos en total"};
constexpr Text kStackNameAsValue{"the name of a protocol is the key of its parameters",
                                 "el nombre del protocolo es la clave de sus parámetros"};
constexpr Text kStackSeeList{
    "`netsplit list protocols` prints all {} protocols, and `netsplit list protocols WORD` searches them. Your own protocol needs --program",
    "`netsplit list protocols` muestra los {} protocolos, y `netsplit list protocols PALABRA` busca entre ellos. Un protocolo propio necesita --program"};

/// The folder of a protocol that a project of one's own has, here or around the scenario; empty if none has
/// it.
std::string own_protocol(const std::string& name, const std::string& scenario) {
  namespace fs = std::filesystem;
  std::string folder = name;
  std::replace(folder.begin(), folder.end(), '-', '_');
  for (const fs::path& project : {fs::path(), fs::path(scenario).parent_path().parent_path()}) {
    const fs::path protocol = project / "protocols" / folder;
    std::error_code none;
    if (fs::exists(protocol / (folder + ".hpp"), none)) return protocol.string();
  }
  return {};
}

/// An entry of a stack, in any form that names a protocol.
struct WrittenLayer {
  std::string name;
  Spot named;
  bool is_key = false;
  std::optional<Spot> parameters = std::nullopt;
  /// The keys among the parameters that mean something else.
  std::vector<std::string_view> others{"as"};
};

std::optional<WrittenLayer> written_layer(Reading& reading, const Spot& spot) {
  if (spot->is_string()) return WrittenLayer{spot->text(), spot};
  if (!spot->is_object()) return reading.wrong_kind(spot, kKindOfProtocol), std::nullopt;
  for (const JsonMember& member : spot->members())
    if (member.value.is_string() && synonym_rank(member.key, "protocol", "type, name, kind")) {
      reading.error(spot, say(kStackNameAsValue), say(kStackEntryHint));
      return WrittenLayer{member.value.text(), Spot(spot, member), false, spot, {"as", member.key}};
    }
  if (spot->members().size() != 1)
    return reading.error(spot, say(sentence::read_one_key, spot->members().size()), say(kStackEntryHint)),
           std::nullopt;
  const Spot inner(spot, spot->members().front());
  return WrittenLayer{std::string(inner.key()), inner, true, inner};
}

/// Counts the written parameters that the protocol knows under no name.
std::ptrdiff_t foreign_parameters(const WrittenLayer& layer, const ProtocolInfo& protocol) {
  if (!layer.parameters || !(*layer.parameters)->is_object()) return 0;
  return std::ranges::count_if((*layer.parameters)->members(), [&](const JsonMember& member) {
    return std::ranges::none_of(protocol.parameters, [&](const FieldInfo& field) {
      return synonym_rank(member.key, field.name, field.synonyms).has_value();
    });
  });
}

/// Returns the protocols of which the name is a synonym. In "postgres-replica" or "http-client", one word may
/// be.
Registry::Protocols protocols_called(const WrittenLayer& layer, bool by_words, const Registry& registry) {
  const std::string& name = layer.name;
  Registry::Protocols found = registry.called(name);
  if (found.empty() && by_words) {
    const std::string last = name.substr(name.find_last_of("-_ ") + 1);
    found = registry.called(last == "client" ? last : name.substr(0, name.find_first_of("-_ ")));
  }
  std::ranges::stable_sort(found, {},
                           [&](const auto& protocol) { return foreign_parameters(layer, *protocol); });
  return found;
}

/// Reports an unknown protocol. Returns the one that was probably meant, or null.
std::shared_ptr<const ProtocolInfo> meant_protocol(Reading& reading, const WrittenLayer& layer) {
  const auto report = [&](const UserText& hint) {
    const UserText message = say(kStackUnknownProtocol, shown(layer.name));
    if (layer.is_key) reading.error_at_key(layer.named, message, hint);
    else reading.error(layer.named, message, hint);
  };
  if (reading.is_full()) return report({}), nullptr;
  if (const std::string folder = own_protocol(layer.name, reading.scenario.file); !folder.empty())
    return report(say(kStackOwnProtocol, folder)), nullptr;
  const std::vector<std::string> known = reading.registry.names();
  auto near = nearest(layer.name, known);
  // "lock-client" is no misspelling of "bank-client".
  if (const std::size_t hyphen = layer.name.find('-');
      near && hyphen != std::string::npos && near->contains('-') &&
      !nearest(layer.name.substr(0, hyphen), std::vector{near->substr(0, near->find('-'))}))
    near.reset();
  // A typing mistake is not worth the build of the full program.
  const bool is_enough = near && !reading.registry.is_complete();
  const auto meant = is_enough ? Registry::Protocols{} : protocols_called(layer, !near, reading.registry);
  if (meant.empty()) {
    report(near ? say(sentence::read_did_you_mean, shown(*near)) : say(kStackSeeList, known.size()));
    return near && !is_enough ? reading.registry.find(*near) : nullptr;
  }
  UserText hint = say(kStackClosest, shown(meant.front()->name), meant.front()->about);
  for (std::size_t i = 1; i < meant.size(); ++i)
    hint = say(kStackOrOther, hint, shown(meant[i]->name), meant[i]->about);
  return report(hint), meant.front();
}

void read_parameters(Reading& reading, const Spot& parameters, std::span<const std::string_view> others,
                     StackEntry& entry) {
  reading.protocol = entry.protocol.get();
  entry.parameters =
      reading.read_fields(parameters, entry.protocol->parameters, sentence::read_unknown_parameter, others);
  add_program_defaults(reading, entry);
  reading.protocol = nullptr;
  if (!parameters->is_object()) return;
  for (const JsonMember& member : parameters->members()) {
    if (member.key != "as") continue;
    const Spot as(parameters, member);
    const auto text = reading.read_text(as);
    if (text && reading.check_name(as, *text, false)) entry.name = *text;
  }
}

/// Its protocol is null if it is unknown.
StackEntry read_entry(Reading& reading, const Spot& spot, const Group& group) {
  StackEntry entry;
  entry.place = spot.place();
  const auto layer = written_layer(reading, spot);
  if (!layer) return entry;
  entry.protocol = reading.registry.find(layer->name);
  if (entry.protocol == nullptr) {
    const auto meant = meant_protocol(reading, *layer);
    // Two synonyms, such as "erlang" and "global", do not make two layers.
    if (meant == nullptr || std::ranges::contains(group.stack, meant, &StackEntry::protocol)) return entry;
    entry.protocol = meant;
  }
  entry.name = entry.protocol->name;
  if (layer->parameters) return read_parameters(reading, *layer->parameters, layer->others, entry), entry;
  for (const FieldInfo& field : entry.protocol->parameters)
    if (field.required)
      reading.error(spot, say(sentence::read_field_missing, shown(field.name), field.help),
                    say(sentence::read_see, "describe " + entry.name));
  return entry;
}

}  // namespace

void read_stack(Reading& reading, Group& group, const Spot& stack, std::size_t& layers) {
  const bool is_list = stack->is_array();
  if (!is_list) reading.wrong_kind(stack, kKindOfStack);
  const bool fitted = layers <= kMostLayers;
  layers += is_list ? stack->items().size() : 1;
  if (layers > kMostLayers && fitted) reading.error(stack, say(kStackTooManyLayers, kMostLayers));
  if (layers > kMostLayers || !(is_list || stack->is_string() || stack->is_object())) {
    reading.stacks_known = false;
    return;
  }
  if (!is_list) group.stack.push_back(read_entry(reading, stack, group));
  for (std::size_t i = 0; is_list && i < stack->items().size(); ++i)
    group.stack.push_back(read_entry(reading, Spot(stack, i), group));
  if (std::ranges::any_of(group.stack, [](const StackEntry& entry) { return entry.protocol == nullptr; }))
    reading.stacks_known = false;
  else if (is_list) check_stack(reading, stack, group);
}

}  // namespace netsplit
