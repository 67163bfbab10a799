# What users of earlier versions have goes on working: a folder for each version, named by its commit, with protocols,
# programs and scripts as its users wrote them, and files that it has stored. They are not changed to make a test pass.

set(then "${CMAKE_CURRENT_SOURCE_DIR}/052c42f")

# The protocols of a checkout lie where its own build would find them.
file(GLOB_RECURSE protocols CONFIGURE_DEPENDS "${then}/checkout/sim/*.cpp")
file(GLOB protocol_tests CONFIGURE_DEPENDS "${then}/checkout/tests/protocols/*.cpp")
add_library(compat_checkout OBJECT ${protocols} "${then}/registry.cpp")
target_include_directories(compat_checkout PUBLIC "${then}/checkout")
target_link_libraries(compat_checkout PUBLIC netsplit_lib)

# The program with them: its own make_registry comes before the library's.
add_executable(compat_netsplit $<TARGET_OBJECTS:compat_checkout>)
target_link_libraries(compat_netsplit PRIVATE netsplit_main)

add_executable(compat_protocol_tests ${protocol_tests} $<TARGET_OBJECTS:compat_checkout>)
target_include_directories(compat_protocol_tests PRIVATE "${then}/checkout")
target_link_libraries(compat_protocol_tests PRIVATE $<TARGET_NAME_IF_EXISTS:netsplit_test_main> netsplit_lib)

foreach(release c2ec83e1 133b4e77 b9dd29e9 9273ea93)
  file(STRINGS ${release}/headers.list of_release)
  list(APPEND includes ${of_release})
endforeach()
list(TRANSFORM includes REPLACE ".+" "#include \"\\0\"\n")
list(JOIN includes "" includes)
file(CONFIGURE OUTPUT released_headers.cpp CONTENT "${includes}")

add_executable(compat_program "${then}/program/story.cpp" "${then}/program/every_header.cpp"
               "${CMAKE_CURRENT_BINARY_DIR}/released_headers.cpp")
target_link_libraries(compat_program PRIVATE netsplit_lib)

add_executable(compat_reasons 133b4e77/programs/library/reasons.cpp)
target_link_libraries(compat_reasons PRIVATE netsplit_lib)

# They run for seconds: what counts is how long they take to compile.
foreach(target compat_checkout compat_protocol_tests compat_program compat_reasons)
  target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O0>)
endforeach()

declare_cases(compat-protocols quick compat_protocol_tests "~[.]" FOLDER compat)
declare_test(compat-program sweeps FOLDER compat BUILDS compat_program COMMAND compat_program "${then}/program/huts.json")
declare_test(compat-readers quick FOLDER compat ACCEPTANCE stored BUILDS netsplit
             COMMAND Python3::Interpreter "${then}/readers.py" ${program})
declare_test(compat-command-line quick FOLDER compat BUILDS netsplit compat_netsplit
             COMMAND "${then}/command_line.sh" ${program} $<TARGET_FILE:compat_netsplit>)

# check.sh runs the netsplit of the current directory.
set(samples "${CMAKE_CURRENT_SOURCE_DIR}/133b4e77")
set(check_samples FOLDER compat ACCEPTANCE stored BUILDS netsplit COMMAND "${CMAKE_COMMAND}" -E chdir $<TARGET_FILE_DIR:netsplit> bash)
declare_test(compat-samples slow ${check_samples} "${samples}/check.sh" --all)
declare_test(compat-samples-0.3.0 slow ${check_samples} "${CMAKE_CURRENT_SOURCE_DIR}/b9dd29e9/check.sh" --all)
declare_test(compat-samples-0.4.0 slow ${check_samples} "${CMAKE_CURRENT_SOURCE_DIR}/9273ea93/check.sh")
declare_test(compat-samples-0.5.0 slow ${check_samples} "${CMAKE_CURRENT_SOURCE_DIR}/cf15fda3/check.sh")
# With --all, it also runs Java, which an acceptance test may not need.
declare_test(compat-samples-0.4.0.all slow FOLDER compat BUILDS netsplit NEEDS default-jdk-headless
             COMMAND "${CMAKE_COMMAND}" -E chdir $<TARGET_FILE_DIR:netsplit> bash "${CMAKE_CURRENT_SOURCE_DIR}/9273ea93/check.sh" --all)
declare_test(compat-reasons sweeps FOLDER compat BUILDS compat_reasons COMMAND compat_reasons "${samples}/ledger.json")
set_tests_properties(compat-reasons PROPERTIES PASS_REGULAR_EXPRESSION "explained: 3 of 3")
