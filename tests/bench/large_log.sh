#!/usr/bin/env bash
# Compares `replay` with `grep -c` on a log of about 1 GB. Usage: large_log.sh PROGRAM
set -euo pipefail
log=$(mktemp)
trap 'rm -f -- "$log"' EXIT
awk 'BEGIN {
  for (n = 0; n < 7500000; ++n)
    printf "2026-05-08T%02d:%02d:%02d.%03dZ INFO  [cart-pekko.actor.default-dispatcher-%d] Carts - saved cart %d of customer %d in %d ms, status=OK\n",
           n / 360000, n / 6000 % 60, n / 100 % 60, n % 1000, n % 17, n, n % 99991, n % 97 }' >"$log"
cat "$(dirname -- "$0")/../../docs/examples/night/cart-0.log" >>"$log"
wc -c <"$log"
for _ in 1 2 3; do
  /usr/bin/time -f 'grep:   %e s' grep -c UNREACHABLE "$log" | cat >/dev/null
  /usr/bin/time -f 'replay: %e s, %M kB' "$1" replay "$log" -q >/dev/null
done
# The same lines as one JSON array in one line.
sed -n '1,6000000p;7500001,$p' "$log" | awk '{ printf "%s{\"time\":\"%s\",\"message\":\"%s\"}", NR == 1 ? "[" : ",", $1, substr($0, 26) } END { print "]" }' |
  /usr/bin/time -f 'array:  %U s, %M kB' "$1" replay - -q >/dev/null
