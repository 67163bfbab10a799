#!/usr/bin/env bash
# Compiles the program with the compiler and the libraries of Debian 13, in a root of its own. Usage:
#   debian13.sh root ROOT    the root is made, when it is not there
#   debian13.sh check ROOT   every unit of the program is compiled, none is linked
#   debian13.sh golden ROOT  the program is built as its users build it, and replays the golden runs
#   debian13.sh web ROOT     the same for the simulator of live pages, with one seed of each scenario
# All of them make ROOT first, and again when the packages have changed: some 900 MB, and 1.5 GB with emscripten, which only
# `web` installs. They come from the ordinary mirror. That takes
# root's rights: without them, or without mmdebstrap or a mirror, this says so and ends with 77, which ctest counts as
# skipped.
set -euo pipefail
what=$1 root=$2
sources=$(dirname -- "$(readlink -f -- "$0")")/../..
skip() { echo "skipped: $*"; exit 77; }

[[ $(id -u) == 0 ]] || skip "a second system is made by root only"
command -v mmdebstrap >/dev/null || skip "mmdebstrap is not installed"

# The same packages as the wrapper installs, which the second system could not fetch by itself.
packages=$(sed -n '/^to_build=(/,/)/p' "$sources/netsplit" | tr -d '()\n' | sed 's/to_build=//; s/  */,/g')
if [[ $(cat -- "$root/made" 2>/dev/null) != "$packages" ]]; then
  rm -rf --one-file-system -- "$root"
  # Whoever loses power makes it anew: nothing has to be on the disk at once. Nobody reads its pages.
  mmdebstrap --mode=root --variant=apt --include="$packages" --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/doc/*' \
    --dpkgopt='path-exclude=/usr/share/locale/*' trixie "$root" >"$root.log" 2>&1 ||
    { tail -n 3 "$root.log"; skip "no Debian 13 could be made; the log is in $root.log"; }
  printf '%s\n' "$packages" >"$root/made"
fi
[[ $what != root ]] || exit 0

rm -rf -- "$root/netsplit"
mkdir -- "$root/netsplit"
(cd -- "$sources" && tar -c --exclude=./build --exclude=./.git .) | tar -x -C "$root/netsplit"
inside() { chroot "$root" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C.UTF-8 "$@"; }

case $what in
  check)
    rm -rf -- "$root/check"
    # Precompiled headers would hide a missing #include.
    inside cmake -S /netsplit -B /check -G Ninja -DNETSPLIT_UNITY=ON -DNETSPLIT_BENCH=OFF -DCMAKE_BUILD_TYPE=Release \
      -DNETSPLIT_LARGE_UNITS=ON -DNETSPLIT_PRECOMPILE=OFF >"$root.log" 2>&1 || { cat "$root.log"; exit 1; }
    inside ninja -C /check generated/commit.cpp >"$root.log" || { cat "$root.log"; exit 1; }
    inside ninja -C /check -t commands netsplit | grep -- ' -c ' |
      sed 's/ -MD .* -c / -fsyntax-only /' >"$root/check/units"
    inside xargs -a /check/units -P "$(nproc)" -d '\n' -I UNIT sh -c 'cd /check && UNIT'
    echo "$(wc -l <"$root/check/units") units compile with $(inside g++ --version | head -n 1)" ;;
  golden)
    inside cmake -S /netsplit -B /build --preset release >"$root.log" || { cat "$root.log"; exit 1; }
    inside ninja -C /build netsplit >"$root.log" || { grep -A 3 -m 10 'error' "$root.log" || cat "$root.log"; exit 1; }
    inside /netsplit/tests/golden/replay.sh /build/netsplit /netsplit/tests/golden/scenarios.tsv ;;
  web)
    if [[ ! -x $root/usr/bin/em++ ]]; then
      { inside apt-get -qy update && inside DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends emscripten
      } >"$root.log" 2>&1 || { tail -n 3 "$root.log"; skip "emscripten could not be installed; the log is in $root.log"; }
    fi
    inside HOME=/root NETSPLIT_NO_APT=1 NETSPLIT_BUILD_DIR=/builds /netsplit/netsplit build web netsplit_engine
    inside node /netsplit/gui/web/golden.js /builds/web/gui/web/netsplit_wasm.js /netsplit/tests/golden/scenarios.tsv 1 ;;
esac
