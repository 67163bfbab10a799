# Declares tests with their tier and their needs. `./netsplit test` (tests/dev/run_tests.sh) reads the declarations from
# tests.tsv in the build folder, and installs and builds only what the selected tests need.

set(test_table "${PROJECT_BINARY_DIR}/tests.tsv")
file(WRITE "${test_table}" "")

# declare_test(NAME TIER [FOLDER folder] [ACCEPTANCE kind] [BUILDS target…] [NEEDS package…] COMMAND word… [PROPERTIES name value…])
#
# TIER is quick, slow or a group of --all. FOLDER is the folder of tests/ that selects the test. The package `window` means Qt
# and NETSPLIT_GUI=ON. A test that cannot run on this machine exits with 77.
# ACCEPTANCE also puts the test into `test --acceptance`, which counts its cases under that kind (tests/dev/test_counts.sh).
function(declare_test name tier)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" "FOLDER;ACCEPTANCE" "BUILDS;NEEDS;COMMAND;PROPERTIES")
  if("window" IN_LIST arg_NEEDS AND NOT NETSPLIT_GUI)
    if(NOT NETSPLIT_CONFIGURATIONS)
      return()
    endif()
    # `./netsplit test` can select this test, and then configures the window.
    set(arg_COMMAND false)
    list(APPEND arg_PROPERTIES DISABLED ON)
  endif()
  set(labels ${tier}:${arg_FOLDER})
  if(NOT tier MATCHES "^(quick|slow)$")
    list(APPEND labels all)
  endif()
  if(arg_ACCEPTANCE)
    file(STRINGS "${PROJECT_SOURCE_DIR}/tests/dev/test_counts.sh" title REGEX "^ +${arg_ACCEPTANCE}\\) translate title ")
    if(NOT title)
      message(FATAL_ERROR "${name}: tests/dev/test_counts.sh has no kind ${arg_ACCEPTANCE}")
    endif()
    if(arg_NEEDS OR NOT "${arg_BUILDS}" MATCHES "^(netsplit)?$")
      message(FATAL_ERROR "${name} is an acceptance test, so it may build only netsplit, and may need no package")
    endif()
    list(APPEND labels acceptance:${arg_FOLDER})
  endif()
  add_test(NAME ${name} COMMAND ${arg_COMMAND})
  # Only the sweeps draw other cases with each commit (tests/support/seeds.py).
  if(NOT tier STREQUAL "sweeps")
    set_tests_properties(${name} PROPERTIES ENVIRONMENT_MODIFICATION NETSPLIT_SEED=unset:)
  endif()
  # The time limit only ends a test that hangs.
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" SKIP_RETURN_CODE 77 TIMEOUT 7200 ${arg_PROPERTIES})
  list(JOIN arg_BUILDS " " targets)
  list(JOIN arg_NEEDS " " packages)
  file(APPEND "${test_table}" "${name}\t${tier}\t${arg_FOLDER}\t${targets}\t${packages}\t${arg_ACCEPTANCE}\n")
endfunction()

# declare_cases(NAME TIER EXECUTABLE FILTER …): declares a test of the Catch2 cases that match FILTER. The other arguments are
# those of declare_test.
function(declare_cases name tier executable filter)
  if(lacks_catch2)
    return()
  endif()
  set(flags --warn NoAssertions --order decl)
  if(Catch2_VERSION VERSION_GREATER_EQUAL 3)  # A folder need not have slow cases.
    list(APPEND flags --allow-running-no-tests)
  endif()
  declare_test(${name} ${tier} BUILDS ${executable} COMMAND ${executable} ${flags} "${filter}"
               PROPERTIES WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}" ${ARGN})
endfunction()
