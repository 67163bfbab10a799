# The program netsplit-gui. Only this folder uses Qt.

find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg SvgWidgets)
# AUTOMOC reads the headers.
file(GLOB_RECURSE window_sources CONFIGURE_DEPENDS "*.cpp" "*.hpp")
file(GLOB pane_sources CONFIGURE_DEPENDS "panes/*.cpp")
list(REMOVE_ITEM window_sources ${pane_sources} "${CMAKE_CURRENT_SOURCE_DIR}/main.cpp")
add_library(netsplit_gui_window OBJECT ${window_sources})
set_target_properties(netsplit_gui_window PROPERTIES AUTOMOC ON)
# Panes paint each frame. Dialogs, forms and menus get little optimisation.
add_library(netsplit_gui_panes OBJECT ${pane_sources})
add_library(netsplit_gui_main OBJECT main.cpp)
foreach(target netsplit_gui_window netsplit_gui_panes)
  target_link_libraries(${target} PUBLIC netsplit_gui_model Qt6::Widgets Qt6::Svg Qt6::SvgWidgets)
  target_compile_definitions(${target} PUBLIC QT_NO_CAST_FROM_ASCII QT_NO_KEYWORDS QT_NO_FOREACH)
endforeach()
target_link_libraries(netsplit_gui_main PRIVATE netsplit_gui_window)
target_compile_options(netsplit_gui_window PRIVATE ${least_optimised})
target_compile_options(netsplit_gui_main PRIVATE ${least_optimised})
list(FILTER window_sources INCLUDE REGEX "\\.cpp$")
unity(window ${window_sources} MOST 48)
unity(panes ${pane_sources})
use_units(netsplit_gui_window netsplit_gui_panes)
objects_of(window_objects gui_panes gui_window)
set(netsplit_window_objects ${netsplit_optimised_objects} $<TARGET_OBJECTS:netsplit_gui_drawing> ${window_objects} CACHE INTERNAL "")
add_executable(netsplit_gui ${netsplit_window_objects} $<TARGET_OBJECTS:netsplit_gui_main>)
target_link_libraries(netsplit_gui PRIVATE netsplit_gui_window)
set_target_properties(netsplit_gui PROPERTIES OUTPUT_NAME netsplit-gui RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

# The window without what it simulates, as netsplit_main is the program.
add_library(netsplit_window STATIC $<TARGET_OBJECTS:netsplit_gui_main> ${window_objects})
set_target_properties(netsplit_window PROPERTIES LINKER_LANGUAGE CXX)
target_link_libraries(netsplit_window PUBLIC netsplit_gui_model Qt6::Widgets Qt6::Svg Qt6::SvgWidgets)
add_library(netsplit::netsplit_window ALIAS netsplit_window)
