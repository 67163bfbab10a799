#pragma once
// The fields above the report on a cluster, in the window and in a browser.

#include <span>
#include <string>
#include <vector>

#include "sim/clusters/inquiry/inquiry.hpp"

namespace netsplit::gui {

struct ClusterField {
  config::Field field;
  Text label;
  /// An example, or the value that a switch gives its field.
  std::string_view value;
  bool is_switch = false;
};

/// The first one is the number of members. `system` is that of a comparison.
std::vector<ClusterField> cluster_fields(const inquiry::Input& input, const std::string& system = {});
/// The labels of all forms. Where they differ, those of `shown` count.
config::FieldNames form_names(std::span<const ClusterField> shown = {});
std::vector<config::Field> fields_in(std::span<const ClusterField> form);

inline constexpr Text kAskMembers{
    "How many members does your cluster have? Type the number beside Members, and press Enter.\n\nThe risks depend on it, and a settings file does not give it.",
    "¿Cuántos miembros tiene su clúster? Escriba el número en Miembros y pulse Intro.\n\nLos riesgos dependen de ese dato, que no figura en un archivo de ajustes."};
/// An empty field shows the value that the runs had.
inline constexpr Text kAssumedInField{"{} (assumed)", "{} (supuesto)"};

}  // namespace netsplit::gui
