# netsplit_first: the program that a new clone builds before its first run. It has the commands `run` and `why`, and the families
# of protocols that ./netsplit found in its scenarios. The whole program links the same objects.

set(NETSPLIT_FIRST_FAMILIES basic CACHE STRING "The families of sim/cmake/families.txt that netsplit_first has")

# add_first_program(TARGET family…)
function(add_first_program target)
  set(wanted basic)
  foreach(family IN LISTS ARGN)
    list(APPEND wanted ${family} ${${family}_needs})
  endforeach()
  set(linked "")
  set(protocols "")
  foreach(family IN LISTS families)
    if(family IN_LIST wanted)
      list(APPEND linked ${family}_family)
      list(APPEND protocols ${${family}_protocols})
    endif()
  endforeach()
  list(SORT protocols)
  set(left_out "")
  foreach(protocol IN LISTS shipped_protocols)
    if(NOT protocol IN_LIST protocols)
      list(APPEND left_out ${${protocol}_protocol_name})
    endif()
  endforeach()
  set(registry "${generated}/${target}_registry.cpp")
  write_registry("${registry}" ${protocols} LEFT_OUT ${left_out})

  # The linker keeps the first copy of each inline function, so the most optimised parts come first.
  objects_of(objects kernel ${linked} recorders texts cli_shell cli_run cli_first build)
  add_executable(${target} EXCLUDE_FROM_ALL ${objects} "${registry}")
  target_link_libraries(${target} PRIVATE netsplit_flags fmt::fmt pugixml::pugixml ${CMAKE_THREAD_LIBS_INIT})
  target_compile_options(${target} PRIVATE ${least_optimised})
  use_precompiled(simulation ${target})
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
endfunction()

add_first_program(netsplit_first ${NETSPLIT_FIRST_FAMILIES})

# The slow tests link each family alone. That fails if families.txt lacks a +FAMILY.
if(NETSPLIT_TESTS)
  add_custom_target(netsplit_families)
  foreach(family IN LISTS families)
    add_first_program(netsplit_only_${family} ${family})
    add_dependencies(netsplit_families netsplit_only_${family})
  endforeach()
endif()
