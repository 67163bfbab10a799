#!/usr/bin/env bash
# Executes a notebook with a few seeds: notebooks.sh PROGRAM FOLDER NAME. Without Jupyter it ends with 77, which ctest counts
# as skipped.
set -euo pipefail
[[ -x /usr/bin/jupyter-nbconvert ]] || { echo "skipped: jupyter-nbconvert is not installed"; exit 77; }
"$(dirname -- "$0")/../../notebooks/render.sh" "$1" "$2" "$3" --seeds 1..4
grep -q 'src="data:image/png' "$2/$3.html" || { echo "$3.html has no figure"; exit 1; }
