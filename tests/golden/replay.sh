#!/usr/bin/env bash
# Replays the golden set with one build of the program, on all cores: every scenario, variant and seed must still give the
# fingerprint that is written in the table. Usage: replay.sh PROGRAM TABLE
# NETSPLIT_GOLDEN_SEEDS=first replays only the first seed of each scenario and variant, and =later only the others.
# NETSPLIT_GOLDEN_EVENTS=N replays no variant that has more than N events: a long one differs from its scenario in numbers
# rather than in what it runs through.
# NETSPLIT_GOLDEN_SAMPLE=N replays only the shortest row of each file, if it has at most N events or the file is
# NETSPLIT_GOLDEN_ALSO.
set -euo pipefail
program=$(readlink -f -- "$1") table=$(readlink -f -- "$2")
cd -- "$(dirname -- "$table")/../.."  # The table names scenarios from the repository's root.
parts=$(mktemp -d)
trap 'rm -rf -- "$parts"' EXIT
if [[ ${NETSPLIT_GOLDEN_SAMPLE:-} ]]; then
  grep -v '^#' "$table" | LC_ALL=C sort -t $'\t' -k1,1 -k5,5n |
    awk -F '\t' -v most="$NETSPLIT_GOLDEN_SAMPLE" -v also="${NETSPLIT_GOLDEN_ALSO:-}" \
      '!seen[$1]++ && ($5 <= most || $1 == also)' >"$parts/sample"
  table=$parts/sample
fi
# A file's rows stay together, where the fewest events are so far.
awk -F '\t' -v cores="$(nproc)" -v folder="$parts" -v most="${NETSPLIT_GOLDEN_EVENTS:-0}" -v seeds="${NETSPLIT_GOLDEN_SEEDS:-}" '
  /^#/ || (seeds && seeds != (seen[$1, $2]++ ? "later" : "first")) || (most && $2 != "base" && $5 > most) { next }
  $1 != file { file = $1; part = 0; for (core = 1; core < cores; ++core) if (events[core] < events[part]) part = core }
  { events[part] += $5; print > (folder "/" part ".tsv") }' "$table"
jobs=()
for part in "$parts"/*.tsv; do
  "$program" verify --golden "$part" --lang en >"$part.out" &
  jobs+=($!)
done
code=0
for job in "${jobs[@]}"; do wait "$job" || code=$?; done
grep -hv ' passed, ' "$parts"/*.out || true
awk '/ passed, / { passed += $1; failed += $3 } END { printf "%d passed, %d failed\n", passed, failed }' "$parts"/*.out
exit "$code"
