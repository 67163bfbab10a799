# The number of compilers that run at once, for ./netsplit. Needs command_line.sh.

# The largest units need 1.9 GB, by `/usr/bin/time -v`.
compiler_kb=2000000

value_of() { awk -v key="$1" '$1 == key { print $2 }'; }  # value_of KEY: reads lines of the form "KEY VALUE".

# room_in_group FOLDER LIMIT USAGE PREFIX: prints the kilobytes that this control group can still use, or nothing if it has no
# limit. The kernel frees cached files when a process needs their memory, so they count as free.
room_in_group() {
  local limit usage statistics active inactive
  limit=$(cat -- "$1/$2" 2>/dev/null) usage=$(cat -- "$1/$3" 2>/dev/null) statistics=$(cat -- "$1/memory.stat" 2>/dev/null)
  [[ $limit =~ ^[0-9]{1,18}$ ]] || return 0
  active=$(value_of "${4}active_file" <<<"$statistics") inactive=$(value_of "${4}inactive_file" <<<"$statistics")
  echo $(((limit - ${usage:-0} + ${active:-0} + ${inactive:-0}) / 1024))
}

# Prints the room in this process's control group and in each one above it, for versions 1 and 2 of cgroups. A container may
# show its own group as the root.
room_in_groups() {
  local controllers group
  while IFS=: read -r _ controllers group; do
    while true; do
      group=${group%/}
      case ,$controllers, in
        ,,)
          room_in_group "/sys/fs/cgroup$group" memory.max memory.current ''
          room_in_group "/sys/fs/cgroup$group" memory.high memory.current '' ;;
        *,memory,*) room_in_group "/sys/fs/cgroup/memory$group" memory.limit_in_bytes memory.usage_in_bytes total_ ;;
      esac
      [[ $group == */* ]] || break
      group=${group%/*}
    done
  done < <(cat /proc/self/cgroup 2>/dev/null)
}

available_kb() { { cat /proc/meminfo 2>/dev/null | value_of MemAvailable:; room_in_groups; } | sort -n | head -n 1; }

# Sets jobs to one for each core, as far as the available memory allows. It is at least 1.
count_jobs() {
  local available
  jobs=${CMAKE_BUILD_PARALLEL_LEVEL:-}
  if [[ $jobs ]]; then
    [[ $jobs =~ ^[1-9][0-9]{0,3}$ ]] || refuse "CMAKE_BUILD_PARALLEL_LEVEL is \"$jobs\". Set it to a number of compilers, such as 2." \
      "CMAKE_BUILD_PARALLEL_LEVEL vale \"$jobs\". Indique un número de compiladores, por ejemplo 2."
    return
  fi
  jobs=$(nproc 2>/dev/null || echo 2) available=$(available_kb)
  [[ ! $available ]] || ((available / compiler_kb >= jobs)) || jobs=$((available / compiler_kb))
  ((jobs >= 1)) || jobs=1
}

# lacked_memory LOG: succeeds if a compiler or linker was killed, or could not allocate. The patterns match only the tools' own
# lines, because an ordinary error may quote a source line with the same words. g++ translates its message.
lacked_memory() {
  local tool='^[^ :]*(c\+\+|g\+\+|gcc|clang|em\+\+|collect2|cc1plus)[^ :]*: '
  grep -qE -e "$tool(fatal error|error fatal|error): .*([Kk]illed|SIGKILL|signal 9)" -e "${tool}out of memory" \
    -e '^(Killed|Subprocess killed|virtual memory exhausted|LLVM ERROR: out of memory)' -- "$1"
}

# Halves jobs after a compiler lacked memory. Exits with 2 if only one was running.
use_fewer_jobs() {
  tell 'a compiler was killed or ran out of memory. Each one needs up to 2 GB.' \
    'un compilador se ha quedado sin memoria o el sistema lo ha detenido. Cada uno necesita hasta 2 GB.'
  ((jobs > 1)) || refuse 'only one compiler was running. Close other programs, or give the machine or container 2.5 GB (docs/install.md). The next call continues the build.' \
    'solo había un compilador en marcha. Cierre otros programas o asigne 2,5 GB a la máquina o al contenedor (docs/install.md). La próxima vez, la compilación seguirá donde se quedó.'
  tell "continuing with $((jobs / 2)) at a time instead of $jobs. CMAKE_BUILD_PARALLEL_LEVEL sets the number." \
    "se continúa con $((jobs / 2)) a la vez en lugar de $jobs. CMAKE_BUILD_PARALLEL_LEVEL fija ese número."
  jobs=$((jobs / 2))
}
