#!/usr/bin/env bash
# What a user does who has the packages of the window too: builds it with a protocol of the user's own, draws a picture and
# hands a page on. Usage: window.sh BUILD
set -euo pipefail
build=$1
there=$(mktemp -d)
trap 'rm -rf -- "$there"' EXIT
fail() { printf 'window.sh: %s\n' "$*" >&2; exit 1; }

for component in program dev window window-dev; do
  cmake --install "$build" --prefix "$there/usr" --component "$component" >"$there/log" || { cat "$there/log"; exit 1; }
done
unset NETSPLIT_HOME DISPLAY WAYLAND_DISPLAY
export PATH=$there/usr/bin:$PATH CMAKE_PREFIX_PATH=$there/usr LC_ALL=C.UTF-8
mkdir "$there/mine" && cd "$there/mine"

page=$there/usr/share/man/man1/netsplit-gui.1.gz
! command -v man >/dev/null || [[ -z $(man --warnings -l "$page" 2>&1 >/dev/null) ]] || fail 'troff warns of the man page'
zcat "$page" | grep >/dev/null '^.fB.-.-screenshot ' || fail 'the man page has no flags'

netsplit new protocol my-raft
sed -i 's/netsplit_program(mine)/netsplit_program(mine WINDOW)/' CMakeLists.txt
cmake -S . -B build -G Ninja >"$there/log" 2>&1 || { cat "$there/log"; exit 1; }
cmake --build build --target mine mine-gui >"$there/log" || { cat "$there/log"; exit 1; }
"$(dirname -- "$0")/search_path.sh" "$there"
build/mine gui scenarios/my-raft.json --screenshot raft.png
[[ $(head -c 4 raft.png) == $'\x89PNG' ]] || fail 'the window drew no picture'
build/mine-gui scenarios/my-raft.json --html raft.html
grep -q my-raft raft.html || fail 'the page does not know the protocol'
netsplit gui scenarios/my-raft.json --screenshot no.png 2>said && fail 'the installed window knows the protocol'
grep -q build/mine said || fail "nothing says which program knows it: $(cat said)"
