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
add_executable(compat_netsplit $<TARGET_OBJECTS:netsplit_cli> $<TARGET_OBJECTS:compat_checkout>)
target_link_libraries(compat_netsplit PRIVATE netsplit_lib)

add_executable(compat_protocol_tests ${protocol_tests} $<TARGET_OBJECTS:compat_checkout>)
target_include_directories(compat_protocol_tests PRIVATE "${then}/checkout")
target_link_libraries(compat_protocol_tests PRIVATE netsplit_test_main netsplit_lib)

file(STRINGS c2ec83e1/headers.list includes)
list(TRANSFORM includes REPLACE ".+" "#include \"\\0\"\n")
list(JOIN includes "" includes)
file(CONFIGURE OUTPUT c2ec83e1_headers.cpp CONTENT "${includes}")

add_executable(compat_program "${then}/program/story.cpp" "${then}/program/every_header.cpp"
               "${CMAKE_CURRENT_BINARY_DIR}/c2ec83e1_headers.cpp")
target_link_libraries(compat_program PRIVATE netsplit_lib)

# They run for seconds: what counts is how long they take to compile.
foreach(target compat_checkout compat_protocol_tests compat_program)
  target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O0>)
endforeach()

declare_cases(compat-protocols quick compat_protocol_tests "~[.]" FOLDER compat)
declare_test(compat-program quick FOLDER compat BUILDS compat_program COMMAND compat_program "${then}/program/huts.json")
declare_test(compat-readers quick FOLDER compat BUILDS netsplit COMMAND Python3::Interpreter "${then}/readers.py" ${program})
declare_test(compat-command-line quick FOLDER compat BUILDS netsplit compat_netsplit
             COMMAND "${then}/command_line.sh" ${program} $<TARGET_FILE:compat_netsplit>)
