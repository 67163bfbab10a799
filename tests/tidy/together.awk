# Puts sources that are compiled alike into common units for clang-tidy, which spends most of its time on what they
# include. A unit is a folder with `unit.cpp` and its compilation database; those of the tests are in the folder `tests`,
# which has options of its own. Prints the units, the largest first, each ended by NUL.
#
#   awk -v folder=FOLDER -f together.awk SOURCES compile_commands.json    (SOURCES: a path a line)

FILENAME == ARGV[1] { wanted[$0]; next }
/^ *"command": / { flags = $0; gsub(/^ *"command": "| -o [^ ]+ -c [^ ]+",?$/, "", flags) }
/^ *"file": / {
  source = $0
  gsub(/^ *"file": "|",?$/, "", source)
  if (!(source in wanted)) next
  delete wanted[source]  # several programs may hold it
  # Each program defines commands() anew: none of them stands beside another. The window's tests use names that protocols
  # have as well.
  key = flags (source ~ /_program\.cpp$/ ? source : "") (source ~ /\/tests\/gui\//)
  # Each unit needs about 40 s for its headers. Still larger units would leave a core idle at the end.
  if (!(key in unit) || lines[unit[key]] > 12000) {
    unit[key] = folder (source ~ /\/tests\// ? "/tests/" : "/") ++units
    lines[unit[key]] = 0
    system("mkdir -p '" unit[key] "'")
    file = unit[key] "/unit.cpp"
    printf "[{\"directory\": \"%s\", \"file\": \"%s\",\n  \"command\": \"%s -Wno-shadow -c %s\"}]\n",
      unit[key], file, flags, file > (unit[key] "/compile_commands.json")
  }
  print "#include \"" source "\"  // NOLINT(bugprone-suspicious-include)" > (unit[key] "/unit.cpp")
  while ((getline line < source) > 0) ++lines[unit[key]]
  close(source)
}
END {
  for (printed = 0; printed < units; ++printed) {
    largest = ""
    for (name in lines) if (largest == "" || lines[name] > most) most = lines[largest = name]
    printf "%s%c", largest, 0
    delete lines[largest]
  }
  for (source in wanted) print "not compiled, so not looked at: " source > "/dev/stderr"
}
