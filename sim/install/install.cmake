# What `cmake --install` and the Debian packages bring: the program with its scenarios, the window, and what programs with
# protocols of their own are built from. docs/extending/own-project.md tells of their use.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(config_dir "${CMAKE_INSTALL_LIBDIR}/cmake/netsplit")
set(shared "${CMAKE_INSTALL_DATADIR}")
set(headers "${CMAKE_INSTALL_INCLUDEDIR}/netsplit")

# The man page and the shells' completion are written by the program, from what it declares.
set(pages "${PROJECT_BINARY_DIR}/pages")
file(MAKE_DIRECTORY "${pages}")
add_custom_command(OUTPUT "${pages}/netsplit.1.gz" "${pages}/netsplit.bash" "${pages}/_netsplit" DEPENDS netsplit VERBATIM
  COMMAND netsplit completion man --color never > "${pages}/netsplit.1"
  COMMAND gzip -9nf "${pages}/netsplit.1"
  COMMAND netsplit completion bash --color never > "${pages}/netsplit.bash"
  COMMAND netsplit completion zsh --color never > "${pages}/_netsplit")
add_custom_target(netsplit_pages ALL DEPENDS "${pages}/netsplit.1.gz")
# The page also describes netsplit-page: its verb and its flags.
file(CREATE_LINK netsplit.1.gz "${pages}/netsplit-page.1.gz" SYMBOLIC)

include("${CMAKE_CURRENT_LIST_DIR}/runtime.cmake")
install_program(netsplit program)
install_program(netsplit_page program)
# The simulator of live pages, where the preset `web` has built it: pages are made without emscripten then.
set(engine "${PROJECT_SOURCE_DIR}/build/web/netsplit-engine.js")
if(DEFINED ENV{NETSPLIT_ENGINE})  # From ./netsplit, which may build elsewhere.
  set(engine "$ENV{NETSPLIT_ENGINE}")
