#!/usr/bin/env bash
# Times `replay` on the logs of 50 members, of which 10 are cut off. Usage: fifty_logs.sh PROGRAM
set -euo pipefail
awk 'function at(n) { return "pekko://s@m" n ":7355" }
function write(n, time, text) { printf "m%d | 10:%02d:%06.3f Cluster Node [%s] - %s\n", n, time / 60, time % 60, at(n), text }
BEGIN {
  for (n = 50; n < 60; ++n) lost = lost (n > 50 ? ", " : "") at(n)
  for (n = 10; n < 60; ++n) {
    write(n, 1, "Welcome from [" at(10) "]")
    # Each member watches nine others.
    for (k = 1; k <= 9; ++k)
      if (((peer = 10 + (n + 7 * k) % 50) >= 50) != (n >= 50)) write(n, 64 + k / 10, "Marking node as UNREACHABLE [Member(" at(peer) ", Up)].")
    if (n == 10) write(n, 86, "SBR took decision DownUnreachable and is downing [" lost "]")
    if (n == 50) write(n, 86, "SBR took decision DownReachable and is downing [" lost "] including myself")
    for (peer = 50; n == 10 && peer < 60; ++peer) write(n, 90, "Leader is removing unreachable node [" at(peer) "]")
    write(n, n < 50 ? 120 : 88, n < 50 ? "still running" : "Shutting down myself")
  }
}' | /usr/bin/time -f '%U s, %M kB' "$1" replay - -q | awk -v RS= 'NR == 2'
