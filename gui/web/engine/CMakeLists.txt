# The simulator of live pages: WebAssembly with the JavaScript that starts it, in one script.
add_executable(netsplit_wasm engine.cpp fmt_library.cpp missing.cpp inline_workers.cpp lab.cpp python_process.cpp
               "${PROJECT_BINARY_DIR}/generated/embedded_files.cpp")
target_link_libraries(netsplit_wasm PRIVATE netsplit_gui_model)
# The stack is as large with every emscripten: the default was 5 MB and is 64 KiB since 3.1.27, which knows both names
# of the option (https://github.com/emscripten-core/emscripten/pull/18191).
target_link_options(netsplit_wasm PRIVATE --no-entry -sTOTAL_STACK=5MB -sMODULARIZE=1 -sEXPORT_NAME=Netsplit -sENVIRONMENT=web,worker,node
  -sALLOW_MEMORY_GROWTH=1 -sMAXIMUM_MEMORY=1GB -sEXPORTED_FUNCTIONS=_malloc,_free
  -sEXPORTED_RUNTIME_METHODS=UTF8ToString,stringToUTF8,lengthBytesUTF8,FS)
set(engine "${PROJECT_BINARY_DIR}/netsplit-engine.js")
set(NETSPLIT_JS_YAML "/usr/share/nodejs/js-yaml/dist/js-yaml.min.js" CACHE FILEPATH "The parser of YAML in a browser")
set(NETSPLIT_JS_YAML_LICENCE "/usr/share/doc/node-js-yaml/copyright" CACHE FILEPATH "Its licence, which goes with each copy")
set(here "${CMAKE_CURRENT_SOURCE_DIR}")
add_custom_command(OUTPUT "${engine}" DEPENDS netsplit_wasm pack.py unpack.js streams.js yaml_events.js python.js worker.js VERBATIM
  COMMAND python3 "${here}/pack.py" $<TARGET_FILE:netsplit_wasm> "${engine}"
          "${NETSPLIT_JS_YAML_LICENCE}" "${NETSPLIT_JS_YAML}" "${here}/unpack.js" "${here}/streams.js"
          "${here}/yaml_events.js" "${here}/python.js" "${here}/worker.js")
add_custom_target(netsplit_engine DEPENDS "${engine}")
