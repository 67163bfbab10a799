# Which protocols and strategies a program has is written down by its build: a function of each, in the order of their
# names. No self-registering statics, because a linker drops them from a static library.

# write_registry(FILE protocol… [OWN protocol…] [LEFT_OUT name…]): make_registry() of these protocols, named as their folders are. A program
# that has only a part of the protocols knows the names of those that are left out.
# If the variable FOLDER_protocol_name has a protocol's name, the registry describes that protocol only at its first use.
function(write_registry file)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "OWN;LEFT_OUT")
  set(declarations "")
  set(additions "")
  foreach(name IN LISTS arg_LEFT_OUT)
    string(APPEND additions "  registry.leave_out(\"${name}\");\n")
  endforeach()
  foreach(protocol IN LISTS arg_UNPARSED_ARGUMENTS)
    string(APPEND declarations "ProtocolInfo ${protocol}();\n")
    if(DEFINED ${protocol}_protocol_name)
      string(APPEND additions "  registry.add_lazily(\"${${protocol}_protocol_name}\", protocols::${protocol});\n")
    else()
      string(APPEND additions "  registry.add(protocols::${protocol}());\n")
    endif()
  endforeach()
  foreach(protocol IN LISTS arg_OWN)
    string(APPEND declarations "ProtocolInfo ${protocol}();\n")
    string(APPEND additions "  registry.add_own(protocols::${protocol}());\n")
  endforeach()
  file(CONFIGURE OUTPUT "${file}" @ONLY CONTENT [[
#include "sim/node/registry.hpp"

namespace netsplit::protocols {
@declarations@}  // namespace netsplit::protocols

namespace netsplit {
Registry make_registry() {
  Registry registry;
@additions@  return registry;
}
}  // namespace netsplit
]])
endfunction()

# write_home(FILE FOLDER): where the scenarios that came with netsplit are, for a program that is built by its user.
function(write_home file folder)
  file(CONFIGURE OUTPUT "${file}" @ONLY CONTENT [[
#include "sim/scenario/shipped.hpp"

namespace netsplit {
std::string_view scenarios_of_the_build() { return R"path(@folder@)path"; }
}  // namespace netsplit
]])
endfunction()

# write_strategies(FILE header…): make_strategies() of the structs that these headers hold: keep_oldest.hpp has KeepOldest.
function(write_strategies file)
  set(includes "")
  set(strategies "")
  foreach(header IN LISTS ARGN)
    get_filename_component(words "${header}" NAME_WE)
    string(REPLACE "_" ";" words "${words}")
    set(type "")
    foreach(word IN LISTS words)
      string(SUBSTRING "${word}" 0 1 first)
      string(SUBSTRING "${word}" 1 -1 rest)
      string(TOUPPER "${first}" first)
      string(APPEND type "${first}${rest}")
    endforeach()
    string(APPEND includes "#include \"${header}\"\n")
    list(APPEND strategies "${type}{}")
  endforeach()
  list(JOIN strategies ", " strategies)
  file(CONFIGURE OUTPUT "${file}" @ONLY CONTENT [[
#include "sim/protocols/split_brain/any_strategy.hpp"
@includes@
namespace netsplit {
std::vector<AnyStrategy> make_strategies() { return {@strategies@}; }
}  // namespace netsplit
]])
endfunction()
