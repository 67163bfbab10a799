# Lists the sources of sim/ and gui/ that the simulator for browsers is built of. A folder stands for all sources below it.
# tests/tidy/page_sources_test.cpp checks that none of them needs a source that is left out.

set(in_engine
  # The simulator, the protocols and the explanation of a run.
  sim/base sim/engine sim/trace sim/net sim/node sim/check sim/scenario sim/run sim/protocols
  sim/words sim/story sim/causes sim/report sim/explain sim/pictures sim/sequence
  # `review`, `replay` and the labs.
  sim/clusters sim/hunt sim/labs sim/programs
  sim/course/course.cpp sim/course/csv.cpp sim/course/markup.cpp sim/course/reader.cpp
  # Plans and statistics, without results files.
  sim/batch/alternatives.cpp sim/batch/choices.cpp sim/batch/conditions.cpp sim/batch/contest.cpp sim/batch/plan.cpp
  sim/batch/prepare.cpp sim/batch/ranking.cpp sim/batch/row.cpp sim/batch/row_bytes.cpp sim/batch/run_lengths.cpp
  sim/batch/scenario_names.cpp sim/batch/statistics.cpp sim/batch/table.cpp sim/batch/values.cpp
  # The data of the page of a run.
  gui/model gui/web/live gui/web/pages)

set(left_out_of_engine
  # A page has no processes, exports no traces and lists no folders.
  sim/run/process sim/trace/exports gui/model/catalogue
  # It reads no files of graphs.
  sim/net/gml.cpp sim/net/graph_builder.cpp sim/net/graphml.cpp sim/net/xml_text.cpp
  # The sources in this folder replace these.
  sim/clusters/config/yaml_parser.cpp sim/clusters/logs/gzip.cpp sim/clusters/logs/unpack.cpp sim/programs/child_process.cpp)

# sources_in(RESULT path…): the full paths of these sources, and of the sources in these folders.
function(sources_in result)
  set(all "")
  foreach(path IN LISTS ARGN)
    set(found "${PROJECT_SOURCE_DIR}/${path}")
    if(NOT EXISTS "${found}")
      message(FATAL_ERROR "gui/web/engine/sources.cmake lists ${path}, which does not exist")
    elseif(IS_DIRECTORY "${found}")
      file(GLOB_RECURSE found "${found}/*.cpp")
    endif()
    list(APPEND all ${found})
  endforeach()
  set(${result} ${all} PARENT_SCOPE)
endfunction()

sources_in(engine_sources ${in_engine})
sources_in(left_out_sources ${left_out_of_engine})
list(REMOVE_ITEM engine_sources ${left_out_sources})
list(JOIN engine_sources "\n" engine_lines)
file(WRITE "${PROJECT_BINARY_DIR}/generated/pages/sources.txt" "${engine_lines}\n")

# keep_engine_sources(LIST): in a build for browsers, removes all other sources from the list.
function(keep_engine_sources list)
  if(NOT EMSCRIPTEN)
    return()
  endif()
  set(others ${${list}})
  list(REMOVE_ITEM others ${engine_sources})
  list(REMOVE_ITEM ${list} ${others} "")
  set(${list} ${${list}} PARENT_SCOPE)
endfunction()
