# Files that users have stored still open: a folder for each version, named by its commit.

set(then "${CMAKE_CURRENT_SOURCE_DIR}/052c42f")

# Protocols that follow the manual, where `new` puts them. Their make_registry() comes before the library's.
file(GLOB_RECURSE protocols CONFIGURE_DEPENDS "${then}/checkout/sim/*.cpp" "${then}/checkout/tests/*.cpp")
add_executable(compat_protocol_tests ${protocols} "${then}/registry.cpp")
target_include_directories(compat_protocol_tests PRIVATE "${then}/checkout")
target_link_libraries(compat_protocol_tests PRIVATE $<TARGET_NAME_IF_EXISTS:netsplit_test_main> netsplit_lib)
# They run for seconds: what counts is how long they take to compile.
target_compile_options(compat_protocol_tests PRIVATE $<$<CONFIG:Release>:-O0>)

declare_cases(compat-protocols quick compat_protocol_tests "~[.]" FOLDER compat)
declare_test(compat-readers quick FOLDER compat ACCEPTANCE stored BUILDS netsplit
             COMMAND Python3::Interpreter "${then}/readers.py" ${program})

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
