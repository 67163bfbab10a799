# The oldest tools that ./netsplit accepts. Needs command_line.sh, conda.sh and packages.sh.

is_older() { [[ $1 && $(printf '%s\n' "$1" "$2" | sort -V | head -n 1) != "$2" ]]; }  # is_older VERSION LEAST

installed_version() {  # installed_version PACKAGE: prints nothing for a missing tool.
  case $1 in
    g++) g++ -dumpversion ;;
    cmake) cmake --version ;;
    nodejs) node --version ;;
  esac
}

# offered_version PACKAGE: prints the version that apt-get would install, without its epoch. Prints nothing for an installed tool.
offered_version() { have "$1" || LC_ALL=C apt-cache policy "$1" | sed -n 's/^ *Candidate: \([0-9]*:\)\?//p'; }

# check_version installed|offered PACKAGE NAME LEAST: exits with 2 if that version is older.
check_version() {
  local version='' found=('this is' 'esta es')
  [[ ! $("$1_version" "$2" 2>/dev/null </dev/null) =~ [0-9]+(\.[0-9]+)* ]] || version=${BASH_REMATCH[0]}
  is_older "$version" "$4" || return 0
  [[ $1 == installed ]] || found=('apt-get has' 'apt-get ofrece')
  tell "$3 $4 or newer is needed, but ${found[0]} version $version. Put a newer one first in PATH." \
    "hace falta $3 $4 o posterior, pero ${found[1]} la versión $version. Ponga una más reciente al principio de PATH."
  suggest_conda
}

check_versions() {  # check_versions installed|offered PACKAGE…
  # CMake checks a compiler that CXX names, because it need not be g++.
  [[ " $* " != *' g++ '* || ${CXX:-} ]] || check_version "$1" g++ g++ 16
  [[ " $* " != *' cmake '* ]] || check_version "$1" cmake CMake 4.4
  [[ ! " $* " =~ \ (nodejs|npm)\  ]] || check_version "$1" nodejs Node.js 26
}
