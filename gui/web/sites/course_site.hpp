#pragma once
// A course as web pages that link to one another: a start page, and one page for each run.

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/course/course.hpp"

namespace netsplit::gui {

struct Syllabus {
  /// The page of a run. Lessons and tries with the same run share it.
  struct Page {
    /// The name of its file.
    std::string file;
    course::Run run;
    /// For RunPageOptions::course.
    std::string data;
  };
  std::vector<Page> pages;
  /// The text of index.html.
  std::string start_page;
  /// Questions of further runs that have no true answer. Their pages work, and show the reason.
  Problems warnings;
};

/// Runs each lesson, each further run with questions and each choice of its exercise once. Calls `goes_on`
/// before each lesson, and returns nothing if that returns false. Throws BadInput with the errors of all
/// lessons, or RunFailed.
std::optional<Syllabus> make_syllabus(const course::Course& course, Language language,
                                      const std::function<bool(const course::Lesson&)>& goes_on = {});

/// The scripts and styles that the pages of a course share, as file name and text. Without the simulator.
std::vector<std::pair<std::string_view, std::string_view>> syllabus_files();

}  // namespace netsplit::gui
