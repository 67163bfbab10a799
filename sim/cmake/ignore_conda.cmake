# Keeps an active conda environment out of a build with the system's compiler. CMake searches for packages beside each folder
# of PATH, and conda's `base` has its own fmt, yaml-cpp and libstdc++. An environment still counts if it has the compiler, or if
# CMAKE_PREFIX_PATH names it.
function(ignore_conda_environments)
  string(REPLACE ":" ";" folders "$ENV{PATH}")
  string(REPLACE ":" ";" wanted "$ENV{CMAKE_PREFIX_PATH};${CMAKE_PREFIX_PATH}")
  list(TRANSFORM wanted REPLACE "/+$" "")
  foreach(folder IN LISTS folders)
    string(REGEX REPLACE "/[^/]+/*$" "" prefix "${folder}")
    cmake_path(IS_PREFIX prefix "${CMAKE_CXX_COMPILER}" has_compiler)
    if(IS_DIRECTORY "${prefix}/conda-meta" AND NOT has_compiler AND NOT prefix IN_LIST wanted)
      list(APPEND CMAKE_IGNORE_PREFIX_PATH "${prefix}")
    endif()
  endforeach()
  set(CMAKE_IGNORE_PREFIX_PATH "${CMAKE_IGNORE_PREFIX_PATH}" PARENT_SCOPE)
endfunction()
