#!/usr/bin/env bash
# Runs the commands of docs/extending/own-project.md in a system that has the packages in /srv.
# It leaves out the command that opens the window.
set -euo pipefail
page=/usr/share/doc/netsplit/docs/extending/own-project.md
fail() { printf 'your_own.sh: %s\n' "$*" >&2; exit 1; }
commands() { awk '/^```/ { shell = $0 == "```shell"; next } shell && !/needs WINDOW/ { sub(/ +#.*/, ""); print }' "$1"; }
# Nobody is here to answer, and to wait for the array.
sudo() { DEBIAN_FRONTEND=noninteractive "$@" <<<y; }
sbatch() { command sbatch --wait "$@"; }

cd /srv
apt-get update >log 2>&1 || { tail -n 3 log; exit 77; }
apt-get install -y ./netsplit_*.deb >log 2>&1 || { cat log; fail 'the package cannot be installed'; }
netsplit run two-halves -q || fail 'the installed program does not run'
{ apt-get install -y ca-certificates make && clone/netsplit setup g++ cmake binutils; } >log 2>&1 || { cat log; fail 'the tools cannot be fetched'; }
eval "$(grep -o 'export PATH=.*' log)"
folder=/srv/slurm
. /srv/start_slurm.sh

mkdir /srv/mine
while read -r line; do
  printf '$ %s\n' "$line"
  case $line in
    'sudo apt install'*) cd /srv ;;
    *) cd /srv/mine ;;
  esac
  eval "$line" >said 2>&1 || { tail -n 40 said; fail "this failed: $line"; }
  tail -n 3 said
  # It prints the command that builds the program.
  if [[ $line == 'netsplit new '* ]]; then
    line=$(grep -o 'cmake -S .*' said) || fail 'no command to build the program with'
    printf '$ %s\n' "$line"
    eval "$line" >said 2>&1 || { tail -n 40 said; fail "this failed: $line"; }
    tail -n 3 said
  fi
done < <(commands "$page")

# The page only mentions the job array.
cd /srv/mine
build/mine batch scenarios/my-raft.json --seeds 1..1000 --only-plan -o plan.sqlite
sbatch --array=0-9 /usr/share/doc/netsplit/docs/jobs/slurm.sh plan.sqlite 10 build/mine
[[ $(ls part-*.sqlite | wc -l) == 10 ]] || fail 'the array has not run in ten parts'
build/mine batch status part-*.sqlite || fail 'runs are missing'
grep -q my-raft raft.html || fail 'the page does not know the protocol'
