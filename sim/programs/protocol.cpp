#include "sim/programs/protocol.hpp"

#include <algorithm>

#include "sim/base/node_names.hpp"
#include "sim/node/withheld.hpp"
#include "sim/programs/check.hpp"
#include "sim/programs/remedies.hpp"
#include "sim/programs/stacking.hpp"

namespace netsplit::programs {
namespace {

constexpr Text kNoSuchService{"\"{}\" must be one of: {}", "\"{}\" debe ser uno de estos: {}"};
constexpr Text kGivenCollection{"{} cannot be a list or a map, because a scenario gives it. Use a text",
                                "{} no puede ser list ni map, porque lo da el escenario. Use text"};
constexpr Text kNoSuspects{"a failure detector needs the field suspects, of the type nodes",
                           "un detector de fallos necesita el campo suspects, de tipo nodes"};
constexpr Text kNoLeading{"a program that provides consensus needs the field leading, of the type flag",
                          "un programa que proporciona consensus necesita el campo leading, de tipo flag"};
constexpr Text kOwnVoters{
    "netsplit declares the parameter voters for a program that provides consensus. Choose another name",
    "netsplit ya declara el parámetro voters en los programas que proporcionan consensus. Elija otro nombre"};
constexpr Text kVotersHelp{"the nodes that share this log; default: all",
                           "los nodos que comparten este registro; por defecto, todos"};
constexpr Text kReservedField{"conditions already use the word {}. Give the field another name",
                              "las condiciones ya usan la palabra {}. Dé otro nombre al campo"};
constexpr Text kDecimalField{"the field {} cannot be a decimal. Use an integer or a text",
                             "el campo {} no puede ser decimal. Use integer o text"};
constexpr Text kBadWithheld{
    "\"withholds\" of the mark {} must name a field, as in \"leader\" or \"node.leader\". Before a dot, write node, peers, others, or a field of the mark whose type is node",
    "\"withholds\" de la marca {} debe nombrar un campo, como \"leader\" o \"node.leader\". Antes de un punto, escriba node, peers, others o un campo de la marca de tipo node"};
constexpr Text kUnknownGap{"the sentence of {} has {{{}}}, but no such field is declared for it",
                           "la frase de {} contiene {{{}}}, pero no se le ha declarado ese campo"};

/// `others` lists the further values of the key, for the error.
bool names_detector(const Line& declaration, const char* key, const std::string& others = {}) {
  const Line& service = part_of(declaration, key);
  if (!service.empty() && service != "failure-detector")
    reject(kNoSuchService, key, "failure-detector, consensus" + others);
  return !service.empty();
}

bool names_consensus(const Line& declaration, const char* key) {
  return part_of(declaration, key) == std::string(consensus::Service::name);
}

/// `voters` comes last.
Line parameters_of(const Line& declaration) {
  Line params = part_of(declaration, "params");
  if (!names_consensus(declaration, "provides")) return params;
  // Elixir writes an empty schema as a list.
  if (params.empty()) params = Line::object();
  if (params.contains(kVotersParameter)) reject(kOwnVoters);
  params[kVotersParameter] = {{"type", "nodes"}, {"help", {{"en", kVotersHelp.en}, {"es", kVotersHelp.es}}}};
  return params;
}

std::size_t leading_field(const Declared& declared) {
  const auto field = static_cast<std::size_t>(std::ranges::find(declared.field_names, "leading") -
                                              declared.field_names.begin());
  if (field == declared.field_names.size() || declared.fields.fields[field].type != FieldType::flag)
    reject(kNoLeading);
  return field;
}

void refuse_collections(const Schema& schema) {
  for (std::size_t f = 0; f < schema.fields.size(); ++f)
    if (schema.is_collection(f)) reject(kGivenCollection, schema.fields[f].name);
}

/// Reads a sentence whose gaps name fields. "{new_term}" stands for "{new-term}".
Text sentence_with_gaps(const Line& text, const std::string& owner, const Schema& schema) {
  UserText both = user_text(text);
  for (std::string* sentence : {&both.en, &both.es})
    for (std::size_t open = sentence->find('{'); open != std::string::npos;
         open = sentence->find('{', open + 1)) {
      std::string gap = sentence->substr(open + 1, sentence->find_first_of(":=}", open) - open - 1);
      std::ranges::replace(gap, '_', '-');
      if (gap != "node" && gap != "nodes" && !has_name(schema.fields, gap)) reject(kUnknownGap, owner, gap);
      sentence->replace(open + 1, gap.size(), gap);
    }
  return lasting_text({{"en", both.en}, {"es", both.es}});
}

std::vector<std::pair<std::string, Value>> message_content(const void* body) {
  std::vector<std::pair<std::string, Value>> content;
  const Line object = parse_line(*static_cast<const std::string*>(body));
  for (const auto& entry : object.items()) {
    const Line& value = entry.value();
    content.emplace_back(
        excerpt(entry.key()),
        value.is_boolean() ? Value::flag(value.get<bool>())
        : value.is_number_integer()
            ? Value::count(value.get<std::int64_t>())
            : Value::text(excerpt(value.is_string() ? value.get<std::string>() : value.dump())));
  }
  return content;
}

void add_port(const Declared& declared, const Registry& others, ProtocolInfo& info) {
  // A C++ protocol must never get a program's message.
  const bool is_taken = std::ranges::any_of(others.all(), [&](const auto& other) {
    return other->name != info.name &&
           (has_name(other->serves, info.name) || has_name(other->calls, info.name));
  });
  info.serves.push_back({is_taken ? info.name + "-program" : info.name, {}});
  for (const std::string& name : declared.messages)
    info.serves.back().messages.push_back({.name = name, .content = message_content});
}

void add_marks(const Line& declaration, Declared& declared, ProtocolInfo& info) {
  declared.mark_names = names_at(declaration, "marks");
  for (const std::string& name : declared.mark_names) {
    const Line& mark = declaration.at("marks").at(name);
    const Schema& schema = declared.marks.emplace_back(part_of(mark, "fields"));
    info.marks.push_back({.name = name,
                          .says = sentence_with_gaps(mark.at("says"), name, schema),
                          .because = sentence_with_gaps(part_of(mark, "because"), name, schema),
                          .fields = schema.fields,
                          .ends = user_text(part_of(mark, "ends")).en,
                          .withholds = user_text(part_of(mark, "withholds")).en,
                          .settings = read_settings(name, mark, declared.params)});
    if (!read_withheld(info.marks.back())) reject(kBadWithheld, name);
  }
}

void add_commands(const Line& declaration, Declared& declared, ProtocolInfo& info) {
  declared.command_names = names_at(declaration, "commands");
  for (const std::string& name : declared.command_names) {
    const Line& command = declaration.at("commands").at(name);
    const Schema& schema = declared.commands.emplace_back(part_of(command, "fields"));
    refuse_collections(schema);
    info.commands.push_back({name, lasting_text(part_of(command, "help")), schema.fields,
                             [schema](const FieldValues& given, std::uint64_t seed, Bodies& bodies) {
                               return bodies.store(schema.filled(given, seed));
                             }});
  }
}

void add_fields(Declared& declared, ProtocolInfo& info) {
  for (std::size_t f = 0; f < declared.fields.fields.size(); ++f) {
    const FieldInfo& field = declared.fields.fields[f];
    if (is_reserved(field.name) || field.name == "up" || field.name == "paused")
      reject(kReservedField, shown(field.name));
    if (field.is_decimal) reject(kDecimalField, field.name);
    const Value usual = observed_value(field, declared.fields.defaults[f]);
    const Belief belief = field.name == "suspects" && field.type == FieldType::nodes ? Belief::failed
                          : field.name == "leader" && field.type == FieldType::node  ? Belief::leader
                                                                                     : Belief::none;
    declared.field_names.push_back(field.name);
    info.observations.push_back(
        {field.name, usual.type, usual.unit, field.help,
         [f](const void* node) { return static_cast<const Mirror*>(node)->fields[f]; }, belief});
  }
}

void add_services(const Line& declaration, Declared& declared, ProtocolInfo& info) {
  const ServiceInfo detector{
      std::string(FailureDetector::name), {}, {std::string(Suspect::name), std::string(Restore::name)}};
  declared.is_state_machine = names_consensus(declaration, "uses");
  if (declared.is_state_machine) {
    declare_state_machine(info);
  } else if (names_detector(declaration, "uses")) {
    info.uses = {detector};
    info.required_uses = 1;
    info.heard = detector.indications;
    info.usual_provider = "heartbeat";
  }
  if (names_consensus(declaration, "provides")) {
    declared.leading = leading_field(declared);
    return declare_replicated_log(info);
  }
  std::string others;
  for (const ClientService& service : client_services()) {
    others += fmt::format(", {}", service.name);
    if (part_of(declaration, "provides") != std::string(service.name)) continue;
    declared.service = &service;
    info.serves.append_range(service.serves);
    info.calls = service.calls;
    return;
  }
  if (!names_detector(declaration, "provides", others)) return;
  const auto suspects = std::ranges::find(info.observations, Belief::failed, &ObservationInfo::belief);
  if (suspects == info.observations.end()) reject(kNoSuspects);
  declared.suspects = static_cast<std::size_t>(suspects - info.observations.begin());
  info.provides = {detector};
  info.given = detector.indications;
  info.given_parcels.resize(info.given.size());
  std::vector<ObservationInfo> of_service = observations_of<FailureDetector>();
  std::erase_if(of_service,
                [&](const ObservationInfo& field) { return has_name(info.observations, field.name); });
  add_observations_of_part(
      std::move(of_service),
      [](const void* node) -> const void* {
        return static_cast<const FailureDetector*>(static_cast<const Mirror*>(node));
      },
      info.observations);
}

}  // namespace

Value observed_value(const FieldInfo& field, const FieldValue& value) {
  if (const auto* flag = std::get_if<bool>(&value)) return Value::flag(*flag);
  if (const auto* text = std::get_if<std::string>(&value)) return Value::text(printable(*text));
  if (const auto* nodes = std::get_if<NodeSelection>(&value)) return Value::set(nodes->resolve(0));
  return Value::quantity(field.type == FieldType::duration ? Unit::duration : Unit::none,
                         std::get<std::int64_t>(value));
}

ProtocolInfo declared_protocol(const std::shared_ptr<Program>& program, const Registry& others,
                               const std::shared_ptr<Program>& check) {
  const Line& declaration = program->declaration();
  Declared declared{program, parameter_schema(parameters_of(declaration)),
                    Schema(part_of(declaration, "fields")), names_at(declaration, "messages"),
                    names_at(declaration, "timers")};
  refuse_collections(declared.params);
  declared.check = check;
  declared.check_sees_messages = check && part_of(check->declaration(), "sees-messages") == true;
  declared.has_ordered_channels = part_of(declaration, "ordered-channels") == true;
  ProtocolInfo info;
  info.name = checked_name(declaration.at("name"));
  info.about = lasting_text(part_of(declaration, "about"));
  info.parameters = declared.params.fields;
  info.timers = declared.timers;
  add_port(declared, others, info);
  add_marks(declaration, declared, info);
  add_commands(declaration, declared, info);
  add_fields(declared, info);
  add_badge(declaration, declared, info);
  add_tables(declared, info);
  add_services(declaration, declared, info);
  for (const std::string& name : names_at(declaration, "invariants"))
    add_invariant(name, declaration.at("invariants").at(name), declared, info);
  if (check) add_check(*check, declared.fields, info);
  // Each node has the names of all others, in the program and in its journal. The estimate also makes a
  // population before any worker starts, so the parent process learns that the program is used.
  info.memory = [](const void*, const Surroundings& around) {
    return std::uint64_t{100} * around.nodes * around.nodes;
  };
  info.make = [shared = std::make_shared<const Declared>(std::move(declared))](const PopulationSetup& setup) {
    shared->program->note_use();
    if (shared->check) shared->check->note_use();
    return program_population(shared, setup);
  };
  return info;
}

}  // namespace netsplit::programs
