# The oldest tools that ./netsplit accepts. Needs command_line.sh, conda.sh and packages.sh.

is_older() { [[ $1 && $(printf '%s\n' "$1" "$2" | sort -V | head -n 1) != "$2" ]]; }  # is_older VERSION LEAST

# check_version NAME LEAST COMMAND…: exits with 2 if the command prints an older version. A missing tool passes.
check_version() {
  local version=''
  [[ ! $("${@:3}" 2>/dev/null </dev/null) =~ [0-9]+(\.[0-9]+)* ]] || version=${BASH_REMATCH[0]}
  is_older "$version" "$2" || return 0
  tell "$1 $2 or newer is needed, but this is version $version. Put a newer one first in PATH." \
    "hace falta $1 $2 o posterior, pero esta es la versión $version. Ponga una más reciente al principio de PATH."
  suggest_conda
}

check_versions() {  # check_versions PACKAGE…
  # CMake checks a compiler that CXX names, because it need not be g++.
  [[ " $* " != *' g++ '* || ${CXX:-} ]] || check_version g++ 16 g++ -dumpversion
  [[ " $* " != *' cmake '* ]] || check_version CMake 4.4 cmake --version
  [[ ! " $* " =~ \ (nodejs|npm)\  ]] || check_version Node.js 26 node --version
}
