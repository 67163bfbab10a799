# Tests that need another build. The groups make three: with sanitizers, for browsers, and in Debian 13. Only the group `release`
# makes more.

get_filename_component(build_root "${PROJECT_BINARY_DIR}" DIRECTORY)
set(other_build ENVIRONMENT "NETSPLIT_BUILD_DIR=${build_root}")

# declare_build(PRESET GROUP "PACKAGE;…" target…): declares the build as a fixture of the tests that use it.
function(declare_build preset group packages)
  declare_test(${preset}.build ${group} NEEDS ${packages} COMMAND "${PROJECT_SOURCE_DIR}/netsplit" build ${preset} ${ARGN}
               PROPERTIES FIXTURES_SETUP ${preset} ${other_build})
endfunction()

# declare_golden(NAME GROUP PRESET [VARIABLE=value…]): replays golden runs with the program of that preset.
function(declare_golden name group preset)
  declare_test(${name} ${group} FOLDER golden COMMAND env ${ARGN} "${replay}" "${build_root}/${preset}/netsplit" "${golden}"
               PROPERTIES FIXTURES_REQUIRED ${preset})
endfunction()

# CI's build is optimised by g++, and that for browsers by clang++ with libc++. This one is not optimised, and fills fresh variables.
declare_build(asan sanitizers "clang-22;libclang-rt-22-dev" netsplit fuzzers)
# The sanitizers make a run about a hundred times slower, so they replay samples. `autoscaler` and `pod` have no short scenario.
declare_golden(asan.golden sanitizers asan NETSPLIT_GOLDEN_SAMPLE=60000 NETSPLIT_GOLDEN_ALSO=scenarios/lessons/autoscaler.json)
declare_golden(asan.variants sanitizers asan NETSPLIT_GOLDEN_SEEDS=first NETSPLIT_GOLDEN_EVENTS=60000)

# The program with the POSIX fallbacks of sim/base/platform.cpp. The linker takes the first of two definitions.
add_executable(netsplit_posix EXCLUDE_FROM_ALL "${PROJECT_SOURCE_DIR}/sim/base/platform.cpp")
target_compile_definitions(netsplit_posix PRIVATE NETSPLIT_ONLY_POSIX)
target_link_options(netsplit_posix PRIVATE LINKER:--allow-multiple-definition)
target_link_libraries(netsplit_posix PRIVATE netsplit_main)
declare_test(posix sweeps FOLDER toolchains BUILDS netsplit_posix COMMAND "${tests}/toolchains/posix.sh" $<TARGET_FILE:netsplit_posix>)

# The first test tries the same inputs in every clone. The search writes new inputs into the first folder that it names.
set(json_fuzz_corpus "${tests}/data/corpus")
set(terms_fuzz_corpus "${tests}/data/terms")
set(hocon_fuzz_corpus "${tests}/data/hocon")
foreach(source IN LISTS fuzz_sources)
  get_filename_component(name "${source}" NAME_WE)
  set(corpus "${${name}_corpus}")
  file(GLOB fuzzed_inputs CONFIGURE_DEPENDS "${corpus}/*")
  list(JOIN fuzzed_inputs "," fuzzed_inputs)
  set(found "${PROJECT_BINARY_DIR}/${name}")
  file(MAKE_DIRECTORY "${found}")
  set(fuzz FOLDER fuzz PROPERTIES FIXTURES_REQUIRED asan COMMAND "${build_root}/asan/tests/${name}" -timeout=60
      -rss_limit_mb=1024 -max_len=65536 -print_final_stats=1 "-artifact_prefix=${found}/")
  declare_test(${name} sanitizers ${fuzz} -seed=1 -runs=5000 "-seed_inputs=${fuzzed_inputs}")
  declare_test(${name}.search sanitizers ${fuzz} -max_total_time=30 "${found}" "${corpus}")
endforeach()

# The Dockerfile starts from a minimal Debian 13, so that a missing package or tool fails the test. Both tests share its build.
set(dockerfile FOLDER toolchains NEEDS nodejs mmdebstrap debian-archive-keyring PROPERTIES RESOURCE_LOCK dockerfile COST 200
    COMMAND "${tests}/toolchains/dockerfile.sh" "${build_root}/dockerfile")
declare_test(dockerfile packages ${dockerfile} --without-engine)
declare_test(dockerfile.engine release ${dockerfile})

# The simulator of live pages: the same runs, and a page in Chromium that is changed by hand.
declare_build(web web "emscripten;nodejs;node-js-yaml" netsplit_engine)
declare_test(web.golden web FOLDER golden
             COMMAND node "${tests}/gui/web/browser/golden.js" "${build_root}/web/gui/web/engine/netsplit_wasm.js" "${golden}" 1)
declare_cases(web.page web netsplit_browser_tests "[live]" ${in_browser})
set(live_page FOLDER gui/web/browser BUILDS netsplit_page
    COMMAND "${tests}/gui/web/browser/live_page.sh" $<TARGET_FILE:netsplit_page>)
declare_test(web.firefox web NEEDS firefox-esr ${live_page} firefox)
set(app FOLDER gui/web/browser BUILDS netsplit netsplit_page
    COMMAND node "${tests}/gui/web/browser/app.js" $<TARGET_FILE:netsplit>)
declare_test(web.app web NEEDS chromium nodejs libjs-codemirror mkdocs ${app} chromium)
declare_test(web.app.firefox web NEEDS firefox-esr nodejs libjs-codemirror mkdocs ${app} firefox)
declare_test(web.webkit web NEEDS webkit2gtk-driver xvfb xauth ${live_page} webkit)
set(web_tests web.golden web.firefox web.webkit web.app web.app.firefox)
if(Catch2_FOUND)
  list(APPEND web_tests web.page)
endif()
set_tests_properties(${web_tests} PROPERTIES FIXTURES_REQUIRED web
                     ENVIRONMENT "NETSPLIT_ENGINE=${build_root}/web/netsplit-engine.js;NETSPLIT_PYODIDE=${build_root}/pyodide;NETSPLIT_HOME=${PROJECT_SOURCE_DIR}")

# One build in the conda-forge environment serves both tests.
declare_test(installed.conda release FOLDER installed COMMAND "${tests}/installed/conda.sh" build "${build_root}/without-root"
             PROPERTIES FIXTURES_SETUP conda TIMEOUT 14400)
declare_test(installed.portable release FOLDER installed NEEDS mmdebstrap debian-archive-keyring
             COMMAND "${tests}/installed/conda.sh" archive "${build_root}/without-root" PROPERTIES FIXTURES_REQUIRED conda)
declare_test(workflows packages FOLDER installed COMMAND "${tests}/installed/conda.sh" workflows "${build_root}/actionlint")

# A job array of a real Slurm, which is started for it.
declare_test(slurm tools FOLDER real_programs BUILDS netsplit NEEDS slurmctld slurmd slurm-client munge
             COMMAND "${tests}/real_programs/slurm.sh" ${program} "${PROJECT_BINARY_DIR}/slurm" PROPERTIES RESOURCE_LOCK slurm)
