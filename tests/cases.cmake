# The tests that are written with Catch2: one executable for each folder, the window, and pages in a browser.

# An exception then ends the test case instead of one assertion. All sources of a program must agree on it.
add_compile_definitions(CATCH_CONFIG_FAST_COMPILE)
set(not_optimised $<$<CONFIG:Release>:-O0>)
precompile(cases LEVEL ${not_optimised} LIBRARIES Catch2::Catch2 HEADERS ${simulation_headers} tests/support/catch.hpp)

# compile_cases(target…): compiles test cases without optimisation. The code that they test is optimised.
function(compile_cases)
  foreach(target IN LISTS ARGN)
    target_compile_options(${target} PRIVATE ${not_optimised})
  endforeach()
  use_precompiled(cases ${ARGN})
endfunction()

# The test runner's own main is slow to compile, so all programs share it.
add_library(netsplit_test_main STATIC support/main.cpp)
target_link_libraries(netsplit_test_main PUBLIC netsplit_flags Catch2::Catch2 $<TARGET_NAME_IF_EXISTS:Catch2::Catch2WithMain>)
target_compile_options(netsplit_test_main PRIVATE ${not_optimised})

# These read the repository's files, and need no library.
add_library(netsplit_source_readers OBJECT support/layers.cpp support/markdown.cpp support/sources.cpp)
target_link_libraries(netsplit_source_readers PRIVATE netsplit_flags fmt::fmt)
target_compile_options(netsplit_source_readers PRIVATE ${least_optimised})

file(GLOB support_sources CONFIGURE_DEPENDS "support/*.cpp")
list(FILTER support_sources EXCLUDE REGEX "/(layers|markdown|sources|main|paths|program_paths|scenario_builder)\\.cpp$")
add_library(netsplit_test_support STATIC ${support_sources} $<TARGET_OBJECTS:netsplit_scenario_builder>
            $<TARGET_OBJECTS:netsplit_source_readers>)
target_link_libraries(netsplit_test_support PUBLIC netsplit_lib nlohmann_json::nlohmann_json Catch2::Catch2 netsplit::file_libraries)
compile_quickly(netsplit_test_support)
unity(support ${support_sources})
use_units(netsplit_test_support)

# The checks of the sources need no library.
file(GLOB tidy_sources CONFIGURE_DEPENDS "tidy/*_test.cpp")
add_executable(tidy_tests ${tidy_sources} $<TARGET_OBJECTS:netsplit_source_readers>)
target_link_libraries(tidy_tests PRIVATE netsplit_test_main netsplit_paths fmt::fmt)
target_compile_options(tidy_tests PRIVATE ${least_optimised})
unity(tidy ${tidy_sources})
use_units(tidy_tests)
declare_cases(tidy quick tidy_tests "~[.]" FOLDER tidy)

# The program with a protocol that fails: its own make_registry comes before the library's.
add_executable(netsplit_failing cli/failing/registry.cpp)
target_link_libraries(netsplit_failing PRIVATE netsplit_main)
compile_quickly(netsplit_failing)

# The programs that the tests of a folder start. Other folders cannot link program_path().
set(batch_programs netsplit)
set(cli_programs netsplit netsplit_only_basic netsplit_page netsplit_failing)
set(clusters_programs netsplit)
set(gui_programs netsplit)
set(docs_programs netsplit)
set(cli_slow BUILDS netsplit_families)
set(run_libraries rt)  # timer_create(), before glibc 2.34
set(gui_libraries netsplit_gui_model)
# The group `sweeps` runs the slow cases of these folders.
set(folders_too_slow_for_ci causes cli clusters docs gui)
# The commands of the documentation write pages and take screenshots.
set(docs_slow BUILDS netsplit_page)
if(NETSPLIT_GUI OR NETSPLIT_CONFIGURATIONS)
  list(APPEND docs_slow netsplit_gui NEEDS window)
endif()
list(APPEND docs_slow PROPERTIES COST 150)

