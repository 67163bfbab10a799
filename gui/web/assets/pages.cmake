# Lists the files of each page, and compiles them in, so that an installed program has them. It sets `embedded_pages` to the
# source that defines the functions of gui/web/pages/embedded_assets.hpp.
#
# The scripts are modules, so each one says what it takes from others. A page that is opened from a file cannot load modules,
# and a user's build has no bundler. read_script() therefore removes these forms, and the page gets all scripts in one scope:
#   import { a, b } from "./other.js";                        on one line, without `as`
#   /** @typedef {import("./other.js").Type} Type */          on one line
#   export                                                    before a declaration, at the start of a line
# The names at the top level must be unique among the scripts of a page.

set(assets "${CMAKE_CURRENT_LIST_DIR}")

function(read_asset result file)
  file(READ "${file}" text)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${file}")
  set(${result} "${text}" PARENT_SCOPE)
endfunction()

# read_script(RESULT FILE listed…): the script without its imports and exports. It may import only from the listed files.
function(read_script result file)
  read_asset(text "${file}")
  cmake_path(GET file PARENT_PATH folder)
  string(REGEX MATCHALL "\nimport {[^\n}]*} from \"[^\"]+" imports "${text}")
  foreach(import IN LISTS imports)
    string(REGEX REPLACE ".*\"" "" imported "${import}")
    cmake_path(ABSOLUTE_PATH imported BASE_DIRECTORY "${folder}" NORMALIZE)
    if(NOT imported IN_LIST ARGN)
      message(FATAL_ERROR "${file} imports ${imported}. Add that script to each list that has the first one.")
    endif()
  endforeach()
  string(REGEX REPLACE "\n(import {|/\\*\\* @typedef {import\\()[^\n]*" "" text "${text}")
  string(REPLACE "\nexport " "\n" text "${text}")
  set(${result} "${text}" PARENT_SCOPE)
endfunction()

# offer_for_checks(NAME TEXT file…): writes a joined script and the list of its files, for tests/tidy/pages.sh.
function(offer_for_checks name text)
  list(JOIN ARGN "\n" files)
  file(WRITE "${PROJECT_BINARY_DIR}/generated/scripts/${name}.js" "(() => {\n${text}})();\n")
  file(WRITE "${PROJECT_BINARY_DIR}/generated/scripts/${name}.txt" "${files}\n")
endfunction()

# Each file is a literal of its own, because compilers limit the length of a literal.
function(add_piece variable text)
  set(${variable} "${${variable}}      R\"asset(${text})asset\",\n" PARENT_SCOPE)
endfunction()

function(add_function name pieces)
  string(APPEND page_functions
         "std::string_view ${name}() {\n  static const std::string whole = join({\n${pieces}  });\n  return whole;\n}\n")
  set(page_functions "${page_functions}" PARENT_SCOPE)
endfunction()

# embed_text(FUNCTION file…): the C++ function returns the files, one after the other.
function(embed_text name)
  set(pieces "")
  foreach(file IN LISTS ARGN)
    read_asset(text "${assets}/${file}")
    add_piece(pieces "${text}")
  endforeach()
  add_function(${name} "${pieces}")
  set(page_functions "${page_functions}" PARENT_SCOPE)
endfunction()

# embed_script(FUNCTION script…): the C++ function returns the scripts in one scope. They run in this order.
function(embed_script name)
  list(TRANSFORM ARGN REPLACE ".+" "${assets}/\\0.js" OUTPUT_VARIABLE files)
  set(pieces "")
  set(whole "")
  add_piece(pieces "\"use strict\"; (() => {\n")
  foreach(file IN LISTS files)
    read_script(text "${file}" ${files})
    add_piece(pieces "${text}")
    string(APPEND whole "${text}")
  endforeach()
  add_piece(pieces "})();\n")
  add_function(${name} "${pieces}")
  set(page_functions "${page_functions}" PARENT_SCOPE)
  offer_for_checks(${name} "${whole}" ${files})
endfunction()

set(page_functions "")
embed_text(base_style shared/base.css)

# The page of a run, with its tabs Watch, Build and Compare.
embed_text(run_page_markup run/run_page.html)
embed_text(run_page_style run/run_page.css run/build.css run/screens.css)
embed_script(run_page_script
  shared/language run/data shared/elements shared/files shared/answer_file shared/engine_script shared/unpacking shared/links
  shared/canvas run/symbols run/message_kinds run/scene run/map run/badges run/lanes run/time_bar run/quiz run/answers
  run/kept_answers run/question run/story run/lists run/legends run/screen_reader run/simulator run/live run/address run/tools
  run/setup run/why shared/progress run/lesson_page run/build run/form run/handles shared/worker_count run/study_runs run/study
  run/outcome shared/editor run/source run/scene_lines run/fault_menu run/tabs shared/markup run/results run/chart run/pictures run/run_page)

# The list of the scenarios in a folder.
embed_text(course_markup course/course.html)
embed_text(course_style course/course.css)
embed_script(course_script shared/canvas shared/cards course/course)

# The start page of a course, with its introductions, exercises and assignments.
embed_text(syllabus_markup syllabus/syllabus.html)
embed_text(syllabus_style syllabus/syllabus.css)
embed_script(syllabus_script
  shared/language shared/progress syllabus/syllabus_parts shared/files shared/unpacking shared/answer_file shared/markup
  syllabus/exercise syllabus/assignment syllabus/syllabus)

# The start page of the application, with its reports on a cluster.
embed_text(app_markup app/app.html)
embed_text(app_style app/app.css)
embed_script(app_script
  shared/elements shared/site_texts shared/files shared/canvas shared/cards shared/engine_script shared/unpacking shared/links
  shared/worker_count app/crew app/dropped app/app)

# The page on which students solve labs.
embed_text(labs_markup labs/labs.html)
embed_text(labs_style labs/labs.css)
embed_script(labs_script shared/elements shared/site_texts shared/files shared/engine_script shared/editor labs/code_editor labs/labs)

set(embedded_pages "${PROJECT_BINARY_DIR}/generated/page_parts.cpp")
file(CONFIGURE OUTPUT "${embedded_pages}" @ONLY CONTENT [[
#include <initializer_list>
#include <string>

#include "gui/web/pages/embedded_assets.hpp"

namespace netsplit::gui {
namespace {

std::string join(std::initializer_list<std::string_view> pieces) {
  std::string whole;
  for (const std::string_view piece : pieces) whole += piece;
  return whole;
}

}  // namespace

@page_functions@}  // namespace netsplit::gui
]])
