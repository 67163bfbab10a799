# Reads the command line for ./netsplit, and prints text as the command line asks. It follows sim/cli/shell/main.cpp and terminal.cpp.

# read_command_line WORD…: sets command, language, ascii, wants_help and wants_all. The command of the general help is "main".
# Also sets four arrays: words, its parts before_command and after_command, and arguments. The last one is after_command without
# the flags that this function reads.
read_command_line() {
  local locale=${LC_ALL:-${LC_MESSAGES:-${LANG:-}}} letters=${LC_ALL:-${LC_CTYPE:-${LANG:-}}}
  command='' language=en ascii='' wants_help='' wants_all='' words=("$@") before_command=() after_command=() arguments=()
  [[ $locale != es* ]] || language=es
  [[ ! -t 1 || $letters =~ UTF-8|utf-?8 ]] || ascii=yes
  while (($#)) && [[ $1 != -- ]]; do
    case $1 in
      --lang=* | --color=*) set -- "${1%%=*}" "${1#*=}" "${@:2}"; continue ;;
      --lang) language=${2:-}; shift ;;
      --color | --program) shift ;;
      --ascii) ascii=yes ;;
      --all) wants_all=yes arguments+=("$1") ;;
      -h | --help) wants_help=yes command=${command:-main} ;;
      *)
        if [[ $command ]]; then arguments+=("$1")
        elif [[ $1 == help ]]; then wants_help=yes
        else command=${1:- } before_command=("${words[@]:0:${#words[@]}-$#}") after_command=("${@:2}"); fi ;;
    esac
    shift
  done
  [[ $command ]] || wants_help=yes command=main
}

print_text() {
  local text=${1//'./netsplit'/"$0"}
  if [[ ! $ascii ]]; then printf '%s\n' "$text"; return; fi
  # Like to_ascii() of the program, for the characters that its help has.
  env LC_ALL=C sed 's/…/~/g; s/«/"/g; s/»/"/g; s/¿/?/g; s/á/a/g; s/é/e/g; s/í/i/g; s/ó/o/g; s/ú/u/g; s/ñ/n/g; s/Á/A/g; s/É/E/g; s/Í/I/g; s/Ó/O/g; s/Ú/U/g' <<<"$text"
}

translate() {  # translate VARIABLE ENGLISH SPANISH
  if [[ $language == es ]]; then printf -v "$1" %s "$3"; else printf -v "$1" %s "$2"; fi
}

tell() {  # tell ENGLISH SPANISH [PATH]: prints a message in the user's language, followed by the unchanged path.
  local message
  translate message "$@"
  printf 'netsplit: %s\n' "$(print_text "$message")${3:+ $3}" >&2
}
