# `./netsplit test`: selects tests, installs and builds what they need, and runs them with ctest.
# tests/tiers.cmake declares the tests. Needs $here, $builds, $jobs, to_accept, to_test, need, have, build and command_line.sh.

. "$here/tests/dev/test_counts.sh"
. "$here/tests/dev/test_records.sh"

usual_groups=(sanitizers sweeps web packages tools)
groups=("${usual_groups[@]}" release)

# read_test_arguments WORD…: sets mode, names (folders or groups), for_ctest, has_filter, only_lists and junit.
read_test_arguments() {
  local word expects_value='' without_value='^(-(V|VV|N|Q|U|F|j[0-9]+)|--.*(=.*|verbose|quiet|failure|failed|progress|random|only))$'
  mode=quick names=() for_ctest=() has_filter='' only_lists='' junit=''
  for word; do
    case $word in
      --acceptance | --slow | --all | --status | --write)
        case $mode$word in
          quick* | all--status) mode=${word#--} ;;
          status--all | "$mode--$mode") ;;
          acceptance--status | status--acceptance) mode=status names+=(acceptance) ;;
          *) refuse "--$mode and $word cannot be combined." "--$mode y $word no se pueden combinar." ;;
        esac ;;
      -*)
        [[ ! $word =~ ^-(-|[a-z]{2}) || $(ctest --help 2>/dev/null || echo " $word ") == *[!-]"${word%%=*}"[!a-z-]* ]] ||
          refuse "test has no flag $word. ./netsplit test --help and ctest --help list the flags." \
            "test no tiene la opción $word. ./netsplit test --help --lang es y ctest --help enumeran las opciones."
        [[ ! $word =~ ^(-R|-L$|--tests-regex|--label-regex|--rerun-failed) ]] || has_filter=yes
        [[ ! $word =~ ^(-N|--show-only|--print-labels) ]] || only_lists=$word
        [[ $word =~ $without_value ]] && expects_value='' || expects_value=$word
        for_ctest+=("$word") ;;
      *)
        [[ $expects_value != --output-junit ]] || junit=$word
        if [[ $expects_value ]]; then for_ctest+=("$word"); else names+=("$word"); fi
        expects_value='' ;;
    esac
  done
}

missing_packages() {
  local package
  for package in $(printf '%s\n' "$@" | sort -u); do have "$package" || printf '%s ' "$package"; done
}

announce_tests() {
  local missing
  if [[ $mode == all ]]; then
    tell 'each tier or group installs its own packages, and builds what it needs.' \
      'cada nivel o grupo instala sus paquetes y compila lo que necesita.'
  elif [[ $mode == acceptance ]]; then
    tell 'the acceptance tests compile only the program, in' 'las pruebas de aceptación compilan solo el programa, en' "$test_dir"
    [[ ${names[*]}$has_filter ]] || tell 'the tests then run for several minutes. The longest ones print nothing for about two minutes.' \
      'después, las pruebas tardan varios minutos. Las más largas no imprimen nada durante unos dos minutos.'
  elif [[ ${names[*]}$has_filter || $mode == write ]]; then
    tell 'building only what the selected tests need, in' 'se compilará solo lo que necesitan las pruebas elegidas, en' "$test_dir"
  elif [[ $mode == slow ]]; then
    tell 'building the simulator, the window and the slow tests in' \
      'se compilarán el simulador, la ventana y las pruebas lentas en' "$test_dir"
  else
    tell 'building the simulator and the quick tests, without the window, in' \
      'se compilarán el simulador y las pruebas rápidas, sin la ventana, en' "$test_dir"
  fi
  [[ -f $test_dir/tests/libnetsplit_test_main.a || ($mode == acceptance && -x $test_dir/netsplit) ]] ||
    tell 'the first build takes several minutes. Ctrl-C is safe: the next call continues the build.' \
      'la primera compilación tarda varios minutos. Si pulsa Ctrl-C, la próxima vez seguirá donde se quedó.'
  missing=$(missing_packages "${to_test[@]}")
  [[ ! $missing ]] || tell "packages to install: ${missing% }" "paquetes que hay que instalar: ${missing% }"
}

