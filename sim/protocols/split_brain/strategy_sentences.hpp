#pragma once
// Why strategies decide as they do, in sentences.

#include "sim/base/text.hpp"

namespace netsplit::strategy_text {

inline constexpr Text majority{"this side is a majority: {0} of {1}", "este lado es mayoría: {0} de {1}"};
inline constexpr Text minority{"this side is a minority: {0} of {1}", "este lado es minoría: {0} de {1}"};
inline constexpr Text half_with_lowest{"this side is half: {0} of {1}, with the lowest address",
                                       "este lado es la mitad: {0} de {1}, con la dirección más baja"};
inline constexpr Text half_without_lowest{"this side is half: {0} of {1}, without the lowest address",
                                          "este lado es la mitad: {0} de {1}, sin la dirección más baja"};
inline constexpr Text quorum{"this side has {0} {0:member|members}, the quorum is {1}",
                             "este lado tiene {0} {0:miembro|miembros}, el quórum es {1}"};
inline constexpr Text no_quorum{"this side has {0} {0:member|members}, fewer than the quorum of {1}",
                                "este lado tiene {0} {0:miembro|miembros}, menos que el quórum de {1}"};
inline constexpr Text too_many_members{
    "{0} members are too many for a quorum of {1}: two sides could both have it",
    "{0} miembros son demasiados para un quórum de {1}: dos lados podrían tenerlo a la vez"};
inline constexpr Text quorum_too_large{
    "quorum-size {0} is more than the {1:only member|{1} members}: no side could ever survive",
    "quorum-size {0} es más que {1:el único miembro|los {1} miembros}: ningún lado podría seguir en marcha"};
inline constexpr Text quorum_too_small{
    "quorum-size {0} is at most half of the {1} members: two sides could both have it, so all "
    "members shut down as soon as one is unreachable",
    "quorum-size {0} no pasa de la mitad de los {1} miembros: dos lados podrían tenerlo a la vez, "
    "así que todos se dan de baja en cuanto un miembro es inalcanzable"};
inline constexpr Text oldest_here{"the oldest member is on this side",
                                  "el miembro más antiguo está en este lado"};
inline constexpr Text oldest_there{"the oldest member is on the other side",
                                   "el miembro más antiguo está en el otro lado"};
inline constexpr Text oldest_alone_here{"the oldest member is alone on this side",
                                        "el miembro más antiguo está solo en este lado"};
inline constexpr Text oldest_alone_there{"the oldest member is alone on the other side",
                                         "el miembro más antiguo está solo en el otro lado"};
inline constexpr Text referee_here{"the referee is on this side", "el árbitro está en este lado"};
inline constexpr Text referee_there{"the referee is on the other side", "el árbitro está en el otro lado"};
inline constexpr Text referee_with_few{"this side has {0} {0:node|nodes} with the referee, fewer than {1}",
                                       "este lado tiene {0} {0:nodo|nodos} con el árbitro, menos de {1}"};
inline constexpr Text no_referee{"the referee is no longer a member", "el árbitro ya no es miembro"};
inline constexpr Text down_all{"a member is unreachable", "hay un miembro inalcanzable"};
inline constexpr Text lease_majority{"this side is not a minority, so it asks for the lease at once",
                                     "este lado no es minoría, así que pide la concesión enseguida"};
inline constexpr Text lease_minority{
    "this side is a minority, so it lets the other side ask for the lease first",
    "este lado es minoría, así que deja que el otro pida antes la concesión"};
inline constexpr Text nobody_counts{"no member counts for this strategy",
                                    "ningún miembro cuenta para esta estrategia"};
inline constexpr Text members_on_the_move{
    "members are joining or leaving, so the other side may count differently",
    "hay miembros que entran o salen: el otro lado puede contar de otra forma"};
inline constexpr Text unstable{
    "reachability was never stable for stable-after, within stable-after plus down-all-when-unstable",
    "en un plazo de stable-after más down-all-when-unstable, la alcanzabilidad nunca estuvo estable durante stable-after"};
inline constexpr Text indirectly_connected{
    "the reports do not fit two sides: some members may reach nodes that others cannot",
    "los avisos no encajan con dos lados: puede que unos miembros alcancen nodos que otros no"};
// What a mark says of the same: {{indirect}} is its field.
inline constexpr Text indirect_by_reports{
    "some unreachable nodes had reported others as unreachable themselves: {{indirect}}",
    "algunos nodos inalcanzables habían dado a su vez a otros por inalcanzables: {{indirect}}"};
inline constexpr Text indirect_by_news{"only some members can reach {{indirect}}",
                                       "solo algunos miembros alcanzan a {{indirect}}"};
inline constexpr Text indirect_twice{
    "{}; removing them does not resolve the partition, so all nodes are downed",
    "{}; eliminarlos no resuelve la partición, así que se dan de baja todos"};

inline constexpr Text no_lease{"it did not get the lease", "no consiguió la concesión"};
inline constexpr Text quarantined{"another node has removed it from its cluster",
                                  "otro nodo lo ha eliminado de su clúster"};

}  // namespace netsplit::strategy_text
