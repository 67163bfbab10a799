# Writes OUTPUT, a .cpp that names the commit of SOURCE: asked of git, else what `git archive` wrote into the sources.
# Run by the build whenever the checkout moves to another commit, or a source changes.
execute_process(COMMAND git -C "${SOURCE}" rev-parse --show-toplevel OUTPUT_VARIABLE top ERROR_QUIET OUTPUT_STRIP_TRAILING_WHITESPACE)
execute_process(COMMAND git -C "${SOURCE}" rev-parse --short=10 HEAD OUTPUT_VARIABLE commit ERROR_QUIET OUTPUT_STRIP_TRAILING_WHITESPACE)
# A copy of the sources within somebody else's repository is not of that repository's commit.
if(NOT top STREQUAL SOURCE)
  file(STRINGS "${SOURCE}/sim/cmake/archived_commit.txt" commit LIMIT_COUNT 1)
endif()
if(NOT commit MATCHES "^[0-9a-f]+$")
  set(commit "")
elseif(top STREQUAL SOURCE)
  set(git git --no-optional-locks -C "${SOURCE}" -c core.quotePath=false)
  execute_process(COMMAND ${git} diff --no-ext-diff --no-color HEAD -- sim gui CMakeLists.txt ":!*.md" OUTPUT_VARIABLE changes ERROR_QUIET)
  execute_process(COMMAND ${git} ls-files --others --exclude-standard -- "sim/*.?pp" "gui/*.?pp" OUTPUT_VARIABLE added ERROR_QUIET)
  string(REGEX MATCHALL "[^\n]+" added "${added}")
  foreach(name IN LISTS added)
    if(EXISTS "${SOURCE}/${name}")
      file(SHA256 "${SOURCE}/${name}" hash)
      string(APPEND changes "${name} ${hash}")
    endif()
  endforeach()
  if(NOT changes STREQUAL "")
    string(SHA256 hash "${changes}")
    string(SUBSTRING "${hash}" 0 6 hash)
    string(APPEND commit "-modified-${hash}")
  endif()
endif()
file(WRITE "${OUTPUT}" "#include \"sim/run/version.hpp\"\n
namespace netsplit {
std::string_view commit() { return \"${commit}\"; }
}  // namespace netsplit\n")
