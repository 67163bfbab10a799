# netsplit_first: the program that a new clone builds before its first run. It has the verbs `run` and `why`, and the protocols
# that ./netsplit found in its first scenario: they take a third of the time that all protocols take.

set(NETSPLIT_FIRST_PROTOCOLS "" CACHE STRING "Protocols of netsplit_first, named as their folders are; empty: all")
if(NETSPLIT_TESTS)  # As ./netsplit has it for the README's first run.
  set(NETSPLIT_FIRST_PROTOCOLS heartbeat primary_backup register_client)
endif()

# sources_of_protocols(RESULT protocol…): the sources of these protocols, and of the headers that they include. A protocol's main
# header (swim/swim.hpp) brings all sources of its folder, any other header brings the source of its name.
function(sources_of_protocols result)
  set(root "${PROJECT_SOURCE_DIR}/sim/protocols")
  set(waiting "")
  foreach(protocol IN LISTS ARGN)
    list(APPEND waiting "${protocol}/${protocol}.hpp")
  endforeach()
  set(read "")
  while(waiting)
    list(POP_FRONT waiting file)
    if(file IN_LIST read OR NOT EXISTS "${root}/${file}")
      continue()
    endif()
    list(APPEND read "${file}")
    cmake_path(GET file PARENT_PATH folder)
    cmake_path(GET file STEM name)
    if(folder STREQUAL name)
      file(GLOB sources RELATIVE "${root}" CONFIGURE_DEPENDS "${root}/${folder}/*.cpp")
      list(APPEND waiting ${sources})
    else()
      list(APPEND waiting "${folder}/${name}.cpp")
    endif()
    file(STRINGS "${root}/${file}" includes REGEX "^#include \"sim/protocols/")
    list(TRANSFORM includes REPLACE ".*\"sim/protocols/(.*)\".*" "\\1")
    list(APPEND waiting ${includes})
  endwhile()
  list(FILTER read INCLUDE REGEX "\\.cpp$")
  list(TRANSFORM read PREPEND "${root}/")
  list(SORT read)
  set(${result} "${read}" PARENT_SCOPE)
endfunction()

# ninja starts targets in the order of their definition. The verbs are one large unit, so they must not come last.
file(GLOB first_verbs CONFIGURE_DEPENDS cli/first_program.cpp cli/shell/*.cpp cli/run/*.cpp)
add_library(netsplit_first_verbs OBJECT EXCLUDE_FROM_ALL ${first_verbs})
target_link_libraries(netsplit_first_verbs PRIVATE netsplit_flags fmt::fmt CLI11::CLI11)
target_compile_options(netsplit_first_verbs PRIVATE ${least_optimised})
use_precompiled(simulation netsplit_first_verbs)
set_target_properties(netsplit_first_verbs PROPERTIES UNITY_BUILD ${NETSPLIT_UNITY} UNITY_BUILD_BATCH_SIZE 20)

set(first_protocols netsplit_protocols)
if(NETSPLIT_FIRST_PROTOCOLS)
  set(left_out ${shipped_protocols})
  list(REMOVE_ITEM left_out ${NETSPLIT_FIRST_PROTOCOLS})
  list(TRANSFORM left_out REPLACE ".+" "protocols/\\0/\\0.hpp")
  execute_process(COMMAND awk -f install/protocol_names.awk ${left_out} WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
                  OUTPUT_VARIABLE names COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX REPLACE "[^ ]+ ([^\n]+)\n" "\\1;" names "${names}")
  write_registry("${generated}/first/registry.cpp" ${NETSPLIT_FIRST_PROTOCOLS} LEFT_OUT ${names})
  sources_of_protocols(sources ${NETSPLIT_FIRST_PROTOCOLS})
  list(APPEND sources "${generated}/first/registry.cpp")
  if("${sources}" MATCHES "/split_brain/split_brain\\.cpp")
    list(APPEND sources "${generated}/strategies.cpp")
  endif()
  set(first_protocols netsplit_first_protocols)
  add_library(netsplit_first_protocols OBJECT EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(netsplit_first_protocols PRIVATE netsplit_flags fmt::fmt Boost::headers)
  set_target_properties(netsplit_first_protocols PROPERTIES UNITY_BUILD ${NETSPLIT_UNITY} UNITY_BUILD_BATCH_SIZE 20)
endif()

# The linker keeps the first copy of each template function, so the most optimised parts come first.
add_executable(netsplit_first EXCLUDE_FROM_ALL $<TARGET_OBJECTS:netsplit_kernel> $<TARGET_OBJECTS:${first_protocols}>
               $<TARGET_OBJECTS:netsplit_recorders> $<TARGET_OBJECTS:netsplit_texts> $<TARGET_OBJECTS:netsplit_first_verbs>
               $<TARGET_OBJECTS:netsplit_build>)
target_link_libraries(netsplit_first PRIVATE netsplit_flags fmt::fmt pugixml::pugixml SQLiteCpp Threads::Threads)
set_target_properties(netsplit_first PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
if(TARGET netsplit_protocols_words)
  add_dependencies(netsplit_first netsplit_protocols_words)
endif()
