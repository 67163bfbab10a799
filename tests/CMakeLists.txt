# Tests, benchmarks and fuzzers. Files are found by their names: NAME_test.cpp anywhere below but in
# bench/ and fuzz/, bench/*.cpp, fuzz/NAME_fuzz.cpp.

file(GLOB bench_sources CONFIGURE_DEPENDS "bench/*.cpp")
file(GLOB fuzz_sources CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" "fuzz/*_fuzz.cpp")

# Warnings cost a twelfth of the time. The preset `dev` and clang-tidy still report those of the tests.
if(NETSPLIT_UNITY)
  get_directory_property(options COMPILE_OPTIONS)
  list(FILTER options EXCLUDE REGEX "(^|:)-W")
  set_directory_properties(PROPERTIES COMPILE_OPTIONS "${options}")
endif()

# compile_quickly(target…): compiles code that supports the tests with little optimisation.
function(compile_quickly)
  foreach(target IN LISTS ARGN)
    target_compile_options(${target} PRIVATE ${least_optimised})
  endforeach()
  use_precompiled(simulation ${ARGN})
endfunction()

add_library(netsplit_scenario_builder OBJECT EXCLUDE_FROM_ALL support/scenario_builder.cpp)
target_link_libraries(netsplit_scenario_builder PRIVATE netsplit_flags fmt::fmt)
compile_quickly(netsplit_scenario_builder)

# Only this source contains absolute paths. A clone at another path finds all other objects in the compiler cache.
add_library(netsplit_paths STATIC EXCLUDE_FROM_ALL support/paths.cpp)
target_link_libraries(netsplit_paths PUBLIC netsplit_flags)
target_compile_definitions(netsplit_paths PRIVATE NETSPLIT_SOURCE_DIR="${PROJECT_SOURCE_DIR}" NETSPLIT_BUILD_DIR="${PROJECT_BINARY_DIR}")
add_library(netsplit_program_paths STATIC EXCLUDE_FROM_ALL support/program_paths.cpp)
target_link_libraries(netsplit_program_paths PUBLIC netsplit_paths)

if(NETSPLIT_BENCH AND bench_sources)
  add_executable(netsplit_bench EXCLUDE_FROM_ALL ${bench_sources} ${netsplit_optimised_objects}
                 $<TARGET_OBJECTS:netsplit_scenario_builder>)
  target_link_libraries(netsplit_bench PRIVATE netsplit_lib nlohmann_json::nlohmann_json)
  add_dependencies(netsplit_bench netsplit)
  set_target_properties(netsplit_bench PROPERTIES UNITY_BUILD ${NETSPLIT_UNITY} UNITY_BUILD_BATCH_SIZE 0)
endif()

if(NETSPLIT_BENCH AND NETSPLIT_GUI)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets)
  add_executable(netsplit_gui_bench EXCLUDE_FROM_ALL bench/window/window_bench.cpp ${netsplit_window_objects})
  target_link_libraries(netsplit_gui_bench PRIVATE netsplit_gui_window netsplit_paths)
endif()

if(NETSPLIT_FUZZ)
  add_custom_target(fuzzers)
  # What is fuzzed is compiled once more, with the fuzzer's coverage, or it would be fuzzed blindly: the readers of JSON
  # and of settings files, and what they stand on.
  file(GLOB fuzzed_sources CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/sim/base/*.cpp" "${PROJECT_SOURCE_DIR}/sim/scenario/json*.cpp"
       "${PROJECT_SOURCE_DIR}/sim/scenario/problem.cpp"
       "${PROJECT_SOURCE_DIR}/sim/clusters/config/*.cpp")
  list(FILTER fuzzed_sources EXCLUDE REGEX "/(settings_text|defaults)\\.cpp$")
  add_library(netsplit_fuzzed STATIC EXCLUDE_FROM_ALL ${fuzzed_sources} fuzz/without_registry.cpp)
  target_link_libraries(netsplit_fuzzed PUBLIC netsplit_flags fmt::fmt PRIVATE nlohmann_json::nlohmann_json netsplit::file_libraries)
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

find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(tests "${CMAKE_CURRENT_SOURCE_DIR}")
set(program $<TARGET_FILE:netsplit>)
include(tiers.cmake)
# The acceptance tests of a user's build need no Catch2. ./netsplit configures again when Catch2 arrives.
if(NETSPLIT_TESTS_ON_DEMAND)
  find_package(Catch2 QUIET)
else()
  find_package(Catch2 REQUIRED)
endif()
if(Catch2_FOUND)
  include(cases.cmake)
else()
  set(lacks_catch2 ON)
endif()

# Commands with their expected output: FOLDER/NAME_test.txt.
file(GLOB_RECURSE transcripts CONFIGURE_DEPENDS RELATIVE "${tests}" "*_test.txt")
foreach(transcript IN LISTS transcripts)
  string(REGEX REPLACE "[/.].*" "" folder "${transcript}")
  string(REPLACE "_test.txt" "" name "${transcript}")
  set(kind ACCEPTANCE transcripts)
  if(transcript MATCHES "^cli/page/")
    set(kind BUILDS netsplit_page)
  elseif(folder STREQUAL "compat")
    set(kind ACCEPTANCE stored)
  endif()
  declare_test("${name}" quick FOLDER ${folder} BUILDS netsplit ${kind}
               COMMAND Python3::Interpreter "${tests}/support/transcript.py" ${program} "${tests}/${transcript}")
  set_property(TEST "${name}" APPEND PROPERTY LABELS write:${folder})
endforeach()

set(languages Python3::Interpreter "${tests}/programs/languages_test.py" ${program})
declare_test(programs.python slow FOLDER programs BUILDS netsplit COMMAND ${languages} Python)
declare_test(programs.elixir sweeps FOLDER programs BUILDS netsplit NEEDS elixir COMMAND ${languages} Elixir)
declare_test(programs.java sweeps FOLDER programs BUILDS netsplit NEEDS default-jdk-headless scala COMMAND ${languages} Java)
declare_test(programs.exercises sweeps FOLDER programs BUILDS netsplit COMMAND Python3::Interpreter "${tests}/programs/exercises_test.py" ${program})
set(stages FOLDER labs BUILDS netsplit COMMAND Python3::Interpreter "${tests}/labs/stages_test.py" ${program})
declare_test(labs.solutions slow ${stages} 1 Solutions.test_solutions_pass PROPERTIES COST 100)
declare_test(labs.feedback sweeps ${stages} 1 Feedback Stacks)
declare_test(labs.languages sweeps NEEDS elixir default-jdk-headless ${stages} 1 Debugger Languages)
declare_test(labs.java.seeds sweeps NEEDS default-jdk-headless ${stages} 3 JavaSolutions)
declare_test(labs.seeds sweeps ${stages} 3 Solutions PROPERTIES COST 100)
declare_test(labs.rules.seeds sweeps ${stages} 3 Mistakes OwnLab PROPERTIES COST 100)
declare_test(labs.marks sweeps FOLDER labs BUILDS netsplit NEEDS elixir default-jdk-headless bubblewrap COMMAND Python3::Interpreter "${tests}/labs/marks_test.py" ${program})
declare_test(manual slow FOLDER docs NEEDS mkdocs chromium COMMAND Python3::Interpreter "${tests}/docs/manual_test.py")
declare_test(hunt.bugs sweeps FOLDER hunt BUILDS netsplit COMMAND Python3::Interpreter "${tests}/hunt/bugs_test.py" ${program})
set(storms FOLDER storms BUILDS netsplit COMMAND Python3::Interpreter -B "${tests}/storms/recovery_test.py" ${program})
declare_test(storms.recovery slow ${storms} 8)
declare_test(storms.recovery.all sweeps ${storms} 60 PROPERTIES COST 100)
set(probes FOLDER storms BUILDS netsplit netsplit_page COMMAND Python3::Interpreter -B "${tests}/storms/commands_test.py" ${program})
declare_test(storms.commands sweeps ${probes} 1)
set(class Python3::Interpreter "${tests}/grading/class_test.py" ${program})
declare_test(grading.class quick FOLDER grading BUILDS netsplit COMMAND ${class} Forty Identity Lists)
declare_test(grading.programs slow FOLDER grading BUILDS netsplit NEEDS elixir bubblewrap COMMAND ${class} Programs)
declare_test(tidy.declared_facts quick FOLDER tidy COMMAND Python3::Interpreter "${tests}/tidy/declared_facts_test.py")
declare_test(tidy.replay_systems quick FOLDER tidy COMMAND Python3::Interpreter "${tests}/tidy/replay_systems_test.py")
declare_test(explain.remedies sweeps FOLDER explain BUILDS netsplit COMMAND Python3::Interpreter "${tests}/explain/remedies_test.py" ${program})
set(answers FOLDER explain BUILDS netsplit COMMAND Python3::Interpreter -B "${tests}/explain/random_answers_test.py" ${program})
declare_test(explain.answers.all sweeps ${answers} 3)
declare_test(scenario.encodings slow FOLDER scenario BUILDS netsplit COMMAND Python3::Interpreter "${tests}/scenario/encodings_test.py" ${program})
declare_test(report.endings quick FOLDER report BUILDS netsplit COMMAND Python3::Interpreter "${tests}/report/endings_test.py" ${program})
declare_test(check.systems quick FOLDER check BUILDS netsplit COMMAND Python3::Interpreter -B "${tests}/check/systems_test.py" ${program})
declare_test(batch.invariance slow FOLDER batch BUILDS netsplit COMMAND Python3::Interpreter "${tests}/batch/invariance_test.py" ${program})
set(search FOLDER clusters BUILDS netsplit COMMAND Python3::Interpreter "${tests}/clusters/advice/search_test.py" ${program})
declare_test(advice.shortcuts sweeps ${search} Shortcuts)
declare_test(advice.grid sweeps ${search} Grid)
declare_test(advice.remedies sweeps ${search} Remedies)
set(studies FOLDER clusters BUILDS netsplit COMMAND Python3::Interpreter "${tests}/clusters/advice/study_test.py" ${program})
declare_test(advice.claims slow ${studies} 2)
declare_test(advice.claims.all sweeps ${studies} 20)
set(prices FOLDER clusters BUILDS netsplit COMMAND Python3::Interpreter "${tests}/clusters/review/prices_test.py" ${program})
declare_test(review.prices.all sweeps ${prices} 1)
set(databases FOLDER clusters BUILDS netsplit COMMAND Python3::Interpreter "${tests}/clusters/advice/databases_test.py" ${program})
declare_test(databases.patroni slow ${databases} Patroni)
declare_test(databases.files sweeps ${databases} Files)
declare_test(databases.layouts sweeps ${databases} Layouts Prices)
declare_test(databases.storms sweeps ${databases} Storms)
set(readers FOLDER clusters BUILDS netsplit COMMAND Python3::Interpreter "${tests}/clusters/review/readers_test.py" ${program})
declare_test(review.precedence sweeps ${readers} Precedence)
declare_test(review.readers sweeps ${readers} Counts Wrappers Verdicts)
declare_test(review.pekko sweeps ${readers} Pekko)
declare_test(review.unknown_keys sweeps ${readers} UnknownKeys)
set(real_logs FOLDER clusters BUILDS netsplit COMMAND Python3::Interpreter "${tests}/clusters/incident/real_logs_test.py" ${program})
declare_test(incidents.sample slow ${real_logs} Claims.test_the_summary_names_two_singletons Claims.test_each_timeout_of_erlang_has_its_row)
declare_test(incidents.claims sweeps ${real_logs} Claims Layouts)
declare_test(incidents.doubts sweeps ${real_logs} Doubts)
declare_test(incidents.states sweeps ${real_logs} States)
declare_test(incidents.real sweeps ${real_logs} PekkoScore)
declare_test(run.modified_build slow FOLDER run NEEDS git COMMAND "${tests}/run/modified_build.sh" "${PROJECT_SOURCE_DIR}/sim/cmake/commit.cmake")
# No run of a shipped scenario ends with a warning. report/warnings/advice_test.cpp checks the warnings before a run.
declare_test(report.warnings sweeps FOLDER report BUILDS netsplit COMMAND netsplit check "${PROJECT_SOURCE_DIR}/scenarios"
             PROPERTIES FAIL_REGULAR_EXPRESSION "Warning:")

set(golden "${tests}/golden/scenarios.tsv")
set(replay "${tests}/golden/replay.sh")
set(validation_sample validate --quick)
if(NETSPLIT_SANITIZE)  # The group `sanitizers` replays the golden runs that are short enough.
  list(APPEND validation_sample --only hol,phi,graph)
else()
  set(golden_runs FOLDER golden ACCEPTANCE golden BUILDS netsplit COMMAND "${replay}" ${program} "${golden}" PROPERTIES ENVIRONMENT)
  declare_test(golden quick ${golden_runs} NETSPLIT_GOLDEN_SEEDS=first)
  declare_test(golden.later_seeds slow ${golden_runs} NETSPLIT_GOLDEN_SEEDS=later)
endif()
# Published values, as far as a minute goes; the sanitizers cost a factor and see the exact ones.
declare_test(validation slow FOLDER validate ACCEPTANCE published BUILDS netsplit COMMAND netsplit ${validation_sample} --lang en)
declare_test(validation.table quick FOLDER validate ACCEPTANCE table
             COMMAND Python3::Interpreter "${tests}/validate/published_table_test.py")

# The test cases of Pekko and etcd, and our own in their format. The test also fails if a case is skipped, or if fewer than 318 pass.
file(GLOB conformance_cases CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/docs/examples/conformance/*.json")
declare_test(conformance.cases quick FOLDER conformance ACCEPTANCE conformance BUILDS netsplit
             COMMAND netsplit conform ${conformance_cases} --skipped --lang en
             PROPERTIES FAIL_REGULAR_EXPRESSION "[1-9][0-9]* skipped;\n([12]?[0-9]?[0-9]|30[0-9]|31[0-7]) passed")

# The experiments on real programs.
function(declare_experiments tier)
  foreach(series IN LISTS ARGN)
    declare_test(measured.${series} ${tier} FOLDER measured ACCEPTANCE measured BUILDS netsplit
                 COMMAND Python3::Interpreter "${tests}/measured/experiments_test.py" ${program} ${series})
  endforeach()
endfunction()
declare_experiments(quick etcd services databases)
declare_experiments(slow pekko pekko-large sharding erlang etcd-faults balancers serf kubernetes)

# The notebooks, with a few seeds.
file(GLOB notebooks CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/notebooks/*.ipynb")
foreach(notebook IN LISTS notebooks)
  get_filename_component(name "${notebook}" NAME_WE)
  declare_test(notebook.${name} sweeps FOLDER notebooks BUILDS netsplit NEEDS jupyter
               COMMAND "${tests}/notebooks/notebooks.sh" ${program} "${PROJECT_BINARY_DIR}/notebooks" ${name})
endforeach()

# The script ./netsplit, and the help that it prints before anything is built.
declare_test(wrapper quick FOLDER scripts COMMAND "${tests}/scripts/wrapper.sh")
declare_test(stored_help quick FOLDER scripts BUILDS netsplit netsplit_page COMMAND "${tests}/dev/stored_help.sh" ${program} --no-window)
declare_test(stored_help.window slow FOLDER scripts BUILDS netsplit netsplit_page netsplit_gui NEEDS window
             COMMAND "${tests}/dev/stored_help.sh" ${program})
declare_test(reference_pages quick FOLDER scripts BUILDS netsplit
             COMMAND Python3::Interpreter "${tests}/dev/reference_pages.py" ${program})
# The scripts that select and run tests, and those that must fail CI.
declare_test(scripts.runner sweeps FOLDER scripts COMMAND Python3::Interpreter "${tests}/scripts/runner_test.py"
             PROPERTIES COST 50)
declare_test(scripts.systems quick FOLDER scripts COMMAND Python3::Interpreter "${tests}/scripts/systems_test.py")
declare_test(scripts.transcript quick FOLDER scripts COMMAND Python3::Interpreter "${tests}/scripts/transcript_test.py")
declare_test(scripts.one_build slow FOLDER scripts NEEDS window COMMAND Python3::Interpreter "${tests}/scripts/one_build_test.py")
declare_test(scripts.performance_page slow FOLDER scripts BUILDS netsplit NEEDS time
             COMMAND Python3::Interpreter "${tests}/scripts/performance_page_test.py" ${program})
declare_test(scripts.tools quick FOLDER scripts COMMAND Python3::Interpreter -B "${tests}/scripts/tools_test.py")
declare_test(scripts.lint slow FOLDER scripts NEEDS git clang-tidy-22 COMMAND Python3::Interpreter "${tests}/scripts/lint_test.py")

if(NETSPLIT_BENCH)
  # The option NETSPLIT_GUI defines the window's benchmark.
  declare_test(bench slow FOLDER bench NEEDS window COMMAND "${tests}/bench/compiles.sh" "${PROJECT_BINARY_DIR}")
endif()

declare_test(installed.search_path quick FOLDER installed BUILDS netsplit netsplit_page
             COMMAND "${tests}/installed/search_path.sh" $<TARGET_FILE_DIR:netsplit>)
# What somebody has who installed it.
set(installed FOLDER installed BUILDS all COMMAND)
set(as_user ${installed} "${tests}/installed/installed.sh" "${PROJECT_BINARY_DIR}" "${PROJECT_SOURCE_DIR}")
declare_test(installed slow ${as_user} PROPERTIES COST 50)
declare_test(installed.all sweeps ${as_user} --all PROPERTIES COST 100)
declare_test(installed.fetched packages NEEDS git ${installed} "${tests}/installed/fetched.sh" ${program} "${PROJECT_SOURCE_DIR}")
declare_test(installed.window sweeps NEEDS window ${installed} "${tests}/installed/window.sh" "${PROJECT_BINARY_DIR}")
declare_test(installed.package packages NEEDS window dpkg-dev lintian mmdebstrap debian-archive-keyring
             ${installed} "${tests}/installed/package.sh" "${PROJECT_BINARY_DIR}" "${PROJECT_BINARY_DIR}/package_root"
             PROPERTIES RESOURCE_LOCK slurm COST 100)

# Exports, read by the programs that they are for.
function(declare_reader reader)
  declare_test(exports.${reader} tools FOLDER exports BUILDS netsplit NEEDS ${ARGN}
               COMMAND "${tests}/exports/readers.sh" ${program} "${PROJECT_BINARY_DIR}/exports" ${reader})
endfunction()
declare_reader(tshark tshark)
declare_reader(speedscope chromium nodejs)
declare_reader(graphviz graphviz)
declare_reader(networkx python3-networkx)
declare_reader(clojure clojure)

# The printed steps of the advice, followed on the real programs.
set(follow FOLDER real_programs BUILDS netsplit COMMAND Python3::Interpreter -B "${tests}/real_programs/follow_advice_test.py" ${program})
declare_test(follow.redis tools NEEDS redis-server redis-sentinel ${follow} Redis)
declare_test(follow.patroni tools NEEDS curl patroni python3-etcd etcd-server postgresql ${follow} Patroni)
declare_test(follow.erlang tools NEEDS elixir ${follow} Erlang)
# The keys of the newest releases. Without micromamba, it exits with 77.
declare_test(newest.redis tools FOLDER real_programs BUILDS netsplit
             COMMAND Python3::Interpreter -B "${tests}/real_programs/newest_redis_test.py" ${program})

# Faults in the real programs, compared with the table of a review. These tests need root.
set(faults FOLDER real_programs BUILDS netsplit COMMAND Python3::Interpreter -B "${tests}/real_programs/real_faults_test.py" ${program})
declare_test(faults.redis tools NEEDS iproute2 redis-server redis-sentinel ${faults} Redis)
declare_test(faults.patroni tools NEEDS iproute2 curl patroni python3-etcd etcd-server postgresql ${faults} Patroni)

add_subdirectory(compat)
if(NETSPLIT_CONFIGURATIONS)
  include(configurations.cmake)
endif()
