# The simulator of live pages: WebAssembly with the JavaScript that starts it, in one script.

# Every build joins the worker's scripts, so that they are checked with those of the pages.
set(worker_files unpack.js streams.js yaml_events.js python.js worker.js)
list(TRANSFORM worker_files PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
set(packed_file "${CMAKE_CURRENT_SOURCE_DIR}/packed.js")
set(worker_script "")
foreach(file IN LISTS worker_files)
  read_script(text "${file}" "${packed_file}" ${worker_files})
  string(APPEND worker_script "${text}")
endforeach()
read_script(packed_script "${packed_file}")
offer_for_checks(worker "${packed_script}${worker_script}" "${packed_file}" ${worker_files})
if(NOT EMSCRIPTEN)
  return()
endif()

set(worker "${CMAKE_CURRENT_BINARY_DIR}/worker.js")
file(CONFIGURE OUTPUT "${worker}" CONTENT "@worker_script@" @ONLY)
add_executable(netsplit_wasm engine.cpp decimal.cpp fmt_library.cpp missing.cpp inline_workers.cpp lab.cpp python_process.cpp
               "${PROJECT_BINARY_DIR}/generated/embedded_files.cpp")
target_link_libraries(netsplit_wasm PRIVATE netsplit_gui_model)
# Recursive readers need more stack than the default of 64 KiB.
target_link_options(netsplit_wasm PRIVATE --no-entry -sSTACK_SIZE=5MB -sMODULARIZE=1 -sEXPORT_NAME=Netsplit -sENVIRONMENT=web,worker,node
  -sALLOW_MEMORY_GROWTH=1 -sMAXIMUM_MEMORY=1GB -sEXPORTED_FUNCTIONS=_malloc,_free
  -sEXPORTED_RUNTIME_METHODS=UTF8ToString,stringToUTF8,lengthBytesUTF8,FS)
set(engine "${PROJECT_BINARY_DIR}/netsplit-engine.js")
set(NETSPLIT_JS_YAML "/usr/share/nodejs/js-yaml/dist/js-yaml.min.js" CACHE FILEPATH "The parser of YAML in a browser")
set(NETSPLIT_JS_YAML_LICENCE "/usr/share/doc/node-js-yaml/copyright" CACHE FILEPATH "Its licence, which goes with each copy")
add_custom_command(OUTPUT "${engine}" DEPENDS netsplit_wasm pack.py "${worker}" VERBATIM
  COMMAND python3 "${CMAKE_CURRENT_SOURCE_DIR}/pack.py" $<TARGET_FILE:netsplit_wasm> "${engine}"
          "${NETSPLIT_JS_YAML_LICENCE}" "${NETSPLIT_JS_YAML}" "${worker}")
add_custom_target(netsplit_engine DEPENDS "${engine}")
