#pragma once
// What several files say, in English and Spanish; what only one says stands there. The gaps are fmt's.

#include "sim/base/text.hpp"

namespace netsplit::sentence {

inline constexpr Text kind_of_number{"a number", "un número"};
inline constexpr Text kind_of_object{"an object", "un objeto"};
inline constexpr Text kind_of_texts{"a list of texts", "una lista de textos"};
inline constexpr Text link_none{"{} matches no link between two nodes",
                                "{} no corresponde a ningún enlace entre dos nodos"};
inline constexpr Text variant_fails_here{"the variant {} says so", "así lo dice la variante {}"};
inline constexpr Text step_never_happens{
    "this never happens: {0} is after the end of the run, at {1}",
    "esto no ocurre nunca: {0} es después del final de la ejecución, a los {1}"};
inline constexpr Text read_at_least{"{0} is too small: the least is {1}",
                                    "{0} es demasiado pequeño: el mínimo es {1}"};
inline constexpr Text read_at_most{"{0} is too large: the most is {1}",
                                   "{0} es demasiado grande: el máximo es {1}"};
inline constexpr Text read_did_you_mean{"did you mean {}?", "¿quiso decir {}?"};
inline constexpr Text read_expected{"expected {0}, found {1}", "se esperaba {0}, se encontró {1}"};
inline constexpr Text read_field_missing{"{0} is missing: {1}", "falta {0}: {1}"};
inline constexpr Text read_known_are{"choose from {}", "elija entre {}"};
inline constexpr Text read_see{"see `netsplit {}`", "véase `netsplit {}`"};
inline constexpr Text read_one_key{"expected an object with one key, found {}",
                                   "se esperaba un objeto con una sola clave, se encontraron {}"};
inline constexpr Text read_one_node{"{} must be exactly one node", "{} debe ser exactamente un nodo"};
inline constexpr Text read_text_empty{"the text is empty", "el texto está vacío"};
inline constexpr Text read_unknown_parameter{"there is no parameter {}", "no existe el parámetro {}"};
inline constexpr Text read_unknown_word{"{} is not a possible value", "{} no es un valor posible"};

}  // namespace netsplit::sentence
