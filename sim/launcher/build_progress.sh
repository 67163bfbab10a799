# Progress of a build, for ./netsplit: the percentage and the time left. Needs $jobs and command_line.sh.

# planned DIR [TARGET…]: prints "COST OBJECT" for each file that ninja will compile. Compilers need about 0.13 s per kilobyte of
# sources and 3 s for the headers of a unit, so a cost is the size of the sources plus 25 000.
planned() {
  local dir=$1 object size
  # With build.ninja itself, ninja would stop at the search for new files, which comes before the first step.
  cp -- "$dir/build.ninja" "$dir/planned.ninja" 2>/dev/null || return 0
  # A generated source may not exist yet. It counts as empty.
  ninja -C "$dir" -f planned.ninja -n "${@:2}" 2>/dev/null | sed -n 's/^.* Building CXX object //p' | while IFS= read -r object; do
    size=$(sed -n 's/^#include "\(.*\)"$/\1/p' "$dir/${object%.o}" 2>/dev/null | xargs -r -d '\n' cat -- 2>/dev/null | wc -c)
    printf '%s %s\n' $((size + 25000)) "$object"
  done
}

# progress WHAT PLAN: reads the output of ninja and prints "netsplit: WHAT (38 %, about 2 min left)". A terminal has one line that
# changes every second; elsewhere there is a line every 10 %. Prints nothing when there is nothing to build.
progress() {
  local what=$1 begun=$SECONDS total=0 finished=0 percent=0 expected=0 shown=0 printed=-1
  local cost object part status line='' on_terminal='' has_failed=''
  local -A costs=()
  [[ ! -t 2 || ${TERM:-dumb} == dumb ]] || on_terminal=yes
  while read -r cost object; do
    [[ ! $object ]] || costs[$object]=$cost
    ((total += cost))
  done <<<"$2"
  while ((total == 0)) || show_progress; do
    IFS= read -r -t 1 part
    status=$? line+=$part
    ((status == 0 || status > 128)) || break
    ((status == 0)) || continue
    [[ ! $line =~ ^\[([0-9]+)/([0-9]+)\]\ (Building|Linking)\ (CXX object )?(.*) ]] ||
      count_step "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}" "${BASH_REMATCH[5]}"
    [[ $line != FAILED:* ]] || has_failed=yes
    line=''
  done
  [[ $has_failed || $on_terminal || $percent -lt 100 ]] || printf 'netsplit: %s (100 %%)\n' "$what" >&2
  [[ ! $on_terminal || $total == 0 ]] || printf '\e[K' >&2
}

# count_step FINISHED ALL OBJECT: part of progress. The steps that run beside this one count as half done.
count_step() {
  local left=$(($2 - $1)) busy work
  cost=${costs[$3]:-0}
  if ((${#costs[@]} == 0)); then cost=1 total=$2 finished=$(($1 - 1)); fi
  ((finished += cost))
  ((busy = left < jobs ? left : jobs - 1))
  ((work = finished + (left ? busy * (total - finished) / left / 2 : 0)))
  ((percent = work * 100 / total, expected = work ? (SECONDS - begun) * total / work : 0))
}

# Part of progress. Between two steps the percentage grows with the time, at most half of the way to the end.
show_progress() {
  local now=$((SECONDS - begun)) most=$(((100 + percent) / 2)) by_time=0 left=0 time='' text
  ((expected == 0)) || by_time=$((100 * now / expected))
  ((by_time <= most)) || by_time=$most
  # Until a step ends, the machine's speed is unknown. The percentage reaches 50 after the usual time of one compiler.
  ((finished)) || by_time=$((100 * now / (now + 1 + total / 7500)))
  ((shown >= percent)) || shown=$percent
  ((shown >= by_time)) || shown=$by_time
  ((shown < 100)) || shown=99  # ninja counts a step before it reports that the step failed.
  # There is no basis for a time before a tenth is done.
  ((now < 10 || percent < 10)) || left=$((expected - now))
  if ((left >= 90)); then time="$(((left + 30) / 60)) min"
  elif ((left > 0)); then time="$(((left + 9) / 10 * 10)) s"; fi
  [[ ! $time ]] || translate time ", about $time left" ", quedan unos $time"
  text="netsplit: $what ($shown %$time"
  if [[ $on_terminal ]]; then printf '%s)\e[K\r' "$text" >&2
  elif ((shown / 10 > printed)); then printf '%s)\n' "$text" >&2; printed=$((shown / 10)); fi
}
