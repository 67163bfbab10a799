# Configures and builds a preset, for ./netsplit. Needs $here, $builds and the other scripts of this folder.

# Compilers run faster if malloc asks for large pages. Other C libraries than glibc 2.35 or newer ignore the variable.
with_large_pages() { GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864} "$@"; }

failed() {  # failed LOG WHAT: the errors or else the end of the log, and the reason when it is the disk.
  # The notes after an error often name its cause. Chains of includes and ninja's own lines would hide them.
  local noise='/^(In file included| +) from /d; /^\[[0-9]+\/[0-9]+\] /d; /^FAILED: /,+1d'
  local limit=(-m 10)
  [[ ! ${CI:-} ]] || limit=()
  grep -A 8 "${limit[@]}" -E '(error|Error):? |undefined reference|multiple definition' <(sed -E "$noise" -- "$1") >&2 || tail -n 40 -- "$1" >&2
  [[ $(df -Pk -- "$builds" | awk 'NR == 2 { print $4 }') -gt 20000 ]] || die "$2 failed: the disk of $builds is full"
  tell "$2 failed; the whole log is in" 'la compilación ha fallado; el registro completo está en' "$1"
  exit 2
}

# first_options PRESET: prints the options for CMake that a new build folder gets, one in each line.
first_options() {
  local runtime
  case $1 in
    web) engine_options ;;
    asan | fuzz | clang-debug)
      runtime=$(readlink -f -- "$(g++ -print-file-name=libstdc++.so)")
      # clang then takes the linker of that g++. conda-forge's does not know the system's folder of libraries.
      printf '%s\n' "-DCMAKE_CXX_FLAGS=\"--gcc-install-dir=$(gcc_folder)\"" \
        "-DCMAKE_EXE_LINKER_FLAGS=\"-Wl,-rpath,${runtime%/*}\" -Wl,-rpath-link,/usr/lib/$HOSTTYPE-linux-gnu" ;;
  esac
}

