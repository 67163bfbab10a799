# Everything that a browser shows:
#   assets/   the markup, styles and scripts, with one folder for each page
#   pages/    writes the page of a run, and fills the assets with data
#   sites/    writes the pages of a course, of the labs and of the application
#   live/     answers the questions of a page that runs the simulator itself
#   engine/   the simulator as WebAssembly, and the worker that runs it
#   program/  netsplit-page, which is the command `page`

include(assets/pages.cmake)

file(GLOB page_sources CONFIGURE_DEPENDS "live/*.cpp" "pages/*.cpp")
add_gui_part(run_pages SOURCES ${page_sources})
target_sources(netsplit_gui_run_pages PRIVATE "${embedded_pages}")
add_subdirectory(engine)
if(EMSCRIPTEN)
  return()
endif()
file(GLOB site_sources CONFIGURE_DEPENDS "sites/*.cpp")
add_gui_part(sites RARELY_RUNS SOURCES ${site_sources})

# Writes pages. A program of its own, as the window is: the others need nothing of what it draws.
add_library(netsplit_page_cli OBJECT program/page_program.cpp program/site_files.cpp)
target_link_libraries(netsplit_page_cli PUBLIC netsplit_gui_model PRIVATE CLI11::CLI11)
target_compile_options(netsplit_page_cli PRIVATE ${least_optimised})
use_precompiled(simulation netsplit_page_cli)
objects_of(drawing_objects gui_drawing gui_run_pages)
objects_of(page_objects page_cli cli_shell cli_page)
add_executable(netsplit_page ${netsplit_optimised_objects} ${drawing_objects} ${page_objects})
target_link_libraries(netsplit_page PRIVATE netsplit_gui_model)
set_target_properties(netsplit_page PROPERTIES OUTPUT_NAME netsplit-page)

# The same without what it simulates, as netsplit_main is the program.
add_library(netsplit_page_main STATIC ${page_objects})
set_target_properties(netsplit_page_main PROPERTIES LINKER_LANGUAGE CXX)
target_link_libraries(netsplit_page_main PUBLIC netsplit_gui_model)
add_library(netsplit::netsplit_page_main ALIAS netsplit_page_main)
