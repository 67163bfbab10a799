#pragma once
// The fields above the report on a cluster, in the window and in a browser. Each stands for a flag.

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/clusters/config/product.hpp"

namespace netsplit::gui {

struct ClusterField {
  /// Without its dashes.
  std::string flag;
  Text label;
  /// An example, or the value that a switch gives its flag.
  std::string value;
  bool is_switch = false;
  /// A number without a unit means seconds.
  bool is_time = false;
};

enum class ClusterInput : std::uint8_t { akka, database, erlang, logs };
inline ClusterInput input_of(const config::Product& product) {
  return product.is_database() ? ClusterInput::database
         : product.is_erlang() ? ClusterInput::erlang
                               : ClusterInput::akka;
}

/// The first one is the number of members.
std::vector<ClusterField> cluster_fields(ClusterInput input);
/// Replaces the flags in a text with the labels of their fields.
std::string with_field_names(std::string text, std::span<const ClusterField> fields, Language language);

inline constexpr Text kAskMembers{
    "How many members does your cluster have? Type the number beside Members, and press Enter.\n\nThe risks depend on it, and a settings file does not give it.",
    "¿Cuántos miembros tiene su clúster? Escriba el número en Miembros y pulse Intro.\n\nLos riesgos dependen de ese dato, que no figura en un archivo de ajustes."};

}  // namespace netsplit::gui
