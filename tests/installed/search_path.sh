#!/usr/bin/env bash
# Checks that no program below these folders searches the current folder for libraries. Usage: search_path.sh FOLDER…
set -euo pipefail
programs=0 wrong=0
while IFS= read -r -d '' file; do
  section=$(LC_ALL=C readelf --dynamic -- "$file" 2>/dev/null) || continue  # a script
  ((++programs))
  # The loader takes an empty or a relative entry for a path below the current folder.
  while IFS= read -r entry; do
    [[ $entry == /* || $entry == "\$ORIGIN"* ]] || { echo "$file searches \"$entry\" for libraries"; ((++wrong)); break; }
  done < <(sed -n 's/.*(R\(UN\)\?PATH).*\[\(.*\)\]$/\2/p' <<<"$section" | tr : '\n')
done < <(find "$@" -type f -perm -u+x -print0)
echo "$((programs - wrong)) passed, $wrong failed"
((programs > 0 && wrong == 0))