file(GLOB_RECURSE test_sources CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" "*_test.cpp")
list(FILTER test_sources EXCLUDE REGEX "^(bench|fuzz|support|tidy|gui/window|gui/web/browser|compat)/")
list(TRANSFORM test_sources REPLACE "[/.].*" "" OUTPUT_VARIABLE folders)
list(REMOVE_DUPLICATES folders)
# These include headers that clash with those of their neighbours.
set_source_files_properties(base/check_test.cpp protocols/rumour_test.cpp
                            PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

# The cases of all folders, for a tag that several folders use. The linker keeps the first copy of each inline function, so
# each program of tests begins with the optimised objects.
add_executable(netsplit_tests ${netsplit_optimised_objects})
target_link_libraries(netsplit_tests PRIVATE netsplit_test_main)
add_dependencies(netsplit_tests ${cli_programs})

foreach(folder IN LISTS folders)
  set(sources ${test_sources})
  list(FILTER sources INCLUDE REGEX "^${folder}[/.]")
  add_library(${folder}_cases OBJECT ${sources})
  target_link_libraries(${folder}_cases PUBLIC ${${folder}_libraries} netsplit_test_support)
  compile_cases(${folder}_cases)
  # If two files of a unit define the same name, rename one of them.
  unity(${folder} ${sources} MOST ${netsplit_small_unit})
  use_units(${folder}_cases)
  target_link_libraries(netsplit_tests PRIVATE ${folder}_cases)

  set(paths netsplit_paths)
  add_executable(${folder}_tests ${netsplit_optimised_objects})
  if(${folder}_programs)
    set(paths netsplit_program_paths)
    add_dependencies(${folder}_tests ${${folder}_programs})
  endif()
  target_link_libraries(${folder}_tests PRIVATE ${folder}_cases netsplit_test_main netsplit_test_support ${paths})
  declare_cases(${folder} quick ${folder}_tests "~[slow]~[.]" FOLDER ${folder})
  set(tier slow)
  if(folder IN_LIST folders_too_slow_for_ci)
    set(tier sweeps)
  endif()
  declare_cases(${folder}.slow ${tier} ${folder}_tests "[slow]~[.]" FOLDER ${folder} ${${folder}_slow})
endforeach()
target_link_libraries(netsplit_tests PRIVATE netsplit_test_support netsplit_program_paths)

set(all_scenarios PROPERTIES ENVIRONMENT NETSPLIT_SWEEP=all)
declare_cases(sweep.layers sweeps netsplit_tests "[sweep]" ${all_scenarios})
# Whether reasons name the right faults, in 1000 drawn scenarios.
declare_cases(reasons.search sweeps causes_tests "[blame-search]" FOLDER causes)
declare_cases(incidents.drawn sweeps clusters_tests "[drawn-incidents]" FOLDER clusters)

# The window itself, on Qt's offscreen platform.
if(NETSPLIT_GUI)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
  file(GLOB window_tests CONFIGURE_DEPENDS "gui/window/*.cpp")
  add_executable(netsplit_gui_tests ${netsplit_window_objects} ${window_tests})
  target_link_libraries(netsplit_gui_tests PRIVATE netsplit_gui_window netsplit_test_support netsplit_program_paths Qt6::Test)
  target_compile_options(netsplit_gui_tests PRIVATE ${not_optimised})
  add_dependencies(netsplit_gui_tests netsplit netsplit_gui)
  unity(window ${window_tests} MOST ${netsplit_small_unit})
  use_units(netsplit_gui_tests)
  # The runner's main, and a test with a protocol of its own, whose CHECK is not Catch2's.
  set_source_files_properties(gui/window/main.cpp gui/window/trouble_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
set(in_window FOLDER gui/window NEEDS window)
declare_cases(window slow netsplit_gui_tests "~[slow]~[sweep]~[.]" ${in_window} PROPERTIES COST 100)
declare_cases(window.slow sweeps netsplit_gui_tests "[slow]~[sweep]~[.]" ${in_window})
declare_cases(window.scenarios slow netsplit_gui_tests "[sweep]" ${in_window} PROPERTIES COST 50)
declare_cases(sweep.window sweeps netsplit_gui_tests "[sweep]" ${in_window} ${all_scenarios} COST 100)

# The pages, in a headless Chromium. It needs the browser and its driver, and no Qt.
set(in_browser FOLDER gui/web/browser NEEDS chromium chromium-driver fonts-dejavu-core)
if(NETSPLIT_GUI OR NETSPLIT_CONFIGURATIONS)
  file(GLOB browser_tests CONFIGURE_DEPENDS "gui/web/browser/*.cpp")
  add_executable(netsplit_browser_tests ${netsplit_optimised_objects} ${browser_tests})
  target_link_libraries(netsplit_browser_tests PRIVATE netsplit_test_main netsplit_gui_model netsplit_test_support netsplit_paths)
  compile_cases(netsplit_browser_tests)
  unity(browser ${browser_tests})
  use_units(netsplit_browser_tests)
  declare_cases(browser slow netsplit_browser_tests "~[.]" ${in_browser} PROPERTIES COST 50)
endif()
