// Reads what the user says about an incident, and refuses logs that `replay` cannot use.

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/incident/replay.hpp"
#include "sim/clusters/modelled_cluster.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kNotATime{"{} is not a time", "{} no es una hora"};
constexpr Text kNotATimeHint{
    "write 02:10, 02:10:38 or 2026-03-14T02:10:38, by the clock of the timeline",
    "escriba 02:10, 02:10:38 o 2026-03-14T02:10:38, según el reloj de la cronología"};
constexpr Text kClockForm{"write NODE=TIME, such as shop-2=1h or shop-2=-7s",
                          "escriba NODO=TIEMPO, como shop-2=1h o shop-2=-7s"};
constexpr Text kMemberCount{"write a whole number of at most {}", "escriba un número entero no mayor que {}"};

/// Nothing for an empty text.
std::optional<logs::Timestamp> typed_time(Field field, const std::string& text,
                                          const config::FieldNames& names) {
  const auto stamp = logs::first_timestamp(std::ranges::count(text, ':') == 1 ? text + ":00" : text);
  if (!stamp && !text.empty()) throw names.error(field, say(kNotATime, shown(text)), say(kNotATimeHint));
  return stamp;
}

std::pair<std::string, double> typed_clock(const std::string& text, const config::FieldNames& names) {
  const std::size_t equals = text.rfind('=');
  const std::string time = text.substr(equals + 1);
  const auto read = parse_quantity(time.substr(time.starts_with('+') ? 1 : 0), {Unit::duration, true});
  if (equals == std::string::npos || !read.has_value()) throw names.error(Field::clock, say(kClockForm));
  return {text.substr(0, equals), advice::in_seconds(duration_of(read.value()))};
}

BadInput refusal_of(const logs::UnreadProduct& product, const config::FieldNames& names) {
  constexpr Text kUnread{"these are logs of {}, which netsplit does not read",
                         "estos registros son de {}, y netsplit no los lee"};
  constexpr Text kByCommand{
      "to simulate the incident, add its faults to a copy of the recipe: `new scenario incident --template {}`",
      "para simular el incidente, añada sus fallos a una copia de la receta: `new scenario incidente --template {}`"};
  constexpr Text kByEditor{
      "to simulate the incident, build a scenario from the recipe {}, and add its faults",
      "para simular el incidente, construya un escenario con la receta {} y añada sus fallos"};
  constexpr Text kReviewCommand{"{}. To test the settings, use `review {} --nodes N`",
                                "{}. Para probar los ajustes, use `review {} --nodes N`"},
      kReviewFile{"{}. To test the settings, open {}", "{}. Para probar los ajustes, abra {}"};
  const bool has_commands = names.is_command_line();
  const UserText hint = say(has_commands ? kByCommand : kByEditor, product.recipe);
  return {has_commands ? "replay" : "", say(kUnread, product.name),
          product.settings.empty()
              ? hint
              : say(has_commands ? kReviewCommand : kReviewFile, hint, product.settings)};
}

}  // namespace

void ReplayRequest::set(Field field, const std::string& text) {
  switch (field) {
    case Field::from: from = typed_time(field, text, names); break;
    case Field::until: until = typed_time(field, text, names); break;
    case Field::ended: ended = typed_time(field, text, names); break;
    case Field::clock: clocks.push_back(typed_clock(text, names)); break;
    case Field::excerpt: is_excerpt = true; break;
    case Field::details: has_details = true; break;
    default:
      INVARIANT(field == Field::nodes, "the field describes logs");
      nodes = parse_number<std::size_t>(text).value_or(clusters::kMostModelled + 1);
      if (nodes > clusters::kMostModelled)
        throw names.error(field, say(kMemberCount, clusters::kMostModelled));
  }
}

void check_logs(logs::Logs& logs, const logs::LogFiles& files, const ReplayRequest& request) {
  constexpr Text kReplayNoLines{
      "no line is a known message of an Akka, Pekko, Akka.NET or Erlang cluster ({0} {0:line|lines} read)",
      "ninguna línea es un mensaje conocido de un clúster de Akka, Pekko, Akka.NET o Erlang ({0} {0:línea leída|líneas leídas})"};
  constexpr Text kReplayNoLinesHint{
      "docs/reference/replay.md lists the messages. For a settings file, use `review`",
      "docs/reference/replay.md enumera los mensajes. Para un archivo de ajustes, use `review`"};
  constexpr Text kChooseOtherFiles{
      "choose the logs of such a cluster, or a settings file such as application.conf, vm.args, patroni.yml or redis.conf",
      "elija los registros de uno de esos clústeres, o un archivo de ajustes como application.conf, vm.args, patroni.yml o redis.conf"};
  constexpr Text kReplaySettings{"The cluster ran with the settings in {}.",
                                 "El clúster usaba los ajustes de {}."};
  constexpr Text kReplayOwnProvider{
      "netsplit does not model this downing provider. The runs repeat its downings from the logs.",
      "netsplit no modela este proveedor de bajas. Las ejecuciones repiten las bajas de los registros."};
  if (logs.events.empty() && logs.unread_product) throw refusal_of(*logs.unread_product, request.names);
  if (const bool has_commands = request.names.is_command_line(); logs.events.empty() && logs.nodes.empty())
    throw BadInput(has_commands ? "replay" : "", say(kReplayNoLines, logs.lines),
                   say(has_commands ? kReplayNoLinesHint : kChooseOtherFiles));
  if (request.settings)
    logs.assumed.push_back(say(kReplaySettings, fmt::format("{}", fmt::join(files.settings, ", "))));
  if (request.settings && request.settings->unsupported) logs.assumed.push_back(say(kReplayOwnProvider));
}

}  // namespace netsplit::incident
