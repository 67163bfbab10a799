# The first commands in a new clone, for ./netsplit. `run` and `why` build netsplit_first (sim/cmake/first_program.cmake), which has only
# the families of protocols that they need. Needs $here, $builds, is_current and command_line.sh.

# choose_program WORD…: sets program. netsplit_first cannot predict, and cannot read a live cluster's split (FILE#NAME).
# If it lacks a protocol, it calls ./netsplit again with NETSPLIT_WHOLE.
choose_program() {
  program=netsplit
  [[ ! $command =~ ^(run|why|--version)$ || "$*" == *'#'* || "$*" =~ --(predict|program) || ${NETSPLIT_WHOLE:-} ||
    -x $builds/release/netsplit ]] || program=netsplit_first
}

# A mistyped command must not start the first build. The stored help may lack a new command, but its source exists.
refuse_unknown_command() {
  [[ ! -x $builds/release/netsplit && $command != --version ]] || return 0
  ! grep -qxF -- "=== $command" "$here/sim/launcher/help.en" || return 0
  ! grep -rqsF -- "Command ${command//-/_}_command(" "$here/sim/cli" || return 0
  local word=${command//[[:cntrl:]]/?}
  tell "\"$word\" is not a command. ./netsplit --help lists the commands." \
    "\"$word\" no es un comando. ./netsplit --help --lang es enumera los comandos."
  tell 'the command comes first, as in: ./netsplit run two-halves --seed 7' \
    'el comando va al principio, por ejemplo: ./netsplit run two-halves --seed 7 --lang es'
  exit 2
}

announce_first_build() {  # announce_first_build PROGRAM
  [[ ! -x $builds/release/$1 ]] || return 0
  local commands started=$builds/release/.started-$1
  case $1 in
    netsplit) translate commands 'all commands' 'todos los comandos' ;;
    netsplit_first) translate commands 'the commands run and why' 'los comandos run y why' ;;
    *) translate commands "the command $command" "el comando $command" ;;
  esac
  if [[ -f $started ]]; then
    tell "continuing to compile $commands. The percentage counts only the remaining work." \
      "continúa la compilación de $commands. El porcentaje solo cuenta el trabajo pendiente."
    return
  fi
  tell "compiling $commands for the first time. This takes a few minutes." \
    "compilando $commands por primera vez. Tardará unos minutos."
  tell 'Ctrl-C is safe: the next call continues the build.' \
    'puede interrumpir con Ctrl-C: la próxima vez, la compilación seguirá donde se quedó.'
  { mkdir -p -- "$builds/release" && touch -- "$started"; } 2>/dev/null
}

# The next three functions print one family per line.
configured_families() {
  sed -n 's/^NETSPLIT_FIRST_FAMILIES:[A-Z]*=//p' "$builds/release/CMakeCache.txt" 2>/dev/null | tr ';' '\n'
}

built_families() { [[ ! -x $builds/release/netsplit_first ]] || cat -- "$builds/release/.first-families" 2>/dev/null; }

needed_families() {  # needed_families WORD…: includes the built families, so that earlier scenarios need no new build.
  { echo basic; built_families; names_in "$@" | protocol_folders | families_of; } | LC_ALL=C sort -u
}

# can_skip_unfinished_build FAMILIES: succeeds if a build of other families was interrupted or failed, and the program from before
# that build is sufficient.
can_skip_unfinished_build() {
  [[ $1 != "$(configured_families)" && $1 == "$(built_families)" ]] && is_current release netsplit_first
}

announce_families() {  # announce_families FAMILIES
  local built added
  built=$(built_families)
  added=$(grep -vxF -- "$built" <<<"$1")
  [[ $built && $added ]] || return 0
  tell "compiling more families of protocols for this scenario: ${added//$'\n'/, }" \
    "compilando más familias de protocolos para este escenario: ${added//$'\n'/, }"
}

families_of() {  # Prints the family of each folder that is a line of standard input.
  awk 'NR > FNR { print ($0 in family) ? family[$0] : "other"; next } /^[a-z]/ { for (i = 2; i <= NF; ++i) family[$i] = $1 }' \
    "$here/sim/cmake/families.txt" -
}

protocol_folders() {  # Prints the folder of each protocol whose name or folder is a line of standard input.
  awk 'NR == FNR { wanted[$0]; next } $1 in wanted || $2 in wanted { print $1 }' - \
    <(awk -f "$here/sim/cmake/protocol_names.awk" "$here"/sim/protocols/*/*.hpp | tr - _)
}

# names_in WORD…: the words of this command line and of its scenarios that may name a protocol.
names_in() {
  local word file
  for word; do
    printf '%s\n' "$word"
    for file in "$word" "$here"/{,scenarios/,scenarios/*/,scenarios/*/*/}"$word"{,.json}; do
      if [[ -f $file ]]; then grep -oE '"[a-z][a-z0-9-]*"' -- "$file"; break; fi
      # What can be read only once may name any of them.
      if [[ $file == - || -p $file ]]; then ls -- "$here/sim/protocols"; break; fi
    done
  done | tr -cs 'a-z0-9_-' '\n' | tr - _
}
