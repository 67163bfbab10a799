# netsplit_warn_of_words(TARGET file…): each build of the target warns of words that let the outside world into a protocol, so
# that two runs of one seed differ. Whoever writes a protocol does not run the tidy tests.
set(netsplit_outside_words "${CMAKE_CURRENT_LIST_DIR}/outside_words.awk" CACHE INTERNAL "")

function(netsplit_warn_of_words target)
  find_program(AWK awk)
  if(NOT AWK OR NOT ARGN)
    return()
  endif()
  set(files "")
  foreach(file IN LISTS ARGN)
    file(RELATIVE_PATH file "${PROJECT_SOURCE_DIR}" "${file}")
    list(APPEND files "${file}")
  endforeach()
  set(looked "${CMAKE_CURRENT_BINARY_DIR}/${target}.looked")
  add_custom_command(OUTPUT "${looked}" VERBATIM WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}" COMMENT "Reading the protocols"
    COMMAND "${AWK}" -f "${netsplit_outside_words}" ${files} COMMAND "${CMAKE_COMMAND}" -E touch "${looked}"
    DEPENDS "${netsplit_outside_words}" ${ARGN})
  add_custom_target(${target}_words DEPENDS "${looked}")
  add_dependencies(${target} ${target}_words)
endfunction()
