#!/usr/bin/env bash
# Checks that the benchmarks compile. It generates no code, which would take four times as long. Usage: compiles.sh BUILD
set -euo pipefail
cd -- "$1"
mapfile -t units < <(ninja -t commands netsplit_bench netsplit_gui_bench | sed -n '/_bench\.dir\//s/ -MD .* -c / -fsyntax-only /p')
((${#units[@]} >= 2))
for unit in "${units[@]}"; do sh -c "$unit"; done
echo "${#units[@]} passed, 0 failed"
