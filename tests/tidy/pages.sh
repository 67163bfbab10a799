#!/usr/bin/env bash
# Checks the types of the pages' JavaScript, as its comments state them, and that nothing in it is unused. Usage:
# pages.sh FOLDER, where the build has put the whole scripts.
set -euo pipefail
cp -- "$(dirname -- "$0")/../../docs/site/theme/manual_search.js" "$1"
cd -- "$1"
cat >tsconfig.json <<'JSON'
{
  "compilerOptions": {
    "noEmit": true, "allowJs": true, "checkJs": true, "target": "es2022", "lib": ["es2022", "dom", "dom.iterable"], "types": [],
    "noUnusedLocals": true, "noUnusedParameters": true, "noFallthroughCasesInSwitch": true, "allowUnreachableCode": false
  },
  "include": ["*.js"]
}
JSON
tsc -p .
