#!/usr/bin/env bash
# Checks the JavaScript of the pages: its imports, its types as its comments state them, and that nothing in it is unused.
# Usage: pages.sh FOLDER. For each page, CMake has put the joined script NAME.js and the list of its files NAME.txt there.
set -euo pipefail
here=$(cd -- "$(dirname -- "$0")" && pwd)
cp -- "$here/../../docs/site/theme/manual_search.js" "$1"
cd -- "$1"
options=(--noEmit --allowJs --checkJs --target es2022 --module es2022 --lib 'es2022,dom,dom.iterable' --typeRoots none --skipLibCheck
  --noUnusedLocals --noUnusedParameters --noFallthroughCasesInSwitch --allowUnreachableCode false)
# A module fails if it lacks an import, or has one that is wrong or unused.
mapfile -t modules < <(sort -u -- *.txt)
tsc "${options[@]}" --moduleDetection force "${modules[@]}"
node "$here/browser_names.js" "$(dirname -- "$(realpath -- "$(command -v tsc)")")/.." ./*.txt
# A joined script fails if two of its files define the same name, or if no file uses an export.
tsc "${options[@]}" ./*.js
