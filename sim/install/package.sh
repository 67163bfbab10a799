# `./netsplit package`. Needs $here, $builds, need, configure, build, command_line.sh and conda.sh.

package_for_debian() {
  [[ ! $conda_prefix ]] || refuse "Debian packages need Debian's libraries. Leave the conda environment, or add --portable." \
    'los paquetes Debian necesitan las bibliotecas de Debian. Salga del entorno de conda o añada --portable.'
  need "${to_build_window[@]}" dpkg-dev file
  build_web netsplit_engine
  # A packager may have configured a build with other options.
  local preset=release folder=$builds/package
  [[ ! -f $folder/CMakeCache.txt ]] || preset=package
  build $preset all netsplit_gui
  mkdir -p -- "$folder"
  rm -f -- "$folder"/*.deb  # an earlier version's
  cpack --config "$builds/$preset/CPackConfig.cmake" -B "$folder" >"$folder/cpack.log" 2>&1 || failed "$folder/cpack.log" cpack
  ls -- "$folder"/*.deb
}

# Builds the preset `portable` with counters, and runs typical work on it. Its next build uses these counts.
record_profile() {
  local dir=$builds/portable
  mkdir -p -- "$dir"
  configure portable -DNETSPLIT_PROFILE=generate
  build portable netsplit
  find "$dir" -name '*.gcda' -delete
  tell 'running the shipped scenarios for a profile' 'ejecutando los escenarios incluidos para obtener un perfil'
  # A child process writes no counts, so each run gets a process of its own.
  { find "$here/scenarios" -name '*.json' -print0 | xargs -0 -n 1 -P "$jobs" "$dir/netsplit" run -q &&
    "$dir/netsplit" run -q "$here/tests/bench/peers/push.json" --set /nodes/n/count=50000 --set /length=40s
  } >"$dir/profile.log" 2>&1 || failed "$dir/profile.log" 'recording the profile'
  configure portable -DNETSPLIT_PROFILE=use
}

package_portable() {  # package_portable [ENGINE]
  local engine=${1:-$NETSPLIT_ENGINE}
  if [[ ! $conda_prefix ]]; then
    tell 'the portable archive needs the compiler for glibc 2.28 from sim/install/environment.yml.' \
      'el paquete portable necesita el compilador para glibc 2.28 de sim/install/environment.yml.'
    suggest_conda
  fi
  need "${to_build[@]}" python3 patchelf
  if (($#)); then
    [[ -f $1 ]] && grep -q '^const netsplitEngine = ' -- "$1" ||
      refuse '--engine needs the path of a built netsplit-engine.js.' '--engine necesita la ruta de un netsplit-engine.js compilado.'
  else
    build_web netsplit_engine
  fi
  record_profile
  build portable netsplit netsplit_page netsplit_pages netsplit_news netsplit_changelog
  python3 "$here/sim/install/portable.py" "$builds/portable" "$conda_prefix" "$engine" "$system_builds/package"
}

make_package() {  # make_package WORD…
  local is_portable='' engine=()
  while (($#)); do
    case $1 in
      --portable) is_portable=yes ;;
      --engine) engine=("${2:-}"); shift ;;
      --engine=*) engine=("${1#*=}") ;;
      *) refuse "package has no argument \"$1\". Use --portable or --engine FILE." \
        "package no admite el argumento \"$1\". Use --portable o --engine ARCHIVO." ;;
    esac
    shift
  done
  [[ $is_portable || ${#engine[@]} == 0 ]] || refuse '--engine needs --portable.' '--engine necesita --portable.'
  if [[ $is_portable ]]; then package_portable "${engine[@]}"; else package_for_debian; fi
}
