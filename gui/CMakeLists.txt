# What panes show (gui/model, without Qt) is a library that the ordinary tests link; the window is a program over it.

file(GLOB_RECURSE model_sources CONFIGURE_DEPENDS "model/*.cpp" "page/*.cpp")
set(page_model_sources ${model_sources})
list(FILTER page_model_sources EXCLUDE REGEX "/gui/(model/catalogue|page/course)/")
if(EMSCRIPTEN)
  set(model_sources ${page_model_sources})
endif()
# For tests/tidy/page_sources_test.cpp.
get_directory_property(page_sources DIRECTORY "${PROJECT_SOURCE_DIR}/sim" DEFINITION page_sources)
list(JOIN page_sources "\n" page_sources)
list(JOIN page_model_sources "\n" page_model_sources)
file(WRITE "${PROJECT_BINARY_DIR}/generated/pages/sources.txt" "${page_sources}\n${page_model_sources}\n")
# Pages are compiled in, so that an installed program has them.
set(page_folder "${CMAKE_CURRENT_SOURCE_DIR}/page/assets")
# What a part is put together from, as pieces that every compiler takes.
function(add_piece variable text)
  set(${variable} "${${variable}}      R\"replay(${text})replay\",\n" PARENT_SCOPE)
endfunction()
# A script of several files: none of its names is the browser's.
function(join_scripts variable)
  set(whole "")
  add_piece(joined "\"use strict\"; (() => {\n")
  foreach(part IN LISTS ARGN)
    file(READ "${page_folder}/${part}.js" text)
    add_piece(joined "${text}")
    string(APPEND whole "${text}")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${page_folder}/${part}.js")
  endforeach()
  add_piece(joined "})();\n")
  set(${variable} "${joined}" PARENT_SCOPE)
  # For tests/tidy/pages.sh.
  file(WRITE "${PROJECT_BINARY_DIR}/generated/pages/${variable}.js" "(() => {\n${whole}})();\n")
endfunction()
join_scripts(replay_script data elements files answer_file engine_script unpacking links canvas symbols message_kinds scene map badges lanes time_bar quiz answers
             kept_answers question story lists legends screen_reader simulator live address tools setup why progress lesson_page
             build form handles study outcome editor source tabs markup results chart pictures replay)
join_scripts(course_script canvas cards course)
join_scripts(labs_script elements site_texts files engine_script editor labs)
join_scripts(app_script elements site_texts files canvas cards engine_script unpacking links crew dropped app)
join_scripts(syllabus_script progress syllabus_parts files unpacking answer_file markup exercise assignment syllabus)
# What runs beside a page is checked with them; gui/web/pack.py puts it together.
string(CONCAT worker_script "const packed = '', size = 0, streamStarts = [0], operandStreams = [[0]];\n"
              "/** @type {(module: object) => Promise<any>} */\nconst Netsplit = async () => null;\n")
foreach(part unpack streams yaml_events python worker)
  file(READ "${CMAKE_CURRENT_SOURCE_DIR}/web/${part}.js" text)
  string(APPEND worker_script "${text}")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/web/${part}.js")
endforeach()
file(WRITE "${PROJECT_BINARY_DIR}/generated/pages/worker.js" "(() => {\n${worker_script}})();\n")
foreach(page replay course syllabus app labs)
  foreach(part markup.html style.css)
    get_filename_component(name "${part}" NAME_WE)
    get_filename_component(ending "${part}" EXT)
    file(READ "${page_folder}/${page}${ending}" text)
    add_piece(${page}_${name} "${text}")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${page_folder}/${page}${ending}")
  endforeach()
endforeach()
macro(add_style variable name)
  file(READ "${page_folder}/${name}.css" text)
  add_piece(${variable} "${text}")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${page_folder}/${name}.css")
endmacro()
add_style(base_style base)
add_style(replay_style build)
add_style(replay_style screens)
set(page_parts "${PROJECT_BINARY_DIR}/generated/page_parts.cpp")
set(page_functions "")
foreach(part base_style replay_markup replay_style replay_script course_markup course_style course_script syllabus_markup
             syllabus_style syllabus_script app_markup app_style app_script labs_markup labs_style labs_script)
  string(APPEND page_functions
         "std::string_view ${part}() {\n  static const std::string whole = join({\n${${part}}  });\n  return whole;\n}\n")
endforeach()
file(CONFIGURE OUTPUT "${page_parts}" @ONLY CONTENT [[
#include <initializer_list>
#include <string>

#include "gui/page/embedded_assets.hpp"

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
# Forms, lists and the pages of a course run once for each click, and get little optimisation.
set(form_sources ${model_sources})
list(FILTER form_sources INCLUDE REGEX "/gui/(model/(builder|catalogue|edit|inspector)|page/course)/")
list(REMOVE_ITEM model_sources ${form_sources})
add_library(netsplit_gui_forms OBJECT ${form_sources} "${page_parts}")
target_link_libraries(netsplit_gui_forms PRIVATE netsplit_flags fmt::fmt)
target_compile_options(netsplit_gui_forms PRIVATE ${least_optimised})
use_precompiled(simulation netsplit_gui_forms)
add_library(netsplit_gui_drawing OBJECT ${model_sources})
target_link_libraries(netsplit_gui_drawing PRIVATE netsplit_flags fmt::fmt)
require_every_case(netsplit_gui_forms netsplit_gui_drawing)
unity(forms ${form_sources})
unity(drawing ${model_sources} MOST 40)
use_units(netsplit_gui_forms netsplit_gui_drawing)
objects_of(model_objects gui_drawing gui_forms)
add_library(netsplit_gui_model STATIC ${model_objects})
set_target_properties(netsplit_gui_model PROPERTIES LINKER_LANGUAGE CXX)
target_link_libraries(netsplit_gui_model PUBLIC netsplit_lib)
if(EMSCRIPTEN)
  target_compile_options(netsplit_gui_drawing PRIVATE ${least_optimised})
  use_precompiled(simulation netsplit_gui_drawing)
  add_subdirectory(web)
  return()
endif()

# Writes pages. A program of its own, as the window is: the others need nothing of what it draws.
add_library(netsplit_page_cli OBJECT web/page_program.cpp web/site_files.cpp)
target_link_libraries(netsplit_page_cli PUBLIC netsplit_gui_model PRIVATE CLI11::CLI11)
target_compile_options(netsplit_page_cli PRIVATE ${least_optimised})
use_precompiled(simulation netsplit_page_cli)
objects_of(page_objects page_cli cli_shell cli_page)
add_executable(netsplit_page ${netsplit_optimised_objects} $<TARGET_OBJECTS:netsplit_gui_drawing> ${page_objects})
target_link_libraries(netsplit_page PRIVATE netsplit_gui_model)
set_target_properties(netsplit_page PROPERTIES OUTPUT_NAME netsplit-page RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

# The same without what it simulates, as netsplit_main is the program.
add_library(netsplit_page_main STATIC ${page_objects})
set_target_properties(netsplit_page_main PROPERTIES LINKER_LANGUAGE CXX)
target_link_libraries(netsplit_page_main PUBLIC netsplit_gui_model)
add_library(netsplit::netsplit_page_main ALIAS netsplit_page_main)
if(NETSPLIT_GUI)
  add_subdirectory(window)
endif()
