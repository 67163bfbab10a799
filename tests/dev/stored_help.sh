#!/usr/bin/env bash
# Compares the help that ./netsplit prints in a new clone with the help of the program: stored_help.sh PROGRAM [--write]. With
# --write, it first stores the pages of the program. The pages of `gui` and `page` need netsplit-gui and netsplit-page beside
# the program. Without them, their stored pages are kept. --no-window ignores netsplit-gui, which may be out of date.
set -euo pipefail
program=$(readlink -f -- "$1")
sources=$(dirname -- "$(readlink -f -- "$0")")/../..
none=$(mktemp -d)
trap 'rm -rf -- "$none"' EXIT
export LC_ALL=C.UTF-8 NETSPLIT_HOME=$sources
# A build would end at once.
ln -s /bin/false "$none/cmake"
wrapper() { (cd -- "$sources" && PATH=$none:$PATH NETSPLIT_NO_APT=1 NETSPLIT_BUILD_DIR=$none/build ./netsplit "$@"); }

own_page() {  # own_page PAGE FLAG…: as ./netsplit starts the programs
  case $1 in
    main) (exec -a ./netsplit "$program" --help "${@:2}") ;;
    gui) (exec -a ./netsplit "$program-gui" --help "${@:2}") ;;
    page) (exec -a ./netsplit "$program-page" page --help "${@:2}") ;;
    *) (exec -a ./netsplit "$program" "$1" --help "${@:2}") ;;
  esac
}

verbs=$("$program" completion bash | sed -n "s/.*compgen -W '\\(run .*\\) --help --version'.*/\\1/p" | tr ' ' '\n')
mapfile -t pages <<<"main"$'\n'"$verbs"
((${#pages[@]} > 10)) || { echo "no verbs in the help of $program" >&2; exit 1; }
flag=${2:-}
is_there() { [[ $1 != gui && $1 != page || -x $program-$1 && $1$flag != gui--no-window ]]; }
stored() { awk -v title="=== $1" '/^=== /{ on = $0 == title; next } on' "$2"; }

for language in en es; do
  help=$sources/sim/launcher/help.$language
  [[ ${2:-} != --write ]] || for page in "${pages[@]}"; do
    printf '=== %s\n' "$page"
    is_there "$page" || { stored "$page" "$help"; continue; }
    own_page "$page" --lang $language | tee "$none/short"
    [[ $page == gui ]] || own_page "$page" --lang $language --all | cmp -s - "$none/short" ||
      { printf '=== %s --all\n' "$page" && own_page "$page" --lang $language --all; }
  done >"$none/help"
  [[ ${2:-} != --write ]] || cp -- "$none/help" "$help"
  for page in "${pages[@]}"; do
    is_there "$page" || { echo "skipped: there is no $program-$page"; continue; }
    for flags in --color=never --ascii --all; do
      # Qt reads the window's flags.
      [[ $page != gui ]] || flags=--lang=$language
      words=("$page" --help --lang "$language" "$flags")
      [[ $page != main ]] || words=("${words[@]:1}")
      said=$(wrapper "${words[@]}") own=$(own_page "$page" --lang $language $flags)
      if [[ $said != "$own" ]]; then
        diff <(echo "$said") <(echo "$own") || true
        echo "./netsplit ${words[*]} prints something else than the program. To store the program's text: $0 $1 --write" >&2
        exit 1
      fi
    done
  done
done
