#!/usr/bin/env bash
# Runs a batch as a job array of a real Slurm. One part is killed and one is cancelled. The merge names both, they run again, and
# the merged file is that of one machine. Usage: slurm.sh PROGRAM FOLDER. Where Slurm is not installed it ends with 77, which ctest counts as
# skipped.
set -euo pipefail
program=$(readlink -f -- "$1")
folder=$(readlink -m -- "$2")
sources=$(dirname -- "$(readlink -f -- "$0")")/../..
PATH=$PATH:/usr/sbin
for command in slurmctld slurmd sbatch munged; do
  command -v $command >/dev/null || { echo "skipped: $command is not installed"; exit 77; }
done

. "$sources/tests/real_programs/start_slurm.sh"
mkdir -- "$folder"/{bin,jobs}
fail() { echo "failed: $*"; tail -n 5 -- "$folder"/log/*.log "$folder"/jobs/*.txt 2>/dev/null; exit 1; }
ln -s -- "$program" "$folder/bin/netsplit"
PATH=$folder/bin:$PATH
cd -- "$folder/jobs"
scenario=$sources/scenarios/netsplits/two-halves.json
netsplit batch "$scenario" --seeds 1..1200 --only-plan -o plan.sqlite
wait_for_part() {
  for _ in {1..6000}; do
    [[ ! $(netsplit batch status "part-$1.sqlite" 2>&1) =~ \ [1-9][0-9]*\ of ]] || return 0
    sleep 0.1
  done
  fail "part $1 did not begin"
}
echo "a job array, and the end of two of its parts"
job=$(sbatch --parsable --array=0-3 "$sources/docs/jobs/slurm.sh" plan.sqlite 4)
wait_for_part 0
scancel "${job}_0"
wait_for_part 1
kill -KILL "$(pgrep -o -f 'netsplit batch plan.sqlite --part 1/4')" || fail "part 1 has ended"
netsplit batch status part-*.sqlite || true
merge='netsplit batch merge part-*.sqlite -o all.sqlite'
sbatch --wait --dependency="afterany:$job" --output=merge.txt --wrap "$merge" >/dev/null && fail "nothing was missing"
cat merge.txt
grep -q -- '--array=0[-,]1)' merge.txt || fail "the merge does not name parts 0 and 1"
grep -q 'interrupted: ' part-0.txt || fail "part 0 did not store its runs"

echo "both parts once more"
sbatch --wait --array=0,1 "$sources/docs/jobs/slurm.sh" plan.sqlite 4 >/dev/null || fail "parts 0 and 1 did not go on"
netsplit batch status part-*.sqlite || fail "runs are missing"
$merge || fail "the merge found less than all"
netsplit batch plan.sqlite -o whole.sqlite --quiet
/usr/bin/python3 - <<'PYTHON'
import sqlite3
merged, whole = ("\n".join(sqlite3.connect(name).iterdump()) for name in ("all.sqlite", "whole.sqlite"))
assert merged == whole, "the merged file is not that of one machine"
print(f"{len(merged)} bytes of SQL are the same")
PYTHON
