#pragma once
// Goes through a run stop by stop, and asks the scenario's questions before the run shows their answers.

#include <functional>
#include <memory>

#include "sim/cli/command.hpp"
#include "sim/course/quiz.hpp"

namespace netsplit::cli {

/// Throws BadInput for --name without --answers, and if the file of --answers cannot be written.
void check_answer_flags(const Arguments& arguments);

/// The same, and also if that file has the answers to another run.
void check_answer_file(const course::Quiz& quiz, const Arguments& arguments);

/// Skips the questions that `guesses` answers, adds the other answers, and then prints all of them beside the
/// truth. `on_stop` gets the time of each stop, and is called again after an answer. Writes the file of
/// --answers. Throws EndOfInput.
void ask_predictions(const course::Quiz& quiz, course::Guesses& guesses, const Arguments& arguments,
                     const Terminal& terminal, const std::function<void(Duration)>& on_stop = {});

/// `run --predict`. The end of the input skips the remaining questions.
void predict_run(const std::shared_ptr<const Blueprint>& blueprint, const Arguments& arguments,
                 const Terminal& terminal);

}  // namespace netsplit::cli
