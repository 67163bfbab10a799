#include "gui/model/edit/cluster_form.hpp"

#include <algorithm>
#include <cctype>

#include "sim/base/say.hpp"

namespace netsplit::gui {

std::vector<ClusterField> cluster_fields(ClusterInput input) {
  const ClusterField members{"nodes", {"Members", "Miembros"}, "?"}, zones{"zones", {"Zones", "Zonas"}, "1"},
      pause{"longest-pause", {"Longest pause", "Pausa más larga"}, "…s", false, true},
      failover{"failover", {"Failover within", "Plazo de relevo"}, "…s", false, true};
  switch (input) {
    case ClusterInput::akka:
      return {members,
              zones,
              pause,
              failover,
              {"lease", {"Lease service", "Servicio de lease"}, "", true},
              {"discovery", {"Assume seed nodes", "Suponer nodos semilla"}, "seed-nodes", true}};
    case ClusterInput::database:
      return {members,
              zones,
              {"may-lose", {"May lose", "Pérdida admisible"}, "0s", false, true},
              {"arbiter-zones", {"Zones of etcd or Sentinel", "Zonas de etcd o Sentinel"}, "1,2,…"},
              failover};
    case ClusterInput::erlang: return {members, pause};
    case ClusterInput::logs: break;
  }
  return {members,
          {"from", {"Incident after", "Incidente posterior a"}, "hh:mm"},
          {"ended", {"The fault ended at", "Fin del fallo"}, "hh:mm:ss"},
          {"excerpt", {"The logs may lack lines", "Pueden faltar líneas"}, "", true}};
}

std::string with_field_names(std::string text, std::span<const ClusterField> fields, Language language) {
  constexpr Text kQuotedField{"“{}”", "«{}»"};
  const auto joins = [](char c, std::string_view signs) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || signs.find(c) != std::string_view::npos;
  };
  for (const ClusterField& field : fields) {
    const std::string flag = "--" + field.flag;
    for (std::size_t at = text.find(flag); at != std::string::npos; at = text.find(flag, at + 1)) {
      if ((at > 0 && joins(text[at - 1], "_/.-")) || joins(text[at + flag.size()], "_-")) continue;
      constexpr std::string_view kOperand = " TIME";
      const bool has_operand = std::string_view(text).substr(at + flag.size()).starts_with(kOperand);
      text.replace(at, flag.size() + (has_operand ? kOperand.size() : 0),
                   format(language, kQuotedField, field.label));
    }
  }
  return text;
}

}  // namespace netsplit::gui
