# The same runs from other compilers and other options: ctest builds the program in each of these configurations and
# replays the golden set; and it builds the fuzzers and lets each run briefly. What is labelled `all` runs by
# `./netsplit test --all` only: it takes minutes, or another system's packages.

get_filename_component(build_root "${PROJECT_BINARY_DIR}" DIRECTORY)
set(golden "${CMAKE_CURRENT_SOURCE_DIR}/golden/scenarios.tsv")
set(replay "${CMAKE_CURRENT_SOURCE_DIR}/golden/replay.sh")
set(corpus "${CMAKE_CURRENT_SOURCE_DIR}/data/corpus")

function(add_build preset)
  add_test(NAME ${preset}.build COMMAND "${PROJECT_SOURCE_DIR}/netsplit" build ${preset} ${ARGN})
  # The cheap tests first. It takes every core, but counts as one, so that it need not wait for the packages of Debian 13.
  set_tests_properties(${preset}.build PROPERTIES
    FIXTURES_SETUP ${preset} TIMEOUT 3600 DEPENDS "${folders}"
    ENVIRONMENT "NETSPLIT_BUILD_DIR=${build_root}")
endfunction()

function(add_golden preset program)
  add_test(NAME ${preset}.golden COMMAND "${replay}" "${program}" "${golden}")
  set_tests_properties(${preset}.golden PROPERTIES TIMEOUT 2400 FIXTURES_REQUIRED "${preset}")
endfunction()

# This build is optimised by g++. The sanitized one is not optimised, and is built by clang++. `--all` adds the other two
# combinations.
add_golden(test $<TARGET_FILE:netsplit>)
set(sanitized netsplit)
if(fuzz_sources)
  list(APPEND sanitized fuzzers)
endif()
add_build(asan ${sanitized})
add_golden(asan "${build_root}/asan/netsplit")
# The sanitizers make a run about a hundred times slower, so CI replays a sample. `autoscaler` and `pod` have no short scenario.
set_tests_properties(asan.golden PROPERTIES
  ENVIRONMENT "NETSPLIT_GOLDEN_SAMPLE=60000;NETSPLIT_GOLDEN_ALSO=scenarios/lessons/autoscaler.json")
add_test(NAME asan.variants COMMAND "${replay}" "${build_root}/asan/netsplit" "${golden}")
set_tests_properties(asan.variants PROPERTIES TIMEOUT 2400 FIXTURES_REQUIRED asan LABELS all
  ENVIRONMENT "NETSPLIT_GOLDEN_SEEDS=1;NETSPLIT_GOLDEN_EVENTS=60000")
foreach(preset gcc-debug clang)
  add_build(${preset} netsplit)
  add_golden(${preset} "${build_root}/${preset}/netsplit")
  set_tests_properties(${preset}.build ${preset}.golden PROPERTIES LABELS all)
endforeach()
# Fresh memory is not zero, freed memory is not what it was: a run that reads either shows it. Not optimised it is slow:
# two seeds of each scenario.
set_tests_properties(gcc-debug.golden PROPERTIES ENVIRONMENT "MALLOC_PERTURB_=165;NETSPLIT_GOLDEN_SEEDS=2")

# Every clone tries the same inputs; new ones are sought where a find does not hold up an unrelated change. What is found
# is written into the first folder that is named, so the one does not name any.
file(GLOB fuzzed_inputs CONFIGURE_DEPENDS "${corpus}/*")
list(JOIN fuzzed_inputs "," fuzzed_inputs)
foreach(source IN LISTS fuzz_sources)
  get_filename_component(name "${source}" NAME_WE)
  set(found "${PROJECT_BINARY_DIR}/${name}")
  file(MAKE_DIRECTORY "${found}")
  set(fuzz "${build_root}/asan/tests/${name}" -timeout=5 -rss_limit_mb=1024 -max_len=65536 -print_final_stats=1
      "-artifact_prefix=${found}/")
  add_test(NAME ${name} COMMAND ${fuzz} -seed=1 -runs=5000 "-seed_inputs=${fuzzed_inputs}")
  add_test(NAME ${name}.search COMMAND ${fuzz} -max_total_time=180 "${found}" "${corpus}")
  set_tests_properties(${name} ${name}.search PROPERTIES TIMEOUT 300 FIXTURES_REQUIRED asan)
  set_tests_properties(${name}.search PROPERTIES LABELS all)
endforeach()

# The systems that people have: the compiler and the libraries of Debian 13, in a root of its own. Packages are unpacked by
# one processor, beside other tests.
foreach(what root check golden web)
  add_test(NAME debian13.${what} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/systems/debian13.sh" ${what} "${build_root}/debian13")
  set_tests_properties(debian13.${what} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 3600)
endforeach()
set_tests_properties(debian13.root PROPERTIES FIXTURES_SETUP debian13 COST 1000)
# Each of them puts the sources there.
set_tests_properties(debian13.check debian13.golden debian13.web PROPERTIES
  FIXTURES_REQUIRED debian13 DEPENDS "${folders}" RESOURCE_LOCK debian13)
set_tests_properties(debian13.golden debian13.web PROPERTIES LABELS all)

# The simulator of live pages: the same runs, and a page in Chromium that is changed by hand.
add_build(web netsplit_engine)
set(engine "${build_root}/web/netsplit-engine.js")
add_test(NAME web.golden COMMAND node "${PROJECT_SOURCE_DIR}/gui/web/golden.js" "${build_root}/web/gui/web/netsplit_wasm.js" "${golden}" 1)
add_test(NAME web.page COMMAND netsplit_replay_tests "[live]" WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
foreach(browser firefox webkit)
  add_test(NAME web.${browser} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/systems/live_page.sh" $<TARGET_FILE:netsplit_page> ${browser})
  set_tests_properties(web.${browser} PROPERTIES SKIP_RETURN_CODE 77)
endforeach()
set(web_tests web.golden web.page web.firefox web.webkit)
set_tests_properties(${web_tests} PROPERTIES TIMEOUT 1200 FIXTURES_REQUIRED web
                     ENVIRONMENT "NETSPLIT_ENGINE=${engine};NETSPLIT_HOME=${PROJECT_SOURCE_DIR}")
set_tests_properties(web.build ${web_tests} PROPERTIES LABELS all)

# A job array of a real Slurm, which is started for it.
add_test(NAME slurm COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/systems/slurm.sh" $<TARGET_FILE:netsplit> "${PROJECT_BINARY_DIR}/slurm")
set_tests_properties(slurm PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 RESOURCE_LOCK slurm LABELS all)
