# install_runtime(target…): lets these installed programs find the C++ library of their compiler. If that library is not the
# system's, the component `program` gets a copy, because the system's own one is too old.
set(private_libraries "${CMAKE_INSTALL_LIBDIR}/netsplit")
execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-file-name=libstdc++.so OUTPUT_VARIABLE runtime
                OUTPUT_STRIP_TRAILING_WHITESPACE)
if(IS_ABSOLUTE "${runtime}")
  file(REAL_PATH "${runtime}" runtime)
endif()
# portable.py collects all libraries of the portable archive, which is the only build with a profile.
if(IS_ABSOLUTE "${runtime}" AND NOT runtime MATCHES "^(/usr)?/lib" AND NOT NETSPLIT_PROFILE)
  install(FILES "${runtime}" DESTINATION "${private_libraries}" RENAME libstdc++.so.6 COMPONENT program)
  cmake_path(ABSOLUTE_PATH private_libraries BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}" OUTPUT_VARIABLE from_programs)
  cmake_path(RELATIVE_PATH from_programs BASE_DIRECTORY "${CMAKE_INSTALL_FULL_BINDIR}")
  set(runtime_path "$ORIGIN/${from_programs}")
endif()

function(install_runtime)
  set_property(TARGET ${ARGN} APPEND PROPERTY INSTALL_RPATH ${runtime_path})
endfunction()
