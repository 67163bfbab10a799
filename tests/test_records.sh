# The results of tiers and groups, for tests/run_tests.sh. Needs $here, $test_dir and command_line.sh.
#
# records/TIER in the build folder has the last run: "RESULT DIGEST". records/TIER.passed has the last pass: "COMMIT DATE TIME".

source_digest() {  # Covers uncommitted files too, and needs no git.
  (cd -- "$here" && find netsplit CMake* Dockerfile .dockerignore .github ./*.md docs gui notebooks scenarios sim tests -type f ! -name '*.pyc' \
    ! -name '*.swp' -print0 2>/dev/null | LC_ALL=C sort -z | xargs -0 sha1sum | sha1sum | cut -d ' ' -f 1)
}

begin_record() {  # begin_record TIER: notes the sources before the build, because they can change during the run.
  tested_digest=$(source_digest)
  tested_commit=$([[ -e $here/.git ]] && git -C "$here" rev-parse --short=10 HEAD 2>/dev/null) || tested_commit=unknown
  [[ $tested_commit == unknown || ! $(git -C "$here" status --porcelain) ]] || tested_commit+=+
  mkdir -p -- "$test_dir/records"
  end_record "$1" unfinished
}

end_record() {  # end_record TIER RESULT
  echo "$2 $tested_digest" >"$test_dir/records/$1"
  [[ $2 != passed ]] || printf '%s %(%F %R)T\n' "$tested_commit" -1 >"$test_dir/records/$1.passed"
}

has_passed() { grep -qsxF "passed $(source_digest)" "$test_dir/records/$1"; }

print_records() {  # print_records TIER…
  local tier state digest
  digest=$(source_digest)
  translate state 'group       last pass                     state' 'grupo       último éxito                  estado'
  print_text "$state"
  for tier; do
    case $(cat -- "$test_dir/records/$tier" 2>/dev/null) in
      "passed $digest") translate state passed superado ;;
      passed*) translate state 'the sources have changed' 'el código ha cambiado' ;;
      failed*) translate state failed fallido ;;
      incomplete*) translate state 'some tests were skipped' 'se omitieron algunas pruebas' ;;
      unfinished*) translate state 'not finished' 'sin terminar' ;;
      *) translate state 'not run' 'sin ejecutar' ;;
    esac
    printf '%-12s%-30s%s\n' "$tier" "$(cat -- "$test_dir/records/$tier.passed" 2>/dev/null || echo -)" "$(print_text "$state")"
  done
}

count_records() {  # count_records TIER…: prints the closing line of several groups.
  (cd -- "$test_dir/records" && cat -- "$@") 2>/dev/null | awk -v all=$# '{ ++count[$1] } END {
    printf "groups: %d passed, %d failed, %d skipped\n", count["passed"], all - count["passed"] - count["incomplete"], count["incomplete"] }'
}
