#pragma once
// The exercise "mystery": curves of a run whose fault is hidden, and the verdict on a student's diagnosis.

#include <array>
#include <cstddef>
#include <optional>
#include <vector>

#include "sim/course/course.hpp"

namespace netsplit::course {

/// What can have happened to a node.
inline constexpr std::array<Text, 5> kFaultKinds = {
    Text{"it crashed", "se cayó"}, Text{"it paused", "se quedó en pausa"},
    Text{"it became slow", "se volvió lento"}, Text{"it was cut off", "quedó aislado"},
    Text{"its link loses or delays messages", "su enlace pierde o retrasa mensajes"}};

/// The same, as options.
std::vector<UserText> fault_kinds();

/// The three parts of a diagnosis, as questions.
inline constexpr Text kAskWhere{"Which node?", "¿Qué nodo?"},
    kAskWhat{"What happened to it?", "¿Qué le pasó?"}, kAskWhen{"When did it begin?", "¿Cuándo empezó?"};

/// A mystery after its run.
struct Case {
  /// The run is divided into so many intervals.
  static constexpr std::size_t kIntervals = 60;
  struct Curve {
    UserText title;
    /// For the end of each interval, the value as a share of the largest one. Range [0, 1]; 0 where the value
    /// is unknown or negative.
    std::vector<double> shares;
    /// The largest value: "522", "4.96 s".
    UserText largest;
  };
  Duration length{0};
  std::vector<Curve> curves;
  /// The display names of the nodes that the student chooses from.
  std::vector<UserText> nodes;

  // The hidden fault.
  /// A position in kFaultKinds.
  std::size_t kind = 0;
  /// Positions in `nodes`. Each is a right answer. For a fault of links, they are the smaller side.
  std::vector<std::size_t> culprits;
  Duration begins{0}, ends{0};
  /// How far a guess of `begins` may be off.
  Duration within{0};
};

/// Runs the exercise. Requires a mystery. Throws BadInput that names the lesson.
Case case_of(const Exercise& exercise);

struct Diagnosis {
  std::size_t node = 0, kind = 0;
  Duration begins{0};
};

/// One part of a diagnosis beside the truth.
struct Finding {
  UserText asked, said, truth;
  bool is_right = false;
};

/// The node, the kind and the time, in this order. Each is worth one point.
std::array<Finding, 3> judge(const Case& mystery, const Diagnosis& diagnosis);

}  // namespace netsplit::course
