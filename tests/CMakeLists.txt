# Tests, benchmarks and fuzzers. Files are found by their names: NAME_test.cpp anywhere below but in
# bench/ and fuzz/, bench/*.cpp, fuzz/NAME_fuzz.cpp.

file(GLOB_RECURSE support_sources CONFIGURE_DEPENDS "support/*.cpp")
file(GLOB bench_sources CONFIGURE_DEPENDS "bench/*.cpp")
file(GLOB fuzz_sources CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" "fuzz/*_fuzz.cpp")
file(GLOB_RECURSE test_sources CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" "*_test.cpp")
list(FILTER test_sources EXCLUDE REGEX "^(bench|fuzz|support|gui/window|gui/replay|compat)/")
list(SORT test_sources)

# compile_quickly(target…): compiles tests with little optimisation. The code that they test is optimised.
function(compile_quickly)
  foreach(target IN LISTS ARGN)
    target_compile_options(${target} PRIVATE ${least_optimised})
  endforeach()
  use_precompiled(simulation ${ARGN})
endfunction()

list(FILTER support_sources EXCLUDE REGEX "/(main|paths|scenario_builder)\\.cpp$")
add_library(netsplit_scenario_builder OBJECT EXCLUDE_FROM_ALL support/scenario_builder.cpp)
target_link_libraries(netsplit_scenario_builder PRIVATE netsplit_flags fmt::fmt)

# Only this source contains absolute paths. A clone at another path finds all other objects in the compiler cache.
foreach(target netsplit_paths netsplit_program_paths)
  add_library(${target} STATIC EXCLUDE_FROM_ALL support/paths.cpp)
  target_link_libraries(${target} PRIVATE netsplit_flags)
  target_compile_definitions(${target} PRIVATE NETSPLIT_SOURCE_DIR="${PROJECT_SOURCE_DIR}" NETSPLIT_BUILD_DIR="${PROJECT_BINARY_DIR}")
endforeach()
target_compile_definitions(netsplit_program_paths PRIVATE NETSPLIT_STARTS_PROGRAMS NETSPLIT_HAS_WINDOW=$<BOOL:${NETSPLIT_GUI}>)

if(NETSPLIT_BENCH AND bench_sources)
  # A build with tests only checks that the benchmarks compile. `./netsplit bench` measures with the release build.
  add_executable(netsplit_bench ${bench_sources} $<TARGET_OBJECTS:netsplit_scenario_builder>)
  if(NETSPLIT_TESTS)
    compile_quickly(netsplit_bench netsplit_scenario_builder)
  else()
    set_target_properties(netsplit_bench PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
  target_link_libraries(netsplit_bench PRIVATE netsplit_lib nlohmann_json::nlohmann_json)
  set_target_properties(netsplit_bench PROPERTIES UNITY_BUILD ${NETSPLIT_UNITY} UNITY_BUILD_BATCH_SIZE 0)
endif()

if(NETSPLIT_BENCH AND NETSPLIT_GUI)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets)
  add_executable(netsplit_gui_bench bench/window/window_bench.cpp $<TARGET_OBJECTS:netsplit_gui_window>)
  if(NOT NETSPLIT_TESTS)
    set_target_properties(netsplit_gui_bench PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
  target_link_libraries(netsplit_gui_bench PRIVATE netsplit_gui_window netsplit_paths)
endif()

if(NETSPLIT_FUZZ)
  add_custom_target(fuzzers)
  # What is fuzzed is compiled once more, with the fuzzer's coverage, or it would be fuzzed blindly: the JSON reader, and
  # what it stands on.
  file(GLOB fuzzed_sources CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/sim/base/*.cpp" "${PROJECT_SOURCE_DIR}/sim/scenario/json*.cpp"
       "${PROJECT_SOURCE_DIR}/sim/scenario/problem.cpp")
  add_library(netsplit_fuzzed STATIC EXCLUDE_FROM_ALL ${fuzzed_sources})
  target_link_libraries(netsplit_fuzzed PUBLIC netsplit_flags fmt::fmt PRIVATE nlohmann_json::nlohmann_json)
  target_compile_options(netsplit_fuzzed PUBLIC -fsanitize=fuzzer-no-link)
  set_target_properties(netsplit_fuzzed PROPERTIES UNITY_BUILD ${NETSPLIT_UNITY} UNITY_BUILD_BATCH_SIZE 0)
  foreach(source IN LISTS fuzz_sources)
    get_filename_component(name "${source}" NAME_WE)
    add_executable(${name} EXCLUDE_FROM_ALL "${source}")
    target_link_libraries(${name} PRIVATE netsplit_fuzzed)
    target_link_options(${name} PRIVATE -fsanitize=fuzzer)
    add_dependencies(fuzzers ${name})
  endforeach()
endif()

if(NOT NETSPLIT_TESTS)
  return()
endif()

find_package(Catch2 REQUIRED)
# The test runner's own main is half a minute of compiling: once for all.
add_library(netsplit_test_main OBJECT support/main.cpp)
target_link_libraries(netsplit_test_main PRIVATE netsplit_flags Catch2::Catch2)
target_compile_options(netsplit_test_main PRIVATE ${least_optimised})
add_executable(netsplit_tests ${test_sources} ${support_sources} $<TARGET_OBJECTS:netsplit_test_main>
                              $<TARGET_OBJECTS:netsplit_scenario_builder>)
target_link_libraries(netsplit_tests PRIVATE netsplit_program_paths netsplit_gui_model netsplit_lib nlohmann_json::nlohmann_json)
if(TARGET Catch2::Catch2WithMain)
  target_link_libraries(netsplit_tests PRIVATE Catch2::Catch2WithMain)
else()
  target_link_libraries(netsplit_tests PRIVATE Catch2::Catch2)
endif()
compile_quickly(netsplit_tests)
# Each unit needs several seconds for its headers, so small folders share one. If two files of a unit define the same name, rename
# one of them.
foreach(unit "base|engine|net|node" "batch|check|hunt|validate" "clusters|course" "systems|tidy"
             cli gui protocols run scenario story trace)
  set(sources ${test_sources})
  list(FILTER sources INCLUDE REGEX "^(${unit})/")
  string(REGEX REPLACE "[|].*" "" name "${unit}")
  set(bounds "")
  if(name STREQUAL "protocols" AND NETSPLIT_LARGE_UNITS)
    set(bounds shop_study)
  elseif(name STREQUAL "protocols")
    set(bounds bulk ledger orders register_client shard_of swim_quality)
  endif()
  list(TRANSFORM bounds PREPEND protocols/)
  unity(${name} ${sources} SPLIT_AT ${bounds})
endforeach()
unity(support ${support_sources})
use_units(netsplit_tests)
# These include headers that clash with those of their neighbours.
set_source_files_properties(base/check_test.cpp protocols/rumour_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# The program with a protocol that fails: its own make_registry comes before the library's.
add_executable(netsplit_failing $<TARGET_OBJECTS:netsplit_cli> cli/failing/registry.cpp)
target_link_libraries(netsplit_failing PRIVATE netsplit_lib)
compile_quickly(netsplit_failing)
add_dependencies(netsplit_tests netsplit netsplit_first netsplit_page netsplit_failing)

# One CTest test a folder, so that the closing line counts something a reader knows. Catch2 names
# the files as tags; ~[.] leaves out what a test file hides on purpose.
set(folders "")
foreach(source IN LISTS test_sources)
  get_filename_component(name "${source}" NAME_WE)
  string(REGEX REPLACE "/.*" "" folder "${source}")
  list(APPEND folders ${folder})
  list(APPEND spec_${folder} "[#${name}]~[.]")
endforeach()
list(REMOVE_DUPLICATES folders)
foreach(folder IN LISTS folders)
  list(JOIN spec_${folder} "," spec)
  add_test(NAME ${folder} COMMAND netsplit_tests --filenames-as-tags --warn NoAssertions "${spec}"
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(${folder} PROPERTIES TIMEOUT 600)
endforeach()

# The window itself, on Qt's offscreen platform.
if(NETSPLIT_GUI)
  add_dependencies(netsplit_tests netsplit_gui)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
  file(GLOB window_tests CONFIGURE_DEPENDS "gui/window/*.cpp")
  add_executable(netsplit_gui_tests ${window_tests} $<TARGET_OBJECTS:netsplit_gui_window>
                                    $<TARGET_OBJECTS:netsplit_scenario_builder>)
  target_link_libraries(netsplit_gui_tests PRIVATE netsplit_gui_window netsplit_program_paths Qt6::Test Catch2::Catch2)
  target_compile_options(netsplit_gui_tests PRIVATE ${least_optimised})
  add_dependencies(netsplit_gui_tests netsplit netsplit_gui)
  if(NETSPLIT_UNITY)
    set_target_properties(netsplit_gui_tests PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
    # The runner's main, and a test with a protocol of its own, whose CHECK is not Catch2's.
    set_source_files_properties(gui/window/main.cpp gui/window/trouble_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  endif()
  add_test(NAME window COMMAND netsplit_gui_tests --warn NoAssertions WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(window PROPERTIES TIMEOUT 1200 ENVIRONMENT "QT_QPA_PLATFORM=offscreen")
  # The page of a replay, in a headless Chromium. It needs the browser and its driver, and no Qt.
  file(GLOB replay_tests CONFIGURE_DEPENDS "gui/replay/*.cpp")
  add_executable(netsplit_replay_tests ${replay_tests} $<TARGET_OBJECTS:netsplit_test_main>)
  target_link_libraries(netsplit_replay_tests PRIVATE netsplit_gui_model netsplit_paths)
  if(TARGET Catch2::Catch2WithMain)
    target_link_libraries(netsplit_replay_tests PRIVATE Catch2::Catch2WithMain)
  else()
    target_link_libraries(netsplit_replay_tests PRIVATE Catch2::Catch2)
  endif()
  compile_quickly(netsplit_replay_tests)
  set_target_properties(netsplit_replay_tests PROPERTIES UNITY_BUILD ${NETSPLIT_UNITY} UNITY_BUILD_BATCH_SIZE 0)
  add_test(NAME replay COMMAND netsplit_replay_tests --warn NoAssertions WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(replay PROPERTIES TIMEOUT 600)
endif()

# Whether reasons name the right faults, in 1000 drawn scenarios.
add_test(NAME reasons.search COMMAND netsplit_tests "[.blame-search]")
set_tests_properties(reasons.search PROPERTIES TIMEOUT 1800 LABELS all)

# Published values, as far as a minute goes; the sanitizers cost a factor and see the exact ones.
set(validation_sample validate --quick)
if(NETSPLIT_SANITIZE)
  list(APPEND validation_sample --only hol,phi,graph)
endif()
add_test(NAME validation COMMAND netsplit ${validation_sample})
set_tests_properties(validation PROPERTIES TIMEOUT 600)

# The notebooks, with a few seeds, where Jupyter is.
file(GLOB notebooks CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/notebooks/*.ipynb")
foreach(notebook IN LISTS notebooks)
  get_filename_component(name "${notebook}" NAME_WE)
  add_test(NAME notebook.${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/notebooks.sh" $<TARGET_FILE:netsplit>
           "${PROJECT_BINARY_DIR}/notebooks" ${name})
  set_tests_properties(notebook.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600)
endforeach()

# The script ./netsplit, and the help that it prints before anything is built.
add_test(NAME wrapper COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/wrapper.sh")
add_test(NAME stored_help COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/stored_help.sh" $<TARGET_FILE:netsplit>)
set_tests_properties(wrapper stored_help PROPERTIES TIMEOUT 300)

# What somebody has who installed it.
add_test(NAME installed COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/installed/installed.sh" "${PROJECT_BINARY_DIR}" "${PROJECT_SOURCE_DIR}")
add_test(NAME installed.fetched COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/installed/fetched.sh" $<TARGET_FILE:netsplit> "${PROJECT_SOURCE_DIR}")
set_tests_properties(installed PROPERTIES TIMEOUT 600)
if(NETSPLIT_GUI)
  add_test(NAME installed.window COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/installed/window.sh" "${PROJECT_BINARY_DIR}")
  set_tests_properties(installed.window PROPERTIES TIMEOUT 900 LABELS all)
endif()
set_tests_properties(installed.fetched PROPERTIES TIMEOUT 3600 SKIP_RETURN_CODE 77 LABELS all)
if(NETSPLIT_GUI)  # The packages are those of the program and the window.
  add_test(NAME installed.package COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/installed/package.sh" "${PROJECT_BINARY_DIR}"
           "${PROJECT_BINARY_DIR}/package_root")
  set_tests_properties(installed.package PROPERTIES TIMEOUT 1800 SKIP_RETURN_CODE 77 RESOURCE_LOCK slurm LABELS all)
endif()

# Exports, read by the programs that they are for, where these are installed.
foreach(reader tshark speedscope graphviz networkx clojure)
  add_test(NAME exports.${reader} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/exports/readers.sh" $<TARGET_FILE:netsplit>
           "${PROJECT_BINARY_DIR}/exports" ${reader})
  set_tests_properties(exports.${reader} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300 LABELS all)
endforeach()

add_subdirectory(compat)
if(NETSPLIT_CONFIGURATIONS)
  include(configurations.cmake)
endif()