# is_foreign PRESET: succeeds if the folder was configured for a checkout at another place, or with tools that cannot continue.
is_foreign() {
  local dir=$builds/$1 name value
  local -A cached=()
  [[ -f $dir/CMakeCache.txt ]] || return
  while IFS='=' read -r name value; do cached[${name%:*}]=$value; done < <(
    grep -E '^CMAKE_(HOME_DIRECTORY|COMMAND|CXX_COMPILER|CACHE_M..OR_VERSION):' "$dir/CMakeCache.txt")
  [[ ${cached[CMAKE_HOME_DIRECTORY]-} == "$here" ]] || return 0
  for name in CMAKE_COMMAND CMAKE_CXX_COMPILER; do
    [[ ${cached[$name]-} != /* || -x ${cached[$name]} ]] || return 0
  done
  value=${cached[CMAKE_CACHE_MAJOR_VERSION]-}.${cached[CMAKE_CACHE_MINOR_VERSION]-}
  [[ $value == . ]] || ! is_older "$value" "${least_versions[cmake]}" || return 0
  [[ $1 == web && $(cat -- "$dir/.emscripten" 2>/dev/null) != "$(readlink -f -- "$(command -v em++)")" ]]
}

configure() {  # configure PRESET [-DNAME=VALUE…]: runs CMake in a new build folder, or to change an option.
  local preset=$1 dir=$builds/$1 log=$builds/$1/build.log with=("${@:2}") option
  ! is_foreign "$preset" || find "$dir" -mindepth 1 ! -name .lock ! -name build.log -delete
  [[ -f $dir/build.ninja ]] || rm -f -- "$dir/CMakeCache.txt"
  # The acceptance tests may have configured the build before Catch2 was installed.
  if grep -qs =Catch2_DIR-NOTFOUND "$dir/CMakeCache.txt" && have catch2; then with+=(-UCatch2_DIR); fi
  # Each of these options compiles everything again, so the folder can also begin to use a ccache that was installed later.
  for option in NETSPLIT_WERROR NETSPLIT_PRECOMPILE NETSPLIT_SMALL_UNITS; do
    [[ ! ${!option:-} ]] || grep -qsxF "$option:BOOL=${!option}" "$dir/CMakeCache.txt" || with+=(-UCCACHE "-D$option=${!option}")
  done
  [[ ! -f $dir/build.ninja || ${with[*]} ]] || return 0
  if [[ ! -f $dir/build.ninja ]]; then
    tell 'preparing a first build in' 'preparando la primera compilación en' "$dir"
    mapfile -t -O ${#with[@]} with < <(first_options "$preset")
    [[ $preset != web ]] || readlink -f -- "$(command -v em++)" >"$dir/.emscripten"
  fi
  # By itself, CMake takes c++, which can be older than g++.
  (cd -- "$here" && CXX=${CXX:-g++} cmake --preset "$preset" -B "$dir" "${with[@]}") >"$log" 2>&1 9>&- ||
    failed "$log" "cmake --preset $preset"
}

is_current() {  # is_current PRESET TARGET: was it built after the last change of a source? Other changes are known to ninja only.
  local built=$builds/$1/.built-$2
  [[ $1 =~ ^(release|web)$ && -f $built && ! $(find "$here"/{CMakeLists.txt,CMakePresets.json,sim,gui} -type f ! -name '*.md' -newer "$built" -print -quit) ]]
}

needs_window() { [[ " $* " =~ \ netsplit_(window|gui(_bench|_tests|_window)?)\  ]]; }  # needs_window TARGET…

build() {  # build PRESET [TARGET…]: configures when that was not done here yet, then lets ninja decide.
  local preset=$1 dir=$builds/$1 log=$builds/$1/build.log
  shift
  if ! { mkdir -p -- "$dir" && exec 9>"$dir/.lock" && echo >>"$log"; } 2>/dev/null; then
    [[ $preset == release && -x $dir/netsplit && ! -w $dir ]] && return
    die "cannot write to $dir (full or read-only?). To build elsewhere: NETSPLIT_BUILD_DIR=DIR ./netsplit …"
  fi
  if command -v flock >/dev/null && ! flock -n 9; then
    if [[ $# == 1 ]] && is_current "$preset" "$1"; then exec 9>&-; return 0; fi
    tell "waiting for another ./netsplit that builds $preset" "esperando a que otro ./netsplit termine de compilar $preset"
    flock 9
  fi
  local with=() families=''
  ! needs_window "$@" || grep -qs '^NETSPLIT_GUI:BOOL=ON' "$dir/CMakeCache.txt" || with=(-DNETSPLIT_GUI=ON)
  [[ $command/$preset != test/release ]] || grep -qs '^NETSPLIT_TESTS:BOOL=ON' "$dir/CMakeCache.txt" ||
    with+=(-DNETSPLIT_{TESTS,TESTS_ON_DEMAND,CONFIGURATIONS}"=ON")
  if [[ $preset == release && ${1:-} == netsplit_first ]]; then
    families=$(needed_families "${words[@]}")
    if can_skip_unfinished_build "$families"; then exec 9>&-; return 0; fi
    announce_families "$families"
    [[ $families == "$(configured_families)" ]] || with=("-DNETSPLIT_FIRST_FAMILIES=${families//$'\n'/;}")
  fi
  configure "$preset" "${with[@]}"
  local begun plan='' what
  printf -v begun '%(%s)T' -1
  if [[ ${with[*]} || ($families && $families != "$(built_families)") ]] || ! is_current "$preset" "${1:-}"; then
    plan=$(planned "$dir" "$@")
  fi
  case $preset in
    release) translate what building compilando ;;
    web) translate what 'building the simulator for browsers' 'compilando el simulador para navegadores' ;;
    *) translate what "building $preset" "compilando $preset" ;;
  esac
  [[ $jobs ]] || count_jobs
  # CI wants all errors of a build, and a user wants the first one soon.
  until NINJA_STATUS='[%f/%t] ' with_large_pages cmake --build "$dir" -j "$jobs" ${1:+--target "$@"} ${CI:+-- -k 0} 2>&1 9>&- |
    tee -- "$log" | progress "$what" "$plan"; do
    lacked_memory "$log" || failed "$log" "building $preset"
    use_fewer_jobs
    plan=$(planned "$dir" "$@")
  done
  grep -F ': warning: netsplit: ' -- "$log" >&2 || true  # of a protocol whose runs would differ
  [[ ! $families ]] || printf '%s\n' "$families" >"$dir/.first-families"
  [[ ! ${1:-} ]] || touch -d "@$begun" -- "$dir/.built-$1"
  exec 9>&-
}
