#!/usr/bin/env bash
# Checks with clang++ that the largest units of the programs compile. It generates no code.
# Usage: large_units.sh FOLDER [COMPILER FLAG]
set -euo pipefail
build=$1 compiler=${2:-clang++} flag=${3:-}
sources=$(dirname -- "$(readlink -f -- "$0")")/../..
mkdir -p -- "$build"

# Precompiled headers would hide a missing #include.
rm -f -- "$build/CMakeCache.txt"
cmake -S "$sources" -B "$build" --preset clang -DCMAKE_CXX_COMPILER="$compiler" -DNETSPLIT_GUI=ON -DNETSPLIT_PRECOMPILE=OFF \
  -DNETSPLIT_WARNINGS=OFF >"$build/build.log" 2>&1 || { cat -- "$build/build.log"; exit 1; }
cd -- "$build"
ninja -t commands netsplit netsplit_page netsplit_gui | sed -n "s/ -MD .* -c / ${flag:+$flag }-fsyntax-only -Qunused-arguments -c /p" | grep -E '/Unity/| -c .*/(sim|gui/web/program)/[a-z_/]*[.]cpp' >units
xargs -a units -P "$(nproc)" -d '\n' -n 1 sh -c
echo "$(wc -l <units) units compile with $("$compiler" --version | head -n 1) $flag"
