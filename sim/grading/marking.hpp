#pragma once
// The points of a class, with their reasons. Each verdict comes from a new run, never from a student's file.

#include "sim/grading/crew.hpp"
#include "sim/grading/submissions.hpp"

namespace netsplit::grading {

/// One student's result in one item.
struct Mark {
  enum class State : std::uint8_t { marked, unanswered, unmarked };
  /// The share of the item's points. Range [0, 1].
  double share = 0;
  UserText reason{};
  State state = State::marked;
  /// What the teacher should look at. Usually empty.
  UserText remark{};
  /// For a puzzle: the words after `netsplit run` that repeat the marked run.
  std::string run{};
  /// For a lab: the files that show the failing run, as an object of texts by their endings. May be null.
  Json feedback{};
};

struct Marks {
  /// The predictions of a lesson, its exercise, or one of the three parts of its mystery.
  struct Item {
    std::size_t lesson = 0;
    UserText title;
    double points = 1;
    bool is_exercise = true;
  };
  struct Student {
    /// The position in the key, from 1.
    std::size_t number = 0;
    Person person;
    /// One for each item.
    std::vector<Mark> marks{};
    std::vector<UserText> remarks{};
    double points = 0;

    /// The student has handed something in, and all of it is marked.
    bool has_grade() const;
    /// False if some work is not marked. `points` is then no total.
    bool has_total() const;
  };
  std::string name;
  std::vector<Item> items{};
  std::vector<Student> students{};
  /// Those that concern no single student.
  std::vector<UserText> remarks{};
  /// The items are the stages of one lab, and Item::lesson is the number of a stage.
  bool is_lab = false;
  /// The assignment has a program, and the rules did not run it.
  bool skips_programs = false;

  double most_points() const;
};

struct ProgramRules {
  enum class Mode : std::uint8_t { skip, sandbox, unconfined };
  Mode mode = Mode::skip;
  /// Folders that a program must not see, even if they are below /usr.
  std::vector<std::string> secrets{};
  /// A clock for the time limit. Unit: seconds.
  std::function<double()> clock{};
  /// The language of feedback.
  Language language = Language::english;
  /// Without the sandbox, root runs a program as the user nobody.
  bool drops_root = false;
};

/// Marks all students, or only the one at that position. Throws BadInput if the course no longer fits, or if
/// no program can start.
Marks mark_class(const Key& key, const course::Course& course, const Submissions& submissions,
                 const ProgramRules& rules, const Crew& crew, std::optional<std::size_t> only = {});

/// Starts a shipped program with that extension. Throws BadInput if it fails, because no student is to blame
/// for that.
void check_interpreter(const std::string& extension, const ProgramRules& rules);
/// An expectation earns its points if it holds with each of several seeds, from the run's seed on. In a lab,
/// the stages earn them.
Mark mark_program(const course::Exercise& exercise, const course::GivenAnswer& program,
                  const ProgramRules& rules);

}  // namespace netsplit::grading
