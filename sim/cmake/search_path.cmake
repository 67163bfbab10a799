# netsplit_fix_search_path(target…): links the programs with the search path for libraries that they keep when installed.
#
# Otherwise CMake pads the path with colons, so that `cmake --install` can overwrite it. The loader takes each empty entry for
# the current folder, so `grade .` would load a student's libz.so.1 outside the sandbox.
function(netsplit_fix_search_path)
  set_target_properties(${ARGN} PROPERTIES BUILD_WITH_INSTALL_RPATH ON INSTALL_RPATH_USE_LINK_PATH ON)
endfunction()