# tests_with LABEL: prints the tests whose label TIER:FOLDER matches that regular expression, and that the arguments for ctest
# select. It includes their fixtures.
tests_with() {
  local word flags=()
  for word in "${for_ctest[@]}"; do [[ $word =~ ^(-Q|--quiet|--show-only) ]] || flags+=("$word"); done
  (cd -- "$test_dir" && ctest -L "$1" "${flags[@]}" -N) | sed -n 's/ (Disabled)$//; s/^ *Test *#[0-9]*: //p'
}

column_of() {  # column_of NUMBER TESTS: prints the distinct words of that column of tests.tsv.
  awk -F '\t' -v column="$1" 'NR == FNR { wanted[$0]; next } $1 in wanted { print $column }' - "$test_dir/tests.tsv" <<<"$2" |
    tr ' ' '\n' | sed '/^$/d' | sort -u
}

# folder_of PATH: prints the folder of tests for `story`, `tests/story/`, `sim/causes/why.cpp` or `window`.
folder_of() {
  local path=${1#"$here/"} known candidate
  known=$(cut -f 3 "$test_dir/tests.tsv" | sed '/^$/d' | sort -u)
  path=${path#./} && path=${path#tests/} && path=${path#sim/} && path=${path%/}
  while true; do
    for candidate in "$path" "gui/$path" "gui/web/$path"; do grep -xF -- "$candidate" <<<"$known" && return; done
    [[ $path == */* && (-e $here/tests/$path || -e $here/sim/$path || -e $here/$path) ]] || break
    path=${path%/*}
  done
  [[ $1 != acceptance ]] || refuse 'Run: ./netsplit test --acceptance' 'Ejecute: ./netsplit test --acceptance'
  [[ " ${groups[*]} " != *" $1 "* ]] ||
    refuse "\"$1\" is a group. Run: ./netsplit test --all $1" "\"$1\" es un grupo. Ejecute: ./netsplit test --all $1"
  refuse "\"$1\" is not a folder of tests. The folders are:" "\"$1\" no es una carpeta de pruebas. Las carpetas son:" "${known//$'\n'/ }"
}

# label_for FOLDER: prints the label of the lowest tier that has selected tests in the folder. A filter selects from both
# tiers of CI. The slow tests of a named folder include its sweeps, which differ only in that CI has no time for them.
label_for() {
  local tiers=("$mode") tier
  if [[ $mode == quick && $has_filter ]]; then tiers=('(quick|slow)' '.*')
  elif [[ $mode == quick && ${names[*]} ]]; then tiers=(quick '(slow|sweeps)' '.*')
  elif [[ $mode == slow && ${names[*]} ]]; then tiers=('(slow|sweeps)'); fi
  for tier in "${tiers[@]}"; do [[ ! $(tests_with "^$tier:$1\$") ]] || break; done
  echo "^$tier:$1\$"
}

prepare_tests() {  # prepare_tests TESTS: installs their packages and builds their targets.
  local word packages=() targets=() missing
  mapfile -t targets < <(column_of 4 "$1")
  for word in $(column_of 5 "$1"); do
    case $word in
      window) packages+=("${to_build_window[@]}") targets+=(netsplit_gui) ;;
      jupyter) packages+=("${to_draw[@]}") ;;
      *) packages+=("$word") ;;
    esac
  done
  read -ra missing <<<"$(missing_packages "${packages[@]}")"
  if [[ ! ${missing[*]} ]]; then
    tell 'the packages for these tests are installed.' 'los paquetes de estas pruebas ya están instalados.'
  elif ! (need "${missing[@]}"); then
    [[ $mode == all && ! $(column_of 2 "$1") =~ quick|slow ]] || exit 2
    tell 'tests that need these packages will be skipped or fail.' 'las pruebas que necesitan esos paquetes se omitirán o fallarán.'
  fi
  use_fetched_tools
  [[ ! ${targets[*]} ]] || build "$test_preset" "${targets[@]}"
}

report_omissions() {  # report_omissions TESTS
  local quick slow others
  read -r quick slow others < <(awk -F '\t' 'NR == FNR { ran[$0]; next } !($1 in ran) { ++left[$2]; ++all }
    END { print left["quick"] + 0, left["slow"] + 0, all - left["quick"] - left["slow"] }' - "$test_dir/tests.tsv" <<<"$1")
  ((quick == 0)) || tell "left out: $quick of the quick tests (./netsplit $command)" \
    "sin ejecutar: $quick de las pruebas rápidas (./netsplit $command)"
  ((slow == 0)) || tell "left out: $slow of the slow tests (./netsplit $command --slow)" \
    "sin ejecutar: $slow de las pruebas lentas (./netsplit $command --slow)"
  ((others == 0)) || tell "left out: $others of the tests in the groups ${groups[*]} (./netsplit test --all)" \
    "sin ejecutar: $others de las pruebas de los grupos ${groups[*]} (./netsplit test --all)"
}

hold_closing_lines() {  # hold_closing_lines FILE: passes ctest's progress on, and writes its summary to FILE.
  local line
  while IFS= read -r line; do
    # A failed test can print the summary of another ctest.
    [[ ! -s $1 || ! $line =~ ^\ *[0-9]+/[0-9]+\ Test ]] || { cat -- "$1"; : >"$1"; }
    if [[ -s $1 || $line =~ ^[0-9]+%\ tests\ passed ]]; then printf '%s\n' "$line" >>"$1"; else printf '%s\n' "$line"; fi
  done
}

# first_seed: prints the seed with which the sweeps begin. Each commit thus tries other cases.
first_seed() {
  local commit
  commit=$(git -C "$here" rev-parse HEAD 2>/dev/null) || commit=0
  echo $((16#${commit:0:5} + 1))
}

# print_repeat CLOSING: prints the command that repeats the failed tests of ctest's summary.
print_repeat() {
  local failed seed='' all=''
  failed=$(sed -n '/^The following tests FAILED/,$s/^\s*[0-9]* - \([^ ]*\) (.*/\1/p' "$1")
  [[ $failed ]] || return 0
  [[ $(column_of 2 "$failed") != *sweeps* ]] || seed="NETSPLIT_SEED=$NETSPLIT_SEED "
  ! column_of 2 "$failed" | grep -qvxE 'quick|slow' || all=' --all'
  tell 'to repeat the failed tests:' 'para repetir las pruebas fallidas:' "$seed$0 $command$all -R '^(${failed//$'\n'/|})\$'"
}

# run_label LABEL [TIER…]: runs the tests with that label. It records the result for each TIER, unless ctest has further arguments.
run_label() (
  tests=$(tests_with "$1") || exit 2
  [[ $tests ]] || refuse 'no test matches. ./netsplit test --all -N lists all tests.' \
    'ninguna prueba coincide. ./netsplit test --all -N enumera todas las pruebas.'
  case $only_lists in
    -N | --show-only) printf '%s\n' "$tests" && exit ;;  # ctest would complain about each test that is not built yet.
    -*) cd -- "$test_dir" && exec ctest -L "$1" "${for_ctest[@]}" ;;
  esac
  tiers=("${@:2}")
  # CI leaves out the acceptance tests, which it has just run.
  [[ ! ${for_ctest[*]} ]] || { [[ ${for_ctest[*]} == '-LE acceptance' ]] && has_passed acceptance; } || tiers=()
  for tier in "${tiers[@]}"; do begin_record "$tier"; done
  prepare_tests "$tests"
  export NETSPLIT_SEED=${NETSPLIT_SEED:-$(first_seed)}
  [[ $(column_of 2 "$tests") != *sweeps* ]] || tell "the sweeps begin with seed $NETSPLIT_SEED" "los barridos empiezan por la semilla $NETSPLIT_SEED"
  scratch=$(mktemp -d) || die "cannot write to ${TMPDIR:-/tmp}"
  trap 'rm -rf -- "$scratch"' EXIT
  : >"$scratch/closing"
  cd -- "$test_dir" || exit 2
  junit=${junit:-$scratch/junit.xml}
  # The counts are at the end of a test's output, which ctest would cut.
  ctest --output-on-failure --no-label-summary -j "$jobs" --output-junit "$junit" -L "$1" \
    --test-output-size-passed 10000000 --test-output-size-failed 10000000 "${for_ctest[@]}" 2>&1 | hold_closing_lines "$scratch/closing"
  code=$?
  [[ ! -f $junit ]] || tell 'test cases run:' 'casos de prueba ejecutados:' "$(count_cases "$junit")"
  case $mode in
    all) ;;
    acceptance)
      tell 'left out: the tests for developers (./netsplit test)' 'sin ejecutar: las pruebas para desarrolladores (./netsplit test)'
      [[ ! -f $junit ]] || print_kinds "$junit" ;;
    *) report_omissions "$tests" ;;
  esac
  print_repeat "$scratch/closing"
  cat -- "$scratch/closing"
  if ((code)); then result=failed
  elif grep -q 'did not run' "$scratch/closing"; then result=incomplete
  else result=passed; fi
  for tier in "${tiers[@]}"; do end_record "$tier" $result; done
  exit "$code"
)

