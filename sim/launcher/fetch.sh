# Fetches a tool from conda-forge, for tools.sh. Each tool gets its own environment, so that the compiler finds none of the
# libraries that the others bring. Only the tool's own commands go into bin/, so that nothing else hides the system's programs.

least_binaryen=121

package_manager() {  # Prints the path of micromamba, mamba or conda. Their installers may only define a shell function.
  local name
  for name in micromamba mamba conda "${MAMBA_EXE:-}" "${CONDA_EXE:-}"; do type -P -- "$name" && return; done
}

# create_environment NAME PACKAGE: this and the next functions read $manager and $folder of fetch_tool.
create_environment() { "$manager" create -q -y -p "$folder/$1" --override-channels -c conda-forge "$2"; }

offer_commands() {  # offer_commands NAME…
  local name
  for name; do ln -s -- "../conda/bin/$name" "$folder/unfinished/$name" || return; done
}

# The compiler uses the system's headers and libraries, and its own libstdc++.
fetch_compiler() {
  local machine name libraries
  machine=$(uname -m)
  libraries=/usr/lib/$machine-linux-gnu
  create_environment conda "gxx_impl_linux-${machine/x86_64/64}=$least" || return
  # conda's specs would make each program search all libraries of the environment.
  rm -f -- "$folder"/conda/lib/gcc/*/*/specs
  mkdir -- "$folder/runtime" && ln -s -t "$folder/runtime" -- ../conda/lib/{libstdc++.so.6,libgcc_s.so.1} || return
  for name in gcc cc g++ c++; do
    cat >"$folder/unfinished/$name" <<END && chmod +x -- "$folder/unfinished/$name" || return
#!/bin/sh
folder='${folder//\'/\'\\\'\'}'
# A program that searches relative to its own place is meant to be moved, so it gets no path of this machine.
case "\$*" in *'\$ORIGIN'*) ;; *) set -- -Xlinker "-rpath=\$folder/runtime" "\$@" ;; esac
exec "\$folder/conda/bin/$machine-conda-linux-gnu-$name" --sysroot=/ -idirafter /usr/include/$machine-linux-gnu -B $libraries \\
  -Xlinker "-rpath-link=\$folder/runtime:/usr/local/lib:$libraries:/usr/lib64" "\$@"
END
  done
}

fetch_emscripten() {
  local settings
  # The package pins binaryen 117, which lacks options that emscripten passes.
  create_environment conda emscripten=4.0.9 && create_environment binaryen "binaryen=$least_binaryen" || return
  settings=("$folder"/conda/lib/emscripten-*/.emscripten)
  sed -i "s|^BINARYEN_ROOT = .*|BINARYEN_ROOT = os.path.join(LLVM_ROOT, '../../binaryen')|" "${settings[0]}" &&
    offer_commands em++ emcc em-config
}

fetch_tool() {  # fetch_tool TOOL MANAGER: a failure exits with 2. Call it in a subshell, which holds the lock.
  local manager=$2 title least folder download_mb disk_mb log
  describe_tool "$1"
  { mkdir -p -- "$tools_home" && exec 8>"$folder.lock"; } 2>/dev/null ||
    refuse 'cannot write to the folder for tools. XDG_CACHE_HOME=DIR chooses another place than' \
      'no se puede escribir en la carpeta de las herramientas. Con XDG_CACHE_HOME=DIR se usa otro lugar en vez de' "$tools_home"
  if command -v flock >/dev/null && ! flock -n 8; then
    tell "waiting for another ./netsplit that fetches $title" "esperando a que otro ./netsplit termine de descargar $title"
    flock 8
  fi
  [[ ! -d $folder/bin ]] || return 0
  tell "fetching $(list_tools "$1") from conda-forge with ${manager##*/}: about $download_mb MB to download, and $disk_mb MB in" \
    "descargando $(list_tools "$1") de conda-forge con ${manager##*/}: unos $download_mb MB de descarga, que ocuparán $disk_mb MB en" "$folder"
  log=$folder.log
  {
    rm -rf -- "$folder" && mkdir -p -- "$folder/unfinished" && case $1 in
      g++) fetch_compiler ;;
      cmake) create_environment conda "cmake=$least" && offer_commands cmake ctest cpack ;;
      nodejs) create_environment conda "nodejs=$least" && offer_commands node npm npx ;;
      emscripten) fetch_emscripten ;;
    esac && mv -- "$folder/unfinished" "$folder/bin"
  } >"$log" 2>&1 </dev/null 8>&- || {
    tail -n 20 -- "$log" >&2
    refuse "${manager##*/} could not fetch $title. The next call tries again. The whole log is in" \
      "${manager##*/} no ha podido descargar $title. La próxima vez se intentará de nuevo. El registro completo está en" "$log"
  }
}
