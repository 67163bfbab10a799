# Divides the library into parts and units, to keep a clean build short.
#
# A part is an object library with one optimisation level. A unit is a group of sources that are compiled together if
# NETSPLIT_UNITY is on. A compiler spends much of its time on headers and templates, so few large units are the fastest.
# docs/developing/build.md has the times.

# The largest number of sources in a unit of tests, and in any unit if NETSPLIT_SMALL_UNITS is on.
set(netsplit_small_unit 17 CACHE INTERNAL "")

# unity(NAME source… [MOST N | SPLIT_AT path…]): puts the sources into the unit NAME_0, or into NAME_0, NAME_1, … With MOST, the
# units have equal sizes of at most N sources. With SPLIT_AT, a unit begins at each path, in alphabetical order.
function(unity name)
  cmake_parse_arguments(arg "" MOST SPLIT_AT ${ARGN})
  if(NETSPLIT_SMALL_UNITS AND NOT arg_SPLIT_AT)
    set(arg_MOST ${netsplit_small_unit})
  endif()
  set(count 0)
  list(LENGTH arg_UNPARSED_ARGUMENTS total)
  foreach(source IN LISTS arg_UNPARSED_ARGUMENTS)
    set(number 0)
    foreach(start IN LISTS arg_SPLIT_AT)
      if(source STRGREATER_EQUAL start)
        math(EXPR number "${number} + 1")
      endif()
    endforeach()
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

# add_unit(PART NAME pattern… [SPLIT_AT path…]): adds a unit to a part. It gets each source that no earlier unit has, and whose
# path below sim/ begins with one of the regular expressions.
function(add_unit part name)
  cmake_parse_arguments(arg "" "" SPLIT_AT ${ARGN})
  list(JOIN arg_UNPARSED_ARGUMENTS "|" patterns)
  set(sources ${unassigned})
  list(FILTER sources INCLUDE REGEX "^(${patterns})")
  list(FILTER unassigned EXCLUDE REGEX "^(${patterns})")
  set(unassigned ${unassigned} PARENT_SCOPE)
  set(${part}_sources ${${part}_sources} ${sources} PARENT_SCOPE)
  unity(${name} ${sources} SPLIT_AT ${arg_SPLIT_AT})
endfunction()
set(unassigned "")
foreach(source IN LISTS library_sources)
  file(RELATIVE_PATH source "${CMAKE_CURRENT_SOURCE_DIR}" "${source}")
  list(APPEND unassigned "${source}")
endforeach()

# An author waits for one unit after each edit, so the units of protocols are small by default. Their bounds are fixed, so that a
# new protocol changes only one unit. If a unit grows slow, add a bound.
set(bounds bank beam database lease membership net_ticks phi_accrual quorum_store raft read_back replicated_data server sharded_store shop
           status_news)
if(NETSPLIT_LARGE_UNITS)
  set(bounds membership server)
endif()
list(TRANSFORM bounds PREPEND protocols/)
add_unit(protocols protocols protocols/ SPLIT_AT ${bounds})

# Code that runs for each recorded event, or once for each node.
add_unit(recorders recorders trace/ report/measures/ "report/numbers/numbers\\." story/ run/setup/
         "net/topology_(facts|make|random)\\.")
add_unit(recorders walk causes/walk/)

# Code that runs before or after a simulation. The three units define some of the same names, so they cannot be one.
add_unit(texts scenario scenario/)
add_unit(texts report words/ causes/ report/ explain/)
add_unit(texts setup run/process/
         "net/(gml|graph_builder|graphml|graphml_values|topology_kind|xml_text)\\."
         "check/(advice|claim_language|expectations|history_kind|lexer|lookup|moment|parser|typing|value_parser|vocabulary)\\.")

# Code that a first run does not need.
add_unit(tools batch batch/)
add_unit(tools validate validate/)
add_unit(tools layout "net/layout\\.")
add_unit(tools logs logs/)
add_unit(tools programs programs/)
add_unit(commands incident incident/)
add_unit(commands config config/ review/)
add_unit(commands advice advice/)
add_unit(commands clusters clusters/ conformance/)
add_unit(commands course course/)
add_unit(commands marks marks/)
add_unit(commands hunt hunt/)

# Code that runs for each event. It includes every new file of engine/, net/, node/, run/ and check/.
add_unit(kernel base base/)
if(NETSPLIT_SMALL_UNITS)
  add_unit(kernel check check/)
  add_unit(kernel net net/)
  add_unit(kernel node engine/ node/)
endif()
add_unit(kernel run .)

# These sources read every line of a log.
set_source_files_properties(logs/messages.cpp logs/streams.cpp logs/timestamp.cpp PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O2>")

# g++ 12 reports an iterator in the shortest paths of Boost.Graph as uninitialised.
set_source_files_properties(net/layout.cpp PROPERTIES COMPILE_OPTIONS "$<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>")

# A user's program replaces the registries, home.cpp and commit.cpp (install/program.cmake). The linker replaces only whole
# object files, so these sources are in no unit.
set(registries "${generated}/registry.cpp" "${generated}/strategies.cpp")
list(APPEND protocols_sources ${registries})
list(REMOVE_ITEM generated_sources ${registries} "${generated}/home.cpp")
unity(generated ${generated_sources})
set(build_sources ${generated_sources} "${commit_source}" "${generated}/home.cpp")

precompile(simulation LEVEL ${least_optimised} HEADERS filesystem fstream sim/base/say.hpp sim/run/simulation.hpp)
precompile(protocol HEADERS deque set sim/base/say.hpp sim/node/badge.hpp sim/node/protocol.hpp)

# ninja starts targets in the order of their definition, so the part with the longest unit is first.
set(parts kernel protocols recorders tools texts commands build)
foreach(part IN LISTS parts)
  add_library(netsplit_${part} OBJECT ${${part}_sources})
  target_link_libraries(netsplit_${part} PRIVATE netsplit_flags fmt::fmt nlohmann_json::nlohmann_json Boost::headers
                                                 pugixml::pugixml SQLiteCpp)
  use_units(netsplit_${part})
endforeach()
target_link_libraries(netsplit_commands PRIVATE netsplit::file_libraries)
target_compile_options(netsplit_recorders PRIVATE ${less_optimised})
target_compile_options(netsplit_tools PRIVATE ${less_optimised})
target_compile_options(netsplit_texts PRIVATE ${least_optimised})
target_compile_options(netsplit_commands PRIVATE ${least_optimised})
use_precompiled(protocol netsplit_protocols)
use_precompiled(simulation netsplit_texts netsplit_commands)
# In these builds, the two lower optimisation levels are the same.
if(EMSCRIPTEN OR CMAKE_BUILD_TYPE STREQUAL "Debug")
  use_precompiled(simulation netsplit_recorders netsplit_tools)
endif()
