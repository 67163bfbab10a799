# Whether this version is the one that a project asks for. CMake says by itself that it does not fit, and not what to do.
include("${CMAKE_CURRENT_LIST_DIR}/netsplitVersion.cmake")
if(NOT "${PACKAGE_FIND_VERSION}" STREQUAL "" AND NOT PACKAGE_VERSION_COMPATIBLE)
  string(REGEX MATCH "^[0-9]+\\.[0-9]+" minor "${PACKAGE_VERSION}")
  message(NOTICE "netsplit ${PACKAGE_VERSION} is installed, and this project is for ${PACKAGE_FIND_VERSION}: install that "
                 "version, or write find_package(netsplit ${minor} REQUIRED) in its CMakeLists.txt")
endif()
