# Help without a build, for ./netsplit. help.en and help.es beside this file hold the pages that the program prints;
# tests/dev/stored_help.sh compares and rewrites them. Needs $here, $builds, die, is_current and command_line.sh.

# Prints the help for $command and exits. Returns if no page is stored for the command. A program that is newer than its
# sources prints its own help, because its texts may have changed.
answer_help() {
  local text title program=netsplit words=(--help --lang "$language")
  [[ ! $ascii || $command == gui ]] || words+=(--ascii)
  [[ ! $wants_all || $command == gui ]] || words+=(--all)
  case $command in
    main) ;;
    gui) program=netsplit-gui ;;
    page) program=netsplit-page words=(page "${words[@]}") ;;
    *)
      words=("$command" "${words[@]}")
      text=$(own_verbs | own_page "$command")
      [[ ! $text ]] || { print_text "$text"; exit 0; } ;;
  esac
  ! is_current release "${program/-/_}" || exec -a "$0" "$builds/release/$program" "${words[@]}"
  [[ $language =~ ^(en|es)$ ]] || die '--lang must be en or es.'
  # Only a command with rare flags has a second page.
  for title in ${wants_all:+"$command --all"} "$command"; do
    text=$(awk -v title="=== $title" '/^=== /{ on = $0 == title; next } on' "$here/sim/launcher/help.$language" 2>/dev/null)
    [[ ! $text ]] || { print_text "$text"; exit 0; }
  done
}

own_verbs() {  # The verbs of ./netsplit that the program does not have.
  if [[ $language == es ]]; then cat -- "$here/sim/launcher/own_verbs.es"
  else sed -n '2,/^$/s/^# \{0,1\}//p' "$here/netsplit"; fi
}

own_page() {  # own_page VERB: its lines, and the variables that all these verbs read.
  awk -v verb="$1" '
    $1 == "./netsplit" { on = $2 == verb; found = found || on }
    /^ *$/ { on = 0 }
    found && $1 ~ /^[A-Z_]+=/ { if (!variables++) print ""; on = 1 }
    on'
}
