# The Debian packages, one for each component of install.cmake. Source of the rules: Debian Policy, sections 3.3, 3.4, 12.5
# and 12.7. The test installed.package checks the packages with lintian.
set(NETSPLIT_MAINTAINER "netsplit contributors <contributors@netsplit.invalid>" CACHE STRING
    "Maintainer of the Debian packages, as NAME <ADDRESS>; an upload needs an address that accepts mail")
if(NOT NETSPLIT_MAINTAINER MATCHES "^[^<>\n]*[^<>\n ] <[^<>@ \n]+@[^<>@ \n]+>$")
  message(FATAL_ERROR "NETSPLIT_MAINTAINER: \"${NETSPLIT_MAINTAINER}\" is not of the form NAME <ADDRESS>; "
                      "write for instance \"Ada Lovelace <ada@example.org>\"")
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_CONTACT "${NETSPLIT_MAINTAINER}")
set(CPACK_STRIP_FILES ON)
set(CPACK_COMPONENTS_ALL ${components})
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(exactly "(= ${PROJECT_VERSION})")
set(CPACK_DEBIAN_PROGRAM_PACKAGE_NAME netsplit)
set(CPACK_DEBIAN_PROGRAM_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_DEV_PACKAGE_NAME netsplit-dev)
set(CPACK_DEBIAN_DEV_PACKAGE_DEPENDS
    "netsplit ${exactly}, libfmt-dev, libpugixml-dev, libsqlitecpp-dev, libsqlite3-dev, libarchive-dev, zlib1g-dev, libyaml-cpp-dev, libutf8proc-dev")
set(CPACK_DEBIAN_PROGRAM_PACKAGE_SUGGESTS "bubblewrap, python3, elixir, default-jdk-headless")
# Debian 12 and 13 lack these versions, so they cannot be dependencies. find_package(netsplit) checks the compiler.
set(CPACK_DEBIAN_DEV_PACKAGE_RECOMMENDS "g++ (>= 4:${least_gcc}), cmake (>= 4.4), ninja-build, catch2")
set(CPACK_DEBIAN_WINDOW_PACKAGE_NAME netsplit-gui)
set(CPACK_DEBIAN_WINDOW_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_WINDOW_PACKAGE_DEPENDS "netsplit ${exactly}, qt6-translations-l10n, fonts-dejavu-core, fonts-inter")
set(CPACK_DEBIAN_WINDOW-DEV_PACKAGE_NAME netsplit-gui-dev)
set(CPACK_DEBIAN_WINDOW-DEV_PACKAGE_DEPENDS "netsplit-dev ${exactly}, netsplit-gui ${exactly}, qt6-base-dev, qt6-svg-dev")

# The first line is the synopsis. An empty summary keeps CPack from putting the same synopsis before all of them.
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "")
set(about "netsplit runs scenarios of nodes, links and faults, and explains what
happened. The same scenario and seed give the same run on every machine.
")
set(CPACK_COMPONENT_PROGRAM_DESCRIPTION "deterministic simulator of distributed systems
${about}
This package contains the command line, the scenarios and the documentation.")
set(CPACK_COMPONENT_DEV_DESCRIPTION "simulator of distributed systems (development files)
${about}
This package contains the library, for programs with protocols and
split brain strategies of your own.")
set(CPACK_COMPONENT_WINDOW_DESCRIPTION "simulator of distributed systems (graphical interface)
${about}
This package contains the window, which shows a run step by step and lets you
change it by hand.")
set(CPACK_COMPONENT_WINDOW-DEV_DESCRIPTION "simulator of distributed systems (development files of the window)
${about}
This package contains the library of the window, for programs with protocols
of your own.")

# Each package has its own copyright file and changelog. SOURCE_DATE_EPOCH sets the date.
string(TIMESTAMP today "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(CONFIGURE OUTPUT "${pages}/changelog" @ONLY CONTENT [[
netsplit (@PROJECT_VERSION@) unstable; urgency=medium

  * The changes are listed in /usr/share/doc/netsplit/NEWS.gz.

 -- @NETSPLIT_MAINTAINER@  @today@
]])
add_custom_command(OUTPUT "${pages}/changelog.gz" DEPENDS "${pages}/changelog" VERBATIM
  COMMAND gzip -9nc "${pages}/changelog" > "${pages}/changelog.gz")
add_custom_target(netsplit_changelog ALL DEPENDS "${pages}/changelog.gz")
get_filename_component(documentation "${CMAKE_INSTALL_DOCDIR}" DIRECTORY)
foreach(component IN LISTS components)
  string(TOUPPER "${component}" name)
  set(folder "${documentation}/${CPACK_DEBIAN_${name}_PACKAGE_NAME}")
  install(FILES "${PROJECT_SOURCE_DIR}/LICENSE" DESTINATION "${folder}" RENAME copyright COMPONENT ${component})
  install(FILES "${pages}/changelog.gz" DESTINATION "${folder}" COMPONENT ${component})
endforeach()
include(CPack)
