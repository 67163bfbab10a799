# `./netsplit fmt`: formats the sources, or checks their format.
# ./netsplit reads this file, with the command and its arguments in "$@".

. "$here/tests/dev/new_files.sh"

need "${to_format[@]}"
how=(-i) how_python=() how_elixir=()
[[ ${2:-} != --check ]] || how=(--dry-run -Werror) how_python=(--check --diff) how_elixir=(--check-formatted)
count_jobs
code=0
find "$here/sim" "$here/gui" "$here/tests" \( -name '*.[ch]pp' -o -name '*.java' \) -print0 |
  xargs -0 -n 200 -P "$jobs" clang-format-19 "${how[@]}" || code=$?
(cd -- "$here/sim/programs" && LC_ALL=C.UTF-8 mix format "${how_elixir[@]}") || code=$?
new_files '*.py' | xargs -0 -r /usr/bin/black --quiet --line-length 130 "${how_python[@]}" || code=$?
exit $code
