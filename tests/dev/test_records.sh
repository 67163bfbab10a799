# The results of tiers and groups, for tests/dev/run_tests.sh. Needs $here, $command and command_line.sh.
#
# All clones of a user share the records. TIER/DIGEST has the last run with those inputs: "RESULT COMMIT DATE TIME".
# TIER/last-pass has the last pass with any inputs: "COMMIT DATE TIME".

records=$cache_home/records/$command
declare -A tested_digests=()

# inputs_of TIER: prints the files and folders that its tests build, run or read. When in doubt, a file is an input.
inputs_of() {
  local product=(netsplit CMake* sim gui scenarios docs/{courses,examples,jobs,tutorial.json})
  case $1 in
    quick | slow) echo "${product[@]}" tests notebooks docs ./*.md Dockerfile .dockerignore .github .ci ;;  # They check the manual.
    acceptance) echo "${product[@]}" tests docs/trust/published-values.md ;;
    sanitizers) echo "${product[@]}" tests/{CMakeLists.txt,*.cmake,golden,fuzz,data} ;;
    sweeps) echo "${product[@]}" tests notebooks ;;
    packages | release)
      echo "${product[@]}" tests notebooks .github Dockerfile .dockerignore docs/{docker,extending/{own-project,library}}.md ;;
    tools) echo "${product[@]}" tests docs/reference/outputs.md ;;
    *) echo "${product[@]}" tests ;;
  esac
}

# digest_of TIER: covers uncommitted files too, and needs no git. The pages of the protocols belong to the manual.
digest_of() {
  local skipped=(! -name README.md) inputs
  [[ ! $1 =~ ^(quick|slow)$ ]] || skipped=()
  (
    cd -- "$here" || exit
    read -ra inputs < <(inputs_of "$1")
    "${CXX:-g++}" -dumpmachine && "${CXX:-g++}" -dumpversion
    find "${inputs[@]}" -type f ! -name '*.pyc' ! -name '*.swp' ! -name '*~' ! -path '*/.*_cache/*' "${skipped[@]}" -print0 |
      LC_ALL=C sort -z | xargs -0 sha1sum
  ) 2>/dev/null | sha1sum | cut -d ' ' -f 1
}

begin_record() {  # begin_record TIER: notes the inputs before the build, because they can change during the run.
  tested_digests[$1]=$(digest_of "$1")
  tested_commit=$([[ -e $here/.git ]] && git -C "$here" rev-parse --short=10 HEAD 2>/dev/null) || tested_commit=unknown
  [[ $tested_commit == unknown || ! $(git -C "$here" status --porcelain) ]] || tested_commit+=+
  end_record "$1" unfinished
}

end_record() {  # end_record TIER RESULT: a cache that cannot be written fails no test.
  local run
  printf -v run '%s %(%F %R)T' "$tested_commit" -1
  {
    mkdir -p -- "$records/$1" && echo "$2 $run" >"$records/$1/${tested_digests[$1]}" &&
      { [[ $2 != passed ]] || echo "$run" >"$records/$1/last-pass"; }
  } 2>/dev/null || [[ $2 == unfinished ]] || tell 'the result was not recorded in' 'no se ha podido guardar el resultado en' "$records"
}

record_of() { cat -- "$records/$1/$(digest_of "$1")" 2>/dev/null; }  # record_of TIER: prints nothing for new inputs.

has_passed() { [[ $(record_of "$1") == passed* ]]; }

print_records() {  # print_records TIER…
  local tier state record last
  translate state 'group       last pass                     state' 'grupo       último éxito                  estado'
  print_text "$state"
  for tier; do
    record=$(record_of "$tier")
    last=$(cat -- "$records/$tier/last-pass" 2>/dev/null)
    case $record in
      passed*) last=${record#* } && translate state passed superado ;;
      failed*) translate state failed fallido ;;
      incomplete*) translate state 'some tests were skipped' 'se omitieron algunas pruebas' ;;
      unfinished*) translate state 'not finished' 'sin terminar' ;;
      *) if [[ $last ]]; then translate state 'its inputs have changed' 'sus archivos han cambiado'
        else translate state 'not run' 'sin ejecutar'; fi ;;
    esac
    printf '%-12s%-30s%s\n' "$tier" "${last:--}" "$(print_text "$state")"
  done
}

count_records() {  # count_records TIER…: prints the closing line of several groups.
  local tier
  for tier; do record_of "$tier"; done | awk -v all=$# '{ ++count[$1] } END {
    printf "groups: %d passed, %d failed, %d skipped\n", count["passed"], all - count["passed"] - count["incomplete"], count["incomplete"] }'
}
