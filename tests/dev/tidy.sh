# `./netsplit tidy`: runs the linters and type checkers of tests/tidy.
# ./netsplit reads this file, with the arguments in $arguments.

. "$here/tests/dev/new_files.sh"

case ${arguments[*]} in
  --new) ;;
  '--new --write' | '--write --new')
    ! has_uncommitted_cpp || refuse '--write records a commit, so commit your changes to C++ files first.' \
      '--write anota un commit, así que haga antes un commit con sus cambios en los archivos de C++.'
    arguments=(--new --write) ;;
  -* | *' -'*) refuse 'tidy takes files, --new, or --new --write.' 'tidy admite archivos, --new o --new --write.' ;;
  *) for file in "${arguments[@]}"; do [[ -f $file ]] || refuse 'there is no file' 'no existe el archivo' "$file"; done ;;
esac
need "${to_build_window[@]}" catch2 python3 "${to_lint[@]}"
code=0
if [[ ${arguments[0]:---new} == --new ]]; then
  "$here/tests/tidy/notebooks.sh" "$builds/dev/notebooks" || code=$?
  new_files '*.py' '*.sh' | xargs -0 "$here/tests/tidy/scripts.sh" "$builds/dev/mypy" || code=$?
fi
build dev build.ninja  # what the other linters read is there as soon as the build is configured
[[ ${arguments[0]:---new} != --new ]] || "$here/tests/tidy/pages.sh" "$builds/dev/generated/scripts" || code=$?
count_jobs
tidy=(with_large_pages xargs -0 -r -n 1 -P "$jobs" clang-tidy-22 --quiet "--extra-arg=--gcc-install-dir=$(gcc_folder)" -p "$builds/dev")
case ${arguments[0]:-} in
  --new)
    mapfile -d '' files < <(unlinted_files)
    LINT_JOBS=$jobs with_large_pages "$here/tests/tidy/lint.py" "$here" "$builds/dev" "${files[@]}" || code=$? ;;
  '') find "$here/sim" -name '*.cpp' -print0 | "${tidy[@]}" || code=$? ;;
  *) printf '%s\0' "${arguments[@]}" | "${tidy[@]}" || code=$? ;;
esac
[[ $code != 0 || ${arguments[1]:-} != --write ]] || record_as_linted || code=$?
exit $code
