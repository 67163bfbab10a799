# Precompiled headers. Without them, each unit spends several seconds on the same headers.

if(NETSPLIT_PRECOMPILE AND NETSPLIT_UNITY)
  set(precompiles ON)
  # https://ccache.dev/manual/latest.html#_precompiled_headers
  if(CCACHE)
    add_compile_options($<$<CXX_COMPILER_ID:GNU>:-fpch-preprocess> "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
  endif()
endif()

# precompile(NAME [LEVEL option] [LIBRARIES target…] HEADERS header…): defines a set of headers. Only targets with the same
# optimisation level and the same macros can use it.
function(precompile name)
  if(NOT precompiles)
    return()
  endif()
  cmake_parse_arguments(arg "" "" "LEVEL;LIBRARIES;HEADERS" ${ARGN})
  set(empty "${PROJECT_BINARY_DIR}/generated/empty.cpp")
  file(CONFIGURE OUTPUT "${empty}" CONTENT "")
  add_library(netsplit_${name}_headers OBJECT EXCLUDE_FROM_ALL "${empty}")
  target_link_libraries(netsplit_${name}_headers PRIVATE netsplit_flags fmt::fmt ${arg_LIBRARIES})
  target_compile_options(netsplit_${name}_headers PRIVATE ${arg_LEVEL})
  list(TRANSFORM arg_HEADERS REPLACE "(.+)" "<\\1>")
  target_precompile_headers(netsplit_${name}_headers PRIVATE ${arg_HEADERS})
endfunction()

# use_precompiled(NAME target…): includes the set NAME before each source of the targets.
function(use_precompiled name)
  if(NOT precompiles)
    return()
  endif()
  foreach(target IN LISTS ARGN)
    target_precompile_headers(${target} REUSE_FROM netsplit_${name}_headers)
  endforeach()
endfunction()
