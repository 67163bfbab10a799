# Divides the library into parts and units, to keep a clean build short.
#
# A part is an object library with one optimisation level. A unit is a group of sources that are compiled together if
# NETSPLIT_UNITY is on. A compiler spends much of its time on headers and templates, so few large units are the fastest.
# docs/developing/build.md has the times.

# The largest number of sources in a unit of tests, and in any unit if NETSPLIT_SMALL_UNITS is on.
set(netsplit_small_unit 17 CACHE INTERNAL "")

# unity(NAME source… [MOST N]): puts the sources into the unit NAME_0. With MOST, they form the units NAME_0, NAME_1, …, which
# have equal sizes of at most N sources.
function(unity name)
  cmake_parse_arguments(arg "" MOST "" ${ARGN})
  if(NETSPLIT_SMALL_UNITS)
    set(arg_MOST ${netsplit_small_unit})
  endif()
  set(count 0)
  list(LENGTH arg_UNPARSED_ARGUMENTS total)
  foreach(source IN LISTS arg_UNPARSED_ARGUMENTS)
    set(number 0)
    if(arg_MOST)
      math(EXPR number "${count} * ((${total} + ${arg_MOST} - 1) / ${arg_MOST}) / ${total}")
    endif()
    math(EXPR count "${count} + 1")
    set_source_files_properties("${source}" PROPERTIES UNITY_GROUP "${name}_${number}")
  endforeach()
endfunction()

# use_units(target…): compiles the targets in the units that unity() has defined. A source without a unit is compiled alone.
function(use_units)
  set_target_properties(${ARGN} PROPERTIES UNITY_BUILD ${NETSPLIT_UNITY} UNITY_BUILD_MODE GROUP)
endfunction()

# require_every_case(target…): a switch over an enumeration, such as VerbEffect, does not compile if it lacks a case. Protocols
# are exempt, because users add their own.
function(require_every_case)
  foreach(target IN LISTS ARGN)
    target_compile_options(${target} PRIVATE -Werror=switch)
  endforeach()
endfunction()

# objects_of(RESULT part…): the object files of these parts.
function(objects_of result)
  list(TRANSFORM ARGN REPLACE ".+" "$<TARGET_OBJECTS:netsplit_\\0>" OUTPUT_VARIABLE objects)
  set(${result} ${objects} PARENT_SCOPE)
endfunction()

# add_unit(PART NAME pattern…): adds a unit to a part. It gets each source that no earlier unit has, and whose
# path below sim/ begins with one of the regular expressions.
function(add_unit part name)
  list(JOIN ARGN "|" patterns)
  set(sources ${unassigned})
  list(FILTER sources INCLUDE REGEX "^(${patterns})")
  list(FILTER unassigned EXCLUDE REGEX "^(${patterns})")
  set(unassigned ${unassigned} PARENT_SCOPE)
  set(${part}_sources ${${part}_sources} ${sources} PARENT_SCOPE)
  unity(${name} ${sources})
endfunction()

# relative_sources(RESULT source…): their paths below the current folder, as add_unit() expects them in `unassigned`.
function(relative_sources result)
  string(REPLACE "${CMAKE_CURRENT_SOURCE_DIR}/" "" sources "${ARGN}")
  set(${result} ${sources} PARENT_SCOPE)
endfunction()
relative_sources(unassigned ${library_sources})

# Each family of protocols is a part. It has the variables FAMILY_protocols and FAMILY_needs.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS cmake/families.txt)
file(STRINGS cmake/families.txt lines REGEX "^[a-z]")
set(families "")
set(other_protocols ${shipped_protocols})
foreach(line IN LISTS lines)
  string(REGEX MATCHALL "[^ ]+" words "${line}")
  list(POP_FRONT words family)
  list(APPEND families ${family})
  foreach(word IN LISTS words)
    if(word MATCHES "^\\+(.*)")
      list(APPEND ${family}_needs ${CMAKE_MATCH_1})
      continue()
    elseif(word IN_LIST shipped_protocols)
      list(APPEND ${family}_protocols ${word})
      list(REMOVE_ITEM other_protocols ${word})
    endif()
    list(APPEND ${family}_folders protocols/${word}/)
  endforeach()
  add_unit(${family}_family ${family}_family ${${family}_folders})
endforeach()
# The author of a new protocol waits only for its own sources.
foreach(protocol IN LISTS other_protocols)
  add_unit(other_family other_${protocol} protocols/${protocol}/)
endforeach()
add_unit(other_family other protocols/)
if(other_family_sources)
  set(other_needs ${families})
  list(APPEND families other)
endif()
list(TRANSFORM families APPEND _family OUTPUT_VARIABLE protocol_parts)

# Code that runs for each recorded event, or once for each node.
add_unit(recorders recorders trace/ report/measures/ "report/numbers/numbers\\." story/ run/setup/
         "net/topology_(facts|make|random)\\.")
add_unit(recorders walk causes/walk/)

