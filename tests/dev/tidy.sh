# `./netsplit tidy`: runs the linters and type checkers of tests/tidy.
# ./netsplit reads this file, with the command and its arguments in "$@".

. "$here/tests/dev/new_files.sh"

need "${to_build_window[@]}" catch2 python3 "${to_lint[@]}"
code=0
if [[ ${2:---new} == --new ]]; then
  "$here/tests/tidy/notebooks.sh" "$builds/dev/notebooks" || code=$?
  new_files '*.py' '*.sh' | xargs -0 "$here/tests/tidy/scripts.sh" "$builds/dev/mypy" || code=$?
fi
build dev build.ninja  # what the other linters read is there as soon as the build is configured
[[ ${2:---new} != --new ]] || "$here/tests/tidy/pages.sh" "$builds/dev/generated/scripts" || code=$?
count_jobs
tidy=(with_large_pages xargs -0 -r -n 1 -P "$jobs" clang-tidy-22 --quiet)
if [[ ${2:-} == --new ]]; then
  mapfile -d '' files < <(new_files '*.[ch]pp')
  LINT_JOBS=$jobs with_large_pages "$here/tests/tidy/lint.py" "$here" "$builds/dev" "${files[@]}"
elif (($# > 1)); then printf '%s\0' "${@:2}" | "${tidy[@]}" -p "$builds/dev"
else find "$here/sim" -name '*.cpp' -print0 | "${tidy[@]}" -p "$builds/dev"; fi && exit $code
