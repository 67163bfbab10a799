# The graphical front ends. model/ computes what they show. web/ shows it in a browser, and window/ with Qt.

add_subdirectory(model)
add_subdirectory(web)
if(NETSPLIT_GUI AND NOT EMSCRIPTEN)
  add_subdirectory(window)
endif()
