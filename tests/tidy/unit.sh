#!/usr/bin/env bash
# Runs clang-tidy over a unit of together.awk. Usage: unit.sh FOLDER [OPTION…]
# Sources that are right alone may clash in a unit. So each half of a unit that fails is looked at for itself, and only
# what a single source is blamed for counts.
set -uo pipefail

look() {
  local folder=$1 found half code=0
  found=$(clang-tidy-22 --quiet -p "$folder" "${@:2}" "$folder/unit.cpp" 2>&1) && return
  if [[ $(wc -l <"$folder/unit.cpp") == 1 ]]; then
    printf '%s\n' "$found"
    return 1
  fi
  for half in 1 2; do
    mkdir -p -- "$folder/$half"
    sed "s|/unit\.cpp|/$half/unit.cpp|g" "$folder/compile_commands.json" >"$folder/$half/compile_commands.json"
    split -n "r/$half/2" "$folder/unit.cpp" >"$folder/$half/unit.cpp"
    look "$folder/$half" "${@:2}" || code=1
  done
  # Whoever reads this can give one of them another name, and the unit is quick again.
  ((code)) || printf 'No finding, but these sources clash: %s\n' "$(grep -m 1 -F 'error: ' <<<"$found")"
  return "$code"
}
look "$@"
