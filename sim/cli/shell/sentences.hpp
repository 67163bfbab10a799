#pragma once
// What several files say, in English and Spanish; what only one says stands there. The gaps are fmt's.

#include "sim/base/text.hpp"

namespace netsplit::cli::sentence {

inline constexpr Text about_program{"a deterministic simulator of distributed systems",
                                    "un simulador determinista de sistemas distribuidos"};
inline constexpr Text model_warnings{"the model has {0} {0:warning|warnings}",
                                     "el modelo tiene {0} {0:aviso|avisos}"};
inline constexpr Text check_closing{"{0} passed, {1} failed",
                                    "{0} {0:correcto|correctos}, {1} {1:fallido|fallidos}"};
inline constexpr Text file_exists{"it exists already and is not overwritten",
                                  "ya existe y no se sobrescribe"};
inline constexpr Text file_not_writable{"it cannot be written: {}", "no se puede escribir: {}"};
inline constexpr Text operand_scenario{"SCENARIO: a name, a file or - (stdin)",
                                       "SCENARIO: un nombre, un archivo o - (stdin)"};
inline constexpr Text argument_missing{"an argument is missing", "falta un argumento"};
inline constexpr Text argument_usage{"write {}", "escriba {}"};
inline constexpr Text did_you_mean{"did you mean {}?", "¿quiso decir {}?"};
inline constexpr Text flag_choices{"one of {}", "uno de {}"};
inline constexpr Text golden_mismatch{"FAILED  {0}: {1} is {2}, expected {3}",
                                      "FALLA  {0}: {1} es {2}, se esperaba {3}"};
inline constexpr Text nothing_to_check{"there is nothing to check", "no hay nada que comprobar"};
inline constexpr Text verify_fingerprint{"fingerprint", "la huella"};
inline constexpr Text verify_scenario{"scenario hash", "el hash del escenario"};
inline constexpr Text validate_closing{
    "{0} passed, {1} failed, {2} skipped",
    "{0} {0:correcto|correctos}, {1} {1:fallido|fallidos}, {2} {2:omitido|omitidos}"};
inline constexpr Text cores{"{} {0:core|cores}", "{} {0:núcleo|núcleos}"};
inline constexpr Text members_with_files{"the scenarios come from the members: no files are allowed here",
                                         "los escenarios salen de los miembros: aquí no se admiten archivos"};

}  // namespace netsplit::cli::sentence
