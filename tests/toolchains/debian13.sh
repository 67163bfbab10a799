#!/usr/bin/env bash
# Checks that every unit of the program compiles with the libraries of Debian 13. It generates no code.
# Usage: debian13.sh ROOT. It creates a system of some 2 GB in ROOT, and again when the packages or the toolchain have changed.
# Without root's rights, mount namespaces, mmdebstrap, micromamba or a Debian mirror, it exits with 77, which ctest counts as skipped.
set -euo pipefail
root=$1
sources=$(dirname -- "$(readlink -f -- "$0")")/../..
skip() { echo "skipped: $*"; exit 77; }

[[ $(id -u) == 0 ]] || skip "a second system is made by root only"
unshare --mount-proc true || skip "mount namespaces are not available"
for command in mmdebstrap micromamba; do command -v $command >/dev/null || skip "$command is not installed"; done
. "$sources/tests/toolchains/second_system.sh"

# The same packages as the wrapper installs, which the second system could not fetch by itself.
packages=$(sed -n '/^to_build=(/,/)/p' "$sources/sim/launcher/packages.sh" | tr -d '()\n' | sed 's/to_build=g++ cmake//; s/  */,/g; s/^,//')
recipe="$packages $(sha1sum <"$sources/sim/install/toolchain.sh")"
if [[ $(cat -- "$root/made" 2>/dev/null) != "$recipe" ]]; then
  rm -rf --one-file-system -- "$root"
  # Whoever loses power makes it anew: nothing has to be on the disk at once. Nobody reads its pages.
  mmdebstrap --mode=root --variant=apt --include="$packages" --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/doc/*' \
    --dpkgopt='path-exclude=/usr/share/locale/*' trixie "$root" >"$root.log" 2>&1 ||
    { tail -n 3 "$root.log"; skip "no Debian 13 could be made; the log is in $root.log"; }
  add_toolchain "$root" >"$root.log" 2>&1 || { cat "$root.log"; exit 1; }
  printf '%s\n' "$recipe" >"$root/made"
fi

rm -rf -- "$root/netsplit"
mkdir -- "$root/netsplit"
(cd -- "$sources" && tar -c --exclude=./build --exclude=./.git .) | tar -x -C "$root/netsplit"
inside() { in_system "$root" "$@"; }

rm -rf -- "$root/check"
# Precompiled headers would hide a missing #include.
inside cmake -S /netsplit -B /check -G Ninja -DNETSPLIT_UNITY=ON -DNETSPLIT_BENCH=OFF -DCMAKE_BUILD_TYPE=Release \
  -DNETSPLIT_PRECOMPILE=OFF >"$root.log" 2>&1 || { cat "$root.log"; exit 1; }
inside ninja -C /check generated/commit.cpp >"$root.log" || { cat "$root.log"; exit 1; }
inside ninja -C /check -t commands netsplit | grep -- ' -c ' |
  sed 's/ -MD .* -c / -fsyntax-only /' >"$root/check/units"
inside xargs -a /check/units -P "$(nproc)" -d '\n' -I UNIT sh -c 'cd /check && UNIT'
echo "$(wc -l <"$root/check/units") units compile with $(inside g++ --version | head -n 1)"
