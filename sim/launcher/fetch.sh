# Fetches a tool from conda-forge, for tools.sh. Each tool gets its own environment, so that the compiler finds none of the
# libraries that the others bring. Only the tool's own commands go into bin/, so that nothing else hides the system's programs.

least_binaryen=121

package_manager() {  # Prints the path of micromamba, mamba or conda. Their installers may only define a shell function.
  local name
  for name in micromamba mamba conda "${MAMBA_EXE:-}" "${CONDA_EXE:-}"; do type -P -- "$name" && return; done
}

# create_environment NAME PACKAGE: this and the next functions read $manager and $folder.
create_environment() { "$manager" create -y -p "$folder/$1" --override-channels -c conda-forge "$2"; }

offer_commands() {  # offer_commands NAME…
  local name
  for name; do ln -s -- "../conda/bin/$name" "$folder/unfinished/$name" || return; done
}

fetch_compiler() {
  local name
  create_environment conda "gxx_impl_linux-${HOSTTYPE/x86_64/64}=${least_versions[g++]}" || return
  # conda's specs would make each program search all libraries of the environment.
  rm -f -- "$folder"/conda/lib/gcc/*/*/specs
  mkdir -- "$folder/runtime" && ln -s -t "$folder/runtime" -- ../conda/lib/{libstdc++.so.6,libgcc_s.so.1} || return
  for name in gcc cc g++ c++; do install -- "$here/sim/launcher/compiler_wrapper.sh" "$folder/unfinished/$name" || return; done
}

fetch_emscripten() {
  local settings
  # The package pins binaryen 117, which lacks options that emscripten passes.
  create_environment conda emscripten=4.0.9 && create_environment binaryen "binaryen=$least_binaryen" || return
  settings=("$folder"/conda/lib/emscripten-*/.emscripten)
  sed -i "s|^BINARYEN_ROOT = .*|BINARYEN_ROOT = os.path.join(LLVM_ROOT, '../../binaryen')|" "${settings[0]}" &&
    offer_commands em++ emcc em-config
}

fetch_tool() {  # fetch_tool TOOL: a failure exits with 2.
  local title=${tool_titles[$1]} folder log
  folder=$(tool_folder "$1")
  [[ ! -d $folder/bin ]] || return 0
  tell "this command needs $(list_tools "$1"). Fetching it from conda-forge with ${manager##*/}: about ${download_mb[$1]} MB to download, and ${disk_mb[$1]} MB in" \
    "este comando necesita $(list_tools "$1"). Se descargará de conda-forge con ${manager##*/}: unos ${download_mb[$1]} MB, que ocuparán ${disk_mb[$1]} MB en" "$folder"
  log=$folder.log
  {
    rm -rf -- "$folder" && mkdir -p -- "$folder/unfinished" && case $1 in
      g++) fetch_compiler ;;
      cmake) create_environment conda "cmake=${least_versions[cmake]}" && offer_commands cmake ctest cpack ;;
      nodejs) create_environment conda "nodejs=${least_versions[nodejs]}" && offer_commands node npm npx ;;
      emscripten) fetch_emscripten ;;
    esac && mv -- "$folder/unfinished" "$folder/bin"
  } >"$log" 2>&1 </dev/null 8>&- || {
    tail -n 20 -- "$log" >&2
    refuse "${manager##*/} could not fetch $title. Check your connection or proxy, and repeat your command. The whole log is in" \
      "${manager##*/} no ha podido descargar $title. Compruebe la conexión o el proxy y repita el comando. El registro completo está en" "$log"
  }
  rm -f -- "$log"
}

fetch_tools() (  # fetch_tools MANAGER TOOL…
  manager=$1
  { mkdir -p -- "$tools_home" && exec 8>"$tools_home/.lock"; } 2>/dev/null ||
    refuse "cannot write to $tools_home. Set XDG_CACHE_HOME to another folder." \
      "no se puede escribir en $tools_home. Indique otra carpeta en XDG_CACHE_HOME."
  if command -v flock >/dev/null && ! flock -n 8; then
    tell 'waiting for another ./netsplit that fetches tools' 'esperando a que otro ./netsplit termine de descargar herramientas'
    flock 8
  fi
  # A package manager catches Ctrl-C, and would seem to have failed.
  trap 'exit 130' INT
  # The downloads stay only until all tools are complete, so that they take no space in the manager's own cache.
  export CONDA_PKGS_DIRS=$tools_home/downloads
  for tool in "${@:2}"; do fetch_tool "$tool"; done
  rm -rf -- "$CONDA_PKGS_DIRS"
)
