#pragma once
// Deals a version of each exercise to each student.

#include "sim/grading/crew.hpp"
#include "sim/grading/key.hpp"

namespace netsplit::grading {

/// Throws BadInput if a run of the lesson cannot be read.
Key::Lesson assigned(const course::Lesson& lesson);

/// For each listed person, the position in the key of the student with the same identity. Throws BadInput if
/// one participant number has two names.
std::vector<std::optional<std::size_t>> find_students(const Key& key, const std::vector<Person>& listed);

/// Adds the people to the key, and returns the text of each one's sheet. Each version is run, and has a
/// solution. Versions repeat only when the exercise has no others, or in place of one without a solution.
/// `random` must be unknown to students. Throws BadInput.
std::vector<std::string> deal(Key& key, const course::Course& course, const std::vector<Person>& people,
                              const std::function<std::uint64_t()>& random, const Crew& crew);

/// The number of different versions that the students have of that lesson's exercise.
std::size_t versions_in(const Key& key, std::size_t lesson);

}  // namespace netsplit::grading