# Runs the named groups. Without names, it runs every tier and usual group that has not passed with its present inputs.
run_groups() {
  local group chosen=("${names[@]}") pending='' code=0
  if [[ $has_filter$only_lists ]]; then run_label "^($(IFS='|' && echo "${chosen[*]:-.*}")):"; return; fi
  [[ ${names[*]} ]] || chosen=(quick slow "${usual_groups[@]}")
  for group in "${chosen[@]}"; do
    if [[ ${names[*]} ]] || ! has_passed "$group"; then pending+=" $group"
    else tell "$group: already passed with these inputs" "$group: ya se superó con estos archivos"; fi
  done
  # The two tiers share one build and one run of ctest, so that no core waits between them.
  for group in ${pending/quick slow/quick|slow}; do
    tell "running ${group/|/, }" "ejecutando ${group/|/, }"
    # shellcheck disable=SC2086
    run_label "^($group):" ${group/|/ } || code=$?
    ((code < 128)) || return "$code"
  done
  ((${#chosen[@]} == 1 || ${#for_ctest[@]})) || { print_records "${chosen[@]}"; count_records "${chosen[@]}"; }
  return "$code"
}

build_tests() {  # build_tests [TARGET…]: turns on the warnings, and builds the targets. Default: all that CI needs.
  local command=test mode=quick for_ctest=() test_preset=release test_dir=$builds/release
  export NETSPLIT_WERROR=${NETSPLIT_WERROR:-ON}
  need "${to_test[@]}"
  ! needs_window "$@" || need "${to_build_window[@]}"
  build release "${@:-build.ninja}"
  (($#)) || prepare_tests "$(tests_with '^(quick|slow):')"
}

run_tests() {  # run_tests test|asan WORD…
  local test_preset=${1/test/release} test_dir name folder label=''
  test_dir=$builds/$test_preset
  read_test_arguments "${@:2}"
  [[ ${NETSPLIT_SEED:-1} =~ ^[1-9][0-9]{0,8}$ ]] || refuse "NETSPLIT_SEED is \"$NETSPLIT_SEED\". Set it to a positive number, such as 7." \
    "NETSPLIT_SEED vale \"$NETSPLIT_SEED\". Indique un número positivo, por ejemplo 7."
  [[ $mode != acceptance ]] || to_test=("${to_accept[@]}")
  [[ $mode != all && $mode != status ]] || for name in "${names[@]}"; do
    [[ " acceptance quick slow ${groups[*]} " == *" $name "* ]] ||
      refuse "\"$name\" is not a group. The groups are:" "\"$name\" no es un grupo. Los grupos son:" "acceptance quick slow ${groups[*]}"
  done
  if [[ $mode == status ]]; then
    [[ ${names[*]} ]] || names=(acceptance quick slow "${groups[@]}")
    print_records "${names[@]}"
    return
  fi
  need_tools g++ cmake
  [[ $only_lists ]] || announce_tests
  need "${to_test[@]}"
  build "$test_preset" build.ninja  # Finds new tests.
  [[ $mode == acceptance ]] || ! grep -qs =Catch2_DIR-NOTFOUND "$test_dir/CMakeCache.txt" ||
    refuse 'CMake does not find Catch2. Put its folder into CMAKE_PREFIX_PATH, or run: ./netsplit test --acceptance' \
      'CMake no encuentra Catch2. Añada su carpeta a CMAKE_PREFIX_PATH, o ejecute: ./netsplit test --acceptance'
  if [[ $mode == write ]]; then export NETSPLIT_WRITE=1 && for_ctest+=(--verbose); else unset NETSPLIT_WRITE; fi
  if [[ $mode == all ]]; then run_groups; return; fi
  if [[ ! ${names[*]} ]]; then run_label "$(label_for '.*')" "$mode"; return; fi
  for name in "${names[@]}"; do
    folder=$(folder_of "$name") || exit
    label+=${label:+|}$(label_for "$folder")
  done
  run_label "$label"
}
