# Finds the tools that distributions have only in older versions, for ./netsplit: g++, CMake, Node.js and emscripten. A tool
# comes from PATH, or else from conda-forge. Needs command_line.sh, conda.sh and fetch.sh.

tools=(g++ cmake nodejs emscripten)
declare -A tool_titles=([g++]=g++ [cmake]=CMake [nodejs]=Node.js [emscripten]=emscripten)
declare -A least_versions=([g++]=16 [cmake]=4.4 [nodejs]=26 [emscripten]=4)
declare -A download_mb=([g++]=200 [cmake]=60 [nodejs]=50 [emscripten]=480)
declare -A disk_mb=([g++]=1000 [cmake]=250 [nodejs]=250 [emscripten]=2100)
cache_home=${HOME:-$builds}/.cache/netsplit
[[ ${XDG_CACHE_HOME:-} != /* ]] || cache_home=$XDG_CACHE_HOME/netsplit  # The XDG specification ignores a relative path.
# All clones of a user share the fetched tools. A tool is complete if, and only if, its folder has bin/.
tools_home=$cache_home/tools
fetched_path=''  # The folders that use_fetched_tools has put into PATH, each followed by a colon.

is_tool() { [[ " ${tools[*]} " == *" $1 "* ]]; }

package_named() {  # package_named WORD: prints the name that `need` has for a tool, or else the word.
  case ${1,,} in
    g++ | gcc) echo g++ ;;
    cmake) echo cmake ;;
    nodejs | node.js | node | npm) echo nodejs ;;
    emscripten | em++ | emcc) echo emscripten ;;
    *) echo "$1" ;;
  esac
}

tool_folder() { echo "$tools_home/$1-${least_versions[$1]}"; }  # tool_folder TOOL

is_older() { [[ $(printf '%s\n' "$1" "$2" | sort -V | head -n 1) != "$2" ]]; }  # is_older VERSION LEAST

first_version() { [[ $("$@" 2>/dev/null </dev/null) =~ [0-9]+(\.[0-9]+)* ]] && echo "${BASH_REMATCH[0]}"; }  # first_version COMMAND…

version_of() {  # version_of TOOL: prints nothing if PATH lacks the tool, or a part that netsplit needs.
  case $1 in
    g++) first_version g++ -dumpversion ;;
    cmake) first_version cmake --version ;;
    nodejs) command -v npm >/dev/null && first_version node --version ;;
    emscripten)
      local version binaryen
      version=$(first_version em++ -dumpversion) || return
      # conda-forge's package of emscripten 4 brings a binaryen that cannot link its output.
      binaryen=$(first_version "$(em-config BINARYEN_ROOT 2>/dev/null)/bin/wasm-opt" --version)
      ! is_older "$version" "${least_versions[emscripten]}" && is_older "$binaryen" "$least_binaryen" || echo "$version" ;;
  esac
}

has_tool() {  # has_tool TOOL: succeeds if PATH has a version that is new enough.
  # check_named_compiler checks the compiler that CXX names.
  [[ $1 != g++ || ! ${CXX:-} ]] || return 0
  ! is_older "$(version_of "$1")" "${least_versions[$1]}"
}

use_fetched_tools() {  # Puts each fetched tool first in PATH, unless PATH has a version that is new enough.
  local tool folder
  for tool in "${tools[@]}"; do
    folder=$(tool_folder "$tool")
    # The libraries of a conda environment need its own compiler.
    [[ -d $folder/bin && ! ($tool == g++ && $conda_prefix) ]] && ! has_tool "$tool" || continue
    PATH=$folder/bin:$PATH fetched_path=$folder/bin:$fetched_path
  done
}

list_tools() {  # list_tools TOOL…: prints "g++ 16 (installed: 12), CMake 4.4".
  local tool version found list=''
  translate found installed 'versión instalada'
  for tool; do
    version=$(version_of "$tool")
    list+=${list:+, }"${tool_titles[$tool]} ${least_versions[$tool]}${version:+ ($found: $version)}"
  done
  echo "$list"
}

# explain_missing_tools TOOL…: prints the shortest way to the tools, for a system without a package manager for conda-forge.
explain_missing_tools() {
  local list
  list=$(list_tools "$@")
  tell "this command needs $list. With micromamba, ./netsplit fetches its tools without root (docs/install.md). Install micromamba, and repeat your command in a new terminal:" \
    "este comando necesita $list. Con micromamba, ./netsplit descarga sus herramientas sin necesidad de root (docs/install.md). Instale micromamba y repita el comando en un terminal nuevo:"
  echo '  "$SHELL" <(curl -L micro.mamba.pm/install.sh)' >&2
}

refuse_to_install() {  # refuse_to_install LIST
  refuse "missing: $1 (NETSPLIT_NO_APT is set: nothing was installed)" \
    "hay que instalar: $1 (NETSPLIT_NO_APT está definida: no se ha instalado nada)"
}

check_named_compiler() {  # Exits with 2 if the compiler in CXX does not start, or is an old g++.
  local banner version
  banner=$(compiler --version 2>/dev/null </dev/null) ||
    refuse "CXX is \"$CXX\", which does not start. Install that compiler, or unset CXX." \
      "CXX vale \"$CXX\", que no se puede ejecutar. Instale ese compilador o borre la variable CXX."
  version=$(first_version compiler -dumpversion)
  [[ $banner == *clang* ]] || ! is_older "$version" "${least_versions[g++]}" ||
    refuse "CXX is \"$CXX\", which is g++ $version. Unset CXX, and ./netsplit finds or fetches g++ ${least_versions[g++]}." \
      "CXX vale \"$CXX\", que es g++ $version. Borre la variable CXX para que ./netsplit busque o descargue g++ ${least_versions[g++]}."
}

need_tools() {  # need_tools TOOL…: fetches those that are missing or too old, or says how to get them and exits with 2.
  local tool manager missing=()
  [[ ! ${CXX:-} || " $* " != *' g++ '* ]] || check_named_compiler
  for tool; do has_tool "$tool" || missing+=("$tool"); done
  ((${#missing[@]})) || return 0
  if [[ $conda_prefix && " ${missing[*]} " == *' g++ '* ]]; then
    tell 'this conda environment needs' 'este entorno de conda necesita' "$(list_tools g++)"
    suggest_conda
  fi
  [[ ${NETSPLIT_NO_APT:-0} == 0 ]] || refuse_to_install "$(list_tools "${missing[@]}")"
  manager=$(package_manager) || { explain_missing_tools "${missing[@]}"; exit 2; }
  fetch_tools "$manager" "${missing[@]}" || exit
  use_fetched_tools
  for tool in "${missing[@]}"; do
    has_tool "$tool" || refuse "the fetched ${tool_titles[$tool]} does not start. To fetch it again, delete" \
      "el ${tool_titles[$tool]} descargado no arranca. Para descargarlo de nuevo, borre" "$(tool_folder "$tool")"
  done
}

# Prints the folder that makes clang use the C++ library of g++. By itself, clang takes the system's older one.
gcc_folder() { dirname -- "$(g++ -print-libgcc-file-name)"; }
