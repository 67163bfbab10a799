#pragma once
// What several files say, in English and Spanish; what only one says stands there. The gaps are fmt's.

#include "sim/base/text.hpp"

namespace netsplit::gui::sentence {

inline constexpr Text message_lose{"&Lose the selected message", "Pe&rder el mensaje elegido"};
inline constexpr Text bookmark_here{"&Bookmark here", "&Marcador aquí"};
inline constexpr Text go_next_bookmark{"Next &bookmark", "&Marcador siguiente"};
inline constexpr Text ask_why{"Why?", "¿Por qué?"};
inline constexpr Text rival_keep{"Fork", "Bifurcar"};
inline constexpr Text rival_other{"Compare with…", "Comparar con…"};
inline constexpr Text rival_before{"Compare with before the last change",
                                   "Comparar con antes del último cambio"};
inline constexpr Text rival_seed{"seed", "semilla"};
inline constexpr Text rival_variant{"variant", "variante"};
inline constexpr Text rival_this{"this run", "esta ejecución"};
inline constexpr Text rival_of_seed{"seed {}", "semilla {}"};
inline constexpr Text rival_hint{
    "Keep this run and change something, or compare it with another seed, variant or setting.",
    "Guarde esta ejecución y cambie algo, o compárela con otra semilla, variante o ajuste."};
inline constexpr Text rival_same{"The two runs are the same, to the last event.",
                                 "Las dos ejecuciones son iguales, hasta el último evento."};
inline constexpr Text menu_file{"&File", "&Archivo"};
inline constexpr Text menu_view{"&View", "&Ver"};
inline constexpr Text menu_help{"&Help", "A&yuda"};
inline constexpr Text export_html{"Replay as a web page…", "Repetición como página web…"};
inline constexpr Text copy_command{"Copy the command for this view", "Copiar la orden de esta vista"};
inline constexpr Text go_time{"To a time…", "Ir a un instante…"};
inline constexpr Text go_claim{"To where a condition holds…", "Ir adonde se cumple una condición…"};
inline constexpr Text never_holds{"It does not hold from here to the end of the run.",
                                  "No se cumple de aquí al final de la ejecución."};
inline constexpr Text projector{"Projector mode", "Modo proyector"};
inline constexpr Text other_language{"Español", "English"};
inline constexpr Text keys{"Keys", "Teclas"};
inline constexpr Text not_opened{"This scenario cannot be opened", "Este escenario no se puede abrir"};
inline constexpr Text not_written{"{} cannot be written: {}", "no se puede escribir {}: {}"};
inline constexpr Text ask_save{"The scenario was changed by hand. Save it?",
                               "El escenario se cambió a mano. ¿Guardarlo?"};
inline constexpr Text run_base{"(base)", "(base)"};
inline constexpr Text run_seed_on{"Next seed", "Semilla siguiente"};
inline constexpr Text run_seed_back{"Previous seed", "Semilla anterior"};
inline constexpr Text run_other{"Another seed, variant or setting…", "Otra semilla, variante o ajuste…"};
inline constexpr Text leave_why{"Close the explanation, then deselect",
                                "Cerrar la explicación, luego deseleccionar"};
inline constexpr Text claim_looks{"Searching…", "Buscando…"};
inline constexpr Text claim_holds_here{"It already holds here, at {}.", "Ya se cumple aquí, a los {}."};
inline constexpr Text panes_back{"Restore the panes", "Restaurar los paneles"};
inline constexpr Text flag_wrong{"\"{}\" is not a valid value", "\"{}\" no es un valor válido"};
inline constexpr Text results_open{"Open batch results…", "Abrir resultados de un lote…"};
inline constexpr Text results_filter{"Batch results (*.sqlite *.db);;All files (*)",
                                     "Resultados de lotes (*.sqlite *.db);;Todos los archivos (*)"};

}  // namespace netsplit::gui::sentence
