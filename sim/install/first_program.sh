# The first commands in a new clone, for ./netsplit. `run` and `why` build netsplit_first (sim/first_program.cmake), which has only
# the protocols that they need. Needs $here, $builds, is_current and command_line.sh.

# choose_program WORD…: sets program and words. netsplit_first cannot predict, and cannot read a live cluster's split (FILE#NAME).
# If it lacks a protocol, it calls ./netsplit again with NETSPLIT_WHOLE.
choose_program() {
  program=netsplit words=("$@")
  [[ ! $command =~ ^(run|why)$ || "$*" == *'#'* || "$*" == *--predict* || ${NETSPLIT_WHOLE:-} ||
    -x $builds/release/netsplit ]] || program=netsplit_first
}

announce_first_build() {
  [[ ! -x $builds/release/$program ]] || return 0
  local commands='the commands run and why'
  [[ $program != netsplit ]] || commands='all commands'
  say "compiling $commands for the first time. This takes a few minutes."
  say 'Ctrl-C is safe: the next call continues the build.'
}

protocols_for() {  # protocols_for WORD…: the protocols that this command line and its scenarios name, by folder; one at least
  local word file name
  for word; do
    printf '%s\n' "$word"
    for file in "$word" "$here"/{,scenarios/,scenarios/*/,scenarios/*/*/}"$word"{,.json}; do
      if [[ -f $file ]]; then grep -oE '"[a-z][a-z0-9-]*"' -- "$file"; break; fi
      # What can be read only once may name any of them.
      if [[ $file == - || -p $file ]]; then ls -- "$here/sim/protocols"; break; fi
    done
  done | tr -cs 'a-z0-9_-' '\n' | tr - _ | { cat; echo heartbeat; } | sort -u | while read -r name; do
    [[ ! -f $here/sim/protocols/$name/$name.hpp ]] || printf '%s\n' "$name"
  done
}
