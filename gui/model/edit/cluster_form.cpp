#include "gui/model/edit/cluster_form.hpp"

#include <array>

namespace netsplit::gui {
namespace {

constexpr ClusterField kMembersField{config::Field::nodes, {"Members", "Miembros"}, "?"},
    kZonesField{config::Field::zones, {"Zones", "Zonas"}, "1"},
    kPauseField{config::Field::longest_pause, {"Longest pause", "Pausa más larga"}, "…s"},
    kFailoverField{config::Field::failover, {"Failover within", "Plazo de relevo"}, "…s"},
    kHarmlessField{config::Field::harmless, {"Harmless keys", "Claves inocuas"}, "…"};

constexpr ClusterField kAkkaForm[] = {
    kMembersField,
    kZonesField,
    kPauseField,
    kFailoverField,
    {config::Field::lease, {"Lease service", "Servicio de concesiones"}, "", true},
    {config::Field::discovery, {"Assume seed nodes", "Suponer nodos semilla"}, "seed-nodes", true},
    {config::Field::sharding, {"Sharding", "Sharding"}, "", true},
    {config::Field::workload, {"StatefulSet", "StatefulSet"}, "stateful-set", true},
    {config::Field::min_ready, {"Rollout wait", "Espera del despliegue"}, "…s"}};
constexpr std::array<ClusterField, 5> database_form(const Text& arbiter_zones) {
  return {{kMembersField,
           kZonesField,
           {config::Field::may_lose, {"May lose", "Pérdida admisible"}, "0s"},
           {config::Field::arbiter_zones, arbiter_zones, "1,2,…"},
           kFailoverField}};
}
constexpr auto kPatroniForm = database_form({"Zones of etcd", "Zonas de etcd"}),
               kRepmgrForm = database_form({"Zones of the witnesses", "Zonas de los testigos"}),
               kRedisForm = database_form({"Zones of the sentinels", "Zonas de los centinelas"});
constexpr ClusterField kErlangForm[] = {kMembersField, kPauseField};
constexpr ClusterField kLogsForm[] = {
    kMembersField,
    {config::Field::from, {"Incident after", "Incidente posterior a"}, "hh:mm"},
    {config::Field::ended, {"The fault ended at", "Fin del fallo"}, "hh:mm:ss"},
    {config::Field::excerpt, {"The logs may lack lines", "Pueden faltar líneas"}, "", true}};

std::span<const ClusterField> form_for(const inquiry::Input& input, const std::string& system) {
  if (input.job == inquiry::Job::replay) return kLogsForm;
  if (input.settings && input.settings->product.is_erlang()) return kErlangForm;
  const auto is = [&](config::Family family, std::string_view name) {
    return input.settings ? input.settings->product.family == family : system == name;
  };
  if (is(config::Family::patroni, advice::kPostgres)) return kPatroniForm;
  if (is(config::Family::repmgr, advice::kRepmgr)) return kRepmgrForm;
  if (is(config::Family::redis, advice::kRedis)) return kRedisForm;
  return kAkkaForm;
}

}  // namespace

std::vector<ClusterField> cluster_fields(const inquiry::Input& input, const std::string& system) {
  const std::span<const ClusterField> form = form_for(input, system);
  std::vector<ClusterField> fields(form.begin(), form.end());
  if (input.job == inquiry::Job::review && input.settings &&
      (!input.settings->doubtful_keys().empty() || input.settings->admitted_servers))
    fields.push_back(kHarmlessField);
  return fields;
}

config::FieldNames form_names(std::span<const ClusterField> shown) {
  std::map<config::Field, Text> labels{{kHarmlessField.field, kHarmlessField.label}};
  for (const auto form :
       std::initializer_list<std::span<const ClusterField>>{kAkkaForm, kPatroniForm, kLogsForm, shown})
    for (const ClusterField& one : form) labels[one.field] = one.label;
  return config::FieldNames(std::move(labels));
}

std::vector<config::Field> fields_in(std::span<const ClusterField> form) {
  std::vector<config::Field> fields;
  for (const ClusterField& one : form) fields.push_back(one.field);
  return fields;
}

}  // namespace netsplit::gui
