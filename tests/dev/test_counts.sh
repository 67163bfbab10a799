# Counts the test cases of a run of ctest, for tests/dev/run_tests.sh. Needs $test_dir and command_line.sh.

# cases_of_tests JUNIT: prints "NAME PASSED FAILED" for each test, with tabs. It reads the counts that Catch2, unittest, golden
# runs and transcripts print. Any other test is one case. A failed test has at least one failed case.
cases_of_tests() {
  awk -v OFS='\t' '
    /<testcase / { split($0, words, "\""); name = words[2]; cases = /status="(run|fail)"/; has_failed = /status="fail"/; failed = 0 }
    { sub(/.*<system-out>/, "") }
    /^No tests ran/ { cases = 0 }
    /^All tests passed \(/ { cases = $7 }
    /^test cases: / { cases = $3 }
    /^Ran [0-9]+ tests? in / { cases = $2 }
    /^FAILED \((failures|errors)=/ { split($0, counts, /[^0-9]+/); failed = counts[2] + counts[3] }
    /^([0-9a-f]+: )?[0-9]+ passed, [0-9]+ failed/ { sub(/^[0-9a-f]+: /, ""); cases = $1 + $3; failed = $3 }
    /<\/testcase>/ {
      if (has_failed && !failed) failed = 1
      print name, (cases > failed ? cases - failed : 0), failed
    }' "$1"
}

count_cases() { cases_of_tests "$1" | awk -F '\t' '{ total += $2 + $3 } END { print total + 0 }'; }  # count_cases JUNIT

title_of_kind() {  # title_of_kind KIND: sets title.
  case $1 in
    golden) translate title 'golden runs' 'ejecuciones de referencia' ;;
    transcripts) translate title 'commands in transcripts' 'comandos de las transcripciones' ;;
    measured) translate title 'experiments with real programs' 'experimentos con programas reales' ;;
    published) translate title 'published values, simulated again' 'valores publicados, simulados de nuevo' ;;
    table) translate title "published values in the manual's table" 'valores publicados en la tabla del manual' ;;
    conformance) translate title 'test cases of Pekko, etcd and our own' 'casos de prueba de Pekko, etcd y propios' ;;
    stored) translate title 'checks of files from earlier releases' 'pruebas con archivos de otras versiones' ;;
  esac
}

print_kinds() {  # print_kinds JUNIT: prints the cases of each kind of acceptance test that ran.
  local kind passed failed title
  translate title '  passed  failed' 'correctos  fallidos'
  printf '\n%s\n' "$title"
  cases_of_tests "$1" | awk -F '\t' 'NR == FNR { kind_of[$1] = $6; next } { passed[kind_of[$1]] += $2; failed[kind_of[$1]] += $3 }
    END { for (k = 1; k <= split(order, kinds, " "); ++k) if (kinds[k] in passed) print kinds[k], passed[kinds[k]], failed[kinds[k]] }' \
    order='golden transcripts measured published table conformance stored' "$test_dir/tests.tsv" - |
    while read -r kind passed failed; do
      title_of_kind "$kind"
      if [[ $language == es ]]; then printf '%9d %9d' "$passed" "$failed"; else printf '%8d %7d' "$passed" "$failed"; fi
      printf '  %s\n' "$(print_text "$title")"
    done
  echo
}
