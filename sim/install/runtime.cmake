# install_runtime(target…): lets these installed programs find the C++ library of their compiler. If that library is not the
# system's, the component `program` gets a copy, because the system's own one is too old.
# CPack takes a library one folder below lib/ for a public one.
set(private_libraries "${CMAKE_INSTALL_LIBDIR}/netsplit/runtime")
execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-file-name=libstdc++.so OUTPUT_VARIABLE runtime
                OUTPUT_STRIP_TRAILING_WHITESPACE)
if(IS_ABSOLUTE "${runtime}")
  file(REAL_PATH "${runtime}" runtime)
endif()
# portable.py collects all libraries of the portable archive, which is the only build with a profile.
if(IS_ABSOLUTE "${runtime}" AND NOT runtime MATCHES "^(/usr)?/lib" AND NOT NETSPLIT_PROFILE)
  execute_process(COMMAND "${CMAKE_STRIP}" --strip-unneeded -o "${pages}/libstdc++.so.6" "${runtime}" COMMAND_ERROR_IS_FATAL ANY)
  install(FILES "${pages}/libstdc++.so.6" DESTINATION "${private_libraries}" COMPONENT program)
  file(CONFIGURE OUTPUT "${pages}/libstdc++.txt" CONTENT [[
libstdc++.so.6 is part of GCC. Its licence is version 3 of the GNU General Public
License, with the GCC Runtime Library Exception. https://gcc.gnu.org has its sources.
]])
  install(FILES "${pages}/libstdc++.txt" DESTINATION "${CMAKE_INSTALL_DOCDIR}" COMPONENT program)
  cmake_path(ABSOLUTE_PATH private_libraries BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}" OUTPUT_VARIABLE from_programs)
  cmake_path(RELATIVE_PATH from_programs BASE_DIRECTORY "${CMAKE_INSTALL_FULL_BINDIR}")
  set(runtime_path "$ORIGIN/${from_programs}")
endif()

function(install_runtime)
  set_property(TARGET ${ARGN} APPEND PROPERTY INSTALL_RPATH ${runtime_path})
endfunction()
