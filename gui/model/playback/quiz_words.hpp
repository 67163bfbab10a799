#pragma once
// Defines the texts around a scenario's question, for the window and the page of a run.

#include <cstddef>

#include "sim/base/text.hpp"

namespace netsplit::gui::quiz_words {

inline constexpr Text first_stop{"▶ Play: the first stop is at {0}.",
                                 "▶ Reproducir: la primera parada está en t = {0}."};
inline constexpr Text you_said{"Your answer: {0}. Play on to see whether it is right.",
                               "Respuesta dada: {0}. Siga la ejecución para ver si es correcta."};
inline constexpr Text right{"✔ Right: {0}", "✔ Correcto: {0}"};
inline constexpr Text wrong{"✘ You said {0}. Right answer: {1}",
                            "✘ Su respuesta: {0}. Respuesta correcta: {1}"};
inline constexpr Text right_is{"The answer: {0}", "La respuesta: {0}"};
inline constexpr Text no_number{"\"{0}\" is not valid; write a number or a time, such as 12 or 20 s",
                                "«{0}» no es válido; escriba un número o un tiempo, como 12 o 20 s"};
inline constexpr Text no_answer{"In this run the question has no answer: {0}",
                                "En esta ejecución la pregunta no tiene respuesta: {0}"};
inline constexpr Text reveal{"Show the answer", "Mostrar la respuesta"};
inline constexpr Text number_hint{"a number, then Enter", "escriba un número y pulse Intro"};

/// A question offers at most this many nodes as separate answers.
inline constexpr std::size_t most_nodes = 16;

}  // namespace netsplit::gui::quiz_words