# Code that runs before or after a simulation. The three units define some of the same names, so they cannot be one.
add_unit(texts scenario scenario/)
add_unit(recorders pictures pictures/)
add_unit(texts report words/ causes/ report/ explain/ run/model/)
add_unit(texts sequence sequence/)
add_unit(texts setup run/process/ clusters/config/system_keys
         "net/(gml|graph_builder|graphml|graphml_values|topology_kind|xml_text)\\."
         "check/(advice|claim_language|expectations|history_kind|lexer|lookup|moment|parser|typing|value_parser|vocabulary)\\.")

# Code that a first run does not need.
add_unit(tools batch batch/)
add_unit(tools validate validate/)
add_unit(tools layout "net/layout\\.")
add_unit(tools logs clusters/logs/)
add_unit(tools programs programs/)
add_unit(commands incident clusters/incident/ clusters/inquiry/)
add_unit(commands config clusters/config/ clusters/review/)
add_unit(commands advice clusters/advice/)
add_unit(commands clusters clusters/ conformance/)
add_unit(commands course course/ grading/)
add_unit(commands hunt hunt/ labs/)

# Code that runs for each event. It includes every new file of engine/, net/, node/, run/ and check/.
add_unit(kernel base base/)
if(NETSPLIT_SMALL_UNITS)
  add_unit(kernel check check/)
  add_unit(kernel net net/)
  add_unit(kernel node engine/ node/)
endif()
add_unit(kernel run .)

# These sources read every line of a log.
set_source_files_properties(clusters/logs/messages.cpp clusters/logs/streams.cpp clusters/logs/timestamp.cpp
                            clusters/logs/records.cpp clusters/logs/json_records.cpp
                            PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O2>")

# g++ reports an iterator in the shortest paths of Boost.Graph as uninitialised.
set_source_files_properties(net/layout.cpp PROPERTIES COMPILE_OPTIONS "$<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>")

# A user's program replaces the registries, home.cpp and commit.cpp (cmake/program.cmake). The linker replaces only whole
# object files, so these sources are in no unit.
set(registry_sources "${generated}/registry.cpp")
list(APPEND cluster_family_sources "${generated}/strategies.cpp")
list(FILTER generated_sources EXCLUDE REGEX "/(registry|strategies|home)\\.cpp$")
unity(generated ${generated_sources})
set(build_sources ${generated_sources} "${commit_source}" "${generated}/home.cpp")

set(simulation_headers filesystem fstream sim/base/say.hpp sim/run/simulation.hpp CACHE INTERNAL "")
precompile(simulation LEVEL ${least_optimised} HEADERS ${simulation_headers})

# ninja starts targets in the order of their definition, so the part with the longest unit is first.
set(parts kernel recorders ${protocol_parts} tools texts commands registry build)
foreach(part IN LISTS parts)
  add_library(netsplit_${part} OBJECT ${${part}_sources})
  target_link_libraries(netsplit_${part} PRIVATE netsplit_flags fmt::fmt nlohmann_json::nlohmann_json Boost::headers
                                                 pugixml::pugixml)
  use_units(netsplit_${part})
endforeach()
# SQLiteCpp may add -pthread, which would disable the precompiled header of other parts.
target_link_libraries(netsplit_tools PRIVATE SQLiteCpp netsplit::file_libraries)
target_link_libraries(netsplit_commands PRIVATE netsplit::file_libraries)
require_every_case(netsplit_kernel netsplit_recorders netsplit_tools netsplit_texts netsplit_commands)
# Processors predict the branches of the event loop better than a jump through a table.
if(NOT EMSCRIPTEN)
  target_compile_options(netsplit_kernel PRIVATE -fno-jump-tables)
endif()
# install/package.sh builds the portable archive twice: to record a profile of these parts, and to use it.
set(NETSPLIT_PROFILE "" CACHE STRING "Profile-guided optimisation with g++: generate or use")
if(NETSPLIT_PROFILE)
  foreach(part IN ITEMS kernel ${protocol_parts})
    target_compile_options(netsplit_${part} PRIVATE -fprofile-${NETSPLIT_PROFILE} -fprofile-partial-training)
  endforeach()
  add_link_options(-fprofile-${NETSPLIT_PROFILE})
endif()
target_compile_options(netsplit_recorders PRIVATE ${less_optimised})
target_compile_options(netsplit_tools PRIVATE ${less_optimised})
target_compile_options(netsplit_texts PRIVATE ${least_optimised})
target_compile_options(netsplit_commands PRIVATE ${least_optimised})
target_compile_options(netsplit_registry PRIVATE ${least_optimised})
use_precompiled(simulation netsplit_texts netsplit_commands netsplit_registry)
# For the few large units of the other families, precompiling costs about as much as it saves.
if(other_family_sources)
  precompile(protocol HEADERS deque set sim/base/say.hpp sim/node/badge.hpp sim/node/protocol.hpp)
  use_precompiled(protocol netsplit_other_family)
endif()
# In these builds, the two lower optimisation levels are the same. In others, a second set of headers costs more than it saves.
if(EMSCRIPTEN OR CMAKE_BUILD_TYPE STREQUAL "Debug")
  use_precompiled(simulation netsplit_recorders netsplit_tools)
endif()
