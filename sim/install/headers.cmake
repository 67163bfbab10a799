# Sets installed_headers: the headers that the manual names, and all that they include. Paths are relative to sim/.

set(named_headers
  # For protocols and strategies: docs/extending/api.md and strategy.md.
  base/*.hpp node/*.hpp protocols/services/*.hpp protocols/crdt/*.hpp protocols/resilience/*.hpp protocols/partitioner/*.hpp
  protocols/split_brain/strategy.hpp protocols/split_brain/view.hpp check/history_kind.hpp
  # The library: docs/extending/library.md.
  causes/why.hpp explain/explainer.hpp explain/why_text.hpp programs/load.hpp report/report.hpp report/report_json.hpp
  report/report_text.hpp run/library.hpp run/session.hpp run/simulation.hpp story/inspect.hpp trace/record.hpp
  # The sources that netsplit_program() and `new` write include these.
  protocols/split_brain/any_strategy.hpp protocols/split_brain/strategies/*.hpp run/version.hpp scenario/shipped.hpp)

block(PROPAGATE installed_headers)
  list(TRANSFORM named_headers PREPEND "${PROJECT_SOURCE_DIR}/sim/")
  file(GLOB unread CONFIGURE_DEPENDS RELATIVE "${PROJECT_SOURCE_DIR}/sim" ${named_headers})
  list(APPEND unread ../tests/support/handler_bench.hpp)
  set(installed_headers "")
  while(unread)
    list(POP_BACK unread header)
    if(NOT header IN_LIST installed_headers)
      list(APPEND installed_headers "${header}")
      file(STRINGS "${PROJECT_SOURCE_DIR}/sim/${header}" includes REGEX "^#include \"sim/")
      list(TRANSFORM includes REPLACE "^#include \"sim/([^\"]*)\".*" "\\1")
      list(APPEND unread ${includes})
    endif()
  endwhile()
  list(FILTER installed_headers EXCLUDE REGEX "^\\.\\./")
endblock()