endif()
set(NETSPLIT_ENGINE "${engine}" CACHE FILEPATH "What the preset web has built")
install(FILES "${NETSPLIT_ENGINE}" DESTINATION "${shared}/netsplit" COMPONENT program OPTIONAL)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/scenarios" DESTINATION "${shared}/netsplit" COMPONENT program)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/docs/courses" "${PROJECT_SOURCE_DIR}/docs/examples" DESTINATION "${shared}/netsplit/docs" COMPONENT program)
foreach(folder modules templates exercises labs gradescope)
  install(DIRECTORY "${PROJECT_SOURCE_DIR}/sim/programs/${folder}" DESTINATION "${shared}/netsplit/sim/programs" COMPONENT program
          PATTERN __pycache__ EXCLUDE
          REGEX "(\\.sh|/run_autograder)$" PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
endforeach()
# The changelog is compressed, and the link in the README follows it.
set(readme "${PROJECT_SOURCE_DIR}/README.md")
set(news "${PROJECT_SOURCE_DIR}/CHANGELOG.md")
add_custom_command(OUTPUT "${pages}/README.md" "${pages}/NEWS.gz" DEPENDS "${readme}" "${news}" VERBATIM
  COMMAND sed "s/(CHANGELOG[.]md)/(NEWS.gz)/" "${readme}" > "${pages}/README.md"
  COMMAND gzip -9nc "${news}" > "${pages}/NEWS.gz")
add_custom_target(netsplit_news ALL DEPENDS "${pages}/NEWS.gz")
install(FILES "${pages}/README.md" "${pages}/NEWS.gz" DESTINATION "${CMAKE_INSTALL_DOCDIR}" COMPONENT program)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/docs" DESTINATION "${CMAKE_INSTALL_DOCDIR}" COMPONENT program REGEX "/docs/site$" EXCLUDE)
# The pages that the docs lead to, where they lead.
file(GLOB linked CONFIGURE_DEPENDS RELATIVE "${PROJECT_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}/sim/protocols/*/README.md"
     "${PROJECT_SOURCE_DIR}/scenarios/*/*/README.md")
foreach(page ${linked} LICENSE sim/validate/papers.json sim/clusters/advice/faults.json)
  get_filename_component(folder "${page}" DIRECTORY)
  install(FILES "${PROJECT_SOURCE_DIR}/${page}" DESTINATION "${CMAKE_INSTALL_DOCDIR}/${folder}" COMPONENT program)
endforeach()
install(FILES "${pages}/netsplit.1.gz" "${pages}/netsplit-page.1.gz" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1" COMPONENT program)
install(FILES "${pages}/netsplit.bash" DESTINATION "${shared}/bash-completion/completions" RENAME netsplit COMPONENT program)
install(FILES "${pages}/_netsplit" DESTINATION "${shared}/zsh/vendor-completions" COMPONENT program)

install(TARGETS netsplit_lib netsplit_main netsplit_gui_model netsplit_page_main netsplit_flags EXPORT netsplit
        ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}" COMPONENT dev)
install(EXPORT netsplit NAMESPACE netsplit:: FILE netsplitTargets.cmake DESTINATION "${config_dir}" COMPONENT dev)
include("${CMAKE_CURRENT_LIST_DIR}/headers.cmake")
foreach(header IN LISTS installed_headers)
  get_filename_component(folder "${header}" DIRECTORY)
  install(FILES "${PROJECT_SOURCE_DIR}/sim/${header}" DESTINATION "${headers}/sim/${folder}" COMPONENT dev)
endforeach()
install(FILES "${PROJECT_SOURCE_DIR}/tests/support/handler_bench.hpp" "${PROJECT_SOURCE_DIR}/tests/support/catch.hpp"
              "${PROJECT_SOURCE_DIR}/tests/support/main.cpp" DESTINATION "${headers}/tests/support" COMPONENT dev)

configure_package_config_file("${CMAKE_CURRENT_LIST_DIR}/netsplitConfig.cmake.in" "${PROJECT_BINARY_DIR}/netsplitConfig.cmake"
                              INSTALL_DESTINATION "${config_dir}" PATH_VARS shared headers)
write_basic_package_version_file("${PROJECT_BINARY_DIR}/netsplitVersion.cmake" COMPATIBILITY AnyNewerVersion)
install(FILES "${PROJECT_BINARY_DIR}/netsplitVersion.cmake" "${CMAKE_CURRENT_LIST_DIR}/netsplitConfigVersion.cmake"
        DESTINATION "${config_dir}" COMPONENT dev)
# netsplit_renamed_symbols() needs the types of each protocol's main header.
file(GLOB protocol_folders LIST_DIRECTORIES true RELATIVE "${PROJECT_SOURCE_DIR}/sim/protocols" "${PROJECT_SOURCE_DIR}/sim/protocols/*")
foreach(protocol IN LISTS protocol_folders)
  if(EXISTS "${PROJECT_SOURCE_DIR}/sim/protocols/${protocol}/${protocol}.hpp")
    file(READ "${PROJECT_SOURCE_DIR}/sim/protocols/${protocol}/${protocol}.hpp" text)
    string(REGEX MATCHALL "\n(struct|class) [A-Za-z0-9_]+ " types "${text}")
    list(JOIN types "" types)
    file(WRITE "${PROJECT_BINARY_DIR}/protocol_types/${protocol}.txt" "${types}\n")
  endif()
endforeach()
install(DIRECTORY "${PROJECT_BINARY_DIR}/protocol_types/" DESTINATION "${config_dir}/types" COMPONENT dev)
set(helpers program.cmake registries.cmake file_libraries.cmake outside_words.cmake outside_words.awk own_build.cmake
    search_path.cmake)
list(TRANSFORM helpers PREPEND "${PROJECT_SOURCE_DIR}/sim/cmake/")
install(FILES "${PROJECT_BINARY_DIR}/netsplitConfig.cmake" ${helpers} DESTINATION "${config_dir}" COMPONENT dev)

set(components program dev)
if(NETSPLIT_GUI)
  list(APPEND components window window-dev)
  install_program(netsplit_gui window)
  install(FILES "${CMAKE_CURRENT_LIST_DIR}/netsplit.desktop" DESTINATION "${shared}/applications" COMPONENT window)
  set(help_page "${CMAKE_CURRENT_LIST_DIR}/help_page.awk")
  add_custom_command(OUTPUT "${pages}/netsplit-gui.1.gz" DEPENDS netsplit_gui "${help_page}" VERBATIM
    COMMAND "${CMAKE_COMMAND}" -E env QT_QPA_PLATFORM=offscreen $<TARGET_FILE:netsplit_gui> --help --lang en > "${pages}/help"
    COMMAND awk -v name=netsplit-gui -v "version=${PROJECT_VERSION}" -f "${help_page}" "${pages}/help" > "${pages}/netsplit-gui.1"
    COMMAND gzip -9nf "${pages}/netsplit-gui.1")
  add_custom_target(netsplit_gui_pages ALL DEPENDS "${pages}/netsplit-gui.1.gz")
  install(FILES "${pages}/netsplit-gui.1.gz" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1" COMPONENT window)
  install(TARGETS netsplit_window EXPORT netsplit-window
          ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}" COMPONENT window-dev)
  install(EXPORT netsplit-window NAMESPACE netsplit:: FILE netsplitWindow.cmake DESTINATION "${config_dir}" COMPONENT window-dev)
endif()

include("${CMAKE_CURRENT_LIST_DIR}/debian.cmake")
