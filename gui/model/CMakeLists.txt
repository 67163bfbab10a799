# What the window and the pages show, without Qt. The ordinary tests link this library. gui/web adds its objects to it.

# add_gui_part(NAME [RARELY_RUNS] SOURCES source… [MOST N]): compiles the sources as the part gui_NAME of the library
# netsplit_gui_model. Code that runs once for each click gets little optimisation. MOST is that of unity().
function(add_gui_part name)
  cmake_parse_arguments(arg RARELY_RUNS MOST SOURCES ${ARGN})
  set(part netsplit_gui_${name})
  keep_engine_sources(arg_SOURCES)
  add_library(${part} OBJECT ${arg_SOURCES})
  target_link_libraries(${part} PRIVATE netsplit_flags fmt::fmt Boost::headers)
  if(arg_RARELY_RUNS OR EMSCRIPTEN)
    target_compile_options(${part} PRIVATE ${least_optimised})
    use_precompiled(simulation ${part})
  endif()
  require_every_case(${part})
  unity(${name} ${arg_SOURCES} MOST ${arg_MOST})
  use_units(${part})
  target_sources(netsplit_gui_model PRIVATE $<TARGET_OBJECTS:${part}>)
endfunction()

add_library(netsplit_gui_model STATIC)
set_target_properties(netsplit_gui_model PROPERTIES LINKER_LANGUAGE CXX)
target_link_libraries(netsplit_gui_model PUBLIC netsplit_lib)

file(GLOB_RECURSE drawing_sources CONFIGURE_DEPENDS "*.cpp")
file(GLOB_RECURSE form_sources "builder/*.cpp" "catalogue/*.cpp" "edit/*.cpp" "inspector/*.cpp")
list(SORT form_sources)
list(REMOVE_ITEM drawing_sources ${form_sources})
add_gui_part(drawing SOURCES ${drawing_sources} MOST 40)
add_gui_part(forms RARELY_RUNS SOURCES ${form_sources})
