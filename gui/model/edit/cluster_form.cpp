#include "gui/model/edit/cluster_form.hpp"

#include <algorithm>

namespace netsplit::gui {
namespace {

constexpr ClusterField kMembersField{config::Field::nodes, {"Members", "Miembros"}, "?"},
    kZonesField{config::Field::zones, {"Zones", "Zonas"}, "1"},
    kPauseField{config::Field::longest_pause, {"Longest pause", "Pausa más larga"}, "…s"},
    kFailoverField{config::Field::failover, {"Failover within", "Plazo de relevo"}, "…s"};

constexpr ClusterField kAkkaForm[] = {
    kMembersField,
    kZonesField,
    kPauseField,
    kFailoverField,
    {config::Field::lease, {"Lease service", "Servicio de concesiones"}, "", true},
    {config::Field::discovery, {"Assume seed nodes", "Suponer nodos semilla"}, "seed-nodes", true}};
constexpr ClusterField kDatabaseForm[] = {
    kMembersField,
    kZonesField,
    {config::Field::may_lose, {"May lose", "Pérdida admisible"}, "0s"},
    {config::Field::arbiter_zones, {"Zones of etcd or Sentinel", "Zonas de etcd o Sentinel"}, "1,2,…"},
    kFailoverField};
constexpr ClusterField kErlangForm[] = {kMembersField, kPauseField};
constexpr ClusterField kLogsForm[] = {
    kMembersField,
    {config::Field::from, {"Incident after", "Incidente posterior a"}, "hh:mm"},
    {config::Field::ended, {"The fault ended at", "Fin del fallo"}, "hh:mm:ss"},
    {config::Field::excerpt, {"The logs may lack lines", "Pueden faltar líneas"}, "", true}};

std::span<const ClusterField> form_for(const inquiry::Input& input, const std::string& system) {
  if (input.job == inquiry::Job::replay) return kLogsForm;
  if (input.settings && input.settings->product.is_erlang()) return kErlangForm;
  if (input.settings ? input.settings->product.is_database()
                     : std::ranges::count(advice::kDatabases, system) > 0)
    return kDatabaseForm;
  return kAkkaForm;
}

}  // namespace

std::vector<ClusterField> cluster_fields(const inquiry::Input& input, const std::string& system) {
  const std::span<const ClusterField> form = form_for(input, system);
  return {form.begin(), form.end()};
}

config::FieldNames form_names() {
  std::map<config::Field, Text> labels;
  for (const auto form :
       std::initializer_list<std::span<const ClusterField>>{kAkkaForm, kDatabaseForm, kLogsForm})
    for (const ClusterField& one : form) labels[one.field] = one.label;
  return config::FieldNames(std::move(labels));
}

std::vector<config::Field> fields_in(std::span<const ClusterField> form) {
  std::vector<config::Field> fields;
  for (const ClusterField& one : form) fields.push_back(one.field);
  return fields;
}

}  // namespace netsplit::gui
