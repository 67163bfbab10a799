#pragma once
// The keys of bookmarks and of what they ask. For language.cpp only.

#include <array>

#include "sim/scenario/language.hpp"

namespace netsplit::language_tables {

inline constexpr std::array kBookmark = {
    KeyInfo{"at", KeyKind::time, {"the moment", "el momento"}, true},
    KeyInfo{"says", KeyKind::user_text, {"a note on what to look at", "una nota sobre qué observar"}},
    KeyInfo{"tables",
            KeyKind::tables,
            {"tables and logs of nodes to show at that moment",
             "tablas y registros de nodos que se muestran en ese momento"}},
    KeyInfo{"ask",
            KeyKind::user_text,
            {"a question for the viewer; `options`, `number` or `node` defines the answer",
             "una pregunta para el espectador; la respuesta se define con `options`, `number` o `node`"}},
    KeyInfo{"options",
            KeyKind::options,
            {"answers to choose from, two or more", "respuestas entre las que elegir, dos o más"}},
    KeyInfo{"number",
            KeyKind::measure,
            {"the answer is its value at the end of the run",
             "la respuesta es su valor al final de la ejecución"}},
    KeyInfo{"within",
            KeyKind::proportion,
            {"tolerance, as a share of the right number; default: 0",
             "tolerancia, como proporción del número correcto; por defecto: 0"}},
    KeyInfo{"node",
            KeyKind::flag_of_nodes,
            {"the answer is the only node with this flag on at that moment",
             "la respuesta es el único nodo con este indicador activo en ese momento"}},
    KeyInfo{"points",
            KeyKind::count,
            {"points for the question; default: 1", "puntos que vale la pregunta; por defecto: 1"}},
    KeyInfo{
        "id",
        KeyKind::text,
        {"identifies the question in stored answers; default: derived from its conditions",
         "identifica la pregunta en las respuestas guardadas; por defecto, se deriva de sus condiciones"}},
};

inline constexpr std::array kTable = {
    KeyInfo{"table",
            KeyKind::table,
            {"name of the table, as in `show`; add the layer if the name is ambiguous",
             "nombre de la tabla, como en `show`; añada la capa si el nombre es ambiguo"},
            true},
    KeyInfo{
        "on", KeyKind::nodes, {"the nodes whose table is shown", "los nodos cuya tabla se muestra"}, true},
    KeyInfo{"columns",
            KeyKind::texts,
            {"columns to show, in order; default: all",
             "columnas que se muestran, en orden; por defecto: todas"}},
};

inline constexpr std::array kOption = {
    KeyInfo{"says", KeyKind::user_text, {"text of the answer", "texto de la respuesta"}, true},
    KeyInfo{
        "if",
        KeyKind::option_claim,
        {"the option is right if this condition holds", "la opción es correcta si se cumple esta condición"},
        true},
    KeyInfo{"id",
            KeyKind::text,
            {"identifies the option in stored answers; default: derived from its condition",
             "identifica la opción en las respuestas guardadas; por defecto, se deriva de su condición"}},
};

inline constexpr std::array kOptionClaim = {
    KeyInfo{"at", KeyKind::time, {"when the condition is checked", "cuándo se comprueba la condición"}, true},
    KeyInfo{"that",
            KeyKind::claim,
            {"the condition to check then", "la condición que se comprueba entonces"},
            true},
};

}  // namespace netsplit::language_tables
