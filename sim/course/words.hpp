#pragma once
// What the terminal, the window and pages say around the lessons of a course.

#include "sim/base/quantity.hpp"
#include "sim/base/text.hpp"

namespace netsplit::course::words {

inline constexpr Text lessons_done{"{0} of {1} lessons done", "{0} de {1} lecciones hechas"};
inline constexpr Text time_left{"{0} to go", "Tiempo restante: {0}"};
inline constexpr Text begin_here{"Begin here", "Empiece aquí"};
inline constexpr Text stopped_here{"You stopped here", "Se quedó aquí"};
inline constexpr Text up_next{"Next", "A continuación"};
inline constexpr Text all_done{"You have done every lesson.", "Ha hecho todas las lecciones."};
inline constexpr Text done{"done", "hecha"};
inline constexpr Text start{"▶ Start", "▶ Empezar"};
inline constexpr Text go_on{"▶ Continue", "▶ Continuar"};
inline constexpr Text all_lessons{"All lessons", "Todas las lecciones"};
inline constexpr Text next_lesson{"Next lesson ▶", "Lección siguiente ▶"};
inline constexpr Text next_run{"Next run ▶", "Ejecución siguiente ▶"};
inline constexpr Text run_of{"Run {0} of {1}", "Ejecución {0} de {1}"};
inline constexpr Text objectives{"Objectives", "Objetivos"};
inline constexpr Text reading{"Further reading", "Para saber más"};
inline constexpr Text all_runs{"All runs", "Todas las ejecuciones"};
inline constexpr Text open_assignment{"Open an assignment…", "Abrir una tarea…"};
inline constexpr Text hand_in{"Save the file to hand in", "Guardar el archivo para entregar"};
inline constexpr Text no_handout{
    "This is not an assignment of this course. Choose the file that your teacher gave you.",
    "Esto no es una tarea de este curso. Elija el archivo que le dio su profesor."};
inline constexpr Text lessons_missing{
    "Your predictions count too. Answer all questions of these lessons before you save the file: {0}",
    "Sus predicciones también cuentan. Responda a todas las preguntas de estas lecciones antes de guardar el archivo: {0}"};
inline constexpr Text no_program{
    "Choose a .py, .exs or .java file of at most 30 kB. It must not import another file of yours.",
    "Elija un archivo .py, .exs o .java de 30 kB como máximo. No debe importar otro archivo suyo."};
inline constexpr Text program_kept{
    "Your program is included. Lines: {0}. Choose it again after each edit.",
    "Su programa está incluido. Líneas: {0}. Vuelva a elegirlo tras cada cambio."};
inline constexpr Text to_results{"Results ▶", "Resultados ▶"};
inline constexpr Text back_to_run{"Back to the run", "Volver a la ejecución"};
inline constexpr Text builds_on{"Builds on: {0}", "Se apoya en: {0}"};
inline constexpr Text you_said{"You said", "Su respuesta"};
inline constexpr Text it_was{"The answer", "La correcta"};
inline constexpr Text score{"{0} of {1} right", "Aciertos: {0} de {1}"};
inline constexpr Text explanation{"Why", "Por qué"};
inline constexpr Text takeaway{"To remember", "Para recordar"};
inline constexpr Text try_this{"Change one thing", "Cambie una cosa"};
inline constexpr Text first_run{"The results of the first run", "Resultados de la primera ejecución"};
inline constexpr Text seen{"✔ Seen", "✔ Vista"};
inline constexpr Text claims{"Statements of the course", "Lo que afirma el curso"};
inline constexpr Text verdict{"Verdict: {}.", "Veredicto: {}."};
inline constexpr Text exercise{"Exercise", "Ejercicio"};
inline constexpr Text summary{"Summary", "Resumen"};
inline constexpr Text check{"Check", "Comprobar"};
inline constexpr Text largest{"up to {0}", "hasta {0}"};
inline constexpr Text save_answers{"Save my answers", "Guardar mis respuestas"};
inline constexpr Text save_all_answers{"Save the answers of all lessons",
                                       "Guardar las respuestas de todas las lecciones"};
inline constexpr Text ask_name{"Your name, for the file:", "Su nombre, para el archivo:"};
inline constexpr Text answers_file{"answers", "respuestas"};
inline constexpr Text answers_saved{"Your answers are in {0}.", "Sus respuestas están en {0}."};
inline constexpr Text answers_stay{
    "You have finished this lesson. Your answers stay until you finish it with new ones.",
    "Ya ha terminado esta lección. Sus respuestas se conservan hasta que la termine con otras nuevas."};
inline constexpr Text running{"Running…", "Ejecutando…"};
inline constexpr Text start_over{"Start over…", "Empezar de nuevo…"};
inline constexpr Text ask_start_over{"Delete your progress and your answers in this course?",
                                     "¿Borrar su progreso y sus respuestas de este curso?"};

/// The unit of a typed number that has none. Empty for a count.
constexpr std::string_view bare_unit(Unit unit) {
  switch (unit) {
    case Unit::duration: return "s";
    case Unit::proportion: return "%";
    case Unit::money: return "USD";
    case Unit::bytes: return "bytes";
    case Unit::rate: return "/s";
    default: return {};
  }
}

}  // namespace netsplit::course::words

/// The columns of a table of answers, and the words of the column "verdict".
namespace netsplit::course::answer_words {
inline constexpr Text who{"name", "nombre"}, scenario{"scenario", "escenario"},
    asked_at{"asked at", "instante"}, question{"question", "pregunta"}, answer{"answer", "respuesta"},
    verdict{"verdict", "veredicto"}, right_answer{"right answer", "respuesta correcta"},
    run{"run", "ejecución"}, question_id{"question id", "id de la pregunta"},
    option_id{"option id", "id de la opción"};
inline constexpr std::array columns{who,     scenario,     asked_at, question,    answer,
                                    verdict, right_answer, run,      question_id, option_id};
inline constexpr Text right{"right", "correcta"}, wrong{"wrong", "incorrecta"},
    unanswered{"not answered", "sin responder"},
    earlier{"answer given for an earlier version", "respuesta dada para una versión anterior"},
    afterwards{"answered after the run showed the result", "respondida después de ver el resultado"};
}  // namespace netsplit::course::answer_words
