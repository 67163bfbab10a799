#!/usr/bin/env bash
# Runs the commands that need the operating system, with a program that has only the POSIX fallbacks. Usage: posix.sh PROGRAM
set -euo pipefail
sources=$(readlink -f -- "$(dirname -- "$0")/../..")
there=$(mktemp -d)
trap 'rm -rf -- "$there"' EXIT
trap 'echo "failed: $BASH_COMMAND"' ERR
cd -- "$there"

# The program must find its own file in PATH, because the scenarios are installed beside it.
install -D -- "$1" usr/bin/netsplit
mkdir usr/share && ln -s -- "$sources" usr/share/netsplit
unset NETSPLIT_HOME
PATH=$there/usr/bin:$PATH

echo old >trace.jsonl
netsplit run two-halves -q --trace trace.jsonl
netsplit run two-halves --trace - 2>/dev/null | cmp - trace.jsonl
netsplit batch arena/3-2 --seeds 1..8 -j 2 -o runs.sqlite
netsplit verify runs.sqlite
netsplit new protocol heartbeat --language python
netsplit run two-halves --program 'python3 heartbeat.py' -q
[[ ! $(find . -name '.netsplit-*') ]]
