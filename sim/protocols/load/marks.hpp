#pragma once
// What a source of requests tells of how its users fare.

#include <cstdint>
#include <string_view>

#include "sim/node/fields.hpp"

namespace netsplit {

/// Mark: of the last 64 requests three in four did not end well.
struct Outage {
  static constexpr std::string_view name = "outage";
  static constexpr std::string_view spanish = "sin servicio";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"most requests from {node} do not succeed",
                             "deja de atenderse la mayoría de las peticiones de {node}"};
  static constexpr Text because{"{target} does not answer in time", "{target} no responde a tiempo"};
  NodeId target;
  static void fields(Fields<Outage>& f) {
    f("target", &Outage::target,
      {"the target of the last failed request", "el destino de la última petición fallida"});
  }
};

/// Mark: of the last 64 requests three in four ended well.
struct OutageEnds {
  static constexpr std::string_view name = "outage-ends";
  static constexpr std::string_view spanish = "con servicio";
  static constexpr std::string_view ends = "outage";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"most requests from {node} succeed again",
                             "vuelve a atenderse la mayoría de las peticiones de {node}"};
  static constexpr Text because{"meanwhile {failed} more {failed:request|requests} did not succeed",
                                "entretanto {failed:quedó|quedaron} sin atender {failed} más"};
  std::uint64_t failed = 0;
  static void fields(Fields<OutageEnds>& f) {
    f("failed", &OutageEnds::failed,
      {"requests that failed meanwhile", "peticiones que fallaron entretanto"});
  }
};

}  // namespace netsplit
