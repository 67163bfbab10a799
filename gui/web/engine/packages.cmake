# The packages of the desktop for a compiler that must not see the desktop's C library: their headers and nothing else.
set(NETSPLIT_HEADERS "/usr/include" CACHE PATH "Where the folders boost, fmt and nlohmann are")
set(headers "${PROJECT_BINARY_DIR}/headers")
file(MAKE_DIRECTORY "${headers}")
foreach(name boost fmt nlohmann)
  file(CREATE_LINK "${NETSPLIT_HEADERS}/${name}" "${headers}/${name}" SYMBOLIC)
endforeach()
foreach(name fmt::fmt nlohmann_json::nlohmann_json Boost::headers)
  add_library(${name} INTERFACE IMPORTED GLOBAL)
endforeach()
# An imported library's folders count as the system's: no warnings come from there.
target_include_directories(fmt::fmt INTERFACE "${headers}")
add_compile_definitions(BOOST_NO_CXX98_FUNCTION_BASE)  # Boost 1.74 would use std::unary_function.
# A page has no files, no threads and no command line.
foreach(name pugixml::pugixml SQLiteCpp Threads::Threads CLI11::CLI11 netsplit::file_libraries)
  add_library(${name} INTERFACE IMPORTED GLOBAL)
endforeach()
# Browsers that can unpack the simulator know exceptions of WebAssembly too: a sixth less code than with JavaScript's.
add_compile_options(-fwasm-exceptions)
# conda-forge has only an older binaryen than emscripten expects (sim/launcher/fetch.sh).
add_link_options(-fwasm-exceptions -Wno-version-check)
