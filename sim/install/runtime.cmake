# Lets the programs find the C++ library of their compiler. If that library is not the system's, the programs get a copy,
# because the system's own one is too old. The copy has the same place beside bin/ in the build folder and in an installation.

# CPack takes a library one folder below lib/ for a public one.
set(private_libraries ../lib/netsplit/runtime)
execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-file-name=libstdc++.so OUTPUT_VARIABLE runtime
                OUTPUT_STRIP_TRAILING_WHITESPACE)
if(IS_ABSOLUTE "${runtime}")
  file(REAL_PATH "${runtime}" runtime)
endif()
# portable.py collects all libraries of the portable archive, which is the only build with a profile.
if(IS_ABSOLUTE "${runtime}" AND NOT runtime MATCHES "^(/usr)?/lib" AND NOT NETSPLIT_PROFILE)
  cmake_path(SET built_libraries NORMALIZE "${PROJECT_BINARY_DIR}/bin/${private_libraries}")
  cmake_path(SET installed_libraries NORMALIZE "${CMAKE_INSTALL_BINDIR}/${private_libraries}")
  # A program may be running, so the copy is replaced in one step.
  file(MAKE_DIRECTORY "${built_libraries}")
  execute_process(COMMAND "${CMAKE_STRIP}" --strip-unneeded -o "${pages}/libstdc++.so.6" "${runtime}" COMMAND_ERROR_IS_FATAL ANY)
  file(RENAME "${pages}/libstdc++.so.6" "${built_libraries}/libstdc++.so.6")
  install(FILES "${built_libraries}/libstdc++.so.6" DESTINATION "${installed_libraries}" COMPONENT program)
  file(CONFIGURE OUTPUT "${pages}/libstdc++.txt" CONTENT [[
libstdc++.so.6 is part of GCC. Its licence is version 3 of the GNU General Public
License, with the GCC Runtime Library Exception. https://gcc.gnu.org has its sources.
]])
  install(FILES "${pages}/libstdc++.txt" DESTINATION "${CMAKE_INSTALL_DOCDIR}" COMPONENT program)
  set(runtime_path "$ORIGIN/${private_libraries}")
endif()

# install_program(TARGET COMPONENT): builds the program in bin/, links to it from the build folder, and installs it.
function(install_program target component)
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
  set_property(TARGET ${target} APPEND PROPERTY INSTALL_RPATH ${runtime_path})
  netsplit_fix_search_path(${target})
  string(REPLACE _ - name ${target})
  file(CREATE_LINK bin/${name} "${PROJECT_BINARY_DIR}/${name}" SYMBOLIC)
  install(TARGETS ${target} RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}" COMPONENT ${component})
endfunction()
