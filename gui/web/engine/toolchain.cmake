# Selects the emscripten whose commands are in PATH.
execute_process(COMMAND em-config EMSCRIPTEN_ROOT OUTPUT_VARIABLE emscripten OUTPUT_STRIP_TRAILING_WHITESPACE)
if(NOT emscripten)
  message(FATAL_ERROR "The simulator for browsers needs emscripten 4 in PATH. `./netsplit build web` fetches it.")
endif()
include("${emscripten}/cmake/Modules/Platform/Emscripten.cmake")
if(EMSCRIPTEN_VERSION VERSION_LESS 4)
  message(FATAL_ERROR "The simulator for browsers needs emscripten 4 or newer; this is ${EMSCRIPTEN_VERSION}.")
endif()
