#pragma once
// Reads the window's command line.

#include <QSize>
#include <QStringList>

#include <optional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/scenario/overrides.hpp"

namespace netsplit::gui {

struct SlideKind;

struct Options {
  Language language = Language::english;
  /// --lang was given, so a remembered language does not count.
  bool has_language_flag = false;
  /// Files. At most one is not empty.
  std::string scenario, course;
  Overrides overrides;
  std::optional<SimTime> at;
  std::optional<std::uint64_t> event;
  /// Another run beside this one: variants and settings.
  std::vector<std::string> beside;
  /// Shell commands.
  std::vector<std::string> programs;
  /// Names; empty: none.
  std::string select, pane;
  QSize size{1366, 768};
  bool projector = false;
  /// All panes, instead of the lesson.
  bool panes = false;
  /// Files to write, without showing a window; empty: none.
  std::string screenshot, html;
  /// The screenshot shows this instead of the window. May be null.
  const SlideKind* slide = nullptr;
  /// The text to print before the program ends.
  std::optional<std::string> print;
};

/// From the environment, or the flag --lang; what is wrong with it read_options() says.
Language language_of(const QStringList& arguments);

/// Throws BadInput.
Options read_options(const QStringList& arguments);

}  // namespace netsplit::gui
