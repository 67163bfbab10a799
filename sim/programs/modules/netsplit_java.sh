#!/bin/sh
# Compiles a Java program together with netsplit's module, and starts it. `java FILE.java` in --program calls `start`.
#
#   netsplit_java.sh start FILE [ARG…]   compiles FILE unless the user's cache has it, and runs it
#   netsplit_java.sh compile JAR FILE
#   netsplit_java.sh run JAR [ARG…]
set -eu
modules=$(dirname -- "$0")
# A run is short, and a batch starts one process for each core.
quick='-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xms32m'

# An older Java would report syntax errors in netsplit's own sources. Java 8 calls itself 1.8.
check_version() {
  version=$(java -version 2>&1 </dev/null) || return 0
  case $version in *' version "'[0-9]*) version=${version#*' version "'} ;; *) return 0 ;; esac
  [ "${version%%[!0-9]*}" -lt 17 ] || return 0
  echo "Java ${version%%\"*} is too old: netsplit needs JDK 17 or later. Install it, and put its java first in PATH." >&2
  exit 2
}

compile() {
  check_version
  # shellcheck disable=SC2086
  java $quick "$modules/NetsplitCompiler.java" "$1" "$modules/Netsplit.java" "$2" </dev/null
}

run() {
  # shellcheck disable=SC2086
  exec java $quick -jar "$@"
}

sums() { while IFS= read -r source; do cksum "$source"; done <"$1.sources"; }

start() {
  file=$1
  shift
  cache=${XDG_CACHE_HOME:-${HOME:-}/.cache}/netsplit/java
  if ! mkdir -p -- "$cache" 2>/dev/null || ! [ -w "$cache" ]; then cache=$(mktemp -d); fi
  jar=$cache/$(printf '%s\n' "$PWD" "$file" "$modules" | cksum | tr ' ' -).jar
  if ! [ -f "$jar" ] || ! [ -f "$jar.sums" ] || [ "$(sums "$jar" 2>&1)" != "$(cat -- "$jar.sums")" ]; then
    find "$cache" -type f -mtime +7 -exec rm -f -- {} +
    compile "$jar" "$file"
    sums "$jar" >"$jar.$$" && mv -f -- "$jar.$$" "$jar.sums"
  fi
  run "$jar" "$@"
}

# Without /proc, as in the sandbox of `grade`, the launcher cannot find its library by itself.
if ! [ -e /proc/self ] && home=$(command -v java); then
  LD_LIBRARY_PATH=$(dirname -- "$(readlink -f -- "$home")")/../lib
  export LD_LIBRARY_PATH
fi
case $1 in
  start | compile | run) "$@" ;;
  *) exit 2 ;;
esac
